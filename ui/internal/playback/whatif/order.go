package whatif

import (
	"cmp"
	"slices"

	"synod/engine"
	"synod/internal/progress"
)

// This file finds the writes that take effect in another order, although all of them get the same answers.

// keyArg is the name under which an operation declares the argument that is its key.
const keyArg = "key"

// splitKey returns the key of a call, and how many other arguments it requires. The key is "" if it has none, as for
// an append to a log or a write to the only register.
func splitKey(sys *engine.System, call engine.Choice) (key string, otherArgs int) {
	specs, args := sys.CallSpecs(call.From), call.Args()
	at := slices.IndexFunc(specs, func(spec engine.CallSpec) bool { return spec.Name == call.Kind })
	if at < 0 {
		return "", 0
	}

	for i, arg := range specs[at].Args {
		if arg.Name == keyArg && i < len(args) {
			key = args[i]
		} else if !arg.Optional {
			otherArgs++
		}
	}
	return key, otherArgs
}

// keyWrites is the compared requests that write one key, or may do so for all that the protocol tells.
type keyWrites struct {
	key      string
	requests []*requestResults
}

// groupWritesByKey returns the writes of each key, in the order of the first ones.
func (p *runPair) groupWritesByKey() (groups []keyWrites) {
	for i := range p.requests {
		request := &p.requests[i]
		key, otherArgs := splitKey(p.changed.World().System(), request.call)
		isRead := key != "" && otherArgs == 0 && !request.isWrite()
		if isRead {
			continue
		}

		at := slices.IndexFunc(groups, func(g keyWrites) bool { return g.key == key })
		if at < 0 {
			at, groups = len(groups), append(groups, keyWrites{key: key})
		}
		groups[at].requests = append(groups[at].requests, request)
	}
	return groups
}

// findReordering returns a write whose place in the changed run's log matters, and a clause such as "x ends as pear
// instead of fig". It returns nil if every key ends with the same value, or if the protocol does not tell.
func (p *runPair) findReordering() (write *requestResults, clause string) {
	for _, g := range p.groupWritesByKey() {
		changed := g.sortByPosition(func(r *requestResults) progress.Write { return r.changed.write })
		baseline := g.sortByPosition(func(r *requestResults) progress.Write { return r.baseline.write })
		if changed == nil || len(changed) != len(baseline) { // then the fates differ, which says more
			continue
		}

		differsAt := func(i int) bool { return changed[i].changed.write.Value != baseline[i].baseline.write.Value }
		if last := len(changed) - 1; g.key != "" && g.isTraced() && differsAt(last) {
			return changed[last], g.key + " ends as " + changed[last].changed.write.Value + " instead of " + baseline[last].baseline.write.Value
		}

		// Without keys, the log itself is the state, so every position matters.
		for i := range changed {
			if g.key == "" && differsAt(i) {
				return changed[i], changed[i].changed.write.Value + " overtakes " + baseline[i].baseline.write.Value + " in the log"
			}
		}
	}
	return nil, ""
}

// sortByPosition returns the writes that a log keeps, in its order. writeOf selects the run.
func (g keyWrites) sortByPosition(writeOf func(*requestResults) progress.Write) (kept []*requestResults) {
	for _, request := range g.requests {
		if write := writeOf(request); write.Status == progress.Kept && write.Position > 0 {
			kept = append(kept, request)
		}
	}
	slices.SortFunc(kept, func(a, b *requestResults) int { return cmp.Compare(writeOf(a).Position, writeOf(b).Position) })
	return kept
}

// isTraced reports whether the protocol tells the fate of all the writes.
func (g keyWrites) isTraced() bool {
	return !slices.ContainsFunc(g.requests, func(r *requestResults) bool { return !r.isWrite() })
}

// mayEndDifferently reports whether the answers leave open what some key ends with, and the protocol does not tell.
// That is so if a write has no result, or overlaps another.
func (p *runPair) mayEndDifferently() bool {
	if IsSingleValueConsensus(p.changed.World().System()) { // the chosen values are compared
		return false
	}

	isAmbiguous := func(g keyWrites) bool {
		return !g.isTraced() && (g.lacksOrder(func(r *requestResults) *engine.Op { return r.changed.op }) ||
			g.lacksOrder(func(r *requestResults) *engine.Op { return r.baseline.op }))
	}
	return slices.ContainsFunc(p.groupWritesByKey(), isAmbiguous)
}

// lacksOrder reports whether the history of a run does not determine which of the writes take effect, and in what
// order. opOf selects the run.
func (g keyWrites) lacksOrder(opOf func(*requestResults) *engine.Op) bool {
	var previous *engine.Op
	for _, request := range g.requests {
		op := opOf(request)
		if op == nil || op.Outcome == engine.Failed {
			continue
		}
		if op.Outcome != engine.OK || (previous != nil && !previous.HappensBefore(op)) {
			return true
		}
		previous = op
	}
	return false
}
