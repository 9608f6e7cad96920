package raft

import (
	"synod/engine"
	"synod/quorum/sets"
)

// Elections, commits and reads each need a majority of the voters.

// hasQuorum reports whether set contains a majority of the current members.
func (s server) hasQuorum(set sets.Set) bool { return isMajority(set, s.config) }

func isMajority(set, of sets.Set) bool { return 2*(set&of).Size() > of.Size() }

// quorumSize returns a majority of n or, unless strict, one less.
func quorumSize(n int, strict bool) int {
	if strict {
		return n/2 + 1
	}
	return max(1, n/2)
}

// decideQuorum returns the outcome of the named count, with any mutations of it.
func (s *server) decideQuorum(name string, enough bool, about subject) bool {
	if s.step == nil {
		return enough
	}
	return s.decideAbout(name, s.decideAbout("quorum.any", enough, about), about)
}

// hasEnoughVotes reports whether a candidate or pre-candidate has won.
func (s server) hasEnoughVotes(fx *engine.Effects) bool {
	votes, voters := (s.votes&s.config).Size()+s.repeatedVotes, s.config.Size()
	switch members := voters + s.learners.Size(); {
	case votes < quorumSize(voters, s.voteMajority):
		return false
	case !s.quorumOfVoters && votes < quorumSize(members, s.voteMajority):
		fx.Why("quorum-of-voters", itoa(votes), itoa(members))
		return false
	case 2*votes <= voters:
		fx.Why("vote-majority", itoa(votes), itoa(voters))
	}
	return true
}

// hasCommitQuorum reports whether enough servers store the entry at index to commit it.
func (s server) hasCommitQuorum(index int) bool {
	replicas, counted := s.replicasOf(index), s.config
	if !s.countVoters {
		counted |= s.learners
	}
	if !s.countMembers {
		counted |= s.servers.Bit(s.id)
	}
	enough := (replicas & counted).Size() >= quorumSize(s.config.Size(), s.commitMajority)
	return s.decideQuorum("quorum.commit", enough, subject{index: index, servers: replicas})
}

// explainCommitQuorum names the rule that lets replicas commit an entry if they are no majority.
func (s server) explainCommitQuorum(replicas sets.Set, fx *engine.Effects) {
	switch {
	case s.hasQuorum(replicas):
	case !s.commitMajority:
		fx.Why("commit-majority", s.memberCountText(replicas))
	case !s.countMembers && !s.isVoter(s.id):
		fx.Why("count-members", s.memberCountText(replicas))
	}
}

// hasReadQuorum reports whether enough servers have confirmed the leader for a read.
func (s server) hasReadQuorum(acks sets.Set, fx *engine.Effects) bool {
	enough := (acks & s.config).Size() >= quorumSize(s.config.Size(), s.readMajority)
	if enough && !s.hasQuorum(acks) {
		fx.Why("read-majority", s.memberCountText(acks))
	}
	return s.decideQuorum("quorum.read", enough, subject{servers: acks})
}

// waitsInVain reports whether the server is a majority by itself but, with count-at-once switched
// off, counts only when a reply arrives.
func (s server) waitsInVain(fx *engine.Effects) bool {
	waits := !s.countAtOnce && s.hasQuorum(s.servers.Bit(s.id))
	if waits {
		fx.Why("count-at-once")
	}
	return waits
}
