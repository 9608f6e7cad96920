package declare

import (
	"slices"

	"synod/engine"
)

// BeforeCalls is an engine.Role.Early for timers that make no sense before a client has asked for anything.
// It reports whether no operation has been called, and the fault model offers one now.
func BeforeCalls(w *engine.World, _ engine.NodeID, _ string) bool {
	menu := w.System().Config().Menu
	isCall := func(c engine.Choice) bool { return c.Verb == engine.CallOp }
	return w.History().Len() == 0 && slices.ContainsFunc(w.Enabled(&menu, nil), isCall)
}
