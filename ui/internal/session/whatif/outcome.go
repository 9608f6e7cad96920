package whatif

import (
	"cmp"
	"slices"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/timeline"
	"synod/ui/internal/freeplay/sim"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/narrate/recap"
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
	unanswered
	blocked
	delayed
	inLine
	neverSent
)

// label returns the result for a table, such as "→ fig".
func (r result) label() string {
	if r.value != "" {
		return "→ " + r.value
	}
	return [...]string{
		inProgress: "no answer yet", succeeded: "→ ok", failed: "failed", unanswered: "no result",
		blocked: "blocked", delayed: "waiting", inLine: "in line", neverSent: "not sent",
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
	case isRequestBlocked(end.World(), op), recap.HasObstacle(end.World()), recap.DescribeStranded(end.World(), op.Client) != "":
		return result{state: blocked}
	case waitsInLine(end.World(), op):
		return result{state: inLine}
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

	display := recap.FindRequestRow(w, op.Client)
	if op.Value == "" || slices.Contains(display.Writes, op.Name) {
		return result{state: succeeded}
	}
	return result{state: succeeded, value: display.Response(op)}
}

// isRequestBlocked reports whether the client of a pending request faces an obstacle that no retry can overcome.
func isRequestBlocked(w *engine.World, op *engine.Op) bool {
	return recap.FindObstacle(outlook.Of(w).Waits, op.Client) != ""
}

// waitsInLine reports whether a pending request waits for a lock that another client holds.
func waitsInLine(w *engine.World, op *engine.Op) bool {
	client := declare.RoleOf(w.System(), op.Client)
	return client.WaitsInLine != nil && client.WaitsInLine(w, op.Client)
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

// findOp returns the operation with the given ID in w, or nil if it has not been called by then.
func findOp(w *engine.World, id string) *engine.Op {
	for op := range w.History().Recent() {
		if op.ID == id {
			return op
		}
	}
	return nil
}

// endingOf returns how a request has ended on this side of a comparison.
func (s *side) endingOf(key requestKey) ending {
	request, _ := s.findRequest(key)
	e := ending{op: findOp(s.World(), cmp.Or(request.opID, key.earlierOpID)), isRetried: request.retries > 0}

	if e.op != nil && e.op.Outcome != engine.OK && s.experiment.userSide.Clients { // its client may have repeated it after other requests
		attempts := recap.ListRequests(s.World()).Find(e.op.ID)
		e.op, e.isRetried = attempts.Last(), len(attempts) > 1
		e.write = attempts.Trace(s.Point)
	} else {
		e.write = recap.TraceWrite(s.Point, e.op)
	}

	e.result = s.resultOf(e.op)
	return e
}

// resultOf returns the final result of op on this side of a comparison.
func (s *side) resultOf(op *engine.Op) result {
	end := s.Fork
	end.Clients = false // a further request would not help this one
	return finalResult(&end, op)
}

// violatedAt returns the IDs of the guarantees that are violated at p for good, the most important first.
func violatedAt(p *timeline.Point) (ids []string) {
	for _, i := range narrate.Violations(p) {
		if outlook.FindRecovery(p, i).Text == "" {
			ids = append(ids, p.State().System().Properties()[i].ID)
		}
	}
	return ids
}
