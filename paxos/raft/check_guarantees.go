package raft

// Guarantees that a configuration can lack. The explanations in rules.txt depend on them.
const (
	guaranteeOneLog    = "one-log"    // servers never disagree about a committed entry
	guaranteeOneLeader = "one-leader" // a term has at most one leader
	guaranteeTrueAcks  = "true-acks"  // a follower's log matches the leader's up to its matchIndex
	guaranteeSafeLease = "safe-lease" // no other server is elected during a read lease
)

// lostGuarantees returns the guarantees that this configuration does not provide.
func (c *cluster) lostGuarantees() (lost []string) {
	if c.mutations != nil {
		return []string{guaranteeOneLeader, guaranteeOneLog, guaranteeTrueAcks, guaranteeSafeLease}
	}
	if !c.hasOneLeader() {
		lost = append(lost, guaranteeOneLeader)
	}
	if !c.hasOneLog() {
		lost = append(lost, guaranteeOneLog)
	}
	if !c.hasTrueAcks() {
		lost = append(lost, guaranteeTrueAcks)
	}
	if c.leaseReads && !(c.checkQuorum && c.leaderHeard && c.dropLease && c.quietRestart) {
		lost = append(lost, guaranteeSafeLease)
	}
	return lost
}

func (c *cluster) hasOneLeader() bool {
	safeTerms := c.persistTerm && c.requestTerm && c.leaderYields && c.termRises
	safeVotes := c.oneVote && c.persistVote && c.keepVote && c.selfVote && c.refuseOldCandidate
	safeCounts := c.voteMajority && c.currentVotes && c.distinctVotes && c.clearTally && c.preVoteTally
	safeConfigs := c.oneChange && c.commitBeforeChange && c.revertConfig && c.restoreConfig && c.snapshotConfig
	return safeTerms && safeVotes && safeCounts && safeConfigs
}

func (c *cluster) hasOneLog() bool {
	safeElections := c.upToDate && c.compareTerms && c.snapshotTerm
	safeCounts := c.commitMajority && c.currentAcks && c.countVoters && c.countMembers
	safeCommits := c.commitOwnTerm && c.capCommit && c.replayCommitted && c.keepUncommitted
	safeLogs := c.persistLog && c.checkPrevious && c.refuseOldTerm && c.keepEntries && c.dropSuffix && c.keepTail
	return c.hasOneLeader() && c.hasTrueAcks() && safeElections && safeCounts && safeCommits && safeLogs
}

func (c *cluster) hasTrueAcks() bool {
	return c.checkHeartbeat && c.compareEntries && c.skipDuplicates && c.ackMatched && c.discardLog && c.resetLog &&
		c.matchFromReply && c.resetMatch && c.skipCovered
}
