// Package callqueue follows queued requests. Such a request waits until its client is idle, and is given up if the idle
// client refuses it. The type parameters stand for engine.Choice (C) and *timeline.Point (P).
package callqueue

import "slices"

// State is an engine.World.
type State[C any] interface {
	Due(call C) (isDue bool, refusal error)
}

// FirstDue returns the oldest call of a queue that can be made in w, or false if there is none.
func FirstDue[C any](queue []C, w State[C]) (first C, ok bool) {
	for _, call := range queue {
		if isDue, _ := w.Due(call); isDue {
			return call, true
		}
	}
	return first, false
}

// After returns what is left of a queue after a step from the state w. The step may make one of its calls.
func After[C comparable](queue []C, w State[C], step C) []C {
	return AfterFunc(queue, func(call C) C { return call }, w, step)
}

// AfterFunc is After for a queue whose elements hold a call.
func AfterFunc[E any, C comparable](queue []E, callOf func(E) C, w State[C], step C) (left []E) {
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

// Tracker follows the queue while a script plays. The zero value is ready.
type Tracker[P, C comparable] struct {
	Calls []C // at the script's position, oldest first

	after map[P][]C // as the step to a point has left them
}

// Add queues a call.
func (t *Tracker[P, C]) Add(call C) { t.Calls = append(slices.Clip(t.Calls), call) }

// Cancel removes the newest call, if there is one.
func (t *Tracker[P, C]) Cancel() { t.Calls = t.Calls[:max(0, len(t.Calls)-1)] }

// Step notes a step from the state w to a point.
func (t *Tracker[P, C]) Step(w State[C], step C, to P) {
	t.Calls = After(t.Calls, w, step)
	if t.after == nil {
		t.after = map[P][]C{}
	}

	delete(t.after, to)
	if len(t.Calls) > 0 {
		t.after[to] = t.Calls
	}
}

// Jump notes a jump to a point. It discards the calls that were queued there after the step to it.
func (t *Tracker[P, C]) Jump(to P) { t.Calls = t.after[to] }
