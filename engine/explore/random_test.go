package explore

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
)

// These tests cover all protocols, with random settings, disabled rules and fault models, and start
// in the middle of runs. The seeds are fixed.

// sampleSize returns quick by default, long with SYNOD_LONG=1, and all with SYNOD_LONG=all, which
// takes more than ten minutes.
func sampleSize(quick, long, all int) int {
	if os.Getenv("SYNOD_LONG") == "all" {
		return all
	}
	return testenv.Pick(quick, long)
}

// randomCase is a randomly drawn start state for a search.
type randomCase struct {
	w        *engine.World
	cfg      engine.Config
	property string // the property to violate; "" for any
	steps    []engine.Choice
}

func (rc *randomCase) String() string {
	words := rc.cfg.Menu.Calls
	rc.cfg.Menu.Calls = nil
	s := fmt.Sprintf("%s %v off %v, start %q on %s, menu %+v, calls", rc.w.System().Protocol().Name, rc.cfg.Settings, rc.cfg.Off, rc.cfg.Start, rc.w.System().Config().Network, rc.cfg.Menu)
	rc.cfg.Menu.Calls = words
	return s + " " + strings.ReplaceAll(enginetest.Lines(words), "\n", "; ") + "\nafter\n" + enginetest.Lines(rc.steps)
}

// drawSetting draws a value for a parameter, among those that keep the state space small.
func drawSetting(rng *rand.Rand, q engine.Param) (engine.Setting, bool) {
	value := ""
	switch {
	case q.Kind == engine.Bool:
		value = strconv.FormatBool(rng.IntN(2) == 0)
	case q.Kind == engine.Int:
		value = strconv.Itoa(q.Min + rng.IntN(min(q.Max, max(q.Min, 3))-q.Min+1))
	case q.Kind == engine.Word && len(q.Choices) > 0:
		value = q.Choices[rng.IntN(len(q.Choices))]
	default:
		return engine.Setting{}, false
	}
	return engine.Setting{Name: q.Name, Values: []string{value}}, true
}

// mutateConfig returns a scenario's configuration with random changes.
func mutateConfig(rng *rand.Rand, p *engine.Protocol, h script.Head) engine.Config {
	cfg := h.Config
	if h.Check != nil {
		cfg.Menu = *h.Check
	}
	cfg.Promised, cfg.About, cfg.Labels = nil, "", ""
	set := func(s engine.Setting) {
		cfg.Settings = append(slices.DeleteFunc(slices.Clone(cfg.Settings), func(o engine.Setting) bool { return o.Name == s.Name }), s)
	}
	for range rng.IntN(4) {
		if len(p.Params) > 0 {
			if s, ok := drawSetting(rng, p.Params[rng.IntN(len(p.Params))]); ok {
				set(s)
			}
		}
	}
	if slices.ContainsFunc(p.Params, func(q engine.Param) bool { return q.Name == "learners" }) && rng.IntN(2) == 0 {
		set(engine.Setting{Name: "learners", Values: []string{strconv.Itoa(2 + rng.IntN(2))}})
	}
	for range rng.IntN(3) {
		if sw := p.Switches(); len(sw) > 0 {
			if off := sw[rng.IntN(len(sw))]; !slices.Contains(cfg.Off, off) {
				cfg.Off = append(slices.Clone(cfg.Off), off)
			}
		}
	}
	m := &cfg.Menu
	m.Crashes, m.Cuts, m.Drops, m.Dups, m.Ticks = rng.IntN(3), rng.IntN(2), rng.IntN(2), rng.IntN(2), rng.IntN(3)
	m.NoFire, m.NoRepair, m.NoIdle = rng.IntN(2) == 0, rng.IntN(3) == 0, rng.IntN(3) == 0
	for m.Calls = slices.Clone(m.Calls); len(m.Calls) > 1+rng.IntN(3); {
		i := rng.IntN(len(m.Calls))
		m.Calls = slices.Delete(m.Calls, i, i+1)
	}
	if rng.IntN(4) > 0 {
		m.Never = nil
	}
	return cfg
}

var scenarios = sync.OnceValue(presets.All) // parsing them is slow

// drawCase returns the start state of a mutated scenario, or nil if the mutation is invalid.
func drawCase(t *testing.T, rng *rand.Rand) *randomCase {
	all := scenarios()
	h := all[rng.IntN(len(all))].Script.Head
	p := presets.Protocols().Find(h.Protocol)
	x := &randomCase{cfg: mutateConfig(rng, p, h)}
	if p.Name == "paxos" && rng.IntN(2) == 0 { // a case in which learners can learn different values
		x.cfg.Off = []string{"quorum-of-votes"}
		x.cfg.Settings = enginetest.Settings("proposers=2 acceptors=3 learners=" + strconv.Itoa(2+rng.IntN(2)))
		x.cfg.Start = nil
		x.cfg.Menu.Calls = enginetest.Choices(t, "call P1 propose pear\ncall P2 propose apple")
		x.property = "LEARN-AGREE"
		x.cfg.Menu.Never = []engine.Ban{{Choice: engine.Choice{Verb: engine.DeliverMsg, To: "P1", Kind: "accepted"}}, {Choice: engine.Choice{Verb: engine.DeliverMsg, To: "P2", Kind: "accepted"}}}
	}
	x.cfg.Network = engine.Bag
	if h.Config.Network == engine.Fifo || rng.IntN(4) == 0 {
		x.cfg.Network = engine.Fifo
	}
	w, err := engine.New(p, x.cfg)
	if err != nil {
		return nil
	}
	menu, err := script.Bans(w.System().Config().Menu, w.System())
	if err == nil {
		w, err = w.Under(menu)
	}
	if err != nil {
		return nil
	}
	x.w = w
	return x
}

// walkRandomly takes up to the given number of random steps, stopping early if keepGoing returns
// false.
func (rc *randomCase) walkRandomly(t *testing.T, rng *rand.Rand, steps int, keepGoing func(*engine.Step, *engine.World) bool) {
	menu := rc.w.System().Config().Menu
	for range steps {
		choices := rc.w.Enabled(&menu, nil)
		if len(choices) == 0 {
			return
		}
		c := enginetest.Draw(rng.IntN, choices, 2)
		next, step, err := rc.w.Take(c)
		if err != nil {
			t.Fatalf("%v\n%s", err, rc)
		}
		rc.w, rc.steps = next, append(rc.steps, c)
		if keepGoing != nil && !keepGoing(step, next) {
			return
		}
	}
}

// searchForVerdict runs a search and reports whether it reached a verdict.
func searchForVerdict(t *testing.T, w *engine.World, o Options) (*Report, bool) {
	t.Helper()
	o.Workers = 1
	r, err := Search(context.Background(), w, o)
	if err != nil {
		t.Errorf("Search: %v", err)
		return &Report{}, false
	}
	return r, r.Exhausted || r.hasRun()
}

// Each reduction gives the verdict of an unreduced search, and those that preserve all runs give an
// equally short one.
//
//synod:release
func TestReductionsAgreeWithUnreducedSearch(t *testing.T) {
	rng := rand.New(rand.NewPCG(7, 25))
	compared, broken := 0, 0
	for i, n := 0, sampleSize(150, 1200, 20_000); i < n || (broken == 0 && i < 10*n); i++ {
		x := drawCase(t, rng)
		if x == nil {
			continue
		}
		x.walkRandomly(t, rng, rng.IntN(25), nil)
		if x.cfg.Network == engine.Bag && rng.IntN(3) > 0 {
			x.w = x.w.On(engine.SentSet)
		}
		props := x.w.System().AllProperties()
		o := Options{Property: cmp.Or(x.property, props[rng.IntN(len(props))].ID), MaxStates: sampleSize(600, 2400, 15_000)}
		plain, done := searchForVerdict(t, x.w, o)
		if !done {
			continue
		}
		compared++
		if plain.Broken != nil {
			broken++
		}
		for _, v := range []struct {
			reduce Reductions
			short  bool
		}{
			{Reductions{Sinks: true}, true},
			{Reductions{Symmetry: true}, true},
			{Reductions{Slow: true}, true},
			{Reductions{Unobserved: true}, true},
			{Reductions{Unobserved: true, Sinks: true, Symmetry: true, Slow: true}, true},
			{Reductions{Unobserved: true, Sinks: true, Symmetry: true, Slow: true, Advisory: true}, false},
			{Reductions{Unobserved: true, Sinks: true, Symmetry: true, Slow: true, large: true}, false},
		} {
			o.Reduce = v.reduce
			r, done := searchForVerdict(t, x.w, o)
			switch {
			case !done && !plain.Exhausted: // the reduced search may have to go deeper
			case !done || r.hasRun() != plain.hasRun() || (v.short && r.Length != plain.Length) || len(r.Misfits) > 0,
				plain.Exhausted && !v.reduce.Slow && !slices.Equal(r.Never, plain.Never):
				t.Errorf("%s with %+v: found = %v in %d steps, unreached %v, misfits %q; want %v in %d, unreached %v\n%s\nunreduced trace:\n%s",
					o.Property, v.reduce, r.hasRun(), r.Length, r.Never, r.Misfits, plain.hasRun(), plain.Length, plain.Never, x, enginetest.Lines(plain.Trace))
			}
		}
	}
	t.Logf("%d cases compared, %d with a violation", compared, broken)
	if broken == 0 {
		t.Error("no case had a violation, so the sample shows nothing")
	}
}

// searchModes lists the combinations of reductions that the commands and claims use.
var searchModes = []struct {
	name   string
	reduce Reductions
	staged bool
}{
	{"unreduced", Reductions{}, false},
	{"in stages", Reductions{}, true},
	{"faults as delay", Reductions{Slow: true}, false},
	{"as claims are checked", Reductions{Unobserved: true, Slow: true, Advisory: true, Sinks: true, Symmetry: true}, false},
	{"as check does", Reductions{Unobserved: true, Slow: true, Advisory: true, Sinks: true, Symmetry: true}, true},
}

// A search from any state of a run must find the violation or the goal that the run reached.
//
//synod:release
func TestSearchFindsWhatRandomRunsReach(t *testing.T) {
	rng := rand.New(rand.NewPCG(11, 25))
	asked, ended := 0, 0
	for range sampleSize(120, 2800, 20_000) {
		x := drawCase(t, rng)
		if x == nil {
			continue
		}
		x.cfg.Menu.NoIdle = false
		var worlds []*engine.World
		props, broken := x.w.System().AllProperties(), ""
		worlds = append(worlds, x.w)
		x.walkRandomly(t, rng, 60, func(step *engine.Step, next *engine.World) bool {
			worlds = append(worlds, next)
			for i := range props {
				if !props[i].Sometimes && (x.property == "" || x.property == props[i].ID) && step.Verdict(&props[i], next).State == engine.Broken && (broken == "" || rng.IntN(2) == 0) {
					broken = props[i].ID
				}
			}
			return broken == ""
		})
		o := Options{Property: broken, MaxStates: sampleSize(300, 1200, 20_000), limits: stageLimits{direct: 15, randomOnly: 40, perStage: 400, perRound: 400}}
		if broken == "" {
			if len(worlds) < 4 || rng.IntN(6) > 0 {
				continue
			}
			x, err := script.Compile(drawGoalTrueIn(t, rng, x.w), x.w.System())
			if err != nil {
				t.Fatal(err)
			}
			o.Goal, o.Reads = x.Holds, x.Reads()
		}
		back := 1 + rng.IntN(min(len(worlds)-1, 10))
		from := worlds[len(worlds)-1-back]
		if from.System().Config().Network == engine.Bag && (o.Reads == nil || !o.Reads.Flight) && rng.IntN(4) > 0 {
			from = from.On(engine.SentSet)
		}
		asked++
		for _, v := range searchModes {
			o := o
			o.Reduce = v.reduce
			if o.Goal != nil {
				o.Reduce = Reductions{Slow: v.reduce.Slow, Unobserved: v.reduce.Unobserved}
			}
			if v.staged {
				o.Early = func(Early) {}
			}
			r, done := searchForVerdict(t, from, o)
			if !done {
				break // the other modes would not finish either
			}
			ended++
			if !r.hasRun() || len(r.Misfits) > 0 {
				t.Errorf("property %q, %s, from %d steps earlier: searched %d states with misfits %q, want a run and no misfits\n%s", broken, v.name, back, r.States, r.Misfits, x)
			}
		}
	}
	t.Logf("%d cases, %d verdicts", asked, ended)
	if ended == 0 {
		t.Error("no search reached a verdict, so the sample shows nothing")
	}
}

// drawGoalTrueIn returns a random expression that is true in w.
func drawGoalTrueIn(t *testing.T, rng *rand.Rand, w *engine.World) string {
	sys := w.System()
	nodes := sys.Nodes()
	var parts []string
	for range 1 + rng.IntN(3) {
		n := nodes[rng.IntN(len(nodes))]
		atoms := []string{fmt.Sprintf("up(%q)", n.Host), fmt.Sprintf("clock(%q)", n.Host), "flight()"}
		for _, f := range w.Node(n.ID).Fields() {
			atoms = append(atoms, fmt.Sprintf("field(%q, %q)", n.ID, f.ID))
		}
		for _, op := range w.History().Ops() {
			atoms = append(atoms, fmt.Sprintf("outcome(%q)", op.ID), fmt.Sprintf("result(%q)", op.ID))
		}
		for _, kind := range sys.Protocol().Facts {
			atoms = append(atoms, fmt.Sprintf("len(facts(%q))", kind.ID))
		}
		a := atoms[rng.IntN(len(atoms))]
		x, err := script.Compile(a, sys)
		if err != nil {
			t.Fatal(a, err)
		}
		v, err := x.Eval(w)
		if err != nil {
			t.Fatal(a, err)
		}
		parts = append(parts, script.Is(a, v))
	}
	return strings.Join(parts, " and ")
}
