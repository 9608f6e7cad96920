package raft

import (
	"synod/engine"
	"synod/quorum/sets"
)

// faultyEmptyHeartbeats sends heartbeats without the entries that a follower lacks.
func (s *server) faultyEmptyHeartbeats(fx *engine.Effects) (next server, handled bool) {
	if s.resendEntries {
		return next, false
	}
	fx.Why("resend-entries", itoa(s.term))
	for _, id := range s.followers() {
		s.sendEmptyAppend(id, fx)
	}
	return *s, true
}

// sendEmptyAppend sends a heartbeat that follows the last entry known to match.
func (s server) sendEmptyAppend(to engine.NodeID, fx *engine.Effects) {
	match := s.matchIndex[s.servers.Index(to)]
	s.send(to, appendEntries{s.term, entryID{s.log.termAt(match), match}, nil, s.commitIndex}, fx)
}

// faultyBatch applies the mutations of the first and the last entry that are sent.
func (s *server) faultyBatch(to engine.NodeID, prevIndex, lastIndex int) (int, int) {
	if s.step == nil {
		return prevIndex, lastIndex
	}
	about := siteSubject{peer: to}
	prevIndex = s.decideNumber("replicate.firstIndex", prevIndex+1, 1, maxMutatedValue, about) - 1
	lastIndex = s.decideNumber("replicate.lastIndex", s.endOfBatch(prevIndex), 0, len(s.log), about)
	if prevIndex < lastIndex {
		s.requireRange("replicate.firstIndex", prevIndex+1, s.snapshot.index+1, len(s.log))
	}
	return prevIndex, lastIndex
}

// faultyReplyOfOtherTerm adopts the lower term of a reply, or counts the reply.
func (s *server) faultyReplyOfOtherTerm(from engine.NodeID, m appendEntriesReply, fx *engine.Effects) (next server, handled bool) {
	switch {
	case m.term > s.term: // faultyIgnoresReplyTerm has narrated it
		return *s, true
	case !s.termRises && m.term < s.term:
		fx.Why("term-rises", string(from), itoa(m.term), itoa(s.term))
		return s.enterTerm(m.term, fx), true
	case !s.currentAcks && m.term < s.term && s.role == leader:
		fx.Why("current-acks", string(from), itoa(m.term), itoa(s.term))
		return s.updateProgress(from, m, fx), true
	}
	return next, false
}

// faultyClampReply keeps the index of a faulty follower's reply within the leader's log.
func (s *server) faultyClampReply(m appendEntriesReply) appendEntriesReply {
	m.index = min(m.index, len(s.log))
	return m
}

// faultyMismatchAtZero takes a rejection at index 0 for a mismatch, which it may be if followers
// reject what their snapshots cover.
func (s *server) faultyMismatchAtZero(stale bool) bool { return stale && s.matchCompacted }

// faultyKeepNextIndex does not go back after a rejection. It also leaves the retry to the next
// heartbeat where a fault would make the leader resend the same message without end.
func (s *server) faultyKeepNextIndex(from engine.NodeID, m appendEntriesReply, fx *engine.Effects) (next server, handled bool) {
	switch {
	case !s.lowerNextIndex:
		fx.Why("lower-next-index", string(from), itoa(m.index))
	case m.index == s.matchIndex[s.servers.Index(from)] && !(s.hasTrueAcks() && s.matchCompacted):
		fx.Why("retry-later", string(from), itoa(m.index))
	default:
		return next, false
	}
	next = *s
	next.finishSite("appendRejected", siteSubject{peer: from})
	if next.decideIf("appendRejected.retries", false) {
		next = next.sendAppend(from, fx)
	}
	return next, true
}

// faultyAcknowledgement takes a reply for one that covers the whole log, or lets it lower matchIndex.
// It also ends the pause of faultyWithholdSnapshot.
func (s *server) faultyAcknowledgement(from engine.NodeID, m appendEntriesReply, fx *engine.Effects) appendEntriesReply {
	i := s.servers.Index(from)
	switch {
	case !s.matchFromReply && m.index < len(s.log):
		fx.Why("match-from-reply", string(from), itoa(m.index), itoa(len(s.log)))
		m.index = len(s.log)
	case !s.matchRises && m.index < s.matchIndex[i]:
		fx.Why("match-rises", string(from), itoa(s.matchIndex[i]), itoa(m.index))
		s.matchIndex[i], s.nextIndex[i] = m.index, m.index+1
	}
	if m.index >= s.nextIndex[i] {
		s.paused &^= sets.Of(i)
	}
	return m
}

// faultyCommitQuorum counts learners or a removed leader, or needs one replica too few.
func (s *server) faultyCommitQuorum(enough bool, replicas sets.Set) bool {
	if s.countVoters && s.countMembers && s.commitMajority {
		return enough
	}
	counted := s.config
	if !s.countVoters {
		counted |= s.learners
	}
	if !s.countMembers {
		counted |= s.servers.Bit(s.id)
	}
	return (replicas & counted).Size() >= quorumSize(s.config.Size(), s.commitMajority)
}

// faultyExplainCommitQuorum names the rule that lets fewer than a majority commit the entry at index.
func (s *server) faultyExplainCommitQuorum(index int, fx *engine.Effects) {
	switch replicas := s.replicasOf(index); {
	case s.hasQuorum(replicas):
	case !s.commitMajority:
		fx.Why("commit-majority", s.memberCountText(replicas))
	case !s.countMembers && !s.isVoter(s.id):
		fx.Why("count-members", s.memberCountText(replicas))
	}
}

// faultyCommitsOldTerm reports whether the leader commits an entry of an earlier term by counting
// its replicas.
func (s *server) faultyCommitsOldTerm(index int, fx *engine.Effects) bool {
	if !s.commitOwnTerm {
		fx.Why("commit-old-term", itoa(index), s.log[index-1].String(), itoa(s.term), s.countedReplicaNames(index), s.log[index-1].describe())
	}
	return !s.commitOwnTerm
}
