package whatif_test

import (
	"cmp"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"sync"
	"testing"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/narrate/delay"
	"synod/ui/internal/narrate/recap"
	"synod/ui/internal/picture/diagram/cells"
	"synod/ui/internal/picture/history"
	"synod/ui/internal/session"
	"synod/ui/internal/session/whatif"
	"synod/ui/internal/storage/recfile"
)

var seeds = flag.Uint64("seeds", 0, "experiments for each protocol and scenario; 0 selects a few")

var mainProtocols = []string{"paxos", "quorum", "quorum r=1 w=1 nodes=5", "raft", "multi-paxos", "multi-paxos opening=log resend=overdue announce=true"}

func open(t testing.TB, source *script.Script, name string) *session.Session {
	t.Helper()
	s, err := session.Open(source, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	s.Inputs.ContinuesScripts = true
	s.Lesson.MutesViolations = true
	s.Journal.Start("test", name, nil)
	s.Begin()
	return s
}

// forEachRun calls check for seeded runs and for the scenarios. begin returns a new session at a random
// step, which is the same at every call.
func forEachRun(t *testing.T, check func(t *testing.T, begin func() *session.Session, random *rand.Rand)) {
	for _, config := range mainProtocols {
		for seed := range cmp.Or(*seeds*10, testenv.Pick[uint64](1, 3)) {
			t.Run(fmt.Sprint(config, " ", seed), func(t *testing.T) {
				random := rand.New(rand.NewPCG(seed, 1))
				steps := 1 + random.IntN(40)
				check(t, func() *session.Session {
					s := play(t, config, seed)
					s.Sim.Loss = float64(seed%3/2) / 10
					forward(s, steps)
					return s
				}, random)
			})
		}
	}

	for i, p := range testenv.SampleIndexed(t, allPresets(), 12) {
		if lesson := p.Script.Head.Lesson; lesson.ID != "" || lesson.Goal != "" || p.Script.Choices() == 0 {
			continue
		}
		for seed := range cmp.Or(*seeds, 1) {
			t.Run(fmt.Sprint(p.Name, " ", seed), func(t *testing.T) {
				random := rand.New(rand.NewPCG(seed, uint64(i)))
				steps := random.IntN(p.Script.Choices())
				check(t, func() *session.Session {
					s := open(t, p.Script, p.Name)
					forward(s, steps)
					return s
				}, random)
			})
		}
	}
}

func forward(s *session.Session, steps int) {
	for range steps {
		s.Step()
	}
}

// injectFaults injects up to n random faults, with a few steps after each.
func injectFaults(s *session.Session, random *rand.Rand, n int) {
	verbs := []engine.Verb{engine.CrashHost, engine.DropMsg, engine.DropMsg, engine.DupMsg, engine.CutLink, engine.RestartHost, engine.DeliverMsg}
	menu := engine.Menu{Crashes: engine.Any, Drops: engine.Any, Dups: engine.Any, Cuts: engine.Any}
	for tries := 0; n > 0 && tries < 40; tries++ {
		verb := verbs[random.IntN(len(verbs))]
		next, _ := s.NextChoice()
		faults := slices.DeleteFunc(s.Timeline.Cursor().World.Enabled(&menu, nil), func(c engine.Choice) bool { return c.Verb != verb || c == next })
		if len(faults) == 0 {
			continue
		}
		if c := faults[random.IntN(len(faults))]; verb != engine.DeliverMsg || delay.After(s.Timeline.Cursor()).Has(c) {
			s.Take(c)
		} else if s.Delay(c) != nil {
			continue
		}
		n--
		if s.LastIntervention().Fault != nil {
			forward(s, random.IntN(5)*random.IntN(5))
		}
	}
}

// playTo plays on to a step, with the scheduler once the script goes back or ends.
func playTo(s *session.Session, step int) *timeline.Point {
	for range step - s.Timeline.Cursor().Step {
		if _, ok := s.NextChoice(); !ok {
			s.HandToScheduler()
		}
		s.Step()
	}
	return s.Timeline.Cursor()
}

func wantSameRun(t *testing.T, what string, got, want *timeline.Point) {
	t.Helper()
	a, b := got.Line(), want.Line()
	for i := range min(len(a), len(b)) {
		if a[i].Choice != b[i].Choice {
			t.Fatalf("%s: step %d is %s, want %s", what, i, a[i].Choice.Line(), b[i].Choice.Line())
		}
	}
	if len(a) != len(b) {
		t.Fatalf("%s: got %d steps, want %d", what, got.Step, want.Step)
	}
}

func ends(c *whatif.ComparedRuns) (without, with *timeline.Point) {
	last := c.Steps[len(c.Steps)-1]
	return last[0], last[1]
}

// wantSameRunUpToCall is like wantSameRun, but stops at the first call of got that want lacks. A comparison refuses
// the further requests of automatic clients.
func wantSameRunUpToCall(t *testing.T, what string, got, want *timeline.Point) {
	t.Helper()
	a, b := got.Line(), want.Line()
	for i := range min(len(a), len(b)) {
		if a[i].Choice != b[i].Choice && a[i].Choice.Verb == engine.CallOp {
			return
		}
		if a[i].Choice != b[i].Choice {
			break
		}
	}
	wantSameRun(t, what, got, want)
}

// After undo, automatic clients may ask for other things than they do with the faults, so only runs without them
// have to equal the baseline.
func TestSidesGetTheSameRequestsAndEndAsPlayingOnAndUndoingDo(t *testing.T) {
	forEachRun(t, func(t *testing.T, begin func() *session.Session, random *rand.Rand) {
		s := begin()
		injectFaults(s, random, 1+random.IntN(4))
		c := s.Inquiry.CompareWithoutFaults()
		if testenv.Long() {
			wantSameComparisonAfterSaving(t, s, c)
		}
		if c == nil { // the fault was that of another branch of the script
			return
		}
		t.Log(prose.FormatEach(c.Faults, func(f whatif.Fault) string { return f.Name }), c.Headline, c.Reason, c.Scope)
		wantSameRequests(t, c)
		for _, step := range []int{0, len(c.Steps) / 2} {
			history.OfComparison(c, step, "", "").Place(cells.Ruler, 48, 10)
		}

		without, with := ends(c)
		hasAutomaticClients := s.Sim.Clients && !s.Inputs.IsWhatIf(s.Timeline.Cursor())
		wantSameRunUpToCall(t, "playing on", playTo(s, with.Step), with)

		for s.LastIntervention().Noun != "" {
			s.Undo()
		}
		if !hasAutomaticClients {
			wantSameRunUpToCall(t, "undoing", playTo(s, without.Step), without)
		}
	})
}

// wantSameComparisonAfterSaving checks that s can be saved, and that the file gives the comparison want, if there is one.
func wantSameComparisonAfterSaving(t *testing.T, s *session.Session, want *whatif.ComparedRuns) {
	t.Helper()
	saved, err := s.Journal.Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	if want == nil {
		return
	}

	reopened := open(t, saved, "")
	reopened.PlayTo(session.AtEnd)
	if recfile.IsTrimmed(&saved.Head) { // the file ends on the branch of its trim, which an earlier fault has left
		reopened.Jump(recfile.PointLike(reopened.Timeline.Start(), s.Timeline.Cursor()))
	}
	reopened.Sim.Settings = s.Sim.Settings
	got := reopened.Inquiry.CompareWithoutFaults()
	if got == nil || got.Headline != want.Headline || len(got.Faults) != len(want.Faults) {
		t.Fatalf("got %+v, want %q, from:\n%s", got, want.Headline, saved.Print())
	}
}

func TestDroppingAMessageWithoutEffectChangesNoOutcome(t *testing.T) {
	dropped := 0
	forEachRun(t, func(t *testing.T, begin func() *session.Session, random *rand.Rand) {
		s := begin()
		if s.Timeline.Cursor().World.System().Config().Network != engine.Bag {
			return
		}
		injectFaults(s, random, random.IntN(4))
		from := s.Timeline.Cursor().Step
		for _, ok := s.NextChoice(); ok && s.Timeline.Cursor().Step < from+150; _, ok = s.NextChoice() {
			s.Step()
		}

		end := s.Timeline.Cursor()
		for _, p := range end.Line()[from+1:] {
			if p.Choice.Verb != engine.DeliverMsg || !p.Explain().Idle() || p.Parent.World.Twins()[p.Choice] > 1 {
				continue
			}
			early := max(from, p.Parent.World.SentAt(p.Choice))   // an early drop shifts the most steps
			for end.Line()[early].State().Twins()[p.Choice] > 1 { // the drop would take the copy that has an effect
				early++
			}
			s.Seek(early)
			s.DropOrDuplicate(p.Choice, engine.DropMsg)
			dropped++

			got := playTo(s, end.Step)
			if d := timeline.Differ(got, end); len(d.Ops[0])+len(d.Ops[1])+len(d.Broken[0])+len(d.Broken[1]) > 0 {
				t.Errorf("after the drop of %s, the results differ: %+v", p.Choice.Line(), d.Ops)
			}
			return
		}
	})
	if dropped < 5 {
		t.Errorf("got %d messages without effect, want at least 5", dropped)
	}
}

// With all faults at one step, a subset can be injected by hand, without the code under test. It is enough only for
// the same requests, so the automatic clients stop at that step.
func TestNamedFaultsAloneReproduceTheOutcome(t *testing.T) {
	named := 0
	forEachRun(t, func(t *testing.T, begin func() *session.Session, random *rand.Rand) {
		s := begin()
		s.Sim.Clients = false
		for range 2 + random.IntN(3) {
			faults := s.Timeline.Cursor().World.Enabled(&engine.Menu{Crashes: engine.Any, Drops: engine.Any}, nil)
			next, _ := s.NextChoice()
			faults = slices.DeleteFunc(faults, func(c engine.Choice) bool {
				return c == next || (c.Verb != engine.CrashHost && c.Verb != engine.DropMsg)
			})
			if len(faults) > 0 {
				s.Take(faults[random.IntN(len(faults))])
			}
		}
		all := s.Inquiry.CompareWithoutFaults()
		if all == nil {
			return
		}

		alone := begin()
		alone.Sim.Clients = false
		for _, fault := range all.Faults {
			if fault.IsEnough {
				alone.Take(fault.Choice)
			}
		}
		if c := alone.Inquiry.CompareWithoutFaults(); c != nil {
			named++
			none := begin()
			none.Sim.Clients = false
			last := alone.Timeline.Cursor().Step + 200 // this comparison may stop before the outcome
			with, without := recap.Summarize(playTo(alone, last).Line(), ""), recap.Summarize(playTo(none, last).Line(), "")
			findings := slices.Concat(c.Findings, recap.SubtractFindings(with.Findings, without.Findings))
			if !slices.ContainsFunc(findings, all.Findings[0].Is) {
				t.Errorf("got %q, want the outcome of %q", c.Headline, all.Headline)
			}
		}
	})
	if named < 5 {
		t.Errorf("got %d named sets, want at least 5", named)
	}
}

// allPresets returns every scenario, parsed once. Callers must not modify the result.
var allPresets = sync.OnceValue(presets.All)
