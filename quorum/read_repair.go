package quorum

import (
	"slices"

	"synod/engine"
	"synod/internal/prose"
	"synod/quorum/ring"
	"synod/quorum/version"
)

// finishRead replies to the client and runs read repair, in the configured order.
func (r replica) finishRead(i int, op operation, fx *engine.Effects) replica {
	switch stale := op.staleSeats(op.object); {
	case r.repair == RepairBefore && len(stale) > 0:
		r.sendRepairs(&op, stale, "repair-before", fx)
		op.phase, op.responses = repairing, op.responses.upToDate(r.Scheme, op.object)
		fx.Rearm(requestTimer(op.id))
		return r.updateOp(i, op)
	case r.repair == RepairAfter:
		r.sendReadResult(&op, fx)
		op.phase = answered
		return r.awaitLateReplies(i, op, "", fx)
	}
	r.sendReadResult(&op, fx)
	return r.closeOp(i, fx)
}

// awaitLateReplies runs read repair and closes the read once every replica that was asked has
// replied.
func (r replica) awaitLateReplies(i int, op operation, from engine.NodeID, fx *engine.Effects) replica {
	if len(op.responses) < op.asked {
		if from != "" {
			r.whyCounted("reply-after", &op, from, requirement{name: op.askedLabel(), count: op.asked}, len(op.responses), fx)
		}
		return r.updateOp(i, op)
	}
	r.repairStale(&op, fx)
	return r.closeOp(i, fx)
}

// repairStale performs read repair after the client has been answered. It merges all replies into op.object, and
// sends that to each replica whose reply differs from it. If all replicas agree on a tombstone, it may purge it.
func (r replica) repairStale(op *operation, fx *engine.Effects) {
	op.object = op.responses.merged(r.Scheme)
	r.narrateTombstoneTies(op.responses, fx)

	if staleReplicas := op.staleSeats(op.object); len(staleReplicas) > 0 {
		const captionID = "repair-after"
		r.sendRepairs(op, staleReplicas, captionID, fx)
		return
	}

	r.narrateNothingToRepair(op, fx)
	r.reapIfUnanimous(op, fx)
}

func (r replica) sendRepairs(op *operation, stale []ring.Seat, rule string, fx *engine.Effects) {
	r.whyRepairs(rule, op, stale, fx)
	for _, s := range stale {
		fx.Send(s.Node, repairPut{op.id, op.key, op.object, s.Name})
	}
}

// mayRepairMore reports whether op waits for a blocking read repair that it has not retried yet.
func (op *operation) mayRepairMore() bool { return op.phase == repairing && !op.hasRetriedRepair }

// mayRetryRepair reports whether a speculative retry would send the repair of some read to more replicas.
func (r replica) mayRetryRepair() bool {
	return r.speculates && slices.ContainsFunc(r.ops, func(op operation) bool { return op.mayRepairMore() })
}

// repairMore sends the result of a read to every replica that is not known to hold it, so that a lost repair or a
// slow replica does not fail the read.
//
// Source: Cassandra, BlockingPartitionRepair.maybeSendAdditionalWrites.
func (op *operation) repairMore(fx *engine.Effects) {
	op.hasRetriedRepair = true
	op.asked = len(op.seats)

	targets := op.silentSeats()
	fx.Why("repair-more", op.key, prose.List(nodesOf(targets)), string(op.client()))
	for _, s := range targets {
		fx.Send(s.Node, repairPut{op.id, op.key, op.object, s.Name})
	}
}

// onRepairAck handles a replica's ack of a blocking read repair. The replica now holds the result of the read, and
// the client gets its answer once a quorum does. An ack is ignored if the read no longer waits for repairs.
func (r replica) onRepairAck(from engine.NodeID, m repairAck, fx *engine.Effects) replica {
	i := r.findOp(m.id)
	if i < 0 || r.ops[i].phase != repairing {
		explainLateResponse(from, m.id, "ack", fx)
		return r
	}

	// Count the ack as if the replica had replied to the read with the up-to-date result.
	readResult := r.ops[i].object
	reply := response{
		from:    from,
		seat:    m.seat, // the entry of the key's preference list for which the sender answers
		object:  readResult,
		durable: true, // as in every reply to a read; only writes distinguish memory from disk
	}
	return r.countRepaired(i, reply, fx)
}

// countRepaired counts a replica that has the read's result, and replies to the client once a
// quorum has it.
func (r replica) countRepaired(i int, x response, fx *engine.Effects) replica {
	op := r.recordResponse(r.ops[i], x, fx)
	r.whyProgress("holds-result", &op, x.from, fx)
	if r.quorumProgress(&op) != met {
		return r.updateOp(i, op)
	}
	r.sendReadResult(&op, fx)
	return r.closeOp(i, fx)
}

func (r replica) sendReadResult(op *operation, fx *engine.Effects) {
	fx.Fact("read", op.key, op.id+" "+op.object.Values())
	fx.Send(op.client(), getOK{op.id, op.object})
}

// merged returns the merge of all objects in the responses.
func (rs responses) merged(m version.Scheme) version.Object {
	var o version.Object
	for _, x := range rs {
		o = m.Merge(o, x.object)
	}
	return o
}

// staleSeats returns the seats whose response differs from the read's result.
func (op *operation) staleSeats(found version.Object) []ring.Seat {
	var stale []ring.Seat
	for _, x := range op.responses {
		if !x.object.Equal(found) {
			stale = append(stale, op.seatOf(x))
		}
	}
	return stale
}

// upToDate returns the responses that include all of the read's result.
func (rs responses) upToDate(m version.Scheme, found version.Object) responses {
	var up responses
	for _, x := range rs {
		if m.Merge(found, x.object).Equal(x.object) {
			up = append(up, x)
		}
	}
	return up
}
