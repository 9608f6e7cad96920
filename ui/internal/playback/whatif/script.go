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
	if b.steps[n].Timing.Timed() { // time orders the other messages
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

// followScript takes the next step on the way through the script, and reports whether there was one.
func (r *Run) followScript() bool {
	for r.script.after(r.moment.position+1) != nil {
		before, after := r.script.after(r.moment.position), r.script.after(r.moment.position+1)
		isInput := after.Point.Choice.Verb == engine.CallOp || before.IsInjected(after.Point)

		// A step outside simulated time restarts all timers, so it must not interrupt a wait for one.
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
		if r.repeat(before, after, isInput) {
			return true
		}
	}

	// The script has no steps left, but requests that it had finished may still be open here.
	return r.waitFor(r.script.after(r.moment.position))
}

// isReserved reports whether c takes a message that the script keeps for later. A retransmission may arrive.
func (r *Run) isReserved(c engine.Choice) bool {
	if !r.script.reserves(r.moment.position, c) {
		return false
	}

	c.Verb = engine.DeliverMsg
	copiesInFlight := r.World().Twins()[c]
	return copiesInFlight < 2
}

// maxCatchUpSteps bounds the steps at one moment, since two nodes may answer each other for ever.
const maxCatchUpSteps = 12

// catchUp takes a step that only this run has, such as the delivery of a refusal that the script lacks.
func (r *Run) catchUp(before, after *sim.Fork) bool {
	isEndless := r.moment.ordinal >= maxCatchUpSteps
	return !isEndless && r.CatchUp(before, after, r.isReserved)
}

// waitFor takes a step towards the end of the requests that the script has finished by some point, and
// reports whether it did. Without this wait, a read would overtake the write that it is meant to follow.
// Messages that the script never delivers are slow, not lost, and this is when they arrive.
func (r *Run) waitFor(original *sim.Fork) bool {
	if !r.mayWait() || !r.isBehind(original) {
		return false
	}
	r.waited++

	if !r.Point.Timing.Timed() && r.DeliverOldest(r.isReserved) {
		return true
	}
	if !r.StepExcept(r.isReserved) {
		return false
	}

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

// repeat takes the script's next step, and reports true, or else skips it.
func (r *Run) repeat(before, after *sim.Fork, isInput bool) bool {
	c, start := after.Point.Choice, r.Replay
	undoesUsersCrash := c.Verb == engine.RestartHost && slices.Contains(r.crashed, c.From)
	isTaken := !undoesUsersCrash && r.Repeat(before, after)

	// If the clocks had to advance first, only that step is kept, and the script's step is next again.
	tookTwoSteps := isTaken && r.Point.Parent != start.Point
	if tookTwoSteps {
		start.MoveTo(r.Point.Parent)
		r.Replay = start
		return true
	}

	if c.Verb == engine.CallOp {
		r.noteCall(callKey{scriptStep: after.Point.Step}, c, isTaken)
	}
	if isInput && isTaken && !c.Verb.OfMessage() {
		r.waited = 0 // a request, a crash or a repair changes what there is to wait for
	}
	if isInput && !isTaken && !r.isMoot(c) {
		r.skipped = append(slices.Clip(r.skipped), after.Point)
	}

	r.moment = moment{position: r.moment.position + 1}
	r.epoch = r.Now()
	return isTaken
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
