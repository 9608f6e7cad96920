package witness_test

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/explore"
	"synod/engine/explore/exploretest"
	"synod/engine/script"
	"synod/internal/consistency/verdict"
	"synod/internal/testenv"
	"synod/paxos"
	"synod/paxos/raft"
	"synod/ui/internal/feature/solver/textbook/notation"
	"synod/ui/internal/feature/solver/textbook/raftlog"
	"synod/ui/internal/feature/solver/textbook/witness"
)

func read(t *testing.T, kind notation.Kind, text string) *notation.Problem {
	t.Helper()
	p, err := notation.Read([]byte(text), kind)
	if err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	return p
}

// replay plays a file from its text, and fails the test unless every line can be played.
func replay(t *testing.T, problem string, file witness.File, err error) {
	t.Helper()
	var s *script.Script
	var w *engine.World
	if err == nil {
		s, err = script.Parse("witness.synod", []byte(file.Text))
	}
	if err == nil {
		w, err = s.World(script.Registry{paxos.Protocol(), raft.Protocol()})
	}
	if err != nil {
		t.Fatalf("%s: %v", problem, err)
	}
	player := script.NewPlayer(s, w)
	for event, ok := player.Next(); ok; event, ok = player.Next() {
		if event.Err != nil || event.Skipped {
			t.Fatalf("%s: line %d does not replay: %v", problem, event.Entry.Line, event.Err)
		}
	}
}

func TestRaftWitnessesReplay(t *testing.T) {
	for problem, want := range map[string]string{
		"S1: 5 6 7\nS2: 5 8\nS3: 5 8":                                      "occurs S2 S3 overwrite",
		"S0: 3\nS1: 3 3 4\nS2: 3 3 5":                                      "occurs S1 S2 overwrite",
		"c1: 1\nServer 2: 1 2\n3 (down): 1 2":                              "occurs Server 2",
		"only: 1 3 3":                                                      "occurs only",
		"S1 (term 50): 17\nS2: 17 18\nS3 (leader): 17 18":                  "occurs S2 S3",
		"S1 (leader, term 3): 1\nS2 (term 4): 1 2\nS3 (term 4): 1 2":       "occurs S2 S3 overwrite",
		"S1 (leader, term 5): 1 2\nS2: 1 4\nS3: 3":                         "S2 S3 overwrite",
		"S1 (leader, term 5): 1 2\nS2: 1 4\nS3: 3\nS4: 1 4\nS5: 1 4":       "occurs S2 S4 S5 overwrite",
		"S1: 1 1 3\nS2: 1 2 3\nS3: 1":                                      "S1 S2",
		"S1 (leader, term 7): 1 1 3 3 3 5\nS2: 1 1 6 6 6 6 6\nservers: 5":  "occurs",
		"S1 (term 4): 1 1 2\nS2 (term 4): 1 1\nS3 (term 4): 1 3\nS4: 1 3":  "S3 S4 overwrite",
		"S1 (term 4): 1 2 2\nS2 (term 4): 1 2\nS3 (term 4): 1 3\ndown: S3": "occurs S1 overwrite",
	} {
		st := read(t, notation.Raft, problem).Raft
		reach := st.ReachLogs()
		file, err := witness.Raft(st, reach.Plan, reach.Verdict == verdict.Yes, "")
		replay(t, problem, file, err)
		if got := strings.Join(append(file.Runs, file.Others...), " "); got != want {
			t.Errorf("%s: got the runs %q, want %q", problem, got, want)
		}
		for _, name := range append(file.Runs, file.Others...) {
			file, err := witness.Raft(st, reach.Plan, reach.Verdict == verdict.Yes, name)
			replay(t, problem, file, err)
			if !slices.Equal(file.Runs, []string{name}) {
				t.Errorf("%s: got the runs %q, want only %q", problem, file.Runs, name)
			}
		}
	}
}

func TestPaxosWitnessesReplay(t *testing.T) {
	for problem, want := range map[string]string{
		"A1: (20, x)\nA2: -\nA3: (22, y)\nA4: (20, x)\nA5: (18, x)":              "occurs next-y next-x",
		"A1: promised 22, accepted (20, x)\nA2: promised 21\nA3: promised none":  "occurs next-x free",
		"P1: (0, own)\nP2: (5000, own)\nP3 (down): -":                            "occurs next-own",
		"alice: promised 3.2, accepted (1.1, x)\nbob: (2.3, y)\ncarol: (2.3, y)": "occurs next-y",
		"A1: (1, x)\nA2: (1, x)\nA3: (2, y)":                                     "next-x next-y",
	} {
		st := read(t, notation.Paxos, problem).Paxos
		file, err := witness.Paxos(st, st.Reach(), "")
		replay(t, problem, file, err)
		if strings.Join(file.Runs, " ") != want {
			t.Errorf("%s: got the runs %q, want %q", problem, file.Runs, want)
		}
	}
}

func TestFigureRunsInItsOwnOrder(t *testing.T) {
	for figure, want := range map[string][]string{
		"S1: p2       a2X\nS2: p2 p3    a2X\nS3:    p3 a3Y": {"P2>A3 accept", "P1>A1 accept", "P1>A2 accept"},
		"S1: p1 a1X\nS2: p1 a1X reboot p2 a2X\nS3: p2":      {"crash A2", "restart A2", "call P2 propose w 2", "P2>A2 accept"},
		"s1: p3.1 a3.1X p7.1\ns2: p3.1 p7.1\ns3: -":         {"hosts: true", `S1: "s1"`, "call P1 propose X 3", "fire P1 retry 7"},
		"S1: -\nS2: p3.1 p3.1 a3.1X\nS3: p3.1":              {"proposers: 2", "dup P1>A2 prepare"},
	} {
		st := read(t, notation.Paxos, figure).Paxos
		file, err := witness.Paxos(st, st.Reach(), witness.Occurs)
		replay(t, figure, file, err)
		rest := file.Text
		for _, line := range want {
			_, after, found := strings.Cut(rest, line)
			if !found {
				t.Fatalf("%s\ngot\n%swant %q in this order", figure, file.Text, want)
			}
			rest = after
		}
		if strings.Contains(file.Text, "crash P") {
			t.Errorf("%s\ngot\n%swant no crash of a proposer", figure, file.Text)
		}
	}
}

func TestTraceOfEveryRandomRunIsPossible(t *testing.T) {
	r := rand.New(rand.NewPCG(9, 9))
	for i := range testenv.Pick(5, 60) {
		acceptors := 3 + i%3
		setup := enginetest.Setup{Settings: fmt.Sprintf("acceptors=%d proposers=3 learners=0", acceptors),
			Menu: engine.Menu{Drops: engine.Any, Dups: 2, Crashes: 2}, Calls: "P1 propose x, P2 propose y, P3 propose z"}
		w, rows := setup.World(t, paxos.Protocol()), make([]string, acceptors)
		for range 20 + r.IntN(60) {
			next, c := step(r, w)
			if a := slices.Index([]engine.NodeID{"A1", "A2", "A3", "A4", "A5"}, c.Actor()); a >= 0 && next != w {
				ballot := strings.NewReplacer(".P", []string{".", ""}[i%2]).Replace(c.Key)
				entry := map[string]string{"deliver prepare": "p" + ballot, "deliver accept": "a" + ballot + c.Text,
					"crash ": "crash", "restart ": "restart"}
				rows[a] += strings.Repeat(" ", 1+r.IntN(1+i%4)) + entry[c.Verb.String()+" "+c.Kind]
			}
			w = next
		}
		var figure string
		for a, row := range rows {
			figure += fmt.Sprintf("S%d: %s\n", a+1, row)
		}
		st := read(t, notation.Paxos, figure).Paxos
		reach := st.Reach()
		if want := w.Facts().Count("chosen") > 0; reach.Verdict != verdict.Yes || want != (reach.Chosen != "") {
			t.Fatalf("%sgot %v %v with %q chosen, want Yes and a chosen value: %t", figure,
				reach.Verdict, reach.Violation, reach.Chosen, want)
		}
		file, err := witness.Paxos(st, reach, "")
		replay(t, figure, file, err)
	}
}

func TestWrongPlanIsRejected(t *testing.T) {
	st := read(t, notation.Raft, "S1: 1\nS2: 2\nS3: 2").Raft
	plan := raftlog.Plan{{Number: 1, Leader: 0, Voters: []int{1}, Appended: 1, Copies: []int{0, 0, 1}},
		{Number: 2, Leader: 1, Voters: []int{2}, Appended: 1, Copies: []int{0, 0, 1}}}
	if _, err := witness.Raft(st, plan, true, witness.Occurs); err == nil {
		t.Error("S3 votes for a less up-to-date log: got a witness, want an error")
	}
}

func field(w *engine.World, node, id string) string {
	fields := w.Node(engine.NodeID(node)).Fields()
	return fields[slices.IndexFunc(fields, func(f engine.Field) bool { return f.ID == id })].Text
}

var entryValue = regexp.MustCompile(`\S+@`)

// termsOf returns a server's log as its terms.
func termsOf(w *engine.World, server int) string {
	return entryValue.ReplaceAllString(field(w, fmt.Sprint("S", server+1), "log"), "")
}

// walk takes random steps.
func walk(t *testing.T, r *rand.Rand, w *engine.World, steps int) *engine.World {
	t.Helper()
	for range steps {
		w, _ = step(r, w)
	}
	return w
}

// step takes a random step, if it can. It mostly delivers, and often a recent message, so that terms get
// somewhere.
func step(r *rand.Rand, w *engine.World) (*engine.World, engine.Choice) {
	choices := w.Enabled(new(w.System().Config().Menu), nil)
	if len(choices) == 0 {
		return w, engine.Choice{}
	}
	c := choices[r.IntN(len(choices))]
	if flight := w.Flight(); len(flight) > 0 && r.IntN(8) > 0 {
		c = flight[max(0, len(flight)-1-r.IntN(5))].Choice(engine.DeliverMsg)
	}
	if next, _, err := w.Take(c); err == nil {
		return next, c
	}
	return w, c
}

func TestEveryRaftStateOfARandomRunCanOccur(t *testing.T) {
	r := rand.New(rand.NewPCG(4, 4))
	for i := range testenv.Pick(6, 90) {
		servers := 3 + i%3
		setup := enginetest.Setup{Settings: fmt.Sprintf("servers=%d noop=%v batch=%d", servers, i%4 > 0, i%2),
			Menu:  engine.Menu{Crashes: engine.Any},
			Calls: "c1 append a via S1, c1 append b via S2, c1 append c via S3, c1 append d via S1, c1 append e via S2"}
		w, problem := walk(t, r, setup.World(t, raft.Protocol()), 40+r.IntN(200)), ""
		for s := range servers {
			problem += fmt.Sprintf("S%d (term %s): %s\n", s+1, field(w, fmt.Sprint("S", s+1), "term"), termsOf(w, s))
		}
		st := read(t, notation.Raft, problem).Raft
		reach := st.Reach()
		if reach.Verdict != verdict.Yes {
			t.Fatalf("%sgot %v %v, want Yes", problem, reach.Verdict, reach.Violation)
		}
		file, err := witness.Raft(st, reach.Plan, true, "")
		replay(t, problem, file, err)
	}
}

// paxosProblem returns the acceptors of a state in the notation of problems.
func paxosProblem(w *engine.World, acceptors int) (problem string) {
	for a := range acceptors {
		name := fmt.Sprint("A", a+1)
		problem += fmt.Sprintf("%s: promised %s, accepted (%s)\n", name, field(w, name, "promised"), field(w, name, "voted"))
	}
	return problem
}

func TestEveryPaxosStateOfARandomRunCanOccur(t *testing.T) {
	r := rand.New(rand.NewPCG(6, 6))
	for i := range testenv.Pick(3, 120) {
		acceptors := 3 + i%3
		setup := enginetest.Setup{Settings: fmt.Sprintf("acceptors=%d proposers=3 learners=0", acceptors),
			Menu: engine.Menu{Drops: engine.Any, Crashes: 1}, Calls: "P1 propose x, P2 propose y, P3 propose z"}
		problem := paxosProblem(walk(t, r, setup.World(t, paxos.Protocol()), 20+r.IntN(60)), acceptors)
		st := read(t, notation.Paxos, problem).Paxos
		reach := st.Reach()
		if reach.Verdict != verdict.Yes {
			t.Fatalf("%sgot %v %v, want Yes", problem, reach.Verdict, reach.Violation)
		}
		for _, name := range []string{"", witness.Chosen} {
			file, err := witness.Paxos(st, reach, name)
			replay(t, problem, file, err)
		}
	}
}

// visit calls f for every state that the model checker reaches.
func visit(t *testing.T, w *engine.World, f func(*engine.World)) {
	t.Helper()
	report := exploretest.Search(t, w,
		explore.Options{Workers: 1, Full: true, Goal: func(w *engine.World) (bool, error) { f(w); return false, nil }})
	if !report.Exhausted {
		t.Fatalf("the search stopped after %d states: %s", report.States, report.Stopped)
	}
}

func TestPaxosReachAgreesWithTheModelChecker(t *testing.T) {
	testenv.NeedLong(t, "it compares every state with a search")
	reached := map[string]bool{}
	setup := enginetest.Setup{Settings: "learners=0", Menu: engine.Menu{NoFire: true},
		Network: engine.SentSet, Calls: "P1 propose x, P2 propose y"}
	visit(t, setup.World(t, paxos.Protocol()), func(w *engine.World) { reached[paxosProblem(w, 3)] = true })
	var rows []string
	for _, promise := range []string{"-", "1.P1", "1.P2"} {
		for _, vote := range []string{"-", "1.P1 x", "1.P2 x", "1.P2 y"} {
			rows = append(rows, fmt.Sprintf("promised %s, accepted (%s)", promise, vote))
		}
	}
	for i := range len(rows) * len(rows) * len(rows) {
		problem := fmt.Sprintf("A1: %s\nA2: %s\nA3: %s\n", rows[i%len(rows)], rows[i/len(rows)%len(rows)], rows[i/len(rows)/len(rows)])
		// The solver lets any proposer want any value, but P2 wants y.
		want := reached[problem] ||
			(!strings.Contains(problem, "P1 x") && !strings.Contains(problem, "y") && reached[strings.ReplaceAll(problem, "x", "y")])
		if got := read(t, notation.Paxos, problem).Paxos.Reach().Verdict; got != verdict.Of(want) {
			t.Fatalf("%sgot %v, want %v", problem, got, verdict.Of(want))
		}
	}
}

func TestElectableAndSafeAgreeWithTheModelChecker(t *testing.T) {
	logs := []string{"", "1", "1 1", "1 2", "1 1 2", "1 3", "2"}
	r := rand.New(rand.NewPCG(8, 8))
	for range testenv.Pick(2, 20) {
		var problem string
		var start []string
		for s := 1; s <= 3; s++ {
			log := logs[r.IntN(len(logs))]
			problem += fmt.Sprintf("S%d (term 3): %s\n", s, log)
			start = append(start, fmt.Sprintf("S%d term 3", s))
			if log != "" {
				start = append(start, fmt.Sprintf("S%d log x@%s", s, strings.ReplaceAll(log, " ", " x@")))
			}
		}
		st := read(t, notation.Raft, problem).Raft
		setup := enginetest.Setup{Start: strings.Join(start, "\n"), Network: engine.SentSet,
			Menu: engine.Menu{Bounds: []engine.Bound{{Limit: "terms", N: 4}}}}
		var winners []int
		safe := raftlog.MaxEntries
		var first raftlog.Log
		visit(t, setup.World(t, raft.Protocol()), func(w *engine.World) {
			for s := range st {
				if field(w, fmt.Sprint("S", s+1), "role") == "leads 4" && !slices.Contains(winners, s) {
					winners = append(winners, s)
					if len(winners) == 1 {
						first = st[s].Log
					}
					safe = min(safe, first.Shared(st[s].Log))
				}
			}
		})
		slices.Sort(winners)
		if !slices.Equal(st.Electable(), winners) || st.Safety().Index != safe {
			t.Errorf("%sgot electable %v and safe index %d, want %v and %d", problem, st.Electable(), st.Safety().Index, winners, safe)
		}
	}
}

func TestHighestTermReplays(t *testing.T) {
	testenv.NeedLong(t, "it loses 16,000 messages")
	st := read(t, notation.Raft, "S1 (term 900, down): 1\nS2: 1\nS3: 1\nS4: 1\nS5: 1\nS6: -\nS7: -").Raft
	if _, err := witness.Raft(st, nil, false, ""); err != nil {
		t.Error(err)
	}
}
