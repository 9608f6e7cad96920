package pane

import (
	"slices"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/diagram"
)

// maxLookBack is the number of steps before the cursor that DrawRecentSteps considers, so that its cost does
// not depend on the length of the run.
const maxLookBack = 200

// DrawRecentSteps draws the steps up to the cursor as an upright sequence diagram. Routine steps in simulated time,
// such as heartbeats, are left out.
func DrawRecentSteps(c *canvas.Canvas, v *View) {
	plain := *v
	plain.SequenceOptions, plain.Focus = SequenceOptions{}, OnNext
	s := newSequenceView(&plain)
	s.diagram.Terse = true
	room, first := s.diagram.SetCanvas(c)-s.diagram.CursorLength(), v.Point
	var worlds []*engine.World
	s.diagram.Moments = make([]diagram.Moment, 0, max(0, room))
	for p := v.Point; p.Parent != nil && p.Parent.World != nil && v.Point.Step-p.Step < maxLookBack; p = p.Parent {
		if v.isRoutine(p) {
			continue
		}
		m := s.momentAt(p.Step)
		room -= s.diagram.MomentLength(&m)
		if room < 0 && len(s.diagram.Moments) > 0 {
			break
		}
		s.diagram.Moments, worlds, first = append(s.diagram.Moments, m), append(worlds, p.World), p.Parent
	}
	worlds = append(worlds, first.World)
	if len(s.diagram.Moments) > 0 {
		s.diagram.CurrentStep = s.diagram.Moments[0].Step
	}
	slices.Reverse(s.diagram.Moments)
	slices.Reverse(worlds)
	s.diagram.AddBars(worlds)
	s.diagram.Bars = slices.DeleteFunc(s.diagram.Bars, func(b diagram.Bar) bool { return b.Kind == diagram.PendingBar })
	if first.Parent == nil { // later, lanes would come and go as the steps scroll
		s.dropUnusedLanes()
	}
	s.diagram.Draw()
}

// dropUnusedLanes removes the lanes that have no event, except those of which quorums consist.
func (s *sequenceView) dropUnusedLanes() {
	var members diagram.Moment
	for i, lane := range s.diagram.Lanes {
		if slices.ContainsFunc(lane.Nodes, func(id engine.NodeID) bool { return s.sys.Role(id).Hub }) {
			members.Dots = append(members.Dots, diagram.Dot{Lane: i})
		}
	}
	if len(members.Dots) < len(s.diagram.Lanes) {
		s.diagram.Next = &members // Keep spares the lanes of the next step
		s.diagram.LimitLanes(0)
		s.diagram.Next, s.diagram.Hidden = nil, 0
	}
}

// isRoutine reports whether a step in simulated time is of no interest: it has no outcome, and it is
// a wait, a periodic timer or the fate of a message such as a heartbeat.
func (v *View) isRoutine(p *timeline.Point) bool {
	if !p.Timing.Timed() || len(v.cachedStepText(p).events) > 0 {
		return false
	}
	if p.Choice.Verb == engine.FireTimer {
		return !narrate.IsNotable(p)
	}
	_, routine := v.messageLabel(p.Parent.World, p.Choice)
	return routine || p.Choice.Verb == engine.Wait
}

// messageLabel applies View.Label to the message that choice c acts on in w. It returns "" if there
// is no such message or no Label.
func (v *View) messageLabel(w *engine.World, c engine.Choice) (label string, routine bool) {
	if v.Label == nil || !c.Verb.OfMessage() {
		return "", false
	}
	c.N, c.Deviation = 0, ""
	for _, e := range w.Flight() {
		if e.From == c.From && e.To == c.To && e.Choice(c.Verb) == c {
			return v.Label(e.Message)
		}
	}
	return "", false
}
