package runscreen

import (
	tea "charm.land/bubbletea/v2"

	"synod/ui/internal/screen/runview"
	"synod/ui/pane"
)

// This file has the keys that choose what the main pane shows.

// toggleView closes any mode and shows a view in the main pane, or the picture if that view is shown.
func (s *Screen) toggleView(view *paneKind) tea.Cmd {
	if s.mainView == view {
		view = pictureView
	}
	v := &s.run.View
	if fog, ok := s.mode.(fogMode); ok {
		v.Focus = fog.previousFocus
	}
	s.mainView, s.mode = view, nil
	v.Scroll = 0
	if v.Focus == pane.OnLog {
		v.Focus = pane.OnNext
	}
	if view == logView || view == treeView {
		v.Focus = pane.OnLog
	}
	return nil
}

// CloseMode returns to the usual panes, with the picture in the main one.
func (s *Screen) CloseMode() tea.Cmd { return s.toggleView(pictureView) }

// toggleMode opens a mode, or closes it if it is the current one.
func (s *Screen) toggleMode(mode runview.Mode) tea.Cmd {
	wasOpen := s.mode == mode
	s.CloseMode()
	if !wasOpen {
		s.mode, s.zoomed = mode, false
	}
	return nil
}

func (s *Screen) showNextPanel() tea.Cmd {
	if !s.cyclePanels(s.run) {
		s.host.SetStatus(msgNoPanels)
	}
	return nil
}

// toggleGrid switches the picture between the network and the state grid. Switching back leaves the
// choice to the script again.
func (s *Screen) toggleGrid() tea.Cmd {
	grid := !s.prefersGrid(s.run)
	if s.mainView != pictureView {
		s.toggleView(pictureView)
		grid = true
	}
	s.picture, s.history = noPicture, ""
	switch {
	case grid == s.prefersGrid(s.run):
	case grid:
		s.picture = gridPicture
	default:
		s.picture = networkPicture
	}
	return nil
}

// toggleZoom gives one pane the whole window. A list of steps also takes the focus.
func (s *Screen) toggleZoom() tea.Cmd {
	s.zoomed = !s.zoomed
	if s.zoomed && s.mainView.showsSteps {
		s.run.View.Focus = pane.OnLog
	}
	return nil
}

// DiagramOptions returns how the user last had the sequence diagram drawn.
func (s *Screen) DiagramOptions() pane.Space { return s.diagram.options }
