package network

import (
	"slices"
	"strings"
	"unicode/utf8"

	"synod/engine"
	"synod/ui/scene"
)

// This file shrinks the nodes of a store that play no part, when the replicas of the key in use are short of
// lines. A script's nodes are classified once, so its rows do not move. In free play the future is unknown, and
// the rows change when a key with other replicas comes into use.

// hostSet holds the indexes of some hosts, one rune each. Unlike a slice, it can be part of a map key.
type hostSet string

// noHosts is the empty set.
const noHosts hostSet = ""

// with returns the set with h added. The set is a string with one rune for each host, so that it can be a map key.
func (s hostSet) with(h *host) hostSet { return s + hostSet(rune(h.index)) }

// contains reports whether h is in the set, which holds each host's index as a rune.
func (s hostSet) contains(h *host) bool { return strings.ContainsRune(string(s), rune(h.index)) }

// markIdleHosts finds the nodes on a hash ring that neither store a key in use nor get a message in any of the
// given states of a script.
func (n *Network) markIdleHosts(samples []*engine.World) {
	for _, h := range n.peers.hosts {
		h.isIdleInScript = !slices.ContainsFunc(samples, func(w *engine.World) bool {
			ring := n.readHashRing(&View{View: scene.View{World: w}})
			storesKey := ring != nil && (n.isAmong(h, ring.Replicas) || n.isAmong(h, ring.Fallbacks))
			return storesKey || slices.ContainsFunc(w.Flight(), func(m engine.Envelope) bool { return n.byID[m.To] == h })
		})
	}
}

// findShrinkableNodes returns the idle nodes of a store if some active node has fewer lines than it needs.
// Otherwise no row has to shrink, and it returns the empty set.
func (f *frame) findShrinkableNodes() (idle hostSet) {
	if !f.isTableGroup(f.peers) {
		return noHosts
	}

	needed := f.peers.tableHeight()
	lacksLines := false
	for _, h := range f.peers.hosts {
		// A node that a script uses at any time keeps its size, so that the rows do not move.
		mayBeIdle := h.isIdleInScript || (f.peers.isRunUnmeasured && !f.isCutOffFromReplicas(h))
		if mayBeIdle && !f.storesCurrentKey(h) {
			idle = idle.with(h)
		} else if f.plan.slots[h.index].H < needed {
			lacksLines = true
		}
	}

	if !lacksLines {
		return noHosts
	}
	return idle
}

// isCutOffFromReplicas reports whether the picture shows that a host can reach no replica of the key in use. Such
// a host is not idle: it needs room to show that it is cut off.
func (f *frame) isCutOffFromReplicas(h *host) bool {
	if f.hashRing == nil || len(f.hashRing.Replicas) == 0 || f.isLocalView() {
		return false
	}

	cuts := f.cutsOf(f.World)
	isReachable := func(replica engine.NodeID) bool { return !cuts.has(h, f.byID[replica]) }
	return !slices.ContainsFunc(f.hashRing.Replicas, isReachable)
}

// shrinkIdleRows returns a copy of slots in which the idle nodes of a store have given lines to the other nodes.
// The store's table keeps its top, and may grow down to the bottom of the picture.
func (n *Network) shrinkIdleRows(slots []slot, idle hostSet, pictureHeight int) []slot {
	nodes := n.peers.hosts
	y := slots[nodes[0].index].Y
	lines := pictureHeight - y
	idleCount := utf8.RuneCountInString(string(idle))
	activeCount := len(nodes) - idleCount

	// Each idle node keeps one line for its name. It gets a second, for a divider, if the others can spare that.
	activeHeight := min((lines-idleCount)/activeCount, n.peers.tableHeight())
	idleHeight := min((lines-activeCount*activeHeight)/idleCount, 2)

	slots = slices.Clone(slots)
	for _, h := range nodes {
		s := &slots[h.index]
		s.Y = y
		s.H = activeHeight
		if idle.contains(h) {
			s.H = idleHeight
		}
		y += s.H
	}
	return slots
}
