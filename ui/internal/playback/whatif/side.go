package whatif

import (
	"cmp"
	"slices"
	"sort"
	"strings"
	"time"

	"synod/engine"
	"synod/engine/timeline"
)

// side is one run of an experiment: its baseline, with some of the user's inputs.
type side struct {
	Run
	of     *experiment
	inputs []input // still to come
	trail  []visit

	isPastLine  bool // it has got as far as the user's run
	lacksFault  bool // one of its faults was impossible
	inputWaited int  // steps for which the next input has waited
}

// visit is a point of a side, and when the side was there.
type visit struct {
	point *timeline.Point
	at    moment
}

// horizon is how far all sides of an experiment are played.
type horizon struct {
	position int           // the steps of the script
	playsOn  bool          // the scheduler goes on after the script
	requests int           // so many have ended or are blocked
	until    time.Duration // as in a moment; a further request ends the run earlier
	atLeast  time.Duration // likewise, but whatever the clients do
}

// newSide returns a side at the origin, without inputs. Its first requests are those that are pending there.
func (x *experiment) newSide() *side {
	s := &side{Run: x.origin, of: x}
	s.calls = nil
	for _, op := range s.World().History().AllPending() {
		c := engine.Choice{Verb: engine.CallOp, From: op.Client, Kind: op.Name, Key: strings.Join(op.Args, " ")}
		s.calls = append(s.calls, call{key: callKey{opID: op.ID}, choice: c, opID: op.ID})
	}
	s.extendTrail()
	return s
}

func (s *side) extendTrail() { s.trail = append(s.trail, visit{s.Point, s.moment}) }

// start returns the point at which the sides part.
func (s *side) start() *timeline.Point { return s.trail[0].point }

// hasRoom reports whether the side is within its budget of steps. That is twice the length of the user's run or
// the script, since a side without a crash sends more messages in the same time, plus a margin for playing on.
func (s *side) hasRoom() bool {
	scriptStepsPassed := s.moment.position - s.trail[0].at.position
	room := 2*max(len(s.of.line), scriptStepsPassed) + MaxRequestSteps
	if s.script != nil { // a script's inputs spend further steps waiting for earlier requests
		room += MaxRequestSteps
	}
	return len(s.trail) <= room
}

// playTo plays the side up to a horizon. It can be called again with a later one.
func (s *side) playTo(h horizon) {
	for s.hasRoom() && s.advance(h) {
	}
}

// advance handles whichever comes first: the user's next input, the end of the user's line, or the baseline's
// next step. It reports false at the horizon, or if nothing is left to happen.
func (s *side) advance(h horizon) bool {
	next, hasStep, isNeeded := s.prepareStep(h)
	precedesStep := func(m moment) bool { return !hasStep || next.moment.isAfter(m) }

	if len(s.inputs) > 0 {
		in := &s.inputs[0]
		if precedesStep(in.at) {
			mustWait := hasStep && s.mustPostpone(in)
			if !mustWait {
				s.takeInput(in)
				return true
			}
			s.inputWaited++
		}
		isNeeded = true // while an input remains, the side goes on even beyond the horizon
	}

	// The conditions change at the end of the line, and with them perhaps the next step.
	if !s.isPastLine && precedesStep(s.of.end) {
		s.isPastLine = true
		return true
	}
	if !hasStep || !isNeeded {
		return false
	}

	s.Run = next
	s.extendTrail()
	return true
}

// prepareStep returns a copy of the run after the baseline's next step, and whether that step is needed to
// reach the horizon. The side itself takes no step, but is handed to the scheduler if its script is over.
func (s *side) prepareStep(h horizon) (next Run, hasStep, isNeeded bool) {
	next = s.Run
	if next.continueScript() {
		return next, true, next.moment.position <= h.position
	}

	s.Run = next // the copy has noted that the script is over
	s.applyConditions()
	return s.peekScheduler(h)
}

// peekScheduler returns a copy of the run after the scheduler's next step, and whether that step is needed
// to reach the horizon.
func (s *side) peekScheduler(h horizon) (next Run, hasStep, isNeeded bool) {
	next = s.Run
	isBusy := s.isBusy(h.requests)
	hasStep = next.stepFreely(isBusy)

	// Once the covered requests have ended, their messages may still arrive, but no further request begins.
	isRequest := next.Point.Choice.Verb == engine.CallOp
	isWindingDown := !isRequest && (s.isSettling() || next.moment.time <= h.until)
	isTooEarlyToStop := next.moment.time < h.atLeast
	return next, hasStep, h.playsOn && (isBusy || isWindingDown || isTooEarlyToStop)
}

// applyConditions gives the scheduler the settings that it has in the user's run at this moment.
func (s *side) applyConditions() {
	x := s.of
	if s.isPastLine {
		s.Settings = x.present
		s.SetConditions(x.after)

		// Even if the user has since switched the clients off, this side gets as many requests as the user's.
		lacksRequests := x.during.Clients && len(s.calls) < len(x.own.calls)
		s.Clients = s.Clients || lacksRequests
		return
	}

	s.SetConditions(x.during)

	// The seed and the latency are those of the user's next step, or else of the last one.
	trail := x.own.trail
	i := sort.Search(len(trail)-1, func(i int) bool { return trail[i].at.isAfter(s.moment) })
	if timing := trail[i].point.Timing; timing.Timed() {
		s.Adopt(timing)
	}
}

// isBusy reports whether one of the first n requests is in progress, or has yet to be made.
func (s *side) isBusy(n int) bool {
	pending := s.World().History().AllPending()
	// The automatic clients will make the missing requests, unless they are stuck in a blocked cluster.
	if s.Clients && len(s.calls) < n {
		isStuck := len(pending) > 0 && !slices.ContainsFunc(pending, s.isInProgress) && isBlocked(s.World())
		return !isStuck
	}

	return slices.ContainsFunc(pending, func(op *engine.Op) bool {
		i := slices.IndexFunc(s.calls, func(c call) bool { return c.opID == op.ID })
		isCovered := i < n || !s.calls[i].isAutomatic() // those of the user and the script always count
		return isCovered && s.isInProgress(op)
	})
}

// mustPostpone reports whether an input is a request that must wait for those that preceded it in the
// user's run. A queued request only waits until its own client is idle.
func (s *side) mustPostpone(in *input) bool {
	if in.choice.Verb != engine.CallOp || s.inputWaited >= maxWaitSteps {
		return false
	}
	if in.kind == queuedInput {
		return s.World().History().Pending(in.choice.From) != nil
	}
	return s.isBehind(in.before)
}

// takeInput repeats in, the first of the side's remaining inputs, or skips it if it is impossible here. If a
// message has to arrive before it, takeInput only delivers that, and the input remains next.
func (s *side) takeInput(in *input) {
	if s.catchUpByHand(in) {
		return
	}

	// The times of inputs count from s.epoch. If this one is late, moving the epoch postpones the others equally.
	if s.inputWaited > 0 && s.phase == free {
		s.epoch = max(s.epoch, s.Now()-in.at.time)
	}
	s.inputs = s.inputs[1:]
	s.inputWaited = 0

	isTaken := false
	switch in.kind {
	case delayInput:
		s.repeatDelay(in)
		return
	case queuedInput:
		isTaken = s.makeQueuedRequest(in.choice)
	default:
		isTaken = s.repeatStep(in)
	}

	if isTaken {
		s.noteInput(in.choice)
		s.extendTrail()
	} else if in.kind == faultInput {
		s.lacksFault = true
	}
}

// makeQueuedRequest makes a request that is still queued in the user's run, and reports whether it could.
func (s *side) makeQueuedRequest(c engine.Choice) bool {
	const isTimed = true
	isMade := s.Inject(c, s.Now(), isTimed)

	// No step of the user identifies it, so it is numbered from the end of the queue: the last one is -1.
	key := callKey{inputStep: -1 - len(s.inputs)}
	s.noteCall(key, c, isMade)
	return isMade
}

// repeatDelay delays the counterpart of a message that the user has delayed.
func (s *side) repeatDelay(in *input) {
	if isInFlight := s.World().SentAt(in.choice) >= 0; isInFlight { // Match would refuse it if its receiver is down
		s.Delayed = s.Delayed.With(in.choice)
		return
	}

	match, err := s.World().Match(in.before.World(), in.choice)
	if err != nil {
		s.lacksFault = true
		return
	}
	s.Delayed = s.Delayed.With(match)
}

// catchUpByHand delivers a message that only this side has, such as one that the user has dropped, and reports
// whether it did. It applies where the user has picked the steps by hand, since no script or scheduler would
// deliver that message there.
func (s *side) catchUpByHand(in *input) bool {
	isByHand := s.script == nil && in.after != nil && !in.after.Point.Timing.Timed()
	reservesNothing := func(engine.Choice) bool { return false }
	if !isByHand || !s.CatchUp(in.before, in.after, reservesNothing) {
		return false
	}
	s.extendTrail()
	return true
}

// repeatStep takes the counterpart of a step of the user, and reports whether it could.
func (s *side) repeatStep(in *input) bool {
	c, p := in.choice, in.after.Point
	if c.Verb == engine.CallOp {
		c = s.RedirectCall(in.after)
	}

	// What follows the step has to get the same random latencies as in the user's run.
	if p.Timing.Timed() && s.phase == free {
		s.Adopt(p.Timing)
	}
	s.Keyed = cmp.Or(s.Keyed, p.Timing.Keyed)

	match, err := s.World().Match(in.before.World(), c)
	isTaken := err == nil && s.Inject(match, s.epoch+in.at.time, p.Timing.Timed())
	if c.Verb == engine.CallOp {
		s.noteCall(callKey{inputStep: p.Step}, c, isTaken)
	}
	return isTaken
}

// pairSteps returns where two sides are at the same moments.
func pairSteps(left, right []visit) (steps [][2]*timeline.Point) {
	for {
		steps = append(steps, [2]*timeline.Point{left[0].point, right[0].point})

		// As in a merge, the side with the earlier next step moves. On a tie, both do.
		movesLeft, movesRight := len(left) > 1, len(right) > 1
		if movesLeft && movesRight {
			movesLeft = !left[1].at.isAfter(right[1].at)
			movesRight = !right[1].at.isAfter(left[1].at)
		}

		if !movesLeft && !movesRight {
			return steps
		}
		if movesLeft {
			left = left[1:]
		}
		if movesRight {
			right = right[1:]
		}
	}
}
