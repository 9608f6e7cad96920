package outlook

import (
	"cmp"
	"slices"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/declare/progress"
	"synod/internal/prose/ranked"
)

// This file describes a crash, a restart or a change of the links.

// describeOutageOrRepair explains what a crash, a restart or a change of the links means for the requests and for
// the data. blockage explains why the change blocks the cluster, and is nil if it does not.
func (ch *change) describeOutageOrRepair(blockage ranked.Text) (c Consequence) {
	if blockage != nil {
		c = ch.describeBlocking(blockage)
	} else {
		c = ch.describeConnectivity()
		c.Sentences = ch.addLostLeader(c.Sentences)
	}

	c = ch.addEffectOnData(c)
	c.Sentences = ch.addStrandedNodes(c.Sentences)
	return c
}

// addEffectOnData adds to c what the protocol reports about the stored data: whether any is at risk, and what
// survives or who has to catch up.
func (ch *change) addEffectOnData(c Consequence) Consequence {
	display := declare.Of(ch.after.System())
	if display.DescribeFate == nil {
		return c
	}
	data := display.DescribeFate(ch.before, ch.after)
	c.Risk = relabel(ch.after, data.Risk)
	c.IsGrave = data.IsGrave
	if data.NeedsRoom {
		lost := ranked.New(ranked.Background, DescribeLostLeader(ch.before, ch.after))
		c.Sentences = ranked.Join(lost, c.Sentences.Without(lost))
	}

	// If the cluster worked even before a repair, the main news is who has to catch up.
	repairsWorkingCluster := !ch.isOutage && !ch.oldReport.LacksQuorum
	if repairsWorkingCluster {
		c.Sentences = ranked.Join(ranked.New(ranked.Reason, data.State), c.Sentences)
	} else {
		c.Sentences = c.Sentences.Add(ranked.Forecast, data.State)
	}
	return c
}

// DescribeRisk returns a sentence about how a later request can overturn what has been decided in w, or "".
func DescribeRisk(w *engine.World) string {
	if display := declare.Of(w.System()); display.DescribeRisk != nil {
		return relabel(w, display.DescribeRisk(w))
	}
	return ""
}

// addStrandedNodes adds to text the sentence about the nodes that are cut off from the working side. The sentence
// goes first if this step has cut them off, unless the leader cannot commit, which matters more. It also goes first
// if it is all that remains of a blockage.
func (ch *change) addStrandedNodes(text ranked.Text) ranked.Text {
	hasNewCuts := len(ch.after.Cuts()) > len(ch.before.Cuts())
	isNews := hasNewCuts && ch.report.Stranded != ch.oldReport.Stranded
	switch {
	case isNews && !ch.report.IsLeaderStuck, ch.oldReport.IsBlocked && ch.strandsAllClients():
		return ranked.Join(ranked.New(ranked.Quorum, ch.report.Stranded), text)
	case !hasNewCuts && ch.oldReport.Stranded == "" && !ch.oldReport.LacksQuorum: // a crash or a restart has stranded them
		return text.Add(ranked.Quorum, ch.report.Stranded)
	}
	return text.Add(ranked.Background, ch.report.Stranded)
}

// strandsAllClients reports whether the servers could serve a request after the step, but no client reaches them.
func (ch *change) strandsAllClients() bool {
	return !ch.report.IsBlocked && ch.report.Stranded != "" && servesNoClient(ch.after, ch.report)
}

// describeConnectivity describes the cluster after a crash, a restart or a change of the links that does not newly
// block it.
func (ch *change) describeConnectivity() Consequence {
	quorumText := ch.report.Capacity // such as "P1 is connected to a quorum, but P2 is not."
	decidedText := ch.describeDecided()
	if ch.report.IsBlocked {
		return Consequence{Sentences: ranked.Join(ch.describeBlocked("still blocked."), decidedText)}
	}

	if ch.report.LacksQuorum { // but a request in progress can still finish
		quorumText = ranked.Join(ch.aboutCluster("New requests reach no quorum."), quorumText)
	}

	unblocksCluster := ch.oldReport.IsBlocked && !ch.isOutage && !ch.report.IsPerKey &&
		!ch.report.LacksQuorum && !isBlocked(ch.after, ch.report)
	if unblocksCluster && !ch.isAttemptMainNews() && !ch.strandsAllClients() {
		return Consequence{Sentences: ranked.Join(ch.aboutCluster("The cluster is no longer blocked."), quorumText, decidedText)}
	}
	return ch.describeWorkingCluster(quorumText)
}

// isAttemptMainNews reports whether the caption should be about one node's attempt to collect replies, rather than
// about the whole cluster.
func (ch *change) isAttemptMainNews() bool {
	isQuorumMainNews := ch.report.CapacityFirst // as when only one side of a partition has a quorum
	_, attempt := ch.chooseAttempt()
	return !isQuorumMainNews && isActive(attempt)
}

// describeWorkingCluster describes a fault or a repair after which some request can finish. It combines quorumText,
// such as "P1 is connected to a quorum, but P2 is not.", with the prospects of one node's attempt to collect replies. The
// cases differ in which of the two is the main news.
func (ch *change) describeWorkingCluster(quorumText ranked.Text) Consequence {
	attemptBefore, attempt := ch.chooseAttempt() // nil if the change affects none
	isQuorumMainNews := ch.report.CapacityFirst  // the protocol sets this if, say, only one side of a partition has a quorum

	switch {
	case isQuorumMainNews:
		return ch.describeQuorumChange(quorumText, attemptBefore, attempt)
	case attempt != nil: // the attempt is the main news, and quorumText is added only if something is wrong
		return ch.describeAffectedAttempt(quorumText, attemptBefore, attempt)
	case quorumText == nil: // the protocol does not report on its quorums
		return Consequence{}
	}

	// No attempt has gained or lost a reply, but one may still deserve a mention, such as that of a crashed node.
	mention := ch.describeNotableAttempt()
	return ch.addQuorumText(quorumText, mention)
}

// isActive reports whether an attempt to collect replies exists and can drive the cluster forward. That excludes a
// passive node, such as a learner, which only listens. It also excludes a node with an obstacle, such as an
// unreachable quorum, which would defeat even a retry.
func isActive(attempt *progress.Wait) bool {
	return attempt != nil && !attempt.IsPassive && !hasObstacle(attempt)
}

// describeQuorumChange describes a change whose main news is quorumText, such as "P1 is connected to a quorum, but P2
// is not." before and after are the two states of the attempt to collect replies that the change affects. Either both
// are nil or neither is.
func (ch *change) describeQuorumChange(quorumText ranked.Text, before, after *progress.Wait) Consequence {
	// An attempt that had no chance before the change, and has none now, is no news.
	isAttemptNews := after != nil && isActive(after) && (before.CanWin() || after.CanWin())
	if !isAttemptNews {
		// With no single attempt to follow, survey them all: who can still win, and whose request fails.
		return ch.describeWinnersAndLosers(quorumText)
	}

	decidedText := ch.describeDecided()
	return Consequence{Sentences: ranked.Join(decidedText, quorumText, ch.describeProspects(before, after)), Wait: after}
}

// describeWinnersAndLosers describes a change in three parts: what has already happened, who can get a quorum now
// (quorumText), and what can still happen. "Candidate" and "rival" both mean a competing attempt, such as a ballot.
// If a request is bound to fail, the result's Wait identifies that request as the subject of the text.
func (ch *change) describeWinnersAndLosers(quorumText ranked.Text) Consequence {
	doomed := ch.describeDoomedRequest()
	decidedText := ch.describeDecided()
	decidableText := ch.describeDecidable()

	past := ranked.Join(decidedText, ch.describeLostCandidate())
	future := ranked.Join(ch.describeViableRival(), doomed.Sentences, decidableText)
	return Consequence{Sentences: ranked.Join(past, quorumText, future), Wait: doomed.Wait}
}

// describeAffectedAttempt describes an outage or a repair that changes the prospects of an attempt. old is the attempt
// before the change. quorumText explains who can get a quorum, and is left out if all is well.
func (ch *change) describeAffectedAttempt(quorumText ranked.Text, old, attempt *progress.Wait) Consequence {
	decided := ch.describeDecided()

	// If the missing quorum stops the attempt, its prospects would repeat quorumText. Name a failing request instead.
	if ch.report.LacksQuorum && hasObstacle(attempt) {
		doomed := ch.describeDoomedRequest()
		return Consequence{Sentences: ranked.Join(decided, quorumText, doomed.Sentences, ch.describeDecidable()), Wait: doomed.Wait}
	}

	prospects := ch.describeProspects(old, attempt)
	switch {
	case ch.report.LacksQuorum: // that matters more than one attempt, so it goes first
		return Consequence{Sentences: ranked.Join(decided, quorumText, prospects), Wait: attempt}
	case !attempt.CanWin(): // without quorumText, one lost attempt would look like a blocked cluster
		return Consequence{Sentences: ranked.Join(decided, prospects, quorumText), Wait: attempt}
	}
	return Consequence{Sentences: ranked.Join(decided, prospects), Wait: attempt}
}

// addQuorumText adds quorumText, which explains who can get a quorum, to the end of c's text. If c is about a
// waiting node, quorumText matters more and goes first in two cases: the node merely awaits its result, or
// there is no quorum.
func (ch *change) addQuorumText(quorumText ranked.Text, c Consequence) Consequence {
	goesFirst := c.Wait != nil && (awaitsSingleAnswer(c.Wait) || ch.report.LacksQuorum)
	if goesFirst {
		c.Sentences = ranked.Join(quorumText, c.Sentences)
	} else {
		c.Sentences = ranked.Join(c.Sentences, quorumText)
	}
	return c
}

// describeDoomedRequest describes the first client request that could finish before the change and now cannot. It
// returns zero if there is none.
func (ch *change) describeDoomedRequest() Consequence {
	for _, attempt := range ch.report.Waits {
		old := findSameAttempt(ch.oldReport, &attempt)
		isClient := ch.after.System().Role(engine.NodeID(attempt.Node)).Client
		if isClient && old != nil && old.CanFinish && !attempt.CanFinish {
			return Consequence{Sentences: ch.describeProspects(old, &attempt), Wait: &attempt}
		}
	}
	return Consequence{}
}

// describeNotableAttempt describes one node's attempt to collect replies, after a change that neither adds nor
// removes a reply. It prefers the attempt of a node that has itself just crashed or restarted. Otherwise it recalls
// the decided value or, after an outage (a crash or a cut link), names an attempt that carries on.
func (ch *change) describeNotableAttempt() Consequence {
	// Setting Wait lets the screen count the missing replies. A crashed node no longer waits for any.
	if attempt := ch.findCrashedAttempt(); attempt != nil {
		return Consequence{Sentences: ch.describeCrashedAttempt(attempt)}
	}
	if attempt := ch.findRestartedAttempt(); attempt != nil {
		return Consequence{Sentences: ch.describeRestartedAttempt(attempt), Wait: attempt}
	}

	decidedText := ch.describeDecided()
	if ch.isOutage && decidedText == nil { // the result is still open, so the user may wonder who carries on
		return ch.describeSurvivingAttempt()
	}
	return Consequence{Sentences: decidedText}
}

// findCrashedAttempt returns an attempt that was in progress before the change and whose node is now down, or nil.
// It skips passive nodes, such as learners, because no request depends on them.
func (ch *change) findCrashedAttempt() *progress.Wait {
	for _, attempt := range ch.oldReport.Waits {
		isDown := !ch.after.Up(engine.NodeID(attempt.Node))
		if isDown && !attempt.IsPassive {
			return &attempt
		}
	}
	return nil
}

// findRestartedAttempt returns an attempt that can finish now and whose node was down before the change, or nil.
func (ch *change) findRestartedAttempt() *progress.Wait {
	for _, attempt := range ch.report.Waits {
		wasDown := !ch.before.Up(engine.NodeID(attempt.Node))
		if wasDown && attempt.CanFinish {
			return &attempt
		}
	}
	return nil
}

// describeRestartedAttempt returns a text such as "L1 can now learn pear." for a node that has just restarted. It
// contrasts the attempt with the time when the node was down and could finish nothing.
func (ch *change) describeRestartedAttempt(attempt *progress.Wait) ranked.Text {
	whileDown := &progress.Wait{CanFinish: false}
	return ch.describeProspects(whileDown, attempt)
}

// describeCrashedAttempt describes an attempt that has ended because its node crashed. The text covers what is or
// can still be decided, the end of the attempt, and whether a competing attempt can win instead.
func (ch *change) describeCrashedAttempt(attempt *progress.Wait) ranked.Text {
	text := ranked.Join(ch.describeDecided(), ch.describeDecidable(), ch.describeEnd(attempt))
	if attempt.IsRival {
		text = ranked.Join(text, ch.describeViableRival())
	}
	return ranked.Join(text, ch.describeStalemate())
}

// describeSurvivingAttempt tells the user which attempt to collect replies carries on after an outage, if any does.
func (ch *change) describeSurvivingAttempt() Consequence {
	attempt := ch.findBestActiveAttempt()
	if attempt == nil {
		return Consequence{}
	}

	text := ranked.Join(ch.describeLostListener(), ch.describeCurrentProspects(attempt), ch.describeReplyFromCrashed(attempt))
	return Consequence{Sentences: text, Wait: attempt}
}

// findBestActiveAttempt returns the first active attempt that can win, or else the first active attempt, or nil.
func (ch *change) findBestActiveAttempt() *progress.Wait {
	var firstActive *progress.Wait
	for i := range ch.report.Waits {
		attempt := &ch.report.Waits[i]
		if !isActive(attempt) {
			continue
		}
		if attempt.CanWin() {
			return attempt
		}
		firstActive = cmp.Or(firstActive, attempt)
	}
	return firstActive
}

// describeReplyFromCrashed explains why an attempt still expects a reply from the node that has just crashed: "A1 sent
// its promise before the crash." It returns nil if no such reply is coming.
func (ch *change) describeReplyFromCrashed(attempt *progress.Wait) ranked.Text {
	for _, sender := range attempt.Coming {
		id := engine.NodeID(sender)
		if ch.before.Up(id) && !ch.after.Up(id) {
			return ranked.New(ranked.Forecast, ch.name(sender)+" sent its "+attempt.Reply.One+" before the crash.")
		}
	}
	return nil
}

// describeEnd returns the sentence for an attempt whose node has crashed.
func (ch *change) describeEnd(attempt *progress.Wait) ranked.Text {
	rank := ranked.Reason
	if awaitsSingleAnswer(attempt) { // the step's outcome already says that the request has ended
		rank = ranked.Background
	}
	return ranked.New(rank, ch.name(attempt.Node)+"'s attempt to "+attempt.Goal+" is over.")
}

// describeLostCandidate returns a sentence if a crash has ended a competing attempt, such as a ballot, that could
// have won. Otherwise it returns nil.
func (ch *change) describeLostCandidate() ranked.Text {
	for _, attempt := range ch.oldReport.Waits {
		if attempt.IsRival && attempt.CanWin() && !ch.after.Up(engine.NodeID(attempt.Node)) {
			return ch.describeEnd(&attempt)
		}
	}
	return nil
}

// describeLostListener reassures the user that no quorum depends on a node that has just crashed, if that node only
// listens, as a learner does. Otherwise it returns nil. The node must have a host of its own, since a quorum may
// depend on the other nodes of a shared host.
func (ch *change) describeLostListener() ranked.Text {
	for _, wait := range ch.oldReport.Waits {
		id := engine.NodeID(wait.Node)
		hasOwnHost := ch.after.System().HostOf(id) == engine.HostID(id)
		hasJustCrashed := !ch.after.Up(id) // it was up before the change, or it would not have been waiting
		if wait.IsPassive && hasOwnHost && hasJustCrashed {
			return ranked.New(ranked.Reason, "No quorum depends on "+ch.name(wait.Node)+", which only listens.")
		}
	}
	return nil
}

// addLostLeader adds the loss of a leader to a text. It comes first, unless a successor is at work already.
func (ch *change) addLostLeader(text ranked.Text) ranked.Text {
	lost := DescribeLostLeader(ch.before, ch.after)
	if hasLeader(ch.after) && !ch.report.IsLeaderStuck && !ch.report.LacksQuorum {
		return text.Add(ranked.Background, lost)
	}
	return ranked.Join(ranked.New(ranked.Quorum, lost), text)
}

// cutsOnlyDownHosts reports whether a step cuts links without any immediate effect: each new cut has a crashed host
// at one end, and stops no message in flight.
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
