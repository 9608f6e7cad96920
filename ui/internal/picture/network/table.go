package network

import (
	"slices"
	"strings"

	"synod/internal/prose"
	"synod/internal/subject"
)

// This file aligns the versions of a store's replicas under one heading. Each key has a column, so a key
// and its versions are shown or left out together.
//
//	╭── cart   A B C D E ───── 1 more key: lunch ╮
//	 A  eggs  [1 1 0 0 0]  2 siblings            │
//	│   ham   [0 1 0 1 0]  c1's read quorum      │
//	├────────────────────────────────────────────┤

const (
	// minValueWidth keeps the vectors from moving with every short value.
	minValueWidth = 5
	// minRemarkWidth is the room that a further key must leave for the remarks.
	minRemarkWidth = 22
	// keyGap is the distance between two columns.
	keyGap = 2
)

// versionTable is the keys that a frame shows.
type versionTable struct {
	*frame
	left, right int // of the columns and the remarks
	columns     []keyColumn
	omitted     []string
	textEnds    map[int]int // by host: the row below its last text
}

// keyColumn is the column of one key.
type keyColumn struct {
	key        string
	x, width   int
	valueWidth int
	counters   []int            // the width of each component of the vectors; nil if there are none
	versions   [][]tableVersion // by host
	isNamed    bool             // the heading names the components
}

// isTableGroup reports whether a group's cards form a table when they are in rows.
func (n *Network) isTableGroup(g *group) bool { return n.extras.hasTable && g == n.peers }

// tableHeight returns the lines that a replica needs for the versions of one key, and for a divider.
func (g *group) tableHeight() int {
	most := framedHeight - 1
	for _, c := range g.samples {
		counts := map[string]int{}
		for i := range c.rows {
			if r := &c.rows[i]; r.isVersion() {
				counts[r.key]++
				most = max(most, counts[r.key])
			}
		}
	}
	return min(most, maxCardLines) + 1
}

// newVersionTable chooses the keys that fit. The first is the key in use, unless the last step was about
// another for which there would be no room.
func (f *frame) newVersionTable() *versionTable {
	box := f.boxes[f.peers.hosts[0].index]
	t := &versionTable{frame: f, left: box.X + f.peers.nameWidth() + 3, right: box.X + box.W - 1}
	t.textEnds = map[int]int{}

	// Beside a hash ring the rows are narrow, so the edge moves into the margin unless it lines up with a card.
	if f.plan.circle.W > 0 && !slices.ContainsFunc(f.plan.slots, func(s slot) bool { return s.framed }) {
		t.right++
	}

	keys := f.subject.Store.Keys
	if f.Eyes != nil { // a node knows only of its own keys
		own := f.contents[f.byID[f.Eyes.Node].index].rows
		keys = slices.DeleteFunc(slices.Clone(keys), func(key string) bool {
			return !slices.ContainsFunc(own, func(r row) bool { return r.key == key })
		})
	}

	t.fitColumns(keys)
	if key := f.keyOfLastStep(); slices.Contains(t.omitted, key) {
		i := slices.Index(keys, key)
		t.fitColumns(slices.Concat(keys[i:i+1], keys[:i], keys[i+1:]))
	}
	return t
}

// keyOfLastStep returns the key of the message that a run at rest has just taken, or "".
func (f *frame) keyOfLastStep() string {
	if f.Running || len(f.recent) == 0 || f.recent[0].Taken == nil {
		return ""
	}
	if body, hasKey := f.recent[0].Taken.Body.(subject.Keyed); hasKey {
		return body.StoredKey()
	}
	return ""
}

func (t *versionTable) fitColumns(keys []string) {
	t.columns = nil
	t.omitted = nil

	x := t.left
	for i, key := range keys {
		column := t.measureColumn(key)
		if i > 0 && x+column.width+minRemarkWidth > t.right {
			t.omitted = keys[i:]
			return
		}
		column.x = x
		t.columns = append(t.columns, column)
		x += column.width + keyGap
	}
}

// leadsWith reports whether the first column is that of a key. The remarks seem to be about that one.
func (t *versionTable) leadsWith(key string) bool {
	return len(t.columns) == 0 || t.columns[0].key == key
}

// measureColumn returns the column of a key, wide enough for its versions on every replica.
func (t *versionTable) measureColumn(key string) keyColumn {
	column := keyColumn{key: key, valueWidth: max(minValueWidth, min(Width(key), 2*maxEntryWidth))}
	for _, h := range t.peers.hosts {
		rows := t.contents[h.index].rows
		for i := range rows {
			if r := &rows[i]; r.key == key && r.isVersion() {
				column.widenFor(r)
			}
		}
	}

	// The heading names the components if each can be as wide as its name.
	room := max(0, t.right-t.left)
	named := slices.Clone(column.counters)
	namedWidth := column.valueWidth + len(" [")
	for i := range named {
		named[i] = max(named[i], Width(t.joinNames(t.writers[i:i+1], "")))
		namedWidth += named[i] + 1
	}
	if namedWidth <= room {
		column.counters = named
		column.isNamed = true
	}

	column.width = column.valueWidth
	column.versions = make([][]tableVersion, len(t.hosts))
	for _, h := range t.peers.hosts {
		column.versions[h.index] = column.readVersions(t.contents[h.index])
		for _, v := range column.versions[h.index] {
			column.width = max(column.width, v.full.Width())
		}
	}
	column.width = min(column.width, room)
	return column
}

// counterSpan returns the position of a component among the spans of a vector; see formatVector.
func counterSpan(component int) int { return 1 + 2*component }

func (column *keyColumn) widenFor(r *row) {
	column.valueWidth = max(column.valueWidth, Width(r.label.Text))
	for i := range r.counters {
		if i == len(column.counters) {
			column.counters = append(column.counters, 0)
		}
		column.counters[i] = max(column.counters[i], Width(r.values[bareForm][counterSpan(i)].Text))
	}
}

// tableVersion is a version with and without its vector, and what its card says about it.
type tableVersion struct {
	full, value Line
	note        Line // such as "hint for C"; may be nil
}

// readVersions returns a card's versions of the column's key. The text of a heading belongs to the version
// after it, and any other text to the one before.
func (column *keyColumn) readVersions(c *content) (versions []tableVersion) {
	var note Line
	for i := range c.rows {
		r := &c.rows[i]
		switch {
		case r.key != column.key:
		case r.isVersion():
			full := slices.Concat(Line{r.label, {Text: spaces(column.valueWidth + 1 - Width(r.label.Text))}}, r.values[bareForm])
			for component := range r.counters {
				span := &full[2+counterSpan(component)]
				span.Text = spaces(column.counters[component]-Width(span.Text)) + span.Text
			}
			versions = append(versions, tableVersion{full, Line{r.label}, note})
			note = nil
		case r.isKeyHeading:
			note = r.values[fullForm]
		case versions != nil:
			last := &versions[len(versions)-1]
			if last.note != nil {
				last.note = append(slices.Clip(last.note), Span{Text: ", "})
			}
			last.note = slices.Concat(last.note, r.values[fullForm])
		}
	}
	return versions
}

// addHeading names the keys and the components of their vectors, and counts the keys that are left out.
func (t *versionTable) addHeading() {
	y := t.plan.heading.Y
	for _, column := range t.columns {
		key := truncateText(sanitize(column.key), column.valueWidth)
		line := Line{{Text: " "}, {Text: key, Style: Plain | Bold}}
		gap := column.valueWidth - Width(key) + len(" [")
		for i := 0; i < len(column.counters) && column.isNamed; i++ {
			name := t.joinNames(t.writers[i:i+1], "")
			line = append(line, Span{Text: spaces(gap+column.counters[i]-Width(name)) + name, Style: Muted})
			gap = 1
		}
		line = append(line.truncate(column.width+1), Span{Text: " "})
		t.addMark(Mark{Text: Text{column.x - 1, y, line}})
	}

	t.countOmittedKeys(y) // in the gutter, it takes the place of the word "key"
	if t.columns != nil {
		t.addMark(Mark{Text: Text{t.plan.gutter.X + t.plan.gutter.W - len("key "), y, Line{{Text: "key", Style: Muted}}}})
	}
}

// countOmittedKeys counts the keys that have no column, at the end of the heading or else before it.
func (t *versionTable) countOmittedKeys(y int) {
	more := t.subject.Store.More
	if len(t.omitted)+more == 0 {
		return
	}

	count := prose.Count(len(t.omitted)+more, "more key", "more keys")
	texts := []string{count}
	if more == 0 {
		texts = []string{count + ": " + sanitize(strings.Join(t.omitted, ", ")), count}
	}

	for _, text := range texts {
		line := Line{{Text: " " + text + " ", Style: Muted}}
		for _, end := range []int{t.right, t.plan.gutter.X + t.plan.gutter.W} {
			if t.addMark(Mark{Text: Text{end - line.Width(), y, line}}) {
				return
			}
		}
	}
}

// namesCounters reports whether the heading gives the order of the components. t may be nil.
func (t *versionTable) namesCounters() bool {
	return t != nil && len(t.columns) > 0 && t.columns[0].isNamed && t.columns[0].counters != nil
}
