package runscreen

import (
	tea "charm.land/bubbletea/v2"

	"synod/engine/script"
	"synod/ui/canvas"
	"synod/ui/internal/layout"
	"synod/ui/pane"
)

// IsForOneUser reports whether the layout is the network or all panes, and not one for a lecture.
func (s *Screen) IsForOneUser() bool { return s.layoutMode == s.homeLayout }

// IsPresenting reports whether the user has chosen the presenter layout.
func (s *Screen) IsPresenting() bool { return s.layoutMode == layout.Presenter }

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
		s.run.SetCover(s.coveredParts())
	}
	s.host.SetHighContrast(s.IsPresenting())
}

// showsLogOnly reports whether the log fills the window. A mode or the tree of branches overrides
// that layout and is drawn with all panes.
func (s *Screen) showsLogOnly() bool {
	return s.layoutMode == layout.LogOnly && s.mode == nil && !s.currentView().overridesLog
}

// showsPresenterForm reports whether only the narration and the picture are drawn: in the
// presenter layout, or because the window is too small for all panes.
func (s *Screen) showsPresenterForm() bool {
	w, h := s.host.Size()
	return s.IsPresenting() || s.layoutMode == s.homeLayout && (w < layout.MinStudyW || h < layout.MinStudyH)
}

// MinSize returns the size of the presenter form, to which the screen falls back. The log-only
// layout has no such fallback while it is overridden, so a window that has this size then needs more.
func (s *Screen) MinSize() (w, h int) {
	w, h = s.host.Size()
	if s.layoutMode == layout.LogOnly && !s.showsLogOnly() && w >= layout.MinPresenterW && h >= layout.MinPresenterH {
		return layout.MinStudyW, layout.MinStudyH
	}
	return layout.MinPresenterW, layout.MinPresenterH
}

func (s *Screen) isTooSmall() bool {
	w, h := s.host.Size()
	minW, minH := s.MinSize()
	return w < minW || h < minH
}

// PaneRects returns where the last frame drew the choices and the state grid among
// the usual panes. A rectangle is empty if that pane was not drawn or was replaced.
func (s *Screen) PaneRects() (choices, picture canvas.Rect) {
	if s.mode != nil || s.showsNetworkLayout() {
		return choices, picture
	}
	if s.mainView == pictureView && !s.drewNetwork && !s.showsLogOnly() && !(s.zoomed && s.run.View.Focus == pane.OnTimeline) {
		picture = s.layout.Main
	}
	return s.layout.Choices, picture
}

// ControlRows returns how many rows at the bottom of the last frame are of use only with a keyboard.
func (s *Screen) ControlRows() int {
	_, h := s.host.Size()
	if s.showsNetworkLayout() {
		return h - s.layout.Choices.Y
	}
	return h - s.layout.Bar.Status.Y
}

// arrangePanes computes the layout of the usual panes.
func (s *Screen) arrangePanes() {
	w, h := s.host.Size()
	s.layout = s.run.Stable.Narration.Arrange(w, h, s.measurePanes(w, h))
}

// measurePanes returns what the panes need in a window of that size.
func (s *Screen) measurePanes(w, h int) layout.Request {
	v := &s.run.View
	fullWidth := s.mainView == pictureView && !s.zoomed && layout.FitsBoxes(w, h) && (w < 150 || h < 44)
	textW, pictureW := w-2, w-2
	if layout.FitsBoxes(w, h) && !fullWidth {
		textW = w - 4
		pictureW = textW - layout.SideColumnWidth(w)
	}
	var pictureRows, minPictureRows int
	takes := func(limit int) int { return pane.Takes(v, pictureW, limit) }
	if !s.prefersGrid() && (layout.FitsBoxes(w, h) || s.zoomed) {
		least, ideal := s.run.Network().Heights(pictureW)
		pictureRows, minPictureRows = least, least
		takes = func(limit int) int { return min(limit, ideal) }
	} else {
		pictureRows, minPictureRows = pane.StripLines(v, pictureW)
	}
	narrationRows, requiredRows := pane.WhatHeight(v, textW)
	return layout.Request{
		PictureRows:     pictureRows,
		MinPictureRows:  minPictureRows,
		PictureTakes:    takes,
		NarrationRows:   narrationRows,
		RequiredRows:    requiredRows,
		ReservedRows:    s.reserveNarration(narrationRows, layout.MaxReservedRows, func() int { return maxScriptRows(s.run.Script, textW) }),
		LessonRows:      pane.TaughtHeight(v, textW),
		Choices:         len(v.Rows),
		PreviewRows:     pane.PreviewHeight(v, textW),
		PropertyRows:    pane.PropertiesHeight(v, textW),
		WatchRows:       min(3, pane.WatchesHeight(v, textW)),
		HasSearch:       v.Asked != nil,
		HasPanel:        len(v.World.System().Panels()) > 0,
		OtherView:       s.mainView != pictureView,
		LogView:         s.currentView().narrates,
		FullWidth:       fullWidth,
		Zoomed:          s.zoomed,
		ChoicesFocused:  v.Focus == pane.OnNext && s.mainView == pictureView,
		NodeFocused:     v.Focus == pane.OnCluster,
		TimelineFocused: v.Focus == pane.OnTimeline,
		Offsets:         s.offsets,
	}
}

// reserveNarration is layout.Reserve.Update for the current run, window and layout.
func (s *Screen) reserveNarration(needed, limit int, scriptRows func() int) int {
	w, h := s.host.Size()
	key := layout.ReserveKey{W: w, H: h, Mode: s.layoutMode, Offsets: s.offsets, Grid: s.picture == gridPicture, Sandbox: s.run.Free}
	return s.run.Stable.Narration.Update(key, needed, limit, scriptRows)
}

// maxScriptRows estimates the most rows that a script's text takes at any one step.
func maxScriptRows(s *script.Script, width int) int {
	width = max(1, width)
	most, rows, goalRows := 0, 0, 0
	if l := &s.Head.Lesson; l.Goal != "" {
		goalRows = 2 + len(l.Task)/width
	}
	for i := range s.Entries {
		switch e := &s.Entries[i]; e.Kind {
		case script.Choose, script.Back:
			rows = 0
		case script.Narrate:
			rows += 1 + len(e.Text)/width
		case script.Chapter, script.Evidence:
			rows++
		case script.Ask:
			rows += 1 + len(e.Answers)
		}
		most = max(most, rows+goalRows)
	}
	return most
}

// hasMovableBorders reports whether the layout is the one with all panes, unzoomed. A window that
// is too small for any layout counts as such.
func (s *Screen) hasMovableBorders() bool {
	return !s.zoomed && s.mode == nil && !s.showsNetworkLayout() && (s.isTooSmall() || !s.showsPresenterForm() && !s.showsLogOnly())
}

func (s *Screen) widenPicture(by int) tea.Cmd {
	return s.changeOffsets(func(o *layout.Offsets) { o.WidenPicture(by) })
}

func (s *Screen) growPane(by int) tea.Cmd {
	return s.changeOffsets(func(o *layout.Offsets) { o.GrowPane(s.run.View.Focus, s.layout.Boxed, by) })
}

// changeOffsets moves a border as far as the layout allows, and says so if it cannot move at all.
func (s *Screen) changeOffsets(change func(*layout.Offsets)) tea.Cmd {
	if !s.hasMovableBorders() {
		s.host.SetStatus(msgNoBorders)
		return nil
	}
	before := s.offsets
	change(&s.offsets)
	s.arrangePanes()
	s.offsets = s.layout.Offsets
	if s.offsets == before {
		s.host.SetStatus(msgBorderAtLimit)
	}
	return nil
}

// resetArrangement puts the borders and the nodes back in their default places.
func (s *Screen) resetArrangement() tea.Cmd {
	s.offsets, s.run.View.Order = layout.Offsets{}, nil
	s.host.SetStatus(msgArrangementReset)
	return nil
}
