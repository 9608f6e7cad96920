package presets_test

import (
	"bytes"
	"flag"
	"fmt"
	"math/rand"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/testenv"
	"synod/presets"
)

// walkSteps is the total number of random steps over all scenarios:
//
//	SYNOD_LONG=1 go test ./presets -run RandomWalks -args -steps 1000000
var walkSteps = flag.Int("steps", 10_000, "random steps over all presets; with SYNOD_LONG=1 sixteen times as many")

const (
	walkLength     = 200    // steps per run
	maxExtraSteps  = 32_000 // limit on extra steps per scenario while a property is still unexercised
	walkOperations = 12     // client operations per run
)

// Random walks with every fault enabled check that steps are deterministic and leave the old state
// unchanged, that every choice prints and parses back, and that each property of a correct scenario
// is exercised and never violated.
//
//synod:release
func TestRandomWalksOverAllPresets(t *testing.T) {
	all := allPresets()
	if len(all) == 0 {
		t.Fatal("there are no presets")
	}
	steps := (*walkSteps/len(all) + 1) * testenv.Pick(1, 16)
	for _, p := range testenv.Sample(t, all, 40) {
		t.Run(p.Name, func(t *testing.T) {
			t.Parallel()
			newWalker(t, p.Script).walk(steps)
		})
	}
}

// walker takes random walks over one scenario.
type walker struct {
	t        *testing.T
	start    *engine.World
	calls    []engine.Choice // the calls in the scenario's fault model and script
	menu     engine.Menu
	mayBreak []bool // by property: the script itself violates it, or a rule is off
	checked  []int  // by property: how often it was exercised
	rng      *rand.Rand
	// Reused buffers: the encoded state before a step, after it, and either one encoded again.
	before, after, again []byte
}

func newWalker(t *testing.T, s *script.Script) *walker {
	t.Helper()
	w, err := s.World(presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	wk := &walker{t: t, start: w, rng: rand.New(rand.NewSource(1))}
	cfg := w.System().Config()
	wk.menu = engine.Menu{Crashes: engine.Any, Drops: engine.Any, Dups: engine.Any, Cuts: engine.Any, Ticks: engine.Any, Losses: cfg.Menu.Losses}
	wk.calls = append(wk.calls, cfg.Menu.Calls...)
	end := wk.playScript(script.NewPlayer(s, w))
	for _, tally := range end.Score {
		wk.mayBreak = append(wk.mayBreak, len(cfg.Off) > 0 || tally.State() == engine.Broken)
		wk.checked = append(wk.checked, 0)
	}
	return wk
}

// playScript plays the scenario, collects its calls, and returns its last point.
func (wk *walker) playScript(p *script.Player) *timeline.Point {
	wk.t.Helper()
	for e, more := p.Next(); more; e, more = p.Next() {
		if e.Err != nil {
			wk.t.Fatal(e.Err)
		}
		if e.Entry.Kind == script.Choose && e.Point.Choice.Verb == engine.CallOp {
			wk.calls = append(wk.calls, e.Point.Choice)
		}
	}
	return p.At()
}

// walk takes the given number of steps, and up to maxExtraSteps more while a property is
// unexercised.
func (wk *walker) walk(steps int) {
	for steps > 0 || (steps > -maxExtraSteps && slices.Contains(wk.checked, 0)) {
		w, score := wk.start, make(engine.Score, len(wk.checked))
		wk.before = w.AppendTo(wk.before[:0])
		var trace []engine.Choice
		for range walkLength {
			choices := wk.enabledChoices(w)
			if len(choices) == 0 {
				break
			}
			c := wk.pickChoice(choices)
			trace = append(trace, c)
			s, next := wk.takeTwice(w, c)
			score = s.Judge(score, next)
			if wk.reportViolation(score, trace) {
				return
			}
			w = next
		}
		steps -= max(1, len(trace))
		for i, tally := range score {
			wk.checked[i] += tally.Held
			if tally.Broken != "" {
				wk.checked[i]++ // with a rule off, every check of a property may find a violation
			}
		}
	}
	for i, p := range wk.start.System().Properties() {
		if wk.checked[i] == 0 {
			wk.t.Errorf("%s was never exercised", p.ID)
		}
	}
}

// enabledChoices returns the possible next steps, and checks that each one parses back from its
// text.
func (wk *walker) enabledChoices(w *engine.World) []engine.Choice {
	choices := w.Enabled(&wk.menu, nil)
	for _, c := range wk.calls {
		if w.History().Len() < walkOperations && w.Legal(c) == nil {
			choices = append(choices, c)
		}
	}
	for _, c := range choices {
		if parsed, err := engine.ParseChoice(c.Line()); err != nil || parsed != c {
			wk.t.Fatalf("%s is parsed as %#v, %v", c.Line(), parsed, err)
		}
	}
	return choices
}

// verbWeights makes progress more likely than faults.
var verbWeights = map[engine.Verb]int{
	engine.DeliverMsg: 60, engine.CallOp: 8, engine.FireTimer: 5, engine.RestartHost: 6, engine.HealLink: 6,
	engine.CrashHost: 2, engine.DropMsg: 3, engine.DupMsg: 3, engine.CutLink: 2, engine.AdvanceClock: 2,
}

// pickChoice draws the verb first, so that a verb with many choices does not crowd out the others.
func (wk *walker) pickChoice(choices []engine.Choice) engine.Choice {
	var verbs []engine.Verb
	by := map[engine.Verb][]engine.Choice{}
	sum := 0
	for _, c := range choices {
		if len(by[c.Verb]) == 0 {
			verbs = append(verbs, c.Verb)
			sum += verbWeights[c.Verb]
		}
		by[c.Verb] = append(by[c.Verb], c)
	}
	n := wk.rng.Intn(sum)
	for _, v := range verbs {
		n -= verbWeights[v]
		if n < 0 {
			return by[v][wk.rng.Intn(len(by[v]))]
		}
	}
	panic("the weights do not add up")
}

// takeTwice takes a choice twice, and checks that the results are equal and that w is unchanged.
func (wk *walker) takeTwice(w *engine.World, c engine.Choice) (*engine.Step, *engine.World) {
	next, s, err := w.Take(c)
	if err != nil {
		wk.t.Fatal(err)
	}
	twice, _, err := w.Take(c)
	if err != nil {
		wk.t.Fatal(err)
	}
	wk.after, wk.again = next.AppendTo(wk.after[:0]), twice.AppendTo(wk.again[:0])
	if !bytes.Equal(wk.after, wk.again) || next.Fingerprint() != twice.Fingerprint() {
		wk.t.Fatalf("%s is not deterministic", c.Line())
	}
	wk.again = w.AppendTo(wk.again[:0])
	if !bytes.Equal(wk.before, wk.again) {
		wk.t.Fatalf("%s changed the old world", c.Line())
	}
	wk.before, wk.after = wk.after, wk.before
	return s, next
}

// reportViolation fails the test and returns true if a property is unexpectedly violated.
func (wk *walker) reportViolation(score engine.Score, trace []engine.Choice) bool {
	for i, p := range wk.start.System().Properties() {
		if tally := score[i]; tally.Broken != "" && !wk.mayBreak[i] && !p.Sometimes {
			var lines strings.Builder
			for _, c := range trace {
				fmt.Fprintln(&lines, c.Line())
			}
			wk.t.Errorf("%s is violated: %s\n%s", p.ID, tally.Broken, lines.String())
			return true
		}
	}
	return false
}
