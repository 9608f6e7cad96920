package raft

import "synod/engine"

// Leadership transfer (§3.10 of the Raft thesis). The leader stops accepting writes, brings the
// transferee's log up to date, and tells it to start an election at once, without waiting for an
// election timeout.

// startTransfer begins a leadership transfer to the server named in the request.
func (s server) startTransfer(from engine.NodeID, m clientRequest, fx *engine.Effects) server {
	to := engine.NodeID(m.args)
	if to == s.id || !s.canLead(to) {
		fx.Why("no-heir", describeRequest(m.id, fx), string(to))
		fx.Send(from, clientReply{m.id, "no other member", true})
		return s
	}
	fx.Why("transfer", string(to))
	if s.isLearner(to) {
		fx.Why("transfer-to-voter", string(to))
	}
	s.transferee = to
	fx.Arm(timerTransfer)
	s.sendResult(m.id, "hands over to "+string(to), fx)
	s = s.sendAppend(to, fx)
	return s.maybeSendTimeoutNow(fx)
}

// canLead reports whether a server may be the target of a transfer.
func (s server) canLead(id engine.NodeID) bool {
	return (s.isVoter(id) || (!s.transferToVoter && s.isLearner(id))) && !s.isWitness(id)
}

// maybeSendTimeoutNow sends TimeoutNow to the transferee once it has the whole log.
func (s server) maybeSendTimeoutNow(fx *engine.Effects) server {
	if s.transferee == "" || s.sentTimeoutNow {
		return s
	}
	switch match := s.matchIndex[s.servers.Index(s.transferee)]; {
	case s.decideAbout("transfer.caughtUp", match >= len(s.log), siteSubject{peer: s.transferee}):
		fx.Why("timeout-now", string(s.transferee), itoa(len(s.log)))
	case s.catchUpFirst:
		fx.Why("catch-up-first", string(s.transferee), itoa(match), itoa(len(s.log)))
		return s
	default:
		fx.Why("timeout-now-early", string(s.transferee), itoa(match), itoa(len(s.log)))
	}
	s.send(s.transferee, timeoutNow{s.term}, fx)
	s.sentTimeoutNow = true
	return s.giveUpLease(fx)
}

// abortTransfer resumes normal operation after a transfer has timed out.
func (s server) abortTransfer(fx *engine.Effects) server {
	if !s.resumeWrites {
		fx.Why("resume-writes", string(s.transferee))
		fx.Arm(timerTransfer)
		return s
	}
	fx.Why("resume", string(s.transferee))
	s.transferee, s.sentTimeoutNow = "", false
	return s
}

// onTimeoutNow starts an election at once, skipping the pre-vote.
func (s server) onTimeoutNow(from engine.NodeID, m timeoutNow, fx *engine.Effects) server {
	s = s.observeTerm(m.term, fx)
	if !s.decideIf("campaigns", m.term >= s.term && s.role == follower && s.canLead(s.id)) {
		fx.Why("late-timeout-now", string(from), itoa(m.term), s.describeTimeoutNowObstacle(m.term))
		return s
	}
	if s.role == leader { // with a mutation
		s = s.becomeFollower(fx)
	}
	s.heardLeader, s.leaderID = false, ""
	fx.Arm(timerElection)
	if s.preVote && !s.skipPreVote {
		fx.Why("skip-pre-vote", string(from))
		return s.startPreVote(fx)
	}
	return s.startElection(true, fx)
}
