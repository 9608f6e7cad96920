package lwt

import (
	"synod/engine"
)

// This file declares how the protocol runs in simulated time.

// coordinatorWorkload lets the coordinators take turns, each with a read and the write that depends
// on it.
func coordinatorWorkload() engine.Workload {
	hasRead := func(last *engine.Op) bool { return last.Name == opRead && last.Outcome == engine.OK }
	return engine.Workload{Think: [2]int{5, 25}, Next: nextRequest, KeepsTurn: hasRead}
}

// nextRequest alternates between reading and a conditional write of the value that was read.
func nextRequest(t engine.Turn) string {
	switch {
	case t.World.History().Last() == nil, t.Succeeded() && t.Last.Name == opRead && t.Last.Value == Nothing:
		return "insert " + t.Value
	case t.Succeeded() && t.Last.Name == opRead:
		return "update " + t.Last.Value + " " + t.Value
	}
	return opRead
}
