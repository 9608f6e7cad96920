package card

import (
	"synod/engine"
)

// ListTargets returns the contenders that are most worth a client's request: of those that it can reach, the leaders
// that can commit, or else all leaders, or else all of them.
func ListTargets(w *engine.World, client engine.NodeID, contenders []Contender) (targets []engine.NodeID) {
	leads := func(c Contender) bool { return c.Leads }
	isAny := func(Contender) bool { return true }

	for _, isWanted := range []func(Contender) bool{Contender.CanCommit, leads, isAny} {
		for _, c := range contenders {
			if isWanted(c) && w.Connected(client, c.ID) {
				targets = append(targets, c.ID)
			}
		}
		if targets != nil {
			break
		}
	}
	return targets
}
