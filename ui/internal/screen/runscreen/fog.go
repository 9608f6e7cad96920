package runscreen

import (
	"fmt"

	tea "charm.land/bubbletea/v2"

	"synod/engine/timeline"
	"synod/ui/canvas"
	"synod/ui/internal/screen/compare"
	"synod/ui/internal/screen/runview"
	"synod/ui/internal/widget/layout"
	"synod/ui/pane"
)

// fogMode shows the selected node's local view: only what it can know of the run.
type fogMode struct {
	previousFocus pane.Focus // restored when the fog lifts
}

var _ runview.Mode = fogMode{}

// ToggleFog shows or closes the selected node's local view. If the model checker has found a state
// that a node cannot tell from this one, it compares the two instead.
func (s *Screen) ToggleFog() tea.Cmd {
	if s.run.OffersTwin() {
		return s.compareIndistinguishable()
	}
	if _, on := s.mode.(fogMode); on {
		return s.CloseMode()
	}
	return s.afterWalk("Following the node", func(p *timeline.Point) { s.run.SightAt(p) }, func() {
		v := &s.run.View
		s.toggleMode(fogMode{v.Focus})
		v.Focus = pane.OnCluster
		s.host.SetStatus(fmt.Sprintf(msgFog, v.Node))
	})
}

func (s *Screen) compareIndistinguishable() tea.Cmd {
	second, node, description, err := s.run.Twin()
	if err != nil {
		return s.Notify(err.Error())
	}
	s.showComparison(compare.NewIndistinguishable(s, second, node, description), second.Words)
	s.run.View.Node = node
	return s.Notify(fmt.Sprintf(msgIndistinguishable, node))
}

// hidesObserver reports whether a mode hides what only an outside observer knows.
func hidesObserver(mode runview.Mode) bool {
	_, isFog := mode.(fogMode)
	comparison, comparing := mode.(*compare.Comparison)
	return isFog || comparing && comparison.InFog()
}

func (fogMode) ArrangePresenter(f *runview.Frame, rows int) {
	v := f.LocalView()
	f.Layout.SplitPresenter(rows, pane.SeenStageHeight(&v, f.W), f.Zoomed)
}

func (fogMode) DrawPresenter(f *runview.Frame) {
	v := f.LocalView()
	f.DrawPicture(f.Padded(f.Layout.Main), &v)
	pane.SeenStage(f.Canvas.In(f.Layout.Narration), &v)
}

func (fogMode) DrawPanes(f *runview.Frame) {
	v, l := f.LocalView(), f.Layout
	drawPane := func(r canvas.Rect, title string, draw func(*canvas.Canvas, *pane.View)) {
		f.DrawPane(r, title, r == l.Main && v.Focus == pane.OnCluster, func(c *canvas.Canvas, _ *pane.View) { draw(c, &v) })
	}
	node := f.Run.NodeName(v.Node)
	drawPane(l.Main, "what "+node+" can know · ? is what it last heard", f.DrawPicture)
	drawPane(l.Node, f.Run.NodeTitle(), pane.Node)
	drawPane(l.Below, "what happened to "+node, pane.Seen)
	drawPane(l.Narration, "what "+node+" sees of this step", pane.WhatSeen)
}

// ArrangePanes lays out the picture, the node, the narration of this step, and the node's history,
// which takes the place of the sequence diagram.
func (fogMode) ArrangePanes(f *runview.Frame) {
	l, w, v := f.Layout, f.W, f.LocalView()
	narrationRows := pane.SeenHeight(&v, w-4)
	switch rows := l.BodyRows(); {
	case f.Zoomed:
		l.Below = canvas.Rect{Y: 1, W: w, H: rows}
	case !l.Boxed:
		narration, history := max(5, min(1+narrationRows, rows/3)), max(4, rows/4)
		l.Main = canvas.Rect{Y: 1, W: w, H: rows - narration - history}
		l.Narration = canvas.Rect{Y: 1 + l.Main.H, W: w, H: narration}
		l.Below = canvas.Rect{Y: l.Narration.Y + narration, W: w, H: history}
	default:
		side, narration := layout.SideColumnWidth(w), max(6, min(2+narrationRows, rows/3))
		l.Main = canvas.Rect{Y: 1, W: w - side, H: rows - narration}
		l.Node = canvas.Rect{X: w - side, Y: 1, W: side, H: max(8, l.Main.H*4/10)}
		l.Below = canvas.Rect{X: w - side, Y: 1 + l.Node.H, W: side, H: l.Main.H - l.Node.H}
		l.Narration = canvas.Rect{Y: 1 + l.Main.H, W: w, H: narration}
	}
}
