package script_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"synod/engine/script"
)

// questionWithClaim returns a question whose right answer has the given claim.
func questionWithClaim(claim string) string {
	return "? Who?\n+ C1\n:" + claim + "\n- C2\n= So it is."
}

func TestClaimsParseAndRoundTrip(t *testing.T) {
	for claim, want := range map[string]script.Claim{
		` chosen() == "pear"`:                        {Test: `chosen() == "pear"`},
		`chosen()=="x after crash V1"`:               {Test: `chosen()=="x after crash V1"`},
		` next   up("V1")`:                           {Way: script.Next, Test: `up("V1")`},
		` later up("V1")`:                            {Way: script.Later, Test: `up("V1")`},
		` can up("V1") with crashes=1 asks=2 `:       {Way: script.Can, Test: `up("V1")`, With: []string{"crashes=1", "asks=2"}},
		` cannot up("V1") with -once`:                {Way: script.Cannot, Test: `up("V1")`, With: []string{"-once"}},
		` always	chosen() == ""`:                     {Way: script.Always, Test: `chosen() == ""`},
		` will  up("V1") with crashes=1`:             {Way: script.Will, Test: `up("V1")`, With: []string{"crashes=1"}},
		` must up("V1")`:                             {Way: script.Must, Test: `up("V1")`},
		` can  break ONE`:                            {Way: script.CanBreak, Test: "ONE"},
		` cannot break ONE with voters=5 mood=bad`:   {Way: script.CannotBreak, Test: "ONE", With: []string{"voters=5", "mood=bad"}},
		` always up("V1") from the start with -once`: {Way: script.Always, Test: `up("V1")`, Start: true, With: []string{"-once"}},
		` V1 knows chosen()`:                         {Way: script.Knows, Node: "V1", Test: "chosen()"},
		` V1 cannot know chosen()`:                   {Way: script.CannotKnow, Node: "V1", Test: "chosen()"},
		` true by L. Lamport,  2001`:                 {Way: script.TrueBy, Test: "L. Lamport, 2001"},
		` false by definition, with no after`:        {Way: script.FalseBy, Test: "definition, with no after"},
	} {
		s, err := script.Parse("x", fileWithBody(questionWithClaim(claim)))
		if err != nil {
			t.Errorf("%q: %v", claim, err)
			continue
		}
		if _, err := s.World(registry()); err != nil {
			t.Errorf("%q: %v", claim, err)
		}
		got := s.Entries[0].Answers[0].Claim
		if got == nil || fmt.Sprintf("%+v", *got) != fmt.Sprintf("%+v", want) {
			t.Errorf("%q: got %+v, want %+v", claim, got, want)
		}
		if s.Entries[0].Unclaimed() != 1 || s.Entries[0].Because != "So it is." {
			t.Errorf("%q: the rest of the question is lost: %+v", claim, s.Entries[0])
		}
		checkRoundTrip(t, s)
	}
}

func TestClaimParsesAfterSteps(t *testing.T) {
	const line = `can chosen() == "after" after call C1 ask pear then deliver C1>V1 with crashes=1`
	s, err := script.Parse("x", fileWithBody(questionWithClaim(" "+line)))
	if err != nil {
		t.Fatal(err)
	}
	c := s.Entries[0].Answers[0].Claim
	var steps []string
	for _, step := range c.After {
		steps = append(steps, step.Line())
	}
	if want := []string{"call C1 ask pear", "deliver C1>V1"}; !slices.Equal(steps, want) || c.Test != `chosen() == "after"` || c.String() != line {
		t.Errorf("got steps %q and test %q, printed as %s; want steps %q, printed as %s", steps, c.Test, c, want, line)
	}
}

// A file is still valid if the rule that a claim switches off is off already.
func TestClaimAcceptsRuleThatIsAlreadyOff(t *testing.T) {
	s, err := script.Parse("x", fileWithBody(questionWithClaim(` can up("V1") with -once`)))
	if err != nil {
		t.Fatal(err)
	}
	s.Head.Config.Off = append(s.Head.Config.Off, "once")
	if _, err := s.World(registry()); err != nil {
		t.Error(err)
	}
}

// Claims are printed below their paragraph and do not split the narration.
func TestNarrationClaims(t *testing.T) {
	s, err := script.Parse("x", fileWithBody("> V1 is", `: up("V1")`, "> up.", ":no  claim because it is  a wish", ">", "> Nobody votes twice.", ": cannot chosen() == \"\"", "? Who?", "+ C1", "- C2"))
	if err != nil {
		t.Fatal(err)
	}
	const want = "> V1 is up.\n: up(\"V1\")\n: no claim because it is a wish\n>\n> Nobody votes twice.\n: cannot chosen() == \"\""
	if e := &s.Entries[0]; e.Text != "V1 is up.\nNobody votes twice." || e.String() != want || len(s.Entries) != 2 {
		t.Errorf("got text %q, printed as\n%s\nwant one entry, printed as\n%s", e.Text, e, want)
	}
	if _, err := s.World(registry()); err != nil {
		t.Error(err)
	}
	checkRoundTrip(t, s)
}

// A recording opens even if a claim names a node that its run did not have.
func TestClaimsOfARecordingAreNotValidated(t *testing.T) {
	text := strings.Replace(string(fileWithBody("> All vote.", `: up("V5")`)), "---\n", "encoding: 3\n---\n", 1)
	s, err := script.Parse("x", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := s.World(registry()); err != nil {
		t.Error(err)
	}
	s.Head.Encoding = 0
	if s.Entries[0].Claims[0].Test != `up("V5")` {
		t.Error("the recording lost its claim")
	}
	if _, err := s.World(registry()); err == nil {
		t.Error("World succeeded without an encoding, want an error about V5")
	}
}

// An error in a claim is reported at the claim's own line.
func TestClaimErrors(t *testing.T) {
	for claim, want := range map[string]string{
		"":                              `the claim is empty; expected an expression, such as chosen() == "pear"`,
		" can with crashes=1":           `the claim is empty; expected an expression, such as chosen() == "pear"`,
		" chosn()":                      "unknown name 'chosn'; expected 'chosen'?",
		" chosen()":                     "the expression is a text; expected a condition that is true or false, such as a comparison with ==",
		` up("V1") after deliver`:       "after 'deliver': unexpected end of the line; expected sender>receiver, such as P1>A2",
		` next up("V1") after crash V1`: "'next' and 'later' refer to the script's own steps, so they cannot be combined with 'after' or 'from the start'",
		` can broken("ONE")`:            "held() and broken() need a whole run, but the model checker evaluates single states; use can break PROPERTY or cannot break PROPERTY",
		` will broken("ONE")`:           `'broken("ONE")' asks for the status of a property; expected a predicate on a single state, such as up("A1")`,
		` must steps() > 3`:             `'steps() > 3' asks for the number of steps; expected a predicate on a single state, such as up("A1")`,
		" can break TWO":                "there is no property 'TWO'; expected one of ONE, SOME",
		" V9 knows chosen()":            "there is no node 'V9'; expected 'V1'?",
		` can up("V1") with crash=1`:    "protocol election has no parameter 'crash'; expected one of voters, mood, names",
		` can up("V1") with crashes=x`:  "'crashes=x' is not a bound; expected one such as crashes=1, fire=false or calls=none",
		` can up("V1") with -twice`:     "protocol election has no rule 'twice' that can be switched off; expected one of once",
		` can up("V5") with voters=4`:   "there is no host 'V5'; expected 'V1'?",
	} {
		s, err := script.Parse("x", fileWithBody("crash V1", questionWithClaim(claim)))
		if err == nil {
			_, err = s.World(registry())
		}
		at, problem, _ := strings.Cut(fmt.Sprint(err), ": ")
		if !strings.HasPrefix(at, "x:7") || problem != want {
			t.Errorf("%q:\n got %s: %s\nwant x:7: %s", claim, at, problem, want)
		}
	}
	if _, err := script.Parse("x", fileWithBody(`: up("V1")`)); err == nil || !strings.Contains(err.Error(), "directly below narration or an answer") {
		t.Errorf("claim without an answer or narration: got %v, want an error that says where it belongs", err)
	}
	s, err := script.Parse("x", fileWithBody("> One.", `: up("V1")`, "> Two.", ": chosn()"))
	if err != nil {
		t.Fatal(err)
	}
	if _, err := s.World(registry()); fmt.Sprint(err) != "x:7: unknown name 'chosn'; expected 'chosen'?" {
		t.Errorf("got error %v, want chosn rejected in line 7", err)
	}
}
