package story

import (
	"slices"
	"sort"

	"synod/engine"
	"synod/engine/declare/progress"
	"synod/engine/timeline"
	"synod/ui/internal/narrate/recap"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/session/pace"
)

// This file looks back from the end of a run, which may be routine, to the result of its faults.

// maxExplainedSteps is how many steps before that result a GIF keeps.
const maxExplainedSteps = 25

// lookBack makes a GIF keep the steps to the result that a history shows. A log is drawn at its result, if that shows
// a takeover with its fault, and all that the text says of the leader, its quorum and the requests holds there too.
func (e *ending) lookBack() {
	if e.faults == nil || e.Ink == canvas.Danger {
		return
	}
	since, result := e.findResult()
	if result == nil || result.Step < e.begin {
		return
	}
	if e.hasHistory {
		e.explained = pace.StepRange{First: max(since+1, result.Step-maxExplainedSteps), Last: result.Step}
		return
	}

	then, now := recap.DescribeCapacity(result.State()), recap.DescribeCapacity(e.w) // "" without a crash or a cut
	showsTakeover := since > e.faults[0].Before.Step && then != ""
	isAlike := recap.FindLeader(result.State()) == recap.FindLeader(e.w) && (now == "" || now == then)
	isOver := e.end.Timing.Timed() && !e.summary.Has(recap.Blocked, recap.Waiting)
	if showsTakeover && isAlike && isOver && !e.isOutdated(result.State()) && result != e.end {
		e.Earlier = result
	}
}

// isOutdated reports whether the picture of an earlier state would contradict the text. It may have a partition that has
// healed since, or a client that waits for the one request that the text names as failed. Or it may precede a request whose
// call or value the text names.
func (e *ending) isOutdated(earlier *engine.World) bool {
	isNamed := func(op *engine.Op) bool {
		return len(e.failed) == 1 && recap.IsSameCall(recap.CallOf(op), recap.CallOf(e.failed[0]))
	}
	isAboutLaterRequest := func(st recap.Statement) bool {
		request := st.Findings[0].Request
		return request != nil && !hasID(earlier.History().Ops(), request[0].ID)
	}
	return !slices.Equal(earlier.Cuts(), e.w.Cuts()) || slices.ContainsFunc(earlier.History().AllPending(), isNamed) ||
		slices.ContainsFunc(e.Statements, isAboutLaterRequest)
}

// findResult returns the point at which the result of the faults is decided, or nil. In a log, that is the first decision
// of the last leader, since the text names that one. since is the step of its takeover, or else that before the first fault.
func (e *ending) findResult() (since int, result *timeline.Point) {
	since = e.faults[0].Before.Step
	if e.hasHistory && hasClients(e.w.System()) {
		if shown := e.listAffected(); len(shown) > 0 {
			return since, e.findResponse(shown[0])
		}
		return since, nil
	}

	takeover := sort.Search(e.end.Step, func(step int) bool { return recap.CountTakeovers(e.line[step].State(), e.w) == 0 })
	since = max(since, takeover)
	before := recap.CountDecided(e.line[since].State())
	step := sort.Search(len(e.line), func(step int) bool { return recap.CountDecided(e.line[step].State()) > before })
	if step == len(e.line) {
		return since, nil
	}
	return since, e.line[step]
}

// citeSteps notes the steps that a page has to list: the choice of a value, the evidence of the statements, and the step at
// which a failed write that the headline names has taken effect.
func (e *ending) citeSteps() {
	const maxCited = 3 // of the headline's findings
	if e.summary.Chosen != nil {
		e.cited = append(e.cited, recap.FindOnset(e.line, func(w *engine.World) bool { return recap.ChosenValues(w) != nil }))
	}

	for i, st := range e.Statements {
		for n, f := range st.Findings {
			if n > 0 && (i > 0 || n >= maxCited) {
				continue
			}

			e.cited = append(e.cited, f.At)
			if f.Kind == recap.Waiting && f.Request.HasFailed() { // the step that says why it is retried
				e.cited = append(e.cited, e.findResponse(f.Request[0]))
			}
		}
	}
	if e.Statements == nil {
		return
	}

	f := e.Statements[0].Findings[0]
	if f.Kind != recap.Failed || f.Write.Status != progress.Kept {
		return
	}
	if since := recap.PointsSinceCall(e.end, f.Request[0]); since != nil {
		isKept := func(i int) bool { return recap.TraceWrite(since[i], f.Request[0]).Status == progress.Kept }
		e.cited = append(e.cited, since[sort.Search(len(since)-1, isKept)])
	}
}
