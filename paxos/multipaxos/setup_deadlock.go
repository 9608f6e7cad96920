package multipaxos

import (
	"slices"

	"synod/engine"
	"synod/paxos/ballot"
)

// This file detects a leader that keeps a working majority from making progress. Suppose that S2 collects promises and
// crashes before its first heartbeat. The acceptors now refuse the old leader S1 silently, and S3 still follows S1.

// preventsElection reports whether the server is a leader that cannot commit, that will not be told so, and whose
// heartbeats hold back every server that could be elected. Only its own timeout, or a repair, ends that.
func (s server) preventsElection(w *engine.World) bool {
	self := s.asContender(w)
	if !self.Leads || self.CanCommit() || (s.c.nacks && self.Reached&s.findRefusingAcceptors(w) != 0) {
		return false
	}

	hasCandidate := self.IsElectable
	for _, id := range s.c.servers.Others(s.id) {
		if rival := w.Node(id).(server); w.Up(id) && rival.asContender(w).IsElectable {
			if rival.canReplace(w, s) {
				return false
			}
			hasCandidate = true
		}
	}

	bringsNews := func(e engine.Envelope) bool {
		m, isHeartbeat := e.Body.(heartbeat)
		return isHeartbeat && s.tried.Less(m.N) && w.Blocked(e.Message) == ""
	}
	return hasCandidate && !slices.ContainsFunc(w.Flight(), bringsNews)
}

// canReplace reports whether the server does not follow a leader's heartbeats, and could be elected despite its lease.
func (s server) canReplace(w *engine.World, leader server) bool {
	followsLeader := leader.isHeardBy(w, s.id) && !leader.tried.Less(ballot.Higher(s.tried, s.seen))
	return !followsLeader && s.reachesUnleasedMajority(w, leader)
}

func (s server) isHeardBy(w *engine.World, id engine.NodeID) bool {
	return !w.Cut(w.System().HostOf(s.id), w.System().HostOf(id))
}

// reachesUnleasedMajority reports whether the server reaches a majority without the acceptors at which a leader keeps
// renewing its lease.
func (s server) reachesUnleasedMajority(w *engine.World, leader server) bool {
	free := s.c.acceptors.Linked(w, s.id)
	for _, id := range s.c.acceptors {
		if s.c.leases && s.c.leaseBinds && leader.isHeardBy(w, id) && w.Node(id).(acceptor).promised == leader.tried {
			free &^= s.c.acceptors.Bit(id)
		}
	}
	return isMajority(free, s.votersFor(s.firstUnknown()))
}

// racesWithTimeout reports whether the fixed timeout of a possible successor may expire before the leader's next
// heartbeat arrives, as it can just after a partition has healed.
func (s server) racesWithTimeout(w *engine.World) bool {
	maxLatency := s.c.timeout / 4 // see clockTick
	latestArrival := s.ticksUntil(w, heartbeatTimer) + maxLatency

	return slices.ContainsFunc(s.c.servers.Others(s.id), func(id engine.NodeID) bool {
		rival := w.Node(id).(server)
		canWin := w.Up(id) && rival.asContender(w).IsElectable && rival.reachesUnleasedMajority(w, s)
		return canWin && rival.ticksUntil(w, leadTimer) <= latestArrival
	})
}

// ticksUntil returns the time until an armed timer of the server is due.
func (s server) ticksUntil(w *engine.World, timer string) int64 {
	for _, t := range w.Timers(s.id) {
		if t.Name == timer {
			return t.At - w.Clock(w.System().HostOf(s.id))
		}
	}
	return 0
}
