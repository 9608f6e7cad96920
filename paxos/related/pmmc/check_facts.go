package pmmc

import (
	"slices"
	"strconv"

	"synod/engine"
	"synod/paxos/ballot"
	"synod/paxos/internal/slots"
	"synod/paxos/internal/votes"
)

// Fact kinds. Facts are visible only to the observer and are never retracted.
const (
	factRequest   = "request"     // a client asked for the command
	factActive    = "active"      // a majority has adopted the leader's ballot
	factCommand   = "command"     // a commander proposes the command; the key is ballot/slot
	factPromise   = votes.Promise // an acceptor has adopted the ballot
	factVote      = votes.Vote    // an acceptor has accepted the command; the key is ballot/slot
	factChosen    = votes.Chosen  // a majority has accepted one pvalue for the slot
	factDecided   = "decided"     // a replica has learnt the command of the slot
	factPerformed = "performed"   // a replica has performed the command of the slot
	factPreempted = "preempted"   // a leader was pre-empted by a higher ballot
)

// factKinds declares the facts that the protocol records for its properties and panels.
func factKinds() []engine.FactKind {
	return []engine.FactKind{
		{ID: factRequest, Says: "{node} requests {value}", FormatValue: describeCommand},
		{ID: factActive, Glyph: "◆", Milestone: true, Decision: "adopted", Says: "{node} is active with {key}"},
		{ID: factCommand, Done: "proposed", Says: "{node} proposes {value} in {key}", FormatValue: describeCommand},
		{ID: factPromise, Says: "{node} has adopted {key}", Less: votes.ByBallot},
		{ID: factVote, Done: "accepted", Says: "{node} has accepted {value} in {key}", FormatValue: describeCommand},
		{ID: factChosen, Done: "chosen", Glyph: "★", Milestone: true, Decision: "chosen", Says: "chosen for slot {key}: {value}",
			Predicate: "chosen for slot {key}", Quorum: slotChoosers, FormatValue: describeCommand,
			Headline: "{value} is chosen for slot {key}.", Reason: "{quorum}, a majority, accepted it in the same ballot.",
			Mark: "★ slot {key}"},
		{ID: factDecided, Done: "decided", Says: "{node} knows that slot {key} is {value}", FormatValue: describeCommand},
		{ID: factPerformed, Done: "performed", Glyph: "✓", Milestone: true,
			Says: "{node} performs slot {key}: {value}", FormatValue: describeCommand},
		{ID: factPreempted, Milestone: true, Says: "{node} is preempted: {value} is above {key}"},
	}
}

// deriveFacts records a command as chosen in a slot once a majority has ever accepted it in one
// ballot. The acceptors' current state is irrelevant.
func (c *cluster) deriveFacts(before engine.Facts, fresh engine.Fact, conclude func(engine.Fact)) {
	if fresh.Kind != factVote {
		return
	}
	voters := c.acceptors.Bit(fresh.Node) | votes.For(c.acceptors, before, fresh.Key, fresh.Value)
	if c.quorum.Has(voters) {
		_, slot := ballot.ParseAt(fresh.Key)
		conclude(engine.Fact{Kind: factChosen, Key: strconv.Itoa(slot), Value: fresh.Value})
	}
}

// slotChoosers returns the acceptors that have accepted the chosen command in its slot, in any
// ballot, sorted.
func slotChoosers(before engine.Facts, chosen engine.Fact) []engine.NodeID {
	var nodes []engine.NodeID
	slot, _ := strconv.Atoi(chosen.Key)
	for f := range slots.VotesIn(before, slot) {
		if f.Value == chosen.Value {
			nodes = append(nodes, f.Node)
		}
	}
	slices.Sort(nodes)
	return slices.Compact(nodes)
}
