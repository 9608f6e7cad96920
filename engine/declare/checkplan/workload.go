package checkplan

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine"
)

// This file turns the test cases into the client calls of a search from a given state.

// StateBudget is the number of states after which a growing question ends. It takes about ten seconds.
const StateBudget = 1_200_000

// BriefBudget is the number of states after which a question about a built-in cluster ends, if it has a verdict. Such a
// cluster is well tested, so a longer search would only keep the user waiting.
const BriefBudget = StateBudget / 3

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

// ExtraCase is a test case other than the main one, ready for a search.
type ExtraCase struct {
	Calls   []engine.Choice
	InOrder bool
	Crashes int
}

// ExtraCases returns the test cases that follow the main one, for a search from w. asked is the invariant that the
// user has named, or nil.
func ExtraCases(w *engine.World, asked *engine.Property) (extras []ExtraCase) {
	for _, c := range testCases(w, asked)[1:] {
		extras = append(extras, ExtraCase{Calls: newCalls(w, c.Requests, nil), InOrder: c.InOrder, Crashes: c.Crashes})
	}
	return extras
}

// FindSmallCase returns the small case of the new cluster start, and its calls. The calls are nil if it has none.
func FindSmallCase(start *engine.World) (SmallCase, []engine.Choice) {
	if plan := Of(start.System()); plan.SmallCase != nil {
		if small, isNeeded := plan.SmallCase(start); isNeeded {
			return small, newCalls(start, small.Requests, nil)
		}
	}
	return SmallCase{}, nil
}

// CrashesNeeded returns the most crashes that a test case has. A default fault budget must allow that many.
func CrashesNeeded(w *engine.World) (crashes int) {
	for _, c := range declaredCases(w) {
		crashes = max(crashes, c.Crashes)
	}
	return crashes
}

// testCases returns the test cases for the invariant asked, which may be nil. The main case comes first.
func testCases(w *engine.World, asked *engine.Property) []Case {
	var reserved, general []Case
	for _, c := range declaredCases(w) {
		switch {
		case c.Invariants == nil:
			general = append(general, c)
		case asked != nil && slices.Contains(c.Invariants, asked.ID):
			reserved = append(reserved, c)
		}
	}
	if reserved == nil {
		return general
	}

	// The smallest search of a main case makes the calls in turn. Concurrent ones get a small search of their own.
	if !reserved[0].InOrder {
		reserved = slices.Insert(reserved, 1, reserved[0])
	}
	isCovered := func(c Case) bool { return slices.Equal(c.Requests, reserved[0].Requests) }
	return append(reserved, slices.DeleteFunc(general[1:], isCovered)...)
}

// declaredCases returns the test cases that w's protocol declares, or else those inferred from its operations.
func declaredCases(w *engine.World) []Case {
	if plan := Of(w.System()); plan.Cases != nil {
		return plan.Cases(w)
	}
	return InferCases(w)
}

// access tells reads from writes.
type access uint8

const (
	read access = iota
	write
)

// MissingCalls returns the calls of the main test case for which the given calls have no equivalent. Together they give
// the model checker a chance to find a violation. asked is the invariant that the user has named, or nil.
func MissingCalls(w *engine.World, asked *engine.Property, calls []engine.Choice) []engine.Choice {
	needs := testCases(w, asked)[0].Requests

	// Each given call, and each write that is already under way, meets one need.
	planned := append(slices.Clone(calls), pendingCompetingWrites(w)...)
	for _, c := range planned {
		isMet := func(r Request) bool { return accessOfRequest(w, r) == accessOfCall(w, c) }
		if i := slices.IndexFunc(needs, isMet); i >= 0 {
			needs = slices.Delete(needs, i, i+1)
		}
	}
	return newCalls(w, needs, planned)
}

// CallsAfterFinishedWrite returns the calls that remain of the main test case if the run's latest successful write counts
// as its write. It returns nil if there is no such write. The write may have reached every node, where nothing can
// miss it or compete with it, so these calls can only be a first attempt.
func CallsAfterFinishedWrite(w *engine.World) []engine.Choice {
	if HasLeaders(w.System().Protocol()) {
		return nil // a leader soon replicates a write to every log
	}

	key := currentKey(w, nil)
	for op := range w.History().Recent() {
		c := callOf(op)
		isOtherKey := hasKey(w, c) && op.Args[0] != key
		if op.Outcome == engine.OK && accessOfCall(w, c) == write && !isOtherKey {
			return MissingCalls(w, nil, []engine.Choice{c})
		}
	}
	return nil
}

// callOf returns the call that started an operation.
func callOf(op *engine.Op) engine.Choice {
	return engine.Choice{Verb: engine.CallOp, From: op.Client, Kind: op.Name, Key: strings.Join(op.Args, " ")}
}

// pendingCompetingWrites returns the pending writes that can still conflict with a new call. The model checker
// needs such a conflict to find a violation. Pending reads are left out, because a read that has already begun
// is allowed to miss a new write.
func pendingCompetingWrites(w *engine.World) (writes []engine.Choice) {
	if HasLeaders(w.System().Protocol()) {
		return nil // a leader may have replicated a pending write to every log, where nothing can compete with it
	}

	for _, op := range w.History().AllPending() {
		if c := callOf(op); accessOfCall(w, c) == write {
			writes = append(writes, c)
		}
	}
	return writes
}

// HasEnoughCalls reports whether the calls and the pending operations make a model check meaningful. That takes two
// operations, which can conflict. The exception is a protocol with just one possible call, such as "commit".
func HasEnoughCalls(w *engine.World, calls []engine.Choice) bool {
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

// accessOfRequest classifies a request of a test case as a write or a read.
func accessOfRequest(w *engine.World, r Request) access {
	name, _, _ := strings.Cut(r.Call, " ")
	isWriteOfName := func(spec engine.CallSpec) bool { return spec.Name == name && isWrite(spec) }
	for _, role := range w.System().Protocol().Roles {
		if slices.ContainsFunc(role.Calls, isWriteOfName) {
			return write
		}
	}
	return read
}

// newCalls returns the calls for requests, in addition to the planned ones. It omits a request that no node accepts.
func newCalls(w *engine.World, requests []Request, planned []engine.Choice) []engine.Choice {
	// A new call joins the plan at once, so that the next call gets another value and a less busy client.
	firstAdded := len(planned)
	byLoad := func(a, b engine.Choice) int { return load(w, a.From, planned) - load(w, b.From, planned) }
	for _, r := range requests {
		if calls := listPossibleCalls(w, r, planned); calls != nil {
			planned = append(planned, slices.MinFunc(calls, byLoad))
		}
	}
	return planned[firstAdded:]
}

// listPossibleCalls returns a request as a call by each node that would accept it in w. A node that the request names
// need not accept it yet, since earlier requests may prepare it.
func listPossibleCalls(w *engine.World, r Request, planned []engine.Choice) (calls []engine.Choice) {
	c := fillPlaceholders(w, r, planned)
	if c.From != "" {
		return []engine.Choice{c}
	}

	for _, n := range w.System().Nodes() {
		for _, spec := range w.System().CallSpecs(n.ID) {
			if spec.Name == c.Kind && (spec.Refuse == nil || spec.Refuse(w.Node(n.ID), c.Args()) == "") {
				c.From = n.ID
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

// fillPlaceholders returns a request as a call. It uses the same key as other calls but new values, so that they
// conflict.
func fillPlaceholders(w *engine.World, r Request, planned []engine.Choice) engine.Choice {
	words := strings.Fields(r.Call)
	for i, word := range words {
		switch word {
		case Key:
			words[i] = currentKey(w, planned)
		case Value:
			words[i] = unusedValue(w, planned)
		}
	}

	args := strings.Join(words[1:], " ") // a Choice keeps these in its field Key
	return engine.Choice{Verb: engine.CallOp, From: engine.NodeID(r.Node), Kind: words[0], Key: args}
}

// hasKey reports whether the first argument of a call is a key.
func hasKey(w *engine.World, c engine.Choice) bool {
	return slices.ContainsFunc(w.System().CallSpecs(c.From), func(spec engine.CallSpec) bool {
		return spec.Name == c.Kind && len(spec.Args) > 0 && spec.Args[0].Name == keyArg && !spec.Args[0].Optional
	})
}

// currentKey returns the key in the key-value store that a new call should use, so that it conflicts with
// other calls. That is the key of a planned call, or else of the latest operation, or else defaultKey.
func currentKey(w *engine.World, planned []engine.Choice) string {
	for _, c := range planned {
		if hasKey(w, c) {
			return c.Args()[0]
		}
	}
	for op := range w.History().Recent() {
		if hasKey(w, callOf(op)) {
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
