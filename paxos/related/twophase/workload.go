package twophase

import (
	"synod/engine"
)

// This file declares how the protocol runs in simulated time.

// commitOnce requests the commit of the one transaction.
func commitOnce(t engine.Turn) string {
	if t.Last != nil {
		return ""
	}
	return "commit"
}

// suspendsTimeout lets a database wait without limit until the commit is requested, as long as it
// can reach the coordinator.
func suspendsTimeout(w *engine.World, id engine.NodeID, _ string) bool {
	return w.History().Len() == 0 && w.Connected(id, coordinatorID)
}
