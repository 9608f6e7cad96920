package whatif

import (
	"slices"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
)

// Request is a call of the user that waits until its client is idle.
type Request struct {
	Choice engine.Choice
	Step   int // at which it was queued
}

// Queued returns the requests that wait at the cursor, oldest first. The queue belongs to a point, so rewinding and
// undoing restore it.
func (l *InputLog) Queued(t *timeline.Timeline) []Request {
	return l.queueAt(t.Cursor(), l.actionsBetween(t.Cursor(), t.Next()).Lines)
}

// QueuedBefore returns the requests that waited when the step to p was taken.
func (l *InputLog) QueuedBefore(p *timeline.Point) []Request {
	return l.steps[p].queueBefore
}

// QueuedAfter returns the requests that still waited after the step to p.
func (l *InputLog) QueuedAfter(p *timeline.Point) []Request { return l.steps[p].queue }

// HasStaleQueue reports whether the step to p was taken with other requests waiting than the step before it leaves now.
func (l *InputLog) HasStaleQueue(p *timeline.Point) bool {
	return !slices.Equal(l.QueuedBefore(p), l.queueAt(p.Parent, l.steps[p].inputs))
}

// queueAt returns the requests that wait at p after the given inputs there.
func (l *InputLog) queueAt(p *timeline.Point, inputs []script.Entry) []Request {
	queue := l.steps[p].queue
	for _, e := range inputs {
		switch {
		case e.Kind != script.Queue:
		case e.Hides == 0:
			queue = append(slices.Clip(queue), Request{Choice: e.Choice, Step: p.Step})
		case len(queue) > 0:
			queue = queue[:len(queue)-1]
		}
	}
	return queue
}

// queueAfterStep returns what is left of a queue after the step to p.
func queueAfterStep(queue []Request, p *timeline.Point) []Request {
	if len(queue) == 0 { // the usual case needs no state
		return nil
	}
	return timeline.QueueAfterFunc(queue, func(r Request) engine.Choice { return r.Choice }, p.Parent.State(), p.Choice)
}
