package modelcheck

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/explore"
	"synod/engine/timeline"
	"synod/internal/prose"
)

// A search judges only the steps that it takes. This file accounts for what came before: the start
// lines of the file, and the run up to the state in which the search begins.

// Break searches from w for a violation of p or, if p is nil, of any promised invariant that o.Invariants
// admits. What the run to from has done counts: if it has violated the invariant, Break reports that
// without searching. Among several invariants, it prefers one whose violation a client or a learner would notice.
func Break(ctx context.Context, from *timeline.Point, p *engine.Property, w *engine.World, o explore.Options) (*explore.Report, error) {
	if p == nil {
		return findWorstViolation(ctx, from, w, o)
	}
	return findViolation(ctx, from, p, w, o)
}

// findViolation is like Break, but returns the first violation that it finds.
func findViolation(
	ctx context.Context, from *timeline.Point, p *engine.Property, w *engine.World, o explore.Options,
) (*explore.Report, error) {
	r := &explore.Report{States: 1, Largest: 1, Network: w.System().Config().Network}
	asked := invariantsAsked(from, p)
	if p == nil && o.Invariants != nil {
		asked = slices.DeleteFunc(asked, func(q *engine.Property) bool { return !slices.Contains(o.Invariants, q.ID) })
	}
	r.Broken, r.Why = firstViolated(from, asked)
	if r.Broken != nil {
		r.Evidence = tallyAt(from, r.Broken).Evidence
		return r, nil
	}
	o.Exercised = Exercised(from, p)
	if p != nil && p.Sometimes && slices.Contains(o.Exercised, p.ID) {
		r.Found, r.Held = true, []string{p.ID}
		return r, nil
	}
	r, err := explore.Search(ctx, w, o)
	for _, q := range asked {
		if why := tallyAt(from, q).Unjudged; why != "" && err == nil {
			r.MarkUnjudged(q.ID + " could not be judged: " + why)
		}
	}
	return r, err
}

// Violated returns the invariant that the run to at has violated, and the reason. It considers p
// or, if p is nil, all promised invariants. It returns nil if there is none.
func Violated(at *timeline.Point, p *engine.Property) (*engine.Property, string) {
	return firstViolated(at, invariantsAsked(at, p))
}

// firstViolated is Violated for a list of invariants.
func firstViolated(at *timeline.Point, invariants []*engine.Property) (*engine.Property, string) {
	for _, q := range invariants {
		if why := tallyAt(at, q).Broken; why != "" {
			return q, why
		}
	}
	return nil, ""
}

// Exercised returns the IDs of the properties that the run to at has exercised or reached, among p
// and the promised ones.
func Exercised(at *timeline.Point, p *engine.Property) (ids []string) {
	initial := at.Line()[0].World
	for _, q := range propertiesToCheck(at, p) {
		if tallyAt(at, q).Held > 0 || initial.StartVerdict(q).State == engine.Held {
			ids = append(ids, q.ID)
		}
	}
	return ids
}

// invariantsAsked returns p or, if p is nil, the promised properties.
func invariantsAsked(at *timeline.Point, p *engine.Property) []*engine.Property {
	if p != nil {
		return []*engine.Property{p}
	}
	return propertiesToCheck(at, nil)
}

// propertiesToCheck returns the promised properties, and p if it is not among them.
func propertiesToCheck(at *timeline.Point, p *engine.Property) (all []*engine.Property) {
	promised := at.World.System().Properties()
	for i := range promised {
		all = append(all, &promised[i])
	}
	if p != nil && !slices.ContainsFunc(all, func(q *engine.Property) bool { return q.ID == p.ID }) {
		all = append(all, p)
	}
	return all
}

// tallyAt returns the status of p after the run to at. A timeline keeps it only for the promised
// properties, so for another one the run is replayed.
func tallyAt(at *timeline.Point, p *engine.Property) (t engine.Tally) {
	if i := slices.IndexFunc(at.World.System().Properties(), func(q engine.Property) bool { return q.ID == p.ID }); i >= 0 {
		return at.Score[i]
	}
	var step engine.Step
	for _, point := range at.Line() {
		v := point.World.StartVerdict(p)
		if point.Parent != nil && point.Parent.World.Try(point.Choice, &step) == nil {
			v = step.Verdict(p, point.World)
		}
		switch v.State {
		case engine.Broken:
			t.Broken, t.Evidence = v.Why, v.Evidence
			return t
		case engine.Held:
			t.Held++
		case engine.Unjudged:
			t.Unjudged = v.Why
		}
	}
	return t
}

// startNotes returns what the reader of a verdict must know about the start state w.
func (a About) startNotes(r *explore.Report, w *engine.World) (out []string) {
	for _, refusal := range refusedCalls(w, r) {
		out = append(out, phrase("refused-at-start", formatCall(refusal.Choice), refusal.Reason))
	}
	if a.At != nil && a.Node == "" && (r.Broken == nil || len(r.Trace) > 0) {
		if p, why := Violated(a.At, nil); p != nil {
			out = append(out, phrase("start-violates", p.Name, why))
		}
	}
	out = append(out, a.mutationNotes(r, w)...)
	if len(w.System().Config().Start) > 0 {
		out = append(out, phrase("start-unchecked"))
	}
	_, used := splitCalls(w, cmp.Or(a.Menu, &engine.Menu{}).Calls)
	used = slices.DeleteFunc(used, func(c engine.Choice) bool { return indexOfCall(w.System().Config().Menu.Calls, c) >= 0 })
	if len(used) > 0 && r.Broken == nil && !r.Found {
		calls := prose.JoinFunc(used, ", ", func(c engine.Choice) string { return "'" + formatCall(c) + "'" })
		out = append(out, phrase("calls-used", calls))
	}
	return out
}

// formatCall formats a call as the header of a file lists it.
func formatCall(c engine.Choice) string {
	return strings.TrimPrefix(c.Line(), engine.CallOp.String()+" ")
}
