package history

import (
	"cmp"
	"math"
	"slices"

	"synod/engine"
	"synod/internal/persistent"
)

// Regularity and the session guarantees compare a read with earlier operations. In a long history,
// a few of those represent all others: a read violates a guarantee among them exactly if it does in
// the whole history. An index finds them, so the checks need no scan.

// shortHistory is the length up to which a check sees, and its verdict can name, every operation.
const shortHistory = 40

// index finds the operations to compare a read with.
type index struct {
	reading Reading
	short   int // see shortHistory
	keys    engine.HistoryFold[persistent.Map[string, *keyIndex]]
}

// keyIndex indexes the returned operations on one key. It is immutable.
type keyIndex struct {
	last       *indexedOp
	writes     []*indexedOp // those that may have taken effect, in order of return
	newest     []*indexedOp // the acknowledged writes that were called no earlier than any before them
	byValue    persistent.Map[string, valueWrites]
	sessions   persistent.Map[engine.NodeID, session]
	firstReads persistent.Map[string, *indexedOp] // by readKey; for the value nothing, the last read
}

type indexedOp struct {
	checkedOp
	before session // of its client
}

// session holds a client's latest operations on a key.
type session struct{ write, read, nonEmptyRead *indexedOp }

// valueWrites represents the writes of one value.
type valueWrites struct {
	earliest *indexedOp // called first
	latest   *indexedOp // may have taken effect last
	other    *indexedOp // not earliest, if there are several
}

func newIndex(r Reading) *index {
	x := &index{reading: r, short: shortHistory}
	x.keys.Add = func(keys persistent.Map[string, *keyIndex], h engine.History) persistent.Map[string, *keyIndex] {
		op := r.interpret(h.Last())
		if op == nil || op.Outcome == engine.Failed {
			return keys
		}
		return keys.Set(op.Key, cmp.Or(keys.Get(op.Key), &keyIndex{}).with(op))
	}
	return x
}

// with returns the index after op has returned.
func (k keyIndex) with(returned *checkedOp) *keyIndex {
	s := k.sessions.Get(returned.Client)
	op := &indexedOp{*returned, s}
	k.last = op
	if op.Write {
		k.addWrite(op)
	} else {
		k.addRead(op)
	}
	switch {
	case op.Outcome != engine.OK:
	case op.Write:
		s.write = op
	case len(op.Read) > 0:
		s.read, s.nonEmptyRead = op, op
	default:
		s.read = op
	}
	k.sessions = k.sessions.Set(op.Client, s)
	return &k
}

func (k *keyIndex) addWrite(op *indexedOp) {
	k.writes = persistent.Append(k.writes, op)
	if n := len(k.newest); op.Outcome == engine.OK && (n == 0 || k.newest[n-1].Behind() <= op.Behind()) {
		k.newest = persistent.Append(k.newest, op)
	}
	v := k.byValue.Get(op.Wrote)
	if v.earliest == nil || op.Behind() < v.earliest.Behind() {
		v.earliest, v.other = op, v.earliest
	} else {
		v.other = op
	}
	if v.latest == nil || op.effectiveBy() > v.latest.effectiveBy() {
		v.latest = op
	}
	k.byValue = k.byValue.Set(op.Wrote, v)
}

func (k *keyIndex) addRead(op *indexedOp) {
	for _, value := range op.values() {
		if key := readKey(op.Client, value); value == nothing || k.firstReads.Get(key) == nil {
			k.firstReads = k.firstReads.Set(key, op)
		}
	}
}

func readKey(client engine.NodeID, value string) string { return string(client) + " " + value }

// effectiveBy returns the position by which a write has taken effect, if it ever does.
func (o *checkedOp) effectiveBy() int { return cmp.Or(o.returnIndex, math.MaxInt) }

// checkLastRead is [Reading.checkLastRead] in a time that does not grow with the history.
func (x *index) checkLastRead(h engine.History, check readCheck) engine.Verdict {
	if h.Len() <= x.short {
		return x.reading.checkLastRead(h, check)
	}
	get := x.reading.lastRead(h)
	if get == nil {
		return engine.Verdict{}
	}
	k := x.keys.Over(h).Get(get.Key)
	var unreturned []checkedOp
	for _, p := range h.AllPending() {
		if op := x.reading.interpret(p); op != nil && op.Key == get.Key {
			unreturned = append(unreturned, *op)
		}
	}
	unreturned = append(unreturned, initialWrites(h, get.Key)...)
	var ops []checkedOp
	for _, op := range k.representatives(unreturned) {
		ops = append(ops, op.checkedOp)
	}
	return check.apply(append(ops, unreturned...), get)
}

// representatives returns, in order of return, the last read and the returned operations that
// decide its verdicts. unreturned holds the pending writes and the initial values.
func (k *keyIndex) representatives(unreturned []checkedOp) []*indexedOp {
	get := k.last
	ops := []*indexedOp{get, get.before.write, get.before.read, get.before.nonEmptyRead, k.newestBefore(get), k.byValue.Get(nothing).earliest}
	ops = append(ops, k.readsOfNewerValues(get, unreturned)...)
	ops = append(ops, k.newest[:min(1, len(k.newest))]...)
	writers := map[engine.NodeID]bool{}
	addWriter := func(client engine.NodeID, before session) {
		ops = append(ops, before.write, before.read, before.nonEmptyRead)
		if !writers[client] {
			writers[client] = true
			for _, value := range get.values() {
				ops = append(ops, k.firstReads.Get(readKey(client, value)))
			}
		}
	}
	for _, value := range get.values() {
		if put := k.byValue.Get(value).earliest; put != nil {
			addWriter(put.Client, put.before)
		}
	}
	for _, put := range unreturned {
		ops = append(ops, k.firstReads.Get(readKey(get.Client, put.Wrote)))
		if slices.Contains(get.values(), put.Wrote) {
			addWriter(put.Client, k.sessions.Get(put.Client))
		}
	}
	ops = sortDistinct(ops)
	addWrites := func(values []string) { // a value is judged by all of its writes
		for _, value := range values {
			v := k.byValue.Get(value)
			ops = append(ops, v.earliest, v.latest, v.other)
		}
	}
	for _, op := range ops {
		addWrites(op.values())
	}
	for _, put := range unreturned {
		addWrites(put.values())
	}
	return sortDistinct(ops)
}

// sortDistinct sorts operations by their return, and removes nil and duplicates.
func sortDistinct(ops []*indexedOp) []*indexedOp {
	ops = slices.DeleteFunc(ops, func(op *indexedOp) bool { return op == nil })
	slices.SortFunc(ops, func(a, b *indexedOp) int { return cmp.Compare(a.ReturnIndex(), b.ReturnIndex()) })
	return slices.Compact(ops)
}

// newestBefore returns the write that was called last among those acknowledged before get was
// called, or nil.
func (k *keyIndex) newestBefore(get *indexedOp) *indexedOp {
	for _, put := range slices.Backward(k.newest) {
		if put.precedes(&get.checkedOp) {
			return put
		}
	}
	return nil
}

// readsOfNewerValues returns earlier reads by get's client of values that were first written after
// everything that get returned. It visits only the writes that get misses. A pending write of the
// same value can excuse such a read, so it returns one more than can be excused.
func (k *keyIndex) readsOfNewerValues(get *indexedOp, unreturned []checkedOp) (reads []*indexedOp) {
	seenUpTo := 0
	for _, value := range get.values() {
		if put := k.byValue.Get(value).latest; put != nil {
			seenUpTo = max(seenUpTo, put.effectiveBy())
		}
	}
	for _, put := range slices.Backward(k.writes) {
		if get.before.read == nil || put.ReturnIndex() <= seenUpTo || len(reads) > len(unreturned) {
			break
		}
		read := k.firstReads.Get(readKey(get.Client, put.Wrote))
		if read != nil && put.Behind() >= seenUpTo && k.byValue.Get(put.Wrote).earliest == put {
			reads = append(reads, read)
		}
	}
	return reads
}

// Guarantees returns [RYW], [MR], [MW], [WFR], [REGULAR] and [LIN]. They share one index, which is
// cheaper than creating each by itself.
func Guarantees(r Reading) []engine.Property { return newIndex(r).guarantees() }

func (x *index) guarantees() []engine.Property {
	return []engine.Property{x.readYourWrites(), x.monotonicReads(), x.monotonicWrites(), x.writesFollowReads(), x.regular(), LIN(x.reading)}
}
