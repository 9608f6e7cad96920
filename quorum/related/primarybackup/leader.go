package primarybackup

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
)

// becomeLeader starts leading an epoch with the local log. The followers' log end offsets are not known yet. before
// is the member's previous configuration.
func (m member) becomeLeader(before config, fx *engine.Effects) member {
	// The head of a chain resends its unacknowledged records in the new epoch, so it can still answer their clients.
	var carriedOver []pendingAppend
	if m.chain && before.leader == m.id {
		carriedOver = m.pending
	}
	m = m.stepDown(fx) // clears the timers and the state of the previous role

	m.leaderState = m.settings.newLeaderState(len(m.log))
	m.pending = carriedOver
	m.logEnds[m.indexOf(m.id)] = len(m.log)
	m.aligned = true // its log matches the leader's by definition
	fx.Why("lead", m.conf.number(), m.log.String(), m.formatInOrder(m.id, m.conf.inSync), strconv.Itoa(m.conf.epoch))
	fx.Fact(factLeads, strconv.Itoa(m.conf.epoch), m.log.String())

	if m.lease > 0 {
		fx.Arm(heartbeatTimer) // heartbeats renew the lease
	}
	m.armLagTimers(fx)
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
	if m.conf.sameNumber(before) { // only the lease has changed
		fx.Why("lease-longer", strconv.FormatInt(m.conf.leaseExpiry, 10))
		return m
	}
	m.explainNewInSync(before.inSync, fx)

	// The authority has either granted the leader's own proposal or made it obsolete, so stop resending it.
	m.proposedISR = 0
	fx.Disarm(alterTimer)

	m.armLagTimers(fx)
	m.resumeReplication(fx)
	return m.advanceHighWatermark(fx)
}

// onPosition handles a fetch or an ack, in which a follower reports how far its log reaches. The leader processes
// the report, and a member in the middle of a chain passes it on.
func (m member) onPosition(from engine.NodeID, report position, fx *engine.Effects) member {
	expectsReport := m.isLeader() || m.relaysAckFrom(from)
	if !m.acceptsMessage(from, report.Kind(), report.epoch, expectsReport, fx) {
		return m
	}
	if !m.isLeader() {
		return m.forwardAck(report, fx)
	}

	// A report from before the follower's restart, its "old life", may cover records that it has since lost.
	latestIncarnation := m.incarnations[m.indexOf(from)]
	if report.incarnation < latestIncarnation && m.refuseOldLife {
		fx.Why("position-of-old-life", string(from), strconv.Itoa(report.incarnation), strconv.Itoa(latestIncarnation))
		return m
	}

	if report.single { // GFS acknowledges single records, not a prefix of the log
		return m.onInPlaceAck(from, report, fx)
	}
	return m.onFollowerProgress(from, report, fx)
}

// onFollowerProgress handles a follower's report that it has all records before report.end. That may let the follower
// join the in-sync replica set (ISR), and the leader commit more records.
func (m member) onFollowerProgress(follower engine.NodeID, report position, fx *engine.Effects) member {
	if report.end > len(m.log) { // the follower must truncate its log
		fx.Why("out-of-range", string(follower), strconv.Itoa(report.end), strconv.Itoa(len(m.log)))
		fx.Send(follower, tooFar{epoch: m.conf.epoch, end: len(m.log)})
		return m
	}

	// If the leader noted this report, its request to add the follower would vouch for the new incarnation.
	if m.hasJoinerLostRecords(follower, report) && m.corrections.Has("joiner-restarted") {
		fx.Why("joiner-restarted", string(follower))
		return m.withdrawJoin(follower, fx)
	}

	i := m.indexOf(follower)
	m = m.trackPosition(i, report)
	m.explainPosition(follower, report, fx)
	m = m.maybeExpandISR(follower, fx)
	if !m.inPlace { // there, only a new replica reports a prefix, and no record waits for it
		m = m.advanceHighWatermark(fx)
	}

	// Every fetch gets a reply. An ack gets one only to push the missing records to a member outside the ISR.
	isFetch := !report.ack
	needsCatchUp := m.push && !m.isInSync(follower) && m.logEnds[i] < len(m.log)
	if isFetch || needsCatchUp {
		m.sendRecords(follower, report.end, fx)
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
	case m.needsWholeCopy() && !m.hasAllCommitted(id):
		fx.Why("copy-unfinished", string(id), strconv.Itoa(len(m.log)))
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
	if m.inPlace {
		m = m.markWritten(id, func(w pendingAppend) bool { return w.offset < m.logEnds[m.indexOf(id)] })
	}
	if m.isSteady {
		fx.Arm(lagPrefix + string(id)) // commits wait for it from now on, even if the authority refuses
	}
	return m.sendAlter(m.conf.inSync|one, fx)
}

// hasAllCommitted reports whether a member has every committed record. A new leader's high
// watermark may lag, but its log at the start of the epoch contains them all.
func (m member) hasAllCommitted(id engine.NodeID) bool {
	if m.needsWholeCopy() {
		return m.logEnds[m.indexOf(id)] >= len(m.log)
	}
	return m.logEnds[m.indexOf(id)] >= max(m.committed, m.epochStart)
}

// needsWholeCopy reports whether a member joins only with the leader's whole log. With in-place writes, any record may
// be acknowledged. In a chain, the tail may have committed any.
func (s *settings) needsWholeCopy() bool {
	return s.inPlace || (s.chain && (s.isSteady || s.corrections.Has("wait-for-joiner")))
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

// onLagTimer handles a follower that has kept the leader waiting for too long. Usually the leader has it removed
// from the in-sync replica set (ISR).
func (m member) onLagTimer(follower engine.NodeID, fx *engine.Effects) member {
	if m.isJoining(follower) {
		fx.Why("withdraw-join", string(follower))
		return m.withdrawJoin(follower, fx)
	}

	// With in-place writes (GFS), the follower stays in the ISR, and the waiting clients get an error.
	if m.inPlace {
		return m.reportFailure(follower, fx)
	}

	// In RabbitMQ's partition modes, the leader may instead pause, or drop the follower on its own.
	m, isHandledAsPartition := m.handlePartition(follower, fx)
	if isHandledAsPartition {
		return m
	}
	return m.shrinkISR(follower, fx)
}

// findJoiners returns the members that the leader has asked to add to the ISR, without an answer so far.
func (m member) findJoiners() set { return m.proposedISR &^ m.conf.inSync }

func (m member) isJoining(id engine.NodeID) bool { return m.findJoiners()&m.setOf(id) != 0 }

// hasJoinerLostRecords reports whether a joiner has restarted with less than it had. Acks of in-place writes do not
// move its offset, so there any restart counts.
func (m member) hasJoinerLostRecords(id engine.NodeID, report position) bool {
	i := m.indexOf(id)
	hasRestarted := report.incarnation > m.incarnations[i] && m.refuseOldLife
	return m.isJoining(id) && hasRestarted && (report.end < m.logEnds[i] || m.inPlace)
}

// withdrawJoin asks for an ISR without the joiner. The earlier request may still be granted, so the leader keeps
// counting the joiner until a new configuration voids that request.
func (m member) withdrawJoin(joiner engine.NodeID, fx *engine.Effects) member {
	fx.Arm(lagPrefix + string(joiner))
	fx.Send(m.authority, alter{m.settings, m.conf, m.proposedISR &^ m.setOf(joiner), m.incarnations})
	return m
}

// shrinkISR asks the authority to remove a follower from the in-sync replica set (ISR).
func (m member) shrinkISR(follower engine.NodeID, fx *engine.Effects) member {
	// This proposal replaces any that is still unanswered, so it has to include the earlier change.
	proposal := cmp.Or(m.proposedISR, m.conf.inSync)
	proposal &^= m.setOf(follower)

	if m.askAuthority {
		m.explainLag(follower, proposal, fx)
		return m.sendAlter(proposal, fx)
	}

	// With that rule switched off, the leader sends the proposal but acts on it at once. This is unsafe: it commits
	// without a follower that the authority may still elect.
	fx.Why("put-out", string(follower), m.formatSet(proposal))
	m = m.sendAlter(proposal, fx)
	m.conf.inSync &^= m.setOf(follower)
	return m.advanceHighWatermark(fx)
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
	if m.mustNotCommit() {
		fx.Why("stop-below-min", m.formatSet(m.conf.inSync), strconv.Itoa(m.minInSync))
		return m
	}
	if !m.maximalInSync && m.findJoiners() != 0 {
		fx.Why("maximal-in-sync", m.formatSet(m.findJoiners()))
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

// mustNotCommit reports whether too few members are in sync for a record to be committed (KIP-966).
func (m member) mustNotCommit() bool { return m.stopBelowMin && m.conf.inSync.Size() < m.minInSync }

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
		fx.Formed(engine.Quorum{Nodes: m.idsOf(m.effectiveISR()), IsAll: true})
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
