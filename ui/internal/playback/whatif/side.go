package whatif

import (
	"slices"
	"sort"
	"time"

	"synod/engine"
	"synod/engine/timeline"
)

// side is one of the runs in a comparison. The script or the scheduler drives it, and it repeats some of the user's inputs.
type side struct {
	Run
	experiment *experiment
	inputs     []input // still to come
	path       []visit // from the experiment's origin to the current point

	isPastUserRun   bool // it has passed the end of the experiment's window
	hasSkippedFault bool // one of its faults was impossible
	stepsPostponed  int  // how long the next input has waited
}

// visit is a point of a side, and when the side was there.
type visit struct {
	point *timeline.Point
	at    logicalTime
}

// horizon is how far all sides of an experiment are played.
type horizon struct {
	scriptSteps   int  // the script is followed up to this step
	runsScheduler bool // the scheduler goes on after the script, as far as the other fields demand

	requests   int           // until so many requests have ended or are blocked
	idleUntil  time.Duration // until this logical time, unless a further request would begin first
	minElapsed time.Duration // until this logical time, whatever the clients do
}

// newSide returns a run for one side of the comparison. It is at the experiment's origin, and has no inputs yet.
func (x *experiment) newSide() *side {
	s := &side{Run: x.origin, experiment: x}
	s.requests = pendingRequests(s.World())
	s.extendPath()
	return s
}

// extendPath appends the current point to the side's path. It must be called after each step.
func (s *side) extendPath() { s.path = append(s.path, visit{point: s.Point, at: s.logicalTime}) }

// start returns the side's first point, where the comparison begins.
func (s *side) start() *timeline.Point { return s.path[0].point }

// isWithinBudget reports whether this side of a comparison may take another step. The budget stops a run that
// would never finish its requests.
func (s *side) isWithinBudget() bool {
	userSteps := len(s.experiment.window.points)
	scriptSteps := s.logicalTime.scriptSteps - s.path[0].at.scriptSteps

	budget := 2 * max(userSteps, scriptSteps) // a run without a crash sends more messages in the same time
	budget += MaxRequestSteps                 // to finish the last requests
	if s.script != nil {
		budget += MaxRequestSteps // for scripted steps to wait for earlier requests
	}
	return len(s.path) <= budget
}

// playTo plays this side of a comparison up to the horizon h. It can be called again with a later horizon.
func (s *side) playTo(h horizon) {
	for s.isWithinBudget() && s.advance(h) {
	}
}

// stepPreview is the step that the script or the scheduler would take next on a side.
type stepPreview struct {
	exists          bool
	after           Run // a copy of the run that has taken the step
	isWithinHorizon bool
}

// comesAfter reports whether the step is later than t. A step that does not exist is later than any time.
func (p *stepPreview) comesAfter(t logicalTime) bool {
	return !p.exists || p.after.logicalTime.isAfter(t)
}

// advance plays one event on this side of a comparison. It merges the user's inputs, in order of time, with the
// steps of the script or the scheduler. It returns false at the horizon h, or if nothing is left to happen.
func (s *side) advance(h horizon) bool {
	next := s.previewStep(h)
	if s.playInputDueBefore(&next) {
		return true
	}

	// Other scheduler settings apply after the end of the user's run, so the next call has to preview the step again.
	if !s.isPastUserRun && next.comesAfter(s.experiment.userEndTime) {
		s.isPastUserRun = true
		return true
	}

	isNeeded := next.isWithinHorizon || len(s.inputs) > 0 // all inputs are played, even beyond the horizon
	if !next.exists || !isNeeded {
		return false
	}
	s.Run = next.after
	s.extendPath()
	return true
}

// previewStep tries the script's next step on a copy of the run. If the script is over, it hands the run to the
// scheduler and previews the scheduler's step instead.
func (s *side) previewStep(h horizon) stepPreview {
	trial := s.Run
	if trial.stepWhatIf() {
		return stepPreview{exists: true, after: trial, isWithinHorizon: trial.logicalTime.scriptSteps <= h.scriptSteps}
	}

	s.Run = trial // no step was taken, but the trial has recorded that the script is over
	if s.isPastUserRun {
		s.useCurrentSettings()
	} else {
		s.usePastSettings()
	}
	return s.previewSchedulerStep(h)
}

// previewSchedulerStep tries the scheduler's next step on a copy of the run, and decides whether the step is
// within the horizon h, where the comparison stops.
func (s *side) previewSchedulerStep(h horizon) stepPreview {
	isBusy := s.hasUnfinishedRequests(h.requests)
	trial := s.Run
	exists := trial.stepScheduler(isBusy)
	stepTime := trial.logicalTime.elapsed

	// Once the compared requests have ended, their messages may still arrive, but no further request begins.
	startsRequest := trial.Point.Choice.Verb == engine.CallOp
	isWindingDown := !startsRequest && (s.isSettling() || stepTime <= h.idleUntil)
	isNeeded := isBusy || isWindingDown || stepTime < h.minElapsed
	return stepPreview{exists: exists, after: trial, isWithinHorizon: h.runsScheduler && isNeeded}
}

// useCurrentSettings gives this side's scheduler the settings that the user has now. They apply to the steps
// after the end of the user's run.
func (s *side) useCurrentSettings() {
	x := s.experiment
	s.Settings = x.currentSettings
	s.SetConditions(x.currentConditions)

	// Even if the user has since switched the automatic clients off, this side gets as many requests as the user's.
	if x.pastConditions.Clients && len(s.requests) < len(x.userSide.requests) {
		s.Clients = true
	}
}

// usePastSettings gives this side's scheduler the settings that the user's run had at the same logical time.
func (s *side) usePastSettings() {
	s.SetConditions(s.experiment.pastConditions)

	// Adopt the seed and the latency of the user's next step, or of the last step if none follows.
	userPath := s.experiment.userSide.path
	last := len(userPath) - 1
	next := sort.Search(last, func(i int) bool { return userPath[i].at.isAfter(s.logicalTime) })
	if timing := userPath[next].point.Timing; timing.Timed() {
		s.Adopt(timing)
	}
}

// hasUnfinishedRequests reports whether a comparison of n requests has to keep playing this side, because one of
// the requests has yet to be made or can still make progress.
func (s *side) hasUnfinishedRequests(n int) bool {
	hasAutomaticClients := s.Clients
	if hasAutomaticClients && len(s.requests) < n {
		return !s.areClientsStuck()
	}

	return slices.ContainsFunc(s.World().History().AllPending(), func(op *engine.Op) bool {
		return !s.isSurplusRequest(op, n) && s.canProgress(op)
	})
}

// areClientsStuck reports whether clients are waiting on a blocked cluster, and none of them can make progress.
func (s *side) areClientsStuck() bool {
	pending := s.World().History().AllPending()
	return len(pending) > 0 && !slices.ContainsFunc(pending, s.canProgress) && isClusterBlocked(s.World())
}

// isSurplusRequest reports whether an automatic client has called op after the side's first n requests.
// A comparison does not wait for such a request, since automatic clients never stop.
func (s *side) isSurplusRequest(op *engine.Op, n int) bool {
	for i, request := range s.requests {
		if request.opID == op.ID {
			return i >= n && request.isAutomatic()
		}
	}
	return false
}

// alignPaths returns the frames of a side-by-side playback of two runs. Each frame has the points at which the
// runs are at one logical time.
func alignPaths(left, right []visit) (frames [][2]*timeline.Point) {
	for {
		frames = append(frames, [2]*timeline.Point{left[0].point, right[0].point})

		// As in a merge, the side with the earlier next step moves. On a tie, both do.
		movesLeft, movesRight := len(left) > 1, len(right) > 1
		if movesLeft && movesRight {
			movesLeft = !left[1].at.isAfter(right[1].at)
			movesRight = !right[1].at.isAfter(left[1].at)
		}

		if !movesLeft && !movesRight {
			return frames
		}
		if movesLeft {
			left = left[1:]
		}
		if movesRight {
			right = right[1:]
		}
	}
}
