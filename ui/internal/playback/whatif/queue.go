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
func (a *Account) Queued(t *timeline.Timeline) []Request {
	return a.queueAt(t.Cursor(), a.actionsBetween(t.Cursor(), t.Next()).Lines)
}

// QueuedBefore returns the requests that waited when the step to p was taken.
func (a *Account) QueuedBefore(p *timeline.Point) []Request {
	return a.steps[p].queueBefore
}

// QueuedAfter returns the requests that still waited after the step to p.
func (a *Account) QueuedAfter(p *timeline.Point) []Request { return a.steps[p].queue }

// HasStaleQueue reports whether the step to p was taken with other requests waiting than the step before it leaves now.
func (a *Account) HasStaleQueue(p *timeline.Point) bool {
	return !slices.Equal(a.QueuedBefore(p), a.queueAt(p.Parent, a.steps[p].inputs))
}

// queueAt returns the requests that wait at p after the given inputs there.
func (a *Account) queueAt(p *timeline.Point, inputs []script.Entry) []Request {
	queue := a.steps[p].queue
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

// queueAfterStep returns what is left of a queue after the step to p, which may make one of its calls. A call that its
// idle client has refused is given up.
func queueAfterStep(queue []Request, p *timeline.Point) (left []Request) {
	isMade := false
	for _, request := range queue {
		switch {
		case !isMade && request.Choice == p.Choice:
			isMade = true
		case !IsIdle(p.Parent.State(), request.Choice.From) || p.Parent.State().Legal(request.Choice) == nil:
			left = append(left, request)
		}
	}
	return left
}

// IsIdle reports whether a client is up, and waits for no response.
func IsIdle(w *engine.World, client engine.NodeID) bool {
	return w.Node(client) != nil && w.Up(client) && w.History().Pending(client) == nil
}
