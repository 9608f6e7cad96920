package quorum

import (
	"slices"

	"synod/engine"
	"synod/internal/persistent"
	"synod/quorum/version"
)

// entry is the object that a node stores for one key and seat.
type entry struct {
	key    string
	seat   string        // "" for a primary, or a name such as "for dev2"
	owner  engine.NodeID // the node that a hinted entry is for
	since  int64         // the clock when it was stored
	object version.Object
}

// ownCopy is the seat name of a node's regular copy of a key, as opposed to a copy that it keeps for another node.
const ownCopy = ""

// fieldID returns the entry's name on screen and in expressions.
func (e entry) fieldID() string { return joinWords(e.key, e.seat) }

// isOwnCopy reports whether e is the node's regular copy of its key. Any further copy, such as a hint, is stored
// under a seat name like "for dev2".
func (e entry) isOwnCopy() bool { return e.seat == ownCopy }

// isHint reports whether the node stores e on behalf of another node, its owner.
func (e entry) isHint() bool { return e.owner != "" }

// asHintFor returns a copy of e to be kept until it can be handed off to owner. Its seat name, such as "for dev2",
// keeps it apart from the node's own copy of the key.
func (e entry) asHintFor(owner engine.NodeID) entry {
	e.seat = "for " + string(owner)
	e.owner = owner
	return e
}

// entries is a node's store. It is immutable.
type entries struct {
	byKey persistent.Map[string, []entry] // each list is sorted by seat, and not empty
	// The last update changed lastKey in previous. Only keyChangedSince reads them.
	previous persistent.Map[string, []entry]
	lastKey  string
}

// ofKey returns the entries of a key, for all seats.
func (es entries) ofKey(key string) []entry { return es.byKey.Get(key) }

// list returns all entries, sorted by key and seat.
func (es entries) list() (all []entry) {
	for _, seats := range es.byKey.All() {
		all = append(all, seats...)
	}
	return all
}

func findSeat(seats []entry, seat string) (int, bool) {
	for i := range seats {
		if seats[i].seat >= seat {
			return i, seats[i].seat == seat
		}
	}
	return len(seats), false
}

func (es entries) lookup(key, seat string) version.Object {
	seats := es.ofKey(key)
	if i, found := findSeat(seats, seat); found {
		return seats[i].object
	}
	return version.Object{}
}

// with returns a copy with e inserted or replaced. A replaced hint keeps its original time.
func (es entries) with(e entry) entries {
	seats := es.ofKey(e.key)
	i, found := findSeat(seats, e.seat)
	after := seats[i:]
	if found {
		after = after[1:]
		if e.owner != "" {
			e.since = seats[i].since
		}
	}
	return entries{es.byKey.Set(e.key, slices.Concat(seats[:i], []entry{e}, after)), es.byKey, e.key}
}

func (es entries) without(key, seat string) entries {
	seats := es.ofKey(key)
	switch i, found := findSeat(seats, seat); {
	case !found:
		return es
	case len(seats) == 1:
		return entries{es.byKey.Delete(key), es.byKey, key}
	default:
		return entries{es.byKey.Set(key, slices.Concat(seats[:i], seats[i+1:])), es.byKey, key}
	}
}

// keyChangedSince returns the only key in which the store differs from old, or "" if there is none.
// It returns false if more may differ.
func (es entries) keyChangedSince(old entries) (key string, known bool) {
	if es.byKey == old.byKey {
		return "", true
	}
	return es.lastKey, es.previous == old.byKey
}

func (es entries) appendTo(b []byte) []byte {
	n := 0
	for _, seats := range es.byKey.All() {
		n += len(seats)
	}
	b = engine.AppendInt(b, int64(n))
	for _, seats := range es.byKey.All() {
		for _, e := range seats {
			b = engine.AppendString(engine.AppendString(b, e.key), e.seat)
			b = engine.AppendInt(engine.AppendString(b, string(e.owner)), e.since)
			b = e.object.AppendTo(b)
		}
	}
	return b
}

// Entries implements [engine.Growing].
func (r replica) Entries() int { return r.store.byKey.Len() }
