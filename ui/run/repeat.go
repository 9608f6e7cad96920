package run

import (
	"slices"
	"time"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/file/recfile"
	"synod/ui/internal/playback/delay"
	"synod/ui/internal/playback/sim"
	"synod/ui/internal/playback/whatif"
)

// RepeatInputs reruns an experiment on this cluster, which has not run yet. It repeats the timed steps of source,
// up to its cursor, at their original times, and stops early at a violation. It returns how many inputs (requests,
// faults and steps forced by the user) were repeated, and how many were impossible here.
func (s *Session) RepeatInputs(source *Session) (repeated, impossible int) {
	s.RunOn() // switch to simulated time

	end := source.Time.Cursor()
	r := newRepeater(s, source, source.Time.Start())
	for _, step := range end.Line()[1 : end.Step+1] {
		r.selectSourceStep(step)
		if step.Timing.Timed() && !r.repeatStep() { // the others have set the cluster up
			return r.repeated, r.impossible
		}
	}

	pending := source.Inputs.PendingAt(end)
	pending.Lines = source.inputsAtCursor()
	r.repeatInputs(pending, end)
	return r.repeated, r.impossible
}

// repeater repeats the experiment of one session, the source, in another, the target, whose cluster may differ. The
// user's inputs stay the user's. Between them, the target follows its own script or the source's scheduler.
type repeater struct {
	target, source *Session
	start          *timeline.Point // of the target
	stepsAfter     []int           // the step of the target's script for each step of the source's; see translation

	sourceBefore, sourceAfter sim.Fork // the source's scheduler around the step to repeat
	repeated, impossible      int
}

// newRepeater returns a repeater that adds the steps of source after a point at target's cursor.
func newRepeater(target, source *Session, from *timeline.Point) *repeater {
	r := &repeater{target: target, source: source, start: target.Time.Cursor()}
	r.sourceBefore = source.Sim.Fork(from)
	r.sourceAfter = r.sourceBefore
	return r
}

// selectSourceStep moves on to the source run's next step, which leads to p.
func (r *repeater) selectSourceStep(p *timeline.Point) {
	r.sourceBefore = r.sourceAfter
	r.sourceAfter.MoveTo(p)
}

// repeatStep repeats the selected step with its inputs. It reports whether the run can go on: a running cluster stops
// at a violation.
func (r *repeater) repeatStep() bool {
	step := r.sourceAfter.Point
	isRunning := step.Timing.Timed() && !r.source.Inputs.IsWhatIf(step)
	if isRunning {
		r.takeExtraSteps() // such as deliveries to a node that source lacks
	}
	if isRunning && r.hasViolation() {
		return false
	}

	r.repeatInputs(r.source.Inputs.PendingBefore(step), step.Parent)

	wasQueued := slices.ContainsFunc(r.source.Inputs.QueuedBefore(step), func(q whatif.Request) bool { return q.Choice == step.Choice })
	switch {
	case wasQueued:
		r.issueOverdue(r.source.Inputs.QueuedAfter(step))
	case r.source.Inputs.IsByWhatIf(step):
		r.followScript(step)
	default:
		isRepeated := r.takeCounterpart(r.source.Inputs.AuthorOf(step))
		if r.source.isInput(step) {
			r.count(isRepeated)
		}
	}

	if isRunning && !r.hasViolation() {
		r.issueOverdue(r.source.Inputs.QueuedAfter(step)) // the step may have made a client idle
	}
	return true
}

// issueOverdue makes the queued calls that the source has made by now, as far as their clients are idle. waiting is
// what the source has left in its queue.
func (r *repeater) issueOverdue(waiting []whatif.Request) {
	s := r.target
	for range len(s.Queued()) - len(waiting) {
		if call, isDue := s.dueRequest(); isDue {
			s.Choose(call)
		}
	}
}

func (r *repeater) count(isRepeated bool) {
	if isRepeated {
		r.repeated++
	} else {
		r.impossible++
	}
}

// repeatInputs repeats the user's delays and queued requests at a point of the source run.
func (r *repeater) repeatInputs(inputs whatif.Pending, at *timeline.Point) {
	s := r.target

	// The user's first fault selects the table of random latencies.
	if inputs.LatencyKey != "" && s.Sim.Instructions().LatencyKey == "" {
		s.Inputs.SetLatencyKey(s.Time.Cursor(), inputs.LatencyKey)
		s.instructScheduler()
	}

	for _, e := range inputs.Lines {
		switch {
		case isUsersDelay(e):
			delivery, found := matchDelay(e, at.State(), s.Time.Cursor().World)
			r.count(found && s.Delay(delivery) == nil)
		case e.Kind == script.Queue && e.Hides == 0:
			_, err := s.queueRequest(e.Choice)
			r.count(err == nil)
		case e.Kind == script.Queue && len(s.Queued()) > 0:
			s.addInputs(false, e)
		}
	}
}

// followScript lets the target's script or what-if get as far as the source's what-if has with the given step.
func (r *repeater) followScript(step *timeline.Point) {
	s := r.target
	takeStep := func() bool {
		before := s.Time.Cursor()
		if s.AtScript() {
			s.followScript()
		} else if s.hasWhatIfStep() {
			s.takeWhatIfStep()
		}
		return s.Time.Cursor() != before
	}
	isBefore := func(goal int) bool {
		position, _ := s.Inputs.ScriptPosition(s.Time.Cursor())
		return position < goal
	}

	previous, _ := r.source.Inputs.ScriptPosition(step.Parent)
	reached, _ := r.source.Inputs.ScriptPosition(step)
	_, goesOn := r.source.Inputs.Upcoming(step)
	switch {
	case !goesOn:
		for takeStep() {
		}
	case reached > previous:
		for isBefore(r.stepsAfter[min(reached, len(r.stepsAfter)-1)]) && takeStep() {
		}
	default: // a step that the script lacks, such as a timeout
		if position, ahead := s.Inputs.ScriptPosition(s.Time.Cursor()); ahead == position {
			takeStep()
		}
	}
}

// hasViolation reports whether the repeater has taken any step, and the latest has violated an invariant.
func (r *repeater) hasViolation() bool {
	at := r.target.Time.Cursor()
	return at != r.start && r.target.Broke(at) != ""
}

// newScratch returns a copy of the target at its cursor, on which a step can be tried without recording it.
func (r *repeater) newScratch() *sim.Replay {
	scratch := sim.NewReplay(r.target.Sim.Fork(r.target.Time.Cursor()))
	scratch.Instructions = r.target.Sim.Instructions()
	return scratch
}

// takeExtraSteps takes the steps that only the target run has, such as deliveries to an added node. It stops when no
// more of them are due before the selected step, or at a violation.
func (r *repeater) takeExtraSteps() {
	excludeNothing := func(engine.Choice) bool { return false }
	for !r.hasViolation() {
		scratch := r.newScratch()
		if !scratch.CatchUp(&r.sourceBefore, &r.sourceAfter, excludeNothing) || !r.target.takeReplayed(scratch.Point, whatif.Scheduler) {
			return
		}
		if !r.hasViolation() {
			r.issueOverdue(r.source.Inputs.QueuedAfter(r.sourceBefore.Point))
		}
	}
}

// takeCounterpart takes the selected step in the target run, at the same simulated time, and reports whether it could.
func (r *repeater) takeCounterpart(author whatif.Author) bool {
	s, step, scratch := r.target, r.sourceAfter.Point, r.newScratch()

	// A client's call goes straight to the target, which can queue it while that client is busy.
	if step.Choice.Verb == engine.CallOp {
		if step.Timing.Timed() {
			r.advanceClock(r.sourceAfter.Now() - scratch.Now())
		}
		_, err := s.request(step.Choice, author)
		return err == nil
	}

	// The target's script has made the delays of its own next step. The user's step may have ended them at once.
	if author == whatif.User && len(recfile.OfKind(r.source.Inputs.PendingBefore(step).Lines, script.Delay)) == 0 {
		scratch.Delayed = delay.After(s.Time.Cursor())
	}

	// The clusters differ, so Repeat works out the equivalent step from the source's states before and after it.
	if !scratch.Repeat(&r.sourceBefore, &r.sourceAfter) {
		return false
	}
	if author == whatif.User && r.source.Inputs.PendingBefore(step).NewWhatIf != nil {
		s.keepRestOfScript(scratch.Point.Choice)
	}
	return s.takeReplayed(scratch.Point, author)
}

// advanceClock sets the target's simulated time to the given duration after its last step.
func (r *repeater) advanceClock(sinceLastStep time.Duration) {
	s := r.target
	if !s.Timed() {
		s.RunOn()
	}
	s.Sim.Pass(s.Sim.Until(timeline.Timing{Delay: sinceLastStep.Milliseconds()}))
}

// takeReplayed takes and records the steps from the cursor to p, which have been tried on a scratch copy of the
// run. It reports whether the last of them was taken.
func (s *Session) takeReplayed(p *timeline.Point, author whatif.Author) bool {
	if p.Parent != s.Time.Cursor() {
		s.takeReplayed(p.Parent, author)
	}
	_, ok := s.takeStep(p.Choice, p.Timing, author)
	return ok
}

// isInput reports whether the step to p came from outside the cluster.
func (s *Session) isInput(p *timeline.Point) bool {
	switch p.Choice.Verb {
	case engine.Wait:
		return false
	case engine.DeliverMsg, engine.DropMsg, engine.FireTimer:
		return s.Inputs.AuthorOf(p) == whatif.User
	}
	return true
}
