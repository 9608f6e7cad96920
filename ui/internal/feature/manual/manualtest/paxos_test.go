package manualtest_test

import (
	"bytes"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/internal/testenv"
	"synod/paxos"
	"synod/ui/cli"
)

var (
	commandWithVerdict = regexp.MustCompile(`(?m)^synod (check .*?) +# (.*)$`)
	quotedWord         = regexp.MustCompile(`'([^']*)'|"([^"]*)"|(\S+)`)
	paxosSwitchRow     = regexp.MustCompile("(?m)^\\| (`[^|]*`) \\|([^|]*)\\|$")
	stepCount          = regexp.MustCompile(`in \d+ steps`)
)

func readPaxosPage(t *testing.T) string {
	page, err := os.ReadFile("../../../../../docs/reference/paxos-model.md")
	if err != nil {
		t.Fatal(err)
	}
	return string(page)
}

// expectVerdict runs synod and checks that the line after the question begins with want.
func expectVerdict(t *testing.T, args []string, want string) {
	t.Helper()
	var out, errs bytes.Buffer
	cli.Main(args, nil, &out, &errs)
	if _, verdict, _ := strings.Cut(out.String(), "\n"); !strings.HasPrefix(verdict, want) {
		t.Errorf("synod %s: got %.200q %s, want %q", strings.Join(args, " "), verdict, &errs, want)
	}
}

func TestPaxosPageCommandsGiveTheirVerdicts(t *testing.T) {
	commands := commandWithVerdict.FindAllStringSubmatch(readPaxosPage(t), -1)
	if len(commands) < 5 {
		t.Fatalf("got %d commands, want one for each question", len(commands))
	}
	for _, m := range testenv.PickNamed(t, commands, "acceptors=4 quorum1=2 quorum2=2") {
		expectVerdict(t, submatches(quotedWord, m[1]), m[2])
	}
}

// With the flags that the page gives, synod check finds the counterexample that synod protocol announces.
func TestPaxosSwitchesBreakWhatTheirRulesSay(t *testing.T) {
	protocol := paxos.Protocol()
	flags := map[string][]string{}
	for _, row := range paxosSwitchRow.FindAllStringSubmatch(readPaxosPage(t), -1) {
		for _, id := range submatches(codeSpan, row[1]) {
			flags[id] = readFlags(row[2])
			hasCounterexample := func(r engine.Rule) bool { return r.ID == id && stepCount.MatchString(r.Breaks) }
			if !slices.Contains(protocol.Switches(), id) || !slices.ContainsFunc(protocol.Rules, hasCounterexample) {
				t.Errorf("the page has a row for %s, which is not a switch that breaks something in basic-paxos", id)
			}
		}
	}
	for _, id := range testenv.Sample(t, protocol.Switches(), 9) {
		rule := protocol.Rules[slices.IndexFunc(protocol.Rules, func(r engine.Rule) bool { return r.ID == id })]
		args := slices.Concat([]string{"check", "basic-paxos", "--off", id, "--timeout", "1h"}, flags[id])
		if steps := stepCount.FindString(rule.Breaks); steps != "" {
			expectVerdict(t, args, "YES, counterexample "+steps)
		} else {
			expectVerdict(t, append(args, "--first"), "No: it holds")
		}
	}
}
