package runscreen

import (
	"fmt"
	"slices"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/narrate/moments"
	"synod/ui/internal/picture/algorithm"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/picture/pane"
	"synod/ui/internal/screen/part/compare"
	"synod/ui/internal/screen/part/runview"
	"synod/ui/internal/session"
	"synod/ui/internal/widget/layout"
)

// clickAction is what a click asks the screen to do.
type clickAction uint8

const (
	ignoreClick clickAction = iota
	dragBorder
	pinNode
	seekPoint
	explainStep
	clickLine

	// These may change the run.
	seekScript
	openMenu
	answerQuestion
	selectChoice
	takeChoice
)

// interpretClick returns the action for a click on a target. The right button opens a menu, and so does
// the left one on a message, a link, and a card in the frame.
func interpretClick(p *plan, r *runview.Run, at tea.Mouse, target canvas.Target, inNetwork bool) clickAction {
	if at.Button == tea.MouseRight {
		return openMenu
	}
	switch t := target.(type) {
	case pane.NodeTarget:
		if inNetwork && p.form == frameForm && !p.local {
			return openMenu
		}
		return pinNode
	case algorithm.Stop:
		return clickLine
	case pane.PointTarget:
		return seekPoint
	case moments.FutureStepTarget:
		return seekScript
	case pane.AnswerTarget:
		return answerQuestion
	case pane.RowTarget:
		// The line "next: …" is a button for the next step, even if that step delivers a message.
		under := p.paneAt(at.X, at.Y)
		isNextStepLine := under == nextStepPane || under == selectionPane
		isDelivery := int(t) < len(r.View.Rows) && r.View.Rows[t].Choice.Verb == engine.DeliverMsg
		switch {
		case r.Running, isDelivery && !isNextStepLine:
			return openMenu
		case r.View.Selected == int(t):
			return takeChoice
		}
		return selectChoice
	case network.Target:
		if t.Peer != "" || isInFlight(r.View.World, t.Choice) {
			return openMenu
		}
	}
	switch isText := target == (runview.NarrationTarget{}) || p.Narration.Contains(at.X, at.Y); {
	case p.division.BorderAt(at.X, at.Y) != layout.Offsets{}:
		return dragBorder
	case isText && !r.Running && !p.local && !p.showsAlgorithm():
		return explainStep
	}
	return ignoreClick
}

// isInFlight reports whether c is the delivery of a message that is in flight.
func isInFlight(w *engine.World, c engine.Choice) bool {
	for _, e := range w.Flight() {
		if e.Choice(engine.DeliverMsg) == c {
			return true
		}
	}
	return false
}

// Click handles a click of the mouse, which may start a drag.
func (s *Screen) Click(at tea.Mouse, target canvas.Target) tea.Cmd {
	if s.showsTextSlide() {
		return nil
	}
	if c, ok := s.mode.(*compare.SideBySide); ok && c.IsInSecondPicture(at.X, at.Y) {
		return nil // only the first run takes steps
	}
	_, inNetwork := target.(network.Target)
	target = resolveTarget(&s.run.View, target)
	action := interpretClick(s.plan, s.run, at, target, inNetwork)
	if s.plan.layers.readOnly && action >= seekScript {
		return nil
	}
	switch r := s.run; action {
	case dragBorder:
		s.dragBorder(s.plan.division.BorderAt(at.X, at.Y), at)
	case pinNode:
		node := engine.NodeID(target.(pane.NodeTarget))
		s.dragNode(node)
		r.NodePinned = !r.NodePinned || r.View.Node != node // a second click unpins it
		r.View.Node = node
	case seekPoint:
		s.dragTimeline(at.Y)
		return s.jumpTo(target.(pane.PointTarget).Point)
	case seekScript:
		s.dragTimeline(at.Y)
		return s.seekAhead(int(target.(moments.FutureStepTarget)))
	case openMenu:
		return s.openMenu(at, target)
	case answerQuestion:
		return s.course.answerQuestion(int(target.(pane.AnswerTarget)))
	case selectChoice:
		r.SelectChoice(int(target.(pane.RowTarget)))
	case takeChoice:
		return s.takeSelected()
	case explainStep:
		return s.toggleAlgorithm()
	case clickLine:
		return s.clickLine(target.(algorithm.Stop))
	}
	return nil
}

func (s *shared) jumpTo(p *timeline.Point) tea.Cmd {
	if !p.On(s.run.Timeline.Line()) {
		s.run.GoToBranch(p.Branch)
	}
	return s.seekStep(p.Step)
}

// Scroll seeks when the mouse is over the timeline or the small diagram, and elsewhere moves in the pane under it.
func (s *Screen) Scroll(at tea.Mouse, by int) {
	switch under := s.plan.paneAt(at.X, at.Y); {
	case s.plan.Timeline.Contains(at.X, at.Y), under == recentStepsPane:
		s.seekAhead(s.withinReach(s.run.Timeline.Cursor().Step + by))
	case under == algorithmView, under == lineNotePane:
		s.moveSelectedLine(by)
	case under == nodePane, s.plan.local:
		s.run.CycleNode(by)
	case under == panelView, under == s.plan.mainView && (s.run.View.Focus == pane.OnLog || s.scrollsDiagram()):
		s.selection().scroll(by)
	default:
		s.run.MoveChoice(by)
	}
}

// startDrag calls onMove for each move of the mouse, as long as the screen has a run.
func (s *shared) startDrag(onMove func(at tea.Mouse)) {
	s.host.StartDrag(func(at tea.Mouse) {
		if s.run != nil {
			onMove(at)
		}
	})
}

// dragBorder moves a border with the mouse, as far as the layout allows.
func (s *Screen) dragBorder(direction layout.Offsets, from tea.Mouse) {
	initial := s.plan.division.Offsets
	s.startDrag(func(at tea.Mouse) {
		s.borders.setOffsets(layout.Offsets{W: initial.W + direction.W*(at.X-from.X), H: initial.H + direction.H*(at.Y-from.Y)})
	})
}

// dragNode moves a node to the place of each node that the mouse passes.
func (s *shared) dragNode(node engine.NodeID) {
	over := node
	s.startDrag(func(at tea.Mouse) {
		t, ok := s.host.Canvas().TargetAt(at.X, at.Y).(pane.NodeTarget) // the cards of the network stay in place
		if !ok || engine.NodeID(t) == over {
			return
		}
		over = engine.NodeID(t)
		if over == node || !s.run.View.MoveHost(node, over) {
			return
		}
		s.host.SetStatus(fmt.Sprintf(msgNodeMoved, node))
		s.run.View.Cache.Invalidate()
		s.host.Redraw() // so that the click targets match the new order
	})
}

// dragTimeline goes to each point on row y of the timeline that the mouse comes near.
func (s *shared) dragTimeline(y int) {
	s.startDrag(func(at tea.Mouse) {
		for _, dx := range [...]int{0, 1, -1, 2, -2} {
			switch t := s.host.Canvas().TargetAt(at.X+dx, y).(type) {
			case pane.PointTarget:
				s.jumpTo(t.Point)
			case moments.FutureStepTarget:
				s.seekAhead(int(t))
			default:
				continue
			}
			s.host.Redraw()
			return
		}
	})
}

// resolveTarget translates a click on the network into the target that the same thing has in the
// other panes. Links, and choices that have no row, stay as they are.
func resolveTarget(v *pane.View, target canvas.Target) canvas.Target {
	t, ok := target.(network.Target)
	switch {
	case !ok || t.Peer != "":
		return target
	case t.Host != "":
		return pane.NodeTarget(v.World.System().NodesOn(t.Host)[0])
	}
	isClicked := func(row session.NextStep) bool {
		return row.Choice == t.Choice || (row.NeedsArguments && row.Choice.From == t.Choice.From && row.Choice.Kind == t.Choice.Kind)
	}
	if i := slices.IndexFunc(v.Rows, isClicked); i >= 0 {
		return pane.RowTarget(i)
	}
	return target
}
