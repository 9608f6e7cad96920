package group

import (
	"strconv"
	"strings"

	"synod/engine"
	"synod/internal/persistent"
)

// onClientAppend appends a record and starts to replicate it, if this member leads and the ISR is
// large enough.
func (m member) onClientAppend(from engine.NodeID, b clientAppend, now int64, fx *engine.Effects) member {
	if m.isDuplicate(b.id) {
		fx.Why("once", b.id, clientOf(b.id))
		return m
	}
	m = m.markAccepted(b.id)
	if why := m.appendRefusal(now); why != "" {
		return m.refuseRequest(from, b.id, why, fx)
	}
	offset := len(m.log)
	log := persistent.Append(m.log, record{b.value, m.conf.epoch})
	m.explainAppend(from, log[offset], fx)
	m = m.storeLog(log, fx)
	m.logEnds = append([]int(nil), m.logEnds...) // earlier states share the slice
	m.logEnds[m.indexOf(m.id)] = len(m.log)

	// If none of these modes is set, the followers get the record with their next fetch.
	switch {
	case m.inPlace:
		return m.writeInPlace(pendingAppend{id: b.id, offset: offset}, fx)
	case m.chain:
		m.sendToSuccessor(offset, fx)
	case m.push:
		fx.Arm(pushTimer)
		for _, id := range m.allExcept(m.id) {
			m.sendRecords(id, m.logEnds[m.indexOf(id)], fx)
		}
	}

	// With the rule wait-for-all switched off, the client gets its ack before any follower has the record.
	if !m.waitForAll {
		fx.Why("wait-for-all", b.id, clientOf(b.id))
		m.sendAppended(pendingAppend{id: b.id, offset: offset}, fx)
		return m.advanceHighWatermark(fx)
	}
	m.pending = append(m.pending[:len(m.pending):len(m.pending)], pendingAppend{id: b.id, offset: offset})
	return m.advanceHighWatermark(fx)
}

// The reasons for refusing a request.
const (
	reasonNotLeader = "not the leader"
	reasonLeaseOver = "lease over"
	reasonTooFew    = "too few in sync"
	reasonOldEpoch  = "old epoch"
	reasonPaused    = "paused"
)

// appendRefusal returns the reason for refusing an append, or "".
func (m member) appendRefusal(now int64) string {
	switch {
	case m.isPaused():
		return reasonPaused
	case !m.isLeader():
		return reasonNotLeader
	case m.leaseExpired(now):
		return reasonLeaseOver
	case m.conf.inSync.Size() < m.minInSync:
		return reasonTooFew
	}
	return ""
}

// leaseExpired reports whether the lease is over by the member's own clock, and the rule obey-lease
// is on.
func (m member) leaseExpired(now int64) bool {
	return m.lease > 0 && m.obeyLease && now >= m.conf.leaseExpiry
}

func (m member) refuseRequest(to engine.NodeID, id, why string, fx *engine.Effects) member {
	rule := map[string]string{reasonNotLeader: "not-the-leader", reasonLeaseOver: "obey-lease", reasonTooFew: "too-few-in-sync", reasonOldEpoch: "behind-the-client", reasonPaused: "not-while-paused"}[why]
	fx.Why(rule, id, m.describeRole(), strconv.Itoa(m.minInSync), strconv.FormatInt(m.conf.leaseExpiry, 10),
		clientOf(id), m.explainRole(), strconv.Itoa(m.conf.inSync.Size()), strconv.Itoa(m.epoch))
	fx.Fact(factRefused, id, strings.ReplaceAll(why, " ", "-"))
	fx.Send(to, refused{m.settings, id, why, m.conf})
	return m
}

// onClientRead returns the committed records. The leader serves reads and, if configured, so does
// any member whose epoch is at least the client's.
func (m member) onClientRead(from engine.NodeID, b clientRead, now int64, fx *engine.Effects) member {
	if m.isDuplicate(b.id) {
		fx.Why("once", b.id, clientOf(b.id))
		return m
	}
	m = m.markAccepted(b.id)
	switch {
	case m.isPaused():
		return m.refuseRequest(from, b.id, reasonPaused, fx)
	case !m.isLeader() && !m.followerReads:
		return m.refuseRequest(from, b.id, reasonNotLeader, fx)
	case m.isLeader() && m.leaseExpired(now):
		return m.refuseRequest(from, b.id, reasonLeaseOver, fx)
	case b.epoch > m.epoch && m.refuseOldEpoch:
		return m.refuseRequest(from, b.id, reasonOldEpoch, fx)
	}
	fx.Fact(factServed, strconv.Itoa(b.epoch), strconv.Itoa(m.epoch))
	if m.inPlace {
		fx.Why("read-as-is", m.logText(len(m.log)), string(from))
		fx.Send(from, readOK{b.id, m.log, m.logText(len(m.log))})
		return m
	}
	fx.Why("read", m.logText(m.committed), strconv.Itoa(m.committed), strconv.Itoa(len(m.log)), string(from))
	fx.Send(from, readOK{b.id, m.log[:m.committed], m.logText(m.committed)})
	return m
}
