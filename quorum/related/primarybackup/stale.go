package primarybackup

import (
	"strconv"

	"synod/engine"
)

// Deleting and replacing stale replicas, as in GFS and HDFS. Only in-sync members are told of a new
// epoch, so a stale copy never gets a current epoch number.

// onOutOfSyncHeartbeat handles a member outside the ISR. A copy of an old epoch is deleted, and a
// current one rejoins the ISR.
func (a authority) onOutOfSyncHeartbeat(from engine.NodeID, m heartbeat, now int64, fx *engine.Effects) authority {
	switch {
	case m.epoch >= a.conf.epoch:
		fx.Why("copy-current", string(from), strconv.Itoa(m.epoch))
		a.recordJoin(from, m.epoch, fx)
		return a.setInSync(a.conf.inSync|a.setOf(from), fx)
	case from == a.conf.leader && a.corrections.Has("keep-leader-copy"): // it has restarted within its lease, and may be elected again
		fx.Why("keep-leader-copy", string(from))
		return a.replaceLeader(now, fx)
	case m.epoch == 0:
		fx.Why("no-copy", string(from))
		a.maybeReplicateTo(from, fx)
		return a
	}

	fx.Why("delete-stale", string(from), strconv.Itoa(m.epoch), strconv.Itoa(a.conf.epoch))
	fx.Fact(factFenced, strconv.Itoa(m.epoch), string(from))
	fx.Send(from, discard{m.epoch, m.incarnation})
	return a
}

// reportsLostCopy reports whether a member in sync says that it has no copy, while another member still counts as having
// one. In GFS, a chunkserver has the final word on what is on its disks (§2.6.2).
func (a authority) reportsLostCopy(from engine.NodeID, m heartbeat) bool {
	isOneOfSeveral := a.conf.inSync&a.setOf(from) != 0 && a.conf.inSync.Size() > 1
	return a.deleteStale && m.epoch == 0 && isOneOfSeveral && a.corrections.Has("copy-vanished")
}

// maybeReplicateTo tells a member without a copy to make one, if copies are missing and it is the first spare.
func (a authority) maybeReplicateTo(id engine.NodeID, fx *engine.Effects) {
	lacksCopies := a.conf.inSync.Size() < a.copies && a.replacement != "never" && a.corrections.Has("re-replicate")
	if lacksCopies && a.conf.leader != "" && id == a.firstOf(a.spares()) {
		fx.Why("re-replicate", string(id), strconv.Itoa(a.conf.inSync.Size()), strconv.Itoa(a.copies), string(a.conf.leader))
		a.sendConfig(id, fx)
	}
}

// spares returns the members outside the ISR that the authority believes to be up.
func (a authority) spares() set { return a.allMembers() &^ a.conf.inSync &^ a.lost }

// onDiscard deletes the copy if the epoch and incarnation match. The member starts a new
// incarnation, so that it ignores earlier messages.
func (m member) onDiscard(b discard, fx *engine.Effects) member {
	if b.epoch != m.epoch || b.incarnation != m.incarnation {
		fx.Why("discard-late", strconv.Itoa(b.epoch), strconv.Itoa(m.epoch))
		return m
	}
	fx.Why("discard", m.log.String(), strconv.Itoa(m.epoch))
	m = m.stepDown(fx).withoutCopy()
	m.incarnation++
	fx.Send(m.authority, heartbeat{incarnation: m.incarnation})
	return m
}

// withoutCopy returns the member with no log and no configuration.
func (m member) withoutCopy() member {
	return member{settings: m.settings, id: m.id, accepted: m.accepted, incarnation: m.incarnation}
}

// wantsReplica reports whether the replacement policy calls for another replica.
func (m member) wantsReplica() bool {
	n := m.conf.inSync.Size()
	switch {
	case n >= m.copies:
		return false
	case m.replacement == "half-or-acked":
		return m.copies >= 3 && (n <= m.copies/2 || m.committed > 0)
	}
	return m.replacement == "always"
}

// maybeRecruit asks the authority for a replacement replica, as an HDFS pipeline does. Otherwise the authority
// chooses one when a spare member reports.
func (m member) maybeRecruit(fx *engine.Effects) {
	if m.deleteStale && !m.inPlace && m.wantsReplica() {
		fx.Why("seek", strconv.Itoa(m.conf.inSync.Size()), strconv.Itoa(m.copies))
		fx.Send(m.authority, recruit{m.conf.number()})
	}
}

// onRecruit sends the configuration to a spare member, which then starts to follow the leader.
func (a authority) onRecruit(from engine.NodeID, b recruit, fx *engine.Effects) authority {
	spare := a.spares()
	if from != a.conf.leader || b.number != a.conf.number() || spare == 0 {
		reason := "The request is for another configuration than " + a.conf.number()
		if spare == 0 {
			reason = "None is left that is up and not yet in use"
		}
		fx.Why("recruit-nobody", string(from), a.conf.number(), a.formatSet(a.lost), reason)
		return a
	}
	one := a.firstOf(spare)
	fx.Why("recruit", string(from), string(one))
	a.sendConfig(one, fx)
	return a
}

// joinAsNewReplica starts copying the leader's log. An old copy has to be deleted first.
func (m member) joinAsNewReplica(before config, fx *engine.Effects) member {
	conf := m.conf
	m = m.stepDown(fx)
	fx.Arm(heartbeatTimer)
	switch {
	case m.epoch > 0:
		fx.Why("old-copy-first", m.log.String(), strconv.Itoa(m.epoch))
		m.conf = config{}
		fx.Send(m.authority, heartbeat{epoch: m.epoch, incarnation: m.incarnation})
		return m
	case conf.leader == "":
		fx.Why("config-nobody", conf.number())
		return m
	}

	// An unfinished copy may end in records that the leader of this epoch lacks.
	if len(m.log) > 0 && before.epoch != conf.epoch && m.corrections.Has("copy-again") {
		fx.Why("copy-again", m.log.String(), strconv.Itoa(conf.epoch))
		m = m.withLog(nil)
		m.flushed, m.committed = 0, 0
	}

	m.aligned = true
	fx.Why("join", string(conf.leader), conf.number())
	fx.Arm(fetchTimer)
	return m.sendPosition(fx)
}
