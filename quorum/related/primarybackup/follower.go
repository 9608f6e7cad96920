package primarybackup

import (
	"strconv"

	"synod/engine"
)

// becomeFollower ends the member's previous role and starts following the configured leader. A follower accepts
// records only once its log is aligned, which means that it counts as a prefix of the leader's log.
func (m member) becomeFollower(fx *engine.Effects) member {
	m = m.stepDown(fx)

	// A RabbitMQ mirror that has fallen out of sync rejoins with an empty log.
	if m.wipeStale && !m.isInSync(m.id) && len(m.log) > 0 {
		fx.Why("begin-empty", string(m.conf.leader), m.log.String())
		m = m.wipeLog(fx)
	}

	// A chain (HDFS) and in-place writes (GFS) compare no logs: they recognize a stale copy by its epoch. They send records
	// only to the members in sync, so any other has to fetch them.
	servesOnlyInSync := m.chain || m.inPlace
	if servesOnlyInSync && (m.isInSync(m.id) || !m.corrections.Has("fetch-to-rejoin")) {
		fx.Why("follow-as-is", string(m.conf.leader), m.conf.number(), m.log.String(), strconv.Itoa(m.conf.epoch))
		m.aligned = true
		return m
	}

	if servesOnlyInSync {
		fx.Why("fetch-to-rejoin", string(m.conf.leader))
	}
	fx.Arm(fetchTimer)
	return m.alignLog(fx)
}

// alignLog starts to truncate a new follower's log to a prefix of the leader's, since it may end in records that the
// leader lacks. m.aligned records whether that is done.
func (m member) alignLog(fx *engine.Effects) member {
	lastEpoch := m.log.lastEpoch()
	isEmpty := lastEpoch == 0

	switch {
	case !m.truncateByEpoch:
		// Kafka before KIP-101 truncated to the local high watermark. That may lag, so committed records can be lost.
		fx.Why("truncate-to-committed", string(m.conf.leader), strconv.Itoa(m.committed), entries(m.log[m.committed:]).String())
		m = m.truncate(m.committed, fx)
		m.aligned = true
		return m.sendPosition(fx)

	case isEmpty || lastEpoch == m.conf.epoch:
		// There is nothing to truncate: records of the current epoch came from this leader.
		fx.Why("follow", string(m.conf.leader), m.conf.number(), m.log.String())
		m.aligned = true
		return m.sendPosition(fx)
	}

	// Ask where lastEpoch ends in the leader's log. onEpochEnd truncates there.
	fx.Why("truncate-by-epoch", string(m.conf.leader), strconv.Itoa(lastEpoch), m.conf.number())
	m.aligned = false
	return m.sendWhereEnds(fx)
}

func (m member) truncate(to int, fx *engine.Effects) member {
	if to >= len(m.log) {
		return m
	}
	fx.Fact(factTruncated, strconv.Itoa(to), entries(m.log[to:]).String())
	m = m.storeLog(m.log[:to], fx)
	m.committed = min(m.committed, to)
	return m
}

// sendWhereEnds asks the leader where the last epoch of the local log ends.
func (m member) sendWhereEnds(fx *engine.Effects) member {
	fx.Send(m.conf.leader, whereEnds{m.conf.epoch, m.log.lastEpoch()})
	return m
}

// onEpochEnd truncates the log where the epoch ends in the leader's log. If the logs then end in
// different epochs, it asks again (KIP-279).
func (m member) onEpochEnd(from engine.NodeID, b epochEnd, fx *engine.Effects) member {
	if !m.acceptsMessage(from, b.Kind(), b.epoch, m.isFollowerOf(from) && !m.aligned, fx) {
		return m
	}
	own, _ := m.log.endOfEpoch(b.found)
	to := min(own, b.end)
	fx.Why("cut-at-epoch-end", strconv.Itoa(b.found), strconv.Itoa(b.end), string(from), entries(m.log[to:]).String())
	m = m.truncate(to, fx)
	if last := m.log.lastEpoch(); last != 0 && last != b.found {
		return m.sendWhereEnds(fx)
	}
	m.aligned = true
	return m.sendPosition(fx)
}

// onTooFar truncates the log to the leader's log end offset.
func (m member) onTooFar(from engine.NodeID, b tooFar, fx *engine.Effects) member {
	switch {
	case !m.acceptsMessage(from, b.Kind(), b.epoch, m.isFollowerOf(from) && m.aligned, fx):
		return m
	case b.end >= len(m.log):
		fx.Why("within-range", string(from), strconv.Itoa(b.end))
		return m
	}
	fx.Why("cut-out-of-range", string(from), strconv.Itoa(b.end), entries(m.log[b.end:]).String())
	m = m.truncate(b.end, fx)
	return m.sendPosition(fx)
}

// isFollowerOf reports whether this member accepts records from the given one: its leader, its
// predecessor in a chain or, with refuse-old-epoch off, any member. A leader follows no one, even
// while paused.
func (m member) isFollowerOf(leader engine.NodeID) bool {
	return m.conf.leader != m.id && m.conf.epoch != 0 &&
		(m.conf.leader == leader || (m.isInChain() && m.predecessor() == leader) || (!m.refuseOldEpoch && m.conf.leader != ""))
}

// sendPosition reports the log end offset to the leader. With pull replication, that also fetches
// more.
func (m member) sendPosition(fx *engine.Effects) member {
	fx.Send(m.conf.leader, m.positionReport())
	return m
}

// positionReport returns the message that reports this member's log end offset. It is an ack if the leader pushes
// records, and otherwise a fetch.
func (m member) positionReport() position {
	return position{ack: m.push, epoch: m.conf.epoch, end: len(m.log), incarnation: m.incarnation}
}

// onFetchTimer polls the leader for new records. A follower that has not yet aligned its log with the leader's
// instead asks again where its last epoch ends.
func (m member) onFetchTimer(fx *engine.Effects) member {
	fx.Arm(fetchTimer)
	if !m.aligned {
		fx.Why("ask-again", string(m.conf.leader), strconv.Itoa(m.log.lastEpoch()))
		return m.sendWhereEnds(fx)
	}
	if fx.Explaining() {
		fx.Why("fetch", string(m.conf.leader), strconv.Itoa(len(m.log)), m.log.describeExtent())
	}
	return m.sendPosition(fx)
}

// onRecords handles a batch of replicated records at a follower. A follower that has not yet aligned its log with
// the leader's ignores the batch, because its log may end in records that must be truncated first.
func (m member) onRecords(sender engine.NodeID, batch records, fx *engine.Effects) member {
	expectsRecords := m.isFollowerOf(sender) && m.aligned
	if !m.acceptsMessage(sender, batch.Kind(), batch.epoch, expectsRecords, fx) {
		return m
	}

	if batch.isSingleWrite() { // GFS writes each record at a given offset, even if that leaves a gap
		return m.applyInPlace(sender, batch, fx)
	}
	return m.appendBatch(sender, batch, fx)
}

// appendBatch adds a batch of records to a follower's log, unless that would leave a gap. The follower then passes
// the batch down the chain, or reports its new log end offset to the sender.
func (m member) appendBatch(sender engine.NodeID, batch records, fx *engine.Effects) member {
	if firstOffset := batch.from; firstOffset > len(m.log) {
		fx.Why("gap", strconv.Itoa(firstOffset), strconv.Itoa(len(m.log)))
		return m
	}

	m, hasChanged := m.mergeBatch(sender, batch, fx)
	m = m.commitTo(batch.committed, fx)
	if m.isInChain() {
		return m.truncateBeyondHead(batch, fx).forwardRecords(batch, fx)
	}

	// A push is always answered. After a fetch that brought nothing, the next fetch waits for the timer.
	if batch.push || hasChanged {
		fx.Send(sender, m.positionReport())
	}
	return m
}

// mergeBatch stores a batch of records at their offsets, and reports whether the log has changed. A record that
// conflicts with the log replaces the rest of the log.
func (m member) mergeBatch(sender engine.NodeID, batch records, fx *engine.Effects) (_ member, hasChanged bool) {
	firstOffset := batch.from
	merged := m.log.mergeAt(firstOffset, batch.log)
	if m.inPlace { // a new replica may already have later records, which must stay
		merged = m.log
		for i, r := range batch.log {
			merged = merged.withRecordAt(firstOffset+i, r)
		}
	}

	// An epoch has one leader, so the offset and the epoch of the last record identify a log.
	if len(merged) == len(m.log) && merged.lastEpoch() == m.log.lastEpoch() {
		fx.Why("nothing-new", string(sender), strconv.Itoa(batch.committed))
		return m, false
	}

	if fx.Explaining() {
		rule := "take-records"
		if m.isInChain() {
			rule = "take-in-chain"
		}
		fx.Why(rule, batch.log.String(), strconv.Itoa(firstOffset), string(sender), strconv.Itoa(len(merged)), batch.log.describe())
	}

	m = m.storeLog(merged, fx)
	m.committed = min(m.committed, len(merged)) // a conflict may have shortened the log
	return m, true
}
