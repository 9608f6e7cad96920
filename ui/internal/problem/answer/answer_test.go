package answer

import (
	"encoding/json"
	"strings"
	"testing"

	"synod/ui/internal/textbook/notation"
)

// exams holds problems of the kinds that courses set, with a part of the JSON that answers each and
// a sentence of its reasons. ¶ stands for a newline.
var exams = []struct{ problem, fields, reason string }{
	{"S1: 5 6 7¶S2: 5 8¶S3: 5 8", `"electable":["S2","S3"],"voters":{"S2":["S1","S2","S3"],"S3":["S1","S2","S3"]},"safe":2,"reachable":true`,
		"S1 cannot: by the election restriction (§5.4.1) it gets only 1 vote, because S2 and S3 have a later last term."},
	{"S1: 1 1¶S2: 1 2 2 2¶S3: 1 2 3", `"safe":2,"reachable":false,"logs_reachable":true`, "Only S3 has reached term 3."},
	{"S1 (term 3): 1 1¶S2 (term 3): 1 2 2 2¶S3: 1 2 3", `"safe":2,"reachable":true`, "An omitted current term is that of the server's last entry."},
	{"S1 (leader): 1 1 2 2 2 2 4¶S2: 1 1 1 3¶S3: 1 1 2 2 2¶S4: 1¶S5: 1 1 2 2 2 2", `"safe":2,`, "S2 lacks it, and can win with the votes of S2, S3, S4 and S5."},
	{"S1 (term 50): 17¶S2 (term 50): 17¶S3: 17 18¶S4: 17 18¶S5: 17 18¶down: S3", `"electable":["S4","S5"]`, "S3 cannot: it is down."},
	{"S1: 1¶S2: 1¶S3: 1¶down: S2, S3", `"electable":[],"voters":{},"safe":1`, "Nobody."},
	{"S1: 1 1 3 3 3 5¶S2: 1 1 2 2 3", `"reachable":false,"logs_reachable":false,"rule":"Log Matching (§5.3)"`, "They differ at index 3."},
	{"S1: 1 1 3 3 3 5¶S2: 1 1 3 3 2 2", `"rule":"terms never decrease (§5.1)"`, "so they have no witness"},
	{"S1: 1 2 2¶S2: 1 1 2¶S3: 2 1¶S4: 1", `"rule":"terms never decrease (§5.1)"`, "It also breaks the rule: Log Matching (§5.3). S1 and S2 both"},
	{"S1: 1 2¶S2: 1 2¶S3: 1 3¶term: 3", `"rule":"the election restriction (§5.4.1)"`, "S1 and S2 have more up-to-date entries from before that term."},
	{"S1 (leader, term 7): 1 1 3 3 3 5¶S2: 1 1 6 6 6 6 6¶servers: 5", `"electable":null,"voters":null,"safe":null,"reachable":true`, "Not decided: that depends on the logs"},

	{"A1: (20, x)¶A2: -¶A3: (22, y)¶A4: (20, x)¶A5: (18, x)", `"chosen":null,`, "Later votes leave no trace of this ballot."},
	{"A1: (1, x)¶A2: (1, x)¶A3: (2, y)", `"chosen":"x",`, "x is chosen in ballot 1."},
	{"A1: (1, x)¶A2: (2, y)¶A3: (3, z)", `"reachable":false`, "A1 would report (1, x) and A2 would report (2, y)."},
	{"A1: (1, x)¶A2: (2, x)¶A3: (3, x)", `"witnesses":["occurs","next-x","chosen"]`, "x may have been chosen all the same."},
	{"S1: p10 a10A¶S2: p10 p11¶S3: p10 p11 a11B", `{"acceptors":["S1","S2"],"forced":"A"}`, "B with S1+S3, S2+S3"},

	{"C1: write x 1, 0..10¶C2: read x 1, 4..6¶C3: read x 0, 7..9", `"linearizable":false,"sequential":true,"causal":true`, "C2:R(x)1 before C3:R(x)0 (it returned before the other was called)"},
	{"C1: write x 1, 0..4¶C2: read x 0, 4..6", `"linearizable":true`, "whose intervals touch are concurrent"},
	{"P1: W(x)a¶P2: W(x)b¶P3: R(x)b R(x)a¶P4: R(x)a R(x)b", `"linearizable":false,"sequential":false,"causal":true`, "P3 sees P2:W(x)b, P3:R(x)b, P1:W(x)a, P3:R(x)a"},
	{"P1: W(x)a¶P2: R(x)a W(x)b¶P3: R(x)b R(x)a", `"causal":false`, "The order in which P3 sees"},
	{"P1: W(x)a¶P2: R(x)a", `"linearizable":null,"sequential":true`, "Add intervals"},
	{"C1: read x 5, 0..1", `"linearizable":false`, "add the line 'initially x = 5'"},

	{"A: send m1, local¶B: local, recv m1", `{"name":"B.2","node":"B","action":"recv m1","lamport":2,"vector":[1,2]}],"concurrent":[["A.1","B.1"],["A.2","B.1"],["A.2","B.2"]]`, "A.2 with B.1, B.2"},
}

func solve(problem string) (*Report, error) {
	p, err := notation.Read([]byte(strings.ReplaceAll(problem, "¶", "\n")), "")
	if err != nil {
		return nil, err
	}
	return Solve(p)
}

func TestExamProblemsGetTheirAnswers(t *testing.T) {
	for _, c := range exams {
		r, err := solve(c.problem)
		if err != nil {
			t.Errorf("%s: %v", c.problem, err)
			continue
		}
		if got, _ := json.Marshal(r); !strings.Contains(string(got), c.fields) {
			t.Errorf("%s:\n got %s\nwant %s in it", c.problem, got, c.fields)
		}
		if got := strings.Join(r.Lines(1000), "\n"); !strings.Contains(got, c.reason) {
			t.Errorf("%s: got\n%s\nwant %q in it", c.problem, got, c.reason)
		}
	}
}

// A follower can get only a part of an old suffix only if AppendEntries is limited.
func TestWitnessLimitsTheBatchOnlyWhereItMust(t *testing.T) {
	for problem, want := range map[string]bool{"S1: 1 2 2¶S2: 1 2¶S3: 1 3¶term: 4": true, "S1: 1 2 2¶S2: 1 2 2¶S3: 1 3¶term: 4": false} {
		r, err := solve(problem)
		if err != nil {
			t.Fatal(err)
		}
		s, err := r.Witness("occurs")
		if err != nil || strings.Contains(s.Print(), "batch: 1") != want {
			t.Errorf("%s: got the error %v, want a witness with batch: %v", problem, err, want)
		}
	}
}

// FuzzSolve checks that whatever can be read can be answered and drawn, with witnesses that replay.
func FuzzSolve(f *testing.F) {
	for _, c := range exams {
		f.Add(strings.ReplaceAll(c.problem, "¶", "\n"))
	}
	f.Fuzz(func(t *testing.T, input string) {
		p, err := notation.Read([]byte(input), "")
		if err != nil || p.Raft.HighestTerm() > 60 {
			return
		}
		r, err := Solve(p)
		if err != nil {
			t.Fatal(err)
		}
		if _, err := json.Marshal(r); err != nil || len(r.Lines(80)) == 0 {
			t.Fatalf("got %v, want text and JSON", err)
		}
	})
}
