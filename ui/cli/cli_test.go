package cli

import (
	"bytes"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/rogpeppe/go-internal/testscript"

	"synod/internal/testenv"
	"synod/internal/testenv/userdirs"
	"synod/presets/maelstrom/maelstromtest"
	"synod/ui/internal/modelcheck/searchplan"
	"synod/ui/internal/widget/terminal"
	"synod/ui/site"
)

var update = flag.Bool("update", false, "regenerate expected output")

// sourceVariable holds the path of the checkout, which a test binary built with -trimpath does not know.
const sourceVariable = "SYNOD_TEST_SOURCE"

// These variables set how long a child process waits for its terminal's replies.
const (
	widthTimeoutVariable      = "SYNOD_TEST_WIDTH_TIMEOUT"
	backgroundTimeoutVariable = "SYNOD_TEST_BACKGROUND_TIMEOUT"
)

func TestMain(m *testing.M) {
	if d, err := time.ParseDuration(os.Getenv(widthTimeoutVariable)); err == nil {
		terminal.WidthTimeout = d
	}
	if d, err := time.ParseDuration(os.Getenv(backgroundTimeoutVariable)); err == nil {
		terminal.BackgroundTimeout = d
	}
	shorterRunTimeout, defaultTimeout = time.Hour, time.Hour
	if d, err := time.ParseDuration(os.Getenv("SYNOD_TEST_DEFAULT_TIMEOUT")); err == nil {
		defaultTimeout = d
	}
	followUpStates = 5_000                       // most tests ignore the follow-up searches
	if os.Getenv("SYNOD_TEST_FOLLOW_UP") != "" { // set by scripts that read their results
		followUpStates = searchplan.FollowUpBudget
	}
	if checkout := os.Getenv(sourceVariable); checkout != "" {
		site.Carried = os.DirFS(checkout) // as package main does
	}
	testscript.Main(userdirs.Isolate(m), map[string]func(){
		"synod":    func() { os.Exit(Main(os.Args[1:], os.Stdin, os.Stdout, os.Stderr)) },
		"node":     func() { os.Exit(maelstromtest.Main(os.Args[1])) },
		"register": runStarterProgram,
		"rightlab": func() { runLabProgram(studentAcceptor(true)) },
		"wronglab": func() { runLabProgram(studentAcceptor(false)) },
	})
}

// childEnv returns environment variables for the many short synod processes that tests start.
// Each gets little garbage collection and by default one thread, which saves CPU time.
func childEnv() []string {
	return testenv.Pick([]string{"GOMAXPROCS=1", "GOGC=400"}, []string{"GOGC=400"})
}

// TestScripts runs the command-line sessions in testdata/script. Starting hundreds of processes is
// slow. So without SYNOD_LONG it runs a sample of the scripts, unless -run selects the test, and
// skips what they mark as [long].
func TestScripts(t *testing.T) {
	files, err := filepath.Glob("testdata/script/*.txtar")
	if err != nil {
		t.Fatal(err)
	}

	var quick []string // short scripts that between them use many commands
	for name := range strings.FieldsSeq("check class config export-endings fmt json link quorum run several solve staleness walk") {
		quick = append(quick, filepath.Join("testdata/script", name+".txtar"))
	}
	testscript.Run(t, testscript.Params{
		Files:               testenv.PickRows(t, quick, files),
		RequireExplicitExec: true,
		UpdateScripts:       *update,
		Condition: func(cond string) (bool, error) {
			if cond != "long" {
				return false, fmt.Errorf("unknown condition %q", cond)
			}
			return testenv.Long(), nil
		},
		Setup: func(env *testscript.Env) error {
			// On Windows, the default folders would be the real user's.
			home := filepath.Join(env.WorkDir, ".home")
			env.Vars = append(env.Vars, "XDG_DATA_HOME="+home, "XDG_CONFIG_HOME="+home)
			env.Vars = append(env.Vars, childEnv()...)
			return nil
		},
		Cmds: map[string]func(ts *testscript.TestScript, neg bool, args []string){
			"status":    cmdStatus,
			"nocontrol": cmdNoControl,
			"oneline":   cmdOneLine,
		},
	})
}

// cmdStatus is a script command that runs a program and checks its exit status, as in: status 2
// synod run nope.
func cmdStatus(ts *testscript.TestScript, _ bool, args []string) {
	want := args[0]
	got := "0"
	if err := ts.Exec(args[1], args[2:]...); err != nil {
		got = strings.TrimPrefix(err.Error(), "exit status ")
	}
	if got != want {
		ts.Fatalf("exit status %s, want %s", got, want)
	}
}

// cmdNoControl is a script command that fails if stdout or stderr contains a control character.
func cmdNoControl(ts *testscript.TestScript, _ bool, _ []string) {
	if c := firstControlChar(ts.ReadFile("stdout") + ts.ReadFile("stderr")); c != 0 {
		ts.Fatalf("the output contains the control character %q", c)
	}
}

// cmdOneLine is a script command that fails unless stderr is one line that starts with "synod: ".
func cmdOneLine(ts *testscript.TestScript, _ bool, _ []string) {
	text := ts.ReadFile("stderr")
	if strings.Count(text, "\n") != 1 || !strings.HasPrefix(text, "synod: ") {
		ts.Fatalf("stderr = %q, want one line that starts with \"synod: \"", text)
	}
}

func TestEveryCommandHasHelpWithExamples(t *testing.T) {
	root := (&app{}).rootCommand()
	for _, cmd := range root.Commands() {
		topic := cmd.IsAdditionalHelpTopicCommand()
		if cmd.Short == "" || cmd.Long == "" || (!topic && cmd.Example == "") {
			t.Errorf("%s: incomplete help: short %q, long %q, example %q", cmd.Name(), cmd.Short, cmd.Long, cmd.Example)
		}
	}
}

// firstControlChar returns the first character of s that could affect a terminal, or 0.
func firstControlChar(s string) rune {
	for _, c := range s {
		if (c < ' ' && c != '\n') || (c >= 0x7f && c < 0xa0) || (c >= 0x202a && c <= 0x202e) {
			return c
		}
	}
	return 0
}

func mustRun(t *testing.T, args ...string) string {
	t.Helper()
	var out, errs bytes.Buffer
	if status := Main(args, strings.NewReader(""), &out, &errs); status != 0 {
		t.Fatalf("%v: status %d, %s", args, status, &errs)
	}
	return out.String()
}

func runMain(args ...string) (status int, output string) {
	var out bytes.Buffer
	status = Main(args, strings.NewReader(""), &out, &out)
	return status, out.String()
}

// runForStderr runs Main and returns its exit status and standard error.
func runForStderr(args ...string) (int, string) {
	var out, errs bytes.Buffer
	return Main(args, strings.NewReader(""), &out, &errs), errs.String()
}
