package whatif

import (
	"slices"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/show"
)

// requestResults is a request with its result on each side.
type requestResults struct {
	trackedRequest    // as on the changed side, if it is made there
	baseline, changed result

	hasDifferentCalls bool // its client has sent another operation or other arguments on each side
	hadTimeToFinish   bool // both sides were played for long enough to finish it
}

// isFinished reports whether the request has a final result in both runs.
func (c requestResults) isFinished() bool {
	return c.baseline.state != inProgress && c.changed.state != inProgress
}

// endsDifferently reports whether the request has a final result in both runs, and the results differ.
func (c requestResults) endsDifferently() bool { return c.isFinished() && c.baseline != c.changed }

// withoutValues returns a copy whose results keep their states, such as success or failure, but have no values.
func (c requestResults) withoutValues() requestResults {
	c.baseline.value = ""
	c.changed.value = ""
	return c
}

// matchRequest looks up the baseline's i-th request in the changed run, and returns its results in both runs.
// If the changed run lacks the request, it returns false, unless that run's clients were too stuck to send it.
func (p *runPair) matchRequest(i int) (results requestResults, ok bool) {
	inBaseline := p.baseline.requests[i]
	inChanged, isInBoth := p.changed.findRequest(inBaseline.key)

	switch {
	case isInBoth:
		results.trackedRequest = inChanged
		results.hasDifferentCalls = !isSameRequest(inBaseline.choice, inChanged.choice)

		// A request of the user or the script is always awaited.
		indexInChanged := slices.Index(p.changed.requests, inChanged)
		results.hadTimeToFinish = !inChanged.isAutomatic() || p.isAwaitedInBothRuns(i, indexInChanged)
	case p.wereClientsStuckBefore(i):
		results.trackedRequest = inBaseline
		results.hadTimeToFinish = true // the changed run has waited for it in vain
	default:
		return requestResults{}, false
	}

	results.baseline = p.baseline.resultOf(inBaseline.key)
	results.changed = p.changed.resultOf(inBaseline.key)
	return results, true
}

// isAwaitedInBothRuns reports whether both runs have given an automatic client's request time to finish. Such
// clients never stop, so each run waits only for its first requestCount requests. The arguments are the request's
// positions in the two runs' lists of requests.
func (p *runPair) isAwaitedInBothRuns(indexInBaseline, indexInChanged int) bool {
	return indexInBaseline < p.horizon.requestCount && indexInChanged < p.horizon.requestCount
}

// wereClientsStuckBefore reports whether the changed run lacks the baseline's i-th request because its automatic
// clients got stuck. Both runs are played for the same number of requests, so a run that has made fewer is stuck.
func (p *runPair) wereClientsStuckBefore(i int) bool {
	wantedCount := p.horizon.requestCount
	wasExpected := p.baseline.requests[i].isAutomatic() && i < wantedCount
	return wasExpected && len(p.changed.requests) < wantedCount
}

// comparableRequests returns the requests whose results in the two runs can fairly be compared.
//
// Automatic clients react to their results, so the runs may diverge: one writes tea where the other writes fig.
// After that, different values prove nothing. Only different states do, such as a success and a failure.
func (p *runPair) comparableRequests() (requests []requestResults) {
	haveDiverged := false
	for i := range p.baseline.requests {
		request, ok := p.matchRequest(i)
		if !ok {
			continue
		}

		if request.hasDifferentCalls {
			haveDiverged = true
			request = request.withoutValues()
		}
		if request.isComparable(haveDiverged) {
			requests = append(requests, request)
		}
	}
	return requests
}

// isComparable reports whether the request's results in the two runs can fairly be compared. haveDiverged is set
// once automatic clients have sent different calls in the two runs, such as put(tea) and put(fig).
func (c requestResults) isComparable(haveDiverged bool) bool {
	statesDiffer := c.baseline.state != c.changed.state // such as a success and a failure

	switch {
	case c.hasDifferentCalls:
		// Different calls return different values anyway, so only different final states prove something.
		return c.isFinished() && statesDiffer
	case haveDiverged && c.isAutomatic() && !statesDiffer:
		// At most the values differ, and the earlier calls would explain that.
		return false
	default:
		return c.isFinished() || c.hadTimeToFinish
	}
}

// haveWorkloadsDiverged reports whether the automatic clients go on to send different requests on the two sides.
func (p *runPair) haveWorkloadsDiverged() bool {
	return slices.ContainsFunc(p.baseline.requests, func(c trackedRequest) bool {
		other, found := p.changed.findRequest(c.key)
		return found && !isSameRequest(c.choice, other.choice)
	})
}

// firstRequest returns the first comparable request that satisfies matches, or nil.
func (p *runPair) firstRequest(matches func(requestResults) bool) *requestResults {
	requests := p.comparableRequests()
	if i := slices.IndexFunc(requests, matches); i >= 0 {
		return &requests[i]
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
)

// findDifference returns the most important difference between the two runs. A violated guarantee ranks first,
// then two different chosen values, then a different result of a request, and last a value that only one run has chosen.
func (p *runPair) findDifference() difference {
	chosen := chosenValues(p.changed.World())
	if caused := p.changed.violationNotIn(p.baseline); caused != nil {
		return difference{kind: causedViolation, property: caused, chosenInChanged: chosen, request: p.findViolatingRequest(caused)}
	}

	avoided := p.baseline.violationNotIn(p.changed)
	differingRequest := p.firstRequest(requestResults.endsDifferently)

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
	return p.firstRequest(func(r requestResults) bool { return r.opID == op.ID && r.endsDifferently() })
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
	hasResultOfChangedRun := func() bool { return replay.resultOf(d.request.key) == d.request.changed }

	switch d.kind {
	case causedViolation:
		return violatesProperty()
	case otherDecision:
		return slices.Equal(chosenValues(replay.World()), d.chosenInChanged)
	case otherResult:
		return hasResultOfChangedRun()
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

// RequestRow is a request with its result in each run of a comparison.
type RequestRow struct {
	Name    string
	Results [2]string // "" until it is made
}

// Requests returns a table of the compared requests, with their results in both runs as of c.Steps[step].
func (c *Comparison) Requests(step int) (rows []RequestRow) {
	baseline, changed := c.runs.baseline, c.runs.changed
	isLastStep := step == len(c.Steps)-1

	for _, request := range c.runs.comparableRequests() {
		var inBaseline, inChanged string
		if isLastStep { // the final results also tell whether an open request is blocked
			inBaseline = request.baseline.String()
			inChanged = request.changed.String()
		} else {
			baselinePoint, changedPoint := c.Steps[step][0], c.Steps[step][1]
			inBaseline = baseline.describeResultAt(baselinePoint, request.key)
			inChanged = changed.describeResultAt(changedPoint, request.key)
		}

		rows = append(rows, RequestRow{
			Name:    show.Clean(nameRequest(baseline.World(), request.choice)),
			Results: [2]string{show.Clean(inBaseline), show.Clean(inChanged)},
		})
	}
	return rows
}

// describeResultAt returns the status of a request at the point p, such as "is pending" or "returns fig".
// It returns "" if the request has not been made by then.
func (s *side) describeResultAt(p *timeline.Point, key requestKey) string {
	w := p.State()
	op := s.findOp(key, w)
	if op == nil {
		return ""
	}
	return responseTo(w, op).String()
}
