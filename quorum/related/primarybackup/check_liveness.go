package primarybackup

import (
	"strings"

	"synod/engine"
)

// isEarly reports whether a failure detector would suspect a member that is reachable and, if the
// timer is about lag, has the leader's whole log.
func isEarly(w *engine.World, id engine.NodeID, timer string) bool {
	follower, isLag := strings.CutPrefix(timer, lagPrefix)
	if isLag && len(w.Node(engine.NodeID(follower)).(member).log) < len(w.Node(id).(member).log) {
		return false
	}
	return suspendsDetector(w, id, timer)
}
