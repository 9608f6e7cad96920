package engine

// trie is an immutable 16-way hash trie. Updates return a new trie that shares structure with the
// old one. The nil trie is empty. It has no methods, since those of a generic type are compiled again in every
// package that can reach a World.
type trie[T any] struct {
	child [16]*trie[T]
	hash  uint64 // the key of a leaf
	value *T     // nil in an inner node
}

// lookUpInTrie returns the value for a hash, or nil.
func lookUpInTrie[T any](t *trie[T], hash uint64) *T {
	for h := hash; t != nil; h >>= 4 {
		if t.value != nil {
			if t.hash == hash {
				return t.value
			}
			return nil
		}
		t = t.child[h&15]
	}
	return nil
}

// setInTrie returns a trie that maps hash to value. A nil value deletes the entry.
func setInTrie[T any](t *trie[T], hash uint64, value *T) *trie[T] {
	return setAtDepth(t, hash, 0, value)
}

// setAtDepth is setInTrie for a subtree that is indexed by the bits of hash from shift upward.
func setAtDepth[T any](t *trie[T], hash uint64, shift uint, value *T) *trie[T] {
	switch {
	case t == nil || (t.value != nil && t.hash == hash):
		if value == nil {
			return nil
		}
		return &trie[T]{hash: hash, value: value}
	case t.value != nil:
		split := &trie[T]{}
		split.child[t.hash>>shift&15] = t
		return setAtDepth(split, hash, shift, value)
	}
	next := *t
	i := hash >> shift & 15
	next.child[i] = setAtDepth(t.child[i], hash, shift+4, value)
	if value == nil && next.child == [16]*trie[T]{} {
		return nil
	}
	return &next
}
