package narrate

import (
	"slices"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
)

// The condition of a rule must hold wherever its sentence is shown, and keep holding if the rule
// says so. This is checked along every scenario and lesson, also with each rule toggled, and on
// random walks with all faults that branch off those runs.
func TestRuleConditionsHold(t *testing.T) { checkRuleConditions(t, 1, 0) }

// A condition that holds at every step says nothing about its own. Only many walks can tell.
//
//synod:release
func TestNoRuleConditionIsVacuous(t *testing.T) {
	testenv.NeedLong(t, "it takes many random walks")
	checkRuleConditions(t, 4, 10)
}

// checkRuleConditions takes a multiple of the usual number of walks. For idle, see enginetest.Reasons.
func checkRuleConditions(t *testing.T, multiple, idle int) {
	all := allScripts()
	for _, p := range testenv.Sample(t, presets.Protocols(), 3) {
		t.Run(p.Name, func(t *testing.T) {
			t.Parallel()
			rc := &reasonChecker{t: t, Reasons: enginetest.Reasons{Tell: appliedRules, Idle: idle}}
			files := slices.DeleteFunc(slices.Clone(all), func(f presets.Preset) bool { return f.Script.Head.Protocol != p.Name })
			const quickWalks, stride = 2, 12
			walks := 3 + 30/max(1, len(files)) // more walks per file if there are few files
			walks = testenv.PickCase(quickWalks, multiple*walks)
			for _, f := range testenv.Sample(t, files, stride) {
				rc.checkScript(f, walks)
			}
			if testenv.Long() && multiple == 1 { // the number of walks is part of their seed
				for _, f := range testenv.EveryNth(t, files, stride) {
					rc.checkScript(f, quickWalks)
				}
			}
			rc.Report(t)
			t.Log(rc.Steps, "steps")
		})
	}
}

// allScripts returns the scenarios and the scenes of the course.
func allScripts() []presets.Preset {
	all := presets.All()
	for _, l := range presets.Course() {
		all = append(all, l.Scenes...)
	}
	return all
}

func appliedRules(s *engine.Step) (out []enginetest.Telling) {
	for _, r := range newNarrator(s).applied {
		out = append(out, enginetest.Telling{Rule: r.Rule, Why: r.why})
	}
	return out
}

// reasonChecker drives the runs on which rule conditions are checked.
type reasonChecker struct {
	enginetest.Reasons
	t *testing.T
}

// walkLength is the number of steps in a random walk.
const walkLength = 40

// checkScript checks every branch of a script, the same choices with each rule toggled, and random
// walks from them.
func (rc *reasonChecker) checkScript(p presets.Preset, walks int) {
	w, err := p.Script.World(presets.Protocols())
	if err != nil {
		rc.t.Fatal(err)
	}
	player := script.NewPlayer(p.Script, w)
	for _, more := player.Next(); more; _, more = player.Next() {
	}
	var lines [][]engine.Choice
	for _, b := range player.Timeline().Branches() {
		var line []engine.Choice
		for _, q := range b.Tip().Line()[1:] {
			line = append(line, q.Choice)
		}
		lines = append(lines, line)
	}
	rc.checkRuns(p.Name, w, w, lines, walks)
	switches := w.System().Protocol().Switches()
	for _, rule := range testenv.Sample(rc.t, switches, 7) {
		i := slices.Index(switches, rule)
		if toggled := toggleRule(w, rule); toggled != nil {
			rc.checkRuns(p.Name+", "+rule+" switched", w, toggled, lines, (walks+i%3)/3)
		}
	}
}

// toggleRule returns the initial state of w's system with a rule toggled, or nil if that
// configuration is invalid.
func toggleRule(w *engine.World, rule string) *engine.World {
	cfg := w.System().Config()
	off := slices.DeleteFunc(slices.Clone(cfg.Off), func(id string) bool { return id == rule })
	if len(off) == len(cfg.Off) {
		off = append(off, rule)
	}
	cfg.Off = off
	toggled, err := engine.New(presets.Protocols().Find(w.System().Protocol().Name), cfg)
	if err != nil {
		return nil
	}
	return toggled
}

// checkRuns replays in w the choices that were recorded for original, skipping those that do not
// apply, and takes random walks from states along the way.
func (rc *reasonChecker) checkRuns(where string, original, w *engine.World, lines [][]engine.Choice, walks int) {
	rc.Where = where
	rng := enginetest.Dice(uint64(len(where))<<32 + uint64(walks))
	for _, line := range lines {
		places := []enginetest.Place{{World: w}}
		from := original
		for _, c := range line {
			at := places[len(places)-1]
			if m, err := at.World.Match(from, c); err == nil {
				places = append(places, rc.Take(rc.t, at, m))
			}
			from, _, _ = from.Take(c)
		}
		for range walks {
			rc.Walk(rc.t, places[rng(len(places))], rng, walkLength)
		}
	}
}
