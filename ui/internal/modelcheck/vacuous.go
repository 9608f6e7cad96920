package modelcheck

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"
	"time"

	"synod/engine"
	"synod/engine/explore"
	"synod/engine/script"
	"synod/ui/internal/narrate"
)

// Untested explains why an exhaustive search was vacuous.
func Untested(sys *engine.System, r *explore.Report) string {
	var lacks []string
	for _, p := range sys.AllProperties() {
		if !slices.Contains(r.Idle, p.ID) {
			continue
		}
		if p.Off != "" {
			return p.ID + " does not apply here: " + p.Off
		}
		lack := cmp.Or(p.Lacking, phrase("not-tested"))
		if done := missingParticiples(&p, sys, r); done != "" {
			lack = phrase("nothing-was", done)
		}
		if !slices.Contains(lacks, lack) {
			lacks = append(lacks, lack)
		}
	}
	return phrase("in-states", cmp.Or(strings.Join(lacks, " and "), phrase("not-tested")), formatStateCount(r.States))
}

// vacuousVerdict returns the verdict of a search that never exercised its property.
func (a About) vacuousVerdict(r *explore.Report, w *engine.World, bounds string) string {
	name, in := phrase("any-property"), formatStateCount(r.States)
	if r.States > 1 {
		in = phrase("any-of", narrate.FormatCount(r.States))
	}
	if a.Property != nil {
		name = a.Property.Name
		if strings.Contains(name, " ") {
			name = "'" + name + "'"
		}
	}
	if p := a.Property; p != nil && (p.Off != "" || w.System().Moot(p.ID)) {
		return phrase("not-applicable", name, cmp.Or(p.Off, phrase("moot")))
	}
	if done := missingParticiples(a.Property, w.System(), r); done != "" {
		return phrase("untested-done", name, done, in, bounds)
	}
	if a.Property != nil && a.Property.Lacking != "" {
		return phrase("untested-because", name, a.Property.Lacking, in, bounds)
	}
	return phrase("untested", name, in, bounds)
}

// missingParticiples returns the past participles of the facts that p checks, such as "chosen" or
// "committed or aborted". It returns "" if any of them has none, or occurred in the search r: one
// fact need not exercise a property that compares two.
func missingParticiples(p *engine.Property, sys *engine.System, r *explore.Report) string {
	if p == nil {
		return ""
	}
	var words []string
	for _, id := range p.Reads {
		kind := sys.Protocol().Fact(id)
		if kind == nil || kind.Done == "" || wasDone(kind.Done, sys, r) {
			return ""
		}
		if !slices.Contains(words, kind.Done) {
			words = append(words, kind.Done)
		}
	}
	return strings.Join(words, " or ")
}

// wasDone reports whether the search r met a fact of any kind that has the given participle.
func wasDone(participle string, sys *engine.System, r *explore.Report) bool {
	return slices.ContainsFunc(sys.Protocol().Facts, func(k engine.FactKind) bool { return k.Done == participle && r.Recorded(k.ID) })
}

// refusedCalls returns the calls of w's fault model that an exhaustive search could never make, with
// the reason that w gives. Such a call is usually misspelt.
func refusedCalls(w *engine.World, r *explore.Report) (refused []*engine.Refusal) {
	if !r.Exhausted || r.Broken != nil || r.Found || holdsTrivially(r) {
		return nil
	}
	m := w.System().Config().Menu
	for i, c := range m.Calls {
		var refusal *engine.Refusal
		if errors.As(w.Legal(c), &refusal) && !slices.Contains(m.Calls[:i], c) && !slices.ContainsFunc(w.System().OfferedAs(&m, c), r.Accepted) {
			refused = append(refused, &engine.Refusal{Choice: c, Reason: refusal.Reason})
		}
	}
	return refused
}

// Limits of the random walks and searches that Unmet takes.
const (
	unmetRuns   = 40
	unmetSteps  = 60
	unmetTime   = time.Second // for an external program, whose steps are slow
	unmetStates = 50_000      // of the search for each comparison that the walks did not meet
	maxValues   = 4           // values listed per comparison
)

// Unmet lists the comparisons in goal that never held during random walks from w, with the values
// seen instead, to reveal misspelt values. It leaves out those that a small search reaches.
func Unmet(w *engine.World, goal string) string {
	var out []string
	parts := script.Comparisons(goal, w.System())
	values := make([][]string, len(parts))
	met := make([]bool, len(parts))
	look := func(w *engine.World) (bool, error) {
		for i, part := range parts {
			if yes, err := part.Test.Holds(w); yes && err == nil {
				met[i] = true
			}
			if v, err := part.Value.Eval(w); err == nil && len(values[i]) <= maxValues && !slices.Contains(values[i], script.Literal(v)) {
				values[i] = append(values[i], script.Literal(v))
			}
		}
		return !slices.Contains(met, false), nil
	}
	if len(parts) == 0 {
		return ""
	}
	ctx, stop := unmetContext(w)
	defer stop()
	if _, err := explore.Walk(ctx, w.On(engine.Bag), explore.WalkOptions{Goal: look, Runs: unmetRuns, Steps: unmetSteps}); err != nil {
		return ""
	}
	ctx, stop = unmetContext(w)
	defer stop()
	for i, part := range parts {
		if met[i] || len(values[i]) == 0 || (len(parts) > 1 && isReachable(ctx, w, part.Test)) {
			continue
		}
		was := values[i]
		if len(was) > maxValues {
			was = append(was[:maxValues:maxValues], "…")
		}
		out = append(out, phrase("unmet", part.Source, strings.Join(was, ", ")))
	}
	return strings.Join(out, " ")
}

// unmetContext returns the context for a part of Unmet. Only an external program gets a time limit.
func unmetContext(w *engine.World) (context.Context, context.CancelFunc) {
	if w.System().Protocol().Outside {
		return context.WithTimeout(context.Background(), unmetTime)
	}
	return context.WithCancel(context.Background())
}

// isReachable reports whether a small search from w finds a state in which x holds.
func isReachable(ctx context.Context, w *engine.World, x *script.Expr) bool {
	r, err := explore.Search(ctx, w, explore.Options{
		Goal:   x.Holds,
		Reads:  x.Reads(),
		Budget: unmetStates,
		Reduce: explore.Reductions{RPC: true},
	})
	return err == nil && r.Found
}
