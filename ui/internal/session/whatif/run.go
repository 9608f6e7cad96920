package whatif

import (
	"cmp"
	"slices"
	"time"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/freeplay/sim"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/narrate/recap"
)

const (
	// MaxRequestSteps is how far a comparison follows a run beyond a fault, and how far it then plays on.
	MaxRequestSteps = 400
	// maxWaitSteps is how long an input waits for the requests before it.
	maxWaitSteps = 200
	// maxBlockedSteps replaces it in a blocked cluster, where a request can only time out.
	maxBlockedSteps = 30
	// settleLatencies is how many latencies a run goes on after its requests have ended, so that slower
	// nodes catch up.
	settleLatencies = 3
)

// Runner is a position in a run, together with the script that it follows, if any. A copy is independent of the original.
type Runner struct {
	sim.Replay
	script      *scriptRun // nil if the scheduler chooses all steps
	phase       phase
	isDisturbed bool // an input has made it depart from its script

	logicalTime logicalTime   // of the last step
	timeOrigin  time.Duration // the simulated time from which logicalTime.elapsed counts
	lastBusyAt  time.Duration // when a request was last in progress
	stepsWaited int           // for open requests, since the last input

	requests         []trackedRequest
	crashesByUser    []engine.Choice   // of the hosts that are down because of the user
	skipped          []*timeline.Point // the script's inputs that were left out
	scriptedTimeout  string            // a sentence about a timeout while the script kept a message back, or ""
	redirect         string            // a sentence about the script's latest call that has avoided a crashed server, or ""
	redirectStep     int               // of that call
	endsUnlikeScript bool              // set when the script ends
}

// phase is how far a run has got with its script.
type phase uint8

const (
	unscripted phase = iota // the script is over, or there is none
	followingScript
	finishingRequests // scripts deliver bare quorums, so an ending that differs may just be premature
)

// logicalTime lines up the steps of runs with different faults. Step numbers and simulated times cannot do
// that, because a fault shifts both.
type logicalTime struct {
	scriptSteps    int           // how many steps of the script have been taken or skipped
	elapsed        time.Duration // since the last of those, or since the start if there is no script
	stepsAtInstant int           // how many steps have happened at exactly this time, apart from inputs
}

// isAfter reports whether t is later than other. It compares the fields in lexicographic order.
func (t logicalTime) isAfter(other logicalTime) bool {
	return cmp.Or(
		cmp.Compare(t.scriptSteps, other.scriptSteps),
		cmp.Compare(t.elapsed, other.elapsed),
		cmp.Compare(t.stepsAtInstant, other.stepsAtInstant),
	) > 0
}

// newUnscriptedRun returns a run that starts at from, and in which the scheduler chooses every step.
func newUnscriptedRun(from sim.Fork) Runner {
	return Runner{Replay: sim.Replay{Fork: from}, timeOrigin: from.Now(), lastBusyAt: from.Now()}
}

// isScriptActive reports whether the run is still following a script or finishing its requests. r may be nil.
func (r *Runner) isScriptActive() bool { return r != nil && r.phase != unscripted }

// stepAlongScript takes the next step of a what-if, and reports whether there was one.
// The run first follows the script to its end. If the outcome then differs from the
// script's, the run also finishes its open requests, since their results may only be late.
func (r *Runner) stepAlongScript() bool {
	if r.phase == followingScript {
		if r.followScript() {
			r.tickLogicalTime()
			r.lastBusyAt = r.Now()
			return true
		}
		r.beginFinishingRequests()
	}

	if r.phase == finishingRequests && r.endsUnlikeScript && r.stepToFinishRequests() {
		return true
	}
	r.phase = unscripted
	return false
}

// beginFinishingRequests enters the phase after the script's last step, and records whether the user's faults
// have changed the script's outcome.
func (r *Runner) beginFinishingRequests() {
	// A fault after the script's last step has had no time to show, so it is assumed to make a difference.
	hadNoStepsToFollow := r.logicalTime.scriptSteps == 0
	r.endsUnlikeScript = hadNoStepsToFollow || r.awaitsTakeover() || r.lacksMilestone() || !r.hasOutcomeOfScript()

	r.phase = finishingRequests
	r.stepsWaited = 0
}

// stepToFinishRequests lets the scheduler take a step after the end of the script, and reports whether it did.
// It takes none once the requests have ended, a lost leader is replaced, and the last messages have arrived. That may
// never happen, so each call also uses up one of a limited number of steps.
func (r *Runner) stepToFinishRequests() bool {
	if !r.hasWaitStepsLeft() {
		return false
	}
	r.stepsWaited++

	isBusy := r.hasOpenRequests() || r.awaitsTakeover()
	if !isBusy && !r.awaitsLastMessages() {
		return false
	}

	hasMoved := r.stepScheduler(r.isHastyRetry)
	if hasMoved && isBusy {
		r.lastBusyAt = r.Now() // the time allowed for the last messages counts from here
	}
	return hasMoved
}

// isHastyRetry reports whether c is the timeout of a proposer without a rival, while messages are still on their way. An
// untimed script may have a retry interval that is shorter than a simulated ballot, so the proposer would preempt itself for ever.
func (r *Runner) isHastyRetry(c engine.Choice) bool {
	w := r.World()
	isRetry := c.Verb == engine.FireTimer && recap.IsProposal(w.System(), c.From)
	if !isRetry || r.undisturbedState().Point.Timing.Timed() || r.IsNetworkIdle() {
		return false
	}

	isBlocked := func(op *engine.Op) bool { return isRequestBlocked(w, op) }
	return len(slices.DeleteFunc(slices.Clone(w.History().AllPending()), isBlocked)) == 1
}

// awaitsLastMessages reports whether the run should wait for messages after its requests have ended. A what-if does so
// only if one will establish a fact, so that it ends on a result, and not on a lost message or a heartbeat.
func (r *Runner) awaitsLastMessages() bool {
	for trial := *r; trial.areLastMessagesArriving() && trial.Step(); {
		if !r.isDisturbed || trial.World().Facts().Len() > r.World().Facts().Len() {
			return true
		}
	}
	return false
}

// awaitsTakeover reports whether the user has cost the run the leader that its script ends with, and another can be elected.
func (r *Runner) awaitsTakeover() bool {
	isLeaderless := func(w *engine.World) bool { return lacksLeader(w) || outlook.Of(w).IsLeaderStuck }
	return r.isDisturbed && isLeaderless(r.World()) && !isLeaderless(r.undisturbedState().World()) && !recap.HasObstacle(r.World())
}

// lacksMilestone reports whether the user has kept a running node from something that it reaches in the script, such
// as learning the value. A script that decides nothing, such as a livelock, has no result to play on to.
func (r *Runner) lacksMilestone() bool {
	count := func(w *engine.World, kind string) (n int) {
		for f := range w.Facts().Of(kind) {
			if f.Node == "" || r.World().Up(f.Node) {
				n++
			}
		}
		return n
	}

	scriptEnd, kinds := r.undisturbedState().World(), r.World().Protocol().Facts
	isDecided := func(k engine.FactKind) bool { return outlook.IsDecision(&k) && count(scriptEnd, k.ID) > 0 }
	hasResult := scriptEnd.History().Last() != nil || slices.ContainsFunc(kinds, isDecided)

	isLacking := func(k engine.FactKind) bool { return k.Milestone && count(r.World(), k.ID) < count(scriptEnd, k.ID) }
	return r.isDisturbed && hasResult && slices.ContainsFunc(kinds, isLacking)
}

// stepScheduler takes and records the scheduler's next step that is not excluded, and reports whether there was one.
func (r *Runner) stepScheduler(isExcluded func(engine.Choice) bool) bool {
	if !r.StepExcept(isExcluded) {
		return false
	}

	r.tickLogicalTime()
	return true
}

// wouldStepTo reports whether the script's next step leads to p. It does not change the run.
func (r *Runner) wouldStepTo(p *timeline.Point) bool {
	trial := *r
	return trial.moveIfScripted(p)
}

// moveIfScripted moves the run to p, the next point on the user's timeline, if the run's script would take the
// same step. It reports whether the run has moved.
//
// Even a run that does not move is changed in two ways. It switches to p's table of random latencies, since steps
// from different tables are never equal. And if the script has no possible step left, it is marked as over.
func (r *Runner) moveIfScripted(p *timeline.Point) bool {
	r.LatencyKey = p.Timing.Keyed

	afterStep, hasStep := r.previewOrEndScript()
	if hasStep && p.Choice.Verb == engine.CallOp && afterStep.Point.Choice != p.Choice {
		// A what-if that an earlier release has recorded calls a crashed server.
		afterStep = *r
		afterStep.KeepsServers = r.KeepsServers.With(p.Choice)
		hasStep = afterStep.stepAlongScript()
	}
	if !hasStep || !isSameStep(afterStep.Point, p) {
		return false
	}

	*r = afterStep
	r.Point = p // the preview's point is equal, but not part of the timeline
	return true
}

// previewOrEndScript returns a copy of the run that has taken the script's next possible step, and leaves r unchanged.
// If no such step is left, it returns false, and marks the script as over in r.
func (r *Runner) previewOrEndScript() (afterStep Runner, hasStep bool) {
	trial := *r
	hasStep = trial.stepAlongScript()
	if !hasStep {
		*r = trial // the copy has not moved, but has skipped the impossible steps and ended the script
	}
	return trial, hasStep
}

func isSameStep(a, b *timeline.Point) bool { return a.Choice == b.Choice && a.Timing == b.Timing }

// moveByInput moves the run to its successor p, and records that step as an input of the user.
func (r *Runner) moveByInput(p *timeline.Point) {
	r.MoveTo(p)
	r.recordInput(p.Choice)
	if p.Choice.Verb == engine.CallOp {
		r.trackRequest(requestKey{userStep: p.Step}, p.Choice, true)
	}
}

// moveByScheduler moves the run to its successor p, and records that step as the scheduler's.
func (r *Runner) moveByScheduler(p *timeline.Point) {
	r.MoveTo(p)
	r.tickLogicalTime()
	r.lastBusyAt = r.Now()
}

// delayAll adds the messages of the given deliveries to the run's delayed messages.
func (r *Runner) delayAll(deliveries []engine.Choice) {
	for _, c := range deliveries {
		r.Delayed = r.Delayed.With(c)
		r.isDisturbed = true
	}
}

// syncLogicalTime updates the run's logical time from the simulated clock. Logical time lines up compared runs.
// It reads like "1.5 s after the script's step 7, and the second step at that instant".
func (r *Runner) syncLogicalTime() {
	// timeOrigin is the clock's reading at the latest scripted step, or at the start if there is none.
	// An untimed step resets the clock to zero, so the origin has to follow.
	if !r.Point.Timing.Timed() {
		r.timeOrigin = 0
	}

	elapsed := r.Now() - r.timeOrigin
	if elapsed != r.logicalTime.elapsed {
		r.logicalTime.elapsed = elapsed
		r.logicalTime.stepsAtInstant = 0
	}
}

// tickLogicalTime advances the logical time after a step of the script or the scheduler. The user's steps are
// not counted, so that runs with and without them stay lined up.
func (r *Runner) tickLogicalTime() {
	r.syncLogicalTime()
	r.logicalTime.stepsAtInstant++
}

// recordInput must be called after each step of the user. It gives the open requests more time to finish, and
// tracks the user's crashes, which the script must not undo.
func (r *Runner) recordInput(c engine.Choice) {
	r.syncLogicalTime()
	r.lastBusyAt = r.Now()
	r.stepsWaited = 0
	r.isDisturbed = true

	// Copies of the run share the slice, so it is never changed in place.
	switch c.Verb {
	case engine.CrashHost:
		r.crashesByUser = append(slices.Clip(r.crashesByUser), c)
	case engine.RestartHost:
		r.forgetCrash(c.From)
	}
}

func (r *Runner) forgetCrash(host engine.NodeID) {
	r.crashesByUser = slices.DeleteFunc(slices.Clone(r.crashesByUser), func(crash engine.Choice) bool { return crash.From == host })
}

// hasWaitStepsLeft reports whether the run has steps left in which to wait for a request. A blocked cluster gets
// fewer, since it would only retry in vain.
func (r *Runner) hasWaitStepsLeft() bool {
	return r.stepsWaited < maxBlockedSteps || (r.stepsWaited < maxWaitSteps && !recap.HasObstacle(r.World()))
}

// lagsBehind reports whether a client is still working on a request in this run, but is idle in the other run.
// One that has crashed there has not finished anything that a later request could wait for.
func (r *Runner) lagsBehind(other *sim.Fork) bool {
	return slices.ContainsFunc(r.World().History().AllPending(), func(op *engine.Op) bool {
		isIdleInOther := other.World().History().Pending(op.Client) == nil
		return isIdleInOther && r.canProgress(op) && !hasCrashedSinceCall(other.Point, op.Client)
	})
}

// hasCrashedSinceCall reports whether a client has crashed between its latest call and p.
func hasCrashedSinceCall(p *timeline.Point, client engine.NodeID) bool {
	host := engine.NodeID(p.State().System().HostOf(client))
	for ; p.Parent != nil && (p.Choice.Verb != engine.CallOp || p.Choice.From != client); p = p.Parent {
		if p.Choice.Verb == engine.CrashHost && p.Choice.From == host {
			return true
		}
	}
	return false
}

// hasOpenRequests reports whether some request will end if the run goes on. One that waits in line ends only after
// another request.
func (r *Runner) hasOpenRequests() bool {
	return slices.ContainsFunc(r.World().History().AllPending(), func(op *engine.Op) bool {
		return r.canProgress(op) && !waitsInLine(r.World(), op)
	})
}

// canProgress reports whether a pending request is worth waiting for. A blocked request is given up only once
// no message is moving.
func (r *Runner) canProgress(op *engine.Op) bool {
	return !r.IsNetworkIdle() || !isRequestBlocked(r.World(), op)
}

// areLastMessagesArriving reports whether messages are still on their way shortly after the last request has ended.
func (r *Runner) areLastMessagesArriving() bool {
	return !r.IsNetworkIdle() && r.Now() < r.lastBusyAt+settleLatencies*r.Latency
}
