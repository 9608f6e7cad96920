package multipaxos

import (
	"fmt"
	"slices"
	"strconv"

	"synod/engine"
	"synod/engine/declare/subject"
	"synod/paxos/ballot"
	"synod/paxos/internal/guarded"
	"synod/paxos/internal/votes"
)

const (
	pms     = "Paxos Made Simple §2.1"
	pmsVote = "Paxos Made Simple §2.2"
	pmsDisk = "Paxos Made Simple §2.5"
	pmsLog  = "Paxos Made Simple §3"
)

// properties returns the invariants, followed by the reachability properties.
func (c *cluster) properties() []engine.Property {
	if c.resource {
		return slices.Concat(c.consensusProperties(), c.replicaProperties(), guarded.Properties(), reachabilityProperties())
	}
	return slices.Concat(c.consensusProperties(), c.replicaProperties(), reachabilityProperties())
}

// consensusProperties returns the invariants of Paxos, applied to each slot.
func (c *cluster) consensusProperties() []engine.Property {
	return []engine.Property{
		{ID: "AGREE", Name: "agreement", Source: pms, Statement: "No two different values are chosen in the same slot.",
			Reads: []string{factChosen}, OnFact: c.checkAgreement},
		{ID: "VALID", Name: "validity", Source: pms, Statement: "Only no-ops and commands that a client requested are chosen.",
			Reads: []string{factChosen}, OnFact: checkValidity},
		{ID: "LEARN", Name: "learned is chosen", Short: "learnt", Source: pms,
			Statement: "No server learns a value for a slot unless it was chosen in that slot.",
			Reads:     []string{factLearnt}, OnFact: checkLearntIsChosen},
		{ID: "PROMISE-MONO", Name: "promises only rise", Short: "promises", Source: pmsDisk,
			Statement: "An acceptor's promised ballot never decreases, even across a crash and restart.",
			OnNode:    votes.PromiseMono(promisedBallot)},
		{ID: "ONE-VALUE-PER-BALLOT", Name: "one value per ballot", Short: "one value", Source: pmsVote,
			Statement: "All proposals accepted in one ballot for one slot have the same value.",
			Reads:     []string{factVote}, OnFact: votes.OneValue},
		{ID: "P1a", Name: "P1a", Breach: "a broken promise (P1a)", Source: pmsVote,
			Statement: "No acceptor accepts a proposal after it has promised a higher ballot.",
			Reads:     []string{factVote}, OnFact: votes.P1a,
			Needs: isNeededForP1a, Stricter: checkVotesAscend},
		{ID: "P2c", Name: "P2c", Breach: "an unsafe proposal (P2c)", Source: pmsVote,
			Statement: "For every proposal there is a majority that has accepted nothing for that slot in a lower ballot, " +
				"or whose highest-numbered accepted proposal there has the same value.",
			Reads: []string{factFree, factBound}, OnFact: c.checkP2c},
	}
}

// replicaProperties returns the invariants of executing the log.
func (c *cluster) replicaProperties() []engine.Property {
	return []engine.Property{
		{ID: "PREFIX", Name: "in order", Source: "Paxos Made Moderately Complex, R2 and R3",
			Statement: "A server executes a slot only after all slots before it.", Reads: []string{factApplied}, OnFact: checkInOrder},
		{ID: "SMS", Name: "one command per slot", Short: "one command", Source: "Ongaro & Ousterhout 2014, State Machine Safety",
			Statement: "No two servers execute different commands in one slot.",
			Reads:     []string{factApplied}, OnFact: checkStateMachineSafety},
		{ID: "EXACTLY-ONCE", Name: "exactly once", Source: "Paxos Made Moderately Complex §2.1",
			Statement: "No request takes effect twice at a server, however often it was sent and chosen.",
			Reads:     []string{factEffect}, OnFact: checkExactlyOnce},
	}
}

// mootProperties returns the IDs of the properties that are unreachable in this configuration. With
// a window of 1, only start lines can leave a gap.
func (c *cluster) mootProperties(hasStartLines bool) (ids []string) {
	if c.window == 1 && !hasStartLines {
		ids = append(ids, "SOME-GAP", "SOME-NO-OP")
	}
	if c.candidates == 1 {
		ids = append(ids, "SOME-LEADERS")
	}
	return ids
}

// reachabilityProperties returns the situations that some run must reach, so that the invariants do
// not hold vacuously.
func reachabilityProperties() []engine.Property {
	return []engine.Property{
		{ID: "SOME-CHOSEN", Name: "a value is chosen", Short: "chosen", Sometimes: true, Source: pmsVote,
			Statement: "A majority accepts one value in one slot and ballot.", Reads: []string{factChosen}, OnFact: votes.Reached},
		{ID: "SOME-EXECUTED", Name: "a command is executed", Short: "executed", Sometimes: true, Source: pmsLog,
			Statement: "A server executes a slot.", Reads: []string{factApplied}, OnFact: votes.Reached},
		{ID: "SOME-BOUND", Name: "a value is proposed again", Short: "bound", Sometimes: true, Source: pmsVote,
			Statement: "A new leader must propose a previously accepted value in a slot.",
			Reads:     []string{factBound}, OnFact: votes.Reached},
		{ID: "SOME-GAP", Name: "a gap", Sometimes: true, Source: pmsLog,
			Statement: "A value is chosen in a slot while the previous slot has none.", Reads: []string{factChosen}, OnFact: reachedGap},
		{ID: "SOME-NO-OP", Name: "a no-op fills a gap", Short: "no-op", Sometimes: true, Source: pmsLog,
			Statement: "A no-op is chosen in a slot.", Reads: []string{factChosen}, OnFact: reachedNoOp},
		{ID: "SOME-LEADERS", Name: "two leaders", Sometimes: true, Source: pmsLog,
			Statement: "A second server becomes leader.", Reads: []string{factLeads}, OnFact: reachedSecondLeader},
	}
}

// checkAgreement checks that no two different values are chosen in one slot.
func (c *cluster) checkAgreement(before engine.Facts, fresh engine.Fact) engine.Verdict {
	slot, _ := strconv.Atoi(fresh.Key)
	for f := range before.With(factChosen, fresh.Key) {
		if f.Value == fresh.Value {
			continue
		}

		first, second := parseCommand(f.Value).opText(), parseCommand(fresh.Value).opText()
		if first == second { // only their request IDs tell them apart
			first, second = f.Value, fresh.Value
		}
		return engine.Breaks(fmt.Sprintf("'%s' is chosen (%s) and '%s' (%s)",
			first, c.describeChoosers(before, slot, f.Value), second,
			c.describeChoosers(before, slot, fresh.Value))).At("in slot " + strconv.Itoa(slot))
	}
	return engine.Holds()
}

// checkValidity checks that every chosen value is a no-op or a client's command.
func checkValidity(before engine.Facts, fresh engine.Fact) engine.Verdict {
	if fresh.Value == noOp {
		return engine.Holds()
	}
	for f := range before.With(factProposed, parseCommand(fresh.Value).id) {
		if f.Value == fresh.Value {
			return engine.Holds()
		}
	}
	return engine.Breaks(fmt.Sprintf("'%s' is chosen in slot %s, but no client requested it", fresh.Value, fresh.Key))
}

// checkLearntIsChosen checks that a server learns only the value chosen in that slot.
func checkLearntIsChosen(before engine.Facts, fresh engine.Fact) engine.Verdict {
	for f := range before.With(factChosen, fresh.Key) {
		if f.Value == fresh.Value {
			return engine.Holds()
		}
	}
	return engine.Breaks(fmt.Sprintf("%s learned '%s' for slot %s, where it was never chosen", fresh.Node, fresh.Value, fresh.Key))
}

// promisedBallot returns the ballot that n has promised, or false if n is not an acceptor.
func promisedBallot(n engine.Node) (ballot.Ballot, bool) {
	a, ok := n.(acceptor)
	return a.promised, ok
}

// checkP2c looks for the paper's majority S: one that has no votes in the slot below the proposal's
// ballot, or whose highest such vote is for the proposed value.
func (c *cluster) checkP2c(before engine.Facts, proposal engine.Fact) engine.Verdict {
	n, slot := ballot.ParseAt(proposal.Key)
	for _, s := range allMajorities(c.proposalVoters(before, proposal.Key)) {
		if v := c.highestVoteBelow(before, s, n, slot); !v.Cast() || v.Value == proposal.Value {
			return engine.Holds()
		}
	}
	return engine.Breaks(fmt.Sprintf("%s proposes '%s' in %s, but in every majority the highest-numbered "+
		"proposal accepted below it has another value",
		proposal.Node, proposal.Value, proposal.Key))
}

// checkInOrder checks that a server executes a slot only after the previous one, or through a
// snapshot.
func checkInOrder(before engine.Facts, fresh engine.Fact) engine.Verdict {
	slot, _ := strconv.Atoi(fresh.Key)
	if slot == 1 || wasExecutedBy(before, fresh.Node, slot-1) || fresh.Value == snapshotValue {
		return engine.Holds()
	}
	return engine.Breaks(fmt.Sprintf("%s executed slot %d ('%s') before slot %d", fresh.Node, slot, fresh.Value, slot-1))
}

// wasExecutedBy reports whether the facts show that the server has executed the slot.
func wasExecutedBy(facts engine.Facts, id engine.NodeID, slot int) bool {
	for f := range facts.With(factApplied, strconv.Itoa(slot)) {
		if f.Node == id {
			return true
		}
	}
	return false
}

// checkStateMachineSafety checks that no two servers execute different commands in one slot.
func checkStateMachineSafety(before engine.Facts, fresh engine.Fact) engine.Verdict {
	verdict := engine.Verdict{}
	for f := range before.With(factApplied, fresh.Key) {
		switch {
		case f.Value == snapshotValue || fresh.Value == snapshotValue:
		case f.Value != fresh.Value:
			return engine.Breaks(fmt.Sprintf("%s executed '%s' but %s executed '%s'", f.Node,
				f.Value, fresh.Node, fresh.Value)).At("in slot " + fresh.Key)
		default:
			verdict = engine.Holds()
		}
	}
	return verdict
}

// checkExactlyOnce checks that no request takes effect twice at one server.
func checkExactlyOnce(before engine.Facts, fresh engine.Fact) engine.Verdict {
	for f := range before.With(factEffect, fresh.Key) {
		if f.Node == fresh.Node && f.Value != fresh.Value {
			slot, _ := strconv.Atoi(fresh.Value)
			verdict := engine.Breaks(fmt.Sprintf("request %s took effect in slot %s and again in slot %d",
				fresh.Key, f.Value, slot)).At("at " + string(fresh.Node))
			verdict.Evidence = subject.WrongEntries{First: slot, Last: slot, Fault: "a duplicate"}
			return verdict
		}
	}
	return engine.Holds()
}

// reachedGap holds when a slot is chosen before the previous one.
func reachedGap(before engine.Facts, fresh engine.Fact) engine.Verdict {
	slot, _ := strconv.Atoi(fresh.Key)
	for range before.With(factChosen, strconv.Itoa(slot-1)) {
		return engine.Verdict{}
	}
	if slot == 1 {
		return engine.Verdict{}
	}
	return engine.Holds()
}

// reachedNoOp holds when a no-op is chosen.
func reachedNoOp(_ engine.Facts, fresh engine.Fact) engine.Verdict {
	if fresh.Value != noOp {
		return engine.Verdict{}
	}
	return engine.Holds()
}

// reachedSecondLeader holds when a second server becomes leader.
func reachedSecondLeader(before engine.Facts, fresh engine.Fact) engine.Verdict {
	for f := range before.Of(factLeads) {
		if f.Node != fresh.Node {
			return engine.Holds()
		}
	}
	return engine.Verdict{}
}
