package runscreen

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/ui/canvas"
	"synod/ui/internal/layout"
	"synod/ui/internal/network"
	"synod/ui/internal/runview"
	"synod/ui/pane"
)

// This file draws the network layout, and the picture in every layout.

// showsNetworkLayout reports whether the screen has the network layout now. A mode and the panes
// key replace it with the study layout for a while.
func (s *Screen) showsNetworkLayout() bool {
	return s.layoutMode == layout.Network && !s.panesOpen && s.mode == nil && !s.showsPresenterForm()
}

// ShowsNetwork reports whether the last frame had the network.
func (s *Screen) ShowsNetwork() bool { return s.drewNetwork }

// pictureChoice is the user's choice between the network and the state grid.
type pictureChoice uint8

const (
	scriptedPicture pictureChoice = iota // the network, unless the script asks for the grid
	networkPicture
	gridPicture
)

func (s *Screen) prefersGrid() bool {
	return s.picture == gridPicture || s.picture == scriptedPicture && s.scriptShowsGrid()
}

// scriptShowsGrid reports whether the script asks for the grid. That does not apply to a comparison,
// whose two scripts may disagree.
func (s *Screen) scriptShowsGrid() bool { return s.run != nil && s.run.ShowsGrid() && !s.isComparing() }

// toggleGrid switches the picture between the network and the state grid. Switching back leaves the
// choice to the script again.
func (s *Screen) toggleGrid() tea.Cmd {
	grid := !s.prefersGrid()
	if s.mainView != pictureView {
		s.toggleView(pictureView)
		grid = true
	}
	switch {
	case grid == s.scriptShowsGrid():
		s.picture = scriptedPicture
	case grid:
		s.picture = gridPicture
	default:
		s.picture = networkPicture
	}
	return nil
}

func (s *Screen) gridFooterText() string {
	if s.prefersGrid() {
		return "network"
	}
	return "grid"
}

// fitsNetwork reports whether the picture is the network in a pane of that size. Among other panes
// the state grid replaces it where the cards would not fit.
func (s *Screen) fitsNetwork(w, h int) bool {
	if s.prefersGrid() {
		return false
	}
	least, _ := s.run.Network().Heights(w)
	return h >= least || s.showsNetworkLayout() || s.IsPresenting()
}

// drawPicture draws the network or the state grid.
func (s *Screen) drawPicture(c *canvas.Canvas, v *pane.View) {
	if !s.fitsNetwork(c.Size()) {
		pane.Cluster(c, v)
		return
	}
	view := s.run.NetworkView(v)
	view.Highlight = v.Subject.Nodes
	if s.hasNodeCursor() {
		view.Highlight = []engine.NodeID{v.Node}
	}
	if s.isPicking() {
		s.picker.mark(view)
	}
	s.run.DrawNetwork(c, view)
	s.drewNetwork = true
}

// hasNodeCursor reports whether the user has selected a node. That is possible only among all panes
// and in the fog; elsewhere the only cursor is that of the choices.
func (s *Screen) hasNodeCursor() bool {
	return !s.showsNetworkLayout() && (s.run.NodePinned || s.run.View.Focus == pane.OnCluster)
}

func (s *Screen) drawNetworkLayout(f *runview.Frame) {
	if s.statusIsViolation() {
		s.host.SetStatus("") // the narration shows the violation, with its reason
	}
	v := s.run.View
	v.Node = ""
	if s.run.Running || s.followsChallenge() {
		v.Rows = nil
	}
	s.layout = layout.ArrangeNetwork(f.W, f.H, s.measureNetworkLayout(f.W, f.H))
	l := &s.layout
	if s.mainView == pictureView {
		s.drawPicture(f.Canvas.In(l.Main), &v)
	} else {
		f.DrawPane(l.Main, s.currentView().title(), v.Focus == pane.OnLog, s.currentView().draw)
	}
	if l.Below.H > 0 {
		pane.Recent(f.Padded(l.Below), &v)
	}
	if l.Moments.H > 1 {
		s.drawMomentList(f.Padded(l.Moments))
	}
	s.drawTimelineRow(f)
	pane.What(f.Padded(l.Narration), &v)
	switch {
	case s.isPicking():
	case s.host.Status() != "": // it takes the place of the choice, below any answer of the model checker
		if above := l.Choices; v.Asked != nil {
			above.H, v.Rows = above.H-s.host.StatusRows(), nil
			pane.Selection(f.Padded(above), &v)
		}
	case s.run.Running || s.followsChallenge():
		s.drawBanner(f.Canvas.In(l.Choices))
	default:
		pane.Selection(f.Padded(l.Choices), &v)
	}
}

// laneWidth is the width of a lane of the sequence diagram that leaves room for labels.
const laneWidth = 10

func (s *Screen) measureNetworkLayout(w, h int) layout.NetworkRequest {
	r, v := s.run, &s.run.View
	req := layout.NetworkRequest{Zoomed: s.zoomed, ChoiceRows: 1}
	if h >= 30 {
		req.ChoiceRows = 2
	}
	req.ChoiceRows = max(req.ChoiceRows, s.bannerRows(w))
	if s.mainView == pictureView && !s.zoomed {
		req.DiagramWidth = max(56, laneWidth*len(v.World.System().Hosts()))
	}
	textW := layout.NetworkPictureWidth(w, req.DiagramWidth) - 2
	req.LeastRows, req.IdealRows = r.Network().Heights(textW + 2)
	req.ReservedRows = s.reserveNetworkNarration(textW, h)
	if !s.showsMomentCaption() {
		req.NarrationRows, req.RequiredRows = pane.WhatHeight(v, textW)
	}
	if !r.Running && !s.followsChallenge() {
		all, must := pane.SelectionHeight(v, textW)
		if r.Browsing { // the user is looking ahead, so the preview comes before the narration
			must, req.RequiredRows = all, min(req.RequiredRows, max(1, pane.TaughtHeight(v, textW)))
		}
		req.ExtraRows = must - req.ChoiceRows
	}
	covered := s.host.StatusRows()
	if s.isPicking() {
		covered, req.RequiredRows = s.picker.Rows(w)-1, 0
	} else if answer := *v; covered > 0 && v.Asked != nil {
		answer.Rows = nil
		_, rows := pane.SelectionHeight(&answer, textW)
		covered += rows
	}
	if covered > 0 {
		req.ExtraRows = covered - req.ChoiceRows
		req.RequiredRows = min(req.RequiredRows, max(req.ReservedRows-max(0, req.ExtraRows), pane.TaughtHeight(v, textW)))
	}
	req.ExtraRows = max(0, req.ExtraRows)
	return req
}

// reserveNetworkNarration returns the rows that are kept for narration throughout the run.
func (s *Screen) reserveNetworkNarration(textW, h int) int {
	const stepRows = 3 // the step, an outcome and the reason
	caption := &s.run.Stable.Script
	if caption.Width != textW {
		caption.Width, caption.MaxRows = textW, maxScriptRows(s.run.Script, textW)
	}
	return min(max(stepRows+h/40, caption.MaxRows+stepRows-1), h/3)
}

// resolveTarget translates a click on the network into the target that the same thing has in the
// other panes. Links, and choices that have no row, stay as they are.
func (s *Screen) resolveTarget(target canvas.Target) canvas.Target {
	t, ok := target.(network.Target)
	v := &s.run.View
	switch {
	case !ok || t.Peer != "":
		return target
	case t.Host != "":
		return pane.NodeTarget(v.World.System().NodesOn(t.Host)[0])
	}
	isClicked := func(row pane.Row) bool {
		return row.Choice == t.Choice || row.Prompt && row.Choice.From == t.Choice.From && row.Choice.Kind == t.Choice.Kind
	}
	if i := slices.IndexFunc(v.Rows, isClicked); i >= 0 {
		return pane.RowTarget(i)
	}
	return target
}
