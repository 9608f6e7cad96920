package raft

import (
	"slices"
	"strings"

	"synod/engine"
)

// onClientRequest handles a client's request. Only the leader serves requests, except for peek, a
// possibly stale read that any server but a witness answers.
func (s server) onClientRequest(_ engine.NodeID, m clientRequest, fx *engine.Effects) server {
	s, fresh := s.admitRequest(m.id)
	from := clientOf(m.id) // another server may have forwarded it
	if !fresh && !s.requestOnce {
		fx.Why("request-once", m.id)
	}
	served := s.decideIf("served", s.role == leader)
	switch {
	case !fresh && !s.freshReadID && s.role == leader && (m.op == opRead || m.op == opGet) && s.findPending(m.id) < 0:
		fx.Why("fresh-read-id", m.id)
	case !fresh && s.requestOnce:
		fx.Why("once", m.id)
		return s
	case m.op == opPeek && !s.isWitness(s.id):
		result := s.readLocal(m.op, m.args)
		fx.Why("read-here", m.id, result, itoa(s.commitIndex))
		fx.Send(from, clientReply{m.id, result, false})
		return s
	case served && s.role != leader:
		return s.serveWithoutLeading(from, m, fx)
	case !served && s.forwardToLeader(m.id, m, fx):
		return s
	case !served:
		fx.Why("not-the-leader", m.id, rolePhrases[s.role])
		fx.Send(from, clientReply{m.id, "not the leader", true})
		return s
	}
	switch {
	case s.transferee == "" || !m.isWrite():
	case !s.pauseWrites && m.op != opTransfer:
		fx.Why("pause-writes", m.id, string(s.transferee))
	default:
		fx.Why("handing-over", m.id, string(s.transferee))
		fx.Send(from, clientReply{m.id, "handing over", true})
		return s
	}
	switch m.op {
	case opTransfer:
		return s.startTransfer(from, m, fx)
	case opRead, opGet, opOwn:
		return s.startRead(from, m, fx)
	case opWatch:
		return s.addWatch(m, fx)
	case opAdd, opRemove, opAddLearner, opPromote:
		return s.changeMembership(from, m, fx)
	}
	return s.propose(s.encodeCommand(m), m.id, fx)
}

// serveWithoutLeading handles a request on a server that, with a mutation, does not check that it
// leads. It answers a read from its own state, and appends a write to its own log.
func (s server) serveWithoutLeading(from engine.NodeID, m clientRequest, fx *engine.Effects) server {
	switch m.op {
	case opRead, opGet, opOwn:
		fx.Send(from, clientReply{m.id, s.readLocal(m.op, m.args), false})
	case opTransfer, opWatch, opAdd, opRemove, opAddLearner, opPromote:
		fx.Send(from, clientReply{m.id, "not the leader", true})
	default:
		s = s.storeEntries(len(s.log), entries{{s.term, s.encodeCommand(m)}}, fx)
		s.pending = append(slices.Clip(s.pending), pendingRequest{id: m.id, index: len(s.log)})
	}
	return s
}

// propose appends an entry and replicates it. id is the client request to answer, or "" for an
// entry of the leader's own.
func (s server) propose(value, id string, fx *engine.Effects) server {
	term := s.decideNumber("propose.term", s.term, 0, maxMutatedValue, subject{})
	s = s.storeEntries(len(s.log), entries{{term, value}}, fx)
	s.matchIndex = slices.Clone(s.matchIndex)
	s.matchIndex[s.servers.Index(s.id)] = len(s.log)
	fx.Why("take", value, itoa(len(s.log)), itoa(s.term))
	switch {
	case id == "":
	case s.waitForCommit:
		s.pending = append(s.pending[:len(s.pending):len(s.pending)], pendingRequest{id: id, index: len(s.log)})
	default:
		s.replyBeforeCommit(id, value, fx)
	}
	if s.finishSite("propose", subject{}); s.decideIf("propose.commits", !s.waitsInVain(fx)) {
		s = s.maybeCommit(fx)
	}
	if s.decideIf("propose.replicates", true) {
		s = s.broadcastAppend(fx)
	}
	return s
}

// replyBeforeCommit answers a write with wait-for-commit switched off. The result is what the entry
// will return if the whole log commits.
func (s server) replyBeforeCommit(id, value string, fx *engine.Effects) {
	fx.Why("answer-at-once", id)
	if state := s.state; state != nil {
		for i := s.commitIndex; i < len(s.log); i++ {
			state, value = state.apply(i+1, s.log[i].value)
		}
	}
	s.acknowledgeWrite(len(s.log), id, value, fx)
}

// startRead implements ReadIndex: the leader confirms with a majority that it still leads before it
// answers. Until it has committed an entry of its own term it refuses, because its commit index may
// be stale.
func (s server) startRead(from engine.NodeID, m clientRequest, fx *engine.Effects) server {
	switch ready := s.decideIf("read.ready", s.hasCommittedInTerm()); {
	case !s.readIndex:
		result := s.readLocal(m.op, m.args)
		fx.Why("read-at-once", m.id, result)
		fx.Send(from, clientReply{m.id, result, false})
		return s
	case !ready && !s.commitBeforeRead:
		fx.Why("commit-before-read", m.id, itoa(s.term), itoa(s.commitIndex))
	case !ready:
		fx.Why("read-too-early", m.id, itoa(s.term))
		fx.Send(from, clientReply{m.id, "too early", true})
		return s
	case s.decideIf("read.local", s.holdsLease()):
		return s.readByLease(from, m, fx)
	}
	fx.Why("read-index", m.id, itoa(s.commitIndex))
	s.pending = append(s.pending[:len(s.pending):len(s.pending)], pendingRequest{m.id, s.commitIndex, true, s.servers.Bit(s.id), m.op, m.args, s.now})
	s.broadcast(confirmLeader{s.term, m.id}, fx)
	if s.waitsInVain(fx) {
		return s
	}
	return s.answerReads(fx)
}

// readLocal returns the result of a read from this server's applied state.
func (s server) readLocal(op, args string) string {
	applied := len(s.committedLog())
	index := s.decideNumber("read.index", applied, 0, len(s.log), subject{})
	switch {
	case s.state == nil:
		return s.log[:index].lastValue()
	case index != applied:
		return s.replayState(index).read(op, strings.Fields(args))
	}
	return s.state.read(op, strings.Fields(args))
}

func (s server) onConfirmLeader(from engine.NodeID, m confirmLeader, fx *engine.Effects) server {
	s = s.observeTerm(m.term, fx)
	if m.term < s.term {
		fx.Why("refuse-to-confirm", string(from), itoa(m.term), itoa(s.term))
	} else {
		fx.Why("confirm", string(from), itoa(m.term))
		s = s.grantReadLease(fx)
	}
	s.send(from, confirmLeaderReply{s.term, m.id}, fx)
	return s
}

func (s server) onConfirmLeaderReply(from engine.NodeID, m confirmLeaderReply, fx *engine.Effects) server {
	s = s.observeTerm(m.term, fx)
	i := s.findPending(m.id)
	if i < 0 && !s.readRound {
		if i = slices.IndexFunc(s.pending, pendingRequest.awaitsConfirmation); i >= 0 {
			fx.Why("read-round", string(from), m.id, s.pending[i].id)
		}
	}
	if s.role != leader || i < 0 {
		fx.Why("late-ack", string(from), itoa(m.term))
		return s
	}
	s = s.markActive(from)
	s.pending = slices.Clone(s.pending)
	s.pending[i].acks |= s.servers.Bit(from)
	fx.Why("count-confirmed", string(from), s.memberCountText(s.pending[i].acks))
	if !s.freshReadID && s.hasQuorum(s.pending[i].acks) {
		s.confirmEarlierReads(i, fx)
	}
	return s.extendLease(s.pending[i], fx).answerReads(fx)
}

// findPending returns the position of a request in s.pending, or -1.
func (s server) findPending(id string) int {
	return slices.IndexFunc(s.pending, func(w pendingRequest) bool { return w.id == id })
}

// confirmEarlierReads lets the confirmations of the i-th pending request count for the reads queued
// before it, as etcd does. That is safe if no ID is queued twice. It modifies s.pending in place.
func (s server) confirmEarlierReads(i int, fx *engine.Effects) {
	for j, w := range s.pending[:i] {
		if w.awaitsConfirmation() {
			fx.Why("confirm-earlier-read", w.id, s.pending[i].id)
			s.pending[j].acks |= s.pending[i].acks
		}
	}
}

func (s server) answerReads(fx *engine.Effects) server {
	return s.answerPending(fx, func(w pendingRequest) bool { return w.awaitsConfirmation() && s.hasReadQuorum(w.acks, fx) })
}

func (w pendingRequest) awaitsConfirmation() bool { return w.isRead && w.op != opWatch }

// answerPending answers and removes the pending reads and watches for which ready returns true.
func (s server) answerPending(fx *engine.Effects, ready func(pendingRequest) bool) server {
	s.pending = slices.DeleteFunc(slices.Clone(s.pending), func(w pendingRequest) bool {
		ok := ready(w)
		if ok {
			s.sendResult(w.id, s.readLocal(w.op, w.args), fx)
		}
		return ok
	})
	return s
}

func (s server) sendResult(id, value string, fx *engine.Effects) {
	client, _, _ := strings.Cut(id, ".")
	fx.Why("done", id, describeResult(value))
	fx.Send(engine.NodeID(client), clientReply{id: id, value: value})
}

// forwardToLeader sends m to the leader, as etcd does, and reports whether a leader is known. That
// requires the forward parameter. The leader replies to the client directly.
func (s server) forwardToLeader(what string, m engine.Body, fx *engine.Effects) (sent bool) {
	if s.leaderID == "" {
		return false
	}
	fx.Why("pass-on", what, string(s.leaderID))
	fx.Send(s.leaderID, m)
	return true
}

// noteLeader remembers the current leader, if requests are forwarded.
func (s server) noteLeader(leader engine.NodeID) server {
	if s.forward {
		s.leaderID = leader
	}
	return s
}

// clientOf returns the client named in a request ID ("c1.2") or a lease ID ("c1-0"). Replies go to
// that client even if another server forwarded the request.
func clientOf(id string) engine.NodeID {
	return engine.NodeID(id[:max(0, strings.IndexAny(id, ".-"))])
}

// admitRequest records a request ID. It returns false if this request or a later one from the same
// client was seen before.
func (s server) admitRequest(id string) (server, bool) {
	client, _, _ := strings.Cut(id, ".")
	i := slices.IndexFunc(s.lastRequests, func(t string) bool { return strings.HasPrefix(t, client+".") })
	switch {
	case i >= 0 && !isLaterRequest(id, s.lastRequests[i]):
		return s, false
	case i >= 0:
		s.lastRequests = slices.Clone(s.lastRequests)
		s.lastRequests[i] = id
	default:
		s.lastRequests = append(s.lastRequests[:len(s.lastRequests):len(s.lastRequests)], id)
		slices.Sort(s.lastRequests)
	}
	return s, true
}

// isLaterRequest reports whether request id follows request than of the same client. c1.2 follows
// c1.1, and also c1.1.2, a follow-up request of c1.1.
func isLaterRequest(id, than string) bool {
	a, b := strings.Split(id, "."), strings.Split(than, ".")
	for i := 1; i < len(a) && i < len(b); i++ {
		if a[i] != b[i] {
			return len(a[i]) > len(b[i]) || len(a[i]) == len(b[i]) && a[i] > b[i]
		}
	}
	return len(a) > len(b)
}

// answerWrite replies to the client, if any, that is waiting for the entry at index.
func (s server) answerWrite(index int, result string, fx *engine.Effects) server {
	s.pending = slices.DeleteFunc(slices.Clone(s.pending), func(w pendingRequest) bool {
		mine := !w.isRead && w.index == index
		if mine {
			s.acknowledgeWrite(index, w.id, result, fx)
		}
		return mine
	})
	return s
}

// abandonRequests is called when the server becomes a follower, and returns the requests that stay
// pending. With every rule on it answers and keeps none: their outcome is unknown.
func (s server) abandonRequests(fx *engine.Effects) (kept []pendingRequest) {
	for _, w := range s.pending {
		switch {
		case w.isRead:
		case !s.unknownOutcome:
			fx.Why("unknown-outcome", w.id, itoa(w.index))
			fx.Send(clientOf(w.id), clientReply{w.id, "not the leader", true})
		case !s.ownEntry:
			fx.Why("own-entry", w.id, itoa(w.index))
			kept = append(kept, w)
		}
	}
	return kept
}

// acknowledgeWrite sends a write's result and records that the client may now rely on the entry.
func (s server) acknowledgeWrite(index int, id, result string, fx *engine.Effects) {
	if s.role == leader { // otherwise own-entry is switched off, and the entry may not be the client's
		fx.Fact(factAcked, itoa(index), s.log[index-1].String())
	}
	s.sendResult(id, result, fx)
}

// isWrite reports whether the request is anything but a read or a watch. A leader refuses such
// requests during a transfer.
func (m clientRequest) isWrite() bool {
	return !slices.Contains([]string{opRead, opGet, opOwn, opWatch}, m.op)
}
