package recap

import (
	"slices"

	"synod/engine"
	"synod/internal/conflict"
	"synod/internal/prose"
)

// Request is the attempts at one call, in order. All but the last have failed.
type Request []*engine.Op

// Last returns the latest attempt.
func (r Request) Last() *engine.Op { return r[len(r)-1] }

// HasFailed reports whether the first attempt has failed or got no result, whatever has come of a retry.
func (r Request) HasFailed() bool { return r[0].Outcome != engine.Pending && r[0].Outcome != engine.OK }

// HasRecovered reports whether the request has failed, and then succeeded.
func (r Request) HasRecovered() bool { return len(r) > 1 && r.Last().Outcome == engine.OK }

// Requests is a list of requests, in the order in which their first attempts have ended. Open ones come last.
type Requests []Request

// ListRequests returns the requests of w. A call is a retry if it repeats one of the same client that has failed, through
// whichever server. Only auxiliary calls may lie in between, such as the question who leads. A call without a result
// may have taken effect, so repeating it is a new request, unless the protocol reports a resend.
func ListRequests(w *engine.World) (requests Requests) {
	failed := map[engine.NodeID][]int{} // by client, the indexes of the requests that it may yet retry
	ops := w.History().Ops()
	for n, op := range ops {
		isRepeated := func(i int) bool { return IsSameCall(CallOf(requests[i][0]), CallOf(op)) }
		candidates, index := failed[op.Client], len(requests)
		if at := slices.IndexFunc(candidates, isRepeated); at >= 0 {
			index = candidates[at]
			candidates = slices.Delete(candidates, at, at+1)
		} else {
			requests = append(requests, nil)
		}
		requests[index] = append(requests[index], op)

		if !isAuxiliary(w.System(), op) {
			candidates = nil
		}
		isResend := func(later *engine.Op) bool {
			return later.Detail == conflict.Resent && IsSameCall(CallOf(later), CallOf(op))
		}
		if op.Outcome == engine.Failed || (op.Outcome == engine.Unknown && slices.ContainsFunc(ops[n:], isResend)) {
			candidates = append(candidates, index)
		}
		failed[op.Client] = candidates
	}
	return requests
}

// isAuxiliary reports whether op is of an operation that declares no arguments, not even a server.
func isAuxiliary(sys *engine.System, op *engine.Op) bool {
	return slices.ContainsFunc(sys.CallSpecs(op.Client), func(spec engine.CallSpec) bool {
		return spec.Name == op.Name && len(spec.Args) == 0
	})
}

// CallOf returns the step that calls op.
func CallOf(op *engine.Op) engine.Choice {
	return engine.Choice{Verb: engine.CallOp, From: op.Client, Kind: op.Name, Key: prose.Join(op.Args, " ")}
}

// IsSameCall reports whether two calls are equal, whatever their servers.
func IsSameCall(a, b engine.Choice) bool {
	a, _ = a.SplitVia()
	b, _ = b.SplitVia()
	return a == b
}

// Select returns the requests that match.
func (rs Requests) Select(matches func(Request) bool) Requests {
	return slices.DeleteFunc(slices.Clone(rs), func(r Request) bool { return !matches(r) })
}

// Find returns the request that has an attempt with the given ID, or nil.
func (rs Requests) Find(opID string) Request {
	for _, r := range rs {
		if slices.ContainsFunc(r, func(op *engine.Op) bool { return op.ID == opID }) {
			return r
		}
	}
	return nil
}
