package network

import (
	"slices"

	"synod/engine"
)

// This file places the clients of a picture in rows so that a straight wall can pass between them. The last client
// moves below the servers once the run has a split: a partition that leaves it with the lower servers, and the other
// clients with the upper ones.

// makeRoomForSplit notes whether state w has a split.
func (n *Network) makeRoomForSplit(w *engine.World) {
	if n.hasSplit || !n.isLargeStore() || n.hasHashRing || len(n.outsiders()) != 2 || len(w.Cuts()) == 0 {
		return
	}

	sides := n.sidesOf(n.cutsOf(w))
	clients, replicas := n.outsiders(), n.peers.hosts
	isWithFirst := func(h *host) bool { return sides[h.index] == sides[clients[0].index] }
	isWithSecond := func(h *host) bool { return sides[h.index] == sides[clients[1].index] }

	upper := slices.IndexFunc(replicas, isWithSecond)
	if upper > 0 && areAll(replicas[:upper], isWithFirst) && areAll(replicas[upper:], isWithSecond) {
		n.hasSplit = true
		n.forgetArrangements()
	}
}

// isLargeStore reports whether the run is a store with too many nodes for a triangle.
func (n *Network) isLargeStore() bool { return n.extras.hasTable && len(n.peers.hosts) >= minRoleNodes }

func areAll(hosts []*host, holds func(*host) bool) bool {
	return !slices.ContainsFunc(hosts, func(h *host) bool { return !holds(h) })
}

// clientBelow returns the client whose row follows those of the servers, or nil.
func (s *rowStack) clientBelow() *host {
	if s.clientLayout != stackedClients || !s.hasSplit {
		return nil
	}
	if hasRoomForWall := s.gap > 0 || s.cardHeights[s.peers] >= framedHeight; !hasRoomForWall {
		return nil
	}

	clients := s.outsiders()
	return clients[len(clients)-1]
}
