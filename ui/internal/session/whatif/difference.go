package whatif

import (
	"slices"

	"synod/engine"
	"synod/engine/declare/progress"
	"synod/ui/internal/narrate/recap"
)

// ending is how a request has ended on one side.
type ending struct {
	result
	op        *engine.Op // its last attempt; nil if it was never made
	isRetried bool
	write     progress.Write
}

// requestResults is a request with its ending on each side.
type requestResults struct {
	key               requestKey
	call              engine.Choice
	baseline, changed ending
}

// isFinished reports whether the request has a final result in both runs.
func (r requestResults) isFinished() bool {
	return r.baseline.state != inProgress && r.changed.state != inProgress
}

// endsDifferently reports whether the request has a final result in both runs, and the results differ.
func (r requestResults) endsDifferently() bool {
	return r.isFinished() && r.baseline.result != r.changed.result
}

// readsOtherValue reports whether the request returns a value in the changed run, and has another result in the baseline.
func (r requestResults) readsOtherValue() bool { return r.endsDifferently() && r.changed.value != "" }

// isAmong reports whether the request is one of some attempts in the changed run.
func (r requestResults) isAmong(attempts recap.Request) bool {
	return r.changed.op != nil && slices.ContainsFunc(attempts, func(op *engine.Op) bool { return op.ID == r.changed.op.ID })
}

// isWrite reports whether the request writes a value that the protocol can trace.
func (r requestResults) isWrite() bool { return r.baseline.write.Status != progress.Untraced }

// hasOtherFate reports whether the request is a write whose value is known to fare differently in the two runs.
func (r requestResults) hasOtherFate() bool {
	without, with := r.baseline.write, r.changed.write
	return without.Label != "" && with.Label != "" && (without.Label != with.Label || without.Split != with.Split)
}

// wasMissed reports whether the request is a write that a stale read has missed in either run.
func (r requestResults) wasMissed() bool {
	return r.changed.write.WasMissed || r.baseline.write.WasMissed
}

// Of the requests that have ended before the comparison starts, the latest minEarlierRequests are looked at. If none
// of them is a write, so are the earlier ones back to a write, but at most maxEarlierRequests.
const minEarlierRequests, maxEarlierRequests = 4, 16

// listRequests returns the requests of the comparison in order. A request that has ended before it starts counts
// if a fault has changed the fate of its value, if a read has missed it, or if it is a proposal, which competes with
// the later ones. A call that an automatic client makes only because of the faults counts if the headline names it.
func (p *runPair) listRequests() (requests []requestResults) {
	compare := func(r trackedRequest) requestResults {
		return requestResults{key: r.key, call: r.choice, baseline: p.baseline.endingOf(r.key), changed: p.changed.endingOf(r.key)}
	}

	start := p.changed.start().State()
	earlierCount, hasWrite := 0, false
	for op := range start.History().Recent() {
		if op.Outcome == engine.Pending {
			continue
		}
		earlier := compare(requestOf(op))
		if earlier.hasOtherFate() || earlier.wasMissed() || recap.IsProposal(start.System(), op.Client) {
			requests = slices.Insert(requests, 0, earlier)
		}

		earlierCount++
		hasWrite = hasWrite || earlier.isWrite()
		if earlierCount == maxEarlierRequests || (hasWrite && earlierCount >= minEarlierRequests) {
			break
		}
	}

	for _, request := range p.changed.requests {
		r := compare(request)
		isExtra := r.baseline.state == neverSent && p.changed.experiment.isAutomatic(r.key)
		isNamed := func(st recap.Statement) bool {
			attempts := listCitedAttempts(st)
			return r.isAmong(attempts) && !slices.ContainsFunc(requests, func(other requestResults) bool { return other.isAmong(attempts) })
		}
		if !isExtra || slices.ContainsFunc(p.listWorded(), isNamed) {
			requests = append(requests, r)
		}
	}
	return requests
}

// firstRequest returns the first request that satisfies matches, or nil.
func (p *runPair) firstRequest(matches func(requestResults) bool) *requestResults {
	if i := slices.IndexFunc(p.requests, matches); i >= 0 {
		return &p.requests[i]
	}
	return nil
}
