package diagram

import (
	"cmp"
	"slices"

	"synod/engine"
	"synod/ui/internal/narrate"
)

// addRejectedOrLost shows, for the last step only, the value that a host rejected or lost, in the
// column that it was meant for or came from.
func (sb *builder) addRejectedOrLost(x *Row) {
	g := &sb.Focus
	if (g.From == "" && !g.Lost) || !slices.Contains(x.Nodes, g.Node) {
		return
	}
	h := Held{
		Col:      sb.columnIndex(cmp.Or(g.From, g.Key)),
		Text:     sb.axis.trimAffixes(sb.p.Named(g.Held)),
		New:      true,
		InFlight: !g.Lost,
		Gone:     g.Lost,
		lost:     g.Lost,
	}
	if h.Col >= 0 && h.Text != "" && !slices.ContainsFunc(x.Held, func(o Held) bool { return o.Col == h.Col }) {
		x.Held = append(x.Held, h)
	}
}

// shouldEmphasize reports whether element t of the grid shows the focus: the node or value that the last step is
// about. A wall is the line in a node's row that marks a threshold, such as an acceptor's promise.
func (s *Scene) shouldEmphasize(t *Placed) bool {
	focus := &s.focus
	rejectedColumn := focus.From // the column of a value that the step has rejected, or ""

	switch {
	case focus.Kind == narrate.GistTimeOnly: // nothing has happened, except that time has passed
		return false
	case focus.Kind == narrate.GistBoundMoved:
		return s.isInFocusRow(t) && t.isWall() && t.New
	case rejectedColumn != "": // emphasize the value, and the wall that has stopped it
		return s.isInFocusRow(t) && (t.isWall() || t.isValueInColumn(rejectedColumn))
	case s.focusHasColumn(focus): // the step is about a value in the grid, such as one that was accepted
		return s.shouldEmphasizeForValue(t)
	default: // the step is only about a node, so emphasize its name and frame
		return s.showsFocusNode(t)
	}
}

// isWall reports whether t draws a Wall, such as an acceptor's promise. Such elements have the kind WallEdge.
func (t *Placed) isWall() bool { return t.Kind == WallEdge }

// isValueInColumn reports whether t draws a value in the grid's column with the given key.
func (t *Placed) isValueInColumn(key string) bool {
	hasColumn := t.Col >= 0
	return t.Kind == Value && hasColumn && t.Key == key
}

// shouldEmphasizeForValue reports whether an element of the grid should be emphasized after a step that is about
// a value. The grid has a row for each node, and s.focus names the step's node and the value's column.
func (s *Scene) shouldEmphasizeForValue(element *Placed) bool {
	focus := &s.focus
	isInFocusColumn := element.Key == focus.Key

	// A decision, or any other step that belongs to no single node, emphasizes the value in all rows.
	isDecision := focus.Kind == narrate.GistDecision
	if isDecision || focus.Node == "" {
		return isInFocusColumn && s.isPartOfFocusValue(element)
	}

	// A step of one node emphasizes the value where the node's row crosses the column.
	focusRow := &s.Rows[s.rowOf(focus.Node)]
	if focusRow.occupiesColumn(s.columnIndex(focus.Key)) {
		isValue := element.Kind == Value
		return s.isInFocusRow(element) && isInFocusColumn && isValue
	}

	// That cell is empty, so the node's name and frame are emphasized instead.
	return s.showsFocusNode(element)
}

// showsFocusNode reports whether element t stands for the node that the last step is about: its frame, background
// or name. For a node outside the grid, such as a client, its status text counts too.
func (s *Scene) showsFocusNode(t *Placed) bool {
	if !s.isInFocusRow(t) {
		return false
	}

	isStatusText := t.Kind == StatusText
	isInGrid := s.Rows[t.Row].InGrid
	return t.Kind == Frame || t.Kind == Lane || t.Kind == Name || (isStatusText && !isInGrid)
}

// isInFocusRow reports whether element t is in the row of the node that the last step is about.
func (s *Scene) isInFocusRow(t *Placed) bool {
	return t.Row >= 0 && slices.Contains(s.Rows[t.Row].Nodes, s.focus.Node)
}

// isPartOfFocusValue reports whether an element of the grid helps to show the value that the last step is about.
// The caller has checked that the element is in that value's column.
func (s *Scene) isPartOfFocusValue(element *Placed) bool {
	switch element.Kind {
	case Value: // a node's copy, which counts only once the node has stored it
		isInFlight := element.Held.InFlight
		return !isInFlight && element.Text == s.focusValue
	case Star: // the label below the column, which names the decided value
		return element.Text == s.focusValue
	case Join: // a line between the copies of the column's decided value; it has no text to compare
		return true
	}
	return false
}

// isNamed reports whether t heads or frames a row or column that the narration mentions.
func (s *Scene) isNamed(t *Placed) bool {
	switch t.Kind {
	case ColumnHeading:
		return t.Col >= 0 && s.Cols[t.Col].IsMentioned
	case Frame, Lane, Name:
		return t.Row >= 0 && slices.ContainsFunc(s.Rows[t.Row].Nodes, func(id engine.NodeID) bool { return slices.Contains(s.named, id) })
	}
	return false
}

// focusHasColumn reports whether the last step is about a value in a column.
func (s *Scene) focusHasColumn(g *narrate.Gist) bool {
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
