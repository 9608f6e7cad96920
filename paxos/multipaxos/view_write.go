package multipaxos

import (
	"fmt"
	"iter"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/declare/progress"
	"synod/paxos/ballot"
	"synod/paxos/internal/card"
)

// traceWrite implements [declare.Display.TraceWrite] for a put. It never calls a put lost, because a client resends its
// request, and a server may propose it again in another slot.
func (c *cluster) traceWrite(w *engine.World, op *engine.Op, _ iter.Seq[*engine.Step]) progress.Write {
	if op.Name != opPut || w.System().Lacks(oneValue) || card.HasLeftModel(w) {
		return progress.Write{}
	}
	value := op.Args[1]
	isOfRequest := func(command string) bool { return strings.HasPrefix(command, op.ID+" ") }

	// A resent request may be chosen in several slots. It takes effect in the lowest.
	lowest := 0
	for f := range w.Facts().Of(factChosen) {
		if !isOfRequest(f.Value) {
			continue
		}
		if slot, _ := strconv.Atoi(f.Key); lowest == 0 || slot < lowest {
			lowest = slot
		}
	}
	if lowest > 0 {
		write := progress.NewDecidedWrite(value, "chosen")
		write.Position = lowest
		write.Why = describeAdoption(w, value, lowest)
		return write
	}

	for _, id := range c.acceptors {
		for slot, vote := range w.Node(id).(acceptor).votes.All() {
			if isOfRequest(vote.Value) {
				write := progress.NewWrite(progress.Undecided, value, "still possible")
				write.Position = slot
				return write
			}
		}
	}
	return progress.NewWrite(progress.Undecided, value, "on no acceptor")
}

// hasFailedCondition implements [declare.Role.HasFailedCondition] for a compare-and-set.
func hasFailedCondition(op *engine.Op) bool {
	return op.Name == opCAS && strings.HasPrefix(op.Value, keptPrefix)
}

// describeAdoption returns a sentence if a new leader has proposed the value that is chosen in a slot again.
// Otherwise it returns "".
func describeAdoption(w *engine.World, value string, slot int) string {
	for f := range w.Facts().Of(factBound) {
		_, proposedIn := ballot.ParseAt(f.Key)
		if proposedIn == slot && w.Facts().Has(engine.Fact{Kind: factChosen, Key: strconv.Itoa(slot), Value: f.Value}) {
			return fmt.Sprintf("The new leader %s found a vote for %s in Phase 1, and proposed it again.", card.Name(w, f.Node), value)
		}
	}
	return ""
}
