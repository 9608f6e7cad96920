package caspaxos

import (
	"synod/engine"
)

// This file declares how the protocol runs in simulated time.

// proposerWorkload lets the proposers alternate after each request. A proposer that sat out two
// ballots, or has restarted, starts below the acceptors' promises and fails. It then keeps the turn for one
// read, with the higher ballot that it has learned.
func proposerWorkload() engine.Workload {
	wasRefused := func(last *engine.Op) bool { return last.Outcome == engine.Failed && last.Name != "read" }
	return engine.Workload{Think: [2]int{10, 30}, Next: nextRequest, KeepsTurn: wasRefused}
}

// nextRequest replaces the state that the latest request returned, or reads it if that one failed.
func nextRequest(t engine.Turn) string {
	last := t.World.History().Last()
	switch {
	case last == nil:
		return "set " + t.Value
	case last.Outcome == engine.OK && last.Name != opCollect:
		return "cas " + last.Value + " " + t.Value
	}
	return "read"
}
