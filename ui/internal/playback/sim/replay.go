package sim

import (
	"slices"
	"strings"
	"time"

	"synod/engine"
	"synod/ui/internal/playback/delay"
)

// Replay is a fork that repeats another run, the original, from a different state. A message or a timer
// that both runs have acts when it did in the original. Only the others act when they are due.
//
// Its methods take the original's next step as the forks before and after it.
type Replay struct {
	Fork
	Lag time.Duration // how far this run has fallen behind the original
}

// NewReplay returns a replay that starts at f. Its only requests and losses are those of the original.
func NewReplay(f Fork) *Replay {
	f.Clients, f.Loss = false, 0
	return &Replay{Fork: f}
}

// CatchUp takes one step that only this run has, and that is due before the original's step. It reports
// whether there was one. Without simulated time, every message is due.
func (r *Replay) CatchUp(before, after *Fork, isReserved func(engine.Choice) bool) bool {
	isExcluded := func(c engine.Choice) bool {
		return r.isShared(c, before) || isReserved(c) || r.World().Legal(c) != nil
	}
	if !after.Point.Timing.Timed() {
		return r.DeliverOldest(isExcluded)
	}

	c, at, ok := r.nextEvent(isExcluded)
	isDue := ok && at < after.Now()+r.Lag
	if !isDue {
		return false
	}
	return r.advanceClocks(c, at) || r.takeAt(c, at) // advancing the clocks is a step of its own
}

// Repeat takes the counterpart of the step that leads the original run from before to after, at the same
// time plus Lag, and reports whether it could. That may be preceded by a wait that advances the clocks.
func (r *Replay) Repeat(before, after *Fork) bool {
	p := after.Point

	r.copyDelays(before.World(), delay.Before(p)) // they stand even if the step itself is impossible here

	c, found := r.findCounterpart(before, after)
	if !found {
		return false
	}

	isRelease := before.Delayed.Has(p.Choice) && !after.Delayed.Has(p.Choice)
	if isRelease {
		r.Delayed = r.Delayed.Without(c)
	}
	if r.keepsBack(c) { // the user has delayed this message, but only in this run
		return false
	}

	if !p.Timing.Timed() {
		r.Lag = 0 // simulated time starts again from zero in both runs
		return r.take(c, p.Timing)
	}

	r.Adopt(p.Timing)
	at := max(r.Now(), after.Now()+r.Lag)
	r.advanceClocks(c, at)
	return r.takeAt(c, at)
}

// copyDelays delays the counterparts of deliveries that are delayed in a state of the original run.
func (r *Replay) copyDelays(original *engine.World, deliveries []engine.Choice) {
	for _, delivery := range deliveries {
		if match, err := r.World().Match(original, delivery); err == nil {
			r.Delayed = r.Delayed.With(match)
		}
	}
}

// findCounterpart returns the choice in this run that corresponds to the original's step.
func (r *Replay) findCounterpart(before, after *Fork) (c engine.Choice, found bool) {
	c = after.Point.Choice
	isScheduled := after.Point.Timing.Timed() && !before.IsInjected(after.Point)
	switch {
	case c.Verb == engine.CallOp:
		c = r.RedirectCall(after)
	case c.Verb == engine.Wait && isScheduled: // this run advances its clocks when it needs to
		return c, false
	case c.Verb == engine.DropMsg && !before.CanArrive(c) && r.CanArrive(c):
		// The message was lost to a crash or a cut that this run does not have.
		return c, false
	case c.Verb == engine.FireTimer && isScheduled && !r.sharesTimer(c, before):
		// A timer that started at another time fires when it is due here.
		return c, false
	}

	c, err := r.World().Match(before.World(), c)
	return c, err == nil && r.World().Legal(c) == nil
}

// keepsBack reports whether c acts on a message of which no copy may move.
func (f *Fork) keepsBack(c engine.Choice) bool {
	mayMove := func(m transit) bool { return !m.isKeptBack && m.Choice(c.Verb) == c }
	return f.Delayed.Has(c) && !slices.ContainsFunc(f.present().messages, mayMove)
}

// IsOverdue reports whether the message that c acts on is still in flight after it was due.
func (f *Fork) IsOverdue(c engine.Choice) bool {
	return slices.ContainsFunc(f.schedule.messages, func(m transit) bool { return m.due < f.Now() && m.Choice(c.Verb) == c })
}

// RedirectCall returns the original's last call. It is addressed to this run's leader if it went to the
// original's, or if its client was looking for a leader after a failure that this run does not have.
func (r *Replay) RedirectCall(original *Fork) engine.Choice {
	call, w := original.Point.Choice, r.World()
	args, server := engine.SplitVia(call.Args())
	if server == "" || isLeader(w, server) {
		return call
	}

	seeksLeader := original.hasFailed(call.From) && !r.hasFailed(call.From)
	if !isLeader(original.World(), server) && !seeksLeader {
		return call
	}

	for _, n := range w.System().Nodes() {
		if isLeader(w, n.ID) {
			call.Key = strings.Join(append(args, "via", string(n.ID)), " ")
		}
	}
	return call
}

// hasFailed reports whether a client's last finished request did not succeed.
func (f *Fork) hasFailed(client engine.NodeID) bool {
	for op := range f.World().History().Recent() {
		if op.Client == client && op.Outcome != engine.Pending {
			return op.Outcome != engine.OK
		}
	}
	return false
}

// CanArrive reports whether the receiver of a message is up and its link is not cut.
func (f *Fork) CanArrive(c engine.Choice) bool {
	w, sys := f.World(), f.World().System()
	return w.Node(c.From) != nil && w.Node(c.To) != nil && w.Up(c.To) && !w.Cut(sys.HostOf(c.From), sys.HostOf(c.To))
}

// isShared reports whether the message or timer that c acts on is pending in the original too.
func (r *Replay) isShared(c engine.Choice, original *Fork) bool {
	if c.Verb == engine.FireTimer {
		return r.sharesTimer(c, original)
	}
	if original.CanArrive(c) != r.CanArrive(c) {
		return false
	}

	// A fault may change a message's contents. So a message of the original with the same address counts too,
	// unless it has an exact counterpart of its own in this run.
	isInFlightHere := func(other engine.Choice) bool { return r.World().SentAt(other) >= 0 }
	return slices.ContainsFunc(original.schedule.messages, func(m transit) bool {
		other := m.Choice(c.Verb)
		return other == c || (other.SameAddress(c) && !isInFlightHere(other))
	})
}

// maxTimerShift is how far apart a timer may have started in two runs to count as the same.
const maxTimerShift = DefaultLatency

// sharesTimer reports whether the timer that c fires has started at about the same time in both runs.
func (r *Replay) sharesTimer(c engine.Choice, original *Fork) bool {
	isFired := func(t countdown) bool { return t.node == c.From && t.fires == c.Kind }
	here, there := r.schedule.timers, original.schedule.timers
	i, k := slices.IndexFunc(here, isFired), slices.IndexFunc(there, isFired)
	if i < 0 || k < 0 {
		return false
	}

	shift := here[i].start - r.Lag - there[k].start
	return shift.Abs() <= maxTimerShift
}
