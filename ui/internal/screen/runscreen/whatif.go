package runscreen

import (
	"fmt"

	tea "charm.land/bubbletea/v2"

	"synod/ui/internal/playback/action"
	"synod/ui/internal/playback/explain"
	"synod/ui/internal/playback/moments"
	"synod/ui/internal/playback/pace"
	"synod/ui/internal/screen/compare"
	"synod/ui/internal/widget/keymap"
)

// This file has the user's experiment within a script. Page down plays it, ends on its comparison, and
// then returns to the script.

const msgBackFromWhatIf = "Back at the script, where your what-if began."

// showExperiment compares the run with the one without the user's faults, and reports whether there are any.
func (s *Screen) showExperiment() bool {
	r := s.run
	runs := r.CompareWithoutFaults()
	if runs == nil {
		return false
	}

	hint := s.Keys().Hint
	hints := []keymap.Hint{hint("take back", "undo"), hint("beside", "compare with another run"), hint("export", "export this")}
	if s.isInExperiment() {
		hints[1] = s.baseKeys.Hint("page down", "back to the script")
	}
	s.showComparison(compare.NewOutcome(runs, r.Time.Cursor(), hints...), r.LastCompared)
	return true
}

// isInExperiment reports whether a fault of the user has taken the run off a script that page down plays.
func (s *Screen) isInExperiment() bool {
	r, at := s.run, s.run.Time.Cursor()
	isOffScript := !r.IsScripted(at) || r.Inputs.PendingAt(at).LeavesScript
	isElsewhere := s.suspended != nil || s.config.Follower.HasStarted() || (s.mode != nil && s.outcome() == nil)
	if !isOffScript || isElsewhere || r.Unscripted || r.Free {
		return false
	}

	// After the end of a recording there is no what-if, but a lecture still has to go on.
	fault, lesson := r.LastIntervention().Fault, &r.Script.Head.Lesson
	isInLecture := s.playlist.Current() != nil && lesson.ID == "" && lesson.Goal == ""
	return r.IsInWhatIf() || (isInLecture && fault != nil && fault.Step >= r.Left().Step)
}

// pageDown moves the selection by a page, unless the picture of a what-if has the focus.
func (s *Screen) pageDown() tea.Cmd {
	const pageRows = 10
	if s.isInExperiment() && s.mainView == pictureView && !s.run.Browsing && !s.editor.isOpen() {
		return s.advanceInExperiment()
	}
	return s.moveSelection(pageRows)
}

// advanceInExperiment handles page down after a fault in a script. Successive presses play the what-if,
// compare it with the script, and return to the script.
func (s *Screen) advanceInExperiment() tea.Cmd {
	r := s.run
	if isCompared := s.outcome() != nil; !isCompared {
		if r.IsReplaying() {
			return s.playWhatIfToStop()
		}
		if s.showExperiment() {
			return s.Notify("")
		}
	}

	// The script may already have been played beyond the point at which the user left it.
	left := r.Left()
	r.Home()
	r.Time.EndAtCursor()
	r.Jump(left)
	return tea.Batch(s.CloseMode(), s.Notify(msgBackFromWhatIf))
}

// playWhatIfToStop plays up to the next step that a class should see: a decision, a failure, a response, a
// crash or a repair, or one with a message of its own.
func (s *Screen) playWhatIfToStop() tea.Cmd {
	r := s.run
	for range pace.MaxSearchSteps {
		result := r.Step()
		at := r.Time.Cursor()
		m := r.Moments.At(at)
		isNew := m != nil && m.First == at.Step && !m.Routine
		isStop := isNew && (m.Class() <= moments.Decision || m.Kind == explain.Failure || m.Kind == explain.Response)

		if result.Kind == action.WhatIfOver {
			return s.Notify("The what-if ends here. Page down compares it with the script.")
		}
		if isStop || result.Kind != action.Done || !r.IsReplaying() {
			return s.Notify(result.Text)
		}
	}
	return s.Notify("")
}

// playWhatIfToEnd plays the rest of a what-if, in the background if that takes long.
func (s *Screen) playWhatIfToEnd() tea.Cmd {
	r := s.run
	return s.startTask(task{
		advance: func() (status string, done bool) {
			if !r.IsReplaying() {
				return r.Inputs.DescribeSkipped(r.Time.Cursor(), false), true
			}
			r.Step()
			return "", false
		},
		progress: func() string { return fmt.Sprintf("Playing the what-if: step %d", r.Time.Cursor().Step) },
	})
}
