package view

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/declare/progress"
	"synod/internal/prose"
	"synod/quorum/internal/calls"
	"synod/quorum/internal/check"
	"synod/quorum/internal/message"
	"synod/quorum/internal/model"
	"synod/quorum/internal/wording"
	"synod/quorum/version"
)

// describeFate implements [declare.Display.DescribeFate]. It says what a crash, a restart or a change of the links means
// for the data: the gravest risk, and which replicas are behind. Lost values of any key are reported, and risks
// for any key in use. The other sentences are about the key of the latest request.
func (s *Cluster) describeFate(before, after *engine.World) progress.Fate {
	v := s.LatestView(after)
	write, read := s.typicalOperations(after)

	newRisk := ""
	for _, key := range calls.ListKeysInUse(s.Settings, after, v) {
		newRisk = cmp.Or(newRisk, s.describeNewRisk(before, after, v, calls.WithKey(&write, key), calls.WithKey(&read, key)))
	}

	lag := ""
	canRead := calls.FindShortfall(s.Settings, after, v, read) == nil
	if canRead {
		lag = s.describeLag(after, v, write.Key)
	}

	lostData := ""
	for _, id := range s.Shape.Nodes {
		if before.Up(id) && !after.Up(id) {
			lostData = cmp.Or(s.describeLostValues(before, after, id), lostData)
		}
	}

	gravest := cmp.Or(lostData, newRisk, s.describeHarmlessOutage(before, after, write.Key))
	return progress.Fate{Risk: gravest, State: lag}
}

// describeNewRisk says that a fault lets reads miss a write, or else that it lets copies diverge. It returns
// "" unless one of these risks is new.
func (s *Cluster) describeNewRisk(before, after *engine.World, v model.Membership, write, read model.Operation) string {
	hidden := s.describeHiddenWrite(after, v, read)
	hiddenBefore := s.describeHiddenWrite(before, v, read)
	switch {
	case hidden != "" && hidden != hiddenBefore:
		return hidden
	case s.canDiverge(after, v, write) && !s.canDiverge(before, v, write):
		return "Both sides can accept writes" + s.nameKey(v, "of", write.Key) + ", so their copies can diverge."
	}
	return ""
}

// describeHarmlessOutage returns a sentence such as "E is not a replica of lunch, and holds no data." if a fault
// has made exactly one node unreachable for the clients, and that node plays no part. Otherwise it returns "".
func (s *Cluster) describeHarmlessOutage(before, after *engine.World, key string) string {
	unreachable := s.listNewlyUnreachable(before, after)
	mayBeFallback := s.TracksFailures() // then even a node that is no replica can matter
	if len(unreachable) != 1 || key == "" || mayBeFallback {
		return ""
	}

	id := unreachable[0]
	isCoordinator := slices.ContainsFunc(s.waitingClients(before), func(c Client) bool { return c.Pending.Via == id })
	holdsData := len(model.ReplicaOf(before.Node(id)).Store.List()) > 0
	if isCoordinator || holdsData || s.IsReplica(id, key, s.LatestView(after)) {
		return ""
	}
	return fmt.Sprintf("%s is not a replica of %s, and holds no data.", displayName(after, id), key)
}

// listNewlyUnreachable returns the nodes that a client could reach before a step, and no client can reach after it.
func (s *Cluster) listNewlyUnreachable(before, after *engine.World) (nodes []engine.NodeID) {
	for _, id := range s.Shape.Nodes {
		if calls.IsReachableByClient(s.Settings, before, id) && !calls.IsReachableByClient(s.Settings, after, id) {
			nodes = append(nodes, id)
		}
	}
	return nodes
}

// describeLostValues says which nodes still hold a value that the crashed node has lost: "The value tea survives
// on B and C." If several values are lost, it describes the value with the fewest copies. If none is lost, it
// returns "".
func (s *Cluster) describeLostValues(before, after *engine.World, crashed engine.NodeID) string {
	losses := s.listLostValues(before, after, crashed)
	if len(losses) == 0 {
		return ""
	}

	rarest := slices.MinFunc(losses, func(a, b lostValue) int { return len(a.holders) - len(b.holders) })
	name, survivor := rarest.value, "The value "+rarest.value
	if rarest.value == version.Deleted {
		name, survivor = "the tombstone of "+rarest.key, "The tombstone of "+rarest.key
	}
	if len(rarest.holders) == 0 {
		return fmt.Sprintf("It had the only stored copy of %s%s.", name, describeCopyInFlight(after, rarest.key, rarest.value))
	}

	if rarest.isReplaced {
		survivor += ", or a newer version,"
	}
	text := fmt.Sprintf("%s survives on %s.", survivor, prose.List(displayNames(after, rarest.holders)))

	// The restarted node replies "not found", and that one reply may be a read quorum.
	readQuorum := s.QuorumSize(&model.Operation{Key: rarest.key, Write: false})
	if readQuorum == 1 && s.NotfoundOK && rarest.value != version.Deleted {
		text += " With R = 1, a read can miss it once " + displayName(after, crashed) + " is back."
	}
	return text
}

// lostValue is a value that one node has lost in a crash.
type lostValue struct {
	key, value string
	holders    []engine.NodeID // the nodes that still store the value or a newer version
	isReplaced bool            // some holder has a newer version instead of the value
}

// listLostValues returns the values that a node stored before its crash, and no longer stores after it.
func (s *Cluster) listLostValues(before, after *engine.World, crashed engine.NodeID) (losses []lostValue) {
	for _, e := range model.ReplicaOf(before.Node(crashed)).Store.List() {
		for _, x := range e.Object.Siblings {
			holders, isReplaced := s.findHolders(after, e, x.Value)
			if !slices.Contains(holders, crashed) {
				losses = append(losses, lostValue{key: e.Key, value: x.Value, holders: holders, isReplaced: isReplaced})
			}
		}
	}
	return losses
}

// findHolders returns the nodes, up or down, that store value or a newer version. original is the entry that
// contained value before a crash. isReplaced is true if some holder has a newer version instead of the value.
func (s *Cluster) findHolders(w *engine.World, original model.Entry, value string) (holders []engine.NodeID, isReplaced bool) {
	storesValue := func(e model.Entry) bool { return hasValue(e.Object, value) }

	// A merge drops a value only in favour of a newer version, so a trial merge tests for one.
	hasNewerVersion := func(e model.Entry) bool {
		merged := s.Merge(e.Object, original.Object)
		return !hasValue(merged, value)
	}

	for _, id := range s.Shape.Nodes {
		stored := model.ReplicaOf(w.Node(id)).Store.OfKey(original.Key)
		switch {
		case slices.ContainsFunc(stored, storesValue):
			holders = append(holders, id)
		case slices.ContainsFunc(stored, hasNewerVersion):
			holders = append(holders, id)
			isReplaced = true
		}
	}
	return holders, isReplaced
}

// hasValue reports whether value, which may be version.Deleted, is one of the object's siblings.
func hasValue(o version.Object, value string) bool {
	return slices.ContainsFunc(o.Siblings, func(x version.Sibling) bool { return x.Value == value })
}

// describeCopyInFlight returns a clause about a put of the value that can still arrive, or "".
func describeCopyInFlight(w *engine.World, key, value string) string {
	for _, e := range w.Flight() {
		if m, ok := e.Body.(message.Put); ok && m.ObjectKey == key && hasValue(m.Object, value) && w.Blocked(e.Message) == "" {
			return ", but a put in flight still carries it"
		}
	}
	return ""
}

// describeHiddenWrite warns that a read can miss the last acknowledged write of its key. That happens if a
// coordinator can get a read quorum, but cannot reach any node that holds the write. Otherwise it returns "".
func (s *Cluster) describeHiddenWrite(w *engine.World, v model.Membership, read model.Operation) string {
	lastWrite := findLastAckedWrite(w, read.Key)
	if lastWrite == nil || !hasCountableCopies(w, lastWrite) {
		return ""
	}
	holders := s.findCopies(w, lastWrite)
	if len(holders) == 0 { // the write is lost, not hidden
		return ""
	}

	var cutOff []engine.NodeID
	for _, coordinator := range s.listCoordinatorsWithQuorum(w, v, read) {
		if !reachesAny(w, coordinator, holders) {
			cutOff = append(cutOff, coordinator)
		}
	}
	if len(cutOff) == 0 {
		return ""
	}

	return fmt.Sprintf("The acknowledged %s is only on %s, so a read%s via %s can miss it.",
		nameAckedWrite(lastWrite), prose.List(displayNames(w, holders)), s.nameKey(v, "of", read.Key),
		prose.ListWith(displayNames(w, cutOff), "or"))
}

// findLastAckedWrite returns the newest successful put or delete of key among the recent operations, or nil.
func findLastAckedWrite(w *engine.World, key string) *engine.Op {
	for op := range recentReadsAndWrites(w.History()) {
		if calls.IsWrite(op) && op.Outcome == engine.OK && op.Args[0] == key {
			return op
		}
	}
	return nil
}

// reachesAny reports whether a node is connected to at least one of the targets.
func reachesAny(w *engine.World, from engine.NodeID, targets []engine.NodeID) bool {
	return slices.ContainsFunc(targets, func(target engine.NodeID) bool { return w.Connected(from, target) })
}

// canDiverge reports whether two coordinators that reach no node in common can each get a write quorum.
func (s *Cluster) canDiverge(w *engine.World, v model.Membership, write model.Operation) bool {
	var coordinators []engine.NodeID
	for _, via := range s.listCoordinatorsWithQuorum(w, v, write) {
		coordinator, _ := calls.FollowForwarding(s.Settings, w, v, via, write)
		coordinators = append(coordinators, coordinator)
	}

	for i, a := range coordinators {
		for _, b := range coordinators[:i] {
			isShared := func(id engine.NodeID) bool { return w.Connected(a, id) && w.Connected(b, id) }
			if !slices.ContainsFunc(s.Shape.Nodes, isShared) {
				return true
			}
		}
	}
	return false
}

// listCoordinatorsWithQuorum returns the nodes through which some client can get a quorum for a request like op.
func (s *Cluster) listCoordinatorsWithQuorum(w *engine.World, v model.Membership, op model.Operation) (able []engine.NodeID) {
	for _, id := range s.Shape.Nodes {
		if calls.IsReachableByClient(s.Settings, w, id) && calls.ShortfallVia(s.Settings, w, v, id, op) == nil {
			able = append(able, id)
		}
	}
	return able
}

// describeLag names the running replicas that have missed a write of key, and what they lack: "C lacks a write of
// lunch: soup." A replica is not named while a put is on its way there. If no replica is behind, it returns "".
func (s *Cluster) describeLag(w *engine.World, v model.Membership, key string) string {
	replicas := slices.Sorted(slices.Values(s.ReplicasOf(key, v)))
	var newest version.Object
	for _, id := range replicas {
		newest = s.Merge(newest, model.ReplicaOf(w.Node(id)).OwnObject(key))
	}

	// A deleted value is no write to catch up on, even if it wins the merge because its tombstone is gone.
	merged := newest
	newest.Siblings = slices.DeleteFunc(slices.Clone(merged.Siblings), func(x version.Sibling) bool {
		return s.findDeleteOf(w, key, merged, x) != nil
	})
	replicas = slices.DeleteFunc(replicas, func(id engine.NodeID) bool { return !w.Up(id) || canWriteArrive(w, id, key) })
	if newest.Live() == version.Nothing {
		if text := s.describeDeletedCopies(w, replicas, key); text != "" || check.WasDropped(w.Facts(), key) {
			return text
		}
	}

	var lacked []string // each list of values once, in order
	behind := map[string][]engine.NodeID{}
	for _, id := range replicas {
		values := prose.List(listMissingValues(model.ReplicaOf(w.Node(id)).OwnObject(key), newest))
		if values == "" {
			continue
		}
		if behind[values] == nil {
			lacked = append(lacked, values)
		}
		behind[values] = append(behind[values], id)
	}

	var sentences []string
	for i, values := range lacked {
		nodes := behind[values]
		if i == 0 {
			writes := prose.Plural(len(listMissingValues(model.ReplicaOf(w.Node(nodes[0])).OwnObject(key), newest)), "a write", "writes")
			values = writes + " of " + key + ": " + values
		}
		sentences = append(sentences, prose.List(displayNames(w, nodes))+prose.Plural(len(nodes), " lacks ", " lack ")+values+".")
	}
	return strings.Join(sentences, " ")
}

// listMissingValues names the siblings of newest that own lacks.
func listMissingValues(own, newest version.Object) []string {
	var values []string
	for _, sibling := range newest.Siblings {
		if !slices.Contains(own.Siblings, sibling) {
			values = append(values, sibling.Value)
		}
	}
	return slices.Compact(wording.WithTombstones(values))
}

// canWriteArrive reports whether a write of key is in flight to the receiver, and nothing blocks its delivery.
func canWriteArrive(w *engine.World, receiver engine.NodeID, key string) bool {
	return slices.ContainsFunc(w.Flight(), func(e engine.Envelope) bool {
		m, isPut := e.Body.(message.Put)
		removal, isRemove := e.Body.(message.Remove)
		isWrite := (isPut && m.ObjectKey == key) || (isRemove && removal.ObjectKey == key)
		return isWrite && e.To == receiver && w.Blocked(e.Message) == ""
	})
}
