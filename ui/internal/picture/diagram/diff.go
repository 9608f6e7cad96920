package diagram

import "slices"

// markDifferences marks everything in s that differs from scene o, for a side-by-side comparison. Rows are matched
// by their first node.
func (s *Scene) markDifferences(o *Scene) {
	for i := range s.Rows {
		row := &s.Rows[i]
		k := slices.IndexFunc(o.Rows, func(other Row) bool { return other.Nodes[0] == row.Nodes[0] })
		if k < 0 {
			continue // a row that exists on one side only needs no marks
		}
		s.markDifferentCells(row, o, &o.Rows[k])
		row.markDifferentTexts(&o.Rows[k])
	}
	s.markDifferentDecisions(o)
}

// markDifferentDecisions compares the decided values at the foot of each column with those of the same column in
// scene o. It sets Differs on the values that differ.
func (s *Scene) markDifferentDecisions(o *Scene) {
	for i := range s.Cols {
		column := &s.Cols[i]
		var others []FooterEntry
		if k := slices.IndexFunc(o.Cols, func(other Column) bool { return other.Key == column.Key }); k >= 0 {
			others = o.Cols[k].Foot
		}

		for j := range column.Foot {
			f := &column.Foot[j]
			f.Differs = !slices.ContainsFunc(others, func(other FooterEntry) bool { return other.Text == f.Text && other.Gone == f.Gone })
		}
	}
}

// markDifferentCells compares a host's row with its counterpart in scene o. It sets Differs on each value and each
// wall (a bound, such as a promise) that has no identical match there. Columns are compared by key, because the
// scenes may number them differently.
func (s *Scene) markDifferentCells(row *Row, o *Scene, counterpart *Row) {
	for i := range row.Held {
		value := &row.Held[i]
		isMatch := func(other Held) bool { return s.Cols[value.Col].Key == o.Cols[other.Col].Key && value.looksLike(other) }
		value.Differs = !slices.ContainsFunc(counterpart.Held, isMatch)
	}

	for i := range row.Walls {
		wall := &row.Walls[i]
		isMatch := func(other Wall) bool { return s.columnKey(wall.At) == o.columnKey(other.At) && wall.looksLike(other) }
		wall.Differs = !slices.ContainsFunc(counterpart.Walls, isMatch)
	}
}

// looksLike reports whether two values in the grid have the same text and status. A value may be in memory only
// (Volatile), forgotten (Gone) or still in flight (InFlight).
func (h Held) looksLike(other Held) bool {
	return h.Text == other.Text && h.Volatile == other.Volatile && h.Gone == other.Gone && h.InFlight == other.InFlight
}

// looksLike reports whether two walls, such as promises, have the same status. A wall may be in memory only (Volatile)
// or not enforced (IsRuleOff).
func (w Wall) looksLike(other Wall) bool {
	return w.Volatile == other.Volatile && w.IsRuleOff == other.IsRuleOff
}

// markDifferentTexts adds a mark to the phrases and messages of a row that its counterpart lacks.
func (r *Row) markDifferentTexts(counterpart *Row) {
	for i := range r.Words {
		w := &r.Words[i]
		if !slices.ContainsFunc(counterpart.Words, func(other Word) bool { return other.Text == w.Text }) {
			w.Text += " " + differsMark
		}
	}

	for i := range r.Inbox {
		m := &r.Inbox[i]
		if m.Text != "" && !slices.ContainsFunc(counterpart.Inbox, func(other InboxEntry) bool { return other.Text == m.Text }) {
			m.Text = differsMark + m.Text
			m.Short = differsMark + m.Short
		}
	}
}

// differsMark flags text that differs in the compared scene.
const differsMark = "≠"

// columnKey returns the key of column c, or "" if c is out of range.
func (s *Scene) columnKey(c int) string {
	if c < 0 || c >= len(s.Cols) {
		return ""
	}
	return s.Cols[c].Key
}
