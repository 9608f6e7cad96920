package multipaxos

import (
	"strconv"

	"synod/engine"
	"synod/paxos/ballot"
)

// This file implements leader leases. With reads=lease, a leader answers reads from its own state
// for as long as it knows that no other server can lead, so that nothing can be chosen without it.
// An acceptor grants a lease with each promise, and promises no other server until the lease
// expires by its own clock. The leader counts from when it asked, which is earlier. Clocks need not
// agree, but they must run at the same rate.

// lease is a server's view of its own lease.
type lease struct {
	askedAt int64 // when the current round of grants was requested
	granted set
	until   int64 // the lease is valid before this time
	backers set   // the acceptors whose grants back the lease
	barrier int   // the slot that must be executed before any local read
}

func (l lease) appendTo(b []byte) []byte {
	b = engine.AppendInt(engine.AppendInt(b, l.askedAt), int64(l.granted))
	return engine.AppendInt(engine.AppendInt(engine.AppendInt(b, l.until), int64(l.backers)), int64(l.barrier))
}

// grant is the lease that an acceptor has granted. It is persisted with the promise.
type grant struct {
	to    engine.NodeID
	until int64
}

func (g grant) appendTo(b []byte) []byte {
	return engine.AppendInt(engine.AppendString(b, string(g.to)), g.until)
}

// grantLease grants the server a lease starting now, if leases are enabled.
func (a acceptor) grantLease(server engine.NodeID, now int64) acceptor {
	if a.c.leases {
		a.grant = grant{server, now + a.c.leaseTicks}
	}
	return a
}

// isLeasedToOther reports whether an unexpired lease of another server bars a promise to this one.
func (a acceptor) isLeasedToOther(server engine.NodeID, now int64) bool {
	return a.c.leaseBinds && a.grant.to != server && now < a.grant.until
}

// onBarredPrepare handles a Prepare that a lease bars. A candidate's own acceptor is the first to grant it a lease, and
// again with each retry, so two candidates would block each other. That acceptor therefore asks its server to give way
// to a higher ballot. They share a host, so the answer comes within the same step.
func (a acceptor) onBarredPrepare(from engine.NodeID, m prepare, now int64, fx *engine.Effects) acceptor {
	if a.mayAskForRelease(m.N) {
		fx.Send(a.server, release{from, m})
	} else {
		a.whyLeaseBinds(from, m, now, fx)
	}
	return a
}

// mayAskForRelease reports whether only a lease of the server on the same host bars a promise of ballot n.
func (a acceptor) mayAskForRelease(n ballot.Ballot) bool {
	return a.c.shareHosts && a.grant.to == a.server && a.promised.Less(n) && a.c.corrections.Has("release-lease")
}

// onRelease gives up the server's lease and its ballot, unless it leads.
//
// Reads stay safe, because a grant protects only the reads of the server that holds it. That server answers none before
// it leads. By stepping down it forgets the grants that it has counted, and ignores the promises that are still on their
// way. It can lead only in a new ballot, for which it counts grants from zero.
func (s server) onRelease(from engine.NodeID, m release, fx *engine.Effects) server {
	fx.Send(from, released{m, s.phase == leading})
	if s.phase != preparing {
		return s
	}

	s.whyOvertaken(m.Prepare.N, fx)
	return s.stepDown(fx)
}

// onReleased answers the Prepare that the lease of the acceptor's own server has barred.
func (a acceptor) onReleased(m released, now int64, fx *engine.Effects) acceptor {
	if m.IsKept {
		a.whyLeaseBinds(m.Candidate, m.Prepare, now, fx)
		return a
	}

	fx.Why("release-lease", string(m.Candidate))
	a.grant = grant{}
	return a.onPrepare(m.Candidate, m.Prepare, now, fx)
}

func (a acceptor) whyLeaseBinds(from engine.NodeID, m prepare, now int64, fx *engine.Effects) {
	until := strconv.FormatInt(a.grant.until, 10)
	fx.Why("lease-binds", m.N.String(), string(from), string(a.grant.to), until,
		strconv.FormatInt(now, 10), a.c.formatSender(a.server, from, fx))
}

// onRenew extends the lease if the sender's ballot is still the promised one.
func (a acceptor) onRenew(from engine.NodeID, m renew, now int64, fx *engine.Effects) acceptor {
	if m.N != a.promised {
		fx.Why("no-renewal", string(from), m.N.String(), a.promised.String())
		return a
	}
	a = a.grantLease(from, now)
	fx.Why("renew", string(from), strconv.FormatInt(a.grant.until, 10))
	fx.Send(from, renewed(m))
	return a
}

// startLeaseRound resets the count of grants for a request sent now.
func (s server) startLeaseRound(now int64) server {
	s.lease.askedAt, s.lease.granted = now, 0
	return s
}

// countGrant counts one acceptor's grant. Grants from a majority form a lease, because any other
// would-be leader needs a promise from one of them.
func (s server) countGrant(from engine.NodeID) server {
	s.lease.granted |= s.c.acceptors.Bit(from)
	if s.c.leases && isMajority(s.lease.granted, s.votersFor(s.firstUnknown())) {
		s.lease.until, s.lease.backers = s.lease.askedAt+s.c.leaseTicks, s.lease.granted
	}
	return s
}

// countPromiseAsGrant counts the grant that comes with a promise, but only during the election. A later promise, from
// a new voter, may be older than the current round of grants, and its lease may have expired.
func (s server) countPromiseAsGrant(from engine.NodeID, fx *engine.Effects) server {
	if s.c.leases && s.phase == leading && s.c.corrections.Has("promise-is-no-grant") {
		fx.Why("promise-is-no-grant", string(from))
		return s
	}
	return s.countGrant(from)
}

// onRenewed counts a grant that answers the latest Renew.
func (s server) onRenewed(from engine.NodeID, m renewed, fx *engine.Effects) server {
	if m.N != s.tried || s.phase != leading || m.Asked != s.lease.askedAt {
		fx.Why("stale-renewal", string(from))
		return s
	}
	s = s.countGrant(from)
	fx.Why("count-renewal", s.c.formatSender(s.id, from, fx), strconv.FormatInt(s.lease.until, 10))
	return s
}

// mayReadLocally reports whether the server is a leader that may answer a read from its own state
// now.
func (s server) mayReadLocally(now int64) bool {
	return s.c.leases && s.phase == leading && s.applied >= s.readBarrier() && s.holdsLease(now) && s.leaseCoversWindow()
}

// readBarrier returns the slot that must be executed before a local read: the last one in progress
// when the server became leader, or the last one truncated elsewhere.
func (s server) readBarrier() int { return max(s.lease.barrier, s.truncatedElsewhere) }

// leaseCoversWindow reports whether a majority of the voters backs the lease, for every slot in the
// window. After a reconfiguration, new voters have granted nothing.
func (s server) leaseCoversWindow() bool {
	for slot := s.firstUnknown(); slot < s.firstUnknown()+s.c.window; slot++ {
		if !isMajority(s.lease.backers, s.votersFor(slot)) {
			return false
		}
	}
	return true
}

// holdsLease reports whether the lease is valid by the server's clock. With lease-expires switched
// off, a lease lasts forever.
func (s server) holdsLease(now int64) bool {
	if !s.c.leaseExpires {
		return s.lease.until > 0
	}
	return now < s.lease.until
}

// readLocally answers a get from the server's own state, bypassing the log.
func (s server) readLocally(cmd command, now int64, fx *engine.Effects) server {
	value := s.state.get(cmd.arg(0))
	rule := "local-read"
	if now >= s.lease.until {
		rule = "local-read-anyway"
	}
	fx.Why(rule, cmd.id, cmd.arg(0), value, strconv.FormatInt(s.lease.until, 10), strconv.FormatInt(now, 10))
	fx.Fact(factLocal, cmd.id, value)
	s.sendReply(cmd, value, fx)
	return s
}

// whyNoLease narrates why a leader that uses leases sends a read through the log.
func (s server) whyNoLease(cmd command, now int64, fx *engine.Effects) {
	switch {
	case !s.c.leases || s.phase != leading || cmd.words[0] != opGet:
	case s.applied < s.readBarrier():
		fx.Why("not-caught-up", cmd.id, strconv.Itoa(s.applied), strconv.Itoa(s.readBarrier()))
	case !s.leaseCoversWindow():
		fx.Why("new-voters-not-bound", cmd.id, s.c.acceptors.Names(s.lease.backers))
	default:
		fx.Why("lease-expires", cmd.id, strconv.FormatInt(s.lease.until, 10), strconv.FormatInt(now, 10))
	}
}
