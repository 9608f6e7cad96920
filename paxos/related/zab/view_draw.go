package zab

import (
	"math"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/panel"
)

// historyStrip lays out the peers' histories by position, with a mark after each peer's last
// delivered transaction.
func historyStrip() *engine.Strip {
	return &engine.Strip{
		Axis: "place", Wall: "delivered to its left by this peer", Log: true,
		Cells: func(n engine.Node) []engine.Cell { return n.(peer).LastCells(math.MaxInt) },
		Marks: func(n engine.Node) []engine.Mark {
			return []engine.Mark{{Key: itoa(n.(peer).committed), Behind: true, Settles: true, Volatile: true}}
		},
		Known:   []string{factDelivered},
		Settled: "delivered",
		Shows:   []string{"history", "log", "delivered"},
	}
}

// LastCells implements [subject.LongLog].
func (p peer) LastCells(n int) []engine.Cell {
	cells := make([]engine.Cell, 0, min(n, len(p.history)))
	for i := len(p.history) - cap(cells); i < len(p.history); i++ {
		cells = append(cells, engine.Cell{Key: itoa(i + 1), Text: p.history[i].String(), Volatile: !p.persistHistory && i >= p.flushed})
	}
	return cells
}

// drawHistories draws every peer's history by position. Delivered transactions are marked with *,
// and those that differ from the leader's are highlighted.
func (c *cluster) drawHistories(w *engine.World, selected engine.NodeID) panel.Doc {
	grid := panel.Grid{Columns: []string{"accepted", "current", ""}}
	longest, leader := 0, peer{}
	for _, id := range c.peers {
		p := w.Node(id).(peer)
		longest = max(longest, len(p.history))
		if p.isLeader() && w.Up(id) && p.acceptedEpoch >= leader.acceptedEpoch {
			leader = p
		}
	}
	for i := range longest {
		grid.Columns = append(grid.Columns, itoa(i+1))
	}
	for _, id := range c.peers {
		p := w.Node(id).(peer)
		row := panel.GridRow{Label: panel.Span{Text: string(id), Node: string(id), Bold: id == selected}}
		row.Cells = append(row.Cells, panel.Span{Text: itoa(p.acceptedEpoch)},
			panel.Span{Text: itoa(p.currentEpoch)}, panel.Span{Text: p.roleText()})
		for i := range longest {
			row.Cells = append(row.Cells, historyCell(p, leader, i))
		}
		grid.Rows = append(grid.Rows, row)
	}
	return panel.Doc{grid, panel.Text{{Text: "*: delivered at this peer. Highlighted: the leader has a different transaction there."}}}
}

func historyCell(p, leader peer, i int) panel.Span {
	s := panel.Span{Text: "-"}
	if i < len(p.history) {
		s.Text = p.history[i].String()
		s.Mark = leader.leader != "" && (i >= len(leader.history) || leader.history[i] != p.history[i])
	}
	if i < p.committed {
		s.Text, s.Bold = s.Text+" *", true
	}
	return s
}

// clientCaption returns the words drawn beside a client: its pending operation, last result and
// znode.
func clientCaption(n engine.Node) []string {
	waits := "pending: {waits}"
	if c, ok := n.(lockClient); ok && c.step == stepWait {
		waits = "waiting {waits}"
	}
	return declare.Phrases(waits, "result: {told}", "{node}")(n)
}
