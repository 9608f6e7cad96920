package network

import (
	"cmp"
	"slices"

	"synod/engine"
	"synod/engine/declare"
)

// readHashRing returns the hash ring of a state with the first of the keys on it, or else with the key in use.
// It returns nil if there is no ring. A local view shows no fallbacks,
// because its node cannot see them.
func (n *Network) readHashRing(v *View, keys ...string) (ring *engine.HashRing) {
	defer func() {
		if recover() != nil { // a bug in the protocol's code must not crash the screen
			ring = nil
		}
	}()
	if store := declare.Of(n.sys).Store; store != nil && len(keys) > 0 {
		ring = store.PlaceKey(v.World, keys[0])
	} else {
		ring = v.World.HashRing()
	}
	if ring == nil || len(ring.Tokens) == 0 || n.hidden.has(hashRingName) {
		return nil
	}
	if v.isLocalView() {
		ring.Fallbacks = nil
	}
	return ring
}

// fallbackWord returns the name for a node that holds a key in place of a replica.
func (n *Network) fallbackWord() string { return cmp.Or(n.words.Fallback, "fallback") }

// isAmong reports whether one of the nodes is on a host.
func (n *Network) isAmong(h *host, ids []engine.NodeID) bool {
	return slices.ContainsFunc(ids, func(id engine.NodeID) bool { return n.byID[id] == h })
}

// storesCurrentKey reports whether a host stores the key on the hash ring. Without a ring, every host does.
func (f *facts) storesCurrentKey(h *host) bool {
	return f.hashRing == nil || f.net.isAmong(h, f.hashRing.Replicas) || f.net.isAmong(h, f.hashRing.Fallbacks)
}

// isBystander reports whether a host is on the hash ring, but does not store the key in use.
func (f *facts) isBystander(h *host) bool {
	hasKeyInUse := f.hashRing != nil && f.hashRing.Replicas != nil
	return hasKeyInUse && h.group == f.net.peers && !f.storesCurrentKey(h)
}
