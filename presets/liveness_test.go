package presets_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/explore"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
)

// livenessQuery asks whether every fair run from a state reaches a goal.
type livenessQuery struct {
	w           *engine.World
	goal        string
	holds       func(*engine.World) bool
	reads       *engine.Reads
	fairness    explore.Fairness
	description string
}

// randomLivenessQuery derives a query from a random scenario: it varies a parameter and the fault
// model, takes some steps, and uses as the goal a condition that holds a few steps later. It
// returns nil if the combination is invalid.
func randomLivenessQuery(d *rand.Rand, all []presets.Preset) *livenessQuery {
	p := all[d.IntN(len(all))]
	proto, cfg := presets.Protocols().Find(p.Script.Head.Protocol), p.Script.Head.Config
	if p.Script.Head.Check != nil {
		cfg.Menu = *p.Script.Head.Check
	}
	cfg.Promised, cfg.About, cfg.Labels = nil, "", ""
	cfg.Settings = slices.Clone(cfg.Settings)
	if param := proto.Params[d.IntN(len(proto.Params))]; param.Kind == engine.Bool || (param.Kind == engine.Word && len(param.Choices) > 0) {
		value := append([]string{"true", "false"}, param.Choices...)[d.IntN(2+len(param.Choices))]
		cfg.Settings = append(slices.DeleteFunc(cfg.Settings, func(s engine.Setting) bool { return s.Name == param.Name }), engine.Setting{Name: param.Name, Values: []string{value}})
	}
	m := &cfg.Menu
	m.Crashes, m.Cuts, m.Drops, m.Dups, m.Ticks = d.IntN(3)-1, d.IntN(2), d.IntN(3)-1, 0, 0
	m.NoFire, m.NoRepair, m.NoIdle = d.IntN(4) == 0, d.IntN(3) == 0, d.IntN(4) == 0
	m.Calls, m.Never = m.Calls[:min(len(m.Calls), 1+d.IntN(3))], nil
	if cfg.Network == engine.SentSet {
		cfg.Network = engine.Bag
	}
	w, err := engine.New(proto, cfg)
	if err != nil {
		return nil
	}
	q := &livenessQuery{w: w, fairness: explore.Fairness{Ends: d.IntN(2) == 0, Hasty: d.IntN(2) == 0}}
	var before []string
	for range d.IntN(20) {
		if cs := q.w.Enabled(m, nil); len(cs) > 0 {
			c := enginetest.Draw(d.IntN, cs, 2)
			q.w, _, _ = q.w.Take(c)
			before = append(before, c.Line())
		}
	}
	if q.w, err = dropDuplicates(q.w).Under(*m); err != nil {
		return nil
	}
	far := q.w
	for range 1 + d.IntN(15) {
		if cs := far.Enabled(m, nil); len(cs) > 0 {
			far, _, _ = far.Take(enginetest.Draw(d.IntN, cs, 2))
		}
	}
	q.goal = randomTrueCondition(d, far)
	x, err := script.Compile(q.goal, w.System())
	if err != nil {
		return nil
	}
	q.holds, q.reads = func(w *engine.World) bool { ok, err := x.Holds(w); return err == nil && ok }, x.Reads()
	q.description = fmt.Sprintf("%s %v: %s; %+v; menu %+v\n  after %s", p.Name, cfg.Settings, q.goal, q.fairness, *m, strings.Join(before, "; "))
	return q
}

// randomTrueCondition returns an expression of one or two clauses that holds in w.
func randomTrueCondition(d *rand.Rand, w *engine.World) string {
	nodes := w.System().Nodes()
	var parts []string
	for range 1 + d.IntN(2) {
		n := nodes[d.IntN(len(nodes))]
		atoms := []string{fmt.Sprintf("crashed(%q)", n.Host), fmt.Sprintf("up(%q)", n.Host), "flight()"}
		if fields := w.Node(n.ID).Fields(); len(fields) > 0 {
			atoms = append(atoms, fmt.Sprintf("field(%q, %q)", n.ID, fields[d.IntN(len(fields))].ID))
		}
		for _, t := range w.Timers(n.ID) {
			atoms = append(atoms, fmt.Sprintf("armed(%q, %q)", n.ID, t.Name))
		}
		for _, op := range w.History().Ops() {
			atoms = append(atoms, fmt.Sprintf("outcome(%q)", op.ID))
		}
		for _, k := range w.System().Protocol().Facts {
			atoms = append(atoms, fmt.Sprintf("len(facts(%q))", k.ID))
		}
		atom := atoms[d.IntN(len(atoms))]
		x, err := script.Compile(atom, w.System())
		if err != nil {
			return ""
		}
		if v, err := x.Eval(w); err == nil {
			parts = append(parts, script.Is(atom, v))
		}
	}
	return strings.Join(parts, " and ")
}

// dropDuplicates drops the duplicates among the messages in flight.
func dropDuplicates(w *engine.World) *engine.World {
	for {
		twins := w.Twins()
		if len(twins) == 0 || w.System().Config().Network == engine.Fifo {
			return w
		}
		for c := range twins {
			c.Verb = engine.DropMsg
			w, _, _ = w.Take(c)
			break
		}
	}
}

// fairSteps returns the steps that fairness eventually requires in w, and the steps that can be
// taken.
func (q *livenessQuery) fairSteps(w *engine.World) (due, can []engine.Choice) {
	m := q.w.System().Config().Menu
	can = w.Enabled(&m, nil)
	if ticks, waits := w.Deadline(); waits && !m.NoFire {
		can = append(can, engine.Choice{Verb: engine.Wait, N: ticks})
	}
	m.Crashes, m.Drops, m.Dups, m.Cuts, m.Ticks, m.Bounds = 0, 0, 0, 0, 0, nil
	due = w.Enabled(&m, nil)
	if _, waits := w.Deadline(); waits && !m.NoFire {
		due = append(due, engine.Choice{Verb: engine.Wait})
	}
	if !q.fairness.Hasty {
		early := func(c engine.Choice) bool { return c.Verb == engine.FireTimer && w.IsEarly(c) }
		due, can = slices.DeleteFunc(due, early), slices.DeleteFunc(can, early)
	}
	if !q.fairness.Hasty && slices.ContainsFunc(can, func(c engine.Choice) bool { return c.Verb == engine.DeliverMsg }) {
		can = slices.DeleteFunc(can, func(c engine.Choice) bool { return c.Verb == engine.FireTimer || c.Verb == engine.Wait })
	}
	return due, can
}

// validateCounterexample returns why a reported liveness counterexample is not a fair infinite run
// that avoids the goal, or "" if it is one.
func (q *livenessQuery) validateCounterexample(r *explore.Report) string {
	noFaults := q.w.System().Config().Menu // so that faults are not counted in the fingerprint
	noFaults.Crashes, noFaults.Drops, noFaults.Dups, noFaults.Cuts = 0, 0, 0, 0
	w, loop := q.w.Offering(noFaults), len(r.Trace)-r.Course.Loop
	back, lacks, taken := uint64(0), false, map[engine.Choice]bool{}
	due, worlds := map[engine.Choice]int{}, 0
	for i := range len(r.Trace) + 1 {
		if i == loop {
			back = dropDuplicates(w).Fingerprint()
		}
		single := dropDuplicates(w).Fingerprint() == w.Fingerprint() // a duplicate counts as lost at once
		if !q.fairness.Ends && single && q.holds(w) {
			return "the run reaches the goal at step " + strconv.Itoa(i)
		}
		if i >= loop && single {
			lacks, worlds = lacks || !q.holds(w), worlds+1
			all, _ := q.fairSteps(w)
			for _, c := range all {
				due[c]++
			}
		}
		if i == len(r.Trace) {
			break
		}
		c := r.Trace[i]
		if i >= loop {
			did := c
			if did.Verb == engine.Wait {
				did.N = 0
			}
			taken[did] = true
		}
		next, _, err := w.Take(c)
		if err != nil {
			return err.Error()
		}
		w = next
	}
	for c, n := range due {
		if !taken[c] && (n == worlds || (c.Verb != engine.FireTimer && c.Verb != engine.Wait)) {
			return "the loop is unfair: it never takes " + c.Line()
		}
	}
	switch {
	case !lacks:
		return "the goal holds throughout the loop"
	case w.Fingerprint() != back:
		return "the loop does not return to its first state"
	}
	return ""
}

// randomRunReachesGoal takes random steps and reports whether the run reaches the goal or, with
// Fairness.Ends, ends in it.
func (q *livenessQuery) randomRunReachesGoal(d *rand.Rand, steps int) bool {
	w := dropDuplicates(q.w)
	for ; steps > 0 && (q.fairness.Ends || !q.holds(w)); steps-- {
		_, can := q.fairSteps(w)
		if len(can) == 0 {
			break
		}
		next, _, err := w.Take(can[d.IntN(len(can))])
		if err != nil {
			return true
		}
		w = dropDuplicates(next)
	}
	return q.holds(w)
}

// The expected counts come from an independently written search over whole states.
func TestLivenessStateCounts(t *testing.T) {
	const head = "synod: 1\ntitle: x\n"
	oneCopy := head + "protocol: write-all\nparams:\n  copies: 1\ncheck:\n  limits:\n    changes: 1\n---\n"
	oneProposer := head + "protocol: paxos\nparams:\n  proposers: 1\n  acceptors: 3\n  learners: 0\ncheck:\n  calls:\n    - P1 propose pear\n  limits:\n    ballots: 2\n---\n"
	waits := head + "protocol: paxos\nparams:\n  acceptors: 1\n  backoff: fixed\n  pause: 3\nstart:\n  - A1 promised 1.P2\nmenu:\n  calls:\n    - P1 propose pear\n---\n"
	commit := head + "protocol: two-phase-commit\ncheck:\n  crashes: 1\n  repair: %s\n  calls:\n    - C commit\n---\n"
	for _, c := range []struct {
		file, goal    string
		hasty         bool
		answer        string
		worlds, steps int
		long          bool
	}{
		{oneCopy, `up("c1") and crashed("c1")`, true, "no", 3264, 24_384, false},
		{waits, `chosen() == "pear"`, false, "yes", 7, 7, false},
		{oneProposer, `chosen() == "pear"`, false, "yes", 76, 232, false},
		{oneProposer, `chosen() == "pear"`, true, "not decided", 25_238, 130_258, true},
		{fmt.Sprintf(commit, "true"), `field("D1", "state") in ["committed", "aborted"]`, true, "yes", 3072, 17_726, false},
		{fmt.Sprintf(commit, "false"), `field("D1", "state") in ["committed", "aborted"]`, true, "no", 2096, 10_491, false},
	} {
		if c.long && !testenv.Long() {
			continue
		}
		s, err := script.Parse("x", []byte(c.file))
		if err != nil {
			t.Fatal(err)
		}
		w, err := s.World(presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		if s.Head.Check != nil {
			if w, err = w.Under(*s.Head.Check); err != nil {
				t.Fatal(err)
			}
		}
		x, err := script.Test(c.goal, w.System())
		if err != nil {
			t.Fatal(err)
		}
		r, err := explore.Eventually(context.Background(), w, explore.Options{Goal: x.Holds, Reads: x.Reads()}, explore.Fairness{Hasty: c.hasty})
		if err != nil {
			t.Fatal(err)
		}
		answer := "not decided"
		if r.Exhausted {
			answer = map[bool]string{true: "yes", false: "no"}[r.Course.Holds]
		}
		if answer != c.answer || r.States != c.worlds || r.Steps != c.steps {
			t.Errorf("%s (timers at any time: %v): got %s, %d states, %d steps; want %s, %d, %d\n%s", c.goal, c.hasty, answer, r.States, r.Steps, c.answer, c.worlds, c.steps, c.file)
		}
	}
}

// In a very large state space, random runs find one that ends without reaching the goal.
func TestRandomRunsRefuteLivenessInLargeSpace(t *testing.T) {
	testenv.NeedLong(t, "visits 300,000 states")
	p, _ := presets.Find("caspaxos")
	w, err := p.Script.World(presets.Protocols())
	if err == nil {
		w, err = w.Under(*p.Script.Head.Check)
	}
	if err != nil {
		t.Fatal(err)
	}
	q := &livenessQuery{w: w, holds: func(*engine.World) bool { return false }}
	r, err := explore.Eventually(context.Background(), w, explore.Options{Goal: func(*engine.World) (bool, error) { return false, nil }}, q.fairness)
	if err != nil || !r.Refuted() || !r.Longer || r.States > 300_000 {
		t.Fatalf("got %+v, error %v; want a counterexample from a random run within 300,000 states", r, err)
	}
	if problem := q.validateCounterexample(r); problem != "" {
		t.Errorf("%s: %s", problem, enginetest.Lines(r.Trace))
	}
}

// A positive liveness result must agree with random runs. A counterexample must be replayable,
// close its loop and be fair.
func TestLivenessAgreesWithRandomRuns(t *testing.T) {
	testenv.NeedLong(t, "it asks hundreds of questions")
	questions, maxStates, runs, seed := 600, 2_000, 5, uint64(1)
	if n, err := strconv.ParseUint(os.Getenv("SEED"), 10, 64); err == nil {
		seed = n
	}
	d, all, count := rand.New(rand.NewPCG(seed, 7)), allPresets(), map[string]int{}
	for range questions {
		q := randomLivenessQuery(d, all)
		if q == nil {
			continue
		}
		goal := func(w *engine.World) (bool, error) { return q.holds(w), nil }
		r, err := explore.Eventually(context.Background(), q.w, explore.Options{Goal: goal, Reads: q.reads, MaxStates: maxStates}, q.fairness)
		if err != nil {
			t.Errorf("%v\n  %s", err, q.description)
			continue
		}
		q.fairness = r.Course.Fairness
		switch {
		case r.Refuted():
			count["no"]++
			if problem := q.validateCounterexample(r); problem != "" {
				t.Errorf("%s\n  %s\n  run (the last %d for ever): %s", problem, q.description, r.Course.Loop, enginetest.Lines(r.Trace))
			}
		case r.Course.Holds:
			count["yes"]++
			for range runs {
				if !q.randomRunReachesGoal(d, 400) {
					t.Errorf("the answer is yes, but a random run misses the goal: %s", q.description)
					break
				}
			}
		default:
			count["not decided"]++
		}
	}
	if count["yes"] == 0 || count["no"] == 0 {
		t.Errorf("answers = %v, want some of both yes and no", count)
	}
}
