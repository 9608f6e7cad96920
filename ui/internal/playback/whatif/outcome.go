package whatif

import (
	"cmp"
	"slices"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/progress"
	"synod/ui/internal/playback/outlook"
	"synod/ui/internal/playback/sim"
	"synod/ui/show"
)

// result is how a request has ended, or why it has not.
type result struct {
	state resultState
	value string // what it returns, unless it is a write
}

type resultState uint8

const (
	inProgress resultState = iota
	succeeded
	failed
	retried
	unanswered
	blocked
	delayed
	neverSent
)

// String returns a predicate, such as "returns fig".
func (r result) String() string {
	if r.value != "" {
		return "returns " + r.value
	}
	return [...]string{
		inProgress: "is pending", succeeded: "succeeds", failed: "fails", unanswered: "gets no result",
		blocked: "is blocked", delayed: "waits for your delayed message", neverSent: "is never sent",
		retried: "fails, and is sent again",
	}[r.state]
}

// resultOf returns the result of a request at the end of a run. op is nil if it was not made.
func resultOf(end *sim.Fork, op *engine.Op) result {
	switch {
	case op == nil:
		return result{state: neverSent}
	case op.Outcome != engine.Pending:
		return responseTo(end.World(), op)
	case isObstructed(end.World(), op), isBlocked(end.World()):
		return result{state: blocked}
	case !end.IsOver():
		return result{state: inProgress}
	case end.Delayed != "":
		return result{state: delayed}
	}
	return result{state: blocked}
}

// responseTo returns what the client of a request has been told in w.
func responseTo(w *engine.World, op *engine.Op) result {
	var request engine.Request
	if client, ok := w.Node(op.Client).(engine.CardNode); ok {
		request = client.Card().Request()
	}

	switch {
	case op.Outcome == engine.Pending:
		return result{state: inProgress}
	case op.Outcome == engine.Failed:
		return result{state: failed}
	case op.Outcome == engine.Unknown:
		return result{state: unanswered}
	case op.Value == "" || slices.Contains(request.Writes, op.Name):
		return result{state: succeeded}
	}
	return result{succeeded, request.Response(op)}
}

// isBlocked reports whether the cluster cannot make progress without a repair.
func isBlocked(w *engine.World) bool {
	return outlook.Of(w).IsBlocked || slices.ContainsFunc(w.Status(), func(item engine.Status) bool { return item.Blocks })
}

// isObstructed reports whether no attempt at a pending request can finish.
func isObstructed(w *engine.World, op *engine.Op) bool {
	waits := outlook.Of(w).Waits
	i := slices.IndexFunc(waits, func(wait progress.Wait) bool { return wait.Node == string(op.Client) })
	return i >= 0 && waits[i].Obstacle != ""
}

// opsSince returns the operations in w that had not ended in the earlier state from.
func opsSince(from, w *engine.World) (ops []*engine.Op) {
	ended := from.History().Len() - len(from.History().AllPending())
	wanted := w.History().Len() - ended

	// Recent yields the pending operations, and then the others from the last to end, so the wanted ones come first.
	for op := range w.History().Recent() {
		if len(ops) == wanted {
			break
		}
		ops = append(ops, op)
	}
	return ops
}

// findCall returns the side's request with a key.
func (s *side) findCall(key callKey) (c call, found bool) {
	i := slices.IndexFunc(s.calls, func(c call) bool { return c.key == key })
	if i < 0 {
		return c, false
	}
	return s.calls[i], true
}

// findOp returns the operation of a request in w, which is a state of the side, or nil.
func (s *side) findOp(key callKey, w *engine.World) *engine.Op {
	c, _ := s.findCall(key)
	for _, op := range opsSince(s.of.origin.World(), w) {
		if op.ID == c.opID {
			return op
		}
	}
	return nil
}

// resultOf returns the result of a request at the end of the side.
func (s *side) resultOf(key callKey) result {
	r := resultOf(&s.Fork, s.findOp(key, s.World()))
	if r.state != failed {
		return r
	}

	// An automatic client may send it again, and then its value shows up although it has failed.
	c, _ := s.findCall(key)
	later := s.calls[slices.Index(s.calls, c)+1:]
	i := slices.IndexFunc(later, func(next call) bool { return next.choice.From == c.choice.From })
	if i >= 0 && later[i].isAutomatic() && isSameRequest(later[i].choice, c.choice) {
		r.state = retried
	}
	return r
}

// violatedAt returns the IDs of the guarantees that are violated at p, the most important first.
func violatedAt(p *timeline.Point) (ids []string) {
	for _, i := range show.Violations(p) {
		ids = append(ids, p.State().System().Properties()[i].ID)
	}
	return ids
}

// violationNotIn returns a guarantee that only this side violates, or nil.
func (s *side) violationNotIn(other *side) *engine.Property {
	for _, i := range show.Violations(s.Point) {
		if property := &s.World().System().Properties()[i]; !slices.Contains(violatedAt(other.Point), property.ID) {
			return property
		}
	}
	return nil
}

// contrast is a request with its result on each side.
type contrast struct {
	call
	was, now result
}

func (c contrast) isFinished() bool { return c.was.state != inProgress && c.now.state != inProgress }

// contrastRequests returns the requests that can be compared, each with its result on both sides.
//
// Automatic clients react to their results, so the sides may diverge and send different requests. From then
// on, the values that they read say nothing about the faults. Only another state does, such as a failure.
func (p *pair) contrastRequests() (all []contrast) {
	isDiverged := false
	for i, inBase := range p.base.calls {
		inChanged, isOnBothSides := p.changed.findCall(inBase.key)
		request := contrast{call: cmp.Or(inChanged, inBase), was: p.base.resultOf(inBase.key), now: p.changed.resultOf(inBase.key)}
		hasSameState := request.was.state == request.now.state

		// The horizon limits only the automatic requests.
		isAutomatic := inBase.isAutomatic()
		isWithinHorizon := !isAutomatic || max(i, slices.Index(p.changed.calls, inChanged)) < p.horizon.requests

		// A request that the changed side lacks counts only if its clients were too stuck to get that far.
		isStarved := isAutomatic && isWithinHorizon && len(p.changed.calls) < p.horizon.requests

		switch {
		case !isOnBothSides && !isStarved:
			continue
		case isOnBothSides && !isSameRequest(inBase.choice, inChanged.choice):
			isDiverged = true
			if request.isFinished() && !hasSameState {
				request.was.value, request.now.value = "", ""
				all = append(all, request)
			}
		case isDiverged && isAutomatic && hasSameState:
			continue // at most the values differ
		case isWithinHorizon || request.isFinished():
			all = append(all, request)
		}
	}
	return all
}

// haveOtherWorkloads reports whether the automatic clients go on to send different requests on the two sides.
func (p *pair) haveOtherWorkloads() bool {
	return slices.ContainsFunc(p.base.calls, func(c call) bool {
		other, found := p.changed.findCall(c.key)
		return found && !isSameRequest(c.choice, other.choice)
	})
}

// isSameRequest reports whether two calls are equal, whatever their servers.
func isSameRequest(a, b engine.Choice) bool {
	a, _ = a.SplitVia()
	b, _ = b.SplitVia()
	return a == b
}

// difference is the most important way in which the outcomes of two sides differ.
type difference struct {
	kind     differenceKind
	property *engine.Property
	chosen   []string  // with the faults
	request  *contrast // one that ends differently, or nil
}

type differenceKind uint8

const (
	noDifference differenceKind = iota
	causedViolation
	avoidedViolation
	otherDecision
	otherResult
)

// findUnfinished returns a request that has not ended although its side was played on, or has ended on
// one side only. It returns nil if there is none.
func (p *pair) findUnfinished() *contrast {
	for _, c := range p.contrastRequests() {
		if !c.isFinished() && (p.horizon.playsOn || c.was != c.now) {
			return &c
		}
	}
	return nil
}

// findDifference returns the most important difference between the sides: a violation, then another chosen
// value, then another result of a request.
func (p *pair) findDifference() difference {
	d := difference{chosen: chosenValues(p.changed.World())}
	for _, c := range p.contrastRequests() {
		if c.isFinished() && c.was != c.now {
			d.request = &c
			break
		}
	}

	caused, avoided := p.changed.violationNotIn(p.base), p.base.violationNotIn(p.changed)
	chosenInBase := chosenValues(p.base.World())
	isOtherValue := !slices.Equal(chosenInBase, d.chosen)
	haveBothChosen := chosenInBase != nil && d.chosen != nil

	// While a request is unfinished, a violation or a decision that is missing may merely be late.
	isConclusive := d.request != nil || p.findUnfinished() == nil
	switch {
	case caused != nil:
		d.kind, d.property = causedViolation, caused
		d.request = p.findViolator(caused)
	case avoided != nil && isConclusive:
		d.kind, d.property = avoidedViolation, avoided
	case isOtherValue && haveBothChosen:
		d.kind = otherDecision
	case d.request != nil:
		d.kind = otherResult
	case isOtherValue && isConclusive: // only one side has chosen, which says less than a request does
		d.kind = otherDecision
	}
	return d
}

// tallyOf returns the status of a property at the end of the side.
func (s *side) tallyOf(property *engine.Property) engine.Tally {
	i := slices.IndexFunc(s.World().System().Properties(), func(o engine.Property) bool { return o.ID == property.ID })
	return s.Point.Score[i]
}

// findViolator returns the request whose response has violated a property on the changed side, or nil.
func (p *pair) findViolator(property *engine.Property) *contrast {
	end := p.changed.Point
	stepsSinceViolation := end.Step - p.changed.tallyOf(property).At
	at := end.Up(stepsSinceViolation)

	last := at.State().History().Last()
	if last == nil || at.Parent == nil {
		return nil
	}
	isResponse := at.Choice.To == last.Client && at.State().History().Pending(last.Client) == nil
	if !isResponse {
		return nil
	}

	for _, c := range p.contrastRequests() {
		if c.opID == last.ID && c.isFinished() && c.was != c.now {
			return &c
		}
	}
	return nil
}

// holdsIn reports whether a side has the same difference from the baseline.
func (d difference) holdsIn(s *side) bool {
	hasSameResult := d.request == nil || s.resultOf(d.request.key) == d.request.now
	switch d.kind {
	case causedViolation:
		return slices.Contains(violatedAt(s.Point), d.property.ID)
	case avoidedViolation:
		if d.request == nil { // otherwise the verdict is about that request
			return !slices.Contains(violatedAt(s.Point), d.property.ID)
		}
	case otherDecision:
		return slices.Equal(chosenValues(s.World()), d.chosen)
	}
	return hasSameResult
}

// RequestRow is a request with its result in each run of a comparison.
type RequestRow struct {
	Name    string
	Results [2]string // "" until it is made
}

// Requests returns the compared requests at one of the Steps.
func (c *Comparison) Requests(step int) (rows []RequestRow) {
	for _, request := range c.runs.contrastRequests() {
		row := RequestRow{Name: show.Clean(nameRequest(c.runs.base.World(), request.choice))}
		endings := [2]result{request.was, request.now}

		for i, s := range [2]*side{c.runs.base, c.runs.changed} {
			w := c.Steps[step][i].State()
			if isEnd := step == len(c.Steps)-1; isEnd { // only then is it known whether an open request is blocked
				row.Results[i] = show.Clean(endings[i].String())
			} else if op := s.findOp(request.key, w); op != nil {
				row.Results[i] = show.Clean(responseTo(w, op).String())
			}
		}
		rows = append(rows, row)
	}
	return rows
}
