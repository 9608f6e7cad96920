package whatif

import (
	"cmp"
	"fmt"
	"slices"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/internal/freeplay/sim"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/narrate/recap"
)

// scriptRun is the rest of a script as it runs without the user's faults, from the point at which a what-if begins.
type scriptRun struct {
	steps  []sim.Event
	states []*sim.Fork // after 0, 1, 2, … of the steps

	// If the steps come from a what-if's entry, their timings are completed as they are played.
	whatIf script.Entry
	lines  []int // the index of each step in whatIf.Rest
}

// scriptStep is a step of a scriptRun, with the states around it.
type scriptStep struct {
	before, after    *sim.Fork
	isRequestOrFault bool // a repair, such as a restart, counts as a fault
}

// stateAfter returns the state after the first n steps of the script, or nil if the script is shorter.
// A recording may be long, so the states are computed on demand and cached.
func (s *scriptRun) stateAfter(n int) *sim.Fork {
	for len(s.states) <= min(n, len(s.steps)) {
		played := len(s.states) - 1 // states[0] is the initial state
		next := *s.states[played]
		if s.lines != nil {
			s.steps[played].Timing = s.whatIf.Rest[s.lines[played]].Timing(next.Point)
		}
		if !next.Take(s.steps[played]) {
			s.steps = s.steps[:played] // a script ends at a step that is impossible
			break
		}
		s.states = append(s.states, &next)
	}

	if n > len(s.steps) {
		return nil
	}
	return s.states[n]
}

// step returns the script's step with index i, or false if the script is shorter.
func (s *scriptRun) step(i int) (scriptStep, bool) {
	after := s.stateAfter(i + 1)
	if after == nil {
		return scriptStep{}, false
	}

	before := s.stateAfter(i)
	isRequest := after.Point.Choice.Verb == engine.CallOp
	isFaultOrRepair := before.IsInjected(after.Point)
	return scriptStep{before: before, after: after, isRequestOrFault: isRequest || isFaultOrRepair}, true
}

// savesForLater reports whether the script, after stepsDone steps, deliberately leaves the message of c in flight,
// for example to deliver a stale Accept after a new leader has taken over.
func (s *scriptRun) savesForLater(stepsDone int, c engine.Choice) bool {
	isScriptOver := stepsDone == len(s.steps)
	if !c.Verb.OfMessage() || isScriptOver {
		return false
	}

	// In simulated time, a message arrives when it is due, unless it is held back.
	if nextStep := s.steps[stepsDone]; nextStep.Timing.Timed() {
		return s.stateAfter(stepsDone).IsOverdue(c)
	}

	// An untimed script has no due times, so look for a later step that uses the message.
	const maxLookahead = MaxRequestSteps // as far as a comparison follows the script
	for ahead := 1; ahead <= maxLookahead; ahead++ {
		later := s.stateAfter(stepsDone + ahead)
		if later == nil {
			break
		}
		if usesSameMessage(later.Point.Choice, c) {
			return true
		}
	}
	return false
}

// usesSameMessage reports whether c delivers, drops or duplicates the message that other acts on.
func usesSameMessage(c, other engine.Choice) bool {
	other.Verb = c.Verb // the other fields identify the message
	return c.Verb.OfMessage() && c == other
}

// newWhatIf returns a run that starts at from and follows the steps of a what-if's entry.
func newWhatIf(from sim.Fork, whatIf script.Entry) *Runner {
	r := newScriptedRun(from, nil)
	r.script.whatIf = whatIf
	for i, e := range whatIf.Rest {
		if e.Kind == script.Choose {
			r.script.steps = append(r.script.steps, sim.Event{Choice: e.Choice, Timing: e.Timing(&timeline.Point{})})
			r.script.lines = append(r.script.lines, i)
		}
	}
	return &r
}

// restOfScript returns the entry of a what-if that begins where the run is.
func (r *Runner) restOfScript() script.Entry {
	whatIf := r.script.whatIf
	if done := r.logicalTime.scriptSteps; done > 0 {
		whatIf.Rest = whatIf.Rest[r.script.lines[done-1]+1:]
	}
	return whatIf
}

// Visit is a point of a run that follows a script, with the number of the script's steps that are done there.
type Visit struct {
	Point       *timeline.Point
	ScriptSteps int
}

// ReplayOnCluster plays the steps that lead on from one state on another cluster, which begins at start. As in a what-if,
// the scheduler finishes the requests that the steps would leave open. skipped has the impossible requests and faults.
func ReplayOnCluster(start, from sim.Fork, steps []script.Entry) (visits []Visit, skipped []*timeline.Point) {
	r := newWhatIf(from, script.Entry{Rest: steps}).onCluster(start)
	for len(visits) < 3*len(steps)+2*MaxRequestSteps {
		if next, exists := r.script.step(r.logicalTime.scriptSteps); exists {
			r.LatencyKey = next.after.Point.Timing.Keyed // the steps may be a recorded experiment
		}
		if !r.stepAlongScript() {
			break
		}
		visits = append(visits, Visit{r.Point, r.logicalTime.scriptSteps})
	}
	return visits, r.skipped
}

// newScriptedRun returns a run that starts at from and follows the given steps as its script.
func newScriptedRun(from sim.Fork, steps []sim.Event) Runner {
	r := newUnscriptedRun(from)
	r.SetConditions(sim.Conditions{}) // no automatic clients or random losses: the script has its own
	r.script = &scriptRun{steps: steps, states: []*sim.Fork{&from}}
	r.phase = followingScript
	return r
}

// onCluster returns a copy of an unplayed run that follows the same script on another cluster, beginning at start.
func (r *Runner) onCluster(start sim.Fork) Runner {
	moved := *r
	moved.Fork = start
	moved.SetConditions(sim.Conditions{}) // no automatic clients or random losses: the script has its own
	return moved
}

// stepsLeft returns the number of steps of its script that a run has yet to take or skip.
func (r *Runner) stepsLeft() int { return len(r.script.steps) - r.logicalTime.scriptSteps }

// undisturbedState returns the state that the script reaches without the user's faults, when it has got as far as this run.
func (r *Runner) undisturbedState() *sim.Fork { return r.script.stateAfter(r.logicalTime.scriptSteps) }

// followScript takes one step along the script, and reports whether there was one. The user's faults may require
// an extra step first, such as a retry. They may also have made scripted steps impossible, and those are skipped.
func (r *Runner) followScript() (hasMoved bool) {
	hasMoved = r.restartWipedHost()
	for !hasMoved { // each further round follows a skipped step
		next, hasNext := r.script.step(r.logicalTime.scriptSteps)
		if !hasNext {
			// Requests that are finished at the end of the undisturbed script may still be open here.
			return r.stepLaggingRequests(r.undisturbedState())
		}

		hasMoved = r.takeExtraStepBefore(next) || r.waitBefore(next) || r.takeOrSkip(next)
	}
	return true
}

// restartWipedHost restarts a host that has lost data in the user's crash, and reports whether it did. While the host
// is down, the run shows only the effect of the crash, and not that of the loss.
func (r *Runner) restartWipedHost() bool {
	i := slices.IndexFunc(r.crashesByUser, losesData)
	if i < 0 {
		return false
	}

	restart := engine.Choice{Verb: engine.RestartHost, From: r.crashesByUser[i].From}
	r.forgetCrash(restart.From)
	if r.Point.Timing.Timed() {
		return r.InjectAt(restart, r.Now())
	}
	return r.InjectUntimed(restart)
}

// losesData reports whether c is a crash that loses more than the memory, such as the disk.
func losesData(c engine.Choice) bool { return c.Verb == engine.CrashHost && c.Kind != "" }

// waitBefore makes a request or a fault of the script wait for all requests that the undisturbed script had finished
// before it. It takes one step towards that, and reports whether it did.
func (r *Runner) waitBefore(next scriptStep) bool {
	if !next.isRequestOrFault {
		return false
	}
	if r.stepLaggingRequests(next.before) {
		return true
	}

	// If waiting has made the step late, the rest of the script is postponed by the same time.
	plannedTime := next.after.Now()
	r.Lag = max(r.Lag, r.Now()-plannedTime)
	return false
}

// isReservedForScript reports whether c would take the only copy of a message that the script needs later. If there
// are several copies, as after a retransmission, one is free to take.
func (r *Runner) isReservedForScript(c engine.Choice) bool {
	if !r.script.savesForLater(r.logicalTime.scriptSteps, c) {
		return false
	}

	delivery := c
	delivery.Verb = engine.DeliverMsg
	copiesByDelivery := r.World().Twins()
	return copiesByDelivery[delivery] < 2
}

// maxStepsAtInstant bounds the extra steps between which no time passes.
const maxStepsAtInstant = 12

// takeExtraStepBefore takes a step that the script lacks and that is due before the script's next step, such as
// the delivery of a refusal that the user's fault has caused. It reports whether it took one.
func (r *Runner) takeExtraStepBefore(next scriptStep) bool {
	// A hand-written script has no times. If its next request or fault has to wait for a stuck request, the run
	// switches simulated time on, so that the stuck request can time out. An extra step would be untimed like the
	// script, and an untimed step restarts all timers. So no extra step may interrupt that wait.
	isScriptUntimed := !next.after.Point.Timing.Timed()
	hasSwitchedTimeOn := isScriptUntimed && r.Point.Timing.Timed()
	if next.isRequestOrFault && hasSwitchedTimeOn {
		return false
	}

	if r.logicalTime.stepsAtInstant >= maxStepsAtInstant { // two nodes may answer each other for ever
		return false
	}
	return r.CatchUp(next.before, next.after, r.isReservedForScript)
}

// stepLaggingRequests takes one step if a request is still open in this run but finished in undisturbed, the state
// at the same place in the script without the user's faults. It reports whether it took one. Without these steps,
// a scripted read would overtake a write that a fault has slowed down.
//
// The step never uses a message that is reserved for a later step of the script.
func (r *Runner) stepLaggingRequests(undisturbed *sim.Fork) bool {
	if !r.hasWaitStepsLeft() || !r.lagsBehind(undisturbed) {
		return false
	}
	r.stepsWaited++

	// An untimed script may never deliver some messages, such as a third reply when two make a quorum.
	// They are slow, not lost, so they arrive before any timeout.
	if !r.Point.Timing.Timed() {
		isDelivered := r.DeliverOldestExcept(r.isReservedForScript)
		if isDelivered {
			return true
		}
	}

	// Otherwise take the event that is due next. If that is a timeout for lack of a reserved message, the user
	// should learn that the script has caused it.
	hasMoved := r.StepExcept(func(c engine.Choice) bool {
		// A client whose request is open in an untimed script too is kept waiting by the script, and not by the fault.
		isKeptWaiting := c.Verb == engine.FireTimer && r.World().System().Role(c.From).Client &&
			!undisturbed.Point.Timing.Timed() && undisturbed.World().History().Pending(c.From) != nil
		return (isKeptWaiting && r.nameWithheld(c.From) != "") || r.isReservedForScript(c)
	})
	if hasMoved {
		r.recordCauseIfTimeout()
	}
	return hasMoved
}

// recordCauseIfTimeout checks whether the last step was the timeout of a node whose message the script withholds.
// It records the first such message, so that the comparison can explain the timeout to the user.
func (r *Runner) recordCauseIfTimeout() {
	w, node := r.World(), r.Point.Choice.From
	if r.Point.Choice.Verb != engine.FireTimer || r.scriptedTimeout != "" {
		return
	}

	// A node that is cut off from a quorum would time out with the message too.
	if message := r.nameWithheld(node); message != "" && recap.FindObstacle(outlook.Of(w).Waits, node) == "" {
		r.scriptedTimeout = narrate.Clean(recap.NameNode(w, node) + " timed out while the script held back " + message)
	}
}

// nameWithheld returns the name of a deliverable message from or to node that the script reserves for a later
// step, or "". Such a message may explain a timeout that the user would otherwise blame on their own fault.
func (r *Runner) nameWithheld(node engine.NodeID) string {
	for _, m := range r.World().Flight() {
		c := m.Choice(engine.DeliverMsg)
		if (c.From == node || c.To == node) && r.CanArrive(c) && r.isReservedForScript(c) {
			return explain.NameMessage(r.World(), c)
		}
	}
	return ""
}

// takeOrSkip takes the script's next step, or skips it if it is impossible or would undo a crash by the user.
// Either way, the position in the script advances. It reports whether the run has moved.
//
// The run moves by at most one step per call. So if the hosts' clocks have to advance first, takeOrSkip takes
// only that step, and leaves the scripted step for the next call.
func (r *Runner) takeOrSkip(next scriptStep) (hasMoved bool) {
	snapshot := r.Replay
	isTaken := false
	if !r.undoesUsersCrash(next.after.Point.Choice) {
		isTaken = r.Repeat(next.before, next.after)
	}

	// If Repeat has taken a clock step and then the scripted step, roll back and take only the first.
	stepsTaken := r.Point.Step - snapshot.Point.Step
	if isTaken && stepsTaken > 1 {
		afterClockStep := r.Point.Parent
		r.Replay = snapshot
		r.MoveTo(afterClockStep)
		return true
	}

	if next.isRequestOrFault {
		r.recordScriptedInput(next, isTaken)
	}
	r.advanceScriptPosition()
	return isTaken
}

// undoesUsersCrash reports whether c restarts a host that the user has crashed.
func (r *Runner) undoesUsersCrash(c engine.Choice) bool {
	isOfHost := func(crash engine.Choice) bool { return crash.From == c.From }
	return c.Verb == engine.RestartHost && slices.ContainsFunc(r.crashesByUser, isOfHost)
}

// recordScriptedInput records that the run has taken or skipped a request, a fault or a repair of the script.
// Skipped steps are listed for the user.
func (r *Runner) recordScriptedInput(step scriptStep, isTaken bool) {
	p := step.after.Point
	c := p.Choice
	if c.Verb == engine.CallOp {
		r.trackRequest(requestKey{scriptStep: p.Step}, c, isTaken)
	}
	if c.Verb == engine.CallOp && isTaken {
		r.recordRedirect(c)
	}
	if isTaken && !c.Verb.OfMessage() {
		r.stepsWaited = 0 // after a request, a crash or a repair, the open requests get more time
	}
	if !isTaken && !r.isRedundant(step) {
		r.skipped = append(slices.Clip(r.skipped), p)
	}
}

// recordRedirect notes it if the last step has sent a call of the script to another server, because its own is down.
func (r *Runner) recordRedirect(call engine.Choice) {
	w := r.World()
	planned, used := sim.FindServer(w, call), sim.FindServer(w, r.Point.Choice)
	if used != planned && w.Node(planned) != nil && !w.Up(planned) {
		const format = "%s is down, so the script sends %s to %s instead."
		r.redirect = narrate.Clean(fmt.Sprintf(format, recap.NameNode(w, planned), recap.NameRequest(w, call), recap.NameNode(w, used)))
		r.redirectStep = r.Point.Step
	}
}

// advanceScriptPosition counts one more step of the script as done. Logical time is measured from the latest
// such step, so its other fields restart at zero.
func (r *Runner) advanceScriptPosition() {
	r.logicalTime = logicalTime{scriptSteps: r.logicalTime.scriptSteps + 1}
	r.timeOrigin = r.Now()
}

// isRedundant reports whether nothing is lost by skipping a scripted fault or repair that was impossible. For example,
// the script crashes a host that the user has crashed before.
func (r *Runner) isRedundant(step scriptStep) bool {
	w, c := r.World(), step.after.Point.Choice
	switch c.Verb {
	case engine.CrashHost:
		losesStorage := c.Kind != "" // such a crash does more than take the host down
		return !losesStorage && !w.HostUp(engine.HostID(c.From))
	case engine.RestartHost:
		return w.HostUp(engine.HostID(c.From))
	case engine.HealLink:
		return true // it is impossible only if nothing is cut
	case engine.DropMsg:
		if !step.before.CanArrive(c) { // the drop only cleared away what the script's crash or partition had stopped
			return true
		}
		// The script wants the message not to arrive. The drop was impossible, so a sender that is down has never sent it.
		return !w.Up(c.From) || !r.CanArrive(c)
	}
	return false
}

// hasOutcomeOfScript reports whether the run ends as its script does without the user's faults: with the same
// results of requests, chosen values and violations, and with no more stuck attempts.
func (r *Runner) hasOutcomeOfScript() bool {
	start, scriptEnd := r.script.stateAfter(0), r.undisturbedState()
	return haveSameResults(start.World(), &r.Fork, scriptEnd) &&
		slices.Equal(recap.ChosenValues(r.World()), recap.ChosenValues(scriptEnd.World())) &&
		slices.Equal(violatedAt(r.Point), violatedAt(scriptEnd.Point)) &&
		countStuckAttempts(r.World()) <= countStuckAttempts(scriptEnd.World())
}

// haveSameResults reports whether two runs from the state start have made the same requests with the same results,
// in any order.
func haveSameResults(start *engine.World, a, b *sim.Fork) bool {
	opsA, opsB := opsSince(start, a.World()), opsSince(start, b.World())
	byID := func(x, y *engine.Op) int { return cmp.Compare(x.ID, y.ID) }
	slices.SortFunc(opsA, byID)
	slices.SortFunc(opsB, byID)

	return slices.EqualFunc(opsA, opsB, func(inA, inB *engine.Op) bool {
		return inA.ID == inB.ID && finalResult(a, inA) == finalResult(b, inB)
	})
}

// countStuckAttempts returns the number of attempts that can only end in a timeout.
func countStuckAttempts(w *engine.World) (n int) {
	for _, wait := range outlook.Of(w).Waits {
		if !wait.CanFinish && !wait.IsPassive {
			n++
		}
	}
	return n
}

// describeSkipped returns a sentence such as "Skipped from the script: the restart of A2.", or "" for no steps.
func describeSkipped(steps []*timeline.Point) string {
	if len(steps) == 0 {
		return ""
	}
	return "Skipped from the script: " + listSteps(steps) + "."
}

// listSteps names the first two of some requests, faults and repairs, and counts the rest.
func listSteps(steps []*timeline.Point) string {
	const maxNamed = 2

	// Requests, crashes and restarts come first: a skipped drop is mostly a consequence of those.
	var names, ofMessages []string
	for _, p := range steps {
		if name := Describe(p.Parent.State(), p.Choice); p.Choice.Verb.OfMessage() {
			ofMessages = append(ofMessages, name)
		} else {
			names = append(names, name)
		}
	}
	names = append(names, ofMessages...)
	if len(names) > maxNamed {
		names = append(names[:maxNamed], fmt.Sprintf("%d more", len(names)-maxNamed))
	}
	return narrate.Clean(prose.List(names))
}
