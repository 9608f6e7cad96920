package recap

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/declare/progress"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/internal/prose/ranked"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/delay"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/narrate/outlook"
)

// This file finds the reason for a finding. It quotes the protocol or a step of the run, and otherwise gives none.

// Explain returns sentences on how a finding has come about, or "".
func (s Summary) Explain(f Finding) string {
	w := s.End.State()
	switch f.Kind {
	case Violation, LesserViolation, PastViolation:
		recovery := outlook.FindRecovery(s.End, s.indexProperty(f)).Text
		return JoinSentences(narrate.Capitalize(recovery), outlook.ExplainAt(f.At, f.Subject).String(), outlook.DescribeRisk(w))
	case Unprotected:
		return outlook.DescribeRisk(w)
	case StaleRead:
		_, why := outlook.FindSurpriseAt(f.At)
		return why.String()
	case Blocked:
		return s.explainBlockage()
	case Outage:
		if why, _ := prose.CutSentence(explainNoQuorum(f.At.State())); why != "" { // the protocol's words are in the present tense
			return "At step " + narrate.FormatCount(f.At.Step) + " the reason was “" + strings.TrimSuffix(why, ".") + "”."
		}
	case Duplicate:
		if len(f.Request) > 1 {
			return JoinSentences(s.explainFailure(f), NameNode(w, f.Request[0].Client)+" sent "+f.Subject+" again")
		}
	case Redelivery:
		return s.explainRedelivery(f)
	case OtherChoice:
		return s.explainDefeat(f.Instead)
	case Waiting:
		if rankFate(f) == lostRank && f.Write.Why != "" {
			return narrate.WithDisplayNamesIn(w, f.Write.Why)
		}
		return JoinSentences(cmp.Or(describeDisruptor(f.At, s.End), s.explainFailure(f), DescribeStranded(w, f.Request[0].Client), s.describeHeld()))
	case Failed, Retried:
		if why := JoinSentences(s.explainFailure(f), narrate.WithDisplayNamesIn(w, f.Write.Why)); why != "" {
			return why
		}
		return JoinSentences(s.explainHoldUp(f))
	case Split:
		return f.Write.AfterHeal
	case Uninformed:
		return outlook.Of(w).Uninformed.Reason
	case Handover:
		isOtherStep := func(p *timeline.Point) bool { return p.Choice.From != engine.NodeID(f.Subject) || p.Step > f.At.Step }
		return explainLockWait(slices.DeleteFunc(slices.Clone(s.line[1:]), isOtherStep))
	case Stalled, OtherEnd, OtherAnswer, Duration:
		return JoinSentences(s.explainHoldUp(f))
	case Deposed:
		return s.DescribeComeback()
	case Takeover:
		return cmp.Or(describeDisruptor(f.At, s.End), s.DescribeComeback(), s.describeInheritedLog(f))
	}
	return ""
}

// explainDefeat returns the protocol's sentences on why a proposed value is not chosen, or "". If value is "", they are about
// the first proposal that has been answered with another value.
func (s Summary) explainDefeat(value string) string {
	for _, f := range s.writes {
		proposed, last := f.Write.Value, f.Request.Last()
		if proposed == value || (value == "" && last.Outcome == engine.OK && last.Value != proposed) {
			return narrate.WithDisplayNamesIn(s.End.State(), f.Write.Why)
		}
	}
	return ""
}

// explainHoldUp returns what has happened while the first attempt at a request was open that has cost it time, or "". The
// last state would not do, since it may have nothing to do with that.
func (s Summary) explainHoldUp(f Finding) string {
	op := f.Request[0]
	open := listOpenSteps(s.End, op)
	if open == nil {
		return ""
	}

	w, end := s.End.State(), open[len(open)-1]
	if why := cmp.Or(explainLockWait(open), describeDisruptor(open[0], end)); why != "" {
		return why
	}

	timeout, silence := findTimeout(open, op), ""
	if timeout >= 0 {
		before := open[timeout].Parent.State()
		silence = cmp.Or(explainSilence(open[:timeout+1], op), describeLackOfQuorum(before, op, f.Write))
	}

	// Any crash may cost time, but a failure is put down only to that of the leader.
	crash := slices.IndexFunc(open, func(p *timeline.Point) bool {
		return p.Choice.Verb == engine.CrashHost && (op.Outcome == engine.OK || p.Choice.From == FindLeader(p.Parent.State()))
	})
	whileOpen := " while " + NameRequest(w, CallOf(op)) + " was open"
	switch {
	case silence != "":
		return silence
	case crash >= 0:
		return NameNode(w, open[crash].Choice.From) + " crashed" + whileOpen
	case CountTakeovers(open[0].State(), end.State()) > 0:
		return "The " + NameOffice(w) + " changed" + whileOpen
	case timeout >= 0 && op.Outcome == engine.OK:
		return NameNode(w, op.Client) + " timed out, and tried again"
	}
	return ""
}

// DescribeStalledProposal returns a clause such as "P1 timed out twice" and its reason, if a proposal has succeeded only after its
// proposer had timed out without a quorum. That is an outage for the proposer, although the cluster had none. Otherwise both are "".
func (s Summary) DescribeStalledProposal() (clause, reason string) {
	w := s.End.State()
	for _, f := range s.Findings {
		if f.Kind != Duration || !IsProposal(w.System(), f.Request[0].Client) {
			continue
		}

		op, timeouts := f.Request[0], 0
		for _, p := range listOpenSteps(s.End, op) {
			if isTimeout(p, op) {
				timeouts++
				reason = cmp.Or(reason, describeLackOfQuorum(p.Parent.State(), op, f.Write))
			}
		}
		if reason != "" {
			return NameNode(w, op.Client) + " timed out " + narrate.FormatTimes(timeouts), JoinSentences(reason)
		}
	}
	return "", ""
}

// listOpenSteps returns the points from the call of op to its end. It returns nil if op is still open at end, or is too old.
func listOpenSteps(end *timeline.Point, op *engine.Op) []*timeline.Point {
	steps := PointsSinceCall(end, op)
	last := slices.IndexFunc(steps, func(p *timeline.Point) bool { return p.State().History().Pending(op.Client) == nil })
	if last < 0 {
		return nil
	}
	return steps[:last+1]
}

// describeHeld returns a sentence on the first delayed message, or "".
func (s Summary) describeHeld() string {
	w := s.End.State()
	if held := s.delayed.In(w); len(held) > 0 {
		return explain.NameMessage(w, held[0].Choice(engine.DeliverMsg)) + " is still delayed"
	}
	return ""
}

// DescribeCapacity returns who can get a quorum in w despite a crash or a cut, or "" if there is neither.
func DescribeCapacity(w *engine.World) string {
	if !hasOutage(w) {
		return ""
	}
	return outlook.Relabel(w, outlook.Of(w).Capacity).String()
}

// describeQuorum returns a protocol's sentences on a quorum, without their background.
func describeQuorum(w *engine.World, text ranked.Text) string {
	return outlook.Relabel(w, text.AtLeast(ranked.Reason)).String()
}

// explainBlockage returns why there is no quorum. It is about reads if only reads have been hit, since they lack another.
func (s Summary) explainBlockage() string {
	w := s.End.State()
	report := outlook.Of(w)
	hit := s.Requests.Select(func(r Request) bool { return r.Last().Outcome != engine.OK })
	isWrite := func(r Request) bool { return slices.Contains(FindRequestRow(w, r[0].Client).Writes, r[0].Name) }
	if report.ReadShortfall != nil && len(hit) > 0 && !slices.ContainsFunc(hit, isWrite) {
		return describeQuorum(w, report.ReadShortfall)
	}
	return explainNoQuorum(w)
}

// explainNoQuorum returns the protocol's sentences on why w has no quorum.
func explainNoQuorum(w *engine.World) string {
	report := outlook.Of(w)
	if report.KeysWithoutQuorum != nil { // the first sentence names them
		return describeQuorum(w, report.Capacity[1:])
	}
	return describeQuorum(w, report.Capacity)
}

// explainLockWait returns the protocol's sentence on the lock of a client that crashes during some steps, or "".
func explainLockWait(steps []*timeline.Point) string {
	for _, p := range steps {
		if p.Choice.Verb == engine.CrashHost {
			return strings.TrimSpace(outlook.FindStakes(p.Parent.State())[string(p.Choice.From)])
		}
	}
	return ""
}

// explainFailure returns why a request is held up or has got no result, or else why its first attempt has failed, or "".
func (s Summary) explainFailure(f Finding) string {
	w, op := s.End.State(), f.Request[max(0, slices.IndexFunc(f.Request, isInDoubt))]
	if op.Outcome == engine.Pending {
		return cmp.Or(FindObstacle(outlook.Of(w).Waits, op.Client), describeDelayed(w, s.delayed, op, " is still delayed"))
	}

	// Only the steps while the request was open can have doomed it.
	open := listOpenSteps(s.End, op)
	if open == nil || op.Outcome == engine.OK {
		return ""
	}

	last := open[len(open)-1]
	switch last.Choice.Verb {
	case engine.CrashHost:
		return NameNode(w, op.Client) + " crashed, which ended its request"
	case engine.DeliverMsg:
		return JoinSentences(explainErrorReply(last), describeSender(last))
	}

	// The user may have released or dropped the message since.
	delayedMessage := describeDelayed(last.State(), delay.After(last), op, " was still delayed when "+NameNode(w, op.Client)+" timed out")
	return cmp.Or(explainSilence(open, op), delayedMessage, describeLackOfQuorum(last.Parent.State(), op, f.Write), describeCutServer(open, op))
}

// describeCutServer returns a sentence if the one server that op has asked was cut off from the client or from the leader
// when op timed out. Otherwise it returns "". open are the steps from its call to its end.
func describeCutServer(open []*timeline.Point, op *engine.Op) string {
	call, w := open[0].Explain(), open[len(open)-1].State()
	if call == nil || len(call.Sent) != 1 || !w.Up(call.Sent[0].To) {
		return ""
	}

	server := call.Sent[0].To
	switch leader := FindLeader(w); {
	case w.Cut(w.System().HostOf(server), w.System().HostOf(op.Client)):
		return NameNode(w, server) + " was cut off from " + NameNode(w, op.Client) + " before it could answer"
	case leader != "" && !w.Connected(server, leader):
		return NameNode(w, server) + " was cut off from the " + NameOffice(w) + " " + NameNode(w, leader)
	}
	return ""
}

// DescribeStranded returns the sentence which says that a client is cut off from every possible leader, or "".
func DescribeStranded(w *engine.World, client engine.NodeID) string {
	if report := outlook.Of(w); slices.Contains(report.StrandedNodes, string(client)) {
		return report.Stranded
	}
	return ""
}

// FindObstacle returns why no attempt of a node can finish, according to the waits of a report, or "".
func FindObstacle(waits []progress.Wait, node engine.NodeID) string {
	for _, wait := range waits {
		if wait.Node == string(node) && wait.Obstacle != "" {
			return wait.Obstacle
		}
	}
	return ""
}

// explainErrorReply returns the narration of the step that has sent the message which the step to p delivers.
func explainErrorReply(p *timeline.Point) string {
	sentAt := p.Parent.State().SentAt(p.Choice)
	if sentAt <= 0 {
		return ""
	}
	return narrate.Tell(p.Up(p.Step - sentAt)).Did
}

// describeSender returns why the server whose refusal the step to p delivers could not act as the leader, or "".
func describeSender(p *timeline.Point) string {
	sentAt := p.Parent.State().SentAt(p.Choice)
	if sentAt <= 0 {
		return ""
	}

	w, server := p.Up(p.Step-sentAt+1).State(), p.Choice.From
	switch leader := FindLeader(w); {
	case leader == "" || leader == server || w.System().Role(server).Leads == nil:
		return ""
	case !w.Connected(server, leader):
		return NameNode(w, server) + " was cut off from the " + NameOffice(w) + " " + NameNode(w, leader)
	default:
		return "The " + NameOffice(w) + " was " + NameNode(w, leader)
	}
}

// explainSilence returns why the client of op has heard nothing during the given steps, which begin with its call:
// its request or the response was lost, or the server that had the request has crashed or was cut off.
// Otherwise it returns "".
func explainSilence(points []*timeline.Point, op *engine.Op) (reason string) {
	call := points[0].Explain()
	if call == nil || len(call.Sent) != 1 { // the client asks several nodes, and no single message is to blame
		return ""
	}

	request := call.Sent[0]
	holder := op.Client // of the request, which servers may forward
	for _, p := range points {
		c := p.Choice
		w := p.Parent.State()
		isAboutOp := c.Verb.OfMessage() && c.Key == request.Key
		isRequest := isAboutOp && c.Kind == request.Kind && c.From == holder
		isResponse := isAboutOp && c.To == op.Client

		switch {
		case isRequest && c.Verb == engine.DeliverMsg:
			holder = c.To
			reason = "" // a duplicate may have been lost
		case isResponse && c.Verb == engine.DropMsg && outlook.IsErrorReply(w.System(), p.Explain().Taken):
			failure, _ := prose.CutSentence(explainErrorReply(p)) // the request had failed already
			reason = strings.TrimSuffix(failure, ".") + ", and that answer is lost"
		case (isRequest || isResponse) && c.Verb == engine.DropMsg:
			reason = describeLoss(w, c, op)
		case w.Up(holder) && !p.State().Up(holder) && !isHandedOn(w, holder, request):
			reason = cmp.Or(reason, NameNode(w, holder)+" crashed before it could answer")
		case w.Connected(holder, op.Client) && !p.State().Connected(holder, op.Client) && !isHandedOn(w, holder, request):
			reason = cmp.Or(reason, NameNode(w, holder)+" was cut off from "+NameNode(w, op.Client)+" before it could answer")
		}
	}
	return reason
}

// describeLoss returns a sentence about the drop c of a client's request or of the response. w is the state before.
func describeLoss(w *engine.World, c engine.Choice, op *engine.Op) string {
	from, to := NameNode(w, c.From), NameNode(w, c.To)
	message := "The request to " + to
	switch op.Client {
	case c.To:
		message = from + "'s answer"
	case c.From:
	default:
		message = "The request that " + from + " forwarded to " + to
	}

	switch {
	case !w.Up(c.To):
		return message + " was lost, because " + to + " was down"
	case w.Cut(w.System().HostOf(c.From), w.System().HostOf(c.To)):
		return message + " was lost, because the link from " + from + " to " + to + " was cut"
	}
	return message + " was dropped"
}

// isHandedOn reports whether a server has sent the response to a client's request, or has forwarded the request.
func isHandedOn(w *engine.World, server engine.NodeID, request *engine.Message) bool {
	return slices.ContainsFunc(w.Flight(), func(e engine.Envelope) bool {
		return e.From == server && e.Key == request.Key && (e.To == request.From || e.Kind == request.Kind)
	})
}

// findDelayed returns a delayed message to or from the client of op that belongs to op, or holds up one that does. It may return nil.
func findDelayed(w *engine.World, delayed delay.Set, op *engine.Op) *engine.Message {
	for _, m := range delayed.In(w) {
		isAboutOp := m.Key == op.ID || !w.System().Role(op.Client).Client // a proposer's messages name only ballots
		if (m.From == op.Client || m.To == op.Client) && (isAboutOp || holdsUp(w, m, op)) {
			return m
		}
	}
	return nil
}

// holdsUp reports whether a message of op waits behind m on a FIFO link.
func holdsUp(w *engine.World, m *engine.Message, op *engine.Op) bool {
	if w.System().Config().Network != engine.Fifo {
		return false
	}

	flight := w.Flight()
	behind := flight[1+slices.IndexFunc(flight, func(e engine.Envelope) bool { return e.Message == m }):]
	return slices.ContainsFunc(behind, func(e engine.Envelope) bool { return e.From == m.From && e.To == m.To && e.Key == op.ID })
}

// describeDelayed returns the name of the result of findDelayed with a predicate, or "".
func describeDelayed(w *engine.World, delayed delay.Set, op *engine.Op, predicate string) string {
	if m := findDelayed(w, delayed, op); m != nil {
		return explain.NameMessage(w, m.Choice(engine.DeliverMsg)) + predicate
	}
	return ""
}

// describeLackOfQuorum returns the protocol's report on w if it shows that a request cannot get a quorum, and else "".
func describeLackOfQuorum(w *engine.World, op *engine.Op, write progress.Write) string {
	report := outlook.Of(w)
	reason := FindObstacle(report.Waits, op.Client)
	if reason == "" && write.Status == progress.Untraced {
		reason = report.ReadShortfall.String()
	}
	if reason == "" && (report.LacksQuorum || report.IsLeaderStuck) {
		reason = outlook.Relabel(w, report.Capacity).String()
	}
	if reason == "" {
		return ""
	}
	reason, _ = prose.CutSentence(reason) // a further sentence would seem to be about the end
	return "When " + NameNode(w, op.Client) + " timed out: " + reason
}
