package cli

import (
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/internal/checkplan"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/run"
)

// harmfulRules lists each rule that safety depends on, with the settings that its harm needs.
var harmfulRules = map[string][]string{
	"paxos": {
		"-prepare-first", "-unique-ballots answer=or-equal", "-persist-tried", "-fresh-promises", "-adopt-highest-vote",
		"-compare-ballots", "-quorum-of-votes", "-count-per-ballot", "-count-once", "-two-ballots",
		"-raise-on-accept -keep-highest-vote", "-check-promise", "-persist-promise", "-persist-vote",
	},
	"quorum": {
		"-unknown-is-not-failed", "-tombstones", "-count-replicas", "-transfer-first spares=1",
		"-hints-are-no-replicas stand-in=hint", "-persist-before-ack", "-compare-versions",
	},
}

// unsweptRules are safe to switch off, except for the last, whose harm needs five acceptors and three ballots.
// That model is too large for the default budget of states.
var unsweptRules = []string{"round-first", "retry", "ballots-before-counts"}

func TestSweepListsEveryRule(t *testing.T) {
	for protocol, settings := range harmfulRules {
		swept := strings.Fields(strings.Join(settings, " "))
		for _, rule := range presets.Protocols().Find(protocol).Switches() {
			if !slices.Contains(swept, "-"+rule) && !slices.Contains(unsweptRules, rule) {
				t.Errorf("%s: the rule %s is in neither harmfulRules nor unsweptRules", protocol, rule)
			}
		}
	}
}

// The key w and synod check find the same violation, and the screen shows it at the end of the counterexample.
//
//synod:release
func TestCheckerFindsHarmOfEveryRule(t *testing.T) {
	clusters := []string{"quorum nodes=4 stand-in=fallback", "quorum nodes=4 -transfer-first", "quorum versions=latest"}
	for _, settings := range harmfulRules["quorum"] {
		clusters = append(clusters, "quorum "+settings, "quorum nodes=5 "+settings)
	}
	for _, settings := range harmfulRules["paxos"] {
		clusters = append(clusters, "paxos "+settings)
	}

	quickSample := []string{"paxos -quorum-of-votes", "paxos -persist-tried", "quorum nodes=4 -count-replicas", "quorum -compare-versions"}
	for _, cluster := range testenv.Pick(quickSample, clusters) {
		t.Run(cluster, func(t *testing.T) {
			protocol, settings, _ := strings.Cut(cluster, " ")
			question := walkCounterexample(t, protocol, settings)

			status, output := runMain("check", protocol, "--with", settings, "--first")
			if status != exitFailure || !strings.Contains(output, question+"\nYES, counterexample") {
				t.Errorf("synod check: got status %d and %q, want YES to %q", status, output, question)
			}
		})
	}
}

// walkCounterexample asks what w asks in a new cluster, steps through the counterexample, and returns the question.
func walkCounterexample(t *testing.T, protocol, settings string) (question string) {
	t.Helper()
	s, err := run.Play(protocol, settings, 1, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	s.StartRecording("test", protocol, nil)
	s.Begin()

	search, err := s.CanBreak()
	if err != nil {
		t.Fatal(err)
	}
	answer, _, err := s.Learn(search())
	if err != nil || !s.OffersWalk() {
		t.Fatalf("w: got %q, %v; want a counterexample", answer.Short, err)
	}

	const threeLines = 200 // without the key that steps through the run
	if verdict := answer.Question + " " + answer.Short; len(verdict) > threeLines || strings.Contains(verdict, "dev") {
		t.Errorf("w: got %q, want three lines in the screen's names", verdict)
	}

	for s.Walk(); s.Time.Next() != nil; {
		s.Forward()
	}
	if msg := s.Broke(s.Time.Cursor()); !strings.HasPrefix(msg, "✗") {
		t.Errorf("the counterexample ends with %q, want a violation", msg)
	}
	return answer.Question
}

func TestBuiltInProtocolsDeclareTestCases(t *testing.T) {
	declares := func(n engine.NodeSpec) bool {
		_, ok := n.Node.(checkplan.Source[*engine.World])
		return ok
	}
	for _, p := range presets.Protocols() {
		if p.Outside {
			continue
		}
		s, err := run.Play(p.Name, "", 1, presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		if !slices.ContainsFunc(s.Time.Start().World.System().Nodes(), declares) {
			t.Errorf("%s declares no test cases", p.Name)
		}
	}
}
