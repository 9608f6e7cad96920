package group

import (
	"strconv"

	"synod/engine"
)

// becomeFollower starts following the configured leader. The log may end in records that the leader lacks, so it
// is first truncated to a prefix of the leader's log. m.aligned stays false until that is done. A pipeline (HDFS)
// and in-place writes (GFS) truncate nothing: they recognize a stale copy by its epoch.
func (m member) becomeFollower(fx *engine.Effects) member {
	m = m.stepDown(fx)
	if m.wipeStale && m.conf.inSync&m.setOf(m.id) == 0 && len(m.log) > 0 {
		fx.Why("begin-empty", string(m.conf.leader), m.log.String())
		m = m.wipeLog(fx)
	}
	if m.chain || m.inPlace {
		fx.Why("follow-as-is", string(m.conf.leader), m.conf.number(), m.log.String(), strconv.Itoa(m.conf.epoch))
		m.aligned = true
		return m
	}
	fx.Arm(fetchTimer)
	switch {
	case !m.truncateByEpoch:
		// Before KIP-101: the local high watermark may lag, so this can drop committed records.
		fx.Why("truncate-to-committed", string(m.conf.leader), strconv.Itoa(m.committed), entries(m.log[m.committed:]).String())
		m = m.truncate(m.committed, fx)
		m.aligned = true
		return m.sendPosition(fx)
	case m.log.lastEpoch() == 0 || m.log.lastEpoch() == m.conf.epoch:
		// Records of the current epoch came from this leader.
		fx.Why("follow", string(m.conf.leader), m.conf.number(), m.log.String())
		m.aligned = true
		return m.sendPosition(fx)
	}
	fx.Why("truncate-by-epoch", string(m.conf.leader), strconv.Itoa(m.log.lastEpoch()), m.conf.number())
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
	return m.conf.leader != m.id && m.conf.epoch != 0 && (m.conf.leader == leader || (m.isInChain() && m.predecessor() == leader) || (!m.refuseOldEpoch && m.conf.leader != ""))
}

// sendPosition reports the log end offset to the leader. With pull replication, that also fetches
// more.
func (m member) sendPosition(fx *engine.Effects) member {
	fx.Send(m.conf.leader, position{ack: m.push, epoch: m.conf.epoch, end: len(m.log), incarnation: m.incarnation})
	return m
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

// onRecords appends records that leave no gap in the log, and reports the new log end offset.
func (m member) onRecords(from engine.NodeID, b records, fx *engine.Effects) member {
	switch {
	case !m.acceptsMessage(from, b.Kind(), b.epoch, m.isFollowerOf(from) && m.aligned, fx):
		return m
	case m.inPlace:
		return m.applyInPlace(from, b, fx)
	case b.from > len(m.log):
		fx.Why("gap", strconv.Itoa(b.from), strconv.Itoa(len(m.log)))
		return m
	}
	log := m.log.mergeAt(b.from, b.log)
	hasChanged := len(log) != len(m.log) || log.lastEpoch() != m.log.lastEpoch()
	if hasChanged {
		rule := "take-records"
		if m.isInChain() {
			rule = "take-in-chain"
		}
		if fx.Explaining() {
			fx.Why(rule, b.log.String(), strconv.Itoa(b.from), string(from), strconv.Itoa(len(log)), b.log.describe())
		}
		m = m.storeLog(log, fx)
		m.committed = min(m.committed, len(log)) // a conflict may have shortened the log
	} else {
		fx.Why("nothing-new", string(from), strconv.Itoa(b.committed))
	}
	m = m.commitTo(b.committed, fx)
	if m.isInChain() {
		return m.forwardRecords(b, fx)
	}

	// A push is always answered. After a fetch that brought nothing, the next one waits for the timer.
	if hasChanged || b.push {
		fx.Send(from, position{ack: m.push, epoch: m.conf.epoch, end: len(m.log), incarnation: m.incarnation})
	}
	return m
}
