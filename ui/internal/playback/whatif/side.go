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
	scriptSteps      int  // the script is followed up to this step
	goesBeyondScript bool // the scheduler goes on after the script, as far as the other fields demand

	requestCount int           // until so many requests have ended or are blocked
	idleUntil    time.Duration // until this logical time, unless a further request would begin first
	minElapsed   time.Duration // until this logical time, whatever the clients do
}

// newSide returns a run for one side of the comparison. It starts as a copy of origin, and has no inputs yet.
func (x *experiment) newSide(origin Run) *side {
	s := &side{Run: origin, experiment: x}
	s.requests = pendingRequests(s.World())
	s.appendPointToPath()
	return s
}

// appendPointToPath appends the current point to the side's path. It must be called after each step.
func (s *side) appendPointToPath() { s.path = append(s.path, visit{point: s.Point, at: s.logicalTime}) }

// start returns the side's first point, where the comparison begins.
func (s *side) start() *timeline.Point { return s.path[0].point }

// isWithinBudget reports whether this side of a comparison may take another step. The budget stops a run that
// would never finish its requests.
func (s *side) isWithinBudget() bool {
	// The side has to cover the user's run, and may follow the script beyond the point where the user has stopped.
	scriptStepsAtStart := s.path[0].at.scriptSteps
	scriptStepsPlayed := s.logicalTime.scriptSteps - scriptStepsAtStart
	stepsToCover := max(s.experiment.countUserPoints(), scriptStepsPlayed)

	// The same period can take more steps here. For example, a host that the user has crashed may be up on
	// this side, and keep sending messages.
	budget := 2 * stepsToCover
	budget += MaxRequestSteps // to finish the last requests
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
	reached.requestCount = max(planned.requestCount, len(s.requests))

	// If the faults have changed the script's outcome, the scheduler has played on to finish the open requests.
	if s.endsUnlikeScript {
		reached.goesBeyondScript = true
	}

	if s.phase == followingScript {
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
	next := s.prepareNextStep(h)
	if s.playInputDueBefore(&next) {
		return true
	}

	// Beyond the user's run, prepareNextStep uses the current scheduler settings instead of the recorded ones.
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
	s.appendPointToPath()
	return true
}

// prepareNextStep returns a preview of the next step on this side of a comparison, which stops at the horizon h.
// The step comes from the script if that has one left. Otherwise prepareNextStep ends the side's script, configures
// its scheduler, and previews the scheduler's step. The side stays at its point in both cases.
func (s *side) prepareNextStep(h horizon) stepPreview {
	afterStep, hasScriptedStep := s.previewOrEndScript()
	if hasScriptedStep {
		isWithinHorizon := afterStep.logicalTime.scriptSteps <= h.scriptSteps
		return stepPreview{exists: true, after: afterStep, isWithinHorizon: isWithinHorizon}
	}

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

// previewSchedulerStep tries the scheduler's next step on a copy of the run. The horizon h defines where the
// comparison stops. The step is within h if h allows steps beyond the script, and the run still has work to do:
// finishing its first h.requestCount requests, or their aftermath, such as delivering the last messages.
func (s *side) previewSchedulerStep(h horizon) stepPreview {
	hasOpenRequests := s.hasUnfinishedRequests(h.requestCount)

	trial := s.Run
	hasStep := trial.stepScheduler()
	if hasStep && hasOpenRequests {
		trial.lastBusyAt = trial.Now() // the time allowed for the last messages counts from here
	}

	hasWorkToDo := hasOpenRequests || s.needsStepAfterRequests(&trial, h)
	return stepPreview{exists: hasStep, after: trial, isWithinHorizon: h.goesBeyondScript && hasWorkToDo}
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
	return s.areLastMessagesArriving()
}

// useCurrentSettings configures the scheduler on this side of a comparison as the user has configured it now.
// It is called before each step beyond the end of the user's run.
func (s *side) useCurrentSettings() {
	x := s.experiment
	s.Settings = x.currentSettings       // for the seed and the latency
	s.SetConditions(x.currentConditions) // for the loss rate, the slow network and the automatic clients

	// The user may have run with automatic clients, and then switched them off. They stay on here, one step at
	// a time, until this side has made as many requests as the user's run.
	userRunHadAutomaticClients := x.pastConditions.Clients
	hasFewerRequests := len(s.requests) < len(x.userSide.requests)
	if userRunHadAutomaticClients && hasFewerRequests {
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
