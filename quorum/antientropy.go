package quorum

import (
	"strings"

	"synod/engine"
	"synod/internal/prose"
	"synod/quorum/merkle"
)

// Anti-entropy. Two replicas compare Merkle trees of the keys that they share, top down: the root,
// the buckets, the segments of each differing bucket, and the keys of each differing segment. Each
// side replies with its own hashes one level below a difference, so neither keeps any state.
//
// Source: Dynamo §4.7; riak_core hashtree.

// sharedKeys returns the stored keys that both this node and peer replicate, with their digests.
func (r replica) sharedKeys(peer engine.NodeID) []merkle.Key {
	var keys []merkle.Key
	for _, e := range r.store.list() {
		if e.seat == "" && r.isReplica(r.id, e.key, r.view) && r.isReplica(peer, e.key, r.view) {
			keys = append(keys, merkle.Key{Name: e.key, Digest: e.object.Digest()})
		}
	}
	return keys
}

// startExchange starts anti-entropy with peer by sending the root hash.
func (r replica) startExchange(id string, peer engine.NodeID, fx *engine.Effects) {
	t := merkle.Of(r.sharedKeys(peer))
	fx.Why("exchange", string(peer), t.Root())
	if r.view.epoch > 0 { // lets a peer catch up on a ring change that it missed
		fx.Send(peer, ringUpdate{r.view})
	}
	fx.Send(peer, tree{id, "root", t.Root()})
}

// onTree compares the received hashes with the local ones and descends where they differ.
func (r replica) onTree(from engine.NodeID, m tree, fx *engine.Effects) replica {
	t := merkle.Of(r.sharedKeys(from))
	theirs := strings.Fields(m.hashes)
	switch level, at, _ := strings.Cut(m.at, ":"); level {
	case "root":
		if theirs[0] == t.Root() {
			fx.Why("trees-agree", string(from), t.Root())
			return r
		}
		r.sendSubtree(from, tree{m.id, "buckets", strings.Join(t.Buckets(), " ")}, t.Root(), theirs[0], fx)
	case "buckets":
		for _, b := range merkle.Differ(theirs, t.Buckets()) {
			r.sendSubtree(from, tree{m.id, "segments:" + hexDigit(b), strings.Join(t.Bucket(b), " ")}, t.Buckets()[b], theirs[b], fx)
		}
	case "segments":
		b := parseHexDigit(at)
		for _, s := range merkle.Differ(theirs, t.Bucket(b)) {
			r.sendSubtree(from, tree{m.id, "keys:" + hexDigit(b*merkle.Width+s), formatKeyDigests(t[b*merkle.Width+s])}, t.Bucket(b)[s], theirs[s], fx)
		}
	case "keys":
		for _, key := range merkle.Unlike(t[parseHexDigit(at)], parseKeyDigests(theirs)) {
			if r.isReplica(r.id, key, r.view) {
				r.whyKeyDiffers(key, from, parseKeyDigests(theirs), fx)
				fx.Fact("differs", key, string(from))
				fx.Send(from, swap{m.id, key, r.ownObject(key), true})
			}
		}
	}
	return r
}

// sendSubtree replies with the hashes below a tree node that differs.
func (r replica) sendSubtree(to engine.NodeID, m tree, mine, theirs string, fx *engine.Effects) {
	fx.Why("trees-differ", string(to), m.at, mine, theirs)
	fx.Send(to, m)
}

// onSwap handles the last step of anti-entropy, in which two replicas exchange their versions of a key. It merges
// the peer's version. If the peer has asked for a reply and lacks part of the result, it sends the result back.
func (r replica) onSwap(from engine.NodeID, m swap, now int64, fx *engine.Effects) replica {
	if !m.object.Empty() {
		r = r.storeVersion(entry{key: m.key, since: now, object: m.object}, storeNarration{}, fx)
	}
	if held := r.ownObject(m.key); m.ask && !held.Equal(m.object) {
		fx.Why("swap-back", m.key, string(from), held.String())
		fx.Send(from, swap{id: m.id, key: m.key, object: held})
	}
	return r
}

func hexDigit(n int) string { return string("0123456789abcdef"[n]) }

func parseHexDigit(text string) int { return max(0, strings.Index("0123456789abcdef", text)) }

func formatKeyDigests(keys []merkle.Key) string {
	return prose.JoinFunc(keys, " ", func(k merkle.Key) string { return k.Name + "=" + k.Digest })
}

func parseKeyDigests(words []string) []merkle.Key {
	var keys []merkle.Key
	for _, w := range words {
		i := strings.LastIndex(w, "=")
		keys = append(keys, merkle.Key{Name: w[:i], Digest: w[i+1:]})
	}
	return keys
}
