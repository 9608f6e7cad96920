package exploretest

import (
	"context"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/explore"
)

// Table lists searches of one protocol with their expected results.
type Table struct {
	Protocol *engine.Protocol
	Setup    enginetest.Setup // shared by all rows
	Reduce   explore.Reductions
	Length   func(t *testing.T, w *engine.World, r *explore.Report) int // measures a counterexample; nil means Report.Length
	Rows     []Row
	Said     bool // also check the step counts in the rules' "breaks:" lines against the rows
}

// Row describes a search with some rules switched off, and optionally a second one with the last of
// those rules back on. Empty fields default to the table's Setup.
type Row struct {
	Name                                string
	Settings, Off, Start, Before, Calls string // as in enginetest.Setup
	OnBag                               bool
	Menu                                *engine.Menu
	Property                            string // the property to check; "all" for every promised one
	Length                              int    // of the shortest counterexample; 0 expects an exhaustive search without one
	Worlds                              int    // expected number of states; 0 accepts any
	Never                               string // with "all" and no counterexample: the unreached reachability properties
	Right                               int    // expected states with the rule on, and no violation; 0 skips that search
	Depth                               int    // depth limit of the search with the rule on; 0 for none
}

// Run checks each row in a subtest, with the table's reductions and with the default ones. It also
// replays each counterexample with the rule back on, skipping disabled choices, and expects no
// violation. Searches for which Long is true are skipped.
func (tab Table) Run(t *testing.T) {
	if tab.Said {
		tab.checkRuleDocs(t)
	}
	for _, row := range tab.Rows {
		if Long(row.Worlds) {
			continue
		}
		words := row.Name + " " + row.Settings
		if row.Off != "" {
			words += " off " + row.Off
		}
		t.Run(strings.Join(strings.Fields(words+" "+row.Property), " "), func(t *testing.T) { tab.checkRow(t, row) })
	}
}

// stepCountPattern matches a counterexample's length in a rule's "breaks:" line.
var stepCountPattern = regexp.MustCompile(`(\d+) (steps|requests)`)

// checkRuleDocs verifies that each length in a rule's "breaks:" line is that of a row in which only
// this rule is off.
func (tab Table) checkRuleDocs(t *testing.T) {
	t.Helper()
	lengths := map[string][]string{}
	for _, row := range tab.Rows {
		if off := strings.Fields(row.Off); len(off) == 1 && row.Length > 0 {
			lengths[row.Off] = append(lengths[row.Off], strconv.Itoa(row.Length))
		}
	}
	for _, rule := range tab.Protocol.Rules {
		for _, n := range stepCountPattern.FindAllStringSubmatch(rule.Breaks, -1) {
			if found := lengths[rule.ID]; len(found) > 0 && !slices.Contains(found, n[1]) {
				t.Errorf("rule %s says 'breaks: %s', but the rows have lengths %v", rule.ID, rule.Breaks, found)
			}
		}
	}
}

func (tab Table) checkRow(t *testing.T, row Row) {
	t.Helper()
	w := tab.startState(t, row)
	r := Search(t, w, explore.Options{Property: row.Property, Reduce: tab.Reduce})
	if row.Length == 0 {
		tab.checkNoViolation(t, row, r)
	} else if length := tab.traceLength(t, w, r); r.Broken == nil || length != row.Length {
		t.Fatalf("violated = %v in %d steps, want a violation in %d; %d states\n%s",
			r.Broken != nil, length, row.Length, r.States, enginetest.Lines(r.Trace))
	}
	if row.Worlds > 0 && r.States != row.Worlds {
		t.Errorf("got %d states, want %d", r.States, row.Worlds)
	}
	tab.checkDefaultReductions(t, w, row, r)
	if off := strings.Fields(row.Off); row.Length > 0 && len(off) > 0 {
		row.Off = strings.Join(off[:len(off)-1], " ")
		tab.checkWithRuleOn(t, row, r.Trace)
	}
}

// maxStatesWithoutRPC limits the search with exactly the default reductions.
const maxStatesWithoutRPC = 3_000

// checkDefaultReductions repeats a row's search, whose report is first, with the reductions that synod
// check uses by default. If that needs too many states, it adds the table's RPC reduction.
func (tab Table) checkDefaultReductions(t *testing.T, w *engine.World, row Row, first *explore.Report) {
	t.Helper()
	isAdvice := func(c engine.Choice) bool { return c.Verb == engine.DeliverMsg && tab.Protocol.Kind(c.Kind).Advisory }
	o := explore.Options{Property: row.Property, MaxStates: maxStatesWithoutRPC, Workers: 1}
	o.Reduce = explore.Reductions{
		Unobserved: true,
		Slow:       true,
		Sinks:      true,
		Symmetry:   true,
		Advisory:   !slices.ContainsFunc(first.Trace, isAdvice),
	}
	r := Search(t, w, o)
	if r.Stop != 0 && first.Broken != nil {
		o.Reduce.RPC, o.MaxStates = tab.Reduce.RPC, 0
		r = Search(t, w, o)
	}
	isLonger := !o.Reduce.RPC && len(r.Trace) > len(first.Trace)
	if (r.Broken != nil) != (first.Broken != nil) || isLonger || len(r.Misfits) > 0 {
		t.Errorf("with the default reductions: violated = %v in %d steps, misfits %v; want %v in at most %d\n%s",
			r.Broken != nil, len(r.Trace), r.Misfits, first.Broken != nil, len(first.Trace), enginetest.Lines(r.Trace))
	}
}

// checkNoViolation verifies the report of a row that expects no counterexample.
func (tab Table) checkNoViolation(t *testing.T, row Row, r *explore.Report) {
	t.Helper()
	if !r.Exhausted || r.Broken != nil {
		t.Errorf("%d states: exhausted = %v, violated = %v, want an exhaustive search without a violation: %s\n%s",
			r.States, r.Exhausted, r.Broken != nil, r.Why, enginetest.Lines(r.Trace))
	}
	if never := strings.Join(r.Never, " "); row.Property == "all" && never != row.Never {
		t.Errorf("never reached: %s, want %s", never, row.Never)
	}
}

func (tab Table) traceLength(t *testing.T, w *engine.World, r *explore.Report) int {
	t.Helper()
	if tab.Length == nil {
		return r.Length
	}
	return tab.Length(t, w, r)
}

// checkWithRuleOn verifies that run is harmless in row, whose rule is back on, and that a search
// finds no violation.
func (tab Table) checkWithRuleOn(t *testing.T, row Row, run []engine.Choice) {
	t.Helper()
	w := tab.startState(t, row)
	checkRunIsSafe(t, w, run, row.Property)
	if row.Right == 0 || Long(row.Right) {
		return
	}
	r := Search(t, w, explore.Options{Property: row.Property, Reduce: tab.Reduce, Depth: row.Depth})
	if r.Broken != nil || r.Exhausted != (row.Depth == 0) || r.States != row.Right {
		t.Errorf("with the rule on: violated = %v, exhausted = %v, %d states; want false, %v, %d",
			r.Broken != nil, r.Exhausted, r.States, row.Depth == 0, row.Right)
	}
}

// checkRunIsSafe replays run, skipping disabled choices, and fails the test if a property is
// violated.
func checkRunIsSafe(t *testing.T, w *engine.World, run []engine.Choice, property string) {
	t.Helper()
	for _, c := range run {
		c.Text = ""
		next, step, err := w.Take(c)
		if err != nil {
			continue
		}
		for _, p := range w.System().AllProperties() {
			if v := step.Verdict(&p, next); v.State == engine.Broken && p.ID == property {
				t.Errorf("with the rule on, the same schedule breaks %s at %s: %s", p.ID, c.Line(), v.Why)
			}
		}
		if p, v := step.First(next); p != nil {
			t.Errorf("with the rule on, the same schedule breaks %s at %s: %s", p.ID, c.Line(), v.Why)
		}
		w = next
	}
}

// startState returns the state in which the row's search starts.
func (tab Table) startState(t *testing.T, row Row) *engine.World {
	t.Helper()
	s := tab.Setup
	s.Settings += " " + row.Settings
	s.OnBag = s.OnBag || row.OnBag
	for _, override := range []struct {
		to   *string
		text string
	}{{&s.Off, row.Off}, {&s.Start, row.Start}, {&s.Before, row.Before}, {&s.Calls, row.Calls}} {
		if override.text != "" {
			*override.to = override.text
		}
	}
	if row.Menu != nil {
		s.Menu = *row.Menu
	}
	return s.World(t, tab.Protocol)
}

// Search runs explore.Search, by default up to a million states, and fails the test on an error.
func Search(t *testing.T, w *engine.World, o explore.Options) *explore.Report {
	t.Helper()
	if o.MaxStates == 0 {
		o.MaxStates = 1_000_000
	}
	r, err := explore.Search(context.Background(), w, o)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// Long reports whether a search of this many states should be skipped to keep tests quick. It is
// always false with SYNOD_LONG=1.
func Long(states int) bool { return states > maxQuickStates && os.Getenv("SYNOD_LONG") == "" }

const maxQuickStates = 12_000
