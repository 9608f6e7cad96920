package session

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/session/rundoc"
	"synod/ui/internal/storage/recfile"
)

// AtEnd is the argument of PlayTo that means the end of the script.
const AtEnd = "end"

// Begin plays the entries that precede the script's first step.
func (s *Session) Begin() string {
	s.History.GoToStop(s.History.Tour(s.untrimmedView()), 0)
	s.refresh()
	return s.Journal.takeProblem()
}

func (s *Session) untrimmedView() rundoc.View {
	view := s.History.View
	view.Untrimmed = true
	return view
}

// NextUnrevealedMove returns the script's first move that has not been revealed, or nil if it has nothing more to show.
func (s *Session) NextUnrevealedMove() *script.Entry {
	if s.furthest.ID >= s.lastTold {
		return nil
	}
	return s.History.Doc().Visits()[s.furthest.ID+1].Move.Entry
}

// LastRevealedPoint returns the point of the last of the script's visits that has been revealed.
func (s *Session) LastRevealedPoint() *timeline.Point { return s.furthest.At }

// goToVisit moves the cursor to one of the script's visits, even if no tour shows it.
func (s *Session) goToVisit(id int) {
	v := s.History.Doc().Visits()[id]
	t := s.History.Tour(s.untrimmedView())
	if !t.HasVisit(v) {
		t = s.History.Tour(rundoc.View{Verbatim: true})
	}
	s.History.GoToStop(t, t.Find(v))
}

// PlayFrom moves the cursor to where the user will watch the script from. at is a step number, a mark, a point such as "b7",
// AtEnd, or "" for the beginning of the trim. It returns an error, a notice, or "".
func (s *Session) PlayFrom(at string) (msg string) {
	return cmp.Or(s.playToOpeningPoint(at), s.Journal.OpeningNotice())
}

func (s *Session) playToOpeningPoint(at string) (msg string) {
	begin := s.Script.Head.Begin
	switch {
	case at != "":
		return s.PlayTo(at)
	case begin > 0 && s.Script.Head.Lesson.ID != "":
		return s.PlayTo(strconv.Itoa(begin))
	}

	view, trim := s.History.View, s.History.Doc().Trim()
	view.Untrimmed = false
	s.History.GoToStop(s.History.Tour(view), 0)
	s.History.Seek(trim.Begin)
	s.refresh()
	if trim.Through != nil && trim.Through.Step < trim.Begin {
		return cmp.Or(s.Journal.takeProblem(), fmt.Sprintf(msgNoSuchPoint, strconv.Itoa(begin)))
	}
	return s.Journal.takeProblem()
}

// PlayTo plays the script up to a step number, a mark, a point such as "b7", or AtEnd. A number means the first kept step
// that has it. It stops at the first error, and returns that, or else the first notice. An empty at plays nothing.
func (s *Session) PlayTo(at string) (msg string) {
	defer s.refresh()
	if at == "" {
		return ""
	}

	d := s.History.Doc()
	target := s.findVisit(at)
	failure := slices.IndexFunc(d.Visits(), func(v *rundoc.Visit) bool { return !s.History.IsRevealed(v) && v.HasError() })
	switch {
	case failure >= 0 && (target == nil || failure < target.ID):
		s.goToVisit(failure)
	case target != nil:
		s.goToVisit(target.ID)
	default:
		s.goToSavedPosition()
		if at != AtEnd {
			return cmp.Or(s.Journal.takeProblem(), fmt.Sprintf(msgNoSuchPoint, at))
		}
	}
	return s.Journal.takeProblem()
}

// findVisit returns the first of the script's visits to the point with a given step number, mark or name, or nil.
func (s *Session) findVisit(name string) *rundoc.Visit {
	d := s.History.Doc()
	names := script.NewNames(d.Start())
	for _, v := range d.Visits() {
		if v.IsOwn || name == AtEnd {
			continue
		}

		names.Add(v.At)
		isPast := v.ID < s.furthest.ID && s.Timeline.Cursor() == s.LastRevealedPoint()
		hasNumber := strconv.Itoa(v.At.Step) == name && !d.IsCut(v.At)
		hasMark := slices.ContainsFunc(v.After, func(ev script.Event) bool { return ev.Entry.Kind == script.Mark && ev.Entry.Text == name })
		if (hasNumber && !(isPast && s.NextUnrevealedMove() != nil)) || hasMark || names.NameOf(v.At) == name {
			return v
		}
	}
	return nil
}

// goToSavedPosition reveals the whole script, and moves the cursor to where its file was left.
func (s *Session) goToSavedPosition() {
	opened := s.History.Opened()
	last, saved := opened.Visits()[len(opened.Visits())-1], opened.SavedPosition()
	s.History.Reveal(last.ID)

	if t := s.History.Tour(s.untrimmedView()); t.HasVisit(last) || (!opened.IsRecording() && last.At == saved.At) {
		s.goToVisit(last.ID)
	} else {
		s.History.GoTo(opened.LineThrough(saved.At))
		s.History.Seek(saved.At.Step)
	}

	// The later steps were taken without the inputs that are pending here, or have been undone.
	if len(recfile.WithoutKind(saved.Pending, script.WhatIf)) > 0 ||
		(last.Move.Entry != nil && last.Move.Entry.Hides == script.Undone && s.Timeline.Next() == nil) {
		s.History.TruncateLine()
	}
}

// firstCorrectAnswer returns the number, from 1, of e's first correct answer, or 0.
func firstCorrectAnswer(e *script.Entry) int {
	return 1 + slices.IndexFunc(e.Answers, func(a script.Answer) bool { return a.Right })
}

// scriptedChoice returns the step that the script takes from the cursor, or false if there is none.
func (s *Session) scriptedChoice() (engine.Choice, bool) {
	if next := s.scriptedStep(); next != nil {
		return next.Choice, true
	}
	return engine.Choice{}, false
}

// scriptedStep returns the point to which the script steps from the cursor, even if the current line is another, or nil.
func (s *Session) scriptedStep() *timeline.Point {
	at, line := s.Timeline.Cursor(), s.History.Line()
	if !s.IsScripted(at) || s.leavesScriptAt(at) {
		return nil
	}
	if at.Step+1 < len(line) && !line[at.Step+1].IsOwn {
		return line[at.Step+1].At
	}
	if end := s.History.ScriptEnd(); end != nil && end.Step > at.Step {
		return end.Up(end.Step - at.Step - 1)
	}
	return nil
}

// IsScriptNext reports whether a step forward shows a move of the script that the timeline does not lead to: one that has not
// been seen, or a jump.
func (s *Session) IsScriptNext() bool {
	if s.leavesScriptAt(s.Timeline.Cursor()) {
		return false
	}
	next, ok := s.History.Next()
	return s.isAtFailure() || (ok && (next.IsJump() || !s.History.IsSeen(next.Visit)))
}

// RewindsNext reports whether a step forward jumps to another ending.
func (s *Session) RewindsNext() bool {
	next, _ := s.History.Next()
	return next.IsJump() && !s.leavesScriptAt(s.Timeline.Cursor())
}

// isAtFailure reports whether the script's next move is one that cannot be played.
func (s *Session) isAtFailure() bool {
	_, hasNext := s.History.Next()
	return !hasNext && s.History.FollowsFile() && s.NextUnrevealedMove() != nil && s.History.Doc().Visits()[s.lastTold].Move.Err != nil
}

// leavesScriptAt reports whether the user has left the script at p without taking a step: by switching to simulated
// time, or by delaying a message.
func (s *Session) leavesScriptAt(p *timeline.Point) bool {
	return p == s.Inputs.RunsOnFrom || s.Inputs.PendingAt(p).LeavesScript
}

// isScriptARecording reports whether the open script is a recording rather than hand-written. Only the header of a
// recording has an encoding version.
func (s *Session) isScriptARecording() bool { return s.Script.Head.Encoding > 0 }

// isLessonOrExercise reports whether the script is a lesson of the course, or sets the user a goal.
func (s *Session) isLessonOrExercise() bool {
	lesson := &s.Script.Head.Lesson
	return lesson.ID != "" || lesson.Goal != ""
}

// HasLeftScript reports whether the cursor has left a script that is not finished.
func (s *Session) HasLeftScript() bool {
	return !s.IsScripted(s.Timeline.Cursor()) && (s.NextUnrevealedMove() != nil || s.History.HasLeftFile())
}

// LastScriptedUpToCursor returns the last scripted point on the way to the cursor, which may be the cursor itself.
func (s *Session) LastScriptedUpToCursor() *timeline.Point {
	p := s.Timeline.Cursor()
	for p.Parent != nil && !s.IsScripted(p) {
		p = p.Parent
	}
	return p
}

// CanReturnToScript reports whether the user is somewhere other than where the script wants them, so that a front end should
// offer to return there with [Session.ReturnToScript].
func (s *Session) CanReturnToScript() bool {
	isInSandbox := s.InSandbox
	hasLeftScript := s.HasLeftScript() || s.isOwnWhatIf() // by taking another step, or by injecting a fault
	isInDemonstration := s.Lesson.exercise.inDemo         // on a step that the lesson has shown, rather than in the exercise
	return isInSandbox || hasLeftScript || isInDemonstration
}

// ReturnToScript leaves the sandbox (s.InSandbox) and returns to where the user has left the script. A student, or a user
// who has only gone back, returns to where the script has got to. It returns a confirmation, or "" if the user had not left the script.
func (s *Session) ReturnToScript() string {
	wasOffScript, end := s.InSandbox || s.HasLeftScript() || s.isOwnWhatIf(), s.History.LineEnd()

	// A message that the user has just delayed, here or at the destination, would keep the run off the script.
	s.returnToScriptAt(s.Timeline.Cursor())
	if s.History.Doc().HasTask() {
		s.goToVisit(s.furthest.ID)
	}
	for !s.History.RejoinFileLine() {
		s.History.Seek(s.Timeline.Cursor().Step - 1)
	}
	if !wasOffScript && s.furthest.At.On(s.Timeline.Line()) {
		s.History.Seek(s.furthest.At.Step)
	}
	s.returnToScriptAt(s.Timeline.Cursor())

	s.InSandbox = false
	if _, goesOn := s.History.Next(); goesOn {
		s.Inputs.RunsOnFrom = nil // the script has more steps, so cancel any switch to simulated time
	} else if at := s.Timeline.Cursor(); at.LeadsTo(end) && !s.History.Doc().IsWhatIf(end) { // the user's steps go on from its end
		s.History.GoTo(end)
		s.History.Seek(at.Step)
	}
	s.refresh()

	if wasOffScript {
		return MsgBackAtScript
	}
	return ""
}

// ToggleSandbox turns on the sandbox, in which every legal choice is offered. If it is already on,
// Sandbox acts like ReturnToScript.
func (s *Session) ToggleSandbox() string {
	if s.InSandbox {
		return s.ReturnToScript()
	}
	s.InSandbox = true
	s.refresh()
	return MsgFreePlay
}
