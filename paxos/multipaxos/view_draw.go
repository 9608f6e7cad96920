package multipaxos

import (
	"math"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/panel"
	"synod/internal/persistent"
	"synod/paxos/ballot"
)

// drawLog draws a grid of slots by servers, with each acceptor's last vote and whether its server
// has learnt and executed the slot.
func (c *cluster) drawLog(w *engine.World, selected engine.NodeID) panel.Doc {
	grid := panel.Grid{}
	for _, id := range c.servers {
		s := w.Node(id).(server)
		head := string(id)
		if s.phase == leading {
			head += " leads " + s.tried.String()
		}
		grid.Columns = append(grid.Columns, head)
	}
	grid.Columns = append(grid.Columns, "chosen")
	for _, slot := range c.usedSlots(w) {
		grid.Rows = append(grid.Rows, c.slotRow(w, slot, selected))
	}
	return panel.Doc{grid}
}

// usedSlots returns the slots that any node has voted in or learnt, in ascending order.
func (c *cluster) usedSlots(w *engine.World) (out []int) {
	for f := range w.Facts().Of(factVote) {
		_, slot := ballot.ParseAt(f.Key)
		out = append(out, slot)
	}
	for f := range w.Facts().Of(factLearnt) {
		slot, _ := strconv.Atoi(f.Key)
		out = append(out, slot)
	}
	slices.Sort(out)
	return slices.Compact(out)
}

// slotRow returns the grid row for a slot.
func (c *cluster) slotRow(w *engine.World, slot int, selected engine.NodeID) panel.GridRow {
	row := panel.GridRow{Label: panel.Span{Text: strconv.Itoa(slot)}}
	for i, id := range c.servers {
		s, a := w.Node(id).(server), w.Node(c.acceptors[i]).(acceptor)
		row.Cells = append(row.Cells,
			panel.Span{Text: c.formatSlotCell(s, a, slot), Node: string(id), Mark: id == selected || c.acceptors[i] == selected})
	}
	var values []string
	for f := range w.Facts().With(factChosen, strconv.Itoa(slot)) {
		values = append(values, "★ "+abbreviateValue(f.Value))
	}
	slices.Sort(values)
	row.Cells = append(row.Cells, panel.Span{Text: strings.Join(values, " "), Bold: true})
	return row
}

// formatSlotCell formats one slot at one server: a mark for learnt or executed, the acceptor's
// vote, and the learnt value if it differs.
func (c *cluster) formatSlotCell(s server, a acceptor, slot int) string {
	text := "-"
	if v := a.votes.Get(slot); v.Cast() {
		text = v.Ballot.String() + " " + abbreviateValue(v.Value)
	}
	value, known := s.log.valueAt(slot)
	if known && value != a.votes.Get(slot).Value {
		text += " / " + abbreviateValue(value)
	}
	switch {
	case s.hasExecuted(slot):
		return "● " + text
	case known || slot <= s.snapshotSlot:
		return "✓ " + text
	}
	return "  " + text
}

// abbreviateValue shortens a log value for a grid cell, such as "lunch=soup" for a put.
func abbreviateValue(value string) string {
	if cmd := parseCommand(value); cmd.words[0] == opPut {
		return cmd.arg(0) + "=" + cmd.arg(1)
	}
	return stripRequestID(value)
}

// hasExecuted reports whether the server has executed the slot.
func (s server) hasExecuted(slot int) bool { return slot <= s.applied && s.knowsSlot(slot) }

// slotAxis is the axis that servers and acceptors share in the state grid, so that learnt values
// appear above the votes for the same slot.

const slotAxis = "slot"

// serverStrip returns the state grid for servers: the log, with a bound after the last executed
// slot.
func serverStrip() *engine.Strip {
	return &engine.Strip{
		Axis: slotAxis, Wall: "executed to its left", Log: true,
		Cells: func(n engine.Node) []engine.Cell { return n.(server).LastCells(math.MaxInt) },
		Rule:  "execute-in-order",
		Marks: func(n engine.Node) []engine.Mark {
			return []engine.Mark{{Key: strconv.Itoa(n.(server).applied), Behind: true, Settles: true, Volatile: true}}
		},
		Lands: func(m *engine.Message) []engine.Cell {
			if d, is := m.Body.(decide); is {
				return []engine.Cell{slotCell(d.Slot, d.Value)}
			}
			return nil
		},
		Shows: []string{"log", "executed"},
	}
}

// acceptorStrip returns the state grid for acceptors: the last vote in each slot.
func acceptorStrip() *engine.Strip {
	return &engine.Strip{
		Axis: slotAxis, Log: true,
		Cells: func(n engine.Node) []engine.Cell { return n.(acceptor).LastCells(math.MaxInt) },
		Lands: func(m *engine.Message) []engine.Cell {
			if a, is := m.Body.(accept); is {
				return []engine.Cell{slotCell(a.Slot, a.Value)}
			}
			return nil
		},
		Known:   []string{factChosen},
		Settled: "chosen",
		Foot: func(f engine.Fact) engine.Cell {
			slot, _ := strconv.Atoi(f.Key)
			return slotCell(slot, f.Value)
		},
		Shows: []string{"votes", "slot "},
	}
}

// LastCells implements [subject.LongLog].
func (s server) LastCells(n int) []engine.Cell {
	return lastCells(s.log.Map, n, func(slot int, value string) engine.Cell {
		cell := slotCell(slot, value)
		cell.Known = true
		return cell
	})
}

// LastCells implements [subject.LongLog].
func (a acceptor) LastCells(n int) []engine.Cell {
	return lastCells(a.votes.Map, n, func(slot int, vote ballot.Vote) engine.Cell {
		cell := slotCell(slot, vote.Value)
		cell.Label, cell.Volatile = vote.Ballot.String(), !a.c.persistVote
		return cell
	})
}

// lastCells returns the cells of the last n slots that a log has.
func lastCells[V any](log persistent.Map[int, V], n int, cellOf func(slot int, value V) engine.Cell) []engine.Cell {
	cells := make([]engine.Cell, min(n, log.Len()))
	i := len(cells)
	for slot, value := range persistent.Backward(log) {
		if i == 0 {
			break
		}
		i--
		cells[i] = cellOf(slot, value)
	}
	return cells
}

// slotCell returns the grid cell for a value in a slot.
func slotCell(slot int, value string) engine.Cell {
	return engine.Cell{Key: strconv.Itoa(slot), Text: abbreviateValue(value), Is: value}
}

// serverSays returns a server's caption: its role, and the keys and locks that are not evident from
// its log.
func serverSays(n engine.Node) (says []string) {
	s := n.(server)
	if s.phase != following {
		says = append(says, s.describeRole()+" "+s.tried.String())
	}
	for key, value := range s.state.pairs.All() {
		if !s.log.showsValue(key, value) {
			says = append(says, key+" is "+value)
		}
	}
	return append(says, machine{locks: s.state.locks}.describeItems()...)
}

// showsValue reports whether the last command in the log that modifies key is a put of value, in
// which case a caption need not repeat it.
func (e entries) showsValue(key, value string) bool {
	for _, command := range persistent.Backward(e.Map) {
		if cmd := parseCommand(command); cmd.words[0] != opGet && len(cmd.words) > 1 && cmd.arg(0) == key {
			return cmd.words[0] == opPut && cmd.arg(1) == value
		}
	}
	return false
}
