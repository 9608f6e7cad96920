package group

import (
	"strings"

	"synod/engine"
)

// This file declares how the protocol runs in simulated time.

// nextRequest returns three appends for each read. After a failure, the client asks the authority
// who leads, and then repeats the request if it had no effect.
func nextRequest(t engine.Turn) string {
	switch {
	case t.World.Node(t.Node).(client).conf.leader == "", t.Last != nil && !t.Succeeded():
		return opLocate
	case retryAfterLocate(t) != "":
		return retryAfterLocate(t)
	case t.Last != nil && t.Last.Name == opAppend && t.Random%4 == 0:
		return opRead
	}
	return opAppend + " " + t.Value
}

// retryAfterLocate returns the failed request that made the client look for the leader, or "".
func retryAfterLocate(t engine.Turn) string {
	for op := range t.World.History().Recent() {
		if op.Client == t.Node && op.Name != opLocate {
			t.Last = op
			return t.Retry()
		}
	}
	return ""
}

// suspendsDetector stops the timer that watches a member while that member is reachable. This stands
// in for the regular heartbeats that the model leaves out.
func suspendsDetector(w *engine.World, id engine.NodeID, timer string) bool {
	for _, prefix := range [...]string{lostPrefix, lagPrefix} {
		if watched, ok := strings.CutPrefix(timer, prefix); ok {
			return w.Connected(id, engine.NodeID(watched))
		}
	}
	return false
}
