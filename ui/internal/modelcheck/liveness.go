package modelcheck

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/explore"
	"synod/engine/script"
	"synod/ui/internal/narrate"
)

// Fairly adapts a fault model for a liveness query: timers may fire, since otherwise nothing would
// make progress, and no clock advances alone. The user's overrides are applied afterwards.
func Fairly(m engine.Menu) engine.Menu {
	m.NoFire, m.Ticks = false, 0
	return m
}

// Lasting returns the network model for a liveness query. It is never the sent-set, on which old
// messages are redelivered for ever.
func Lasting(w *engine.World) engine.Network {
	if w.System().Config().Network == engine.Fifo {
		return engine.Fifo
	}
	return engine.Bag
}

// Ever checks liveness: whether every fair run from w eventually satisfies goal or, with how.Ends,
// ends in it. The limits of w's fault model are lifted if they leave that undecided.
func Ever(ctx context.Context, w *engine.World, goal string, o explore.Options, how explore.Fairness) (*explore.Report, error) {
	x, err := script.Test(goal, w.System())
	if err != nil {
		return nil, err
	}
	if err := x.CheckKeys(w); err != nil {
		return nil, err
	}
	o.Goal, o.Reads, o.PastBounds = x.Holds, x.Reads(), true
	if !w.System().Protocol().Outside {
		o.Invariance, _ = script.Invariance(goal, w.System()) // undecidedNotes explains an error
	}
	return explore.Eventually(ctx, w, o, how)
}

// weakerFairness returns the changes that could refute a liveness result: timers that do not wait
// for messages, and one more crash, loss or cut.
func (c *Case) weakerFairness() (out []Change) {
	if !c.About.Fair.Hasty && (c.Report == nil || c.Report.Course.HeldTimers) {
		out = append(out, Change{What: phrase("hasty-timers"), Flags: []Flag{{Name: "timers"}}, hastyTimers: true})
	}
	for _, ch := range c.moreFaults() {
		if name := ch.Flags[0].Name; name == "crashes" || name == "drops" || name == "cuts" {
			ch.next = nil
			out = append(out, ch)
		}
	}
	return out
}

// livenessAnswer is Say for a liveness query.
func (a About) livenessAnswer(r *explore.Report, w *engine.World) Answer {
	answer := Answer{Question: a.formatQuestion(), Bounds: Bounds(w, r), Cost: a.describeCost(r)}
	answer.Short = a.livenessVerdict(r, answer.Bounds)
	answer.Statement = answer.Question + " " + answer.Short
	add := func(applies bool, note string) {
		if applies {
			answer.More = append(answer.More, note)
		}
	}
	if r.Refuted() && r.Course.Loop == 0 {
		answer.Against = stuckAfter(w, r.Trace)
	}
	add(a.Unmet != "", a.Unmet) // first, since a misspelt value explains everything else
	add(holdsTrivially(r), phrase("ever-trivial"))
	add(holdsTrivially(r) && strings.Contains(a.Goal, "fact"), phrase("facts-stay"))
	add(r.Course.Hasty && a.Fair != nil && !a.Fair.Hasty, phrase("starved"))
	add(r.Longer, phrase("by-chance"))
	add(len(answer.Against) > 0, phrase("stuck", strings.Join(answer.Against, "; ")))
	add(w.Resting() != "", narrate.DescribeAssumptions(w))
	answer.More = slices.Concat(answer.More, a.undecidedNotes(r, w), a.startNotes(r, w))
	return answer
}

// holdsTrivially reports whether a liveness check ended at once, because the goal is true in the
// start state.
func holdsTrivially(r *explore.Report) bool {
	return r.Course != nil && r.Course.Holds && !r.Course.Ends && r.Steps == 0
}

// undecidedNotes explains why a liveness check is undecided even without its limits.
func (a About) undecidedNotes(r *explore.Report, w *engine.World) (out []string) {
	if r.Exhausted {
		return nil
	}
	last := r
	if r.Course.Unbounded != nil {
		last = r.Course.Unbounded
		out = append(out, phrase("unbounded", last.Stopped))
	}
	nb := w.System().Numbering()
	switch _, err := script.Invariance(a.Goal, w.System()); {
	case last.Stop != explore.StopStates && last.Stop != explore.StopDepth:
		return out // it ran out of time or memory, which says nothing about the state space
	case nb == nil && r.Course.Unbounded == nil:
		return out
	case nb == nil:
		return append(out, phrase("no-numbering"))
	case err != nil:
		return append(out, phrase("not-invariant", nb.Name, err.Error()))
	case r.Course.Spurious:
		return append(out, phrase("spurious", nb.Name))
	}
	return append(out, phrase("keeps-growing", nb.Name))
}

func (a About) livenessVerdict(r *explore.Report, bounds string) string {
	c, which, states := r.Course, "ever", formatStateCount(r.States)
	if c.Ends {
		which = "ends"
	}
	switch {
	case holdsTrivially(r):
		return phrase("ever-already")
	case c.Holds:
		condition := ""
		if c.HeldTimers {
			condition = phrase("if-patient")
		}
		states = phrase("checked", states)
		if c.Renumbered != "" {
			states = phrase("renumbered", states, c.Renumbered)
		}
		return phrase(which, condition, states, bounds)
	case r.Refuted():
		return describeLasso(r, which, bounds)
	case len(c.Waits) > 0:
		return phrase("ever-waits", fmt.Sprintf("%s=%d", c.Waits[0].Bound.Limit, c.Waits[0].Bound.N), c.Waits[0].Choice.Line(), states)
	}
	return phrase("ever-stopped", r.Stopped, states)
}

// describeLasso returns the verdict for a liveness counterexample. which is "ever" or "ends".
func describeLasso(r *explore.Report, which, bounds string) string {
	prefix, rising := phrase("from-start"), ""
	if stem := len(r.Trace) - r.Course.Loop; stem > 0 {
		prefix = phrase("after", formatSteps(stem))
	}
	if r.Course.Loop == 0 {
		return phrase("ever-over", prefix, bounds)
	}
	if r.Course.Renumbered != "" {
		rising = " " + phrase("rising", r.Course.Renumbered)
	}
	return phrase(which+"-round", prefix, formatSteps(r.Course.Loop), rising, bounds)
}

// describeFairness lists what a liveness search under m assumes about messages and timers.
func describeFairness(m engine.Menu, r *explore.Report) []string {
	parts := []string{phrase("all-arrives")}
	switch {
	case r.Network == engine.Fifo:
		parts[0] = phrase("arrives-in-order")
	case m.Drops != 0:
		parts[0] = phrase("arrives-but", formatBudget(m.Drops, "loss"))
	}
	switch c := r.Course; {
	case c.Hasty && !m.NoFire:
		parts = append(parts, phrase("timers-any"))
	case c.HeldTimers && !c.Holds: // otherwise the verdict says so
		parts = append(parts, phrase("timers-last"))
	}
	if r.Course.Merged {
		parts = append(parts, phrase("merged"))
	}
	return parts
}

// stuckAfter returns what blocks progress at the end of a run from w.
func stuckAfter(w *engine.World, run []engine.Choice) []string {
	for _, c := range run {
		next, _, err := w.Take(c)
		if err != nil {
			return nil
		}
		w = next
	}
	return w.Stuck()
}

// Next returns the --limit flag that raises the limit which left a liveness query undecided. It
// returns "" if there is none, or if the search without limits did not decide it either.
func Next(r *explore.Report) string {
	if r.Course == nil || len(r.Course.Waits) == 0 || r.Course.Unbounded != nil {
		return ""
	}
	return fmt.Sprintf("--limit %s=%d", r.Course.Waits[0].Bound.Limit, r.Course.Waits[0].Next)
}
