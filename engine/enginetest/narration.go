package enginetest

import (
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/script"
)

// Telling is a rule as one step applied it: its sentences and their arguments.
type Telling struct {
	engine.Rule
	Why engine.Why
}

// Reasons checks that narration is true. It evaluates each applied rule's Holds condition and the
// comparisons in its Decision or Refusal on its step, and its Stays condition on all later steps of the run.
type Reasons struct {
	Where string // describes the run in failure messages
	Steps int
	// Brief, if positive, skips Stays and checks each condition at most Brief times. It is for runs
	// that mainly test something else.
	Brief int
	// Idle, if positive, enables the search for vacuous conditions, which takes many runs. A
	// condition is reported if it also held at 10*Idle other steps and never failed.
	Idle int
	// Tell returns the narration of a step. By default that is the rules that it applied.
	Tell       func(*engine.Step) []Telling
	conditions map[string]*script.Condition
	checks     map[string]int
	vacuity    map[string]vacuityCheck // by condition
	failed     map[string]falseClaim   // the shortest run that violates each condition
}

// Place is a position in a run that [Reasons] checks. Start with only World set.
type Place struct {
	World   *engine.World
	moment  *script.Moment
	lasting []claim

	hasDeviated bool // a node has broken its rules on the way here
}

// claim is a sentence together with the step that it describes.
type claim struct {
	Telling
	madeAt *script.Moment
}

// falseClaim is a claim whose condition is false at the moment now.
type falseClaim struct {
	claim
	now   *script.Moment
	where string
	err   error
}

// vacuityCheck tracks whether a condition, with the same arguments, also holds at steps that it
// does not describe. A condition that never fails says nothing about its own step.
type vacuityCheck struct {
	claim
	tries   int // how often the rule was applied; 0 once the condition has failed somewhere
	moments int // number of other steps at which it was evaluated
}

// Take takes a choice and returns the next position. It checks the narration of the step, and the
// Stays conditions of earlier steps.
func (r *Reasons) Take(t *testing.T, at Place, c engine.Choice) Place {
	t.Helper()
	m, err := at.moment.Next(at.World, c)
	if err != nil {
		t.Fatalf("%s: %s: %v", r.Where, c.Line(), err)
	}
	r.Steps++
	hasDeviated := at.hasDeviated || c.Deviation != ""
	sound := len(m.World.Assumed()) == 0 && !hasDeviated // either may invalidate what the rules guarantee
	if !sound {
		at.lasting = nil
	}
	next := Place{m.World, m, slices.Clip(at.lasting), hasDeviated}
	for _, s := range r.tellingsOf(m.Step) {
		for _, verb := range mismatchedPhrases(m.Step, s) {
			r.recordFailure(verb, falseClaim{claim{s, m}, m, r.Where, nil})
		}
		if s.Holds != "" && (!hasDeviated || c.Deviation != "") {
			r.checkCondition(t, claim{s, m}, s.Holds, m)
			r.checkVacuityEarlier(claim{s, m})
		}
		for _, condition := range shownComparisons(&s.Rule) {
			r.checkCondition(t, claim{s, m}, condition, m)
		}
		if s.Stays != "" && r.Brief == 0 && sound {
			next.lasting = append(next.lasting, claim{s, m})
		}
	}
	for _, l := range at.lasting {
		r.checkCondition(t, l, l.Stays, m)
	}
	if r.Steps%16 == 0 {
		r.checkVacuityAt(m)
	}
	return next
}

// shownComparison matches a comparison of two arguments in a decision or a refusal.
var shownComparison = regexp.MustCompile(`(\{\d+\}) ([<>≤≥≠]) (\{\d+\})`)

// comparisonConditions has the condition for each operator of a shownComparison.
var comparisonConditions = map[string]string{
	"<": "above($3, $1)", ">": "above($1, $3)", "≤": "not above($1, $3)", "≥": "not above($3, $1)", "≠": "$1 != $3",
}

// shownComparisons returns the conditions under which the comparisons on a rule's card are true.
func shownComparisons(r *engine.Rule) (conditions []string) {
	for _, found := range shownComparison.FindAllStringSubmatch(r.Decision+" "+r.Refusal, -1) {
		conditions = append(conditions, shownComparison.ReplaceAllString(found[0], comparisonConditions[found[2]]))
	}
	return conditions
}

// Walk takes up to the given number of random steps from a position, with unlimited faults.
func (r *Reasons) Walk(t *testing.T, at Place, rng func(int) int, steps int) {
	t.Helper()
	cfg := at.World.System().Config()
	menu := engine.Menu{
		Crashes: engine.Any,
		Drops:   engine.Any,
		Dups:    engine.Any,
		Cuts:    engine.Any,
		Ticks:   engine.Any,
		Losses:  cfg.Menu.Losses,
		Calls:   cfg.Menu.Calls,
	}
	var choices []engine.Choice
	for range steps {
		choices = at.World.Enabled(&menu, choices[:0])
		for _, n := range at.World.System().Nodes() { // users can crash clients, although no fault model offers it
			c := engine.Choice{Verb: engine.CrashHost, From: engine.NodeID(n.Host)}
			if at.World.System().Role(n.ID).Client && at.World.Legal(c) == nil {
				choices = append(choices, c)
			}
		}
		if len(choices) == 0 {
			return
		}
		at = r.Take(t, at, Draw(rng, choices, 3))
	}
}

// checkVacuityEarlier evaluates a claim's Holds condition at the earlier steps of its run.
func (r *Reasons) checkVacuityEarlier(c claim) {
	before, known := r.vacuity[c.Holds]
	if r.Idle == 0 || (known && before.tries == 0) {
		return
	}
	if r.vacuity == nil {
		r.vacuity = map[string]vacuityCheck{}
	}
	now := vacuityCheck{c, before.tries + 1, before.moments}
	for m := c.madeAt.Last; m != nil && now.tries > 0; m = m.Last {
		now.moments++
		if r.isFalseAt(c, m) {
			now.tries = 0
		}
	}
	r.vacuity[c.Holds] = now
}

// checkVacuityAt evaluates at m, which may belong to any run, the conditions that have never
// failed.
func (r *Reasons) checkVacuityAt(m *script.Moment) {
	for _, condition := range slices.Collect(maps.Keys(r.vacuity)) { // the order does not matter: they are independent
		if i := r.vacuity[condition]; i.tries > 0 {
			i.moments++
			if r.isFalseAt(i.claim, m) {
				i.tries = 0
			}
			r.vacuity[condition] = i
		}
	}
}

func (r *Reasons) isFalseAt(c claim, m *script.Moment) bool {
	holds, err := r.conditions[c.Holds].Holds(m, m, c.Why)
	return !holds || err != nil
}

func (r *Reasons) tellingsOf(s *engine.Step) (out []Telling) {
	if r.Tell != nil {
		return r.Tell(s)
	}
	for _, y := range s.Whys {
		if rule := s.From.System().Protocol().Rule(y.Rule); rule != nil {
			out = append(out, Telling{*rule, y})
		}
	}
	return out
}

// checkCondition evaluates a claim's condition at the moment now, and records a failure.
func (r *Reasons) checkCondition(t *testing.T, cl claim, condition string, now *script.Moment) {
	t.Helper()
	c := r.conditions[condition]
	if r.Brief > 0 && r.checks[condition] >= r.Brief {
		return
	}
	if c == nil {
		var err error
		if c, err = script.CompileCondition(condition, now.World.System()); err != nil {
			t.Fatalf("rule %s: %s: %v", cl.ID, condition, err)
		}
		if r.conditions == nil {
			r.conditions, r.checks = map[string]*script.Condition{}, map[string]int{}
		}
		r.conditions[condition] = c
	}
	r.checks[condition]++
	if holds, err := c.Holds(cl.madeAt, now, cl.Why); !holds {
		r.recordFailure(condition, falseClaim{cl, now, r.Where, err})
	}
}

// recordFailure stores a failure unless a run that is at most as long is already stored.
func (r *Reasons) recordFailure(what string, u falseClaim) {
	if before, known := r.failed[what]; known && before.now.World.Steps() <= u.now.World.Steps() {
		return
	}
	if r.failed == nil {
		r.failed = map[string]falseClaim{}
	}
	r.failed[what] = u
}

// Report fails the test for each violated condition, with its run and sentence, and for each
// vacuous condition.
func (r *Reasons) Report(t *testing.T) {
	t.Helper()
	for _, condition := range slices.Sorted(maps.Keys(r.failed)) {
		f := r.failed[condition]
		t.Errorf("%s\n%s\nRule %s says: %s %s\nThis is not so: %s", f.where, f.formatTrace(),
			f.ID, f.Why.Fill(f.Did), f.Why.Fill(strings.TrimSpace(f.Rule.Why+" "+f.Headline+" "+f.Reason)), f.Why.Fill(condition))
		if f.err != nil {
			t.Error(f.err)
		}
	}
	for _, condition := range slices.Sorted(maps.Keys(r.vacuity)) { // empty unless Idle is set
		if i := r.vacuity[condition]; i.tries > 0 && i.moments >= 10*r.Idle && !switchOnlyCondition.MatchString(condition) {
			t.Errorf("rule %s: a condition that holds at any other step as well says nothing of this one: %s\n%s",
				i.ID, condition, i.Why.Fill(i.Did+" "+i.Rule.Why))
		}
	}
}

// switchOnlyCondition matches a condition that only tests a rule switch, and so is constant during
// a run.
var switchOnlyCondition = regexp.MustCompile(`^(not )?off\("[a-z-]+"\)$`)

// formatTrace lists the choices up to the failure, and marks the step that made the claim.
func (f falseClaim) formatTrace() string {
	var lines []string
	for m := f.now; m != nil; m = m.Last {
		line := "  " + m.Step.Choice.Line()
		if m == f.madeAt && m != f.now {
			line += "     <- here it was said"
		}
		lines = append(lines, line)
	}
	slices.Reverse(lines)
	return strings.Join(lines, "\n")
}

// phraseCheck verifies that a stock phrase, such as "goes down", is used only for the right type of
// step. Its pattern may capture the number of the argument that names another node.
type phraseCheck struct {
	pattern     *regexp.Regexp
	matchesStep func(s *engine.Step, node, other engine.NodeID) bool
}

var phraseChecks = []phraseCheck{
	{regexp.MustCompile(`^\{node\} goes down`), func(s *engine.Step, node, _ engine.NodeID) bool {
		return s.Choice.Verb == engine.CrashHost && s.From.Up(node)
	}},
	{regexp.MustCompile(`^\{node\} is back`), func(s *engine.Step, node, _ engine.NodeID) bool {
		return s.Choice.Verb == engine.RestartHost && !s.From.Up(node)
	}},
	{
		regexp.MustCompile(`^\{node\} (?:hears from|hears that|ignores|does not answer|does not promise) \{(\d)\}`),
		func(s *engine.Step, node, other engine.NodeID) bool {
			return slices.ContainsFunc(append(slices.Clone(s.Local), s.Taken), func(m *engine.Message) bool {
				return m != nil && m.To == node && (other == "" || m.From == other)
			})
		},
	},
	{regexp.MustCompile(`^\{node\} (?:asks|tells|sends) \{(\d)\}`), func(s *engine.Step, node, other engine.NodeID) bool {
		isToOther := func(m *engine.Message) bool { return m.From == node && m.To == other }
		return other == "" || slices.ContainsFunc(slices.Concat(s.Local, s.Sent), isToOther)
	}},
	{regexp.MustCompile(`tells its client`), func(s *engine.Step, _, _ engine.NodeID) bool { return s.Returned() }},
	{
		regexp.MustCompile(`^\{node\} (?:stops waiting|waits no longer|gives up waiting|has waited)`),
		func(s *engine.Step, _, _ engine.NodeID) bool { return s.Choice.Verb == engine.FireTimer },
	},
}

// mismatchedPhrases returns the stock phrases in a sentence that do not describe the step.
func mismatchedPhrases(s *engine.Step, telling Telling) (out []string) {
	for _, v := range phraseChecks {
		found := v.pattern.FindStringSubmatch(telling.Did)
		if found == nil {
			continue
		}
		other := engine.NodeID("")
		if len(found) > 1 {
			if name := engine.NodeID(telling.Why.Fill("{" + found[1] + "}")); s.From.Node(name) != nil {
				other = name
			}
		}
		if !v.matchesStep(s, telling.Why.Node, other) {
			out = append(out, found[0])
		}
	}
	return out
}
