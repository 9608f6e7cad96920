package fast

import (
	"slices"

	"synod/engine"
)

// This file declares how the protocol runs in simulated time.

// proposeOnce has each proposer propose one value, and again only if a crash ended the attempt.
func proposeOnce(t engine.Turn) string {
	if t.Succeeded() {
		return ""
	}
	return "propose " + t.Value
}

// suspendsCoordinator lets a coordinator open a ballot only until Phase 1 has succeeded, and recover
// only while a proposer waits. The model does not send the votes of an open ballot to the
// coordinator, so it cannot see a collision itself.
func suspendsCoordinator(w *engine.World, id engine.NodeID, timer string) bool {
	co := w.Node(id).(coordinator)
	switch timer {
	case openTimer:
		return co.phase != idle && co.phase != preparing
	case recoverTimer:
		return !slices.ContainsFunc(co.c.proposers, func(p engine.NodeID) bool { return w.History().Pending(p) != nil })
	}
	return false
}
