package caspaxos

import "synod/engine"

// This file declares how the protocol runs in simulated time.

// proposerWorkload lets the proposers alternate after each request. A proposer that sat out two
// ballots would start below the acceptors' promises, and fail.
func proposerWorkload() engine.Workload {
	return engine.Workload{Think: [2]int{10, 30}, Next: nextRequest, KeepsTurn: func(*engine.Op) bool { return false }}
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
