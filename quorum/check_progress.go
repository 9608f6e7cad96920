package quorum

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/quorum/ring"
)

// needs declares the diagnostics that explain why an open operation is blocked.
func (s *settings) needs() []engine.Need {
	return []engine.Need{
		{ID: "coordinator", Statement: "The client's coordinator is up and reachable.", Missing: s.blockedClients},
		{ID: "quorum", Statement: "The coordinator can reach W running replicas of the key for a put, or R for a get.", Missing: s.blockedOperations},
	}
}

// blockedClients describes each client that cannot get a response from its coordinator.
func (s *settings) blockedClients(w *engine.World) []string {
	var out []string
	for _, spec := range w.System().Nodes() {
		if _, ok := spec.Node.(client); !ok {
			continue
		}
		if c := w.Node(spec.ID).(client); c.pending.id != "" && !s.canSucceed(w, c.pending.id) {
			if why := c.blockedReason(w); why != "" {
				out = append(out, fmt.Sprintf("%s waits for its %s of %s: %s", c.id, c.pending.name, c.pending.key, why))
			}
		}
	}
	return out
}

// blockedReason returns why the client can get no response, other than a lack of replicas, or "".
func (c client) blockedReason(w *engine.World) string {
	if !c.isInProgress(w) {
		return "no node is working on it, so only " + string(c.id) + "'s timeout will end it"
	}
	if why := unreachableReason(w, c.id, c.pending.via); why != "" {
		return why
	}
	list := w.Node(c.pending.via).(replica).preferenceList(c.pending.key)
	if !c.pending.isWrite() || !c.byReplica || len(list) == 0 || ring.Seated(list, c.pending.via) {
		return ""
	}
	if why := unreachableReason(w, c.pending.via, list[0].Node); why != "" {
		return why
	}
	return unreachableReason(w, c.id, list[0].Node)
}

// isInProgress reports whether a node is coordinating the client's request, or the request or its
// response is in flight.
func (c client) isInProgress(w *engine.World) bool {
	for _, e := range w.Flight() {
		switch e.Body.(type) {
		case clientPut, clientGet, putOK, getOK, noQuorum, refused:
			if e.Key == c.pending.id {
				return true
			}
		}
	}
	return slices.ContainsFunc(c.shape.Nodes, func(id engine.NodeID) bool {
		r := w.Node(id).(replica)
		i := r.findOp(c.pending.id)
		return i >= 0 && r.ops[i].phase != answered
	})
}

// blockedOperations describes each operation that cannot reach a quorum.
func (s *settings) blockedOperations(w *engine.World) []string {
	var out []string
	for _, id := range s.shape.Nodes {
		r := w.Node(id).(replica)
		for i := range r.ops {
			if line := r.blockedReason(w, &r.ops[i]); line != "" {
				out = append(out, line)
			}
		}
	}
	return out
}

// blockedReason describes the replicas that op cannot reach if too few remain for a quorum.
// Otherwise it returns "".
func (r replica) blockedReason(w *engine.World, op *operation) string {
	if op.phase == answered || r.quorumWait(w, *op).CanFinish {
		return ""
	}
	for _, x := range r.requirements(op) {
		received, reachable := r.countReceived(op, x), 0
		var reasons []string
		for _, seat := range op.silentSeats() {
			if !r.seatCounts(x, seat) {
				continue
			}
			if why := unreachableReason(w, r.id, seat.Node); why != "" {
				reasons = append(reasons, why)
			} else {
				reachable++
			}
		}
		if progressOf(received, reachable, x.count) == failed {
			return fmt.Sprintf("%s needs %s = %d replicas of %s for %s's request, but only %d can reply: %s",
				r.id, x.name, x.count, op.key, op.client(), received+reachable, strings.Join(reasons, ", "))
		}
	}
	return ""
}

// unreachableReason returns why two nodes cannot exchange messages, or "" if they can.
func unreachableReason(w *engine.World, from, to engine.NodeID) string {
	a, b := engine.HostID(from), engine.HostID(to)
	switch {
	case !w.Up(to):
		return string(to) + " is down"
	case w.Cut(a, b) || w.Cut(b, a):
		return "the link between " + string(from) + " and " + string(to) + " is cut"
	}
	return ""
}
