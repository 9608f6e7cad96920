package runscreen

import (
	"cmp"

	"synod/engine/script"
	"synod/ui/canvas"
	"synod/ui/internal/compare"
	"synod/ui/internal/layout"
	"synod/ui/internal/runview"
	"synod/ui/pane"
)

// minBigLetterRows is the window height from which the presenter layout uses large letters.
const minBigLetterRows = 22

// Draw draws the run in the current layout and mode.
func (s *Screen) Draw(c *canvas.Canvas) {
	if comparison, ok := s.mode.(*compare.Comparison); ok && comparison.IsStale() {
		s.CloseMode()
	} else if !ok {
		s.run.AskGuest(nil) // the question belongs to a comparison that has been replaced
	}
	s.prepareView()
	w, h := c.Size()
	f := &runview.Frame{Canvas: c, W: w, H: h, Layout: &s.layout, Run: s.run, Zoomed: s.zoomed, Grid: s.prefersGrid(), Expand: s.host.Expand, DrawPicture: s.drawPicture}
	s.drewNetwork = s.isComparing() && !f.Grid && !f.Zoomed
	switch {
	case s.showsLogOnly():
		s.layout = layout.Layout{Header: canvas.Rect{W: w, H: 1}, Main: canvas.Rect{Y: 1, W: w, H: h - 2}, Bar: layout.OneRowBar(w, h)}
		f.DrawPane(s.layout.Main, "log", true, pane.Log)
	case s.showsPresenterForm():
		s.drawPresenter(f)
		return
	case s.mode != nil:
		s.layout = layout.Empty(w, h)
		s.mode.DrawPanes(f)
	case s.showsNetworkLayout():
		s.drawNetworkLayout(f)
		if s.isAnimation {
			c.Blank(s.layout.Choices)
		}
	default:
		s.arrangePanes()
		s.drawPanes(f)
	}
	s.drawStatusLine(c.In(s.layout.Header))
	s.host.DrawStatusBar(c, s.layout.Bar)
}

// prepareView fills in the parts of the view that depend on the lecture, the layout and the mode.
func (s *Screen) prepareView() {
	r, v := s.run, &s.run.View
	if !s.host.IsAnimating() { // an animation may have put the previous step's view in place
		r.Refresh()
	}
	follower, lecture := s.config.Follower, s.config.Lecture
	v.Room = cmp.Or(follower.VoteStatus(), lecture.VoteStatus(r.Question()))
	r.OutOfSync = follower != nil && !follower.InSync()
	if lecture != nil {
		v.Counts = lecture.Counts()
	}
	v.Label = nil
	if !s.prefersGrid() { // the grid has its own names for messages
		v.Label = r.Network().Label
	}
	_, r.InFog = s.mode.(fogMode)
	_, h := s.host.Size()
	v.Lines, v.Brief, v.Far = false, s.wantsBriefNarration(), s.showsPresenterForm()
	if s.followsChallenge() && !s.showsNetworkLayout() && !v.Far {
		v.Goal = s.describeBanner()
	}
	v.Subject = script.Subject{}
	s.prepareCaption()
	v.Big = v.Far && h >= minBigLetterRows && !s.zoomed && !s.config.ASCII
}

// prepareCaption gives the view the key moment that describes the step. The layout with all panes has
// room for each step's narration instead.
func (s *Screen) prepareCaption() {
	r, v := s.run, &s.run.View
	v.Terse = s.showsNetworkLayout()
	v.Moment, v.Running = nil, false
	switch {
	case !v.Terse && !v.Far || r.InFog:
	case s.showsMomentCaption():
		v.Moment, v.Running = r.Moments.Caption(v.Point), true
	case v.Terse || r.Timed(): // a lecturer's script is about each step's own action
		v.Moment = r.Moments.At(v.Point)
	}
}

// drawPanes draws the usual panes. Those that the layout has no room for are skipped.
func (s *Screen) drawPanes(f *runview.Frame) {
	v, l := &s.run.View, &s.layout
	if s.zoomed && v.Focus == pane.OnTimeline {
		f.DrawPane(l.Main, s.run.TimelineTitle(), true, pane.Timeline)
	} else {
		s.drawMainPane(f)
	}
	f.DrawPane(l.Below, pane.SpaceTitle(v.Space), v.Focus == pane.OnLog, pane.SpaceTime)
	f.DrawPane(l.Node, s.run.NodeTitle(), false, pane.Node)
	if l.Panel.H > 0 {
		f.DrawPane(l.Panel, v.World.System().Panels()[0].Title, false, func(c *canvas.Canvas, v *pane.View) { pane.Document(c, s.run.Panel(0), v) })
	}
	f.DrawPane(l.Choices, pane.NextTitle(v), v.Focus == pane.OnNext, pane.Next)
	f.DrawPane(l.Properties, "invariants", false, pane.Properties)
	f.DrawPane(l.Timeline, s.run.TimelineTitle(), v.Focus == pane.OnTimeline, pane.Timeline)
	f.DrawPane(l.Narration, "what just happened, and why · {rule}: the rule", false, pane.What)
}

// drawMainPane draws the current view. The state grid has its legend at the right of its title.
func (s *Screen) drawMainPane(f *runview.Frame) {
	view, r := s.currentView(), s.layout.Main
	title := view.title()
	f.DrawPane(r, title, s.run.View.Focus == view.focus, view.draw)
	if s.mainView != pictureView || s.drewNetwork || r.H < 2 {
		return
	}
	if legend := pane.Legend(&s.run.View, r.W-canvas.Width(title)-12); legend != "" {
		f.Canvas.Text(r.X+r.W-canvas.Width(legend)-4, r.Y, " "+legend+" ", canvas.Plain)
	}
}
