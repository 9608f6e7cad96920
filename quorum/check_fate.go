package quorum

import (
	"cmp"
	"fmt"
	"slices"

	"synod/engine"
	"synod/internal/progress"
	"synod/internal/prose"
	"synod/quorum/version"
)

// DescribeFate implements [progress.FateSource]. It says what a crash, a restart or a change of the links means
// for the data: the gravest risk, and which replicas are behind. Lost values of any key are reported. The other
// sentences are about the key of the latest request.
func (r replica) DescribeFate(before, after *engine.World) progress.Fate {
	v := r.latestView(after)
	write, read := r.typicalOperations(after)

	newRisk := r.describeNewRisk(before, after, v, write, read)
	lag := ""
	if canRead := r.findShortfall(after, v, read) == nil; canRead {
		lag = r.describeLag(after, v, write.key)
	}

	lostData := ""
	for _, id := range r.shape.Nodes {
		if hasCrashed := before.Up(id) && !after.Up(id); hasCrashed {
			lostData = cmp.Or(r.describeLostValues(before, after, id), lostData)
		}
	}

	gravest := cmp.Or(lostData, newRisk, r.describeHarmlessOutage(before, after, write.key))
	return progress.Fate{Risk: gravest, State: lag}
}

// describeNewRisk says that a fault lets reads miss a write, or else that it lets copies diverge. It returns
// "" unless one of these risks is new.
func (s *settings) describeNewRisk(before, after *engine.World, v view, write, read operation) string {
	hidden := s.describeHiddenWrite(after, v, read)
	hiddenBefore := s.describeHiddenWrite(before, v, read)
	switch {
	case hidden != "" && hidden != hiddenBefore:
		return hidden
	case s.canDiverge(after, v, write) && !s.canDiverge(before, v, write):
		return "Both sides can accept writes, so their copies can diverge."
	}
	return ""
}

// describeHarmlessOutage returns a sentence such as "E is not a replica of lunch, and holds no data." if a fault
// has made exactly one node unreachable for the clients, and that node plays no part. Otherwise it returns "".
func (s *settings) describeHarmlessOutage(before, after *engine.World, key string) string {
	isUnaffected := func(id engine.NodeID) bool { return !s.hasClient(before, id) || s.hasClient(after, id) }
	unreachable := slices.DeleteFunc(slices.Clone(s.shape.Nodes), isUnaffected)
	mayBeFallback := s.standIn != NobodyStandsIn // then even a node that is no replica can matter
	if len(unreachable) != 1 || key == "" || mayBeFallback {
		return ""
	}

	id := unreachable[0]
	isCoordinator := slices.ContainsFunc(s.waitingClients(before), func(c client) bool { return c.pending.via == id })
	if isCoordinator || len(before.Node(id).(replica).store.list()) > 0 {
		return ""
	}
	if slices.Contains(s.replicasOf(key, s.latestView(after)), id) {
		return ""
	}
	return fmt.Sprintf("%s is not a replica of %s, and holds no data.", displayName(after, id), key)
}

// describeLostValues says which nodes still hold a value that the crashed node has lost: "The value tea survives
// on B and C." If several values are lost, it describes the value with the fewest copies. If none is lost, it
// returns "".
func (s *settings) describeLostValues(before, after *engine.World, crashed engine.NodeID) (text string) {
	fewest := len(s.shape.Nodes)
	for _, e := range before.Node(crashed).(replica).store.list() {
		for _, value := range listLive(e.object) {
			holders, isReplaced := s.findHolders(after, e, value)
			if slices.Contains(holders, crashed) || len(holders) >= fewest {
				continue
			}
			fewest = len(holders)

			names := prose.List(displayNames(after, holders))
			switch {
			case holders == nil:
				text = fmt.Sprintf("It had the only stored copy of %s%s.", value, describeCopyInFlight(after, e.key, value))
			case isReplaced:
				text = fmt.Sprintf("The value %s, or a newer one, survives on %s.", value, names)
			default:
				text = fmt.Sprintf("The value %s survives on %s.", value, names)
			}

			// The restarted node replies "not found", and that one reply may be a read quorum.
			if holders != nil && s.quorumSize(&operation{key: e.key}) == 1 && s.notfoundOK {
				text += " With R = 1, a read can miss it once " + displayName(after, crashed) + " is back."
			}
		}
	}
	return text
}

// findHolders returns the nodes, up or down, that store value or a newer version. The value belongs to an entry
// that a crash may have destroyed. isReplaced is true if some holder has a newer version instead of the value.
func (s *settings) findHolders(w *engine.World, lost entry, value string) (holders []engine.NodeID, isReplaced bool) {
	hasValue := func(e entry) bool { return isLive(e.object, value) }
	replacesValue := func(e entry) bool { return !isLive(s.Merge(e.object, lost.object), value) }

	for _, id := range s.shape.Nodes {
		switch stored := w.Node(id).(replica).store.ofKey(lost.key); {
		case slices.ContainsFunc(stored, hasValue):
			holders = append(holders, id)
		case slices.ContainsFunc(stored, replacesValue):
			holders = append(holders, id)
			isReplaced = true
		}
	}
	return holders, isReplaced
}

// isLive reports whether value is one of the object's siblings, and is not a tombstone.
func isLive(o version.Object, value string) bool { return slices.Contains(listLive(o), value) }

// listLive returns the values of an object, without its tombstones.
func listLive(o version.Object) []string {
	return slices.DeleteFunc(o.Each(), func(value string) bool { return value == version.Nothing })
}

// describeCopyInFlight returns a clause about a put of the value that can still arrive, or "".
func describeCopyInFlight(w *engine.World, key, value string) string {
	for _, e := range w.Flight() {
		if m, ok := e.Body.(put); ok && m.key == key && isLive(m.object, value) && w.Blocked(e.Message) == "" {
			return ", but a put in flight still carries it"
		}
	}
	return ""
}

// describeHiddenWrite warns that a read can miss the last acknowledged put of its key. That happens if a
// coordinator can get a read quorum, but cannot reach any node that holds the put. Otherwise it returns "".
func (s *settings) describeHiddenWrite(w *engine.World, v view, read operation) string {
	ops := recentReadsAndWrites(w)
	i := slices.IndexFunc(ops, func(op *engine.Op) bool { return isWriteOp(op) && op.Outcome == engine.OK && op.Args[0] == read.key })
	if i < 0 || isDelete(ops[i]) {
		return ""
	}

	lastPut := ops[i]
	holders := s.findCopies(w, lastPut)
	reachesCopy := func(id engine.NodeID) bool {
		return slices.ContainsFunc(holders, func(holder engine.NodeID) bool { return w.Connected(id, holder) })
	}
	stale := slices.DeleteFunc(s.listCoordinators(w, v, read), reachesCopy)
	if len(stale) == 0 || holders == nil {
		return ""
	}

	value := lastPut.Args[1]
	return fmt.Sprintf("The acknowledged write of %s is only on %s, so a read via %s can miss it.",
		value, prose.List(displayNames(w, holders)), prose.ListWith(displayNames(w, stale), "or"))
}

// canDiverge reports whether two coordinators that reach no node in common can each get a write quorum.
func (s *settings) canDiverge(w *engine.World, v view, write operation) bool {
	coordinators := s.listCoordinators(w, v, write)
	for i, a := range coordinators {
		for _, b := range coordinators[:i] {
			isShared := func(id engine.NodeID) bool { return w.Connected(a, id) && w.Connected(b, id) }
			if !slices.ContainsFunc(s.shape.Nodes, isShared) {
				return true
			}
		}
	}
	return false
}

// listCoordinators returns the nodes through which some client can get a quorum for a request like op.
func (s *settings) listCoordinators(w *engine.World, v view, op operation) (able []engine.NodeID) {
	for _, id := range s.shape.Nodes {
		if s.hasClient(w, id) && s.shortfallAt(w, v, id, op) == nil {
			able = append(able, id)
		}
	}
	return able
}

// describeLag names the running replicas that have missed a write of key: "C lacks a write of lunch." A replica is
// not named while a put is on its way there. If no replica is behind, describeLag returns "".
func (s *settings) describeLag(w *engine.World, v view, key string) string {
	replicas := s.replicasOf(key, v)
	var behind []engine.NodeID
	for _, id := range slices.Sorted(slices.Values(replicas)) {
		held := w.Node(id).(replica).ownObject(key)
		hasMore := func(other engine.NodeID) bool {
			return !s.Merge(held, w.Node(other).(replica).ownObject(key)).Equal(held)
		}
		bringsWrite := func(e engine.Envelope) bool {
			m, isPut := e.Body.(put)
			return isPut && m.key == key && e.To == id && w.Blocked(e.Message) == ""
		}
		if w.Up(id) && slices.ContainsFunc(replicas, hasMore) && !slices.ContainsFunc(w.Flight(), bringsWrite) {
			behind = append(behind, id)
		}
	}
	if behind == nil {
		return ""
	}
	return fmt.Sprintf("%s %s a write of %s.", prose.List(displayNames(w, behind)), prose.Plural(len(behind), "lacks", "lack"), key)
}
