package quorum

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
	"synod/internal/persistent"
	"synod/quorum/version"
)

// A replica stores one vector for all siblings of a key, so it forgets what each writer had seen.
// This file remembers that for display. It reads only facts and the client history, and so affects
// neither states nor fingerprints.

// writtenVersion is one version of a key, as it was written. It is immutable.
type writtenVersion struct {
	key, value  string // the value of a tombstone is version.Deleted
	op          string // the request, such as c1.2; "" for a version of the start state
	client      engine.NodeID
	coordinator engine.NodeID
	timestamp   int // with last-writer-wins; otherwise 0

	// The version's vector is its writer's context plus its own write, the dot. With last-writer-wins,
	// where no node keeps vectors, the observer counts the writes of each coordinator. The dot is zero
	// if a start line does not give it.
	context   version.Vector
	dot       version.Dot
	starred   []engine.NodeID // the counters that skip a write which the context lacks
	reusesDot bool            // an earlier version has the same dot, as after the loss of a disk
	twin      *writtenVersion // the latest such version that also has the same value, or nil

	parents  []*writtenVersion // the newest versions that it descends from, oldest first
	previous *writtenVersion   // the version of the key that was written before it, or nil
	index    int               // the number of those versions
}

// vector returns the version's vector.
func (v *writtenVersion) vector() version.Vector {
	if v.dot.Count == 0 {
		return v.context
	}
	return v.context.With(v.dot)
}

// descendsFrom reports whether the context of v covers other. That is what a replica compares; for what
// the writer had really seen, see sightOf.
func (v *writtenVersion) descendsFrom(other *writtenVersion) bool {
	if v.timestamp == 0 {
		return v != other && other.isCoveredBy(v.context)
	}
	for v.index > other.index && len(v.parents) > 0 { // a reply has one version, so there is one parent
		v = v.parents[0]
		if v.index == other.index {
			return true
		}
	}
	return false
}

// isCoveredBy reports whether a context includes v.
func (v *writtenVersion) isCoveredBy(context version.Vector) bool {
	if v.dot.Count == 0 {
		return context.Descends(v.context)
	}
	return context.Covers(v.dot)
}

// asRepliedTo returns which of v and its twins the reply to op has shown: not one that was requested only
// after that reply. v may be nil.
func (v *writtenVersion) asRepliedTo(h engine.History, op *engine.Op) *writtenVersion {
	if v == nil || v.twin == nil {
		return v
	}
	for write := range h.Recent() {
		if write.ID != v.op {
			continue
		}
		if op.HappensBefore(write) || v.twin.op == op.ID {
			return v.twin.asRepliedTo(h, op)
		}
		break
	}
	return v
}

// lineage holds all versions of one key. It is immutable, and the zero value has none.
type lineage struct {
	newest    *writtenVersion
	bySibling persistent.Map[string, *writtenVersion] // by siblingKey, with and without the value
	counts    version.Vector                          // with last-writer-wins: the writes of each coordinator
}

// find returns the version that a stored object holds as the sibling x, or nil. Without dots, it is
// the newest with that value that the object's vector covers or, if truncation has left none, the newest.
func (l lineage) find(o version.Object, x version.Sibling) (uncovered *writtenVersion) {
	if x.Dot.Count > 0 {
		return l.bySibling.Get(siblingKey(x.Value, x.Dot))
	}
	for v := l.newest; v != nil; v = v.previous {
		if v.value == x.Value && v.isCoveredBy(o.Clock) {
			return v
		}
		if v.value == x.Value && uncovered == nil {
			uncovered = v
		}
	}
	return uncovered
}

// with returns the lineage with v added. id is the dot or the timestamp with which v is stored.
func (l lineage) with(v *writtenVersion, id version.Dot) lineage {
	v.previous = l.newest
	if l.newest != nil {
		v.index = l.newest.index + 1
	}
	l.newest = v
	v.reusesDot = id.Count > 0 && l.bySibling.Get(siblingKey("", id)) != nil
	if v.reusesDot {
		v.twin = l.bySibling.Get(siblingKey(v.value, id))
	}
	l.bySibling = l.bySibling.Set(siblingKey(v.value, id), v).Set(siblingKey("", id), v)
	return l
}

// newestCovered returns the versions in a context that no other version in it descends from, oldest
// first.
func (l lineage) newestCovered(context version.Vector) (found []*writtenVersion) {
	var replaced version.Vector
	left := context // the writes that are still to be visited
	for v := l.newest; v != nil && !replaced.Descends(left); v = v.previous {
		if !v.isCoveredBy(context) {
			continue
		}
		if !v.isCoveredBy(replaced) {
			found = append(found, v)
		}
		replaced = replaced.Merge(v.context)
		if v.dot.Count > 0 && !v.reusesDot {
			left = left.With(version.Dot{Node: v.dot.Node, Count: v.dot.Count - 1})
		}
	}
	slices.Reverse(found)
	return found
}

// lineageObserver keeps the lineage of every key. A step adds only what is new.
type lineageObserver struct {
	start       persistent.Map[string, lineage] // the versions of the start state
	writes      engine.FactFold[persistent.Map[string, lineage]]
	replies     engine.HistoryFold[replyIndex]
	acked, read *engine.FactIndex // by request
}

func newLineageObserver() *lineageObserver {
	request := func(f engine.Fact) string { return f.Value[:strings.IndexByte(f.Value+" ", ' ')] }
	o := &lineageObserver{acked: engine.NewFactIndex("acked", request), read: engine.NewFactIndex("read", request)}
	o.writes.Kind, o.replies.Add = "put", indexReply
	return o
}

// lineageOf returns the versions of a key that have been written up to the state w.
func (s *settings) lineageOf(w *engine.World, key string) lineage {
	keys := s.lineages.writes.OverWith(w.Facts(), func(keys persistent.Map[string, lineage], f engine.Fact) persistent.Map[string, lineage] {
		write := parseWrite(f)
		if write.op == startOp {
			return keys
		}
		l := s.lineages.orStart(keys, f.Key)
		v := &writtenVersion{key: f.Key, value: write.value, op: write.op, client: parseRequest(write.op).client, coordinator: f.Node}
		if s.Scheme == version.LastWriter {
			reply := s.lineages.replyBefore(w.History(), v)
			return keys.Set(f.Key, l.withTimestamped(v, write.dot, l.findReplied(reply).asRepliedTo(w.History(), reply)))
		}
		v.context, v.dot = write.context, write.dot
		l = s.withCounted(l, v)
		if s.Scheme != version.Latest {
			return keys.Set(f.Key, l)
		}
		if op := s.lineages.replyBefore(w.History(), v); op != nil {
			v.parents = l.findShown(s.lineages.repliedValues(w, op)[0], v.context)
		}
		return keys.Set(f.Key, l)
	})
	return s.lineages.orStart(keys, key)
}

// orStart returns the lineage of a key, or that of the start state if the key has not been written since.
func (o *lineageObserver) orStart(keys persistent.Map[string, lineage], key string) lineage {
	if l := keys.Get(key); l.newest != nil {
		return l
	}
	return o.start.Get(key)
}

// withCounted returns l with a version that has its context and its dot.
func (s *settings) withCounted(l lineage, v *writtenVersion) lineage {
	before := version.Dot{Node: v.dot.Node, Count: v.dot.Count - 1}
	switch {
	case v.context.Covers(before):
	case s.Scheme == version.Clients: // a client knows its own writes
		v.context = v.context.With(before)
	default:
		v.starred = []engine.NodeID{v.dot.Node}
	}
	v.parents = l.newestCovered(v.context)
	return l.with(v, v.dot)
}

// withTimestamped returns l with a last-writer-wins version, whose writer had seen parent or nothing.
func (l lineage) withTimestamped(v *writtenVersion, stamp version.Dot, parent *writtenVersion) lineage {
	l.counts = l.counts.Bump(stamp.Node)
	v.timestamp, v.dot = stamp.Count, version.Dot{Node: stamp.Node, Count: l.counts.At(stamp.Node)}
	if parent != nil {
		v.parents, v.context, v.starred = []*writtenVersion{parent}, parent.vector(), parent.starred
	}
	if v.context.At(stamp.Node) < v.dot.Count-1 && !slices.Contains(v.starred, stamp.Node) {
		v.starred = append(slices.Clip(v.starred), stamp.Node)
	}
	return l.with(v, stamp)
}

// findReplied returns the last-writer-wins version in the reply to op. Either may be nil.
func (l lineage) findReplied(op *engine.Op) *writtenVersion {
	switch {
	case op == nil:
		return nil
	case op.Name == "put":
		return l.bySibling.Get(siblingKey(op.Value, version.ParseDot(op.Detail)))
	case op.Name == "delete":
		return l.bySibling.Get(siblingKey(version.Deleted, version.ParseDot(op.Detail)))
	}
	o := version.ParseObject(version.LastWriter, op.Detail)
	if o.Empty() {
		return nil
	}
	return l.find(o, o.Siblings[0])
}

// findShown returns the version with a value that a reply has shown, if the context covers one. If only
// the latest sibling is kept, a context also covers those that were dropped, which may be newer.
func (l lineage) findShown(value string, context version.Vector) []*writtenVersion {
	if v := l.find(version.Object{Clock: context}, version.Sibling{Value: value}); v != nil && v.isCoveredBy(context) {
		return []*writtenVersion{v}
	}
	return nil
}

// replyIndex holds the successful operations that came before others. It is immutable.
type replyIndex struct {
	last   persistent.Map[engine.NodeID, persistent.Map[string, *engine.Op]] // by client and key
	before persistent.Map[string, *engine.Op]                                // by the ID of a write that has returned
}

func indexReply(x replyIndex, h engine.History) replyIndex {
	op := h.Last()
	if op.Name == "forget" {
		x.last = x.last.Delete(op.Client)
	}
	if !isWriteOp(op) && op.Name != "get" {
		return x
	}
	keys := x.last.Get(op.Client)
	if isWriteOp(op) {
		x.before = x.before.Set(op.ID, keys.Get(op.Args[0]))
	}
	if op.Outcome == engine.OK {
		x.last = x.last.Set(op.Client, keys.Set(op.Args[0], op))
	}
	return x
}

// replyBefore returns the last successful operation on the key by the writer of v before that write, or nil.
func (o *lineageObserver) replyBefore(h engine.History, v *writtenVersion) *engine.Op {
	x := o.replies.Over(h)
	if pending := h.Pending(v.client); pending != nil && pending.ID == v.op {
		return x.last.Get(v.client).Get(v.key)
	}
	return x.before.Get(v.op)
}

// repliedValues returns the values in the reply to a successful get, put or delete, with its tombstones.
func (o *lineageObserver) repliedValues(w *engine.World, op *engine.Op) []string {
	index := o.acked
	if op.Name == "get" {
		index = o.read
	}
	for f := range index.With(w.Facts(), op.ID) {
		return strings.Fields(afterFirstWord(f.Value))
	}
	return strings.Fields(op.Value)
}

// observeStart adds the versions of the start lines, ancestors first.
func (s *settings) observeStart(versions []*writtenVersion) {
	slices.SortStableFunc(versions, func(a, b *writtenVersion) int {
		return cmp.Or(cmp.Compare(a.timestamp, b.timestamp), cmp.Compare(countWrites(a.vector()), countWrites(b.vector())))
	})
	for _, v := range versions {
		l := s.lineages.start.Get(v.key)
		same := l.bySibling.Get(siblingKey(v.value, v.dot))
		switch {
		case same != nil && (v.dot.Count > 0 || slices.Equal(same.context, v.context)):
		case s.Scheme == version.LastWriter:
			l = l.withTimestamped(v, v.dot, nil)
		default:
			l = s.withCounted(l, v)
		}
		s.lineages.start = s.lineages.start.Set(v.key, l)
	}
}

// startVersion returns the sibling x of an entry of the start state. It gets the entry's vector without
// the dots of the other siblings.
func startVersion(e entry, x version.Sibling) *writtenVersion {
	v := &writtenVersion{key: e.key, value: x.Value, coordinator: x.Dot.Node, dot: x.Dot}
	if e.object.Clock == nil {
		v.timestamp = x.Dot.Count
	}
	for _, d := range e.object.Clock {
		for _, sibling := range e.object.Siblings {
			if sibling.Dot.Node == d.Node {
				d.Count = min(d.Count, sibling.Dot.Count-1)
			}
		}
		if d.Count > 0 {
			v.context = v.context.With(d)
		}
	}
	return v
}

func countWrites(v version.Vector) (n int) {
	for _, d := range v {
		n += d.Count
	}
	return n
}
