package runview

import (
	"slices"

	"synod/engine"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/diagram"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/picture/network/scriptuse"
	"synod/ui/internal/picture/network/terminal"
	"synod/ui/internal/picture/pane"
	"synod/ui/internal/session"
)

// Network returns the measurements of the run's network view.
func (r *Run) Network() *network.Network {
	r.ensureScriptScanned()
	r.network.MakeRoomFor(r.Timeline.Cursor().State())
	return r.network
}

// ensureScriptScanned plays a copy of the script in advance, unless that has been done. It records the script's
// choices, and sizes the network picture to fit the states that the script reaches.
func (r *Run) ensureScriptScanned() {
	if r.network != nil {
		return
	}

	states, use := scriptuse.Scan(r.Script, r.Timeline.Start().World)
	r.network = network.New(states...)
	r.scriptUse = use
}

// MessageLabel returns the label of a message at the cursor, and reports whether it is routine.
func (r *Run) MessageLabel(m *engine.Message) (label string, routine bool) {
	return r.Network().Label(r.Timeline.Cursor().State(), m)
}

// MeasureBeside returns the measurements of a second run. Of one that takes this run's steps on the
// same nodes, the cards are in the same places.
func (r *Run) MeasureBeside(second *session.SecondRun) *network.Network {
	states := []*engine.World{second.Pairs.At(r.Timeline.Start()).Right.State()}
	for _, p := range second.Points[:min(len(second.Points), scriptuse.MaxEntries)] {
		if p.Timing.Timed() {
			break
		}
		if p.Parent != nil {
			states = append(states, p.State())
		}
	}
	if second.Points == nil {
		own, _ := scriptuse.Scan(r.Script, r.Timeline.Start().World)
		states = append(states, own[1:]...) // New skips those of other nodes
	}
	return network.New(states...)
}

// NetworkView returns the input for drawing the network of the run in v. It leaves out anything that the user
// must not see: a step hidden by the presenter, facts outside a node's local view, or clues to a prediction.
func (r *Run) NetworkView(v *pane.View) *network.View {
	view := r.newNetworkView(v)
	r.markMessages(view, v)

	if isStepCovered(v) {
		showBeforeStep(view, v)
		return view
	}
	if localView := v.LocalView; localView != nil {
		showLocalView(view, localView)
		return view
	}

	// Before a prediction, only the bare state is drawn: the marks of earlier steps might give the answer away.
	if r.AwaitsPrediction() && !r.Running {
		showBareState(view, v.World)
	}
	if r.IsTimed() && !isSecondOfComparison(v) { // the scheduler belongs to the first run
		r.addSimulatedTime(view)
		view.Caption, view.HasCaption = v.Moment, v.Running
	}
	return view
}

// newNetworkView returns the input for drawing the network at the step in shown, without marks on messages. When
// two runs are compared, r is always the first of them, while shown may belong to either.
func (r *Run) newNetworkView(shown *pane.View) *network.View {
	hasOpenQuestion := shown.Question() != nil
	view := &network.View{
		// The picture must give no answer away.
		HidesGlobalFacts: hidesOutcome(shown), HasOpenQuestion: hasOpenQuestion,
		At:             shown.Point,
		Remaining:      r.Gliding,      // the fraction of the step's animation that is left
		UsesBoxDrawing: r.env.BoxLinks, // draw links with box characters instead of braille
		ASCII:          r.env.ASCII,
	}

	// In a comparison, the picture needs the other run's state to highlight the values that differ.
	if comparison := shown.Diff; comparison != nil {
		view.Compared = comparison.Other
	}

	// The animation belongs to the first run. The second run shares it only if both took the same step.
	firstRunStep := r.View.Point
	if isSecondOfComparison(shown) && shown.Point.Choice != firstRunStep.Choice {
		view.Remaining = noAnimation
	}
	return view
}

// isSecondOfComparison reports whether v shows the second of two compared runs.
func isSecondOfComparison(v *pane.View) bool {
	comparison := v.Diff
	return comparison != nil && comparison.Side == 1
}

// noAnimation is the value of network.View.Remaining for a picture at rest.
const noAnimation = 0

// hidesOutcome reports whether a picture must not show what the last step has brought about, because that might
// answer an open question, or because the presenter has covered it.
func hidesOutcome(v *pane.View) bool {
	return v.HidesOutcome || v.Covered&pane.CoverObserver != 0
}

// isStepCovered reports whether the presenter has covered the sentence that says what v's step did.
func isStepCovered(v *pane.View) bool {
	hasStep := v.Before != nil // the start of a run has none
	return hasStep && v.Covered&pane.CoverSentence != 0
}

// showLocalView makes the picture show the run through one node's eyes, with only what that node can know.
func showLocalView(view *network.View, local *pane.LocalView) {
	view.LocalView = &diagram.LocalView{Node: local.Node, Sight: local.Sight}
}

// showBareState makes the picture show the state w without any trace of the steps that led to it.
func showBareState(view *network.View, w *engine.World) {
	view.UnmarkSteps()
	view.World = w
	view.Remaining = noAnimation
}

// showBeforeStep sets the picture back to just before v's step, and marks the node that is about to act, so that
// the user can guess what it will do.
func showBeforeStep(view *network.View, v *pane.View) {
	view.At = v.Point.Parent
	view.Next = v.Point.Choice
	view.Asked = narrate.Actor(v.World.System(), v.Point.Choice)
	view.Remaining = noAnimation
}

// markMessages tells the view which messages are unimportant, delayed or selected.
func (r *Run) markMessages(view *network.View, v *pane.View) {
	isOnScript := v.Point != nil && !v.Detour && !r.IsTimed() // in simulated time, the scheduler picks the steps
	if isOnScript {
		r.ensureScriptScanned()
		r.scriptUse.MarkAbandoned(view, v.Point)
	}

	if v.Point == r.Timeline.Cursor() {
		view.Delayed = r.Delayed()
	}
	if view.HasOpenQuestion && v.Point == r.Timeline.Cursor() { // the message that arrives next gets a label, but no mark
		if next, _ := r.NextChoice(); next.Verb == engine.DeliverMsg {
			view.Awaited = []engine.Choice{next}
		}
	}

	hasSelectedStep := v.Row() != nil
	if hasSelectedStep && !r.Running && !r.HidesSelection() {
		view.Next = r.previewed
		view.IsSelection = v.IsSelection
	}
}

// addSimulatedTime gives the view the scheduler's state. With motion off, messages rest halfway along their links.
func (r *Run) addSimulatedTime(view *network.View) {
	frame := r.Sim.Frame()
	if r.Running && !r.env.Motion {
		for i := range frame.Messages {
			frame.Messages[i].Progress = 0.5
		}
	}

	view.Time = &frame
	view.Running = r.Running
	view.Queued = r.Queued()
}

// DrawNetwork fills a canvas with the network, and returns its layout.
func (r *Run) DrawNetwork(c *canvas.Canvas, v *network.View) *network.Picture {
	w, h := c.Size()
	pic := terminal.Layout(c, r.Network(), *v, w, h)
	terminal.Draw(c, pic)
	return pic
}

// DrawCondition writes the first standing condition of a status at the right of the last row, which is
// a rule, if it fits. It returns the width that stays free at the left.
func DrawCondition(c *canvas.Canvas, items []network.StatusItem) (free int) {
	w, h := c.Size()
	if len(items) == 0 || items[0].Condition == network.NoCondition {
		return w
	}
	for _, text := range []network.Line{items[0].Long, items[0].Short} {
		padded := slices.Concat(network.Line{{Text: " "}}, text, network.Line{{Text: " "}})
		if x := w - 2 - padded.Width(); x > 0 && text != nil {
			terminal.DrawLine(c, x, h-1, padded)
			return x
		}
	}
	return w
}
