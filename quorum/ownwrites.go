package quorum

import (
	"slices"

	"synod/engine"
	"synod/quorum/internal/model"
	"synod/quorum/version"
)

// A node has one counter for a key, whichever seat it fills. So each of its writes gets a vector that covers its earlier
// ones, and a version that lacked their values would claim to have replaced them:
//
//	E, a fallback for B, writes soup [E:1], and hands it off to B.
//	In the next outage E writes pear [E:2], for a client that has not seen soup.
//
// E therefore merges soup into its new version. It does the same if a start line or an assumption has given soup [E:1]
// to another node. Riak avoids the claim in another way: a vnode without a copy of the key starts a new counter
// (riak_kv_vnode, maybe_new_key_epoch). That adds a column to the vectors on the screen, so a node here does it only when
// it has lost its writes for good; see succeed.

// keepsOwnWrites reports whether a coordinator's counter is part of the versions that it creates.
func (r replica) keepsOwnWrites() bool {
	return r.Scheme.Counts() && r.Corrections.Has("merge-own-write")
}

// rememberOwnWrites notes an entry that has been handed off, if this node has written to it.
func (r replica) rememberOwnWrites(e entry, fx *engine.Effects) replica {
	if !r.keepsOwnWrites() || e.Object.Clock.At(r.Writer()) == 0 {
		return r
	}

	fx.Why("remember-own-write", e.Key)
	r.HandedOff = r.HandedOff.With(entry{Key: e.Key, Object: r.Merge(r.HandedOff.Lookup(e.Key, model.OwnCopy), e.Object)})
	return r
}

// withOwnWrites merges into held each version of key with a write of this node that neither held nor the client's context
// covers. Such a version is in another seat, has been handed off, or was given to another node.
func (r replica) withOwnWrites(key string, held version.Object, context version.Vector, fx *engine.Effects) version.Object {
	if !r.keepsOwnWrites() {
		return held
	}

	writer := r.Writer()
	covered := max(held.Clock.At(writer), context.At(writer))
	for _, e := range slices.Concat(r.Store.OfKey(key), r.HandedOff.OfKey(key)) {
		if e.Object.Clock.At(writer) > covered {
			held = r.Merge(held, e.Object)
		}
	}

	if given := r.Given.Lookup(key, model.OwnCopy); given.Clock.At(writer) > max(covered, held.Clock.At(writer)) {
		fx.Why("recall-given-write", key)
		held = r.Merge(held, given)
	}
	return held
}

// noteGivenWrite notes a version that another node was given, if it counts a write of this node that this node does not
// store. It reports whether it does.
func (r replica) noteGivenWrite(e entry) (next replica, isNoted bool) {
	isStored := r.OwnObject(e.Key).Clock.At(r.Writer()) >= e.Object.Clock.At(r.Writer())
	if isStored || !r.keepsOwnWrites() || !r.Corrections.Has("recall-given-write") {
		return r, false
	}

	r.Given.Entries = r.Given.With(entry{Key: e.Key, Object: r.Merge(r.Given.Lookup(e.Key, model.OwnCopy), e.Object)})
	return r, true
}

// purgeEntry drops a deleted entry. It also forgets a given version of that key, which the next write would bring back.
func (r replica) purgeEntry(key, seat string) replica {
	if !r.Given.Lookup(key, model.OwnCopy).Empty() {
		r.Given = model.GivenWrites{Entries: r.Given.Without(key, model.OwnCopy), HasChanged: true}
	}
	return r.dropEntry(key, seat)
}

// succeed returns r as the successor of the state before, whose data is gone. If r lacks writes of before, it takes a
// new identity. Counting from 1 again would repeat their dots, and counting on would claim to have replaced them.
//
// Source: riak_kv_vnode, maybe_new_key_epoch.
func (r replica) succeed(before replica, fx *engine.Effects) replica {
	if r.Issued < before.Issued && r.Corrections.Has("later-timestamp") { // a clock is not on the disk
		fx.Why("later-timestamp")
		r.Issued = before.Issued
	}

	if before.CounterLosses > 0 {
		r = r.withCounterLosses(before.CounterLosses)
	}
	if r.Counts() && r.lacksWritesOf(before) && r.Corrections.Has("new-identity") {
		r = r.withCounterLosses(before.CounterLosses + 1)
		fx.Why("new-identity", string(r.Writer()))
	}
	return r
}

// withCounterLosses returns r with another identity, and without what it remembers for its present one.
func (r replica) withCounterLosses(n int) replica {
	r.CounterLosses, r.DroppedCounters, r.Given = n, nil, model.GivenWrites{}
	return r
}

// lacksWritesOf reports whether an earlier state of this node had counted further for some key.
func (r replica) lacksWritesOf(before replica) bool {
	isAhead := func(key string) bool { return before.writeCounter(key) > r.writeCounter(key) }
	return slices.ContainsFunc(before.Store.List(), func(e entry) bool { return isAhead(e.Key) }) ||
		slices.ContainsFunc(before.DroppedCounters, func(d version.Dot) bool { return isAhead(string(d.Node)) })
}
