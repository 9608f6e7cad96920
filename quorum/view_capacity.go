package quorum

import (
	"cmp"
	"fmt"
	"slices"

	"synod/engine"
	"synod/internal/progress"
	"synod/internal/prose"
	"synod/internal/ranked"
	"synod/quorum/ring"
)

// This file computes whether new requests can get a quorum. On a ring with more than N nodes, the answer depends on the
// key: if B and C are down, a key on B, C and D has no quorum, while a key on D, E and A has one. So each sentence
// then names its key, and the key that is worst off comes first.

// maxAssessedKeys bounds the keys of recent requests that are assessed, which happens for every frame.
const maxAssessedKeys = 4

// keysDiffer reports whether two keys can have different replicas. Riak's ring may list a node twice for some keys.
func (s *settings) keysDiffer(v view) bool {
	return len(v.members) > s.totalReplicas() || s.shape.Kind == ring.Riak
}

// nameKey returns a phrase such as " of lunch" if keys differ in their replicas, and otherwise "".
func (s *settings) nameKey(v view, preposition, key string) string {
	if !s.keysDiffer(v) {
		return ""
	}
	return " " + preposition + " " + key
}

// keyCapacity is what new requests for one key lack. A shortfall is nil if some client can get that quorum.
type keyCapacity struct {
	key                 string
	write, read         operation
	writeLack, readLack *shortfall
}

func (k keyCapacity) hasBothQuorums() bool { return k.writeLack == nil && k.readLack == nil }

func (k keyCapacity) hasNoQuorum() bool { return k.writeLack != nil && k.readLack != nil }

// isReadLackGraver reports whether the shortfall of reads says more than that of writes, for a key that has neither quorum.
func (k keyCapacity) isReadLackGraver() bool {
	return k.readLack.need < k.writeLack.need || k.writeLack.isDueToForwarding()
}

// withKey returns a request like op for another key.
func (op *operation) withKey(key string) operation {
	return operation{key: key, write: op.write, level: op.level}
}

// listKeysInUse returns the key in use and, if keys differ in their replicas, those of other recent requests.
func (s *settings) listKeysInUse(w *engine.World, v view) []string {
	keys := []string{cmp.Or(s.keyInUse(w), currentKey(w.History()))}
	if !s.keysDiffer(v) {
		return keys
	}

	for _, op := range listRecentCalls(w) {
		if takesKey(op.Name) && len(keys) < maxAssessedKeys && !slices.Contains(keys, op.Args[0]) {
			keys = append(keys, op.Args[0])
		}
	}
	return keys
}

// listCandidateKeys returns the keys in use and, if keys differ in their replicas, those that a client may move on to.
func (s *settings) listCandidateKeys(w *engine.World, v view) []string {
	keys := s.listKeysInUse(w, v)
	for _, key := range workloadKeys {
		if s.keysDiffer(v) && !slices.Contains(keys, key) {
			keys = append(keys, key)
		}
	}
	return keys
}

// assessKey returns the capacity for requests like the latest ones, but for key.
func (s *settings) assessKey(w *engine.World, v view, key string) keyCapacity {
	write, read := s.typicalOperations(w)
	write, read = write.withKey(key), read.withKey(key)
	return keyCapacity{key, write, read, s.findShortfall(w, v, write), s.findShortfall(w, v, read)}
}

func (s *settings) assessKeysInUse(w *engine.World, v view) (keys []keyCapacity) {
	for _, key := range s.listKeysInUse(w, v) {
		keys = append(keys, s.assessKey(w, v, key))
	}
	return keys
}

// findWeakestKey returns the first key that has no quorum, or else the first that lacks one, or else the first.
func findWeakestKey(keys []keyCapacity) keyCapacity {
	if i := slices.IndexFunc(keys, keyCapacity.hasNoQuorum); i >= 0 {
		return keys[i]
	}
	lacksQuorum := func(k keyCapacity) bool { return !k.hasBothQuorums() }
	return keys[max(0, slices.IndexFunc(keys, lacksQuorum))]
}

// isBlocked reports whether neither a request in progress, nor a new one for any candidate key, can succeed.
func (s *settings) isBlocked(w *engine.World, v view) bool {
	for _, key := range s.listCandidateKeys(w, v) {
		k := s.assessKey(w, v, key)
		if !k.hasNoQuorum() {
			return false
		}
		if k.readLack.have > 0 && !s.countsNotFound(&k.read) { // fewer than R empty replies may end a read
			return false
		}
	}
	return !slices.ContainsFunc(s.waitingClients(w), func(c client) bool { return s.canSucceed(w, c.pending.id) })
}

// describeCapacity returns a report, without waits, on whether new writes and reads can get a quorum, and through
// which nodes.
func (s *settings) describeCapacity(w *engine.World, v view) progress.Report {
	keys := s.assessKeysInUse(w, v)
	k := findWeakestKey(keys)
	r := progress.Report{Subject: "quorum", IsPerKey: s.keysDiffer(v), LacksQuorum: k.hasNoQuorum(), IsBlocked: s.isBlocked(w, v)}
	if k.readLack != nil {
		r.ReadShortfall = k.readLack.describeForCluster(w)
	}

	switch {
	case k.hasBothQuorums():
		hasStrandedClient := func(k keyCapacity) bool { return s.listStrandedClients(w, v, k) != nil }
		s.describeCoordinators(w, v, keys[max(0, slices.IndexFunc(keys, hasStrandedClient))], &r)
	case !slices.ContainsFunc(s.clients, w.Up): // no key is to blame
		r.Capacity = k.writeLack.describeForCluster(w)
		r.Capacity[0].Rank = ranked.Quorum
		return r
	case !k.hasNoQuorum():
		r.Capacity = s.describeOneMissingQuorum(w, v, k)
		r.CapacityFirst = true
	case r.IsPerKey:
		for _, k := range keys {
			if k.hasNoQuorum() {
				r.KeysWithoutQuorum = append(r.KeysWithoutQuorum, k.key)
			}
		}
		r.Capacity = ranked.Join(ranked.New(ranked.Quorum, s.describeKeysWithoutQuorum(w, v, r.KeysWithoutQuorum)), s.explainNoQuorum(w, v, k))
		r.CapacityFirst = true
	default:
		r.Capacity = s.explainNoQuorum(w, v, k)
	}

	r.Capacity = r.Capacity.Add(r.Capacity[0].Rank, describeLevels(k.write, k.read)) // it qualifies the first sentence
	return r
}

// describeOneMissingQuorum describes a key that can be read or written, but not both.
func (s *settings) describeOneMissingQuorum(w *engine.World, v view, k keyCapacity) ranked.Text {
	requests, lack := "writes", k.writeLack
	if lack == nil {
		requests, lack = "reads", k.readLack
	}
	loss := fmt.Sprintf("New %s%s reach no quorum%s.", requests, s.nameKey(v, "of", k.key), s.contrastWorkingKey(w, v))
	return ranked.Join(ranked.New(ranked.Quorum, loss), lack.describeForCluster(w))
}

// describeKeysWithoutQuorum returns a sentence such as "lunch has no quorum, but dinner has one."
func (s *settings) describeKeysWithoutQuorum(w *engine.World, v view, names []string) string {
	text := prose.List(names) + prose.Plural(len(names), " has", " have") + " no quorum"
	canStillFinish := func(c client) bool { return slices.Contains(names, c.pending.key) && s.canSucceed(w, c.pending.id) }
	if slices.ContainsFunc(s.waitingClients(w), canStillFinish) {
		text = "New requests for " + prose.List(names) + " reach no quorum"
	}
	return text + s.contrastWorkingKey(w, v) + "."
}

// contrastWorkingKey returns a clause such as ", but dinner has one" about a key that has both quorums, or "".
func (s *settings) contrastWorkingKey(w *engine.World, v view) string {
	for _, key := range s.listCandidateKeys(w, v) {
		if s.assessKey(w, v, key).hasBothQuorums() {
			return ", but " + key + " has one"
		}
	}
	return ""
}

// explainNoQuorum says why a key can be neither read nor written.
func (s *settings) explainNoQuorum(w *engine.World, v view, k keyCapacity) ranked.Text {
	if k.isReadLackGraver() {
		return k.readLack.describeForCluster(w)
	}
	return k.writeLack.describeForCluster(w).Add(ranked.Background, s.describeIdleQuorum(w, v, k.write))
}

// describeIdleQuorum returns a sentence about the nodes that could get a quorum for op if a
// client reached them. It returns "" if there are none.
func (s *settings) describeIdleQuorum(w *engine.World, v view, op operation) string {
	var idle []engine.NodeID
	for _, id := range s.shape.Nodes {
		if w.Up(id) && !s.isReachableByClient(w, id) && s.shortfallAt(w, v, id, op) == nil {
			idle = append(idle, id)
		}
	}
	if idle == nil {
		return ""
	}
	return prose.List(displayNames(w, idle)) + prose.Plural(len(idle), " has", " have") + " a quorum, but no client."
}

// describeCoordinators sets r.Capacity to a sentence such as "Reads and writes can reach a quorum via B or C, but
// not via A." It names the clients that can use no coordinator in r.Stranded. If any client or running node
// is left out, it sets r.CapacityFirst, so that the caption begins with this news.
func (s *settings) describeCoordinators(w *engine.World, v view, k keyCapacity, r *progress.Report) {
	writers, readers := s.listCoordinatorsWithQuorum(w, v, k.write), s.listCoordinatorsWithQuorum(w, v, k.read)
	var usable, unusable []engine.NodeID
	for _, id := range s.shape.Nodes {
		switch {
		case slices.Contains(writers, id) && slices.Contains(readers, id):
			usable = append(usable, id)
		case w.Up(id):
			unusable = append(unusable, id)
		}
	}

	listNames := func(ids []engine.NodeID) string { return prose.ListWith(displayNames(w, ids), "or") }
	lacksOnlyClients := !slices.ContainsFunc(unusable, func(id engine.NodeID) bool {
		return s.isReachableByClient(w, id) || s.shortfallAt(w, v, id, k.write) != nil || s.shortfallAt(w, v, id, k.read) != nil
	})
	servingNothing := without(without(unusable, readers), writers)

	rank := ranked.Forecast
	text := "Reads and writes" + s.nameKey(v, "of", k.key) + " can reach a quorum via " + listNames(usable)
	switch {
	case usable == nil:
		rank = ranked.Quorum
		text = "No one node can reach both a read and a write quorum" + s.nameKey(v, "for", k.key) + "."
	case len(servingNothing) == 0:
		text += "."
	case lacksOnlyClients:
		text += ". No client reaches " + listNames(unusable) + "."
	default:
		text += ", but not via " + listNames(servingNothing) + "."
	}
	onlyReads := s.describePartialService(w, without(readers, usable), "reads")
	onlyWrites := s.describePartialService(w, without(writers, usable), "writes")
	r.Capacity = ranked.New(rank, text).Add(ranked.Forecast, onlyReads, onlyWrites)

	r.Stranded = s.describeStrandedClients(w, v, k)
	r.CapacityFirst = r.Stranded != "" || unusable != nil
}

// describePartialService returns a sentence about the nodes that can coordinate only one kind of
// request. It returns "" if there are none. It leaves out a node whose request in progress will fail, because the
// caption says that too, and the two sentences would seem to contradict each other.
func (s *settings) describePartialService(w *engine.World, nodes []engine.NodeID, requests string) string {
	nodes = slices.DeleteFunc(nodes, func(id engine.NodeID) bool {
		r := w.Node(id).(replica)
		return slices.ContainsFunc(r.ops, func(op operation) bool { return op.phase != answered && !r.quorumWait(w, op).CanFinish })
	})
	if len(nodes) == 0 {
		return ""
	}
	return prose.List(displayNames(w, nodes)) + " can serve only " + requests + "."
}

// without returns the nodes that are not excluded.
func without(nodes, excluded []engine.NodeID) []engine.NodeID {
	return slices.DeleteFunc(slices.Clone(nodes), func(id engine.NodeID) bool { return slices.Contains(excluded, id) })
}

// listStrandedClients returns the running clients that can neither read nor write a key.
func (s *settings) listStrandedClients(w *engine.World, v view, k keyCapacity) (stranded []engine.NodeID) {
	for _, id := range s.clients {
		if w.Up(id) && !s.hasQuorum(w, v, id, k.read) && !s.hasQuorum(w, v, id, k.write) {
			stranded = append(stranded, id)
		}
	}
	return stranded
}

// describeStrandedClients returns a sentence about the running clients that can neither read nor write a key, or ""
// if there are none.
func (s *settings) describeStrandedClients(w *engine.World, v view, k keyCapacity) string {
	stranded := s.listStrandedClients(w, v, k)
	if stranded == nil {
		return ""
	}

	text := prose.List(displayNames(w, stranded)) + prose.Plural(len(stranded), " is", " are") + " cut off from every quorum" + s.nameKey(v, "of", k.key)
	if other := s.findUsableKey(w, v, stranded, k.write, k.read); other != "" {
		text += ", but can use " + other
	}
	return text + "."
}

// findUsableKey returns a candidate key for which each of the clients can make requests like write and read, or "".
func (s *settings) findUsableKey(w *engine.World, v view, clients []engine.NodeID, write, read operation) string {
	for _, key := range s.listCandidateKeys(w, v) {
		lacksQuorum := func(id engine.NodeID) bool {
			return !s.hasQuorum(w, v, id, write.withKey(key)) || !s.hasQuorum(w, v, id, read.withKey(key))
		}
		if !slices.ContainsFunc(clients, lacksQuorum) {
			return key
		}
	}
	return ""
}

// describeLevels returns a sentence that names the consistency levels of write and read.
// It returns "" if both use the defaults.
func describeLevels(write, read operation) string {
	var levels []string
	if write.level != "" {
		levels = append(levels, "writes at "+write.level)
	}
	if read.level != "" {
		levels = append(levels, "reads at "+read.level)
	}
	if levels == nil {
		return ""
	}
	return "This assumes " + prose.List(levels) + "."
}
