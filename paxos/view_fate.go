package paxos

import (
	"fmt"

	"synod/engine"
	"synod/engine/declare/progress"
	"synod/internal/prose"
	"synod/paxos/internal/card"
)

// describeFate implements [declare.Display.DescribeFate]. It warns if any acceptor has forgotten
// a vote or a promise. before and after are the states around one fault or repair, such as a crash. No
// acceptor votes in such a step, so a vote that has changed was lost.
func (c *cluster) describeFate(before, after *engine.World) progress.Fate {
	for _, id := range c.acceptors {
		was := before.Node(id).(acceptor)
		now := after.Node(id).(acceptor)

		switch {
		case was.voted != now.voted:
			isChosen := card.LatestChosen(after).Value == was.voted.Value
			canBeMissed := c.canMiss(after, was.voted.Value)
			return progress.Fate{Risk: c.describeLostVote(after, was.voted.Value), IsGrave: isChosen && canBeMissed}
		case now.promised.Less(was.promised):
			return progress.Fate{
				Risk: "Once it restarts, " + card.Name(after, id) + " no longer refuses lower ballots, which puts agreement at risk.",
			}
		}
	}
	return progress.Fate{}
}

// describeRisk implements [declare.Display.DescribeRisk]. It warns while too few votes for the chosen value are left.
func (c *cluster) describeRisk(now *engine.World) string {
	value := card.LatestChosen(now).Value
	if value == "" || !c.canMiss(now, value) {
		return ""
	}
	return c.describeLostVote(now, value)
}

// canMiss reports whether the acceptors without a vote for value form a Phase 1 quorum.
func (c *cluster) canMiss(w *engine.World, value string) bool {
	return c.quorum1.Has(c.acceptors.All() &^ c.findHolders(w, value))
}

// describeLostVote explains what follows after an acceptor has forgotten its vote for value. It names the
// acceptors that still have such a vote. If value is chosen, it adds whether a Phase 1 quorum can miss them all.
func (c *cluster) describeLostVote(w *engine.World, value string) string {
	holders := c.findHolders(w, value)
	names := prose.List(card.Names(w, c.acceptors.List(holders)))
	survival := fmt.Sprintf("The vote for %s survives on %s", value, names)
	if holders == 0 {
		survival = "No acceptor has a vote for " + value + " now"
	}

	isChosen := card.LatestChosen(w).Value == value
	switch {
	case !isChosen:
		return survival + ". The lost vote may still be counted, which puts agreement at risk."
	case holders == 0:
		return survival + ", so a second value can be chosen."
	case c.canMiss(w, value):
		return fmt.Sprintf("%s survives only on %s, so a quorum can miss it and choose a second value.", value, names)
	}
	return survival + ", so every quorum still reports it."
}
