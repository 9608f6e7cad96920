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
