package script_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
)

// Expressions accept the display names that narration uses.
func TestExpressionsAcceptDisplayNames(t *testing.T) {
	p := script.NewPlayer(parseAndBuild(t, string(fileWithHeader("names: {C1: phone, V1: web}"))+"call phone ask pear\ndeliver phone>web ask phone.1\n"))
	for ev, ok := p.Next(); ok; ev, ok = p.Next() {
		if ev.Err != nil {
			t.Fatal(ev.Err)
		}
	}
	for _, source := range []string{`outcome("phone.1") == "pending"`, `field("web", "voted") == "pear"`, `fact("voted", "phone.1") == "pear"`, `inflight("web", "phone", "vote", "phone.1")`} {
		x, err := script.Compile(source, p.At().World.System())
		if err != nil {
			t.Fatal(err)
		}
		if got, err := x.EvalAt(p.At()); got != true || err != nil {
			t.Errorf("%s = %v, %v; want true", source, got, err)
		}
	}
}

// playLines plays the lines and returns the last point.
func playLines(t testing.TB, lines ...string) *timeline.Point {
	t.Helper()
	p := script.NewPlayer(parseBody(t, lines...))
	for ev, ok := p.Next(); ok; ev, ok = p.Next() {
		if ev.Err != nil {
			t.Fatal(ev.Err)
		}
	}
	return p.At()
}

func TestExpressions(t *testing.T) {
	at := playLines(t, "call C1 ask pear", "call C2 ask apple", "deliver C1>V1", "deliver C1>V2", "deliver C2>V3",
		"deliver V1>C1", "deliver V2>C1", "crash V3", "cut C2>V1", "wait 4")
	for source, want := range map[string]any{
		`chosen()`:                                "pear",
		`chosen("C1.1")`:                          "pear",
		`chosen("C2.1")`:                          "",
		`fact("voted", "C2.1")`:                   "apple",
		`fact("chosen", "none")`:                  "",
		`facts("voted")`:                          []string{"pear", "pear", "apple"},
		`facts("voted", "C1.1")`:                  []string{"pear", "pear"},
		`values("voted")`:                         []string{"pear", "apple"},
		`field("V3", "voted")`:                    "apple",
		`armed("C1", "again")`:                    false,
		`armed("C2", "again")`:                    true,
		`up("V3")`:                                false,
		`crashed("V3")`:                           true,
		`cut("C2", "V1")`:                         true,
		`cut("V1", "C2")`:                         false,
		`clock("V1")`:                             4,
		`flight()`:                                4,
		`flight("vote")`:                          1,
		`inflight("C2", "V1")`:                    true,
		`inflight("C2", "V1", "vote")`:            false,
		`inflight("V3", "C2", "vote", "C2.1")`:    true,
		`outcome("C1.1")`:                         "ok",
		`outcome("C2.1")`:                         "pending",
		`outcome("C1.9")`:                         "",
		`result("C1.1")`:                          "pear",
		`steps()`:                                 10,
		`held("ONE")`:                             true,
		`broken("ONE")`:                           false,
		`chosen() in ["pear", "plum"]`:            true,
		`all(facts("voted"), # != "")`:            true,
		`count(facts("voted"), # == "pear") == 2`: true,
		`len(filter(facts("voted"), # startsWith "a")) == 1 ? "yes" : "no"`:                     "yes",
		`any(values("voted"), {count(facts("voted"), # == "pear") > 1})`:                        true,
		`none(map(facts("voted"), # + "s"), # == "pears") or one(facts("chosen"), # == "pear")`: true,
	} {
		x, err := script.Compile(source, at.World.System())
		if err != nil {
			t.Errorf("%s: %v", source, err)
			continue
		}
		got, err := x.EvalAt(at)
		if d := cmp.Diff(want, got); err != nil || d != "" {
			t.Errorf("%s: %v %s", source, err, d)
		}
	}
}

func TestExpressionErrors(t *testing.T) {
	_, w := parseBody(t)
	nest := func(n int) string {
		return strings.Repeat(`any(facts("voted"), `, n) + "true" + strings.Repeat(")", n)
	}
	for source, want := range map[string]string{
		``:                              "1: unexpected end of the expression",
		`chosen(`:                       "7: unexpected end of the expression",
		`chosen() = "pear"`:             `10: '=' is not a comparison; expected ==, such as chosen() == "pear"`,
		`chosen`:                        "1: chosen is a function; expected chosen([key])",
		`chosen() and learned()`:        "14: unknown name 'learned'; expected 'learnt'?",
		`learnt()`:                      "1: protocol election has no facts of kind 'learnt'; expected one of voted, chosen",
		`up("V4")`:                      "1: there is no host 'V4'; expected 'V1'?",
		`up()`:                          "1: the arguments of up are wrong; expected up(host)",
		`up(true)`:                      "4: an argument of up is a boolean; expected a text in quotes",
		`facts("votd")`:                 "1: protocol election has no facts of kind 'votd'; expected 'voted'?",
		`flight("asks")`:                "1: protocol election has no messages of kind 'asks'; expected 'ask'?",
		`held("AGREE")`:                 "1: protocol election has no property 'AGREE'; expected one of ONE, SOME",
		`len(1..1000000) > 3`:           "6: ranges ('..') are not supported; expected a list such as facts(\"chosen\")",
		`let x = 1; x`:                  "5: declarations are not supported; expected one expression",
		`now()`:                         "1: unknown function 'now'; expected one of none, one, up or 26 others",
		`find([1], # == 1)`:             "1: unknown function 'find'; expected 'field'?",
		`"a" matches "("`:               "5: error parsing regexp: missing closing ): `(`",
		nest(4):                         "1: predicates are nested too deeply; expected at most 2 levels",
		strings.Repeat("1+", 400) + "1": "202: the expression is too complex; expected at most 200 operators and operands",
		strings.Repeat("(", 1000):       "1000: unexpected end of the expression",
		strings.Repeat("1", 2000):       "the expression has 2000 bytes; expected at most 1024",
	} {
		_, err := script.Compile(source, w.System())
		if got := fmt.Sprint(err); got != want {
			t.Errorf("%s:\n got %s\nwant %s", source, got, want)
		}
	}
	if _, err := script.Compile(nest(2), w.System()); err != nil {
		t.Error(err)
	}
}

// A single state does not know the verdicts of properties.
func TestPropertiesNeedARun(t *testing.T) {
	at := playLines(t, "call C1 ask pear")
	x, err := script.Compile(`held("ONE")`, at.World.System())
	if err != nil {
		t.Fatal(err)
	}
	if _, err := x.Eval(at.World); err == nil {
		t.Error("Eval of held() in a single state succeeded, want an error")
	}
	if ok, err := x.HoldsAt(at); ok || err != nil {
		t.Errorf("held() of an unexercised property = %v, %v; want false", ok, err)
	}
	if _, err := mustCompile(t, `chosen()`, at.World.System()).Holds(at.World); err == nil {
		t.Error("Holds of a string expression succeeded, want an error")
	}
}

func mustCompile(t testing.TB, source string, sys *engine.System) *script.Expr {
	t.Helper()
	x, err := script.Compile(source, sys)
	if err != nil {
		t.Fatal(err)
	}
	return x
}

func TestEvaluationIsBounded(t *testing.T) {
	var lines []string
	for i := range 1500 {
		lines = append(lines, fmt.Sprintf("call C1 ask v%d", i), "deliver C1>V1 ask C1."+fmt.Sprint(i+1), "deliver C1>V2 ask C1."+fmt.Sprint(i+1), "deliver V1>C1", "deliver V2>C1")
	}
	s, w := parseAndBuild(t, "synod: 1\nprotocol: election\noff: [once]\n---\n"+strings.Join(lines, "\n"))
	p := script.NewPlayer(s, w)
	for ev, ok := p.Next(); ok; ev, ok = p.Next() {
		if ev.Err != nil {
			t.Fatal(ev.Err)
		}
	}
	x := mustCompile(t, `all(facts("voted"), all(facts("voted"), # != ""))`, w.System())
	if _, err := x.HoldsAt(p.At()); err == nil || !strings.Contains(err.Error(), "takes too many steps to evaluate") {
		t.Errorf("got error %v, want the evaluation budget exceeded", err)
	}
}

func TestLiteralRoundTrips(t *testing.T) {
	w := playLines(t).World
	for _, value := range []any{"", `a "b"` + "\n\x1b", 3, true, []string{}, []string{"x", "y"}, []any{1, "z"}} {
		x, err := script.Compile(script.Is(script.Literal(value), value), w.System())
		if err != nil {
			t.Errorf("%v: %v", value, err)
			continue
		}
		if same, err := x.Holds(w); err != nil || !same {
			t.Errorf("%s equals itself = %v, %v; want true", script.Literal(value), same, err)
		}
	}
}

// The election protocol declares neither a schema nor its timers.
func TestUndeclaredNamesAreAccepted(t *testing.T) {
	at := playLines(t, "call C1 ask pear")
	for _, source := range []string{`armed("C1", "again")`, `field("C1", "votes") < 1`, `fact("voted", "any") == ""`, `field("V1", "voted") != 3`} {
		if ok, err := mustCompile(t, source, at.World.System()).HoldsAt(at); !ok || err != nil {
			t.Errorf("%s = %v, %v; want true", source, ok, err)
		}
	}
	at = playLines(t, "call C1 ask pear", "deliver C1>V1")
	_, err := mustCompile(t, `field("V1", "voted") > 3`, at.World.System()).HoldsAt(at)
	if want := "'pear' is not a number"; !strings.Contains(fmt.Sprint(err), want) {
		t.Errorf("got error %v, want %s", err, want)
	}
}
