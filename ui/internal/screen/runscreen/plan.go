package runscreen

import (
	"slices"

	"synod/engine/script"
	"synod/ui/canvas"
	"synod/ui/internal/picture"
	"synod/ui/internal/playback/explain"
	"synod/ui/internal/playback/moments"
	"synod/ui/internal/playback/pace"
	"synod/ui/internal/screen/runview"
	"synod/ui/internal/widget/keymap"
	"synod/ui/internal/widget/layout"
	"synod/ui/pane"
)

// This file decides what the screen shows. The function decide maps a situation to a plan, and drawing,
// the keys and the mouse read only that plan. The kinds of pane are in panes.go, and their places in arrange.go
// and stage.go.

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
	hasNextScene        bool       // in the playlist
	isExport            bool       // nobody can press a key
	keys                keymap.Table
	pickerRows          int // 0 unless a picker is open
	statusRows          int
	statusIsViolation   bool
}

// plan is what the screen shows and allows.
type plan struct {
	viewChoices
	form          screenForm
	layout.Layout              // the rectangles by their role, for the mouse
	panes         []placedPane // in the order of drawing; a mode draws its own
	shows         picture.Kind // the picture that is on the screen
	grid          bool         // the state grid, or the history, is preferred to the network
	hasHistory    bool         // the protocol's grid is its history
	view          pane.View
	stage         runview.StageRows
	division      layout.Panes // of the frame's picture area
	pages         int          // of the frame's text
	banner        banner
	slide         *slide     // replaces the narration, unless it is nil
	isSummary     bool       // the slide is a summary, which has an arrangement of its own
	viewed        *pace.Step // as in the situation

	layers      keyLayers
	inFog       bool // what only an outside observer knows is hidden
	following   bool // the banner of a challenge replaces the choices
	nodeCursor  bool // a node is selected; otherwise the only cursor is that of the choices
	hidesNext   bool // no text says what the next step is, so the picture does not mark it
	hidesStatus bool // the narration shows the same violation, with its reason
}

// screenForm is the arrangement of the window. A layout is a preset: it names the form that the user prefers.
type screenForm uint8

const (
	frameForm     screenForm = iota // the frame: the views, the timeline and the text
	modeForm                        // the panes of a mode
	presenterForm                   // only the narration and the picture
	logForm
)

// decide returns the plan for a situation. It changes nothing but caches of measurements.
func decide(in *situation) *plan {
	p, r := decideMode(in), in.run
	p.describeStep(in)
	if in.w < layout.MinPresenterW || in.h < layout.MinPresenterH {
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
	case p.form == frameForm:
		p.arrangeFrame(in)
	default:
		p.Layout = layout.Layout{Header: canvas.Rect{W: in.w, H: 1}, Main: canvas.Rect{Y: 1, W: in.w, H: in.h - 2}, Bar: layout.OneRowBar(in.w, in.h)}
		p.panes = []placedPane{{logView, p.Main, focused}}
	}
	p.shows = p.choosePicture(in)
	return p
}

// decideMode returns the part of a plan that needs no measuring: which kind of screen it is, and which keys apply.
func decideMode(in *situation) *plan {
	r := in.run
	p := &plan{
		viewChoices: in.viewChoices,
		form:        in.chooseForm(in.w, in.h),
		grid:        in.prefersGrid(r),
		hasHistory:  r.Histories() != nil,
		stage:       r.Stable.Stage,
		banner:      in.banner,
		viewed:      in.viewed,
		nodeCursor:  r.NodePinned || r.View.Focus == pane.OnCluster,
	}
	p.inFog = p.hidesObserver()

	// A challenge guides the user, except while the user selects a step or queries the model checker.
	p.following = in.banner.ofChallenge && !r.Browsing && r.Asked == nil

	// A caption states a violation with its reason, so the status message need not repeat it.
	hasCaption := p.form == frameForm || p.form == presenterForm
	p.hidesStatus = in.statusIsViolation && hasCaption

	if in.summary != nil && p.hasRoomForSummary(in) {
		p.slide = in.summary
		p.isSummary = true
	}
	p.layers = p.chooseKeyLayers(in)
	return p
}

// chooseKeyLayers returns the sets of keys that override the usual ones. A challenge uses Enter, so its keys are
// off where Enter has another meaning.
func (p *plan) chooseKeyLayers(in *situation) keyLayers {
	v := &in.run.View
	selectsInTreeOrLog := v.Focus == pane.OnLog && (p.mainView == treeView || v.Scroll != 0)
	isEnterTaken := p.inFog || selectsInTreeOrLog

	return keyLayers{
		mode:      p.mode,
		clicker:   p.IsPresenting(),
		challenge: p.following && !isEnterTaken,
		readOnly:  in.editing,
	}
}

// chooseForm returns the form for a window. One that is too small for the frame gets the presenter's form.
func (c *viewChoices) chooseForm(w, h int) screenForm {
	switch {
	case c.layoutMode == layout.LogOnly && c.mode == nil && c.mainView == pictureView && !c.local:
		return logForm
	case c.IsPresenting(), w < layout.MinStudyW, h < layout.MinStudyH:
		return presenterForm
	case c.mode == nil:
		return frameForm
	}
	return modeForm
}

// choosePicture returns the picture of the main pane.
func (p *plan) choosePicture(in *situation) picture.Kind {
	isPlaced := slices.ContainsFunc(p.panes, func(placed placedPane) bool { return placed.paneKind == pictureView })
	if !isPlaced && (p.mode == nil || p.zoomed) {
		return picture.None
	}
	kind := picture.Choose(p.grid, p.view.Point)
	if kind == picture.Network && isPlaced && p.form == presenterForm && !p.IsPresenting() {
		if least, _ := in.run.Network().Heights(p.Main.W); p.Main.H < least {
			return picture.StateGrid // a window that is too small for the frame may have no room for cards
		}
	}
	return kind
}

// minBigLetterRows is the window height from which the presenter's form uses large letters.
const minBigLetterRows = 22

// describeStep fills p.view, which tells the panes how to word the current step, and which key moment to use
// as its caption.
func (p *plan) describeStep(in *situation) {
	r, v := in.run, &p.view
	*v = r.View
	p.setTextStyle(in)

	v.Moment, v.Running = p.chooseMoment(in)
	if hasJustDelayed := r.Delayed().AddedAt(v.Point) != nil; hasJustDelayed && !p.local {
		v.Moment = r.Moments.AfterDelays(v.Point, r.Delayed()) // a delay takes no step, but it gets the caption
	}
	if p.form == frameForm && v.Moment != nil {
		p.adaptMoment(in)
	}
}

// setTextStyle sets the options of p.view that depend on the kind of screen.
func (p *plan) setTextStyle(in *situation) {
	r, v := in.run, &p.view
	v.Terse = p.form == frameForm   // a short caption below the picture
	v.Far = p.form == presenterForm // few words, for a projector
	v.Brief = in.brief              // no reasons
	v.Big = v.Far && in.h >= minBigLetterRows && !p.zoomed && !in.config.ASCII

	// These fields still have their values from the previous frame.
	v.Lines = false
	v.Subject = script.Subject{}
	v.Label = nil
	if !p.grid || p.hasHistory { // the state grid has its own names for messages
		v.Label = r.MessageLabel
	}

	hasCaption := v.Terse || v.Far
	v.ForViewer = hasCaption && in.viewed != nil && p.mode == nil && !p.local
	if !hasCaption && p.following {
		v.Goal = p.banner.describe()
	}
}

// chooseMoment returns the key moment for the caption, or nil, and whether it replaces the step's own text.
// It does so when the steps follow each other too fast to be read.
func (p *plan) chooseMoment(in *situation) (m *moments.Moment, replacesStep bool) {
	r, v := in.run, &p.view
	hasCaption := p.form == frameForm || p.form == presenterForm
	isTooFastToRead := in.momentCaption
	presentsScript := p.form == presenterForm && !r.Timed()

	switch {
	case v.ForViewer: // the schedule of the replay has chosen the caption
		return in.viewed.Caption, isTooFastToRead
	case p.local || !hasCaption:
		return nil, false
	case isTooFastToRead && r.Running:
		return runningCaption(r), true
	case presentsScript: // the lecturer talks about each step by itself
		return nil, false
	}
	return r.Moments.At(v.Point), false
}

// runningCaption returns the key moment to show while the cluster runs, or nil. A caption stays for a while so
// that it can be read, but a later intervention by the user replaces it at once.
func runningCaption(r *runview.Run) *moments.Moment {
	caption := r.Moments.Caption(r.View.Point)
	intervention := r.LastIntervention().Point
	if intervention != nil && caption != nil && caption.Step < intervention.Step {
		return r.Moments.At(intervention)
	}
	return caption
}

// adaptMoment adapts the caption of a key moment: it addresses the user who has injected a fault, and states
// the violation at the end of a counterexample.
func (p *plan) adaptMoment(in *situation) {
	v := &p.view
	if !v.ForViewer && in.isOwnFault(v.Moment) {
		own := *v.Moment
		own.Moment = own.ForInjector()
		v.Moment = &own
	}

	// The closing note of a counterexample does not say what went wrong.
	endsCounterexample := in.onFoundRun && v.Moment.Kind == explain.Violation
	if endsCounterexample && len(in.run.Says()) > 0 {
		v.Script = append([]*script.Entry{{Kind: script.Narrate, Text: v.Moment.Headline}}, in.run.Says()...)
	}
}

// isOwnFault reports whether a moment, which may be nil, is the last fault that the user at the keyboard
// has injected.
func (in *situation) isOwnFault(m *moments.Moment) bool {
	if m == nil || m.Kind != explain.Fault || in.isExport || in.config.Follower.InSync() {
		return false
	}
	last := in.run.LastIntervention()
	if last.Fault == nil || last.Fault.Step != m.Step {
		return false
	}

	// A fault in the script is its author's. A delay takes no step, so the user's may be at a scripted point.
	return !in.run.IsScripted(last.Fault) || in.run.Inputs.PendingAt(last.Fault).LeavesScript
}

// place adds a pane, unless the layout has no room for it.
func (p *plan) place(kind *paneKind, r canvas.Rect, e edge) {
	if r.H > 0 {
		p.panes = append(p.panes, placedPane{kind, r, e})
	}
}

// statusRows returns the rows of the status message that the plan shows.
func (p *plan) statusRows(in *situation) int {
	if p.hidesStatus {
		return 0
	}
	return in.statusRows
}

// pictureHeights returns the least and the ideal height of the network, or of the history that replaces it.
func (p *plan) pictureHeights(in *situation, w int) (least, ideal int) {
	if p.grid && p.hasHistory {
		return layout.MinHistoryRows, layout.IdealHistoryRows
	}
	return in.run.Network().Heights(w)
}

// paneAt returns the pane at a cell, or else the main view.
func (p *plan) paneAt(x, y int) *paneKind {
	for _, placed := range p.panes {
		if placed.rect.Contains(x, y) {
			return placed.paneKind
		}
	}
	return p.mainView
}

// showTargets shows the picture of the present, in which a picker numbers its candidates, unless a mode or
// the local view has the window.
func (in *situation) showTargets() {
	if in.mode != nil || in.local {
		return
	}
	in.showView(pictureView)
	if in.run.Histories() != nil {
		in.picture = networkPicture
	}
}
