package quorum

import (
	"cmp"
	"slices"

	"synod/engine"
	"synod/internal/subject"
	"synod/quorum/version"
)

var vocabularies = map[string]subject.Vocabulary{
	"riak": {System: "Riak", Messages: map[string]string{
		"client-get": "get", "get-ok": "result", "put-ok": "ok", "getreply": "reply", "putack": "ack", "reap": "reap",
		"client-put/put": "put", "client-put/delete": "delete",
	}},
	"cassandra": {System: "Cassandra", Fallback: "has hint", Messages: map[string]string{"digestreply": "digest", "put-ok": "RESULT ok"}},
}

// Vocabulary implements [subject.Speaker].
func (replica) Vocabulary(labels string) subject.Vocabulary { return vocabularies[labels] }

// Subject implements [subject.Source]. It lists the keys that the picture shows: the key in use, and then as many
// other stored keys as fit on a card.
func (r replica) Subject(w *engine.World) subject.Subject {
	inUse := r.keyInUse(w)
	if inUse == "" {
		return subject.Subject{Store: &subject.Store{}}
	}

	var others []string
	for _, id := range r.shape.Nodes {
		for key := range w.Node(id).(replica).store.byKey.All() {
			if key != inUse {
				others = append(others, key)
			}
		}
	}
	slices.Sort(others)
	others = slices.Compact(others)

	listed := min(len(others), maxCardKeys-1)
	keys := append([]string{inUse}, others[:listed]...)
	return subject.Subject{Store: &subject.Store{Keys: keys, More: len(others) - listed}}
}

// keyInUse returns the key that the picture and the status line focus on: the key of the latest request. Before
// any request, it falls back to a stored key, then to a key in the calls of the fault model, and then to "".
func (s *settings) keyInUse(w *engine.World) string {
	if key := requestedKey(w.History()); key != "" {
		return key
	}
	if key := cmp.Or(divergentStartKey(w.System()), initialKey(w.History())); key != "" {
		return key
	}

	for _, id := range s.shape.Nodes {
		for key := range w.Node(id).(replica).store.byKey.All() {
			return key
		}
	}

	for _, call := range w.System().Config().Menu.Calls {
		if args := call.Args(); takesKey(call.Kind) && len(args) > 0 {
			return args[0]
		}
	}
	return ""
}

// divergentStartKey returns a key of which two nodes hold different versions at the start, or "". A run
// without requests is about repairing it.
func divergentStartKey(sys *engine.System) string {
	seen := map[string]version.Object{}
	for _, spec := range sys.Nodes() {
		r, isReplica := spec.Node.(replica)
		if !isReplica {
			continue
		}

		for _, e := range r.store.list() {
			if other, found := seen[e.key]; found && !other.Equal(e.object) {
				return e.key
			}
			seen[e.key] = e.object
		}
	}
	return ""
}

func (m clientPut) StoredKey() string { return m.key }
func (m clientGet) StoredKey() string { return m.key }
func (m put) StoredKey() string       { return m.key }
func (m get) StoredKey() string       { return m.key }
func (m getDigest) StoredKey() string { return m.key }
func (m repairPut) StoredKey() string { return m.key }
func (m remove) StoredKey() string    { return m.key }
func (m reap) StoredKey() string      { return m.key }
func (m handoff) StoredKey() string   { return m.key }
func (m swap) StoredKey() string      { return m.key }
