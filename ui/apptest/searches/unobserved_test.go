package searches_test

import (
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/explore"
	"synod/engine/explore/exploretest"
	"synod/internal/testenv"
	"synod/presets"
)

// soundReductions are the default reductions of synod check that keep the shortest run.
var soundReductions = explore.Reductions{Unobserved: true, Slow: true, Sinks: true, Symmetry: true}

// compareWithFullSearch checks that the reduced search from w agrees with a full one of at most
// maxStates states, as deep as that gets. It returns the reduced report.
func compareWithFullSearch(t *testing.T, name string, w *engine.World, property string, maxStates int) *explore.Report {
	t.Helper()
	o := explore.Options{Property: property, MaxStates: maxStates, Workers: 1}
	full := exploretest.Search(t, w, o)
	o.Reduce, o.MaxStates = soundReductions, 0
	if full.Stop != 0 {
		o.Depth = full.Whole
	}
	got := exploretest.Search(t, w, o)
	sameVerdict := (got.Broken != nil) == (full.Broken != nil) && got.Found == full.Found && len(got.Trace) == len(full.Trace)
	sameCoverage := !full.Exhausted || (got.Exhausted && slices.Equal(got.Idle, full.Idle) && slices.Equal(got.Never, full.Never))
	if !sameVerdict || !sameCoverage || len(got.Misfits) > 0 {
		t.Errorf("%s, %s: got a run of %d steps, unreached %v, unexercised %v, misfits %v; want %d steps, %v, %v\n%s", name, property,
			len(got.Trace), got.Never, got.Idle, got.Misfits, len(full.Trace), full.Never, full.Idle, enginetest.Lines(full.Trace))
	}
	return got
}

func TestReducedSearchOfEachScenarioAgreesWithFull(t *testing.T) {
	for _, p := range testenv.Sample(t, allPresets(), 72) {
		compareWithFullSearch(t, p.Name, searchStart(t, p), "", 4_000)
	}
}

// Each rule is switched off in the first scenario of its protocol, with a crash.
func TestReducedSearchWithEachRuleOffAgreesWithFull(t *testing.T) {
	type variant struct{ scenario, off string }
	var variants []variant
	all := allPresets()
	for _, protocol := range presets.Protocols() {
		i := slices.IndexFunc(all, func(p presets.Preset) bool { return p.Script.Head.Protocol == protocol.Name })
		for _, rule := range protocol.Rules {
			if rule.Switch && i >= 0 {
				variants = append(variants, variant{all[i].Name, rule.ID})
			}
		}
	}
	for _, v := range testenv.Sample(t, variants, 72) {
		p, _ := presets.Find(v.scenario)
		p.Script.Head.Config.Off, p.Script.Head.Check.Crashes = []string{v.off}, 1
		if _, err := p.Script.World(presets.Protocols()); err == nil {
			compareWithFullSearch(t, v.scenario+" without "+v.off, searchStart(t, p), "all", 1_000)
		}
	}
}

// In these variants an old message matters after all, or an old promise does.
func TestReducedSearchOfPaxosVariantsAgreesWithFull(t *testing.T) {
	crash := engine.Menu{NoFire: true, Crashes: 1}
	diskLoss := engine.Menu{NoFire: true, Crashes: 1, Losses: []string{"disk"}}
	const reuse = "P1 propose X, P1 propose Y"
	type variant struct {
		settings, off, calls string
		menu                 engine.Menu
		broken, kept         string
	}
	for _, v := range []variant{
		{"quorum1=1", "", twoProposers, diskLoss, "AGREE P1a VOTES-SAFE", ""},
		{"quorum1=1", "persist-promise", twoProposers, crash, "AGREE P1a VOTES-SAFE", ""},
		{"quorum1=1", "persist-vote", twoProposers, crash, "AGREE VOTES-SAFE", ""},
		{"proposers=1", "persist-tried", reuse, crash, "AGREE ONE-VALUE-PER-BALLOT", "P1a"},
		{"", "check-promise", twoProposers, noTimers, "AGREE P1a", "Q-INTERSECT"},
		{"answer=or-equal", "unique-ballots", twoProposers, noTimers, "AGREE", "P1a"},
		{"quorum1=1 quorum2=1", "", twoProposers, noTimers, "AGREE Q-INTERSECT", "P1a"},
		{"", "raise-on-accept", twoProposers, noTimers, "", "all"},
		{"accept=equal answer=always nacks=true", "", twoProposers, noTimers, "", "all"},
		{"hosts=true", "", twoProposers, crash, "", "all"},
	} {
		setup := enginetest.Setup{Settings: "acceptors=2 learners=0 " + v.settings, Off: v.off, Calls: v.calls, Menu: v.menu, Network: engine.SentSet}
		w := setup.World(t, findProtocol("paxos"))
		for property := range strings.FieldsSeq(v.broken + " " + v.kept) {
			r := compareWithFullSearch(t, v.settings+" "+v.off, w, property, 100_000)
			if want := slices.Contains(strings.Fields(v.broken), property); (r.Broken != nil) != want {
				t.Errorf("%+v: %s violated = %v, want %v", v, property, r.Broken != nil, want)
			}
		}
	}
}

// The counts show that each reduction still has its effect, and do not depend on the workers.
func TestReducedStateCountsOfPaxos(t *testing.T) {
	oneBallot := engine.Menu{Crashes: 1, Bounds: []engine.Bound{{Limit: "ballots", N: 1}}}
	retries := engine.Menu{Crashes: 1, Bounds: []engine.Bound{{Limit: "ballots", N: 2}}}
	setup := enginetest.Setup{Network: engine.SentSet, Calls: twoProposers, Menu: oneBallot, Promised: "AGREE LEARN P1a Q-INTERSECT VOTES-SAFE"}
	exploretest.Table{Protocol: findProtocol("paxos"), Setup: setup, Reduce: soundReductions, Rows: []exploretest.Row{
		{Property: "AGREE", Worlds: 1_251},
		{Property: "all", Worlds: 1_763},
		{Settings: "acceptors=4 quorum1=3 quorum2=2", Property: "AGREE", Worlds: 2_728},
		{Settings: "acceptors=5", Property: "AGREE", Worlds: 5_563},
		{Name: "two ballots", Menu: &retries, Property: "AGREE", Worlds: 92_333},
	}}.Run(t)
}
