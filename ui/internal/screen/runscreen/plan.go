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

	layers         keyLayers
	inFog          bool // what only an outside observer knows is hidden
	showsChallenge bool // the banner of a challenge replaces the choices
	nodeCursor     bool // a node is selected; otherwise the only cursor is that of the choices
	hidesNext      bool // no text says what the next step is, so the picture does not mark it
	hidesStatus    bool // the narration shows the same violation, with its reason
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

// decideMode starts a plan for the screen: it decides the kind of screen and the keys that apply. It measures and
// places no panes, so it is cheap enough to call before each key press.
func decideMode(in *situation) *plan {
	r := in.run
	p := newPlan(in)

	// A challenge guides the user, except while the user selects a step or queries the model checker.
	p.showsChallenge = in.banner.ofChallenge && !r.Browsing && !r.HasCheckerQuery()

	// A caption states a violation with its reason, so the status message need not repeat it.
	p.hidesStatus = in.statusIsViolation && p.hasCaption()

	if in.summary != nil && p.hasRoomForSummary(in) {
		p.slide = in.summary
		p.isSummary = true
	}
	p.layers = p.chooseKeyLayers(in)
	return p
}

// newPlan returns a plan without panes or keys. It holds only the facts that follow directly from the situation.
func newPlan(in *situation) *plan {
	r := in.run
	isNodeSelected := r.NodePinned || r.View.Focus == pane.OnCluster

	return &plan{
		viewChoices: in.viewChoices,
		form:        in.chooseForm(in.w, in.h),
		grid:        in.prefersGrid(r),
		hasHistory:  r.Histories() != nil,
		stage:       r.Stable.Stage, // the rows reserved for the presenter's text in earlier frames
		banner:      in.banner,
		viewed:      in.viewed, // the current step of a replay, or nil
		nodeCursor:  isNodeSelected,
		inFog:       in.showsLocalView(),
	}
}

// hasCaption reports whether the screen describes the step in a caption next to the picture. The log and a
// comparison of two runs have text of their own instead.
func (p *plan) hasCaption() bool { return p.form == frameForm || p.form == presenterForm }

// isStandard reports whether the screen has its standard layout, which frames the picture with a status line, a
// timeline and a caption. The other layouts are for presenting, for the log and for comparisons.
func (p *plan) isStandard() bool { return p.form == frameForm }

// chooseKeyLayers returns the sets of keys that override the usual ones. A challenge uses Enter, so its keys are
// off where Enter has another meaning.
func (p *plan) chooseKeyLayers(in *situation) keyLayers {
	isEnterTaken := p.showsLocalView() || p.hasListSelection(&in.run.View)

	return keyLayers{
		mode:      p.mode,
		clicker:   p.IsPresenting(),
		challenge: p.showsChallenge && !isEnterTaken,
		readOnly:  in.editing, // the editor locks the run, so that no key can add a step
	}
}

// hasListSelection reports whether the user has selected a branch in the tree, or a step in the log.
func (p *plan) hasListSelection(v *pane.View) bool {
	if isListFocused := v.Focus == pane.OnLog; !isListFocused { // the tree and the log share this focus
		return false
	}

	// The tree always has a selection. The log has one once it is scrolled away from the current step.
	return p.mainView == treeView || v.Scroll != 0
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

// describeStep fills p.view, from which the panes draw the current step. It starts from the run's own view, and
// chooses the style of the text and the key moment (such as a decision or a crash) for the caption.
func (p *plan) describeStep(in *situation) {
	r := in.run
	p.resetView(r)
	p.setTextStyle(in)
	p.setCaptionMoment(p.chooseMoment(in))
	p.captionNewDelay(r)

	if p.isStandard() && p.view.Moment != nil {
		p.addressUserInCaption(in)
		p.addViolationToNotes(in)
	}
}

// captionNewDelay replaces the caption if the user has just delayed a message. A delay adds no step to the run, so
// it would otherwise get no caption. A node's local view does not mention it.
func (p *plan) captionNewDelay(r *runview.Run) {
	v := &p.view
	hasJustDelayed := r.Delayed().AddedAt(v.Point) != nil
	if hasJustDelayed && !p.local {
		v.Moment = r.Moments.AfterDelays(v.Point, r.Delayed())
	}
}

// setCaptionMoment makes the caption describe the key moment m, which may be nil. With replacesStepText, the panes
// treat the run as running, which makes them show the moment alone and leave out the current step.
func (p *plan) setCaptionMoment(m *moments.Moment, replacesStepText bool) {
	p.view.Moment = m
	p.view.Running = replacesStepText
}

// setTextStyle sets the options of p.view that control the wording and the size of text.
func (p *plan) setTextStyle(in *situation) {
	v := &p.view
	isProjected := p.form == presenterForm
	isReplaying := in.viewed != nil
	showsWholeRun := p.mode == nil && !p.local // not a comparison, nor one node's local view

	v.Terse = p.isStandard() // a short caption
	v.Far = isProjected      // few words
	v.Brief = in.brief       // no reasons

	// Large letters are drawn with block characters, and need a tall window.
	v.Big = isProjected && in.h >= minBigLetterRows && !p.zoomed && !in.config.ASCII

	// The viewer of a replay sees the author's notes without the generated text.
	v.ForViewer = p.hasCaption() && isReplaying && showsWholeRun

	// A layout without a caption has no banner either, so it shows a challenge as the goal.
	if !p.hasCaption() && p.showsChallenge {
		v.Goal = p.banner.describe()
	}
}

// resetView sets p.view to a copy of the run's view, without the picture options left over from the last frame.
func (p *plan) resetView(r *runview.Run) {
	p.view = r.View
	p.view.Lines = false
	p.view.Subject = script.Subject{}

	// The text names messages as the picture does. The state grid uses their default names.
	if p.prefersStateGrid() {
		p.view.Label = nil
	} else {
		p.view.Label = r.MessageLabel
	}
}

// prefersStateGrid reports whether the picture is to be the state grid. When the user or the script asks for a
// grid, a protocol with a history shows that history instead.
func (p *plan) prefersStateGrid() bool { return p.grid && !p.hasHistory }

// mainShowsHistory reports whether the history chart replaces the network in the main pane. It does when the grid
// is asked for and the protocol has a history.
func (p *plan) mainShowsHistory() bool { return p.grid && p.hasHistory }

// chooseMoment returns the key moment, such as a decision or a crash, for the caption to describe, or nil. When
// steps pass too fast to be read, the moment replaces the text about the current step, and replacesStep is true.
func (p *plan) chooseMoment(in *situation) (m *moments.Moment, replacesStep bool) {
	r, v := in.run, &p.view
	isTooFastToRead := in.momentCaption
	presentsScript := p.form == presenterForm && !r.Timed()

	switch {
	case v.ForViewer: // the schedule of the replay has chosen the caption
		return in.viewed.Caption, isTooFastToRead
	case p.local || !p.hasCaption():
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

// addressUserInCaption rewords the caption to say "you" if it describes a fault that the user has just injected.
// The viewer of a replay has injected nothing, and gets the neutral wording.
func (p *plan) addressUserInCaption(in *situation) {
	v := &p.view
	if v.ForViewer || !in.isOwnFault(v.Moment) {
		return
	}
	v.Moment = v.Moment.AddressedToUser()
}

// addViolationToNotes puts the violation before the notes at the last step of a counterexample, because the model
// checker's closing note does not say what went wrong. p.view.Moment must not be nil.
func (p *plan) addViolationToNotes(in *situation) {
	moment := p.view.Moment
	endsCounterexample := in.onFoundRun && moment.Kind == explain.Violation
	if !endsCounterexample {
		return
	}

	if notes := in.run.VisibleEntries(); len(notes) > 0 {
		violation := &script.Entry{Kind: script.Narrate, Text: moment.Headline}
		p.view.Script = append([]*script.Entry{violation}, notes...)
	}
}

// isOwnFault reports whether m, which may be nil, describes the latest fault injected by the user of this screen.
func (in *situation) isOwnFault(m *moments.Moment) bool {
	if m == nil || m.Kind != explain.Fault {
		return false
	}
	if isSpectator := in.isExport || in.config.Follower.InSync(); isSpectator {
		return false
	}

	fault := in.run.LastIntervention().Fault
	return fault != nil && fault.Step == m.Step && in.run.DeviatesFromScriptAt(fault)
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
	if p.mainShowsHistory() {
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
