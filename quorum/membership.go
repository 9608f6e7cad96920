package quorum

import (
	"cmp"
	"slices"
	"strconv"

	"synod/engine"
	"synod/internal/prose"
	"synod/quorum/ring"
	"synod/quorum/version"
)

// view is a node's view of the ring membership. The higher epoch wins.
type view struct {
	epoch   int
	members ring.Members
}

func (v view) format() string { return strconv.Itoa(v.epoch) + " " + spaceList(v.members) }

func (v view) appendTo(b []byte) []byte {
	return appendIDs(engine.AppendInt(b, int64(v.epoch)), v.members)
}

func (v view) has(n engine.NodeID) bool { return slices.Contains(v.members, n) }

// with returns the next view, in which n has joined.
func (v view) with(n engine.NodeID) view {
	return view{v.epoch + 1, append(slices.Clone(v.members), n)}
}

// without returns the next view, in which n has left.
func (v view) without(n engine.NodeID) view {
	return view{v.epoch + 1, slices.DeleteFunc(slices.Clone(v.members), func(m engine.NodeID) bool { return m == n })}
}

// isReplica reports whether n is on the key's preference list in view v.
func (s *settings) isReplica(n engine.NodeID, key string, v view) bool {
	return ring.Seated(s.primarySeats(key, v), n)
}

// ringChange is a join or leave that is waiting for its data transfers.
type ringChange struct {
	next      view
	transfers []string // outstanding transfers: "NODE" for a join, "NODE KEY" for a leave
}

func (c ringChange) isPending() bool { return len(c.next.members) > 0 }

// join pulls this node's future keys from every member before it announces the new ring. With the
// rule transfer-first off, it announces at once and serves keys that it does not have.
func (r replica) join(id string, fx *engine.Effects) replica {
	next := r.view.with(r.id)
	if !r.transferFirst {
		fx.Why("join-empty", prose.List(next.members))
		return r.announceView(next, fx)
	}
	r.change = ringChange{next, prose.Strings(r.view.members)}
	fx.Why("join", prose.List(r.view.members))
	for _, m := range r.view.members {
		fx.Send(m, pull{id})
	}
	return r
}

// onPull sends a joining node the keys that it will replicate.
func (r replica) onPull(from engine.NodeID, m pull, fx *engine.Effects) replica {
	next := r.view.with(from)
	var moved []entry
	for _, e := range r.store.list() {
		if e.object.Empty() { // its text has no vector
			e.object = version.Object{}
		}
		if e.seat == "" && r.isReplica(from, e.key, next) {
			moved = append(moved, entry{key: e.key, object: e.object})
		}
	}
	fx.Why("give", string(from), strconv.Itoa(len(moved)), prose.Count(len(moved), "key", "keys"))
	fx.Send(from, pulled{m.id, moved})
	return r
}

// onPulled stores the keys from one member. The last reply completes the join.
func (r replica) onPulled(from engine.NodeID, m pulled, now int64, fx *engine.Effects) replica {
	for _, e := range m.entries {
		e.since = now
		r = r.storeVersion(e, storeNarration{}, fx)
	}
	return r.finishTransfer(string(from), fx)
}

// finishTransfer marks one transfer as done and announces the new ring after the last one.
func (r replica) finishTransfer(transfer string, fx *engine.Effects) replica {
	i := slices.Index(r.change.transfers, transfer)
	if i < 0 {
		return r
	}
	r.change.transfers = slices.Delete(slices.Clone(r.change.transfers), i, i+1)
	if len(r.change.transfers) > 0 {
		return r
	}
	next := r.change.next
	r.change = ringChange{}
	fx.Why("all-moved", prose.List(next.members))
	return r.announceView(next, fx)
}

// leave hands this node's keys to their new replicas before it announces the new ring. With the
// rule transfer-first off, it announces at once.
func (r replica) leave(fx *engine.Effects) replica {
	next := r.view.without(r.id)
	if !r.transferFirst {
		fx.Why("leave-at-once", prose.List(next.members))
		return r.announceView(next, fx)
	}
	r.change = ringChange{next: next}
	var gives []string
	for _, e := range r.store.list() {
		if e.seat != "" {
			continue
		}
		for _, n := range r.newReplicas(e.key, next) {
			fx.Send(n, handoff{e.key, e.object})
			r.change.transfers = append(r.change.transfers, string(n)+" "+e.key)
			gives = append(gives, e.key+" to "+string(n))
		}
	}
	fx.Why("leave", cmp.Or(prose.List(gives), "nothing"))
	if len(r.change.transfers) == 0 {
		r.change = ringChange{}
		return r.announceView(next, fx)
	}
	return r
}

// newReplicas returns the nodes that replicate key in the next view but not in the current one.
func (r replica) newReplicas(key string, next view) []engine.NodeID {
	return slices.DeleteFunc(r.replicasOf(key, next), func(n engine.NodeID) bool { return r.isReplica(n, key, r.view) })
}

// announceView sends v to all other nodes and adopts it.
func (r replica) announceView(v view, fx *engine.Effects) replica {
	for _, n := range r.shape.Nodes {
		if n != r.id {
			fx.Send(n, ringUpdate{v})
		}
	}
	return r.adoptView(v, fx)
}

// onRingUpdate adopts a newer view, or answers an older one with its own.
func (r replica) onRingUpdate(from engine.NodeID, v view, fx *engine.Effects) replica {
	if v.epoch < r.view.epoch {
		fx.Send(from, ringUpdate{r.view})
	}
	return r.adoptView(v, fx)
}

// adoptView switches to the ring membership v, if v is newer than the node's own view. The keys that the node no
// longer replicates become hints for their new replicas.
func (r replica) adoptView(v view, fx *engine.Effects) replica {
	if v.epoch <= r.view.epoch {
		fx.Why("old-ring", strconv.Itoa(v.epoch), strconv.Itoa(r.view.epoch))
		return r
	}

	oldView := r.view
	r.view = v
	fx.Why("new-ring", prose.List(v.members))
	fx.Fact("ring", strconv.Itoa(v.epoch), spaceList(v.members))

	// The user can switch the rule transfer-first off, to see a ring change that moves no data.
	if !r.transferFirst {
		return r
	}
	return r.convertMovedKeysToHints(oldView, fx)
}

// convertMovedKeysToHints runs after the ring has changed from oldView to r.view. It turns the keys that this node no
// longer replicates into hints, which it will hand off. Dropping them could lose a late write that has reached no
// other node.
func (r replica) convertMovedKeysToHints(oldView view, fx *engine.Effects) replica {
	for _, e := range r.store.list() {
		hasMoved := e.isOwnCopy() && !r.isReplica(r.id, e.key, r.view)
		if !hasMoved {
			continue
		}

		wasReplica := func(id engine.NodeID) bool { return r.isReplica(id, e.key, oldView) }
		addedReplicas := slices.DeleteFunc(r.replicasOf(e.key, r.view), wasReplica)
		if len(addedReplicas) == 0 {
			continue // no node has taken over the key, so a hint would have no recipient, and the copy stays
		}

		// A hint for one added replica is enough to keep the write from being lost.
		hint := e.asHintFor(addedReplicas[0])
		r = r.dropEntry(e.key, ownCopy)
		r = r.storeVersion(hint, storeNarration{isSilent: true}, fx)
	}
	return r
}

// latestView returns the view with the highest epoch on any node.
func (s *settings) latestView(w *engine.World) view {
	newest := s.start
	for _, id := range s.shape.Nodes {
		if v := w.Node(id).(replica).view; v.epoch > newest.epoch {
			newest = v
		}
	}
	return newest
}
