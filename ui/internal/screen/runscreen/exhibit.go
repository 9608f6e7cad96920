package runscreen

import (
	"cmp"

	"synod/ui/canvas"
	"synod/ui/internal/picture"
	"synod/ui/internal/picture/exhibit"
	"synod/ui/pane"
	"synod/ui/show"
)

const noticeWhatIf = "What-if: this run has left the script"

// Exhibit returns the pictures and text on the screen, for an export or a live lecture. It returns nil while
// another screen is in front.
func (s *Screen) Exhibit() *exhibit.Exhibit {
	r := s.run
	if r == nil {
		return nil
	}

	// The text that is cached here may be stale by the next frame, for example if a poll opens in between.
	defer r.View.Cache.Changed()

	// A frame is planned as for drawing, but without a canvas.
	in := s.refreshSituation()
	p := decide(in)
	f := &frame{Frame: p.newFrame(nil, in.w, in.h, r), plan: p, isExport: true}
	f.Expand = s.host.Expand
	if p.isSummary {
		f.RunNames = p.slide.runNames
	}

	e := f.describeView()
	e.Title = r.View.Title
	if p.slide != nil {
		e.SetText(p.slide.title, p.slide.text)
		e.IsConclusion = p.isSummary
	}
	if q := r.Question(); q != nil && !e.IsConclusion {
		e.Question = show.Clean(q.Text)
	}
	if r.IsInWhatIf() || r.Away() || s.isInExperiment() {
		e.Notice = noticeWhatIf
	}
	return e
}

// describeView returns the main view with the step's text. A mode that replaces them, such as a comparison,
// describes itself.
func (f *frame) describeView() *exhibit.Exhibit {
	p := f.plan
	if p.mode != nil {
		return p.mode.Exhibit(f.Frame)
	}

	// An export is drawn at another size, so it must not share the screen's caches.
	p.view.Cache = &pane.Cache{}
	p.view.Still = &pane.Still{}
	v := p.visibleView(f.Run)
	v.Rows = nil // it offers no next steps

	e := &exhibit.Exhibit{Panels: []exhibit.Panel{f.describeMainPane(v)}}
	if p.local { // the step's description would tell what the node cannot know
		e.SetText("What " + f.Run.NodeName(v.Node) + " knows")
	} else {
		e.SetText(pane.Paragraphs(v)...)
	}
	return e
}

// describeMainPane returns what the main pane shows, for an export or a live lecture.
func (f *frame) describeMainPane(v *pane.View) exhibit.Panel {
	p := f.plan

	// The plan names no picture in some cases, such as a window that is too small, but an export needs one.
	kind := p.mainView
	switch {
	case p.form == logForm:
		kind = logView
	case kind == pictureView:
		p.shows = cmp.Or(p.shows, picture.Choose(p.grid, v.Point))
	}

	switch {
	case kind == historyView, kind == pictureView && p.shows == picture.History:
		return exhibit.OfHistory(f.Run.History(f.Run.HistoryView(v, f.History)))
	case kind == pictureView && p.shows == picture.Network:
		return exhibit.OfNetwork(v.Point, f.Run.Network(), *f.networkView(v))
	}

	// IsGrid and IsSequence allow an export to redraw the view as a vector figure. Such a figure can neither hide
	// anything nor apply the user's options.
	showsEverything := !p.local && !v.Held && v.Covered == 0 && v.Scroll == 0
	hasDiagramOptions := v.Space.Causes || v.Space.Clocks || v.Space.Zoom != 0
	return exhibit.Panel{
		At:         v.Point,
		Draw:       func(c *canvas.Canvas) { kind.draw(f, c, v) },
		IsGrid:     showsEverything && kind == pictureView,
		IsSequence: showsEverything && kind == diagramView && !hasDiagramOptions,
	}
}

// Shoot captures the screen without its controls.
func (s *Screen) Shoot(into *canvas.Shot) {
	defer func(was bool) { s.isAnimation = was }(s.isAnimation)
	s.isAnimation = true // the frames of an animation have no controls
	s.PrepareFrame()

	w, h := s.host.Size()
	c := canvas.New(w, h, s.host.Canvas().Theme(), s.config.ASCII)
	s.drawPlan(c)
	c.Shoot(into)
}
