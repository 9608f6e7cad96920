package runscreen

import (
	"cmp"
	"slices"

	tea "charm.land/bubbletea/v2"

	"synod/ui/internal/file/recfile"
	"synod/ui/internal/playback/action"
)

// This file has page down and page up. Every entry of a lecture is a series of stops, then its summary
// and its contrast if it has them. The stops are the notes and decisive steps of a scenario (stops.go),
// the key moments of a recording, or those that a demonstration lists.

// clickerState is all that the meaning of a press depends on.
type clickerState struct {
	isAtStart, isAtEnd bool // of an entry, on its script
	hasPrevious        bool // another entry comes before it
	isSummaryNext      bool
	isContrastNext     bool
	showsSummary       bool // one that a press has opened
	showsContrast      bool
}

// click is what a press does.
type click uint8

const (
	clickStop click = iota // go to the neighbouring stop
	clickSummary
	clickContrast
	clickEntry // open the neighbouring entry
)

func (c clickerState) forward() click {
	switch {
	case c.isContrastNext:
		return clickContrast
	case !c.isAtEnd:
		return clickStop
	case c.isSummaryNext:
		return clickSummary
	}
	return clickEntry
}

// back returns the click that is to be undone.
func (c clickerState) back() click {
	switch {
	case c.showsContrast:
		return clickContrast
	case c.showsSummary:
		return clickSummary
	case c.isAtStart && c.hasPrevious:
		return clickEntry
	}
	return clickStop
}

func (s *Screen) clickerState() clickerState {
	r := s.run
	c := clickerState{
		hasPrevious:    s.playlist.Index > 0,
		isSummaryNext:  s.mode == nil && r.EndsOnHistory() && !r.ShowsSummary(),
		isContrastNext: s.hasContrastToShow(),
		showsSummary:   r.SummaryAt == r.Time.Cursor(),
		showsContrast:  s.mode != nil && s.plan.isSummary,
	}
	if s.followsEntry() {
		first, last := r.Extent()
		step := r.Time.Cursor().Step
		c.isAtStart = step <= first
		c.isAtEnd = step >= last && r.Question() == nil && !r.AsksLater() && !s.course.isRecapNext()
	}
	return c
}

// followsEntry reports whether the cursor is on the script of something that the user presents.
func (s *Screen) followsEntry() bool {
	r, scene := s.run, s.playlist.Current()
	isEntry := s.IsPresenting() || r.Demonstration != nil || (scene != nil && scene.LessonID() == "")
	return isEntry && !r.Unscripted && s.suspended == nil && !s.config.Follower.HasStarted() && r.Left() == r.Time.Cursor()
}

// listedStops returns the stops of the demonstration that the cursor follows, or nil.
func (s *Screen) listedStops() []int {
	if s.run.Demonstration == nil || s.run.Quizzing || !s.followsEntry() {
		return nil
	}
	return s.run.Demonstration.Stops
}

// clicksByMoments reports whether a clicker moves between key moments, because no author has chosen the steps.
func (s *Screen) clicksByMoments() bool {
	r := s.run
	return r.Timed() && s.mode == nil && !s.config.Follower.HasStarted() && !r.Asks() && !r.AsksLater()
}

// Advance handles a clicker's forward button. It goes to the next stop of the lecture's entry, to its
// summary or comparison, and then to the next entry.
func (s *Screen) Advance() tea.Cmd {
	if s.isInExperiment() {
		return s.advanceInExperiment()
	}

	switch s.clickerState().forward() {
	case clickStop:
		return s.advanceToStop()
	case clickSummary:
		s.run.SummaryAt = s.run.Time.Cursor()
		return s.Notify("")
	case clickContrast:
		return s.showContrast()
	}

	switch {
	case s.playlist.Next() != nil:
		return s.moveInPlaylist(1)
	case len(s.playlist.Scenes) > 1:
		return s.Notify(msgLectureOver)
	}

	end := action.Result{Kind: action.ScriptOver, Text: msgLectureOver}
	return s.Notify(cmp.Or(s.describeUnfinished(end), s.describeResult(end)))
}

// Retreat handles a clicker's back button. It closes a comparison or a summary, or else goes to the previous stop.
func (s *Screen) Retreat() tea.Cmd {
	if s.outcome() != nil {
		return s.CloseMode()
	}

	switch s.clickerState().back() {
	case clickStop:
		return s.retreatToStop()
	case clickSummary:
		s.run.SummaryAt = nil
		return s.Notify("")
	case clickContrast:
		return tea.Batch(s.Notify(""), s.CloseMode())
	}

	// The stop before the start of an entry is the end of the previous one.
	return tea.Batch(s.moveInPlaylist(-1), s.playToEnd(s.showLastFrame))
}

// showLastFrame shows what a clicker shows last of an entry whose script has been played.
func (s *Screen) showLastFrame() {
	r := s.run
	_, last := r.Extent()
	r.Seek(last)
	for r.Pose() || r.Tell() {
	}
	if next := s.clickerState().forward(); next == clickSummary || next == clickContrast {
		s.Advance()
	}
}

// advanceToStop goes to where a clicker pauses next: a step that the lecture lists, a guided scenario's next
// move, a key moment or a note.
func (s *Screen) advanceToStop() tea.Cmd {
	r := s.run
	stops := s.listedStops()
	next, _ := slices.BinarySearch(stops, r.Time.Cursor().Step+1)
	showsFoundRun := s.suspended != nil // a run that the model checker has found

	switch {
	case showsFoundRun:
		return s.forwardInFoundRun()
	case next < len(stops):
		return s.advanceToListedStop(stops[next])
	case r.Concluded() != nil: // the demonstration is over, so the others are offered
		return s.challenges.openChallenges()
	case r.Challenge().HasMove && !r.IsReplaying():
		return s.challenges.takeMove()
	case s.isAtStartOfRecordingWithUndo():
		return s.skipUndoneSteps()
	case s.clicksByMoments():
		return s.moveWithinEntry(s.nextMoment)
	}
	return s.advanceInScript()
}

// isAtStartOfRecordingWithUndo reports whether the script is about to play, and has steps that its author undid.
func (s *Screen) isAtStartOfRecordingWithUndo() bool {
	return s.clickerState().isAtStart && s.run.Coming() != nil && slices.ContainsFunc(s.run.Script.Entries, recfile.IsUndo)
}

// advanceToListedStop plays the script up to a step. If there is a question at the cursor, this press asks it or
// reveals its result instead.
func (s *Screen) advanceToListedStop(step int) tea.Cmd {
	if asked := s.askPendingQuestion(); asked {
		return s.Notify("")
	}
	if revealed := s.revealPoll(); revealed {
		return s.Notify("")
	}

	s.run.Home() // the user may have left the script
	return s.seekAhead(step)
}

// revealPoll reveals the next part of the open poll: first the votes, and on the next call the right answer.
// It reports whether it revealed anything, which it does not if nobody has voted.
func (s *Screen) revealPoll() bool {
	lecture := s.config.Lecture
	question := s.run.Question()
	if showsVotes := lecture.Counts()[question] != nil; showsVotes {
		return s.run.Tell()
	}
	return lecture.ShowVotes(question)
}

// skipUndoneSteps goes to the first stop of the line on which a recording ends.
func (s *Screen) skipUndoneSteps() tea.Cmd {
	from := s.run.Time.Cursor().Step
	return s.playToEnd(func() {
		if s.run.Coming() == nil {
			s.run.Seek(from)
			s.advanceToStop()
		}
	})
}

// retreatToStop goes back to where a clicker paused before. If the lecture lists its stops, only those count.
func (s *Screen) retreatToStop() tea.Cmd {
	stops := s.listedStops()
	next, _ := slices.BinarySearch(stops, s.run.Time.Cursor().Step)
	switch {
	case next > 0:
		return s.seekStep(stops[next-1])
	case stops != nil: // none of them is before the cursor
		return s.Notify(msgFirstScene)
	case s.clicksByMoments():
		return s.moveWithinEntry(s.previousMoment)
	case s.clicksByNotes():
		return s.retreatToNote()
	}
	return s.Back()
}

// moveWithinEntry makes a move of several steps, but not across the start or the end of an entry.
func (s *Screen) moveWithinEntry(move func() tea.Cmd) tea.Cmd {
	if !s.followsEntry() {
		return move()
	}
	from := s.run.Time.Cursor().Step
	cmd := move()
	first, last := s.run.Extent()
	switch to := s.run.Time.Cursor().Step; {
	case to >= last:
		return s.seekStep(last)
	case to < first && first < from:
		return s.seekStep(first)
	}
	return cmd
}

// advanceInScript handles a clicker's forward button in an ordinary script. It goes through a question at the
// cursor first, and then on to the next scenario, note or step.
func (s *Screen) advanceInScript() tea.Cmd {
	r := s.run
	if advanced := s.advanceQuestion(); advanced {
		return s.Notify("")
	}

	// Off the script, a clicker cannot choose among the possible steps, so it takes the default one.
	before := r.Time.Cursor()
	isAtEndOfDetour := r.Left() != before && r.Time.Next() == nil
	if isAtEndOfDetour && !s.config.Follower.InSync() && r.Question() == nil {
		result, _ := r.Autoplay()
		if r.Time.Cursor() != before {
			return s.Notify(s.describeResult(result))
		}
	}

	if s.isSceneOver() && s.playlist.Next() != nil {
		return s.moveInPlaylist(1)
	}
	if s.clicksByNotes() && !s.isAtQuestion() && !s.isSceneOver() {
		return s.advanceToNote()
	}

	describeEnd := func(end action.Result) string {
		if s.followsEntry() { // a presentation goes on after the script, so it announces no end
			return ""
		}
		return s.describeResult(end)
	}
	return s.stepForward(describeEnd)
}

// advanceQuestion takes a question at the cursor one stage further: it asks it, uncovers a part that the
// presenter has hidden, or reveals the answer. It reports whether it did any of these.
func (s *Screen) advanceQuestion() bool {
	if asked := s.askPendingQuestion(); asked {
		return true
	}
	if s.run.IsCovered() && s.run.Question() != nil {
		if uncovered := s.run.RevealNext(); uncovered {
			return true
		}
	}
	return s.RevealAnswer()
}
