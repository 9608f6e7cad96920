package pmmc

import (
	"fmt"

	"synod/engine"
	"synod/paxos/ballot"
	"synod/quorum/sets"
)

// progressNeeds returns the conditions for progress; safety depends on none of them. Each diagnose
// method returns one line per violation, or nothing if its condition is met.
func (c *cluster) progressNeeds() []engine.Need {
	return []engine.Need{
		{ID: "replica", Statement: "A replica is up.", Missing: c.diagnoseNoReplica},
		{ID: "leader", Statement: "A leader is up and has spawned a scout.", Missing: c.diagnoseNoLeader},
		{ID: "majority", Statement: "A majority of acceptors is up and connected to that leader in both directions.", Missing: c.diagnoseQuorum},
		{ID: "no-higher-ballot", Statement: "A majority of acceptors has not adopted a higher ballot.", Missing: c.diagnosePreemption},
	}
}

// diagnoseNoReplica returns a message if all replicas are down.
func (c *cluster) diagnoseNoReplica(w *engine.World) []string {
	for _, id := range c.replicas {
		if w.Up(id) {
			return nil
		}
	}
	return []string{"no replica is up"}
}

// leadersWithBallot returns the leaders that are up and have spawned a scout.
func (c *cluster) leadersWithBallot(w *engine.World) []engine.NodeID {
	var out []engine.NodeID
	for _, id := range c.leaders {
		if w.Up(id) && w.Node(id).(leader).ballot != (ballot.Ballot{}) {
			out = append(out, id)
		}
	}
	return out
}

// diagnoseNoLeader returns a message if no leader that is up has spawned a scout.
func (c *cluster) diagnoseNoLeader(w *engine.World) []string {
	if len(c.leadersWithBallot(w)) > 0 {
		return nil
	}
	return []string{"no running leader has spawned a scout"}
}

// diagnoseQuorum describes each leader that cannot reach a majority of the acceptors.
func (c *cluster) diagnoseQuorum(w *engine.World) []string {
	var out []string
	for _, id := range c.leadersWithBallot(w) {
		out = append(out, c.acceptors.Missing(id, c.acceptors.Linked(w, id), c.quorum, "")...)
	}
	return out
}

// diagnosePreemption describes each active ballot that can no longer win a quorum because of
// promises to higher ballots.
func (c *cluster) diagnosePreemption(w *engine.World) []string {
	var out []string
	for _, id := range c.leadersWithBallot(w) {
		b := w.Node(id).(leader).ballot
		var lost sets.Set
		var top ballot.Ballot
		for _, a := range c.acceptors {
			if current := w.Node(a).(acceptor).ballot; b.Less(current) {
				lost |= c.acceptors.Bit(a)
				top = ballot.Higher(top, current)
			}
		}
		if !c.quorum.Has(c.acceptors.All() &^ lost) {
			out = append(out, fmt.Sprintf("ballot %s of %s is preempted: %s adopted %s", b, id, c.acceptors.Names(lost), top))
		}
	}
	return out
}
