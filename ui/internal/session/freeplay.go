package session

import (
	"fmt"
	"strings"
	"time"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/usertext"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/freeplay/sim"
	"synod/ui/internal/session/action"
	"synod/ui/internal/session/whatif"
)

// OpenFreePlay returns a session with an unscripted cluster of the named protocol or real system, such as "raft" or "etcd", in
// simulated time. All faults are allowed, and clients issue requests by themselves. overrides changes the default
// settings for free play, in the notation of Script.Under. Call Begin to start the session.
func OpenFreePlay(protocol, overrides string, seed uint64, protocols script.Registry) (*Session, error) {
	defaults, err := defaultCluster(protocol, protocols)
	if err != nil {
		return nil, err
	}
	changed, err := overrideCluster(defaults, overrides, protocols)
	if err != nil {
		return nil, err
	}

	// The title lists the overrides, apart from those of an opening, which the user has not chosen.
	if others, hasOpening := playbook.CutOpening(changed.Head.Protocol, overrides); hasOpening {
		plain, err := overrideCluster(defaults, others, protocols)
		if err != nil {
			return nil, err
		}
		changed.Head.Title = plain.Head.Title
	}

	s, err := Open(&script.Script{File: protocol, Head: changed.Head}, protocols)
	if err != nil {
		return nil, err
	}

	// The overrides may have removed nodes. Keep only the display names of those that exist.
	s.Script.Head.Config.Names = s.Timeline.Cursor().World.System().Config().Names

	s.Sim.Seed = seed
	s.Sim.Clients = true
	s.HandToScheduler() // switches to simulated time
	return s, nil
}

// overrideCluster applies overrides to a default cluster, whose quorums stay a majority unless the overrides set them.
// The title lists only the overrides.
func overrideCluster(defaults *script.Script, overrides string, protocols script.Registry) (*script.Script, error) {
	w, err := defaults.World(protocols)
	if err != nil {
		return nil, err
	}

	resized := playbook.FindQuorums(w.System(), "").Resize(overrides)
	changed, _, err := defaults.Under(resized+overrides, protocols)
	if err != nil {
		return nil, err
	}
	changed.Head.Title = strings.Replace(changed.Head.Title, script.OverridesInTitle+resized, script.OverridesInTitle, 1)
	return changed, nil
}

// defaultCluster returns a script that has only a header: that of a protocol's or a real system's free play.
func defaultCluster(name string, protocols script.Registry) (*script.Script, error) {
	p := protocols.Find(name)
	if system := playbook.FindSystem(name); p == nil && system != nil {
		return systemCluster(system, protocols)
	}
	if p == nil {
		return nil, fmt.Errorf("unknown protocol '%s'; expected %s", name, usertext.Nearest(name, protocols.Names()))
	}

	cfg := engine.Config{
		Settings: p.Play.Settings,
		Network:  p.Play.Network,
		Promised: p.Play.Promised,
		About:    p.Play.About,
		Names:    p.Play.Names,
		Menu:     unlimitedMenuWithoutTicks(engine.Menu{}), // the fault model
	}
	head := script.Head{Version: script.LanguageVersion, Title: p.Title, Protocol: p.Name, Config: cfg}
	return &script.Script{File: p.Name, Head: head}, nil
}

// systemCluster returns the default cluster of a real system's protocol, with the system's settings and labels.
func systemCluster(system *playbook.System, protocols script.Registry) (*script.Script, error) {
	plain, err := defaultCluster(system.Protocol, protocols)
	if err != nil {
		return nil, err
	}
	changed, _, err := plain.Under(system.Overrides(), protocols)
	if err != nil {
		return nil, err
	}

	head := changed.Head
	head.Title = system.Title
	head.Config.Labels = system.Name
	if system.Properties != nil {
		head.Config.Promised = system.Properties
		head.Config.About = system.Properties[0]
	}
	return &script.Script{File: system.Name, Head: head}, nil
}

// unlimitedMenuWithoutTicks returns the fault model of a run in simulated time. It lifts m's fault budgets, but offers
// no manual clock ticks, because the scheduler advances the clocks.
func unlimitedMenuWithoutTicks(m engine.Menu) engine.Menu {
	m = unlimitedMenu(m)
	m.Ticks = 0
	return m
}

// HandToScheduler leaves the script at the cursor, and lets the scheduler continue the run in simulated time. If the current
// line goes on with timed steps, those are replayed first. Such a run can grow without limit, so the timeline may
// from now on evict the World of points far from the cursor.
func (s *Session) HandToScheduler() {
	s.Inputs.RunsOnFrom = s.Timeline.Cursor()
	s.Timeline.EnableEviction()
	s.markViewChanged()
}

// knownStep returns the timing of the next step, and reports whether that step is already determined. If it is not,
// the scheduler is free to choose one.
func (s *Session) knownStep() (timing timeline.Timing, isDetermined bool) {
	at := s.Timeline.Cursor()

	// A step that the run has is replayed. But a user who has switched to simulated time here wants a timed step, so the
	// scheduler replaces an untimed one, and a jump.
	wantsTimedStep := s.simulationStartsAtCursor()
	switch next, ok := s.History.Next(); {
	case next.IsJump(), s.isAtFailure():
		return timeline.Timing{}, !wantsTimedStep
	case ok:
		return next.At.Timing, next.At.Timing.Timed() || !wantsTimedStep
	}

	// After the user's fault, the rest of the script plays on as a what-if.
	if s.hasWhatIfStep() {
		whatIfStep, _ := s.Inputs.PeekNextStep(at)
		return whatIfStep.Timing, true
	}

	// A counterexample to liveness ends in a cycle. The jump back to its start is untimed, so it can be replaced too.
	isAtEndOfCycle := s.Inquiry.loops[at] != nil
	return timeline.Timing{}, isAtEndOfCycle && !wantsTimedStep
}

// simulationStartsAtCursor reports whether the user has left the script at the cursor, to let the scheduler continue
// the run in simulated time.
func (s *Session) simulationStartsAtCursor() bool { return s.Timeline.Cursor() == s.Inputs.RunsOnFrom }

// IsTimed reports whether the run is in simulated time at the cursor, so that Sim.Frame describes it
// and the user's choices are taken at the present moment.
func (s *Session) IsTimed() bool {
	nextTiming, isNextStepKnown := s.knownStep()
	isNextStepTimed := isNextStepKnown && nextTiming.Timed() // as at the start of a recorded simulation
	wasLastStepTimed := s.Timeline.Cursor().Timing.Timed()
	return isNextStepTimed || wasLastStepTimed || s.simulationStartsAtCursor()
}

// IsIdle reports whether Elapse would change nothing, so that a screen need not redraw until the user
// acts.
func (s *Session) IsIdle() bool {
	_, known := s.knownStep()
	_, isDue := s.dueRequest()
	return !known && !isDue && s.Sim.Idle()
}

// untimedDelay is the time that Elapse takes for a step without a timing, in milliseconds.
const untimedDelay = 1000

// Elapse lets simulated time pass, and takes the steps that are due, as Autoplay does. on is false if
// the run should pause. A cluster with nothing to do stays on; see IsIdle.
func (s *Session) Elapse(d time.Duration) (result action.Result, on bool) {
	return s.ElapseUntil(d, func() bool { return false })
}

// ElapseUntil is like Elapse, but no more time passes after a step at which stop returns true.
func (s *Session) ElapseUntil(d time.Duration, stop func() bool) (result action.Result, on bool) {
	s.Timeline.EnableEviction()
	for {
		timing, scheduled := s.nextTiming()
		left := s.Sim.Until(timing)
		if !scheduled || left > d {
			s.Sim.Pass(d)
			return resultOf(action.Done), true
		}
		before := s.Timeline.Cursor()
		result, on = s.Autoplay()
		if !on || s.Timeline.Cursor() == before || stop() {
			return result, on
		}
		d -= left
	}
}

// nextTiming returns the timing of the step that Autoplay would take, or false if there is none.
func (s *Session) nextTiming() (timeline.Timing, bool) {
	timing, known := s.knownStep()
	switch {
	case known && timing.Timed():
		return timing, true
	case known || s.isBoundByExercise():
		return timeline.Timing{Delay: untimedDelay}, true
	case !s.IsTimed():
		s.HandToScheduler()
	}
	if _, isDue := s.dueRequest(); isDue {
		return timeline.Timing{}, true
	}
	e, scheduled, err := s.Sim.Next()
	return e.Timing, scheduled || err != nil
}

// isBoundByExercise reports whether autoplay must keep to an exercise's fault model, which the
// scheduler does not know.
func (s *Session) isBoundByExercise() bool { return s.Lesson.IsInExercise() && !s.IsTimed() }

// takeScheduled takes the next step in simulated time: a queued request of the user if one is due, and otherwise
// the scheduler's next event. It reports whether it could. msg describes a violation, or why no step was taken.
func (s *Session) takeScheduled() (msg string, ok bool) {
	if _, isDue := s.dueRequest(); isDue {
		return s.issueQueued(), true
	}

	e, scheduled, err := s.Sim.Next()
	switch {
	case err != nil:
		return err.Error(), false
	case !scheduled:
		return s.describeIdle(), false
	}

	e, deferredKey := s.Sim.DeferKey(e)
	msg, ok = s.takeStep(e.Choice, e.Timing, whatif.Scheduler)
	s.Inputs.SetDeferredKey(s.Timeline.Cursor(), deferredKey)

	// Retaking a step brings back the steps that once followed it. They may include an undone fault, so drop them.
	s.History.TruncateLine()
	s.instructScheduler()
	if ok && msg == "" {
		msg = s.issueQueued() // the step may have made a client idle
	}
	return msg, ok
}

// HasStepsToReplay reports whether the next step comes from the script or has been taken before, so that the
// scheduler's settings do not affect it.
func (s *Session) HasStepsToReplay() bool {
	_, known := s.knownStep()
	return known
}

// NextChoice returns the choice that Forward would take, or false if it would take none. It tries the sources of steps
// in the same order as Step: the scheduler, the history, and a what-if.
func (s *Session) NextChoice() (engine.Choice, bool) {
	switch next, hasNext := s.History.Next(); {
	case s.schedulerMovesNext():
		return s.peekScheduledChoice()
	case next.IsJump():
		return engine.Choice{}, false
	case hasNext:
		return next.At.Choice, true
	case s.hasWhatIfStep():
		return s.peekWhatIfChoice(), true
	}
	return engine.Choice{}, false
}

// schedulerMovesNext reports whether the scheduler chooses the next step. It does in simulated time, unless that
// step is already determined, for example by the script.
func (s *Session) schedulerMovesNext() bool {
	_, isDetermined := s.knownStep()
	return !isDetermined && s.IsTimed()
}

// peekScheduledChoice returns the next step in simulated time without taking it, or false if there is none. A
// queued request of the user comes before the scheduler's own events.
func (s *Session) peekScheduledChoice() (engine.Choice, bool) {
	if call, isDue := s.dueRequest(); isDue {
		return call, true
	}

	event, isScheduled, _ := s.Sim.Next() // takeScheduled reports any error
	return event.Choice, isScheduled
}

// HandToSchedulerIfUnscripted calls HandToScheduler in the sandbox and where no step follows the cursor, except in an
// exercise and at an open question. It reports whether the run is now in simulated time.
func (s *Session) HandToSchedulerIfUnscripted() bool {
	_, known := s.knownStep()
	switch {
	case s.IsTimed():
		return true
	case s.Lesson.IsInExercise() && !s.InSandbox, !s.InSandbox && (known || s.Lesson.HasOpenQuestion() || s.Lesson.HasDeferredQuestion()):
		return false
	}
	s.HandToScheduler()
	return true
}

// takeTimedChoice takes c at the present moment of simulated time, and returns the violation or the error, if any.
// If the user has rewound and picks the same step as before, that step keeps its old time, so that no branch opens.
func (s *Session) takeTimedChoice(c engine.Choice, author whatif.Author) (msg string) {
	s.revealRecording()
	oldTiming, isNextStepKnown := s.knownStep()
	next := s.Timeline.Next()

	isSameAsBefore := isNextStepKnown && next != nil && next.Choice == c
	if isSameAsBefore {
		msg, _ = s.takeStep(c, oldTiming, author)
		return msg
	}
	return s.takeNewTimedStep(c, author)
}

// takeNewTimedStep takes c at the present moment of simulated time, and returns the violation or the error, if any.
// That may take two steps: a wait that brings the hosts' clocks up to date, and then c.
func (s *Session) takeNewTimedStep(c engine.Choice, author whatif.Author) (msg string) {
	steps := s.Sim.Inject(c) // only plans them

	isFault := whatif.IsFault(c, true)
	if isFault && s.isLegal(c) {
		s.preserveLatencies(steps, c) // for comparing the runs with and without the fault
	}

	switch {
	case !s.isLegal(c):
	case isFault:
		s.keepRestOfScript(c)
	case s.isRelease(c) && author == whatif.User:
		s.keepRestOfScript(c)
	case c.Verb == engine.CallOp && author == whatif.User && len(steps) == 1: // a wait would begin a what-if
		s.keepRestOfScript(c)
	}

	for _, step := range steps {
		msg, _ = s.takeStep(step.Choice, step.Timing, author)
	}
	return msg
}

// preserveLatencies stores a key in the events that inject a fault. Later steps inherit the key. From it the scheduler
// rebuilds the random latencies of the run without the fault, and reuses them, so that the two runs are comparable.
func (s *Session) preserveLatencies(events []sim.Event, fault engine.Choice) {
	key := s.latencyKeyFor(fault) // the scheduler's settings, such as "clients=true&loss=0.1"
	for i := range events {
		events[i].Timing.Keyed = key
	}
}

// adoptRecordedTiming sets the scheduler's seed and latency to those of the script's next step, if
// the script is a recording in simulated time.
func (s *Session) adoptRecordedTiming() {
	if next, ok := s.History.Next(); ok && !next.IsOwn && !next.IsJump() && next.At.Timing.Timed() {
		s.Sim.Adopt(next.At.Timing)
	}
}
