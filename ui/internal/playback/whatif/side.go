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

	isBeyondUserRun bool // it has passed the end of the experiment's window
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

// newSide returns a run for one side of the comparison. It starts as a copy of origin, and has no inputs yet.
func (x *experiment) newSide(origin Run) *side {
	s := &side{Run: origin, experiment: x}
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

// reachedHorizon returns the limits up to which this side of a comparison was really played, so that the other
// side can be played equally far. Only a script can make them differ from the planned limits.
func (s *side) reachedHorizon(planned horizon) horizon {
	if s.script == nil {
		return planned
	}

	// The script may have made further requests.
	reached := planned
	reached.requests = max(planned.requests, len(s.requests))

	// If the faults have changed the script's outcome, the scheduler has played on to finish the open requests.
	if s.endsUnlikeScript {
		reached.runsScheduler = true
	}

	if stoppedMidScript := s.phase == followingScript; stoppedMidScript {
		reached.scriptSteps = s.logicalTime.scriptSteps
	}
	return reached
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

// advance plays at most one event on this side of a comparison, and reports whether it should be called again.
// It merges the user's inputs, in order of time, with the steps of the script or the scheduler. It returns false
// at the horizon h, or if nothing is left to happen.
func (s *side) advance(h horizon) bool {
	next := s.previewStep(h)
	if s.playInputDueBefore(&next) {
		return true
	}

	// Beyond the user's run, previewStep uses the current scheduler settings instead of the recorded ones.
	// That makes this preview outdated, so leave the step to the next call.
	crossesEndOfUserRun := !s.isBeyondUserRun && next.comesAfter(s.experiment.userEndTime)
	if crossesEndOfUserRun {
		s.isBeyondUserRun = true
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

// previewStep tries the next step of this side of a comparison on a copy of its run. The step comes from the script.
// If the script is over, previewStep switches the side to the scheduler, and tries the scheduler's step instead.
func (s *side) previewStep(h horizon) stepPreview {
	trial := s.Run
	if hasScriptedStep := trial.stepWhatIf(); hasScriptedStep {
		isWithinHorizon := trial.logicalTime.scriptSteps <= h.scriptSteps
		return stepPreview{exists: true, after: trial, isWithinHorizon: isWithinHorizon}
	}

	s.Run = trial // it is at the same point, but has marked the script as over
	s.configureScheduler()
	return s.previewSchedulerStep(h)
}

// configureScheduler gives this side's scheduler the settings that the user's own run had at the same time.
// After the end of that run, the user's current settings apply.
func (s *side) configureScheduler() {
	if s.isBeyondUserRun {
		s.useCurrentSettings()
	} else {
		s.usePastSettings()
	}
}

// previewSchedulerStep tries the scheduler's next step on a copy of the run, and decides whether the step is
// within the horizon h, where the comparison stops.
func (s *side) previewSchedulerStep(h horizon) stepPreview {
	hasOpenRequests := s.hasUnfinishedRequests(h.requests)
	trial := s.Run
	exists := trial.stepScheduler(hasOpenRequests) // the run tracks when it last had open requests

	isNeeded := hasOpenRequests || s.needsStepAfterRequests(&trial, h)
	return stepPreview{exists: exists, after: trial, isWithinHorizon: h.runsScheduler && isNeeded}
}

// needsStepAfterRequests reports whether this side of a comparison has to take another step although the compared
// requests have ended. trial is a copy of the run that has taken the step.
func (s *side) needsStepAfterRequests(trial *Run, h horizon) bool {
	stepTime := trial.logicalTime.elapsed
	switch {
	case stepTime < h.minElapsed: // the cluster may still be replacing a lost leader
		return true
	case trial.Point.Choice.Verb == engine.CallOp: // a further request is not part of the comparison
		return false
	case stepTime <= h.idleUntil: // the user's own run has lasted this long
		return true
	}
	return s.isSettling() // the last request's messages may still be arriving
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

// hasUnfinishedRequests reports whether this side of a comparison has to play on to finish wantedCount requests,
// because one of them has yet to be made or can still make progress.
func (s *side) hasUnfinishedRequests(wantedCount int) bool {
	hasAutomaticClients := s.Clients
	expectsMoreRequests := hasAutomaticClients && len(s.requests) < wantedCount
	if expectsMoreRequests {
		return !s.areClientsStuck() // stuck clients will never make them
	}

	isWorthWaitingFor := func(op *engine.Op) bool { return !s.isSurplusRequest(op, wantedCount) && s.canProgress(op) }
	return slices.ContainsFunc(s.World().History().AllPending(), isWorthWaitingFor)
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
