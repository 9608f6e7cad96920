package presets_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
)

// canonicalForm validates a file and returns it as synod fmt prints it.
func canonicalForm(src string) (string, error) {
	s, err := script.Parse("", []byte(src))
	if err == nil {
		_, err = s.World(presets.Protocols())
	}
	if err != nil {
		return "", err
	}
	return s.Print(), nil
}

func TestOrdinaryHeadersAreAccepted(t *testing.T) {
	const quorum, nrw = "synod: 1\nprotocol: quorum\n", "synod: 1\nprotocol: quorum\nparams:\n  n: 3\n  r: 1\n  w: 2\n"
	for src, want := range map[string]string{
		quorum + "params:\n  N: 3\n  R: 1\n  W: 2\n---":                          nrw,
		quorum + "params: N=3 R=1 W=2\n---":                                      nrw,
		quorum + "params: N = 3, R = 1, W = 2\n---":                              nrw,
		quorum + "params: {N=3, R=1, W=2}\n---":                                  nrw,
		quorum + "params: N=5 R=3 W=3\n---":                                      quorum + "params:\n  n: 5\n  r: 3\n  w: 3\n",
		"Handed in: 3 October\nDeadline: 4 October\n" + quorum + "---":           "# Handed in: 3 October\n# Deadline: 4 October\n" + quorum,
		quorum + "params:\n  N=3 R=1 W=2\n---":                                   nrw,
		quorum + "params:\n  N = 3\n\tR=1\n  W: 2\n---":                          nrw,
		quorum + "params:\n  N: 3, R: 1\n\n  W: 2\n---":                          nrw,
		quorum + "params:\n  - N=3\n  - R=1\n  - W=2\n---":                       nrw,
		quorum + "params: N=3 R=1 W=2 # overlap\n---":                            quorum + "# overlap\n" + nrw[len(quorum):],
		quorum + "params:\n  n: 3 // all\n---":                                   quorum + "# all\nparams:\n  n: 3\n",
		quorum + "menu:\n  Fire: no\n  crashes: Any\n---":                        quorum + "menu:\n  crashes: any\n  fire: false\n",
		quorum + "compare: Who's up? up(\"c1\") # c\n---":                        quorum + "# c\ncompare: \"Who's up? up(\\\"c1\\\")\"\n",
		quorum + "-----------":                                                   quorum,
		"protocol: quorum\nsynod: 1\n---":                                        quorum,
		"synod: 1\nprotocol: quorum #Dynamo\n---":                                "synod: 1\n# Dynamo\nprotocol: quorum\n",
		quorum + "Author: A. O'Neil: B\ndate: 2026-10-01\n---":                   quorum + "# Author: A. O'Neil: B\n# date: 2026-10-01\n",
		quorum + "authors:\n  - A\n  - B\n---":                                   quorum + "# authors:\n# - A\n# - B\n",
		"A. Student, 1234567\nHomework 3: Quorums\n\n" + nrw + "---":             "# A. Student, 1234567\n# Homework 3: Quorums\n" + nrw,
		"Name: A. Student\n---\n" + quorum + "---":                               "# Name: A. Student\n" + quorum,
		"synod: 1\ntitle: Exercise #3 // a\nprotocol: quorum\n---":               "synod: 1\ntitle: \"Exercise #3 // a\"\nprotocol: quorum\n",
		quorum + "never:\n  - crash * while all(facts(\"put\"), # != \"\")\n---": quorum + "never:\n  - \"crash while all(facts(\\\"put\\\"), # != \\\"\\\")\"\n",
	} {
		if got, err := canonicalForm(src + "\n"); got != want+"---\n" {
			t.Errorf("%s\ngot:\n%s%v\nwant:\n%s", src, got, err, want)
		}
	}
}

const paxosHeader = "synod: 1\nprotocol: paxos\n---\n"

func TestOrdinaryLinesAreAccepted(t *testing.T) {
	for line, want := range map[string]string{
		"crash A2 # 3 is still up (we hope)":           "crash A2  # 3 is still up (we hope)",
		"crash A2#down":                                "crash A2  # down",
		"crash A2 #down":                               "crash A2  # down",
		"crash A2; // it's down → gone":                "crash A2  # it's down → gone",
		"deliver A1>P1 promise -- first":               "deliver A1>P1 promise  # first",
		"deliver A1>P1 promise 1.P1 (a # b) # c":       "deliver A1>P1 promise 1.P1 (a # b)  # c",
		"crash A2  #0123456789abcdef # why":            "crash A2  #0123456789abcdef  # why",
		"call P1 propose // 5":                         "call P1 propose // 5",
		"call P1 propose --#c":                         "call P1 propose --  # c",
		"call P1 propose //x":                          "call P1 propose //x",
		`expect chosen() == "#" # nothing "yet`:        `expect chosen() == "#"  # nothing "yet`,
		`until all(facts("vote"), # != "") // all`:     `until all(facts("vote"), # != "")  # all`,
		"mark here # a mark":                           "mark here  # a mark",
		"> vote # 1 // kept\n: chosen() == 42 # claim": "> vote # 1 // kept\n: chosen() == 42  # claim",
		"== Part # 2":                                  "== Part # 2",
		"// a comment":                                 "# a comment",
		"-- a comment":                                 "# a comment",
		"/* a comment */":                              "# a comment",
		"partition P1,A1 | {A2, A3}":                   "partition P1 A1 | A2 A3",
		"crash\u00a0A1\u00a0# pasted":                  "crash A1  # pasted",
	} {
		if got, err := canonicalForm(paxosHeader + line + "\n"); got != paxosHeader+want+"\n" {
			t.Errorf("%s: got %q, %v; want %q", line, strings.TrimPrefix(got, paxosHeader), err, want)
		}
	}
}

func mendLine(protocol, line string) (fixed string, left error) {
	header := "synod: 1\nprotocol: " + protocol + "\n---\n"
	out, _, left := script.Mend("", []byte(header+line), presets.Protocols())
	return strings.TrimPrefix(string(out), header), left
}

func TestFixRewritesWhatHasOneMeaning(t *testing.T) {
	for _, c := range [][3]string{
		{"paxos", "deliver prepare from P1 to A1", "deliver P1>A1 prepare"},
		{"paxos", "deliver prepare P1 -> A1", "deliver P1 -> A1 prepare"},
		{"paxos", "P1 -> A1: prepare", "deliver P1 -> A1 prepare"},
		{"paxos", "crash(A1)", "crash A1"},
		{"paxos", "reboot A1 # again", "restart A1  # again"},
		{"paxos", `P2.propose("apple");`, "call P2 propose apple"},
		{"paxos", "timeout P1", "fire P1 retry"},
		{"paxos", "fire P1 retyr", "fire P1 retry"},
		{"paxos", "expect chosen()", `expect chosen() != ""`},
		{"paxos", "expect not chosen() and learnt()", `expect chosen() == "" and learnt() != ""`},
		{"paxos", "expect A1.promised = 1.P1", `expect field("A1", "promised") == "1.P1"`},
		{"paxos", "assert chosen() ≠ pear", `expect chosen() != "pear"`},
		{"raft", "fire S1 election timeout", "fire S1 election"},
		{"raft", "expect S1.term >= 2", `expect field("S1", "term") >= 2`},
		{"raft", "expect leader == S1", `expect leader() == "S1"`},
		{"quorum", "call c1 put x = 1", "call c1 put x 1"},
		{"quorum", "c1 write x=1", "call c1 put x 1"},
		{"quorum", "c1.put(x, 1)", "call c1 put x 1"},
	} {
		if got, left := mendLine(c[0], c[1]); got != c[2] || left != nil {
			t.Errorf("%s: got %s, %v; want %s", c[1], got, left, c[2])
		}
	}
}

func TestFixInventsNothingAndErrorsNameTheCause(t *testing.T) {
	for _, c := range [][3]string{
		{"paxos", "call P2 prepare 5", "the only operation of P2 is propose value [round]"},
		{"paxos", "call P2 start", "has no operation 'start'"},
		{"paxos", "call P3 propose pear", "there is no node P3"},
		{"paxos", "deliver all x3", "no messages of kind 'x3'; expected one of prepare,"},
		{"paxos", "drop prepare", "write drop all prepare"},
		{"paxos", "partition A1, A2", "write partition A1 | A2 or partition A1 A2"},
		{"paxos", "disconnect A1 A2", "write partition A1 A2 or cut A1 A2"},
		{"paxos", `call P1 propose "red pear"`, "write call P1 propose red-pear"},
		{"paxos", "call P1 propose C#", "a value cannot contain '#'"},
		{"paxos", "call P1 propose C# # sharp", "a value cannot contain '#'"},
		{"quorum", "call c1 put x item#1", "a value cannot contain '#'"},
		{"paxos", "crash A1; crash A2", "only one step"},
		{"paxos", "crash A1 A2", "only one step; write crash A1 and then crash A2"},
		{"paxos", "First P1 proposes pear.", "narration starts with '>'"},
		{"paxos", "> P1 asks for promises, and then\nfor votes", "start this line with '>' too"},
		{"paxos", "params:", "'params' is a header key; move the line above '---'"},
		{"paxos", "expect A1.promised == 1", `field("A1", "promised") is not a number`},
		{"paxos", "expect chosen() == null", "unknown name 'null'"},
		{"raft", "timeout S1", "write fire S1 election; other timers of S1 include beat"},
		{"raft", "wait 5s", "expected a number of ticks"},
	} {
		if got, left := mendLine(c[0], c[1]); got != c[1] || !strings.Contains(fmt.Sprint(left), c[2]) {
			t.Errorf("%s: got %s and the error %v; want the line unchanged and %s", c[1], got, left, c[2])
		}
	}
}

func TestHeaderErrorsNameTheCause(t *testing.T) {
	for header, want := range map[string]string{
		"params:\nn: 5\n---":           "4:1: 'n' is not indented; indent it by two spaces",
		"N: 5\n---":                    "3:1: 'N: 5' sets a parameter of the protocol; indent it below a line 'params:'",
		"N=5 R=3 W=3\n---":             "3:1: 'N=5 R=3 W=3' sets a parameter of the protocol",
		"params:\n  N: 500\n---":       "4:3: parameter 'n': '500' is not a number from",
		"never: [fire * timeuot]\n---": "has no timer 'timeuot'; expected 'timeout'?",
		"---\nN=5 R=3":                 "parameters belong in the header",
		"crashes: 1\n---":              "indent it below 'menu:'",
		"tutor: B\n---":                "start the line with '#' to make it a comment",
		"name:\n  dev1: a\n---":        "expected 'names'?",
		"===\ncrash dev1":              "3: '===' does not end the header",
		"\ncrash dev1":                 "4: the header is not terminated; add a line '---' above this one",
	} {
		if err := script.Check("", []byte("synod: 1\nprotocol: quorum\n"+header+"\n"), presets.Protocols()); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%q: got error %v, want %s", header, err, want)
		}
	}
}

// garble makes one of the slips that people make in a line.
func garble(line string, random *rand.Rand) string {
	words, at := strings.Fields(line), random.IntN(len(line))
	word := random.IntN(len(words))
	switch random.IntN(8) {
	case 0:
		return line[:at] + line[at+1:]
	case 1:
		return line[:at] + []string{",", ";", "=", " ", "x", "."}[random.IntN(6)] + line[at:]
	case 2:
		return strings.Join(slices.Delete(words, word, word+1), " ")
	case 3:
		words[0] = []string{"send", "kill", "timeout", "assert", "disconnect", "start", "drop"}[random.IntN(7)]
	case 4:
		return strings.NewReplacer(`"`, "", "==", "=").Replace(line)
	case 5:
		return strings.NewReplacer(">", " to ", " |", ",").Replace(line)
	case 6:
		return words[0] + "(" + strings.Join(words[1:], ", ") + ")"
	default:
		words[0], words[word] = words[word], words[0]
	}
	return strings.Join(words, " ")
}

var (
	// suggestion captures the lines that an error offers. A usage line has placeholders, and starts
	// with ": write".
	suggestion        = regexp.MustCompile(`; write ((?:` + strings.Join(script.Words(), "|") + `)\b.*?)(?:; other timers.*)?$`)
	suggestionDivider = regexp.MustCompile(` (?:or|and then) (` + strings.Join(script.Words(), "|") + `) `)
	numbers           = regexp.MustCompile(`\d+`)
)

// Whatever an error suggests for a garbled line of a preset is itself accepted, and what --fix
// writes has no number that the user did not type.
func TestSuggestedCorrectionsAreValid(t *testing.T) {
	testenv.NeedLong(t, "it sweeps over all scenarios")
	random, suggested := rand.New(rand.NewPCG(1, 2)), 0
	for _, p := range allPresets() {
		header := (&script.Script{Head: p.Script.Head}).Print()
		w, _ := p.Script.World(presets.Protocols())
		var lines, offered []string
		for _, e := range p.Script.Entries {
			if (e.Moves() && e.Kind != script.Back) || e.Kind == script.Expect {
				lines = append(lines, e.String())
			}
		}
		for range min(len(lines), 4) {
			line := garble(lines[random.IntN(len(lines))], random)
			if m := suggestion.FindStringSubmatch(script.Advise("", line, w.System())); m != nil {
				offered = append(offered, suggestionDivider.ReplaceAllString(m[1], "\n$1 "))
			}
			for _, n := range numbers.FindAllString(script.Meant(line, w.System()), -1) {
				if !strings.Contains(strings.ReplaceAll(line, " ", ""), n) && !strings.Contains(line, "call") {
					t.Errorf("%s: %q is corrected to %q, which has another number", p.Name, line, script.Meant(line, w.System()))
				}
			}
		}
		suggested += len(offered)
		for e, _ := script.Check("", []byte(header+strings.Join(offered, "\n")), presets.Protocols()).(*script.Error); e != nil; e = e.Next {
			if !strings.Contains(e.Problem, "no operation uses") { // the calls of the preset are left out
				t.Errorf("%s: a suggestion among %q is invalid: %v", p.Name, offered, e)
			}
		}
	}
	if suggested < 40 {
		t.Errorf("got %d suggestions, want at least 40 to check", suggested)
	}
}
