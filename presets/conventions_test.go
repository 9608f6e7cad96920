package presets_test

import (
	"slices"
	"testing"

	"synod/engine"
	"synod/engine/script"
	"synod/presets"
)

// The conventions on wording are for users' protocols. A built-in one can be reworded without changing its display.
func TestBuiltInProtocolsNeedNoConventions(t *testing.T) {
	for _, preset := range allPresets() {
		w, err := preset.Script.World(presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		missing := findUnsetDeclarations(w.System())
		player := script.NewPlayer(preset.Script, w)
		for ev, more := player.Next(); more && missing == nil; ev, more = player.Next() {
			missing = findUnsetFields(ev.Point.World)
		}
		if missing != nil {
			t.Errorf("%s: got %v from the wording, want it set by the protocol", preset.Name, missing)
		}
	}
}

func findUnsetDeclarations(sys *engine.System) (missing []string) {
	for _, kind := range sys.Protocol().Facts {
		if kind.Decision != "" && kind.Predicate != kind.PredicateTemplate() {
			missing = append(missing, "Predicate of "+kind.ID)
		}
	}
	for _, n := range sys.Nodes() {
		for _, timer := range sys.Role(n.ID).Timers {
			if timer.Timeout != sys.IsTimeout(engine.Choice{From: n.ID, Kind: timer.Name}) {
				missing = append(missing, "Timeout of "+n.Role)
			}
		}
	}
	return missing
}

func findUnsetFields(w *engine.World) (missing []string) {
	for _, n := range w.System().Nodes() {
		node := w.Node(n.ID)
		fields := node.Fields()
		for i, shown := range w.Protocol().Shown(fields) {
			if shown.Count != fields[i].Count {
				missing = append(missing, "Count of "+shown.ID)
			}
		}

		strip := w.System().Role(n.ID).Strip
		isUnset := func(c engine.Cell) bool { return c.Hint != c.IsHint() }
		if strip != nil && strip.InTime && strip.Cells != nil && slices.ContainsFunc(strip.Cells(node), isUnset) {
			missing = append(missing, "Hint of "+n.Role)
		}
	}
	for _, m := range w.Flight() {
		if chip, ok := m.Chip(); ok && chip.VoteBallot != m.Body.(engine.ChipBody).Chip().VoteBallot {
			missing = append(missing, "VoteBallot of "+m.Kind)
		}
	}
	return missing
}
