package explain

import (
	"slices"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/delay"
)

// InputTracker follows the events of a script, and describes the delays and the queued requests that it gives up. Such
// a line belongs to the next step, so it does not survive a jump. The zero value is ready.
type InputTracker struct {
	pending []statedInput                     // the lines since the last move
	left    []statedInput                     // those that a jump has left since the last step
	earlier map[*timeline.Point][]statedInput // those of the latest step from a point
	queue   timeline.CallQueue
}

// statedInput is a line that delays a message or queues a request.
type statedInput struct {
	choice engine.Choice // the delivery or the call
	name   string        // "The delay of P1's Accept to A2"
	byUser bool
}

// Add notes the next event. If that is a step, it returns a sentence for each input that the step gives up.
func (t *InputTracker) Add(ev *script.Event) (sentences []string) {
	if ev.Entry == nil || ev.Err != nil || ev.Skipped {
		return nil
	}

	switch e := ev.Entry; e.Kind {
	case script.Delay, script.Queue:
		t.addInput(ev)
	case script.Back:
		t.left, t.pending = append(t.left, t.pending...), nil
		t.queue.Jump(ev.Point)
		if e.Hides == script.Undone { // the jump's own line says that the user has taken these back
			isByUser := func(in statedInput) bool { return in.byUser }
			t.left = slices.DeleteFunc(t.left, isByUser)
			t.setEarlier(ev.Point, slices.DeleteFunc(t.earlier[ev.Point], isByUser))
		}
	case script.Choose:
		return t.addStep(ev.Point)
	}
	return nil
}

// addInput notes a delay or a queued request, or the cancellation of the latest one.
func (t *InputTracker) addInput(ev *script.Event) {
	e, w := ev.Entry, ev.Point.State()
	isQueue := e.Kind == script.Queue
	input, ok := describeInput(ev)

	switch {
	case e.Hides == script.Undone:
		for i, in := range slices.Backward(t.pending) {
			if isQueue == (in.choice.Verb == engine.CallOp) {
				t.pending = slices.Delete(t.pending, i, i+1)
				break
			}
		}
		if isQueue {
			t.queue.Cancel()
		}
	case isQueue:
		t.pending = append(t.pending, statedInput{e.Choice, nameQueued(w, e.Choice), input.ByUser})
		t.queue.Add(e.Choice)
	case ok:
		t.pending = append(t.pending, statedInput{input.Choice, "The delay of " + NameMessage(w, input.Choice), input.ByUser})
	}
}

// addStep notes the step to p, and describes the inputs that it gives up.
func (t *InputTracker) addStep(p *timeline.Point) (sentences []string) {
	for _, in := range slices.Concat(t.left, t.earlier[p.Parent]) {
		isInForce := slices.Contains(t.queue.Calls, in.choice) || delay.Set(p.Timing.Delayed).Has(in.choice)
		if sentence := narrate.Clean(in.name + " is given up, because the run has gone back."); !isInForce &&
			!slices.Contains(sentences, sentence) {
			sentences = append(sentences, sentence)
		}
	}

	before := p.Parent.State()
	for _, call := range t.queue.Calls {
		if _, err := before.Due(call); err != nil {
			sentences = append(sentences, narrate.Clean(nameQueued(p.State(), call)+" is given up: "+err.Error()+"."))
		}
	}

	t.setEarlier(p.Parent, t.pending)
	t.left, t.pending = nil, nil
	t.queue.Step(before, p.Choice, p)
	return sentences
}

func (t *InputTracker) setEarlier(p *timeline.Point, inputs []statedInput) {
	if t.earlier == nil {
		t.earlier = map[*timeline.Point][]statedInput{}
	}

	delete(t.earlier, p)
	if len(inputs) > 0 {
		t.earlier[p] = inputs
	}
}

// Finish returns a sentence for each request that still waits when the script ends in the state w.
func (t *InputTracker) Finish(w *engine.World) (sentences []string) {
	for _, call := range t.queue.Calls {
		sentences = append(sentences, narrate.Clean(nameQueued(w, call)+" is not sent before the run ends."))
	}
	return sentences
}

// nameQueued returns a name such as "c1's queued get(lunch)".
func nameQueued(w *engine.World, call engine.Choice) string {
	return nameNode(w.System(), call.From) + "'s queued " + FormatCall(w.System(), call)
}
