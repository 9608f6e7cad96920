package notation_test

import (
	"errors"
	"strings"
	"testing"

	"synod/ui/internal/feature/solver/textbook/notation"
	"synod/ui/internal/feature/solver/textbook/vectors"
)

// spellingsOf maps the standard form of a problem to other ways to write it. ¶ stands for a newline.
var spellingsOf = map[string][]string{
	"S1: 1 1 2¶S2: 1¶S3: -": {
		"# Problem 3: Raft logs¶¶S1: [1, 1, 2]¶S2: [1]¶S3: []¶¶// Who can be elected?",
		"\ufeffS1:\t1\t1\t2\r¶S2:\t1\r¶S3:\r",
		"S1 = (1,1,2); S2 = (1); S3 = ()",
		"S1: 1,1,2, S2: 1, S3: empty",
		"index: 1 2 3¶S1: |1|1|2|¶S2: |1|¶S3: –",
		"| server | 1 | 2 | 3 |¶|---|---|---|---|¶| S1 | 1 | 1 | 2 |¶| S2 | 1 | | |¶| S3 | | | |",
		"```¶    1 2 3 # index¶S1  1 1 2¶S2  1¶S3¶```",
		"- **S1**: t1 t1 t2  # the longest¶- **S2**: t1¶- **S3**: none",
		"S1: [1][1][2]¶S2: [1]¶S3: ⊥",
		"S1: (1, add) (1, cmp) (2, ret)¶S2: (1, add)¶S3:",
		"S1: a@1 b@1 c@2¶S2: a@1¶S3: -",
		"S1: 1.1 1.2 2.3¶S2: 1.1¶S3: -",
		"S1: (1,1) (2,1) (3,2)¶S2: (1,1)¶S3: -",
		"S1: <1,1,mov> <1,2,add> <2,3,shl>¶S2: <1,1,mov>¶S3: -",
		"%Figure 7¶S₁: 1 1 2¶S₂: 1¶S₃: -",
		"S1,1,1,2¶S2,1,,¶S3,,,",
		"S1: (1, x <- 3) (1, y <- 1) (2, y <- 9)¶S2: (1, x <- 3)¶S3:",
	},
	"S1 (leader, term 4): 1 2¶S2 (term 4): 1¶S3 (down): 1": {
		"S1 (Leader, Term 4): 1 2¶S2 (term=4): 1¶S3: 1¶down: s3",
		"S1: currentTerm=4, log=[1,2]¶S2: 1 (term 4)¶S3 [crashed]: 1¶leader: S1",
		"S1: 1 2   ← leader, term 4¶S2: 1 <- in term 4¶S3: 1  <- crashed",
		"| Server | Role | Log | Current term |¶|-|-|-|-|¶| S1 | leader | 1 2 | 4 |¶| S2 | follower | 1 | 4 |¶| S3 | down | 1 | |",
		"server,term,log,status¶S1,4,\"1,2\",leader¶S2,4,1,¶S3,,1,crashed",
		"S1: 1 2¶S2, term 4: 1¶S3: 1¶S1 is the leader for term 4.¶S3 is down.",
	},
	"Leader (leader, term 8): 1 4¶a: 1¶b: 1 4 7": {"Leader for term 8: 1 4¶(a) 1¶(b) 1 4 7"},
	"leader (leader, term 3): 1 3¶F1: 1 2¶F2: 1": {"log index 1 2 3¶leader for term 3  1 3¶followers  1 2¶  1", "leader for term 3: 1 3¶  1 2¶followers¶  1", "leader for term 3: 1 3¶Followers:¶1 2¶1"},
	"S1 (term 5): last term 3, last index 2¶S2: last term 2, last index 500¶S3: -": {
		"S1: currentTerm=5, lastLogTerm=3, lastLogIndex=2¶S2: lastLogIndex=500, lastLogTerm=2¶S3: lastLogIndex=0, lastLogTerm=0",
		"S1 (term 5): (term 3, index 2)¶S2: last entry (index 500, term 2)¶S3: empty",
		"S1: {term: 5, lastTerm: 3, length: 2}¶S2: last term 2, index 500¶S3: -",
		"| Server | Current term | Last log index | Last log term |¶| S1 | 5 | 2 | 3 |¶| S2 | | 500 | 2 |¶| S3 | | 0 | 0 |",
	},
	"alice: 1 2¶bob: -":              {"alice: 1 2¶bob: empty"},
	"Server 1: 1¶Server 2 (down): 1": {"Server 1: 1¶Server 2: 1¶down: server 2"},
	"S1: 1 1 3¶S2: 1 1 3 4":          {"    3 4¶S1: 3¶S2: 3 4"},
	"S1: 1¶S2: 2¶S3: ?":              {"S1: 1¶S2: 2¶servers: 3", "3 servers¶S1: 1¶S2: 2"},

	"A1: promised 22, accepted (20, x)¶A2: accepted nothing¶A3: promised 22, accepted nothing": {
		"A1: promised 22, accepted (20, x)¶A2: -¶A3: promised 22",
		"A1: np=22 na=20 va=x¶A2: nil¶A3: np=22 na=-1 va=nil",
		"A1: Accepted <20, \"x\">, Promised 22¶A2:¶A3: promised: 22; accepted: none",
		"A1: minProposal = 22, acceptedProposal = 20, acceptedValue = x¶A2: ⊥¶A3: minProposal = 22, no vote",
		"| acceptor | promised | accepted |¶|-|-|-|¶| A1 | 22 | (20, x) |¶| A2 | ? | - |¶| A3 | 22 | - |",
		"A1: va=x na=20 np=22¶A2: -¶A3: np=22",
		"Acceptor n_a n_p v_a¶A1 20 22 x¶A2 - ? -¶A3 - 22 -",
		"A1: promised 22, voted for x in ballot 20¶A2: -¶A3: promise(22)",
	},
	"A1: accepted (1, x)¶A2: accepted (2, x)¶A3: accepted nothing":    {"A1: (1, x), A2: (2, X), A3: ⊥", "A1: (n=1, v=x)¶A2: (x, 2)¶A3: (-, -)"},
	"A1: accepted (2, x)¶A2: accepted (2, x)":                         {"A1: n=2, v=x¶A2: n=2, v=x", "A1 has accepted proposal n=2 with value x.¶A2 has accepted proposal n=2 with value x."},
	"A1: promised 3, accepted (2, 7)¶A2: promised 1, accepted (1, 5)": {"A1: rnd=3, vrnd=2, vval=7¶A2: rnd=1, vrnd=1, vval=5"},
	"A: p2 a2v8¶B: p2 a2v8 p4¶C: p4":                                  {"A: prepare(n=2) accept(n=2, v=8)¶B: prepare(n=2) accept(n=2, v=8) prepare(n=4)¶C: prepare(n=4)"},
	"initially n = 0¶C1: W(n)1 0..5¶C2: R(n)0 6..8":                   {"C1: write n=1, 0..5¶C2: read n=0, 6..8"},
	"A1: accepted (3, 7)¶A2: accepted nothing": {
		"A1: accepted value 7 in ballot 3¶A2: -", "A1: (v=7, n=3)¶A2: -", "A1: acceptedValue=7, acceptedProposal=3¶A2: -",
		"A1: accepted 7 at 3¶A2: -", "A1: 7@3¶A2: -", "acceptor,value,ballot¶A1,7,3¶A2,,",
	},
	"A: p1 a1x¶B: p1 a1x p2 a2v7¶C: promised nothing, accepted nothing": {"A: P1 A1vx¶B: p1, a1x, p2, a2v7¶C: -"},
	"S1: p3.1 a3.1X¶S2: p3.1 a3.1X reboot p4.2 a4.2?¶S3: p4.2 down": {
		"S1: P 3.1  A 3.1 X¶S2: P 3.1  A 3.1 X  crash  P 4.2  A 4.2 ?¶S3: P 4.2  crash",
		"S1: prepare(3.1), accept(3.1, 'X')¶S2: Prepare(3.1) -> Accept(3.1, X) -> [reboot] -> p4.2 -> a4.2¶S3: <prepare, 4.2>¶down: S3",
		"S1 p3.1 aX¶S2 p3.1 a3.1:X crash, restart, prepare 4.2, accept 4.2 ?¶S3 p4.2 dead",
	},
	"a1: p1 accept(1, v1) accept(2, v2)¶a2: p1 p2¶a3: accept(2, v2)": {
		"a1: prepare(1), accept(1, v1), accept(2, v2)¶a2: prepare(1), prepare(2)¶a3: accept(2, v2)",
		"a1: p1 A(1,v1) accept(n=2, v=v2)¶a2: p1 p2¶a3: a2v2",
	},
	"S1: p5 (ok) a5A decided(A)¶S2: p6 a5A (rejected)¶S3: ?": {"S1: prepare n=5 -> ok, a5'A' dA¶S2: prepare(6), a5A (nack)¶S3: unknown", "S1: prepare(5) promise(5) a5A dA¶S2: p6 a5A ✗¶S3: no reply",
		"3 acceptors¶S1: p5 ✓ a5vA dvA¶S2: p6, accept(5, A) -> rejected"},
	"A1: promised 5, accepted (3, blue)¶A2: promised 5, accepted nothing¶A3: ?": {
		"A1: promised 5, accepted 'blue' at ballot 3¶A2: promised 5, nothing accepted¶A3: no reply",
		"acceptors: 3¶A1: promised 5, (3, blue)¶A2: promised 5", "N = 3¶A1: promised 5, (3, blue)¶A2: promised 5",
	},
	"Version vectors¶Alice: [A:2 B:1]¶merged: [A:2 B:0]":                 {"version,A,B¶Alice,2,1¶merged,2,0", "version,A,B,¶Alice,2,1,¶merged,2,0,"},
	"Version vectors¶a: [A:2 B':0]¶b: [A:1 B':0]+A:4¶c: [A:0 B':0]+B':2": {"a = {A:1}+A:2, b = {A:1} + A:4, c = {}+B':2"},
	"Version vectors¶a: [dev1:3 dev2:0]¶b: [dev1:1 dev2:0]+dev2:4":       {"a = [3 0]¶b = [1 0]+dev2:4"},
	"Version vectors¶a: [A:0 B:1]+A:2¶b: [A:1 B:0]":                      {"a: [0 1]+A:2¶b: [1 0]"},
	"N=5 R=3 W=3": {"RF=5, W=QUORUM, R=THREE"},
	"Version vectors¶D3: [Sx:2 Sy:1 Sz:0]¶D4: [Sx:2 Sy:0 Sz:1]": {
		"D3: [Sx,2],[Sy,1]¶D4: [Sx,2],[Sz,1]", "D3([Sx,2],[Sy,1])¶D4([Sx,2],[Sz,1])", "D3: [(Sx,2),(Sy,1)]¶D4: [(Sz,1),(Sx,2)]",
		"D3 = {Sx:2, Sy:1}, D4 = {Sx → 2, Sz → 1}", "D3: Sx=2 Sy=1¶D4: Sx=2 Sz=1", "| version | Sx | Sy | Sz |¶| D3 | 2 | 1 | 0 |¶| D4 | 2 | | 1 |",
	},
	"Version vectors¶A: [A:2 B:1]¶B: [A:1 B:2]":     {"A: {A:2, B:1}¶B: {A:1, B:2}", "A: {\"A\": 2, \"B\": 1}¶B: {\"B\": 2, \"A\": 1}", "A: <A:2, B:1>; B: <A:1, B:2>"},
	"Version vectors¶a: [2 7 3]¶b: [1 7 4]":         {"a = (2,7,3)¶b = (1,7,4)", "a: <2,7,3>, b: <1,7,4>", "(a) [2, 7, 3]¶(b) [1, 7, 4]", "a = ⟨2,7,3⟩; b = ⟨1,7,4⟩."},
	"Version vectors¶VC(a): [2 0 0]¶VC(b): [1 1 0]": {"VC(a) = [2,0,0]¶VC(b) = [1,1,0]", "VC(a) = (2,0,0), VC(b) = (1,1,0)"},
	"Version vectors¶V1: [1 0]¶V2: [0 1]":           {"[1,0] [0,1]", "[1,0]¶[0,1]", "Version vectors¶V1: 1 0¶V2: 0 1"},
	"N=5 R=2 W=3": {
		"W = 3¶N = 5¶R = 2", "n: 5, r: 2, w: 3", "(N, W, R) = (5, 3, 2)", "| N | W | R |¶|-|-|-|¶| 5 | 3 | 2 |", "N=5, R=TWO, W=QUORUM",
		"replicas: 5¶readQuorum: 2¶write_quorum: 3",
		"5 replicas, read quorum of 2 and write quorum of 3.",
	},
	"N=3 R=2 W=2": {"N=3, R=W=2"},
	"N=10":        {"10 servers"},
	"N=3 R=2 W=3¶A: 2 votes¶B: 1 vote¶C: 1 vote":    {"weights: A=2, B=1, C=1¶R=2 W=3", "| node | votes |¶| A | 2 |¶| B | 1 |¶| C | 1 |¶N=4 R=2 W=3"},
	"N=3 R=2 W=3¶A1: 2 votes¶A2: 1 vote¶A3: 1 vote": {"N=3 R=2 W=3 weights=2,1,1", "weights 2 1 1¶r=2, w=3"},
	"A1: accepted nothing¶A2: accepted nothing":     {"A1: ⊥, A2: ⊥"},
	"S1: promised 4.2, accepted (3.1, x)¶S2: promised nothing, accepted nothing, down": {
		"S1: promised 4.P2, accepted 3.P1 x¶S2: promised 0¶down: S2", "S1: promised 4.2, accepted (3.A, x)¶S2 (down): promised none",
	},

	"initially x = nil¶C1: W(x)1 0..10, R(x)1 11..12¶C2: R(x)1 4..6": {
		"C1: write x 1, 0..10¶C2: read x 1, 4..6¶C1: read x 1, 11..12",
		"client,op,start,end,value¶C1,write,0,10,1¶C2,read,4,6,1¶C1,read,11,12,1",
		"C1: write 1 to x, 0..10 ms¶C2: read 1 from x, 4..6ms¶C1: read x 1, 0.011..0.012s",
		"C1: READ X 1 [11, 12]¶c1: Write x = 1 [0, 10]¶C2: read x → 1 [4, 6]",
		"C1: put(x, 1) -> ok from 0 to 10; get(x) returns 1 from 11 to 12¶C2: get(x) = 1 (4-6)",
		"C1: write(1) 0..10 read() -> 1 11..12¶C2: [4, 6] read 1",
		"C1: x.write(1) 0ms..10ms, x.read():1 11ms..12ms¶C2: r x 1 4-6",
	},
	"initially x = nil¶C1: W(x)1 0..6, W(x)2 8..14¶C2: R(x)2 2..12":           {"|-Wx1-| |-Wx2-|¶  |---Rx2---|", "├─Wx1─┤ ├─Wx2─┤¶  [--R(x)2--]"},
	"initially x = 0¶C1: R(x)0 4..14, W(x)1 16..24¶C2: R(x)0 26..35":          {"C1: |--R(x)→0-| |-W(x)1-|¶C2:                       |-R(x)→0-|"},
	"initially x = nil¶P1: W(x)1, W(x)2¶P2: R(x)2, R(x)1":                     {"P1: W x=1 W x=2¶P2: R x=2 R x=1"},
	"initially x = 0¶C1: W(x)1 4..¶C2: R(x)0 6..12":                           {"C1: |--Wx1--¶C2:   |-Rx0-| # stale?", "C1: write x 1, 4..inf¶C2: read x 0, 6..12"},
	"initially x = nil, y = 0¶P1: W(x)a, R(y)0¶P2: R(x)nil, R(x)a":            {"P1: W(x)a   R(y)0¶P2:    R(x)NIL R(x)a", "P1: w1(x,a); r1(y):0¶P2: r2(x)⊥; r2(x)=a"},
	"initially x = 5, y = 5¶P1: R(x)5, R(y)5":                                 {"Initially x = 5 and y = 5.¶P1: Rx5 Ry5", "initial: x = y = 5¶P1: Rx5 Ry5", "init 5¶P1: Rx5 Ry5"},
	"A: send m1, local, recv m2¶B: recv m1, send m2":                          {"A: send(m1); internal; receive(M2)¶B: Receive m1 from A -> Send m2 to A", "A: send to B, local event, recv from B¶B: recv A, send A", "A: send m1¶B: recv m1¶B: send m2¶A: local¶A: recv m2"},
	"P1: a = local, b = send m1¶P2: c = recv m1, d = send m2¶P3: e = recv m2": {"P1: a; b sends to P2¶P2: c receives from P1; d sends to P3¶P3: e receives from P2", "P1: a local, b send m1¶P2: c recv m1, d send m2¶P3: e receives m2", "P1: a b¶P2: c d¶P3: e¶b -> c¶m2: d → e", "P1: a, b: send m1¶P2: c (recv m1), d (send m2)¶P3: e=recv(m2)", "P1: a b¶P2: c d¶P3: e¶messages: b --> c, d --> e"},
}

func expand(s string) []byte { return []byte(strings.ReplaceAll(s, "¶", "\n")) }

func TestSpellingsReadAlike(t *testing.T) {
	for standard, others := range spellingsOf {
		for _, input := range append(others, standard) {
			p, err := notation.Read(expand(input), "")
			if err != nil {
				t.Errorf("%s: %v", input, err)
			} else if got := strings.ReplaceAll(strings.TrimSpace(p.Format()), "\n", "¶"); !strings.EqualFold(got, standard) {
				t.Errorf("%s:\n got %s\nwant %s", input, got, standard)
			}
		}
	}
}

// prose has sentences and remarks. Some would change a problem, and no reader can tell which.
var prose = []string{
	"Problem 3", "Which servers can win?", "Logs:", "Cluster:", "Flexible Paxos", "sep=,", "f = 1", "CL=ONE", "Later: write x 2", "Increment: e",
	"In a ballot, the server comes first.", "Each state is (value, ballot).", "The other two are empty.", "S2 was partitioned from the rest",
	"Variables are initialised to 5.", "Initially x = 0, and C2 starts after C1.", "Initially down", "Only sends increment the clock.",
	"The message b -> c is lost.", "lost: b -> c", "Messages (lost): b -> c", "D3 is written at B.", "Then a becomes [3, 0].",
	"Two replicas are down.", "2 of the 5 replicas fail", "N=5 with sloppy quorums", "down: 2", "S1 or S2 is down", "<- here it crashes", "7",
}

func TestProseIsRefusedAndItsCommentIsNotRead(t *testing.T) {
	for _, rows := range []string{
		"S1: 1 2¶S2: 1 2¶S3: 1", "A1: (2, x)¶A2: (2, x)¶A3: -", "S1: p1 a1X¶S2: p1", "C1: W(x)1¶C2: R(x)0", "C1: |-Wx1-|¶C2:   |-Rx1-|",
		"P1: a b¶P2: c d¶a -> d", "A: send m1¶B: recv m1", "D1: {A:1}¶D2: {A:1, B:1}", "a = (1,0,2)¶b = (2,1,0)", "N=5 R=2 W=3",
		"| node | term | log |¶| S1 | 2 | 1 2 |¶| S2 | 1 | 1 |",
	} {
		want, err := notation.Read(expand(rows), "")
		if err != nil {
			t.Fatalf("%s: %v", rows, err)
		}

		last := strings.Count(rows, "¶") + 1
		for _, words := range prose {
			for input, line := range map[string]int{words + "¶" + rows: 1, rows + "¶" + words: last + 1, rows + " <- " + words: last} {
				_, err := notation.Read(expand(input), "")
				if e := (*notation.Error)(nil); !errors.As(err, &e) || e.Line != line {
					t.Errorf("%s: got %v, want a refusal of line %d", input, err, line)
				}
			}

			if got, err := notation.Read(expand("# "+words+"¶"+rows), ""); err != nil || got.Format() != want.Format() {
				t.Errorf("# %s¶%s: got the error %v or another problem, want the comment skipped", words, rows, err)
			}
		}
	}
}

func TestBareNumbersGetNoMeaning(t *testing.T) {
	for _, input := range []string{
		"A1: <1,2> x¶A2: <2,1> y¶A3: -", "A1: 5, (3, blue)¶A2: promised 5", "A1: 5, -¶A2: (1, x)", "A1: (5, 3, 7)¶A2: (5, 0, 0)",
		"A1: (3, 7)¶A2: -", "A1: (1, 7)¶A2: (2, 7)", "A1: 3 7¶A2: 3 7¶A3: -", "S1: (1, 7)¶S2: (2, 7)¶S3: -", "A1: accepted ((1, 2), x)¶A2: -",
		"S1: prepare(1, 2)¶S2: p1", "S1: [1, 1, 2]¶S2: [1, 2, 2]", "V1: 1 2¶V2: 2 1", "a = {1:1, 2:3}¶b = {1:2, 2:2}", "S1: 1 1 2 (4)¶S2: 1",
		"A: (4, 6)¶B: (3, 8)", "S1: term 3, last index 2¶S2: term 2, last index 5", "S1: currentTerm=3, index=2¶S2: currentTerm=2, index=5",
		"A: T_max = 6, T_store = 4¶B: T_max = 6, T_store = 5", "S1: t=3, i=2¶S2: t=2, i=5", "C1: write x 1 2 3",
		"| | A1 | A2 |¶| promised | 2 | 2 |¶| accepted | 1 | 2 |", "| index | S1 | S2 |¶| 1 | 1 | 1 |¶| 2 | 1 | 2 |",
	} {
		p, err := notation.Read(expand(input), "")
		if err == nil {
			t.Errorf("%s: got\n%swant a refusal", input, p.Format())
		} else if e := (*notation.Error)(nil); !errors.As(err, &e) || e.Line != 1 || (!strings.Contains(e.Problem, "such as '") && !errors.As(err, new(*notation.Refusal))) {
			t.Errorf("%s: got %v, want a refusal of line 1 with an example", input, err)
		}
	}
}

func TestUnreadableInputNamesTheLineAndTheCause(t *testing.T) {
	for _, c := range []struct {
		input string
		line  int
		want  string
	}{
		{"", 0, "found no problem"},
		{"S1: p1 p2 rejected a1X¶S2: p1¶S3: p1", 1, "'rejected' is not a message"},
		{"hello world", 1, "'hello world' is not understood"},
		{"synod: 1¶protocol: raft¶---", 0, "this is a scenario"},
		{"S1: 1 1¶S2: 1 x¶S3: 1", 2, "'x' is not a term"},
		{"S1: 1 1¶S2: 1¶S3: one and then two", 3, "'one' is not a term"},
		{"alice: 1 1¶bob: 1¶carol: 1 l", 3, "'l' is not a term"},
		{"S1: 1 - 2", 1, "entry 2 is missing, so this log cannot occur"},
		{"S1,1,1,2¶S2,1,,2", 2, "entry 2 is missing"},
		{"S1,1,1¶S2,,1", 2, "entry 1 is missing"},
		{"S1: [1][ ][2]", 1, "entry 2 is missing"},
		{"| server | 1 | 2 | 3 |¶| S1 | 1 | | 2 |", 2, "entry 2 is missing"},
		{"S1: 1 2 <- was leader until it crashed¶S2: 1", 1, "'<- was leader until it crashed' is not understood"},
		{"| server | log | votes cast |¶| S1 | 1 | 2 |", 1, "the column 'votes cast' is not known"},
		{"server,term,status¶S1,1,up,2", 2, "4 cells"},
		{"A1: promised 1¶A2: (3, x, 5)¶A3: promised 1", 2, "not clear what the parts"},
		{"A: p1 a1x¶B: (1, x)", 2, "one notation for all"},
		{"S1: 1 1 2¶S2: 1 1¶S3: 1 1¶commitIndex = 2", 4, "'commitIndex' is not the name of a node"},
		{"alice: 1 1¶bob: 1¶nextIndex: 4 3", 3, "'nextIndex' is not the name of a node"},
		{"S1: 1¶S2: 1¶S3: 1¶f = 1", 4, "'f' is not named like S1"},
		{"A1: p1¶A2: p1¶P1: p1", 3, "'P1' is not named like A1"},
		{"S1: 1¶S2: 1¶S3: 1¶majority: 3", 4, "'majority' is not the name of a node"},
		{"2 servers¶S1: 1¶S2: 1¶S3: 1", 1, "2 servers do not fit"},
		{"S1: 1 # crashed¶S2: 1", 1, "a comment is not read; write it after an arrow"},
		{"N=3 R=2 W=2 with sloppy quorums and hinted handoff", 1, "is not understood"},
		{"S1: p1 a1X timeout p2¶S2: p1", 1, "'timeout' is not a message, 'crash' or 'reboot'"},
		{"S1: prepare(1), propose(2)", 1, "'propose(2)' is not a message, 'crash' or 'reboot'"},
		{"version,A,B,C,note¶v1,2,1,0,x¶v2,2,0,1,y", 1, "the column 'note'"},
		{"acceptor,1,2,3¶A1,1,2,2¶A2,1,,", 1, "not a field of an acceptor"},
		{"C1: write x 1 at 5¶C2: read x 1 at 7", 1, "is not an operation"},
		{"C1: [0,1] write x 1 [2,3] read x 1", 1, "comes before several"},
		{"C1: write x 1, 1..2s¶C2: read x 0, 3..4", 1, "only some times have a unit"},
		{"Version vectors¶a = (1,2,3)¶b = (1,2)", 3, "has 2 components"},
		{"a = (1,2,3)¶b = (1,-2,0)¶c = (1,1,1)", 2, "'b = (1,-2,0)' is not understood"},
		{"a = (1,2,3) or b = (2,2,3)", 1, "'or b =' is not understood"},
		{"V1 = (1,2,3) and V2 = (2,2,3)", 1, "'and' is not understood"},
		{"a: [1 0]¶b: [0 0]+Sx:2", 2, "name every counter"},
		{"a: [1 0]¶b: [0 0]+C:2", 2, "name every counter"},
		{"a: [0 0]+A:2¶b: [0 0]+dev2:2", 2, "name every counter"},
		{"a: [0 0]+C:2¶b: [A:1 B:1 C:1]", 1, "name every counter"},
		{"a: {}+A:2¶b: [1 0]", 2, "name them in all vectors"},
		{"a: [1 0 B':1]¶b: [1 0 A':1]", 1, "name every counter"},
		{"a: [A:1]¶b: [A:2*]", 2, "write the context and the dot"},
		{"a: [A:1]¶b: [A:2]+A:2", 2, "not a new write"},
		{"D1: {A:1, A:2}¶D2: {A:1}", 1, "counts A twice"},
		{"1. P1 prepares ballot 1 at A1 and A2¶2. P2 sends (2, y) to A2 and A3", 1, "is not understood"},
		{"A1: n=4¶A2: n=2", 1, "not clear what the numbers"},
		{"Three servers have 1 vote each.¶R = W = 2¶A partition isolates Z. Can a client at Z read?", 1, "is not understood"},
		{"N=3 R=2¶votes = 7", 2, "the votes of each replica"},
		{"N = 5¶Qr = {1,2}", 2, "'Qr' is not the name of a node"},
		{"weights: 2 1¶weights: 1 1¶R=2", 2, "expected one list"},
		{"(N, R, W) = (5, 2), W=3", 1, "is not understood"},
		{"servers: 5¶S1: 1¶servers: 3", 3, "is not understood"},
		{"S1 (commitIndex 2): 1 1¶S2: 1", 1, "is not a current term"},
		{"A1: promised > 3¶A2: (1, x)", 1, "the sign '>'"},
		{"A1: promised #3¶A2: (1, x)", 1, "the sign '#'"},
		{"C1: write x 1¶C2: read x != 1", 2, "the sign '!'"},
		{"A: send m1 ✗¶B: local", 1, "the sign '✗'"},
		{"S1: p1 … p5¶S2: p1", 1, "the dots leave something out"},
		{"alice: 1 2¶bob: 1¶majority: 3", 3, "is not the name of a node"},
		{"N=5 R=2-3 W=3", 1, "is not a size"},
		{"A: local twice¶B: local", 1, "'local twice' is not one event"},
		{"| acceptor | accepted (value, ballot) |¶| A1 | (7, 3) |", 1, "is not known"},
		{"N=3 R=4 W=1", 1, "from 1 to 3"},
		{"N=5 R=2 W=N-1", 1, "is not a size"},
		{"N=3 R=2 W=2¶N=3 R=1 W=1", 2, "one configuration"},
		{"R=2 W=2", 0, "number of replicas is missing"},
		{"N=40 R=2 W=2", 1, "1 to 16 replicas"},
		{"S1: " + strings.Repeat("(", 60_000), 1, "too long"},
		{"S1: 1¶1 2¶S3: 1", 2, "'1 2' is not understood"},
		{"S1: 1¶S2: 1¶s1: 2", 3, "two lines"},
		{"S1: 0 1", 1, "terms start at 1"},
		{"S1: 1123", 1, "term above 900"},
		{"S1: 99999999999999999999", 1, "term above 900"},
		{"S1 (sleepy): 1¶S2: 1", 1, "'(sleepy)' is not a current term"},
		{"S1: 1¶S2: 1¶down: S7", 3, "'S7' has no line of its own"},
		{"S1 (leader): 1¶S2 (leader): 2", 2, "both marked as leader"},
		{"S1: (3,1) (5,7)", 1, "neither number"},
		{"a: 1¶b: 1¶c: 1¶d: 1¶e: 1¶f: 1¶g: 1¶h: 1¶i: 1¶j: 1", 10, "more than 9 servers"},
		{"S1: 1\x1b[31m", 1, "contains a control character"},
		{"A1: accepted 20¶A2: -", 1, "'20' is not a ballot with a value"},
		{"A1: promised soon¶A2: (1, x)", 1, "'soon' is not a ballot"},
		{"A1: (1, x)¶A2: (2.1, x)", 2, "written unlike another"},
		{"S1: 1 1 2¶S2: 1¶A1: promised 3", 3, "'promised' is not a term"},
		{"C1: write x 1, 5..2", 1, "before its start"},
		{"C1: write x 1, 0..5¶C1: read x 1, 3..7", 2, "overlap"},
		{"C1: write x 1, 0..5¶C2: read x 1", 2, "gives times differently"},
		{"C1: write x 1, 0..5¶C2: read x, 3..7", 2, "some only one word"},
		{"C1: write x 1, 0..5¶C2: cas x 1 2, 6..7", 2, "is not a read or write"},
		{"C1: |-Wx1-|¶C2: |-Rx1--", 2, "never returns"},
		{"C1: |-Wx1-|¶C2: Rx1-| |-Rx1-|", 2, "has no bar at its start"},
		{"A: send m1¶B: recv m2", 2, "no node sends it"},
		{"A: recv m2, send m1¶B: recv m1, send m2", 1, "before it can have been sent"},
		{"A: send m1, send m1¶B: recv m1", 1, "sent twice"},
		{"A: send m1, sned m2¶B: recv m1", 1, "'sned' is not send"},
		{"A: send m1 to B¶B: local¶C: recv m1", 1, "the other end of m1 is C"},
		{"A: send m1, local,¶send m2, local¶B: recv m1", 2, "'send m2, local' is not understood"},
		{"0..10,C1: write x 1¶4..6,C2: read x 1", 1, "is not part of a name"},
		{"A: send m1 m2¶B: recv m1", 1, "'m2' is not a process"},
	} {
		_, err := notation.Read(expand(c.input), "")
		if e := (*notation.Error)(nil); !errors.As(err, &e) || e.Line != c.line || !strings.Contains(e.Problem, c.want) {
			t.Errorf("%q: got %v, want an error on line %d with %q", c.input, err, c.line, c.want)
		}
	}
}

func TestAmbiguousInputNamesTheOtherKind(t *testing.T) {
	for input, want := range map[string][2]notation.Kind{
		"e: (2, 7, 3)¶a: (4, 9, 4)":                           {notation.Vectors, notation.Raft},
		"A: (1, x)¶B: (2, x)":                                 {notation.Paxos, ""},
		"Version vectors¶S1: [1, 1]¶S2: [1, 2]":               {notation.Vectors, ""},
		"| server | vector |¶| S1 | [1, 1] |¶| S2 | [1, 2] |": {notation.Vectors, ""},
		"S1: 1 1 2¶S2: 1 2 2":                                 {notation.Raft, ""},
		"A: 1 1 2¶B: 1 2 2¶down: B":                           {notation.Raft, ""},
		"A: {A:2, B:1}¶B: {A:1, B:2}":                         {notation.Vectors, ""},
		"S1: {S1:2, S2:1}¶S2: {S2:2}":                         {notation.Vectors, ""},
		"u = (1,2,3); v = (2,1,3)":                            {notation.Vectors, ""},
		"a = {}¶b = {}":                                       {notation.Vectors, ""},
		"a = {1:0, 3:3}¶b = {2:2}":                            {notation.Vectors, ""},
		"S1: 1:1 2:3¶S2: 1:1 2:2":                             {notation.Raft, ""},
		"N = 5¶S1: 1 1¶S2: 1":                                 {notation.Raft, ""},
	} {
		p, err := notation.Read(expand(input), "")
		if err != nil {
			t.Errorf("%s: %v", input, err)
		} else if got := [2]notation.Kind{p.Kind, p.Other}; got != want {
			t.Errorf("%s: got the kind and the other %q, want %q", input, got, want)
		}
	}
}

func TestVectorsMayNumberTheirNodes(t *testing.T) {
	for _, input := range []string{
		"a = {1:1, 2:3}¶b = {2:2}", "a: [1=1; 2=3]¶b: [1=0; 2=2]", "a: 1:1 2:3¶b: 2:2",
		`a = {"1": 1, "2": 3}¶b = {"2": 2}`, "a = {1->1, 2->3}, b = {2->2}",
	} {
		const want = "Version vectors\na: [1:1 2:3]\nb: [1:0 2:2]\n"
		if p, err := notation.Read(expand(input), notation.Vectors); err != nil {
			t.Errorf("%s: %v", input, err)
		} else if got := p.Format(); got != want {
			t.Errorf("%s: got %q, want %q", input, got, want)
		}
	}

	if _, err := notation.Read(expand("a = {1:1, 2:3}¶b = {1:2, 1:2}"), notation.Vectors); err == nil || !strings.Contains(err.Error(), "counts 1 twice") {
		t.Errorf("got the error %v, want one about the repeated node", err)
	}
}

func TestEmptyVectorCountsAsZeros(t *testing.T) {
	for input, want := range map[string]vectors.Order{
		"a = {}¶b = {}":     vectors.Equal,
		"[] []":             vectors.Equal,
		"a = []¶b = [0, 0]": vectors.Equal,
		"a = [1, 0]¶b = []": vectors.After,
		"{}¶{A:1}":          vectors.Before,
		"# All begin with {}.¶a = {A:1}¶b = {B:1}": vectors.Concurrent,
	} {
		p, err := notation.Read(expand(input), notation.Vectors)
		if err != nil {
			t.Fatalf("%s: %v", input, err)
		}
		if got := vectors.Compare(p.Vectors.Versions[0].Vector, p.Vectors.Versions[1].Vector).Order(); got != want {
			t.Errorf("%s: got %s, want %s", input, got, want)
		}
	}
}

// FuzzRead checks that any input is either refused with a line for each fault, or read as a problem of legal size.
func FuzzRead(f *testing.F) {
	for standard, others := range spellingsOf {
		f.Add(expand(standard))
		f.Add(expand(others[0]))
	}
	f.Fuzz(func(t *testing.T, input []byte) {
		p, err := notation.Read(input, "")
		if e := (*notation.Error)(nil); err != nil && (!errors.As(err, &e) || strings.Contains(e.Problem, "\n")) {
			t.Fatalf("got %#v, want an *Error of one line", err)
		}
		if err == nil && (p.Format() == "\n" || len(p.Raft) > 9 || len(p.Paxos.Acceptors) > 9 || len(p.History.Ops) > 64) {
			t.Fatalf("got %+v, want a problem within the limits", p)
		}
	})
}
