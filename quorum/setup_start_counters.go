package quorum

import (
	"synod/engine"
	"synod/quorum/internal/model"
	"synod/quorum/version"
)

// A start line or an assumption gives one node a vector that counts the writes of others. This file makes those
// writers agree with it.

// reserveWrites makes a replica continue after its writes that the lines mention, even if it does not store them. It
// reports whether that has changed the replica.
func (st *startState) reserveWrites(r replica) (next replica, hasChanged bool) {
	for _, x := range st.dots {
		switch {
		case r.Writer() != x.dot.Node:
		case st.observer.Scheme == version.LastWriter:
			r.Issued = max(r.Issued, x.dot.Count)
		case r.writeCounter(x.key) < x.dot.Count:
			r.DroppedCounters = r.DroppedCounters.With(version.Dot{Node: engine.NodeID(x.key), Count: x.dot.Count})
			hasChanged = true
		}
	}

	for _, e := range st.given {
		var isNoted bool
		r, isNoted = r.noteGivenWrite(e)
		hasChanged = hasChanged || isNoted
	}
	return r, hasChanged
}

// reserveCounts is reserveWrites for a client that counts its own writes.
func (st *startState) reserveCounts(c client) (next client, hasChanged bool) {
	for _, x := range st.dots {
		key := engine.NodeID(x.key)
		if st.observer.Scheme == version.Clients && c.ID == x.dot.Node && c.Counts.At(key) < x.dot.Count {
			c.Counts, hasChanged = c.Counts.With(version.Dot{Node: key, Count: x.dot.Count}), true
		}
	}
	return c, hasChanged
}

// adaptToAssumption implements [engine.Setup.Adapt].
func (st *startState) adaptToAssumption(before, after engine.Node, fx *engine.Effects) engine.Node {
	r, isReplica := after.(replica)
	if isReplica && r.Settings == st.observer.Settings { // this setup has built it, in place of before
		replaced := before.(replica)
		r.Given.HasChanged = r.Given.ByKey.Len() > 0 || replaced.Given != model.GivenWrites{}
		return r.succeed(replaced, fx)
	}
	if !st.observer.Corrections.Has("reserve-assumed-counter") {
		return nil
	}

	var hasChanged bool
	if isReplica {
		r, hasChanged = st.reserveWrites(r)
		r.Given.HasChanged = r.Given.ByKey.Len() > 0 || r.Given.HasChanged
		after = r
	} else {
		after, hasChanged = st.reserveCounts(after.(client))
	}
	if !hasChanged {
		return nil
	}
	fx.Why("reserve-assumed-counter")
	return after
}

// listStoredVersions returns what the replicas store of a key in the state in which the lines are assumed, if any.
func (st *startState) listStoredVersions(key string) (stored []typedVersion) {
	if st.assumedIn == nil || !st.observer.Corrections.Has("reserve-assumed-counter") {
		return nil
	}
	for _, id := range st.observer.Shape.Nodes {
		for _, e := range model.ReplicaOf(st.assumedIn.Node(id)).Store.OfKey(key) {
			stored = append(stored, typedVersion{Object: e.Object})
		}
	}
	return stored
}
