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
	isVital := text == answerPane || (text == narrationPane && p.pages == 0)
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

// measureText returns the one pane of text below the timeline, its height, and the least that it needs.
func (p *plan) measureText(in *situation, w int) (text *paneKind, rows, needed int) {
	r := in.run
	v := &p.view

	rows = layout.TextRows
	turnsPages := !in.config.Replay && in.config.Follower == nil && !in.editing && in.viewed == nil
	if !turnsPages { // the script's longest note has its rows from the start, if the picture can spare them
		least, _ := r.Network().Heights(in.w)
		spare := layout.Frame(in.w, in.h, 0, 1).Main.H - least
		longest := r.Stable.Script.Measure(r.Script, w, measureLongestNote)
		rows = max(rows, min(longest, spare))
	}

	showsAnswer := v.Asked != nil && (v.Asked.Run || (!r.Browsing && !r.Asks()))
	showsSelection := r.Browsing && !r.Running && !r.Asks() && p.mainView != detailsView
	switch {
	case p.local:
		text = localTextPane
		needed = pane.SeenHeight(p.visibleView(r), w)
	case showsAnswer:
		text = answerPane
		needed, _ = pane.SelectionHeight(withoutWatches(*v), w)
	case showsSelection:
		text = selectionPane
		needed, _ = pane.SelectionHeight(onlyChoice(*v), w)
	case v.Running:
		return narrationPane, rows, 1
	default:
		text = narrationPane
		p.pages, needed = paginateNarration(v, w, rows, turnsPages && !r.Running)
	}
	return text, max(rows, needed), needed
}

// paginateNarration returns the number of pages of a step's text, and the rows that it needs.
func paginateNarration(v *pane.View, w, rows int, canTurnPages bool) (pages, needed int) {
	whole, essential := pane.WhatHeight(v, w)
	pages = pane.Pages(v, w, rows)

	switch {
	case pages == 0:
		return 0, whole
	case pages == 1:
		return 1, essential
	case canTurnPages:
		return pages, rows
	}
	return 1, whole // nobody would get to see a second page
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
	showsSeveral := !p.zoomed && (p.mainView == pictureView || p.inOwnPane)
	if showsSeveral {
		usual := layout.Frame(in.w, in.h, layout.TextRows, 1).Main // so that no pane comes and goes with the text
		p.division = layout.Divide(usual, p.offsets, !in.isExport || isStudy, in.run.Network().Heights)
	}

	// A text that is longer than usual takes its rows from the bottom of the panes.
	d := &p.division
	first, second, hasTwo := d.SplitSide()
	for _, r := range []*canvas.Rect{&d.Main, &d.Side, &d.Details, &first, &second} {
		r.H = max(0, min(r.H, area.Y+area.H-r.Y))
	}

	p.Main = d.Main
	p.Boxed = d.Side.H > 0 || p.mainView == detailsView
	if d.Side.H == 0 {
		p.placeAlone(area)
		return
	}

	focus := pictureView
	if p.inOwnPane {
		focus = p.currentView(in.run)
		p.grid = false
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

	// In half the width, the history would show less than in a small window.
	needsWholeSide := focus == historyView && first.W < min(d.Side.W, layout.MinStudyW)
	if only := p.chooseSideView(focus, hasTwo && !needsWholeSide); only != nil {
		place(only, d.Side)
		return
	}
	place(historyView, first)
	place(diagramView, second)
}

// chooseSideView returns the view that fills the side pane, or nil if the history and the diagram share it.
func (p *plan) chooseSideView(focus *paneKind, canShare bool) *paneKind {
	wantsDetails := focus == detailsView || (p.layoutMode == layout.Study && focus == pictureView)
	switch {
	case wantsDetails && p.division.Details.H == 0:
		return detailsView
	case !p.hasHistory || p.grid:
		return diagramView
	case canShare:
		return nil
	case focus == diagramView:
		return diagramView
	}
	return historyView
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
