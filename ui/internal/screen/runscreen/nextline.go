package runscreen

import (
	"fmt"
	"slices"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/canvas"
	"synod/ui/internal/playback/sim"
	"synod/ui/internal/screen/intervene"
	"synod/ui/internal/screen/runview"
	"synod/ui/internal/widget/keymap"
	"synod/ui/pane"
	"synod/ui/show"
)

// arrangeNextLine fills the line above the key bar. It has the keys that matter now, or else the next step.
// A viewer, who presses no keys, sees the recorded action there.
func (p *plan) arrangeNextLine(in *situation) {
	if in.viewed != nil || in.isExport {
		p.place(actionPane, p.Choices, padded)
		return
	}

	switch advice := p.advise(in); {
	case advice.keys != nil:
		isNextStepShownElsewhere := in.run.Browsing || p.mainView == detailsView
		p.hidesNext = !isNextStepShownElsewhere
		p.banner = advice
		p.place(bannerPane, p.Choices, bare)
	case in.run.Running || p.following: // the banner of a challenge, or the invitation to one, stays
		p.place(bannerPane, p.Choices, bare)
	default:
		p.place(nextStepPane, p.Choices, padded)
	}
}

// offer returns the banner of a piece of advice.
func offer(text string, keys ...keymap.Hint) banner {
	return banner{text: text, style: canvas.Plain.Bold(), keys: keys}
}

// advise returns the keys that matter more than the next step does, if there are any.
func (p *plan) advise(in *situation) banner {
	r, v, hint := in.run, &p.view, in.keys.Hint
	switch {
	case p.local:
		return offer("Only what "+r.NodeName(v.Node)+" knows.", hint("select", "another node"), hint("fog", "see everything"))
	case v.Page+1 < p.pages:
		return offer("", hint("forward", fmt.Sprintf("read on (%d of %d)", v.Page+1, p.pages)))
	case p.following, r.Asks(), r.OffersWalk(): // each of these names its own keys
		return banner{}
	case r.Browsing && !r.Running:
		return offer("", hint("take", "take this step"), hint("select", fmt.Sprintf("another (%d of %d)", v.Selected+1, len(v.Rows))), hint("close", "back"))
	case in.editing:
		return banner{}
	}

	if advice := adviseOnFaults(in, v); advice.keys != nil {
		return advice
	}
	return adviseOnRun(in, v)
}

// adviseOnFaults returns the keys that are useful after the user has injected a fault, such as undo and compare,
// or an empty banner. A what-if is a script that goes on after such a fault. The most specific advice comes first.
func adviseOnFaults(in *situation, v *pane.View) banner {
	r, hint := in.run, in.keys.Hint
	last := r.LastIntervention()
	undo, compare := hint("take back", last.UndoHint()), hint("beside", "compare")

	isFaultShown := last.Fault != nil && isDescribed(v, last.Fault)
	hasDelayedMessages := r.Delayed() != ""
	isLineFree := r.Running && in.banner.text == ""
	scriptGoesOn := r.IsInWhatIf() && r.IsReplaying() && !r.AtScript()
	isWhatIfOver := r.IsInWhatIf() && !r.IsReplaying() && r.HidesSelection()

	switch {
	case isFaultShown && last.IsDelay():
		return offer("", hint("delay", "release it"), undo, compare)
	case hasDelayedMessages && r.Timed() && r.Idle():
		return offer("Only delayed messages are left.", hint("delay", "release"), hint("client", "request"), compare)
	case scriptGoesOn && last.Fault == v.Point:
		return offer("What if?", hint("forward", "the script goes on"), hint("take back", "undo"), compare)
	case isWhatIfOver && !r.Running:
		return offer("The what-if ends here.", compare, undo)
	case r.Running && describeTimerWait(r) != "":
		return offer(describeTimerWait(r), hint("forward", "skip the wait"))
	case last.Fault != nil && (isFaultShown || isLineFree || show.NewViolation(v.Point) >= 0):
		return offer("", undo, hint("beside", last.CompareHint()))
	}
	return banner{}
}

// adviseOnRun returns the keys for a run that waits for the user, or has ended.
func adviseOnRun(in *situation, v *pane.View) banner {
	r, hint := in.run, in.keys.Hint
	switch {
	case r.LateProposal != nil && r.Running:
		return offer("Your proposal came too late.", hint("reset", "start over with it"))
	case awaitsFirstRequest(r):
		return offer("The cluster waits for you.", hint("client", intervene.NameRequests(r)), hint("clients", "automatic clients"))
	case r.Running:
		return banner{}
	case r.AsksLater():
		return offer("", hint("forward", "a question about this step"))
	case v.GoesBack():
		return offer("", hint("forward", "rewind, and see another way that this can go"))
	case hasEnded(r) && in.config.Follower == nil:
		return adviseAtEnd(in)
	case !hasEnded(r) && r.HidesSelection() && r.Asked == nil:
		return offer("Nothing is pending.", hint("client", intervene.NameRequests(r)), hint("select", "other steps"))
	}
	return banner{}
}

// adviseAtEnd returns the ways on from the last step of a script.
func adviseAtEnd(in *situation) banner {
	hint := in.keys.Hint
	again, why := hint("start", "watch again"), hint("rule", "explain this step")
	switch {
	case in.onFoundRun:
		return offer("The end.", hint("script", "back to your run"), why)
	case in.run.Script.Head.Lesson.ID != "":
		return offer("", hint("forward", "go on with the lesson"))
	case in.hasNextScene:
		return offer("The end.", again, hint("next", "next scenario"), why)
	case offersEditor(in.run): // the keys to edit and save need the rest of the line
		return offer("The end.", again, hint("leave", "leave"))
	}
	return offer("The end.", again, why, hint("leave", "leave"))
}

// hasEnded reports whether the cursor is at the last step of a scenario that leaves nothing to do.
func hasEnded(r *runview.Run) bool {
	at := r.Time.Cursor()
	hasTask := r.Exercising() || r.AsksLater() || r.Trial() != nil
	return !r.Unscripted && !r.Free && !hasTask && r.Coming() == nil && at == r.Player.At() && at.Parent != nil
}

// isDescribed reports whether the text is about the step to a point. While running, that is not the last step.
func isDescribed(v *pane.View, step *timeline.Point) bool {
	return v.Point == step || (v.Running && v.Moment != nil && v.Moment.Step == step.Step)
}

// describeTimerWait returns a sentence if a request is pending, no message moves, and a timeout comes next.
func describeTimerWait(r *runview.Run) string {
	w := r.View.World
	next, _ := r.Upcoming()
	isTimeout := next.Verb == engine.FireTimer && !w.System().Role(next.From).Timer(next.Kind).Periodic
	if !isTimeout || len(w.History().AllPending()) == 0 {
		return ""
	}
	if slices.ContainsFunc(r.Sim.Frame().Messages, func(m sim.Message) bool { return !m.Waiting }) {
		return ""
	}
	return "No message is moving: the run waits for " + show.OnScreen(w.System(), string(next.From)) + "'s timer."
}

// drawNextStep draws the selected step and, where they fit, the keys that act on the selection.
func (f *frame) drawNextStep(c *canvas.Canvas, v *pane.View) {
	selectionPane.draw(f, c, v)

	var keys []keymap.Hint
	if v.IsSelection && v.Row() != nil && v.Row().Blocked == "" {
		keys = append(keys, f.keys.Hint("take", "take it"))
	}
	if len(v.Rows) > 1 {
		keys = append(keys, f.keys.Hint("select", "another"))
	}

	// The keys go right after the last character, because the key bar may overflow into the end of this row.
	end, _ := c.Size()
	for end > 0 && c.In(canvas.Rect{X: end - 1, W: 1, H: 1}).Empty(0) {
		end--
	}
	f.bannerBar.Draw(c, end+2, keys)
}
