package raft

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
)

// onClientRequest handles a client's request. Only the leader serves requests, except for peek, a
// possibly stale read that any server but a witness answers.
func (s server) onClientRequest(_ engine.NodeID, m clientRequest, fx *engine.Effects) server {
	s, fresh := s.admitRequest(m.id)
	fresh = s.faultyRepeatRequest(fresh, m, fx)
	from := clientOf(m.id) // another server may have forwarded it
	serves := s.decideIf("served", s.role == leader)
	switch {
	case !fresh:
		fx.Why("once", describeRequest(m.id, fx))
	case m.op == opPeek && !s.isWitness(s.id):
		result := s.readLocal(m.op, m.args)
		fx.Why("read-here", describeRequest(m.id, fx), result, itoa(s.commitIndex))
		fx.Send(from, clientReply{m.id, result, false})
	case serves:
		return s.serveRequest(from, m, fx)
	case s.leaderID != "":
		s.forwardToLeader(describeRequest(m.id, fx), m, fx)
	default:
		fx.Why("not-the-leader", describeRequest(m.id, fx), rolePhrases[s.role])
		fx.Send(from, clientReply{m.id, "not the leader", true})
	}
	return s
}

// serveRequest is the leader's part of onClientRequest.
func (s server) serveRequest(from engine.NodeID, m clientRequest, fx *engine.Effects) server {
	if next, handled := s.faultyServeWithoutLeading(from, m, fx); handled {
		return next
	}
	suspended := s.transferee != "" && m.isWrite()
	suspended = s.faultyWriteDuringTransfer(suspended, m, fx)
	if suspended {
		fx.Why("handing-over", describeRequest(m.id, fx), string(s.transferee))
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
	return s.propose(s.encodeCommand(m, fx), m.id, fx)
}

// commitWithoutReply commits the leader's entries if it is a majority by itself.
func (s server) commitWithoutReply(fx *engine.Effects) server {
	if s.faultyPostponesCommit(fx) {
		return s
	}
	return s.maybeCommit(fx)
}

// propose appends an entry and replicates it. The client gets its reply once the entry is applied
// (figure 2). id is the client's request, or "" for an entry of the leader's own.
//
// A scenario file can inject bugs at the hooks decideNumber, decideIf and finishSite. In correct Raft, the
// first two return their second argument, and the last does nothing.
func (s server) propose(value, id string, fx *engine.Effects) server {
	term := s.decideNumber("propose.term", s.term, 0, maxMutatedValue, siteSubject{})
	s = s.storeEntries(len(s.log), entries{{term, value}}, fx)
	s.matchIndex = withIndex(s.matchIndex, s.servers.Index(s.id), len(s.log)) // the leader counts its own copy
	s.explainProposal(value, fx)

	// The request waits for its commit, unless that rule is switched off and it is answered here.
	if waitingID := s.faultyReplyBeforeCommit(id, value, fx); waitingID != "" {
		s.pending = append(slices.Clip(s.pending), pendingRequest{id: waitingID, index: len(s.log)})
	}
	s.finishSite("propose", siteSubject{})

	s = s.commitWithoutReply(fx) // the leader may be a majority by itself
	if s.decideIf("propose.replicates", true) {
		s = s.broadcastAppend(fx)
	}
	return s
}

func (s server) sendResult(id, value string, fx *engine.Effects) {
	client, _, _ := strings.Cut(id, ".")
	fx.Why("done", describeRequest(id, fx), cmp.Or(describeResult(value), "done"))
	fx.Send(engine.NodeID(client), clientReply{id: id, value: value})
}

// forwardToLeader sends m to the leader, as etcd does. The leader replies to the client directly.
func (s server) forwardToLeader(what string, m engine.Body, fx *engine.Effects) {
	fx.Why("pass-on", what, string(s.leaderID))
	fx.Send(s.leaderID, m)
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
			return len(a[i]) > len(b[i]) || (len(a[i]) == len(b[i]) && a[i] > b[i])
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

// acknowledgeWrite sends a write's result and records that the client may now rely on the entry.
func (s server) acknowledgeWrite(index int, id, result string, fx *engine.Effects) {
	if s.role == leader { // see faultyAnswerAbandoned
		fx.Fact(factAcked, itoa(index), s.log[index-1].String())
	}
	s.sendResult(id, result, fx)
}

// isWrite reports whether the request is anything but a read or a watch. A leader refuses such
// requests during a transfer.
func (m clientRequest) isWrite() bool {
	return !slices.Contains([]string{opRead, opGet, opOwn, opWatch}, m.op)
}
