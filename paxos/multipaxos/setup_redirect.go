package multipaxos

import (
	"synod/engine"
	"synod/paxos/internal/card"
)

// listTargets implements [declare.Role.ListTargets].
func listTargets(w *engine.World, call engine.Choice) []engine.NodeID {
	var contenders []card.Contender
	for _, id := range contactableServers(w.Node(call.From)) {
		if w.Up(id) {
			contenders = append(contenders, w.Node(id).(server).asContender(w))
		}
	}
	return card.ListTargets(w, call.From, contenders)
}
