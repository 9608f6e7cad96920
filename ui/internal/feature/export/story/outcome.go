package story

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/declare/progress"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/narrate/recap"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/history"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/session"
	"synod/ui/internal/session/whatif"
)

// This file words the summary of a run as its closing, in the same way for every protocol:
//
//	✗ c2's get(lunch) returned soup: a stale read.
//	Cause: dev3 and c2 were cut off.
//	Without the partition, it could have returned tea.
//
// Each sentence is read from steps that the run has taken, and must be true by itself, since a small window leaves the
// last ones out. Replays with fewer faults add only "Cause", "changed no answer" and the sentences with "could".
// A new form of sentence needs a check in oracle_test.go.

// ending is a run up to a point, and its closing under construction.
type ending struct {
	Closing
	session    *session.Session
	end        *timeline.Point
	line       []*timeline.Point // up to end
	begin      int               // the step at which a trim starts, or 0
	w          *engine.World
	hasHistory bool
	recording  *whatif.Recording // may be nil
	faults     []whatif.Fault
	cause      []int // indexes into faults, if they are proven to cause the harm that the headline states
	summary    recap.Summary
	failed     []*engine.Op // see listFailed
}

// maxStatements is how many kinds of findings a closing words. It words a violation in any case.
const maxStatements = 4

// conclude returns the closing of a run that ends at end. It counts only what follows the step begin. recording may be nil.
func conclude(session *session.Session, begin int, end *timeline.Point, recording *whatif.Recording) *Closing {
	e := &ending{session: session, end: end, line: end.Line(), w: end.State(), recording: recording}
	e.faults, e.hasHistory = session.Inputs.ListFaults(end), history.Exists(e.w.System())
	if begin < end.Step {
		e.begin = begin
	}
	e.summary = recap.Summarize(e.line[e.begin:], session.Inputs.InstructionsAt(end).Delayed)
	e.failed = listFailed(e.summary)

	// How long a request has taken means something only beside another run.
	isDuration := func(f recap.Finding) bool { return f.Kind == recap.Duration }
	statements := e.summary.DescribeFindings(slices.DeleteFunc(slices.Clone(e.summary.Findings), isDuration))
	for i, st := range statements {
		if i < maxStatements || st.Findings[0].IsViolation() {
			e.Statements = append(e.Statements, st)
		}
	}
	if e.Statements == nil {
		e.closeOnResult()
	} else {
		e.closeOnFindings()
	}

	departures := prose.FormatEach(network.Departures(e.w.System()), func(d network.StatusItem) string {
		return "(" + narrate.Capitalize(d.Long.String()) + ".)"
	})
	if e.Ink == canvas.Danger { // or the faults would seem to break the protocol itself
		e.reasons = append(departures, e.reasons...)
	} else if e.cause == nil && e.Ink != canvas.Good { // beside a proven cause, a setting would pass for another
		e.addReasons(departures...)
	}
	e.lookBack()
	e.citeSteps()

	e.Headline = narrate.Clean(e.Headline)
	e.faultLines = prose.FormatEach(e.describeFaults(), narrate.Clean)
	e.reasons = removeEmpty(prose.FormatEach(e.reasons, narrate.Clean))
	return &e.Closing
}

// listFailed returns an attempt at each request that has failed. Without any, it returns those that are held up, or else those
// that have succeeded only when retried.
func listFailed(s recap.Summary) (ops []*engine.Op) {
	for _, kind := range []recap.Kind{recap.Failed, recap.Waiting, recap.Retried} {
		for _, f := range s.Findings {
			if f.Kind == kind && kind == recap.Waiting {
				ops = append(ops, f.Request.Last())
			} else if f.Kind == kind {
				ops = append(ops, f.Request[0])
			}
		}
		if ops != nil {
			break
		}
	}
	return ops
}

// addReasons appends sentences, of which some may be empty, in the order of their importance.
func (e *ending) addReasons(reasons ...string) { e.reasons = append(e.reasons, reasons...) }

// closeOnResult closes a run without findings. It is green unless a new request may fail.
func (e *ending) closeOnResult() {
	e.Headline, e.Picture = e.describeResult(), e.drawHistory()
	switch {
	case e.summary.Chosen != nil:
		e.Ink, e.Headline = canvas.Good, "★ "+e.Headline
	case e.summary.Succeeded > 0 && !outlook.Of(e.w).IsImpaired && !recap.LacksWorkingLeader(e.w):
		e.Ink, e.Headline = canvas.Good, "✓ "+e.Headline
	}

	if e.Ink == canvas.Good && e.recording.ChangesNoAnswer() {
		e.addReasons("The " + prose.Plural(len(e.faults), e.nameFirstFault(), "faults") + recap.DescribeNoChange(e.summary.Chosen) + ".")
	}
	e.addReasons(e.describeOtherChoice(), e.describeFormerLeader(), e.describeCapacity())
}

// closeOnFindings closes on the worst finding, and gives the others as reasons.
func (e *ending) closeOnFindings() {
	worst := e.Statements[0]
	first := worst.Findings[0]
	e.Headline, e.Picture = worst.Sentence(), e.drawFinding(first)

	isConsensus := recap.IsSingleValueConsensus(e.w.System())
	capacity, _ := prose.CutSentence(recap.DescribeCapacity(e.w))
	switch {
	case first.Kind <= recap.Duplicate, first.Kind == recap.Overwritten, e.summary.Has(recap.LesserViolation):
		e.Ink, e.Headline = canvas.Danger, "✗ "+e.Headline
	case isConsensus && e.summary.Chosen == nil:
		e.Headline = "Nothing is chosen, and " + worst.Clause + "."
	case isConsensus && strings.HasSuffix(worst.Clause, recap.DescribeChosen(e.summary.Chosen)): // it names the choice itself
	case isConsensus && (first.Kind == recap.Failed || first.Kind == recap.Retried): // its clause may have a "but"
		e.Headline = recap.DescribeChosen(e.summary.Chosen) + "; " + worst.Clause + "."
	case isConsensus:
		e.Headline = recap.DescribeChosen(e.summary.Chosen) + ", but " + worst.Clause + "."
	case first.Kind == recap.Blocked && strings.HasPrefix(capacity, worst.Clause): // it may go on with a key that has a quorum
		e.Headline = capacity
	}

	e.findCause(worst)
	e.addReasons(e.describeLaterRead(first))
	if why := e.summary.Explain(first); first.Kind == recap.Unprotected || !e.isExplainedByPicture() { // a history shows only the past
		e.addReasons(e.removeEcho(why))
	}
	e.addReasons(e.describeOtherChoice())
	for _, st := range e.Statements[1:] {
		e.addStatement(st, first)
	}
	e.addReasons(e.describeFormerLeader())

	if e.Ink == canvas.Danger || first.Kind == recap.Blocked {
		return
	}
	if !isConsensus && e.summary.Succeeded > 0 {
		e.addReasons(e.describeResult())
	}
	e.addReasons(e.describeCapacity())
}

// addStatement adds a statement that is less severe than the headline's finding.
func (e *ending) addStatement(st recap.Statement, worst recap.Finding) {
	f := st.Findings[0]
	isDrawnFailure := f.Kind == recap.Failed && worst.Kind == recap.Outage && e.Picture != nil
	switch {
	case f.IsViolation() && !worst.IsViolation(): // the status line marks it, and a reason may be left out
		e.Headline = joinSentences(e.Headline, st.Sentence())
	case isDrawnFailure && e.findResponse(f.Request[0]).Step < worst.At.Step: // the outage does not explain it
		e.addReasons(st.Sentence(), e.summary.Explain(f))
	default:
		e.addReasons(st.Sentence())
	}
}

// describeResult returns a sentence on what the run has achieved.
func (e *ending) describeResult() string {
	inTrim := " in steps " + narrate.FormatCount(e.begin) + " to " + narrate.FormatCount(e.end.Step) + "."
	switch history := e.w.History(); {
	case e.summary.Chosen != nil:
		return recap.DescribeChosen(e.summary.Chosen) + "."
	case recap.IsSingleValueConsensus(e.w.System()):
		return "Nothing is chosen yet."
	case history.Last() == nil && !hasClients(e.w.System()):
		return cmp.Or(findLastDecision(e.session, e.end), "Nothing has been decided yet.")
	case history.Len() == 0:
		return "No request has been made."
	case e.summary.Succeeded == 0 && e.begin > 0:
		return "No request ended" + inTrim
	case e.summary.Succeeded == 0:
		return "No request has ended yet."
	case e.failed == nil && e.begin > 0:
		return "No request failed" + inTrim
	case e.failed == nil && e.countTimeouts() > 0:
		return "No request failed, but clients timed out " + narrate.FormatTimes(e.countTimeouts()) + "."
	case e.failed == nil:
		return "No request failed."
	}
	return prose.Count(e.summary.Succeeded, "request", "requests") + " succeeded."
}

// countTimeouts returns how often clients have waited in vain for an answer. A timer without a bar is routine.
func (e *ending) countTimeouts() (n int) {
	sys := e.w.System()
	for _, p := range e.line {
		c := p.Choice
		isTimeout := c.Verb == engine.FireTimer && sys.Role(c.From).Client && sys.Role(c.From).Timer(c.Kind).Bar
		if isTimeout && p.Parent.State().History().Pending(c.From) != nil {
			n++
		}
	}
	return n
}

// describeLaterRead returns a sentence if a finding is about the only request that has failed, and a read in the picture has
// returned its value. Otherwise it returns "".
func (e *ending) describeLaterRead(f recap.Finding) string {
	if f.Kind != recap.Failed || f.Write.Status != progress.Kept || len(e.failed) != 1 || e.Picture == nil {
		return ""
	}

	for _, read := range e.Picture.At.State().History().Ops() {
		if e.isReadAfter(read, f.Request[0]) && slices.Contains(strings.Fields(read.Value), f.Write.Value) {
			return "A later read returned " + f.Write.Value + "."
		}
	}
	return ""
}

// isExplainedByPicture reports whether the history has an argument for the harm that it shows.
func (e *ending) isExplainedByPicture() bool {
	return e.Ink == canvas.Danger && e.Picture != nil && len(e.Picture.Chart().Verdict) > 0 && len(e.Picture.Chart().Notes) > 0
}

// describeCapacity returns who can get a quorum despite the faults. It is "" if that is about another key than the picture,
// or if the closing has said it.
func (e *ending) describeCapacity() string {
	sentence, _ := prose.CutSentence(recap.DescribeCapacity(e.w))
	key := outlook.Of(e.w).ServedKey
	if strings.Contains(joinSentences(e.reasons...), sentence) || (key != "" && e.Picture != nil && e.Picture.Chart().Key != key) {
		return ""
	}
	return sentence
}

// findLastDecision returns the headline of the last decision up to end, or "".
func findLastDecision(session *session.Session, end *timeline.Point) string {
	for _, m := range slices.Backward(session.Moments.Line(end)) {
		if m.Note == nil && m.IsDecision() {
			return strings.TrimSuffix(m.Headline, ".") + "."
		}
	}
	return ""
}
