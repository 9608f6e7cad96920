package multipaxos

import (
	"cmp"
	"fmt"
	"strconv"

	"synod/engine"
	"synod/internal/prose"
	"synod/paxos/internal/card"
	"synod/paxos/internal/slots"
)

// describeStake implements [declare.Display.DescribeStake]. When a slot is chosen, it names another command that has a vote there.
// It also explains why a server follows a leader that its card seems to rule out, and why one executes several slots.
func (c *cluster) describeStake(before, after *engine.World) string {
	if after.Facts().Count(factChosen) == before.Facts().Count(factChosen) {
		return cmp.Or(c.describeOutdatedHeartbeat(before, after), c.describeBacklog(before, after))
	}
	if after.System().Lacks(oneValue) || card.HasLeftModel(after) {
		return ""
	}

	for chosen := range after.Facts().Of(factChosen) { // the newest is of this step
		return c.describeBeatenVote(after, chosen)
	}
	return ""
}

// describeOutdatedHeartbeat returns a sentence if a server has just followed a heartbeat whose ballot is below the promise
// of its own acceptor, and else "". The screen shows the two as one node.
func (c *cluster) describeOutdatedHeartbeat(before, after *engine.World) string {
	for i, id := range c.servers {
		now, promised := after.Node(id).(server), after.Node(c.acceptors[i]).(acceptor).promised
		if !c.shareHosts || !now.seen.Less(promised) || now.seen.Less(now.tried) {
			continue
		}

		isFollowed := func(e engine.Envelope) bool {
			beat, ok := e.Body.(heartbeat)
			return ok && e.To == id && beat.N == now.seen
		}
		if countMessages(after, isFollowed) < countMessages(before, isFollowed) {
			return fmt.Sprintf("%s has promised %s, but in this model a server does not see its own acceptor's promise.", id, promised)
		}
	}
	return ""
}

// describeBacklog returns a sentence if a follower has just filled a gap and executed the slots behind it, and else "".
func (c *cluster) describeBacklog(before, after *engine.World) string {
	if !c.executeInOrder || after.Facts().Count(factApplied) < before.Facts().Count(factApplied)+2 {
		return ""
	}

	for _, id := range c.servers {
		was, now := before.Node(id).(server), after.Node(id).(server)
		gap := was.applied + 1
		if now.phase == following && now.applied > gap && was.hasLearned(gap+1) && now.snapshotSlot < gap {
			conjunction := prose.Plural(now.applied-gap, "and", "to")
			return fmt.Sprintf("%s executes slots %d %s %d, since slot %d is no longer missing.", id, gap, conjunction, now.applied, gap)
		}
	}
	return ""
}

// countMessages returns how many of the messages in flight match.
func countMessages(w *engine.World, matches func(engine.Envelope) bool) (n int) {
	for _, e := range w.Flight() {
		if matches(e) {
			n++
		}
	}
	return n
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
