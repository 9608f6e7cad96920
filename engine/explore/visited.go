package explore

import (
	"sync"
	"sync/atomic"
)

// visitedSet is a concurrent hash set of fingerprints, each with its parent's. Workers claim free
// slots by compare-and-swap; only growing the table excludes them.
type visitedSet struct {
	mu      sync.RWMutex     // read-locked to add, write-locked to grow
	chunks  [][]visitedEntry // the slots, in chunks that can be rehashed and freed one at a time
	mask    uint64           // number of slots - 1
	n       atomic.Int64     // number of fingerprints
	reserve int              // slots reserved for batches that are being added

	workers int
}

func newVisitedSet(workers int) *visitedSet {
	return &visitedSet{reserve: workers * maxBatch, workers: workers}
}

// visitedEntry is a fingerprint and its parent's. The low tagBits of parent are replaced by the tag
// of the level in which the entry was added.
type visitedEntry struct{ fp, parent uint64 }

const (
	tagBits      = 8
	tagMask      = 1<<tagBits - 1
	initialSlots = 1 << 10
	chunkBits    = 20
	chunkSize    = 1 << chunkBits
	largeSet     = 1 << 22
)

// A level's tag is between 1 and tagCycle. staleTag marks entries from before the tags wrapped
// around.
const (
	tagCycle = 254
	staleTag = 255
)

// levelTag returns the one-byte tag of a level. Tags repeat every tagCycle levels; see beginLevel.
func levelTag(level int) uint8 { return uint8(level%tagCycle) + 1 }

// beginLevel is called before a level is expanded. When the tags wrap around, it marks all entries
// stale, so that none appears to belong to a new level.
func (v *visitedSet) beginLevel(level int) {
	if level%tagCycle != 0 {
		return
	}
	for e := range v.allEntries {
		e.parent |= staleTag
	}
}

// beginBatch makes room for up to maxBatch calls of add and keeps the table from growing until
// endBatch, which takes the number of new fingerprints.
func (v *visitedSet) beginBatch() {
	v.mu.RLock()
	for v.needsGrowth() {
		// A read lock cannot be upgraded, so another worker may grow the table in between.
		v.mu.RUnlock()
		v.mu.Lock()
		if v.needsGrowth() {
			v.grow()
		}
		v.mu.Unlock()
		v.mu.RLock()
	}
}

func (v *visitedSet) endBatch(fresh int) {
	v.n.Add(int64(fresh))
	v.mu.RUnlock()
}

// needsGrowth reports whether the load factor could exceed 3/4 once all workers have added a batch.
func (v *visitedSet) needsGrowth() bool {
	return len(v.chunks) == 0 || (int(v.n.Load())+v.reserve)*4 > int(v.mask)*3
}

func (v *visitedSet) slotAt(i uint64) *visitedEntry { return &v.chunks[i>>chunkBits][i&(chunkSize-1)] }

// allEntries iterates over the entries. It must not run concurrently with add.
func (v *visitedSet) allEntries(yield func(*visitedEntry) bool) {
	for _, chunk := range v.chunks {
		for i := range chunk {
			if chunk[i].fp != 0 && !yield(&chunk[i]) {
				return
			}
		}
	}
}

// addRoot adds the fingerprint of the start state.
func (v *visitedSet) addRoot(fp uint64) {
	v.beginBatch()
	v.add(fp, 0, levelTag(0))
	v.endBatch(1)
}

// prefetch loads the home slot of fp into the CPU cache. Prefetching a whole batch overlaps the
// memory latencies. The result has no meaning.
func (v *visitedSet) prefetch(fp uint64) uint64 {
	return atomic.LoadUint64(&v.slotAt(fp >> tagBits & v.mask).fp)
}

// add inserts a fingerprint found in the level with the given tag, and reports whether it is new.
// Of several parents in that level the least is kept, so the result does not depend on which worker
// comes first.
func (v *visitedSet) add(fp, parent uint64, tag uint8) bool {
	if fp == 0 {
		fp = 1
	}
	parent = parent&^tagMask | uint64(tag)
	for i := fp >> tagBits & v.mask; ; i = (i + 1) & v.mask {
		e := v.slotAt(i)
		stored := atomic.LoadUint64(&e.fp)
		if stored == 0 {
			if atomic.CompareAndSwapUint64(&e.fp, 0, fp) {
				e.offerParent(parent)
				return true
			}
			stored = atomic.LoadUint64(&e.fp)
		}
		if stored == fp {
			e.offerParent(parent)
			return false
		}
	}
}

// inLevel reports whether the entry was added in the level with the given tag, or is being added
// now.
func (e *visitedEntry) inLevel(tag uint8) bool {
	parent := atomic.LoadUint64(&e.parent)
	return parent == 0 || uint8(parent) == tag
}

// offerParent sets the entry's parent, unless it has a smaller one or is from an earlier level.
func (e *visitedEntry) offerParent(parent uint64) {
	for {
		current := atomic.LoadUint64(&e.parent)
		if current != 0 && (current&tagMask != parent&tagMask || current <= parent) {
			return
		}
		if atomic.CompareAndSwapUint64(&e.parent, current, parent) {
			return
		}
	}
}

// grow at least doubles the table and rehashes it in parallel. The caller holds the write lock.
// Each old chunk is released as soon as it is rehashed, so that a large set does not briefly need
// half as much memory again.
func (v *visitedSet) grow() {
	old, size := v.chunks, initialSlots
	if len(old) > 0 {
		size = 2 * int(v.mask+1)
		if size < largeSet {
			size *= 2 // a small table costs little memory, and each rehash costs time
		}
	}
	v.chunks, v.mask = make([][]visitedEntry, max(1, size/chunkSize)), uint64(size-1)
	fill := func(chunk int) {
		chunk %= len(v.chunks)
		if v.chunks[chunk] == nil {
			v.chunks[chunk] = make([]visitedEntry, min(size, chunkSize))
		}
	}
	for i, chunk := range old {
		for at := i; at < len(v.chunks); at += len(old) { // the chunks that its entries go to, and their neighbors
			fill(at + len(v.chunks) - 1)
			fill(at)
			fill(at + 1)
		}
		var wg sync.WaitGroup
		for rest := chunk; len(rest) > 0; {
			share := min(len(rest), max(len(chunk)/v.workers+1, 1<<12))
			mine := rest[:share]
			rest = rest[share:]
			wg.Go(func() { v.rehash(mine) })
		}
		wg.Wait()
		old[i] = nil
	}
	for chunk := range v.chunks {
		fill(chunk)
	}
}

// rehash inserts old entries into the new table.
func (v *visitedSet) rehash(old []visitedEntry) {
	for _, e := range old {
		if e.fp == 0 {
			continue
		}
		i := e.fp >> tagBits & v.mask
		for !atomic.CompareAndSwapUint64(&v.slotAt(i).fp, 0, e.fp) {
			i = (i + 1) & v.mask
		}
		v.slotAt(i).parent = e.parent
	}
}

// parentOf returns the fingerprint from which fp was first reached, or 0 for the start state. The
// second result is false if either is not in the set.
func (v *visitedSet) parentOf(fp uint64) (uint64, bool) {
	e := v.find(fp, 0)
	if e == nil {
		return 0, false
	}
	parent := atomic.LoadUint64(&e.parent) &^ tagMask
	if parent == 0 {
		return 0, true
	}
	e = v.find(parent, tagBits)
	if e == nil {
		return 0, false
	}
	return atomic.LoadUint64(&e.fp), true
}

// find returns the entry of a fingerprint, or nil. It ignores the lowest ignoreBits bits.
func (v *visitedSet) find(fp uint64, ignoreBits int) *visitedEntry {
	if fp == 0 {
		fp = 1
	}
	if len(v.chunks) == 0 {
		return nil
	}
	for i := fp >> tagBits & v.mask; ; i = (i + 1) & v.mask {
		switch stored := atomic.LoadUint64(&v.slotAt(i).fp); {
		case stored == 0:
			return nil
		case stored>>ignoreBits == fp>>ignoreBits:
			return v.slotAt(i)
		}
	}
}

func (v *visitedSet) len() int { return int(v.n.Load()) }
