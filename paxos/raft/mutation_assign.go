package raft

import (
	"bytes"

	"synod/engine"
	"synod/quorum/sets"
)

// Assignments to the state variables on which other state depends.

func (s server) assignTerm(_, term int) server {
	s.term = s.requireRange("currentTerm", term, 0, maxMutatedValue)
	return s
}

func (s server) assignVote(_, set int) server {
	s.requireRange("the number of servers in votedFor", sets.Set(set).Size(), 0, 1)
	s.votedFor = ""
	for _, id := range s.servers.List(sets.Set(set)) {
		s.votedFor = id
	}
	return s
}

// assignRole changes the role, with its timers. A server that led before the step goes on leading,
// without an election.
func (s server) assignRole(_, value int) server {
	to, old, fx := role(value), s.step.old, s.step.fx
	switch {
	case to != leader:
		if s.role == leader || to == follower {
			s = s.becomeFollower(fx)
		}
		s.role = to
		if to != follower {
			s.votes |= s.servers.Bit(s.id)
		}
	case s.step.handler() == "onCrash":
		s.role, s.leaderState = leader, s.newLeaderState(len(s.log))
		s = s.initMatchIndex()
	case old.role == leader:
		s.role, s.voteTally, s.leaderState = leader, voteTally{}, old.leaderState
		s.resumeLeading(fx)
	default:
		s = s.becomeLeader(fx)
	}
	return s
}

// resumeLeading gives a server that is leader without an election the timers of one.
func (s server) resumeLeading(fx *engine.Effects) {
	fx.Disarm(timerElection)
	for _, timer := range s.leaderTimers() {
		fx.Arm(timer)
	}
}

func (s server) assignCommitIndex(_, index int) server {
	s.requireRange("commitIndex", index, s.snapshot.index, len(s.log))
	if index < s.commitIndex {
		return s.undoEntriesAfter(index)
	}
	if s.role == leader {
		s.recordCommits(index, s.step.fx)
	}
	return s.commitTo(index, s.step.fx)
}

// replayState returns the state machine after the first n entries, without mutations.
func (s server) replayState(n int) stateMachine {
	s.snapshot = snapshot{}
	return s.takeSnapshot(n).snapshot.state
}

// mutateSnapshotState gives a new snapshot the state that the server has, with any mutated effects,
// or the state at another index.
func (s server) mutateSnapshotState() server {
	switch index := s.decideNumber("stateIndex", s.snapshot.index, 0, len(s.log), siteSubject{}); index {
	case s.commitIndex:
		s.snapshot.state = s.state
	case s.snapshot.index:
	default:
		s.snapshot.state = s.replayState(index)
	}
	s.snapshot.skewed = !bytes.Equal(s.snapshot.state.appendTo(nil), s.replayState(s.snapshot.index).appendTo(nil))
	return s
}

// undoEntriesAfter lowers the commit index, and rebuilds the state machine up to it.
func (s server) undoEntriesAfter(index int) server {
	s.commitIndex, s.state = index, s.takeSnapshot(index).snapshot.state
	s.scheduleCompaction(s.step.fx)
	return s.reloadConfig()
}

func (s server) assignLastIndex(_, index int) server {
	s.requireRange("lastLogIndex", index, 0, len(s.log))
	if index < s.snapshot.index {
		s.snapshot = snapshot{}
	}
	if index < s.commitIndex {
		s = s.undoEntriesAfter(index)
	}
	s = s.storeEntries(index, nil, s.step.fx)
	if s.role == leader {
		s.matchIndex = withIndex(s.matchIndex, s.servers.Index(s.id), index)
	}
	return s
}
