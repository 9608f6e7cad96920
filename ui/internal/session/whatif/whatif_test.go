package whatif_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"synod/engine"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/session"
	"synod/ui/internal/session/whatif"
)

// play starts a cluster from a protocol's name and its overrides.
func play(t testing.TB, config string, seed uint64) *session.Session {
	t.Helper()
	name, overrides, _ := strings.Cut(config, " ")
	s, err := session.OpenFreePlay(name, overrides, seed, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	s.Journal.Start("test", name, nil)
	s.Begin()
	s.Lesson.MutesViolations = true
	return s
}

// do runs commands that are separated by semicolons. A duration lets that time pass.
func do(t testing.TB, s *session.Session, commands string) {
	t.Helper()
	for line := range strings.SplitSeq(commands, "; ") {
		if d, err := time.ParseDuration(line); err == nil {
			s.Elapse(d)
		} else if _, problem := s.Execute(line); problem != "" {
			t.Fatalf("%s: %s", line, problem)
		}
	}
}

func TestSentenceNamesTheOutcome(t *testing.T) {
	const promised = "call P1 propose pear; 1400ms; "
	for _, c := range []struct{ config, commands, want string }{
		{"paxos", "crash A1", "Your crash affected no request yet. A2 and A3 are up"},
		{"paxos", promised + "drop A1>P1", "Either way, pear is chosen. Your drop did not change the outcome."},
		{"paxos", promised + "drop A1>P1; drop A2>P1", "Either way, pear is chosen; with your 2 faults, P1's propose(pear) took"},
		{"paxos", promised + "drop A1>P1; drop A2>P1; 30s", " s longer."},
		{"paxos", promised + "crash A1; crash A2", "the cluster is blocked. Nothing is chosen. Only A3 is up, and a quorum is 2. Restart A1 or A2."},
		{"paxos", promised + "crash P1; 9s; call P2 propose fig", "fig is chosen instead of pear. P1 crashed, which ended its request. No acceptor accepted pear."},
		{"paxos", promised + "partition L1", "Either way, pear is chosen; with your partition, L1 has not learned the value. L1 missed votes"},
		{"paxos -adopt-highest-vote", "call P1 propose pear; 9s; call P2 propose fig; crash L1", "Either way, fig and pear are chosen."},
		{"quorum", "crash C; call c1 put k v via A at ONE", "changed no answer, but v is on only 2 of its 3 replicas."},
		{"quorum", "crash B; crash C; call c1 put k v via A", "the cluster is blocked. Also, c1's put(k, v) got no result, but v reached 1 of 3 replicas. Only A is up"},
		{"quorum", "crash B; crash C; call c1 put k v via A", "With your 2 faults, the cluster is blocked."},
		{"quorum", "call c1 put k v via A; crash A", "got no result. The request to A was lost, because A was down. v is on no replica."},
		{"quorum r=1 w=1", "crash C; call c1 put k v via A; 5s; restart C; call c2 get k via C", "With your crash, c2's get(k) returned nothing: a stale read."},
		{"quorum r=1 w=1", "call c1 put k v via A; 1400ms; drop A>B; drop A>C; 5s; call c2 get k via B", "a stale read. Fault 1 is enough"},
		{"quorum r=1 w=1", "call c1 put k v via A; 1400ms; delay A>B; 5s; call c2 get k via B", "With your delay, c2's get(k) returned nothing: a stale read."},
		{"quorum", "call c1 put k v via A; 9s; crash A lose=disk; restart A; call c2 put k w via A; 9s", "Either way, v and w are siblings."}, // A writes as A'
		{"quorum", "call c1 put k v via A; 9s; crash A lose=disk", "v is on only 2 of its 3 replicas"},
		{"quorum", "call c1 put k v via A; 9s; crash A lose=disk; crash B lose=disk; crash C lose=disk", "no disk holds it"},
		{"quorum", "call c1 put k v via A; 9s; call c2 get k via B; drop c2>B; 30s; call c2 put k w via B", "c2's get(k) failed. Also, v and w are siblings."},
		{"quorum", "call c1 put k v via A; dup c1>A; drop c1>A", "Your 2 faults changed no answer."},
		{"quorum", "call c1 put k v via A; delay c1>A", "c1's put to A was still delayed when c1 timed out."},
		{"quorum", "call c1 put k v via A; 1400ms; partition A; crash A", "A was cut off from c1 before it could answer."},
		{"abd", "call W1 write pear; 9s; crash S1; crash S2; call W1 write tea", "With your 2 faults, the cluster is blocked."},
		{"paxos", "call P1 propose pear; 3s; crash P1", "Either way, pear is chosen; with your crash, P1's propose(pear) got no result."},
	} {
		for seed := range testenv.Pick[uint64](2, 5) {
			s := play(t, c.config, seed)
			s.Sim.Clients = false
			do(t, s, c.commands)
			at, got := s.Timeline.Cursor(), s.Inquiry.CompareWithoutFaults()
			if text := got.Headline + " " + got.Reason; !strings.Contains(text, c.want) {
				t.Errorf("%s, seed %d: got %q, want %q", c.commands, seed, text, c.want)
			}
			if s.Timeline.Cursor() != at || len(at.Children()) > 0 || len(s.Timeline.Branches()) > 1 {
				t.Fatalf("%s: the comparison has changed the user's run", c.commands)
			}
		}
	}
}

func TestRunThatReachesTheBoundIsNotFinished(t *testing.T) {
	s := play(t, "paxos", 1)
	s.Sim.Clients, s.Sim.Loss = false, 1
	do(t, s, "call P1 propose pear; crash A1")
	if got := s.Inquiry.CompareWithoutFaults(); !strings.Contains(got.Headline, "so far") {
		t.Errorf("got %q, want no verdict", got.Headline)
	}
}

// The crash ends the opening, so that the clients may call in another order than the opening would allow.
func TestCrashDuringTheOpeningGetsAVerdict(t *testing.T) {
	for seed := range uint64(12) {
		s := play(t, "multi-paxos opening=log resend=overdue announce=true nacks=true", 1500+seed)
		s.Sim.Clients = true
		s.Forward()
		do(t, s, "crash S1")
		s.Forward()
		s.Forward()
		if got := s.Inquiry.CompareWithoutFaults(); strings.Contains(got.Headline, "so far") {
			t.Errorf("seed %d: got %q, want a verdict", 1500+seed, got.Headline)
		}
	}
}

func TestEveryProtocolComparesRandomFaults(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	protocols := presets.Protocols()
	for _, p := range testenv.PickRows(t, protocols[:4], protocols) {
		if p.Outside {
			continue
		}
		s := play(t, p.Name, 1)
		for range 2 {
			for range 1 + random.IntN(12) {
				s.Forward()
			}
			menu := s.FaultModel()
			faults := slices.DeleteFunc(s.Timeline.Cursor().World.Enabled(&menu, nil), func(c engine.Choice) bool { return c.Verb == engine.DeliverMsg || c.Verb == engine.CallOp })
			fault := faults[random.IntN(len(faults))]
			s.Take(fault)
			c := s.Inquiry.CompareWithoutFaults()
			t.Logf("%s, %s: %s %s", p.Name, fault.Line(), c.Headline, c.Reason)
			wantSameRequests(t, c)
			_, with := ends(c)
			wantSameRunUpToCall(t, p.Name+", playing on", playTo(s, with.Step), with)
			s.Undo()
		}
	}
}

func TestChoiceIsFinalOnlyWithTheRulesOfSafety(t *testing.T) {
	for config, want := range map[string]string{"paxos": "pear is already chosen, and that is final.", "paxos -adopt-highest-vote": ""} {
		s := play(t, config, 1)
		s.Sim.Clients = false
		do(t, s, "call P1 propose pear; 9s; call P2 propose fig")
		at := s.Timeline.Cursor()
		if got := whatif.ExplainLateProposal(s.Sim.Fork(at), at.Choice); got != want {
			t.Errorf("%s: got %q, want %q", config, got, want)
		}
	}
}

func TestUndoNamesTheMessageAsTheCaptionDoes(t *testing.T) {
	for _, fault := range []string{"drop", "dup"} {
		s := play(t, "quorum", 1)
		s.Sim.Clients = false
		do(t, s, "call c1 put k v via A; "+fault+" c1>A")
		if got, want := s.Undo(), "c1's put to A"; !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", fault, got, want)
		}
	}
}

// The scheduler keeps states from before the user chose other names.
func TestForkBeforeAFaultHasTheCurrentLabels(t *testing.T) {
	s := play(t, "paxos", 1)
	do(t, s, "call P1 propose pear; 1400ms")
	beforeFault := s.Timeline.Cursor()
	do(t, s, "drop A1>P1; 2s")

	want := beforeFault.State().Protocol().Labels[0].Name
	if _, problem := s.Relabel(want); problem != "" {
		t.Fatal(problem)
	}

	fork := s.Sim.Fork(beforeFault)
	if got := fork.World().System().Labels(); got != want {
		t.Errorf("got the labels %q, want %q", got, want)
	}
}
