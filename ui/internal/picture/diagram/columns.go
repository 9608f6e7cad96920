package diagram

import "slices"

// placeColumns assigns each column a position. Widths are those of the whole run, so that no column
// moves, and do not depend on the window: extra space goes to the margins. If space is short, the
// oldest columns are folded into one.
func (l *layout) placeColumns() {
	widths := make([]int, len(l.s.Cols))
	even, sum := 0, 0
	for i := range widths {
		widths[i] = l.s.columnWidth(l.r, i)
		even, sum = max(even, widths[i]), sum+widths[i]
	}
	if even*len(widths) <= l.r.EqualColumnsLimit {
		for i := range widths {
			widths[i] = even
		}
		sum = even * len(widths)
	}
	available := l.w - l.gridX - 2 - l.r.Edge - l.r.BracketWidth
	fold := 0
	narrow := l.r.Text(foldedHeading(max(10, l.s.earlier+len(widths)))) + l.r.Edge + 2*l.r.BracketWidth
	// Folding a single column gains nothing.
	for ; fold < len(widths)-1 && (sum > available || fold == 1 || (fold == 0 && l.s.earlier > 0) ||
		(l.size.inline && sum > available-l.r.MinInboxWidth && l.s.isUnusedColumn(fold))); fold++ {
		sum -= widths[fold]
		if fold == 0 {
			sum += narrow
		}
	}
	x := l.gridX + 1
	if fold > 0 {
		l.slots = append(l.slots, slot{0, fold, x, narrow})
		x += narrow
	}
	for i := fold; i < len(widths); i++ {
		l.slots = append(l.slots, slot{i, i + 1, x, widths[i]})
		x += widths[i]
	}
	l.gridWidth = max(x-l.gridX+1+l.r.Edge+l.r.BracketWidth, l.r.Text("nothing here")+2)
}

// isUnusedColumn reports whether column c stays empty for the whole run. In the smallest size such
// columns are folded to make space for the text beside the hosts.
func (s *Scene) isUnusedColumn(c int) bool {
	for i := range s.Rows {
		if slices.ContainsFunc(s.Rows[i].Held, func(h Held) bool { return h.Col == c }) {
			return false
		}
	}
	return len(s.axis.texts[s.Cols[c].Key]) == 0
}

// columnWidth returns the width that column c needs for its widest content in the whole run.
func (s *Scene) columnWidth(r *Ruler, c int) int {
	col := &s.Cols[c]
	w := max(r.Text(col.Head), r.Text(s.axis.finalHeading(col.Key)), r.Text("pear"))
	if s.axis.texts != nil {
		for _, t := range s.axis.texts[col.Key] {
			w = max(w, r.valueWidth((&Held{Text: s.axis.trimAffixes(t.text), Known: t.known}).markedText()))
		}
	}
	for i := range s.Rows {
		for _, h := range s.Rows[i].Held {
			if h.Col == c {
				w = max(w, r.valueWidth(h.markedText()))
			}
		}
	}
	return w + r.Edge + 2*r.BracketWidth
}

// markedText returns the value, followed by ✓ if the host knows that it is decided.
func (h *Held) markedText() string {
	if h.Known {
		return h.Text + "✓"
	}
	return h.Text
}

// Column returns the x at which column c begins, or the right end of the axis if c is past the last one.
func (p *Plan) Column(c int) int {
	for _, sl := range p.slots {
		if c < sl.to {
			return sl.x
		}
	}
	if n := len(p.slots); n > 0 {
		return p.slots[n-1].x + p.slots[n-1].w
	}
	return 0
}

// Folded reports whether the oldest columns had to be folded into one.
func (p *Plan) Folded() bool { return len(p.slots) > 0 && p.slots[0].isFolded() }

// FitsAllColumns reports whether all columns of the run fit side by side.
func (p *Plan) FitsAllColumns() bool {
	return !p.Folded() && !slices.ContainsFunc(p.Placed, func(t Placed) bool { return t.Kind == Lane && t.X+t.W > p.W })
}
