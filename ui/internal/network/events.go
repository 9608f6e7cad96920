package network

import (
	"slices"

	"synod/engine"
	"synod/engine/timeline"
)

// This file marks what has just happened: decisions, losses and deliveries.

const (
	// decisionMillis is how long a decision stays lit while time runs.
	decisionMillis = 600
	// maxRecentSteps bounds the search for recent decisions.
	maxRecentSteps = 64
)

// addDecisions lights the quorums of the last step, or of the last moments while time runs.
func (f *frame) addDecisions() {
	if f.At == nil || f.hidesOutcome() {
		return
	}
	age := int64(0)
	for p, steps := f.At, 0; p.Parent != nil && age < decisionMillis && steps < maxRecentSteps; p, steps = p.Parent, steps+1 {
		if word := f.decisionOf(p); word != "" {
			f.lightQuorums(f.explain(p), word)
		}
		age += p.Timing.Delay
		if !f.Running || !p.Timing.Timed() {
			break
		}
	}
}

// decisionOf returns the word for what the step to a point decided, or "".
func (f *frame) decisionOf(p *timeline.Point) string {
	if p.World == nil || p.Parent.World == nil {
		return ""
	}
	for _, kind := range f.sys.Protocol().Facts {
		if kind.Decision != "" && p.World.Facts().Count(kind.ID) > p.Parent.World.Facts().Count(kind.ID) {
			return sanitize(kind.Decision)
		}
	}
	return ""
}

// explain returns the step that led to a point, which is computed only once.
func (n *Network) explain(p *timeline.Point) *engine.Step {
	if _, known := n.explained[p]; !known {
		if len(n.explained) >= maxRecentSteps {
			clear(n.explained)
		}
		n.explained[p] = p.Explain()
	}
	return n.explained[p]
}

func (f *frame) lightQuorums(step *engine.Step, word string) {
	if step == nil {
		return
	}
	for _, q := range step.Quorums {
		for _, id := range q.Nodes {
			h, counter := f.byID[id], f.byID[q.By]
			if h == nil {
				continue
			}
			f.decision[h.index] = word
			f.legend.add(legendDecision, Span{"━", Good}, "quorum: "+word)
			if counter != nil && counter != h && !f.cuts.has(h, counter) {
				route := f.plan.route(h, counter)
				f.lightLink(route, 0, len(route.Path), Good, Recent)
			}
		}
	}
}

// addLosses adds a burst for each message that has just been lost.
func (f *frame) addLosses() {
	if f.Eyes != nil {
		return
	}
	if c := f.lastChoice(); c.Verb == engine.DropMsg {
		if step := f.explain(f.At); step != nil && step.Taken != nil && !f.isRecentLoss(step.Taken) {
			f.addBurst(step.Taken, 0.55, 0.45*(1-f.Remaining))
		}
	}
	if f.Time != nil {
		for _, loss := range slices.Backward(f.Time.Losses) {
			f.addBurst(loss.Message, min(0.93, loss.Progress), loss.Age)
		}
	}
}

func (f *frame) isRecentLoss(m *engine.Message) bool {
	if f.Time == nil || len(f.Time.Losses) == 0 {
		return false
	}
	return f.Time.Losses[len(f.Time.Losses)-1].Choice(engine.DropMsg) == m.Choice(engine.DropMsg)
}

// addBurst marks the place of a loss with a cross and rays that spread with its age. The label is
// shown only while time stands still.
func (f *frame) addBurst(m *engine.Message, progress, age float64) {
	from, to, look := f.byID[m.From], f.byID[m.To], f.lookOf(m)
	path := f.plan.route(from, to).Path
	if f.cuts.has(from, to) {
		progress = min(1, 2*progress) * f.border.reach(path)
	}
	lines, s := []Line{{{"✗", Danger | Bold}}}, atPosition
	if !f.Running {
		s = anywhereOnLink
		f.addIdleLink(from, to)
		for _, label := range slices.Backward(look.labels) {
			lines = slices.Insert(lines, 0, Line{{" ✗ " + label + " ", Danger | Filled | Bold}})
		}
	}
	for _, line := range lines {
		at, found := f.room.findOnPath(path, path.index(progress), line.Width(), s)
		if !found {
			continue
		}
		f.addMark(Mark{Text: Text{at.x, at.y, line}})
		f.legend.add(legendLoss, Span{"✗", Danger | Bold}, "lost")
		if age < 0.7 && !(f.Running && look.symbol != "") {
			f.rays = append(f.rays, raysAround(at, line.Width(), age)...)
		}
		return
	}
}

func raysAround(at spot, width int, age float64) (rays []Text) {
	distance := 1 + int(age*2) + width/6
	for i, ray := range []string{"╲", "╱", "╱", "╲"} {
		rays = append(rays, Text{at.x + width/2 + distance*(i%2*2-1), at.y + i/2*2 - 1, Line{{ray, Danger}}})
	}
	return rays
}

// addRays draws the rays of the bursts on the cells that the chips have left free.
func (f *frame) addRays() {
	for _, ray := range f.rays {
		f.addMark(Mark{Text: ray})
	}
}

// addDelivery lights the way by which the last message came. If it was answered, the answer shows
// that way already.
func (f *frame) addDelivery() {
	c := f.lastChoice()
	from, to := f.byID[c.From], f.byID[c.To]
	if c.Verb != engine.DeliverMsg || from == to || slices.ContainsFunc(f.pic.Chips, func(chip Chip) bool {
		return int(chip.Messages[0].Sent) == f.World.Steps() && chip.Route.To == from.id
	}) {
		return
	}
	route := f.plan.route(from, to)
	f.lightLink(route, 0, len(route.Path), Muted, Recent)
	for point := len(route.Path) - 1; point > len(route.Path)*3/4; point-- {
		x, y := route.Path[point].Cell()
		angle := route.Path.angleAt(point)
		if f.addMark(Mark{Text: Text{x, y, Line{{arrowFor(angle, f.ASCII), Plain | Arrow}}}, Angle: angle}) {
			return
		}
	}
}
