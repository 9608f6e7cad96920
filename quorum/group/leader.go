package group

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
)

// becomeLeader starts leading an epoch with the local log. The followers' log end offsets are not
// known yet.
func (m member) becomeLeader(before config, fx *engine.Effects) member {
	waiting := m.pending
	m = m.stepDown(fx)
	m.aligned = true
	m.leaderState = m.settings.newLeaderState(len(m.log))
	m.logEnds[m.indexOf(m.id)] = len(m.log)
	fx.Why("lead", m.conf.number(), m.log.String(), m.formatSet(m.conf.inSync), strconv.Itoa(m.conf.epoch))
	fx.Fact(factLeads, strconv.Itoa(m.conf.epoch), m.log.String())
	if m.lease > 0 {
		fx.Arm(heartbeatTimer)
	}
	m.armLagTimers(fx)
	if m.chain && before.leader == m.id {
		m.pending = waiting // unacknowledged records are resent
	}
	m.resumeReplication(fx)
	return m.advanceHighWatermark(fx)
}

// armLagTimers arms a lag timer for each follower in the ISR and disarms the others.
func (m member) armLagTimers(fx *engine.Effects) {
	for _, id := range m.allExcept(m.id) {
		if m.conf.inSync&m.setOf(id) != 0 {
			fx.Arm(lagPrefix + string(id))
		} else {
			fx.Disarm(lagPrefix + string(id))
		}
	}
}

// updateLeaderConfig handles a changed ISR or an extended lease within the same epoch.
func (m member) updateLeaderConfig(before config, fx *engine.Effects) member {
	if m.conf.sameNumber(before) {
		fx.Why("lease-longer", strconv.FormatInt(m.conf.leaseExpiry, 10))
		return m
	}
	m.explainNewInSync(before.inSync, fx)
	m.proposedISR = 0
	fx.Disarm(alterTimer)
	m.armLagTimers(fx)
	m.resumeReplication(fx)
	return m.advanceHighWatermark(fx)
}

// onPosition handles a fetch or an ack. Both acknowledge all records below the reported offset.
func (m member) onPosition(from engine.NodeID, b position, fx *engine.Effects) member {
	if !m.acceptsMessage(from, b.Kind(), b.epoch, m.isLeader() || m.relaysAckFrom(from), fx) {
		return m
	}
	if !m.isLeader() { // it is in the middle of a chain
		return m.forwardAck(b, fx)
	}

	i := m.indexOf(from)
	if b.incarnation < m.incarnations[i] && m.refuseOldLife { // the sender may since have lost these records
		fx.Why("position-of-old-life", string(from), strconv.Itoa(b.incarnation), strconv.Itoa(m.incarnations[i]))
		return m
	}
	if m.inPlace {
		return m.onInPlaceAck(from, b, fx)
	}
	if b.end > len(m.log) {
		fx.Why("out-of-range", string(from), strconv.Itoa(b.end), strconv.Itoa(len(m.log)))
		fx.Send(from, tooFar{m.conf.epoch, len(m.log)})
		return m
	}

	m = m.trackPosition(i, b)
	m.explainPosition(from, b, fx)
	m = m.maybeExpandISR(from, fx)
	m = m.advanceHighWatermark(fx)

	// Every fetch gets a reply. An ack gets one only to push the missing records to a member outside the ISR.
	isFetch := !b.ack
	isInSync := m.conf.inSync&m.setOf(from) != 0
	needsCatchUp := m.push && !isInSync && m.logEnds[i] < len(m.log)
	if isFetch || needsCatchUp {
		m.sendRecords(from, b.end, fx)
	}
	return m
}

// trackPosition records a follower's log end offset. The offset only grows, unless the follower has
// a new incarnation.
func (m member) trackPosition(i int, b position) member {
	m.logEnds, m.incarnations = slices.Clone(m.logEnds), slices.Clone(m.incarnations)
	if b.incarnation > m.incarnations[i] {
		m.logEnds[i], m.incarnations[i] = 0, b.incarnation
	}
	m.logEnds[i] = max(m.logEnds[i], b.end)
	if m.isInChain() && m.members[i] == m.successor() {
		for _, other := range m.conf.inSync.Members() {
			m.logEnds[other] = max(m.logEnds[other], b.end) // a chain ack covers every later member
		}
	}
	return m
}

// sendRecords sends a member the log from the given offset.
func (m member) sendRecords(to engine.NodeID, from int, fx *engine.Effects) {
	fx.Send(to, records{m.push, m.conf.epoch, from, slices.Clip(m.log[from:]), m.committed})
}

// onPushTimer retransmits to each member the records that it has not acknowledged.
func (m member) onPushTimer(fx *engine.Effects) member {
	if !m.isLeader() {
		return m
	}
	fx.Why("push-again", strconv.Itoa(len(m.log)))
	fx.Arm(pushTimer)
	if m.chain {
		m.resumeReplication(fx)
		return m
	}
	for _, id := range m.allExcept(m.id) {
		m.sendRecords(id, m.logEnds[m.indexOf(id)], fx)
	}
	return m
}

// maybeExpandISR asks the authority to add a member to the ISR once it has caught up.
func (m member) maybeExpandISR(id engine.NodeID, fx *engine.Effects) member {
	one := m.setOf(id)
	switch {
	case (m.conf.inSync|m.proposedISR)&one != 0 || m.proposedISR != 0:
		return m
	case !m.wantsReplica():
		fx.Why("not-wanted", string(id), strconv.Itoa(m.conf.inSync.Size()), strconv.Itoa(m.copies))
		return m
	case !m.isCaughtUp(id, fx):
		fx.Why("behind", string(id), strconv.Itoa(m.logEnds[m.indexOf(id)]), strconv.Itoa(m.committed), strconv.Itoa(m.epochStart))
		return m
	}
	rule := "caught-up"
	if !m.hasAllCommitted(id) {
		rule = "let-in-behind"
	}
	fx.Why(rule, string(id), strconv.Itoa(m.logEnds[m.indexOf(id)]), m.formatSet(m.conf.inSync|one))
	return m.sendAlter(m.conf.inSync|one, fx)
}

// hasAllCommitted reports whether a member has every committed record. A new leader's high
// watermark may lag, but its log at the start of the epoch contains them all.
func (m member) hasAllCommitted(id engine.NodeID) bool {
	return m.logEnds[m.indexOf(id)] >= max(m.committed, m.epochStart)
}

// isCaughtUp reports whether a member may join the ISR.
func (m member) isCaughtUp(id engine.NodeID, fx *engine.Effects) bool {
	end := m.logEnds[m.indexOf(id)]
	switch {
	case m.hasAllCommitted(id):
		return true
	case end >= m.committed && !m.catchUpToEpoch:
		fx.Why("catch-up-to-epoch", string(id), strconv.Itoa(end), strconv.Itoa(m.epochStart))
		return true
	case !m.catchUpFirst:
		fx.Why("catch-up-first", string(id), strconv.Itoa(end), strconv.Itoa(max(m.committed, m.epochStart)))
		return true
	}
	return false
}

// onLagTimer asks the authority to remove a lagging member from the ISR.
func (m member) onLagTimer(id engine.NodeID, fx *engine.Effects) member {
	if m.inPlace {
		return m.reportFailure(id, fx)
	}
	m, done := m.handlePartition(id, fx)
	if done {
		return m
	}
	inSync := cmp.Or(m.proposedISR, m.conf.inSync)
	inSync &^= m.setOf(id)
	if !m.askAuthority {
		fx.Why("put-out", string(id), m.formatSet(inSync))
		m = m.sendAlter(inSync, fx)
		m.conf.inSync &^= m.setOf(id) // without waiting for the authority's decision
		return m.advanceHighWatermark(fx)
	}
	m.explainLag(id, inSync, fx)
	return m.sendAlter(inSync, fx)
}

// sendAlter asks the authority to make inSync the ISR.
func (m member) sendAlter(inSync set, fx *engine.Effects) member {
	m.proposedISR = inSync
	fx.Arm(alterTimer)
	fx.Send(m.authority, alter{m.settings, m.conf, inSync, m.incarnations})
	return m
}

func (m member) onAlterTimer(fx *engine.Effects) member {
	if m.proposedISR == 0 {
		return m
	}
	fx.Why("alter-again", m.formatSet(m.proposedISR))
	return m.sendAlter(m.proposedISR, fx)
}

// advanceHighWatermark commits the records that the whole effective ISR has, and acknowledges them
// to their clients.
func (m member) advanceHighWatermark(fx *engine.Effects) member {
	to := m.minLogEnd()
	if to <= m.committed {
		return m
	}
	if m.stopBelowMin && m.conf.inSync.Size() < m.minInSync {
		fx.Why("stop-below-min", m.formatSet(m.conf.inSync), strconv.Itoa(m.minInSync))
		return m
	}
	if !m.maximalInSync && m.proposedISR&^m.conf.inSync != 0 {
		fx.Why("maximal-in-sync", m.formatSet(m.proposedISR&^m.conf.inSync))
	}
	if !m.inPlace { // in-place writes show no high watermark
		fx.Why("advance", strconv.Itoa(to), m.formatSet(m.effectiveISR()))
	}
	m = m.commitTo(to, fx)
	m.pending = slices.DeleteFunc(slices.Clone(m.pending), func(w pendingAppend) bool {
		if w.offset < m.committed {
			m.ackReplicated(w, fx)
		}
		return w.offset < m.committed
	})
	return m
}

// effectiveISR returns the members that must have a record before it commits. It includes those
// that the leader has asked to add, because the authority may already have added them and could
// elect one (Kafka's maximal ISR).
func (m member) effectiveISR() set {
	if !m.maximalInSync {
		return m.conf.inSync
	}
	return m.conf.inSync | m.proposedISR
}

// minLogEnd returns the lowest log end offset in the effective ISR.
func (m member) minLogEnd() int {
	to := len(m.log)
	for _, id := range m.idsOf(m.effectiveISR() &^ m.setOf(m.id)) {
		to = min(to, m.logEnds[m.indexOf(id)])
	}
	return to
}

// ackReplicated acknowledges an append and narrates that the ISR has the record.
func (m member) ackReplicated(w pendingAppend, fx *engine.Effects) {
	m.explainAck(w, fx)
	if fx.Explaining() && m.waitForAll {
		fx.Quorum(m.idsOf(m.effectiveISR())...)
	}
	m.sendAppended(w, fx)
}

// sendAppended acknowledges an append. From now on the record must not be lost.
func (m member) sendAppended(w pendingAppend, fx *engine.Effects) {
	fx.Fact(factAcked, strconv.Itoa(w.offset), m.log[w.offset].String())
	m.replyToClient(w.id, appended{w.id, w.offset}, fx)
}

// replyToClient sends b to the client that made request id.
func (m member) replyToClient(id string, b engine.Body, fx *engine.Effects) {
	client, _, _ := strings.Cut(id, ".")
	fx.Send(engine.NodeID(client), b)
}

// onWhereEnds tells a follower where an epoch ends in the leader's log (Kafka's
// OffsetsForLeaderEpoch).
func (m member) onWhereEnds(from engine.NodeID, b whereEnds, fx *engine.Effects) member {
	if !m.acceptsMessage(from, b.Kind(), b.epoch, m.isLeader(), fx) {
		return m
	}
	end, found := m.log.endOfEpoch(b.asked)
	fx.Why("where-ends", string(from), strconv.Itoa(b.asked), strconv.Itoa(found), strconv.Itoa(end))
	fx.Send(from, epochEnd{b.epoch, found, end})
	return m
}
