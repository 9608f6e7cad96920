package pmmc

import (
	"fmt"
	"strconv"

	"synod/engine"
	"synod/internal/persistent"
	"synod/paxos/ballot"
	"synod/paxos/internal/slots"
	"synod/paxos/internal/votes"
)

const sourcePaper = "Paxos Made Moderately Complex "

// properties returns the paper's invariants, followed by the reachability properties. R4 and A3
// hold by construction: no code decreases slot_out or empties a slot of an acceptor.
func (c *cluster) properties() []engine.Property {
	return append(c.safetyProperties(),
		engine.Property{ID: "SOME-PERFORMED", Name: "a command is performed", Sometimes: true, Source: sourcePaper + "§2.1",
			Statement: "Some replica performs some command.", Reads: []string{factPerformed}, OnFact: votes.Reached},
		engine.Property{ID: "SOME-PREEMPTED", Name: "a leader is preempted", Sometimes: true, Source: sourcePaper + "§3",
			Statement: "Some leader learns of a higher ballot than its own.", Reads: []string{factPreempted}, OnFact: votes.Reached},
		engine.Property{ID: "SOME-BOUND", Name: "a value is adopted", Sometimes: true, Source: sourcePaper + "§2.3",
			Statement: "A second ballot proposes a command for a slot that already has an accepted one.",
			Reads:     []string{factCommand}, OnFact: reachedReproposal},
	)
}

// safetyProperties returns the invariants, which must hold in every state.
func (c *cluster) safetyProperties() []engine.Property {
	return []engine.Property{
		{ID: "R1", Name: "replicas agree", Source: sourcePaper + "§2.1, R1",
			Statement: "No two different commands are decided for one slot.", Reads: []string{factDecided}, OnFact: checkReplicasAgree},
		{ID: "AGREE", Name: "agreement in each slot", Source: "Paxos Made Simple §2.1",
			Statement: "No two different commands are chosen for one slot.", Reads: []string{factChosen}, OnFact: checkAgreement},
		{ID: "LEARN", Name: "decided is chosen", Source: "Paxos Made Simple §2.1",
			Statement: "A replica considers a command decided only if it was chosen for that slot.",
			Reads:     []string{factDecided}, OnFact: checkLearntIsChosen},
		{ID: "VALID", Name: "validity", Source: "Paxos Made Simple §2.1",
			Statement: "Only a command that a client sent is chosen.", Reads: []string{factChosen}, OnFact: checkValidity},
		{ID: "PREFIX", Name: "in slot order", Source: sourcePaper + "§2.1, R2 and R3",
			Statement: "A replica performs a slot's command only after those of all slots before it.",
			Reads:     []string{factPerformed}, OnFact: checkInOrder},
		{ID: "EXACTLY-ONCE", Name: "performed once", Source: sourcePaper + "§2.1",
			Statement: "No replica performs a command twice.", Reads: []string{factPerformed}, OnFact: checkPerformedOnce},
		{ID: "R5", Name: "within the window", Source: sourcePaper + "§2.1, R5",
			Statement: "A replica proposes only for slots below slot_out + WINDOW.", OnNode: c.checkWindow},
		{ID: "A1", Name: "ballots only rise", Source: sourcePaper + "§2.2, A1",
			Statement: "An acceptor's ballot_num never decreases.", OnNode: votes.PromiseMono(adoptedBallot)},
		{ID: "A2", Name: "only in the adopted ballot", Source: sourcePaper + "§2.2, A2",
			Statement: "An acceptor accepts a pvalue only in the ballot it has adopted.", Reads: []string{factVote}, OnFact: checkA2},
		{ID: "A4", Name: "one command per ballot and slot", Source: sourcePaper + "§2.2, A4; §2.3",
			Statement: "All pvalues accepted in one ballot for one slot have the same command.",
			Reads:     []string{factVote}, OnFact: votes.OneValue},
		{ID: "A5", Name: "chosen stays chosen", Source: sourcePaper + "§2.2, A5; §2.3",
			Statement: "Once a majority has accepted a command for a slot, commanders of higher ballots propose the same command.",
			Reads:     []string{factCommand}, OnFact: c.checkA5},
	}
}

// reachedReproposal holds when a commander proposes in a slot that has a vote from a lower ballot.
func reachedReproposal(before engine.Facts, fresh engine.Fact) engine.Verdict {
	b, slot := ballot.ParseAt(fresh.Key)
	for f := range slots.VotesIn(before, slot) {
		if lower, _ := ballot.ParseAt(f.Key); lower.Less(b) {
			return engine.Holds()
		}
	}
	return engine.Verdict{}
}

// checkReplicasAgree checks R1: no two replicas learn different commands for one slot.
func checkReplicasAgree(before engine.Facts, fresh engine.Fact) engine.Verdict {
	for f := range before.With(factDecided, fresh.Key) {
		if f.Value != fresh.Value {
			return engine.Breaks(fmt.Sprintf("%s has %s but %s has %s", f.Node, f.Value,
				fresh.Node, fresh.Value)).At("in slot " + fresh.Key)
		}
	}
	return engine.Holds()
}

// checkAgreement checks that no two different commands are chosen in one slot.
func checkAgreement(before engine.Facts, fresh engine.Fact) engine.Verdict {
	for f := range before.With(factChosen, fresh.Key) {
		if f.Value != fresh.Value {
			return engine.Breaks(fmt.Sprintf("for slot %s both %s and %s are chosen", fresh.Key, f.Value, fresh.Value))
		}
	}
	return engine.Holds()
}

// checkLearntIsChosen checks that a replica learns only the command chosen in that slot.
func checkLearntIsChosen(before engine.Facts, fresh engine.Fact) engine.Verdict {
	if before.Has(engine.Fact{Kind: factChosen, Key: fresh.Key, Value: fresh.Value}) {
		return engine.Holds()
	}
	return engine.Breaks(fmt.Sprintf("%s considers %s decided in slot %s, but no majority has accepted it",
		fresh.Node, fresh.Value, fresh.Key))
}

// checkValidity checks that every chosen command was sent by a client.
func checkValidity(before engine.Facts, fresh engine.Fact) engine.Verdict {
	if before.Has(engine.Fact{Kind: factRequest, Node: parseCommand(fresh.Value).clientID(),
		Key: parseCommand(fresh.Value).ID, Value: fresh.Value}) {
		return engine.Holds()
	}
	return engine.Breaks(fmt.Sprintf("%s is chosen for slot %s, but no client sent it", fresh.Value, fresh.Key))
}

// checkInOrder checks that a replica performs a slot only when it knows all earlier decisions (R2,
// R3).
func checkInOrder(before engine.Facts, fresh engine.Fact) engine.Verdict {
	slot, _ := strconv.Atoi(fresh.Key)
	if gap := decidedSlots.Over(before).Get(fresh.Node).prefix + 1; gap < slot {
		return engine.Breaks(fmt.Sprintf("%s performs slot %d before it knows the decision for slot %d", fresh.Node, slot, gap))
	}
	return engine.Holds()
}

// slotSet is the slots up to prefix, and some later ones.
type slotSet struct {
	prefix int
	later  persistent.Map[int, bool]
}

// decidedSlots finds the slots that each replica has learnt.
var decidedSlots = &engine.FactFold[persistent.Map[engine.NodeID, slotSet]]{Kind: factDecided, Add: addDecidedSlot}

func addDecidedSlot(all persistent.Map[engine.NodeID, slotSet], f engine.Fact) persistent.Map[engine.NodeID, slotSet] {
	slot, _ := strconv.Atoi(f.Key)
	s := all.Get(f.Node)
	for s.later = s.later.Set(slot, true); s.later.Get(s.prefix + 1); s.prefix++ {
		s.later = s.later.Delete(s.prefix + 1)
	}
	return all.Set(f.Node, s)
}

var performedByCommand = engine.NewFactIndex(factPerformed, func(f engine.Fact) string { return f.Value })

// checkPerformedOnce checks that no replica performs a command twice.
func checkPerformedOnce(before engine.Facts, fresh engine.Fact) engine.Verdict {
	for f := range performedByCommand.With(before, fresh.Value) {
		if f.Node == fresh.Node {
			return engine.Breaks(fmt.Sprintf("%s performs %s in slot %s and again in slot %s", fresh.Node, fresh.Value, f.Key, fresh.Key))
		}
	}
	return engine.Holds()
}

// checkWindow checks R5: a replica proposes only for slots below slot_out + WINDOW.
func (c *cluster) checkWindow(id engine.NodeID, _, after engine.Node) engine.Verdict {
	r, ok := after.(replica)
	switch {
	case !ok || r.proposals.Len() == 0:
		return engine.Verdict{}
	case r.proposals.Last() >= r.slotOut+c.window:
		return engine.Breaks(fmt.Sprintf("%s has a proposal for slot %d, but slot_out is %d", id, r.proposals.Last(), r.slotOut))
	}
	return engine.Holds()
}

// adoptedBallot returns the ballot that n has adopted, or false if n is not an acceptor.
func adoptedBallot(n engine.Node) (ballot.Ballot, bool) {
	a, ok := n.(acceptor)
	return a.ballot, ok
}

// checkA2 checks that an acceptor accepts a pvalue only in the ballot that it has adopted.
func checkA2(before engine.Facts, fresh engine.Fact) engine.Verdict {
	b, slot := ballot.ParseAt(fresh.Key)
	top, adopted := before.Top(factPromise, fresh.Node)
	if adopted && ballot.Parse(top.Key) == b {
		return engine.Holds()
	}
	current := "nothing"
	if adopted {
		current = top.Key
	}
	return engine.Breaks(fmt.Sprintf("%s accepts %s for slot %d in %s, but has adopted %s", fresh.Node, fresh.Value, slot, b, current))
}

// checkA5 checks that a commander proposes any command that a majority has accepted in a lower
// ballot. It reads the votes and not factChosen, which has no ballot: a commander of a lower ballot
// may propose something else, and will fail.
func (c *cluster) checkA5(before engine.Facts, fresh engine.Fact) engine.Verdict {
	b, slot := ballot.ParseAt(fresh.Key)
	verdict := engine.Verdict{}
	for f := range slots.VotesIn(before, slot) {
		lower, _ := ballot.ParseAt(f.Key)
		switch {
		case !lower.Less(b) || !c.quorum.Has(votes.For(c.acceptors, before, f.Key, f.Value)):
		case f.Value != fresh.Value:
			return engine.Breaks(fmt.Sprintf("%s is chosen for slot %d in %s, but %s proposes %s in %s",
				f.Value, slot, lower, fresh.Node, fresh.Value, b))
		default:
			verdict = engine.Holds()
		}
	}
	return verdict
}
