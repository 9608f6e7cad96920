package runscreen

import (
	"cmp"
	"slices"

	tea "charm.land/bubbletea/v2"

	"synod/ui/internal/playback/action"
	"synod/ui/internal/playback/pace"
)

// This file has page down and page up. Every entry of a lecture is a series of stops, then its summary
// and its contrast if it has them. The stops are those of the script's schedule, or those that a demonstration
// lists. Off the script, they are the key moments.

// clickerState is all that the meaning of a press depends on.
type clickerState struct {
	isAtStart, isAtEnd bool // of an entry, on its script
	hasPrevious        bool // another entry comes before it
	isSummaryNext      bool
	isContrastNext     bool
	hasOpenedSummary   bool // by a press of the clicker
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

// back returns the forward click that a clicker's back button undoes. Forward clicks open an entry of the playlist,
// go through its stops, open its summary and add the contrasting run. The latest of those is undone first.
func (c clickerState) back() click {
	switch {
	case c.showsContrast:
		return clickContrast
	case c.hasOpenedSummary:
		return clickSummary
	case c.isAtStart && c.hasPrevious:
		return clickEntry
	}
	return clickStop
}

// clickerState collects the facts that decide what the next press of a presenter's clicker does. The clicker goes
// through a script's steps, then shows a summary slide, and then adds a contrasting run to that slide.
func (s *Screen) clickerState() clickerState {
	r := s.run
	c := clickerState{hasPrevious: s.playlist.Index > 0}

	// The forward button can open the summary slide, which consists of the history chart, and then add the contrast.
	c.isSummaryNext = !s.showsTwoRuns() && r.EndsOnHistory() && !r.ShowsSummary()
	c.isContrastNext = s.hasContrastToShow()

	// The back button closes only a slide that the clicker has opened, and SummaryAt records where it did so.
	// A demonstration's slide appears without a press.
	c.hasOpenedSummary = r.SummaryAt == r.Time.Cursor()

	// The user can put any run beside this one, but only the author's contrast is laid out as a slide.
	c.showsContrast = s.showsTwoRuns() && s.plan.isSummary

	if player := s.findClickerPlayer(); player != nil {
		_, hasEarlier := player.FindStop(-1, s.isClickerStop)
		_, hasLater := player.FindStop(1, s.isClickerStop)
		c.isAtStart = !hasEarlier
		c.isAtEnd = !hasLater && !s.hasQuestionOrRecapLeft()
	} else if s.isOnPresentedScript() { // outside the trim
		begin, end := r.Trim()
		c.isAtStart = r.Time.Cursor().Step <= begin
		c.isAtEnd = s.isSceneOver() || (end > 0 && r.Time.Cursor().Step >= end)
	}
	return c
}

// findClickerPlayer returns the player of the presented script, at the cursor, or nil if the cursor is not at one
// of the steps that are presented.
func (s *Screen) findClickerPlayer() *pace.Player {
	if !s.isOnPresentedScript() {
		return nil
	}
	return s.findPlayer(&s.clicker, false, pace.LectureOf)
}

// isClickerStop reports whether the clicker pauses at a step. Some views need every step.
func (s *Screen) isClickerStop(st *pace.Step) bool {
	needsEveryStep := s.mode != nil || s.local || s.presenter.covering
	switch demonstration := s.run.Demonstration; {
	case s.run.Quizzing:
		return true
	case demonstration != nil:
		return slices.Contains(demonstration.Stops, st.Point.Step)
	case needsEveryStep && (s.mode != nil || !st.Point.Timing.Timed()):
		return st.Length() > 0
	}
	return st.IsStop
}

// goToStep moves a player and the run to a step of the schedule, and announces a rewind there.
func (s *Screen) goToStep(player *pace.Player, index int) tea.Cmd {
	result := player.GoTo(index)
	s.run.Announce(player)
	return s.Notify(result.Text)
}

// playToStep is like goToStep for a later step, but shows the steps on the way.
func (s *Screen) playToStep(player *pace.Player, index int) tea.Cmd {
	if stride := player.StrideTo(index); stride != nil {
		return s.beginStride(stride)
	}
	return s.goToStep(player, index)
}

// playToKeyMoment is like nextMoment, but shows the steps on the way if there are not too many.
func (s *Screen) playToKeyMoment() tea.Cmd {
	if stride := s.run.Pace.StrideToKeyMoment(); stride != nil && !s.run.Quizzing {
		return s.beginStride(stride)
	}
	return s.nextMoment()
}

// hasQuestionOrRecapLeft reports whether a question or a lesson's recap remains at the current step.
func (s *Screen) hasQuestionOrRecapLeft() bool {
	return s.run.Question() != nil || s.run.HasDeferredQuestion() || s.course.isRecapNext()
}

// isOnPresentedScript reports whether the user is presenting a script to an audience, and has not left its steps.
func (s *Screen) isOnPresentedScript() bool {
	r := s.run
	if !s.hasAudience() || r.Unscripted {
		return false
	}

	showsModelCheckersRun := s.suspended != nil
	isInAudience := s.config.Follower.HasStarted()
	return !showsModelCheckersRun && !isInAudience && r.IsAtScriptedStep()
}

// hasAudience reports whether the run is meant for an audience: it uses the presenter layout, or it is a
// demonstration, or it is a lecture's scenario other than a lesson.
func (s *Screen) hasAudience() bool {
	scene := s.playlist.Current()
	isLectureScenario := scene != nil && scene.LessonID() == ""
	return s.IsPresenting() || s.run.Demonstration != nil || isLectureScenario
}

// clicksByMoments reports whether a clicker moves between key moments, because no author has chosen the steps.
func (s *Screen) clicksByMoments() bool {
	r := s.run
	return r.Timed() && s.mode == nil && !s.config.Follower.HasStarted() && !r.Asks() && !r.AsksLater()
}

// Advance handles the forward button of a presenter's clicker. Successive presses go through the notable steps
// (the "stops") of a scenario, show its summary and its contrasting run if it has them, and open the next scenario.
func (s *Screen) Advance() tea.Cmd {
	if s.hasLeftScriptByFault() {
		return s.advanceWhatIf()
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
	return s.advanceToNextScenario()
}

// advanceToNextScenario opens the next scenario of the lecture, or announces that the lecture is over.
func (s *Screen) advanceToNextScenario() tea.Cmd {
	switch {
	case s.playlist.Next() != nil:
		return s.moveInPlaylist(1)
	case len(s.playlist.Scenes) > 1:
		return s.Notify(msgLectureOver)
	}

	// A scenario that is presented alone ends like any script, with advice on what is left to do.
	end := action.Result{Kind: action.ScriptOver, Text: msgLectureOver}
	return s.Notify(cmp.Or(s.describeUnfinished(end), s.describeResult(end)))
}

// Retreat handles a clicker's back button, which undoes the last press of the forward button.
func (s *Screen) Retreat() tea.Cmd {
	// The comparison of the run with and without the user's faults is not part of the lecture's sequence.
	if s.showsFaultComparison() {
		return s.CloseMode()
	}

	switch clickToUndo := s.clickerState().back(); clickToUndo {
	case clickEntry: // it opened this scenario, so return to the end of the previous one
		return tea.Batch(s.moveInPlaylist(-1), s.playToEnd(s.showLastFrame))
	case clickSummary: // it opened the summary slide
		s.run.SummaryAt = nil
		return s.Notify("")
	case clickContrast: // it added the author's contrasting run to that slide
		return tea.Batch(s.Notify(""), s.CloseMode())
	}
	return s.retreatToStop()
}

// showLastFrame shows what a clicker shows last of an entry whose script has been played.
func (s *Screen) showLastFrame() {
	r := s.run
	if _, end := r.Trim(); end > 0 {
		r.Seek(end)
	}
	if player := s.findClickerPlayer(); player != nil {
		for stop, ok := player.FindStop(1, s.isClickerStop); ok; stop, ok = player.FindStop(1, s.isClickerStop) {
			player.GoTo(stop)
		}
	}
	for r.Pose() || r.Tell() {
	}
	if next := s.clickerState().forward(); next == clickSummary || next == clickContrast {
		s.Advance()
	}
}

// advanceToStop goes to the next stop. A question at the cursor is first asked, and its result revealed.
func (s *Screen) advanceToStop() tea.Cmd {
	r := s.run
	if player := s.findClickerPlayer(); player != nil && !r.Quizzing {
		if stop, ok := player.FindStop(1, s.isClickerStop); ok {
			if s.advanceQuestion() {
				return s.Notify("")
			}
			r.Free = false
			return s.playToStep(player, stop)
		}
	}

	switch {
	case s.suspended != nil: // a run that the model checker has found
		return s.forwardInFoundRun()
	case r.Concluded() != nil: // the demonstration is over, so offer the list of challenges
		return s.challenges.openChallenges()
	case r.Challenge().HasMove && !r.HasStepsToReplay():
		return s.challenges.takeMove()
	case s.clicksByMoments():
		return s.playToKeyMoment()
	}
	return s.advanceOneStep()
}

// revealPoll reveals the next part of the open poll: first the votes, and on the next call the right answer.
// It reports whether it revealed anything, which it does not if nobody has voted.
func (s *Screen) revealPoll() bool {
	lecture := s.config.Lecture
	question := s.run.Question()

	revealedVotes := lecture.Counts() // ShowVotes adds a question's votes to this map
	if revealedVotes[question] == nil {
		return lecture.ShowVotes(question)
	}
	return s.run.RevealCorrectAnswer()
}

// retreatToStop goes back to the previous stop.
func (s *Screen) retreatToStop() tea.Cmd {
	if player := s.findClickerPlayer(); player != nil {
		if stop, ok := player.FindStop(-1, s.isClickerStop); ok {
			return s.goToStep(player, stop)
		}
		if s.run.Demonstration != nil {
			return s.Notify(msgFirstScene)
		}
	}

	if s.clicksByMoments() {
		return s.previousMoment()
	}
	return s.Back()
}

// advanceOneStep handles a clicker's forward button where no stop is known. It does the first of the following
// that applies.
func (s *Screen) advanceOneStep() tea.Cmd {
	// Ask the question at the cursor, or reveal its answer.
	if s.advanceQuestion() {
		return s.clearStatusAndPause()
	}

	// If the user has left the script, let autoplay choose a step.
	if result, moved := s.takeDefaultStepOffScript(); moved {
		return s.Notify(s.describeResult(result))
	}

	// After the script's end, open the next script of the playlist.
	if s.isSceneOver() && s.playlist.Next() != nil {
		return s.moveInPlaylist(1)
	}
	return s.stepForward(s.describeEndUnlessPresenting, s.run.Step)
}

// describeEndUnlessPresenting returns the status message for the end of the run. It returns "" for a presented
// script, because the presentation goes on after the script's last step.
func (s *Screen) describeEndUnlessPresenting(end action.Result) string {
	if s.isOnPresentedScript() {
		return ""
	}
	return s.describeResult(end)
}

// takeDefaultStepOffScript extends a run that has left its script, and reports whether it took a step. A clicker
// has no buttons for choosing among the possible steps, so autoplay chooses. It takes no step while a question is
// open, or while the screen mirrors a presenter's.
func (s *Screen) takeDefaultStepOffScript() (result action.Result, moved bool) {
	r := s.run
	needsNewStep := !r.IsAtScriptedStep() && r.Time.Next() == nil
	if !needsNewStep {
		return action.Result{}, false
	}
	if mirrorsPresenter := s.config.Follower.InSync(); mirrorsPresenter || r.Question() != nil {
		return action.Result{}, false
	}

	before := r.Time.Cursor()
	result, _ = r.Autoplay()
	return result, r.Time.Cursor() != before
}

// advanceQuestion takes a question at the cursor one stage further: it asks it, uncovers a part that the
// presenter has hidden, or reveals the answer. It reports whether it did any of these.
func (s *Screen) advanceQuestion() bool {
	if s.askPendingQuestion() {
		return true
	}
	if s.run.Demonstration != nil && !s.run.Quizzing && s.isOnPresentedScript() {
		return s.revealPoll() // without votes, the next stop gives the answer
	}
	if s.run.IsCovered() && s.run.Question() != nil {
		if s.run.RevealNext() {
			return true
		}
	}
	return s.RevealAnswer()
}
