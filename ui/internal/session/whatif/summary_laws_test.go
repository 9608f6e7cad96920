package whatif_test

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"synod/engine"
	"synod/engine/declare/checkplan"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/internal/feature/export/story"
	"synod/ui/internal/freeplay/sim"
	"synod/ui/internal/narrate/recap"
	"synod/ui/internal/session"
	"synod/ui/internal/session/whatif"
)

// This file judges the summaries of a trial: that of the user's run, which its closing words, and that of the run with the
// faults in its comparison. It reads the history, the facts and the nodes' fields, and plays on. It asks no protocol for a
// report or a trace, and groups the attempts at a request by itself.

// The laws of a summary.
const (
	hasEvidence = "law 5, evidence"     // the history and the states confirm each finding at its step
	isComplete  = "law 6, completeness" // every violation, second without a quorum and unsuccessful request has a finding
	isFinal     = "law 7, finality"     // a request that a comparison calls failed never succeeds in the real run, played on
	isNull      = "law 8, null"         // a summary has nothing beyond itself
	isOrdered   = "law 9, order"        // a comparison and a closing lead with the first result, and else with no circumstance
)

func TestNaiveStoreServesWritesUntilItsLastNodeIsDown(t *testing.T) {
	s := play(t, "naive-quorum", 1)
	a := &audit{session: s}
	do(t, s, "crash N2; crash N3")
	if a.servesNoWrite(s.Timeline.Cursor()) {
		t.Error("with N1 up: got no write served, want some")
	}
	do(t, s, "crash N1")
	if !a.servesNoWrite(s.Timeline.Cursor()) {
		t.Error("with all nodes down: got a write served, want none")
	}
}

// audit is the judgement of one summary.
type audit struct {
	recap.Summary
	session *session.Session
	line    []*timeline.Point
	w       *engine.World
	broken  map[string]string // the evidence for each broken law
}

// judgeSummaries returns the laws that the summaries of a session break, each with the evidence. It plays the session on.
func judgeSummaries(t *testing.T, s *session.Session, c *whatif.ComparedRuns) map[string]string {
	broken := map[string]string{}
	end, changed := s.Timeline.Cursor(), c.ChangedRun()
	own := auditSummary(s, end, s.Inputs.InstructionsAt(end), broken)
	compared := auditSummary(s, changed.Point, changed.Instructions, broken)

	replay := open(t, snapshot(t, s), "")
	replay.PlayTo(session.AtEnd)
	if closing := story.Close(replay); closing != nil {
		t.Logf("closing: %s %s", closing.Headline, closing.Text())
		own.checkHeadline(closing.Headline, closing.Lead, own.Findings)
	}
	compared.checkHeadline(c.Headline, c.Lead, c.Findings)
	compared.checkComparison(c)

	elapse(s, 90*time.Second, s.IsIdle)
	for _, f := range c.Findings {
		if f.Kind == recap.Failed && succeedsIn(worldOf(s), f.Request[0]) {
			broken[isFinal] = nameCall(f.Request[0]) + " succeeds"
		}
	}
	return broken
}

func auditSummary(s *session.Session, end *timeline.Point, state sim.Instructions, broken map[string]string) *audit {
	a := &audit{Summary: recap.Summarize(end.Line(), state.Delayed), session: s, line: end.Line(), w: end.State(), broken: broken}
	for _, f := range a.Findings {
		if !f.At.On(a.line) || !a.confirms(f) {
			broken[hasEvidence] = fmt.Sprintf("%q at step %d of %d", a.DescribeFindings([]recap.Finding{f})[0].Clause, f.At.Step, end.Step)
		}
	}
	if omitted := cmp.Or(a.findOmittedViolation(), a.findOmittedOutage(), a.findOmittedRequest(state)); omitted != "" {
		broken[isComplete] = fmt.Sprint(omitted, " at step ", end.Step)
	}
	if extra := recap.SubtractFindings(a.Findings, a.Findings); extra != nil {
		broken[isNull] = a.DescribeFindings(extra)[0].Clause
	}
	return a
}

// checkHeadline checks that the first sentence of a headline states its lead, and that no circumstance precedes that. It also
// checks that the lead is the first of some findings if that is a result, apart from those that no fault need have caused.
func (a *audit) checkHeadline(headline string, lead recap.Statement, findings []recap.Finding) {
	first, _ := prose.CutSentence(strings.ToLower(headline))
	before, _, isStated := strings.Cut(first, strings.ToLower(lead.Clause))
	isEarlier := func(st recap.Statement) bool { return strings.Contains(before, strings.ToLower(st.Clause)) }
	isSorted := slices.IsSortedFunc(findings, recap.CompareFindings)
	statements := a.DescribeFindings(findings)
	if !isStated || !isSorted || slices.ContainsFunc(statements, isEarlier) {
		a.broken[isOrdered] = fmt.Sprintf("%q does not begin with %q", headline, lead.Clause)
	}

	worstOf := func(st recap.Statement) recap.Finding { return slices.MinFunc(st.Findings, recap.CompareFindings) }
	for _, st := range statements {
		if st.Kind().IsResult() && recap.CompareFindings(worstOf(st), worstOf(lead)) < 0 && !a.mayNeedNoFault(st) {
			a.broken[isOrdered] = fmt.Sprintf("%q does not begin with %q", headline, st.Clause)
		}
	}
}

// mayNeedNoFault reports whether a statement is about siblings among automatic clients, or about requests that had all ended before the first fault.
func (a *audit) mayNeedNoFault(st recap.Statement) bool {
	beforeFaults := a.session.Inputs.ListFaults(a.session.Timeline.Cursor())[0].Before.State()
	isLater := func(f recap.Finding) bool {
		return f.Request == nil || cmp.Or(findByID(beforeFaults, f.Request.Last().ID), &engine.Op{}).ReturnIndex() <= 0
	}
	isOfAutomaticClients := st.Kind() == recap.Siblings && a.session.Sim.Clients
	return isOfAutomaticClients || ((st.Kind() == recap.Failed || st.Kind() == recap.Retried) && !slices.ContainsFunc(st.Findings, isLater))
}

// checkComparison checks that a comparison has the outage that only the run with the faults has, and a finding if they have
// cost a request its answer.
func (a *audit) checkComparison(c *whatif.ComparedRuns) {
	without, _ := ends(c)
	isOutage := func(f recap.Finding) bool { return f.Kind == recap.Blocked || f.Kind == recap.Outage }
	if measureOutage(a.line) >= time.Second && measureOutage(without.Line()) == 0 && !slices.ContainsFunc(c.Findings, isOutage) {
		a.broken[isComplete] = "the comparison omits an outage"
	}

	isUnanswered := func(row whatif.LedgerRow) bool {
		return strings.HasPrefix(row.Cells[0].Answer, "→") && regexp.MustCompile(`^(failed|no result|blocked)`).MatchString(row.Cells[1].Answer)
	}
	isAboutRequest := func(f recap.Finding) bool {
		return f.Kind <= recap.Duplicate || (f.Kind >= recap.Blocked && f.Kind <= recap.Waiting) || f.Kind == recap.Retried
	}
	if slices.ContainsFunc(c.LedgerAt(len(c.Steps)-1).Rows, isUnanswered) && !slices.ContainsFunc(c.Findings, isAboutRequest) {
		a.broken[isComplete] = "the comparison omits a request without an answer"
	}
}

// confirms reports whether the run shows a finding.
func (a *audit) confirms(f recap.Finding) bool {
	switch f.Kind {
	case recap.Violation, recap.LesserViolation, recap.PastViolation:
		i := slices.IndexFunc(a.w.System().Properties(), func(p engine.Property) bool { return p.ID == f.Subject })
		return f.At.Score[i].Broken != "" && (f.At.Parent == nil || f.At.Parent.Score[i].Broken == "")
	case recap.Blocked:
		return a.servesNoWrite(a.End) && a.servesNoWrite(f.At)
	case recap.Outage:
		return a.servesNoWrite(f.At) && time.Duration(f.Size)*time.Second <= sumDelays(a.line[f.At.Step+1:])
	case recap.FalseLock:
		card, _ := a.w.Card(engine.NodeID(listWords(f.Subject)[0]))
		showsLock := func(r engine.Row) bool { return strings.Contains(r.Label+r.Text, "has lock") }
		return card.State == "has lock" || slices.ContainsFunc(card.Rows, showsLock)
	case recap.Unprotected:
		return a.w.Facts().Count("chosen") > 0 && slices.ContainsFunc(a.line, func(p *timeline.Point) bool { return p.Choice.Kind == "disk" })
	case recap.Uninformed:
		return slices.ContainsFunc(a.w.Node(engine.NodeID(strings.Fields(f.Subject)[0])).Fields(), func(field engine.Field) bool {
			return field.ID == "learnt" && field.Text == "-"
		})
	case recap.Takeover:
		return countReigns(a.w)-1 == f.Size && countReigns(f.At.State()) == countReigns(a.w)
	case recap.Deposed:
		split, elected := f.At.Parent.State(), a.w.System().Schema().Elected
		return !split.Connected(engine.NodeID(f.Subject), engine.NodeID(f.Instead)) && a.w.Facts().Count(elected) > split.Facts().Count(elected)
	case recap.Held:
		return f.Size <= a.w.InFlight()
	case recap.Handover:
		isCrash := func(p *timeline.Point) bool {
			return p.Choice.Verb == engine.CrashHost && string(p.Choice.From) == f.Subject
		}
		isHoldersLock := func(op *engine.Op) bool { return string(op.Client) == f.Subject && op.Name == "lock" && isSuccess(op) }
		return f.Request[0].Name == "lock" && endsAt(f.Request.Last(), f.At) && slices.ContainsFunc(a.line[:f.At.Step], isCrash) &&
			slices.ContainsFunc(f.At.State().History().Ops(), isHoldersLock)
	case recap.Failed, recap.Waiting, recap.Retried, recap.Duration, recap.Stalled, recap.StaleRead:
		return a.confirmsRequest(f)
	}
	return a.confirmsFate(f)
}

// confirmsRequest is confirms for the result of a request.
func (a *audit) confirmsRequest(f recap.Finding) bool {
	first, last := f.Request[0], f.Request.Last()
	isAttempt := func(op *engine.Op) bool { return nameCall(op) == nameCall(first) && (op == last || !isSuccess(op)) }
	if slices.ContainsFunc(f.Request, func(op *engine.Op) bool { return !isAttempt(op) }) {
		return false
	}

	switch f.Kind {
	case recap.Failed:
		return endsAt(last, f.At) && !isSuccess(last) && !succeedsIn(a.w, first) && !(f.IsInterrupted && f.At.State().Up(last.Client))
	case recap.Waiting:
		return last.Outcome == engine.Pending
	case recap.Retried:
		return endsAt(first, f.At) && !isSuccess(first) && isSuccess(last)
	case recap.Duration, recap.Stalled:
		call := slices.IndexFunc(a.line, func(p *timeline.Point) bool { return findByID(p.State(), first.ID) != nil })
		return endsAt(first, f.At) && isSuccess(first) && int(sumDelays(a.line[call+1:f.At.Step+1])/time.Second) == f.Size
	}

	isMissed := func(op *engine.Op) bool {
		isEarlier := op.Name != last.Name && cmp.Or(op.Args...) == last.Args[0] && isSuccess(op) && op.HappensBefore(last)
		return isEarlier && !slices.Contains(strings.Fields(last.Value), findValue(op))
	}
	return endsAt(last, f.At) && slices.ContainsFunc(a.w.History().Ops(), isMissed)
}

// confirmsFate is confirms for what has become of a value.
func (a *audit) confirmsFate(f recap.Finding) bool {
	value := f.Write.Value
	if f.Request == nil { // the text of an entry, which need not be a client's
		value = f.Subject[strings.LastIndexAny(f.Subject, "= ")+1:]
		if !slices.ContainsFunc(a.w.History().Ops(), func(op *engine.Op) bool { return findValue(op) == value }) {
			return true
		}
	} else if value != findValue(f.Request[0]) {
		return false
	}

	holders, most := 0, 0
	for _, words := range listStored(a.w) {
		n := len(slices.DeleteFunc(words, func(word string) bool { return word != value }))
		holders, most = holders+min(1, n), max(most, n)
	}

	switch f.Kind {
	case recap.Duplicate:
		return most > 1
	case recap.Redelivery:
		return f.Size > 1 && len(slices.Collect(a.w.Facts().With("delivered", value))) == f.Size
	case recap.Split:
		return holders > 0 && len(a.w.Cuts()) > 0
	case recap.Siblings:
		return hasSiblings(a.w, f)
	case recap.FewCopies:
		hasFallbacks := a.w.Protocol().Name == "quorum" && len(listVoters(a.w)) > 3 // they have copies, but are no replicas
		return isSuccess(f.Request.Last()) && (holders == f.Write.Copies || (hasFallbacks && holders > f.Write.Copies))
	}
	return holders == 0 && (f.Request == nil || isSuccess(f.Request.Last()))
}

func (a *audit) findOmittedViolation() string {
	for i, property := range a.w.System().Properties() {
		isNamed := func(f recap.Finding) bool { return f.IsViolation() && f.Subject == property.ID }
		if a.End.Score[i].Broken != "" && checkplan.IsGuaranteed(a.w.System(), &property) && !slices.ContainsFunc(a.Findings, isNamed) {
			return property.ID
		}
	}
	return ""
}

func (a *audit) findOmittedOutage() string {
	covered := time.Second // by rounding
	for _, f := range a.Findings {
		switch f.Kind {
		case recap.Outage:
			covered += time.Duration(f.Size) * time.Second
		case recap.Blocked:
			covered += sumDelays(a.line[f.At.Step+1:])
		}
	}
	if length := measureOutage(a.line); length >= covered || (lacksMajority(a.w) && !a.Has(recap.Blocked)) {
		return fmt.Sprint(length, " without a majority")
	}
	return ""
}

// findOmittedRequest returns a request that has ended without success, or will never end, and is in no finding.
func (a *audit) findOmittedRequest(state sim.Instructions) string {
	later := a.playOn(a.End, state, false)
	for _, op := range a.w.History().Ops() {
		isStuck := findByID(later, op.ID).Outcome == engine.Pending && op.Name != "lock" && !a.Has(recap.Blocked)
		hasEndedBadly := op.Outcome != engine.Pending && !isSuccess(op)
		isNamed := func(f recap.Finding) bool {
			return slices.Contains([]recap.Kind{recap.Failed, recap.Waiting, recap.Retried}, f.Kind) && slices.Contains(f.Request, op)
		}
		if (isStuck || hasEndedBadly) && !slices.ContainsFunc(a.Findings, isNamed) {
			return op.ID + ", " + nameCall(op)
		}
	}
	return ""
}

// playOn returns the state a minute after p, without any repair.
func (a *audit) playOn(p *timeline.Point, state sim.Instructions, hasClients bool) *engine.World {
	fork := a.session.Sim.Fork(p)
	fork.Instructions, fork.Clients = state, hasClients

	isBusy := func() bool { return hasClients || len(fork.World().History().AllPending()) > 0 }
	for deadline := fork.Now() + time.Minute; isBusy() && fork.Now() < deadline && fork.Step(); {
	}
	return fork.World()
}

// servesNoWrite reports whether no new write succeeds after p. In a store on a ring, that need only hold for some key, which
// takes two nodes out of reach.
func (a *audit) servesNoWrite(p *timeline.Point) bool {
	w := p.State()
	if voters := listVoters(w); w.Protocol().Name == "quorum" && len(voters) > 3 {
		return len(w.Cuts()) > 0 || len(slices.DeleteFunc(voters, w.Up)) >= 2 || !slices.ContainsFunc([]engine.NodeID{"c1", "c2"}, w.Up)
	}

	later := a.playOn(p, sim.InstructionsAfter(p), true)
	if w.Protocol().Name == "naive-quorum" { // a put returns even if no node gets it, so only the nodes' work counts
		isNewRead := func(op *engine.Op) bool { return findByID(w, op.ID) == nil && isSuccess(op) && op.Name == "get" }
		return later.Facts().Count("kept") == w.Facts().Count("kept") && !slices.ContainsFunc(later.History().Ops(), isNewRead)
	}
	return !slices.ContainsFunc(later.History().Ops(), func(op *engine.Op) bool {
		return findByID(w, op.ID) == nil && op.Outcome == engine.OK && findValue(op) != ""
	})
}

func listVoters(w *engine.World) (voters []engine.NodeID) {
	for _, n := range w.System().Nodes() {
		if role := w.System().Role(n.ID); role.Hub || role.Peers {
			voters = append(voters, n.ID)
		}
	}
	return voters
}

// lacksMajority reports whether no running node reaches more than half of the voters. A primary-backup group needs only one
// of them, a store two unless a request has asked for one, and the protocols that are wrong on purpose or wait for all have no quorum to lose.
func lacksMajority(w *engine.World) bool {
	voters := listVoters(w)
	needed := len(voters)/2 + 1
	switch w.Protocol().Name {
	case "naive-paxos", "naive-quorum", "two-phase-commit":
		return false
	case "write-all":
		needed = 1
	case "quorum":
		needed = 2
		if slices.ContainsFunc(w.History().Ops(), func(op *engine.Op) bool { return slices.Contains(op.Args, "ONE") }) {
			needed = 1
		}
	}

	return !slices.ContainsFunc(w.System().Nodes(), func(n engine.NodeSpec) bool {
		isOutOfReach := func(id engine.NodeID) bool { return !w.Up(id) || !w.Connected(n.ID, id) }
		return w.Up(n.ID) && len(slices.DeleteFunc(slices.Clone(voters), isOutOfReach)) >= needed
	})
}

func measureOutage(line []*timeline.Point) time.Duration {
	return sumDelays(slices.DeleteFunc(slices.Clone(line[1:]), func(p *timeline.Point) bool { return !lacksMajority(p.Parent.State()) }))
}

func sumDelays(points []*timeline.Point) (sum time.Duration) {
	for _, p := range points {
		sum += time.Duration(p.Timing.Delay) * time.Millisecond
	}
	return sum
}

// countReigns returns how often a node has been elected that was not the last to be.
func countReigns(w *engine.World) int {
	var leaders []engine.NodeID
	for f := range w.Facts().Of(w.System().Schema().Elected) {
		leaders = append(leaders, f.Node)
	}
	return len(slices.Compact(leaders))
}

// succeedsIn reports whether a request, which may be of another run, succeeds in w: by itself, or when its client repeats
// it. Only the search for a leader or a new session may come in between, but a resend may follow at any time.
func succeedsIn(w *engine.World, request *engine.Op) bool {
	ops := slices.DeleteFunc(w.History().Ops(), func(op *engine.Op) bool { return op.Client != request.Client })
	at := slices.IndexFunc(ops, func(op *engine.Op) bool { return op.ID == request.ID && nameCall(op) == nameCall(request) })
	if at < 0 {
		return false
	}

	hasMovedOn := false
	for _, op := range ops[at:] {
		switch {
		case nameCall(op) != nameCall(request):
			hasMovedOn = hasMovedOn || !(op.Name == "locate" || (request.Name == "lock" && (op.Name == "grant" || op.Name == "connect")))
		case isSuccess(op) && (!hasMovedOn || op.Detail == "resent"):
			return true
		}
	}
	return false
}

// isSuccess reports whether op has returned, and is no compare-and-set that has lost.
func isSuccess(op *engine.Op) bool {
	return op.Outcome == engine.OK && !strings.HasPrefix(op.Value, "kept ")
}

func findByID(w *engine.World, id string) *engine.Op {
	for op := range w.History().Recent() {
		if op.ID == id {
			return op
		}
	}
	return nil
}

// endsAt reports whether the step to p ends op.
func endsAt(op *engine.Op, p *timeline.Point) bool {
	hasEnded := func(p *timeline.Point) bool {
		return cmp.Or(findByID(p.State(), op.ID), &engine.Op{}).ReturnIndex() > 0
	}
	return hasEnded(p) && !hasEnded(p.Parent)
}

// findValue returns the value that op writes, or "".
func findValue(op *engine.Op) string {
	switch op.Name {
	case "append", "publish", "write", "propose", "set", "insert", "request":
		return op.Args[0]
	case "put", "cas", "update":
		return op.Args[1]
	}
	return ""
}

var wordPattern = regexp.MustCompile(`[a-z][a-z0-9]*`)

func listWords(text string) []string { return wordPattern.FindAllString(text, -1) }

// listStored returns, for each server, the words in its log or under its keys.
func listStored(w *engine.World) (stored [][]string) {
	for _, id := range listVoters(w) {
		var words []string
		for _, f := range w.Node(id).Fields() {
			isLog := f.ID == "log" || f.ID == "history" || strings.HasPrefix(f.ID, "slot")
			if isLog || (f.Durable && w.Protocol().Name == "quorum" && !strings.HasPrefix(f.ID, "hint")) {
				words = append(words, listWords(f.Text)...)
			}
		}
		stored = append(stored, words)
	}
	return stored
}

// hasSiblings reports whether a server of w stores all the values that a finding calls siblings.
func hasSiblings(w *engine.World, f recap.Finding) bool {
	values := slices.DeleteFunc(listWords(f.Write.Siblings), func(word string) bool { return word == "and" })
	return slices.ContainsFunc(listStored(w), func(words []string) bool {
		return !slices.ContainsFunc(values, func(value string) bool { return !slices.Contains(words, value) })
	})
}
