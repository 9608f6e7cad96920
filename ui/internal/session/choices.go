package session

import (
	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/freeplay/sim"
	"synod/ui/internal/narrate"
	"synod/ui/internal/session/action"
	"synod/ui/internal/session/whatif"
	"synod/ui/internal/storage/recfile"
)

// NextStep is an entry in the list of possible next steps. If Choice cannot be taken now, Blocked says
// why.
type NextStep struct {
	Choice         engine.Choice
	Blocked        string
	Copies         int  // number of identical messages in flight, if more than one
	Scripted       bool // the script takes it next
	NeedsArguments bool // a client call whose arguments the user must enter
	Spec           *engine.CallSpec
}

// unlimitedMenu returns a fault model that allows any number of faults and clock ticks. From m it keeps only the
// client calls and the kinds of data that a crash may lose.
func unlimitedMenu(m engine.Menu) engine.Menu {
	return engine.Menu{
		Crashes: engine.Any, Drops: engine.Any, Dups: engine.Any, Cuts: engine.Any, Ticks: engine.Any,
		Losses: m.Losses, Calls: m.Calls,
	}
}

// FaultModel returns the fault model in force at the cursor. The script's fault budgets are lifted in the user's own
// experiments: in the sandbox, in simulated time, and in a what-if.
func (s *Session) FaultModel() engine.Menu {
	m := s.menu
	switch {
	case s.InSandbox: // the sandbox offers every legal choice, even in simulated time
		return unlimitedMenu(m)
	case s.IsTimed():
		return unlimitedMenuWithoutTicks(m) // the scheduler advances the clocks, even in a what-if
	case s.isWhatIf():
		return unlimitedMenu(m)
	}
	return m
}

// isGuided reports whether only the script's next choice is offered at the cursor.
func (s *Session) isGuided() bool {
	if !s.Script.Head.Guided {
		return false
	}

	runsFreely := s.InSandbox || s.IsTimed() || s.isWhatIf()
	return !runsFreely && s.NextUnrevealedMove() != nil && s.IsScripted(s.Timeline.Cursor())
}

// ListNextSteps returns the possible next steps, followed by the blocked deliveries. Faults are not listed
// unless the script takes one next: DropOrDuplicate, ToggleCrash and ToggleCut apply them to a selected row or node.
func (s *Session) ListNextSteps() []NextStep {
	w := s.Timeline.Cursor().World
	next, known := s.scriptedChoice()
	if s.isGuided() {
		if !known {
			return nil
		}
		return []NextStep{{Choice: next, Scripted: true, Copies: w.Twins()[next]}}
	}
	menu := s.FaultModel()
	menu.Drops, menu.Dups, menu.Crashes, menu.Cuts = 0, 0, 0, 0
	s.choices = w.Enabled(&menu, s.choices[:0])
	held := blockedRows(w)
	rows := make([]NextStep, 0, len(s.choices)+len(held)+8)
	scripted, twins := false, w.Twins()
	for _, c := range s.choices {
		isNext := known && c == next
		rows = append(rows, NextStep{Choice: c, Scripted: isNext, Copies: twins[c]})
		scripted = scripted || isNext
	}
	if known && !scripted {
		rows = append([]NextStep{{Choice: next, Scripted: true}}, rows...)
	}
	if ticks, waits := w.Deadline(); waits {
		c := engine.Choice{Verb: engine.Wait, N: ticks}
		if !known || c != next {
			rows = append(rows, NextStep{Choice: c})
		}
	}
	rows = append(rows, callRows(w)...)
	return append(rows, held...)
}

// callRows returns a row for each operation that can be called now.
func callRows(w *engine.World) []NextStep {
	var rows []NextStep
	sys := w.System()
	for _, n := range sys.Nodes() {
		specs := sys.CallSpecs(n.ID)
		for i := range specs {
			c := engine.Choice{Verb: engine.CallOp, From: n.ID, Kind: specs[i].Name}
			if w.Legal(withDummyArgs(c, &specs[i])) == nil {
				rows = append(rows, NextStep{Choice: c, NeedsArguments: true, Spec: &specs[i]})
			}
		}
	}
	return rows
}

// withDummyArgs fills in the required arguments of a call, to test whether it is legal.
func withDummyArgs(c engine.Choice, spec *engine.CallSpec) engine.Choice {
	for _, a := range spec.Args {
		if !a.Optional {
			c.Key += " x"
		}
	}
	if c.Key != "" {
		c.Key = c.Key[1:]
	}
	return c
}

func blockedRows(w *engine.World) []NextStep {
	var rows []NextStep
	for _, m := range w.Waiting() {
		c := m.Choice(engine.DeliverMsg)
		if n := len(rows); n == 0 || rows[n-1].Choice != c {
			rows = append(rows, NextStep{Choice: c, Blocked: w.Blocked(m.Message)})
		}
	}
	return rows
}

// Take takes choice c at the cursor. If c is the script's next choice, the script advances; any
// other choice leaves the script. In simulated time, it is taken at the present moment.
func (s *Session) Take(c engine.Choice) action.Result { return s.takeChoice(c, whatif.User) }

// takeChoice takes the step c at the cursor on behalf of author: the user, the script or the scheduler.
func (s *Session) takeChoice(c engine.Choice, author whatif.Author) action.Result {
	c, err := s.Timeline.Cursor().World.Resolve(c)
	if err != nil {
		return action.Report(err.Error())
	}

	// Picking the step that would come anyway is no intervention.
	if s.isNextInScript(c) {
		return s.followScript()
	}

	if next, _ := s.Inputs.PeekNextStep(s.Timeline.Cursor()); s.hasWhatIfStep() && next.Choice == c {
		return s.takeWhatIfStep()
	}

	if s.IsTimed() {
		return action.Report(s.takeTimedChoice(c, author))
	}
	return action.Report(s.takeUntimedChoice(c, author))
}

// isNextInScript reports whether c is the script's step from the cursor. The fault of a recording's author is not, since
// undoing its repetition must not cut it.
func (s *Session) isNextInScript(c engine.Choice) bool {
	next := s.scriptedStep()
	if next == nil || next.Choice != c {
		return false
	}

	v := s.History.Doc().FirstVisit(next)
	return !s.History.IsRevealed(v) && !(v.Author == script.You && s.isScriptARecording()) || s.isAheadOnLine(next)
}

// isAheadOnLine reports whether the line goes on with a step to p that the script repeats, and has yet to reveal.
func (s *Session) isAheadOnLine(p *timeline.Point) bool {
	next, ok := s.History.Next()
	return ok && next.At == p && !s.History.IsRevealed(next.Visit) && next.Author != script.You
}

// followScript takes the script's step from the cursor.
func (s *Session) followScript() action.Result {
	return s.arrive(func() {
		if !s.History.FollowsFile() {
			s.History.RejoinFileLine()
		}
		s.History.Seek(s.Timeline.Cursor().Step + 1)
	})
}

// takeUntimedChoice takes the step c outside simulated time. It returns the violation or the error, if any.
func (s *Session) takeUntimedChoice(c engine.Choice, author whatif.Author) (msg string) {
	s.revealRecording()
	timing := s.timingOfUntimedStep(c)

	if author == whatif.User && (whatif.IsFault(c, false) || c.Verb == engine.CallOp || s.isRelease(c)) && s.isLegal(c) {
		s.keepRestOfScript(c)
	}

	msg, _ = s.takeStep(c, timing, author)
	return msg
}

// timingOfUntimedStep returns the Timing for taking c outside simulated time. It has no duration, and only passes on
// the user's instructions to the scheduler, such as which messages stay delayed.
func (s *Session) timingOfUntimedStep(c engine.Choice) timeline.Timing {
	instructions := s.Sim.Instructions()
	instructions.Delayed = instructions.Delayed.Without(c) // taking a delayed message releases it
	return instructions.RecordIn(timeline.Timing{})
}

// isLegal reports whether the step c is possible at the cursor.
func (s *Session) isLegal(c engine.Choice) bool {
	err := s.Timeline.Cursor().World.Legal(c)
	return err == nil
}

// takeStep takes and records a step, without advancing the script. It returns the violation or the error, if any,
// and reports whether the step was taken.
func (s *Session) takeStep(c engine.Choice, timing timeline.Timing, author whatif.Author) (msg string, ok bool) {
	// A reader of the recording would take such a step for the user's. A default step may be a restart, for example.
	if author == whatif.Scheduler && s.Sim.IsInjected(sim.Event{Choice: c, Timing: timing}) {
		author = whatif.Script
	}

	s.revealRecording()
	replaced, inputs := s.Timeline.Next(), s.inputsAtCursor()
	p, err := s.History.NewStep(c, timing)
	if err != nil {
		return err.Error(), false
	}
	if replaced == p { // it keeps its delays and its what-if
		inputs = recfile.OfKind(inputs, script.Queue)
	}
	if len(inputs) > 0 || len(s.Inputs.PendingAt(p.Parent).Lines) > 0 {
		s.Inputs.SetInputs(s.Sim, p.Parent, inputs, false)
	}

	s.creditStudent(p)
	s.recordStep(p, author)
	s.chooseContinuation(p)
	s.refresh()

	violation := s.DescribeViolation(p)
	return violation, true
}

// creditStudent counts the step to p as the student's own work on the exercise, if there is one. This matters if
// the lesson has demonstrated the same step earlier, because a demonstration alone earns no credit.
func (s *Session) creditStudent(p *timeline.Point) {
	if exercise := s.Lesson.exercise.set; exercise != nil {
		exercise.Take(p)
	}
}

// chooseContinuation decides how the run goes on after a step that has just led the cursor to p.
func (s *Session) chooseContinuation(p *timeline.Point) {
	next := s.Timeline.Next()
	switch {
	case next != nil && s.Inputs.HasStaleQueue(next): // that step was taken with other requests waiting
		s.History.TruncateLine()
	case !s.IsScripted(p) && s.isWhatIf(): // its next steps come from the rest of the script, and not from an earlier try
		s.History.TruncateLine()
	case s.IsScripted(p) && !s.History.FollowsFile() && !p.Timing.Timed():
		s.History.RejoinFileLine()
	}
}

// DescribeViolation returns a message naming the invariant that the step to p violated. It returns "" if there
// is none, or if it must not be revealed yet.
func (s *Session) DescribeViolation(p *timeline.Point) string {
	if p.Parent == nil || s.Lesson.MutesViolations || s.Lesson.Quizzing || !s.Inquiry.debug.StopsAtViolations() ||
		(p == s.Timeline.Cursor() && s.Lesson.HidesOutcome()) {
		return ""
	}
	if i := narrate.FindNewViolation(p); i >= 0 {
		return "✗ " + p.State().System().Properties()[i].Broke() + MsgBreach
	}
	return ""
}
