package notation_test

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"synod/ui/internal/feature/solver/textbook/notation"
)

func TestRefusalListsEveryUnreadLineUnderTheCommonestKind(t *testing.T) {
	for _, c := range []struct {
		input string
		lines []int
		kind  notation.Kind
		first string // a part of the first line's reason
	}{
		{"Problem 3¶S1: 1 1¶S2: 1 l¶S3: 1¶Who can win the election?", []int{1, 3, 5}, notation.Raft, "'Problem 3' is not"},
		{"P1: a, b, c¶P2: d, e¶messages: b to e", []int{3}, notation.Clocks, "'to' is not"},
		{"A1: accepted ((1, 2), x)¶A2: -¶A3: -", []int{1}, notation.Paxos, "ROUND.PROPOSER"},
		{"b) Is this store causally consistent?¶A: W(x)1¶B: R(x)1", []int{1}, notation.History, "'b) Is this store"},
		{"S1: p4 a4X¶S2: p4 p6¶S3: p6 a6Y¶S1 is still sending its Accepts", []int{4}, notation.Paxos, "'S1 is still sending"},
		{"Given V(a)=[1,1,0], V(b)=[0,2,1]. Which is first?", []int{1}, "", "'Given V(a)"},
		{"Consider these clocks.¶VC(a) = [2,0,0]¶VC(b) = [1,1,0]¶Which are concurrent?", []int{1, 4}, notation.Vectors, "'Consider"},
		{"These are the logs.¶S1: 1 1¶S2: 1¶commitIndex: 1¶nextIndex: 2", []int{1, 4, 5}, notation.Raft, "'These are"},
		{"Each pair is a term and an index.¶A: (4, 6)¶B: (3, 8)", []int{1, 2}, notation.Raft, "'Each pair"},
	} {
		_, err := notation.Read(expand(c.input), "")
		refusal, ok := errors.AsType[*notation.Refusal](err)
		if !ok {
			t.Errorf("%s: got %v, want a Refusal", c.input, err)
			continue
		}

		var lines []int
		for _, e := range refusal.Unread {
			lines = append(lines, e.Line)
		}
		if !slices.Equal(lines, c.lines) || refusal.Kind != c.kind || !strings.Contains(refusal.Unread[0].Problem, c.first) {
			t.Errorf("%s: got the kind %q and\n%v\nwant the kind %q, the lines %v and %q", c.input, refusal.Kind, err, c.kind, c.lines, c.first)
		}
	}
}

func TestInputWithoutARowGetsAnExampleOfEachKind(t *testing.T) {
	_, err := notation.Read(expand("# clocks¶p0: u s1 v r2¶p1: r1 w s2"), "")
	e, ok := errors.AsType[*notation.Error](err)
	if !ok || e.Line != 2 || !strings.Contains(e.Problem, "'p0: u s1 v r2'") {
		t.Fatalf("got %v, want line 2 quoted", err)
	}

	for _, kind := range notation.Kinds() {
		if !strings.Contains(err.Error(), "\n  "+string(kind)+" ") {
			t.Errorf("got\n%v\nwant a labelled example of %s", err, kind)
		}
	}
}

func TestRefusalOfATraceHasAnExampleOfATrace(t *testing.T) {
	for input, example := range map[string]string{
		"S1: p1 a1X timeout p2¶S2: p1": "A1: p1 a1X reboot",
		"S1: prepare(1), propose(2)":   "A1: prepare(1), accept(1, X)",
	} {
		if _, err := notation.Read(expand(input), ""); err == nil || !strings.Contains(err.Error(), example) {
			t.Errorf("%s: got\n%v\nwant a refusal with the example %q", input, err, example)
		}
	}
}

func TestEveryExampleInTheAdviceIsReadAsItsKind(t *testing.T) {
	const labelWidth = len("  history  ")
	var kinds []notation.Kind
	var problems []string
	for _, line := range (&notation.Refusal{}).Advice() {
		if !strings.HasPrefix(line, " ") {
			continue
		}
		switch label := strings.TrimSpace(line[:labelWidth]); label {
		case "":
		case "or":
			kinds, problems = append(kinds, kinds[len(kinds)-1]), append(problems, "")
		default:
			kinds, problems = append(kinds, notation.Kind(label)), append(problems, "")
		}
		problems[len(problems)-1] += line[labelWidth:] + "\n"
	}

	if got := slices.Compact(slices.Clone(kinds)); !slices.Equal(got, notation.Kinds()) {
		t.Errorf("got examples of %v, want every kind", got)
	}
	for i, problem := range problems {
		if p, err := notation.Read([]byte(problem), ""); err != nil || p.Kind != kinds[i] {
			t.Errorf("%sgot the error %v or another kind, want %s", problem, err, kinds[i])
		}
	}
}

func TestPairsAreVectorsOnlyIfTheyAreNamedAsVectors(t *testing.T) {
	for input, want := range map[string]bool{
		"a = (2,1)¶b = (1,2)¶c = (2,2)": true,
		"V1: (1,2)¶V2: (2,1)":           true,
		"A: (4, 6)¶B: (3, 8)":           false,
		"S1 = (4, 6)¶S2 = (3, 8)":       false,
	} {
		p, err := notation.Read(expand(input), "")
		if got := err == nil && p.Kind == notation.Vectors; got != want {
			t.Errorf("%s: read as vectors = %t (error: %v), want %t", input, got, err, want)
		}
	}
}

func TestLonePairIsNoRaftLog(t *testing.T) {
	for input, want := range map[string]string{
		"A: (4, 6)¶B: (3, 8)":          "",
		"A (term 5): <4, 6>¶B: -":      "",
		"S1: [1, 2]¶S2: [1, 1]":        "S1: 1 2\nS2: 1 1\n",
		"S1: (1, 2)¶S2: (1, 1, 1)":     "S1: 1 2\nS2: 1 1 1\n",
		"S1: (1, 1) (3, 2)¶S2: (1, 1)": "S1: 1 3\nS2: 1\n",
	} {
		got := ""
		if p, err := notation.Read(expand(input), notation.Raft); err == nil {
			got = p.Format()
		}
		if got != want {
			t.Errorf("%s: got %q, want %q", input, got, want)
		}
	}
}
