package script_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"synod/engine/script"
)

// votesExercise asks for pear to be chosen while V1 is down, with at most one crash.
const votesExercise = `synod: 1
protocol: election
menu:
  crashes: 1
  calls:
    - C1 ask pear
begins: begin
goal: chosen() == "pear" && crashed("V1")
par: 4
---
call C1 ask pear
mark begin
`

func mustParse(t *testing.T, name, src string) *script.Script {
	t.Helper()
	s, err := script.Parse(name, []byte(src))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// Steps are counted from the start of the exercise, the shortest solution among the branches
// counts, and a step that the menu does not allow solves nothing.
func TestGradeRun(t *testing.T) {
	body := strings.SplitAfter(votesExercise, "---\n")
	for _, c := range []struct{ head, run, want string }{
		{body[0], "call C1 ask pear", "{false 0 4 }"},
		{body[0], "call C1 ask pear\ndeliver C1>V1\ndeliver C1>V2\ncrash V1", "{true 3 4 }"},
		{body[0], "call C1 ask pear\ndeliver C1>V2\ndeliver V2>C1\ndeliver C1>V3\ncrash V1\nback 4\ndeliver C1>V1\ndeliver C1>V2\ncrash V1", "{true 3 4 }"},
		{body[0], "call C1 ask pear\ndeliver C1>V1\ndeliver C1>V2\ncrash V1\nback 3\ndeliver C1>V2\ndeliver V2>C1\ndeliver C1>V3\ncrash V1", "{true 3 4 }"},
		{body[0], "call C1 ask pear\ndeliver C1>V1\ncrash V1 lose=all\ndeliver C1>V2", "{false 3 4 crash V1 lose=all}"},
		{body[0], "call C1 ask pear\ndeliver C1>V1\ncrash V2\nrestart V2\ncrash V1\ndeliver C1>V2", "{false 5 4 crash V1}"},
		{body[0], "call C1 ask pear\ndeliver C1>V1\ndeliver C1>V2\ncrash V1 lose=all", "{false 3 4 crash V1 lose=all}"},
		{body[0], "call C1 ask pear\ndeliver C1>V1\ndeliver C1>V1", "run.synod:11: step 3: cannot deliver C1>V1: no message from C1 to V1 is in flight"},
		{body[0], "call C1 ask plum\ndeliver C1>V1", "run.synod: the run never reaches the point where the exercise begins: after step 0 the exercise takes 'call C1 ask pear'"},
		{strings.Replace(body[0], "menu:", "off: [once]\nmenu:", 1), "call C1 ask pear\nmark begin", "run.synod: the rule once is off and not on; expected a run of the exercise as it is"},
		{strings.Replace(body[0], "menu:", "params:\n  voters: 1\nmenu:", 1), "call C1 ask pear\nmark begin", "run.synod: the parameter voters is '1' and not '3'; expected a run of the exercise as it is"},
		{strings.Replace(body[0], "menu:", "params:\n  voters: 3\nnetwork: set\nmenu:", 1), "call C1 ask pear\nmark begin", "run.synod: the network is set and not bag; expected a run of the exercise as it is"},
		{strings.Replace(body[0], "crashes: 1", "crashes: any", 1), "call C1 ask pear\ncrash V2\nrestart V2\ncrash V1\ndeliver C1>V2", "{false 4 4 crash V1}"},
	} {
		head := strings.Replace(c.head, "begins: begin\n", "", 1)
		head = strings.Replace(head, "par: 4\n", "", 1)
		head = strings.Replace(head, "goal: chosen() == \"pear\" && crashed(\"V1\")\n", "title: Mine\n", 1)
		g, err := script.GradeRun(mustParse(t, "votes.synod", votesExercise), mustParse(t, "run.synod", head+c.run+"\n"), registry())
		got := fmt.Sprint(g)
		if err != nil {
			got = err.Error()
		}
		if got != c.want {
			t.Errorf("%s%s:\n got %s\nwant %s", head, c.run, got, c.want)
		}
	}
}

// The script's own demonstration is not a solution until the user takes its steps.
func TestDemonstrationIsNotASolution(t *testing.T) {
	shows := strings.Replace(votesExercise, "mark begin\n", "deliver C1>V1\ndeliver C1>V2\ncrash V1\nback 3\nmark begin\n", 1)
	head, body, _ := strings.Cut(shows, "---\n")
	for run, want := range map[string]string{
		"": "{false 0 4 }", "deliver C1>V2\n": "{false 1 4 }",
		"deliver C1>V1\ndeliver C1>V3\ncrash V1\n": "{true 3 4 }",
	} {
		g, err := script.GradeRun(mustParse(t, "shows.synod", shows), mustParse(t, "run.synod", head+"---\n"+body+run), registry())
		if got := fmt.Sprint(g); err != nil || got != want {
			t.Errorf("%q: got %s, %v; want %s", run, got, err, want)
		}
	}
	s := mustParse(t, "shows.synod", shows+"deliver C1>V1\n")
	w, err := s.World(registry())
	if err != nil {
		t.Fatal(err)
	}
	p := script.NewPlayer(s, w)
	var x *script.Exercise
	for ev, more := p.Next(); more; ev, more = p.Next() {
		if x == nil {
			x, _ = p.Exercise()
		}
		if x != nil && ev.Entry.Kind == script.Choose && x.Shown(ev.Point) {
			t.Error("Shown = true for a step after the mark, want false")
		}
	}
	last := p.At().Children()[0]
	if !x.Shown(last) {
		t.Error("Shown = false for a demonstrated step, want true")
	}
	x.Take(last)
	if x.Shown(last) {
		t.Error("Shown = true after Take, want false")
	}
}

func TestExerciseStartsAtItsMark(t *testing.T) {
	s := mustParse(t, "votes.synod", votesExercise)
	w, err := s.World(registry())
	if err != nil {
		t.Fatal(err)
	}
	p := script.NewPlayer(s, w)
	for _, want := range []bool{false, true} {
		if _, more := p.Next(); !more {
			t.Fatal("the script ended early")
		}
		if x, err := p.Exercise(); err != nil || (x != nil) != want {
			t.Errorf("Exercise() = %v, %v; want non-nil = %v", x, err, want)
		}
	}
	x, _ := p.Exercise()
	for i, line := range []string{"deliver C1>V1", "deliver C1>V2", "crash V1", "restart V1"} {
		e, _ := script.ParseEntry(line)
		at, err := p.Timeline().Take(e.Choice)
		if err != nil {
			t.Fatal(err)
		}
		s, ok, err := x.At(at)
		if err != nil || !ok || s.Steps != i+1 || s.Solved() != (i >= 2) {
			t.Errorf("%s: At = %+v, %v, %v; want %d steps, solved = %v", line, s, ok, err, i+1, i >= 2)
		}
	}
	if _, ok, _ := x.At(p.Timeline().Start()); ok {
		t.Error("At = true for a point before the exercise, want false")
	}
}

const coachedExercise = `synod: 1
protocol: election
begins: begin
goal: chosen() == "pear"
needs:
  - {say: "V1 has voted", when: 'fact("voted", "x") != ""'}
  - say: pear is chosen
    when: 'chosen() == "pear"'
lost:
  - {when: 'true', because: "{chosen()} has won: it is over."}
hints:
  - when: 'chosen() == ""'
    look: "Look at V1, V2: who has voted?"
    rule: It takes two.
---
mark begin
`

func TestCoachingKeysRoundTrip(t *testing.T) {
	s, err := script.Parse("", []byte(coachedExercise))
	if err != nil {
		t.Fatal(err)
	}
	l := s.Head.Lesson
	if len(l.Needs) != 2 || l.Needs[1] != (script.Need{Say: "pear is chosen", When: `chosen() == "pear"`}) || l.Lost[0].Because != "{chosen()} has won: it is over." || l.Guides[0].Look != "Look at V1, V2: who has voted?" || l.Hints != nil {
		t.Errorf("got lesson %+v, want the needs, losses and guides of the file", l)
	}
	if again, err := script.Parse("", []byte(s.Print())); err != nil || again.Print() != s.Print() || !slices.Equal(again.Head.Lesson.Guides, l.Guides) {
		t.Errorf("the printed script does not round-trip (error %v):\n%s", err, s.Print())
	}
	for old, want := range map[string]string{
		"say: pear is chosen":    "7:5: unknown key 'sya' in an item of needs; expected 'say'?",
		`when: 'chosen() == ""'`: "12:11: unknown name 'chosn'",
	} {
		bad := strings.Replace(coachedExercise, old, map[string]string{"say: pear is chosen": "sya: pear is chosen", `when: 'chosen() == ""'`: `when: 'chosn() == ""'`}[old], 1)
		if err := script.Check("", []byte(bad), registry()); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got error %v, want %q", old, err, want)
		}
	}
}
