package whatif

import (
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

// finalResult returns how a request has ended, or why it is still pending at the end of a run. op is nil if the
// request was never made.
func finalResult(end *sim.Fork, op *engine.Op) result {
	switch {
	case op == nil:
		return result{state: neverSent}
	case op.Outcome != engine.Pending:
		return responseTo(end.World(), op)
	case isRequestBlocked(end.World(), op), isClusterBlocked(end.World()):
		return result{state: blocked}
	case end.HasScheduledEvents():
		return result{state: inProgress}
	case end.Delayed != "": // only the release of a delayed message could help
		return result{state: delayed}
	}
	return result{state: blocked} // nothing is left to happen
}

// responseTo returns the result of op as its client sees it in w. The result of a write has no value.
func responseTo(w *engine.World, op *engine.Op) result {
	switch op.Outcome {
	case engine.Pending:
		return result{state: inProgress}
	case engine.Failed:
		return result{state: failed}
	case engine.Unknown:
		return result{state: unanswered}
	}

	// The client's card on the screen declares which operations are writes, and how to format a response.
	var display engine.Request
	if client, ok := w.Node(op.Client).(engine.CardNode); ok {
		display = client.Card().Request()
	}

	if op.Value == "" || slices.Contains(display.Writes, op.Name) {
		return result{state: succeeded}
	}
	return result{state: succeeded, value: display.Response(op)}
}

// isClusterBlocked reports whether the cluster cannot make progress without a repair.
func isClusterBlocked(w *engine.World) bool {
	return outlook.Of(w).IsBlocked || slices.ContainsFunc(w.Status(), func(item engine.Status) bool { return item.Blocks })
}

// isRequestBlocked reports whether the client of a pending request faces an obstacle that no retry can overcome.
func isRequestBlocked(w *engine.World, op *engine.Op) bool {
	waits := outlook.Of(w).Waits
	i := slices.IndexFunc(waits, func(wait progress.Wait) bool { return wait.Node == string(op.Client) })
	return i >= 0 && waits[i].Obstacle != ""
}

// opsSince returns the operations of w, apart from those that had already ended in an earlier state of the same run.
func opsSince(earlier, w *engine.World) (ops []*engine.Op) {
	endedEarlierCount := earlier.History().Len() - len(earlier.History().AllPending())
	wantedCount := w.History().Len() - endedEarlierCount

	// Recent yields the pending operations and then the ended ones, newest first, so the wanted ones are a prefix.
	for op := range w.History().Recent() {
		if len(ops) == wantedCount {
			break
		}
		ops = append(ops, op)
	}
	return ops
}

// findOp returns the history entry of a request in w, a state on this side of a comparison. It returns nil if the
// request has not been made by then.
func (s *side) findOp(key requestKey, w *engine.World) *engine.Op {
	request, found := s.findRequest(key)
	if !found {
		return nil
	}

	comparisonStart := s.experiment.origin.World()
	for _, op := range opsSince(comparisonStart, w) {
		if op.ID == request.opID {
			return op
		}
	}
	return nil
}

// resultOf returns the final result of a request on this side of a comparison. It tells a retried request from
// a plain failure, since the user would otherwise wonder why the value of a failed write shows up.
func (s *side) resultOf(key requestKey) result {
	r := finalResult(&s.Fork, s.findOp(key, s.World()))
	if r.state == failed && s.isRetried(key) {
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

// tallyOf returns the status of a property at the end of the side.
func (s *side) tallyOf(property *engine.Property) engine.Tally {
	i := slices.IndexFunc(s.World().System().Properties(), func(o engine.Property) bool { return o.ID == property.ID })
	return s.Point.Score[i]
}
