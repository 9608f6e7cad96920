package whatif

import (
	"math"
	"slices"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/freeplay/sim"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/delay"
)

// Fault is a fault, usually the user's, together with its repair.
type Fault struct {
	Name   string          // such as "the drop of A's put to B"
	Choice engine.Choice   // for a delay, the delivery
	Before *timeline.Point // where the user has injected it
	// IsEnough is set if it belongs to a smallest set of the faults that reproduces the difference.
	IsEnough bool
	IsByUser bool // only ListFaults sets it
}

// experiment is a part of the user's run, taken apart into an origin and inputs, so that it can be played again
// with any subset of the faults.
type experiment struct {
	inputLog *InputLog
	window   window
	origin   Runner // at the start of the window

	pastConditions    sim.Conditions // within the window
	currentConditions sim.Conditions // after the window
	currentSettings   sim.Settings   // after the window
	// treatsLossesAsInput is set if no conditions reproduce the window, as when the user has changed the loss rate
	// on the way. Random losses then count as inputs.
	treatsLossesAsInput bool
	keepsOwnPace        bool // the baseline's automatic clients choose their own times, while they make the same calls

	userSide                *side
	userEndTime             logicalTime // the end of the window
	faults                  []Fault
	inputs                  []input
	hasHandPickedDeliveries bool
	isReproducible          bool // a side with all inputs takes the same steps as the user's run

	subsetRuns map[faultSet]subsetRun // those that have been played; an experiment has one horizon by then
}

// newExperiment takes a window of the user's run apart into a start state and inputs, so that it can
// be played again with fewer faults.
func newExperiment(l *InputLog, s *sim.Sim, w window) *experiment {
	x := &experiment{inputLog: l, window: w, currentSettings: s.Settings, currentConditions: s.Conditions()}
	x.subsetRuns = map[faultSet]subsetRun{}
	x.origin = l.originOf(x.window, s)
	x.collectInputs()
	x.isReproducible = x.fitPastConditions()
	return x
}

// fitPastConditions sets x.pastConditions (loss rate, slow network) so that a replay reproduces the user's run,
// and reports whether it has succeeded. Under other conditions, a comparison would show differences that no fault has caused.
func (x *experiment) fitPastConditions() bool {
	// The current conditions are preferred, because the run would go on with them after an undo.
	atFirstFault := sim.ConditionsAtFirstFault(x.window.last().Timing, x.origin.World().System())
	for _, candidate := range []sim.Conditions{x.currentConditions, atFirstFault} {
		x.pastConditions = candidate
		if x.reproducesUserRun() {
			return true
		}
	}

	// Neither fits, so the user has changed the conditions on the way. Switch random loss off, and replay each
	// loss as an input instead.
	x.pastConditions = sim.Conditions{Slow: atFirstFault.Slow}
	x.treatsLossesAsInput = true
	x.collectInputs()
	return x.reproducesUserRun()
}

// countUserPoints returns the length of the compared part of the user's run, including its starting point.
func (x *experiment) countUserPoints() int { return len(x.window.points) }

// collectInputs walks through the compared part of the user's run, and lists the actions that a replay has to
// repeat (x.inputs) and the faults among them (x.faults). It discards the results of an earlier call.
func (x *experiment) collectInputs() {
	x.userSide = x.newSide(x.origin)
	x.faults = nil
	x.inputs = nil

	for _, p := range x.window.points[1:] { // the first point is the origin
		x.addDelays(x.inputLog.steps[p].userDelays)
		x.retraceStep(p)
	}

	// x.userSide has now retraced the user's steps, so any further step is new.
	x.origin.KeepsServers = x.userSide.KeepsServers
	x.userEndTime = x.userSide.logicalTime
	x.userSide.isBeyondUserRun = true

	if !x.window.isTruncated() {
		x.addPendingDelays()
		x.addQueuedRequests()
	}
}

// retraceStep moves x.userSide, the comparison's copy of the user's run, to that run's next point p. The run will
// later be replayed with fewer faults. Those replays take the steps of the script and the scheduler by themselves.
// Any other step, such as a crash by the user, is saved as an input for them to repeat.
func (x *experiment) retraceStep(p *timeline.Point) {
	user := x.userSide
	snapshotBefore := user.Fork // a copy, which stays behind when user moves

	hasMovedByScript := user.moveIfScripted(p)
	if hasMovedByScript {
		user.appendPointToPath()
		return
	}

	if p.Choice.Verb == engine.CallOp && x.inputLog.AuthorOf(p) != User {
		x.addAutomaticCall(p)
		return
	}

	if x.isInput(&snapshotBefore, p) {
		user.moveByInput(p)
		advancesClocks := p.Choice.Verb == engine.Wait && p.Timing.Timed()
		if !advancesClocks { // every replay advances its own clocks
			snapshotAfter := user.Fork
			x.addStepInput(input{at: user.logicalTime, choice: p.Choice, userRunBefore: &snapshotBefore, userRunAfter: &snapshotAfter})
		}
	} else {
		user.moveByScheduler(p)
	}
	user.appendPointToPath()
}

// addAutomaticCall moves x.userSide to p, where an automatic client has made a call, and saves the call as an input.
// Such clients react to their results and to outages, so the other sides would ask for other things if they ran them too.
func (x *experiment) addAutomaticCall(p *timeline.Point) {
	user := x.userSide
	before := user.Fork
	in := input{choice: p.Choice, isAutomatic: true, userRunBefore: &before}

	if key, isRetry := user.findRetried(p.Choice); isRetry {
		in.kind = retryInput
		in.retried = key
		user.MoveTo(p)
		user.recordInput(p.Choice)
		user.trackRetry(key)
	} else {
		user.moveByInput(p)
	}
	user.appendPointToPath()

	after := user.Fork
	in.userRunAfter = &after
	in.at = user.logicalTime
	x.inputs = append(x.inputs, in)
}

// isAutomatic reports whether an automatic client has made a request.
func (x *experiment) isAutomatic(key requestKey) bool {
	return slices.ContainsFunc(x.inputs, func(in input) bool { return in.isAutomatic && in.userRunAfter.Point.Step == key.userStep })
}

// addPendingDelays adds the messages that the user has delayed since the last step to the comparison's faults.
//
// It also selects the table of random latencies for x.userSide, the copy of the user's run. A run switches to that
// table at its first fault, and the copy normally learns of the switch from the fault's step. A delay takes no step,
// so the copy would otherwise play on with other latencies than the real run.
func (x *experiment) addPendingDelays() {
	end := x.window.last()
	x.userSide.LatencyKey = x.inputLog.InstructionsAt(end).LatencyKey
	x.addDelays(x.inputLog.PendingAt(end).Delays)
}

// addQueuedRequests adds the requests that the user has queued for busy clients to the comparison. No run has made
// them yet, so they become inputs both for the replays with fewer faults (x.inputs) and for the user's own side.
func (x *experiment) addQueuedRequests() {
	end := x.window.last()
	for i, request := range x.inputLog.queueAt(end, x.inputLog.PendingAt(end).Lines) {
		queued := input{at: x.userEndTime, choice: request.Choice, kind: queuedInput, queuePosition: i + 1}
		x.inputs = append(x.inputs, queued)
		x.userSide.inputs = append(x.userSide.inputs, queued)
	}
}

// isInput reports whether a replay has to be given the step from before to p, because its scheduler would not
// take that step by itself.
func (x *experiment) isInput(before *sim.Fork, p *timeline.Point) bool {
	author := x.inputLog.AuthorOf(p)
	isUnscheduled := !p.Timing.Timed() || delay.IsRelease(p)
	if author == User || isUnscheduled {
		return true
	}
	isScriptedFault := author == Script && before.IsInjected(p)
	if isScriptedFault {
		return true
	}

	// Normally, the scheduler repeats the random losses.
	isRandomLoss := p.Choice.Verb == engine.DropMsg && before.CanArrive(p.Choice) // no crash or cut explains the drop
	return x.treatsLossesAsInput && isRandomLoss
}

// addDelays delays the given deliveries on the user's side of the comparison, and lists each delay as a fault.
func (x *experiment) addDelays(deliveries []engine.Choice) {
	before := x.userSide.Fork
	for _, c := range deliveries {
		in := input{at: x.userSide.logicalTime, choice: c, kind: delayInput, userRunBefore: &before}
		x.addFault(in, DescribeDelay(before.World(), c))
	}
	x.userSide.delayAll(deliveries)
}

// addFault adds a fault and the input that injects it. The input is tied to the fault, so that a replay
// without the fault omits the input.
func (x *experiment) addFault(in input, name string) {
	faultIndex := len(x.faults)
	x.faults = append(x.faults, Fault{Name: narrate.Clean(name), Choice: in.choice, Before: in.userRunBefore.Point})

	in.tiedFaults = []int{faultIndex}
	x.inputs = append(x.inputs, in)
}

// addStepInput adds a step of the user's run to the inputs that replays repeat. The step is one of three kinds:
//
//   - It ends one of the user's own faults. A replay without that fault omits the step too.
//   - It is a new disturbance by the user, and is listed as a fault. Examples are a crash, and the restart of a host
//     that the script wanted down.
//   - It is an ordinary step, such as a request, which every replay repeats.
func (x *experiment) addStepInput(in input) {
	p := in.userRunAfter.Point

	// A comparison tracks only recent faults. If there are older ones, a restart or a heal is assumed to end one of those.
	repairedFaults := x.findRepairedFaults(p)
	mayEndOlderFault := isRepair(p.Choice) && x.window.hasOlderFaults
	if repairedFaults != nil || mayEndOlderFault {
		x.addRepair(in, repairedFaults)
		return
	}

	isByUser := x.inputLog.AuthorOf(p) == User
	if isByUser && isComparedFault(p) {
		in.kind = faultInput
		x.addFault(in, Describe(in.userRunBefore.World(), p.Choice))
		return
	}

	x.inputs = append(x.inputs, in)
	if isByUser && p.Choice.Verb == engine.DeliverMsg {
		x.hasHandPickedDeliveries = true // the comparison mentions this as a caveat
	}
}

// addRepair adds an input that repairs the faults with the given indexes. It is tied to those faults, so that
// a replay without a crash also omits the restart.
func (x *experiment) addRepair(in input, repairedFaults []int) {
	// If links are already cut at the start, every replay needs the heal.
	isAlwaysNeeded := in.choice.Verb == engine.HealLink && len(x.origin.World().Cuts()) > 0
	if !isAlwaysNeeded {
		in.tiedFaults = repairedFaults
	}
	x.inputs = append(x.inputs, in)
}

// findRepairedFaults returns the indexes of the faults that the step to p ends. A restart ends the host's latest
// crash and its wipes since, a release ends the message's delay, and a heal ends all cuts and partitions.
func (x *experiment) findRepairedFaults(p *timeline.Point) (ended []int) {
	step := p.Choice
	for i := range slices.Backward(x.faults) {
		fault := x.faults[i].Choice // for a delay, this is the delivery that was held back
		endsCrash := step.Verb == engine.RestartHost && fault.Verb == engine.CrashHost && step.From == fault.From
		endsDelay := step == fault && delay.IsRelease(p)
		if endsCrash || endsDelay {
			return append(ended, i)
		}

		cutsLinks := fault.Verb == engine.CutLink || fault.Verb == engine.PartitionHosts
		endsWipe := step.Verb == engine.RestartHost && isWipe(fault) && step.From == fault.From
		if endsWipe || (step.Verb == engine.HealLink && cutsLinks) {
			ended = append(ended, i)
		}
	}
	return ended
}

// newSideWith returns a run at the start of the comparison that will repeat the user's inputs. It leaves out the
// faults that includesFault rejects, and their repairs.
func (x *experiment) newSideWith(includesFault func(index int) bool) *side {
	s := x.newSide(x.origin)
	for _, in := range x.inputs {
		isAlwaysRepeated := in.tiedFaults == nil // such as a request
		if isAlwaysRepeated || slices.ContainsFunc(in.tiedFaults, includesFault) {
			s.inputs = append(s.inputs, in)
		}
	}
	return s
}

// reproducesUserRun reports whether a replay with all of the user's inputs takes the same steps as the user's run.
func (x *experiment) reproducesUserRun() bool {
	allFaults := func(int) bool { return true }
	replay := x.newSideWith(allFaults)
	endless := horizon{scriptSteps: math.MaxInt, goesBeyondScript: true, idleUntil: math.MaxInt64}

	want := x.window.points
	for replay.Point.Step < x.window.last().Step {
		if !replay.advance(endless) {
			return false
		}
		i := replay.Point.Step - x.window.first().Step
		if i >= len(want) || replay.Point.Choice != want[i].Choice {
			return false
		}
	}
	return true
}
