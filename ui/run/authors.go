package run

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/presets"
	"synod/ui/internal/file/recfile"
	"synod/ui/internal/playback/delay"
	"synod/ui/internal/playback/sim"
	"synod/ui/internal/playback/whatif"
)

// This file keeps the account of inputs across saving. A step's author can mostly be guessed from its
// verb and its timing. Where that guess is wrong, a comment follows the step. Older files have only the guess.

// IsScripted reports whether the script has taken the step to p.
func (s *Session) IsScripted(p *timeline.Point) bool { return s.Inputs.IsScripted(p) }

// recordStep writes the step to p, which has just been taken, to the recording. It also stores the step's author
// in s.Inputs, where undo looks for the user's steps. looksInjected is true for a fault that the scheduler would not
// have chosen.
func (s *Session) recordStep(p *timeline.Point, author whatif.Author, looksInjected bool) {
	s.Record.createFile()
	s.unhideSteps(p) // the step may have been undone earlier
	s.Record.Move(p)

	staysInWhatIf := !s.Free // the sandbox ends a what-if
	s.Inputs.Note(p, author, staysInWhatIf)

	// A step of the script got its comments in the recording when the script first took it.
	if !s.IsScripted(p) {
		s.recordAuthor(p, looksInjected)
		s.recordWhatIfStart(p)
	}
}

// recordWhatIfStart adds a comment to the recording if the step to p begins a what-if: a run in which the rest of
// the script plays on after the user's fault.
func (s *Session) recordWhatIfStart(p *timeline.Point) {
	if begunWhatIf := s.Inputs.PendingBefore(p).Start; begunWhatIf != nil {
		s.Record.addEntry(recfile.WhatIf(begunWhatIf.StepsLeft()))
	}
}

// recordAuthor adds a comment that names the author of the step to p, if the recording needs one. When a recording
// is opened, a step is assumed to be the user's exactly if it looksInjected, as a crash does. The comment corrects
// a wrong assumption, so that undo finds the user's steps.
func (s *Session) recordAuthor(p *timeline.Point, looksInjected bool) {
	isByUser := s.Inputs.AuthorOf(p) == whatif.User

	switch {
	case looksInjected && !isByUser:
		s.Record.addEntry(script.Entry{Kind: script.Comment, Text: recfile.ScriptedFault})
	case !looksInjected && isByUser && !isOrdinaryStepping(p):
		s.Record.addEntry(script.Entry{Kind: script.Comment, Text: recfile.OwnStep})
	}
}

// isOrdinaryStepping reports whether the user's step to p, which is not a fault, merely moves the run along, so that
// undo ignores it. A client's request is more than that, and so is overruling the scheduler in simulated time.
func isOrdinaryStepping(p *timeline.Point) bool {
	isRequest := p.Choice.Verb == engine.CallOp
	overrulesScheduler := p.Timing.Timed()
	return !isRequest && !overrulesScheduler
}

// advancePlayer plays the script's next entry, and notes who has caused it. ok is false at the end of the script.
func (s *Session) advancePlayer() (event script.Event, ok bool) {
	e := s.Player.Upcoming()
	if e == nil {
		return event, false
	}

	// A fault can be recognized only with the cursor at the state before it.
	before := s.Player.At()
	s.Time.Jump(before)
	isFault := s.isFaultToAttribute(e)

	event, ok = s.Player.Next()
	if tookStep := e.Kind == script.Choose && event.Point != before; tookStep {
		s.notePlayedStep(e, event.Point, isFault)
	} else {
		s.restoreInput(e) // a comment may store an undo, a delayed message or a step's author
	}
	return event, ok
}

// isFaultToAttribute reports whether the script's entry e injects a fault at the cursor whose author must be noted,
// so that undo can tell the user's faults from the script's.
func (s *Session) isFaultToAttribute(e *script.Entry) bool {
	if s.isUnchangedBuiltIn() {
		return false // a recording names its built-in scenario, so those faults can be looked up later
	}
	return s.isRecordedFault(e)
}

// notePlayedStep stores who has caused the step to p, which the script's entry e has just taken.
func (s *Session) notePlayedStep(e *script.Entry, p *timeline.Point, isFault bool) {
	if s.scriptIsRecording() {
		s.Inputs.NoteRecorded(p, s.guessAuthor(p, isFault))
		return
	}

	s.Inputs.NoteScripted(p)
	if isFault { // without a comment, this session's recording would attribute the fault to the user
		s.Record.Move(p)
		s.Record.addEntry(script.Entry{Kind: script.Comment, Text: recfile.ScriptedFault, Line: e.Line})
	}
}

// restoreInput repeats an undo, a delay or another action of the user that is stored in the script's entry e.
// The entry has just been played, and has taken no step.
func (s *Session) restoreInput(e *script.Entry) {
	isRecording := s.scriptIsRecording()

	switch {
	case isRecording && recfile.IsUndo(*e):
		s.Time.EndAtCursor() // the later steps are the undone ones
	case e.Kind == script.Back && s.hasJustDelayedMessage():
		s.Time.EndAtCursor() // the script has returned to a delay, and the later steps were taken without it
	case isRecording || isDelayComment(e): // any other comment of a hand-written script is mere text
		s.applyInputComment(*e, fromOpenScript)
	}
}

// hasJustDelayedMessage reports whether a message has been delayed at the cursor, and no step has recorded that yet.
func (s *Session) hasJustDelayedMessage() bool {
	return s.Inputs.PendingAt(s.Time.Cursor()).Delays != nil
}

// isDelayComment reports whether e is a comment that lists the messages that the user has just delayed.
func isDelayComment(e *script.Entry) bool { return recfile.IsPending(*e) }

// guessAuthor returns who has caused the recorded step to p, unless a later comment says otherwise.
func (s *Session) guessAuthor(p *timeline.Point, isFault bool) whatif.Author {
	switch {
	case !isFault:
		return whatif.Scheduler
	case s.isInRecordedScenario(p):
		return whatif.Script
	}
	return whatif.User
}

// commentSource is the file that a comment about the user's input comes from.
type commentSource int

const (
	fromOpenScript commentSource = iota // the script that the session plays
	fromResumedRun                      // a recording of that script, whose steps are being taken again
)

// applyInputComment applies a recorded comment about the user's input at the cursor, and ignores any other entry.
// It reports whether the comment had new information.
func (s *Session) applyInputComment(e script.Entry, source commentSource) (isNew bool) {
	if isDelayComment(&e) {
		s.restorePendingDelays(e, source)
		return true
	}

	at := s.Time.Cursor()
	followsStep := at.Parent != nil
	if !followsStep || !recfile.IsAboutStep(e) {
		return false
	}

	if stepsLeft, ok := recfile.ParseWhatIf(e); ok {
		return s.restoreWhatIf(at, stepsLeft, source)
	}
	return s.restoreAuthor(at, e.Text)
}

// restoreWhatIf applies a recorded comment which says that the step to p began a what-if, by departing from a script
// that had stepsLeft steps to go. It reports whether the comment is new to the session, and should thus be recorded
// again. That holds even if the script can no longer be found, so that the comment is not lost.
func (s *Session) restoreWhatIf(p *timeline.Point, stepsLeft int, source commentSource) (isNew bool) {
	wasWhatIfKnown := s.Inputs.PendingBefore(p).Start != nil
	if whatIf := s.findWhatIf(p.Parent, stepsLeft, source); whatIf != nil {
		s.Inputs.RestoreWhatIf(p, whatIf)
	}
	return !wasWhatIfKnown
}

// restoreAuthor sets the author of the step to p from a recorded comment, which is recfile.OwnStep or
// recfile.ScriptedFault. It reports whether the author has changed.
func (s *Session) restoreAuthor(p *timeline.Point, comment string) (changed bool) {
	author := whatif.User
	if comment == recfile.ScriptedFault {
		author = whatif.Script
	}

	changed = author != s.Inputs.AuthorOf(p)
	s.Inputs.SetAuthor(p, author)
	return changed
}

// restorePendingDelays applies a recorded "delayed[...]" comment at the cursor: the listed messages are held back
// from the next step on. An empty list cancels the delays that were added at this point.
func (s *Session) restorePendingDelays(e script.Entry, source commentSource) {
	at := s.Time.Cursor()
	listed, stepsLeft := recfile.ParsePending(e)
	isPartOfScript := source == fromOpenScript // otherwise the user added the delays, in a run that is being resumed

	var pending whatif.Pending
	if newDelays := delay.Set(listed).AddedAt(at); newDelays != nil {
		pending = whatif.Pending{
			Delays:       newDelays,
			Start:        s.findWhatIf(at, stepsLeft, source), // like a fault, a delay may start a what-if
			LeavesScript: !isPartOfScript,
		}
		s.Time.EndAtCursor() // any later steps were taken without these delays
	}

	s.Inputs.SetPending(at, pending)
	s.instructScheduler()
}

// isRecordedFault reports whether an entry of the script injects a fault at the cursor.
func (s *Session) isRecordedFault(e *script.Entry) bool {
	if e.Kind != script.Choose || whatif.Noun(e.Choice) == "" {
		return false
	}
	at := s.Time.Cursor()
	timing := e.Timing(at)
	if timing.Timed() {
		s.Sim.Adopt(timing)
	}
	c, err := at.World.Resolve(e.Choice)
	return err == nil && s.Sim.IsInjected(sim.Event{Choice: c, Timing: timing})
}

// isInRecordedScenario reports whether the built-in scenario that a recording followed leads to p.
func (s *Session) isInRecordedScenario(p *timeline.Point) bool {
	name, _, _ := strings.Cut(s.Script.Head.From, " ")
	scenario, found := presets.Find(name)
	if !found {
		return false
	}
	player := script.NewPlayer(scenario.Script, s.Time.Start().World)
	for event, ok := player.Next(); ok; event, ok = player.Next() {
		if event.Point.Choice == p.Choice && event.Point.World.Fingerprint() == p.World.Fingerprint() {
			return true
		}
	}
	return false
}

// findWhatIf rebuilds a recorded what-if, in which the rest of a script plays on after the user's fault at p. A
// recording stores only the number of remaining steps, so the steps themselves must be looked up. It returns nil
// if what-ifs are disabled or the steps cannot be found.
func (s *Session) findWhatIf(p *timeline.Point, stepsLeft int, source commentSource) *whatif.Run {
	areWhatIfsEnabled := s.Inputs.ContinuesScripts
	if !areWhatIfsEnabled || stepsLeft == recfile.NoWhatIf {
		return nil
	}

	if source == fromResumedRun { // the recording was made from the open script
		return whatif.NewRun(s.Sim.Fork(p), s.scriptAfter(p))
	}
	if steps, found := s.findBaselineSteps(p, stepsLeft); found {
		return whatif.NewRun(s.Sim.Fork(p), steps)
	}
	return nil
}

// findBaselineSteps returns the count steps after p in the baseline, the script from which the open recording was
// made. There may be several candidates. The right one has the same steps up to p, and enough further ones.
func (s *Session) findBaselineSteps(p *timeline.Point, count int) (steps []sim.Event, found bool) {
	if s.baselines == nil {
		s.baselines = s.playBaselines()
	}

	for _, root := range s.baselines {
		counterpart := recfile.PointLike(root, p) // nil if this candidate does not lead to p
		if steps, found := findContinuation(counterpart, count); found {
			return steps, true
		}
	}
	return nil, false
}

// whatIfMark is the name of the points at which a what-if begins, in the trees of playBaselines. No mark
// can have it.
const whatIfMark = "(what-if)"

// playBaselines plays the scripts from which the user may have departed in the open recording, and returns the
// roots of their timelines. The first candidate is the built-in scenario named in the header. The second is the
// recording itself, because a user's own script is copied into the recording when the run is saved.
func (s *Session) playBaselines() (roots []*timeline.Point) {
	start := s.Time.Start().World

	name, _, _ := strings.Cut(s.Script.Head.From, " ") // "NAME DIGEST"
	if scenario, found := presets.Find(name); found {
		roots = append(roots, playAndMarkWhatIfs(scenario.Script, start))
	}
	return append(roots, playAndMarkWhatIfs(s.Script, start))
}

// playAndMarkWhatIfs plays a whole script on a new timeline, and returns its root. The first point of each what-if
// branch is named whatIfMark, so that findContinuation can avoid those branches.
func playAndMarkWhatIfs(sc *script.Script, start *engine.World) *timeline.Point {
	player := script.NewPlayer(sc, start)
	player.Timeline().EnableEviction()

	for event, ok := player.Next(); ok; event, ok = player.Next() {
		if _, isWhatIf := recfile.ParseWhatIf(*event.Entry); isWhatIf {
			event.Point.Name = whatIfMark
		}
	}
	return player.Timeline().Start()
}

// findContinuation returns a path of exactly length steps from p that enters no what-if. Of several paths, it
// prefers one that ends in a leaf, as the rest of a script does. If p is nil, there is none.
func findContinuation(p *timeline.Point, length int) (steps []sim.Event, found bool) {
	if p == nil {
		return nil, false
	}

	ends := descendantsOutsideWhatIfs(p, length)
	if len(ends) == 0 {
		return nil, false
	}

	end := ends[0]
	isLeaf := func(q *timeline.Point) bool { return len(q.Children()) == 0 }
	if i := slices.IndexFunc(ends, isLeaf); i >= 0 {
		end = ends[i]
	}

	pathFromRoot := end.Line()
	for _, q := range pathFromRoot[p.Step+1:] {
		steps = append(steps, sim.Event{Choice: q.Choice, Timing: q.Timing})
	}
	return steps, true
}

// descendantsOutsideWhatIfs returns the points that are exactly depth steps after root. It enters no branch that
// playAndMarkWhatIfs has marked as a what-if.
func descendantsOutsideWhatIfs(root *timeline.Point, depth int) []*timeline.Point {
	startsWhatIf := func(p *timeline.Point) bool { return p.Name == whatIfMark }

	level := []*timeline.Point{root}
	for i := 0; i < depth && len(level) > 0; i++ {
		var children []*timeline.Point
		for _, p := range level {
			children = append(children, p.Children()...)
		}
		level = slices.DeleteFunc(children, startsWhatIf)
	}
	return level
}
