package script_test

import (
	"strings"
	"testing"

	"pgregory.net/rapid"

	"synod/engine/script"
	"synod/internal/testenv"
)

func fileWithHeader(lines string) []byte {
	return []byte("synod: 1\nprotocol: election\n" + lines + "\n---\n")
}

// A text value is everything after its key, even characters that are special in YAML.
func TestHeaderTextNeedsNoQuotes(t *testing.T) {
	for text, want := range map[string]string{
		"Lesson 3: what a quorum is": "", "C# and you": "", "Lesson #3": "", "#3 of 7": "", "A  # a remark": "A", `"A: B" # a remark`: "A: B",
		`"Quorum" is a word`: "", `"A" and "B"`: "", "'it''s so'": "it's so", "it's": "", "@home": "", "*x": "", "%x": "", "- x": "", "[draft] A": "", "{a} b": "", "`a`": "", "!x y": "", "&x y": "", "| x": "", "? x": "", "why:": "", "“A”": "",
		"A quorum:\n  any majority": "A quorum: any majority", "\n  A quorum: any\n  majority": "A quorum: any majority", ">\n  A: B\n  C": "A: B C",
	} {
		s, err := script.Parse("x", fileWithHeader("title: "+text))
		if err != nil {
			t.Errorf("%q: %v", text, err)
			continue
		}
		if want == "" {
			want = text
		}
		if s.Head.Title != want {
			t.Errorf("%q: got title %q, want %q", text, s.Head.Title, want)
		}
		checkRoundTrip(t, s)
	}
}

// Sloppy YAML is accepted where it is unambiguous.
func TestHeaderAcceptsSloppyYAML(t *testing.T) {
	for lines, want := range map[string]string{
		"title:x":                                  "title: x",
		"params:\n\tvoters: 2":                     "params:\n  voters: 2",
		"params:\n  voters:2\n  mood:bad":          "params:\n  voters: 2\n  mood: bad",
		"off: once, twice":                         "off: [once, twice]",
		"off:\n  -once\n  -twice":                  "off: [once, twice]",
		"off: - once":                              "off: [once]",
		"sources:\n  - Lamport: 1998\n  - [b] c":   "sources:\n  - \"Lamport: 1998\"\n  - \"[b] c\"",
		"menu:\n\u00a0 crashes:\u00a01":            "menu:\n  crashes: 1",
		"network: “set”":                           "network: set",
		"menu:\n  calls:\n    – C1 ask pear":       "menu:\n  calls:\n    - C1 ask pear",
		"begins: here\ngoal: \"pear\" == chosen()": "begins: here\ngoal: \"\\\"pear\\\" == chosen()\"",
	} {
		s, err := script.Parse("x", fileWithHeader(lines))
		if err != nil {
			t.Errorf("%q: %v", lines, allMessages(err))
			continue
		}
		if got := s.Print(); !strings.Contains(got, "\n"+want+"\n") {
			t.Errorf("%q: printed as\n%s\nwant it to contain\n%s", lines, got, want)
		}
	}
}

// Errors in a header use the header's own terms, and all are reported at once.
func TestHeaderErrors(t *testing.T) {
	for lines, want := range map[string]string{
		"title: \"unclosed":                       "3:8: the text starts with \" but does not end with \"; put quotes on both sides, or on neither",
		"title x":                                 "3:1: 'title x' has no colon; expected title: x",
		"title = x":                               "3:1: 'title = x' has no colon; expected title: x",
		"title: x\n  summary: y":                  "4:3: 'summary' is a top-level key; remove its indentation",
		"title: x\n  more: y":                     "4:3: 'more:' could be a key or continue the text above; remove the indentation of a key, or put the text in quotes",
		"params:\nvoters: 2\nmood: bad":           "4:1: 'voters' is not indented; indent it by two spaces so that it belongs to params\n5:1: 'mood' is not indented; indent it by two spaces so that it belongs to params",
		"params:\n  voters: 2\n    mood: bad":     "5:5: inconsistent indentation: this line starts in column 5, but the lines at its level start in column 3",
		"params: voters: [2]":                     "3:9: 'voters:' is on the same line as another key; move it to the next line and indent it by two more spaces",
		"params:\n  voters 2":                     "4:3: 'voters 2' has no colon; expected 'key: value'",
		"params:\n  voters: 2\n  voters: 3":       "5:3: 'voters' is given twice",
		"params:":                                 "3:9: params is empty; expected indented lines below it, such as '  acceptors: 3'",
		"off: [a, b\nmenu: {crashes: 1\ntitle: a": "3:6: '[' has no matching ']'\n4:7: '{' has no matching '}'",
		"- title: x":                              "3:1: '- title: x' is a list item, but protocol takes no list; expected one value after the colon",
		"hints: [Look: there, b, c]":              "3:9: a hint contains a colon; put the text in quotes",
		"%YAML 1.2":                               "3:1: '%YAML 1.2' has no colon; expected 'key: value'",
		"network: bags\ngided: x\nmenu:\n  crash: 1\n  drops: x\n  calls: [a, C1 b(c]\npar: 0": "3:10: unknown network 'bags'; expected 'bag'?\n4:1: unknown key 'gided'; expected 'guided'?\n" +
			"6:3: unknown key 'crash' in menu; expected 'crashes'?\n7:10: drops is 'x'; expected a number from 0 to 65535, or any\n" +
			"8:12: unexpected end of the line; expected the name of an operation\n8:17: unexpected 'b(c'; expected the name of an operation\n9:6: par is '0'; expected a number from 1 to 1000",
	} {
		_, err := script.Parse("", fileWithHeader(lines))
		if got := strings.TrimSpace(allMessages(err)); got != want {
			t.Errorf("%q:\n got %s\nwant %s", lines, got, want)
		}
	}
}

func TestHeaderErrorsAvoidYAMLJargon(t *testing.T) {
	lines := []string{"title: a", "title: [a: b", "  - x", "params:", "  a: 1", "\tb: 2", "   c:3", "menu: {", "}", "off: [a", "]", "'", "\"", "hints:", "  'a", "&x", "*x", "? a", ": b", "!!x y", "|", "  > z", "%", "@", "calls: c", "  calls:", "start: - a", "...", "names: x: y", "<<: *x", "{", "a, b"}
	testenv.CheckProperty(t, func(t *rapid.T) {
		head := strings.Join(rapid.SliceOfN(rapid.SampledFrom(lines), 1, 5).Draw(t, "lines"), "\n")
		_, err := script.Parse("", fileWithHeader(head))
		for _, word := range []string{"YAML", "token", "mapping", "sequence", "scalar", "anchor", "flow", "not allowed in this context"} {
			if err != nil && strings.Contains(allMessages(err), word) {
				t.Errorf("%q: the error mentions %q: %s", head, word, allMessages(err))
			}
		}
	})
}

const neverHead = `synod: 1
protocol: election
never:
`

func TestBansRoundTripAndReportErrors(t *testing.T) {
	s, err := script.Parse("", []byte(neverHead+"  - crash a\n  - \"fire * tick while up(\\\"a\\\")\"\n---\n"))
	if err != nil {
		t.Fatal(err)
	}
	if len(s.Head.Never) != 2 || s.Head.Never[1].While != `up("a")` {
		t.Fatalf("got bans %+v, want two, the second with a condition", s.Head.Never)
	}
	again, err := script.Parse("", []byte(s.Print()))
	if err != nil || again.Print() != s.Print() || !strings.Contains(s.Print(), "\n  - crash a\n") {
		t.Errorf("the printed script does not round-trip (error %v):\n%s", err, s.Print())
	}
	if s, err = script.Parse("", []byte(strings.Replace(neverHead, "never:", "never: [crash a, crash b]", 1)+"---\n")); err != nil || len(s.Head.Never) != 2 {
		t.Errorf("a list on one line: %v", err)
	}
	for line, want := range map[string]string{
		"explode a":                     "4:5: unknown keyword 'explode'; expected one of",
		"crash x":                       "4:5: cannot crash x: there is no node x",
		"crash a while up(":             "4:21: unexpected end of the expression",
		"crash a while uq(\"a\")":       "4:19: ",
		"crash a while flight()":        "expected a condition",
		"crash a while broken(\"ONE\")": "for the status of a property",
		"crash a while steps() > 3":     "for the number of steps",
	} {
		err := script.Check("f", []byte(neverHead+"  - "+line+"\n---\n"), registry())
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got error %v, want %q", line, err, want)
		}
	}
}

// A # followed by a number is part of a title; any other starts a comment.
func TestNumberSignsInTitles(t *testing.T) {
	for line, want := range map[string]string{
		"title: Exercise # 3":           "Exercise # 3",
		"title: Exercise #3":            "Exercise #3",
		"title: Don't try # 3":          "Don't try # 3",
		"title: Exercise # the third":   "Exercise",
		`title: "Exercise" # 3 of them`: "Exercise",
	} {
		s, err := script.Parse("x", []byte("synod: 1\n"+line+"\nprotocol: election\n---\n"))
		if err != nil || s.Head.Title != want {
			t.Errorf("%s: got %v, %v; want title %q", line, s, err, want)
			continue
		}
		if again, err := script.Parse("x", []byte(s.Print())); err != nil || again.Head.Title != want {
			t.Errorf("%s: printed and read again it is %v, %v", line, again, err)
		}
	}
}

func TestCurlyQuotesInMultiLineValues(t *testing.T) {
	for _, value := range []string{">\n  chosen() == “pear”", "|\n  chosen() == “pear”", "chosen() ==\n  “pear”"} {
		s, err := script.Parse("f", []byte("synod: 1\nprotocol: paxos\nbegins: b\nsummary: "+value+"\ngoal: "+value+"\n---\nmark b\n"))
		if err != nil {
			t.Fatalf("%q: %v", value, err)
		}
		if goal := strings.TrimSpace(s.Head.Lesson.Goal); goal != `chosen() == "pear"` || !strings.Contains(s.Head.Summary, "“pear”") {
			t.Errorf("%q: got the goal %q and the summary %q, want straight quotes only in the goal", value, goal, s.Head.Summary)
		}
	}
}
