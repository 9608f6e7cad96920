package quorum

import (
	"slices"

	"synod/engine"
	"synod/quorum/merkle"
)

func (s *settings) panels() []engine.Panel {
	panels := []engine.Panel{
		{ID: "trees", Title: "Merkle trees", Draw: s.drawTrees},
		{ID: "ring", Title: "ring", Draw: s.drawRing},
		{ID: "arithmetic", Title: "quorum arithmetic", Draw: s.drawArithmetic},
	}
	if s.totalReplicas() == 3 && !s.askEnough {
		panels = append(panels, engine.Panel{ID: "decisions", Title: "reads with not-found replies", Draw: s.drawDecisions})
	}
	return panels
}

// storedKeys returns the sorted keys that any node stores.
func (s *settings) storedKeys(w *engine.World) []string {
	var keys []string
	for _, id := range s.shape.Nodes {
		for _, e := range w.Node(id).(replica).store.list() {
			if i, found := slices.BinarySearch(keys, e.key); !found {
				keys = slices.Insert(keys, i, e.key)
			}
		}
	}
	return keys
}

// drawTrees draws the differences between the Merkle trees of the selected replica and of each peer
// that shares keys with it.
func (s *settings) drawTrees(w *engine.World, selected engine.NodeID) engine.Doc {
	r, ok := w.Node(selected).(replica)
	if !ok {
		r = w.Node(s.shape.Nodes[0]).(replica)
	}
	doc := engine.Doc{engine.Text{
		{Text: "Hashes of the keys that "},
		{Text: string(r.id), Node: r.id},
		{Text: " shares with other nodes: root, buckets, segments, keys. Expanded where they differ."},
	}}
	for _, id := range s.shape.Nodes {
		if id == r.id {
			continue
		}
		mine, theirs := merkle.Of(r.sharedKeys(id)), merkle.Of(w.Node(id).(replica).sharedKeys(r.id))
		if mine.Root() != "-" || theirs.Root() != "-" {
			doc = append(doc, drawTree(id, mine, theirs))
		}
	}
	if len(doc) == 1 {
		doc = append(doc, engine.Text{{Text: "It shares no key with another node yet."}})
	}
	return doc
}

func drawTree(peer engine.NodeID, mine, theirs merkle.Tree) engine.Tree {
	top := engine.Tree{Label: hashLabel(string(peer)+": root", mine.Root(), theirs.Root())}
	top.Label.Node = peer
	for _, b := range merkle.Differ(mine.Buckets(), theirs.Buckets()) {
		bucket := engine.Tree{Label: hashLabel("bucket "+hexDigit(b), mine.Buckets()[b], theirs.Buckets()[b])}
		for _, s := range merkle.Differ(mine.Bucket(b), theirs.Bucket(b)) {
			i := b*merkle.Width + s
			segment := engine.Tree{Label: hashLabel("segment "+hexDigit(i), mine.Bucket(b)[s], theirs.Bucket(b)[s])}
			for _, key := range merkle.Unlike(mine[i], theirs[i]) {
				segment.Below = append(segment.Below, engine.Tree{Label: engine.Span{Text: key, Mark: true}})
			}
			bucket.Below = append(bucket.Below, segment)
		}
		top.Below = append(top.Below, bucket)
	}
	return top
}

// hashLabel labels a tree node with the local hash and, if it differs, the peer's.
func hashLabel(what, mine, theirs string) engine.Span {
	if mine == theirs {
		return engine.Span{Text: what + " " + mine + ", equal"}
	}
	return engine.Span{Text: what + " " + mine + ", peer has " + theirs}
}
