package session

import (
	"slices"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/freeplay/sim"
	"synod/ui/internal/session/rundoc"
	"synod/ui/internal/session/whatif"
	"synod/ui/internal/storage/recfile"
)

// RestoreRecording restores a recorded run in a session of its SourceOf, which has just begun. The branches,
// answers, marks, remarks and the trim are back, and the rest of the script is still to come. No file is
// created until the next step.
func (j *Journal) RestoreRecording(recording *script.Script) {
	s := j.session
	create := j.Create
	j.Create = nil

	r := newRetaker(s, recording)
	var left *timeline.Point
	for i := range r.recording.Entries {
		e := &r.recording.Entries[i]
		if recfile.IsMoveToTrim(e) {
			left = s.Timeline.Cursor()
		}
		if e.Moves() {
			r.repeatDeletions()
		}
		r.retakeEntry(i)
		switch {
		case e.Kind == script.Blank:
			r.deleteTexts(func(kind script.EntryKind) bool { return recfile.IsDeletion(*e, kind) })
		case e.Kind == script.Ask && !isFromFile(*e) && !r.hasQuestion(e):
			_ = j.Annotate(e.Kind, recfile.EditedText(e)) // it comes from a file
		case !isAnnotation(e) || r.isScriptText(e):
		case !isFromFile(*e) && j.Annotation(e.Kind) != "": // an edit has the whole text of its point
			_ = j.Annotate(e.Kind, e.Text) // it comes from a file
		default:
			s.addRemark(*e)
		}
	}
	r.repeatDeletions()
	r.finish()

	r.repeatTrim()
	_ = j.EditHeader(recording.Head) // it comes from a file
	if left != nil {
		s.Jump(left)
	}
	j.Create = create
}

// ReplayRecording replays a recording in this session, and reports whether every step was possible. It
// starts at step 0, even if the script begins later.
func (j *Journal) ReplayRecording(of *script.Script) bool {
	r := newRetaker(j.session, of)
	for i := range r.recording.Entries {
		if !r.retakeEntry(i) {
			return false
		}
	}
	r.finish()
	return true
}

// retaker repeats what the user did in a recording, in a session of the script that it followed.
type retaker struct {
	*Session
	recording  *script.Script
	isReworded bool            // the script's prose has changed since
	asked      []*script.Entry // the recording's questions so far

	names    *script.Names // of the recording's points so far
	followed int           // the ID of the last of the script's visits that the recording has had
	isFresh  bool          // the cursor has just come to that visit

	// These cover the entries since the last move.
	inputs    []script.Entry
	hasInputs bool // even if they cancel each other
	texts     map[script.EntryKind]int
}

func newRetaker(s *Session, recording *script.Script) *retaker {
	recording, _ = recfile.Upgrade(recording, s.Timeline.Start().State(), s.Script)
	start := s.Timeline.Start()
	s.goToVisit(0)
	s.refresh()

	return &retaker{
		Session:    s,
		recording:  recording,
		isReworded: recfile.IsOfOtherEdition(recording),
		names:      script.NewNames(start),
		isFresh:    true,
		texts:      map[script.EntryKind]int{},
	}
}

// isScriptText reports whether the recording's next note or chapter title comes from the script, and not from the user.
// If the script has been reworded, the first ones at a point stand for those that it has there now.
func (r *retaker) isScriptText(e *script.Entry) bool {
	r.texts[e.Kind]++
	if hasEntry(r.Script, e) {
		return true
	}

	at := r.Timeline.Cursor()
	if !r.isReworded || !isFromFile(*e) || !r.IsScripted(at) { // an edit has no line
		return false
	}
	current := slices.DeleteFunc(slices.Clone(r.Lesson.notesAtCursor()), func(note *script.Entry) bool { return note.Kind != e.Kind })
	return len(e.Claims) > 0 || r.texts[e.Kind] <= len(current)
}

// hasQuestion reports whether the cursor has a question already, because the user has saved it to the script's file.
func (r *retaker) hasQuestion(e *script.Entry) bool {
	return r.Journal.Annotation(script.Ask) == recfile.EditedText(e)
}

// repeatDeletions deletes the texts that the script has just played, if the recording has none of their kind in their
// place. Only an unchanged built-in scenario tells that the user has deleted them. Any other script may have got them since.
func (r *retaker) repeatDeletions() {
	isFresh := r.isFresh
	r.isFresh = false
	if !isFresh || r.isReworded || recfile.FindScenario(r.recording) == nil || r.Script.Changed() {
		return
	}

	played := r.History.Opened().Visits()[r.followed].Text()
	r.deleteTexts(func(kind script.EntryKind) bool {
		return r.texts[kind] == 0 && slices.ContainsFunc(played, func(e *script.Entry) bool { return e.Kind == kind })
	})
}

// repeatTrim replaces the script's trim, if the user has changed or deleted it.
func (r *retaker) repeatTrim() {
	if !recfile.IsTrimmed(&r.recording.Head) && !slices.ContainsFunc(r.recording.Entries, recfile.IsAppliedTrim) {
		return
	}

	start, doc := r.Timeline.Start(), r.History.Doc()
	trim, old := rundoc.Open(r.recording, start.State()).TrimEvenIfResting(), doc.TrimEvenIfResting()
	if trim.Through != nil {
		trim.Through = recfile.PointLike(start, trim.Through)
	}

	if trim.Through == nil { // it is deleted, or its branch is removed
		trim = rundoc.Trim{}
	} else {
		trim = rundoc.NewTrim(trim.Begin, trim.End, doc.LineThrough(trim.Through))
		old = old.Within(r.names.Has) // a recording has only as much of it as it has reached
	}
	if trim != old {
		r.Journal.ReplaceTrim(trim)
	}
}

// deleteTexts deletes some kinds of text at the cursor.
func (r *retaker) deleteTexts(isDeleted func(script.EntryKind) bool) {
	for _, kind := range []script.EntryKind{script.Narrate, script.Chapter, script.Ask} {
		if isDeleted(kind) && r.Journal.Annotation(kind) != "" {
			_ = r.Journal.Annotate(kind, "") // any point can have no text
		}
	}
}

// followVisit moves to the script's next visit, if that comes from the cursor and is accepted. It reports whether it did.
func (r *retaker) followVisit(accepts func(*rundoc.Visit) bool) bool {
	next := r.findNextVisit()
	if next == nil || r.History.Opened().Visits()[r.followed].At != r.Timeline.Cursor() || !accepts(next) {
		return false
	}

	r.followed, r.isFresh = next.ID, true
	r.arrive(func() { r.goToVisit(next.ID) })
	return true
}

// findNextVisit returns the first of the script's visits that the recording has yet to have, or nil.
func (r *retaker) findNextVisit() *rundoc.Visit {
	visits := r.History.Opened().Visits()
	for _, v := range visits[r.followed+1:] {
		if v.At != visits[r.followed].At { // a recording has no jump that stays where it is
			return v
		}
	}
	return nil
}

// retakeEntry repeats what the user did in entry i of the recording, and reports whether it could.
func (r *retaker) retakeEntry(i int) bool {
	e := &r.recording.Entries[i]
	if e.Moves() {
		if r.hasInputs && r.isScriptStep(e) { // it has these inputs already
			r.inputs, r.hasInputs = nil, false
		}
		r.applyInputs()
		clear(r.texts)
	}

	switch e.Kind {
	case script.Choose:
		before := r.Timeline.Cursor()
		r.retakeStep(e)
		at := r.Timeline.Cursor()
		r.names.Add(at)
		return at != before
	case script.Back:
		return r.retakeJump(e, r.recording.Entries[i+1:])
	case script.Ask:
		r.asked = append(r.asked, e)
		r.texts[e.Kind]++
	case script.Answered:
		r.retakeAnswer(e)
	case script.Keep:
		if !r.isScriptsKeep() {
			r.History.Restore(r.Timeline.Cursor())
		}
	case script.Mark:
		if r.Timeline.Find(e.Text) == nil {
			r.cmdMark(e.Text)
		}
	case script.Delay, script.Queue, script.WhatIf:
		r.adoptSettingsOf(e, r.Timeline.Cursor())
		own := *e
		own.Line = 0 // it is not the open script's
		r.inputs, r.hasInputs = recfile.AddInput(r.inputs, own), true
	}
	return true
}

// isScriptsKeep reports whether the open script restores the steps to the cursor at this point too. It may undo them later.
func (r *retaker) isScriptsKeep() bool {
	next, visits := r.findNextVisit(), r.History.Opened().Visits()
	if next == nil || visits[r.followed].At != r.Timeline.Cursor() {
		return false
	}
	return slices.ContainsFunc(visits[r.followed:next.ID], func(v *rundoc.Visit) bool { return v.Has(script.Keep) })
}

// isScriptStep reports whether e, with the inputs before it, is the open script's next step.
func (r *retaker) isScriptStep(e *script.Entry) bool {
	next, at := r.findNextVisit(), r.Timeline.Cursor()
	if e.Kind != script.Choose || next == nil || !next.IsStep || next.At.Parent != at || r.History.Opened().Visits()[r.followed].At != at {
		return false
	}

	c, err := at.World.Resolve(e.Choice)
	return err == nil && c == next.At.Choice && e.Timing(at) == next.At.Timing && recfile.Transition(next.Inputs, r.inputs) == nil
}

// applyInputs makes the inputs since the last move pending, unless the open script has made the same ones.
func (r *retaker) applyInputs() {
	if !r.hasInputs {
		return
	}

	at, lines := r.Timeline.Cursor(), r.inputs
	r.inputs, r.hasInputs = nil, false

	leavesScript := slices.ContainsFunc(lines, func(e script.Entry) bool { return isUsersDelay(e) || e.Kind == script.WhatIf })
	if scripts := r.scriptInputsAt(at); len(scripts) > 0 && len(recfile.Transition(scripts, lines)) == 0 {
		lines, leavesScript = scripts, false
	}
	if slices.ContainsFunc(lines, recfile.IsByUser) {
		r.revealRecording()
		r.History.TruncateLine()
	}
	r.setInputs(at, lines, leavesScript)
}

// finish applies the inputs that the recording ends with.
func (r *retaker) finish() {
	r.applyInputs()
	if slices.ContainsFunc(r.Inputs.PendingAt(r.Timeline.Cursor()).Lines, isUsersDelay) { // the later steps were taken without it
		r.History.TruncateLine()
	}
	r.refresh()
}

// retakeJump repeats a recorded jump, and reports whether it could. If the open script is about to make
// the same jump, the script advances. Otherwise the jump was the user's. later has the entries that follow it.
func (r *retaker) retakeJump(e *script.Entry, later []script.Entry) bool {
	from, to := r.Timeline.Cursor(), r.names.Find(e.Text)
	if to == nil {
		to = r.backTarget(*e)
	}

	// A student may look back to where the lesson is about to go. Then its text for that visit does not follow.
	isBare := len(later) == 0 || later[0].Moves() || recfile.IsEndMarker(&later[0])
	isSameJump := func(v *rundoc.Visit) bool {
		lacksText := isBare && r.History.Doc().HasTask() && len(v.Text()) > 0
		return !v.IsStep && v.At == to && v.Move.Entry.Hides == e.Hides && !lacksText
	}

	switch {
	case to == nil, e.Hides != 0 && (to == from || !to.LeadsTo(from)):
		return false
	case r.followVisit(isSameJump):
	case e.Hides == script.Undone:
		first := from.Up(from.Step - to.Step - 1)
		r.revealRecording()
		r.History.ForgetRepetition(first) // the file has the step only because it was saved before the undo
		r.rewindBefore(first)
		r.resumeAfterUndo(nil, first, r.IsScripted(first)) // the inputs that remain are the next lines
		r.refresh()
	case e.Hides == script.Removed:
		r.Journal.Prune(from.Up(from.Step - to.Step - 1).Branch)
		r.Jump(to)
	default:
		r.Jump(to)
		if r.IsScripted(to) && e.Text != "" && r.Timeline.Next() != nil && r.Inputs.InvolvesUser(r.Timeline.Next()) {
			r.History.RejoinFileLine() // the user has returned to the script
		}
	}
	return true
}

// retakeAnswer opens the question that a recorded answer belongs to, and gives that answer again.
func (r *retaker) retakeAnswer(e *script.Entry) {
	if !r.Lesson.openQuestion() {
		r.Lesson.finishExerciseIfSolved() // the question may be in the text that follows an exercise
	}

	q := r.Lesson.Question()
	if q == nil {
		return
	}

	answer := *e
	answer.N = r.currentAnswerNumber(q, e.N)
	if answer.N > 0 && answer.N <= len(q.Answers) {
		answer.Line = 0
		r.History.AddEntry(&answer)
		r.Lesson.applyAnswer(q, answer.N)
	}
}

// currentAnswerNumber returns the number, from 1, that q has today for the recording's answer n. It returns 0 if the
// question or a wrong answer has been reworded since, so that the question is asked again.
func (r *retaker) currentAnswerNumber(q *script.Entry, n int) int {
	for _, recorded := range slices.Backward(r.asked) {
		if recorded.Text != q.Text || n < 1 || n > len(recorded.Answers) {
			continue
		}
		given := recorded.Answers[n-1]
		at := slices.IndexFunc(q.Answers, func(a script.Answer) bool { return a.Text == given.Text })
		if at < 0 && given.Right {
			return firstCorrectAnswer(q)
		}
		return at + 1
	}
	if r.isReworded {
		return 0
	}
	return n
}

// retakeStep repeats a recorded step. If the open script has the same step next, the script advances. If the step is
// impossible, the cursor does not move.
func (r *retaker) retakeStep(e *script.Entry) {
	at := r.Timeline.Cursor()
	timing := e.Timing(at)
	c, err := at.World.Resolve(e.Choice)
	if err != nil {
		return
	}

	if r.followVisit(func(v *rundoc.Visit) bool { return v.IsStep && v.At.Choice == c && v.At.Timing == timing }) {
		return
	}

	// The line may not say who has caused the step.
	author := authors[e.Author]
	r.adoptSettingsOf(e, at)
	if e.Author == 0 && r.Sim.IsInjected(sim.Event{Choice: c, Timing: timing}) {
		author = whatif.User
	}
	r.takeStep(c, timing, author)
}

// Resume starts this session, opened on v.Script, at the position of session old and with its modes
// and score. It repeats the user's faults and requests. A run in simulated time runs on from there.
func (j *Journal) Resume(v *Variant, old *Session) {
	s := j.session
	s.Inquiry.origin = old.Inquiry.OriginalScript() // the script before any change of configuration
	s.Lesson.Quizzing = old.Lesson.Quizzing
	s.Lesson.Score = old.Lesson.Score
	s.Inquiry.Yield = old.Inquiry.Yield
	s.Inputs.ContinuesScripts = old.Inputs.ContinuesScripts
	j.ensureFile()

	s.Begin()
	s.Inquiry.followScriptTo(v.cursorStep)
	s.Sim.Settings = old.Sim.Settings
	if v.departure != nil {
		s.repeatExperiment(v, old)
	}

	s.InSandbox = old.InSandbox
	if old.simulationStartsAtCursor() || (old.IsTimed() && !s.IsTimed() && !s.HasStepsToReplay()) {
		s.HandToScheduler()
	}
	s.refresh()
}
