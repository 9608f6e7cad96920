package zab

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/declare/checkplan"
)

// This file declares how the protocol runs in simulated time.

func clientWorkload() engine.Workload {
	return engine.Workload{Next: nextRequest, Calls: []string{opWrite, opRead, opConnect, opLock, opUnlock}}
}

// nextRequest returns three writes for each read or, with "tree: true", takes and releases a lock.
func nextRequest(t engine.Turn) string {
	switch c := t.World.Node(t.Node).(type) {
	case client:
		if request := t.Retry(); request != "" {
			return request + t.Via(c.peers)
		}
		if t.Succeeded() && t.Random%4 == 0 {
			return opRead + t.Via(c.peers)
		}
		return opWrite + " " + t.Value + t.Via(c.peers)
	case lockClient:
		switch {
		case c.session == "":
			return opConnect
		case c.ownZnode.seq > 0:
			return opUnlock
		}
	}
	return opLock + " door"
}

// suspendsTimer replaces ZooKeeper's pings, which the model leaves out. A session does not
// expire while its client is reachable, and a peer keeps an established leadership while it works.
func suspendsTimer(w *engine.World, id engine.NodeID, timer string) bool {
	if client, isExpiry := strings.CutPrefix(timer, expiryTimerPrefix); isExpiry {
		return w.Node(engine.NodeID(client)).(lockClient).pings(w, w.Node(id).(peer))
	}
	p := w.Node(id).(peer)
	switch {
	case timer != timerLost || p.phase != phaseBroadcast:
		return false
	case !p.isLeader():
		leader := w.Node(p.leader).(peer)
		return w.Connected(id, p.leader) && leader.isLeader() && leader.epoch == p.currentEpoch
	}
	followers := p.peers.Linked(w, id)
	for _, other := range p.peers {
		if w.Node(other).(peer).leader != id {
			followers &^= p.peers.Bit(other)
		}
	}
	return p.quorum.Has(followers)
}

// pings reports whether the client keeps alive its oldest session at a leader, which is the next to expire.
func (c lockClient) pings(w *engine.World, leader peer) bool {
	isRelayed := w.Connected(c.id, c.via) && w.Connected(c.via, leader.id)
	session := leader.currentTree().oldestSessionOf(string(c.id))
	return (session == c.session || session == "") && (isRelayed || w.Connected(c.id, leader.id))
}

// suspendsTimeout keeps a client that waits for a lock at its server, while that is reachable and has its watch.
func suspendsTimeout(w *engine.World, id engine.NodeID, _ string) bool {
	c, isLockClient := w.Node(id).(lockClient)
	if !isLockClient || c.step != stepWait {
		return false
	}
	return w.Connected(id, c.via) && slices.Contains(w.Node(c.via).(peer).watches, watch{id, c.watchedPath, c.session})
}

// isSyncingWith reports whether the message m shows progress in discovery or synchronization.
func (p peer) isSyncingWith(from engine.NodeID, m engine.Body) bool {
	switch m.(type) {
	case notification, clientRequest:
		return false
	}
	return p.phase != phaseBroadcast && (p.isLeader() || from == p.leader)
}

// planChecks returns what the model checker tries by default.
func (c *cluster) planChecks() *checkplan.Plan {
	if c.hasTree {
		return &checkplan.Plan{Cases: listLockCases}
	}
	return checkplan.Fixed(checkplan.CompetingWrites(opWrite))
}

// listLockCases implements [checkplan.Plan.Cases]. Two clients compete for a lock, each in a session.
func listLockCases(w *engine.World) []checkplan.Case {
	const rivalCount = 2
	var main checkplan.Case
	rivals := 0
	for _, n := range w.System().Nodes() {
		c, isClient := w.Node(n.ID).(lockClient)
		if !isClient || rivals == rivalCount {
			continue
		}

		rivals++
		if c.session == "" {
			main.Requests = append(main.Requests, checkplan.Request{Node: string(n.ID), Call: opConnect})
		}
		call := opLock + " door"
		if c.ownZnode.seq > 0 {
			call = opUnlock
		}
		main.Requests = append(main.Requests, checkplan.Request{Node: string(n.ID), Call: call})
	}
	return []checkplan.Case{main}
}
