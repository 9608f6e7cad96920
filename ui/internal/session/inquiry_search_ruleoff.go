package session

import (
	"cmp"
	"context"
	"fmt"
	"reflect"
	"slices"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/presets"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/modelcheck"
	"synod/ui/internal/modelcheck/searchplan"
	"synod/ui/internal/narrate/rulescenario"
)

// This file connects StartSafetyQuery to package searchplan, which shows why a rule that is off is needed.

// ruleSearch is a safety check that may leave the cursor and the cluster.
type ruleSearch struct {
	check    *safetyCheck
	rules    []string // those that are off
	question searchplan.Question
}

// newRuleSearch returns the search that replaces a first safety check while a rule is off, or nil.
func newRuleSearch(s *Session, check *safetyCheck) (r *ruleSearch, err error) {
	sys := check.askedAt.World.System()
	r = &ruleSearch{check: check, rules: rulescenario.RulesOff(sys)}
	if len(r.rules) == 0 || !check.hasBudget() {
		return nil, nil
	}
	check.query.title = searchplan.AskAboutRules(r.rules)
	r.question = searchplan.Question{
		Protocol:     cmp.Or(presets.Protocols().Find(sys.Protocol().Name), sys.Protocol()),
		HasOwnCalls:  !check.mayAddCalls,
		FindScenario: findScenario,
	}

	if r.question.Here, err = r.newStart(s, *check, check.askedAt, "from here"); err != nil {
		return nil, err
	}
	if r.question.Beginning, err = r.newStart(s, *check, s.Timeline.Start(), "from the beginning"); err != nil {
		return nil, err
	}
	r.question.DefaultCluster = r.newDefaultStart(s)
	return r, nil
}

func findScenario(name string) *script.Script {
	preset, _ := presets.Find(name)
	return preset.Script
}

// newDefaultStart returns the start of the protocol's default cluster without the latest rule. It returns nil if that
// is the user's cluster, or if the protocol has none.
func (r *ruleSearch) newDefaultStart(s *Session) *searchplan.Start {
	sys := s.Timeline.Start().World.System()
	usual, err := OpenFreePlay(sys.Protocol().Name, "-"+r.rules[len(r.rules)-1], 0, script.Registry{r.question.Protocol})
	if err != nil {
		return nil
	}
	own, defaults := sys.Config(), usual.Timeline.Start().World.System().Config()
	chosen := slices.DeleteFunc(slices.Clone(own.Settings), playbook.Of(sys.Protocol().Name).Opening.Sets)
	isSame := func(a, b engine.Setting) bool { return reflect.DeepEqual(a, b) }
	if r.check.mayAddCalls && len(r.rules) == 1 && own.Network == defaults.Network && slices.EqualFunc(chosen, defaults.Settings, isSame) {
		return nil
	}

	usual.Inquiry.Yield = s.Inquiry.Yield
	start, err := r.newStart(usual, *usual.Inquiry.newSafetyCheck(), usual.Timeline.Start(), "in the default cluster")
	if err != nil {
		return nil
	}
	return &start
}

// newStart prepares a check from a point of a session. where names that point while the search runs.
func (r *ruleSearch) newStart(s *Session, check safetyCheck, at *timeline.Point, where string) (searchplan.Start, error) {
	model, err := s.Inquiry.newModel(at, at.World, modelcheck.About{Property: check.property})
	if err != nil {
		return searchplan.Start{}, err
	}

	query := r.check.query
	model.Options = s.Inquiry.optionsWithCallbacks(query)
	model.Options.Early = nil // a run is offered only once it is known to be the rule's fault

	search := func(ctx context.Context, invariant *engine.Property, budget int) (*modelcheck.Case, error) {
		query.report.setInterim(&interimResult{text: fmt.Sprintf(msgSearchingWhere, where)})
		model.Options.Budget = budget
		if check.mayAddCalls {
			model.About.Property = invariant
		}
		return model, check.grow(ctx, model)
	}
	return searchplan.Start{Head: s.Lesson.newFoundVariant(at.World.System().Config()).Script.Head, At: at, Search: search}, nil
}

// answer runs the searches. Whatever they find, asking again searches on from the cursor.
func (r *ruleSearch) answer() SearchResult {
	query := r.check.query
	failure, fromBeginning, err := r.question.Answer(query.ctx)
	a := SearchResult{Of: query, defersFollowUp: true, failure: failure, err: err}
	switch {
	case err != nil:
	case failure != nil:
		a.Report = failure.Report()
	default:
		a.Report = fromBeginning.Report
		a.grownModel = fromBeginning
		a.hasLargerModel = true
	}
	return a
}

// offerFailure makes a failing run the query's answer.
func (s *Search) offerFailure(f *searchplan.Failure) modelcheck.Answer {
	s.otherConfigRun = &FoundVariant{Script: f.Script(), At: f.Shared}
	if f.Origin == searchplan.Beginning {
		s.from = s.at.Line()[0]
	}
	if f.Origin <= searchplan.Beginning { // AddFoundRun can add it to the user's timeline too
		s.run = f.Steps
	}

	var answer modelcheck.Answer
	answer.Question, answer.Short = f.Describe(rulescenario.RulesOff(s.at.World.System()))
	answer.Statement = answer.Question + " " + answer.Short
	s.title = answer.Question
	return answer
}
