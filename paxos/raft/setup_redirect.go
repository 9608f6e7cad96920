package raft

import (
	"slices"

	"synod/engine"
	"synod/paxos/internal/card"
)

// listTargets implements [declare.Role.ListTargets]. The followers that would forward the call come after the leader.
func listTargets(w *engine.World, call engine.Choice) []engine.NodeID {
	c := w.Node(call.From).(client)
	var contenders []card.Contender
	var holders []engine.NodeID // of a copy that the client can read
	for _, id := range c.servers {
		if !isRunning(w, id) {
			continue
		}
		contenders = append(contenders, w.Node(id).(server).asContender(w))
		if w.Connected(c.id, id) && !c.isWitness(id) {
			holders = append(holders, id)
		}
	}
	if call.Kind == opPeek { // it needs no leader
		return holders
	}

	targets := card.ListTargets(w, c.id, contenders)
	for _, id := range holders {
		if slices.Contains(targets, c.leaderBehind(w, id)) && !slices.Contains(targets, id) {
			targets = append(targets, id)
		}
	}
	return targets
}
