package quorum

import (
	"synod/engine"
	"synod/internal/prose"
	"synod/quorum/version"
)

// Messages that serve a client request use the request's ID, such as c1.2, as their Key. Replies
// are matched to operations by it.

// clientPut asks a coordinator to write a value that supersedes the client's causal context.
type clientPut struct {
	id, key, value string
	context        version.Vector
	blind          bool   // last-write-wins: no context is sent
	count          int    // with client-side vectors: the client's write counter
	level          string // the consistency level; empty means W
}

func (clientPut) Kind() string  { return "client-put" }
func (m clientPut) Key() string { return m.id }
func (m clientPut) Text() string {
	var context, count, level string
	if !m.blind {
		context = m.context.String()
	}
	if m.count > 0 {
		count = "as " + version.Dot{Node: parseRequest(m.id).client, Count: m.count}.String()
	}
	if m.level != "" {
		level = "at " + m.level
	}
	return joinWords(m.key, m.value, context, count, level)
}

// clientGet asks a coordinator to read a key.
type clientGet struct{ id, key, level string }

func (clientGet) Kind() string  { return "client-get" }
func (m clientGet) Key() string { return m.id }
func (m clientGet) Text() string {
	if m.level != "" {
		return joinWords(m.key, "at", m.level)
	}
	return m.key
}

// put asks a replica to store a version. seat names the preference list entry that it is for, and
// is empty for an ordinary primary.
type put struct {
	id, key string
	object  version.Object
	seat    string
}

func (put) Kind() string   { return "put" }
func (m put) Key() string  { return m.id }
func (m put) Text() string { return joinWords(m.key, m.object.String(), m.seat) }

// putAck confirms that a replica has the version or a newer one.
type putAck struct {
	id, seat string
	inMemory bool // not yet on disk
}

func (putAck) Kind() string  { return "putack" }
func (m putAck) Key() string { return m.id }
func (m putAck) Text() string {
	if m.inMemory {
		return joinWords(m.seat, "in memory")
	}
	return m.seat
}

// get asks a replica for its object.
type get struct{ id, key, seat string }

func (get) Kind() string   { return "get" }
func (m get) Key() string  { return m.id }
func (m get) Text() string { return joinWords(m.key, m.seat) }

// getReply carries a replica's object.
type getReply struct {
	id     string
	object version.Object
	seat   string
}

func (getReply) Kind() string   { return "getreply" }
func (m getReply) Key() string  { return m.id }
func (m getReply) Text() string { return joinWords(m.object.String(), m.seat) }

// getDigest asks a replica for a digest of its object.
type getDigest struct{ id, key, seat string }

func (getDigest) Kind() string   { return "digest" }
func (m getDigest) Key() string  { return m.id }
func (m getDigest) Text() string { return joinWords(m.key, m.seat) }

// digestReply answers getDigest.
type digestReply struct{ id, digest, seat string }

func (digestReply) Kind() string   { return "digestreply" }
func (m digestReply) Key() string  { return m.id }
func (m digestReply) Text() string { return joinWords(m.digest, m.seat) }

// repairPut is a read repair: it sends a stale replica the merged result of a read.
type repairPut struct {
	id, key string
	object  version.Object
	seat    string
}

func (repairPut) Kind() string   { return "repairput" }
func (m repairPut) Key() string  { return m.id }
func (m repairPut) Text() string { return joinWords(m.key, m.object.String(), m.seat) }

// repairAck confirms a repairPut, for blocking read repair.
type repairAck struct{ id, seat string }

func (repairAck) Kind() string   { return "repairack" }
func (m repairAck) Key() string  { return m.id }
func (m repairAck) Text() string { return m.seat }

// putOK tells the client that its write reached a quorum, and which object was written.
type putOK struct {
	id     string
	object version.Object
}

func (putOK) Kind() string   { return "put-ok" }
func (m putOK) Key() string  { return m.id }
func (m putOK) Text() string { return m.object.String() }

// mayShowOthers reports whether the object may have a value besides the one that was written: a
// sibling or, if only the latest is kept, the one that won.
func (m putOK) mayShowOthers() bool {
	return len(m.object.Siblings) > 1 || m.object.Siblings[0].Time > 0
}

// getOK gives the client the merged replies of a read quorum.
type getOK struct {
	id     string
	object version.Object
}

func (getOK) Kind() string   { return "get-ok" }
func (m getOK) Key() string  { return m.id }
func (m getOK) Text() string { return m.object.String() }

// noQuorum tells the client that too few replicas responded in time.
type noQuorum struct{ id, text string }

func (noQuorum) Kind() string   { return "no-quorum" }
func (m noQuorum) Key() string  { return m.id }
func (m noQuorum) Text() string { return m.text }

// refused tells the client that its request was not started, because too few replicas are believed
// up or the write would create too many siblings.
type refused struct{ id, text string }

func (refused) Kind() string   { return "refused" }
func (m refused) Key() string  { return m.id }
func (m refused) Text() string { return m.text }

// remove tells a replica to forget a key without leaving a tombstone.
type remove struct{ id, key, seat string }

func (remove) Kind() string   { return "remove" }
func (m remove) Key() string  { return m.id }
func (m remove) Text() string { return joinWords(m.key, m.seat) }

// reap tells a replica to drop a tombstone.
type reap struct {
	id, key string
	object  version.Object
}

func (reap) Kind() string   { return "reap" }
func (m reap) Key() string  { return m.id }
func (m reap) Text() string { return joinWords(m.key, m.object.String()) }

// The remaining messages serve no client request.

// handoff gives a replica data that another node kept for it. Its Key is the data's key.
type handoff struct {
	key    string
	object version.Object
}

func (handoff) Kind() string   { return "handoff" }
func (m handoff) Key() string  { return m.key }
func (m handoff) Text() string { return m.object.String() }

// handoffAck confirms a handoff.
type handoffAck struct {
	key    string
	object version.Object
}

func (handoffAck) Kind() string   { return "handoffack" }
func (m handoffAck) Key() string  { return m.key }
func (m handoffAck) Text() string { return m.object.String() }

// tree carries the hashes at one position of a Merkle tree: the root, the buckets, the segments of
// a bucket, or the keys of a segment.
type tree struct{ id, at, hashes string }

func (tree) Kind() string   { return "tree" }
func (m tree) Key() string  { return m.id }
func (m tree) Text() string { return joinWords(m.at, m.hashes) }

// swap carries a node's object for a key on which two Merkle trees differ.
type swap struct {
	id, key string
	object  version.Object
	ask     bool // requests the receiver's object in return
}

func (swap) Kind() string  { return "swap" }
func (m swap) Key() string { return m.id }
func (m swap) Text() string {
	if m.ask {
		return joinWords(m.key, m.object.String(), "?")
	}
	return joinWords(m.key, m.object.String())
}

// pull asks a member for the keys that the joining sender will replicate.
type pull struct{ id string }

func (pull) Kind() string  { return "pull" }
func (m pull) Key() string { return m.id }
func (pull) Text() string  { return "" }

// pulled answers pull with keys and their objects.
type pulled struct {
	id      string
	entries []entry
}

func (pulled) Kind() string  { return "pulled" }
func (m pulled) Key() string { return m.id }
func (m pulled) Text() string {
	return prose.JoinFunc(m.entries, "; ", func(e entry) string { return e.key + " " + e.object.String() })
}

// ringUpdate announces a view of the ring.
type ringUpdate struct{ view view }

func (ringUpdate) Kind() string   { return "ring" }
func (m ringUpdate) Key() string  { return "" }
func (m ringUpdate) Text() string { return m.view.format() }

// entriesToStore returns the versions that a message asks its receiver to store.
func entriesToStore(body engine.Body) []entry {
	switch m := body.(type) {
	case put:
		return []entry{{key: m.key, object: m.object}}
	case repairPut:
		return []entry{{key: m.key, object: m.object}}
	case handoff:
		return []entry{{key: m.key, object: m.object}}
	case swap:
		return []entry{{key: m.key, object: m.object}}
	case pulled:
		return m.entries
	}
	return nil
}
