package recap

import (
	"slices"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/declare/progress"
	"synod/engine/timeline"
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

// MayBeSeveral reports whether the attempts need not be about the same thing. The ack that follows an ack without a result
// may be for the next message.
func (r Request) MayBeSeveral() bool {
	args, _ := engine.SplitVia(r[0].Args)
	return len(args) == 0 && slices.ContainsFunc(r, isInDoubt)
}

func isInDoubt(op *engine.Op) bool { return op.Outcome == engine.Unknown }

// Trace returns what has become of the request's value by the point end. An earlier attempt may have taken effect.
func (r Request) Trace(end *timeline.Point) progress.Write {
	write := TraceWrite(end, r.Last())
	for _, op := range r[:len(r)-1] {
		if isInDoubt(op) && write.Status != progress.Kept {
			if earlier := TraceWrite(end, op); earlier.Status == progress.Kept || r.Last().Outcome == engine.Failed {
				write = earlier
			}
		}
	}
	return write
}

// ListRequests returns the requests of w. A call is a retry if it repeats one of the same client that has not succeeded,
// through whichever server. The protocol declares which calls may lie in between; see [declare.Role.MayRetryAfter].
func ListRequests(w *engine.World) Requests {
	requests, _ := groupAttempts(w)
	return requests
}

// ListUnsettled returns the requests of w that have not succeeded, and that a running client may yet repeat.
func ListUnsettled(w *engine.World) Requests {
	requests, repeatable := groupAttempts(w)
	return requests.Select(func(r Request) bool {
		isIt := func(i int) bool { return requests[i][0] == r[0] }
		return w.Up(r[0].Client) && slices.ContainsFunc(repeatable[r[0].Client], isIt)
	})
}

// groupAttempts returns the requests of w, and for each client the indexes of those that a further call could continue.
func groupAttempts(w *engine.World) (requests Requests, repeatable map[engine.NodeID][]int) {
	repeatable = map[engine.NodeID][]int{}
	for _, op := range w.History().Ops() {
		client := declare.RoleOf(w.System(), op.Client)
		index := len(requests)
		var kept []int
		for _, i := range repeatable[op.Client] {
			if IsSameCall(CallOf(requests[i][0]), CallOf(op)) {
				index = i
			} else if client.MayRetryAfter != nil && client.MayRetryAfter(w, requests[i][0], op) {
				kept = append(kept, i)
			}
		}

		if index == len(requests) {
			requests = append(requests, nil)
		}
		requests[index] = append(requests[index], op)
		if op.Outcome != engine.OK && requests[index].HasFailed() {
			kept = append(kept, index)
		}
		repeatable[op.Client] = kept
	}
	return requests, repeatable
}

// nameCall returns the call of op without its server.
func nameCall(op *engine.Op) string {
	call, _ := CallOf(op).SplitVia()
	return call.Line()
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

// SelectAlike returns the requests with the same client and call as r.
func (rs Requests) SelectAlike(r Request) Requests {
	return rs.Select(func(other Request) bool { return IsSameCall(CallOf(other[0]), CallOf(r[0])) })
}
