package engine_test

import (
	"strings"
	"testing"

	"synod/engine"
	"synod/internal/usertext"
)

var goodLines = []string{
	"deliver A2>P2", "deliver A2>P2 promise", "deliver A2>P2 promise 2.P2", "deliver A2>P2 promise 2.P2 (1.P1 pear)",
	"deliver A2>P2 promise 2.P2 (1.P1 pear) ~2", "deliver A2>P2 (pear)", "deliver A2>P2 ~3",
	"drop c1>dev2 put", "dup c1>dev2 put k (v (old))",
	"crash A1", "crash A1 lose=disk", "restart A1", "fire P1 retry", "fire P1 retry 5",
	"cut A1 A2", "cut A1>A2", "heal", "heal A1 A2", "heal A1>A2",
	"partition A1 A2 | A3", "partition A1 | A2 | A3", "partition A1", "clock A1 +5", "wait 1000000", "call c1 get",
	"call P1 propose 梨",
	"assume S2 wiped", "assume S2 log x@1 y@2; term 3", "assume dev1 holds tea mint {dev1:1}", "assume A2>P2 promise 2.P2 (1.P1 pear) ~2",
	"assume A2>P2", "deliver A2>P2 promise 2.P2 (1.P1 груша)", "call c1 put foo/bar v2 {}",
}

func TestLinesPrintAndParseBack(t *testing.T) {
	for _, line := range goodLines[:len(goodLines)-1] {
		c, err := engine.ParseChoice(line)
		if err != nil || c.Line() != line {
			t.Errorf("%s: %v, printed %s", line, err, c.Line())
		}
	}
}

func TestLinesMayBeWrittenLoosely(t *testing.T) {
	for line, want := range map[string]string{
		"  deliver\tA>B   k  ( a   b )  ": "deliver A>B k (a b)",
		"crash A lose=volatile":           "crash A",
		"partition  A B|C":                "partition A B | C",
		"clock A 5":                       "clock A +5",
		"cut\tA>B":                        "cut A>B",
		"assume A  x ;A y; A A z":         "assume A x; y; z",
	} {
		if c, err := engine.ParseChoice(line); err != nil || c.Line() != want {
			t.Errorf("%q: got %q, %v; want %q", line, c.Line(), err, want)
		}
	}
}

// A choice can be typed as the screen or a sequence diagram shows it.
func TestScreenTextParses(t *testing.T) {
	for line, want := range map[string]string{
		"deliver P1▸A1 1a 1.P1":                "deliver P1>A1 1a 1.P1",
		"deliver A1▸L1 2b 1.P1 pear ×2":        "deliver A1>L1 2b 1.P1 (pear)",
		"deliver A1▸L1 2b 1.P1 pear  ○ script": "deliver A1>L1 2b 1.P1 (pear)",
		"drop    P1▸A3 1a… … 3 above":          "drop P1>A3 1a",
		"deliver S1▸S2 app 1 after 0 ~2":       "deliver S1>S2 app 1 (after 0) ~2",
		"deliver P1─1a 1.P1▸A1":                "deliver P1>A1 1a 1.P1",
		"deliver P1◂1b 1.P1─db-eu-2":           "deliver db-eu-2>P1 1b 1.P1",
		"drop P1╌2a 1.P1 pear▼A3":              "drop P1>A3 2a 1.P1 (pear)",
		"deliver P1 -> A1":                     "deliver P1>A1",
		"deliver P1->>A1: 1a":                  "deliver P1>A1 1a",
		"deliver A1<-P1 1a":                    "deliver P1>A1 1a",
		"call P2 propose …":                    "call P2 propose",
		"cut P1▸A1":                            "cut P1>A1",
		"heal P1 → A1":                         "heal P1>A1",
		"assume A1▸L1 2b 1.P1 pear":            "assume A1>L1 2b 1.P1 (pear)",
	} {
		if c, err := engine.ParseChoice(line); err != nil || c.Line() != want {
			t.Errorf("%q: got %q, %v; want %q", line, c.Line(), err, want)
		}
	}
}

func TestBadLinesAreRefusedWithTheirColumn(t *testing.T) {
	for line, want := range map[string]string{
		"":                        "column 1: the line is empty; expected one of deliver drop",
		"delver A>B":              "column 1: unknown keyword 'delver'; expected 'deliver'?",
		"deliver A":               "column 9: unexpected 'A'; expected sender>receiver, such as P1>A2",
		"deliver":                 "column 8: unexpected end of the line; expected sender>receiver",
		"deliver A>B k (x) more":  "column 19: unexpected 'more'; expected the end of the line",
		"deliver A>B k (x":        "column 15: '(' has no matching ')'",
		"deliver A>B k ()":        "column 17: empty parentheses",
		"deliver A>B ~0":          "column 13: unexpected '~0'; expected ~ and a number from 1",
		"deliver A>B ~2 x":        "column 16: unexpected 'x'; expected the end of the line",
		"crash A gain=x":          "column 9: unexpected 'gain=x'; expected the end of the line, or a kind of data loss",
		"restart 9":               "column 9: unexpected '9'; expected the name of a host",
		"fire A":                  "column 7: unexpected end of the line; expected the name of a timer",
		"cut A":                   "column 6: unexpected end of the line; expected the second host",
		"partition A | | B":       "column 15: a group is empty; expected hosts, then |",
		"clock A +0":              "column 9: unexpected '+0'; expected a number of ticks from 1 to 1000000, such as +5",
		"call c1 put a!":          "column 13: unexpected 'a!'; expected a word of at most 24 letters",
		"assume":                  "column 7: unexpected end of the line; expected a node and a start line",
		"assume A":                "column 9: no state is given for A; expected a start line",
		"assume A x;; y":          "column 10: no state is given for A; expected a start line",
		"assume A>":               "column 8: unexpected 'A>'; expected sender>receiver",
		"wait soon":               "column 6: unexpected 'soon'; expected a number of ticks",
		"deliver A>B ★":           "column 13: invalid character",
		"call c1 put 梨 e\u0301":   "column 15: unexpected 'e\u0301'; expected a word of at most 24 letters",
		"call c1 put 梨 a!":        "column 15: unexpected 'a!'; expected a word of at most 24 letters",
		"deliver A>B \x1b[2J":     "column 13: invalid character",
		"restart A\tand\tB\tback": "column 11: unexpected 'and B back'",
	} {
		_, err := engine.ParseChoice(line)
		if err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("%q: got %v, want %s…", line, err, want)
		}
	}
}

// Words may use any script, but no invisible characters or alternative spellings.
func TestWordsOfAnyScript(t *testing.T) {
	for word, want := range map[string]bool{
		"pear": true, "梨": true, "ナシ": true, "груша": true, "poire-é": true, "배": true,
		"αχλάδι/2": true, "٣": true, strings.Repeat("梨", 24): true,
		"हिन्दी": true, "ไทย": true, "தமிழ்": true, "\u093fक": false, "a\u034f": false, "a\ufe0f": false, "": false,
		strings.Repeat("梨", 25): false, "e\u0301": false, "\u3164": false, "\u1107\u1162": false,
		"a\u200db": false, "★": false, "🍐": false, "\xff": false, "a b": false,
	} {
		if usertext.IsWord(word) != want {
			t.Errorf("IsWord(%q) = %v, want %v", word, !want, want)
		}
	}
}

func FuzzParseChoice(f *testing.F) {
	for _, line := range goodLines {
		f.Add(line)
	}
	f.Add("deliver A>B (() ~2)")
	f.Add("deliver A>B k(x y) z")
	f.Add("heal \t")
	f.Add("partition a|b")
	f.Add("deliver P1─1a 1.P1▸A1 ×2 …")
	f.Add("drop A3▼2a…╌P1 ~2")
	f.Add("deliver A->B k 1 x (y ~2")
	f.Fuzz(func(t *testing.T, line string) {
		c, err := engine.ParseChoice(line)
		if err != nil {
			checkPrintable(t, err.Error())
			return
		}
		printed := c.Line()
		checkPrintable(t, printed)
		again, err := engine.ParseChoice(printed)
		if err != nil || again != c {
			t.Fatalf("%q is %#v, printed %q, and that is %#v, %v", line, c, printed, again, err)
		}
	})
}

func checkPrintable(t *testing.T, s string) {
	t.Helper()
	for _, r := range s {
		if r < ' ' || r == 0x7f {
			t.Fatalf("%q holds a control character", s)
		}
	}
}
