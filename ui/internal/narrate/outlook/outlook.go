// Package outlook says what a step means, above all a fault or a repair. It compares what the protocol
// declares before and after the step; see package progress.
//
// Suppose that P1 needs two promises from three acceptors, and has sent its three Prepares.
//
//   - The user drops the Prepare to A1. [Of] returns the protocol's report for the states before and after.
//     Both list P1's attempt (a progress.Wait): three replies could arrive before, and two now. [Describe] picks
//     the most affected attempt, and says that P1 can still get its quorum.
//   - The user drops the Prepare to A2 too. Only one reply can come, so this attempt cannot finish. The
//     cluster is not blocked, since a retry can reach every acceptor.
//   - The user crashes A1 and A2. Now no attempt can get a quorum, and the [Consequence] has Blocks set.
//
// Nothing is searched: the protocol counts the replies, and this package chooses what to say about them.
//
// Each sentence gets a rank, which decides whether a short caption has room for it; see package ranked.
package outlook

import (
	"cmp"
	"slices"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/declare/progress"
	"synod/engine/timeline"
	"synod/internal/prose/ranked"
	"synod/internal/prose/styled"
	"synod/ui/internal/narrate/delay"
)

// Of returns the protocol's report on a state. It is zero if the protocol declares no waits.
func Of(w *engine.World) progress.Report {
	if display := declare.Of(w.System()); display.Progress != nil {
		return display.Progress(w)
	}
	return progress.Report{}
}

// hasProgressReports reports whether w's protocol can report which requests are able to finish.
func hasProgressReports(w *engine.World) bool { return declare.Of(w.System()).Progress != nil }

// Consequence is what a step means. Its texts have the names of the picture.
type Consequence struct {
	Sentences  ranked.Text    // may be empty
	Text       string         // all of Sentences
	Risk       string         // the sentences of Text about data that is lost or in danger
	IsGrave    bool           // Risk matters more than a violation in the same step
	Blocks     bool           // the cluster is blocked from now on
	IsHarmless bool           // the step drops a message that no quorum and no client depends on
	Wait       *progress.Wait // the attempt that Text is about, after the step; may be nil

	waiter  string      // the name of Wait.Node
	decided ranked.Text // what stays decided, unless that is the news
}

// NewsFirst returns Sentences with the prospects of Wait before the reminder of what stays decided.
func (c Consequence) NewsFirst() ranked.Text {
	news := c.Sentences.Without(c.decided)
	return ranked.Join(news, c.Sentences.Without(news))
}

// DescribeAt returns the consequence of the step that led to p, which is not the start of a run.
func DescribeAt(p *timeline.Point) Consequence {
	surprise, reason := FindSurpriseAt(p)
	if isReportedAsViolation(p, surprise) { // that says the same, but lacks the cause
		surprise.Headline = ""
	}
	return describe(p.Parent.State(), p.State(), p.Choice, delay.Set(p.Timing.Delayed), surprise.Headline, reason)
}

// Describe explains what the step c, which leads from before to after, means for the cluster. The result is zero
// unless c is a fault or a repair, or has an outcome that the protocol calls surprising, or a value at stake. delayed has the messages
// that the user is holding back.
func Describe(before, after *engine.World, c engine.Choice, delayed delay.Set) Consequence {
	surprise := FindSurprise(before, after)
	return describe(before, after, c, delayed, surprise.Headline, ranked.New(ranked.Reason, surprise.Reason))
}

// describe is Describe with the headline and the reason of the step's surprise, which may be empty.
func describe(before, after *engine.World, c engine.Choice, delayed delay.Set, surprise string, reason ranked.Text) Consequence {
	consequence := describeStep(before, after, c, delayed)
	consequence.Sentences = ranked.Join(remarkOnCuts(before, after, c), consequence.Sentences)

	// The advice has a high rank, so that a short caption keeps it rather than the effects of the mistake.
	consequence.Sentences = consequence.Sentences.Add(ranked.Risk, adviseOnUnlistedClients(after.System(), c))

	// Translate the text into the terminology that the user has chosen. A protocol that has no progress reports
	// describes a blocked cluster itself, and has translated that text already.
	isTranslated := consequence.Blocks && !hasProgressReports(after)
	if !isTranslated {
		consequence.Sentences = consequence.Sentences.Map(func(text string) string { return relabel(after, text) })
	}

	// A surprise goes first. It explains what has become of the data, so the risk would repeat it.
	if surprise != "" {
		consequence.Risk = ""
	}
	data := ranked.Join(ranked.New(ranked.Risk, surprise, consequence.Risk), reason)
	consequence.Sentences = ranked.Join(data, consequence.Sentences).Add(ranked.Reason, DescribeStake(before, after, c))
	consequence.Text = consequence.Sentences.String()
	return consequence
}

// remarkOnCuts explains why a cut or a partition has more or less effect than the user would expect from that step
// alone. It returns nil if there is nothing to explain.
func remarkOnCuts(before, after *engine.World, c engine.Choice) (remark ranked.Text) {
	isCut := c.Verb == engine.PartitionHosts || c.Verb == engine.CutLink
	if isCut && cutsOnlyDownHosts(before, after) {
		remark = ranked.New(ranked.Reason, "It cuts off only what is down, so it changes nothing yet.")
	}
	if c.Verb == engine.PartitionHosts && hasOtherCuts(after, c) {
		remark = ranked.Join(ranked.New(ranked.Reason, "Earlier cuts remain."), remark)
	}
	return remark
}

// FindSurprise asks the protocol whether the step between two states has an outcome that users may not expect, such
// as a read that goes back in time. The result is zero for most steps.
func FindSurprise(before, after *engine.World) progress.Surprise {
	if display := declare.Of(after.System()); display.FindSurprise != nil {
		surprise := display.FindSurprise(before, after)
		surprise.Headline = relabel(after, surprise.Headline)
		surprise.Plural = relabel(after, surprise.Plural)
		surprise.Reason = relabel(after, surprise.Reason)
		return surprise
	}
	return progress.Surprise{}
}

// DescribeStake returns the protocol's sentences on the value that the step c decides against, saves or leaves
// unharmed. It returns "" for most steps.
func DescribeStake(before, after *engine.World, c engine.Choice) string {
	if c.Verb != engine.DeliverMsg {
		return ""
	}
	if display := declare.Of(after.System()); display.DescribeStake != nil {
		text := display.DescribeStake(before, after)
		return relabel(after, after.Reword(text, FindHostReplacements(after.System(), text)))
	}
	return ""
}

// DescribeSilence returns the protocol's sentence on what the sender of m does in w, after the receiver has refused m.
// It returns "" if the protocol has none.
func DescribeSilence(w *engine.World, m *engine.Message, hasReplied bool) string {
	if receiver := declare.RoleOf(w.System(), m.To); receiver.DescribeSilence != nil {
		return relabel(w, receiver.DescribeSilence(w, m, hasReplied))
	}
	return ""
}

// SuggestRemedy returns a short sentence if only a new request can tell some nodes what is decided, and else "".
func SuggestRemedy(w *engine.World) string { return relabel(w, Of(w).Uninformed.Remedy) }

// describeStep explains how a fault or a repair affects the cluster's progress. It returns zero for any other step.
func describeStep(before, after *engine.World, c engine.Choice, delayed delay.Set) Consequence {
	ch, ok := classifyChange(before, after, c)
	if !ok {
		return Consequence{}
	}

	// Ask the protocol which requests can finish in each state. The text comes from comparing its reports.
	ch.oldReport = Of(before)
	ch.report = Of(after)
	ch.clearUnrelatedHindrances()
	ch.report.Capacity = AddCure(after, ch.report)
	if delayed != "" {
		ch.reportWithoutDelayed = Of(delayed.RemoveFrom(after))
	}
	consequence := ch.describe(c.Verb)

	if consequence.Wait != nil && !consequence.Blocks {
		consequence.decided = Relabel(after, ch.describeDecided())
	}

	// Tally needs the name of the waiting node, and must not count replies that the user is holding back.
	if consequence.Wait != nil {
		consequence.Wait = ch.withoutDelayedReplies(consequence.Wait)
		consequence.waiter = ch.name(consequence.Wait.Node)
	}
	return consequence
}

// classifyChange returns the fault or the repair that the step c makes. ok is false if there is nothing to explain:
// c is an ordinary step, or affects a message that could not have arrived or whose protocol has no progress reports.
func classifyChange(before, after *engine.World, c engine.Choice) (ch change, ok bool) {
	switch c.Verb {
	case engine.DropMsg, engine.DupMsg:
		message := findDeliverable(before, c)
		canExplain := message != nil && hasProgressReports(after)
		return change{before: before, after: after, message: message}, canExplain
	case engine.CrashHost, engine.CutLink, engine.PartitionHosts:
		return change{before: before, after: after, isOutage: true}, true
	case engine.RestartHost, engine.HealLink:
		return change{before: before, after: after}, true
	}
	return change{}, false
}

// describe chooses the explanation that suits the kind of fault or repair.
func (ch *change) describe(verb engine.Verb) Consequence {
	blockage := ch.describeNewBlockage()
	switch {
	case !verb.OfMessage():
		return ch.describeOutageOrRepair(blockage)
	case blockage != nil:
		return ch.describeBlocking(blockage)
	case verb == engine.DropMsg:
		return ch.describeDrop()
	}
	return ch.describeDuplicate()
}

// clearUnrelatedHindrances keeps a caption from blaming the wrong fault. A hindrance is the Cause of an
// attempt that is stuck, such as ": A is down". If the attempt was stuck before A crashed, that clause would mislead.
// So a new hindrance is kept only if this outage hits an attempt that could finish until now.
func (ch *change) clearUnrelatedHindrances() {
	for i := range ch.report.Waits {
		attempt := &ch.report.Waits[i]
		old := findSameAttempt(ch.oldReport, attempt)
		if old == nil || attempt.CanFinish {
			continue
		}

		isNew := attempt.Cause != old.Cause
		isOutageToBlame := ch.isOutage && old.CanFinish
		if isNew && !isOutageToBlame {
			attempt.Cause = ""
		}
	}
}

// describeBlocking describes a fault that blocks the whole cluster. blockage is the text that announces this. If a
// node was waiting for the message that the fault hits, the description starts with that node's prospects.
func (ch *change) describeBlocking(blockage ranked.Text) Consequence {
	waitBefore, wait := ch.findMostAffectedAttempt()
	wasMessageAwaited := ch.message != nil && wait != nil

	// A node that faces an obstacle, such as an unreachable quorum, would be stuck even with the message.
	isMessageToBlame := wasMessageAwaited && !hasObstacle(wait)
	if isMessageToBlame {
		return Consequence{Sentences: ranked.Join(ch.describeProspects(waitBefore, wait), blockage), Blocks: true, Wait: wait}
	}

	// No single message explains the blockage, so describe the cluster: what stays decided, and who stops leading.
	decidedText := ch.describeDecided()
	return Consequence{
		Sentences: ranked.Join(decidedText, blockage).Add(ranked.Forecast, DescribeLostLeader(ch.before, ch.after)),
		Blocks:    true,
	}
}

// IsDecision reports whether facts of a kind decide a value, as "chosen" does in Paxos. Protocols mark these kinds
// with a star.
func IsDecision(kind *engine.FactKind) bool { return kind != nil && kind.Glyph == styled.Star }

// IsErrorReply reports whether a message tells a client that its request has failed.
func IsErrorReply(sys *engine.System, m *engine.Message) (isError bool) {
	defer func() { _ = recover() }() // a Chip that panics declares nothing
	body, ok := m.Body.(engine.ChipBody)
	return ok && sys.Role(m.To).Client && body.Chip().Denied
}

// change is a fault or a repair, with the reports before and after it.
type change struct {
	before, after *engine.World
	message       *engine.Message // the one that is dropped or duplicated
	isOutage      bool            // it is a crash, a cut or a partition

	oldReport            progress.Report // on the state before
	report               progress.Report // on the state after
	reportWithoutDelayed progress.Report // on the state after, without the delayed messages; zero if there are none
}

// describeNewBlockage explains why no request can finish any more. It returns nil if the cluster is not blocked, or
// was blocked before this change.
func (ch *change) describeNewBlockage() ranked.Text {
	quorumText := ch.report.Capacity // such as "Only A3 is up, and a quorum is 2."
	if ch.report.IsBlocked && !ch.oldReport.IsBlocked {
		return ch.describeBlocked("blocked.")
	}

	// Some protocols do not report on their quorums, and only list their preconditions for progress.
	if quorumText == nil && ch.isOutage {
		return ranked.New(ranked.Quorum, ch.describeNewlyUnmetNeed())
	}
	return nil
}

// describeBlocked returns a sentence such as "The cluster is still blocked.", with the reason. While a decision is still
// on its way, it speaks only of new requests.
func (ch *change) describeBlocked(predicate string) ranked.Text {
	subject := "The cluster is "
	if ch.report.Decidable != "" {
		subject = "New requests are "
	}
	return ranked.Join(ch.aboutCluster(subject+predicate), ch.report.Capacity, ch.describeDecidable())
}

// aboutCluster returns a sentence that covers all requests, or nil if the report covers only some keys.
func (ch *change) aboutCluster(sentence string) ranked.Text {
	if ch.report.IsPerKey {
		return nil
	}
	return ranked.New(ranked.Quorum, sentence)
}

// describeNewlyUnmetNeed returns a sentence about a precondition for progress, such as a reachable quorum, that the
// change has broken. It returns "" if there is none.
func (ch *change) describeNewlyUnmetNeed() string {
	for _, need := range ch.after.System().Needs() {
		missingBefore := need.Missing(ch.before)
		missingAfter := need.Missing(ch.after)

		// Each line describes one problem. Unless there are more lines now, a changed line only rewords an old problem.
		if len(missingAfter) <= len(missingBefore) {
			continue
		}
		for _, line := range missingAfter {
			if !slices.Contains(missingBefore, line) {
				return "For now, " + ch.nameAll(line) + "."
			}
		}
	}

	// A quorum may be lost while no node is waiting for one. Only the cluster's status shows that.
	return ch.describeNewlyBlockingStatus()
}

// describeNewlyBlockingStatus returns a sentence about the first item in the cluster's status that blocks progress.
// It returns "" if there is none, or if there was one before the change.
func (ch *change) describeNewlyBlockingStatus() string {
	status := ch.after.Status()
	if i := slices.IndexFunc(status, isObstacle); i >= 0 && !slices.ContainsFunc(ch.before.Status(), isObstacle) {
		return "Blocked now: " + ch.nameAll(status[i].Text) + "."
	}
	return ""
}

// DescribeLostLeader returns a sentence such as "S1 is no longer the leader." if a node stops leading between two
// states, and else "". A protocol opts in to such generated sentences by providing progress reports.
func DescribeLostLeader(before, after *engine.World) string {
	if !hasProgressReports(after) {
		return ""
	}

	for _, node := range after.System().Nodes() {
		if ClaimsLeadership(before, node.ID) && !ClaimsLeadership(after, node.ID) {
			leader := cmp.Or(Vocabulary(after.System()).Leader, "leader")
			inUserTerms := relabel(after, " is no longer the "+leader+".") // the user's terminology may rename it
			return Name(after.System(), node.ID) + inUserTerms
		}
	}
	return ""
}

// ClaimsLeadership reports whether a node is up, and believes that it is the leader.
func ClaimsLeadership(w *engine.World, id engine.NodeID) bool {
	leads := w.System().Role(id).Leads
	return leads != nil && w.Up(id) && leads(w.Node(id))
}

// describeDecided returns the protocol's sentence about what no fault can take back, such as "fig stays chosen.", or nil.
func (ch *change) describeDecided() ranked.Text { return ranked.New(ranked.Reason, ch.report.Decided) }

// describeDecidable returns the protocol's sentence about what the messages in flight can still decide, or nil.
func (ch *change) describeDecidable() ranked.Text {
	return ranked.New(ranked.Reason, ch.report.Decidable)
}
