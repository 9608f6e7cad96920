package pmmc

import (
	"slices"

	"synod/engine"
)

// This file declares how the protocol runs in simulated time.

func nextRequest(t engine.Turn) string { return "request " + t.Value }

// suspendsScout keeps a leader from scouting while it or a leader that it can reach is active. This
// models the pings of the paper's failure detector.
func suspendsScout(w *engine.World, id engine.NodeID, _ string) bool {
	return slices.ContainsFunc(w.Node(id).(leader).c.leaders, func(other engine.NodeID) bool {
		return w.Connected(id, other) && w.Node(other).(leader).active
	})
}
