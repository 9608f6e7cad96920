package sim

import (
	"slices"
	"strings"

	"synod/engine"
)

// Replay is a fork that repeats another run, the original, from a different state. Latencies depend on
// step numbers, so scheduling the run again would shift unrelated messages. Instead, a message or a
// timer that both runs have acts when it did in the original. Only the others act when they are due.
type Replay struct {
	Fork
	Calls []Fork // the original after each request that has yet to be repeated
}

// NewReplay returns a replay that starts at f. Its only requests and losses are those of the original.
func NewReplay(f Fork) *Replay {
	f.Clients, f.Loss = false, 0
	return &Replay{Fork: f}
}

// CatchUp takes one step that only this run has, and that is due before the original's step from
// before to after. It reports whether there was one. Without simulated time, every message is due.
func (r *Replay) CatchUp(before, after *Fork) bool {
	if r.repeatCall() {
		return true
	}
	isTimed := after.Point.Timing.Timed()
	c, at, ok := r.schedule.nextEvent(r.Settings, r.Now(), func(c engine.Choice) bool {
		return !isTimed && c.Verb != engine.DeliverMsg || r.isShared(c, before) || r.isDelayed(c) || r.World().Legal(c) != nil
	})
	if !isTimed {
		return ok && r.take(c, after.Point.Timing)
	}
	return ok && at < after.Now() && r.takeAt(c, at)
}

// Repeat takes the counterpart of the original's step from before to after, and reports whether it did.
func (r *Replay) Repeat(before, after *Fork) bool {
	c, timing := after.Point.Choice, after.Point.Timing
	switch {
	case c.Verb == engine.CallOp:
		r.Calls = append(r.Calls, *after)
		return r.repeatCall()
	case c.Verb == engine.Wait && timing.Timed(): // takeAt advances the clocks
	case c.Verb == engine.DropMsg && !before.canArrive(c) && r.canArrive(c):
	case c.Verb == engine.FireTimer && timing.Timed() && !r.sharesTimer(c, before) && !before.schedule.isEarly(Event{c, timing}):
	default:
		match, err := r.World().Match(before.World(), c)
		return err == nil && r.takeLike(match, after)
	}
	return false
}

// Step takes the next step after the end of the original, and reports whether there was one.
func (r *Replay) Step() bool { return r.repeatCall() || r.Fork.Step() }

// takeLike takes a choice at the time of the original's last step.
func (r *Replay) takeLike(c engine.Choice, original *Fork) bool {
	timing := original.Point.Timing
	if !timing.Timed() {
		return r.take(c, timing)
	}
	r.Latency = latencyOf(timing)
	return r.takeAt(c, original.Now())
}

// repeatCall makes the next request once those that preceded it in the original have ended, so that a
// read still follows the same writes. It reports whether the request had its turn.
func (r *Replay) repeatCall() bool {
	if len(r.Calls) == 0 {
		return false
	}
	original := &r.Calls[0]
	for _, op := range r.World().History().AllPending() {
		if op.Client == original.Point.Choice.From || original.World().History().Pending(op.Client) == nil {
			return false
		}
	}
	r.Calls = r.Calls[1:]
	r.takeLike(r.redirectCall(original), original)
	return true
}

// redirectCall returns the original's last call. It is addressed to this run's leader if it went to the
// original's, or if its client was looking for a leader after a failure that this run does not have.
func (r *Replay) redirectCall(original *Fork) engine.Choice {
	call, to := original.Point.Choice, r.World()
	isSearch := original.hasFailed(call.From) && !r.hasFailed(call.From)
	args, server := engine.SplitVia(call.Args())
	if server == "" || !isLeader(original.World(), server) && !isSearch || isLeader(to, server) {
		return call
	}
	for _, n := range to.System().Nodes() {
		if isLeader(to, n.ID) {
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

// canArrive reports whether the receiver of a message is up and its link is not cut.
func (f *Fork) canArrive(c engine.Choice) bool {
	w, sys := f.World(), f.World().System()
	return w.Node(c.From) != nil && w.Node(c.To) != nil && w.Up(c.To) && !w.Cut(sys.HostOf(c.From), sys.HostOf(c.To))
}

// isShared reports whether the message or timer that c acts on is pending in the original too.
func (r *Replay) isShared(c engine.Choice, original *Fork) bool {
	if c.Verb == engine.FireTimer {
		return r.sharesTimer(c, original)
	}
	return original.canArrive(c) == r.canArrive(c) && slices.ContainsFunc(original.schedule.messages, func(m transit) bool {
		other := m.Choice(c.Verb)
		return other == c || other.SameAddress(c) && r.World().SentAt(other) < 0
	})
}

// maxTimerShift is how far apart a timer may have started in two runs to count as the same.
const maxTimerShift = DefaultLatency

func (r *Replay) sharesTimer(c engine.Choice, original *Fork) bool {
	isFired := func(t countdown) bool { return t.node == c.From && t.fires == c.Kind }
	here, there := r.schedule.timers, original.schedule.timers
	i, k := slices.IndexFunc(here, isFired), slices.IndexFunc(there, isFired)
	return i >= 0 && k >= 0 && (here[i].start-there[k].start).Abs() <= maxTimerShift
}
