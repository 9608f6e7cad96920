package primarybackup

import (
	"strconv"

	"synod/engine"
)

// onMemberLost declares a member failed, rightly or not. A failed leader is replaced. A failed
// follower is removed from the ISR, unless it is the last member in it.
func (a authority) onMemberLost(id engine.NodeID, now int64, fx *engine.Effects) authority {
	failed := a.setOf(id)
	a.lost |= failed
	switch {
	case id == a.conf.leader:
		fx.Why("lose-leader", string(id))
		return a.replaceLeader(now, fx)
	case a.lease > 0 && a.epochPerChange:
		fx.Why("lose-until-grant", string(id), a.formatSet(a.conf.inSync))
		return a
	case a.conf.inSync&failed != 0 && a.conf.inSync != failed:
		fx.Why("lose-member", string(id), a.formatSet(a.conf.inSync&^failed))
		return a.setInSync(a.conf.inSync&^failed, fx)
	}
	fx.Why("lose-other", string(id))
	return a
}

// replaceLeader elects a new leader once the old lease has expired. Until then, the old leader may
// still be serving.
func (a authority) replaceLeader(now int64, fx *engine.Effects) authority {
	if a.mustAwaitLease(now) {
		fx.Why("wait-for-expiry", string(a.conf.leader), strconv.FormatInt(a.conf.leaseExpiry, 10), strconv.FormatInt(now, 10))
		fx.ArmAt(expireTimer, a.conf.leaseExpiry)
		return a
	}
	if a.lease > 0 && !a.waitForExpiry && a.conf.leader != "" && now < a.conf.leaseExpiry {
		fx.Why("elect-before-expiry", string(a.conf.leader), strconv.FormatInt(a.conf.leaseExpiry, 10), strconv.FormatInt(now, 10))
	}
	return a.electLeader(now, fx)
}

// mustAwaitLease reports whether an election has to wait for the current lease to expire.
func (a authority) mustAwaitLease(now int64) bool {
	return a.lease > 0 && a.waitForExpiry && a.conf.leader != "" && now < a.conf.leaseExpiry
}

func (a authority) onLeaseExpired(now int64, fx *engine.Effects) authority {
	fx.Why("expired", string(a.conf.leader), strconv.FormatInt(now, 10))
	return a.electLeader(now, fx)
}

// electLeader picks a leader, starts a new epoch and announces it. If no member may lead, the epoch has no leader
// and keeps the in-sync set, so that one of its members can be elected when it returns.
func (a authority) electLeader(now int64, fx *engine.Effects) authority {
	before := a.conf
	leader, inSync, rule := a.pickLeader()
	staysLeaderless := leader == "" && before.leader == ""
	if staysLeaderless { // nothing changes, so no epoch starts
		a.explainElection(rule, leader, before, fx)
		return a
	}

	a = a.startEpoch(now, fx)
	a.conf.leader = leader
	if leader != "" {
		a.eligible = a.eligibleAfter(inSync, fx)
		a.conf.inSync = inSync
		a.lastLeader = leader
	}

	a.explainElection(rule, leader, before, fx)
	fx.Fact(factElected, strconv.Itoa(a.conf.epoch), leaderName(leader))
	return a.announceConfig(fx)
}

// startEpoch increments the epoch, so that messages of the old one can be fenced, and grants a new
// lease. With the rule new-epoch off, it only increments the version.
func (a authority) startEpoch(now int64, fx *engine.Effects) authority {
	if a.newEpoch {
		a.conf.epoch, a.conf.version = a.conf.epoch+1, 0
	} else {
		fx.Why("new-epoch", strconv.Itoa(a.conf.epoch))
		a.conf.version++
	}
	a.conf.leaseExpiry = 0
	if a.lease != 0 {
		a.conf.leaseExpiry = now + a.lease
	}
	return a
}

// pickLeader returns the next leader, its ISR and the rule that applies. Any member of the ISR has
// all acknowledged records.
func (a authority) pickLeader() (leader engine.NodeID, inSync set, rule string) {
	alive := a.allMembers() &^ a.lost
	switch {
	case a.conf.inSync&alive != 0:
		return a.firstOf(a.conf.inSync & alive), a.conf.inSync & alive, "elect"
	case a.eligibleLeaders && a.eligible&alive != 0:
		leader = a.firstOf(a.eligible & alive)
		return leader, a.setOf(leader), "elect-eligible"
	case a.eligibleLeaders && a.conf.inSync == 0 && a.eligible == 0 && a.setOf(a.lastLeader)&alive != 0:
		return a.lastLeader, a.setOf(a.lastLeader), "elect-last"
	case a.cleanElection:
		return "", a.conf.inSync, "clean-election"
	case alive == 0:
		return "", a.conf.inSync, "nobody-left"
	}
	leader = a.firstOf(alive) // unclean election: any live member will do
	return leader, a.setOf(leader), "elect-unclean"
}

func (a authority) firstOf(m set) engine.NodeID { return a.idsOf(m)[0] }

// eligibleAfter returns the eligible leader replicas once the ISR becomes inSync. Nothing commits
// while the ISR is below its minimum size, so the members that have just left lack nothing
// (KIP-966). That holds only if they keep their logs.
func (a authority) eligibleAfter(inSync set, fx *engine.Effects) set {
	removed := (a.eligible | a.conf.inSync) &^ inSync
	if inSync.Size() >= a.minInSync {
		return 0
	}

	// If the ISR is empty, its last member has restarted, and evictRestarted rules that one out.
	if (a.deleteStale || a.wipeStale) && removed != 0 && inSync != 0 && a.corrections.Has("not-eligible") {
		fx.Why("not-eligible", a.formatSet(removed))
		return 0
	}
	return removed
}

// evictRestarted removes a restarted member from the ISR and the eligible set, because it may have
// lost the end of its log.
func (a authority) evictRestarted(id engine.NodeID, now int64, fx *engine.Effects) authority {
	restarted := a.setOf(id)
	if a.conf.leader != "" && (a.conf.leader != id || a.mustAwaitLease(now)) {
		led := a.conf.leader == id
		a = a.setInSync(a.conf.inSync&^restarted, fx)
		a.eligible &^= restarted
		if led {
			return a.replaceLeader(now, fx)
		}
		return a
	}
	a.eligible, a.conf.inSync = a.eligible&^restarted, a.conf.inSync&^restarted
	return a.electLeader(now, fx)
}
