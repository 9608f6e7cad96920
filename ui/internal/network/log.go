package network

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
)

// logTail is the end of a log.
type logTail struct {
	first     int // the index of entries[0]
	entries   []logEntry
	compacted int // entries up to this index have been replaced by a snapshot
}

type logEntry struct {
	engine.Entry
	hue Style
}

func readLogTail(l engine.Log) *logTail {
	first := max(l.First, l.Last-maxLogEntries+1)
	tail := &logTail{first: first, compacted: max(0, l.First-1)}
	for index := first; index <= l.Last; index++ {
		tail.entries = append(tail.entries, logEntry{Entry: l.At(index)})
	}
	return tail
}

func (t *logTail) last() int { return t.first + len(t.entries) - 1 }

// at returns the entry at an index, or the zero value.
func (t *logTail) at(index int) logEntry {
	if index < t.first || index > t.last() {
		return logEntry{}
	}
	return t.entries[index-t.first]
}

// merge returns t with its gaps and missing tints filled from another log on the same host.
func (t *logTail) merge(other *logTail) *logTail {
	last := max(t.last(), other.last())
	out := &logTail{first: max(min(t.first, other.first), t.compacted+1, last-maxLogEntries+1), compacted: t.compacted}
	for index := out.first; index <= last; index++ {
		e, o := t.at(index), other.at(index)
		if e.Text == "" || e.Text == o.Text && e.Tint == (engine.Tint{}) {
			o.Committed = o.Committed || e.Committed
			e = o
		}
		out.entries = append(out.entries, e)
	}
	return out
}

// addLog appends a log row to a card, or merges the log into the row that it has.
func (r *reader) addLog(c *content, out row, tail *logTail) {
	for i := range tail.entries {
		e := &tail.entries[i]
		e.Text, e.hue = r.displayText(e.Text), r.tintHue(e.Tint)
	}
	i := slices.IndexFunc(c.rows, func(x row) bool { return x.kind == logRow })
	if i < 0 {
		out.kind, out.log, out.rank = logRow, tail, out.rank-1
		i, c.rows = len(c.rows), append(c.rows, out)
	} else {
		c.rows[i].log = c.rows[i].log.merge(tail)
	}
	c.rows[i].spoken = c.rows[i].log.describe()
}

// maxSpokenEntries is the number of entries that the description of a log lists.
const maxSpokenEntries = 8

// describe returns the last entries in words.
func (t *logTail) describe() string {
	var parts []string
	first := max(t.first, t.last()-maxSpokenEntries+1)
	if first > 1 {
		parts = append(parts, "entries up to "+itoa(first-1))
	}
	for index := first; index <= t.last(); index++ {
		e := t.at(index)
		var notes []string
		if e.Tint.By != "" {
			notes = append(notes, "ballot "+itoa(e.Tint.Round)+"."+string(e.Tint.By))
		} else if e.Tint.Round > 0 {
			notes = append(notes, "term "+itoa(e.Tint.Round))
		}
		if e.Committed {
			notes = append(notes, "committed")
		}
		text := cmp.Or(e.Text, "a gap")
		if notes != nil {
			text += " (" + strings.Join(notes, ", ") + ")"
		}
		parts = append(parts, text)
	}
	return cmp.Or(strings.Join(parts, ", "), "empty")
}

// logWindow is the range of indexes that the logs of a group show, so that an index has the same
// column on every card and a follower's lag is visible.
type logWindow struct {
	first, last int
	widths      []int // of each index from first
	style       logStyle
	labelled    bool
	elided      bool // earlier entries are left out
}

type logStyle uint8

const (
	logValues      logStyle = iota
	logTermedValue          // values with their terms as superscripts
	logTerms                // only the term or round of each entry
)

// newLogWindow returns the most informative window on the cards' logs that fits into a width. In a
// timed run a long log is shown by its terms, which keeps the columns still.
func newLogWindow(cards []*content, width int, timed, ascii bool) logWindow {
	logs, label := logsOf(cards)
	first, last, terms := logExtent(logs)
	styles := []logStyle{logValues}
	if terms > 1 && !ascii {
		styles = []logStyle{logTermedValue, logValues}
	}
	for _, style := range styles {
		if win := fitWindow(logs, first, last, style, width); win.first == first {
			win.labelled = win.width()+label+1 <= width
			return win
		}
	}
	if win := fitWindow(logs, first, last, styles[0], width); !timed && terms <= 1 && len(win.widths) >= 3 {
		return win
	}
	win := fitWindow(logs, first, last, logTerms, width)
	win.labelled = win.first == first && win.width()+label+1 <= width
	return win
}

// logsOf returns the logs on the cards, and the width of their label.
func logsOf(cards []*content) (logs []*logTail, label int) {
	for _, c := range cards {
		for i := range c.rows {
			if r := &c.rows[i]; r.kind == logRow {
				logs, label = append(logs, r.log), max(label, Width(r.label.Text))
			}
		}
	}
	return logs, label
}

// logExtent returns the range of indexes that the logs hold, and 0, 1 or 2 for no, one or several
// terms among them.
func logExtent(logs []*logTail) (first, last, terms int) {
	term := 0
	for i, l := range logs {
		if i == 0 || l.compacted+1 < first {
			first = l.compacted + 1
		}
		last = max(last, l.last())
		for _, e := range l.entries {
			if e.Tint.By == "" && e.Tint.Round > 0 && e.Tint.Round != term {
				term, terms = e.Tint.Round, min(2, terms+1)
			}
		}
	}
	return first, last, terms
}

// fitWindow returns the longest window that ends at last and fits into a width.
func fitWindow(logs []*logTail, first, last int, style logStyle, width int) logWindow {
	win := logWindow{first: last + 1, last: last, style: style}
	used, prefix := -1, len(itoa(last))+1
	for index := last; index >= first && last-index < maxLogEntries; index-- {
		w := 1
		for _, l := range logs {
			w = max(w, Width(win.entryText(l.at(index))))
		}
		used += w + 1
		if used > width {
			break
		}
		win.first, win.widths = index, append(win.widths, w)
	}
	win.elided = win.first > 1
	for win.elided && len(win.widths) > 0 && win.width()+prefix > width {
		win.first, win.widths = win.first+1, win.widths[:len(win.widths)-1]
	}
	slices.Reverse(win.widths)
	return win
}

// width returns the width of the entries.
func (win *logWindow) width() int {
	sum := len(win.widths) - 1
	for _, w := range win.widths {
		sum += w
	}
	return max(0, sum)
}

var superscripts = strings.NewReplacer("0", "⁰", "1", "¹", "2", "²", "3", "³", "4", "⁴", "5", "⁵", "6", "⁶", "7", "⁷", "8", "⁸", "9", "⁹")

func (win *logWindow) entryText(e logEntry) string {
	switch {
	case e.Text == "":
		return "·"
	case win.style == logTerms && e.Tint.Round > 0:
		return itoa(e.Tint.Round)
	case win.style == logTerms:
		return "•"
	case win.style == logTermedValue && e.Tint.Round > 0:
		return e.Text + superscripts.Replace(itoa(e.Tint.Round))
	}
	return e.Text
}

// format returns a log row. Committed entries are filled, and the others underlined. "12…" stands for
// the entries up to index 12.
func (win *logWindow) format(r *row) (l Line) {
	if r.log.last() < 1 {
		return Line{{r.label.Text + " ", r.label.Style}, {"empty", Muted}}
	}
	if win.labelled && !win.elided || r.symbol == "≠" {
		l = Line{{r.label.Text + " ", r.label.Style}}
	}
	if win.elided {
		held := itoa(min(win.first-1, r.log.last()))
		l = append(l, Span{spaces(len(itoa(win.last))-len(held)) + held + "…", Muted})
	}
	for index := win.first; index <= r.log.last(); index++ {
		e := r.log.at(index)
		span := Span{win.entryText(e), e.hue | Underlined}
		switch {
		case index <= r.log.compacted:
			span = Span{"…", Muted}
		case e.Text == "":
			span.Style = Muted
		case e.Committed:
			span.Style = e.hue | Filled
		}
		l = append(l, span)
		if index < r.log.last() {
			l = append(l, Span{spaces(win.widths[index-win.first] - Width(span.Text) + 1), Plain})
		}
	}
	return l
}
