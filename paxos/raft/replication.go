package raft

import (
	"cmp"
	"slices"

	"synod/engine"
	"synod/quorum/sets"
)

// The leader's side of log replication.

// onHeartbeatTimeout sends each follower the entries that it may lack, or an empty AppendEntries.
func (s server) onHeartbeatTimeout(fx *engine.Effects) server {
	fx.Arm(timerHeartbeat)
	if s.resendEntries {
		fx.Why("beat", itoa(s.term))
		return s.broadcastAppend(fx)
	}
	fx.Why("resend-entries", itoa(s.term))
	for _, id := range s.followers() {
		s.sendEmptyAppend(id, fx)
	}
	return s
}

// sendEmptyAppend sends a heartbeat that follows the last entry known to match.
func (s server) sendEmptyAppend(to engine.NodeID, fx *engine.Effects) {
	match := s.matchIndex[s.servers.Index(to)]
	s.send(to, appendEntries{s.term, entryID{s.log.termAt(match), match}, nil, s.commitIndex}, fx)
}

// broadcastAppend sends AppendEntries to every follower, if this server leads.
func (s server) broadcastAppend(fx *engine.Effects) server {
	if s.role != leader {
		return s
	}
	for _, id := range s.followers() {
		s = s.sendAppend(id, fx)
	}
	return s
}

// sendAppend sends a follower the entries from its nextIndex on, up to the batch size. If
// the first of them has been compacted, it sends the snapshot.
func (s server) sendAppend(to engine.NodeID, fx *engine.Effects) server {
	about, next, lastIndex := subject{peer: to}, s.nextIndex[s.servers.Index(to)], len(s.log)
	if s.decideAbout("replicate.snapshot", next <= s.snapshot.index, about) {
		s = s.sendSnapshot(to, fx)
		s.finishSite("replicate", subject{peer: to, index: s.snapshot.index})
		return s
	}
	prevIndex := s.decideNumber("replicate.firstIndex", next, 1, maxMutatedValue, about) - 1
	if s.batch > 0 {
		lastIndex = min(lastIndex, prevIndex+s.batch)
	}
	about.index = s.decideNumber("replicate.lastIndex", lastIndex, 0, len(s.log), about)
	sent := s.log[min(prevIndex, about.index):about.index]
	if s.step != nil && len(sent) > 0 {
		s.requireRange("replicate.firstIndex", prevIndex+1, s.snapshot.index+1, len(s.log))
	}
	s.send(to, appendEntries{s.term, entryID{s.log.termAt(prevIndex), prevIndex}, sent, s.commitIndex}, fx)
	s.finishSite("replicate", about)
	return s
}

// onAppendEntriesReply advances the follower's matchIndex or, after a rejection, lowers its
// nextIndex and retries.
func (s server) onAppendEntriesReply(from engine.NodeID, m appendEntriesReply, fx *engine.Effects) server {
	s = s.observeReplyTerm(from, m.term, fx)
	switch {
	case s.role == leader && s.decideIf("current", m.term == s.term):
	case m.term > s.term: // with reply-term switched off
		return s
	case m.term < s.term && !s.termRises:
		fx.Why("term-rises", string(from), itoa(m.term), itoa(s.term))
		return s.enterTerm(m.term, fx)
	case s.role == leader && m.term < s.term && !s.currentAcks:
		fx.Why("current-acks", string(from), itoa(m.term), itoa(s.term))
	default:
		fx.Why("late-ack", string(from), itoa(m.term))
		return s
	}
	s = s.markActive(from)
	s.nextIndex, s.matchIndex = slices.Clone(s.nextIndex), slices.Clone(s.matchIndex)
	m.index = min(m.index, len(s.log)) // it is higher only with a rule switched off, or a mutation
	if m.rejected {
		return s.onAppendRejected(from, m, fx)
	}
	return s.onAppendAccepted(from, m, fx)
}

// onAppendRejected lowers the follower's nextIndex and retries. Where a rule that is switched off
// would make it resend the same message without end, it leaves that to the next heartbeat.
func (s server) onAppendRejected(from engine.NodeID, m appendEntriesReply, fx *engine.Effects) server {
	retries := false
	switch i := s.servers.Index(from); {
	case !s.lowerNextIndex:
		fx.Why("lower-next-index", string(from), itoa(m.index))
	case m.index == s.matchIndex[i] && !(s.hasTrueAcks() && s.matchCompacted):
		fx.Why("retry-later", string(from), itoa(m.index))
	default:
		s.nextIndex[i] = max(s.matchIndex[i]+1, min(s.nextIndex[i], cmp.Or(m.retryFrom, m.index)))
		fx.Why("go-back", string(from), itoa(m.index), itoa(s.nextIndex[i]))
		retries = true
	}
	if s.finishSite("appendRejected", subject{peer: from}); s.decideIf("appendRejected.retries", retries) {
		s = s.sendAppend(from, fx)
	}
	return s
}

// onAppendAccepted advances the follower's matchIndex, and commits what a majority now stores.
func (s server) onAppendAccepted(from engine.NodeID, m appendEntriesReply, fx *engine.Effects) server {
	i := s.servers.Index(from)
	switch {
	case m.index < len(s.log) && !s.matchFromReply:
		fx.Why("match-from-reply", string(from), itoa(m.index), itoa(len(s.log)))
		m.index = len(s.log)
	case m.index < s.matchIndex[i] && !s.matchRises:
		fx.Why("match-rises", string(from), itoa(s.matchIndex[i]), itoa(m.index))
		s.matchIndex[i], s.nextIndex[i] = m.index, m.index+1
	}
	if m.index >= s.nextIndex[i] {
		s.paused &^= sets.Of(i)
	}
	sentPartOfLog := s.batch > 0 || s.nextIndex[i] <= s.snapshot.index
	needsNextBatch := sentPartOfLog && s.nextIndex[i] <= m.index && m.index < len(s.log)
	s.matchIndex[i] = max(s.matchIndex[i], m.index)
	s.nextIndex[i] = max(s.nextIndex[i], s.matchIndex[i]+1)
	fx.Why("count-ack", string(from), itoa(m.index), itoa((s.replicasOf(m.index) & s.config).Size()), itoa(s.config.Size()))
	switch {
	case !s.isLearner(from):
	case s.countVoters:
		fx.Why("learner-ack", string(from))
	default:
		fx.Why("count-voters", string(from))
	}
	if s.finishSite("appendAccepted", subject{peer: from}); s.decideIf("appendAccepted.continues", needsNextBatch) {
		s = s.sendAppend(from, fx)
	}
	if s.decideIf("appendAccepted.commits", true) {
		s = s.maybeCommit(fx)
	}
	return s.maybeSendTimeoutNow(fx)
}

// maybeCommit commits the highest entry that a majority stores, if it is of the current term.
// Earlier entries are committed with it (§5.4.2).
func (s server) maybeCommit(fx *engine.Effects) server {
	to := len(s.log)
	for to > s.commitIndex && !s.hasCommitQuorum(to) {
		to--
	}
	to = s.decideNumber("commit.index", to, 0, len(s.log), subject{index: to})
	if to <= s.commitIndex || !s.decideAbout("commit.allowed", s.mayCommit(to, fx), subject{index: to}) {
		return s
	}
	s.explainCommitQuorum(s.replicasOf(to), fx)
	s.servers.Formed(s.replicasOf(to)&s.config, fx)
	s.recordCommits(to, fx)
	return s.commitTo(to, fx).answerWatches(fx).stepDownIfRemoved(fx)
}

// recordCommits records that the leader commits the entries up to the given index.
func (s server) recordCommits(to int, fx *engine.Effects) {
	for index := s.commitIndex + 1; index <= to; index++ {
		fx.Fact(factCommitted, itoa(index), s.log[index-1].String())
	}
}

// mayCommit reports whether the leader may commit the entry at index, which a majority stores.
func (s server) mayCommit(index int, fx *engine.Effects) bool {
	counted := s.replicasOf(index)
	if s.countVoters {
		counted &^= s.learners
	}
	switch {
	case s.log.termAt(index) == s.term:
		fx.Why("commit", itoa(index), s.log[index-1].String(), s.servers.Names(counted))
		return true
	case !s.commitOwnTerm:
		fx.Why("commit-old-term", itoa(index), s.log[index-1].String(), itoa(s.term), s.servers.Names(counted))
		return true
	}
	fx.Why("commit-own-term", itoa(index), s.log[index-1].String(), itoa(s.term))
	return false
}

// hasCommittedInTerm reports whether an entry of the current term is committed.
func (s server) hasCommittedInTerm() bool { return s.log.termAt(s.commitIndex) == s.term }

// replicasOf returns the servers whose log is known to match the leader's up to index.
func (s server) replicasOf(index int) (set sets.Set) {
	for i, n := range s.matchIndex {
		if n >= index {
			set |= sets.Of(i)
		}
	}
	return set
}
