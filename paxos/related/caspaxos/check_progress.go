package caspaxos

import (
	"fmt"

	"synod/engine"
)

// progressNeeds returns the conditions for progress; safety depends on none of them. Each diagnose
// method returns one line per violation, or nothing if its condition is met.
func (c *cluster) progressNeeds() []engine.Need {
	return []engine.Need{
		{
			ID:        "quorum",
			Statement: "A quorum of acceptors is up and connected to a waiting proposer in both directions.",
			Missing:   c.diagnoseQuorum,
		},
		{ID: "all", Statement: "Removing a register needs replies from all acceptors.", Missing: c.diagnoseCollect},
		{ID: "no-higher-ballot", Statement: "A quorum of acceptors has not promised a higher ballot.", Missing: c.diagnosePreemption},
	}
}

// activeProposers returns the proposers that are up and have a change in progress.
func (c *cluster) activeProposers(w *engine.World) (out []engine.NodeID) {
	for _, id := range c.proposers {
		if w.Up(id) && w.Node(id).(proposer).phase != idle {
			out = append(out, id)
		}
	}
	return out
}

// diagnoseQuorum describes each active node that cannot reach a quorum.
func (c *cluster) diagnoseQuorum(w *engine.World) (out []string) {
	for _, id := range c.activeProposers(w) {
		out = append(out, c.acceptors.Missing(id, c.acceptors.Linked(w, id), c.quorum, "")...)
	}
	return out
}

// diagnoseCollect describes each proposer that is removing the register and cannot reach all
// acceptors.
func (c *cluster) diagnoseCollect(w *engine.World) (out []string) {
	for _, id := range c.activeProposers(w) {
		unreachable := c.acceptors.All() &^ c.acceptors.Linked(w, id)
		if w.Node(id).(proposer).change == opCollect && c.tombstoneEverywhere && unreachable != 0 {
			out = append(out, fmt.Sprintf("%s can remove the register only with all acceptors; %s missing", id, c.acceptors.Names(unreachable)))
		}
	}
	return out
}

// diagnosePreemption describes each active ballot that can no longer win a quorum because of
// promises to higher ballots.
func (c *cluster) diagnosePreemption(w *engine.World) (out []string) {
	for _, id := range c.activeProposers(w) {
		p := w.Node(id).(proposer)
		var lost set
		for _, a := range c.acceptors {
			if n := w.Node(a).(acceptor); p.ballot.Less(n.promised) && n.voted.Ballot != p.ballot {
				lost |= c.acceptors.Bit(a)
			}
		}
		if !c.quorum.Has(c.acceptors.All() &^ lost) {
			out = append(out, fmt.Sprintf("ballot %s of %s is preempted: %s promised a higher ballot", p.ballot, id, c.acceptors.Names(lost)))
		}
	}
	return out
}
