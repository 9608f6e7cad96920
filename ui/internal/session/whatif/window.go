package whatif

import (
	"slices"

	"synod/engine/timeline"
	"synod/ui/internal/freeplay/sim"
)

// window is the part of the user's run that a comparison covers.
type window struct {
	points         []*timeline.Point // from the point before the first covered fault
	hasOlderFaults bool              // there are faults before the window, which stay on both sides
	laterEnd       *timeline.Point   // of the user's run, if that goes on after the window
}

// windowBetween returns the window of a line from start to end.
func windowBetween(line []*timeline.Point, start, end int) window {
	w := window{points: slices.Clone(line[start : end+1])}
	if end < len(line)-1 {
		w.laterEnd = line[len(line)-1]
	}
	return w
}

func (w window) isTruncated() bool { return w.laterEnd != nil }

func (w window) first() *timeline.Point { return w.points[0] }

func (w window) last() *timeline.Point { return w.points[len(w.points)-1] }

// steps returns the steps that lead from the window's first point to its last.
func (w window) steps() (steps []sim.Event) {
	for _, p := range w.points[1:] {
		steps = append(steps, sim.Event{Choice: p.Choice, Timing: p.Timing})
	}
	return steps
}

// windowFromStart returns the window from the start of a run to end. A long run is truncated after
// MaxRequestSteps, which bounds the cost of a comparison.
func windowFromStart(end *timeline.Point) window {
	return windowBetween(end.Line(), 0, min(end.Step, MaxRequestSteps))
}

// selectWindow returns the part of the user's run to compare. It reaches at most MaxRequestSteps to either side
// of the last fault. Within that range, it starts just before the user first disturbs the run.
func (l *InputLog) selectWindow(line []*timeline.Point, lastFaultStep int) window {
	earliestAllowed := lastFaultStep - MaxRequestSteps
	end := min(len(line)-1, lastFaultStep+MaxRequestSteps)

	start := end // stays there if the only fault is a message that was delayed after the last step
	hasOlderFaults := false
	for _, disturbance := range l.listDisturbances(line[:end+1]) { // oldest first
		if disturbance.Step >= earliestAllowed {
			start = disturbance.Step - 1
			break
		}
		hasOlderFaults = true
	}

	w := windowBetween(line, start, end)
	w.hasOlderFaults = hasOlderFaults
	return w
}

// listDisturbances returns the steps on a line with which the user has disturbed the run, such as crashes, oldest first.
// If the user has started a what-if on the line, the steps before it are its setup, and are omitted.
func (l *InputLog) listDisturbances(line []*timeline.Point) []*timeline.Point {
	// Delaying a message after the last step can start a what-if. The whole line is then its setup.
	afterLastStep := l.PendingAt(line[len(line)-1])
	if afterLastStep.NewWhatIf != nil {
		return nil
	}

	userSteps := l.userStepsSinceWhatIfStart(line)
	return slices.DeleteFunc(userSteps, func(p *timeline.Point) bool { return !l.isDisturbance(p) })
}

// isDisturbance reports whether the step to p departs from the undisturbed run: it is a fault of the user,
// follows a delay, starts a what-if, or changes how random durations are drawn.
func (l *InputLog) isDisturbance(p *timeline.Point) bool {
	record := l.steps[p]
	isFault := record.author == User && isComparedFault(p)
	changesDraws := p.Timing.Keyed != p.Parent.Timing.Keyed && !sim.IsDeferredKey(p.Timing.Keyed)
	return isFault || record.userDelays != nil || record.startedWhatIf != nil || changesDraws
}

// originOf returns the run at the start of a window, from which all sides of a comparison are played. If the
// user's run is a what-if there, so is the result. Otherwise the scheduler drives it.
func (l *InputLog) originOf(w window, s *sim.Sim) (origin Runner) {
	if whatIf := l.whatIfToFollow(w); whatIf.isScriptActive() {
		origin = *whatIf
	} else {
		origin = newUnscriptedRun(s.Fork(w.first()))
	}

	// All sides must use the same table of random latencies as the user's run.
	if origin.LatencyKey == "" {
		origin.LatencyKey = l.actionsAtStart(w).LatencyKey
	}
	return origin
}

// whatIfToFollow returns the what-if that drives the compared part of the user's run, in its state at the start of
// that part. It returns nil if there is none, or if the user has abandoned it on the way, because
// following its script would then not reproduce the user's run.
func (l *InputLog) whatIfToFollow(compared window) *Runner {
	if !l.IsWhatIf(compared.last()) {
		return nil
	}
	if newWhatIf := l.actionsAtStart(compared).NewWhatIf; newWhatIf != nil {
		return newWhatIf
	}

	// No what-if starts here, but an older one may be under way. Each step's record has its state after that step.
	stepBeforeComparison := l.steps[compared.first()]
	return stepBeforeComparison.whatIfAfter
}

// actionsAtStart returns the user's actions at the first point of a window, such as delaying a message.
// They are stored with the following step, or are still pending if there is none.
func (l *InputLog) actionsAtStart(w window) Pending {
	if len(w.points) == 1 {
		return l.PendingAt(w.first())
	}
	return l.PendingBefore(w.points[1])
}
