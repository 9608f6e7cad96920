package persistent

import (
	"sync"
	"sync/atomic"
)

// Memo caches values that are computed from the immutable object that holds it. The zero value is
// empty.
type Memo struct {
	head atomic.Value // a *memoEntry; an atomic.Pointer would be compiled again in every package that can reach a Memo
}

type memoEntry struct {
	key, value any
	next       *memoEntry
}

func (m *Memo) first() *memoEntry {
	e, _ := m.head.Load().(*memoEntry)
	return e
}

// Load returns the value stored for key.
func (m *Memo) Load(key any) (value any, found bool) {
	for e := m.first(); e != nil; e = e.next {
		if e.key == key {
			return e.value, true
		}
	}
	return nil, false
}

// Store caches a value. If two goroutines store at once, one value may be lost and is computed
// again.
func (m *Memo) Store(key, value any) { m.head.Store(&memoEntry{key, value, m.first()}) }

// Delete forgets the values stored for key. Like Store, it may lose a value that another goroutine
// stores at the same time.
func (m *Memo) Delete(key any) {
	var kept *memoEntry
	for e := m.first(); e != nil; e = e.next {
		if e.key != key {
			kept = &memoEntry{e.key, e.value, kept}
		}
	}
	m.head.Store(kept)
}

var scratchBuffers = sync.Pool{New: func() any { return new([]byte) }}

// WithScratch lends use an empty buffer. use returns the buffer, which it may have grown, and keeps
// no reference to it.
func WithScratch(use func([]byte) []byte) {
	b := scratchBuffers.Get().(*[]byte)
	*b = use((*b)[:0])
	scratchBuffers.Put(b)
}
