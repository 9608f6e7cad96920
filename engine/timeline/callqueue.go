package timeline

import (
	"slices"

	"synod/engine"
)

// A queued request waits until its client is idle, and is given up if the idle client refuses it.

// FirstDue returns the oldest call of a queue that can be made in w, or false if there is none.
func FirstDue(queue []engine.Choice, w *engine.World) (first engine.Choice, ok bool) {
	for _, call := range queue {
		if isDue, _ := w.Due(call); isDue {
			return call, true
		}
	}
	return first, false
}

// QueueAfter returns what is left of a queue after a step from the state w. The step may make one of its calls.
func QueueAfter(queue []engine.Choice, w *engine.World, step engine.Choice) []engine.Choice {
	return QueueAfterFunc(queue, func(call engine.Choice) engine.Choice { return call }, w, step)
}

// QueueAfterFunc is QueueAfter for a queue whose elements hold a call.
func QueueAfterFunc[E any](queue []E, callOf func(E) engine.Choice, w *engine.World, step engine.Choice) (left []E) {
	isMade := false
	for _, e := range queue {
		if !isMade && callOf(e) == step {
			isMade = true
		} else if _, refusal := w.Due(callOf(e)); refusal == nil {
			left = append(left, e)
		}
	}
	return left
}

// CallQueue follows the queue while a script plays. The zero value is ready.
type CallQueue struct {
	Calls []engine.Choice // at the script's position, oldest first

	after map[*Point][]engine.Choice // as the step to a point has left them
}

// Add queues a call.
func (q *CallQueue) Add(call engine.Choice) { q.Calls = append(slices.Clip(q.Calls), call) }

// Cancel removes the newest call, if there is one.
func (q *CallQueue) Cancel() { q.Calls = q.Calls[:max(0, len(q.Calls)-1)] }

// Step notes a step from the state w to a point.
func (q *CallQueue) Step(w *engine.World, step engine.Choice, to *Point) {
	q.Calls = QueueAfter(q.Calls, w, step)
	if q.after == nil {
		q.after = map[*Point][]engine.Choice{}
	}

	delete(q.after, to)
	if len(q.Calls) > 0 {
		q.after[to] = q.Calls
	}
}

// Jump notes a jump to a point. It discards the calls that were queued there after the step to it.
func (q *CallQueue) Jump(to *Point) { q.Calls = q.after[to] }
