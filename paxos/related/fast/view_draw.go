package fast

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/panel"
	"synod/paxos/internal/votes"
)

// drawVotes draws a grid of all promises and votes with each ballot's outcome, and a table of the
// votes that each proposer and learner has received.
func (c *cluster) drawVotes(w *engine.World, selected engine.NodeID) panel.Doc {
	facts := w.Facts()
	grid := panel.Grid{Columns: append(c.acceptors.Words(c.acceptors.All()), "takes", "so far")}
	for _, b := range votes.Ballots(facts, factPromise, factVote) {
		grid.Rows = append(grid.Rows, c.voteRow(facts, b, selected))
	}
	heard := panel.Table{Head: []string{"node", "accepted", "learned"}}
	for _, id := range slices.Concat(c.proposers, c.learners) {
		heard.Rows = append(heard.Rows, c.receivedVotesRow(id, w.Node(id), selected))
	}
	return panel.Doc{grid, heard}
}

// voteRow returns the row of the votes panel for ballot b.
func (c *cluster) voteRow(facts engine.Facts, b Ballot, selected engine.NodeID) panel.GridRow {
	row := panel.GridRow{Label: panel.Span{Text: b.String() + " " + ballotKind(b), Node: string(b.By)}}
	for _, id := range c.acceptors {
		cell := panel.Span{Text: "-", Node: string(id), Mark: id == selected}
		if facts.Has(engine.Fact{Kind: factPromise, Node: id, Key: b.String()}) {
			cell.Text = "promised"
		}
		if v := strings.Join(votes.Of(facts, id, b.String()), "+"); v != "" {
			cell.Text, cell.Bold = v, true
		}
		row.Cells = append(row.Cells, cell)
	}
	takes := panel.Span{Text: c.quorumFor(b).String()}
	return panel.GridRow{Label: row.Label, Cells: append(row.Cells, takes, panel.Span{Text: formatOutcome(facts, b), Bold: true})}
}

// formatOutcome returns the values chosen in a ballot, or "collision", or "" if neither has
// happened.
func formatOutcome(facts engine.Facts, b Ballot) string {
	var out []string
	for f := range facts.With(factChosen, b.String()) {
		out = append(out, "★ "+f.Value)
	}
	for range facts.With(factCollided, b.String()) {
		out = append(out, "collision")
	}
	slices.Sort(out)
	return strings.Join(out, " ")
}

// receivedVotesRow returns the table row with the votes that a node has received and the value that
// it has learnt.
func (c *cluster) receivedVotesRow(id engine.NodeID, n engine.Node, selected engine.NodeID) []panel.Span {
	heard, knows := "-", "-"
	switch n := n.(type) {
	case proposer:
		heard, knows = c.formatTallies(n.tallies), cmp.Or(n.learnt, "-")
	case learner:
		heard, knows = c.formatTallies(n.tallies), cmp.Or(n.learnt, "-")
	}
	mark := id == selected
	return []panel.Span{{Text: string(id), Node: string(id), Mark: mark}, {Text: heard, Mark: mark}, {Text: knows, Mark: mark}}
}

// acceptorHeld returns an acceptor's promise and last vote for the state grid.
func acceptorHeld(n engine.Node) votes.Held {
	a := n.(acceptor)
	return votes.Held{Promised: a.promised, Voted: a.voted}
}

// coordinatorSays returns the caption of a coordinator.
func coordinatorSays() func(engine.Node) []string {
	return declare.Phrases("{tried} {phase|idle}", "proposes {accepting}", "promises {promises}",
		"accepted {accepted}", "reported {reported}")
}
