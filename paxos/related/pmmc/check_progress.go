package pmmc

import (
	"fmt"
	"slices"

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
	if slices.ContainsFunc(c.replicas, w.Up) {
		return nil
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

// findMissedBallot returns a ballot in which nothing more can be chosen, and the acceptors that have lost its p1a and
// are needed for a majority. They refuse every p2a, and no leader scouts while that ballot's leader is active. The set
// is empty if some leader can make progress.
func (c *cluster) findMissedBallot(w *engine.World) (b ballot.Ballot, missed sets.Set) {
	for _, id := range c.leaders {
		l, linked := w.Node(id).(leader), c.acceptors.Linked(w, id)
		s := w.Node(scoutOf(id)).(scout)
		isScouting := s.b != ballot.Ballot{} && !s.exited
		staysPassive := !l.active && !isScouting && suspendsScout(w, id, scoutTimer)
		if !w.Up(id) || !c.quorum.Has(linked) || staysPassive {
			continue
		}

		b, missed = l.ballot, 0
		isPreempted := false
		for _, a := range c.acceptors.List(linked) {
			adopted := w.Node(a).(acceptor).ballot
			isP1a := func(e engine.Envelope) bool { return e.To == a && e.Body == engine.Body(p1a{b}) }
			isPreempted = isPreempted || b.Less(adopted)
			if !c.acceptance.MayVote(adopted, b) && !slices.ContainsFunc(w.Flight(), isP1a) {
				missed |= c.acceptors.Bit(a)
			}
		}
		if !l.active || isPreempted || !c.sameBallot || c.quorum.Has(linked&^missed) {
			return b, 0
		}
	}
	return b, missed
}
