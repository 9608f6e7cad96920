package engine

import (
	"iter"
	"slices"

	"synod/internal/persistent"
)

// Fact is an event that a protocol records for properties to check, such as a vote, a promise or a
// chosen value. Facts are history variables: nodes cannot read them and they are never retracted,
// so "chosen" can be defined by all votes ever cast.
type Fact struct {
	Kind  string // declared in Protocol.Facts
	Node  NodeID // the node that recorded it; "" for a derived fact
	Key   string // its subject, such as a ballot, slot or request
	Value string
}

// hash returns the fact's contribution to a fingerprint, and the scratch buffer for reuse.
func (f Fact) hash(scratch []byte) (uint64, []byte) {
	b := AppendString(scratch[:0], f.Kind)
	b = AppendString(b, string(f.Node))
	b = AppendString(b, f.Key)
	b = AppendString(b, f.Value)
	return hashPart(domainFact, 0, b), b
}

// Facts is an immutable, grow-only set of facts. The zero value is empty.
type Facts struct {
	byKey    *trie[factList] // lists of the facts with the same kind and key
	byFact   *trie[factList] // indexes the facts of byKey lists that are longer than maxLinearFacts
	kinds    []factsOfKind
	n        int
	fresh    []Fact            // facts of the step in progress, not yet indexed
	protocol *Protocol         // declares the kinds
	onRead   func(kind string) // see Watched; usually nil
}

type factsOfKind struct {
	kind     string
	head     *factList
	greatest []Fact // the greatest fact of each node, if the kind has an order
}

type factList struct {
	fact Fact
	next *factList       // the next older fact
	n    int             // length of the list from here
	memo persistent.Memo // summaries of the list from here; see FactFold
}

// maxLinearFacts is the length up to which a factList is searched linearly.
const maxLinearFacts = 8

func (l *factList) prepend(f Fact) *factList {
	if l == nil {
		return &factList{fact: f, n: 1}
	}
	return &factList{fact: f, next: l, n: l.n + 1}
}

func (l *factList) contains(f Fact) bool {
	for ; l != nil; l = l.next {
		if l.fact == f {
			return true
		}
	}
	return false
}

// Len returns the number of facts.
func (fs Facts) Len() int {
	fs.noteRead("")
	return fs.n + len(fs.fresh)
}

// With yields the facts with the given kind and key, newest first.
func (fs Facts) With(kind, key string) iter.Seq[Fact] {
	return func(yield func(Fact) bool) {
		fs.noteRead(kind)
		for i := len(fs.fresh) - 1; i >= 0; i-- {
			if f := fs.fresh[i]; f.Kind == kind && f.Key == key && !yield(f) {
				return
			}
		}
		for l := lookUpInTrie(fs.byKey, hashKindAndKey(kind, key)); l != nil; l = l.next {
			if l.fact.Kind == kind && l.fact.Key == key && !yield(l.fact) {
				return
			}
		}
	}
}

// Of yields the facts of a kind, newest first.
func (fs Facts) Of(kind string) iter.Seq[Fact] {
	return func(yield func(Fact) bool) {
		fs.noteRead(kind)
		for i := len(fs.fresh) - 1; i >= 0; i-- {
			if fs.fresh[i].Kind == kind && !yield(fs.fresh[i]) {
				return
			}
		}
		for l := fs.listOfKind(kind); l != nil; l = l.next {
			if !yield(l.fact) {
				return
			}
		}
	}
}

// Top returns the greatest fact of a kind that a node has recorded, as ordered by FactKind.Less. It
// returns false if there is none.
func (fs Facts) Top(kind string, node NodeID) (top Fact, found bool) {
	fs.noteRead(kind)
	for _, k := range fs.kinds {
		for _, f := range k.greatest {
			if k.kind == kind && f.Node == node {
				top, found = f, true
			}
		}
	}
	less := fs.lessFunc(kind)
	for _, f := range fs.fresh {
		if f.Kind == kind && f.Node == node && less != nil && (!found || less(top, f)) {
			top, found = f, true
		}
	}
	return top, found
}

// lessFunc returns the order that a kind of fact declares, or nil.
func (fs Facts) lessFunc(kind string) func(a, b Fact) bool {
	if fs.protocol == nil {
		return nil
	}
	if k := fs.protocol.Fact(kind); k != nil {
		return k.Less
	}
	return nil
}

// updateGreatest returns the greatest fact of each node after adding f. It does not modify tops.
func updateGreatest(tops []Fact, f Fact, less func(a, b Fact) bool) []Fact {
	if less == nil {
		return nil
	}
	i := slices.IndexFunc(tops, func(t Fact) bool { return t.Node == f.Node })
	switch {
	case i < 0:
		return append(slices.Clip(tops), f)
	case less(tops[i], f):
		tops = slices.Clone(tops)
		tops[i] = f
	}
	return tops
}

// Count returns the number of facts of a kind.
func (fs Facts) Count(kind string) int {
	n := 0
	for _, f := range fs.fresh {
		if f.Kind == kind {
			n++
		}
	}
	if l := fs.listOfKind(kind); l != nil {
		n += l.n
	}
	return n
}

// Has reports whether the set contains f.
func (fs Facts) Has(f Fact) bool {
	fs.noteRead(f.Kind)
	if slices.Contains(fs.fresh, f) {
		return true
	}
	l := lookUpInTrie(fs.byKey, hashKindAndKey(f.Kind, f.Key))
	if l != nil && l.n > maxLinearFacts {
		t, _ := f.hash(nil)
		l = lookUpInTrie(fs.byFact, t)
	}
	return l.contains(f)
}

func (fs Facts) listOfKind(kind string) *factList {
	fs.noteRead(kind)
	for _, k := range fs.kinds {
		if k.kind == kind {
			return k.head
		}
	}
	return nil
}

func hashKindAndKey(kind, key string) uint64 {
	var buf [64]byte
	b := AppendString(buf[:0], kind)
	return hashPart(domainFact, 1, append(b, key...))
}

// maxFreshFacts is the number of facts of one step above which they are indexed.
const maxFreshFacts = 32

// extend makes the set include the facts of the step in progress. base is the size of the set
// before the step.
func (fs *Facts) extend(base int, ofStep []Fact) {
	fs.fresh = ofStep[fs.n-base:]
	if len(fs.fresh) > maxFreshFacts {
		*fs = fs.And(fs.fresh)
		fs.fresh = nil
	}
}

// withFact returns the set with f added. f must not be in the set.
func (fs Facts) withFact(f Fact) Facts {
	hash := hashKindAndKey(f.Kind, f.Key)
	about := lookUpInTrie(fs.byKey, hash).prepend(f)
	fs.byKey, fs.byFact = setInTrie(fs.byKey, hash, about), indexLongList(fs.byFact, about)
	fs.n++
	kinds := make([]factsOfKind, len(fs.kinds), len(fs.kinds)+1)
	copy(kinds, fs.kinds)
	for i := range kinds {
		if kinds[i].kind == f.Kind {
			kinds[i].head = kinds[i].head.prepend(f)
			kinds[i].greatest = updateGreatest(kinds[i].greatest, f, fs.lessFunc(f.Kind))
			fs.kinds = kinds
			return fs
		}
	}
	fs.kinds = append(kinds, factsOfKind{f.Kind, (*factList)(nil).prepend(f), updateGreatest(nil, f, fs.lessFunc(f.Kind))})
	return fs
}

// indexLongList adds the head of l to the index if l is longer than maxLinearFacts, and all of l if
// it has just crossed that length.
func indexLongList(n *trie[factList], l *factList) *trie[factList] {
	if l.n <= maxLinearFacts {
		return n
	}
	for more := l.n == maxLinearFacts+1; l != nil; l = l.next {
		t, _ := l.fact.hash(nil)
		n = setInTrie(n, t, lookUpInTrie(n, t).prepend(l.fact))
		if !more {
			break
		}
	}
	return n
}
