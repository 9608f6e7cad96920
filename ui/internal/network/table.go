package network

import (
	"cmp"
	"slices"
	"strings"
)

// This file draws the table of logs: a row for each host that has a log, aligned by index.

const (
	// maxEntryWidth is the width at which the value of an entry is truncated.
	maxEntryWidth = 10
	// minEntryWidth keeps the columns from changing their widths with every short value.
	minEntryWidth = 4
	// minMatchWidth is the width of the narrowest table that shows the leader's match indexes.
	minMatchWidth = 44
	// maxKeyRows is the height of the words for the marks in the narrowest table.
	maxKeyRows   = 2
	matchHeading = "match "
)

// logTable is the part of the logs that a frame shows.
type logTable struct {
	*frame
	rows        []*content
	match       map[*host]int // nil if the column is left out
	nameWidth   int
	first, last int
	widths      []int  // of each index from first
	termName    string // the protocol's word for a term
	termWord    string // what the entries' marks count, such as "term"; empty if they have none
}

// addTable adds the table of logs, if the plan has room for one.
func (f *frame) addTable(contents []*content) {
	box := f.plan.table
	if box.W == 0 {
		return
	}
	t := &logTable{frame: f, nameWidth: len("log ")}
	for _, h := range f.logHosts {
		t.rows = append(t.rows, contents[h.index])
		t.nameWidth = max(t.nameWidth, min(Width(h.name), box.W/4)+3)
	}
	for _, c := range contents {
		t.termName = cmp.Or(t.termName, c.termWord)
	}
	t.readMatch()
	t.fitWindow(box.W - t.prefixWidth())
	key := t.formatKey(box.W)
	pitch := 1
	if box.H >= 2*len(t.rows)+2+maxKeyRows {
		pitch = 2
	}
	height := min(box.H, 1+pitch*len(t.rows)+pitch-1+maxKeyRows)
	y := box.Y + (box.H-height)/2
	add := func(line Line, target Target) {
		if y < box.Y+box.H {
			f.addMark(Mark{Text: Text{box.X, y, line.truncate(box.W)}, Target: target})
		}
	}
	add(t.formatHeader(), Target{})
	for _, c := range t.rows {
		y += pitch
		add(t.formatRow(c), Target{Host: c.host.id})
	}
	y += pitch
	for i := 0; i < len(key) && t.last > 0; i++ {
		add(key[i], Target{})
		y++
	}
}

// readMatch finds the match indexes of the leader with the highest term.
// The column stays once a run has shown it, so that the entries do not move.
func (t *logTable) readMatch() {
	if t.plan.table.W < minMatchWidth {
		return
	}
	round := -1
	for _, c := range t.rows {
		if c.log == nil || c.log.match == nil || c.down || c.round < round {
			continue
		}
		round, t.plan.showsMatch = c.round, true
		t.match = map[*host]int{}
		for _, m := range c.log.match {
			t.match[t.byID[m.Node]] = m.Count
		}
	}
}

func (t *logTable) prefixWidth() int {
	if t.plan.showsMatch {
		return t.nameWidth + len(matchHeading)
	}
	return t.nameWidth
}

// fitWindow chooses the indexes that fit into a width, ending with the longest log.
func (t *logTable) fitWindow(width int) {
	for _, c := range t.rows {
		t.last = max(t.last, c.log.last())
	}
	t.first = t.last + 1
	for index := t.last; index >= 1 && t.last-index < maxLogEntries; index-- {
		w := max(minEntryWidth, len(itoa(index))+1)
		for _, c := range t.rows {
			e := c.log.at(index)
			w = max(w, Width(t.entryText(e)))
			if e.Tint.By != "" {
				t.termWord = "round"
			} else if e.Tint.Round > 0 {
				t.termWord = cmp.Or(t.termName, "term")
			}
		}
		width -= w + 1
		if width < -1 {
			break
		}
		t.first, t.widths = index, append(t.widths, w)
	}
	slices.Reverse(t.widths)
}

var superscripts = strings.NewReplacer("0", "⁰", "1", "¹", "2", "²", "3", "³", "4", "⁴", "5", "⁵", "6", "⁶", "7", "⁷", "8", "⁸", "9", "⁹")

// termMark returns the mark of a term, which tells terms apart without colour.
func (t *logTable) termMark(term int) string {
	if t.ASCII {
		return "/" + itoa(term)
	}
	return superscripts.Replace(itoa(term))
}

func (t *logTable) entryText(e logEntry) string {
	switch {
	case e.Text == "":
		return "·"
	case e.Tint.Round > 0:
		return truncateText(e.Text, maxEntryWidth) + t.termMark(e.Tint.Round)
	}
	return truncateText(e.Text, maxEntryWidth)
}

func padRight(text string, width int) string { return text + spaces(width-Width(text)) }

// formatHeader returns the indexes. Those that are committed have a star.
func (t *logTable) formatHeader() Line {
	line := Line{{padRight("log", t.nameWidth), Muted}}
	if t.plan.showsMatch {
		line = append(line, Span{matchHeading, Muted})
	}
	for i, width := range t.widths {
		span := Span{itoa(t.first + i), Plain}
		if t.isCommitted(t.first + i) {
			span = Span{"★" + span.Text, Good | Bold}
		}
		line = append(line, Span{padRight(span.Text, width+min(1, len(t.widths)-1-i)), span.Style})
	}
	return line
}

// isCommitted reports whether an observer can see that an index is committed.
func (t *logTable) isCommitted(index int) bool {
	return !t.hidesOutcome() && slices.ContainsFunc(t.rows, func(c *content) bool {
		if c.log == nil {
			return false
		}
		for range t.World.Facts().With(c.log.chosen, itoa(index)) {
			return true
		}
		return index <= c.log.compacted || c.log.at(index).Committed
	})
}

// formatRow returns a host's log. The entries that the host knows to be committed are filled.
func (t *logTable) formatRow(c *content) Line {
	line := t.formatName(c)
	switch last := c.log.last(); {
	case c.unknown:
		return append(line, Span{"?", Muted})
	case last < 1:
		return append(line, Span{"empty", Muted})
	case last < t.first:
		return append(line, Span{"… ends at " + itoa(last), Muted})
	}
	for index := t.first; index <= c.log.last(); index++ {
		e := c.log.at(index)
		span := Span{padRight(t.entryText(e), t.widths[index-t.first]), e.hue}
		switch {
		case index <= c.log.compacted:
			span = Span{padRight("…", t.widths[index-t.first]), Muted}
		case e.Text == "":
			span.Style = Muted
		case e.Committed:
			span.Style |= Filled
		}
		if e.Text != "" && slices.Contains(t.notes[c.host.index].compared, e.Text) {
			span.Style = Select | Bold | Underlined | span.Style&Filled
		} else if e.changed {
			span.Style |= Bold | Underlined
		}
		if index > t.first {
			line = append(line, Span{" ", Plain})
		}
		line = append(line, span)
	}
	return line
}

// formatName returns the start of a host's row: its name, whether it leads or is down, and how far the
// leader knows its log to match.
func (t *logTable) formatName(c *content) Line {
	name, sign := Span{truncateText(c.host.name, t.nameWidth-3), Plain | Bold}, Span{" ", Plain}
	switch {
	case c.log != nil && c.log.differs:
		sign = Span{"≠", Select | Bold}
	case c.down:
		name.Style, sign = Muted, Span{"╳", Danger | Bold}
	case c.leads:
		name.Style, sign = c.hue|Bold, Span{"♛", c.hue | Bold}
	}
	line := Line{name, {spaces(t.nameWidth - 2 - Width(name.Text)), Plain}, sign, {" ", Plain}}
	if t.plan.showsMatch {
		text := ""
		if index, known := t.match[c.host]; known {
			text = " " + itoa(index)
		}
		line = append(line, Span{padRight(text, len(matchHeading)), Muted})
	}
	return line
}

func (t *logTable) hasCommittedColumn() bool {
	for index := t.first; index <= t.last; index++ {
		if t.isCommitted(index) {
			return true
		}
	}
	return false
}

// formatKey returns the words for the table's marks, in lines of a width.
func (t *logTable) formatKey(width int) (lines []Line) {
	var items []Line
	if t.hasCommittedColumn() {
		items = append(items, Line{{"★", Good | Bold}, {" committed", Muted}})
	}
	if t.termWord != "" {
		items = append(items, Line{{t.termMark(1), Plain}, {" " + t.termWord, Muted}})
	}
	if t.hasCommittedColumn() || t.hidesOutcome() {
		items = append(items, Line{{"filled", Muted | Filled}, {" known to be committed", Muted}})
	}
	for _, item := range items {
		if last := len(lines) - 1; last >= 0 && lines[last].Width()+3+item.Width() <= width {
			lines[last] = slices.Concat(lines[last], Line{{"   ", Plain}}, item)
		} else {
			lines = append(lines, item)
		}
	}
	return lines
}
