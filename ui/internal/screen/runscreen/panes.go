package runscreen

import (
	"fmt"

	"synod/ui/canvas"
	"synod/ui/internal/screen/runview"
	"synod/ui/pane"
)

// paneKind is something that the screen can show in a rectangle. plan.go decides when and where.
type paneKind struct {
	title string                // in a frame
	name  func(f *frame) string // replaces a title that changes
	draw  func(f *frame, c *canvas.Canvas, v *pane.View)
	topic string     // its section in panes.txt and marks.txt
	focus pane.Focus // that directs the keys to it in the main pane

	// showsSteps means that it lists the steps of the run. It scrolls by steps instead of rows, and stays
	// in the main pane when the configuration changes.
	showsSteps bool
}

// placedPane is a pane of a plan.
type placedPane struct {
	*paneKind
	rect canvas.Rect
	edge edge
}

// edge is what surrounds a pane.
type edge uint8

const (
	bare    edge = iota
	padded       // a column on each side
	framed       // a box or a rule, with the title
	focused      // a frame that is marked
)

// The views, which the main pane can show.
var (
	pictureView = &paneKind{name: (*frame).pictureTitle, draw: (*frame).drawPicture, topic: "cluster", focus: pane.OnCluster}
	logView     = &paneKind{title: "log", draw: plainly(pane.Log), topic: "log", focus: pane.OnLog, showsSteps: true}
	diagramView = &paneKind{
		name: func(f *frame) string { return pane.SpaceTitle(f.View.Space) },
		draw: plainly(pane.SpaceTime), topic: "log", focus: pane.OnLog, showsSteps: true,
	}
	treeView = &paneKind{
		name: func(f *frame) string { return fmt.Sprintf("branches · %d", len(f.run.Time.Branches())) },
		draw: plainly(pane.Branches), topic: "log", focus: pane.OnLog,
	}
	panelView = newPanelPane(func(p *plan) int { return p.panel })
)

// The other panes.
var (
	firstPanelPane = newPanelPane(func(*plan) int { return 0 })
	historyPane    = &paneKind{name: (*frame).historyTitle, draw: (*frame).drawHistory}
	nodePane       = &paneKind{name: func(f *frame) string { return f.run.NodeTitle() }, draw: plainly(pane.Node)}
	choicesPane    = &paneKind{name: func(f *frame) string { return pane.NextTitle(f.View) }, draw: plainly(pane.Next)}
	timelinePane   = &paneKind{name: func(f *frame) string { return f.run.TimelineTitle() }, draw: plainly(pane.Timeline), focus: pane.OnTimeline}
	invariantsPane = &paneKind{title: "invariants", draw: plainly(pane.Properties)}
	narrationPane  = &paneKind{title: "what just happened, and why · {rule}: the rule", draw: plainly(pane.What)}

	recentStepsPane  = &paneKind{draw: plainly(pane.Recent)}
	selectionPane    = &paneKind{draw: plainly(pane.Selection)}
	answerPane       = &paneKind{draw: func(_ *frame, c *canvas.Canvas, v *pane.View) { pane.Selection(c, withoutChoices(*v)) }}
	momentsPane      = &paneKind{draw: (*frame).drawMomentList}
	timelineRow      = &paneKind{draw: (*frame).drawTimelineRow}
	bannerPane       = &paneKind{draw: func(f *frame, c *canvas.Canvas, _ *pane.View) { f.plan.banner.draw(c, &f.bannerBar) }}
	actionPane       = &paneKind{draw: (*frame).drawAction}
	captionPane      = &paneKind{draw: (*frame).drawCaption}
	looseCaptionPane = &paneKind{draw: (*frame).drawLooseCaption}
	syncPane         = &paneKind{draw: (*frame).drawSyncStatus}
	stagePane        = &paneKind{draw: func(f *frame, c *canvas.Canvas, v *pane.View) {
		pane.Stage(c, v)
		runview.DrawCondition(c, f.clusterStatus())
		w, h := c.Size()
		f.drawAction(c.In(canvas.Rect{X: 2, Y: h - 1, W: w - 2, H: 1}), v)
	}}
)

// plainly adapts a function of package pane, which needs nothing from the frame.
func plainly(draw func(*canvas.Canvas, *pane.View)) func(*frame, *canvas.Canvas, *pane.View) {
	return func(_ *frame, c *canvas.Canvas, v *pane.View) { draw(c, v) }
}

// newPanelPane returns the pane of one of the protocol's panels.
func newPanelPane(index func(*plan) int) *paneKind {
	return &paneKind{
		name:  func(f *frame) string { return f.View.World.System().Panels()[index(f.plan)].Title },
		draw:  func(f *frame, c *canvas.Canvas, v *pane.View) { pane.Document(c, f.run.Panel(index(f.plan)), v) },
		topic: "log", focus: pane.OnLog,
	}
}
