package network

import (
	"slices"

	"synod/engine"
)

// This file places the clients of a picture in rows so that a straight wall can pass between them. The last client
// moves below the servers once the run has a split: a partition that leaves it with the lower servers, and the other
// clients with the upper ones.

// makeRoomForSplit notes whether the run has a split in state w. That of a store or a script is kept, so that no card
// moves back. A log in free play gets its lines back when the network heals.
func (n *Network) makeRoomForSplit(w *engine.World) {
	clients := n.outsiders()
	isStore := n.isLargeStore() && !n.hasHashRing && len(clients) == 2
	isLog := n.peers != nil && n.peers.hasLog && len(clients) > 0 && areAll(clients, func(h *host) bool { return n.isClientGroup(h.group) })
	if !isStore && !isLog {
		return
	}

	isKept := isStore || !n.peers.knowsOnlyInitialState
	hasSplit := n.hasSplit && isKept
	if len(w.Cuts()) > 0 {
		upper := n.countUpperServers(n.sidesOf(n.cutsOf(w)))
		isEnclosed := isLog && upper == 1 && len(clients) == 1 // a lone server has a wall round it, so nothing need move
		hasSplit = (upper > 0 && !isEnclosed) || (hasSplit && (isStore || upper != 0))
	}

	if hasSplit != n.hasSplit {
		n.hasSplit = hasSplit
		n.forgetArrangements()
	}
}

// countUpperServers returns how many servers a split leaves above the wall. It returns 0 if the last client is with the
// first server, and -1 if the sides are no split for another reason.
func (n *Network) countUpperServers(sides []byte) int {
	clients, servers := n.outsiders(), n.peers.hosts
	last := len(clients) - 1
	isUpper := func(h *host) bool { return sides[h.index] == sides[servers[0].index] }
	isLower := func(h *host) bool { return sides[h.index] == sides[clients[last].index] }

	upper := slices.IndexFunc(servers, isLower)
	if upper > 0 && !(areAll(clients[:last], isUpper) && areAll(servers[:upper], isUpper) && areAll(servers[upper:], isLower)) {
		return -1
	}
	return upper
}

// isLargeStore reports whether the run is a store with too many nodes for a triangle.
func (n *Network) isLargeStore() bool { return n.extras.hasTable && len(n.peers.hosts) >= minRoleNodes }

func areAll(hosts []*host, holds func(*host) bool) bool {
	return !slices.ContainsFunc(hosts, func(h *host) bool { return !holds(h) })
}

// chooseSplitStack returns a layout of logs with the last client below the servers, or nil if none has room for a wall.
// The wall is worth a line of the servers.
func (a *arranger) chooseSplitStack() *rowStack {
	if !a.net.hasSplit || !a.net.hasLogs() || a.w < minRowsWidth {
		return nil
	}

	for _, placement := range []clientPlace{stackedClients, gutterClients} {
		s := a.newRowStack(placement)
		s.leavesGrid = placement == gutterClients
		if s.height() > a.h || (s.leavesGrid && !s.canUseGutter()) {
			continue
		}

		s.fill()
		if s.clientBelow() != nil {
			return s
		}
	}
	return nil
}

// clientBelow returns the client whose row follows those of the servers, or nil.
func (s *rowStack) clientBelow() *host {
	if !s.arranger.net.hasSplit || (s.clientLayout != stackedClients && !s.leavesGrid) {
		return nil
	}

	hasRoomForWall := s.gap > 0 || s.cardHeights[s.arranger.net.peers] >= framedHeight
	if !hasRoomForWall {
		return nil
	}
	clients := s.arranger.net.outsiders()
	return clients[len(clients)-1]
}
