package explore

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"

	"synod/engine"
)

// With timers that fire at any time, even the abstract graph is infinite, because messages pile up,
// and a livelock may lie far from the start. Periodic schedules find one quickly: each link has a
// fixed delay and each timer a fixed period, so a run is fair and soon falls into a rhythm.

const (
	maxLinkDelay       = 3   // in the schedule's own ticks
	maxOutageDoublings = 3   // an outage lasts up to 8 timer periods
	schedulesPerTimer  = 12  // schedules tried for each longest period
	scheduleSteps      = 240 // length of a run
	roundTripPeriod    = 8   // shorter periods hardly allow a reply, and are a last resort
	readableSteps      = 80  // a longer counterexample is kept only if there is no shorter one
	faultySteps        = 12  // faults happen only within this many steps of the start
)

// longestPeriods bounds the timers' periods. The most patient schedules come first, because their
// livelocks are the most instructive.
var longestPeriods = []int{12, 10, 8, 4, 1}

// schedule is a periodic scheduler.
type schedule struct {
	rng           *rand.Rand
	longestPeriod int
	faulty        bool
	uniform       bool // all links have the same delay and all timers the same period; only calls are staggered
	now           int
	delays        map[engine.Choice]int // by obligation
	due           map[engine.Choice]int // by choice that is owed
}

// searchPeriodic returns a lasso that some periodic schedule leads to, or nil.
func (a *abstraction) searchPeriodic(ctx context.Context, start *engine.World, o *Options) (best *lasso, err error) {
	for _, period := range longestPeriods {
		for i := 0; i < schedulesPerTimer && ctx.Err() == nil; i++ {
			if o.Rest != nil {
				o.Rest()
			}
			s := &schedule{
				rng:           rand.New(rand.NewPCG(uint64(period), uint64(i))),
				longestPeriod: period,
				faulty:        i%3 == 2,
				uniform:       i%3 == 0,
				delays:        map[engine.Choice]int{},
			}
			found, err := a.runSchedule(start, s)
			if err != nil {
				return nil, err
			}
			if found != nil && (best == nil || found.isClearerThan(best)) {
				best = found
			}
		}
		// Timers that wait for messages have no period.
		if (best != nil && best.length() <= readableSteps && period <= roundTripPeriod) || !a.course.Hasty {
			break
		}
	}
	return best, nil
}

// isClearerThan reports whether l makes a better counterexample than o. Of two that are short enough
// to read, that is the one whose cycle gets further in the protocol, and otherwise the shorter one.
func (l *lasso) isClearerThan(o *lasso) bool {
	if max(l.length(), o.length()) <= readableSteps && countKinds(l.cycle) != countKinds(o.cycle) {
		return countKinds(l.cycle) > countKinds(o.cycle)
	}
	return l.length() < o.length()
}

// countKinds returns how many kinds of messages and timers occur in a run.
func countKinds(run []engine.Choice) int {
	kinds := map[string]bool{}
	for _, c := range run {
		kinds[c.Kind] = true
	}
	return len(kinds)
}

// runSchedule follows s from start, and returns the lasso that it falls into, or nil.
func (a *abstraction) runSchedule(start *engine.World, s *schedule) (*lasso, error) {
	at, err := a.positionAt(start)
	var run []*position
	var choices []engine.Choice // abstract
	for err == nil && len(run) < scheduleSteps && (!at.isGoal || a.course.Ends) {
		c, more := s.pick(at, len(run))
		if !more {
			return a.concretize(start, lasso{stem: choices})
		}
		from := at
		a.scheduled++
		run, choices = append(run, from), append(choices, from.abstractChoice(c))
		if at, err = a.advance(from, c); err == nil {
			err = a.checkSimulation(from, at)
		}
		for i := len(run) - 1; i >= 0 && err == nil; i-- {
			switch {
			case run[i].abstract.key != at.abstract.key || !isFair(run[i:]):
			case missesGoal(run[i:]):
				return a.concretize(start, lasso{stem: choices[:i], cycle: choices[i:]})
			default:
				return nil, nil // it has settled in the goal
			}
		}
	}
	return nil, err
}

// checkSimulation verifies that the abstract graph contains a real step. Otherwise the protocol's
// Numbering is wrong, and no verdict can rest on it.
func (a *abstraction) checkSimulation(from, to *position) error {
	all, err := a.successors(&from.abstract, from.abstractChoice(from.taken[0]))
	if err == nil && slices.ContainsFunc(all, func(s abstractState) bool { return s.key == to.abstract.key }) {
		return nil
	}
	return fmt.Errorf("'%s' has a different effect after renumbering; the protocol's Numbering misses a number, or a node does more with one than compare it and add 1",
		from.taken[0].Line())
}

// pick returns the enabled choice that is due first, or early in a faulty schedule perhaps a fault.
// It returns false if nothing is owed.
func (s *schedule) pick(p *position, step int) (next engine.Choice, more bool) {
	faults := slices.DeleteFunc(slices.Clone(p.enabled), func(c engine.Choice) bool { return !isFault(c) })
	if s.faulty && step < faultySteps && len(faults) > 0 && s.rng.IntN(faultySteps/2) == 0 {
		return faults[s.rng.IntN(len(faults))], true
	}
	due := make(map[engine.Choice]int, len(p.owed))
	for _, c := range p.owed {
		at, known := s.due[c]
		if !known {
			at = s.now + s.delayOf(c)
		}
		due[c] = at
		if slices.Contains(p.enabled, c) && (!more || at < due[next]) {
			next, more = c, true
		}
	}
	s.now, s.due = max(s.now, due[next]), due
	delete(due, next)
	return next, more
}

// delayOf returns the time from when c becomes possible until it is taken.
func (s *schedule) delayOf(c engine.Choice) int {
	c = addressObligation(c)
	if s.delays[c] == 0 {
		longest := s.longestPeriod
		switch {
		case isDelivery(c):
			longest = maxLinkDelay
		case c.Verb == engine.RestartHost || c.Verb == engine.HealLink: // the others may notice, or not
			longest <<= s.rng.IntN(maxOutageDoublings + 1)
		}
		s.delays[c] = longest
		if c.Verb == engine.CallOp || !s.uniform {
			s.delays[c] -= s.rng.IntN(longest*3/4 + 1)
		}
	}
	return s.delays[c]
}
