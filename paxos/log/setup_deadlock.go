package log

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
		m, isHeartbeat := e.Body.(Heartbeat)
		return isHeartbeat && s.tried.Less(m.N) && w.Blocked(e.Message) == ""
	}
	return hasCandidate && !slices.ContainsFunc(w.Flight(), bringsNews)
}

// canReplace reports whether the server is not held back by a leader's heartbeats, and reaches a majority without
// the acceptors at which that leader keeps renewing its lease.
func (s server) canReplace(w *engine.World, leader server) bool {
	sys := w.System()
	hearsLeader := func(id engine.NodeID) bool { return !w.Cut(sys.HostOf(leader.id), sys.HostOf(id)) }
	followsLeader := hearsLeader(s.id) && !leader.tried.Less(ballot.Higher(s.tried, s.seen))
	if followsLeader && !s.mayTimeOutBeforeHeartbeat(w, leader) {
		return false
	}

	free := s.c.acceptors.Linked(w, s.id)
	for _, id := range s.c.acceptors {
		if s.c.leases && s.c.leaseBinds && hearsLeader(id) && w.Node(id).(acceptor).promised == leader.tried {
			free &^= s.c.acceptors.Bit(id)
		}
	}
	return isMajority(free, s.votersFor(s.firstUnknown()))
}

// mayTimeOutBeforeHeartbeat reports whether the server's fixed timeout may expire before a leader's next heartbeat
// arrives, as it can just after a partition has healed.
func (s server) mayTimeOutBeforeHeartbeat(w *engine.World, leader server) bool {
	maxLatency := s.c.timeout / 4 // see clockTick
	return s.c.timeout > 0 && s.ticksUntil(w, leadTimer) <= leader.ticksUntil(w, heartbeatTimer)+maxLatency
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
