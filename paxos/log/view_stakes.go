package log

import (
	"fmt"
	"strconv"

	"synod/engine"
	"synod/internal/prose"
	"synod/paxos/internal/card"
	"synod/paxos/internal/slots"
)

// DescribeStake implements [progress.StakeSource]. When a slot is chosen, it names another command that has a vote there.
func (s server) DescribeStake(before, after *engine.World) string {
	if after.Facts().Count(factChosen) == before.Facts().Count(factChosen) {
		return ""
	}
	if after.System().Lacks(oneValue) || card.HasLeftModel(after) {
		return ""
	}

	for chosen := range after.Facts().Of(factChosen) { // the newest is of this step
		return s.c.describeBeatenVote(after, chosen)
	}
	return ""
}

// describeBeatenVote returns a sentence about a command that was accepted in the slot of the chosen one, or "".
func (c *cluster) describeBeatenVote(w *engine.World, chosen engine.Fact) string {
	slot, _ := strconv.Atoi(chosen.Key)
	var beaten string
	var voters set
	for vote := range slots.VotesIn(w.Facts(), slot) {
		if beaten == "" && vote.Value != chosen.Value && vote.Value != noOp {
			beaten = vote.Value
		}
		if vote.Value == beaten {
			voters |= c.acceptors.Bit(vote.Node)
		}
	}

	if beaten == "" {
		return ""
	}
	return fmt.Sprintf("So '%s' can never be chosen in this slot, although %s accepted it.",
		stripRequestID(beaten), prose.List(card.Names(w, c.acceptors.List(voters))))
}
