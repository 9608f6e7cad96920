package primarybackup

import (
	"strconv"

	"synod/engine"
)

// The authority names the end of a lease by its own clock, and the leader compares that with its own. A leader whose
// clock is far ahead would find every lease expired. It therefore sends its clock along, and gets a lease that is
// counted from that reading. The reading was taken before the authority renewed the lease, so the leader's term
// ends first, as long as both clocks run at the same rate (Trencséni et al., PaxosLease, 2012).

// renewLease extends the lease of the leader that has sent a heartbeat, and tells it so.
func (a authority) renewLease(m heartbeat, now int64, fx *engine.Effects) authority {
	a.conf.leaseExpiry = max(a.conf.leaseExpiry, now+a.lease)
	fx.Why("renew", string(a.conf.leader), strconv.FormatInt(a.conf.leaseExpiry, 10))

	told := a
	told.conf.leaseExpiry = max(a.conf.leaseExpiry, m.clock+a.lease)
	told.replyWithConfig(a.conf.leader, fx)
	return a
}

// letsLeaseExpire reports whether a member in sync is lost, and only the next lease can leave it out.
func (a authority) letsLeaseExpire() bool {
	return a.conf.inSync&a.lost != 0 && a.epochPerChange && a.corrections.Has("let-expire")
}

// withholdRenewal lets the lease run out. A steady authority then grants the next one without waiting for a client.
func (a authority) withholdRenewal(now int64, fx *engine.Effects) authority {
	if a.isSteady && a.leaseExpired(now) {
		return a.onLeaseExpired(now, fx)
	}
	fx.Why("let-expire", string(a.conf.leader), a.formatSet(a.conf.inSync&a.lost))
	return a
}

// checkLeaseTerm makes a leader ask again, with its clock, if more than half of the lease that it has just got is over.
func (m member) checkLeaseTerm(now int64, fx *engine.Effects) member {
	isShort := m.lease > 0 && 2*(m.conf.leaseExpiry-now) < m.lease
	if isShort && m.isLeader() && m.corrections.Has("report-clock") {
		fx.Why("report-clock", strconv.FormatInt(m.conf.leaseExpiry, 10), strconv.FormatInt(now, 10))
		m.reportsClock = true
		m.sendHeartbeat(now, fx)
	}
	return m
}

// sendHeartbeat reports to the authority, and starts the timer for the next report.
func (m member) sendHeartbeat(now int64, fx *engine.Effects) {
	report := heartbeat{epoch: m.epoch, incarnation: m.incarnation}
	if m.reportsClock {
		report.clock = now
	}
	fx.Arm(heartbeatTimer)
	fx.Send(m.authority, report)
}
