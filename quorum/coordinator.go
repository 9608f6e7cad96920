package quorum

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"synod/engine"
	"synod/internal/prose"
	"synod/quorum/ring"
)

// timeoutTimer ends the wait of a coordinator or a client.
const timeoutTimer = "timeout"

// preferenceList returns the key's preference list in this node's view. With a sloppy quorum,
// fallback nodes replace the suspected ones.
func (r replica) preferenceList(key string) []ring.Seat {
	if r.standIn == FallbackStandsIn && len(r.suspects) > 0 {
		return r.shape.Active(key, r.n, r.view.members, r.suspects)
	}
	return r.primarySeats(key, r.view)
}

// refuseIfUnavailable rejects the request if too few replicas are believed up to form a quorum, and
// reports whether it did.
func (r replica) refuseIfUnavailable(op *operation, fx *engine.Effects) bool {
	if r.quorumProgress(op) != failed {
		return false
	}
	reqs := r.requirements(op)
	x := reqs[slices.IndexFunc(reqs, func(x requirement) bool { return r.requirementProgress(op, x) == failed })]
	available := r.countOutstanding(op, x)
	if fx.Explaining() {
		fx.Why("refused", string(op.client()), op.key, x.name, strconv.Itoa(x.count), strconv.Itoa(available), cmp.Or(prose.List(r.suspects), "no node"))
	}
	fx.Send(op.client(), refused{op.id, fmt.Sprintf("%s %s %d of %d", op.key, x.name, available, x.count)})
	return true
}

// onTimeout gives up on every open operation, because a slow replica cannot be told from a dead
// one. A write may have reached some replicas, so it has not necessarily failed.
func (r replica) onTimeout(now int64, fx *engine.Effects) replica {
	ops := r.ops
	r.ops = nil
	r.armSpeculation(fx)
	for i := range ops {
		r = r.expireOp(ops[i], now, fx)
	}
	return r
}

// expireOp ends a timed-out operation. It suspects the silent replicas, stores hints for them, and
// replies to the client if it has not done so yet.
func (r replica) expireOp(op operation, now int64, fx *engine.Effects) replica {
	silent := op.silentSeats()
	r = r.suspect(nodesOf(silent), "suspect-silent", fx)
	if op.write {
		r = r.storeTimeoutHints(&op, silent, now, fx)
	}
	switch {
	case op.phase == answered && op.write:
	case op.phase == answered:
		r.repairStale(&op, fx)
	case op.write && r.quorumProgress(&op) == met:
		r.ackClient(&op, "", fx)
	default:
		r.whyProgress(op.timeoutRule(), &op, "", fx)
		fx.Send(op.client(), noQuorum{op.id, op.describe(r.settings)})
	}
	return r
}

// timeoutRule returns the rule that narrates a timeout, by what op is waiting for.
func (op *operation) timeoutRule() string {
	switch {
	case op.write:
		return "put-timeout"
	case op.phase == repairing:
		return "repair-timeout"
	case op.needsFull:
		return "full-read-timeout"
	}
	return "get-timeout"
}

// recordResponse adds a response to op. Each replica counts once (rule count-replicas).
func (r replica) recordResponse(op operation, x response, fx *engine.Effects) operation {
	rule, add := "count-replicas", responses.addOnce
	if !r.countReplicas {
		rule, add = "count-messages", responses.insert
	}
	if op.responses.isRedundant(x) {
		fx.Why(rule, string(x.from), op.id, string(op.client()))
	}
	op.responses = add(op.responses, x)
	return op
}

// findOpAsking returns the index of the open operation that has a seat for a response, or -1. A seat
// may have been given to a fallback node since the request was sent.
func (r replica) findOpAsking(id string, x response) int {
	i := r.findOp(id)
	if i < 0 || !slices.ContainsFunc(r.ops[i].seats, func(s ring.Seat) bool { return s.Node == x.from && s.Name == x.seat }) {
		return -1
	}
	return i
}

// findOp returns the index of the open operation with the given request ID, or -1.
func (r replica) findOp(id string) int {
	return slices.IndexFunc(r.ops, func(op operation) bool { return op.id == id })
}

func (r replica) openOp(op operation, fx *engine.Effects) replica {
	i, _ := slices.BinarySearchFunc(r.ops, op.id, func(o operation, id string) int { return cmp.Compare(o.id, id) })
	r.ops = slices.Insert(slices.Clone(r.ops), i, op)
	fx.Arm(timeoutTimer)
	r.armSpeculation(fx)
	return r
}

func (r replica) updateOp(i int, op operation) replica {
	r.ops = slices.Clone(r.ops)
	r.ops[i] = op
	return r
}

func (r replica) closeOp(i int, fx *engine.Effects) replica {
	r.ops = slices.Delete(slices.Clone(r.ops), i, i+1)
	if len(r.ops) == 0 {
		r.ops = nil
		fx.Disarm(timeoutTimer)
	}
	r.armSpeculation(fx)
	return r
}

// issueTimestamp advances r.issued to the next write timestamp: the host's clock, raised if
// necessary above every timestamp issued before or present in the start state.
func (r replica) issueTimestamp(now int64) replica {
	if r.Stamps() {
		r.issued = max(int(now), r.issued+1, r.startTimestamp+1)
	}
	return r
}
