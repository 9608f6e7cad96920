package outlook

import (
	"slices"

	"synod/engine"
	"synod/internal/progress"
	"synod/internal/prose"
)

// This file describes a crash, a restart or a change of the links.

// describeOutageOrRepair says what a crash, a restart or a change of the links means for the requests and
// for the data. obstacle is what blocks the cluster since the change, if anything does.
func (ch *change) describeOutageOrRepair(obstacle string) (c Consequence) {
	if obstacle != "" {
		c = ch.describeBlocking(obstacle)
	} else {
		c = ch.describeConnectivity()
		c.Text = ch.addLostLeader(c.Text)
	}

	var fate progress.Fate
	if source, ok := findSource(ch.after).(progress.FateSource[*engine.World]); ok {
		fate = source.DescribeFate(ch.before, ch.after)
	}
	c.Risk = relabel(ch.after, fate.Risk)

	// The most important sentence goes first. After the repair of a working cluster, it is who has to catch up.
	repairsWorkingCluster := !ch.isOutage && !ch.was.LacksQuorum
	if repairsWorkingCluster {
		c.Text = join(fate.State, c.Text)
	} else {
		c.Text = join(c.Text, fate.State)
	}

	// After a new cut, it is who is now cut off, unless the leader cannot commit, which matters more.
	hasStranded := len(ch.after.Cuts()) > len(ch.before.Cuts()) && ch.now.Stranded != ch.was.Stranded
	if hasStranded && !ch.now.IsLeaderStuck {
		c.Text = join(ch.now.Stranded, c.Text)
	} else {
		c.Text = join(c.Text, ch.now.Stranded)
	}
	return c
}

// describeConnectivity describes a crash, a restart or a change of the links. It combines the capacity, which
// describes whether a new request can get a quorum, with the prospects of the attempt that is most affected.
func (ch *change) describeConnectivity() Consequence {
	if ch.now.IsBlocked {
		return Consequence{Text: join("The cluster is still blocked.", ch.now.Capacity, ch.suggestRestart(), ch.now.Decided)}
	}

	capacity := ch.now.Capacity
	if ch.now.LacksQuorum {
		capacity = "New requests get no quorum. " + capacity
	}

	oldWait, wait := ch.findLeading()
	isUnblocked := ch.was.IsBlocked && !ch.isOutage
	switch {
	case isUnblocked && (!isActive(wait) || ch.now.CapacityFirst):
		return Consequence{Text: join("The cluster is no longer blocked.", capacity, ch.now.Decided)}
	case ch.now.CapacityFirst:
		return ch.describeCapacityFirst(capacity, oldWait, wait)
	case wait != nil:
		return ch.describeAffectedAttempt(capacity, oldWait, wait)
	case capacity == "":
		return Consequence{}
	}
	return ch.addCapacity(capacity, ch.describeUnchangedWaits())
}

// isActive reports whether a wait, which may be nil, is that of a node that does more than listen, and that
// no obstacle stops.
func isActive(wait *progress.Wait) bool { return wait != nil && !wait.IsPassive && wait.Obstacle == "" }

// describeCapacityFirst describes a change after which capacity, the text on who can get a quorum, matters
// more than any one attempt. oldWait and wait are the affected attempt before and after the change, or nil.
func (ch *change) describeCapacityFirst(capacity string, oldWait, wait *progress.Wait) Consequence {
	isContender := isActive(wait) && (oldWait.CanWin() || wait.CanWin())
	if isContender {
		return Consequence{Text: join(ch.now.Decided, capacity, ch.describeWait(oldWait, wait)), Wait: wait}
	}

	// The capacity already names who is stuck, so the rest is about who can win and which request fails.
	doomed := ch.describeDoomedRequest()
	anyLoser := &progress.Wait{IsRival: true}
	text := join(ch.now.Decided, ch.describeLostCandidate(), capacity, ch.mentionWinner(anyLoser), doomed.Text, ch.now.Decidable)
	return Consequence{Text: text, Wait: doomed.Wait}
}

// describeAffectedAttempt describes a change that has turned oldWait into wait. It adds capacity, the text
// on who can get a quorum, unless all is well.
func (ch *change) describeAffectedAttempt(capacity string, oldWait, wait *progress.Wait) Consequence {
	if ch.now.LacksQuorum && wait.Obstacle != "" { // the obstacle would only repeat the capacity
		doomed := ch.describeDoomedRequest()
		return Consequence{Text: join(ch.now.Decided, capacity, doomed.Text, ch.now.Decidable), Wait: doomed.Wait}
	}

	prospects := ch.describeWait(oldWait, wait)
	switch {
	case ch.now.LacksQuorum:
		return Consequence{Text: join(ch.now.Decided, capacity, prospects), Wait: wait}
	case !wait.CanWin(): // one lost attempt must not look like a blocked cluster
		return Consequence{Text: join(ch.now.Decided, prospects, capacity), Wait: wait}
	}
	return Consequence{Text: join(ch.now.Decided, prospects), Wait: wait}
}

// addCapacity adds the text on who can get a quorum to a consequence. It goes first if it matters more than
// the consequence's wait: when there is no quorum, or a client merely waits for its result.
func (ch *change) addCapacity(capacity string, c Consequence) Consequence {
	awaitsSingleAnswer := c.Wait != nil && c.Wait.Reply == progress.Noun{}
	waitsWithoutQuorum := c.Wait != nil && ch.now.LacksQuorum
	if awaitsSingleAnswer || waitsWithoutQuorum {
		c.Text = join(capacity, c.Text)
	} else {
		c.Text = join(c.Text, capacity)
	}
	return c
}

// describeDoomedRequest describes a client's request that the change keeps from succeeding, if there is one.
func (ch *change) describeDoomedRequest() Consequence {
	for _, now := range ch.now.Waits {
		was := findWait(ch.was, &now)
		isClient := ch.after.System().Role(engine.NodeID(now.Node)).Client
		if isClient && was != nil && was.CanFinish && !now.CanFinish {
			return Consequence{Text: ch.describeWait(was, &now), Wait: &now}
		}
	}
	return Consequence{}
}

// describeUnchangedWaits describes the requests in progress after a change that costs or gains no reply.
func (ch *change) describeUnchangedWaits() Consequence {
	// A crash ends the attempt of the crashed node itself.
	for _, wait := range ch.was.Waits {
		if !wait.IsPassive && !ch.after.Up(engine.NodeID(wait.Node)) {
			wait.CanFinish = false
			return Consequence{Text: join(ch.now.Decided, ch.now.Decidable, ch.describeEnd(&wait), ch.mentionWinner(&wait), ch.describeStalemate())}
		}
	}

	// A restarted node may still get its replies.
	for _, wait := range ch.now.Waits {
		isBackInTime := wait.CanFinish && !ch.before.Up(engine.NodeID(wait.Node))
		if isBackInTime {
			whileDown := &progress.Wait{CanFinish: false}
			return Consequence{Text: ch.describeWait(whileDown, &wait), Wait: &wait}
		}
	}

	if !ch.isOutage || ch.now.Decided != "" {
		return Consequence{Text: ch.now.Decided}
	}
	return ch.describeSurvivingAttempt()
}

// describeSurvivingAttempt describes an attempt that an outage has not affected: the first that can win,
// or else the first.
func (ch *change) describeSurvivingAttempt() Consequence {
	active := slices.DeleteFunc(slices.Clone(ch.now.Waits), func(wait progress.Wait) bool { return !isActive(&wait) })
	if len(active) == 0 {
		return Consequence{}
	}

	winner := slices.IndexFunc(active, func(wait progress.Wait) bool { return wait.CanWin() })
	wait := &active[max(0, winner)]
	text := join(ch.describeLostListener(), ch.describeUnaffected(wait))

	// It needs explaining if the reply of a node that has just crashed still counts.
	for _, sender := range wait.Coming {
		if id := engine.NodeID(sender); ch.before.Up(id) && !ch.after.Up(id) {
			return Consequence{Text: join(text, ch.name(sender)+" sent its "+wait.Reply.One+" before the crash."), Wait: wait}
		}
	}
	return Consequence{Text: text, Wait: wait}
}

func (ch *change) describeEnd(wait *progress.Wait) string {
	return ch.name(wait.Node) + "'s attempt to " + wait.Goal + " is over."
}

// describeLostCandidate says that a crash has ended one of the rival attempts, or returns "".
func (ch *change) describeLostCandidate() string {
	for _, wait := range ch.was.Waits {
		if wait.IsRival && wait.CanWin() && !ch.after.Up(engine.NodeID(wait.Node)) {
			return ch.describeEnd(&wait)
		}
	}
	return ""
}

// describeLostListener says that a crash has hit a host on which a node only listens, or returns "".
func (ch *change) describeLostListener() string {
	for _, wait := range ch.was.Waits {
		id := engine.NodeID(wait.Node)
		hasOwnHost := ch.after.System().HostOf(id) == engine.HostID(id)
		if wait.IsPassive && hasOwnHost && !ch.after.Up(id) {
			return "No quorum depends on " + ch.name(wait.Node) + ", which only listens."
		}
	}
	return ""
}

// addLostLeader adds the loss of a leader to a text. It comes first, unless a successor is at work already.
func (ch *change) addLostLeader(text string) string {
	lost := DescribeLostLeader(ch.before, ch.after)
	hasLeader := slices.ContainsFunc(ch.after.System().Nodes(), func(n engine.NodeSpec) bool { return Leads(ch.after, n.ID) })
	if hasLeader && !ch.now.IsLeaderStuck && !ch.now.LacksQuorum {
		return join(text, lost)
	}
	return join(lost, text)
}

// suggestRestart names the hosts whose restart would unblock a partitioned cluster without a heal, or
// returns "". Without cut links, the protocol's capacity has named them.
func (ch *change) suggestRestart() string {
	if len(ch.after.Cuts()) == 0 {
		return ""
	}

	var hosts []string
	for _, host := range ch.after.System().Hosts() {
		restarted, _, err := ch.after.Take(engine.Choice{Verb: engine.RestartHost, From: engine.NodeID(host)})
		if err == nil && !Of(restarted).LacksQuorum {
			hosts = append(hosts, ch.name(string(host)))
		}
	}
	if hosts == nil {
		return ""
	}
	return "Restarting " + prose.ListWith(hosts, "or") + " would be enough."
}

// cutsOnlyDownHosts reports whether a step has cut links, none of which joins two running hosts or carries a
// message that could have arrived.
func cutsOnlyDownHosts(before, after *engine.World) bool {
	cuts := slices.DeleteFunc(slices.Clone(after.Cuts()), func(link [2]engine.HostID) bool { return before.Cut(link[0], link[1]) })
	isInUse := func(link [2]engine.HostID) bool { return after.HostUp(link[0]) && after.HostUp(link[1]) }
	isStopped := func(e engine.Envelope) bool { return before.Blocked(e.Message) == "" && after.Blocked(e.Message) != "" }
	return len(cuts) > 0 && !slices.ContainsFunc(cuts, isInUse) && !slices.ContainsFunc(after.Flight(), isStopped)
}

// hasOtherCuts reports whether w has cut links besides those of a partition.
func hasOtherCuts(w *engine.World, partition engine.Choice) bool {
	healed, _, err := w.Take(engine.Choice{Verb: engine.HealLink})
	if err != nil {
		return false
	}
	alone, _, err := healed.Take(partition)
	return err == nil && len(alone.Cuts()) < len(w.Cuts())
}
