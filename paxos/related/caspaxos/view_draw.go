package caspaxos

import (
	"synod/engine"
	"synod/engine/panel"
	"synod/paxos/internal/votes"
)

// acceptorHeld returns an acceptor's promise and last vote for the state grid.
func acceptorHeld(n engine.Node) votes.Held {
	a := n.(acceptor)
	return votes.Held{Promised: a.promised, Voted: a.voted}
}

// drawStates draws the chain of states: for each ballot, its votes, its parent and whether it was
// chosen.
func (c *cluster) drawStates(w *engine.World, selected engine.NodeID) panel.Doc {
	facts := w.Facts()
	grid := panel.Grid{Columns: append(c.acceptors.Words(c.acceptors.All()), "builds on", "state")}
	for _, b := range votes.Ballots(facts, factState, factVote) {
		grid.Rows = append(grid.Rows, c.stateRow(w, b, selected))
	}
	return panel.Doc{grid}
}

// stateRow returns the grid row for ballot b.
func (c *cluster) stateRow(w *engine.World, b Ballot, selected engine.NodeID) panel.GridRow {
	facts, key := w.Facts(), b.String()
	row := panel.GridRow{Label: panel.Span{Text: key, Node: string(b.By)}}
	state := panel.Span{}
	for f := range facts.With(factState, key) {
		state.Text = f.Value
	}
	for _, id := range c.acceptors {
		cell := panel.Span{Text: "-", Node: string(id), Mark: id == selected}
		for f := range facts.With(factVote, key) {
			if f.Node == id {
				cell.Text, cell.Bold, state.Text = "accepted", w.Node(id).(acceptor).voted.Ballot == b, f.Value
			}
		}
		if facts.Has(engine.Fact{Kind: factCollected, Node: id, Key: key}) {
			cell.Text = "removed"
		}
		row.Cells = append(row.Cells, cell)
	}
	for range facts.With(factChosen, key) {
		state.Text, state.Bold = "★ "+state.Text, true
	}
	on := panel.Span{Text: parentBallot(facts, b).String(), Node: string(parentBallot(facts, b).By)}
	return panel.GridRow{Label: row.Label, Cells: append(row.Cells, on, state)}
}
