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
	onward := hint("beside", "compare with another run")
	if s.isInExperiment() {
		onward = s.baseKeys.Hint("page down", "back to the script")
	}
	hints := []keymap.Hint{hint("take back", "undo"), onward, hint("export", "export this")}

	s.showComparison(compare.NewOutcome(runs, r.Time.Cursor(), hints...), r.LastCompared)
	return true
}

// isInExperiment reports whether the user has left a script by injecting a fault. Page down then shows the
// fault's effect and leads back to the script.
func (s *Screen) isInExperiment() bool {
	r := s.run
	at := r.Time.Cursor()
	isFreePlay := r.Unscripted || r.Free
	isOffScript := !r.IsScripted(at) || r.Inputs.PendingAt(at).LeavesScript // a delay leaves it without a step
	if isFreePlay || !isOffScript {
		return false
	}

	// Page down has other uses on these screens.
	showsFoundRun := s.suspended != nil
	showsOtherComparison := s.mode != nil && s.outcome() == nil
	if showsFoundRun || showsOtherComparison || s.config.Follower.HasStarted() {
		return false
	}

	// A fault after the end of a recording starts no what-if, but a lecture still needs the way back.
	return r.IsInWhatIf() || s.hasLeftLectureByFault()
}

// hasLeftLectureByFault reports whether the user has injected a fault since the last scripted step of a
// lecture's scenario. Lessons and exercises do not count.
func (s *Screen) hasLeftLectureByFault() bool {
	lesson := &s.run.Script.Head.Lesson
	isLesson := lesson.ID != "" || lesson.Goal != ""
	if s.playlist.Current() == nil || isLesson {
		return false
	}

	fault := s.run.LastIntervention().Fault
	lastScripted := s.run.Left()
	return fault != nil && fault.Step >= lastScripted.Step
}

// pageDown advances a what-if whose picture has the focus, and otherwise moves the selection by a page.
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
		if hasFaults := s.showExperiment(); hasFaults {
			return s.Notify("")
		}
	}

	// Home goes to the furthest point that the script has reached, which may be after the one where the user left it.
	departure := r.Left()
	r.Home()
	r.Time.EndAtCursor()
	r.Jump(departure)
	return tea.Batch(s.CloseMode(), s.Notify(msgBackFromWhatIf))
}

// playWhatIfToStop plays the script on after the user's fault, up to the next step that a class should see or
// that has something to report.
func (s *Screen) playWhatIfToStop() tea.Cmd {
	r := s.run
	for range pace.MaxSearchSteps {
		result := r.Step()
		if result.Kind == action.WhatIfOver {
			return s.Notify("The what-if ends here. Page down compares it with the script.")
		}

		isOrdinaryStep := result.Kind == action.Done
		if s.isAtMajorMoment() || !isOrdinaryStep || !r.IsReplaying() {
			return s.Notify(result.Text)
		}
	}
	return s.Notify("")
}

// isAtMajorMoment reports whether the step at the cursor begins a failure, a response, or a key moment that
// is at least as important as a decision. Routine moments do not count.
func (s *Screen) isAtMajorMoment() bool {
	at := s.run.Time.Cursor()
	m := s.run.Moments.At(at)
	if m == nil || m.First != at.Step || m.Routine {
		return false
	}

	isImportant := m.Class() <= moments.Decision // the most important class is the lowest
	return isImportant || m.Kind == explain.Failure || m.Kind == explain.Response
}

// playWhatIfToEnd plays the rest of a what-if, in the background if that takes long.
func (s *Screen) playWhatIfToEnd() tea.Cmd {
	r := s.run
	return s.startTask(task{
		advance: func() (status string, done bool) {
			if !r.IsReplaying() {
				const onlyLastStep = false
				return r.Inputs.DescribeSkipped(r.Time.Cursor(), onlyLastStep), true
			}
			r.Step()
			return "", false
		},
		progress: func() string { return fmt.Sprintf("Playing the what-if: step %d", r.Time.Cursor().Step) },
	})
}
