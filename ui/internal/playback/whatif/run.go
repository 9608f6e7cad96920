package whatif

import (
	"cmp"
	"slices"
	"time"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/playback/sim"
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

// Run is a position in a run, together with what its baseline does next. A copy is independent of the original.
type Run struct {
	sim.Replay
	script *baseline // nil if the baseline is the scheduler
	phase  phase

	moment moment        // of the last step
	epoch  time.Duration // from when moment.time counts
	busyAt time.Duration // when a request was last in progress
	waited int           // steps since the script's last input

	calls    []call
	crashed  []engine.NodeID   // the hosts that are down because of the user
	skipped  []*timeline.Point // the script's inputs that were left out
	withheld string            // a message that the script kept back while a request timed out, or ""
	differs  bool              // its ending differs from the script's
}

// phase is how far a run has got with its script.
type phase uint8

const (
	free phase = iota // the script is over, or there is none
	following
	playingOn // scripts deliver bare quorums, so an ending that differs may just be premature
)

// moment is when something happens, in terms that mean the same in runs with different faults.
type moment struct {
	position int           // the steps of the script so far
	time     time.Duration // since the last of them
	ordinal  int           // the baseline's steps at exactly that time so far
}

// isAfter orders moments by the position in the script, then by time, and then by the steps at that time.
func (m moment) isAfter(o moment) bool {
	return cmp.Or(m.position-o.position, cmp.Compare(m.time, o.time), m.ordinal-o.ordinal) > 0
}

// call is a request of a run.
type call struct {
	key    callKey
	choice engine.Choice
	opID   string // "" if it could not be made
}

// isAutomatic reports whether an automatic client has made the request, rather than the user or the script.
// Such a request has no step of theirs to identify it, so its key has the ID of its operation. The same holds
// for one that was already pending before the first fault, which therefore counts too.
func (c call) isAutomatic() bool { return c.key.opID != "" }

// callKey identifies a request across runs. One of its fields is set.
type callKey struct {
	scriptStep int    // where the script makes it
	inputStep  int    // where the user has made it
	opID       string // for one that was already pending, or that an automatic client makes
}

// newFreeRun returns the run that the scheduler plays from a fork.
func newFreeRun(from sim.Fork) Run {
	return Run{Replay: sim.Replay{Fork: from}, epoch: from.Now(), busyAt: from.Now()}
}

// continueScript takes the next step of a what-if, and reports whether there was one. A what-if follows its
// script to the end, plays on if its ending differs from the script's, and is then free of the script.
func (r *Run) continueScript() bool {
	if r.phase == following {
		if r.followScript() {
			r.noteStep()
			r.busyAt = r.Now()
			return true
		}

		// A fault after the script's last step has had no time to show, so it is assumed to make a difference.
		beganAtEnd := r.moment.position == 0
		r.differs = beganAtEnd || !r.endsLikeScript()
		r.phase = playingOn
		r.waited = 0
	}

	if r.phase == playingOn && r.differs && r.playOn() {
		return true
	}
	r.phase = free
	return false
}

// playOn takes a step beyond the end of the script, since a result that is missing there may only be late.
// It reports false once the requests have ended and their messages have arrived, or it has waited too long.
func (r *Run) playOn() bool {
	if !r.mayWait() {
		return false
	}
	r.waited++

	isBusy := slices.ContainsFunc(r.World().History().AllPending(), r.isInProgress)
	return (isBusy || r.isSettling()) && r.stepFreely(isBusy)
}

// stepFreely takes the scheduler's next step, and reports whether there was one. isBusy indicates whether a request
// is in progress before that step.
func (r *Run) stepFreely(isBusy bool) bool {
	if !r.Step() {
		return false
	}

	r.noteStep()
	if c := r.Point.Choice; c.Verb == engine.CallOp {
		const isMade = true
		r.noteCall(callKey{}, c, isMade) // an automatic request has no key yet
	}
	if isBusy {
		r.busyAt = r.Now()
	}
	return true
}

// follow moves the run to p, the next point on the user's timeline, and reports whether the what-if would have
// taken that step by itself. If not, the step is recorded as the user's if isInput is set, or else as the scheduler's.
func (r *Run) follow(p *timeline.Point, isInput bool) (isScripted bool) {
	r.Keyed = p.Timing.Keyed

	// The what-if's step is tried on a copy, because the user may have put another step before it.
	next := *r
	hasStep := next.continueScript()
	if hasStep && isSameStep(next.Point, p) {
		*r = next
		r.Point = p // the trial's point is equal, but not part of the timeline
		return true
	}
	if !hasStep {
		*r = next // the script is over
	}

	r.followUnscripted(p, isInput)
	return false
}

// followUnscripted moves the run to p by a step of the user if isInput is set, or else of the scheduler.
func (r *Run) followUnscripted(p *timeline.Point, isInput bool) {
	r.MoveTo(p)

	key := callKey{} // stays zero for an automatic request
	if isInput {
		key.inputStep = p.Step
		r.noteInput(p.Choice)
	} else {
		r.noteStep()
	}
	if p.Choice.Verb == engine.CallOp {
		const isMade = true
		r.noteCall(key, p.Choice, isMade)
	}
	r.busyAt = r.Now()
}

func isSameStep(a, b *timeline.Point) bool { return a.Choice == b.Choice && a.Timing == b.Timing }

// delayAll delays some messages.
func (r *Run) delayAll(deliveries []engine.Choice) {
	for _, c := range deliveries {
		r.Delayed = r.Delayed.With(c)
	}
}

// noteTime updates r.moment, by which the steps of two compared runs are lined up. Its time counts from the
// script's latest step (r.epoch), because a fault shifts the absolute times. Its ordinal numbers the steps that
// happen at the same time, so it restarts whenever time has passed.
func (r *Run) noteTime() {
	if !r.Point.Timing.Timed() {
		r.epoch = 0 // simulated time starts again from zero after such a step
	}
	if now := r.Now() - r.epoch; now != r.moment.time {
		r.moment.time = now
		r.moment.ordinal = 0
	}
}

// noteStep advances the run's moment. It must be called after each step that is not the user's.
func (r *Run) noteStep() {
	r.noteTime()
	r.moment.ordinal++
}

// noteInput must be called after each step of the user. It restarts the wait for requests, and tracks the
// hosts that the user has crashed, which the script must not restart.
func (r *Run) noteInput(c engine.Choice) {
	r.noteTime()
	r.busyAt = r.Now()
	r.waited = 0

	switch c.Verb {
	case engine.CrashHost:
		r.crashed = append(slices.Clip(r.crashed), c.From)
	case engine.RestartHost:
		r.crashed = slices.DeleteFunc(slices.Clone(r.crashed), func(host engine.NodeID) bool { return host == c.From })
	}
}

// noteCall adds a request, which the last step has made unless it was impossible.
func (r *Run) noteCall(key callKey, c engine.Choice, isMade bool) {
	made := call{key: key, choice: c}
	if isMade {
		ops := r.World().History()
		if op := cmp.Or(ops.Pending(c.From), ops.Last()); op != nil { // a call may return at once
			made.opID = op.ID
		}
	}
	if isAutomatic := key == (callKey{}); isAutomatic { // only its ID identifies it in another run
		made.key.opID = made.opID
	}
	r.calls = append(slices.Clip(r.calls), made)
}

// mayWait reports whether the run has steps left in which to wait for a request. A blocked cluster gets
// fewer, since it would only retry in vain.
func (r *Run) mayWait() bool {
	return r.waited < maxBlockedSteps || (r.waited < maxWaitSteps && !isBlocked(r.World()))
}

// isBehind reports whether a request is in progress whose client is idle in another run.
func (r *Run) isBehind(other *sim.Fork) bool {
	return slices.ContainsFunc(r.World().History().AllPending(), func(op *engine.Op) bool {
		return other.World().History().Pending(op.Client) == nil && r.isInProgress(op)
	})
}

// isInProgress reports whether a pending request is not blocked.
func (r *Run) isInProgress(op *engine.Op) bool { return !r.IsQuiet() || !isObstructed(r.World(), op) }

// isSettling reports whether messages are still on their way shortly after the last request has ended.
func (r *Run) isSettling() bool {
	return !r.IsQuiet() && r.Now() < r.busyAt+settleLatencies*r.Latency
}
