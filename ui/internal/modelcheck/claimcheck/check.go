package claimcheck

import (
	"errors"
	"fmt"
	"strings"

	"synod/engine"
	"synod/engine/explore"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/modelcheck"
)

// searchStart is the state at which a claim is checked, with the fault model for searches from it.
type searchStart struct {
	key     string            // equal for claims that are checked at the same state
	initial *engine.World     // the initial state
	at      *timeline.Point   // the point of the claim, after its own steps
	next    []*timeline.Point // the script's following steps
	menu    engine.Menu
}

// findStart returns where claim c is checked: at its entry or at the start of the run, after the
// steps that it names. If c changes rules or parameters, the run is first replayed under them.
func (ck *checker) findStart(q *claimSite, c *script.Claim) (*searchStart, error) {
	sys := ck.start.System()
	fresh, bounds, err := ck.script.Otherwise(c, sys, ck.protocols)
	if err != nil {
		return nil, err
	}
	start := &searchStart{initial: ck.start, at: q.at, next: q.next, key: strings.Join(c.With, " ")}
	time := ck.time
	if c.Start {
		start.at, start.next, start.key = time.Start(), nil, start.key+" start"
	}
	if fresh != nil {
		time = timeline.New(fresh)
		if err := start.replayOn(time); err != nil {
			return nil, err
		}
	}
	time.Jump(start.at)
	for _, step := range c.After {
		if start.at, err = time.Take(step); err != nil {
			return nil, fmt.Errorf("after '%s': %w", step.Line(), err)
		}
		start.key += " > " + step.Line()
	}
	start.menu = modelcheck.MenuAt(ck.script.Head, start.at.World)
	if c.OfAllRuns() {
		start.menu = modelcheck.Fairly(start.menu)
	}
	start.menu, err = script.Bounded(start.menu, sys.Config().Menu.Calls, bounds)
	return start, err
}

// replayOn replays the run on a timeline with another configuration, followed by as many of the
// script's next steps as are possible there.
func (s *searchStart) replayOn(time *timeline.Timeline) error {
	s.initial = time.Start().World
	old := s.next
	take := func(p *timeline.Point) error {
		c, err := time.Cursor().World.Match(p.Parent.World, p.Choice)
		if err == nil {
			_, err = time.Take(c)
		}
		return err
	}
	for _, p := range s.at.Line()[1:] {
		if err := take(p); err != nil {
			return fmt.Errorf("with that change the run does not reach this point, because at step %d it %w; expected the claim from the start",
				p.Step, err)
		}
	}
	s.at, s.next = time.Cursor(), nil
	for _, p := range old {
		if take(p) != nil {
			break
		}
		s.next = append(s.next, time.Cursor())
	}
	return nil
}

// claimError returns an error that names the claim that could not be checked, and why.
func (ck *checker) claimError(p *Proof, err error) error {
	if e, ok := errors.AsType[*script.Error](err); ok {
		err = errors.New(e.Problem)
	}
	return &script.Error{
		File:    ck.script.File,
		Line:    p.Question.Line,
		Problem: fmt.Sprintf("'%s' claims '%s', which cannot be checked: %s", p.Said(), p.Claim(), err),
	}
}

// checkAtPoints sets p.Holds if the claim holds at any of the points.
func (p *Proof) checkAtPoints(points ...*timeline.Point) error {
	if len(points) == 0 {
		return errors.New("the script rewinds or ends here; expected a step after it")
	}
	x, err := script.Compile(p.Claim().Test, points[0].World.System())
	if err != nil {
		return err
	}
	for _, at := range points {
		if p.Holds, err = x.HoldsAt(at); err != nil || p.Holds {
			return err
		}
	}
	return nil
}

// checkSafety checks a claim that an invariant can or cannot be violated.
func (ck *checker) checkSafety(start *searchStart, p *Proof) error {
	about := modelcheck.About{Property: modelcheck.Property(start.at.World.System(), p.Claim().Test)}
	w, err := about.Begin(start.at.World, start.menu)
	if err != nil {
		return err
	}
	o := ck.options
	o.Property = p.Claim().Test
	o.Reduce = about.Reductions()
	r, err := modelcheck.Break(ck.ctx, start.at, about.Property, w, o)
	if err != nil {
		return err
	}
	r = ck.tryBeyondLimits(start, about, w, o, r)
	if r.Exhausted && r.Broken == nil && r.Vacuous() {
		p.Untested = modelcheck.Untested(w.System(), r)
	}
	p.recordSearch(w, r, r.Broken != nil, p.Claim().Way == script.CanBreak)
	return nil
}

// tryBeyondLimits returns the report of a search that finds a run just beyond a default limit which
// cut off the search r from w. If there is none, it returns r.
func (ck *checker) tryBeyondLimits(
	start *searchStart, about modelcheck.About, w *engine.World, o explore.Options, r *explore.Report,
) *explore.Report {
	c := modelcheck.Case{About: about, At: start.at, Menu: start.menu, World: w, Options: o, Report: r}
	if beyond := c.BeyondLimits(ck.ctx); beyond != nil {
		return beyond.Report
	}
	return r
}

// checkKnowledge checks a claim that a node knows a value, by searching from the initial state for
// one that the node cannot distinguish and in which the value differs.
func (ck *checker) checkKnowledge(start *searchStart, p *Proof) error {
	c := p.Claim()
	about := modelcheck.About{Goal: c.Test, Node: engine.NodeID(c.Node)}
	w, err := about.Begin(start.initial, start.menu)
	if err != nil {
		return err
	}
	x, err := script.Compile(c.Test, w.System())
	if err != nil {
		return err
	}
	o := ck.options
	o.Reads, o.Reduce = x.Reads(), about.Reductions()
	r, err := explore.Unknown(ck.ctx, w, start.at.World, engine.NodeID(c.Node), x.Eval, o)
	if err != nil {
		return err
	}
	if r.Unmatched && r.Exhausted {
		return fmt.Errorf(
			"the model checker reaches no state that %s cannot distinguish from this one; expected other bounds, such as with crashes=1", c.Node)
	}
	r = ck.tryBeyondLimits(start, about, w, o, r)
	p.recordSearch(w, r, r.Found, c.Way == script.CannotKnow)
	return nil
}

// recordSearch stores the result of a search from w. claimed is true if the claim is that a run
// exists. An unfinished search that found none leaves the claim open.
func (p *Proof) recordSearch(w *engine.World, r *explore.Report, found, claimed bool) {
	p.Worlds, p.Holds = p.Worlds+r.States, found == claimed
	switch {
	case found:
		p.Found, p.Run, p.Length = true, r.Trace, r.Length
	case r.Exhausted:
		p.Bounds = modelcheck.Assumptions(w, r)
	default:
		p.Open = r.Stopped
	}
}

// checkLiveness checks a claim that every fair run reaches a condition, or ends in it.
func (ck *checker) checkLiveness(start *searchStart, p *Proof) error {
	w, err := modelcheck.From(start.at.World, start.menu, modelcheck.Lasting(start.at.World))
	if err != nil {
		return err
	}
	r, err := modelcheck.Ever(ck.ctx, w, p.Claim().Test, ck.options, explore.Fairness{Ends: p.Claim().Way == script.Must})
	if err != nil {
		return err
	}
	p.Worlds, p.Holds, p.Open = r.States, r.Course.Holds, r.Stopped
	if waits := r.Course.Waits; len(waits) > 0 {
		p.Open = fmt.Sprintf("%s=%d, which blocks '%s',", waits[0].Bound.Limit, waits[0].Bound.N, waits[0].Choice.Line())
	}
	if r.Course.Holds {
		p.Bounds = modelcheck.Assumptions(w, r)
	}
	if r.Refuted() {
		p.Found, p.Run, p.Length, p.Loop = true, r.Trace, r.Length, r.Course.Loop
	}
	return nil
}
