package runscreen

import (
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

// arrangeStage divides so many rows of the presenter's form between the narration, the main view and the
// script's caption. The caption's rows are the same at every step, so that the picture does not move.
func (p *plan) arrangeStage(in *situation, rows int) {
	r, captionW := in.run, captionWidth(in.w)
	longest, reserved := r.Caption.Measure(r.Script, captionW, pane.CaptionMost), 0
	if p.captions == captionsAlways && !p.zoomed {
		reserved = min(longest, rows/4)
	}
	rows -= reserved
	narration, idealPicture := p.measureStage(in, rows)
	p.slide = stageSlide(r)
	if p.slide != nil {
		narration = max(narration, p.slide.rows(in.w)-1)
	}
	p.SplitPresenter(rows, narration, p.zoomed)
	picture, e := p.Main, padded
	if spare := longest + 2; p.captions == captionsIfRoom && !p.zoomed && longest > 0 && picture.H-spare >= idealPicture {
		picture.H -= spare // the network would fill the rows that a caption can have
	}
	showsText := reserved > 0 || picture != p.Main || r.Asks()
	if showsText && p.IsPresenting() && !r.IsCovered() && !r.Running {
		p.view.Subject = r.Subject()
	}
	if (!p.grid || p.hasHistory) && p.mainView == pictureView {
		e = bare
	}
	p.place(p.mainView, picture, e)
	if p.slide != nil { // it has the script's text too
		p.place(slidePane, p.Narration, bare)
		return
	}
	p.place(stagePane, p.Narration, bare)
	switch {
	case p.view.ForViewer: // the stage has the script's text
	case reserved > 0:
		p.place(captionPane, canvas.Rect{X: 1, Y: rows, W: captionW, H: reserved}, bare)
	case p.captions != captionsNever && !p.zoomed:
		p.place(looseCaptionPane, p.Main, bare)
	}
}

// usualNarrationRows is the height of a step with its outcome, its reason and the rule below them.
const usualNarrationRows = 5

// bigNarrationRows is the height of a sentence, a word in large letters, and a row below them.
const bigNarrationRows = 2 + canvas.LettersHigh

// measureStage returns how many of the rows the presenter's narration takes, and the height beyond which
// the picture gains nothing.
func (p *plan) measureStage(in *situation, rows int) (narration, idealPicture int) {
	var minPicture int
	if (!p.grid || p.hasHistory) && p.mainView == pictureView {
		minPicture, idealPicture = p.pictureHeights(in, in.w)
	} else {
		minPicture, idealPicture = pane.LeastLines(&p.view, in.w-2), rows
	}
	narration = pane.StageHeight(&p.view, in.w, rows, minPicture)
	if p.zoomed {
		return narration, idealPicture
	}
	needed := narration
	if p.view.Big {
		needed = max(needed, bigNarrationRows)
	}
	if p.stage.W != in.w || p.stage.H != in.h {
		p.stage = runview.StageRows{W: in.w, H: in.h, Rows: usualNarrationRows}
	}
	p.stage.Rows = max(p.stage.Rows, needed)
	return max(narration, min(p.stage.Rows, in.h/4)), idealPicture
}

// captionWidth limits captions to 100 cells, because longer lines are hard to read.
func captionWidth(windowW int) int { return min(windowW-2, 100) }
