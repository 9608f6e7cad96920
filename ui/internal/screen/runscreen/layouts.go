package runscreen

import (
	tea "charm.land/bubbletea/v2"

	"synod/ui/canvas"
	"synod/ui/internal/widget/layout"
)

// This file has the keys that choose a layout and move its borders, and what the shell asks about the plan.

// IsForOneUser reports whether the layout is the network or all panes, and not one for a lecture.
func (s *Screen) IsForOneUser() bool { return s.layoutMode == s.homeLayout }

// IsPresenting reports whether the user has chosen the presenter layout.
func (s *Screen) IsPresenting() bool { return s.isPresenting() }

// MinSize returns the smallest window for the layout.
func (s *Screen) MinSize() (w, h int) { return s.minSize(s.host.Size()) }

// ShowsNetwork reports whether the picture is the network.
func (s *Screen) ShowsNetwork() bool { return s.plan.shows == networkPicture }

// ShowsHistory reports whether the picture is the history.
func (s *Screen) ShowsHistory() bool { return s.plan.shows == historyPicture }

// ChosenHistory returns the name of the history that the user has chosen, or "".
func (s *Screen) ChosenHistory() string { return s.history }

// PaneRects returns where the choices and the state grid are among the usual panes. A rectangle is empty
// if that pane is not shown.
func (s *Screen) PaneRects() (choices, picture canvas.Rect) {
	p := s.plan
	if p.mode != nil || p.form == networkForm {
		return choices, picture
	}
	if p.shows == gridPicture {
		picture = p.Main
	}
	return p.Choices, picture
}

// ControlRows returns how many rows at the bottom of the window are of use only with a keyboard.
func (s *Screen) ControlRows() int {
	_, h := s.host.Size()
	if s.plan.form == networkForm {
		return h - s.plan.Choices.Y
	}
	return h - s.plan.Bar.Status.Y
}

// cycleLayout goes from the network or all panes to the presenter layout, the log and back. A mode
// has no log, so there that layout is skipped.
func (s *Screen) cycleLayout() tea.Cmd {
	next, status := s.homeLayout, msgHomeLayout
	switch {
	case s.layoutMode == s.homeLayout && s.mode != nil:
		next, status = layout.Presenter, msgPresenterLayoutInMode
	case s.layoutMode == s.homeLayout:
		next, status = layout.Presenter, msgPresenterLayout
	case s.layoutMode == layout.Presenter && s.mode == nil:
		next, status = layout.LogOnly, msgLogLayout
	}
	s.setLayoutMode(next)
	s.host.SetStatus(status)
	return nil
}

func (s *Screen) setLayoutMode(mode layout.Mode) {
	s.layoutMode, s.zoomed, s.panesOpen = mode, false, false
	if mode == layout.Study {
		s.homeLayout = mode
	}
	if s.run != nil {
		s.run.SetCover(s.presenter.coveredParts())
	}
	s.host.SetHighContrast(s.IsPresenting())
}

func (s *Screen) widenPicture(by int) tea.Cmd {
	return s.changeOffsets(func(o *layout.Offsets) { o.WidenPicture(by) })
}

func (s *Screen) growPane(by int) tea.Cmd {
	return s.changeOffsets(func(o *layout.Offsets) { o.GrowPane(s.run.View.Focus, s.plan.Boxed, by) })
}

// changeOffsets moves a border, and says so if it cannot move at all.
func (s *Screen) changeOffsets(change func(*layout.Offsets)) tea.Cmd {
	if !s.plan.movableBorders {
		s.host.SetStatus(msgNoBorders)
		return nil
	}
	before, wanted := s.offsets, s.offsets
	change(&wanted)
	s.setOffsets(wanted)
	if s.offsets == before {
		s.host.SetStatus(msgBorderAtLimit)
	}
	return nil
}

// setOffsets moves the borders as far as the layout allows.
func (s *Screen) setOffsets(wanted layout.Offsets) {
	s.offsets = wanted
	s.PrepareFrame()
	s.offsets = s.plan.Offsets
}

// resetArrangement puts the borders and the nodes back in their default places.
func (s *Screen) resetArrangement() tea.Cmd {
	s.offsets, s.run.View.Order = layout.Offsets{}, nil
	s.host.SetStatus(msgArrangementReset)
	return nil
}
