package command_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/session"
	"synod/ui/internal/session/command"
)

const (
	proposal = "paxos; call P1 propose pear; deliver P1>A1; mark here; deliver P1>A2"
	write    = "quorum; call c1 put x 1 via A; deliver c1>A"
)

// states has a protocol, and the lines that lead to each state.
var states = map[string]string{
	"P0": "paxos", "P1": proposal, "P2": proposal + "; crash A3; cut P1 A2", "delayed": proposal + "; delay P1>A3",
	"S0": "quorum", "S1": write, "S2": write + "; crash C; cut A B",
	"puts": "quorum; call c1 put hat oak via A; call c2 put hat elm via A; deliver c1>A; deliver c2>A",
	"raft": "raft; cut S1 S2", "journal": "journal",
	"log": `multi-paxos; fire S1 lead; until leader() == "S1"; call c1 put x pear; deliver c1>S1`,
}

func openState(t testing.TB, name string) *session.Session {
	t.Helper()
	lines := strings.Split(states[name], "; ")
	s, err := session.OpenFreePlay(lines[0], "", 1, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	s.Sim.Clients = false

	for _, line := range lines[1:] {
		if _, problem := s.Execute(line); problem != "" {
			t.Fatalf("%s: %s", line, problem)
		}
	}
	return s
}

// enter reads a line and passes it to the session if it is for that. It returns the result as lines.tsv writes it.
func enter(s *session.Session, line string, e command.Prompt) (result string, reading command.ParsedLine) {
	reading = command.Parse(line, s, e)
	_, flag, isSetting := strings.Cut(reading.Problem, "--with ")
	switch {
	case isSetting && reading.Suggestions == nil, reading.Setting != "":
		return "setting " + reading.Setting + strings.Trim(flag, `"`), reading
	case reading.Problem != "":
		return "refused " + reading.Problem, reading
	case reading.Definitions != nil:
		return "defines " + strings.Join(reading.Definitions, " "), reading
	case reading.Command != "":
		return strings.TrimSpace("does " + reading.Command + " " + reading.Argument), reading
	}

	if _, problem := s.Execute(reading.Line); problem != "" {
		return "refused " + problem, reading
	}
	return "does " + reading.Line, reading
}

func TestLinesHaveTheirMeaning(t *testing.T) {
	text, err := os.ReadFile("testdata/lines.tsv")
	if err != nil {
		t.Fatal(err)
	}

	for _, row := range slices.Collect(strings.Lines(string(text))) {
		if strings.HasPrefix(row, "#") {
			continue
		}
		cells := strings.Split(strings.TrimSuffix(row, "\n"), "\t")
		checkLine(t, cells[0], cells[1], command.Plain, cells[2])
		checkLine(t, cells[0], cells[1], command.Screen, cells[len(cells)-1])
	}
}

// checkLine checks the result of a line, and follows each suggestion of a refusal.
func checkLine(t *testing.T, state, line string, e command.Prompt, want string) {
	t.Helper()
	s := openState(t, state)
	before := s.Timeline.Cursor()
	got, reading := enter(s, line, e)

	advice, isRefusal := strings.CutPrefix(want, "refused ")
	switch {
	case isRefusal && (!strings.HasPrefix(got, "refused ") || !strings.Contains(got, advice) || s.Timeline.Cursor() != before),
		!isRefusal && got != want && !(strings.HasPrefix(want, "does call ") && strings.HasPrefix(got, want)): // it may add a server
		t.Errorf("%s in entrance %d: got %q, want %q", line, e, got, want)
	case strings.Contains(got, "strconv"):
		t.Errorf("%s: got %q, want no Go name", line, got)
	}

	for _, suggestion := range reading.Suggestions {
		if got, _ := enter(openState(t, state), suggestion, e); strings.HasPrefix(got, "refused ") {
			t.Errorf("%s in entrance %d suggests %s: got %q, want it accepted", line, e, suggestion, got)
		}
	}
}

func TestListOfRequestsTakesOnlyRequests(t *testing.T) {
	for _, c := range [][3]string{
		{"S0", "put shop eggs", "does call c1 put shop eggs"},
		{"S0", "read shop", "does call c1 get shop"},
		{"S0", "put milk", "refused put KEY VALUE"},
		{"S0", "set r=1", "refused is no request"},
		{"S0", "crash A", "refused the form is put KEY VALUE or get KEY"},
		{"P0", "hello", "refused write propose hello"},
		{"P0", "sushi", "refused write propose sushi"},
		{"P0", "crash A1", "refused propose VALUE"},
	} {
		checkLine(t, c[0], c[1], command.Requests, c[2])
	}
}

// A slip in a command that only looks at the run must never change the run.
func TestSlipsOfHarmlessCommandsDoNoHarm(t *testing.T) {
	testenv.NeedLong(t, "it reads every slip of each command")
	s := openState(t, "P2")
	for _, line := range []string{"help", "state A3", "status A3", "status"} {
		word, rest, _ := strings.Cut(line, " ")
		for i := range word {
			for _, slip := range []string{word[:i] + word[i+1:], word[:i] + "e" + word[i+1:], word[:i+1] + word[i:]} {
				if got := command.Parse(slip+" "+rest, s, command.Screen); got.Line != "" {
					t.Errorf("%s %s: got %s, want no step", slip, rest, got.Line)
				}
			}
		}
	}
}

func FuzzRead(f *testing.F) {
	for _, line := range []string{"put x 1 on B", "set r=", "set =", "kill", "c1", "drop {message}", "go go go go", "latency NaN", "run 1e99", "$1 $w", "deliver P1,>A1,A2 ~2"} {
		f.Add(line, uint8(0))
	}

	s := openState(f, "S2")
	f.Fuzz(func(t *testing.T, line string, entrance uint8) {
		before := s.Timeline.Cursor()
		command.Parse(line, s, command.Prompt(entrance%4))
		if s.Timeline.Cursor() != before {
			t.Errorf("reading %q has moved the cursor", line)
		}
	})
}

func TestSettingsAndUnknownNamesAreNotExecuted(t *testing.T) {
	for _, line := range []string{
		"set speed 5", "set read true", "set n 2", "set loss 5", "write quorum 3", "read repair", "set w=all",
		"set allow_mult=false", "set gc_grace_seconds 5", "hide Z9", "highlight Z9", "show routine putt", "show algorithm nope",
	} {
		s := openState(t, "S0")
		for _, prompt := range []command.Prompt{command.Screen, command.Plain} {
			if got := command.Parse(line, s, prompt); got.Line != "" {
				t.Errorf("%s in entrance %d: got %s, want it not executed", line, prompt, got.Line)
			}
		}
	}
}

func TestPromptKnowsTheWordsOfTheScreen(t *testing.T) {
	for _, row := range [][3]string{
		{"S1", "drop A>C put 1", "does drop A>C put c1.1"},
		{"S1", "delay a>c put 1 [1 0 0]", "does delay A>C put c1.1"},
		{"S1", "drop A>C put 2", "refused no put 2 from A to C"},
		{"puts", "drop A>C put elm", "does drop A>C put c2.1"},
		{"puts", "drop A>C put (elm, oak) [2 0 0]", "does drop A>C put c2.1"},
		{"puts", "drop A>C put 2 values [2 0 0]", "refused write drop A>C put c1.1 or drop A>C put c2.1"},
		{"puts", "drop A>C put oak", "refused write drop A>C put c1.1 or drop A>C put c2.1"},
		{"puts", "delay A>C", "refused write delay A>C put c1.1 or delay A>C put c2.1"},
		{"S1", "kill the coordinator", "refused write crash A"},
		{"S0", "set versions=timestamps", "setting versions=timestamps"},
		{"P0", "set timeout=30", "refused set backoff=aimd"},
		{"log", "drop the accept", "refused drop S1>S2 accept"},
	} {
		checkLine(t, row[0], row[1], command.Screen, row[2])
	}
}

func TestPlainModeDoesNotGuess(t *testing.T) {
	checkLine(t, "S0", "undelete a", command.Plain, "refused cannot read")
	if got := command.Parse("show ballots", openState(t, "P0"), command.Plain); !strings.Contains(got.Echo, "grid") {
		t.Errorf("show ballots: got %+v, want a remark that names grid", got)
	}
}
