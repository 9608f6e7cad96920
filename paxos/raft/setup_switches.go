package raft

import "synod/engine"

// switches records which rules are on. Each field is named after the rule's ID in rules.txt, which
// cites its source and describes the behaviour without it.
type switches struct {
	electionSwitches
	logSwitches
	membershipSwitches
	clientSwitches
}

func newSwitches(cfg engine.Config) switches {
	return switches{newElectionSwitches(cfg), newLogSwitches(cfg), newMembershipSwitches(cfg), newClientSwitches(cfg)}
}

// electionSwitches are the rules of terms, votes and election timers.
type electionSwitches struct {
	requestTerm, replyTerm, leaderYields, candidateYields, termRises       bool // terms
	oneVote, keepVote, selfVote, resetVote, repeatVote, refuseOldCandidate bool // one vote per term
	upToDate, compareTerms, acceptShorterLog, leaderHeard                  bool // which candidate gets it
	voteMajority, currentVotes, distinctVotes, countAtOnce, clearTally     bool // counting votes
	preVoteTerm, preVoteEcho, preVoteLog, preVoteAgain                     bool // pre-votes
	preVoteFree, preVoteTally                                              bool // pre-votes and votes
	timerOnGrant, timerOnLeader, restartTimer, retryElection               bool // the election timer
}

func newElectionSwitches(cfg engine.Config) electionSwitches {
	return electionSwitches{
		requestTerm:        cfg.On("request-term"),
		replyTerm:          cfg.On("reply-term"),
		leaderYields:       cfg.On("leader-yields"),
		candidateYields:    cfg.On("candidate-yields"),
		termRises:          cfg.On("term-rises"),
		oneVote:            cfg.On("one-vote"),
		keepVote:           cfg.On("keep-vote"),
		selfVote:           cfg.On("self-vote"),
		resetVote:          cfg.On("reset-vote"),
		repeatVote:         cfg.On("repeat-vote"),
		refuseOldCandidate: cfg.On("refuse-old-candidate"),
		upToDate:           cfg.On("up-to-date"),
		compareTerms:       cfg.On("compare-terms"),
		acceptShorterLog:   cfg.On("accept-shorter-log"),
		leaderHeard:        cfg.On("leader-heard"),
		voteMajority:       cfg.On("vote-majority"),
		currentVotes:       cfg.On("current-votes"),
		distinctVotes:      cfg.On("distinct-votes"),
		countAtOnce:        cfg.On("count-at-once"),
		clearTally:         cfg.On("clear-tally"),
		preVoteTerm:        cfg.On("pre-vote-term"),
		preVoteEcho:        cfg.On("pre-vote-echo"),
		preVoteLog:         cfg.On("pre-vote-log"),
		preVoteAgain:       cfg.On("pre-vote-again"),
		preVoteFree:        cfg.On("pre-vote-free"),
		preVoteTally:       cfg.On("pre-vote-tally"),
		timerOnGrant:       cfg.On("timer-on-grant"),
		timerOnLeader:      cfg.On("timer-on-leader"),
		restartTimer:       cfg.On("restart-timer"),
		retryElection:      cfg.On("retry-election"),
	}
}

// logSwitches are the rules of replication, compaction and crash recovery.
type logSwitches struct {
	refuseOldTerm, checkPrevious, checkHeartbeat, ackMatched                 bool // accepting AppendEntries
	compareEntries, dropSuffix, keepEntries, skipDuplicates                  bool // storing its entries
	ackDuplicates, skipCovered                                               bool // entries that it already has
	capCommit, commitRises, commitOnHeartbeat                                bool // a follower's commit index
	currentAcks, matchFromReply, resetMatch, matchRises                      bool // matchIndex
	lowerNextIndex, resendEntries                                            bool // repairing a log
	commitMajority, commitOwnTerm, keepUncommitted                           bool // the leader's commit index
	keepTail, discardLog, resetLog, newerSnapshot, loadSnapshot, ackSnapshot bool // installing a snapshot
	keepApplied, resendSnapshot, timerAfterSnapshot                          bool // late and lost messages around a snapshot
	snapshotTerm, snapshotFallback, matchCompacted                           bool // a compacted log
	persistTerm, persistVote, persistLog                                     bool // crashes
	replayCommitted, replayLog, applyOnce                                    bool // restarts
}

func newLogSwitches(cfg engine.Config) logSwitches {
	return logSwitches{
		refuseOldTerm:      cfg.On("refuse-old-term"),
		checkPrevious:      cfg.On("check-previous"),
		checkHeartbeat:     cfg.On("check-heartbeat"),
		ackMatched:         cfg.On("ack-matched"),
		compareEntries:     cfg.On("compare-entries"),
		dropSuffix:         cfg.On("drop-suffix"),
		keepEntries:        cfg.On("keep-entries"),
		skipDuplicates:     cfg.On("skip-duplicates"),
		ackDuplicates:      cfg.On("ack-duplicates"),
		skipCovered:        cfg.On("skip-covered"),
		capCommit:          cfg.On("cap-commit"),
		commitRises:        cfg.On("commit-rises"),
		commitOnHeartbeat:  cfg.On("commit-on-heartbeat"),
		currentAcks:        cfg.On("current-acks"),
		matchFromReply:     cfg.On("match-from-reply"),
		resetMatch:         cfg.On("reset-match"),
		matchRises:         cfg.On("match-rises"),
		lowerNextIndex:     cfg.On("lower-next-index"),
		resendEntries:      cfg.On("resend-entries"),
		commitMajority:     cfg.On("commit-majority"),
		commitOwnTerm:      cfg.On("commit-own-term"),
		keepUncommitted:    cfg.On("keep-uncommitted"),
		keepTail:           cfg.On("keep-tail"),
		discardLog:         cfg.On("discard-log"),
		resetLog:           cfg.On("reset-log"),
		newerSnapshot:      cfg.On("newer-snapshot"),
		loadSnapshot:       cfg.On("load-snapshot"),
		ackSnapshot:        cfg.On("ack-snapshot"),
		keepApplied:        cfg.On("keep-applied"),
		resendSnapshot:     cfg.On("resend-snapshot"),
		timerAfterSnapshot: cfg.On("timer-after-snapshot"),
		snapshotTerm:       cfg.On("snapshot-term"),
		snapshotFallback:   cfg.On("snapshot-fallback"),
		matchCompacted:     cfg.On("match-compacted"),
		persistTerm:        cfg.On("persist-term"),
		persistVote:        cfg.On("persist-vote"),
		persistLog:         cfg.On("persist-log"),
		replayCommitted:    cfg.On("replay-committed"),
		replayLog:          cfg.On("replay-log"),
		applyOnce:          cfg.On("apply-once"),
	}
}

// membershipSwitches are the rules of membership changes and leadership transfer.
type membershipSwitches struct {
	oneChange, commitBeforeChange, strictReconfig              bool // starting a change
	revertConfig, restoreConfig, snapshotConfig                bool // which configuration applies
	countMembers, leaveWhenRemoved, stopWhenRemoved            bool // a removed leader
	standAsNoMember, answerNonMembers                          bool // servers outside the configuration
	learnerVotes, countVoters, quorumOfVoters, onlyVotersStand bool // learners
	catchUpFirst, transferToVoter, pauseWrites, resumeWrites   bool // the leader in a transfer
	skipPreVote, transferVote                                  bool // the election in a transfer
}

func newMembershipSwitches(cfg engine.Config) membershipSwitches {
	return membershipSwitches{
		oneChange:          cfg.On("one-change"),
		commitBeforeChange: cfg.On("commit-before-change"),
		strictReconfig:     cfg.On("strict-reconfig"),
		revertConfig:       cfg.On("revert-config"),
		restoreConfig:      cfg.On("restore-config"),
		snapshotConfig:     cfg.On("snapshot-config"),
		countMembers:       cfg.On("count-members"),
		leaveWhenRemoved:   cfg.On("leave-when-removed"),
		stopWhenRemoved:    cfg.On("stop-when-removed"),
		standAsNoMember:    cfg.On("stand-as-no-member"),
		answerNonMembers:   cfg.On("answer-non-members"),
		learnerVotes:       cfg.On("learner-votes"),
		countVoters:        cfg.On("count-voters"),
		quorumOfVoters:     cfg.On("quorum-of-voters"),
		onlyVotersStand:    cfg.On("only-voters-stand"),
		catchUpFirst:       cfg.On("catch-up-first"),
		transferToVoter:    cfg.On("transfer-to-voter"),
		pauseWrites:        cfg.On("pause-writes"),
		resumeWrites:       cfg.On("resume-writes"),
		skipPreVote:        cfg.On("skip-pre-vote"),
		transferVote:       cfg.On("transfer-vote"),
	}
}

// clientSwitches are the rules of client requests and state machines.
type clientSwitches struct {
	waitForCommit, requestOnce, unknownOutcome, ownEntry bool // writes
	readIndex, commitBeforeRead, readMajority, readRound bool // ReadIndex
	freshReadID                                          bool // retried reads
	dropLease, quietRestart                              bool // read leases
	stopLeaseClock, rereadOwnKey, checkToken, manualAck  bool // state machines
}

func newClientSwitches(cfg engine.Config) clientSwitches {
	return clientSwitches{
		waitForCommit:    cfg.On("wait-for-commit"),
		requestOnce:      cfg.On("request-once"),
		unknownOutcome:   cfg.On("unknown-outcome"),
		ownEntry:         cfg.On("own-entry"),
		readIndex:        cfg.On("read-index"),
		commitBeforeRead: cfg.On("commit-before-read"),
		readMajority:     cfg.On("read-majority"),
		readRound:        cfg.On("read-round"),
		freshReadID:      cfg.On("fresh-read-id"),
		dropLease:        cfg.On("drop-lease"),
		quietRestart:     cfg.On("quiet-restart"),
		stopLeaseClock:   cfg.On("stop-lease-clock"),
		rereadOwnKey:     cfg.On("reread-own-key"),
		checkToken:       cfg.On("check-token"),
		manualAck:        cfg.On("manual-ack"),
	}
}
