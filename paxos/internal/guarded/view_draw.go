package guarded

import (
	"strconv"

	"synod/engine"
	"synod/engine/declare"
)

// Strip returns the resource's row in the state grid of the log that grants the locks. A token is
// the slot in which the lock was granted, and the highest token seen is drawn as a bound.
func Strip(axis string) *engine.Strip {
	return &engine.Strip{
		Axis: axis, Wall: "rejects older tokens", Apart: true, Rule: "check-token",
		Marks: func(n engine.Node) []engine.Mark {
			if r := n.(Resource); r.token > 0 {
				return []engine.Mark{{Key: strconv.Itoa(r.token), Settles: true}}
			}
			return nil
		},
		Ever: func(w *engine.World, id engine.NodeID) []engine.Cell {
			for f := range w.Facts().Of(factWrote) { // newest first
				if f.Node == id {
					return []engine.Cell{{Key: strconv.Itoa(ParseToken(f.Key)), Text: f.Value}}
				}
			}
			return nil
		},
		Lands: func(m *engine.Message) []engine.Cell {
			if w, ok := m.Body.(Write); ok {
				return []engine.Cell{{Key: strconv.Itoa(w.Token), Text: w.Value}}
			}
			return nil
		},
		Shows: []string{"seen", "holds"},
	}
}

// Says returns the resource's caption, for protocols whose tokens are not log positions.
func Says() func(engine.Node) []string {
	return declare.Phrases("holds {holds}", "last saw {seen}")
}
