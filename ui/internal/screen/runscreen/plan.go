package runscreen

import (
	"slices"

	"synod/engine/script"
	"synod/ui/canvas"
	"synod/ui/internal/playback/pace"
	"synod/ui/internal/screen/compare"
	"synod/ui/internal/screen/runview"
	"synod/ui/internal/widget/layout"
	"synod/ui/pane"
)

// This file decides what the screen shows. The function decide maps a situation to a plan, and drawing,
// the keys and the mouse read only that plan. The kinds of pane are in panes.go, and their sizes in measure.go.

// viewChoices is how the user has chosen to look at a run.
type viewChoices struct {
	layoutMode layout.Mode
	homeLayout layout.Mode  // Network or Study: where the layout key returns to
	panesOpen  bool         // the network layout has given way to all panes for now
	mode       runview.Mode // nil for the usual panes
	mainView   *paneKind
	panel      int         // the protocol panel that panelView shows
	picture    pictureKind // with noPicture, the script chooses
	history    string      // which of the protocol's histories the grid is; with "", the script or the run chooses
	zoomed     bool
	offsets    layout.Offsets
	captions   captionMode
}

// situation is all that a plan depends on.
type situation struct {
	viewChoices
	w, h   int
	run    *runview.Run
	config *Config

	editing, onFoundRun bool
	brief               bool       // a lesson leaves the reasons for steps to the class
	viewed              *pace.Step // the step of the schedule that plays for a viewer, who takes no step; else nil
	momentCaption       bool       // the steps follow each other too fast to be read
	banner              banner     // of the challenge, or the invitation to one
	summary             *slide     // of the demonstration that ends at the cursor, or nil
	pickerRows          int        // 0 unless a picker is open
	statusRows          int
	statusIsViolation   bool
}

// plan is what the screen shows and allows.
type plan struct {
	viewChoices
	form          screenForm
	layout.Layout              // the rectangles by their role, for the mouse
	panes         []placedPane // in the order of drawing; a mode draws its own
	shows         pictureKind  // the picture that is on the screen
	grid          bool         // the state grid, or the history, is preferred to the network
	hasHistory    bool         // the protocol's grid is its history
	view          pane.View
	reserve       layout.Reserve // the rows that narration keeps at the next step
	banner        banner
	slide         *slide     // replaces the narration, unless it is nil
	isSummary     bool       // the slide is a summary, which has an arrangement of its own
	viewed        *pace.Step // as in the situation

	layers         keyLayers
	inFog          bool // what only an outside observer knows is hidden
	following      bool // the banner of a challenge replaces the choices
	nodeCursor     bool // a node is selected; otherwise the only cursor is that of the choices
	movableBorders bool
	hidesStatus    bool // the narration shows the same violation, with its reason
}

// screenForm is the arrangement of the window. A layout is a preset: it names the form that the user prefers.
type screenForm uint8

const (
	networkForm   screenForm = iota // the picture and its caption, without frames
	panesForm                       // all panes, or those of a mode
	presenterForm                   // only the narration and the picture
	logForm
)

// pictureKind is a way to draw the cluster.
type pictureKind uint8

const (
	noPicture pictureKind = iota
	networkPicture
	gridPicture
	historyPicture
)

// decide returns the plan for a situation. It changes nothing but caches of measurements.
func decide(in *situation) *plan {
	p, r := decideMode(in), in.run
	p.describeStep(in)
	if minW, minH := in.minSize(in.w, in.h); in.w < minW || in.h < minH {
		return p
	}
	switch {
	case p.isSummary:
		p.arrangeSummary(in)
	case p.form == presenterForm:
		p.arrangePresenter(in)
	case p.mode != nil:
		p.Layout = layout.Empty(in.w, in.h)
		p.mode.ArrangePanes(p.newFrame(nil, in.w, in.h, r))
	case p.form == networkForm:
		p.arrangeNetwork(in)
	case p.form == panesForm:
		p.arrangePanes(in)
	default:
		p.Layout = layout.Layout{Header: canvas.Rect{W: in.w, H: 1}, Main: canvas.Rect{Y: 1, W: in.w, H: in.h - 2}, Bar: layout.OneRowBar(in.w, in.h)}
		p.panes = []placedPane{{logView, p.Main, focused}}
	}
	p.shows = p.choosePicture(r)
	return p
}

// decideMode returns the part of a plan that needs no measuring: the form, and what the keys may do.
func decideMode(in *situation) *plan {
	r := in.run
	p := &plan{viewChoices: in.viewChoices, form: in.chooseForm(in.w, in.h), grid: in.prefersGrid(r), reserve: r.Stable.Narration, banner: in.banner, viewed: in.viewed}
	p.inFog, p.hasHistory = hidesObserver(p.mode), r.Histories() != nil
	p.following = in.banner.ofChallenge && !r.Browsing && r.Asked == nil
	p.nodeCursor = p.form != networkForm && (r.NodePinned || r.View.Focus == pane.OnCluster)
	p.movableBorders = p.form == panesForm && p.mode == nil && !p.zoomed
	p.hidesStatus = in.statusIsViolation && (p.form == networkForm || p.form == presenterForm)
	if in.summary != nil && p.hasRoomForSummary(in) {
		p.slide, p.isSummary = in.summary, true
	}
	if r.Demonstration != nil && p.captions == captionsIfRoom { // they say what the next press does
		p.captions = captionsAlways
	}
	enterIsTaken := p.inFog || r.View.Focus == pane.OnLog && (p.mainView == treeView || r.View.Scroll != 0)
	p.layers = keyLayers{mode: p.mode, clicker: p.isPresenting(), foundRun: in.onFoundRun, challenge: p.following && !enterIsTaken, readOnly: in.editing}
	return p
}

// chooseForm returns the form for a window. A mode or the tree of branches needs all panes, and a window
// that is too small for those gets the presenter's form.
func (c *viewChoices) chooseForm(w, h int) screenForm {
	switch {
	case c.layoutMode == layout.LogOnly && c.mode == nil && c.mainView != treeView:
		return logForm
	case c.isPresenting(), c.layoutMode == c.homeLayout && (w < layout.MinStudyW || h < layout.MinStudyH):
		return presenterForm
	case c.layoutMode == layout.Network && !c.panesOpen && c.mode == nil:
		return networkForm
	}
	return panesForm
}

// minSize returns the size of the presenter's form, to which the screen falls back. The log layout has
// no such fallback while it needs all panes, so a window that has this size then needs more.
func (c *viewChoices) minSize(w, h int) (minW, minH int) {
	if c.chooseForm(w, h) == panesForm && w >= layout.MinPresenterW && h >= layout.MinPresenterH {
		return layout.MinStudyW, layout.MinStudyH
	}
	return layout.MinPresenterW, layout.MinPresenterH
}

func (c *viewChoices) isPresenting() bool { return c.layoutMode == layout.Presenter }

// prefersGrid reports whether the user, or else the script or a summary, has asked for the grid. A comparison ignores
// its two scripts, which may disagree, and prefers histories. r may be nil.
func (c *viewChoices) prefersGrid(r *runview.Run) bool {
	if c.picture != noPicture {
		return c.picture == gridPicture
	}
	if comparison, comparing := c.mode.(*compare.Comparison); comparing {
		return comparison.HasHistories()
	}
	return r != nil && (r.ShowsGrid() || r.ShowsSummary() && r.Histories() != nil)
}

// choosePicture returns the picture of the main pane. Among other panes, the state grid replaces a
// network whose cards would not fit.
func (p *plan) choosePicture(r *runview.Run) pictureKind {
	_, comparing := p.mode.(*compare.Comparison)
	_, isFog := p.mode.(fogMode)
	zoomedOnTimeline := p.form == panesForm && p.zoomed && p.view.Focus == pane.OnTimeline
	switch {
	case p.Main.H < 2, comparing && p.zoomed, p.mode != nil && !comparing && !isFog:
		return noPicture
	case p.mode == nil && (p.form == logForm || p.mainView != pictureView || zoomedOnTimeline):
		return noPicture
	case p.grid && p.hasHistory:
		return historyPicture
	case p.grid, isFog && p.form == presenterForm:
		return gridPicture
	case comparing, p.form == networkForm, p.isPresenting():
		return networkPicture
	}
	room := p.Main
	if p.form == panesForm {
		room = p.Inside(room)
	}
	if least, _ := r.Network().Heights(room.W); room.H < least {
		return gridPicture
	}
	return networkPicture
}

// cyclePanels moves on in the cycle of the panels key: the protocol's histories, its panels, and then the
// picture again. It reports whether there is anything in that cycle.
func (c *viewChoices) cyclePanels(r *runview.Run) bool {
	n, next := len(r.View.World.System().Panels()), c.nextHistory(r)
	switch {
	case next != "":
		c.mainView, c.mode, c.picture, c.history = pictureView, nil, gridPicture, next
	case n == 0:
		return false
	case c.mainView != panelView:
		c.mainView, c.panel, c.mode = panelView, 0, nil
		if c.history != "" {
			c.picture, c.history = noPicture, ""
		}
	case c.panel+1 < n:
		c.panel++
	default:
		c.mainView = pictureView
	}
	return true
}

// nextHistory returns the history that follows the main pane in the cycle of the panels key, or "".
func (c *viewChoices) nextHistory(r *runview.Run) string {
	names := r.Histories()
	switch {
	case c.mainView == panelView:
		return ""
	case c.history != "":
		names = names[1+slices.Index(names, c.history):]
	case names != nil && c.mainView == pictureView && c.prefersGrid(r):
		shown := r.History(r.HistoryView(&r.View, "")).Title()
		names = slices.DeleteFunc(names, func(name string) bool { return name == shown })
	}
	return append(names, "")[0]
}

// minBigLetterRows is the window height from which the presenter's form uses large letters.
const minBigLetterRows = 22

// describeStep sets how the panes put the step into words. All panes have room for its own narration;
// the other forms prefer the key moment that it belongs to.
func (p *plan) describeStep(in *situation) {
	r, v := in.run, &p.view
	*v = r.View
	v.Terse, v.Far, v.Brief = p.form == networkForm, p.form == presenterForm, in.brief
	v.Big = v.Far && in.h >= minBigLetterRows && !p.zoomed && !in.config.ASCII
	v.Lines, v.Label, v.Subject, v.Moment, v.Running = false, nil, script.Subject{}, nil, false
	if !p.grid || p.hasHistory { // the state grid has its own names for messages
		v.Label = r.MessageLabel
	}
	_, isFog := p.mode.(fogMode)
	v.ForViewer = in.viewed != nil && p.mode == nil && (v.Terse || v.Far)
	switch {
	case v.ForViewer:
		v.Moment, v.Running = in.viewed.Caption, in.momentCaption
	case !v.Terse && !v.Far:
		if p.following {
			v.Goal = p.banner.describe()
		}
	case isFog:
	case in.momentCaption && in.run.Running:
		v.Moment, v.Running = r.Moments.Caption(v.Point), true
	case v.Terse || r.Timed(): // a lecturer's script is about each step's own action
		v.Moment = r.Moments.At(v.Point)
	}
}

// place adds a pane, unless the layout has no room for it.
func (p *plan) place(kind *paneKind, r canvas.Rect, e edge) {
	if r.H > 0 {
		p.panes = append(p.panes, placedPane{kind, r, e})
	}
}

// frameFor returns the edge of a pane that has the keys at the given focus.
func (p *plan) frameFor(focus pane.Focus) edge {
	if p.view.Focus == focus {
		return focused
	}
	return framed
}

// arrangeNetwork places the picture with its caption and, as the window grows, the history, the sequence
// diagram and the key moments.
func (p *plan) arrangeNetwork(in *situation) {
	p.Layout = layout.ArrangeNetwork(in.w, in.h, p.measureNetwork(in))
	if p.hasHistory && !p.grid && p.mainView == pictureView && !p.zoomed {
		fits := func(w, h int) bool {
			least, _ := in.run.Network().Heights(w)
			return least <= h
		}
		p.place(historyPane, p.CutHistory(in.w, in.h, fits), bare)
	}
	if p.mainView == pictureView {
		p.place(pictureView, p.Main, bare)
	} else {
		p.place(p.mainView, p.Main, p.frameFor(pane.OnLog))
	}
	p.place(recentStepsPane, p.Below, padded)
	if p.Moments.H > 1 {
		p.place(momentsPane, p.Moments, padded)
	}
	p.place(timelineRow, p.Timeline, bare)
	hasNoBanner := in.run.Running && p.banner.text == "" && p.banner.keys == nil && in.pickerRows+p.statusRows(in) == 0 && in.viewed == nil
	if hasNoBanner && p.Narration.Y+p.Narration.H == p.Choices.Y {
		p.Narration.H += p.Choices.H
	}
	p.place(narrationPane, p.Narration, padded)
	switch above := p.Choices; {
	case in.pickerRows > 0:
	case p.statusRows(in) > 0: // the message takes the place of the choice, below any answer of the model checker
		above.H -= p.statusRows(in)
		if p.view.Asked != nil {
			p.place(answerPane, above, padded)
		}
	case in.viewed != nil:
		p.place(actionPane, p.Choices, padded)
	case in.run.Running || p.following:
		p.place(bannerPane, p.Choices, bare)
	default:
		p.place(selectionPane, p.Choices, padded)
	}
}

// arrangePanes places all panes, each in a frame.
func (p *plan) arrangePanes(in *situation) {
	p.Layout = p.reserve.Arrange(in.w, in.h, p.measurePanes(in))
	main := p.mainView
	if p.zoomed && p.view.Focus == pane.OnTimeline {
		main = timelinePane
	}
	p.place(main, p.Main, p.frameFor(main.focus))
	p.place(diagramView, p.Below, p.frameFor(pane.OnLog))
	p.place(nodePane, p.Node, framed)
	if p.hasHistory && !p.grid {
		p.place(historyPane, p.Panel, framed)
	} else {
		p.place(firstPanelPane, p.Panel, framed)
	}
	p.place(choicesPane, p.Choices, p.frameFor(pane.OnNext))
	p.place(invariantsPane, p.Properties, framed)
	p.place(timelinePane, p.Timeline, p.frameFor(pane.OnTimeline))
	p.place(narrationPane, p.Narration, framed)
}

// arrangePresenter places the narration on top, where the back row of a class can see it, and the
// picture below. There are no frames and no header.
func (p *plan) arrangePresenter(in *situation) {
	p.Bar = layout.OneRowBar(in.w, in.h)
	if p.isPresenting() {
		p.Bar.Keys.H = 0 // a class need not see the keys
	}
	bannerRows := p.banner.rows(in.w)
	rows := in.h - max(1, p.statusRows(in)) - bannerRows
	p.place(bannerPane, canvas.Rect{Y: rows, W: in.w, H: bannerRows}, bare)
	if p.mode != nil {
		p.mode.ArrangePresenter(p.newFrame(nil, in.w, in.h, in.run), rows)
	} else {
		p.arrangeStage(in, rows)
	}
	switch follower := in.config.Follower; {
	case p.statusRows(in) > 0:
	case follower != nil && !follower.InSync():
		p.place(syncPane, p.Bar.Status, bare)
	case follower == nil && p.isPresenting() && p.mode == nil:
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
	if showsText && p.isPresenting() && !r.IsCovered() && !r.Running {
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
