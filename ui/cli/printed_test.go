package cli

import (
	"encoding/json"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/adrg/xdg"

	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/feature/course/catalog"
	"synod/ui/internal/feature/export/transcript"
)

// useEmptyHome keeps the test away from the user's recordings and settings.
func useEmptyHome(t *testing.T) {
	t.Cleanup(xdg.Reload)
	t.Setenv("XDG_DATA_HOME", t.TempDir())
	t.Setenv("XDG_CONFIG_HOME", t.TempDir())
	xdg.Reload()
}

func TestBrowsesCommandsOpenTheirScenarios(t *testing.T) {
	a := &app{}
	root := a.rootCommand()
	for _, name := range testenv.Sample(t, presets.Names(), 10) {
		command := catalog.ScenarioCommand(name)
		if got := a.expandShorthand(root, strings.Fields(command)[1:]); !slices.Equal(got, []string{"open", name}) {
			t.Errorf("%s means %q, want open %s", command, got, name)
		}
	}
}

// Each row has a command line, a command that its hint or error names, and what that command must print.
func TestSuggestedCommandsDoWhatTheySay(t *testing.T) {
	useEmptyHome(t)
	rows := [][3]string{
		{"", "run paxos", "is chosen"},
		{"store --no-record", "run quorum", "The get finds"},
		{"etcd --no-record", "run etcd", "becomes the leader"},
		{"paxos --record x", "replay", "no run has been recorded"},
		{"quorum --nodes 5", "play quorum", "Clients on"},
		{"explain ballot", "glossary ballot", "ballot"},
		{"scenarios", "list", "basic-paxos"},
		{"R=1", "paxos acceptors=5", "5 acceptors"},
		{"launch raft", "play raft", "Clients on"},
		{"scenario naive-paxos", "open naive-paxos", "expect"},
		{"missing.synod", "replay", "no run has been recorded"},
		{"open sandbox", "play", "Clients on"},
		{"paxos --protocol x", "play --help", "--seed"},
		{"--nodes 5", "paxos --acceptors 5", "5 acceptors"},
		{"export raft -o x.svg", "list raft", "synod open raft-basic"},
		{"protocol etcd", "protocol raft --labels etcd", "where etcd differs"},
		{"protocol raft", "protocol raft --all", "rules that can be switched off"},
		{"glossary kafka", "list kafka", "synod open in-sync-all"},
		{"list naive-quorum", "open naive-quorum", "expect"},
	}
	for _, row := range rows {
		if _, hint := runMain(strings.Fields(row[0])...); !strings.Contains(hint, "synod "+row[1]) {
			t.Errorf("synod %s printed\n%s\nwant it to name synod %s", row[0], hint, row[1])
		}
		if status, got := runMain(strings.Fields(row[1])...); status != 0 || !strings.Contains(got, row[2]) {
			t.Errorf("synod %s: got status %d and\n%s\nwant 0 and %q", row[1], status, got, row[2])
		}
	}
}

func TestProtocolPageNamesTheCheckForItsStepCounts(t *testing.T) {
	page := strings.Join(strings.Fields(mustRun(t, "protocol", "paxos", "--all")), " ")
	for _, want := range []string{"synod check basic-paxos --off RULE", "add --property LEARN"} {
		if !strings.Contains(page, want) {
			t.Fatalf("synod protocol paxos lacks %q", want)
		}
	}

	// A count that ends the sentence needs no further settings.
	claim := regexp.MustCompile(`^(a node learns)?.* in (\d+ steps)$`)
	var checks [][]string
	for _, rule := range presets.Protocols().Find("paxos").Rules {
		if m := claim.FindStringSubmatch(rule.Breaks); m != nil {
			args := []string{m[2], "check", "basic-paxos", "--off", rule.ID}
			if m[1] != "" {
				args = append(args, "--property", "LEARN")
			}
			checks = append(checks, args)
		}
	}
	if len(checks) == 0 {
		t.Fatal("no rule states a number of steps")
	}
	for _, c := range checks {
		if _, got := runMain(c[1:]...); !strings.Contains(got, "YES, counterexample in "+c[0]) {
			t.Errorf("%q: got\n%s\nwant a counterexample in %s", c[1:], got, c[0])
		}
	}
}

func TestRunPrintsACompleteRunOfEveryProtocol(t *testing.T) {
	const maxLines = 60
	names := slices.DeleteFunc(append(playableProtocols(), "store"), func(name string) bool { return resolveName(name).isScript() })
	for _, name := range testenv.Sample(t, names, 4) {
		text := mustRun(t, "run", name)
		isComplete := strings.Count(text, "has not returned") == strings.Count(text, "lock has not returned") // a waiter may stay in line
		if lines := strings.Count(text, "\n"); lines < 7 || lines > maxLines || !isComplete {
			t.Errorf("synod run %s: got\n%s\nwant a complete run of at most %d lines", name, text, maxLines)
		}

		var doc transcript.Document
		if err := json.Unmarshal([]byte(mustRun(t, "run", "--json", name)), &doc); err != nil || !doc.OK || len(doc.Events) == 0 {
			t.Errorf("synod run --json %s: got ok = %v, %d events and the error %v", name, doc.OK, len(doc.Events), err)
		}
	}
}

func TestRunOfAProtocolDependsOnSeedAndSettings(t *testing.T) {
	first := mustRun(t, "run", "store")
	if mustRun(t, "run", "store", "--seed", "1") != first {
		t.Error("the default seed is not 1")
	}
	_, firstSteps, _ := strings.Cut(first, "\n\n")
	if strings.HasSuffix(mustRun(t, "run", "store", "--seed", "2"), firstSteps) {
		t.Error("seeds 1 and 2 give the same run")
	}

	// The opening of Paxos is as long as its sample, so the help has to say how to get other runs.
	const advice = "--with opening=none"
	paxosSteps := func(seed string) string {
		_, steps, _ := strings.Cut(mustRun(t, strings.Fields("run paxos "+advice+" --seed "+seed)...), "\n\n")
		return steps
	}
	if paxosSteps("1") == paxosSteps("2") {
		t.Errorf("seeds 1 and 2 give the same run of Paxos %s", advice)
	}
	if help := mustRun(t, "help", "run"); !strings.Contains(help, advice) {
		t.Errorf("got the help\n%s\nwant %q in it", help, advice)
	}

	if got := mustRun(t, "run", "paxos", "--acceptors", "5"); !strings.Contains(got, "5 acceptors") {
		t.Errorf("got\n%s\nwant 5 acceptors", got)
	}
	if status, _ := runMain("run", "naive-paxos", "--seed", "2"); status != exitUsage {
		t.Errorf("a scenario with --seed: got status %d, want %d", status, exitUsage)
	}
}

func TestPlaylistEntryBeyondTheLastStepFails(t *testing.T) {
	playlist := filepath.Join(t.TempDir(), "monday.txt")
	for entry, want := range map[string]int{"basic-paxos@3": exitOK, "basic-paxos@999": exitFailure} {
		if err := os.WriteFile(playlist, []byte(entry+"\n"), 0o644); err != nil {
			t.Fatal(err)
		}
		for _, args := range [][]string{{"run", playlist}, {"run", playlist, "--json"}} {
			if status, out := runMain(args...); status != want {
				t.Errorf("%s, %q: got status %d, want %d\n%s", entry, args[2:], status, want, out)
			}
		}
	}
}

func TestListPrintsTheScreensRanking(t *testing.T) {
	const query = "when are writes concurrent"
	lines := strings.Split(strings.TrimSpace(mustRun(t, "list", query)), "\n")
	found := catalog.Search(query)
	if len(lines) != len(found) {
		t.Fatalf("got %d lines, want %d", len(lines), len(found))
	}
	for i, e := range found {
		if !strings.HasPrefix(lines[i], e.Command()+" ") {
			t.Errorf("line %d = %q, want %s", i+1, lines[i], e.Command())
		}
	}
}

func TestOnlyASettingThatStandsAloneGetsItsFlag(t *testing.T) {
	for line, want := range map[string]string{
		"store N=3 --no-clients R=1":                "play quorum --with N=3 --no-clients --with R=1",
		"check stale-read --first --with r=1 w=1":   "check stale-read --first --with r=1 --with w=1",
		"check stale-read --full --limit ballots=2": "check stale-read --full --limit ballots=2",
		"stale-read --go-on --beside r=2":           "open stale-read --go-on --beside r=2",
		"quorum n=5 r=2":                            "quorum n=5 r=2",
	} {
		a := &app{}
		if got := strings.Join(a.expandShorthand(a.rootCommand(), strings.Fields(line)), " "); got != want {
			t.Errorf("%s: got %s, want %s", line, got, want)
		}
	}
}

func TestSuggestedCheckHasItsStringsInSingleQuotes(t *testing.T) {
	testenv.NeedLong(t, "it runs several searches")
	_, got := runMain("check", "basic-paxos", "--with", "calls=none", "--goal", `chosen() == "pear"`)
	if want := `--goal "chosen() == 'pear'"`; !strings.Contains(got, want) {
		t.Errorf("got\n%s\nwant a command with %s", got, want)
	}
}
