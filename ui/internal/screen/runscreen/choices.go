package runscreen

import (
	"cmp"
	"slices"

	"synod/ui/internal/narrate"
	"synod/ui/internal/picture"
	"synod/ui/internal/picture/algorithm"
	"synod/ui/internal/picture/pane"
	"synod/ui/internal/screen/part/compare"
	"synod/ui/internal/screen/part/runview"
	"synod/ui/internal/widget/layout"
)

// viewChoices is how the user has chosen to look at a run. It is a value: its methods change nothing else.
type viewChoices struct {
	layoutMode        layout.Mode
	homeLayout        layout.Mode            // Network or Study: where the layout key returns to
	mode              runview.ComparisonMode // replaces the frame, unless it is nil
	mainView          *paneKind
	isSideViewFocused bool // in a large window the current view has the focus in its own pane, beside the network
	local             bool // only what the selected node can know is shown
	panel             int  // the protocol panel that panelView shows
	picture           pictureChoice
	history           string // which of the protocol's histories is shown; with "", the script or the run chooses
	typedLines        string // the argument of a typed line "show algorithm", if that has chosen the view
	diagram           pane.SequenceOptions
	zoomed            bool
	offsets           layout.Offsets
	isOnResultPage    bool // the forward key has opened the picture at the end of a failing run
	followsLecture    bool // the screen is that of a member of the audience
	hidesNotes        bool // the presenter layout leaves the script's narration to the speaker
	slidePage         int  // of a slide of text, from 0
}

// pictureChoice is the picture that the user has asked for.
type pictureChoice uint8

const (
	noPicture pictureChoice = iota // the script chooses
	networkPicture
	gridPicture // the history, or else the state grid
)

var pictureTitles = [...]string{picture.Network: "Network", picture.History: "History", picture.StateGrid: "State grid"}

// showView gives the window to a view, and closes any comparison or local view of a node.
func (c *viewChoices) showView(view *paneKind) {
	c.mainView = view
	c.mode = nil // the comparison
	c.local = false
	c.typedLines = ""
	c.isSideViewFocused = false
	c.isOnResultPage = false
}

// showFirstView shows the view with which a run opens: the details in the study layout, and otherwise the picture.
func (c *viewChoices) showFirstView() {
	c.showView(pictureView)
	c.zoomed = false
	if c.layoutMode == layout.Study {
		c.mainView = detailsView
		c.isSideViewFocused = true // a large window shows the details beside the picture
	}
}

// setGrid chooses the picture. Where the script agrees, the choice stays with the script.
func (c *viewChoices) setGrid(r *runview.Run, grid bool) {
	c.picture, c.history = noPicture, ""
	switch {
	case grid == c.prefersGrid(r) && r.ScriptedAlgorithm() == "" && !c.hasTextbookDiagram(r):
	case grid:
		c.picture = gridPicture
	default:
		c.picture = networkPicture
	}
}

// showPicture shows the network, the algorithm or the named history. For any other name, the run chooses the history.
func (c *viewChoices) showPicture(r *runview.Run, name string) {
	if _, ok := algorithm.ParseShowArgument(name); ok {
		c.showAlgorithm()
		c.typedLines = name
		return
	}

	c.showView(pictureView)
	c.setGrid(r, name != "network")
	if slices.Contains(r.Histories(), name) {
		c.picture, c.history = gridPicture, name
	}
}

// isLeftToScript reports whether the user has chosen no view, so that the script may choose one.
func (c *viewChoices) isLeftToScript() bool {
	isUsualPicture := c.mainView == pictureView && c.picture == noPicture && c.mode == nil && !c.local
	return isUsualPicture && c.chooseForm(algorithm.Unlimited, algorithm.Unlimited) != logForm
}

// currentView returns the main view, but tells the history and a script's diagram or algorithm from the other pictures.
func (c *viewChoices) currentView(r *runview.Run) *paneKind {
	if c.showsTextbookDiagram(r) {
		return textbookView
	}
	if c.scriptedAlgorithm(r) != "" {
		return algorithmView
	}
	if c.mainView == pictureView && c.prefersGrid(r) && r.Histories() != nil {
		return historyView
	}
	return c.mainView
}

// viewTitle returns the name of the current view.
func (c *viewChoices) viewTitle(r *runview.Run) string {
	if c.mainView == panelView {
		return c.panelTitle(r)
	}
	return cmp.Or(c.mainView.title, pictureTitles[picture.Choose(c.prefersGrid(r), r.Timeline.Cursor())])
}

func (c *viewChoices) panelTitle(r *runview.Run) string {
	return narrate.Capitalize(r.View.World.System().Panels()[c.panel].Title)
}

// cycleViews goes to the next (by = 1) or the previous (by = -1) of the network, the history, the sequence diagram and
// the details. From any other view, it returns to the network.
func (c *viewChoices) cycleViews(r *runview.Run, by int) {
	if c.showsFaultComparison() { // it has only one view, so close it
		c.showView(pictureView)
		return
	}
	if c.showsTwoRuns() { // other comparisons have only two pictures to switch between
		c.setGrid(r, !c.prefersGrid(r))
		return
	}

	views := []*paneKind{pictureView, historyView, diagramView, detailsView}
	if r.Histories() == nil {
		views = []*paneKind{pictureView, diagramView, detailsView}
	}
	next := pictureView
	if i := slices.Index(views, c.currentView(r)); i >= 0 {
		next = views[(i+by+len(views))%len(views)]
	}
	c.mainView = next
	c.isSideViewFocused = next != pictureView

	// The history is not stored as a main view. It is the picture view, with the network switched off.
	replacesNetwork := next == historyView
	c.setGrid(r, replacesNetwork)
	if replacesNetwork {
		c.mainView = pictureView
	}
}

// closeView undoes one choice on the way back to the run's own picture, and reports whether there was any.
func (c *viewChoices) closeView() bool {
	switch {
	case c.zoomed:
		c.zoomed = false
	case c.mainView != pictureView || c.mode != nil || c.local || c.picture != noPicture:
		c.showView(pictureView)
		c.picture, c.history = noPicture, ""
	default:
		return false
	}
	return true
}

// focus returns the list that the up and down keys move through: the possible next steps (OnNext), the nodes
// (OnCluster), or the rows of the main view (OnLog).
func (c *viewChoices) focus() pane.Focus {
	if c.showsTwoRuns() {
		return pane.OnNext
	}

	view := c.mainView
	isAboutSelectedNode := c.local || view == panelView || (view == detailsView && c.zoomed)
	if isAboutSelectedNode {
		return pane.OnCluster
	}

	// The sequence diagram takes the keys only once the user has focused it, zoomed it or set one of its options.
	hasDiagramOptions := c.diagram.Causes || c.diagram.Clocks || c.diagram.Zoom > 0
	isStudyingDiagram := view == diagramView && (c.isSideViewFocused || c.zoomed || hasDiagramOptions)
	if view == logView || view == treeView || isStudyingDiagram {
		return pane.OnLog
	}
	return pane.OnNext
}

// cyclePanels moves on in the cycle of the panels key: the protocol's histories, its panels, and then the
// picture again. It reports whether there is anything in that cycle.
func (c *viewChoices) cyclePanels(r *runview.Run) bool {
	n, next := len(r.View.World.System().Panels()), c.nextHistory(r)
	switch {
	case next != "":
		c.showView(pictureView)
		c.picture, c.history = gridPicture, next
	case n == 0:
		return false
	case c.mainView != panelView:
		c.showView(panelView)
		c.panel = 0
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
		shown := r.HistoryPicture(r.HistoryView(&r.View, "")).Title()
		names = slices.DeleteFunc(names, func(name string) bool { return name == shown })
	}
	return append(names, "")[0]
}

// prefersGrid reports whether the user, or else the script or a summary, has asked for the grid. A comparison ignores
// its two scripts, which may disagree, and prefers histories. r may be nil.
func (c *viewChoices) prefersGrid(r *runview.Run) bool {
	if c.picture != noPicture {
		return c.picture == gridPicture
	}
	if comparison, comparing := c.mode.(*compare.SideBySide); comparing {
		return comparison.HasHistories()
	}
	return r != nil && (r.Lesson.ShowsGrid() || (r.ShowsSummary() && r.Histories() != nil))
}

// IsPresenting reports whether the user has chosen the presenter layout.
func (c *viewChoices) IsPresenting() bool { return c.layoutMode == layout.Presenter }

// outcome returns the comparison with the run without a fault, or nil if that is not on the screen.
func (c *viewChoices) outcome() *compare.Outcome {
	o, _ := c.mode.(*compare.Outcome)
	return o
}

// showsTwoRuns reports whether a comparison of two runs has replaced the usual panes. Every mode is such a comparison.
func (c *viewChoices) showsTwoRuns() bool { return c.mode != nil }

// showsFaultComparison reports whether the screen compares the outcomes of the run with and without the user's faults.
func (c *viewChoices) showsFaultComparison() bool { return c.outcome() != nil }
