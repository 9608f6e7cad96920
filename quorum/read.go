package quorum

import (
	"cmp"
	"slices"

	"synod/engine"
	"synod/quorum/ring"
	"synod/quorum/version"
)

// onClientGet starts a read by asking all replicas of the key, or just enough of them.
func (r replica) onClientGet(m clientGet, fx *engine.Effects) replica {
	if r.isDuplicate(m.id) {
		whyDuplicate(m.id, fx)
		return r
	}
	r = r.markAccepted(m.id)
	op := operation{id: m.id, key: m.key, level: m.level, centre: r.shape.Centre(r.id), seats: r.withoutSuspects(r.preferenceList(m.key))}
	if r.refuseIfUnavailable(&op, fx) {
		return r
	}
	op.asked = len(op.seats)
	if r.askEnough {
		op.seats = r.sortByProximity(op.seats)
		op.asked = r.minSeatsToAsk(op)
	}
	r.whyAsked(&op, fx)
	r = r.openOp(op, fx)
	for i, s := range op.seats[:op.asked] {
		r.sendGet(&op, s, i > 0 && r.digests, fx)
	}
	return r
}

// sendGet asks one replica for its object, or only for a digest.
func (r replica) sendGet(op *operation, s ring.Seat, digest bool, fx *engine.Effects) {
	if digest {
		fx.Send(s.Node, getDigest{op.id, op.key, s.Name})
		return
	}
	fx.Send(s.Node, get{op.id, op.key, s.Name})
}

// sortByProximity returns the seats with this node first, then its data centre, then the rest.
func (r replica) sortByProximity(seats []ring.Seat) []ring.Seat {
	distance := func(s ring.Seat) int {
		switch {
		case s.Node == r.id:
			return 0
		case r.shape.Centre(s.Node) == r.shape.Centre(r.id):
			return 1
		}
		return 2
	}
	seats = slices.Clone(seats)
	slices.SortStableFunc(seats, func(a, b ring.Seat) int { return cmp.Compare(distance(a), distance(b)) })
	return seats
}

// minSeatsToAsk returns the length of the shortest prefix of op.seats that can form a quorum.
func (s *settings) minSeatsToAsk(op operation) int {
	for i, seat := range op.seats {
		if s.quorumProgress(&op) == met {
			return i
		}
		op.responses = op.responses.addOnce(response{from: seat.Node, seat: seat.Name, durable: true, digest: "something"})
	}
	return len(op.seats)
}

func (r replica) onGetReply(from engine.NodeID, m getReply, fx *engine.Effects) replica {
	return r.onReadResponse(m.id, response{from: from, seat: m.seat, object: m.object, durable: true}, fx)
}

func (r replica) onDigestReply(from engine.NodeID, m digestReply, fx *engine.Effects) replica {
	return r.onReadResponse(m.id, response{from: from, seat: m.seat, digest: m.digest, durable: true}, fx)
}

// onReadResponse handles a replica's reply to the read request id. The reply has an object, or only its digest.
func (r replica) onReadResponse(id string, reply response, fx *engine.Effects) replica {
	i := r.findOpAsking(id, reply)
	isDigest := reply.digest != ""
	if i < 0 || (r.ops[i].needsFull && isDigest) { // once digests have differed, only full objects count
		explainLateResponse(reply.from, id, "reply", fx)
		return r
	}

	switch r.ops[i].phase {
	case repairing:
		return r.onReplyDuringRepair(i, reply, fx)
	case answered: // the client has its result, but read repair still needs the reply
		op := r.recordResponse(r.ops[i], reply, fx)
		return r.awaitLateReplies(i, op, reply.from, fx)
	}
	return r.onReplyBeforeQuorum(i, reply, fx)
}

// onReplyBeforeQuorum adds a reply to the read r.ops[i], and acts on the outcome once the replies decide it.
func (r replica) onReplyBeforeQuorum(i int, reply response, fx *engine.Effects) replica {
	op := r.recordResponse(r.ops[i], reply, fx)
	switch r.decideRead(&op) {
	case readFound:
		return r.compareDigests(i, op, reply.from, fx)
	case readNotFound:
		r.whyProgress("not-found", &op, reply.from, fx)
		op.object = version.Object{}
		return r.finishRead(i, op, fx)
	case readNoQuorum:
		return r.failRead(i, op, reply.from, fx)
	}

	// The read needs more replies.
	r.whyWaits(&op, reply, fx)
	return r.updateOp(i, op)
}

// onReplyDuringRepair handles a late reply while the read r.ops[i] waits for the acks of its read repair. A reply
// that already has the read's result is as good as such an ack.
func (r replica) onReplyDuringRepair(i int, reply response, fx *engine.Effects) replica {
	result := r.ops[i].object
	r.narrateTombstoneTie(result, reply.object, fx)

	// The reply has the result if merging the result into it changes nothing.
	hasResult := r.Scheme.Merge(result, reply.object).Equal(reply.object)
	if !hasResult {
		fx.Why("reply-lacks", string(reply.from), r.ops[i].id)
		return r
	}
	return r.countRepaired(i, reply, fx)
}

// readOutcome is what a coordinator can conclude from the replies so far.
type readOutcome uint8

const (
	readPending readOutcome = iota
	readFound
	readNotFound // every reply is empty, and there are enough to stop waiting
	readNoQuorum // some replica has a value, but too many replies are empty to reach R
)

// decideRead implements Riak's decision table. Unless empty replies count toward R, a read stops
// once so many are empty that R is out of reach or, with basic-quorum, once a majority is empty.
//
// Source: riak_kv_get_core
func (s *settings) decideRead(op *operation) readOutcome {
	full := op.responses.fullReplies()
	if s.quorumProgress(op) == met && len(full) > 0 {
		return readFound
	}
	empty := len(op.responses.filter(response.isNotFound))
	limit := len(op.seats) - s.largestRequirement(op).count + 1
	if boolOverride(op.level, "basic", s.basicQuorum) {
		limit = min(limit, len(op.seats)/2+1)
	}
	switch {
	case s.countsNotFound(op) || empty < limit:
		return readPending
	case empty == len(op.responses):
		return readNotFound
	}
	return readNoQuorum
}

// failRead tells the client that its read has no quorum. With asynchronous read repair, it keeps
// collecting replies.
func (r replica) failRead(i int, op operation, from engine.NodeID, fx *engine.Effects) replica {
	r.whyProgress("read-unsatisfied", &op, from, fx)
	fx.Send(op.client(), noQuorum{op.id, op.describe(r.settings)})
	if r.repair != RepairAfter {
		return r.closeOp(i, fx)
	}
	op.phase = answered
	return r.awaitLateReplies(i, op, "", fx)
}

// compareDigests continues a read that has a quorum of replies, some of which may be digests (hashes) instead of
// objects. If all digests match the merged objects, the read finishes. Otherwise the senders of the digests are asked
// for their full objects. op is the updated copy of r.ops[i].
func (r replica) compareDigests(i int, op operation, lastResponder engine.NodeID, fx *engine.Effects) replica {
	fullReplies := op.responses.fullReplies()
	merged := fullReplies.merged(r.Scheme)
	r.narrateTombstoneTies(fullReplies, fx)

	isMismatch := func(reply response) bool { return reply.digest != "" && reply.digest != merged.Digest() }
	if !slices.ContainsFunc(op.responses, isMismatch) {
		r.whyProgress("read-quorum", &op, lastResponder, fx) // narrates that the quorum is complete
		op.object = merged
		r.markQuorum(&op, fx)

		// Read repair compares objects, so replace each digest with the object that it matches.
		op.responses = op.responses.resolveDigests(merged)
		return r.finishRead(i, op, fx)
	}

	var digestSenders []ring.Seat // entries of the key's preference list
	for _, reply := range op.responses {
		if reply.digest != "" {
			digestSenders = append(digestSenders, op.seatOf(reply))
		}
	}
	narrateDigestMismatch(op.key, digestSenders, merged, fx)

	// A digest does not show which version is newer, so discard the digests and ask again.
	op.responses = fullReplies
	op.needsFull = true
	fx.Rearm(requestTimer(op.id))
	for _, sender := range digestSenders {
		r.sendGet(&op, sender, false, fx)
	}
	return r.updateOp(i, op)
}

// speculateTimer triggers a speculative retry: a read that asked just enough replicas asks one
// more, and one that waits for its read repair repairs more.
const speculateTimer = "speculate"

// armSpeculation keeps the timer armed while some read has replicas left to ask.
func (r replica) armSpeculation(fx *engine.Effects) {
	if !r.speculates {
		return
	}
	for i := range r.ops {
		if r.ops[i].mayAskMore() {
			fx.Arm(speculateTimer)
			return
		}
	}
	fx.Disarm(speculateTimer)
}

func (op *operation) mayAskMore() bool {
	return !op.write && op.phase == asking && op.asked < len(op.seats)
}

// speculate asks one more replica for each waiting read, in case one of those asked is slow.
func (r replica) speculate(fx *engine.Effects) replica {
	for i, op := range r.ops {
		switch {
		case op.mayAskMore():
			next := op.seats[op.asked]
			whySpeculates(&op, next, fx)
			op.asked++
			r.sendGet(&op, next, false, fx)
		case op.mayRepairMore():
			op.repairMore(fx)
		default:
			continue
		}

		fx.Rearm(requestTimer(op.id)) // the new message needs a round trip
		r = r.updateOp(i, op)
	}
	r.armSpeculation(fx)
	return r
}
