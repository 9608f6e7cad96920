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

// recordStep writes the step to p, which has just been taken, to the recording. It also stores the step's author in
// s.Inputs, where undo looks for the user's steps. looksInjected is true for a fault that the scheduler would not have
// chosen.
func (s *Session) recordStep(p *timeline.Point, author whatif.Author, looksInjected bool) {
	s.Record.ensureFile()
	s.unhideSteps(p) // the step may have been undone earlier
	s.Record.Move(p)

	// In the sandbox the user picks every step, so a step there ends the what-if.
	isInSandbox := s.Free
	staysInWhatIf := !isInSandbox
	s.Inputs.Note(p, author, staysInWhatIf)

	// A step's line in the file cannot name its author or start a what-if, so comments after the line store those
	// facts from s.Inputs. A step of the script got its comments when the script first took it.
	if !s.IsScripted(p) {
		s.recordAuthor(p, looksInjected)
		s.recordWhatIfStart(p)
	}
}

// recordWhatIfStart adds a comment to the recording if the step to p begins a what-if.
func (s *Session) recordWhatIfStart(p *timeline.Point) {
	if begunWhatIf := s.Inputs.PendingBefore(p).NewWhatIf; begunWhatIf != nil {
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

// advancePlayer plays the script's next entry, and leaves the cursor at the script's new position. For a step, it
// stores whether the user, the script or the scheduler caused it, because undo takes back only the user's steps. ok is
// false at the end of the script.
func (s *Session) advancePlayer() (event script.Event, ok bool) {
	e := s.Player.Upcoming()
	if e == nil {
		return event, false
	}

	// The user may have moved the cursor away from the script. A fault can be recognized only in the state before it.
	before := s.Player.At()
	s.Time.Jump(before)
	isFault := s.isFaultOfAmbiguousAuthor(e)

	event, ok = s.Player.Next()
	tookStep := e.Kind == script.Choose && event.Point != before
	if tookStep {
		s.notePlayedStep(e, event.Point, isFault)
	} else {
		s.restoreInput(e) // applies a recorded undo, delay or author; ignores other entries, such as a failed step
	}
	return event, ok
}

// isFaultOfAmbiguousAuthor reports whether the script's next entry e is a fault that could be the user's. The script
// may be a recording of an earlier session, in which the user's faults and the scenario's look alike. Any other
// script's faults will look alike in this session's recording. Undo has to tell the two kinds apart.
func (s *Session) isFaultOfAmbiguousAuthor(e *script.Entry) bool {
	if s.isUnchangedBuiltIn() {
		return false // the recording names the scenario, so the scenario's faults can be looked up
	}
	return s.injectsFault(e)
}

// notePlayedStep stores who has caused the step to p, which the script's entry e has just taken. In a hand-written
// script, that is always the script. A recording of an earlier session may also have steps by the user.
func (s *Session) notePlayedStep(e *script.Entry, p *timeline.Point, isFault bool) {
	if s.isScriptARecording() {
		s.Inputs.NoteRecorded(p, s.guessAuthor(p, isFault))
		return
	}

	s.Inputs.NoteScripted(p)

	// The current session is being recorded too. When that file is opened, a fault counts as the user's unless a
	// comment follows it.
	if isFault {
		s.Record.Move(p) // writes the step's line
		s.Record.addEntry(script.Entry{Kind: script.Comment, Text: recfile.ScriptedFault, Line: e.Line})
	}
}

// restoreInput repeats the user's undo or delay after the entry e has been played without taking a step. The script
// language has no lines for those actions, so files store them as comments. e is either such a comment, or a jump
// (Back) that may return to a delay. Other entries have no effect.
func (s *Session) restoreInput(e *script.Entry) {
	isRecording := s.isScriptARecording()

	switch {
	case isRecording && recfile.IsUndo(*e):
		// The preceding entry has jumped back. Detaching the steps after the cursor completes the undo.
		s.Time.EndAtCursor()
	case e.Kind == script.Back && s.hasDelayAtCursor():
		// The jump has led to a point where a message is being held back. The old steps after that point were
		// taken without the delay, so the run must not follow them.
		s.Time.EndAtCursor()
	case isRecording || recfile.IsDelayComment(*e): // any other comment of a hand-written script is mere text
		s.applyInputComment(*e, fromOpenScript)
	}
}

// hasDelayAtCursor reports whether a message has been delayed at the cursor, and no step has recorded that yet.
func (s *Session) hasDelayAtCursor() bool {
	return s.Inputs.PendingAt(s.Time.Cursor()).Delays != nil
}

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
	if recfile.IsDelayComment(e) {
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

// restoreWhatIf applies a comment that marks the step to p as the start of a what-if: a fault after which the script's
// remaining stepsLeft steps play on. source is the file that has the comment.
//
// It reports whether the what-if is new to the session. A caller that resumes a run then copies the comment to the new
// recording. The result is the same if the remaining steps cannot be found, so that the comment is not lost.
func (s *Session) restoreWhatIf(p *timeline.Point, stepsLeft int, source commentSource) (isNew bool) {
	knownWhatIf := s.Inputs.PendingBefore(p).NewWhatIf // set if the session has already started one with this step
	if whatIf := s.findWhatIf(p.Parent, stepsLeft, source); whatIf != nil {
		s.Inputs.RestoreWhatIf(p, whatIf)
	}
	return knownWhatIf == nil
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

// restorePendingDelays applies a recorded "delayed[...]" comment at the cursor: the scheduler holds the listed
// messages back from the next step on. An empty list cancels the delays that were added at this point. source is the
// file that has the comment.
func (s *Session) restorePendingDelays(e script.Entry, source commentSource) {
	at := s.Time.Cursor()
	listed, scriptStepsLeft := recfile.ParseDelayComment(e)
	newDelays := delay.Set(listed).AddedAt(at) // omits the messages that were delayed at earlier steps

	if newDelays == nil {
		noDelays := whatif.Pending{}
		s.Inputs.SetPending(at, noDelays)
		s.instructScheduler()
		return
	}

	// As after a fault, the script's remaining steps may play on as a what-if.
	whatIf := s.findWhatIf(at, scriptStepsLeft, source)
	s.Time.EndAtCursor() // any later steps were taken without these delays

	// The open script expects its own delays, but not those that the user added in an earlier run of it.
	isAddedByUser := source == fromResumedRun
	s.Inputs.SetPending(at, whatif.Pending{Delays: newDelays, NewWhatIf: whatIf, LeavesScript: isAddedByUser})
	s.instructScheduler()
}

// injectsFault reports whether an entry injects a fault at the cursor, meaning one that the scheduler would not
// have chosen. To decide that for a step in simulated time, it makes the scheduler adopt the entry's seed and latency.
func (s *Session) injectsFault(e *script.Entry) bool {
	mayBeFault := e.Kind == script.Choose && whatif.Noun(e.Choice) != "" // the noun is a word such as "crash"
	if !mayBeFault {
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

// findWhatIf rebuilds a what-if, in which the rest of the original script plays on after the user's fault at p. A
// recording's comment stores only the number of those steps, stepsLeft. source is the file that has the comment. It
// returns nil if there is no what-if, what-ifs are disabled, or the steps cannot be found.
func (s *Session) findWhatIf(p *timeline.Point, stepsLeft int, source commentSource) *whatif.Run {
	areWhatIfsEnabled := s.Inputs.ContinuesScripts
	if !areWhatIfsEnabled || stepsLeft == recfile.NoWhatIf {
		return nil
	}

	// When a run is resumed, the original script is open, so its steps can be read directly.
	if source == fromResumedRun {
		return whatif.NewRun(s.Sim.Fork(p), s.scriptAfter(p))
	}

	// Only the recording is open. The number of steps helps to identify the original script.
	if steps, found := s.findOriginalScriptSteps(p, stepsLeft); found {
		return whatif.NewRun(s.Sim.Fork(p), steps)
	}
	return nil
}

// findOriginalScriptSteps returns the count steps after p in the script from which the open recording was made. There
// may be several candidates, whose timelines are cached. The right one has the same steps up to p, and enough further
// ones.
func (s *Session) findOriginalScriptSteps(p *timeline.Point, count int) (steps []sim.Event, found bool) {
	if s.candidateOriginals == nil {
		s.candidateOriginals = s.playCandidateOriginals()
	}

	for _, root := range s.candidateOriginals {
		counterpart := recfile.PointLike(root, p) // nil if this candidate does not lead to p
		if steps, found := findContinuation(counterpart, count); found {
			return steps, true
		}
	}
	return nil, false
}

// whatIfMark is the name of the points at which a what-if begins, in the trees of playCandidateOriginals. No mark
// can have it.
const whatIfMark = "(what-if)"

// playCandidateOriginals plays each script from which the open recording may have been made, and returns the roots of
// their timelines. The caller searches them for the steps that would have followed without the user's fault. The
// branches with such faults (what-ifs) are marked, so that the search can avoid them.
func (s *Session) playCandidateOriginals() (roots []*timeline.Point) {
	start := s.Time.Start().World

	// The header names the original if it is a built-in scenario.
	name, _, _ := strings.Cut(s.Script.Head.From, " ") // "NAME DIGEST"
	if scenario, found := presets.Find(name); found {
		roots = append(roots, playAndMarkWhatIfs(scenario.Script, start))
	}

	// Any other script is copied into the recording on saving, so its steps form a branch of the recording itself.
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
