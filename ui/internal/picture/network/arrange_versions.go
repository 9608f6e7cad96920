package network

import (
	"cmp"
	"math"
	"slices"

	"synod/engine"
)

// This file measures the versions of a store, to decide whether its replicas can have cards. If a card would show less
// than the table, the store is a table. The measures only grow, so a run changes to the table at most once.

// maxMeasuredKeys is the number of keys that a store lists for its picture.
const maxMeasuredKeys = 4

// versionRoom is the room that the versions of a run need on a replica's card.
type versionRoom struct {
	keys           int // the most that occur
	column, second int // the widths of the widest and the second widest column that a table would have

	lines, namedWidth int // of all keys, with a line for each version and with named vectors

	// packed[k][width] is the number of lines that the k+1 longest keys need in the tightest style, on a card of that
	// inner width. It is noFit if some version is wider.
	packed [maxMeasuredKeys][maxReplicaWidth]uint8
}

const noFit = math.MaxUint8

// makeRoomForVersions notes the room that the replicas need in state w. beside is the other state of a comparison, or nil.
func (n *Network) makeRoomForVersions(w, beside *engine.World) {
	if n.roleGroup == nil {
		return
	}

	keys := n.subjectOf(w).Store.Keys
	contents := n.readContents(&View{World: w, Compared: beside}, nil)

	room := n.versionRoom
	room.keys = max(room.keys, len(keys))
	for _, h := range n.peers.hosts {
		n.measureReplica(&room, contents[h.index], keys)
	}
	if columns := n.measureKeyColumns(contents, keys); len(columns) > 0 {
		room.column = max(room.column, columns[0])
		if len(columns) > 1 {
			room.second = max(room.second, columns[1])
		}
	}

	if room != n.versionRoom {
		n.versionRoom = room
		n.forgetArrangements()
	}
}

// maxMeasuredCards bounds the cache of cards that have been measured.
const maxMeasuredCards = 512

// measureReplica enlarges room for the keys on a replica's card.
func (n *Network) measureReplica(room *versionRoom, c *content, keys []string) {
	format := func(style versionStyle) (stored []storedKey) {
		for _, key := range keys {
			stored = append(stored, n.formatKey(c, Span{Text: key}, style))
		}
		return stored
	}

	fullest := versionStyle{hasKey: true, isNamed: true}
	lines := fullest.layOut(format(fullest), math.MaxInt)
	room.lines, room.namedWidth = max(room.lines, len(lines)), max(room.namedWidth, widest(lines))

	// Most cards repeat the widths of an earlier one, and the rest is slow.
	shape := itoa(len(keys))
	for _, line := range lines {
		shape += " " + itoa(line.Width())
	}
	if n.measuredCards[shape] {
		return
	}
	if n.measuredCards == nil || len(n.measuredCards) == maxMeasuredCards {
		n.measuredCards = map[string]bool{}
	}
	n.measuredCards[shape] = true

	tightest := versionStyle{hasKey: len(keys) > 1, isPacked: true, mayWrap: true}
	stored := format(tightest)
	for width := minReplicaWidth - frameWidth; width < maxReplicaWidth; width++ {
		countLines := func(keys ...storedKey) uint8 {
			if lines := tightest.layOut(keys, width); widest(lines) <= width {
				return uint8(min(len(lines), noFit))
			}
			return noFit
		}

		slices.SortStableFunc(stored, func(a, b storedKey) int { return cmp.Compare(countLines(b), countLines(a)) })
		for k := range room.packed {
			room.packed[k][width] = max(room.packed[k][width], countLines(stored[:min(k+1, len(stored))]...))
		}
	}
}

// measureKeyColumns returns the width of each key's widest version, widest first. Remarks such as "2 siblings" do not
// count, because a table has them beside its columns.
func (n *Network) measureKeyColumns(contents []*content, keys []string) []int {
	widths := make([]int, len(keys))
	for _, h := range n.peers.hosts {
		for _, r := range contents[h.index].rows {
			if k := slices.Index(keys, r.key); k >= 0 && r.isVersion() {
				widths[k] = max(widths[k], n.formatStoredVersion(&r, versionStyle{}).Width())
			}
		}
	}
	slices.Sort(widths)
	slices.Reverse(widths)
	return widths
}

// leastVersionLines returns the lines in which a card of a width shows as many keys as the table would.
func (a *arranger) leastVersionLines(cardWidth int) int {
	const rightEdge = 1
	room := a.net.versionRoom
	tableWidth := a.newRowStack(stackedClients).cardWidth - a.net.peers.textIndent() - rightEdge - minRemarkWidth
	columns := 1 + (tableWidth-room.column)/(cmp.Or(room.second, room.column)+keyGap)

	keys := max(1, min(columns, room.keys, maxMeasuredKeys))
	return max(1, int(room.packed[keys-1][cardWidth-frameWidth]))
}

// usualVersionLines returns the lines for which a replica's card asks. Without a script, siblings must be expected.
func (n *Network) usualVersionLines() int {
	if n.peers.knowsOnlyInitialState {
		return max(2, n.versionRoom.lines)
	}
	return max(1, n.versionRoom.lines)
}
