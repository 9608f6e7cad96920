package paxos

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/panel"
	"synod/paxos/internal/votes"
	"synod/quorum/calculator/arithmetic"
)

// countUndecided returns the number of ballots that reached an acceptor but chose nothing. It is a
// liveness gauge and does not affect agreement.
func (c *cluster) countUndecided(w *engine.World) int {
	return len(knownBallots(w.Facts())) - len(votes.Ballots(w.Facts(), factChosen))
}

// drawRounds draws a table of each ballot's progress.
func (c *cluster) drawRounds(w *engine.World, _ engine.NodeID) panel.Doc {
	facts := w.Facts()
	table := panel.Table{Head: []string{"ballot", "promised", "accepted", "status"}}
	all := knownBallots(facts)
	for _, b := range all {
		promised, voted := c.acceptorsWithFact(facts, factPromise, b), c.acceptorsWithFact(facts, factVote, b)
		table.Rows = append(table.Rows, []panel.Span{
			{Text: b.String(), Node: string(b.By)},
			{Text: c.formatPhase1Count(promised)},
			{Text: c.formatPhase2Count(voted)},
			{Text: c.describeProgress(facts, b)},
		})
	}
	return panel.Doc{panel.Text{{Text: strconv.Itoa(c.countUndecided(w)) + " of " +
		strconv.Itoa(len(all)) + " ballots without a decision"}}, table}
}

// describeProgress describes how far a ballot has come: open, promised by a quorum, pre-empted, or
// chosen (and who knows that).
func (c *cluster) describeProgress(facts engine.Facts, b Ballot) string {
	switch value := chosenIn(facts, b); {
	case value != "" && len(nodesThatLearnt(facts, value)) == 0:
		return "chosen, not yet learned"
	case value != "":
		return "chosen, learned by " + strings.Join(nodesThatLearnt(facts, value), " ")
	case c.isPreempted(facts, b, 0):
		return "pre-empted"
	case c.quorum1.Has(c.acceptorsWithFact(facts, factPromise, b)):
		return "promised by a quorum"
	}
	return "open"
}

// chosenIn returns a value chosen in ballot b, or "" if there is none.
func chosenIn(facts engine.Facts, b Ballot) string {
	for f := range facts.With(factChosen, b.String()) {
		return f.Value
	}
	return ""
}

// nodesThatLearnt returns the sorted names of the nodes that have learnt the value.
func nodesThatLearnt(facts engine.Facts, value string) (who []string) {
	for f := range facts.Of(factLearnt) {
		if f.Value == value {
			who = append(who, string(f.Node))
		}
	}
	slices.Sort(who)
	return who
}

// drawArithmetic draws the guarantees that follow from the quorums of the two phases.
func (c *cluster) drawArithmetic(w *engine.World, _ engine.NodeID) panel.Doc {
	return arithmetic.Beside(w, c.acceptors, arithmetic.Question{Reads: c.quorum1, Writes: c.quorum2, Phases: true})
}

// acceptorHeld returns an acceptor's promise and last vote for the state grid.
func acceptorHeld(n engine.Node) votes.Held {
	a := n.(acceptor)
	return votes.Held{Promised: a.promised, Voted: a.voted, PromiseVolatile: !a.c.persistPromise, VoteVolatile: !a.c.persistVote}
}

// learnerSays returns the caption of a learner.
func learnerSays() func(engine.Node) []string {
	return declare.Phrases("accepted {heard}", "learned {learnt} ✓")
}
