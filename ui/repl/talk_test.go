package repl_test

import (
	"fmt"
	"strings"
	"testing"

	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/session"
	"synod/ui/repl"
)

// transcript returns the output for a scenario and the given input lines.
func transcript(t *testing.T, name string, lines ...string) string {
	t.Helper()
	p, ok := presets.Find(name)
	if !ok {
		t.Fatalf("no scenario %q", name)
	}
	var out strings.Builder
	in := strings.NewReader(strings.Join(lines, "\n") + "\n")
	if _, err := repl.Run(repl.Options{Open: p.Script, Name: name, NoRecord: true, ASCII: true}, in, &out, false, nil); err != nil && !isAboutInput(err) {
		t.Fatal(err)
	}
	return out.String()
}

// isAboutInput reports whether an error only sums up the lines that have failed, which the output has too.
func isAboutInput(err error) bool {
	return strings.Contains(err.Error(), "expectation") || strings.Contains(err.Error(), "refused")
}

func TestFailedExpectationQuotesBracesAsTheyAre(t *testing.T) {
	for _, value := range []string{"v {A:2}", "{x}", "v {x}", "{back}"} {
		expression := fmt.Sprintf("chosen() == %q", value)
		if out := transcript(t, "one-round", "expect "+expression); !strings.Contains(out, expression+" does not hold") {
			t.Errorf("got\n%s\nwant the expression %s in the verdict", out, expression)
		}
	}
}

// Every scenario can be played, and prints only lines of plain text.
func TestEveryScenarioPlays(t *testing.T) {
	for _, p := range testenv.Sample(t, presets.All(), 24) {
		lines := make([]string, 120)
		for i := range lines {
			if i%10 == 9 {
				lines[i] = "?"
			}
		}
		out := transcript(t, p.Name, append(lines, "state", "properties", "where", "help", "quit")...)
		for _, want := range []string{fmt.Sprintf("Step %d: ", p.Script.Head.Begin+1), "Left at step"} {
			if !strings.Contains(out, want) {
				t.Errorf("%s: no %q in\n%s", p.Name, want, out)
			}
		}
		for _, r := range out {
			if r != '\n' && (r < ' ' || r > '~') {
				t.Fatalf("%s: unprintable %q in\n%s", p.Name, r, out)
			}
		}
	}
}

func TestStatusNamesViolations(t *testing.T) {
	const want = ": agreement violated."
	if out := transcript(t, "promise-lost", "status"); strings.Contains(out, want) {
		t.Errorf("got a violation at the start, want none:\n%s", out)
	}
	if out := transcript(t, "promise-lost", strings.Repeat("\n", 60), "status"); !strings.Contains(out, want) {
		t.Errorf("got no %q in\n%s", want, out)
	}
}

func TestViolationIsReportedOnce(t *testing.T) {
	out := transcript(t, "promise-lost", `until false`, "", "")
	if n := strings.Count(out, "Violated: "); n == 0 {
		t.Errorf("no violation is reported in\n%s", out)
	}
	if strings.Contains(out, session.MsgBreach) {
		t.Errorf("the screen's message repeats the violation in\n%s", out)
	}
}

// While a question is open, a number answers it, unless the choices have just been listed.
func TestNumberAnswersOpenQuestion(t *testing.T) {
	out := transcript(t, "first-steps", "", "", "", "", "", "1", "2", "state P1", "quit")
	if !strings.Contains(out, "Answer with a number") || strings.Contains(out, "Step 6") {
		t.Errorf("a number took a step:\n%s", out)
	}
	out = transcript(t, "first-steps", "", "", "", "", "", "?", "1", "quit")
	if !strings.Contains(out, "Step 6: A1 accepts pear") {
		t.Errorf("a number took no step after ?:\n%s", out)
	}
}

func TestGotoIsAbsoluteAndStopsAtAQuestion(t *testing.T) {
	out := transcript(t, "first-steps", "goto 3", "goto 2", "where", "goto 99", "quit")
	for _, want := range []string{"Step 3: ", "Step 2 of", "Stopped at step 5", "Answer with a number"} {
		if !strings.Contains(out, want) {
			t.Errorf("no %q in\n%s", want, out)
		}
	}
}

// FuzzTalk checks that any input gives printable output and no error.
func FuzzTalk(f *testing.F) {
	for _, lines := range []string{
		"\n\n?\n1\nwhy\n", "state\nstate A1\nstate zz\nback\nback 3\nback -1\n", "until \nuntil x\nwatch flight()\nbreak node A1\nunbreak 9\n", "answer\nanswer 0\nanswer 2\nsandbox\nscript\nhome\n",
		"99999999999999999999\n-1\n0\ncall P1 propose\n", "\x1b[2J\nexpect chosen() == \n> a remark\n== x\n? why\n", "labels nope\nlabels parliament\nmark a\nback a\n",
	} {
		f.Add(lines)
	}
	p, _ := presets.Find("basic-paxos")
	f.Fuzz(func(t *testing.T, lines string) {
		if len(lines) > 400 {
			return
		}
		var out strings.Builder
		_, err := repl.Run(repl.Options{Open: p.Script, NoRecord: true, ASCII: true}, strings.NewReader(lines), &out, false, nil)
		for _, r := range out.String() {
			if r != '\n' && (r < ' ' || r > '~') {
				t.Fatalf("input %q printed the unprintable %q", lines, r)
			}
		}
		if err != nil && !isAboutInput(err) {
			t.Fatal(err)
		}
	})
}

// An overlong line is skipped, and the next one is executed.
func TestLongLineIsSkipped(t *testing.T) {
	out := transcript(t, "basic-paxos", strings.Repeat("x", 200_000), "where")
	if !strings.Contains(out, "No: the line is longer than 65536 bytes") || !strings.Contains(out, "Step 0 of") {
		t.Errorf("want an error for the long line and an answer to the next, got:\n%s", out)
	}
}

func TestCompareReadsOutTheLedger(t *testing.T) {
	out := transcript(t, "basic-paxos", "compare", "", "", "crash P1", "compare")
	for _, want := range []string{
		"No: there is no fault to compare.",
		"P1's propose(pear), without your crash: returns pear, pear is chosen; with it: no result, pear is ",
		"Fault 1 is the crash of P1.",
		"Both runs were played on. Your run stays at step ",
	} {
		if !strings.Contains(out, want) {
			t.Errorf("no %q in\n%s", want, out)
		}
	}
}

func TestHintNamesCommandsWithoutBraces(t *testing.T) {
	got := transcript(t, "L15-stand-ins-exercise", "", "call c1 get tea via dev4", "hint")
	if strings.Contains(got, "{") || !strings.Contains(got, "back returns to step") {
		t.Errorf("got\n%s\nwant a hint that names the command back", got)
	}
}

// In the file, the right answer is the second.
func TestPlainModeNumbersOptionsAsTheScreenDoes(t *testing.T) {
	p, _ := presets.Find("five-split")
	const right = "1"
	for _, isTerminal := range []bool{true, false} {
		var out strings.Builder
		in := strings.NewReader("goto 99\n" + right + "\n")
		if _, err := repl.Run(repl.Options{Open: p.Script, Name: p.Name, NoRecord: true}, in, &out, isTerminal, nil); err != nil {
			t.Fatal(err)
		}
		if got := out.String(); !strings.Contains(got, "answer "+right+": fig\n") || strings.Contains(got, "Not quite") {
			t.Errorf("terminal %v: got\n%s\nwant fig as answer %s, and right", isTerminal, got, right)
		}
	}
}

func TestCompareBlamesNoFaultForARequestThatIsUnfinishedInBothRuns(t *testing.T) {
	got := transcript(t, "fixed-pause", "goto 7", "sandbox", "crash P2", "compare")
	if want := "With your crash, pear is chosen.\n"; !strings.Contains(got, want) {
		t.Errorf("got\n%s\nwant %q in it", got, want)
	}
}

func TestTypedNoteIsPrintedOnce(t *testing.T) {
	got := transcript(t, "basic-paxos", "> first line", "> second line", "step", "back")
	for _, text := range []string{"Phase 1(a)", "first line", "second line"} {
		if n := strings.Count(got, text); n != 1 {
			t.Errorf("got %q %d times, want once, in\n%s", text, n, got)
		}
	}
}
