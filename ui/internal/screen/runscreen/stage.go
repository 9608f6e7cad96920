package runscreen

import (
	"slices"

	"synod/engine/script"
	"synod/ui/canvas"
	"synod/ui/internal/screen/runview"
	"synod/ui/internal/widget/layout"
	"synod/ui/pane"
)

// This file arranges the presenter's form.

// arrangePresenter places the narration on top, where the back row of a class can see it, and the
// picture below. There are no frames and no header.
func (p *plan) arrangePresenter(in *situation) {
	p.Bar = layout.OneRowBar(in.w, in.h)
	if p.IsPresenting() {
		p.Bar.Keys.H = 0 // a class need not see the keys
	}
	bannerRows := p.banner.rows(in.w)
	rows := in.h - max(1, p.statusRows(in)) - bannerRows
	p.place(bannerPane, canvas.Rect{Y: rows, W: in.w, H: bannerRows}, bare)
	switch {
	case p.mode != nil:
		p.mode.ArrangePresenter(p.newFrame(nil, in.w, in.h, in.run), rows)
	case p.local:
		p.SplitPresenter(rows, pane.SeenStageHeight(p.visibleView(in.run), in.w), p.zoomed)
		p.place(pictureView, p.Main, bare)
		p.place(localStagePane, p.Narration, bare)
	case in.pickerRows > 1: // the narration gives up its rows, so that the picker covers no target
		p.Main = canvas.Rect{W: in.w, H: min(rows, in.h-in.pickerRows)}
		p.place(pictureView, p.Main, bare)
	default:
		p.arrangeStage(in, rows)
	}
	switch follower := in.config.Follower; {
	case p.statusRows(in) > 0:
	case follower != nil && !follower.InSync():
		p.place(syncPane, p.Bar.Status, bare)
	case follower == nil && p.IsPresenting() && p.mode == nil:
		p.Timeline = p.Bar.Status
		p.place(timelineRow, p.Timeline, bare)
	}
}

// arrangeStage divides the rows of the presenter layout between the main view and the narration. At the start
// of a demonstration, a title slide takes the narration's place.
func (p *plan) arrangeStage(in *situation, rows int) {
	r := in.run
	p.chooseStageText(r)

	narration := p.measureStage(in, rows)
	textPane := stagePane
	p.slide = openingSlide(r)
	if p.slide != nil {
		withoutBlankRow := p.slide.rows(in.w) - 1
		narration = max(narration, withoutBlankRow)
		textPane = slidePane
	}
	p.SplitPresenter(rows, narration, p.zoomed)

	border := padded
	if p.showsNetworkOrHistory() {
		border = bare
	}
	p.place(p.mainView, p.Main, border)
	p.place(textPane, p.Narration, bare)
}

// showsNetworkOrHistory reports whether the main view is a picture other than the state grid.
func (p *plan) showsNetworkOrHistory() bool {
	showsStateGrid := p.grid && !p.hasHistory
	return p.mainView == pictureView && !showsStateGrid
}

// chooseStageText decides whether the presenter layout shows the author's notes, and whether the picture
// highlights the nodes that the text is about.
func (p *plan) chooseStageText(r *runview.Run) {
	v := &p.view

	// This layout is also the fallback for tiny windows. Nobody is presenting then, and notes would not fit.
	showsNotes := p.IsPresenting() && !p.hidesNotes && !p.zoomed
	if !showsNotes && !v.ForViewer {
		isNote := func(e *script.Entry) bool { return e.Kind == script.Narrate }
		v.Script = slices.DeleteFunc(slices.Clone(v.Script), isNote)
	}
	if r.IsCovered() || r.Running {
		return
	}

	if showsNotes || (p.IsPresenting() && r.Asks()) {
		v.Subject = r.Subject()
	}

	// The step's description might give a prediction away. ForViewer shows the author's text alone.
	if r.AwaitsPrediction() && !r.AsksLater() {
		v.ForViewer = true
	}
}

// usualNarrationRows is the height of a step with its outcome, its reason and the rule below them.
const usualNarrationRows = 5

// bigNarrationRows is the height of a sentence, a word in large letters, and a row below them.
const bigNarrationRows = 2 + canvas.LettersHigh

// measureStage returns how many of the rows the presenter's narration takes.
func (p *plan) measureStage(in *situation, rows int) int {
	var minPicture int
	if p.showsNetworkOrHistory() {
		minPicture, _ = p.pictureHeights(in, in.w)
	} else {
		minPicture = pane.LeastLines(&p.view, in.w-2)
	}

	narration := pane.StageHeight(&p.view, in.w, rows, minPicture)
	if p.zoomed {
		return narration
	}

	needed := narration
	if p.view.Big {
		needed = max(needed, bigNarrationRows)
	}

	// Until the window is resized, the narration keeps the most rows that it has needed, up to a quarter of the
	// window. Otherwise the picture would jump at every step.
	if p.stage.W != in.w || p.stage.H != in.h {
		p.stage = runview.StageRows{W: in.w, H: in.h, Rows: usualNarrationRows}
	}
	p.stage.Rows = max(p.stage.Rows, needed)
	return max(narration, min(p.stage.Rows, in.h/4))
}

// captionWidth limits captions to 100 cells, because longer lines are hard to read.
func captionWidth(windowW int) int { return min(windowW-2, 100) }
