package runscreen

import (
	"fmt"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/canvas"
	"synod/ui/internal/compare"
	"synod/ui/internal/layout"
	"synod/ui/internal/moments"
	"synod/ui/internal/network"
	"synod/ui/pane"
)

// Click selects what is under the mouse, or takes it if it is already selected. It also starts
// dragging a node, the timeline or a border. The right button opens a menu, and so does the left
// one on what cannot be selected: a link, a moving message, and a node in the network layout.
func (s *Screen) Click(at tea.Mouse, target canvas.Target) tea.Cmd {
	if c, ok := s.mode.(*compare.Comparison); ok && c.IsInSecondPicture(at.X, at.Y) {
		return nil // only the first run takes steps
	}
	target = s.resolveTarget(target)
	if at.Button == tea.MouseRight || s.hasOnlyMenu(target) {
		return s.openMenu(at, target)
	}
	r := s.run
	switch t := target.(type) {
	case pane.NodeTarget:
		node := engine.NodeID(t)
		s.dragNode(node)
		r.NodePinned = !r.NodePinned || r.View.Node != node // a second click unpins it
		r.View.Node = node
	case pane.PointTarget:
		s.dragTimeline(at.Y)
		return s.jumpTo(t.Point)
	case moments.Ahead:
		s.dragTimeline(at.Y)
		return s.seekAhead(int(t))
	case pane.AnswerTarget:
		return s.answerQuestion(int(t))
	case pane.RowTarget:
		if r.View.Selected == int(t) {
			return s.takeSelected()
		}
		r.SelectChoice(int(t))
	case nil:
		if border := s.layout.BorderAt(at.X, at.Y); border != nil && s.hasMovableBorders() && !s.isTooSmall() {
			s.dragBorder(border, at)
		} else if s.layout.Narration.Contains(at.X, at.Y) && !r.Running {
			return s.showRuleCard()
		}
	}
	return nil
}

func (s *Screen) hasOnlyMenu(target canvas.Target) bool {
	switch t := target.(type) {
	case pane.NodeTarget:
		return s.showsNetworkLayout()
	case pane.RowTarget:
		return s.run.Running
	case network.Target:
		return t.Peer != ""
	}
	return false
}

func (s *Screen) jumpTo(p *timeline.Point) tea.Cmd {
	s.run.Jump(p)
	return s.Notify("")
}

// Scroll seeks when the mouse is over the timeline or the small diagram, and elsewhere moves in the pane under it.
func (s *Screen) Scroll(at tea.Mouse, by int) {
	switch r, l := s.run, &s.layout; {
	case l.Timeline.Contains(at.X, at.Y), s.showsNetworkLayout() && l.Below.Contains(at.X, at.Y):
		s.seekAhead(r.Time.Cursor().Step + by)
	case l.Choices.Contains(at.X, at.Y), s.showsNetworkLayout() && s.mainView == pictureView:
		r.MoveChoice(by)
	case l.Main.Contains(at.X, at.Y) && s.mainView == pictureView:
		r.CycleNode(by)
	default:
		s.scrollView(by)
	}
}

// startDrag calls onMove for each move of the mouse, as long as the screen has a run.
func (s *Screen) startDrag(onMove func(at tea.Mouse)) {
	s.host.StartDrag(func(at tea.Mouse) {
		if s.run != nil {
			onMove(at)
		}
	})
}

// dragBorder moves a border with the mouse, as far as the layout allows.
func (s *Screen) dragBorder(border *layout.Border, from tea.Mouse) {
	initial := s.layout.Offsets
	s.startDrag(func(at tea.Mouse) {
		s.offsets = initial
		s.offsets.Drag(border, at.X-from.X, at.Y-from.Y)
		s.arrangePanes()
		s.offsets = s.layout.Offsets
	})
}

// dragNode moves a node to the place of each node that the mouse passes.
func (s *Screen) dragNode(node engine.NodeID) {
	over := node
	s.startDrag(func(at tea.Mouse) {
		t, ok := s.host.Canvas().At(at.X, at.Y).(pane.NodeTarget) // the cards of the network stay in place
		if !ok || engine.NodeID(t) == over {
			return
		}
		over = engine.NodeID(t)
		if over == node || !s.run.View.Arrange(node, over) {
			return
		}
		s.host.SetStatus(fmt.Sprintf(msgNodeMoved, node))
		s.run.View.Cache.Changed()
		s.host.Redraw() // so that the click targets match the new order
	})
}

// dragTimeline goes to each point on row y of the timeline that the mouse comes near.
func (s *Screen) dragTimeline(y int) {
	s.startDrag(func(at tea.Mouse) {
		for _, dx := range [...]int{0, 1, -1, 2, -2} {
			switch t := s.host.Canvas().At(at.X+dx, y).(type) {
			case pane.PointTarget:
				s.jumpTo(t.Point)
			case moments.Ahead:
				s.seekAhead(int(t))
			default:
				continue
			}
			s.host.Redraw()
			return
		}
	})
}
