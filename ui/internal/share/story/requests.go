package story

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/progress"
	"synod/internal/prose"
	"synod/ui/internal/observe/outlook"
	"synod/ui/internal/picture/history"
	"synod/ui/internal/playback/recap"
	"synod/ui/internal/playback/whatif"
	"synod/ui/show"
)

// This file says what the requests of an ending have got. Every attempt counts as a request, as in the history.

// maxTraced is the most writes that a closing traces. Each takes a pass over the steps since its call.
const maxTraced = 20

// nameRequest returns a name such as "c1's put(lunch, tea)".
func nameRequest(w *engine.World, op *engine.Op) string { return whatif.Describe(w, recap.CallOf(op)) }

// listFailed returns the requests of w that have ended without success.
func listFailed(w *engine.World) []*engine.Op {
	return slices.DeleteFunc(w.History().Ops(), func(op *engine.Op) bool {
		if client, ok := w.Node(op.Client).(progress.ConditionalClient); ok && op.Outcome == engine.OK {
			return !client.HasFailedCondition(op)
		}
		return op.Outcome == engine.OK || op.Outcome == engine.Pending
	})
}

// nameFailures returns a predicate that is true of all the failures. An error that leaves the outcome unknown is an answer.
func (e *ending) nameFailures() string {
	var failed, unknown string
	for _, op := range e.failed {
		switch {
		case op.Outcome != engine.Unknown:
			failed = "failed"
		case e.findResponse(op).Choice.Verb == engine.DeliverMsg:
			unknown = prose.Plural(len(e.failed), "was", "were") + " not acknowledged"
		default:
			unknown = cmp.Or(unknown, "got no answer")
		}
	}
	return strings.Join(removeEmpty([]string{failed, unknown}), " or ")
}

// findCounterpart returns the same request as op in w, which is of another run. It returns nil if there is none, or if op is nil.
func findCounterpart(w *engine.World, op *engine.Op) *engine.Op {
	for other := range w.History().Recent() {
		if op != nil && other.ID == op.ID && recap.IsSameCall(recap.CallOf(other), recap.CallOf(op)) {
			return other
		}
	}
	return nil
}

// describeFailures names the one request that has ended without success, or counts several. It returns "" for none.
func (e *ending) describeFailures() string {
	if len(e.failed) == 0 {
		return ""
	}
	if len(e.failed) > 1 {
		ended := e.w.History().Last().ReturnIndex()
		return show.Count(len(e.failed)) + " of " + show.Count(ended) + " requests " + e.nameFailures() + "."
	}

	op, sequel := e.failed[0], ""
	write := whatif.TraceWrite(e.end, op)
	switch args, _ := engine.SplitVia(op.Args); {
	case e.findRetry(op) != nil && len(args) == 0: // nothing shows that it was about the same thing
		sequel = ", but a later one succeeded"
	case e.findRetry(op) != nil:
		sequel = ", and succeeded when retried"
	case write.Status == progress.Kept && e.findReadAfter(op, write.Value) != nil:
		sequel = ", but a later read returned " + write.Value
	case write.Status == progress.Kept:
		sequel = ", but " + write.Value + " " + write.Predicate
	case write.Status == progress.Lost:
		sequel = ", and " + write.Value + " " + write.Predicate
	}
	return nameRequest(e.w, op) + " " + e.nameFailures() + sequel + "."
}

// findReadAfter returns the first read of op's key that follows op and returns a value, or any for "". It may be nil.
func (e *ending) findReadAfter(op *engine.Op, value string) *engine.Op {
	for _, read := range e.w.History().Ops() {
		values := listValuesRead(e.w, read)
		if values != nil && op.HappensBefore(read) && keyOf(read) == keyOf(op) && (value == "" || slices.Contains(values, value)) {
			return read
		}
	}
	return nil
}

// keyOf returns the key of a request to a store, which is its first argument, or "".
func keyOf(op *engine.Op) string { return cmp.Or(op.Args...) }

// explainFirstFailure returns how the first failure came about. It is "" if that is unknown, or would echo the cause.
// That a client's own crash ends its request is no echo.
func (e *ending) explainFirstFailure() string {
	why := firstSentence(whatif.ExplainFailure(e.end, e.failed[0]))
	isEcho := slices.ContainsFunc(e.cause, func(i int) bool {
		subject, predicate := e.faults[i].Clause(e.line[:e.faults[i].Before.Step+1]) // without its repair
		return e.faults[i].Choice.From != e.failed[0].Client && strings.HasPrefix(why, subject+" "+predicate)
	})
	if why == "" || isEcho {
		return ""
	}
	return prose.Plural(len(e.failed), why, "First failure: "+why)
}

// findCauseOfFailures sets e.cause if one fault is proven to cause the failures.
func (e *ending) findCauseOfFailures() {
	if baseline := e.recording.Baseline(); baseline == nil || len(listFailed(baseline.State())) > 0 {
		return
	}

	// A second fault may be needed only because it has shifted the timing of a request, or its choice of a server.
	haveSameID := func(a, b *engine.Op) bool { return a.ID == b.ID }
	cause := e.recording.FindCause(func(p *timeline.Point) bool {
		failed := listFailed(p.State())
		return slices.EqualFunc(failed[:min(len(failed), len(e.failed))], e.failed, haveSameID)
	})
	if len(cause) == 1 {
		e.cause = cause
	}
}

// findRetry returns the repetition of op with which its client has succeeded, or nil. A proposal that is answered with
// another value has not. Only calls without arguments, such as the question who leads, may lie in between.
func (e *ending) findRetry(op *engine.Op) *engine.Op {
	for _, next := range e.w.History().Ops()[op.ReturnIndex():] {
		isRepeat := recap.IsSameCall(recap.CallOf(next), recap.CallOf(op))
		if isRepeat && next.Outcome == engine.OK {
			if slices.Contains(e.failed, next) || whatif.TraceWrite(e.end, next).Status == progress.Lost {
				break
			}
			return next
		}
		if args, _ := engine.SplitVia(next.Args); next.Client == op.Client && !isRepeat && len(args) > 0 {
			break
		}
	}
	return nil
}

// describeEffects returns a sentence about the writes to a log that took effect unacknowledged, or "". If some write
// cannot be traced, a count would mislead, so there is none.
func (e *ending) describeEffects() string {
	inDoubt := slices.DeleteFunc(slices.Clone(e.failed), func(op *engine.Op) bool { return op.Outcome != engine.Unknown })
	if e.hasHistory || len(e.failed) == 1 || len(inDoubt) > maxTraced { // describeFailures tells of a single one
		return ""
	}

	var values []string
	for _, op := range inDoubt {
		switch write := whatif.TraceWrite(e.end, op); write.Status {
		case progress.Untraced:
			return ""
		case progress.Kept:
			values = append(values, write.Value)
		}
	}
	if values == nil {
		return ""
	}
	return prose.Count(len(values), "unacknowledged write", "unacknowledged writes") + " took effect" + listNames(values) + "."
}

// listNames returns the end of a sentence that has counted some things: all of their names, or none if they are many.
func listNames(names []string) string {
	const maxNamed = 6
	if len(names) > maxNamed {
		return ""
	}
	return ": " + strings.Join(names, ", ")
}

// listValuesRead returns the values in the response to op, if its client declares that to be a list, and otherwise nil.
func listValuesRead(w *engine.World, op *engine.Op) []string {
	if op.Outcome != engine.OK || !slices.Contains(findRequestRow(w, op.Client).Lists, op.Name) {
		return nil
	}
	return strings.Fields(op.Value)
}

func (e *ending) isWrite(op *engine.Op) bool {
	return slices.Contains(findRequestRow(e.w, op.Client).Writes, op.Name)
}

// findRequestRow returns what the card of a store's client declares about its operations. It is zero in other protocols.
func findRequestRow(w *engine.World, client engine.NodeID) engine.Request {
	if node, hasCard := w.Node(client).(engine.CardNode); hasCard && history.Exists(w.System()) {
		return node.Card().Request()
	}
	return engine.Request{}
}

// describeConflict returns a sentence about the latest write of a store that has siblings at the end or is lost, or "".
// It returns that write too.
func (e *ending) describeConflict() (sentence string, op *engine.Op) {
	ops := e.w.History().Ops()
	for i := len(ops) - 1; e.hasHistory && i >= max(0, len(ops)-maxTraced); i-- {
		switch write := whatif.TraceWrite(e.end, ops[i]); {
		case write.Siblings != "":
			return "Conflict: " + write.Siblings + " are siblings under " + ops[i].Args[0] + ".", ops[i]
		case write.Status == progress.Lost && ops[i].Outcome == engine.OK:
			return "Lost write: " + write.Value + " was acknowledged, but no node holds it.", ops[i]
		}
	}
	return "", nil
}

// describeWaiting returns a sentence about the requests that a fault holds up, or "".
func (e *ending) describeWaiting() string {
	held := e.session.Inputs.ListHeldUp(e.end)
	switch len(held) {
	case 0:
		return ""
	case 1:
		return nameRequest(e.w, held[0]) + " is still waiting."
	}
	clients := prose.FormatEach(held, func(op *engine.Op) string { return outlook.Name(e.w.System(), op.Client) })
	slices.Sort(clients)
	return prose.List(clients) + " are still waiting."
}

// countTimeouts returns how often clients have waited in vain. A timer without a bar is routine.
func (e *ending) countTimeouts() (n int) {
	sys := e.w.System()
	for _, p := range e.line {
		if c := p.Choice; c.Verb == engine.FireTimer && sys.Role(c.From).Client && sys.Role(c.From).Timer(c.Kind).Bar {
			n++
		}
	}
	return n
}
