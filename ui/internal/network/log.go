package network

import (
	"cmp"
	"strings"

	"synod/engine"
)

// logTail is the end of a log.
type logTail struct {
	first     int // the index of entries[0]
	entries   []logEntry
	compacted int // entries up to this index have been replaced by a snapshot
	match     []engine.Counter
	chosen    string // the kind of the facts that say which indexes are committed
	label     string
	differs   bool // from the log in the compared run
}

type logEntry struct {
	engine.Entry
	hue     Style
	changed bool // by the last step
}

func readLogTail(l engine.Log) *logTail {
	first := max(l.First, l.Last-maxLogEntries+1)
	tail := &logTail{first: first, compacted: max(0, l.First-1), match: l.Match, chosen: l.Chosen}
	for index := first; index <= l.Last; index++ {
		tail.entries = append(tail.entries, logEntry{Entry: l.At(index)})
	}
	return tail
}

// last returns the index of the last entry. A nil log is empty.
func (t *logTail) last() int {
	if t == nil {
		return 0
	}
	return t.first + len(t.entries) - 1
}

// at returns the entry at an index, or the zero value.
func (t *logTail) at(index int) logEntry {
	if t == nil || index < t.first || index > t.last() {
		return logEntry{}
	}
	return t.entries[index-t.first]
}

// merge returns t with its gaps and missing tints filled from another log on the same host.
func (t *logTail) merge(other *logTail) *logTail {
	last := max(t.last(), other.last())
	out := *t
	out.first, out.entries = max(min(t.first, other.first), t.compacted+1, last-maxLogEntries+1), nil
	out.chosen = cmp.Or(t.chosen, other.chosen)
	for index := out.first; index <= last; index++ {
		e, o := t.at(index), other.at(index)
		if e.Text == "" || e.Text == o.Text && e.Tint == (engine.Tint{}) {
			o.Committed = o.Committed || e.Committed
			e = o
		}
		out.entries = append(out.entries, e)
	}
	return &out
}

// addLog gives a card its log, or merges the log into the one that it has.
func (r *reader) addLog(c *content, label string, tail *logTail) {
	for i := range tail.entries {
		e := &tail.entries[i]
		e.Text, e.hue = r.displayText(e.Text), r.tintHue(e.Tint)
	}
	tail.label = label
	if c.log != nil {
		tail = c.log.merge(tail)
	}
	c.log = tail
}

// markChanges marks the entries that differ from those of another log.
func (t *logTail) markChanges(other *logTail) {
	for i := range t.entries {
		e, old := &t.entries[i], other.at(t.first+i)
		e.changed = e.Text != "" && (e.Text != old.Text || e.Tint != old.Tint) && (other == nil || t.first+i >= other.first)
	}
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
