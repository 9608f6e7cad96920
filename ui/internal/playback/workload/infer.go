package workload

import (
	"slices"

	"synod/engine"
	"synod/internal/checkplan"
)

// inferMainCase guesses a test case for a protocol of another author, which cannot declare one. A protocol with
// ballots needs two competing writes. Any other protocol needs a write and a read.
func inferMainCase(w *engine.World) (main checkplan.Case) {
	needs := []access{write, read}
	if HasBallots(w.System().Protocol()) {
		needs = []access{write, write}
	}

	for _, need := range needs {
		if r, ok := inferRequest(w, need); ok {
			main.Requests = append(main.Requests, r)
		}
	}
	return main
}

// inferRequest returns the first read or write that some node accepts in w. If a role's workload names its
// operations, only those are considered.
func inferRequest(w *engine.World, kind access) (r checkplan.Request, ok bool) {
	wantsWrite := kind == write
	for _, role := range w.System().Protocol().Roles {
		for _, spec := range role.Calls {
			isInWorkload := role.Workload.Calls == nil || slices.Contains(role.Workload.Calls, spec.Name)
			r = requestFor(spec)
			if isInWorkload && isWrite(spec) == wantsWrite && listPossibleCalls(w, r, nil) != nil {
				return r, true
			}
		}
	}
	return checkplan.Request{}, false
}

// requestFor returns a request for an operation, with a placeholder for each required argument.
func requestFor(spec engine.CallSpec) checkplan.Request {
	call := spec.Name
	for _, arg := range spec.Args {
		switch {
		case arg.Optional:
		case arg.Name == keyArg:
			call += " " + checkplan.Key
		default:
			call += " " + checkplan.Value
		}
	}
	return checkplan.Request{Call: call}
}
