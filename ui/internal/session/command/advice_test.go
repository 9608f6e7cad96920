package command_test

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"synod/internal/testenv"
	"synod/ui/internal/session/command"
)

// sentences generates awkward lines for some states. Each [a|b] stands for one of its alternatives.
var sentences = []struct{ states, line string }{
	{"P1 P2", "[crash|kill|restart|isolate|show|stop|wipe] [the |a |all |][proposer|acceptor|learner][|s]"},
	{"P1 P2", "[heal|fix|connect|resume|pause|slow|reset|wipe|crash|unpartition|history|timeout|print] [A1|A3|P1|A9][|| A2| and A2| 7]"},
	{"P0 P1 delayed", "[drop|delay|lose|send|replay] [the |all |][promise|prepare|accept|message][|s][| to A3| from A1| to P2]"},
	{"P1", "[go|go to|go back|rewind|redo|undo|step back|run for|jump to step] [2|70][| steps]"},
	{"P0 P1", "[|P2 |A1 ][propose|porpose] tea[| 9| with ballot 9| to A1| as P2| P1| and pie| pie]"},
	{"S0 S1 S2", "[|c2 |B ][put|write|store] [5 to cart|5 in cart|cart is 5|cart 5|cart=5|key cart value 5][| on C| C| from c1| w=3| to A and C]"},
	{"S0 S1 S2", "[get|read|delete] [|the value of ]cart[ from C| C| r=1| and pie| pie| by c2| from A and C]"},
	{"S1 S2", "[repair|restore|sync|split|disconnect|show] [cart|B|C|A from B|A and C]"},
}

var (
	alternatives = regexp.MustCompile(`\[[^\]]*\]`)
	operand      = regexp.MustCompile(`\b(?:[APLc]\d|[ABC]|\d+|tea|pie|cart|promise|prepare|accept)\b`)
	joinedSyntax = regexp.MustCompile(`-(?:to|in|on|and|with|from|[A-Z]\d?)\b|\b(?:to|in|via|value|of)-`)
	roleInitials = map[string]string{"proposer": " P", "acceptor": " A", "learner": " L"}
)

func TestAdviceCanBeFollowedAndKeepsTheMeaning(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	pick := func(words []string) string { return words[random.IntN(len(words))] }

	advised, rounds := 0, testenv.Pick(3, 40)
	for _, s := range slices.Repeat(sentences, rounds) {
		state, entrance := pick(strings.Fields(s.states)), command.Prompt(random.IntN(2))
		line := alternatives.ReplaceAllStringFunc(s.line, func(group string) string { return pick(strings.Split(strings.Trim(group, "[]"), "|")) })

		result, reading := enter(openState(t, state), line, entrance)
		if strings.Contains(result, "; write ") && reading.Suggestions == nil {
			t.Errorf("%s in %s: got %q, want no unchecked suggestion", line, state, result)
		}

		for _, suggestion := range reading.Suggestions {
			advised++
			if got, _ := enter(openState(t, state), suggestion, entrance); strings.HasPrefix(got, "refused") {
				t.Errorf("%s in %s suggests %s: got %q, want it accepted", line, state, suggestion, got)
			}
			if strings.Contains(result, " and then ") { // the steps have the meaning together
				suggestion = strings.Join(reading.Suggestions, " ")
			}
			if change := findChange(line, suggestion); change != "" {
				t.Errorf("%s in %s suggests %s, which %s", line, state, suggestion, change)
			}
		}
	}
	if advised < rounds {
		t.Errorf("got %d suggestions, want at least %d", advised, rounds)
	}
}

// findChange says how a suggestion changes the meaning of a generated line, or returns "".
func findChange(line, suggestion string) string {
	for _, word := range operand.FindAllString(line, -1) {
		if !slices.Contains(operand.FindAllString(suggestion, -1), word) {
			return "loses " + word
		}
	}
	for role, initial := range roleInitials {
		if strings.Contains(line, role) && !strings.Contains(suggestion, initial) {
			return "names no " + role
		}
	}

	switch {
	case joinedSyntax.MatchString(suggestion), strings.Contains(suggestion, "cart-"):
		return "makes up a key or a value"
	case strings.Contains(line, "5") && !strings.Contains(suggestion+" ", "cart 5 "):
		return "does not write 5 to cart"
	}
	return ""
}
