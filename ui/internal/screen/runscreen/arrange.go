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

// arrangeFrame places, from the top: the views, the watched expressions, the timeline, the text, and the line
// with the next step. Their rows are the same at every step, unless the text cannot be divided into pages.
func (p *plan) arrangeFrame(in *situation) {
	const padding = 2
	textW := min(in.w, maxTextWidth)
	watchRows := 0
	if !p.local { // a watch may show what a single node cannot know
		watchRows = pane.WatchesHeight(&p.view, in.w-padding)
	}

	// A status message or a picker covers the line with the next step and, if it is taller, the end of the text.
	nextRows := max(1, p.banner.rows(in.w))
	pickerRowsAboveKeyBar := in.pickerRows - 1
	coveredRows := max(0, max(p.statusRows(in), pickerRowsAboveKeyBar)-nextRows)
	text, textRows := p.fitTextPane(in, textW-padding, coveredRows)

	p.Layout = layout.Frame(in.w, in.h, textRows, nextRows)
	area, watches := layout.CutBottom(p.Main, min(watchRows, p.Main.H/4))
	p.arrangeViews(in, area)
	p.place(watchesPane, watches, padded)
	p.place(timelineRow, p.Timeline, bare)
	if text != nil {
		p.place(text, canvas.Rect{Y: p.Narration.Y, W: textW, H: p.Narration.H - coveredRows}, padded)
	}
	if in.pickerRows == 0 && p.statusRows(in) == 0 {
		p.arrangeNextLine(in)
	}
}

// fitTextPane returns the pane of text and its rows, of which a status message or a picker covers the last
// coveredRows. If the text gives way to them, the pane is nil, and p.pages is reset.
func (p *plan) fitTextPane(in *situation, w, coveredRows int) (*paneKind, int) {
	text, rows, needed := p.chooseTextPane(in, w)
	hasPicker := in.pickerRows > 0
	isIndivisible := text == narrationPane && p.pages == 0 // such as a question with its answers
	mustBeSeenWhole := text == answerPane || isIndivisible
	wouldBeCutOff := needed+coveredRows > rows

	switch {
	case mustBeSeenWhole && !hasPicker: // the picture gives up the rows
		return text, max(rows, needed+coveredRows)
	case coveredRows > 0 && (hasPicker || wouldBeCutOff):
		p.pages = 0
		return nil, max(rows, coveredRows)
	}
	return text, rows
}

// chooseTextPane returns the pane of text below the timeline, the rows that it should get at width w, and the
// fewest that it needs. If that pane is the narration, it also sets p.pages.
func (p *plan) chooseTextPane(in *situation, w int) (text *paneKind, rows, needed int) {
	r := in.run
	v := &p.view
	rows = in.usualTextRows(w)

	// The model checker's answer gives way to a selection or a question, unless it has found a run to step through.
	showsAnswer := v.Asked != nil && (v.Asked.Run || (!r.Browsing && !r.Asks()))
	isChoosingStep := r.Browsing && !r.Running && !r.Asks()

	switch {
	case p.local:
		text = localTextPane
		needed = pane.SeenHeight(p.visibleView(r), w)
	case showsAnswer:
		text = answerPane
		needed, _ = pane.SelectionHeight(withoutWatches(*v), w)
	case isChoosingStep && p.mainView != detailsView: // the details list the choices themselves
		text = selectionPane
		needed, _ = pane.SelectionHeight(onlyChoice(*v), w)
	case v.Running: // only the caption of the latest key moment is shown
		return narrationPane, rows, 1
	default:
		text = narrationPane
		p.pages, needed = paginateNarration(v, w, rows, in.canTurnPages() && !r.Running)
	}
	return text, max(rows, needed), needed
}

// canTurnPages reports whether the user can page through a long text. That is not possible in a replay, in a
// followed lecture, in the editor, or while the run plays for a viewer.
func (in *situation) canTurnPages() bool {
	return !in.config.Replay && in.config.Follower == nil && !in.editing && in.viewed == nil
}

// usualTextRows returns the height that is reserved for text at every step. Where pages cannot be turned, it
// makes room for the script's longest note, as far as the picture can spare the rows.
func (in *situation) usualTextRows(textWidth int) int {
	if in.canTurnPages() {
		return layout.TextRows
	}

	const noTextRows, nextStepRows = 0, 1
	available := layout.Frame(in.w, in.h, noTextRows, nextStepRows).Main.H
	minPicture, _ := in.run.Network().Heights(in.w)
	longestNote := in.run.Stable.Script.Measure(in.run.Script, textWidth, measureLongestNote)
	return max(layout.TextRows, min(longestNote, available-minPicture))
}

// paginateNarration returns the number of pages of a step's text, and the rows that it needs.
func paginateNarration(v *pane.View, w, rows int, canTurnPages bool) (pages, needed int) {
	whole, essential := pane.WhatHeight(v, w)
	pages = pane.Pages(v, w, rows)

	switch {
	case pages == 0: // the text cannot be divided, like a question with its answers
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
	p.division = p.divideArea(in, area)
	panes := &p.division
	var halves sideHalves
	halves.history, halves.diagram, halves.fit = panes.SplitSide()

	// A text that is longer than usual takes its rows from the bottom of the panes.
	bottom := area.Y + area.H
	for _, r := range []*canvas.Rect{&panes.Main, &panes.Side, &panes.Details, &halves.history, &halves.diagram} {
		r.H = max(0, min(r.H, bottom-r.Y))
	}

	hasSidePane := panes.Side.H > 0
	p.Main = panes.Main
	p.Boxed = hasSidePane || p.mainView == detailsView
	if hasSidePane {
		p.placeWithSidePane(in, halves)
	} else {
		p.placeAlone(area)
	}
}

// sideHalves is the side pane, divided between the history and the sequence diagram.
type sideHalves struct {
	history, diagram canvas.Rect
	fit              bool // the pane is large enough to be divided
}

// divideArea returns the panes of the views. A view that is shown alone gets the whole area.
func (p *plan) divideArea(in *situation, area canvas.Rect) layout.Panes {
	showsSeveral := !p.zoomed && (p.mainView == pictureView || p.inOwnPane)
	if !showsSeveral {
		return layout.Panes{Main: area}
	}

	// The division assumes the usual height of the text, so that panes do not come and go with its length.
	const nextStepRows = 1
	usualArea := layout.Frame(in.w, in.h, layout.TextRows, nextStepRows).Main
	withDetails := !in.isExport || p.layoutMode == layout.Study
	return layout.Divide(usualArea, p.offsets, withDetails, in.run.Network().Heights)
}

// placeWithSidePane places the picture, the details, and one or two views in the side pane. The view with the
// focus gets a highlighted frame, except in an export.
func (p *plan) placeWithSidePane(in *situation, halves sideHalves) {
	focus := pictureView
	if p.inOwnPane { // the current view is beside the main pane, which then shows the network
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
	place(pictureView, p.division.Main)
	place(detailsView, p.division.Details)

	// A history with the focus should be at least as wide as it is in a small window.
	isHalfTooNarrow := focus == historyView && halves.history.W < min(p.division.Side.W, layout.MinStudyW)
	if only := p.chooseSideView(focus, halves.fit && !isHalfTooNarrow); only != nil {
		place(only, p.division.Side)
		return
	}
	place(historyView, halves.history)
	place(diagramView, halves.diagram)
}

// chooseSideView returns the view that fills the side pane, or nil if the history and the diagram share it.
func (p *plan) chooseSideView(focus *paneKind, canShare bool) *paneKind {
	wantsDetails := focus == detailsView || (p.layoutMode == layout.Study && focus == pictureView)
	switch {
	case wantsDetails && p.division.Details.H == 0: // they have no pane of their own
		return detailsView
	case !p.hasHistory || p.grid: // there is no history, or the main pane shows it already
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
