package whatif

import (
	"cmp"
	"fmt"
	"slices"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/internal/playback/outlook"
	"synod/ui/internal/playback/sim"
	"synod/ui/show"
)

// baseline is the rest of a script, from the point at which a what-if leaves it. A recording may be long,
// so its steps are played only when they are needed.
type baseline struct {
	steps []sim.Event
	forks []*sim.Fork // after 0, 1, 2, … of the steps
}

// after returns the script's run after n steps, or nil if it has fewer.
func (b *baseline) after(n int) *sim.Fork {
	for len(b.forks) <= min(n, len(b.steps)) {
		played := len(b.forks) - 1
		next := *b.forks[played]
		if !next.Take(b.steps[played]) {
			b.steps = b.steps[:played] // a script ends at a step that is impossible
			break
		}
		b.forks = append(b.forks, &next)
	}

	if n > len(b.steps) {
		return nil
	}
	return b.forks[n]
}

// reserves reports whether the script, after n steps, keeps the message that c acts on for later.
func (b *baseline) reserves(n int, c engine.Choice) bool {
	if !c.Verb.OfMessage() || n == len(b.steps) {
		return false
	}

	// In simulated time, a message arrives when it is due, so the script keeps back only what is overdue.
	if b.steps[n].Timing.Timed() {
		return b.after(n).IsOverdue(c)
	}

	for i := n + 1; i <= n+MaxRequestSteps && b.after(i) != nil; i++ {
		later := b.after(i).Point.Choice
		c.Verb = later.Verb // a drop or a duplication needs the message as much as a delivery does
		if later.Verb.OfMessage() && later == c {
			return true
		}
	}
	return false
}

// NewRun returns the run that follows a script's steps from a fork.
func NewRun(from sim.Fork, steps []sim.Event) *Run {
	r := newFreeRun(from)
	r.SetConditions(sim.Conditions{}) // the script has all requests and losses
	r.script = &baseline{steps: steps, forks: []*sim.Fork{&from}}
	r.phase = following
	return &r
}

// followScript takes one step, and reports whether there was one. Steps that only this run has come first.
// Then, before an input (a request, a fault or a repair), come those that finish earlier requests. Last comes
// the script's own step; if that is impossible, the loop tries the one after it.
func (r *Run) followScript() bool {
	for r.script.after(r.moment.position+1) != nil {
		before, after := r.script.after(r.moment.position), r.script.after(r.moment.position+1)
		isInput := after.Point.Choice.Verb == engine.CallOp || before.IsInjected(after.Point)

		// If only this run is in simulated time, it is waiting for a timeout. Catching up would take an
		// untimed step, which restarts all timers.
		waitsForTimer := isInput && r.Point.Timing.Timed() && !after.Point.Timing.Timed()
		if !waitsForTimer && r.catchUp(before, after) {
			return true
		}

		// An input waits for the requests that precede it in the script, which shifts all later steps.
		if isInput {
			if r.waitFor(before) {
				return true
			}
			r.Lag = max(r.Lag, r.Now()-after.Now())
		}
		if r.tryScriptStep(before, after, isInput) {
			return true
		}
	}

	// The script has no steps left, but requests that it had finished may still be open here.
	return r.waitFor(r.script.after(r.moment.position))
}

// isReserved reports whether c would take the only copy of a message that the script needs later. If there
// are several copies, as after a retransmission, one is free to take.
func (r *Run) isReserved(c engine.Choice) bool {
	if !r.script.reserves(r.moment.position, c) {
		return false
	}

	delivery := c
	delivery.Verb = engine.DeliverMsg // Twins counts the copies of a message under the choice that delivers it
	hasSpareCopy := r.World().Twins()[delivery] >= 2
	return !hasSpareCopy
}

// maxCatchUpSteps bounds the steps at one moment, since two nodes may answer each other for ever.
const maxCatchUpSteps = 12

// catchUp takes a step that only this run has, such as the delivery of a refusal that the script lacks.
func (r *Run) catchUp(before, after *sim.Fork) bool {
	isEndless := r.moment.ordinal >= maxCatchUpSteps
	return !isEndless && r.CatchUp(before, after, r.isReserved)
}

// waitFor takes a step towards the end of the requests that are open here but finished in the script's run,
// original, and reports whether it did. Without this wait, a read would overtake the write that it should follow.
func (r *Run) waitFor(original *sim.Fork) bool {
	if !r.mayWait() || !r.isBehind(original) {
		return false
	}
	r.waited++

	// Messages that the script never delivers are slow, not lost, so they arrive before any timer fires.
	if !r.Point.Timing.Timed() && r.DeliverOldest(r.isReserved) {
		return true
	}
	if !r.StepExcept(r.isReserved) {
		return false
	}

	// The comparison will tell the user if the script has had a part in a timeout.
	if r.Point.Choice.Verb == engine.FireTimer && r.withheld == "" {
		r.withheld = r.nameWithheld(r.Point.Choice.From)
	}
	return true
}

// nameWithheld names a message from or to a node that could arrive if the script did not keep it for later,
// or returns "". Unless the user is told, the node's timeout looks like the effect of the faults alone.
func (r *Run) nameWithheld(node engine.NodeID) string {
	for _, m := range r.World().Flight() {
		c := m.Choice(engine.DeliverMsg)
		if (c.From == node || c.To == node) && r.CanArrive(c) && r.isReserved(c) {
			return NameMessage(r.World(), c)
		}
	}
	return ""
}

// tryScriptStep moves the run by at most one step, and reports whether it has moved. It takes the script's
// step from before to after, or skips it if it is impossible here. If the clocks have to advance first, it
// only advances them, and the script's step remains next. isInput is set for a request, a fault or a repair.
func (r *Run) tryScriptStep(before, after *sim.Fork, isInput bool) bool {
	c := after.Point.Choice
	snapshot := r.Replay // a copy of all that Repeat changes, including r.Point
	undoesUsersCrash := c.Verb == engine.RestartHost && slices.Contains(r.crashed, c.From)
	isTaken := !undoesUsersCrash && r.Replay.Repeat(before, after)

	tookTwoSteps := isTaken && r.Point.Parent != snapshot.Point
	if tookTwoSteps { // roll back, and redo only the first
		clockStep := r.Point.Parent
		r.Replay = snapshot
		r.Replay.MoveTo(clockStep)
		return true
	}

	r.passScriptStep(after.Point, isInput, isTaken)
	return isTaken
}

// passScriptStep records that the script's step to p was taken or skipped, and makes the following one next.
// isInput is set for a request, a fault or a repair.
func (r *Run) passScriptStep(p *timeline.Point, isInput, isTaken bool) {
	c := p.Choice
	if c.Verb == engine.CallOp {
		r.noteCall(callKey{scriptStep: p.Step}, c, isTaken)
	}
	if isInput && isTaken && !c.Verb.OfMessage() {
		r.waited = 0 // a request, a crash or a repair changes what there is to wait for
	}
	if isInput && !isTaken && !r.isMoot(c) {
		r.skipped = append(slices.Clip(r.skipped), p)
	}

	// The time of a moment counts from the latest step of the script.
	r.moment = moment{position: r.moment.position + 1}
	r.epoch = r.Now()
}

// isMoot reports whether skipping a scripted fault makes no difference, because the user has got there first.
func (r *Run) isMoot(c engine.Choice) bool {
	w := r.World()
	switch c.Verb {
	case engine.CrashHost:
		return c.Kind == "" && !w.HostUp(engine.HostID(c.From))
	case engine.RestartHost:
		return w.HostUp(engine.HostID(c.From))
	case engine.DropMsg:
		return !w.Up(c.From) || !r.CanArrive(c)
	}
	return false
}

// endsLikeScript reports whether the run has the results, the decision and the violations of its script,
// and no further attempt that is stuck.
func (r *Run) endsLikeScript() bool {
	start, end := r.script.after(0), r.script.after(r.moment.position)
	hasSameResult := func(own, scripted *engine.Op) bool {
		return own.ID == scripted.ID && resultOf(&r.Fork, own) == resultOf(end, scripted)
	}
	listOps := func(f *sim.Fork) []*engine.Op {
		ops := opsSince(start.World(), f.World())
		slices.SortFunc(ops, func(a, b *engine.Op) int { return cmp.Compare(a.ID, b.ID) })
		return ops
	}

	return slices.EqualFunc(listOps(&r.Fork), listOps(end), hasSameResult) &&
		slices.Equal(chosenValues(r.World()), chosenValues(end.World())) &&
		slices.Equal(violatedAt(r.Point), violatedAt(end.Point)) &&
		countStuckAttempts(r.World()) <= countStuckAttempts(end.World())
}

// countStuckAttempts returns the number of attempts that can only end in a timeout.
func countStuckAttempts(w *engine.World) (n int) {
	for _, wait := range outlook.Of(w).Waits {
		if !wait.CanFinish && !wait.IsPassive {
			n++
		}
	}
	return n
}

// describeSkipped returns a sentence that names inputs of a script, or "" if there are none.
func describeSkipped(steps []*timeline.Point) string {
	const maxNamed = 2
	if len(steps) == 0 {
		return ""
	}

	// Requests, crashes and restarts come first: a skipped drop is mostly a consequence of those.
	var names, ofMessages []string
	for _, p := range steps {
		if name := Describe(p.Parent.State(), p.Choice); p.Choice.Verb.OfMessage() {
			ofMessages = append(ofMessages, name)
		} else {
			names = append(names, name)
		}
	}
	names = append(names, ofMessages...)
	if len(names) > maxNamed {
		names = append(names[:maxNamed], fmt.Sprintf("%d more", len(names)-maxNamed))
	}
	return show.Clean("Skipped from the script: " + prose.List(names) + ".")
}
