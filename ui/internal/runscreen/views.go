package runscreen

import (
	"fmt"

	tea "charm.land/bubbletea/v2"

	"synod/engine/timeline"
	"synod/ui/canvas"
	"synod/ui/internal/runview"
	"synod/ui/pane"
)

// viewID identifies what the main pane shows.
type viewID uint8

const (
	pictureView viewID = iota
	diagramView
	logView
	panelView
	treeView
	viewCount
)

// view is something that the main pane can show. To add one, add an entry to buildViews and a key
// that calls toggleView.
type view struct {
	title func() string
	draw  func(c *canvas.Canvas, v *pane.View)
	focus pane.Focus // that directs the keys to it
	topic string     // its section in panes.txt and marks.txt

	showsSteps    bool // it lists the steps of the run, so it stays when the configuration changes
	scrollsByRows bool // instead of by steps
	narrates      bool // it says what happened, so a small window needs no narration pane
	overridesLog  bool // it is shown even in the log-only layout

	// Optional.
	stepsPerRow   func(v *pane.View) int
	onOpen        func()
	moveSelection func(by int) // without it, the keys scroll
}

func (s *Screen) buildViews() [viewCount]view {
	return [viewCount]view{
		pictureView: {
			title: s.pictureTitle, draw: s.drawPicture,
			focus: pane.OnCluster, topic: "cluster",
		},
		diagramView: {
			title: func() string { return pane.SpaceTitle(s.run.View.Space) }, draw: pane.SpaceTime,
			focus: pane.OnLog, topic: "log", showsSteps: true,
			stepsPerRow: func(v *pane.View) int { return v.Space.Steps() },
		},
		logView: {
			title: func() string { return "log" }, draw: pane.Log,
			focus: pane.OnLog, topic: "log", showsSteps: true, narrates: true,
			onOpen: func() { s.run.View.Focus = pane.OnLog },
		},
		panelView: {
			title: func() string { return s.run.View.World.System().Panels()[s.panel].Title },
			draw:  func(c *canvas.Canvas, v *pane.View) { pane.Document(c, s.run.Panel(s.panel), v) },
			focus: pane.OnLog, topic: "log", scrollsByRows: true,
		},
		treeView: {
			title: func() string { return fmt.Sprintf("branches · %d", len(s.run.Time.Branches())) }, draw: pane.Branches,
			focus: pane.OnLog, topic: "log", scrollsByRows: true, overridesLog: true,
			onOpen: s.focusTree, moveSelection: s.moveInTree,
		},
	}
}

func (s *Screen) currentView() *view { return &s.views[s.mainView] }

// toggleView closes any mode and shows a view in the main pane, or the picture if that view is shown.
func (s *Screen) toggleView(id viewID) tea.Cmd {
	if s.mainView == id {
		id = pictureView
	}
	v := &s.run.View
	if fog, ok := s.mode.(fogMode); ok {
		v.Focus = fog.previousFocus
	}
	s.mainView, s.mode = id, nil
	v.Scroll = 0
	if v.Focus == pane.OnLog {
		v.Focus = pane.OnNext
	}
	if onOpen := s.currentView().onOpen; onOpen != nil {
		onOpen()
	}
	return nil
}

// CloseMode returns to the usual panes, with the picture in the main one.
func (s *Screen) CloseMode() tea.Cmd { return s.toggleView(pictureView) }

// toggleMode opens a mode, or closes it if it is the current one.
func (s *Screen) toggleMode(mode runview.Mode) tea.Cmd {
	wasOpen := s.mode == mode
	s.CloseMode()
	if !wasOpen {
		s.mode, s.zoomed = mode, false
	}
	return nil
}

// cyclePanels shows the protocol's panels one after the other, and then the picture again.
func (s *Screen) cyclePanels() tea.Cmd {
	switch n := len(s.run.View.World.System().Panels()); {
	case n == 0:
		s.host.SetStatus(msgNoPanels)
	case s.mainView != panelView:
		s.mainView, s.panel, s.mode = panelView, 0, nil
	case s.panel+1 < n:
		s.panel++
	default:
		s.mainView = pictureView
	}
	return nil
}

// toggleZoom gives one pane the whole window. A list of steps also takes the focus.
func (s *Screen) toggleZoom() tea.Cmd {
	s.zoomed = !s.zoomed
	if s.zoomed && s.currentView().showsSteps {
		s.run.View.Focus = pane.OnLog
	}
	return nil
}

func (s *Screen) pictureTitle() string {
	title := "cluster"
	if lastStep := pane.After(&s.run.View, s.layout.Main.W*2/5); lastStep != "" && s.run.View.Label == nil {
		title += " · " + lastStep
	}
	return title
}

// DiagramOptions returns how the user last had the sequence diagram drawn.
func (s *Screen) DiagramOptions() pane.Space { return s.diagram }

// toggleCauses marks in the sequence diagram which steps happened before the selected one.
func (s *Screen) toggleCauses() tea.Cmd {
	return s.withWholeDiagram(func() {
		s.annotateDiagram(func(d *pane.Space) { d.Causes, d.Clocks = !d.Causes || d.Clocks, false })
	})
}

// toggleClocks shows the vector clocks in the sequence diagram.
func (s *Screen) toggleClocks() tea.Cmd {
	return s.withWholeDiagram(func() {
		s.annotateDiagram(func(d *pane.Space) { d.Clocks, d.Causes = !d.Clocks, false })
	})
}

// withWholeDiagram makes a change to the sequence diagram after which it needs every step of the run.
func (s *Screen) withWholeDiagram(change func()) tea.Cmd {
	return s.afterWalk("Preparing the diagram", func(p *timeline.Point) { s.run.View.Prepare(p.Step) }, change)
}

// annotateDiagram changes the annotations of the sequence diagram, which has the focus while it
// has any. If the diagram was not in the main pane, it opens with only the requested annotation.
func (s *Screen) annotateDiagram(change func(*pane.Space)) {
	v := &s.run.View
	if s.mainView != diagramView {
		s.toggleView(diagramView)
		v.Space.Causes, v.Space.Clocks = false, false
	}
	change(&v.Space)
	v.Focus = pane.OnLog
	if !v.Space.Causes && !v.Space.Clocks {
		v.Focus, v.Scroll = pane.OnNext, 0
	}
	s.diagram = v.Space
}

func (s *Screen) rotateDiagram() tea.Cmd {
	return s.reshapeDiagram(func(d *pane.Space) { d.Right = !d.Right })
}

func (s *Screen) zoomDiagram(by int) tea.Cmd {
	return s.withWholeDiagram(func() {
		s.reshapeDiagram(func(d *pane.Space) { d.Zoom = max(0, min(pane.Farthest, d.Zoom-by)) })
	})
}

// reshapeDiagram changes the direction or zoom of the sequence diagram, and opens it if it is not
// visible. Zoomed out it takes the focus, for scrolling through the run.
func (s *Screen) reshapeDiagram(change func(*pane.Space)) tea.Cmd {
	v := &s.run.View
	visibleBelow := s.mainView == pictureView && s.mode == nil && s.layout.Below.H != 0 && !s.showsNetworkLayout()
	if s.mainView != diagramView && !visibleBelow {
		s.toggleView(diagramView)
	}
	change(&v.Space)
	s.diagram = v.Space
	if v.Space.Zoom > 0 && s.mainView == diagramView {
		v.Focus = pane.OnLog
	}
	return nil
}
