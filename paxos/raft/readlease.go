package raft

import "synod/engine"

// Lease-based reads (§6.4.1 of the Raft thesis), enabled by "reads: lease". A follower that
// confirms a leader votes for no other server for an election timeout on its own clock. Once a
// majority has confirmed it, the leader can therefore answer reads locally for that long. It counts
// from when it asked, which is earlier. Clocks need not agree, but they must run at the same rate.

// Values of the reads parameter.
const (
	readsByIndex = "index"
	readsByLease = "lease"
)

// holdsLease reports whether the leader's read lease is still valid.
func (s server) holdsLease() bool { return s.leaseReads && s.now < s.leaseExpiry }

// noteLeaderContact records that a leader is alive, and restarts the election timer. With lease
// reads the server then neither campaigns nor votes for a full election timeout by its clock.
func (s server) noteLeaderContact(fx *engine.Effects) server {
	s.heardLeader = true
	if s.faultyIsUntimed() {
		return s
	}
	s.resetElectionTimer(fx)
	if s.faultyDefersLeaseHold() {
		return s
	}
	s.holdElectionTimer(fx)
	return s
}

// holdElectionTimer keeps the election timer from firing while a leader may hold a read lease.
func (s server) holdElectionTimer(fx *engine.Effects) {
	if s.leaseReads && s.role != leader {
		fx.ArmAt(timerElection, s.now+s.electionTimeout)
	}
}

// grantReadLease commits a server that confirms a leader to honouring that leader's read lease.
func (s server) grantReadLease(fx *engine.Effects) server {
	if !s.leaseReads {
		return s
	}
	if s.role != follower {
		s = s.stepDown(fx)
	}
	return s.noteLeaderContact(fx)
}

// extendLease extends the read lease once a majority has confirmed the read w, counting from when
// the leader asked.
func (s server) extendLease(w pendingRequest, fx *engine.Effects) server {
	confirmed := s.leaseReads && s.decideQuorum("quorum.read", s.hasQuorum(w.acks), siteSubject{servers: w.acks})
	if until := w.askedAt + s.electionTimeout; confirmed && !s.leaseGivenUp && until > s.leaseExpiry {
		s.leaseExpiry = until
		fx.Why("lease", itoa(int(until)))
	}
	return s
}

// readByLease answers a read without contacting the followers.
func (s server) readByLease(from engine.NodeID, m clientRequest, fx *engine.Effects) server {
	result := s.readLocal(m.op, m.args)
	fx.Why("read-by-lease", describeRequest(m.id, fx), result, itoa(int(s.leaseExpiry)), itoa(int(s.now)))
	fx.Send(from, clientReply{m.id, result, false})
	return s
}

// giveUpLease ends the read lease after a TimeoutNow, because the transferee gets votes even while
// the lease is valid. The leader takes no new lease in this term: it cannot know when the
// transferee will campaign.
func (s server) giveUpLease(fx *engine.Effects) server {
	if !s.leaseReads {
		return s
	}
	if s.faultyKeepsLease(fx) {
		return s
	}
	fx.Why("drop-lease", string(s.transferee))
	s.leaseExpiry, s.leaseGivenUp = 0, true
	return s
}
