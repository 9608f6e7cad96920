package runscreen

import (
	"time"

	tea "charm.land/bubbletea/v2"

	"synod/ui/internal/playback/action"
	"synod/ui/internal/playback/pace"
)

// This file shows the steps between two stops of a clicker. Any input first finishes that motion, so a key does the
// same whether or not the user has waited for the stop.

// beginStride starts the motion to the next stop. It cuts to the stop if nothing is to move, or to be seen too early.
func (s *Screen) beginStride(stride *pace.Stride) tea.Cmd {
	s.clearStatusAndPause()
	s.run.Pace.Release()
	s.stride = stride

	if !s.config.Env.Motion || s.presenter.covering || s.mode != nil {
		s.FinishStride()
	} else {
		s.continueStride(0)
	}
	return nil
}

func (s *Screen) continueStride(elapsed time.Duration) {
	if result, on := s.stride.Elapse(elapsed); !on {
		s.endStride(result)
	}
}

// FinishStride goes straight to the stop that the screen is moving to, and reports whether there is one.
func (s *Screen) FinishStride() bool {
	if s.stride == nil {
		return false
	}
	s.endStride(s.stride.Finish())
	return true
}

// endStride pauses at the stop, and shows what the steps had to report.
func (s *Screen) endStride(result action.Result) {
	if result.Kind == action.WhatIfOver {
		result.Text = msgWhatIfEnds
	}
	s.Notify(result.Text)
}
