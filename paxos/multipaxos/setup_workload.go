package multipaxos

import (
	"synod/engine"
)

// This file declares how the protocol runs in simulated time.

func clientWorkload() engine.Workload {
	return engine.Workload{Next: nextRequest, Calls: []string{opPut, opGet}}
}

// nextRequest returns three puts for each get. The first goes to the leader; the client finds later
// leaders by its own retries.
func nextRequest(t engine.Turn) string {
	switch {
	case t.Last == nil:
		return opPut + " x " + t.Value + t.Via(contactableServers(t.World.Node(t.Node)))
	case t.Random%4 == 0:
		return opGet + " x"
	}
	return opPut + " x " + t.Value
}

// suspendsElection stops the election timer of a leader, unless it waits for votes in vain, and of a
// follower whose acceptor has promised a live candidate from which the follower has had no heartbeat yet.
// With a configured timeout, the clock alone decides.
func suspendsElection(w *engine.World, id engine.NodeID, timer string) bool {
	s := w.Node(id).(server)
	switch {
	case timer != leadTimer || s.c.timeout > 0:
		return false
	case s.phase == leading:
		return len(s.proposals) == 0 || !s.preventsElection(w)
	}
	promised := w.Node(s.c.acceptors[s.c.servers.Index(id)]).(acceptor).promised
	candidate, ok := w.Node(promised.By).(server)
	return ok && s.tried.Less(promised) && s.seen.Less(promised) && w.Connected(id, promised.By) && candidate.phase != following
}

// clockTick slows the clocks so that the election timeout and the lease last at least 80 ticks of
// simulated time.
func (c *cluster) clockTick() int {
	shortest := c.timeout
	if c.leases && (shortest == 0 || c.leaseTicks < shortest) {
		shortest = c.leaseTicks
	}
	return 1 + 79/int(max(1, shortest))
}
