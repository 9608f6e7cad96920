package runscreen

import (
	tea "charm.land/bubbletea/v2"

	"synod/engine/timeline"
	"synod/ui/pane"
)

// diagram has the keys of the sequence diagram.
type diagram struct {
	*shared
	screen  *Screen
	options pane.Space // carried over to the next run
}

// toggleCauses marks in the sequence diagram which steps happened before the selected one.
func (d *diagram) toggleCauses() tea.Cmd {
	return d.withWholeDiagram(func() {
		d.annotateDiagram(func(o *pane.Space) { o.Causes, o.Clocks = !o.Causes || o.Clocks, false })
	})
}

// toggleClocks shows the vector clocks in the sequence diagram.
func (d *diagram) toggleClocks() tea.Cmd {
	return d.withWholeDiagram(func() {
		d.annotateDiagram(func(o *pane.Space) { o.Clocks, o.Causes = !o.Clocks, false })
	})
}

// withWholeDiagram makes a change to the sequence diagram after which it needs every step of the run.
func (d *diagram) withWholeDiagram(change func()) tea.Cmd {
	return d.afterWalk("Preparing the diagram", func(p *timeline.Point) { d.run.View.Prepare(p.Step) }, change)
}

// annotateDiagram changes the annotations of the sequence diagram, which has the focus while it
// has any. If the diagram was not in the main pane, it opens with only the requested annotation.
func (d *diagram) annotateDiagram(change func(*pane.Space)) {
	v := &d.run.View
	if d.screen.mainView != diagramView {
		d.screen.toggleView(diagramView)
		v.Space.Causes, v.Space.Clocks = false, false
	}
	change(&v.Space)
	v.Focus = pane.OnLog
	if !v.Space.Causes && !v.Space.Clocks {
		v.Focus, v.Scroll = pane.OnNext, 0
	}
	d.options = v.Space
}

func (d *diagram) rotateDiagram() tea.Cmd {
	return d.reshapeDiagram(func(o *pane.Space) { o.Right = !o.Right })
}

func (d *diagram) zoomDiagram(by int) tea.Cmd {
	return d.withWholeDiagram(func() {
		d.reshapeDiagram(func(o *pane.Space) { o.Zoom = max(0, min(pane.Farthest, o.Zoom-by)) })
	})
}

// reshapeDiagram changes the direction or zoom of the sequence diagram, and opens it if it is not
// visible. Zoomed out it takes the focus, for scrolling through the run.
func (d *diagram) reshapeDiagram(change func(*pane.Space)) tea.Cmd {
	v := &d.run.View
	visibleBelow := d.plan.form == panesForm && d.plan.mode == nil && d.plan.Below.H != 0
	if d.screen.mainView != diagramView && !visibleBelow {
		d.screen.toggleView(diagramView)
	}
	change(&v.Space)
	d.options = v.Space
	if v.Space.Zoom > 0 && d.screen.mainView == diagramView {
		v.Focus = pane.OnLog
	}
	return nil
}
