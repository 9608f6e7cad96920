package searchplan

import (
	"strings"
	"testing"

	"synod/presets"
	"synod/ui/internal/narrate/rulescenario"
)

func TestEveryWitnessFailsOnlyWithoutItsRule(t *testing.T) {
	for _, p := range presets.Protocols() {
		for _, known := range rulescenario.List(p.Name) {
			preset, ok := presets.Find(known.Scenario)
			if !ok || preset.Script.Head.Protocol != p.Name {
				t.Fatalf("%s has no scenario %s", p.Name, known.Scenario)
			}

			f, err := playWitness(p, known, preset.Script)
			if err != nil {
				t.Fatalf("%s: %v", known.Scenario, err)
			}
			if f.Rules == nil || (f.Violated == nil) != known.IsForProgress {
				t.Errorf("%s: got violated = %v, blamed on %q; want %s to protect %s", known.Scenario, f.Violated != nil, f.Rules, known.Rule, known.Protects())
			}
			if len(known.Settings) > 0 && !known.MayMatterIn(f.end.World.System().Config()) {
				t.Errorf("%s lacks the settings %q", known.Scenario, known.Settings)
			}
		}
	}
}

// A scenario's ending may be rewritten without a look at the table of witnesses.
func TestWitnessThatKeepsItsEndingHasOne(t *testing.T) {
	for _, p := range presets.Protocols() {
		for _, known := range rulescenario.List(p.Name) {
			if !known.KeepsEnding {
				continue
			}

			preset, _ := presets.Find(known.Scenario)
			f, err := playWitness(p, known, preset.Script)
			if err != nil {
				t.Fatalf("%s: %v", known.Scenario, err)
			}
			ending := f.listClosingSentences()
			lastPage, _ := f.describeEnd()
			if f.notes[f.end.Step] == nil || len(ending) == 0 || !strings.Contains(lastPage, ending[0]) {
				t.Errorf("%s: got the last page %q, want it to go on with the scenario's ending", known.Scenario, lastPage)
			}
		}
	}
}
