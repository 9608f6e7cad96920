package persistent

import "slices"

// maxCachedBytes limits the encoding that one node caches. A change replaces a node on every level,
// so without a limit each version could keep a copy of the whole map's bytes.
const maxCachedBytes = 4096

type encoder func([]byte, item) []byte

func (t tree) appendItems(b []byte, encode encoder) []byte {
	if t.root == nil {
		return b
	}
	return t.root.appendItems(b, encode, true)
}

// appendItems appends the encoding of all items below n, and caches it. The last node of a level
// caches nothing, because the next version of a growing map replaces it.
func (n *node) appendItems(b []byte, encode encoder, isLast bool) []byte {
	if cached, isCached := n.encoded.Load().([]byte); isCached {
		return append(b, cached...)
	}

	start := len(b)
	for _, it := range n.items {
		b = encode(b, it)
	}
	for i := range n.children {
		b = n.children[i].child().appendItems(b, encode, isLast && i == len(n.children)-1)
	}

	if !isLast && len(b)-start <= maxCachedBytes {
		n.encoded.Store(slices.Clone(b[start:]))
	}
	return b
}
