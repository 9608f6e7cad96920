package cli

import (
	"bytes"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

func visitCommands(cmd *cobra.Command, visit func(*cobra.Command)) {
	visit(cmd)
	for _, sub := range visibleCommands(cmd) {
		visitCommands(sub, visit)
	}
}

func TestEveryArgumentAndFlagHasCompletions(t *testing.T) {
	a := &app{}
	root := a.rootCommand()
	a.addCompletions(root)

	visitCommands(root, func(cmd *cobra.Command) {
		for _, slot := range slices.Concat(parseUsage(cmd.Use)...) {
			for _, word := range slot.choices {
				if _, known := argumentCompletions[word]; isPlaceholder(word) && !known {
					t.Errorf("%s: got no completions for %s, want a row in argumentCompletions", cmd.CommandPath(), word)
				}
			}
		}
		if len(nextChoices(cmd.Use, nil)) == 0 && cmd.HasParent() && cmd.Runnable() && cmd.ValidateArgs([]string{"x"}) == nil {
			t.Errorf("%s takes an argument; want it in the usage line", cmd.CommandPath())
		}
		cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
			if _, ok := cmd.GetFlagCompletionFunc(f.Name); !ok && takesText(f) {
				t.Errorf("%s: got no completions for --%s, want a row in flagCompletions", cmd.CommandPath(), f.Name)
			}
		})
	})
}

func TestCompletionsFollowTheUsageLine(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("monday.txt", nil, 0o644); err != nil {
		t.Fatal(err)
	}
	for line, want := range map[string]string{
		"grade L1":                         "L1 L10",
		"basic-p":                          "basic-paxos",
		"paxos --acc":                      "--acceptors",
		"basic-paxos --bes":                "--beside",
		"grade broad":                      "broadcast",
		"open paxos-lec":                   "paxos-lecture",
		"open mon":                         "monotonic-reads monday.txt",
		"handout ":                         "L1 monday.txt",
		"open basic-paxos --beside raft-b": "raft-basic",
		"lab ":                             "paxos programs",
		"lab paxos x --part ":              "acceptor learner",
		"glossary quo":                     "quorum",
		"course re":                        "reset review",
		"course reset ":                    "L1",
		"diff basic-paxos st":              "stale-read",
		"protocol paxos --labels ":         "parliament",
		"help ":                            "language staleness",
		"syntax ":                          "vim schema",
	} {
		var out bytes.Buffer
		Main(append([]string{"__complete"}, strings.Split(line, " ")...), nil, &out, new(bytes.Buffer))
		var got []string
		for l := range strings.Lines(out.String()) {
			word, _, _ := strings.Cut(strings.TrimSpace(l), "\t")
			got = append(got, word)
		}
		for word := range strings.FieldsSeq(want) {
			if !slices.Contains(got, word) {
				t.Errorf("synod %s<tab>: got %.200q, want %s among them", line, strings.Join(got, " "), word)
			}
		}
	}
	if got := nextChoices("run NAME|FILE [--with WHAT] [--fix]", []string{"x"}); len(got) > 0 {
		t.Errorf("after the last argument, got %v, want nothing", got)
	}
}

func TestManPageIsComplete(t *testing.T) {
	root := (&app{}).rootCommand()
	page := renderManPage(root)
	for _, want := range []string{".SH EXIT STATUS\n", ".SH ENVIRONMENT\n", ".SH FILES\n", "SYNOD_THEME"} {
		if !strings.Contains(page, want) {
			t.Errorf("the page has no %q", want)
		}
	}
	visitCommands(root, func(cmd *cobra.Command) {
		own := renderManPage(cmd)
		if strings.Contains(own, "\t") || strings.Contains(own[:strings.Index(own, "\n")], `""`) {
			t.Errorf("the page of %s has a tab or no date", cmd.CommandPath())
		}
		section, found := page, true
		if cmd.HasParent() {
			_, section, found = strings.Cut(page, ".SS "+escapeRoff(cmd.CommandPath())+"\n")
		}
		section, _, _ = strings.Cut(section, ".SS ")
		if !found {
			t.Errorf("the page has no section for %s", cmd.CommandPath())
		}
		cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
			if !f.Hidden && !strings.Contains(section, escapeRoff("--"+f.Name)+`\fP`) {
				t.Errorf("the section for %s has no --%s", cmd.CommandPath(), f.Name)
			}
		})
	})
}

// allCommandNames returns the names of the commands, without the help topics.
func allCommandNames() (names []string) {
	for _, c := range visibleCommands((&app{}).rootCommand()) {
		if !c.IsAdditionalHelpTopicCommand() {
			names = append(names, c.Name())
		}
	}
	return names
}
