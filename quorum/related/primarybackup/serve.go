package primarybackup

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/internal/persistent"
)

// onClientAppend appends a client's record to the leader's log and starts to replicate it. A duplicate of an earlier
// request is ignored.
func (m member) onClientAppend(from engine.NodeID, req clientAppend, now int64, fx *engine.Effects) member {
	if m.isDuplicate(req.id) {
		fx.Why("once", req.id, clientOf(req.id))
		return m
	}
	m = m.markAccepted(req.id)
	if why := m.appendRefusal(now); why != "" {
		return m.refuseRequest(from, req.id, why, fx)
	}

	newRecord := record{value: req.value, epoch: m.conf.epoch}
	if m.isSteady {
		// an original is looked up too: its resend may have overtaken it
		newRecord.origin = cmp.Or(req.repeats, req.id)
		if offset, isKnown := m.index.find(m.log, newRecord.origin); isKnown && !m.inPlace { // GFS does not look
			return m.onKnownRecord(pendingAppend{id: req.id, offset: offset}, fx)
		}
	}

	write := pendingAppend{id: req.id, offset: len(m.log)}
	m.explainAppend(from, newRecord, fx)
	m = m.storeLog(persistent.Append(m.log, newRecord), fx)
	m.logEnds = slices.Clone(m.logEnds) // earlier states share the slice
	m.logEnds[m.indexOf(m.id)] = len(m.log)

	if m.inPlace { // GFS replicates and acknowledges each record independently of the earlier ones
		return m.writeInPlace(write, fx)
	}
	return m.replicateInOrder(write, fx)
}

// onKnownRecord acknowledges a record that the log has already, now or when it is committed.
func (m member) onKnownRecord(write pendingAppend, fx *engine.Effects) member {
	fx.Why("append-known", m.log[write.offset].value, strconv.Itoa(write.offset))
	if write.offset < m.committed || !m.waitForAll {
		m.ackReplicated(write, fx)
	} else {
		m.pending = append(slices.Clip(m.pending), write)
	}
	return m
}

// replicateInOrder starts to replicate a record that the leader has just appended. The client gets its ack when the
// high watermark passes the record.
func (m member) replicateInOrder(write pendingAppend, fx *engine.Effects) member {
	switch {
	case m.chain:
		m.sendToSuccessor(write.offset, fx)
	case m.push:
		fx.Arm(pushTimer) // for retransmission
		for _, id := range m.allExcept(m.id) {
			m.sendRecords(id, m.logEnds[m.indexOf(id)], fx)
		}
	default: // the followers get the record with their next fetch
	}

	if m.waitForAll {
		m.pending = append(slices.Clip(m.pending), write) // copies the slice, which earlier states share
	} else {
		// With this rule switched off, the client gets its ack before any follower has the record.
		fx.Why("wait-for-all", write.id, clientOf(write.id))
		m.sendAppended(write, fx)
	}
	return m.advanceHighWatermark(fx)
}

// The reasons for refusing a request.
const (
	reasonNotLeader = "not the leader"
	reasonLeaseOver = "lease over"
	reasonTooFew    = "too few in sync"
	reasonOldEpoch  = "old epoch"
	reasonPaused    = "paused"
	reasonNewLeader = "new leader"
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
	rule := map[string]string{
		reasonNotLeader: "not-the-leader",
		reasonLeaseOver: "obey-lease",
		reasonTooFew:    "too-few-in-sync",
		reasonOldEpoch:  "behind-the-client",
		reasonPaused:    "not-while-paused",
		reasonNewLeader: "commit-before-read",
	}[why]
	fx.Why(rule, id, m.describeRole(), strconv.Itoa(m.minInSync), strconv.FormatInt(m.conf.leaseExpiry, 10),
		clientOf(id), m.explainRole(), strconv.Itoa(m.conf.inSync.Size()), strconv.Itoa(m.epoch))
	fx.Fact(factRefused, id, strings.ReplaceAll(why, " ", "-"))
	fx.Send(to, refused{m.settings, id, why, m.conf})
	return m
}

// onClientRead answers a read with the committed records. A duplicate of an earlier request is ignored.
func (m member) onClientRead(from engine.NodeID, req clientRead, now int64, fx *engine.Effects) member {
	if m.isDuplicate(req.id) {
		fx.Why("once", req.id, clientOf(req.id))
		return m
	}
	m = m.markAccepted(req.id)
	if why := m.readRefusal(req, now); why != "" {
		return m.refuseRequest(from, req.id, why, fx)
	}
	fx.Fact(factServed, strconv.Itoa(req.epoch), strconv.Itoa(m.epoch))
	if req.hasOffset {
		m.sendFromOffset(from, req, fx)
		return m
	}

	// With in-place writes (GFS), a replica does not know which records are committed, and returns all that it has.
	if m.inPlace {
		text := m.logText(len(m.log))
		fx.Why("read-as-is", text, string(from))
		fx.Send(from, readOK{id: req.id, log: m.log, text: text})
		return m
	}

	text := m.logText(m.committed)
	fx.Why("read", text, strconv.Itoa(m.committed), strconv.Itoa(len(m.log)), string(from))
	fx.Send(from, readOK{id: req.id, log: m.log[:m.committed], text: text})
	return m
}

// readRefusal returns the reason for refusing a read, or "".
func (m member) readRefusal(req clientRead, now int64) string {
	switch {
	case m.isPaused():
		return reasonPaused
	case !m.isLeader() && !m.followerReads:
		return reasonNotLeader
	case m.hasLostLease(now) && !(m.isSteady && m.followerReads): // where any member may answer, a read needs no lease
		return reasonLeaseOver
	case req.epoch > m.epoch && m.refuseOldEpoch: // this copy may have missed writes
		return reasonOldEpoch
	case m.promisesFreshReads() && m.committed < m.epochStart && !req.hasOffset: // a consumer just gets the rest later
		return reasonNewLeader
	}
	return ""
}

// promisesFreshReads reports whether a read must return every acknowledged record. A new leader then has to commit the
// records that it has inherited first, because its high watermark may lag behind its predecessor's.
func (s *settings) promisesFreshReads() bool {
	return s.lease > 0 && !s.followerReads && !s.inPlace && s.corrections.Has("commit-before-read")
}
