package pmmc

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/panel"
)

// drawSlots draws a grid of nodes by slots: what each acceptor has accepted, what each replica has
// learnt and performed, and what is chosen.
func (c *cluster) drawSlots(w *engine.World, selected engine.NodeID) panel.Doc {
	grid := panel.Grid{}
	last := c.lastSlot(w)
	for s := 1; s <= last; s++ {
		grid.Columns = append(grid.Columns, strconv.Itoa(s))
	}
	for _, id := range slices.Concat(c.acceptors, c.replicas) {
		row := panel.GridRow{Label: panel.Span{Text: string(id), Node: string(id), Mark: id == selected}}
		for s := 1; s <= last; s++ {
			row.Cells = append(row.Cells, panelCell(w.Node(id), s))
		}
		grid.Rows = append(grid.Rows, row)
	}
	chosen := panel.GridRow{Label: panel.Span{Text: "chosen"}}
	for s := 1; s <= last; s++ {
		var values []string
		for f := range w.Facts().With(factChosen, strconv.Itoa(s)) {
			values = append(values, "★ "+f.Value)
		}
		chosen.Cells = append(chosen.Cells, panel.Span{Text: strings.Join(values, " "), Bold: true})
	}
	grid.Rows = append(grid.Rows, chosen)
	return panel.Doc{panel.Text{{Text: "acceptors: accepted in a ballot; replicas: = decided, ✓ performed"}}, grid}
}

// lastSlot returns the highest slot with an accepted or decided command, but at least 1.
func (c *cluster) lastSlot(w *engine.World) int {
	last := 1
	for _, id := range c.acceptors {
		last = max(last, w.Node(id).(acceptor).accepted.Last())
	}
	for _, id := range c.replicas {
		last = max(last, w.Node(id).(replica).decisions.Last())
	}
	return last
}

// panelCell returns the panel cell for an acceptor or replica in a slot.
func panelCell(n engine.Node, slot int) panel.Span {
	switch n := n.(type) {
	case acceptor:
		if v := n.accepted.Get(slot); v.Cast() {
			return panel.Span{Text: v.String()}
		}
	case replica:
		if d := n.decisions.commandAt(slot); d != (Command{}) && (slot < n.slotOut || slices.Contains(n.performedEarly, slot)) {
			return panel.Span{Text: "✓ " + d.String(), Bold: true}
		} else if d != (Command{}) {
			return panel.Span{Text: "= " + d.String()}
		}
	}
	return panel.Span{Text: "-"}
}

// slotAxis is the axis that replicas and acceptors share in the state grid, so that decisions
// appear above the pvalues for the same slot.

const slotAxis = "slot"

// replicaStrip returns the state grid for replicas: the decisions, with a bound after the last
// performed slot.
func replicaStrip() *engine.Strip {
	return &engine.Strip{
		Axis: slotAxis, Wall: "performed to its left", Log: true,
		Cells: func(n engine.Node) []engine.Cell {
			r := n.(replica)
			out := make([]engine.Cell, 0, r.decisions.Len())
			for slot, c := range r.decisions.All() {
				out = append(out, slotCell(slot, c.String()))
			}
			return out
		},
		Marks: func(n engine.Node) []engine.Mark {
			return []engine.Mark{{Key: strconv.Itoa(n.(replica).slotOut - 1), Behind: true, Settles: true}}
		},
		Lands: func(m *engine.Message) []engine.Cell {
			if d, is := m.Body.(decision); is {
				return []engine.Cell{slotCell(d.slot, d.Command.String())}
			}
			return nil
		},
		Shows: []string{"slot_out", "decisions"},
	}
}

// acceptorStrip returns the state grid for acceptors: the last pvalue accepted in each slot.
func acceptorStrip() *engine.Strip {
	return &engine.Strip{
		Axis: slotAxis, Log: true,
		Cells: func(n engine.Node) []engine.Cell {
			a := n.(acceptor)
			out := make([]engine.Cell, a.accepted.Len())
			for i, v := range a.accepted.List() {
				out[i] = slotCell(v.Slot, v.Value)
				out[i].Label = v.Ballot.String()
			}
			return out
		},
		Lands: func(m *engine.Message) []engine.Cell {
			if a, is := m.Body.(p2a); is {
				return []engine.Cell{slotCell(a.slot, a.Command.String())}
			}
			return nil
		},
		Known:   []string{factChosen},
		Settled: "chosen",
		Shows:   []string{"accepted"},
	}
}

// slotCell returns the grid cell for a command in a slot.
func slotCell(slot int, value string) engine.Cell {
	return engine.Cell{Key: strconv.Itoa(slot), Text: value}
}

// leaderSays returns a leader's caption: its ballot, and whether it is active.
func leaderSays(n engine.Node) []string {
	if isActiveLeader(n) {
		return declare.Phrases("leads {ballot_num}")(n)
	}
	return declare.Phrases("tries {ballot_num}")(n)
}
