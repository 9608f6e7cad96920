package sim

import (
	"slices"
	"strings"
	"time"

	"synod/engine"
	"synod/engine/declare"
	"synod/ui/internal/narrate/delay"
)

// Replay is a fork that repeats another run, the original, from a different state. A message or a timer
// that both runs have acts when it did in the original. Only the others act when they are due.
//
// Its methods take the original's next step as the forks before and after it.
type Replay struct {
	Fork
	Lag time.Duration // how far this run has fallen behind the original
	// KeepsServers selects the calls that go to their server even if that has crashed only in the replay.
	KeepsServers KeptServers
}

// KeptServers is a set of calls that a Replay does not redirect, as earlier releases did not. Each includes those before it.
type KeptServers uint8

const (
	keepsNoServer      KeptServers = iota
	keepsDefaultServer             // of a call without "via"
	keepsEveryServer
)

// With returns the smallest set that also has call.
func (k KeptServers) With(call engine.Choice) KeptServers {
	if _, named := call.SplitVia(); named != "" {
		return keepsEveryServer
	}
	return max(k, keepsDefaultServer)
}

// FindServer returns the server that a call goes to in w, or "" if it names none and its client does not tell.
func FindServer(w *engine.World, call engine.Choice) engine.NodeID {
	_, named := call.SplitVia()
	if routing := declare.RoleOf(w.System(), call.From).Routing; routing != nil && named == "" {
		return routing.FindServer(w, call)
	}
	return named
}

// CatchUp takes one extra step that the original run lacks, such as the delivery of a message that only the
// replay has sent. The step must be due before the original's next step, which leads from before to after.
// CatchUp reports whether it took a step. It never takes a choice that the caller has reserved.
func (r *Replay) CatchUp(before, after *Fork, isReserved func(engine.Choice) bool) bool {
	isExcluded := func(c engine.Choice) bool {
		return r.isPendingInOriginal(c, before) || isReserved(c) || r.World().Legal(c) != nil
	}
	if !after.Point.Timing.Timed() { // without simulated time, every message is due
		return r.DeliverOldestExcept(isExcluded)
	}

	extra, due, found := r.nextEvent(isExcluded)
	originalStepDue := after.Now() + r.Lag // the replay runs this much behind the original
	if !found || due >= originalStepDue {
		return false
	}
	return r.stepTowards(extra, due)
}

// Repeat replays one step of the original run, and reports whether that was possible. before and after are the
// original's states around the step. If the hosts' clocks have to advance first, Repeat takes two steps.
//
// A message that the original delays or releases at this step is delayed or released in the replay too.
// The replay's other delays stay in force.
func (r *Replay) Repeat(before, after *Fork) bool {
	step := after.Point

	// New delays precede the step, so they apply even if the step is impossible.
	newlyDelayed := delay.Before(step)
	r.addMatchingDelays(before.World(), newlyDelayed)

	c, found := r.findCounterpart(before, after)
	if !found {
		return false
	}

	isReleasedInOriginal := before.Delayed.Has(step.Choice) && !after.Delayed.Has(step.Choice)
	copiesDelayed := c.Verb == engine.DupMsg && after.Delayed.Has(step.Choice)
	if !isReleasedInOriginal && !copiesDelayed && r.isHeldBack(c) { // the user has delayed this message, but only in the replay
		return false
	}
	return r.takeAtTimeOf(c, after, isReleasedInOriginal)
}

// takeAtTimeOf takes c with the time, the seed and the latency of the original run's last step, and reports whether
// c was possible. If the replay has fallen behind the original, as by waiting for a timeout, c is later by that
// amount (r.Lag). If endsDelay is set, c's message is no longer delayed after c.
func (r *Replay) takeAtTimeOf(c engine.Choice, original *Fork, endsDelay bool) bool {
	release := func() {
		if endsDelay {
			r.Delayed = r.Delayed.Without(c)
		}
	}

	timing := original.Point.Timing
	if !timing.Timed() {
		r.Lag = 0 // an untimed step resets simulated time in both runs
		release()
		return r.take(c, timing)
	}

	r.Adopt(timing) // copies the seed and the latency
	at := max(r.Now(), original.Now()+r.Lag)
	r.advanceClocksIfReadBy(c, at) // a host that checks a lease while handling c must see the new time
	release()
	return r.takeAt(c, at)
}

// addMatchingDelays delays the replay's messages that match the given deliveries of the original run.
func (r *Replay) addMatchingDelays(original *engine.World, deliveries []engine.Choice) {
	for _, delivery := range deliveries {
		if match, err := r.World().Match(original, delivery); err == nil {
			r.Delayed = r.Delayed.With(match)
		}
	}
}

// findCounterpart translates the original run's step from before to after into a legal choice of the replay.
// It returns false if the replay has to skip that step.
func (r *Replay) findCounterpart(before, after *Fork) (counterpart engine.Choice, found bool) {
	if !r.shouldRepeat(before, after) {
		return engine.Choice{}, false
	}

	wanted := after.Point.Choice
	if wanted.Verb == engine.CallOp {
		wanted = r.avoidCrashedServer(r.RedirectCall(after), before) // the replay may have another leader
	}

	counterpart, err := r.World().Match(before.World(), wanted)
	return counterpart, err == nil && r.World().Legal(counterpart) == nil
}

// shouldRepeat reports whether the replay should copy the original run's step from before to after. It should
// not if the step's cause exists only in the original.
func (r *Replay) shouldRepeat(before, after *Fork) bool {
	c := after.Point.Choice
	isByScheduler := after.Point.Timing.Timed() && !before.IsInjected(after.Point)

	switch {
	case c.Verb == engine.DropMsg:
		isBlockedOnlyInOriginal := !before.CanArrive(c) && r.CanArrive(c) // by a crash or a cut
		return !isBlockedOnlyInOriginal
	case c.Verb == engine.Wait && isByScheduler:
		return false // the replay advances its own clocks when it needs to
	case c.Verb == engine.FireTimer && isByScheduler:
		return r.sharesTimer(c, before) // a timer that has started at another time keeps its own due time
	}
	return true
}

// isHeldBack reports whether the user has delayed the message of c, and no identical copy is free to take its place.
func (f *Fork) isHeldBack(c engine.Choice) bool {
	if !f.Delayed.Has(c) {
		return false
	}

	hasFreeCopy := slices.ContainsFunc(f.scheduleWithDelays().messages, func(m transit) bool {
		isCopy := m.Choice(c.Verb) == c
		return isCopy && !m.isBlockedByDelay
	})
	return !hasFreeCopy
}

// IsOverdue reports whether the message that c acts on is still in flight after it was due.
func (f *Fork) IsOverdue(c engine.Choice) bool {
	return slices.ContainsFunc(f.schedule.messages, func(m transit) bool { return m.due < f.Now() && m.Choice(c.Verb) == c })
}

// RedirectCall adapts the client call in the original run's last step to the replay, which may have another
// leader. A call that was meant for the leader, such as "put x 1 via S1", becomes "put x 1 via S2" if S2 leads here.
func (r *Replay) RedirectCall(original *Fork) engine.Choice {
	call, w := original.Point.Choice, r.World()
	args, server := engine.SplitVia(call.Args())
	needsRedirect := server != "" && !isLeader(w, server) && r.shouldFollowLeader(call.From, server, original)
	if !needsRedirect {
		return call
	}

	// Key holds the arguments of a call. If several nodes claim to lead, the last one gets the call.
	for _, n := range w.System().Nodes() {
		if isLeader(w, n.ID) {
			call.Key = strings.Join(append(args, "via", string(n.ID)), " ")
		}
	}
	return call
}

// avoidCrashedServer returns a call with another server, if its own is down only in the replay and the other can serve
// it. Any other call is returned unchanged.
func (r *Replay) avoidCrashedServer(call engine.Choice, original *Fork) engine.Choice {
	w := r.World()
	bare, _ := call.SplitVia()
	server := FindServer(w, call)
	routing := declare.RoleOf(w.System(), call.From).Routing
	isKept := r.KeepsServers.With(call) == r.KeepsServers
	if routing == nil || isKept || w.Node(server) == nil || w.Up(server) || !original.World().Up(server) {
		return call
	}

	if other := chooseServer(w, bare, server, nil); other != server && routing.CanServe(w, bare, other) {
		call.Key = strings.Join(append(bare.Args(), "via", string(other)), " ")
	}
	return call
}

// shouldFollowLeader reports whether a client's call, which went to server in the original run, should be redirected
// to the replay's leader.
func (r *Replay) shouldFollowLeader(client, server engine.NodeID, original *Fork) bool {
	if isLeader(original.World(), server) {
		return true
	}

	// A client stays with the leader that has last served it, even if that one has been deposed. In the replay, that is another.
	if last, own := original.findLastOp(client), r.findLastOp(client); last != nil && own != nil && last.Outcome == engine.OK {
		_, lastServer := engine.SplitVia(last.Args)
		_, ownServer := engine.SplitVia(own.Args)
		return lastServer == server && ownServer != "" && isLeader(r.World(), ownServer)
	}

	// After a failed request, a client tries other servers in search of the leader. If the request has failed
	// only in the original, the replay's client has no reason to search, and calls the leader directly.
	return original.hasFailed(client) && !r.hasFailed(client)
}

// IsMeantForLeader reports whether the call in a run's last step shows that it is meant for the leader: it goes there, or it
// repeats a request that has failed. A user may send any other to a follower on purpose.
func IsMeantForLeader(run *Fork) bool {
	call := run.Point.Choice
	bare, server := call.SplitVia()
	if isLeader(run.World(), server) {
		return true
	}
	if !run.hasFailed(call.From) {
		return false
	}

	last := run.findLastOp(call.From)
	args, _ := engine.SplitVia(last.Args)
	return last.Name == bare.Kind && slices.Equal(args, bare.Args())
}

// AvoidDetour adapts the client call in the original run's last step, if its client could reach no leader there. Its server
// was then only a guess, so the call goes to the leader that the client reaches in the replay, if there is one.
func (r *Replay) AvoidDetour(original *Fork) engine.Choice {
	call := original.Point.Choice
	args, server := engine.SplitVia(call.Args())
	wasGuess := server != "" && findReachableLeader(original.World(), call.From) == ""
	if leader := findReachableLeader(r.World(), call.From); wasGuess && leader != "" {
		call.Key = strings.Join(append(args, "via", string(leader)), " ")
	}
	return call
}

// findReachableLeader returns a running node that claims to lead and that a client is connected to, or "".
func findReachableLeader(w *engine.World, client engine.NodeID) engine.NodeID {
	for _, n := range w.System().Nodes() {
		if isLeader(w, n.ID) && w.Up(n.ID) && w.Connected(client, n.ID) {
			return n.ID
		}
	}
	return ""
}

// hasFailed reports whether a client's last finished request did not succeed.
func (f *Fork) hasFailed(client engine.NodeID) bool {
	op := f.findLastOp(client)
	return op != nil && op.Outcome != engine.OK
}

// findLastOp returns a client's last finished request, or nil.
func (f *Fork) findLastOp(client engine.NodeID) *engine.Op {
	for op := range f.World().History().Recent() {
		if op.Client == client && op.Outcome != engine.Pending {
			return op
		}
	}
	return nil
}

// CanArrive reports whether the receiver of a message is up and its link is not cut.
func (f *Fork) CanArrive(c engine.Choice) bool {
	w := f.World()
	if w.Node(c.From) == nil || w.Node(c.To) == nil { // c may come from a run on another cluster
		return false
	}

	sys := w.System()
	return w.Up(c.To) && !w.Cut(sys.HostOf(c.From), sys.HostOf(c.To))
}

// isPendingInOriginal reports whether the message or timer of c is pending in the original run too. The replay
// then leaves c until the original takes it.
func (r *Replay) isPendingInOriginal(c engine.Choice, original *Fork) bool {
	if c.Verb == engine.FireTimer {
		return r.sharesTimer(c, original)
	}
	if original.CanArrive(c) != r.CanArrive(c) { // one run will deliver the message, and the other cannot
		return false
	}

	return slices.ContainsFunc(original.schedule.messages, func(m transit) bool {
		return r.isCounterpart(c, m.Choice(c.Verb))
	})
}

// isCounterpart reports whether a message in the replay corresponds to a message in the original run. A fault may
// have changed the contents, so it is enough that they have the same address: sender, receiver, kind and key.
func (r *Replay) isCounterpart(inReplay, inOriginal engine.Choice) bool {
	if inReplay == inOriginal {
		return true
	}
	if !inOriginal.SameAddress(inReplay) {
		return false
	}

	// If the replay also has an exact copy of the original's message, that copy is the counterpart instead.
	hasExactCopy := isInFlight(r.World(), inOriginal)
	return !hasExactCopy
}

// maxTimerShift is how far apart a timer may have started in two runs to count as the same.
const maxTimerShift = DefaultLatency

// sharesTimer reports whether the timer that c fires has started at about the same time in the replay and in the
// original run, after allowing for the replay's lag.
func (r *Replay) sharesTimer(c engine.Choice, original *Fork) bool {
	replayStart, runsInReplay := r.schedule.timerStart(c)
	originalStart, runsInOriginal := original.schedule.timerStart(c)
	if !runsInReplay || !runsInOriginal {
		return false
	}

	expectedStart := originalStart + r.Lag
	return (replayStart - expectedStart).Abs() <= maxTimerShift
}

// timerStart returns the start time of the timer that c fires, or false if that timer is not running.
func (sc *schedule) timerStart(c engine.Choice) (start time.Duration, isRunning bool) {
	node, timerName := c.From, c.Kind
	for _, t := range sc.timers {
		if t.node == node && t.fires == timerName {
			return t.start, true
		}
	}
	return 0, false
}
