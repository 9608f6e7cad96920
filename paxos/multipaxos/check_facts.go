package multipaxos

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/paxos/ballot"
	"synod/paxos/internal/guarded"
	"synod/paxos/internal/slots"
	"synod/paxos/internal/votes"
)

// Fact kinds. Facts are visible only to the observer and are never retracted.
const (
	factProposed = votes.Proposed // a client asked for the command
	factPromise  = votes.Promise  // node promised the ballot
	factLeads    = "leads"        // node has promises from a majority for the ballot
	factFree     = "free"         // node proposes a value of its choice in ballot/slot
	factBound    = "bound"        // node proposes a reported value in ballot/slot
	factVoters   = "voters"       // the voters of ballot/slot, if they differ from the initial ones
	factVote     = votes.Vote     // node voted for the value in ballot/slot
	factChosen   = votes.Chosen   // a majority voted for the value in the slot, in one ballot
	factLearnt   = votes.Learnt   // node has learnt that the value is chosen in the slot
	factApplied  = "applied"      // node executed the slot
	factEffect   = "effect"       // the request took effect at node; the value is the slot
	factLocal    = "local"        // node answered the read locally
)

// snapshotValue is the value of a factApplied whose command is known only through a snapshot.
const snapshotValue = "snapshot"

// factKinds declares the facts that the protocol records for its properties and panels.
func factKinds() []engine.FactKind {
	return append([]engine.FactKind{
		{ID: factProposed, Says: "a client requests {value}", FormatValue: stripRequestID},
		{ID: factPromise, Says: "{node} promised {key}", Less: votes.ByBallot},
		{ID: factLeads, Glyph: "◆", Milestone: true, Decision: "elected", Says: "{node} leads with {key}"},
		{ID: factFree, Done: "proposed", Says: "{node} proposes {value} in {key}", FormatValue: stripRequestID},
		{ID: factBound, Done: "proposed", Milestone: true, Says: "{node} must propose {value} in {key}", FormatValue: stripRequestID},
		{ID: factVoters, Says: "{value} vote in {key}"},
		{ID: factVote, Done: "accepted", Says: "{node} accepted {value} in {key}", FormatValue: stripRequestID, Less: isInLowerBallot},
		{ID: factChosen, Done: "chosen", Glyph: "★", Milestone: true, Decision: "chosen", Quorum: slotChoosers,
			DescribeQuorum: acceptQuorum, Says: "chosen in slot {key}: {value}",
			Predicate: "chosen in slot {key}", FormatValue: stripRequestID,
			Headline: "'{value}' is chosen in slot {key}.", Reason: "{quorum}, a majority, accepted it in the same ballot.",
			Mark: "★ slot {key}"},
		{ID: factLearnt, Done: "learnt", Says: "{node} has learned that {value} is chosen in slot {key}", FormatValue: stripRequestID},
		{ID: factApplied, Done: "executed", Glyph: "✓", Says: "{node} executed slot {key}: {value}", FormatValue: stripRequestID},
		{ID: factEffect, Done: "executed", Says: "at {node}, request {key} took effect in slot {value}"},
		{ID: factLocal, Says: "{node} answered {key} locally: {value}"},
	}, guarded.Facts()...)
}

// deriveFacts records a value as chosen in a slot once a majority has voted for it in one ballot.
func (c *cluster) deriveFacts(before engine.Facts, fresh engine.Fact, conclude func(engine.Fact)) {
	if fresh.Kind != factVote {
		return
	}
	voted := c.acceptors.Bit(fresh.Node) | votes.For(c.acceptors, before, fresh.Key, fresh.Value)
	if isMajority(voted, c.proposalVoters(before, fresh.Key)) {
		_, slot := ballot.ParseAt(fresh.Key)
		conclude(engine.Fact{Kind: factChosen, Key: strconv.Itoa(slot), Value: fresh.Value})
	}
}

// proposalVoters returns the configuration under which the ballot and slot in key were proposed.
func (c *cluster) proposalVoters(facts engine.Facts, key string) set {
	for f := range facts.With(factVoters, key) {
		return c.acceptorSet(strings.Split(f.Value, ", "))
	}
	return c.initialVoters
}

// describeChoosers describes the majorities and ballots that chose the value in a slot.
func (c *cluster) describeChoosers(facts engine.Facts, slot int, value string) string {
	var parts []string
	for f := range slots.VotesIn(facts, slot) {
		n, _ := ballot.ParseAt(f.Key)
		part := c.acceptors.Names(votes.For(c.acceptors, facts, f.Key, value)) + " in " + n.String()
		if f.Value == value && isMajority(votes.For(c.acceptors, facts, f.Key, value), c.proposalVoters(facts, f.Key)) &&
			!slices.Contains(parts, part) {
			parts = append(parts, part)
		}
	}
	if len(parts) == 0 { // a start line says that a server knows the value, but no majority has voted for it
		return "assumed at the start"
	}

	slices.Sort(parts)
	return strings.Join(parts, "; ")
}

// highestVoteBelow returns the highest-numbered vote below n in a slot that any acceptor in s has
// ever cast.
func (c *cluster) highestVoteBelow(facts engine.Facts, s set, n ballot.Ballot, slot int) (top ballot.Vote) {
	for f := range slots.VotesIn(facts, slot) {
		if b, _ := ballot.ParseAt(f.Key); b.Less(n) && s&c.acceptors.Bit(f.Node) != 0 {
			top = ballot.Highest(top, ballot.Vote{Ballot: b, Value: f.Value})
		}
	}
	return top
}

// allMajorities returns every subset of voters that is a majority.
func allMajorities(voters set) (out []set) {
	for s := voters; s != 0; s = (s - 1) & voters {
		if isMajority(s, voters) {
			out = append(out, s)
		}
	}
	return out
}
