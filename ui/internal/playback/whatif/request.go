package whatif

import (
	"slices"
	"strings"

	"synod/engine"
)

// trackedRequest is a client's request in one run.
type trackedRequest struct {
	key    requestKey
	choice engine.Choice
	opID   string // its operation in the run's history; "" if it could not be made
}

// requestKey identifies a request across runs. One field is set, depending on who has made the request.
type requestKey struct {
	scriptStep    int    // the script, at this step
	userStep      int    // the user, at this step
	queuePosition int    // the user, but the request is still queued; counts from 1
	automaticOpID string // an automatic client, or anyone before the comparison starts
}

// isAutomatic reports whether an automatic client has made the request, rather than the user or the script.
// A request that was already pending at the start of the comparison counts as automatic.
func (r trackedRequest) isAutomatic() bool { return r.key.automaticOpID != "" }

// trackRequest lists a request of the user or the script, so that its result can be compared with another run's.
// isMade is true if the last step has made the request, and false if the request was impossible.
func (r *Run) trackRequest(key requestKey, call engine.Choice, isMade bool) {
	request := trackedRequest{key: key, choice: call}
	if isMade {
		request.opID = r.newOpID(call.From)
	}
	r.requests = append(slices.Clip(r.requests), request)
}

// trackAutomaticRequest lists the request that an automatic client has just made. Another run may make it at
// a different step, so its key is the ID of its operation.
func (r *Run) trackAutomaticRequest(call engine.Choice) {
	id := r.newOpID(call.From)
	request := trackedRequest{key: requestKey{automaticOpID: id}, choice: call, opID: id}
	r.requests = append(slices.Clip(r.requests), request)
}

// newOpID returns the ID of the operation that a client has called in the last step, or "" if the history has none.
func (r *Run) newOpID(client engine.NodeID) string {
	history := r.World().History()
	if op := history.Pending(client); op != nil {
		return op.ID
	}
	if op := history.Last(); op != nil { // the call has returned at once
		return op.ID
	}
	return ""
}

// pendingRequests returns the operations that are pending in w, as requests that are keyed by their IDs.
func pendingRequests(w *engine.World) (requests []trackedRequest) {
	for _, op := range w.History().AllPending() {
		call := engine.Choice{Verb: engine.CallOp, From: op.Client, Kind: op.Name, Key: strings.Join(op.Args, " ")}
		requests = append(requests, trackedRequest{key: requestKey{automaticOpID: op.ID}, choice: call, opID: op.ID})
	}
	return requests
}

// findRequest returns the run's request with the given key.
func (r *Run) findRequest(key requestKey) (request trackedRequest, found bool) {
	i := slices.IndexFunc(r.requests, func(other trackedRequest) bool { return other.key == key })
	if i < 0 {
		return trackedRequest{}, false
	}
	return r.requests[i], true
}

// isRetried reports whether the client of a request has automatically sent the same call as its next request.
func (r *Run) isRetried(key requestKey) bool {
	request, _ := r.findRequest(key)
	later := r.requests[slices.Index(r.requests, request)+1:]
	for _, next := range later {
		if next.choice.From == request.choice.From {
			return next.isAutomatic() && isSameRequest(next.choice, request.choice)
		}
	}
	return false
}

// isSameRequest reports whether two calls are equal, whatever their servers.
func isSameRequest(a, b engine.Choice) bool {
	a, _ = a.SplitVia()
	b, _ = b.SplitVia()
	return a == b
}
