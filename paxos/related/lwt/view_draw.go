package lwt

import (
	"synod/engine"
	"synod/engine/panel"
	"synod/paxos/internal/votes"
)

// replicaStrip returns the state grid for replicas: that of Paxos acceptors, plus the most recent
// commit.
func replicaStrip() *engine.Strip {
	s := votes.Strip(func(n engine.Node) votes.Held {
		r := n.(replica)
		return votes.Held{Promised: r.promised, Voted: r.accepted}
	}, "promised", "accepted", "committed")
	accepted := s.Cells
	s.Cells = func(n engine.Node) []engine.Cell {
		c := n.(replica).committed
		if c.Ballot == (Ballot{}) {
			return accepted(n)
		}
		committed := engine.Cell{Key: c.Ballot.String(), Label: "committed", Text: c.Value}
		return append([]engine.Cell{committed}, accepted(n)...)
	}
	return s
}

// drawInstances draws a grid of ballots by replicas, with each proposal, the ballot that it derives
// from, and whether it was decided.
func (c *cluster) drawInstances(w *engine.World, selected engine.NodeID) panel.Doc {
	grid := panel.Grid{Columns: append(c.replicas.Words(c.replicas.All()), "from", "proposal")}
	for _, b := range votes.Ballots(w.Facts(), factPromise, factProposal, factVote) {
		grid.Rows = append(grid.Rows, c.instanceRow(w, b, selected))
	}
	return panel.Doc{grid}
}

// instanceRow returns the grid row for ballot b.
func (c *cluster) instanceRow(w *engine.World, b Ballot, selected engine.NodeID) panel.GridRow {
	facts, key := w.Facts(), b.String()
	row := panel.GridRow{Label: panel.Span{Text: key, Node: string(b.By)}}
	for _, id := range c.replicas {
		cell := panel.Span{Text: "-", Node: string(id), Mark: id == selected}
		for _, seen := range []struct{ kind, text string }{{factPromise, "promised"}, {factVote, "accepted"}, {factCommit, "committed"}} {
			for f := range facts.With(seen.kind, key) {
				if f.Node == id {
					cell.Text = seen.text
				}
			}
		}
		row.Cells = append(row.Cells, cell)
	}
	from, proposal := panel.Span{Text: "-"}, panel.Span{Text: "-"}
	for _, kind := range []string{factParent, factAgain} {
		if on := linkedBallot(facts, kind, b); on != (Ballot{}) {
			from = panel.Span{Text: on.String(), Node: string(on.By)}
		}
	}
	for f := range facts.With(factProposal, key) {
		proposal.Text = f.Value
	}
	for range facts.With(factChosen, key) {
		proposal.Text, proposal.Bold = "★ "+proposal.Text, true
	}
	return panel.GridRow{Label: row.Label, Cells: append(row.Cells, from, proposal)}
}
