package scenariolist

import (
	"os"
	"slices"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/presets"
	"synod/ui/internal/file/recfile"
	"synod/ui/run"
	"synod/ui/store"
)

// maxFollowedSize is the size in bytes above which a recording is taken to be more than a built-in scenario.
const maxFollowedSize = 128 << 10

// onlyFollowsScenario reports whether a recording has nothing but steps and text of a built-in scenario.
func onlyFollowsScenario(r store.Recording) bool {
	preset, ok := presets.Find(r.Name)
	if info, err := os.Stat(r.Path); !ok || err != nil || info.Size() > maxFollowedSize {
		return false
	}
	recorded, err := run.ReadRecording(r.Path)
	if err != nil || recorded.Head.From == "" || hasAdditions(recorded, preset.Script) {
		return false
	}

	recordedStart, scenarioStart := playToEnd(recorded), playToEnd(preset.Script)
	return recordedStart != nil && scenarioStart != nil && isSubtree(recordedStart, scenarioStart)
}

// hasAdditions reports whether a recording has a title, a trim, a text, a mark or an input that its scenario lacks.
func hasAdditions(recorded, scenario *script.Script) bool {
	if h := &recorded.Head; h.Title != scenario.Head.Title || h.Begin > 0 || h.End > 0 {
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
