package runscreen

import (
	"cmp"

	tea "charm.land/bubbletea/v2"

	"synod/engine/script"
	"synod/ui/internal/playback/action"
)

// This file shows a run that the model checker has found, while the user's own run waits.

// showFoundRun suspends the current run and shows one that the model checker found, at the step
// where the search began. It replaces an earlier found run.
func (s *Screen) showFoundRun(found *script.Script, step int) {
	for i := range found.Entries {
		found.Entries[i].Text = s.run.ExpandKeys(found.Entries[i].Text)
	}
	r, err := s.prepareRun(found, s.run.Name)
	if err != nil {
		s.Notify(err.Error())
		return
	}
	s.run, s.suspended = r, cmp.Or(s.suspended, s.run)
	r.Begin()
	for range step {
		r.Follow()
	}
}

// restoreSuspended discards a found run in favour of the run that waits for it.
func (s *Screen) restoreSuspended() {
	if s.suspended != nil {
		s.run, s.suspended, s.mode, s.local = s.suspended, nil, nil, false
	}
}

// leaveFoundRun returns to the suspended run and says how it continues.
func (s *Screen) leaveFoundRun() tea.Cmd {
	s.restoreSuspended()
	s.host.Canvas().Clear()
	return s.Notify(s.course.recapHint())
}

// forwardInFoundRun steps through a found run, and leaves it after its last step.
func (s *Screen) forwardInFoundRun() tea.Cmd {
	if s.isSceneOver() {
		return s.leaveFoundRun()
	}
	return s.stepForward(func(action.Result) string { return msgFoundRunOver })
}
