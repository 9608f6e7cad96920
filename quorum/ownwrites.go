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
// E therefore merges soup into its new version. Riak avoids the claim in another way: a vnode without a copy of the key
// starts a new counter (riak_kv_vnode, maybe_new_key_epoch). That would add a column to every vector on the screen.

// keepsOwnWrites reports whether a coordinator's counter is part of the versions that it creates.
func (r replica) keepsOwnWrites() bool {
	return r.Scheme.Counts() && r.Corrections.Has("merge-own-write")
}

// rememberOwnWrites notes an entry that has been handed off, if this node has written to it.
func (r replica) rememberOwnWrites(e entry, fx *engine.Effects) replica {
	if !r.keepsOwnWrites() || e.Object.Clock.At(r.ID) == 0 {
		return r
	}

	fx.Why("remember-own-write", e.Key)
	r.HandedOff = r.HandedOff.With(entry{Key: e.Key, Object: r.Merge(r.HandedOff.Lookup(e.Key, model.OwnCopy), e.Object)})
	return r
}

// withOwnWrites merges into held each version of key with a write of this node that neither held nor the client's context
// covers. Such a version is in another seat, or has been handed off.
func (r replica) withOwnWrites(key string, held version.Object, context version.Vector) version.Object {
	if !r.keepsOwnWrites() {
		return held
	}

	covered := max(held.Clock.At(r.ID), context.At(r.ID))
	for _, e := range slices.Concat(r.Store.OfKey(key), r.HandedOff.OfKey(key)) {
		if e.Object.Clock.At(r.ID) > covered {
			held = r.Merge(held, e.Object)
		}
	}
	return held
}
