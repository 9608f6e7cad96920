package runscreen

import (
	"synod/engine/script"
	"synod/ui/canvas"
	"synod/ui/internal/widget/layout"
	"synod/ui/pane"
)

// This file measures what the panes of each form need. Package layout turns that into rectangles.

// statusRows returns the rows of the status message that the plan shows.
func (p *plan) statusRows(in *situation) int {
	if p.hidesStatus {
		return 0
	}
	return in.statusRows
}

// laneWidth is the width of a lane of the sequence diagram that leaves room for labels.
const laneWidth = 10

func (p *plan) measureNetwork(in *situation) layout.NetworkRequest {
	const stepRows = 3 // the step, an outcome and the reason
	r, v := in.run, &p.view
	req := layout.NetworkRequest{Zoomed: p.zoomed, ChoiceRows: 1}
	if in.h >= 30 {
		req.ChoiceRows = 2
	}
	req.ChoiceRows = max(req.ChoiceRows, p.banner.rows(in.w))
	if p.mainView == pictureView && !p.zoomed {
		req.DiagramWidth = max(56, laneWidth*len(v.World.System().Hosts()))
	}
	textW := layout.NetworkPictureWidth(in.w, req.DiagramWidth) - 2
	req.LeastRows, req.IdealRows = p.pictureHeights(in, textW+2)
	scriptRows := r.Stable.Script.Measure(r.Script, textW, maxScriptRows)
	req.ReservedRows = min(max(stepRows+in.h/40, scriptRows+stepRows-1), in.h/3)
	if !in.momentCaption {
		req.NarrationRows, req.RequiredRows = pane.WhatHeight(v, textW)
	}
	if !r.Running && !p.following && in.viewed == nil {
		all, must := pane.SelectionHeight(v, textW)
		if r.Browsing { // the user is looking ahead, so the preview comes before the narration
			must, req.RequiredRows = all, min(req.RequiredRows, max(1, pane.TaughtHeight(v, textW)))
		}
		req.ExtraRows = must - req.ChoiceRows
	}
	covered := p.statusRows(in)
	if in.pickerRows > 0 {
		covered, req.RequiredRows = in.pickerRows-1, 0
	} else if covered > 0 && v.Asked != nil {
		_, rows := pane.SelectionHeight(withoutChoices(*v), textW)
		covered += rows
	}
	if covered > 0 {
		req.ExtraRows = covered - req.ChoiceRows
		req.RequiredRows = min(req.RequiredRows, max(req.ReservedRows-max(0, req.ExtraRows), pane.TaughtHeight(v, textW)))
	}
	req.ExtraRows = max(0, req.ExtraRows)
	return req
}

// pictureHeights returns the least and the ideal height of the network, or of the history that replaces it.
func (p *plan) pictureHeights(in *situation, w int) (least, ideal int) {
	if p.grid && p.hasHistory {
		return layout.MinHistoryRows, layout.IdealHistoryRows
	}
	return in.run.Network().Heights(w)
}

func withoutChoices(v pane.View) *pane.View {
	v.Rows = nil
	return &v
}

func (p *plan) measurePanes(in *situation) layout.Request {
	w, h, v := in.w, in.h, &p.view
	fullWidth := p.mainView == pictureView && !p.zoomed && layout.FitsBoxes(w, h) && (w < 150 || h < 44)
	textW, pictureW := w-2, w-2
	if layout.FitsBoxes(w, h) && !fullWidth {
		textW = w - 4
		pictureW = textW - layout.SideColumnWidth(w)
	}
	var pictureRows, minPictureRows int
	takes := func(limit int) int { return pane.Takes(v, pictureW, limit) }
	if p.grid && p.hasHistory || !p.grid && (layout.FitsBoxes(w, h) || p.zoomed) {
		least, ideal := p.pictureHeights(in, pictureW)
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
		ReservedRows:    p.reserveNarration(in, narrationRows, layout.MaxReservedRows, func() int { return maxScriptRows(in.run.Script, textW) }),
		LessonRows:      pane.TaughtHeight(v, textW),
		Choices:         len(v.Rows),
		PreviewRows:     pane.PreviewHeight(v, textW),
		PropertyRows:    pane.PropertiesHeight(v, textW),
		WatchRows:       min(3, pane.WatchesHeight(v, textW)),
		HasSearch:       v.Asked != nil,
		HasPanel:        len(v.World.System().Panels()) > 0,
		OtherView:       p.mainView != pictureView,
		LogView:         p.mainView == logView,
		FullWidth:       fullWidth,
		Zoomed:          p.zoomed,
		ChoicesFocused:  v.Focus == pane.OnNext && p.mainView == pictureView,
		NodeFocused:     v.Focus == pane.OnCluster,
		TimelineFocused: v.Focus == pane.OnTimeline,
		Offsets:         p.offsets,
	}
}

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
	return max(narration, p.reserveNarration(in, needed, in.h/4, func() int { return 2 })), idealPicture
}

// captionWidth limits captions to 100 cells, because longer lines are hard to read.
func captionWidth(windowW int) int { return min(windowW-2, 100) }

// reserveNarration is layout.Reserve.Update for the situation.
func (p *plan) reserveNarration(in *situation, needed, limit int, scriptRows func() int) int {
	key := layout.ReserveKey{W: in.w, H: in.h, Mode: p.layoutMode, Offsets: p.offsets, Grid: p.picture == gridPicture, Sandbox: in.run.Free}
	return p.reserve.Update(key, needed, limit, scriptRows)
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
