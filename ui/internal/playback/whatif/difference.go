package whatif

import (
	"cmp"
	"slices"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/progress"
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

// isWrite reports whether the request writes a value that the protocol can trace.
func (r requestResults) isWrite() bool { return r.baseline.write.Status != progress.Untraced }

// isWriteWithOtherAnswer reports whether the request is a write that ends differently.
func (r requestResults) isWriteWithOtherAnswer() bool { return r.isWrite() && r.endsDifferently() }

// hasOtherFate reports whether the request is a write whose value is known to fare differently in the two runs.
func (r requestResults) hasOtherFate() bool {
	isTraced := r.baseline.write.Status != progress.Untraced && r.changed.write.Status != progress.Untraced
	return isTraced && r.baseline.write.Label != r.changed.write.Label
}

// isLostOnOneSide reports whether one run has lost the request's value, and the other has kept it.
func (r requestResults) isLostOnOneSide() bool {
	statuses := []progress.WriteStatus{r.baseline.write.Status, r.changed.write.Status}
	return slices.Contains(statuses, progress.Lost) && slices.Contains(statuses, progress.Kept)
}

// isNewSibling reports whether the request's value ends as a sibling in the changed run only.
func (r requestResults) isNewSibling() bool {
	return r.changed.write.IsSibling && !r.baseline.write.IsSibling
}

// isAffected reports whether the request's row in the ledger differs between the two runs.
func (r requestResults) isAffected() bool {
	return r.baseline.result != r.changed.result || r.baseline.isRetried != r.changed.isRetried || r.hasOtherFate()
}

// maxEarlierRequests is how many of the requests that have ended before the comparison starts are looked at.
const maxEarlierRequests = 4

// listRequests returns the requests of the comparison in order. A request that has ended before it starts counts
// if a fault has changed the fate of its value, or if it is a proposal, which competes with the later ones.
func (p *runPair) listRequests() (requests []requestResults) {
	compare := func(r trackedRequest) requestResults {
		return requestResults{key: r.key, call: r.choice, baseline: p.baseline.endingOf(r.key), changed: p.changed.endingOf(r.key)}
	}

	start := p.changed.start().State()
	earlierCount := 0
	for op := range start.History().Recent() {
		if op.Outcome == engine.Pending {
			continue
		}
		if earlier := compare(requestOf(op)); earlier.hasOtherFate() || isProposal(start.System(), op.Client) {
			requests = slices.Insert(requests, 0, earlier)
		}

		earlierCount++
		if earlierCount == maxEarlierRequests {
			break
		}
	}

	for _, request := range p.changed.requests {
		requests = append(requests, compare(request))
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

// findUnfinished returns a request that leaves the comparison undecided because it is still in progress, or nil.
func (p *runPair) findUnfinished() *requestResults {
	return p.firstRequest(func(r requestResults) bool {
		isOpenInBaseline := r.baseline.state == inProgress
		isOpenInChanged := r.changed.state == inProgress
		if isOpenInBaseline && isOpenInChanged {
			// A script may stop in the middle of a request. If both runs stop there too, they agree.
			// The request counts only if they were played further in order to finish it.
			return p.horizon.goesBeyondScript
		}
		return isOpenInBaseline || isOpenInChanged
	})
}

// difference is the most important way in which the outcomes of two sides differ.
type difference struct {
	kind            differenceKind
	property        *engine.Property // the guarantee whose violation is caused or avoided
	chosenInChanged []string         // the chosen values on the changed side
	request         *requestResults  // a request that ends differently, or nil
}

type differenceKind uint8

const (
	noDifference differenceKind = iota
	causedViolation
	avoidedViolation
	otherDecision
	otherResult
	otherFate // a value is lost in one run only, although its client gets the same answer
)

// findDifference returns the most important difference between the two runs. A violated guarantee ranks first,
// then two different chosen values, a different result of a write, a value that only one run has lost, any other
// different result, and last a value that only one run has chosen.
func (p *runPair) findDifference() difference {
	chosen := chosenValues(p.changed.World())
	if caused := p.changed.violationNotIn(p.baseline); caused != nil {
		return difference{kind: causedViolation, property: caused, chosenInChanged: chosen, request: p.findViolatingRequest(caused)}
	}

	avoided := p.baseline.violationNotIn(p.changed)
	differingRequest := cmp.Or(p.firstRequest(requestResults.isWriteWithOtherAnswer), p.firstRequest(requestResults.endsDifferently))
	lostWrite := p.firstRequest(requestResults.isLostOnOneSide)

	chosenInBaseline := chosenValues(p.baseline.World())
	choseDifferentValues := chosen != nil && chosenInBaseline != nil && !slices.Equal(chosen, chosenInBaseline)
	hasOnlyOneChosen := (chosen == nil) != (chosenInBaseline == nil)

	// If the requests agree so far but one is unfinished, a violation or a value that one run lacks may merely be late.
	isTooEarlyToTell := differingRequest == nil && p.findUnfinished() != nil

	d := difference{kind: noDifference, chosenInChanged: chosen, request: differingRequest}
	switch {
	case avoided != nil && !isTooEarlyToTell:
		d.kind = avoidedViolation
		d.property = avoided
	case choseDifferentValues:
		d.kind = otherDecision
	case lostWrite != nil && p.firstRequest(requestResults.isWriteWithOtherAnswer) == nil:
		d.kind = otherFate
		d.request = lostWrite
	case differingRequest != nil:
		d.kind = otherResult
	case hasOnlyOneChosen && !isTooEarlyToTell:
		d.kind = otherDecision
	}
	return d
}

// findViolatingRequest returns the request whose response has violated a property in the changed run, such as a
// stale read. It returns nil if another kind of step was the violation, or if the request ends alike in both runs.
func (p *runPair) findViolatingRequest(property *engine.Property) *requestResults {
	end := p.changed.Point
	stepsSinceViolation := end.Step - p.changed.tallyOf(property).At
	violation := end.Up(stepsSinceViolation)

	// If the violating step delivers a response, that response has ended the operation to blame.
	op := finishedOpOfReceiver(violation)
	if op == nil {
		return nil
	}
	return p.firstRequest(func(r requestResults) bool {
		return r.changed.op != nil && r.changed.op.ID == op.ID && r.endsDifferently()
	})
}

// finishedOpOfReceiver returns the most recently finished operation at p, if the step to p is addressed to that
// operation's client and the client is now idle. Otherwise it returns nil. The step is typically the response that
// has finished the operation, but a late or duplicate response passes the test too.
func finishedOpOfReceiver(p *timeline.Point) *engine.Op {
	history := p.State().History()
	lastFinished := history.Last()
	if lastFinished == nil || p.Parent == nil {
		return nil
	}

	client := lastFinished.Client
	isAddressedToIdleClient := p.Choice.To == client && history.Pending(client) == nil
	if !isAddressedToIdleClient {
		return nil
	}
	return lastFinished
}

// appearsIn reports whether replay, a run with only some of the user's faults, reproduces the difference d.
// It does if it ends like the changed run, which has all the faults, in the respect that d is about.
func (d difference) appearsIn(replay *side) bool {
	violatesProperty := func() bool { return slices.Contains(violatedAt(replay.Point), d.property.ID) }
	hasResultOfChangedRun := func() bool { // the headline gives the fate too
		got, want := replay.endingOf(d.request.key), d.request.changed
		return got.result == want.result && got.write.Label == want.write.Label
	}

	switch d.kind {
	case causedViolation:
		return violatesProperty()
	case otherDecision:
		return slices.Equal(chosenValues(replay.World()), d.chosenInChanged)
	case otherResult:
		return hasResultOfChangedRun()
	case otherFate:
		return replay.endingOf(d.request.key).write.Label == d.request.changed.write.Label
	case avoidedViolation:
		// If a request ends differently too, as when a stale read fails instead, the user is shown that result
		// as the effect of the faults. So the replay has to reproduce the result.
		if d.request != nil {
			return hasResultOfChangedRun()
		}
		return !violatesProperty()
	}
	return true // there is no difference to reproduce
}
