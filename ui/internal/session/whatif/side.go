package whatif

import (
	"slices"
	"sort"
	"time"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/timeline"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/narrate/recap"
)

// side is one of the runs in a comparison. The script or the scheduler drives it, and it repeats some of the user's inputs.
type side struct {
	Runner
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

	requestCount int           // automatic clients go on until the user's side has so many requests
	idleUntil    time.Duration // until this logical time
	minElapsed   time.Duration // and until just before this one
}

// newSide returns a run for one side of the comparison. It starts as a copy of origin, and has no inputs yet.
func (x *experiment) newSide(origin Runner) *side {
	s := &side{Runner: origin, experiment: x}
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
	reached.requestCount = max(planned.requestCount, s.countRequests())

	// If the faults have changed the script's outcome, the scheduler has played on to finish the open requests.
	// It has yet to do so for a repair that they have put off.
	if s.endsUnlikeScript || (!s.isScriptActive() && s.awaitsRepair()) {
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
	after           Runner // a copy of the run that has taken the step
	isWithinHorizon bool
	isAutomaticCall bool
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

	switch {
	case next.isAutomaticCall && s == s.experiment.userSide:
		s.experiment.addAutomaticCall(next.after.Point)
	case next.isAutomaticCall:
		s.takeOwnCall(next.after)
	default:
		s.Runner = next.after
		s.appendPointToPath()
	}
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
	s.Clients = s.Clients || s.isStalledInLine() || s.findStoppedHolder() != ""
}

// previewSchedulerStep tries the scheduler's next step on a copy of the run. The step is within the horizon h if h
// allows steps beyond the script, and the run still has work to do: making or finishing its requests, or their
// aftermath, such as delivering the last messages.
func (s *side) previewSchedulerStep(h horizon) stepPreview {
	hasOpenRequests := s.hasOpenRequests() && !s.isHopeless(h)
	hasOpenRequests = hasOpenRequests || s.awaitsRepair()
	wantsRequest := s.countRequests() < h.requestCount || s.isStalledInLine()
	holder := s.findStoppedHolder()
	isRefused := func(c engine.Choice) bool {
		switch {
		case c.Verb != engine.CallOp:
			return false
		case holder != "":
			return c.From != holder
		case wantsRequest:
			return false
		}
		return !s.isRepetition(c)
	}

	trial := s.Runner
	if !trial.StepExcept(isRefused) {
		return stepPreview{}
	}
	trial.tickLogicalTime()
	awaitsLeader := s.awaitsLeader()
	if hasOpenRequests || (awaitsLeader && !lacksLeader(trial.World())) {
		trial.lastBusyAt = trial.Now() // the time allowed for the last messages counts from here
	}

	isCall := trial.Point.Choice.Verb == engine.CallOp
	stepTime := trial.logicalTime.elapsed
	hasWorkToDo := hasOpenRequests || isCall || stepTime < h.minElapsed || stepTime <= h.idleUntil ||
		s.areLastMessagesArriving() || s.awaitsAutomaticCall(wantsRequest) || awaitsLeader
	return stepPreview{exists: true, after: trial, isWithinHorizon: h.goesBeyondScript && hasWorkToDo, isAutomaticCall: isCall}
}

// awaitsRepair reports whether a node has answered a read, and has yet to repair the stale copies that it found. A
// comparison that stopped there would claim that the faults prevent the repair.
func (s *side) awaitsRepair() bool {
	w := s.World()
	return slices.ContainsFunc(w.System().Nodes(), func(n engine.NodeSpec) bool {
		role := declare.RoleOf(w.System(), n.ID)
		return role.OwesRepair != nil && w.Up(n.ID) && role.OwesRepair(w.Node(n.ID))
	})
}

// isHopeless reports whether a cluster with leaders is still blocked long after it should have elected one. Its
// clients may retry for ever.
func (s *side) isHopeless(h horizon) bool {
	return hasLeaders(s.World()) && s.logicalTime.elapsed > max(h.minElapsed, h.idleUntil)+electionTime && recap.HasObstacle(s.World())
}

// maxElectionTime allows for a few split votes.
const maxElectionTime = 3 * electionTime

// awaitsLeader reports whether the cluster is in the middle of an election, which decides the fate of its
// uncommitted writes.
func (s *side) awaitsLeader() bool {
	return lacksLeader(s.World()) && s.Now() < s.lastBusyAt+maxElectionTime && !recap.HasObstacle(s.World())
}

// lacksLeader reports whether the protocol has leaders, and none is up.
func lacksLeader(w *engine.World) bool {
	return hasLeaders(w) && !slices.ContainsFunc(w.System().Nodes(), func(n engine.NodeSpec) bool { return outlook.ClaimsLeadership(w, n.ID) })
}

// hasLeaders reports whether the protocol of w has a role that can lead.
func hasLeaders(w *engine.World) bool {
	return slices.ContainsFunc(w.Protocol().Roles, func(r engine.Role) bool { return r.Leads != nil })
}

// awaitsAutomaticCall reports whether an automatic client is going to make a further request, if that is wanted,
// or a retry. Clients wait for a leader, so a blocked cluster gets only the time that an election would take.
func (s *side) awaitsAutomaticCall(wantsRequest bool) bool {
	if !s.PlansRequest() {
		return false
	}
	if !wantsRequest && !s.canRetry() {
		return false
	}
	return s.Now() < s.lastBusyAt+electionTime || (wantsRequest && !recap.HasObstacle(s.World()))
}

// useCurrentSettings configures the scheduler on this side of a comparison as the user has configured it now.
// It is called before each step beyond the end of the user's run.
func (s *side) useCurrentSettings() {
	x := s.experiment
	s.Settings = x.currentSettings           // for the seed and the latency
	s.SetConditions(x.currentConditions)     // for the loss rate, the slow network and the automatic clients
	s.Clients = s.Clients && s == x.userSide // the other sides get its calls as inputs
}

// usePastSettings gives this side's scheduler the settings that the user's run had at the same logical time.
func (s *side) usePastSettings() {
	s.SetConditions(s.experiment.pastConditions)
	s.Clients = false // their calls are inputs

	if timing := s.findUsersNextPoint().Timing; timing.Timed() {
		s.Adopt(timing) // the seed and the latency
	}
}

// findUsersNextPoint returns the first point of the user's side that is later than this side, or else its last.
func (s *side) findUsersNextPoint() *timeline.Point {
	userPath := s.experiment.userSide.path
	next := sort.Search(len(userPath)-1, func(i int) bool { return userPath[i].at.isAfter(s.logicalTime) })
	return userPath[next].point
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
