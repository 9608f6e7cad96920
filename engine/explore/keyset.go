package explore

import (
	"bytes"
	"encoding/binary"
	"sync"
)

// keySet is a concurrent cache of keys that all have the same length. It compares whole keys, so it adds nothing to
// a search's chance of a hash collision. It takes at most keyShards × maxShardBytes, and forgets keys to stay within that.
type keySet struct {
	shards [keyShards]keyShard
}

const (
	keyShards     = 64
	minShardSlots = 16
	maxShardBytes = 1 << 20
)

// keyShard is an open-addressing hash table, without pointers for the garbage collector to scan.
type keyShard struct {
	mu    sync.Mutex
	slots []byte // end to end; each is a byte that is 1 if the slot is used, and then a key
	size  int    // the number of slots, a power of two
	used  int
}

// contains reports whether key has been added, and not yet forgotten.
func (s *keySet) contains(key []byte) bool {
	hash := hashKey(key)
	shard := &s.shards[hash%keyShards]
	shard.mu.Lock()
	defer shard.mu.Unlock()
	return shard.size > 0 && shard.findSlot(key, hash)[0] != 0
}

// add copies key into the set.
func (s *keySet) add(key []byte) {
	hash := hashKey(key)
	shard := &s.shards[hash%keyShards]
	shard.mu.Lock()
	defer shard.mu.Unlock()
	if 4*shard.used >= 3*shard.size {
		shard.makeRoom(1 + len(key))
	}
	shard.insert(key, hash)
}

// findSlot returns the slot that holds key, or else the free slot in which it belongs.
func (t *keyShard) findSlot(key []byte, hash uint64) []byte {
	width, mask := uint64(1+len(key)), uint64(t.size-1)
	for i := hash / keyShards; ; i++ {
		if slot := t.slots[(i&mask)*width:][:width]; slot[0] == 0 || bytes.Equal(slot[1:], key) {
			return slot
		}
	}
}

func (t *keyShard) insert(key []byte, hash uint64) {
	if slot := t.findSlot(key, hash); slot[0] == 0 {
		slot[0] = 1
		copy(slot[1:], key)
		t.used++
	}
}

// makeRoom doubles the table, whose slots have the given width. If the table may not grow, it empties it instead.
func (t *keyShard) makeRoom(width int) {
	old := t.slots
	t.used = 0
	if 2*len(old) > maxShardBytes {
		clear(old)
		return
	}

	t.size = max(minShardSlots, 2*t.size)
	t.slots = make([]byte, t.size*width)
	for ; len(old) > 0; old = old[width:] {
		if key := old[1:width]; old[0] != 0 {
			t.insert(key, hashKey(key))
		}
	}
}

// hashKey mixes the four-byte IDs of which a key consists.
func hashKey(key []byte) (hash uint64) {
	for ; len(key) >= 4; key = key[4:] {
		hash = mixBits(hash + uint64(binary.LittleEndian.Uint32(key)) + 1)
	}
	return mixBits(hash)
}
