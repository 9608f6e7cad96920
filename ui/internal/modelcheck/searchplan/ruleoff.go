package searchplan

import (
	"context"
	"slices"

	"synod/engine"
	"synod/engine/declare/checkplan"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/modelcheck"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/rulescenario"
)

// This file answers the question "What goes wrong without this rule?" with a run.
//
// A search from the user's step is often too late: once a value is chosen, most of Paxos has done its work. And some
// rules matter only in another cluster. So unless the user's own run shows the harm, the run comes from the first of
// these that does:
//
//  1. a short search from the user's step;
//  2. a search from the beginning of the user's cluster, unless the rule is known to matter only elsewhere;
//  3. the rule's witness, a scenario (see package witness), or else a search of the protocol's default cluster.
//
// The second search is brief in a cluster that the user has changed, where it could take far longer than the third step.
//
// A violation is blamed on a rule only if the same steps, with the rule on, do not lead to it. A store with R = W = 1
// has stale reads whatever is switched off.

// Origin is where a failing run starts.
type Origin uint8

// The origins. Those of a new run come first, from the nearest to the farthest.
const (
	Here Origin = iota
	Beginning
	DefaultCluster
	Scenario
	Past // the user has taken its steps already
)

// The budgets of states.
const (
	hereBudget         = 20_000                    // for a search from the user's step
	briefBudget        = 25_000                    // about two seconds
	singleDecreeBudget = 50_000                    // the same for a protocol that chooses one value, whose states are small
	replaceableBudget  = checkplan.StateBudget / 4 // for a cluster like that of the rule's witness
)

// maxSharedSteps is the latest step from which a run is sought. The steps before it have to be replayed.
const maxSharedSteps = 2000

// maxStepsToHarm is the longest way from a missing rule to its harm that is shown in the user's own run. A longer one
// tends to start at an unrelated request, and a search finds a clearer run.
const maxStepsToHarm = 20

// Start is a point from which the model checker can search.
type Start struct {
	Head script.Head // for the script of a run that is found
	At   *timeline.Point

	// Search checks one invariant or, if that is nil, the usual ones.
	Search func(ctx context.Context, invariant *engine.Property, budget int) (*modelcheck.Case, error)
}

// Question asks what goes wrong without the rules that are off. If several are, it is mainly about the last.
type Question struct {
	Protocol        *engine.Protocol // as it is registered, without a run's names and wording
	HasOwnCalls     bool             // the user's file lists the calls, which may do more than the usual ones
	Here, Beginning Start
	DefaultCluster  *Start // with that rule off; nil if it is the user's cluster
	FindScenario    func(name string) *script.Script
}

// Answer returns the most telling run that fails. If there is none, it returns the search from the beginning.
func (q Question) Answer(ctx context.Context) (*Failure, *modelcheck.Case, error) {
	sys := q.Here.At.World.System()
	rules := rulescenario.RulesOff(sys)
	s := selection{protocol: q.Protocol, rule: rules[len(rules)-1]}
	known, _ := rulescenario.Find(q.Protocol, s.rule)

	var err error
	if source := q.FindScenario(known.Scenario); source != nil {
		if s.scenario, err = playWitness(q.Protocol, known, source); err != nil {
			return nil, nil, err
		}
	}

	if known.IsForOutcome && s.scenario != nil && !q.HasOwnCalls {
		return s.scenario, nil, nil
	}

	if !known.IsForProgress {
		if past, err := s.findPastHarm(q.Here); past != nil || err != nil {
			return past, nil, err
		}
	}

	step := q.Here.At.Step
	if step > 0 && step <= maxSharedSteps && len(narrate.Violations(q.Here.At)) == 0 {
		s.search(ctx, q.Here, Here, hereBudget)
	}

	var fromBeginning *modelcheck.Case
	if s.scenario == nil || q.HasOwnCalls || known.MayMatterIn(sys.Config()) {
		fromBeginning = s.search(ctx, q.Beginning, Beginning, q.budgetFromBeginning(known, s.scenario != nil))
	}
	if s.scenario == nil && q.DefaultCluster != nil {
		s.search(ctx, *q.DefaultCluster, DefaultCluster, checkplan.StateBudget)
	}
	s.consider(s.scenario)
	return s.best, fromBeginning, s.err
}

// budgetFromBeginning returns the number of states for the search of the user's cluster. A run with the calls of the
// user's file is worth a wait, and so is one that nothing can replace.
func (q Question) budgetFromBeginning(known rulescenario.Witness, hasWitness bool) int {
	hasFallback := hasWitness || q.DefaultCluster != nil
	switch {
	case q.HasOwnCalls || !hasFallback:
		return checkplan.StateBudget
	case checkplan.HasLeaders(q.Protocol): // even its default cluster is too large
		return briefBudget
	case q.DefaultCluster == nil:
		return replaceableBudget
	case checkplan.HasBallots(q.Protocol):
		return singleDecreeBudget
	case len(known.Settings) > 0: // the user has one of them, so the witness would only ask for it again
		return replaceableBudget
	}
	return briefBudget
}

// selection keeps the most telling of the failures that it is shown, or the first error.
type selection struct {
	protocol *engine.Protocol
	rule     string   // the last that was switched off
	scenario *Failure // the rule's witness, or nil
	best     *Failure
	err      error
}

// rank says how well a failure shows why a rule is needed.
type rank uint8

const (
	noFailure   rank = iota
	unrelated        // it happens with the rules on too
	otherRule        // only rules that were switched off earlier are to blame
	lesser           // no client or learner notices it
	causeIsPast      // the rule was missing before the run's first step
	indirect         // after the user's steps, it ends in another violation than the witness does
	telling
)

func (s *selection) rank(f *Failure) rank {
	switch {
	case f == nil:
		return noFailure
	case f.Rules == nil:
		return unrelated
	case !slices.Contains(f.Rules, s.rule):
		return otherRule
	case f.Origin != Scenario && !s.isHarm(f):
		return lesser
	case f.cause.step <= f.Shared:
		return causeIsPast
	case f.Origin == Here && !s.endsLikeWitness(f):
		return indirect
	}
	return telling
}

// isHarm reports whether a violation is harm, is what the user's file is about, or is as bad as the witness's.
func (s *selection) isHarm(f *Failure) bool {
	sys := f.end.World.System()
	isLikeWitness := s.scenario != nil && s.scenario.Violated != nil && s.scenario.Violated.ID == f.Violated.ID
	return checkplan.IsHarm(sys, f.Violated) || f.Violated.ID == sys.Config().About || isLikeWitness
}

// endsLikeWitness reports whether the screen announces the witness's violation, if there is one, in f's last step.
// A deleted value that comes back may also be a stale read, whose description does not mention the delete.
func (s *selection) endsLikeWitness(f *Failure) bool {
	if s.scenario == nil || s.scenario.Violated == nil {
		return true
	}
	i := narrate.FindNewViolation(f.end)
	return i >= 0 && f.end.World.System().Properties()[i].ID == s.scenario.Violated.ID
}

func (s *selection) consider(f *Failure) {
	if s.rank(f) > s.rank(s.best) {
		s.best = f
	}
}

// findPastHarm returns the user's own steps up to a harm for which the rule is to blame, or nil.
func (s *selection) findPastHarm(here Start) (*Failure, error) {
	sys, line := here.At.World.System(), here.At.Line()
	for _, i := range narrate.Violations(here.At) {
		step := here.At.Score[i].At
		if step == 0 || step > maxSharedSteps {
			continue
		}

		steps := listChoices(line[:step+1])
		f := &Failure{Origin: Past, Violated: &sys.Properties()[i], protocol: s.protocol, head: here.Head}
		if err := f.play(line[0].World, steps); err != nil {
			return nil, err
		}
		if err := f.blame(rulescenario.RulesOff(sys)); err != nil {
			return nil, err
		}

		if s.rank(f) == telling && step-f.cause.step <= maxStepsToHarm {
			f.Shared = f.cause.step - 1 // the run opens just before the rule is first missed
			f.Steps = steps[f.Shared:]
			return f, nil
		}
	}
	return nil, nil
}

// listChoices returns the steps between the points of a line.
func listChoices(line []*timeline.Point) (choices []engine.Choice) {
	for _, p := range line[1:] {
		choices = append(choices, p.Choice)
	}
	return choices
}

// search considers a counterexample from start, and returns the search. It does nothing if no better run is needed.
func (s *selection) search(ctx context.Context, start Start, origin Origin, budget int) *modelcheck.Case {
	if s.err != nil || s.rank(s.best) == telling {
		return nil
	}

	// If even the witness shows no harm, a search for harm would only use up its budget.
	var invariant *engine.Property
	if w := s.scenario; w != nil && w.Violated != nil && !checkplan.IsHarm(w.end.World.System(), w.Violated) {
		invariant = modelcheck.Property(start.At.World.System(), w.Violated.ID)
	}

	model, err := start.Search(ctx, invariant, budget)
	if err == nil && len(model.Report.Trace) > 0 {
		var f *Failure
		f, err = playCounterexample(s.protocol, start, origin, model)
		s.consider(f)
	}
	s.err = err
	return model
}

// playCounterexample returns the failure that a search from start has found.
func playCounterexample(protocol *engine.Protocol, start Start, origin Origin, model *modelcheck.Case) (*Failure, error) {
	found, err := modelcheck.Run(start.At.World, model.Report.Trace)
	if err != nil {
		return nil, err
	}

	line := start.At.Line()
	shared := listChoices(line)

	f := &Failure{Origin: origin, Shared: len(shared), Steps: found, Violated: model.Report.Broken, protocol: protocol, head: start.Head}
	if err := f.play(line[0].World, slices.Concat(shared, found)); err != nil {
		return nil, err
	}
	return f, f.blame(rulescenario.RulesOff(start.At.World.System()))
}

// playWitness returns the failure in a rule's scenario, with the author's notes but without questions.
func playWitness(p *engine.Protocol, known rulescenario.Witness, source *script.Script) (*Failure, error) {
	f := &Failure{Origin: Scenario, protocol: p, head: source.Head, witness: known, notes: map[int][]string{}}
	f.head.Begin, f.head.End, f.head.Guided = 0, 0, true
	isWrittenForRuleOn := source.Head.Config.On(known.Rule)
	if isWrittenForRuleOn {
		f.head.Config = script.Flipped(f.head.Config, known.Rule)
	}
	start, err := engine.New(p, f.head.Config)
	if err != nil {
		return nil, err
	}

	for _, e := range script.NewPlayer(source, start).Script().Entries { // with a line for each step
		if e.Kind == script.Back {
			break
		}
		switch {
		case e.Kind == script.Choose:
			f.Steps = append(f.Steps, e.Choice)
		case e.Kind == script.Narrate && !isWrittenForRuleOn:
			f.notes[len(f.Steps)] = append(f.notes[len(f.Steps)], e.Text)
		}
	}
	if err := f.play(start, f.Steps); err != nil {
		return nil, err
	}

	if !known.IsForProgress {
		f.Violated = worstViolation(f.end)
	}
	if f.Violated != nil && !known.IsForOutcome { // what the author shows after the harm is an aside
		f.endAtViolation()
	}
	return f, f.blame([]string{known.Rule})
}

// worstViolation returns the invariant whose violation up to a point matters most, or nil.
func worstViolation(at *timeline.Point) (worst *engine.Property) {
	sys := at.World.System()
	for _, i := range narrate.Violations(at) {
		p := &sys.Properties()[i]
		if worst == nil || (checkplan.IsHarm(sys, p) && !checkplan.IsHarm(sys, worst)) {
			worst = p
		}
	}
	return worst
}
