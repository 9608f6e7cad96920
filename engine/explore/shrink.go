package explore

import (
	"context"
	"fmt"
	"slices"

	"synod/engine"
)

// Bagged converts a run on a sent-set, where a message can be delivered any number of times, into a
// run from start on a bag (an unordered network). It inserts a dup before each delivery that a
// later one repeats. It returns an error if a step fails for another reason.
func Bagged(start *engine.World, run []engine.Choice) ([]engine.Choice, error) {
	start = start.On(engine.Bag)
	run = slices.Clone(run)
	for repaired := -1; ; {
		at, err := replayExactly(start, run)
		if err == nil {
			return run, nil
		}
		before := -1
		for i, c := range run[:at] {
			if c == run[at] && c.Verb == engine.DeliverMsg {
				before = i
			}
		}
		if before < 0 || at <= repaired {
			return nil, err
		}
		repaired = at + 1 // its index after the insertion
		dup := run[before]
		dup.Verb, dup.Deviation = engine.DupMsg, ""
		run = slices.Insert(run, before, dup)
	}
}

// replayExactly takes the choices in order and returns the index of the first that fails, or
// len(run). A choice without key or text must match a message without them, although the engine
// would accept any message with that address.
func replayExactly(w *engine.World, run []engine.Choice) (int, error) {
	for i, c := range run {
		next, step, err := w.Take(c)
		switch {
		case err != nil:
			return i, err
		case step.Taken != nil && step.Choice != c:
			return i, fmt.Errorf("%s: only %s is in flight", c.Line(), step.Taken.Line())
		}
		w = next
	}
	return len(run), nil
}

// Shrink removes from a counterexample the choices that are not needed to violate p. The last
// choice of the result violates p.
//
// A choice that has become disabled is skipped. For a message, another of the same kind and address
// may be taken instead, because removing steps changes request and ballot numbers.
func Shrink(ctx context.Context, start *engine.World, run []engine.Choice, p *engine.Property) []engine.Choice {
	return Shorten(ctx, run, func(run []engine.Choice) []engine.Choice { return prefixToViolation(start, run, p) })
}

// Shorten minimizes a run by delta debugging: it removes large chunks, then smaller ones, then
// single choices, for as long as that helps. Given a candidate, needed returns the choices taken
// until the wanted outcome, or nil if the outcome does not occur. If ctx ends, Shorten returns the
// shortest run so far.
func Shorten(ctx context.Context, run []engine.Choice, needed func([]engine.Choice) []engine.Choice) []engine.Choice {
	best := needed(run)
	if best == nil {
		return run
	}
	for size := max(1, len(best)/2); ; {
		shorter := false
		for at := 0; at < len(best) && ctx.Err() == nil; {
			rest := slices.Delete(slices.Clone(best), at, min(at+size, len(best)))
			if kept := needed(rest); kept != nil && len(kept) < len(best) {
				best, shorter = kept, true
			} else {
				at += size
			}
		}
		switch {
		case ctx.Err() != nil:
			return best
		case size > 1:
			size /= 2
		case !shorter:
			return best
		}
	}
}

// prefixToViolation replays run leniently and returns the choices taken up to the one that violates
// p, or nil if none does.
func prefixToViolation(w *engine.World, run []engine.Choice, p *engine.Property) []engine.Choice {
	return replayUntil(w, run, func(step *engine.Step, next *engine.World) bool { return step.Verdict(p, next).State == engine.Broken })
}

// prefixToGoal replays run leniently and returns the choices taken until goal holds, or nil if it
// never does.
func prefixToGoal(w *engine.World, run []engine.Choice, goal func(*engine.World) (bool, error)) []engine.Choice {
	return replayUntil(w, run, func(_ *engine.Step, next *engine.World) bool {
		yes, err := goal(next)
		return yes && err == nil
	})
}

// replayUntil replays run, skipping disabled and banned choices, and returns the choices taken
// until done is true, or nil if it never is.
func replayUntil(w *engine.World, run []engine.Choice, done func(*engine.Step, *engine.World) bool) []engine.Choice {
	var taken []engine.Choice
	var step engine.Step
	menu := w.System().Config().Menu
	for _, c := range run {
		if (w.Try(c, &step) != nil && w.Try(Address(c), &step) != nil) || w.Bars(&menu, step.Choice) {
			continue
		}
		next := step.World()
		taken = append(taken, step.Choice)
		if done(&step, next) {
			return taken
		}
		w = next
	}
	return nil
}

// Address returns c without the key and text of its message, leaving sender, receiver and kind. The
// engine accepts such a choice if exactly one message matches.
func Address(c engine.Choice) engine.Choice {
	if c.Verb.OfMessage() {
		c.Key, c.Text = "", ""
	}
	return c
}
