package primarybackup

import (
	"slices"
	"strconv"

	"synod/engine"
)

// Chain replication, as in an HDFS pipeline. The ISR forms a chain with the leader at its head.
// Records travel down the chain and the tail's ack travels back, so each member has every record
// that its successors have.

// chainOrder returns the ISR from head to tail.
func (m member) chainOrder() []engine.NodeID {
	head := []engine.NodeID{m.conf.leader}
	return append(head, m.idsOf(m.conf.inSync&^m.setOf(m.conf.leader))...)
}

// formatInOrder is formatSet for display. It lists the members of a chain from head to tail.
func (s *settings) formatInOrder(head engine.NodeID, inSync set) string {
	if others := inSync &^ s.setOf(head); s.chain && others != inSync && others != 0 {
		return string(head) + " " + s.formatSet(others)
	}
	return s.formatSet(inSync)
}

// neighbor returns the member at the given distance toward the tail, or "" if there is none.
func (m member) neighbor(distance int) engine.NodeID {
	order := m.chainOrder()
	for i, id := range order {
		if at := i + distance; id == m.id && at >= 0 && at < len(order) {
			return order[at]
		}
	}
	return ""
}

func (m member) successor() engine.NodeID   { return m.neighbor(1) }
func (m member) predecessor() engine.NodeID { return m.neighbor(-1) }

// isInChain reports whether replication is chained and this member is part of the chain.
func (m member) isInChain() bool { return m.chain && m.conf.inSync&m.setOf(m.id) != 0 }

// relaysAckFrom reports whether this member forwards acks from the given one toward the head. The
// head has no predecessor, so a paused head ignores acks.
func (m member) relaysAckFrom(from engine.NodeID) bool {
	return m.isInChain() && from == m.successor() && m.predecessor() != ""
}

// sendToSuccessor sends the log from the given offset to the next member, and arms the
// retransmission timer.
func (m member) sendToSuccessor(from int, fx *engine.Effects) {
	next := m.successor()
	if next == "" || from >= len(m.log) {
		return
	}

	fx.Arm(pushTimer)
	if m.waitsForJoiner() {
		fx.Why("wait-for-joiner", m.formatSet(m.findJoiners()), string(next))
		return
	}
	m.sendRecords(next, from, fx)
}

// waitsForJoiner reports whether the head has asked to add a member that lacks a record. The tail would count
// that record as committed, and would never pass it on if it became the head. HDFS halts the pipeline too.
func (m member) waitsForJoiner() bool {
	isBehind := func(i int) bool { return m.logEnds[i] < len(m.log) }
	return m.needsWholeCopy() && slices.ContainsFunc(m.findJoiners().Members(), isBehind)
}

// resumeReplication resends uncommitted records down the current chain, and requests a replacement
// replica if one is needed.
func (m member) resumeReplication(fx *engine.Effects) {
	if m.chain {
		m.sendToSuccessor(m.committed, fx)
	}
	m.maybeRecruit(fx)
}

// truncateBeyondHead drops the records of earlier epochs that follow a batch, which ends where the head's log does. A
// member copies such records from a former head before it joins, ahead of the rest of the chain. As the tail, it would
// commit them, and acknowledge their offsets.
func (m member) truncateBeyondHead(b records, fx *engine.Effects) member {
	end := b.from + len(b.log)
	if end >= len(m.log) || m.log[end].epoch >= b.epoch || !m.corrections.Has("cut-beyond-head") {
		return m
	}
	fx.Why("cut-beyond-head", string(m.conf.leader), m.log[end:].String())
	return m.truncate(end, fx)
}

// forwardRecords passes records to the next member. The tail commits and acknowledges them instead,
// since all members now have them.
func (m member) forwardRecords(b records, fx *engine.Effects) member {
	next := m.successor()
	if next == "" {
		fx.Why("end-of-chain", strconv.Itoa(len(m.log)))
		m = m.commitInChain(len(m.log), fx)
		fx.Send(m.predecessor(), position{ack: true, epoch: m.conf.epoch, end: len(m.log), incarnation: m.incarnation})
		return m
	}
	fx.Why("pass-on", string(next))
	fx.Send(next, records{true, m.conf.epoch, b.from, b.log, m.committed})
	return m
}

// forwardAck passes an ack one step toward the head of the chain. The ack started at the tail, so every member has
// the records before ack.end, and they are committed.
func (m member) forwardAck(ack position, fx *engine.Effects) member {
	end := min(ack.end, len(m.log)) // a member acknowledges only records that it has
	if fx.Explaining() {
		fx.Why("pass-back", strconv.Itoa(ack.end), string(m.predecessor()), m.log[:end].describeExtent())
	}

	m = m.commitInChain(end, fx)
	fx.Send(m.predecessor(), position{ack: true, epoch: m.conf.epoch, end: end, incarnation: m.incarnation})
	return m
}

// commitInChain commits the records that the whole chain has, unless it has too few members. Like the head, the others
// must then commit nothing, because a member that has just left may still be elected.
func (m member) commitInChain(end int, fx *engine.Effects) member {
	if end > m.committed && m.mustNotCommit() && m.corrections.Has("short-chain") {
		fx.Why("short-chain", m.formatSet(m.conf.inSync), strconv.Itoa(m.minInSync))
		return m
	}
	return m.commitTo(end, fx)
}
