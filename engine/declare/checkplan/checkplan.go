// Package checkplan decides what the model checker searches for if the user has not said: which invariants, and with
// which client requests. A protocol declares those as test cases, each a short list of requests that can violate an invariant.
//
// A protocol also declares which violations are harm: a client or a learner would notice them. Other invariants,
// such as "promises only rise", are only the means of preventing harm.
package checkplan

import (
	"slices"

	"synod/engine"
)

// Plan is what a protocol's Build stores in engine.Setup.Checks. All fields are optional.
type Plan struct {
	// Cases returns the test cases for a search from now. The first is the main case, which the model checker tries with
	// ever more faults and ballots. Each further case is tried once, under the restrictions that it names. It exercises
	// another invariant, or exposes a rule that is switched off. The caller may change the result.
	// By default, the cases are inferred from the operations.
	Cases func(now *engine.World) []Case
	// Harms has the IDs of the invariants whose violation is harm. By default, that is the main invariant.
	Harms []string
	// SmallCase returns a question about a new cluster that takes about a second, and reports whether the cluster needs one
	// because its main case may be too large for any verdict.
	SmallCase func(start *engine.World) (SmallCase, bool)
}

// Of returns the plan of a system, which is zero if its protocol declares none.
func Of(sys *engine.System) Plan {
	if _, checks := sys.Declarations(); checks != nil {
		return *checks.(*Plan)
	}
	return Plan{}
}

// Fixed returns a plan whose cases are the same in every state.
func Fixed(cases []Case) *Plan {
	return &Plan{Cases: func(*engine.World) []Case {
		copies := slices.Clone(cases)
		for i := range copies {
			copies[i].Requests = slices.Clone(copies[i].Requests)
		}
		return copies
	}}
}

// SmallCase is a test case whose requests are made in turn, and in which nothing crashes.
type SmallCase struct {
	Requests    []Request
	Bounds      []engine.Bound // they replace the default bounds
	Ticks, Leap int            // as in engine.Menu

	// IsLossy replaces FIFO links with a network that may lose, duplicate and reorder. That allows more runs, but
	// has fewer states, since a message that is sent again lengthens no queue.
	IsLossy bool
}

// Key and Value are placeholders in Request.Call: the key that the run uses, and a value that it has not used.
const Key, Value = "{key}", "{value}"

// Case is a test case.
type Case struct {
	Requests []Request
	InOrder  bool // each request waits until the previous one has succeeded
	Crashes  int  // the number of crashes that may happen

	// Invariants, if set, reserves the case for a user who asks about one of these by its ID. The first such case
	// then takes the place of the main case.
	Invariants []string
}

// Request is one call of an operation.
type Request struct {
	Node string // the caller's ID; if it is empty, the least busy node that accepts the call makes it
	Call string // such as "put {key} {value}"
}

// Calls returns a main case in which any nodes make the given calls, and no further case.
func Calls(calls ...string) []Case {
	var main Case
	for _, call := range calls {
		main.Requests = append(main.Requests, Request{Call: call})
	}
	return []Case{main}
}

// WithRead returns cases, whose main case only writes, and one for the properties of the clients' history: its first
// write, and then the given read. Those properties keep the main case as an extra one.
func WithRead(cases []Case, read string) []Case {
	history := []string{"LIN", "REGULAR", "RYW", "MR", "MW", "WFR"}
	writes := cases[0].Requests
	return append(cases,
		Case{Requests: []Request{writes[0], {Call: read}}, Invariants: history},
		Case{Requests: writes, Invariants: history})
}

// CompetingWrites is Calls for two calls of an operation, such as "propose", with different values.
func CompetingWrites(operation string) []Case {
	write := operation + " " + Value
	return Calls(write, write)
}
