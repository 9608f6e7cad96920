package repl_test

import (
	"strings"
	"testing"
)

func TestListIsTheSameAsItsLines(t *testing.T) {
	for _, c := range []struct{ protocol, list, lines string }{
		{"paxos", "deliver P1>A1,A3; deliver A3,A1>P1 promise", "deliver P1>A1; deliver P1>A3; deliver A3>P1; deliver A1>P1"},
		{"paxos", "Drop p1 > a1, a2", "drop P1>A1; drop P1>A2"},
		{"paxos", "delay P1>A1,A2; run; release P1>A1,A2", "delay P1>A1; delay P1>A2; run; release P1>A1; release P1>A2"},
		{"quorum", "deliver c1>A; deliver A>B,C; dup B,C>A", "deliver c1>A; deliver A>B; deliver A>C; dup B>A; dup C>A"},
	} {
		request := map[string]string{"paxos": "propose pear; ", "quorum": "put x 1 via A; "}[c.protocol]
		got, err := driveCluster(t, c.protocol, request+c.list, false)
		want, _ := driveCluster(t, c.protocol, request+c.lines, false)
		if err != nil || got != want {
			t.Errorf("%s: got %v and\n%s\nwant\n%s", c.list, err, got, want)
		}
	}
}

func TestListIsRefusedAsAWhole(t *testing.T) {
	for list, want := range map[string]string{
		"deliver P1>A1,A2,L1":     "from P1 to L1",
		"drop P1>A1,A2 accept":    "from P1 to A1",
		"delay P1,P2>A1":          "from P2 to A1",
		"deliver P1>A1,A9":        "A9",
		"delay P1>A1,A1":          "'P1>A1' is listed twice",
		"deliver P1>A1,":          "name is missing",
		"release P1>A1,A2":        "is not delayed",
		"deliver P1>A1,A2 (broke": "cannot read",
	} {
		got, err := driveCluster(t, "paxos", "propose pear; "+list+"; where", false)
		if err == nil || !strings.Contains(got, want) || !strings.Contains(got, "Step 1 of 1") || strings.Contains(got, "You delayed") {
			t.Errorf("%s: got %v and\n%s\nwant a refusal with %q, and no step", list, err, got, want)
		}
	}
}

func TestAdviceOnARoundDoesNotDependOnTheValue(t *testing.T) {
	for _, value := range []string{"pear", "v1", "42", "A"} {
		got, _ := driveCluster(t, "paxos", "P1 propose "+value+" 3", false)
		if want := "call P1 propose " + value + " 3"; !strings.Contains(got, want) {
			t.Errorf("got %q, want the advice %q", got, want)
		}
	}
}
