package engine

import (
	"slices"

	"synod/internal/persistent"
)

// A hash cannot be resumed when a node or a fact's text grows, because it begins with the length.
// Large parts are therefore left out of World.fp, and hashed only if the fingerprint is asked for.

// Growing is a node whose state grows with the run, such as one that keeps a log. Once it is large,
// a step calls neither its AppendTo nor its Fields, so that the cost of the step does not grow too.
// Property.OnNode then sees every input to the node, including those that change nothing.
type Growing interface {
	// Entries returns the number of entries in its log or store.
	Entries() int
}

// The sizes above which hashing is deferred.
const (
	maxEagerEntries   = 48
	maxEagerFactBytes = 512
)

func isLarge(n Node) bool {
	g, ok := n.(Growing)
	return ok && g.Entries() > maxEagerEntries
}

// rehash updates the hash of a changed slot of node n, or defers it. It returns the scratch buffer
// for reuse.
func (s *slot) rehash(n int, scratch []byte) []byte {
	s.hash, s.deferred = 0, nil
	if isLarge(s.node) {
		s.deferred = &persistent.Memo{}
	} else {
		s.hash, scratch = hashSlot(n, *s, scratch)
	}
	return scratch
}

// deferredHash returns the part of the hash of node n's slot that s.hash omits.
func (s *slot) deferredHash(n int) uint64 {
	if s.deferred == nil {
		return 0
	}
	if cached, found := s.deferred.Load(nil); found {
		return cached.(uint64)
	}
	hash := hashWithScratch(func(b []byte) (uint64, []byte) { return hashSlot(n, *s, b) })
	s.deferred.Store(nil, hash)
	return hash
}

// fullHash returns the hash of node n's slot.
func (s *slot) fullHash(n int) uint64 { return s.hash + s.deferredHash(n) }

// longFact is a linked list of the facts whose hashing is deferred, newest first.
type longFact struct {
	fact Fact
	prev *longFact
	sum  persistent.Memo
}

// hashSum returns the sum of the hashes of the facts in the list.
func (l *longFact) hashSum() (sum uint64) {
	var missing []*longFact
	for ; l != nil; l = l.prev {
		if cached, found := l.sum.Load(nil); found {
			sum = cached.(uint64)
			break
		}
		missing = append(missing, l)
	}
	for _, l := range slices.Backward(missing) {
		sum += hashWithScratch(l.fact.hash)
		l.sum.Store(nil, sum)
	}
	return sum
}

// hashWithScratch calls hash with a borrowed scratch buffer.
func hashWithScratch(hash func(scratch []byte) (uint64, []byte)) (result uint64) {
	persistent.WithScratch(func(b []byte) []byte {
		result, b = hash(b)
		return b
	})
	return result
}
