package card

import (
	"fmt"

	"synod/engine"
	"synod/paxos/members"
	"synod/quorum/sets"
)

// NoQuorum returns the standing condition that none of the askers can reach a quorum of the group,
// or nil if one can. Without askers, the members ask each other. plural names the members, such as
// "acceptors".
func NoQuorum(w *engine.World, group members.Group, q sets.System, plural string, askers ...engine.NodeID) []engine.Status {
	if len(askers) == 0 {
		askers = group
	}
	var up sets.Set
	for _, id := range group {
		if w.Up(id) {
			up |= group.Bit(id)
		}
	}
	if !q.Has(up) {
		return describeShortfall(up, len(group), q, plural, "up")
	}
	var best sets.Set
	anyUp := false
	for _, id := range askers {
		if !w.Up(id) {
			continue
		}
		linked := group.Linked(w, id)
		if q.Has(linked) {
			return nil
		}
		anyUp = true
		if linked.Size() > best.Size() {
			best = linked
		}
	}
	if !anyUp {
		return nil
	}
	return describeShortfall(best, len(group), q, plural, "reachable")
}

// describeShortfall returns the item "no quorum: 1 of 3 acceptors up, 2 needed".
func describeShortfall(have sets.Set, size int, q sets.System, plural, state string) []engine.Status {
	item := engine.Status{
		Text:   fmt.Sprintf("no quorum: %d of %d %s %s", have.Size(), size, plural, state),
		Short:  fmt.Sprintf("no quorum: %d of %d %s", have.Size(), size, state),
		Blocks: true,
	}
	least, bySize := q.Least()
	if bySize {
		item.Text += fmt.Sprintf(", %d needed", least)
	}
	return []engine.Status{item}
}

// QuorumSizes returns the item "quorum: 2 of 3 acceptors" or, if the two kinds of quorum differ, one that names both,
// such as "promises 4, votes 2 of 5". It returns nil if size alone does not make a quorum.
func QuorumSizes(firstName string, first sets.System, secondName string, second sets.System) []engine.Status {
	firstSize, firstBySize := first.Least()
	secondSize, secondBySize := second.Least()
	if !firstBySize || !secondBySize {
		return nil
	}

	if firstSize != secondSize {
		sizes := fmt.Sprintf("%s %d, %s %d of %d", firstName, firstSize, secondName, secondSize, first.Nodes())
		return []engine.Status{{Text: "quorums: " + sizes, Short: sizes}}
	}
	short := fmt.Sprintf("quorum: %d of %d", firstSize, first.Nodes())
	return []engine.Status{{Text: short + " acceptors", Short: short}}
}

// DisjointQuorums returns the standing condition that a quorum of the first phase can miss one of the
// second, or nil if it cannot.
func DisjointQuorums(first, second sets.System) []engine.Status {
	firstSize, firstBySize := first.Least()
	secondSize, secondBySize := second.Least()
	disjoint := firstSize+secondSize <= first.Nodes()
	if !firstBySize || !secondBySize {
		_, _, disjoint = sets.Apart(first, second)
	}
	if !disjoint {
		return nil
	}
	return []engine.Status{{Text: "quorums need not overlap: a chosen value may be missed", Short: "quorums need not overlap", Risk: true}}
}

// AreMajorities reports whether the quorums of each system are exactly its majorities.
func AreMajorities(systems ...sets.System) bool {
	for _, s := range systems {
		if least, bySize := s.Least(); !bySize || least != s.Nodes()/2+1 {
			return false
		}
	}
	return true
}
