package raft

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/internal/persistent"
	"synod/internal/prose"
)

// kvStore is an etcd-style key-value store. Every change increments the store-wide revision. A key
// attached to a lease is deleted when the lease is revoked.
type kvStore struct {
	revision int
	pairs    persistent.Map[string, keyValue]
	lockKeys persistent.Map[string, bool] // the keys of pairs that have the form of a lockKey
	leases   []lease
}

type keyValue struct {
	key, value                  string
	createRevision, modRevision int    // create and mod revision
	lease                       string // empty if none
}

// lease belongs to one client. Its ID is the client's name and the log index of the grant.
type lease struct {
	id     string
	client engine.NodeID
}

// newKVStore returns an empty store at revision 1, with one lease per client.
func newKVStore(clients []engine.NodeID) kvStore {
	k := kvStore{revision: 1}
	for _, id := range clients {
		k.leases = append(k.leases, lease{initialLeaseID(id), id})
	}
	return k
}

func initialLeaseID(client engine.NodeID) string { return string(client) + "-0" }

// Log commands that are not named after a client operation.
const (
	entryDelete = "delete"
	entryRevoke = "revoke"
)

// Results returned to clients.
const (
	resultNoLease   = "no such lease"
	resultNotOwner  = "not the owner"
	oldestSeparator = ", the oldest in "
)

func (kv kvStore) apply(index int, value string) (stateMachine, string) {
	switch c := parseCommand(value); c[0] {
	case opPut:
		if len(c) > 3 && strconv.Itoa(kv.get(c.arg(2)).createRevision) != c.arg(3) {
			return kv, resultNotOwner
		}
		kv = kv.put(c.arg(0), c.arg(1), "")
	case opLock:
		return kv.lock(c.arg(0), c.arg(1))
	case entryDelete:
		kv = kv.deleteFunc(func(p keyValue) bool { return p.key == c.arg(0) })
	case opGrant:
		l := lease{c.arg(0) + "-" + itoa(index), engine.NodeID(c.arg(0))}
		kv.leases = append(slices.Clone(kv.leases), l)
		return kv, l.id
	case entryRevoke:
		kv = kv.revokeLease(c.arg(0))
	}
	return kv, "revision " + itoa(kv.revision)
}

// lock runs the transaction of the lock recipe: it creates the lease's key if that is absent, and
// returns the key's create revision and the lowest create revision under the lock.
func (kv kvStore) lock(name, leaseID string) (stateMachine, string) {
	if !kv.hasLease(leaseID) {
		return kv, resultNoLease
	}
	key := lockKey(name, leaseID)
	if kv.get(key).createRevision == 0 {
		kv = kv.put(key, "", leaseID)
	}
	return kv, "created in " + itoa(kv.get(key).createRevision) + oldestSeparator + itoa(kv.lockOwner(name).createRevision)
}

func lockKey(name, leaseID string) string { return name + "/" + leaseID }

// get returns the pair of a key. Its revisions are 0 if the key is absent.
func (kv kvStore) get(key string) keyValue { return kv.pairs.Get(key) }

func (kv kvStore) put(key, value, leaseID string) kvStore {
	kv.revision++
	kv.pairs = kv.pairs.Set(key, keyValue{key, value, cmp.Or(kv.get(key).createRevision, kv.revision), kv.revision, leaseID})
	if strings.Contains(key, "/") {
		kv.lockKeys = kv.lockKeys.Set(key, true)
	}
	return kv
}

// deleteFunc deletes the matching keys in one revision. If none match, the revision stays.
func (kv kvStore) deleteFunc(match func(keyValue) bool) kvStore {
	after := kv
	for key, p := range kv.pairs.All() {
		if match(p) {
			after.revision, after.pairs, after.lockKeys = kv.revision+1, after.pairs.Delete(key), after.lockKeys.Delete(key)
		}
	}
	return after
}

func (kv kvStore) revokeLease(id string) kvStore {
	kv.leases = slices.DeleteFunc(slices.Clone(kv.leases), func(l lease) bool { return l.id == id })
	return kv.deleteFunc(func(p keyValue) bool { return p.lease == id })
}

// lockOwner returns the oldest key under a lock.
func (kv kvStore) lockOwner(name string) (oldest keyValue) {
	for key, p := range kv.pairs.From(name + "/") {
		if !strings.HasPrefix(key, name+"/") {
			break
		}
		if oldest.createRevision == 0 || p.createRevision < oldest.createRevision {
			oldest = p
		}
	}
	return oldest
}

// lockOwners returns the oldest key under each lock.
func (kv kvStore) lockOwners() (out []keyValue) {
	for key := range kv.lockKeys.All() {
		if name, _, _ := strings.Cut(key, "/"); kv.lockOwner(name).key == key {
			out = append(out, kv.get(key))
		}
	}
	return out
}

func (kv kvStore) read(op string, args []string) string {
	switch p := kv.get(args[0]); {
	case op == opWatch:
		return "none is older"
	case p.createRevision == 0:
		return absentValue
	case op == opOwn:
		return "created in " + itoa(p.createRevision)
	default:
		return p.value
	}
}

func (kv kvStore) trackedClients() (out []engine.NodeID) {
	for _, l := range kv.leases {
		if !slices.Contains(out, l.client) {
			out = append(out, l.client)
		}
	}
	return out
}

func (kv kvStore) hasLease(id string) bool {
	return slices.ContainsFunc(kv.leases, func(l lease) bool { return l.id == id })
}

// leaseOf returns the ID of a client's oldest lease, or "" if it has none.
func (kv kvStore) leaseOf(client engine.NodeID) string {
	for _, l := range kv.leases {
		if l.client == client {
			return l.id
		}
	}
	return ""
}

// String returns text such as "revision 3: door/c1-0 3, fruit=pear 2; leases c1-0".
func (kv kvStore) String() string {
	words := make([]string, 0, kv.pairs.Len())
	for _, p := range kv.pairs.All() {
		revisions := itoa(p.createRevision)
		if p.modRevision != p.createRevision {
			revisions += "/" + itoa(p.modRevision)
		}
		if p.value != "" {
			p.key += "=" + p.value
		}
		words = append(words, p.key+" "+revisions)
	}
	ids := prose.JoinFunc(kv.leases, " ", func(l lease) string { return l.id })
	return "revision " + itoa(kv.revision) + ": " + cmp.Or(strings.Join(words, ", "), "nothing") + "; leases " + cmp.Or(ids, "none")
}

func (kv kvStore) appendTo(b []byte) []byte {
	b = engine.AppendInt(engine.AppendInt(b, int64(kv.revision)), int64(kv.pairs.Len()))
	for _, p := range kv.pairs.All() {
		b = engine.AppendString(engine.AppendString(engine.AppendString(b, p.key), p.value), p.lease)
		b = engine.AppendInt(engine.AppendInt(b, int64(p.createRevision)), int64(p.modRevision))
	}
	for _, l := range kv.leases {
		b = engine.AppendString(b, l.id)
	}
	return b
}

// hasNoOlderKey reports whether no key under a lock was created before a revision.
func (kv kvStore) hasNoOlderKey(name string, revision int) bool {
	oldest := kv.lockOwner(name).createRevision
	return oldest == 0 || oldest >= revision
}
