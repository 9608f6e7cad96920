package whatif

import (
	"slices"
	"time"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/timeline"
	"synod/ui/internal/freeplay/sim"
	"synod/ui/internal/narrate/delay"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/narrate/recap"
)

// input is something that the user or an automatic client has done, and that the other sides of an experiment can repeat.
type input struct {
	at            logicalTime
	choice        engine.Choice
	kind          inputKind
	isAutomatic   bool       // it is the call of an automatic client
	userRunBefore *sim.Fork  // nil for a queued request
	userRunAfter  *sim.Fork  // nil for a queued request and for a delay, which take no step
	queuePosition int        // of a queued request, from 1
	retried       requestKey // of a retry, the request that it continues
	// tiedFaults are the indexes of the fault that it injects, or of those that it repairs. A side that has
	// none of them omits the input. Every side repeats an input that is tied to no fault.
	tiedFaults []int
}

type inputKind uint8

const (
	plainInput inputKind = iota // a request, a repair, or a step that the user has picked
	faultInput
	delayInput
	queuedInput
	retryInput // an automatic client's next attempt at a request that was refused
)

// playInputDueBefore repeats the user's next input on this side of a comparison, if the input is due before the
// side's next step. It reports whether it has made progress. If not, the caller should take that step.
func (s *side) playInputDueBefore(nextStep *stepPreview) bool {
	isInputDue := len(s.inputs) > 0 && nextStep.comesAfter(s.inputs[0].at)
	if !isInputDue {
		return false
	}

	// A request may have to wait for an earlier request, but waiting helps only while there are steps to take.
	in := &s.inputs[0]
	if nextStep.exists && s.mustPostpone(in) {
		s.stepsPostponed++
		return false
	}

	// A message that only this side has in flight arrives first. The input is then left for the next call.
	if s.deliverExtraMessageBefore(in) {
		return true
	}

	s.repeatInput(s.popInput())
	return true
}

// isQuiet reports whether nothing happens any more without a request.
func isQuiet(f sim.Fork) bool {
	f.Clients = false
	return !f.HasScheduledEvents()
}

// isSettling reports whether a run is not quiet yet, but soon will be. One with heartbeats never is.
func isSettling(f sim.Fork) bool {
	f.Clients = false
	for steps := range maxWaitSteps {
		if !f.Step() {
			return steps > 0
		}
	}
	return false
}

// isStalledInLine reports whether only a further call can end a wait for a lock on this side, and the comparison needs it
// to end. The user's run lacks that call if a fault has held up the holder.
func (s *side) isStalledInLine() bool {
	x := s.experiment
	isNeeded := func(r trackedRequest) bool {
		op := s.World().History().Pending(r.choice.From)
		if op == nil || op.ID != r.opID || !waitsInLine(s.World(), op) {
			return false
		}
		if len(s.inputs) > 0 {
			next := s.inputs[0]
			isWaitedFor := s.stepsPostponed > 0 || (next.choice.Verb == engine.CallOp && next.choice.From == op.Client)
			return isWaitedFor && (next.isAutomatic || x.pastConditions.Clients)
		}
		return x.pastConditions.Clients && x.userSide.endingOf(r.key).state == succeeded
	}
	return s != x.userSide && !s.hasOpenRequests() && !s.areLastMessagesArriving() && slices.ContainsFunc(s.requests, isNeeded)
}

// findStoppedHolder returns an idle automatic client that holds a lock on this side, but is down in the user's run at
// this time, or "". It frees the lock at its own pace, or the others would wait as long as they do after its crash.
func (s *side) findStoppedHolder() engine.NodeID {
	x, w := s.experiment, s.World()
	if s == x.userSide || !x.pastConditions.Clients {
		return ""
	}

	for _, n := range w.System().Nodes() {
		isIdle := outlook.TakesLocks(w, n.ID) && w.Up(n.ID) && w.History().Pending(n.ID) == nil
		if isIdle && !s.findUsersNextPoint().State().Up(n.ID) && hasStakeInLock(w, n.ID) {
			return n.ID
		}
	}
	return ""
}

// takeOwnCall takes a call of this side's own automatic client. It stands for that client's next input, if they are equal.
func (s *side) takeOwnCall(next Runner) {
	s.Runner = next
	call := s.Point.Choice
	s.lastBusyAt = s.Now()
	s.appendPointToPath()

	i := slices.IndexFunc(s.inputs, func(in input) bool { return in.isAutomatic && in.choice.From == call.From })
	if i >= 0 && s.inputs[i].kind == plainInput && recap.IsSameCall(s.inputs[i].choice, call) {
		s.trackRequest(requestKey{userStep: s.inputs[i].userRunAfter.Point.Step}, call, true)
		s.inputs = slices.Delete(slices.Clone(s.inputs), i, i+1)
	}
}

// mustPostpone reports whether the user's input is a request that has to wait on this side. For example, a read
// that followed a finished write in the user's run waits until the write has finished here too. A request that the
// user has made in a quiet cluster waits for quiet.
func (s *side) mustPostpone(in *input) bool {
	if in.choice.Verb != engine.CallOp || s.stepsPostponed >= maxWaitSteps {
		return false
	}
	if in.kind == queuedInput { // a queued request waits only for its own client
		return s.World().History().Pending(in.choice.From) != nil
	}
	if s.lagsBehind(in.userRunBefore) {
		return true
	}
	if in.isAutomatic {
		return s.isHeldByOpening(in.choice.From)
	}
	return s.script == nil && isQuiet(*in.userRunBefore) && isSettling(s.Fork)
}

// isHeldByOpening reports whether the opening still keeps a client waiting on this side, for something that will happen.
// Among heartbeats alone, it waits for the turn of another client, whose call is a later input.
func (s *side) isHeldByOpening(client engine.NodeID) bool {
	w := s.World()
	opening := declare.RoleOf(w.System(), client).Opening
	isHeld := opening.IsPacing(w) && opening.WaitsNow(w, client)
	return isHeld && (len(w.History().AllPending()) > 0 || isSettling(s.Fork))
}

// playToOwnCall plays to the next call of this side's own automatic clients, if that is the call of the next input, and
// reports whether it did. A fault shifts the times of calls, and those decide which of two racing requests wins.
func (s *side) playToOwnCall() bool {
	if s.script != nil || len(s.inputs) == 0 || !s.inputs[0].isAutomatic || s.inputs[0].kind == retryInput {
		return false
	}

	trial := *s
	trial.configureScheduler()
	trial.Clients = true
	for n := 0; n < maxWaitSteps && trial.Step() && trial.Point.Choice.Verb != engine.CallOp; n++ {
		trial.tickLogicalTime()
		trial.appendPointToPath()
	}

	call, in := trial.Point.Choice, trial.popInput()
	if trial.Point == s.Point || call != trial.RedirectCall(in.userRunAfter) {
		return false
	}

	*s = trial
	s.trackRequest(requestKey{userStep: in.userRunAfter.Point.Step}, call, true)
	s.recordInput(call)
	s.appendPointToPath()
	return true
}

// deliverExtraMessageBefore delivers one message that is in flight on this side of a comparison, but was not in
// the user's run before the input, for example because the user had dropped it. It reports whether it did.
// It acts only where the user was stepping by hand, since elsewhere the script or the scheduler delivers such messages.
func (s *side) deliverExtraMessageBefore(in *input) bool {
	isStep := in.userRunAfter != nil // a delay or a queued request is not a step
	isSteppedByHand := s.script == nil && isStep && !in.userRunAfter.Point.Timing.Timed()
	if !isSteppedByHand {
		return false
	}

	// Outside simulated time, CatchUp delivers the oldest message that the user's run lacks.
	excludeNothing := func(engine.Choice) bool { return false }
	isDelivered := s.CatchUp(in.userRunBefore, in.userRunAfter, excludeNothing)
	if isDelivered {
		s.appendPointToPath() // the side-by-side playback shows every step
	}
	return isDelivered
}

// popInput removes and returns the user's next input. If that input was postponed, the later inputs are
// postponed by the same time, so that the intervals between them stay as in the user's run.
func (s *side) popInput() *input {
	in := &s.inputs[0]
	s.inputs = s.inputs[1:]

	wasPostponed := s.stepsPostponed > 0
	s.stepsPostponed = 0

	// All due times count from timeOrigin, so moving it postpones every input. That is not needed while
	// a script is active, because each scripted step resets timeOrigin.
	if wasPostponed && !s.isScriptActive() {
		lateness := max(0, s.Now()-s.dueTimeOf(in))
		s.timeOrigin += lateness
	}
	return in
}

// dueTimeOf returns the simulated time at which this side of a comparison should repeat an input of the user.
func (s *side) dueTimeOf(in *input) time.Duration { return s.timeOrigin + in.at.elapsed }

// repeatInput repeats an input of the user on this side of a comparison, or skips it if it is impossible here.
func (s *side) repeatInput(in *input) {
	var isTaken bool
	switch in.kind {
	case delayInput:
		_, isDelayed := s.delayCounterpart(in.choice, in.userRunBefore.World())
		s.hasSkippedFault = s.hasSkippedFault || !isDelayed
		return // a delay is not a step, so there is nothing to record
	case queuedInput:
		isTaken = s.InjectAt(in.choice, s.Now())
		s.trackRequest(requestKey{queuePosition: in.queuePosition}, in.choice, isTaken)
	case retryInput:
		isTaken = s.repeatRetry(in)
	default:
		isTaken = s.repeatStep(in)
	}

	if isTaken {
		s.recordInput(in.choice)
		s.appendPointToPath()
	} else if in.kind == faultInput {
		s.hasSkippedFault = true
	}
}

// delayCounterpart delays the message on this side of a comparison that corresponds to one which the user has delayed
// in the state w. It returns that message's delivery, or false if there is none.
func (s *side) delayCounterpart(delivery engine.Choice, w *engine.World) (engine.Choice, bool) {
	counterpart, found := delay.Match(delivery, w, s.World())
	if found {
		s.delayAll([]engine.Choice{counterpart})
	}
	return counterpart, found
}

// repeatStep repeats a step of the user on this side of a comparison, and reports whether that was possible.
// If the step is a client's request, it is also tracked, so that its results on both sides can be compared.
func (s *side) repeatStep(in *input) bool {
	userStep := in.userRunAfter.Point
	s.matchRandomDraws(userStep.Timing)

	if in.choice.Verb != engine.CallOp {
		return s.injectMatchingChoice(in.choice, in)
	}

	call, isPossible := in.choice, true
	switch {
	case in.isAutomatic: // a fault that this side lacks may have provoked the call, or its detour through another server
		call, isPossible = s.AdaptAutomaticCall(call)
	case sim.IsMeantForLeader(in.userRunAfter): // this side may have another leader
		call = s.RedirectCall(in.userRunAfter)
	default:
		call = s.AvoidDetour(in.userRunAfter)
	}

	isMade := isPossible && s.injectMatchingChoice(call, in)
	s.trackRequest(requestKey{userStep: userStep.Step}, call, isMade)
	return isMade
}

// repeatRetry repeats an automatic client's retry if the request has failed on this side too, and reports whether it did.
func (s *side) repeatRetry(in *input) bool {
	if !s.hasFailed(in.retried) || !s.injectMatchingChoice(s.RedirectCall(in.userRunAfter), in) {
		return false
	}

	s.trackRetry(in.retried)
	return true
}

// matchRandomDraws makes the next step on this side of a comparison draw the same random latencies as a step of the user.
func (s *side) matchRandomDraws(userStep timeline.Timing) {
	if userStep.Timed() && !s.isScriptActive() { // a script supplies its own seed and latency
		s.Adopt(userStep) // copies only the seed and the nominal latency
	}

	// The user's first fault selects a table of random numbers, with or without a script, and later steps carry
	// the table's key. A run never changes tables, so the key is copied only once.
	if s.LatencyKey == "" {
		s.LatencyKey = userStep.Keyed
	}
}

// injectMatchingChoice translates the choice c from the user's run to this side, and takes it at the time of the
// user's input. It reports whether that was possible.
func (s *side) injectMatchingChoice(c engine.Choice, in *input) bool {
	counterpart, err := s.World().Match(in.userRunBefore.World(), c)
	if err != nil {
		return false
	}
	if !in.userRunAfter.Point.Timing.Timed() {
		return s.InjectUntimed(counterpart)
	}
	return s.InjectAt(counterpart, s.dueTimeOf(in))
}

// hasStakeInLock reports whether a client holds a lock in w, or has a place in its line.
func hasStakeInLock(w *engine.World, client engine.NodeID) bool {
	return outlook.TakesLocks(w, client) && outlook.FindStakes(w)[string(client)] != ""
}
