// Package searches model-checks the built-in protocols and scenarios.
package searches_test

import (
	"math/rand/v2"
	"slices"
	"sync"
	"testing"

	"synod/engine"
	"synod/engine/explore/exploretest"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/modelcheck"
)

// allPresets returns every scenario, parsed once. Callers must not modify the result.
var allPresets = sync.OnceValue(presets.All)

// allScenarioFiles returns every scenario and every course file. Callers must not modify the
// result.
var allScenarioFiles = sync.OnceValue(func() []presets.Preset {
	all := slices.Clone(allPresets())
	for _, l := range allLessons() {
		all = append(all, l.Scenes...)
	}
	return all
})

// runNamed runs the rows of a table that testenv.PickNamed finds.
func runNamed(t *testing.T, names []string, table exploretest.Table) {
	t.Helper()
	table.Rows = testenv.PickNamed(t, table.Rows, names...)
	table.Run(t)
}

// findProtocol returns a registered protocol, including its client history properties.
func findProtocol(name string) *engine.Protocol { return presets.Protocols().Find(name) }

// pearOrApple are the calls of two competing proposers.
const pearOrApple = "P1 propose pear, P2 propose apple"

func playScenario(t testing.TB, p presets.Preset) *transcript.PlayedRun {
	t.Helper()
	run, err := transcript.Play(p.Script, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	return run
}

// searchStart returns the state in which a search of the scenario starts.
func searchStart(t testing.TB, p presets.Preset) *engine.World {
	t.Helper()
	w, err := p.Script.World(presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	if p.Script.Head.Check == nil {
		t.Fatalf("%s has no check section in its header", p.Name)
	}
	menu := *p.Script.Head.Check
	if slices.ContainsFunc(p.Script.Entries, func(e script.Entry) bool { return e.Kind == script.Mark && e.Text == "check-start" }) {
		w = playScenario(t, p).Find("check-start").World
		if w, err = modelcheck.From(w, modelcheck.MenuAt(p.Script.Head, w), modelcheck.Network(w)); err != nil {
			t.Fatal(err)
		}
		return w
	}
	menu.Never = slices.Concat(menu.Never, p.Script.Head.Never)
	if w, err = w.Under(menu); err != nil {
		t.Fatal(err)
	}
	if w.System().Config().Network == engine.Fifo {
		return w // a FIFO link loses nothing, and a search keeps that network
	}
	return w.On(engine.SentSet)
}

// startWithFaults returns the search start of a scenario with a different budget of crashes and
// cuts.
func startWithFaults(t *testing.T, name string, crashes, cuts int) *engine.World {
	t.Helper()
	p, _ := presets.Find(name)
	w, err := p.Script.World(presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	m := modelcheck.Menu(p.Script.Head, w.System().Protocol())
	m.Crashes, m.Cuts = crashes, cuts
	if w, err = modelcheck.From(w, m, modelcheck.Network(w)); err != nil {
		t.Fatal(err)
	}
	return w
}

// takeStep takes one choice, and panics if that fails.
func takeStep(w *engine.World, c engine.Choice) *engine.World {
	n, _, err := w.Take(c)
	if err != nil {
		panic(err)
	}
	return n
}

// takeRandomSteps takes up to the given number of random steps from w.
func takeRandomSteps(w *engine.World, rng *rand.Rand, steps int) (run []engine.Choice, end *engine.World) {
	menu := w.System().Config().Menu
	for range steps {
		choices := w.Enabled(&menu, nil)
		if len(choices) == 0 {
			break
		}
		c := choices[rng.IntN(len(choices))]
		next, _, err := w.Take(c)
		if err != nil {
			panic(err)
		}
		run, w = append(run, c), next
	}
	return run, w
}

// firstViolation replays a run and returns the index of the step that violates the property, or -1.
// It returns an error if a step cannot be taken before that.
func firstViolation(w *engine.World, run []engine.Choice, property string) (int, error) {
	var step engine.Step
	for i, c := range run {
		if err := w.Try(c, &step); err != nil {
			return -1, err
		}
		next := step.World()
		for _, p := range w.System().AllProperties() {
			if p.ID == property && step.Verdict(&p, next).State == engine.Broken {
				return i, nil
			}
		}
		w = next
	}
	return -1, nil
}

// allLessons returns the course, parsed once. Callers must not modify the result.
var allLessons = sync.OnceValue(presets.Course)
