package script_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"unicode/utf16"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	"pgregory.net/rapid"

	"synod/engine"
	"synod/engine/script"
	"synod/internal/testenv"
)

// sameScript compares scripts, ignoring line numbers and unexported fields.
var sameScript = cmp.Options{
	cmpopts.IgnoreUnexported(script.Script{}, script.Entry{}, engine.Config{}),
	cmpopts.IgnoreFields(script.Entry{}, "Line"),
}

func checkRoundTrip(t *testing.T, s *script.Script) {
	t.Helper()
	text := s.Print()
	again, err := script.Parse(s.File, []byte(text))
	if err != nil {
		t.Fatalf("the printed script does not parse: %v\n%s", err, text)
	}
	if d := cmp.Diff(s, again, sameScript); d != "" {
		t.Fatalf("the printed script parses differently:\n%s\n%s", d, text)
	}
	if twice := again.Print(); twice != text {
		t.Fatalf("printing is not idempotent:\n%s", cmp.Diff(text, twice))
	}
}

// TestPrint compares each testdata/*.in.synod with its canonical form in *.out.synod.
func TestPrint(t *testing.T) {
	inputs, _ := filepath.Glob("testdata/*.in.synod")
	if len(inputs) == 0 {
		t.Fatal("no inputs")
	}
	for _, name := range inputs {
		src, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		s, err := script.Parse(name, src)
		if err != nil {
			t.Fatal(err)
		}
		checkRoundTrip(t, s)
		want, _ := os.ReadFile(strings.Replace(name, ".in.", ".out.", 1))
		if d := cmp.Diff(string(want), s.Print()); d != "" {
			t.Errorf("%s:\n%s", name, d)
		}
	}
}

func TestLineEndsAndByteOrderMark(t *testing.T) {
	src := "\ufeff" + strings.ReplaceAll(string(fileWithBody("deliver C1>V1", "> text")), "\n", "\r\n")
	s, err := script.Parse("x", []byte(strings.TrimSuffix(src, "\r\n")))
	if err != nil {
		t.Fatal(err)
	}
	if got, want := s.Print(), string(fileWithBody("deliver C1>V1", "> text")); got != want {
		t.Errorf("%s", cmp.Diff(want, got))
	}
}

// A file parses the same after passing through a word processor, a web page, a chat or a mail.
func TestParseAcceptsPastedText(t *testing.T) {
	src := string(fileWithBody("deliver C1>V1 ask", "> What “it” is – or’s not:", "? Who - or what?", "- nobody", "+ C1", `expect chosen() == "pear"`))
	quoted := "> " + strings.ReplaceAll(strings.TrimSuffix(src, "\n"), "\n", "\n> ")
	for name, text := range map[string]string{
		"marks and DOS": "\ufeff" + strings.ReplaceAll(src, "\n", "\r\n"),
		"a web page":    strings.NewReplacer("deliver C1", "\u00a0deliver\u00a0 \u200bC1", "chosen() ==", "chosen()\u00a0==").Replace(src),
		"Word":          strings.NewReplacer(`"pear"`, "“pear”", "- nobody", "•\u00a0nobody", "\n---", "\n—").Replace(src),
		"a chat":        "\n```synod\n" + src + "```\n",
		"a mail":        quoted, "an answer to a mail": "> " + strings.ReplaceAll(quoted, "\n", "\n> "),
		"Markdown":     "    " + strings.ReplaceAll(src, "\n", "\n    "),
		"front matter": "---\n" + src,
	} {
		s, err := script.Parse("x", []byte(text))
		if err != nil {
			t.Errorf("%s: %v", name, err)
		} else if d := cmp.Diff(src, s.Print()); d != "" {
			t.Errorf("%s:\n%s", name, d)
		}
	}
}

func TestTabInAHeaderValueIsASpace(t *testing.T) {
	s, err := script.Parse("x.synod", []byte("synod: 1\ntitle: One\tvote\nprotocol:\tpaxos\nstart:\n\t- A1\tpromised\t2.P2\n---\n"))
	if err != nil {
		t.Fatal(err)
	}
	if h := s.Head; h.Title != "One vote" || !slices.Equal(h.Config.Start, []string{"A1 promised 2.P2"}) {
		t.Errorf("got the title %q and the start %q, want spaces in both", h.Title, h.Config.Start)
	}
}

func TestScriptSurvivesReencoding(t *testing.T) {
	lines := []string{"deliver C1>V1 ask C1.1 (pear)", "> “So” – it’s said: #1", "== A – B", "! é 値", "? Why\n- no - not\n+ yes\n= So.", `expect chosen() == "pear"`, "call C1 ask 梨", "mark here", "# a  remark", "heal  # all links", "back 1", "crash V1  #0123456789abcdef"}
	utf16le := func(s string) string {
		var b []byte
		for _, u := range utf16.Encode([]rune(s)) {
			b = append(b, byte(u), byte(u>>8))
		}
		return string(b)
	}
	each := func(before string) func(string) string {
		return func(s string) string {
			return before + strings.ReplaceAll(strings.TrimSuffix(s, "\n"), "\n", "\n"+before)
		}
	}
	ways := []func(string) string{
		func(s string) string { return "\ufeff" + s }, func(s string) string { return "\xff\xfe" + utf16le(s) },
		func(s string) string { return strings.ReplaceAll(s, "\n", "\r\n") }, func(s string) string { return strings.ReplaceAll(s, "\n", "\r") },
		func(s string) string { return strings.ReplaceAll(s, " ", "\u00a0") }, each("> "), each("    "), func(s string) string { return "~~~\n" + s + "~~~\n" },
	}
	testenv.CheckProperty(t, func(t *rapid.T) {
		title := rapid.StringOfN(rapid.RuneFrom([]rune(`aB 1:#"'-[é“`)), 1, 12, -1).Draw(t, "title")
		s, err := script.Parse("x", []byte("synod: 1\n# by a student\ntitle: a"+title+"\nprotocol: election\n---\n"+strings.Join(rapid.SliceOf(rapid.SampledFrom(lines)).Draw(t, "lines"), "\n")+"\n"))
		if err != nil {
			t.Fatal(allMessages(err))
		}
		way := rapid.IntRange(0, len(ways)-1).Draw(t, "way")
		again, err := script.Parse("x", []byte(ways[way](s.Print())))
		if err != nil {
			t.Fatalf("way %d: %s\n%s", way, allMessages(err), s.Print())
		}
		if d := cmp.Diff(s.Print(), again.Print()); d != "" {
			t.Errorf("way %d:\n%s", way, d)
		}
	})
}

// allMessages returns the messages of a chain of errors, one per line.
func allMessages(err error) string {
	var lines []string
	e, _ := err.(*script.Error)
	for ; e != nil; e = e.Next {
		lines = append(lines, e.Error())
	}
	return strings.Join(lines, "\n")
}

func TestAllErrorsAreReportedAtOnce(t *testing.T) {
	_, err := script.Parse("x", fileWithBody("delivr C1>V1", "? why", "- a", "-", "= so", "deliver C1>V1", "> a\x01", "mark a7"))
	expect := "x:4:1: unknown keyword 'delivr'; expected 'deliver'?\n" +
		"x:7: the answer has no text; expected - wrong answer or + right answer\n" +
		"x:10:4: an invisible control character (U+0001); delete it\n" +
		"x:11:6: 'a7' is not a valid name for a mark; expected up to 24 letters, digits, _ or -, starting with a letter; names like a7 are reserved for steps"
	if d := cmp.Diff(expect, allMessages(err)); d != "" {
		t.Error(d)
	}
	_, err = script.Parse("x", fileWithBody(strings.Repeat("what\n", 100)))
	if all := strings.Split(allMessages(err), "\n"); len(all) != 21 || all[20] != "x: 80 more errors" {
		t.Errorf("got %d errors ending in %q, want 20 and a count of 80 more", len(all), all[len(all)-1])
	}
	_, err = script.Parse("x", fileWithBody(strings.Repeat("what\n", 100_000)))
	if all := strings.Split(allMessages(err), "\n"); all[len(all)-1] != "x: more than 980 more errors" {
		t.Errorf("last error = %q, want more than 980 more", all[len(all)-1])
	}
}

// Each error says where it is, what is wrong, and what would be right.
func TestErrorMessages(t *testing.T) {
	head := func(lines string) string { return "synod: 1\nprotocol: election\n" + lines + "\n---\n" }
	body := func(line string) string { return "synod: 1\nprotocol: election\n---\n" + line + "\n" }
	for _, c := range []struct{ src, want string }{
		{"", "x.synod: the file is empty; expected a header that starts with synod: 1"},
		{"synod: 1\n", "x.synod:2: the header is not terminated; add a line '---' after it"},
		{"---\n", "x.synod:1: the header is empty; expected synod: 1"},
		{"title: x\n---\n", "x.synod:1:1: the header has no version; add the line 'synod: 1' at its top"},
		{"synod: 2\n---\n", "x.synod:1:8: unsupported language version '2'; expected synod: 1"},
		{"synod: 1\n---\n", "x.synod:1: the header has no protocol; expected a line such as protocol: paxos"},
		{head("titel: x"), "x.synod:3:1: unknown key 'titel'; expected 'title'?"},
		{head("title:"), "x.synod:3:8: title has no value; write one after the colon"},
		{head("title: \"a\\e[2Jb\""), "x.synod:3:8: title contains a control character (U+001B) that starts a terminal escape sequence; delete it"},
		{head("network: bags"), "x.synod:3:10: unknown network 'bags'; expected 'bag'?"},
		{head("guided: maybe"), "x.synod:3:9: guided is 'maybe'; expected true or false"},
		{head("encoding: x"), "x.synod:3:11: encoding is 'x'; expected a number from 1 to 1000000"},
		{head("params: 3"), "x.synod:3:9: params is '3'; expected indented lines below it, such as '  acceptors: 3'"},
		{head("menu:\n  crash: 1"), "x.synod:4:3: unknown key 'crash' in menu; expected 'crashes'?"},
		{head("menu:\n  drops: many"), "x.synod:4:10: drops is 'many'; expected a number from 0 to 65535, or any"},
		{head("menu:\n  calls:\n    - C1 a(k"), "x.synod:5:10: unexpected 'a(k'; expected the name of an operation"},
		{head("menu:\n  limits:\n    asks: -1"), "x.synod:5:11: 'asks' is '-1'; expected a number from 0 to 65535"},
		{head("par: 3"), "x.synod:3:6: par needs goal; add a line such as goal: chosen() == \"pear\""},
		{head("goal: up(\"V1\")"), "x.synod:3:7: goal needs begins; add a line such as begins: begin, the mark at which the exercise begins"},
		{head("begins: a7"), "x.synod:3:9: 'a7' is not a valid name for a mark; expected the NAME of the line 'mark NAME' at which the exercise starts"},
		{head("hints: [a, b]"), "x.synod:3:8: the number of hints is 2; expected 3: where to look, which rule, the move"},
		{head("par: 0"), "x.synod:3:6: par is '0'; expected a number from 1 to 1000"},
		{head("solution:\n  - deliver C1-V1"), "x.synod:4:13: unexpected 'C1-V1'; expected sender>receiver, such as P1>A2"},
		{body("delivr C1>V1"), "x.synod:4:1: unknown keyword 'delivr'; expected 'deliver'?"},
		{body("  delivr C1>V1"), "x.synod:4:3: unknown keyword 'delivr'; expected 'deliver'?"},
		{body("  deliver C1-V1"), "x.synod:4:11: unexpected 'C1-V1'; expected sender>receiver, such as P1>A2"},
		{body("crash V1 #0123456789abcde"), "x.synod:4:10: invalid fingerprint '#0123456789abcde'; expected 16 lower-case hex digits, or a space after # to start a comment"},
		{body("expect"), "x.synod:4:7: unexpected end of the line; expected an expression, such as expect chosen() == \"pear\""},
		{body("mark a7"), "x.synod:4:6: 'a7' is not a valid name for a mark; expected up to 24 letters, digits, _ or -, starting with a letter; names like a7 are reserved for steps"},
		{body("answer pear"), "x.synod:4:8: 'pear' is not the number of an answer; expected a line such as answer 2"},
		{body("back 0"), "x.synod:4:6: unexpected '0'; expected a number of steps from 1 to 10000000"},
		{body("back -a"), "x.synod:4:6: unexpected '-a'; expected a number of steps, the name of a mark, or a point such as a11"},
		{body("unlock crashes"), "x.synod:4:8: unknown fault 'crashes'; expected 'crash'?"},
		{body("unlock crash 0"), "x.synod:4:14: unexpected '0'; expected a number from 1 to 65535, or any"},
		{body("=="), "x.synod:4: the chapter has no title; expected == title"},
		{body(">"), "x.synod:4: '>' has no text; expected > text"},
		{body("? why\n- a"), "x.synod:4: the question needs at least two answers, one of them right (it has 1, 0 right); add lines such as '- wrong answer' and '+ right answer' below it"},
		{body("? why\n- a\n+"), "x.synod:6: the answer has no text; expected - wrong answer or + right answer"},
		{body("C1 propose pear"), "x.synod:4:1: 'C1' is not a keyword; expected a step such as call NODE OPERATION, or narration that starts with '>'"},
		{body("- a"), "x.synod:4:1: '-' starts an answer or its explanation; expected it directly below a question that starts with '?'"},
		{body("> a\x1b[2J"), "x.synod:4:4: a control character (U+001B) that starts a terminal escape sequence; delete it"},
		{body("> a\x01"), "x.synod:4:4: an invisible control character (U+0001); delete it"},
		{body("> \u202ea"), "x.synod:4:3: an invisible character (U+202E) that changes the text direction; delete it"},
		{body("> é\xff"), "x.synod:4:4: this is not valid UTF-8; save the file as plain text in UTF-8"},
		{body("> " + strings.Repeat("x", 5000)), "x.synod:4: the line has 5002 bytes; expected at most 4096"},
		{body("expect " + strings.Repeat("x", 2000)), "x.synod:4:8: the expression has 2000 bytes; expected at most 1024"},
		// errors that only the protocol can detect
		{"synod: 1\nprotocol: elektion\n---\n", "x.synod:2:11: unknown protocol 'elektion'; expected 'election'?"},
		{head("params:\n  voter: 3"), "x.synod:4:3: protocol election has no parameter 'voter'; expected 'voters'?"},
		{head("params:\n  voters: 7"), "x.synod:4:3: parameter 'voters': '7' is not a number from 1 to 5"},
		{head("off: [one]"), "x.synod:3:7: protocol election has no rule 'one' that can be switched off; expected 'once'?"},
		{head("properties: [ONE, TWO]"), "x.synod:3:19: protocol election has no property 'TWO'; expected one of ONE, SOME"},
		{head("about: TWO"), "x.synod:3:8: 'about' names 'TWO', which is not among the scenario's properties; expected one of ONE, SOME"},
		{head("start:\n  - V1 voted x"), "x.synod:4:5: column 0: no start; expected none"},
		{head("menu:\n  losses: [volatile, some]"), "x.synod:4:22: 'losses' contains the unknown loss 'some'; expected one of volatile, all"},
		{head("menu:\n  calls:\n    - C3 ask x"), "x.synod:5:7: 'calls' refers to C3, which does not exist; expected 'C1'?"},
		{head("menu:\n  limits:\n    ask: 1"), "x.synod:5:5: protocol election has no limit 'ask'; expected 'asks'?"},
		{head("begins: here\ngoal: crashed(\"V1\")"), "x.synod:3:9: the exercise begins at mark here, but the file has no such mark"},
		{head("begins: here\ngoal: chosn() == 3"), "x.synod:4:7: unknown name 'chosn'; expected 'chosen'?"},
		{head("begins: here\ngoal: chosen()"), "x.synod:4:7: the expression is a text; expected a condition that is true or false, such as a comparison with =="},
		{body("expect chosn() == \"x\""), "x.synod:4:8: unknown name 'chosn'; expected 'chosen'?"},
		{body("  expect   chosn()"), "x.synod:4:12: unknown name 'chosn'; write expect chosen() != \"\""},
		{body("expect chosen()"), "x.synod:4:8: the expression is a text; write expect chosen() != \"\""},
		{body("expect flight() == \"3\""), "x.synod:4:17: cannot apply '==' to a number and a text"},
	} {
		s, err := script.Parse("x.synod", []byte(c.src))
		if err == nil {
			_, err = s.World(registry())
		}
		if got := fmt.Sprint(err); got != c.want {
			t.Errorf("%q:\n got %s\nwant %s", c.src, got, c.want)
		}
	}
}

// The reference lists every keyword, header key and function.
func TestLanguagePage(t *testing.T) {
	page := script.Language()
	for _, w := range append(script.Words(), script.HeadKeys()...) {
		if !strings.Contains(page, "  "+w) && !strings.Contains(page, ", "+w) {
			t.Errorf("the page does not have %s", w)
		}
	}
	for _, f := range script.Functions() {
		if !strings.Contains(page, "  "+f+" ") && !strings.Contains(page, "  "+f+"\n") {
			t.Errorf("the page does not have %s", f)
		}
	}
	for l := range strings.SplitSeq(page, "\n") {
		if len([]rune(l)) > 120 {
			t.Errorf("too long: %s", l)
		}
	}
}

func TestParseEntry(t *testing.T) {
	for _, line := range []string{"deliver C1>V1", "expect up(\"V1\")", "mark here", "back b7", "> said", "== part", "unlock drop 2"} {
		e, err := script.ParseEntry(line)
		if err != nil || e.String() != line {
			t.Errorf("ParseEntry(%q) = %v, %v; want it to print the same", line, e, err)
		}
	}
	for line, want := range map[string]string{
		"delver C1>V1":   "1: unknown keyword 'delver'; expected 'deliver'?",
		"mark a\nmark b": "there are several lines; expected one",
	} {
		if _, err := script.ParseEntry(line); fmt.Sprint(err) != want {
			t.Errorf("%q: got error %v, want %s", line, err, want)
		}
	}
}

func FuzzParse(f *testing.F) {
	inputs, _ := filepath.Glob("testdata/*.synod")
	for _, name := range inputs {
		src, _ := os.ReadFile(name)
		f.Add(src)
	}
	for _, head := range []string{"{a: b", "? a", "- a", "&a x\noff: *a", "|\n  x", "\"\\e\"", "!!str x", "x # y\n# z", "%YAML 1.2", "...\n", "<<: {a: b}"} {
		f.Add([]byte("synod: 1\nprotocol: " + head + "\n---\n"))
	}
	for _, line := range []string{"crash V2  #0123456789abcdef +0.35s seed=7 latency=1s", "deliver all", "drop all ask C1.1 (pear)", "dup all *>V1 * x", "deliver all>V1", "until steps() > 2", "C1 ask pear", "> a\n: up(\"V1\")\n>\n: no claim because b\n> c\n\n> d\n:true by e"} {
		f.Add(fileWithBody(line))
	}
	for _, line := range experimentLines {
		f.Add(fileWithBody(line))
	}
	f.Fuzz(func(t *testing.T, src []byte) {
		s, err := script.Parse("x", src)
		if err != nil {
			if msg := err.Error(); strings.ContainsFunc(msg, func(r rune) bool { return r < ' ' || r == 0x7f }) {
				t.Fatalf("a control character: %q", msg)
			}
			return
		}
		checkRoundTrip(t, s)
	})
}

// The protocol's errors are reported all at once too, together with those in the body.
func TestAllProtocolErrorsAreReportedAtOnce(t *testing.T) {
	head := "synod: 1\nprotocol: election\nparams:\n  voter: 4\n  mood: ugly\noff: [once, ones]\nnames: {V9: db, V4: web}\nproperties: [ONE, TWO]\nabout: TWO\nmenu:\n  calls: [C1 aks x]\n  limits: {ask: 1}\nstart:\n  - V1 voted x\nlabels: none\n---\n"
	steps := "call C1 ask x\ndeliver C1>V7\nexpect chosn()\ndeliver C1>V4 aks\ncrash V4\ncrash V5\ncall C1 ask\npartition V1 | V8\n"
	s, err := script.Parse("", []byte(head+steps))
	if err != nil {
		t.Fatal(allMessages(err))
	}
	_, err = s.World(registry())
	want := strings.TrimPrefix(`
4:3: protocol election has no parameter 'voter'; expected 'voters'?
5:3: parameter 'mood': unknown value 'ugly'; expected one of good, bad
6:13: protocol election has no rule 'ones' that can be switched off; expected 'once'?
7:9: cannot name 'V9' db: there is no such node; expected 'V1'?
8:19: protocol election has no property 'TWO'; expected one of ONE, SOME
11:11: 'calls' refers to the operation 'aks' of C1, which has no such operation
12:12: protocol election has no limit 'ask'; expected 'asks'?
14:5: column 0: no start; expected none
15:9: protocol election has no label set 'none'; expected one of plain
18: cannot deliver C1>V7: there is no node V7; expected 'V1'?
19:8: unknown name 'chosn'; write expect chosen() != ""
20: cannot deliver C1>web aks: protocol election has no messages of kind 'aks'; expected 'ask'?
22: cannot crash V5: there is no host V5; expected 'V1'?
23: cannot call C1 ask: write call C1 ask value
24: cannot partition V1 | V8: there is no host V8; expected 'V1'?`, "\n")
	if got := strings.ReplaceAll(allMessages(err), "\n ", "\n"); got != want {
		t.Error(cmp.Diff(want, got))
	}
	// A syntax error does not hide them.
	if got := allMessages(script.Check("", []byte(head+"delver C1>V1\n"), registry())); !strings.Contains(got, "has no parameter 'voter'") || !strings.Contains(got, "unknown keyword 'delver'") {
		t.Errorf("got\n%s\nwant errors about both voter and delver", got)
	}
	if err := script.Check("", fileWithBody("call C1 ask x"), registry()); err != nil {
		t.Error(err)
	}
	// Nor does a failing step.
	s, err = script.Parse("", fileWithBody("deliver C1>V1", "crash V1", "crash V9"))
	if err != nil {
		t.Fatal(err)
	}
	w, err := s.World(registry())
	if err != nil {
		t.Fatal(err)
	}
	ev, _ := script.NewPlayer(s, w).Next()
	if got := allMessages(ev.Err); got != "4: step 1: cannot deliver C1>V1: no message from C1 to V1 is in flight\n6: cannot crash V9: there is no host V9; expected 'V1'?" {
		t.Errorf("got\n%s\nwant errors for lines 4 and 6", got)
	}
}

// An explanation below an answer belongs to that answer, unless it is the only one and follows the
// last answer.
func TestExplanationsAttachToAnswers(t *testing.T) {
	const own = "? Who?\n- C1\n= It asked.\n=\n= It did not vote.\n+ C2\n: chosen() == \"\"\n= It voted.\n"
	for text, want := range map[string][]string{
		own:                             {"It asked.\nIt did not vote.", "It voted.", "", "It voted."},
		"? Who?\n- C1\n+ C2\n= So.\n":   {"", "", "So.", "So."},
		"? Who?\n+ C1\n= So.\n- C2\n":   {"So.", "", "", "So."},
		"? Who?\n+ C1\n- C2\n== Next\n": {"", "", "", ""},
	} {
		s, err := script.Parse("", []byte("synod: 1\nprotocol: election\n---\n"+text))
		if err != nil {
			t.Fatal(err)
		}
		e := s.Entries[0]
		if got := []string{e.Answers[0].Because, e.Answers[1].Because, e.Because, e.Reason()}; !slices.Equal(got, want) {
			t.Errorf("%s\ngot %q, want %q", text, got, want)
		}
		if !strings.HasSuffix(s.Print(), text) {
			t.Errorf("printed as\n%s\nwant it to end in\n%s", s.Print(), text)
		}
	}
}

// A file may be written as a list and in any letter case, and is printed in canonical form.
func TestParseAcceptsListsAndAnyCase(t *testing.T) {
	const usual = "synod: 1\ntitle: Two\nprotocol: election\n---\ncall C1 ask pear\ndeliver C1>V1\n"
	for name, src := range map[string]string{
		"capitals in the head":  "Synod: 1\nTitle: Two\nPROTOCOL: Election\n---\ncall C1 ask pear\ndeliver C1>V1\n",
		"capitals in the steps": "synod: 1\ntitle: Two\nprotocol: election\n---\nCall C1 ask pear\nDELIVER C1>V1\n",
		"small names":           "synod: 1\ntitle: Two\nprotocol: election\n---\ncall c1 ask pear\ndeliver c1>v1\n",
		"a list":                "synod: 1\ntitle: Two\nprotocol: election\n---\n- call C1 ask pear\n* deliver C1>V1\n",
		"a numbered list":       "synod: 1\ntitle: Two\nprotocol: election\n---\n1. call C1 ask pear\n 2) Deliver C1>V1\n",
		"numbered steps":        "synod: 1\ntitle: Two\nprotocol: election\n---\nStep 1: call C1 ask pear\nstep 2. deliver C1>V1\n",
	} {
		s, err := script.Parse("x", []byte(src))
		if err != nil {
			t.Errorf("%s: %v", name, err)
			continue
		}
		if _, err := s.World(registry()); err != nil {
			t.Errorf("%s: %v", name, err)
		}
		s.Spell(registry())
		if got := s.Print(); got != usual {
			t.Errorf("%s: printed as\n%s\nwant\n%s", name, got, usual)
		}
	}
}
