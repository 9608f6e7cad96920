package abd

import (
	"slices"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/panel"
	"synod/paxos/ballot"
	"synod/paxos/internal/votes"
	"synod/quorum/calculator/arithmetic"
)

// serverStrip returns the state grid for servers, with one column per timestamp. A bound before the
// stored value shows that nothing older is accepted.
func serverStrip() *engine.Strip {
	cell := func(s Stamped) []engine.Cell {
		if s.Ballot == (ballot.Ballot{}) {
			return nil
		}
		return []engine.Cell{{Key: s.Ballot.String(), Text: s.Value}}
	}
	return &engine.Strip{
		Axis: "timestamp", Wall: "rejects older timestamps",
		Compare: ballot.CompareText,
		Cells:   func(n engine.Node) []engine.Cell { return cell(n.(server).held) },
		Marks: func(n engine.Node) []engine.Mark {
			for _, c := range cell(n.(server).held) {
				return []engine.Mark{{Key: c.Key, Settles: true}}
			}
			return nil
		},
		Lands: func(m *engine.Message) []engine.Cell {
			if u, ok := m.Body.(update); ok {
				return cell(u.To)
			}
			return nil
		},
		Known:   []string{factSpread},
		Settled: "at a quorum",
		Shows:   []string{"holds"},
	}
}

// drawArithmetic draws the guarantees that follow from the read and write quorums.
func (c *cluster) drawArithmetic(w *engine.World, _ engine.NodeID) panel.Doc {
	return arithmetic.Beside(w, c.servers, arithmetic.Question{Reads: c.readQuorum, Writes: c.writeQuorum})
}

// drawHeld draws a grid of the values that each server holds or once held, and a table of the
// clients' operations.
func (c *cluster) drawHeld(w *engine.World, selected engine.NodeID) panel.Doc {
	facts := w.Facts()
	grid := panel.Grid{Columns: append(c.servers.Words(c.servers.All()), "quorum")}
	writes := slices.SortedFunc(facts.Of(factWrites), func(a, b engine.Fact) int {
		if votes.ByBallot(a, b) {
			return -1
		}
		return 1
	})
	for _, f := range writes {
		grid.Rows = append(grid.Rows, c.heldRow(w, f, selected))
	}
	doing := panel.Table{Head: []string{"client", "phase", "replies", "result"}}
	for _, id := range slices.Concat(c.writers, c.readers) {
		doing.Rows = append(doing.Rows, w.Node(id).(client).statusRow(id, id == selected))
	}
	return panel.Doc{grid, doing}
}

// statusRow returns the table row with the client's current phase and last response.
func (cl client) statusRow(id engine.NodeID, mark bool) []panel.Span {
	doing, answers, told := "-", "-", cl.lastResponse
	switch {
	case cl.phase == querying:
		doing, answers = "queries, to "+cl.opName(), cl.formatReplies()
	case cl.phase == updating && cl.isWrite:
		doing, answers = "writes "+cl.best.String(), cl.formatReplies()
	case cl.phase == updating:
		doing, answers = "writes back "+cl.best.String(), cl.formatReplies()
	}
	if told == "" {
		told = "-"
	}
	return []panel.Span{{Text: string(id), Node: string(id), Mark: mark}, {Text: doing, Mark: mark},
		{Text: answers, Mark: mark}, {Text: told, Mark: mark}}
}

// heldRow returns the grid row for one write.
func (c *cluster) heldRow(w *engine.World, write engine.Fact, selected engine.NodeID) panel.GridRow {
	row := panel.GridRow{Label: panel.Span{Text: write.Key + " " + write.Value, Node: string(write.Node)}}
	for _, id := range c.servers {
		cell := panel.Span{Text: "-", Node: string(id), Mark: id == selected}
		switch held := w.Node(id).(server).held; {
		case held.Ballot.String() == write.Key:
			cell.Text, cell.Bold = "holds", true
		case w.Facts().Has(engine.Fact{Kind: factStored, Node: id, Key: write.Key, Value: write.Value}):
			cell.Text = "held"
		}
		row.Cells = append(row.Cells, cell)
	}
	spread := panel.Span{Bold: true}
	for range w.Facts().With(factSpread, write.Key) {
		spread.Text = "◆"
	}
	return panel.GridRow{Label: row.Label, Cells: append(row.Cells, spread)}
}

// clientSays returns the caption of a writer or reader.
func clientSays() func(engine.Node) []string {
	return declare.Phrases("{phase}", "queries {asking}", "writes {writing}", "writes back {back}", "{replies}", "{acks}", "result: {told}")
}
