package quorum

import (
	"synod/engine"
	"synod/quorum/ring"
	"synod/quorum/version"
)

// finishRead replies to the client and runs read repair, in the configured order.
func (r replica) finishRead(i int, op operation, fx *engine.Effects) replica {
	switch stale := op.staleSeats(op.object); {
	case r.repair == RepairBefore && len(stale) > 0:
		r.sendRepairs(&op, stale, "repair-before", fx)
		op.phase, op.responses = repairing, op.responses.upToDate(r.Scheme, op.object)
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

// repairStale merges all replies and sends the result to the replicas that replied with less.
func (r replica) repairStale(op *operation, fx *engine.Effects) {
	op.object = op.responses.merged(r.Scheme)
	r.whyTies(op.responses, fx)

	stale := op.staleSeats(op.object)
	if len(stale) == 0 {
		responders := op.responses.sentenceList()              // "A and B"
		respondersFromHere := r.seatList(op.responses.seats()) // "B and itself"
		fx.Why("nothing-to-repair", responders, op.key, respondersFromHere, string(op.client()))

		// A tombstone that every replica has may now be purged.
		r.reapIfUnanimous(op, fx)
		return
	}
	r.sendRepairs(op, stale, "repair-after", fx)
}

func (r replica) sendRepairs(op *operation, stale []ring.Seat, rule string, fx *engine.Effects) {
	r.whyRepairs(rule, op, stale, fx)
	for _, s := range stale {
		fx.Send(s.Node, repairPut{op.id, op.key, op.object, s.Name})
	}
}

// onRepairAck counts the sender as holding the result of a read, if that read still waits for its repairs.
func (r replica) onRepairAck(from engine.NodeID, m repairAck, fx *engine.Effects) replica {
	i := r.findOp(m.id)
	if i < 0 || r.ops[i].phase != repairing {
		explainLateResponse(from, m.id, "ack", fx)
		return r
	}
	return r.countRepaired(i, response{from: from, seat: m.seat, object: r.ops[i].object, durable: true}, fx)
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
