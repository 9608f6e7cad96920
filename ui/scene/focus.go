package scene

import (
	"cmp"
	"slices"

	"synod/engine"
	"synod/ui/show"
)

// addRejectedOrLost shows, for the last step only, the value that a host rejected or lost, in the
// column that it was meant for or came from.
func (sb *builder) addRejectedOrLost(x *Row) {
	g := &sb.Point
	if (g.From == "" && !g.Lost) || !slices.Contains(x.Nodes, g.Node) {
		return
	}
	h := Held{Col: sb.columnIndex(cmp.Or(g.From, g.Key)), Text: sb.axis.trimAffixes(sb.p.Named(g.Held)), New: true, Coming: !g.Lost, Gone: g.Lost, lost: g.Lost}
	if h.Col >= 0 && h.Text != "" && !slices.ContainsFunc(x.Held, func(o Held) bool { return o.Col == h.Col }) {
		x.Held = append(x.Held, h)
	}
}

// isFocus reports whether the drawn element t is what the last step is about, and so should be emphasized. That is
// a wall (an Edge, such as a promise) that has moved or rejected a value, or else a value, or else a node.
func (s *Scene) isFocus(t *Placed) bool {
	gist := &s.focus
	isInRow := t.Row >= 0 && slices.Contains(s.Rows[t.Row].Nodes, gist.Node)

	switch {
	case gist.Kind == show.OnlyTime:
		return false
	case gist.Kind == show.MovesWall:
		return isInRow && t.What == Edge && t.New
	case gist.From != "": // the node has rejected the value of this column
		isSource := t.What == Value && t.Col >= 0 && t.Key == gist.From
		return isInRow && (t.What == Edge || isSource)
	}

	if s.focusHasColumn(gist) {
		isAboutAllRows := gist.Node == "" || gist.Kind == show.Settles
		if isAboutAllRows {
			return t.Key == gist.Key && s.showsFocusValue(t)
		}
		if s.Rows[s.rowOf(gist.Node)].occupiesColumn(s.columnIndex(gist.Key)) {
			return isInRow && t.What == Value && t.Key == gist.Key
		}
	}

	// There is no value to point at, so the node itself is the focus.
	switch t.What {
	case Frame, Lane, Name:
		return isInRow
	case Saying:
		return isInRow && !s.Rows[t.Row].Lies // only a text row, outside the grid
	}
	return false
}

// showsFocusValue reports whether t is a stored copy of the value in focus, its star, or a line that joins copies.
func (s *Scene) showsFocusValue(t *Placed) bool {
	switch t.What {
	case Join:
		return true
	case Value:
		return !t.Held.Coming && t.Text == s.focusValue
	case Star:
		return t.Text == s.focusValue
	}
	return false
}

// isNamed reports whether t heads or frames a row or column that the narration mentions.
func (s *Scene) isNamed(t *Placed) bool {
	switch t.What {
	case Head:
		return t.Col >= 0 && s.Cols[t.Col].Speaks
	case Frame, Lane, Name:
		return t.Row >= 0 && slices.ContainsFunc(s.Rows[t.Row].Nodes, func(id engine.NodeID) bool { return slices.Contains(s.named, id) })
	}
	return false
}

// focusHasColumn reports whether the last step is about a value in a column.
func (s *Scene) focusHasColumn(g *show.Gist) bool {
	return g.Key != "" && s.focusValue != "" && s.columnIndex(g.Key) >= 0
}

func (s *Scene) columnIndex(key string) int {
	return slices.IndexFunc(s.Cols, func(c Column) bool { return c.Key == key })
}

// rowOf returns the row of node id, or 0 if it has none.
func (s *Scene) rowOf(id engine.NodeID) int {
	return max(0, slices.IndexFunc(s.Rows, func(x Row) bool { return slices.Contains(x.Nodes, id) }))
}

func (r *Row) occupiesColumn(col int) bool {
	return slices.ContainsFunc(r.Held, func(h Held) bool { return h.Col == col })
}
