package primarybackup

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/quorum/sets"
)

// authority chooses the leader and the in-sync replica set (ISR), like Kafka's controller. It
// persists each decision before announcing it.
type authority struct {
	*settings
	conf         config        // durable, except for the lease
	eligible     set           // durable: members that may lead although they are not in the ISR
	lastLeader   engine.NodeID // durable: the most recent leader
	incarnations []int         // durable: the last known incarnation of each member
	lost         set           // volatile: members presumed failed
}

// The authority's timers. lost-NAME is the failure detector for one member, and may fire wrongly.
const (
	lostPrefix  = "lost-"
	expireTimer = "expire"
)

func newAuthority(s *settings) authority {
	return authority{settings: s, conf: s.initialConfig(), lastLeader: s.members[0], incarnations: make([]int, len(s.members))}
}

// initialConfig returns the configuration that every node starts with.
func (s *settings) initialConfig() config {
	return config{epoch: 1, leader: s.members[0], inSync: sets.First(s.copies), leaseExpiry: s.lease}
}

func (a authority) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Fire:
		if in.Timer == expireTimer {
			return a.onLeaseExpired(in.Now, fx)
		}
		return a.onMemberLost(engine.NodeID(strings.TrimPrefix(in.Timer, lostPrefix)), in.Now, fx)
	case engine.Crash:
		return a.crash(fx)
	case engine.Restart:
		return a.restart(in.Now, fx)
	}
	switch m := in.Body.(type) {
	case alter:
		return a.onAlter(in.From, m, fx)
	case heartbeat:
		return a.onHeartbeat(in.From, m, in.Now, fx)
	case locate:
		return a.onLocate(in.From, m, in.Now, fx)
	case recruit:
		return a.onRecruit(in.From, m, fx)
	}
	return a
}

// onAlter handles a leader's request to change the in-sync replica set (ISR). A refused request is answered with
// the current configuration.
func (a authority) onAlter(from engine.NodeID, req alter, fx *engine.Effects) authority {
	if !a.acceptsAlter(from, req, fx) {
		a.replyWithConfig(from, fx)
		return a
	}

	if req.inSync == a.conf.inSync {
		fx.Why("alter-withdrawn", a.formatInOrder(from, req.inSync), string(from))
	} else if fx.Explaining() {
		change := a.describeChange(a.conf.inSync, req.inSync)
		consequence := a.describeCommitRule(from, req.inSync)
		fx.Why("alter", a.formatInOrder(from, req.inSync), a.formatInOrder(from, a.conf.inSync),
			a.conf.number(), string(from), change, consequence)
	}

	added := req.inSync &^ a.conf.inSync
	for _, id := range a.idsOf(added) {
		a.recordJoin(id, a.conf.epoch, fx)
	}

	// A system that deletes stale copies (HDFS) recruits a replacement for a dropped member. Presuming that member
	// dead until its next heartbeat keeps it from being chosen as its own replacement.
	if a.deleteStale {
		dropped := a.conf.inSync &^ req.inSync
		a.lost |= dropped
	}
	return a.setInSync(req.inSync, fx)
}

// acceptsAlter reports whether a request to change the in-sync replica set may be applied. If not, it narrates why.
func (a authority) acceptsAlter(from engine.NodeID, req alter, fx *engine.Effects) bool {
	isOutdated := from != a.conf.leader || !req.config.sameNumber(a.conf)
	if isOutdated {
		fx.Why("alter-late", req.number(), string(from), a.conf.number(), a.conf.describe(a.settings))
		return false
	}

	if presumedDead := req.inSync & a.lost; presumedDead != 0 {
		fx.Why("alter-lost", a.formatSet(req.inSync), a.formatSet(presumedDead))
		return false
	}

	// A member that caught up before a restart, in an "old life", may have lost those records since.
	if restarted := a.findRestartedJoiners(req); restarted != 0 && a.refuseOldLife {
		fx.Why("alter-old-life", a.formatSet(req.inSync), a.formatSet(restarted))
		return false
	}
	return true
}

// findRestartedJoiners returns the members that req would add to the in-sync set, but that have restarted since the
// leader last heard from them. Each restart or deletion of its copy increments a member's incarnation.
func (a authority) findRestartedJoiners(req alter) (restarted set) {
	joiners := req.inSync &^ a.conf.inSync
	for _, i := range joiners.Members() {
		if req.incarnations[i] < a.incarnations[i] {
			restarted |= sets.Of(i)
		}
	}
	return restarted
}

// onLocate tells a client the current configuration. If the lease has expired, it first grants a
// new one, which starts an epoch.
func (a authority) onLocate(from engine.NodeID, m locate, now int64, fx *engine.Effects) authority {
	if a.leaseExpired(now) {
		fx.Why("grant-when-asked", string(from), string(a.conf.leader), strconv.FormatInt(a.conf.leaseExpiry, 10))
		a = a.electLeader(now, fx)
	}
	fx.Why("locate", string(from), a.conf.number(), a.conf.describe(a.settings),
		leaderName(a.conf.leader), a.formatInOrder(a.conf.leader, a.conf.inSync))
	fx.Send(from, located{a.settings, m.id, a.conf})
	return a
}

// leaseExpired reports whether the leader's lease is over by the authority's clock.
func (a authority) leaseExpired(now int64) bool {
	return a.lease > 0 && a.conf.leader != "" && now >= a.conf.leaseExpiry
}

// setInSync changes the ISR and announces the new configuration.
func (a authority) setInSync(inSync set, fx *engine.Effects) authority {
	a.eligible = a.eligibleAfter(inSync, fx)
	a.conf.inSync = inSync
	if a.changeStartsEpoch() && a.newEpoch {
		a.conf.epoch, a.conf.version = a.conf.epoch+1, 0
		switch {
		case a.epochPerChange:
		case a.chain:
			fx.Why("new-chain", strconv.Itoa(a.conf.epoch))
		default:
			fx.Why("new-copies", strconv.Itoa(a.conf.epoch))
		}
	} else {
		a.conf.version++
	}
	return a.announceConfig(fx)
}

// changeStartsEpoch reports whether every change of the ISR starts an epoch. A chain needs that whatever the setting:
// an ack speaks for all later members, so one from another chain must be fenced. So do in-place writes: a removed
// member copies the log again, and a write that was under way would leave a gap in it.
func (s *settings) changeStartsEpoch() bool {
	return s.epochPerChange || (s.chain && s.corrections.Has("new-chain")) || (s.inPlace && s.corrections.Has("new-copies"))
}

// announceConfig sends the configuration to all members or, if stale copies are deleted, only to
// the ISR.
func (a authority) announceConfig(fx *engine.Effects) authority {
	fx.Fact(factInSync, a.conf.number(), a.formatSet(a.conf.inSync))
	recipients := a.allMembers()
	if a.deleteStale {
		recipients = a.conf.inSync
	}
	for _, id := range a.idsOf(recipients) {
		a.sendConfig(id, fx)
	}
	return a
}

func (a authority) sendConfig(to engine.NodeID, fx *engine.Effects) {
	fx.Send(to, assign{a.settings, a.conf, a.incarnations[a.indexOf(to)]})
}

// replyWithConfig sends the configuration in reply to a member. If stale copies are deleted,
// members outside the ISR get no reply.
func (a authority) replyWithConfig(to engine.NodeID, fx *engine.Effects) {
	if !a.deleteStale || a.conf.inSync&a.setOf(to) != 0 {
		a.sendConfig(to, fx)
	}
}

// recordJoin records that a member with a copy of the given epoch enters the ISR.
func (a authority) recordJoin(id engine.NodeID, epoch int, fx *engine.Effects) {
	fx.Fact(factJoined, strconv.Itoa(a.conf.epoch), string(id)+" "+strconv.Itoa(epoch))
}

// onHeartbeat marks a member as alive and replies with the configuration.
func (a authority) onHeartbeat(from engine.NodeID, m heartbeat, now int64, fx *engine.Effects) authority {
	a = a.markAlive(from, fx)
	before := a.conf
	switch {
	case m.incarnation > a.incarnations[a.indexOf(from)]:
		a = a.onMemberRestarted(from, m, now, fx)
	case a.conf.leader == "":
		fx.Why("found-leaderless", string(from))
		a = a.replaceLeader(now, fx)
	case a.conf.inSync&a.setOf(from) == 0 && !a.staleStaysOut:
		return a.admitStale(from, m, fx)
	case a.conf.inSync&a.setOf(from) == 0 && a.deleteStale:
		return a.onOutOfSyncHeartbeat(from, m, now, fx)
	case a.conf.inSync&a.setOf(from) == 0 && from == a.conf.leader && a.corrections.Has("replace-removed-leader"): // it has restarted within its lease
		fx.Why("replace-removed-leader", string(from))
		a = a.replaceLeader(now, fx)
	case a.conf.inSync&a.setOf(from) == 0:
		fx.Why("stale-stays-out", string(from), strconv.Itoa(m.epoch), a.formatSet(a.conf.inSync))
	case from == a.conf.leader && a.lease > 0 && !a.letsLeaseExpire():
		return a.renewLease(m, now, fx)
	case from == a.conf.leader && a.lease > 0:
		a = a.withholdRenewal(now, fx)
	default:
		fx.Why("heartbeat", string(from), strconv.Itoa(m.epoch))
	}
	if a.conf.sameNumber(before) {
		a.replyWithConfig(from, fx)
	}
	return a
}

// onMemberRestarted handles the first heartbeat of a new incarnation. A restarted leader needs a
// new epoch, because it may have forgotten what it did in the old one.
func (a authority) onMemberRestarted(from engine.NodeID, m heartbeat, now int64, fx *engine.Effects) authority {
	a.incarnations = slices.Clone(a.incarnations)
	a.incarnations[a.indexOf(from)] = m.incarnation
	electable := (a.conf.inSync|a.eligible)&a.setOf(from) != 0
	switch {
	case from == a.conf.leader && a.trustsRestarted(m.epoch): // a new epoch voids the requests that it has forgotten
		fx.Why("leader-back", string(from), a.conf.number())
		return a.setInSync(a.conf.inSync, fx)
	case a.conf.leader != "" && a.conf.inSync&a.setOf(from) != 0 && a.trustsRestarted(m.epoch):
		fx.Why("heartbeat", string(from), strconv.Itoa(m.epoch))
	case electable && a.eligibleLeaders:
		fx.Why("distrust", string(from), a.formatSet((a.conf.inSync|a.eligible)&^a.setOf(from)))
		return a.evictRestarted(from, now, fx)
	case a.reportsLostCopy(from, m):
		fx.Why("copy-vanished", string(from))
		return a.evictRestarted(from, now, fx)
	case a.conf.leader == "":
		fx.Why("found-leaderless", string(from))
		return a.replaceLeader(now, fx)
	case from == a.conf.leader:
		fx.Why("leader-back", string(from), a.conf.number())
		return a.replaceLeader(now, fx)
	case electable:
		fx.Why("eligible-leaders", string(from))
	case !a.staleStaysOut:
		return a.admitStale(from, m, fx)
	case a.deleteStale:
		return a.onOutOfSyncHeartbeat(from, m, now, fx)
	default:
		fx.Why("stale-back", string(from), a.formatSet(a.conf.inSync))
	}
	return a
}

// trustsRestarted reports whether a member that restarts with a copy of the given epoch keeps its place in the chain.
// That is safe if it has flushed each record before passing it on, and it may be the only member that is up.
func (s *settings) trustsRestarted(epoch int) bool {
	return s.isFile && s.chain && s.flushBeforeAck && epoch > 0
}

// admitStale adds a member to the ISR whatever it has missed. It runs when the rule stale-stays-out
// is off.
func (a authority) admitStale(from engine.NodeID, m heartbeat, fx *engine.Effects) authority {
	fx.Why("stale-let-in", string(from), strconv.Itoa(m.epoch), strconv.Itoa(a.conf.epoch))
	a.recordJoin(from, m.epoch, fx)
	return a.setInSync(a.conf.inSync|a.setOf(from), fx)
}

func (a authority) markAlive(id engine.NodeID, fx *engine.Effects) authority {
	a.lost &^= a.setOf(id)
	fx.Arm(lostPrefix + string(id))
	if a.conf.leader == id {
		fx.Disarm(expireTimer)
	}
	return a
}

func (a authority) crash(fx *engine.Effects) authority {
	if !a.persistAuthority {
		fx.Why("persist-authority", a.conf.number())
		return newAuthority(a.settings)
	}
	fx.Why("authority-down", a.conf.number())
	a.lost, a.conf.leaseExpiry = 0, 0
	return a
}

// restart assumes that the leader's lease has just been granted, because its expiry is not
// persisted.
func (a authority) restart(now int64, fx *engine.Effects) authority {
	if a.lease > 0 {
		a.conf.leaseExpiry = now + a.lease
	}
	fx.Why("authority-back", a.conf.number())
	for _, id := range a.members {
		fx.Arm(lostPrefix + string(id))
	}
	return a
}

func (a authority) AppendTo(b []byte) []byte {
	b = engine.AppendInt(a.conf.appendTo(b), int64(a.eligible))
	for _, n := range a.incarnations {
		b = engine.AppendInt(b, int64(n))
	}
	return engine.AppendInt(engine.AppendString(b, string(a.lastLeader)), int64(a.lost))
}

func (a authority) Fields() []engine.Field {
	fields := []engine.Field{
		{ID: "config", Text: a.conf.number(), Durable: a.persistAuthority},
		{ID: "leader", Text: leaderName(a.conf.leader), Durable: a.persistAuthority},
		{ID: "in-sync", Text: a.formatSet(a.conf.inSync), Durable: a.persistAuthority},
	}
	if a.eligibleLeaders && a.minInSync > 1 {
		fields = append(fields, engine.Field{ID: "eligible", Text: a.formatSet(a.eligible), Durable: a.persistAuthority})
	}
	if a.lease > 0 {
		fields = append(fields, engine.Field{ID: "lease", Text: "until " + strconv.FormatInt(a.conf.leaseExpiry, 10)})
	}
	return append(fields, engine.Field{ID: "lost", Text: a.formatSet(a.lost)})
}
