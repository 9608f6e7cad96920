package whatif

import (
	"slices"

	"synod/engine"
	"synod/ui/internal/narrate/recap"
)

// maxAttempts is how many attempts of an automatic client count as one request towards a horizon.
const maxAttempts = 6

// trackedRequest is a client's request in one run.
type trackedRequest struct {
	key     requestKey
	choice  engine.Choice
	opID    string // the operation of its last attempt in the run's history; "" if it could not be made
	step    int    // at which it was first made; 0 if that was before the comparison starts
	retries int
}

// requestKey identifies a request across runs. One field is set, depending on who has made the request.
type requestKey struct {
	scriptStep    int    // the script, at this step
	userStep      int    // the user or an automatic client, at this step of the user's run
	queuePosition int    // the user, but the request is still queued; counts from 1
	earlierOpID   string // anyone, before the comparison starts
}

// trackRequest lists a request, so that its result can be compared with another run's. isMade is true if the last
// step has made the request, and false if the request was impossible.
func (r *Runner) trackRequest(key requestKey, call engine.Choice, isMade bool) {
	request := trackedRequest{key: key, choice: call, step: r.Point.Step}
	if isMade {
		request.opID = recap.CalledOpID(r.World(), call.From)
	}
	r.requests = append(slices.Clip(r.requests), request)
}

// trackRetry records that the last step has made another attempt at the request with the given key.
func (r *Runner) trackRetry(key requestKey) {
	r.requests = slices.Clone(r.requests) // copies of the run share the slice
	for i := range r.requests {
		if request := &r.requests[i]; request.key == key {
			request.opID = recap.CalledOpID(r.World(), request.choice.From)
			request.retries++
		}
	}
}

// findRetried returns the request that an automatic client's call continues. Only an immediate retry does so:
// if any other request lies in between, the failure is a result of its own.
func (r *Runner) findRetried(call engine.Choice) (key requestKey, isRetry bool) {
	if len(r.requests) == 0 {
		return requestKey{}, false
	}

	last := r.requests[len(r.requests)-1]
	return last.key, recap.IsSameCall(last.choice, call) && r.hasFailed(last.key)
}

// isRepetition reports whether a call repeats any request that has not succeeded and has attempts left. A comparison
// must not hold such a call back: the client might move on meanwhile, and the request would seem to have failed for good.
func (r *Runner) isRepetition(call engine.Choice) bool {
	return slices.ContainsFunc(recap.ListUnsettled(r.World()), func(request recap.Request) bool {
		return len(request) < maxAttempts && recap.IsSameCall(recap.CallOf(request[0]), call)
	})
}

// canRetry reports whether the latest request has been refused, and has attempts left.
func (r *Runner) canRetry() bool {
	if len(r.requests) == 0 {
		return false
	}
	last := r.requests[len(r.requests)-1]
	return last.retries+1 < maxAttempts && r.hasFailed(last.key)
}

// countRequests returns how far the run has got towards the requests of a horizon. A client may retry for ever,
// so many attempts count as several requests.
func (r *Runner) countRequests() (n int) {
	for _, request := range r.requests {
		n += 1 + request.retries/maxAttempts
	}
	return n
}

// hasFailed reports whether the last attempt at a request has been refused.
func (r *Runner) hasFailed(key requestKey) bool {
	request, _ := r.findRequest(key)
	op := findOp(r.World(), request.opID)
	return op != nil && op.Outcome == engine.Failed
}

// pendingRequests returns the operations that are pending in w as requests.
func pendingRequests(w *engine.World) (requests []trackedRequest) {
	for _, op := range w.History().AllPending() {
		requests = append(requests, requestOf(op))
	}
	return requests
}

// requestOf returns the request for an operation that has begun before the comparison starts.
func requestOf(op *engine.Op) trackedRequest {
	return trackedRequest{key: requestKey{earlierOpID: op.ID}, choice: recap.CallOf(op), opID: op.ID}
}

// findRequest returns the run's request with the given key.
func (r *Runner) findRequest(key requestKey) (request trackedRequest, found bool) {
	i := slices.IndexFunc(r.requests, func(other trackedRequest) bool { return other.key == key })
	if i < 0 {
		return trackedRequest{}, false
	}
	return r.requests[i], true
}
