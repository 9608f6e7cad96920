package primarybackup

import (
	"cmp"
	"fmt"
	"slices"

	"synod/engine"
	"synod/engine/declare/progress"
	"synod/internal/prose"
)

// outlook is an observer's view of one state, from which it works out what each side of a fault can still do.
type outlook struct {
	settings *settings
	w        *engine.World

	// The decisions of the authority.
	conf       config
	eligible   set
	lastLeader engine.NodeID
}

// reportProgress implements [declare.Display.Progress].
func (s *settings) reportProgress(w *engine.World) progress.Report {
	a := w.Node(s.authority).(authority)
	o := outlook{s, w, a.conf, a.eligible, a.lastLeader}
	leader := o.conf.leader

	var text string
	var writers set // the members that can take appends, now or after an election
	if leader != "" && w.Up(leader) && (!w.Up(s.authority) || w.Connected(s.authority, leader)) {
		text, writers = o.describeLeader()
	} else {
		text, writers = o.describeSuccession()
	}

	for _, id := range o.settings.members {
		if o.isUnsupervised(id) {
			text += " " + o.describeUnsupervised(id)
			if o.canCommitAlone(id) {
				writers |= o.settings.setOf(id)
			}
		}
	}

	isBlocked := writers == 0
	capacity := progress.RankCapacity(isBlocked, text)
	report := progress.Report{Capacity: capacity, CapacityFirst: true, LacksQuorum: isBlocked, IsBlocked: isBlocked}
	report.IsImpaired = o.settings.hasLostClient(w)
	if !w.Up(s.authority) {
		report.Blockage = "the authority is down"
	}
	report.Stranded, report.StrandedNodes = o.describeStranded(writers)
	return report
}

func (o outlook) name(id engine.NodeID) string { return o.w.System().Protocol().NodeName(id) }

func (o outlook) names(members set, conjunction string) string {
	return prose.ListWith(prose.FormatEach(o.settings.idsOf(members), o.name), conjunction)
}

// reachedBy returns the members that a node can exchange messages with.
func (o outlook) reachedBy(id engine.NodeID) (reached set) {
	for _, other := range o.settings.members {
		if o.w.Connected(id, other) {
			reached |= o.settings.setOf(other)
		}
	}
	return reached
}

// findUninformed returns the running members that have restarted, and cannot learn their role. They ignore all records.
func (o outlook) findUninformed() (uninformed set) {
	for _, id := range o.settings.idsOf(o.settings.allMembers() &^ o.reachedBy(o.settings.authority)) {
		if o.w.Up(id) && o.w.Node(id).(member).conf.epoch == 0 && !o.hasNewsInFlight(id) {
			uninformed |= o.settings.setOf(id)
		}
	}
	return uninformed
}

func (o outlook) hasNewsInFlight(id engine.NodeID) bool {
	return slices.ContainsFunc(o.w.Flight(), func(e engine.Envelope) bool { return e.From == o.settings.authority && e.To == id })
}

// describeLeader says what a leader that keeps its post can do, and returns it if it can commit, now or soon.
func (o outlook) describeLeader() (text string, writers set) {
	leader, hasAuthority := o.conf.leader, o.w.Up(o.settings.authority)
	name := o.name(leader)
	missing := o.conf.inSync &^ o.reachedBy(leader)
	available := o.reachedBy(leader) & (o.conf.inSync | o.reachedBy(o.settings.authority))
	if o.settings.chain && o.settings.isSteady {
		missing = o.settings.findChainBreaks(o.w, o.conf)
		available &^= o.settings.findUnlinkable(o.w, o.conf)
	}
	uninformed := o.findUninformed() &^ o.settings.setOf(leader)
	missing |= o.conf.inSync & uninformed
	available &^= uninformed
	waits := name + " waits for " + o.names(missing, "and")
	lostJoiners := o.w.Node(leader).(member).findJoiners() &^ o.reachedBy(leader)
	hasLostLease := o.w.Node(leader).(member).hasLostLease(o.w.Clock(engine.HostID(leader)))

	switch {
	case o.settings.chain && missing == 0 && o.settings.findChainBreaks(o.w, o.conf) != 0: // only a steady leader times such a member out
		return name + " waits for " + o.names(o.settings.findChainBreaks(o.w, o.conf), "and") + ", because a link of the chain is cut.", 0
	case missing != 0 && !hasAuthority && !o.settings.continuesAlone():
		return waits + ", and only the authority can change the in-sync set.", 0
	case !hasAuthority && !o.w.Node(leader).(member).isLeader() && !o.hasNewsInFlight(leader):
		return name + " does not know that it leads, and only the authority can tell it.", 0
	case !hasAuthority && hasLostLease:
		return name + "'s lease has expired. Only the authority can renew it.", 0
	case available.Size() < o.settings.minInSync:
		return fmt.Sprintf("Appends need %d members in sync, and %s is left with %d.", o.settings.minInSync, name, available.Size()), 0
	case o.settings.inPlace && missing&o.reachedBy(o.settings.authority) != 0:
		kept := o.names(missing&o.reachedBy(o.settings.authority), "and")
		return "Appends fail: " + name + " waits for " + kept + ", which the authority still reaches and keeps in sync.", 0
	case hasAuthority && o.needsReelection(leader):
		if obstacle, successors := o.describeSuccession(); successors == 0 {
			return obstacle, 0
		}
		text = name + " has restarted, so the authority will choose the leader again."
	case hasLostLease:
		text = name + "'s lease has expired, so appends fail until the authority grants another."
	case missing == 0 && lostJoiners != 0 && o.settings.maximalInSync:
		text = name + " waits for " + o.names(lostJoiners, "and") + ", which it has asked to add."
	case missing == 0 && o.conf.inSync.Size() < o.settings.minInSync:
		text = name + " can commit again once " + o.names(available&^o.conf.inSync, "or") + " has caught up."
	case missing == 0 && !hasAuthority && o.settings.lease > 0:
		text = name + " can commit until its lease expires. Only the authority can renew it."
	case missing == 0 && !hasAuthority:
		text = name + " can still commit. Without the authority, no member that fails can be replaced."
	case missing == 0:
		text = name + " reaches every member in sync, so it can commit." + o.describeReturning(available&^o.conf.inSync)
	case o.settings.lease > 0 && o.settings.epochPerChange && o.settings.inPlace:
		text = "Appends fail until " + name + "'s lease expires. The next lease leaves out " + o.names(missing, "and") + "."
	default:
		text = waits + " until a timeout shrinks the in-sync set to " +
			o.names(o.conf.inSync&^missing, "and") + ". Then it can commit again."
	}
	return text, o.settings.setOf(leader)
}

// needsReelection reports whether a member has restarted, and will lose its post when the authority hears of that.
func (o outlook) needsReelection(id engine.NodeID) bool {
	m := o.w.Node(id).(member)
	known := o.w.Node(o.settings.authority).(authority).incarnations[o.settings.indexOf(id)]
	return m.conf.epoch == 0 && m.incarnation > known && !o.settings.trustsRestarted(m.epoch)
}

// describeReturning returns a sentence, after a space, about the reachable members that may join the ISR, or "".
func (o outlook) describeReturning(outside set) string {
	if outside == 0 || o.conf.inSync.Size() >= o.settings.copies || o.settings.replacement == "never" || !o.settings.staleStaysOut {
		return ""
	}
	if o.settings.deleteStale {
		return " " + o.names(outside, "or") + " can make a new copy."
	}
	return " " + o.names(outside, "and") + " can catch up and rejoin."
}

// describeSuccession says who can replace a leader that the authority does not reach, and returns those members.
func (o outlook) describeSuccession() (text string, writers set) {
	leader, reached := o.conf.leader, o.reachedBy(o.settings.authority)
	trusted := o.findTrusted()
	successors := o.conf.inSync & trusted & reached
	if o.settings.eligibleLeaders && successors == 0 {
		successors = o.eligible & trusted & reached
	}
	if o.settings.eligibleLeaders && o.conf.inSync|o.eligible == 0 {
		successors = o.settings.setOf(o.lastLeader) & reached
	}

	when := ""
	if leader != "" && o.settings.lease > 0 && o.settings.waitForExpiry {
		when = " once " + o.name(leader) + "'s lease has expired"
	}

	switch {
	case !o.w.Up(o.settings.authority):
		return "Only the authority can choose a new leader, and it is down.", 0
	case successors != 0 && reached.Size() < o.settings.minInSync:
		return fmt.Sprintf("Appends need %d members in sync, and the authority reaches %d.", o.settings.minInSync, reached.Size()), 0
	case successors != 0:
		return "The authority can choose " + o.names(successors, "or") + " as the leader" + when + ".", successors
	case reached != 0 && !o.settings.cleanElection:
		return "The authority can choose only " + o.names(reached, "or") +
			" as the leader, and acknowledged records may then be lost.", reached
	case !o.settings.cleanElection:
		return "The authority reaches no member that could lead.", 0
	case o.conf.inSync|o.eligible == 0:
		return "The authority waits for the last leader, " + o.name(o.lastLeader) + ".", 0
	}
	return "The authority cannot reach " + o.names(trusted, "or") + ", and no other member may lead.", 0
}

// findTrusted returns the members that may lead once the authority has evicted those that have restarted. If all have
// restarted, one of them stays.
func (o outlook) findTrusted() set {
	candidates := o.conf.inSync | o.eligible
	trusted := candidates
	for _, id := range o.settings.idsOf(candidates) {
		if o.settings.eligibleLeaders && o.w.Connected(o.settings.authority, id) && o.needsReelection(id) {
			trusted &^= o.settings.setOf(id)
		}
	}
	return cmp.Or(trusted, candidates)
}

// continuesAlone reports whether a leader drops unreachable members without waiting for the authority.
func (s *settings) continuesAlone() bool {
	return s.partitionMode == "ignore" || s.partitionMode == "autoheal" || !s.askAuthority
}

// canCommitAlone reports whether a member that acts as leader can commit without the authority.
func (o outlook) canCommitAlone(id engine.NodeID) bool {
	m := o.w.Node(id).(member)
	if m.conf.inSync.Size() < o.settings.minInSync || m.hasLostLease(o.w.Clock(engine.HostID(id))) {
		return false
	}

	uninformed := o.findUninformed()
	for _, other := range o.settings.idsOf(m.conf.inSync) {
		isFenced := o.settings.refuseOldEpoch && o.w.Node(other).(member).epoch > m.conf.epoch
		if (isFenced || !o.w.Connected(id, other) || uninformed&o.settings.setOf(other) != 0) && o.settings.waitForAll && !o.settings.continuesAlone() {
			return false
		}
	}
	return true
}

// isUnsupervised reports whether a member acts as leader, although the authority has replaced it or is cut off from it.
func (o outlook) isUnsupervised(id engine.NodeID) bool {
	if !o.w.Up(id) || !o.w.Node(id).(member).isLeader() || o.w.Connected(id, o.settings.authority) {
		return false
	}
	return o.w.Up(o.settings.authority) || id != o.conf.leader
}

// describeUnsupervised returns a sentence on what such a leader can do.
func (o outlook) describeUnsupervised(id engine.NodeID) string {
	switch {
	case !o.canCommitAlone(id):
		return o.name(id) + " still acts as the leader, but cannot commit."
	case o.settings.lease > 0 && o.settings.obeyLease:
		return o.name(id) + " can commit until its lease expires."
	}
	return o.name(id) + " can still commit on its side."
}

// describeStranded returns a sentence about the clients that reach none of the writers, or "", and those clients.
func (o outlook) describeStranded(writers set) (sentence string, clients []string) {
	var stranded []string
	for _, id := range o.settings.clients {
		if writers != 0 && o.w.Up(id) && o.reachedBy(id)&writers == 0 {
			stranded = append(stranded, o.name(id))
			clients = append(clients, string(id))
		}
	}
	if stranded == nil {
		return "", nil
	}
	return prose.List(stranded) + prose.Plural(len(stranded), " is", " are") + " cut off from any possible leader.", clients
}
