package runscreen

import (
	"fmt"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/canvas"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/playback/moments"
	"synod/ui/internal/screen/compare"
	"synod/ui/internal/screen/runview"
	"synod/ui/internal/widget/layout"
	"synod/ui/pane"
)

// mouse handles clicks, drags, the wheel and context menus.
type mouse struct {
	*shared
	screen *Screen
}

// click selects what is under the mouse, or takes it if it is already selected. It also starts
// dragging a node, the timeline or a border. The right button opens a menu, and so does the left
// one on what cannot be selected: a link, a moving message, and a node in the network layout.
func (m *mouse) click(at tea.Mouse, target canvas.Target) tea.Cmd {
	if c, ok := m.plan.mode.(*compare.Comparison); ok && c.IsInSecondPicture(at.X, at.Y) {
		return nil // only the first run takes steps
	}
	_, isCard := target.(network.Target)
	target = m.resolveTarget(target)
	opensMenu := at.Button == tea.MouseRight || m.hasOnlyMenu(target, isCard)
	if m.plan.layers.readOnly && (opensMenu || m.changesRun(at, target)) {
		return nil
	}
	if opensMenu {
		return m.openMenu(at, target)
	}
	r := m.run
	switch t := target.(type) {
	case pane.NodeTarget:
		node := engine.NodeID(t)
		m.dragNode(node)
		r.NodePinned = !r.NodePinned || r.View.Node != node // a second click unpins it
		r.View.Node = node
	case pane.PointTarget:
		m.dragTimeline(at.Y)
		return m.jumpTo(t.Point)
	case moments.Ahead:
		m.dragTimeline(at.Y)
		return m.seekAhead(int(t))
	case pane.AnswerTarget:
		return m.screen.course.answerQuestion(int(t))
	case pane.RowTarget:
		if r.View.Selected == int(t) {
			return m.screen.selection.takeSelected()
		}
		r.SelectChoice(int(t))
	case runview.NarrationTarget:
		if !r.Running {
			return m.screen.setup.showRuleCard()
		}
	case nil:
		if border := m.plan.division.BorderAt(at.X, at.Y); border != (layout.Offsets{}) {
			m.dragBorder(border, at)
		} else if m.plan.Narration.Contains(at.X, at.Y) && !r.Running {
			return m.screen.setup.showRuleCard()
		}
	}
	return nil
}

// changesRun reports whether a click would change the run, or open a menu that does.
func (m *mouse) changesRun(at tea.Mouse, target canvas.Target) bool {
	switch target.(type) {
	case pane.PointTarget, pane.NodeTarget:
		return false
	case nil:
		return at.Button == tea.MouseLeft && m.plan.Narration.Contains(at.X, at.Y) // the rule card has switches
	}
	return true
}

func (m *mouse) hasOnlyMenu(target canvas.Target, isCard bool) bool {
	switch t := target.(type) {
	case pane.NodeTarget:
		return m.plan.form == networkForm && isCard && !m.plan.local
	case pane.RowTarget:
		return m.run.Running
	case network.Target:
		return t.Peer != ""
	}
	return false
}

func (m *mouse) jumpTo(p *timeline.Point) tea.Cmd {
	if !p.On(m.run.Time.Line()) {
		m.run.Visit(p.Branch)
	}
	return m.seekStep(p.Step)
}

// scroll seeks when the mouse is over the timeline or the small diagram, and elsewhere moves in the pane under it.
func (m *mouse) scroll(at tea.Mouse, by int) {
	switch under := m.plan.paneAt(at.X, at.Y); {
	case m.plan.Timeline.Contains(at.X, at.Y), under == recentStepsPane:
		m.seekAhead(m.run.Time.Cursor().Step + by)
	case under == nodePane, m.plan.local:
		m.run.CycleNode(by)
	case under == m.plan.mainView && m.run.View.Focus == pane.OnLog:
		m.screen.selection.scrollView(by)
	default:
		m.run.MoveChoice(by)
	}
}

// startDrag calls onMove for each move of the mouse, as long as the screen has a run.
func (m *mouse) startDrag(onMove func(at tea.Mouse)) {
	m.host.StartDrag(func(at tea.Mouse) {
		if m.run != nil {
			onMove(at)
		}
	})
}

// dragBorder moves a border with the mouse, as far as the layout allows.
func (m *mouse) dragBorder(direction layout.Offsets, from tea.Mouse) {
	initial := m.plan.division.Offsets
	m.startDrag(func(at tea.Mouse) {
		m.screen.setOffsets(layout.Offsets{W: initial.W + direction.W*(at.X-from.X), H: initial.H + direction.H*(at.Y-from.Y)})
	})
}

// dragNode moves a node to the place of each node that the mouse passes.
func (m *mouse) dragNode(node engine.NodeID) {
	over := node
	m.startDrag(func(at tea.Mouse) {
		t, ok := m.host.Canvas().At(at.X, at.Y).(pane.NodeTarget) // the cards of the network stay in place
		if !ok || engine.NodeID(t) == over {
			return
		}
		over = engine.NodeID(t)
		if over == node || !m.run.View.Arrange(node, over) {
			return
		}
		m.host.SetStatus(fmt.Sprintf(msgNodeMoved, node))
		m.run.View.Cache.Changed()
		m.host.Redraw() // so that the click targets match the new order
	})
}

// dragTimeline goes to each point on row y of the timeline that the mouse comes near.
func (m *mouse) dragTimeline(y int) {
	m.startDrag(func(at tea.Mouse) {
		for _, dx := range [...]int{0, 1, -1, 2, -2} {
			switch t := m.host.Canvas().At(at.X+dx, y).(type) {
			case pane.PointTarget:
				m.jumpTo(t.Point)
			case moments.Ahead:
				m.seekAhead(int(t))
			default:
				continue
			}
			m.host.Redraw()
			return
		}
	})
}
