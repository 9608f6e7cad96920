package whatif_test

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"synod/engine"
	"synod/engine/timeline"
	"synod/presets"
	"synod/ui/internal/playback/whatif"
	"synod/ui/run"
)

// play starts a cluster from a protocol's name and its overrides.
func play(t testing.TB, config string, seed uint64) *run.Session {
	t.Helper()
	name, overrides, _ := strings.Cut(config, " ")
	s, err := run.Play(name, overrides, seed, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	s.Begin()
	s.Hushed = true
	return s
}

// do runs commands that are separated by semicolons. A duration lets that time pass.
func do(t testing.TB, s *run.Session, commands string) {
	t.Helper()
	for line := range strings.SplitSeq(commands, "; ") {
		if d, err := time.ParseDuration(line); err == nil {
			s.Elapse(d)
		} else if _, problem := s.Say(line); problem != "" {
			t.Fatalf("%s: %s", line, problem)
		}
	}
}

func compare(s *run.Session) *whatif.Comparison {
	return whatif.WithoutFault(s.Sim, s.LastIntervention().Fault, s.Time.Cursor())
}

func TestSentenceNamesTheOutcome(t *testing.T) {
	const promised = "call P1 propose pear; 1400ms; "
	for _, c := range []struct{ config, commands, want string }{
		{"paxos", "crash A1", "your crash has affected no request"},
		{"paxos", promised + "drop A1>P1", "your drop did not change the outcome. Either way, pear is chosen."},
		{"paxos", promised + "drop A1>P1; drop A2>P1", "your drop cost a timeout, but the result is the same. With it, P1 times out more often"},
		{"paxos", promised + "drop A1>P1; drop A2>P1; 30s", "your drop cost a timeout"},
		{"paxos", promised + "crash A1; crash A2", "P1's propose(pear) is blocked. Without it, that request returns pear."},
		{"paxos", promised + "crash P1; 9s; call P2 propose fig", "fig is chosen instead of pear"},
		{"paxos", promised + "partition L1", "With it, L1 still waits to learn"},
		{"paxos -adopt-highest-vote", "call P1 propose pear; 9s; call P2 propose fig; crash L1", "Either way, fig and pear are chosen."},
		{"quorum", "crash C; call c1 put k v via A at ONE", "Either way, c1's put(k, v) succeeds."},
		{"quorum", "crash C; call c1 put k v via A", "did not change the outcome. Either way, c1's put(k, v) succeeds."},
		{"quorum", "crash B; crash C; call c1 put k v via A", "changed the outcome: c1's put(k, v) gets no result. Without it, that request succeeds."},
		{"quorum r=1 w=1", "crash C; call c1 put k v via A; 5s; restart C; call c2 get k via C", "your crash changed the outcome: a stale read."},
	} {
		for seed := range uint64(5) {
			s := play(t, c.config, seed)
			s.Sim.Clients = false
			do(t, s, c.commands)
			at, got := s.Time.Cursor(), compare(s)
			if text := got.Headline + " " + got.Detail; !strings.Contains(text, c.want) {
				t.Errorf("%s, seed %d: got %q, want %q", c.commands, seed, text, c.want)
			}
			if s.Time.Cursor() != at || len(at.Children()) > 0 || len(s.Time.Branches()) > 1 {
				t.Fatalf("%s: the comparison has changed the user's run", c.commands)
			}
		}
	}
}

func TestRunThatReachesTheBoundIsNotFinished(t *testing.T) {
	s := play(t, "paxos", 1)
	s.Sim.Clients, s.Sim.Loss = false, 1
	do(t, s, "call P1 propose pear; crash A1")
	if got := compare(s); got.Differs || !strings.Contains(got.Headline, "not finished after 80") {
		t.Errorf("got %q, want no verdict", got.Headline)
	}
}

func TestDroppingAnIgnoredMessageChangesNothing(t *testing.T) {
	for _, config := range []string{"paxos", "paxos acceptors=5", "quorum", "raft", "multi-paxos"} {
		dropped := 0
		for seed := range uint64(3) {
			s := play(t, config, seed)
			for range 50 {
				s.Forward()
			}
			for _, p := range s.Time.Cursor().Line()[1:] {
				if p.Choice.Verb != engine.DeliverMsg || !p.Explain().Idle() {
					continue
				}
				s.Jump(p.Up(p.Step - p.Parent.World.SentAt(p.Choice))) // an early drop shifts the most steps
				s.Lose(p.Choice, engine.DropMsg)
				s.Elapse(time.Duration(seed) * 4 * time.Second)
				if c := compare(s); isIgnored(c, p.Choice) {
					wantSameEnd(t, config+": "+p.Choice.Line(), c)
					dropped++
				}
			}
		}
		if dropped == 0 {
			t.Errorf("%s: no message was ignored, want some", config)
		}
	}
}

// isIgnored reports whether a delivery has no effect in the run without the fault.
func isIgnored(c *whatif.Comparison, delivery engine.Choice) bool {
	i := slices.IndexFunc(c.Steps, func(at [2]*timeline.Point) bool { return at[0].Choice == delivery })
	return i >= 0 && c.Steps[i][0].Explain().Idle()
}

func wantSameEnd(t *testing.T, name string, c *whatif.Comparison) {
	t.Helper()
	for i, at := range c.Steps[1:] {
		if at[1] != c.Steps[i][1] && at[0].Choice != at[1].Choice {
			t.Errorf("%s: without the drop, got %s, want %s", name, at[0].Choice.Line(), at[1].Choice.Line())
			return
		}
	}
	end := c.Steps[len(c.Steps)-1]
	differs := func(n engine.NodeSpec) bool {
		return !slices.Equal(end[0].State().Node(n.ID).Fields(), end[1].State().Node(n.ID).Fields())
	}
	if c.Differs || strings.Contains(c.Headline, "retry") || slices.ContainsFunc(end[0].State().System().Nodes(), differs) {
		t.Errorf("%s: the nodes or the outcomes differ: %s", name, c.Headline)
	}
}

func TestEveryProtocolComparesRandomFaults(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for _, p := range presets.Protocols() {
		if p.Outside {
			continue
		}
		s := play(t, p.Name, 1)
		for range 4 {
			for range 1 + random.IntN(12) {
				s.Forward()
			}
			menu := s.Menu()
			faults := slices.DeleteFunc(s.Time.Cursor().World.Enabled(&menu, nil), func(c engine.Choice) bool { return c.Verb == engine.DeliverMsg || c.Verb == engine.CallOp })
			fault := faults[random.IntN(len(faults))]
			s.Choose(fault)
			c := compare(s)
			t.Logf("%s, %s: %s %s", p.Name, fault.Line(), c.Headline, c.Detail)
			if !strings.HasPrefix(c.Headline, "In this run, ") || c.Steps[0][0] != c.Steps[0][1].Parent {
				t.Errorf("%s, %s: got %q, want a comparison that starts at a fault", p.Name, fault.Line(), c.Headline)
			}
		}
	}
}

func TestRunWithTheFaultIsWhatTheUserWillSee(t *testing.T) {
	scenario, _ := presets.Find("basic-paxos")
	scripted, err := run.Open(scenario.Script, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	scripted.PlayTo("3")
	free := play(t, "paxos", 4)
	do(t, free, "3s")
	free.Sim.Clients = false
	for name, s := range map[string]*run.Session{"scenario": scripted, "free play": free} {
		s.Crash("A2")
		steps := compare(s).Steps
		want := steps[len(steps)-1][1]
		s.RunOnIfUnscripted()
		for range want.Step - s.Time.Cursor().Step {
			s.Forward()
		}
		if got := s.Time.Cursor(); got.World.Fingerprint() != want.World.Fingerprint() || len(steps) < 5 {
			t.Errorf("%s: step %d is %s, want %s", name, got.Step, got.Choice.Line(), want.Choice.Line())
		}
	}
}

func TestChoiceIsFinalOnlyWithTheRulesOfSafety(t *testing.T) {
	for config, want := range map[string]string{"paxos": "pear is already chosen, and that is final.", "paxos -adopt-highest-vote": ""} {
		s := play(t, config, 1)
		s.Sim.Clients = false
		do(t, s, "call P1 propose pear; 9s; call P2 propose fig")
		at := s.Time.Cursor()
		if got := whatif.ExplainLate(s.Sim.Fork(at), at.Choice); got != want {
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
