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
		results.hadTimeToFinish = p.haveBothWaitedFor(i, inChanged)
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

// haveBothWaitedFor reports whether both runs have given a request time to finish. They wait for every request of
// the user or the script. Automatic clients never stop, so their requests are awaited only up to a limit.
func (p *runPair) haveBothWaitedFor(indexInBaseline int, inChanged trackedRequest) bool {
	if !inChanged.isAutomatic() {
		return true
	}

	indexInChanged := slices.Index(p.changed.requests, inChanged)
	limit := p.horizon.requests
	return indexInBaseline < limit && indexInChanged < limit
}

// wereClientsStuckBefore reports whether the changed run lacks the baseline's i-th request because its automatic
// clients got stuck. Both runs are played for the same number of requests, so a run that has made fewer is stuck.
func (p *runPair) wereClientsStuckBefore(i int) bool {
	wantedCount := p.horizon.requests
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
// A request that the script itself leaves open in both runs does not count.
func (p *runPair) findUnfinished() *requestResults {
	stopsWithScript := !p.horizon.runsScheduler
	return p.firstRequest(func(r requestResults) bool {
		isLeftOpenByScript := stopsWithScript && r.baseline == r.changed
		return !r.isFinished() && !isLeftOpenByScript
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

	op := opAnsweredAt(violation)
	if op == nil {
		return nil
	}
	return p.firstRequest(func(r requestResults) bool { return r.opID == op.ID && r.endsDifferently() })
}

// opAnsweredAt returns the operation whose response reaches its client in the step to p, or nil.
func opAnsweredAt(p *timeline.Point) *engine.Op {
	history := p.State().History()
	lastEnded := history.Last()
	if lastEnded == nil || p.Parent == nil {
		return nil
	}

	isResponse := p.Choice.To == lastEnded.Client && history.Pending(lastEnded.Client) == nil
	if !isResponse {
		return nil
	}
	return lastEnded
}

// appearsIn reports whether s, a replay with only some of the user's faults, also shows the difference d.
func (d difference) appearsIn(s *side) bool {
	switch {
	case d.kind == causedViolation:
		return slices.Contains(violatedAt(s.Point), d.property.ID)
	case d.kind == otherDecision:
		return slices.Equal(chosenValues(s.World()), d.chosenInChanged)
	case d.request != nil: // the headline names the request, even if a violation is avoided too
		return s.resultOf(d.request.key) == d.request.changed
	case d.kind == avoidedViolation:
		return !slices.Contains(violatedAt(s.Point), d.property.ID)
	}
	return true // there is no difference to show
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
