package cli

import (
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"testing"

	"synod/internal/testenv"
	"synod/presets"
)

// checkFirst runs synod check with --first and --json. In arguments, "_" stands for a space within a word.
func checkFirst(t *testing.T, arguments string) (doc checkedWithTotals, status int) {
	t.Helper()
	args := strings.Fields("check --first --json " + arguments)
	for i := range args {
		args[i] = strings.ReplaceAll(args[i], "_", " ")
	}

	status, output := runMain(args...)
	if err := json.Unmarshal([]byte(output), &doc); err != nil {
		t.Fatalf("%s: got %q, want JSON", arguments, output)
	}
	return doc, status
}

// listSwitchQuestions returns the arguments that check Paxos or the store with each rule off.
func listSwitchQuestions() (questions []string) {
	for _, protocol := range []string{"paxos", "quorum"} {
		for _, rule := range presets.Protocols().Find(protocol).Switches() {
			questions = append(questions, protocol+" --off "+rule)
		}
	}
	return append(questions, "quorum --with versions=latest", "quorum --property LIN", "paxos --off persist-vote --with quorum1=3")
}

//synod:release
func TestLargerSearchKeepsEveryCounterexample(t *testing.T) {
	testenv.UseOneThread(t)

	for _, question := range testenv.PickRows(t, []string{"quorum --off count-replicas"}, listSwitchQuestions()) {
		if doc, _ := checkFirst(t, question); doc.Answer != "yes" {
			continue
		}

		larger := []string{"--timeout 5m", "--max-states 5000000", "--crashes 2", "--with crashes=2", "--depth 40", "--cuts 1"}
		switch {
		case strings.HasPrefix(question, "paxos"):
			larger = append(larger, "--limit ballots=3", "--property all")
		case !strings.Contains(question, "--property"):
			larger = append(larger, "--full", "--property all")
		}
		for _, flags := range larger {
			if doc, status := checkFirst(t, question+" "+flags); doc.Answer != "yes" || status != exitFailure {
				t.Errorf("%s %s: got %q and status %d, want a counterexample", question, flags, doc.Text, status)
			}
		}
	}
}

//synod:release
func TestCounterexamplesRespectTheBounds(t *testing.T) {
	testenv.UseOneThread(t)

	for _, question := range testenv.PickRows(t, []string{"paxos --off persist-tried"}, listSwitchQuestions()) {
		forbidden := map[string]string{ // by flags, a pattern for the steps
			"--crashes 0":         `crash `,
			"--with crashes=1":    `(?s)crash .*crash `,
			"--depth 8":           `(.*\n){9}`,
			"--never fire_*":      `fire `,
			"--with repair=false": `restart `,
		}
		if strings.HasPrefix(question, "paxos") {
			forbidden["--limit ballots=1"] = `prepare 2\.`
		}

		for flags, pattern := range forbidden {
			doc, _ := checkFirst(t, question+" --max-states "+testenv.PickCase("2000 ", "20000 ")+flags)
			steps := slices.DeleteFunc(doc.Trace, func(step string) bool { return strings.HasPrefix(step, "dup ") })
			if regexp.MustCompile(pattern).MatchString(strings.Join(steps, "\n") + "\n") {
				t.Errorf("%s %s: got %q, want no run beyond the bound", question, flags, steps)
			}
		}
	}
}

func TestBoundsAndCallsRestrictTheTestCases(t *testing.T) {
	type row struct {
		arguments string
		status    int
	}
	rows := []row{
		{"paxos --off persist-tried --limit ballots=1 --crashes 0", 0},
		{"paxos --off persist-tried --limit ballots=1", exitFailure},
		{"store --off tombstones --timeout 5m", exitFailure},
		{"store --off unknown-is-not-failed --in-order", 0},
		{"paxos --off persist-vote --with quorum1=3 --limit ballots=1 --crashes 1", 0},
		{"paxos --off persist-vote --with quorum1=3 --limit ballots=1", exitFailure},
		{"store --off tombstones --in-order --call c1_put_lunch_pear --call c2_get_lunch", 0},
		{"store --off tombstones --in-order --crashes 0 --never call_c1_delete", 0},
		{"store --off count-replicas --net bag --dups 1", exitFailure},

		// The put and the get are decided within these limits, but the case that deletes is not.
		{"store --off tombstones --in-order --crashes 0 --with fire=false --depth 14", exitUnfinished},
	}
	for _, row := range rows {
		if doc, status := checkFirst(t, row.arguments); status != row.status {
			t.Errorf("%s: got %q and status %d, want status %d", row.arguments, doc.Text, status, row.status)
		}
	}
}

func TestNoSaysWhatWasTried(t *testing.T) {
	for arguments, notes := range map[string][]string{
		"basic-paxos --at 1":                       {"Searched from step 1.", "Calls: P2 propose apple."},
		"paxos --off retry --crashes 0":            {"Searched from step 0.", "The scenario no-retry shows why progress needs retry."},
		"basic-paxos --off raise-on-accept":        {"lower-vote-overwrites shows why safety needs", "if keep-highest-vote is off too"},
		"store --off tombstones --call c1_put_k_a": {"Calls: c1 put k a.", "'deleted stays deleted' (NO-RESURRECT)", "deleted-comes-back"},
	} {
		doc, _ := checkFirst(t, arguments)
		for _, want := range notes {
			if doc.Answer != "no" || !strings.Contains(strings.Join(doc.Notes, " "), want) {
				t.Errorf("%s: got %q with %q, want No with %q", arguments, doc.Text, doc.Notes, want)
			}
		}
	}
}

func TestCostCoversAllSearches(t *testing.T) {
	testenv.NeedLong(t, "it runs several searches")
	const question = "paxos --with acceptors=1"
	if doc, _ := checkFirst(t, question); doc.Searches < 2 || doc.TotalWorlds <= doc.Worlds {
		t.Errorf("got %d states in %d searches, want more than the verdict's %d", doc.TotalWorlds, doc.Searches, doc.Worlds)
	}

	_, output := runMain(strings.Fields("check " + question)...)
	if own, total, _ := strings.Cut(output, "searches in all"); strings.Contains(own, "/s") || !strings.Contains(total, "states/s") {
		t.Errorf("got %q, want a rate only for the total", output)
	}
}

//synod:release
func TestRaftWithARuleOffIsNeverDeclaredSafe(t *testing.T) {
	testenv.NeedLong(t, "it searches five servers")
	for want, rules := range map[string]string{
		"yes":        "one-vote refuse-old-term up-to-date vote-majority wait-for-commit persist-term persist-vote persist-log",
		"unfinished": "compare-terms keep-entries check-previous cap-commit commit-own-term",
	} {
		for rule := range strings.FieldsSeq(rules) {
			if doc, _ := checkFirst(t, "raft --off "+rule); doc.Answer != want {
				t.Errorf("%s: got %q, want %s", rule, doc.Text, want)
			}
		}
	}
}
