package scenariolist

import (
	"os"
	"slices"
	"sync"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/presets"
	"synod/ui/internal/feature/course/catalog"
	"synod/ui/internal/storage/recfile"
	"synod/ui/internal/storage/userdata"
)

// maxFollowedSize is the size in bytes above which a recording is taken to be more than a built-in scenario.
const maxFollowedSize = 128 << 10

// builtInScenario is a built-in or guided scenario. The zero value is none.
type builtInScenario struct {
	script *script.Script
	start  func() *timeline.Point // see playToEnd
}

// builtInScenarios remembers the scenario of each name, so that it is played only once.
type builtInScenarios map[string]builtInScenario

// find returns the scenario with a name.
func (known builtInScenarios) find(name string) builtInScenario {
	if scenario, ok := known[name]; ok {
		return scenario
	}

	preset, isPreset := presets.Find(name)
	s := preset.Script
	if !isPreset {
		guided, _ := catalog.FindScene(name, presets.Protocols())
		s = guided.Script
	}
	known[name] = builtInScenario{s, sync.OnceValue(func() *timeline.Point { return playToEnd(s) })}
	return known[name]
}

// onlyFollowsScenario reports whether a recording has nothing but steps and text of a built-in or guided scenario.
func onlyFollowsScenario(r userdata.Recording, known builtInScenarios) bool {
	scenario := known.find(r.Name)
	if info, err := os.Stat(r.Path); scenario.script == nil || err != nil || info.Size() > maxFollowedSize {
		return false
	}

	text, _ := os.ReadFile(r.Path) // Parse refuses an empty text
	recorded, _, err := recfile.Parse(r.Path, text)
	if err != nil {
		return false
	}
	opening := recorded.Head.Begin // where the scenario or its playlist opens the run; the user's trim is an edit
	recorded, _, err = recfile.Resolve(recorded)
	if err != nil || recorded.Head.Begin != opening || hasAdditions(recorded, scenario.script) {
		return false
	}
	if _, isPreset := presets.Find(r.Name); isPreset && recorded.Head.From == "" { // its settings have been changed
		return false
	}

	recordedStart, scenarioStart := playToEnd(recorded), scenario.start()
	return recordedStart != nil && scenarioStart != nil && isSubtree(recordedStart, scenarioStart)
}

// hasAdditions reports whether a recording has a title, an end, a text, a mark or an input that its scenario lacks.
func hasAdditions(recorded, scenario *script.Script) bool {
	if h := &recorded.Head; h.Title != scenario.Head.Title || h.End > 0 {
		return true
	}

	return slices.ContainsFunc(recorded.Entries, func(e script.Entry) bool {
		if recfile.IsInput(e) {
			return e.Author == script.You
		}
		isSame := func(other script.Entry) bool { return other.Kind == e.Kind && other.Text == e.Text }
		return (recfile.IsText(e) || e.Kind == script.Mark) && !slices.ContainsFunc(scenario.Entries, isSame)
	})
}

// playToEnd plays a script and returns the root of its tree of steps, or nil if it cannot be played.
func playToEnd(s *script.Script) *timeline.Point {
	w, err := s.World(presets.Protocols())
	if err != nil {
		return nil
	}

	player := script.NewPlayer(s, w)
	for event, more := player.Next(); more; event, more = player.Next() {
		if event.Err != nil {
			return nil
		}
	}
	return player.Timeline().Start()
}

// isSubtree reports whether every sequence of steps from part also leads on from whole.
func isSubtree(part, whole *timeline.Point) bool {
	for _, child := range part.Children() {
		matches := func(other *timeline.Point) bool { return other.Choice == child.Choice && isSubtree(child, other) }
		if !slices.ContainsFunc(whole.Children(), matches) {
			return false
		}
	}
	return true
}
