package group

import (
	"slices"
	"strconv"

	"synod/engine"
	"synod/internal/persistent"
)

// In-place writes, as in GFS record append. A failed write is not retransmitted: the client gets an
// error, and the replicas that applied it keep it. Replicas can therefore differ, and a retry
// duplicates the record.

// padding fills the offsets for which a member has received no record.
var padding = record{value: "pad"}

// writeInPlace sends the leader's record to the rest of the ISR, to be written at the same offset.
func (m member) writeInPlace(w pendingAppend, fx *engine.Effects) member {
	for _, id := range m.idsOf(m.conf.inSync &^ m.setOf(m.id)) {
		fx.Send(id, records{true, m.conf.epoch, w.offset, m.log[w.offset : w.offset+1 : w.offset+1], -1})
	}
	w.writtenBy = m.setOf(m.id)
	m.pending = append(m.pending[:len(m.pending):len(m.pending)], w)
	return m.ackCompletedWrites(fx)
}

// applyInPlace writes a record at the offset that the leader chose.
func (m member) applyInPlace(from engine.NodeID, b records, fx *engine.Effects) member {
	offset := b.from
	written := b.log[0]

	log := m.log
	for len(log) < offset { // the records that it has missed leave a gap
		log = persistent.Append(log, padding)
	}

	rule := "apply"
	if overwrites := offset < len(log) && log[offset] != padding && log[offset] != written; overwrites {
		rule = "apply-over"
	}

	head := persistent.Append(log[:offset], written)
	tail := log[min(offset+1, len(log)):]
	m = m.storeLog(persistent.Append(head, tail...), fx)

	fx.Why(rule, b.log.String(), strconv.Itoa(offset), string(from), m.logText(len(m.log)), written.value)
	fx.Send(from, position{ack: true, epoch: b.epoch, end: offset + 1, incarnation: m.incarnation, single: true})
	return m
}

// onInPlaceAck counts a member that has written a record.
func (m member) onInPlaceAck(from engine.NodeID, b position, fx *engine.Effects) member {
	m.pending = slices.Clone(m.pending)
	for i := range m.pending {
		if m.pending[i].offset == b.end-1 {
			m.pending[i].writtenBy |= m.setOf(from)
		}
	}
	m.explainInPlaceAck(from, b.end-1, fx)
	return m.ackCompletedWrites(fx)
}

// ackCompletedWrites acknowledges the appends that the whole ISR has written.
func (m member) ackCompletedWrites(fx *engine.Effects) member {
	m.pending = slices.DeleteFunc(slices.Clone(m.pending), func(w pendingAppend) bool {
		all := m.conf.inSync&^w.writtenBy == 0 || !m.waitForAll
		if all {
			m.ackReplicated(w, fx)
		}
		return all
	})
	return m
}

// reportFailure returns an error for each append that member id has not written.
func (m member) reportFailure(id engine.NodeID, fx *engine.Effects) member {
	fx.Arm(lagPrefix + string(id))
	m.pending = slices.DeleteFunc(slices.Clone(m.pending), func(w pendingAppend) bool {
		lacks := w.writtenBy&m.setOf(id) == 0
		if lacks {
			fx.Why("report-failure", w.id, m.log[w.offset].String(), strconv.Itoa(w.offset), string(id), clientOf(w.id), m.log[w.offset].value)
			m.replyToClient(w.id, incomplete{w.id, w.offset, id}, fx)
		}
		return lacks
	})
	return m
}
