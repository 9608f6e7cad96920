// Package workload chooses the client calls that make a question to the model checker useful: two
// competing values, or a write and a read.
package workload

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine"
)

// StateBudget is the number of states after which a growing question ends. It takes about ten seconds.
const StateBudget = 1_200_000

// keyArg is the name of the argument that selects what an operation reads or writes.
const keyArg = "key"

// defaultKey is the key that calls read and write if the run has not used any.
const defaultKey = "x"

// HasBallots reports whether a protocol's nodes compete in ballots, terms or the like. By convention, such
// a protocol bounds their number with the first of its limits for the model checker.
func HasBallots(p *engine.Protocol) bool { return len(p.Limits) > 0 && p.Limits[0].Default > 0 }

// HasLeaders reports whether a protocol elects leaders.
func HasLeaders(p *engine.Protocol) bool {
	return slices.ContainsFunc(p.Roles, func(r engine.Role) bool { return r.Leads != nil })
}

// access tells reads from writes.
type access uint8

const (
	read access = iota
	write
)

// Missing returns the calls to add to the given ones so that the model checker has a chance to find a violation.
// A protocol with ballots needs two competing writes. Any other protocol needs a write and a read.
func Missing(w *engine.World, calls []engine.Choice) []engine.Choice {
	needs := []access{write, read}
	if HasBallots(w.System().Protocol()) {
		needs = []access{write, write}
	}

	// Each given call, and each write that is already under way, meets one need.
	planned := append(slices.Clone(calls), pendingCompetingWrites(w)...)
	for _, c := range planned {
		if i := slices.Index(needs, accessOfCall(w, c)); i >= 0 {
			needs = slices.Delete(needs, i, i+1)
		}
	}

	// A new call joins the plan at once, so that the next call gets another value and a less busy client.
	firstAdded := len(planned)
	for _, need := range needs {
		if c, ok := newCall(w, need, planned); ok {
			planned = append(planned, c)
		}
	}
	return planned[firstAdded:]
}

// pendingCompetingWrites returns the pending writes that can still conflict with a new call. The model checker
// needs such a conflict to find a violation. Pending reads are left out, because a read that has already begun
// is allowed to miss a new write.
func pendingCompetingWrites(w *engine.World) (writes []engine.Choice) {
	if HasLeaders(w.System().Protocol()) {
		return nil // a leader may have replicated a pending write to every log, where nothing can compete with it
	}

	for _, op := range w.History().AllPending() {
		c := engine.Choice{From: op.Client, Kind: op.Name, Key: strings.Join(op.Args, " ")}
		if accessOfCall(w, c) == write {
			writes = append(writes, c)
		}
	}
	return writes
}

// Suffices reports whether the calls and the pending operations make a model check meaningful. That takes two
// operations, which can conflict. The exception is a protocol with just one possible call, such as "commit".
func Suffices(w *engine.World, calls []engine.Choice) bool {
	var callSpecs []engine.CallSpec
	for _, role := range w.System().Protocol().Roles {
		callSpecs = append(callSpecs, role.Calls...)
	}

	hasWrite := slices.ContainsFunc(callSpecs, isWrite) // each value makes a different call
	hasOnlyOneCall := len(callSpecs) <= 1 && !hasWrite
	if hasOnlyOneCall {
		return true
	}

	operationCount := len(calls) + len(w.History().AllPending())
	return operationCount >= 2
}

// isWrite reports whether an operation takes a value, that is, a required argument other than the key.
func isWrite(spec engine.CallSpec) bool {
	return slices.ContainsFunc(spec.Args, func(arg engine.ArgSpec) bool { return !arg.Optional && arg.Name != keyArg })
}

// accessOfCall classifies the call c as a write or a read.
func accessOfCall(w *engine.World, c engine.Choice) access {
	for _, spec := range w.System().CallSpecs(c.From) {
		if spec.Name == c.Kind && isWrite(spec) {
			return write
		}
	}
	return read
}

// newCall returns a read or a write by the least busy node that can make one. Only the first role with such
// an operation counts, because the operations of later roles are administrative.
func newCall(w *engine.World, kind access, planned []engine.Choice) (c engine.Choice, ok bool) {
	byLoad := func(a, b engine.Choice) int { return load(w, a.From, planned) - load(w, b.From, planned) }
	for _, role := range w.System().Protocol().Roles {
		if calls := listPossibleCalls(w, &role, kind, planned); calls != nil {
			return slices.MinFunc(calls, byLoad), true
		}
	}
	return engine.Choice{}, false
}

// listPossibleCalls returns the reads or the writes that the nodes of a role would accept in w. If the role's
// workload names its operations, only those are considered.
func listPossibleCalls(w *engine.World, role *engine.Role, kind access, planned []engine.Choice) (calls []engine.Choice) {
	wantsWrite := kind == write
	for _, n := range w.System().Nodes() {
		if n.Role != role.ID {
			continue
		}
		for _, spec := range role.Calls {
			isInWorkload := role.Workload.Calls == nil || slices.Contains(role.Workload.Calls, spec.Name)
			if !isInWorkload || isWrite(spec) != wantsWrite {
				continue
			}

			c := fillArgs(w, n.ID, spec, planned)
			isRefused := spec.Refuse != nil && spec.Refuse(w.Node(n.ID), c.Args()) != ""
			if !isRefused {
				calls = append(calls, c)
			}
		}
	}
	return calls
}

// load returns a score for how busy a client is. A planned call counts twice as much as a pending operation,
// so that two planned calls go to different clients and can be concurrent.
func load(w *engine.World, client engine.NodeID, planned []engine.Choice) (n int) {
	if w.History().Pending(client) != nil {
		n++
	}
	for _, c := range planned {
		if c.From == client {
			n += 2
		}
	}
	return n
}

// fillArgs returns a client's call of an operation, with its required arguments filled in. The call uses the same
// key as other calls but a new value, so that they conflict.
func fillArgs(w *engine.World, client engine.NodeID, spec engine.CallSpec, planned []engine.Choice) engine.Choice {
	var args []string
	for _, arg := range spec.Args {
		if arg.Optional {
			continue
		}
		if arg.Name == keyArg {
			args = append(args, currentKey(w, planned))
		} else {
			args = append(args, unusedValue(w, planned))
		}
	}

	allArgs := strings.Join(args, " ") // a Choice keeps these in its field Key
	return engine.Choice{Verb: engine.CallOp, From: client, Kind: spec.Name, Key: allArgs}
}

// currentKey returns the key in the key-value store that a new call should use, so that it conflicts with
// other calls. That is the key of a planned call, or else of the latest operation, or else defaultKey.
func currentKey(w *engine.World, planned []engine.Choice) string {
	hasKey := func(client engine.NodeID, name string) bool {
		return slices.ContainsFunc(w.System().CallSpecs(client), func(spec engine.CallSpec) bool {
			return spec.Name == name && len(spec.Args) > 0 && spec.Args[0].Name == keyArg && !spec.Args[0].Optional
		})
	}

	for _, c := range planned {
		if hasKey(c.From, c.Kind) {
			return c.Args()[0]
		}
	}
	for op := range w.History().Recent() {
		if hasKey(op.Client, op.Name) {
			return op.Args[0]
		}
	}
	return defaultKey
}

// unusedValue returns a value that neither the run nor a planned call has.
func unusedValue(w *engine.World, planned []engine.Choice) string {
	var used []string
	for op := range w.History().Recent() {
		used = append(used, op.Args...)
	}
	for _, c := range planned {
		used = append(used, c.Args()...)
	}

	words := []string{"pear", "fig", "plum", "lime"}
	for n := 0; ; n++ {
		value := words[n%len(words)]
		if n >= len(words) {
			value += strconv.Itoa(1 + n/len(words))
		}
		if !slices.Contains(used, value) {
			return value
		}
	}
}
