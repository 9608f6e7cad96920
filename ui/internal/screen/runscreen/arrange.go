package runscreen

import (
	"slices"

	"synod/engine/script"
	"synod/ui/canvas"
	"synod/ui/internal/widget/layout"
	"synod/ui/pane"
)

// This file arranges the frame: the views above the timeline, and the text below it.

// maxTextWidth limits the frame's text, because longer lines are hard to read.
const maxTextWidth = 120

// arrangeFrame places the frame. Its rows are the same at every step, unless there is text that cannot be
// divided into pages.
func (p *plan) arrangeFrame(in *situation) {
	w := min(in.w, maxTextWidth)
	watchRows := 0
	if !p.local {
		watchRows = pane.WatchesHeight(&p.view, in.w-2)
	}
	nextRows := max(1, p.banner.rows(in.w))
	text, rows, needed := p.measureText(in, w-2)
	covered := max(0, max(p.statusRows(in), in.pickerRows-1)-nextRows) // rows of the text
	isVital := text == answerPane || text == narrationPane && p.pages == 0
	switch {
	case isVital && in.pickerRows == 0:
		rows = max(rows, needed+covered)
	case covered > 0 && (in.pickerRows > 0 || needed+covered > rows):
		text, rows, p.pages = nil, max(rows, covered), 0
	}
	p.Layout = layout.Frame(in.w, in.h, rows, nextRows)
	area, watches := layout.CutBottom(p.Main, min(watchRows, p.Main.H/4))
	p.arrangeViews(in, area)
	p.place(watchesPane, watches, padded)
	p.place(timelineRow, p.Timeline, bare)
	if text != nil {
		p.place(text, canvas.Rect{Y: p.Narration.Y, W: w, H: p.Narration.H - covered}, padded)
	}
	if in.pickerRows+p.statusRows(in) == 0 {
		p.arrangeNextLine(in)
	}
}

// measureText returns the one pane that speaks below the timeline, its height, and the least that it needs.
func (p *plan) measureText(in *situation, w int) (text *paneKind, rows, needed int) {
	r, v := in.run, &p.view
	text, rows = narrationPane, layout.TextRows
	turnsPages := !in.config.Replay && in.config.Follower == nil && !in.editing && in.viewed == nil
	if !turnsPages { // the script's longest note has its rows from the start, if the picture can spare them
		least, _ := in.run.Network().Heights(in.w)
		spare := layout.Frame(in.w, in.h, 0, 1).Main.H - least
		rows = max(rows, min(r.Stable.Script.Measure(r.Script, w, measureLongestNote), spare))
	}
	switch {
	case p.local:
		text, needed = localTextPane, pane.SeenHeight(p.visibleView(r), w)
	case v.Asked != nil && !r.Browsing && !r.Asks(), v.Asked != nil && v.Asked.Run:
		text = answerPane
		needed, _ = pane.SelectionHeight(withoutWatches(*v), w)
	case r.Browsing && !r.Running && !r.Asks() && p.mainView != detailsView:
		text = selectionPane
		needed, _ = pane.SelectionHeight(onlyChoice(*v), w)
	case v.Running:
		return text, rows, 1
	default:
		all, must := pane.WhatHeight(v, w)
		p.pages, needed = pane.Pages(v, w, rows), must
		switch {
		case p.pages == 0:
			needed = all
		case p.pages == 1:
		case turnsPages && !r.Running:
			return text, rows, rows
		default:
			p.pages, needed = 1, all
		}
	}
	return text, max(rows, needed), needed
}

// measureLongestNote returns the most rows that a script's text takes at one step.
func measureLongestNote(s *script.Script, w int) int {
	rows := pane.CaptionMost(s, w)
	if slices.ContainsFunc(s.Entries, func(e script.Entry) bool { return e.Kind == script.Chapter }) {
		rows++
	}
	return rows
}

// arrangeViews shows the current view in an area, and as many of the others as have room beside it.
func (p *plan) arrangeViews(in *situation, area canvas.Rect) {
	isStudy := p.layoutMode == layout.Study
	p.division = layout.Panes{Main: area}
	if !p.zoomed && (p.mainView == pictureView || p.inOwnPane) {
		usual := layout.Frame(in.w, in.h, layout.TextRows, 1).Main // so that no pane comes and goes with the text
		p.division = layout.Divide(usual, p.offsets, !in.isExport || isStudy, in.run.Network().Heights)
	}
	d := &p.division
	first, second, hasTwo := d.SplitSide()
	for _, r := range []*canvas.Rect{&d.Main, &d.Side, &d.Details, &first, &second} {
		r.H = max(0, min(r.H, area.Y+area.H-r.Y))
	}
	p.Main, p.Boxed = d.Main, d.Side.H > 0 || p.mainView == detailsView
	if d.Side.H == 0 {
		p.placeAlone(area)
		return
	}
	focus := pictureView
	if p.inOwnPane {
		focus, p.grid = p.currentView(in.run), false
	}
	if focus == historyView && first.W < min(d.Side.W, layout.MinStudyW) { // in half the width it would show less than in a small window
		hasTwo = false
	}
	place := func(view *paneKind, r canvas.Rect) {
		if view == focus && !in.isExport {
			p.placeView(view, r, focused)
		} else {
			p.placeView(view, r, framed)
		}
	}
	place(pictureView, d.Main)
	place(detailsView, d.Details)
	switch {
	case d.Details.H == 0 && (focus == detailsView || isStudy && focus == pictureView):
		place(detailsView, d.Side)
	case !p.hasHistory || p.grid, !hasTwo && focus == diagramView:
		place(diagramView, d.Side)
	case !hasTwo:
		place(historyView, d.Side)
	default:
		place(historyView, first)
		place(diagramView, second)
	}
}

// placeAlone gives the whole area to the current view. Zoomed, the details go one level down.
func (p *plan) placeAlone(area canvas.Rect) {
	switch {
	case p.mainView == pictureView:
		p.place(pictureView, area, bare)
	case p.mainView == detailsView && p.zoomed && !p.local:
		node, invariants := layout.CutRight(area, area.W/2)
		p.place(nodePane, node, focused)
		p.place(invariantsPane, invariants, framed)
	default:
		p.placeView(p.mainView, area, focused)
	}
}

// placeView places the panes that a view consists of.
func (p *plan) placeView(view *paneKind, r canvas.Rect, e edge) {
	switch {
	case view == diagramView && p.local:
		p.place(localStepsPane, r, e)
	case view == diagramView && e != focused:
		p.place(recentStepsPane, r, e)
	case view == detailsView && p.local:
		p.place(nodePane, r, e)
	case view == detailsView:
		next, node, guarantees := layout.SplitDetails(r, e == focused || p.nodeCursor || p.layoutMode == layout.Study)
		p.place(detailsView, next, e)
		p.place(nodePane, node, framed)
		p.place(guaranteesPane, guarantees, framed)
	default:
		p.place(view, r, e)
	}
}
