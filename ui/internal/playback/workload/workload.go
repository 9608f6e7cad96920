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

// HasBallots reports whether a protocol's nodes compete in ballots, terms or the like, which its first
// limit counts.
func HasBallots(p *engine.Protocol) bool { return len(p.Limits) > 0 && p.Limits[0].Default > 0 }

// HasLeaders reports whether a protocol elects leaders.
func HasLeaders(p *engine.Protocol) bool {
	return slices.ContainsFunc(p.Roles, func(r engine.Role) bool { return r.Leads != nil })
}

// Missing returns the calls that the model checker needs from w, besides the given ones, for anything to go
// wrong: a write, and then a competing write if the protocol has ballots, or else a read. They go to the least
// busy clients, and name no server.
func Missing(w *engine.World, calls []engine.Choice) []engine.Choice {
	const write, read = true, false
	wanted := []bool{write, read}
	if HasBallots(w.System().Protocol()) {
		wanted = []bool{write, write}
	}

	planned := append(slices.Clone(calls), listUsablePending(w)...)
	given := len(planned)

	// Each planned call counts for at most one of the wanted ones.
	unmatched := slices.Clone(planned)
	for _, wantsWrite := range wanted {
		i := slices.IndexFunc(unmatched, func(c engine.Choice) bool { return isWriteCall(w, c) == wantsWrite })
		if i >= 0 {
			unmatched = slices.Delete(unmatched, i, i+1)
		} else if c, ok := newCall(w, wantsWrite, planned); ok {
			planned = append(planned, c)
		}
	}
	return planned[given:]
}

// listUsablePending returns the pending operations that are as good as a new call: the writes of a protocol
// without leaders. A pending read has begun too early to have to observe a new write, and a leader may have
// replicated a pending write to every log, where nothing can compete with it.
func listUsablePending(w *engine.World) (writes []engine.Choice) {
	for _, op := range w.History().AllPending() {
		c := engine.Choice{From: op.Client, Kind: op.Name, Key: strings.Join(op.Args, " ")}
		if isWriteCall(w, c) && !HasLeaders(w.System().Protocol()) {
			writes = append(writes, c)
		}
	}
	return writes
}

// Suffices reports whether the calls and the pending operations are enough to compete. One is enough if
// the protocol has nothing else to call, as with a single transaction to commit.
func Suffices(w *engine.World, calls []engine.Choice) bool {
	var operations []engine.CallSpec
	for _, role := range w.System().Protocol().Roles {
		operations = append(operations, role.Calls...)
	}

	hasNoChoice := len(operations) <= 1 && !slices.ContainsFunc(operations, isWrite)
	return hasNoChoice || len(calls)+len(w.History().AllPending()) >= 2
}

// isWrite reports whether an operation takes a value.
func isWrite(spec engine.CallSpec) bool {
	return slices.ContainsFunc(spec.Args, func(arg engine.ArgSpec) bool { return !arg.Optional && arg.Name != keyArg })
}

func isWriteCall(w *engine.World, c engine.Choice) bool {
	return slices.ContainsFunc(w.System().CallSpecs(c.From), func(spec engine.CallSpec) bool { return spec.Name == c.Kind && isWrite(spec) })
}

// newCall returns a write if writes is set, or else a read, by the least busy node that can make one. Only the
// first role with such an operation counts: those of later roles are administrative.
func newCall(w *engine.World, writes bool, planned []engine.Choice) (c engine.Choice, ok bool) {
	sys := w.System()
	for _, role := range sys.Protocol().Roles {
		var calls []engine.Choice
		for _, n := range sys.Nodes() {
			for _, spec := range role.Calls {
				isEveryday := role.Workload.Calls == nil || slices.Contains(role.Workload.Calls, spec.Name)
				if n.Role != role.ID || !isEveryday || isWrite(spec) != writes {
					continue
				}

				c := fillArgs(w, n.ID, spec, planned)
				if spec.Refuse == nil || spec.Refuse(w.Node(n.ID), c.Args()) == "" {
					calls = append(calls, c)
				}
			}
		}
		if calls != nil {
			return slices.MinFunc(calls, func(a, b engine.Choice) int { return load(w, a.From, planned) - load(w, b.From, planned) }), true
		}
	}
	return c, false
}

// load returns how busy a client is. A planned call weighs more than a pending one, so that two calls
// can be concurrent.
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

// fillArgs returns a call with the key in use and a new value.
func fillArgs(w *engine.World, client engine.NodeID, spec engine.CallSpec, planned []engine.Choice) engine.Choice {
	var args []string
	for _, arg := range spec.Args {
		switch {
		case arg.Optional:
		case arg.Name == keyArg:
			args = append(args, currentKey(w, planned))
		default:
			args = append(args, unusedValue(w, planned))
		}
	}
	return engine.Choice{Verb: engine.CallOp, From: client, Kind: spec.Name, Key: strings.Join(args, " ")}
}

// currentKey returns the key of a planned call, or else of the latest operation.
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
	return "x"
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
