package runscreen

import (
	"fmt"

	tea "charm.land/bubbletea/v2"

	"synod/engine/timeline"
	"synod/ui/internal/picture/pane"
	"synod/ui/internal/screen/part/compare"
	"synod/ui/internal/screen/part/runview"
)

// ToggleFog shows or closes the selected node's local view. If the model checker has found a state
// that a node cannot tell from this one, it compares the two instead.
func (s *Screen) ToggleFog() tea.Cmd {
	if s.run.Inquiry.OffersTwin() {
		return s.compareIndistinguishable()
	}
	if s.local {
		s.local = false
		return s.announceView()
	}
	return s.afterWalk("Following the node", func(p *timeline.Point) { s.run.SightAt(p) }, func() {
		s.CloseMode()
		s.local, s.zoomed = true, false
		s.host.SetStatus("")
	})
}

func (s *Screen) compareIndistinguishable() tea.Cmd {
	second, node, description, err := s.run.Inquiry.OpenTwin()
	if err != nil {
		return s.Notify(err.Error())
	}
	s.showComparison(compare.NewIndistinguishable(s, second, node, description), second.Selector)
	s.run.View.Node = node
	return s.Notify(fmt.Sprintf(msgIndistinguishable, node))
}

// showsLocalView reports whether the screen shows only what one node can know, either of a single run or of two
// compared runs. The rest is said to be "in fog".
func (c *viewChoices) showsLocalView() bool {
	comparison, comparing := c.mode.(*compare.SideBySide)
	return c.local || (comparing && comparison.InFog())
}

// visibleView returns a copy of the plan's view. In a local view, it hides what the node cannot know.
func (p *plan) visibleView(r *runview.Run) *pane.View {
	v := p.view
	if p.local {
		v.LocalView, v.Rows = &pane.LocalView{Node: v.Node, Sight: r.SightAt(v.Point)}, nil
	}
	return &v
}
