package story

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/internal/prose"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/recap"
	"synod/ui/internal/picture/canvas"
)

// This file connects the outcome of an ending with its faults, mostly by replays without some of them.

// findCause sets e.cause to a smallest set of the faults that is enough for a statement, if replays prove one. It also says
// what could have happened without the faults.
func (e *ending) findCause(st recap.Statement) {
	baseline, first := e.recording.Baseline(), st.Findings[0]
	if baseline == nil || (e.summary.Chosen != nil && e.Ink != canvas.Danger) { // it would pass for the cause of the choice
		return
	}

	// A replay summarizes only the steps from the first fault on, and goes on until its requests have ended.
	isHarm := e.Ink == canvas.Danger
	precedesFaults := first.Request == nil && first.At.Step <= e.faults[0].Before.Step
	if precedesFaults || slices.ContainsFunc(baseline.Findings, first.Is) {
		if isHarm {
			e.addReasons(e.nameBaseline() + ", that could have happened too.")
		}
		return
	}

	// Fewer faults are enough only if the same request goes wrong, with whatever value, and if it fails for the same reason.
	// A takeover must be from the same leaders, since a replay may elect a node that then crashes.
	cause := e.recording.FindCause(func(other recap.Summary) bool {
		if first.Kind == recap.Takeover && !slices.Equal(recap.ListReplacedLeaders(other.End.State()), recap.ListReplacedLeaders(e.w)) {
			return false
		}

		isAlike := func(f recap.Finding) bool {
			isSame := f.Is(first) && (first.Request == nil || (f.Request != nil && isSameRequest(f.Request, first.Request)))
			return isSame && (first.Kind != recap.Failed || other.Explain(f) == e.summary.Explain(first))
		}
		return slices.ContainsFunc(other.Findings, isAlike) && (isHarm || recap.SubtractFindings(st.Findings, other.Findings) == nil)
	})

	// A second fault may be needed for a failure only because it has shifted a request's timing, or its choice of a server.
	if isHarm || first.Kind <= recap.Outage || len(cause) == 1 {
		e.cause = cause
	}

	if isHarm && first.Request != nil && e.isRead(first.Request[0]) {
		other := baseline.Requests.Find(first.Request[0].ID)
		if other != nil && isSameRequest(other, first.Request) &&
			other.Last().Outcome == engine.OK && other.Last().Value != first.Request.Last().Value {
			e.addReasons(e.nameBaseline() + ", it could have returned " + prose.List(strings.Fields(other.Last().Value)) + ".")
		}
	}
}

// isSameRequest reports whether requests of two runs are the same. Its ID may differ if only one run has retries.
func isSameRequest(a, b recap.Request) bool {
	return recap.IsSameCall(recap.CallOf(a[0]), recap.CallOf(b[0]))
}

// removeEcho returns a reason without its first sentence if that only repeats the cause, as "S1 crashed before it could
// answer" does. That a client's own crash ends its request is no echo.
func (e *ending) removeEcho(reason string) string {
	isEcho := slices.ContainsFunc(e.cause, func(i int) bool {
		f := e.faults[i]
		subject, predicate := f.Clause(e.line[:f.Before.Step+1]) // without its repair
		isOfClient := len(e.failed) > 0 && f.Choice.From == e.failed[0].Client
		return !isOfClient && strings.HasPrefix(reason, subject+" "+predicate)
	})
	if isEcho {
		_, reason = prose.CutSentence(reason)
	}
	return strings.TrimSpace(reason)
}

// describeOtherChoice returns sentences if another value could have been chosen without the faults, and otherwise "".
func (e *ending) describeOtherChoice() string {
	if len(e.summary.Chosen) != 1 || e.recording.Baseline() == nil {
		return ""
	}

	other := e.recording.Baseline().Chosen
	i := slices.IndexFunc(e.summary.Requests, func(r recap.Request) bool { return len(other) == 1 && r[0].Args[0] == other[0] })
	if i < 0 || e.summary.Chosen[0] == other[0] {
		return ""
	}

	why := narrate.WithDisplayNamesIn(e.w, e.summary.Requests[i].Trace(e.end).Why)
	if strings.Contains(joinSentences(e.reasons...), why) {
		why = ""
	}
	return joinSentences(e.nameBaseline()+", "+other[0]+" could have been chosen.", why)
}
