package workload

import (
	"slices"

	"synod/engine"
	"synod/internal/checkplan"
)

// inferCases guesses the test cases for a protocol of another author, which cannot declare any. The main case is a
// write and a read. Two competing writes take its place if there is no read, and follow it if there are ballots.
func inferCases(w *engine.World) []checkplan.Case {
	writing, hasWrite := inferRequest(w, write)
	reading, hasRead := inferRequest(w, read)
	competingWrites := checkplan.Calls(writing.Call, writing.Call)

	switch {
	case !hasWrite && !hasRead:
		return checkplan.Calls()
	case !hasWrite:
		return checkplan.Calls(reading.Call)
	case !hasRead:
		return competingWrites
	case HasBallots(w.System().Protocol()):
		return append(checkplan.Calls(writing.Call, reading.Call), competingWrites...)
	}
	return checkplan.Calls(writing.Call, reading.Call)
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
