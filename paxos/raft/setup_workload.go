package raft

import (
	"strings"

	"synod/engine"
)

// This file declares how the protocol runs in simulated time.

func clientWorkload() engine.Workload {
	return engine.Workload{Think: [2]int{2, 10}, Next: nextRequest, Calls: []string{opAppend, opRead, opPut, opGet, opPublish, opConsume}}
}

// nextRequest repeats a request that was refused. Otherwise it returns one that suits the state
// machine: mostly writes, with some reads.
func nextRequest(t engine.Turn) string {
	c := t.World.Node(t.Node).(client)
	reads := t.Succeeded() && t.Random%4 == 0
	request := opAppend + " " + t.Value
	switch {
	case t.Retry() != "":
		request = t.Retry()
	case c.machine == machineKeys && reads:
		request = opGet + " x"
	case c.machine == machineKeys:
		request = opPut + " x " + t.Value
	case c.machine == machineQueue && c.message != "":
		request = opAck
	case c.machine == machineQueue && reads:
		request = opConsume
	case c.machine == machineQueue:
		request = opPublish + " " + t.Value
	case reads:
		request = opRead
	}
	return request + t.Via(c.servers)
}

// suspendsExpiry keeps a client's session alive while the leader can reach the client. Without a
// TTL, the model leaves the keep-alives out.
func suspendsExpiry(w *engine.World, id engine.NodeID, timer string) bool {
	client, isExpiry := strings.CutPrefix(timer, expiryTimerPrefix)
	return isExpiry && w.Node(id).(server).ttl == 0 && w.Connected(id, engine.NodeID(client))
}

// clockTick slows the clocks so that the election timeout and the TTL last at least 80 ticks of
// simulated time.
func (c *cluster) clockTick() int {
	shortest := c.ttl
	if c.leaseReads && (shortest == 0 || int(c.electionTimeout) < shortest) {
		shortest = int(c.electionTimeout)
	}
	return 1 + 79/max(1, shortest)
}
