package raft

import (
	"strings"

	"synod/engine"
	"synod/quorum/sets"
)

// server is a Raft server. It persists its term, vote and log before it replies to any message.
type server struct {
	*cluster
	id            engine.NodeID
	term          int           // durable
	votedFor      engine.NodeID // durable: the vote in the current term
	log           entries       // durable; includes the entries that the snapshot has replaced
	snapshot      snapshot      // durable
	cache         logCache      // derived from the log
	lastRequests  []string      // durable: the ID of the latest request from each client
	flushed       int           // durable: the log length that survives a crash with persist-log off
	startVoteTerm int           // durable: the term of the vote cast in the start state
	commitIndex   int           // volatile, but durable with "change-counts: committed"
	config        sets.Set      // the voting members, according to the log
	learners      sets.Set      // the non-voting members
	state         stateMachine  // volatile: the result of applying the committed log
	now           int64         // the clock at the current step
	role          role
	heardLeader   bool            // volatile: a leader has made contact since the last election timeout
	leaderID      engine.NodeID   // volatile: the last known leader; set only if requests are forwarded
	discarded     discardedConfig // volatile: set only with a rule switched off, or a mutation
	untimedTerm   int             // volatile: the term without an election timer, with timer-after-snapshot off
	mutant        *mutant         // volatile: set only with mutations
	step          *mutatedStep    // set only during a step with mutations
	voteTally
	leaderState
}

// voteTally is the volatile state of a candidate or pre-candidate.
type voteTally struct {
	votes         sets.Set
	repeatedVotes int      // counted only with distinct-votes switched off
	refusals      sets.Set // recorded only with clear-tally switched off
}

type role uint8

const (
	follower role = iota
	preCandidate
	candidate
	leader
)

// Names of the roles: roleNames for the role field, rolePhrases for explanations.
var (
	roleNames   = []string{"follows", "asks whether it could win", "candidate", "leads"}
	rolePhrases = []string{"a follower", "a pre-candidate", "a candidate", "the leader"}
)

// leaderState is the volatile state of a leader.
type leaderState struct {
	nextIndex, matchIndex []int    // by server: the next index to send, and the highest known to match
	recentlyActive        sets.Set // servers heard from since the last quorum check
	paused                sets.Set // followers that owe a reply to a snapshot, with resend-snapshot off
	pending               []pendingRequest
	transferee            engine.NodeID // the target of a leadership transfer; empty if none
	sentTimeoutNow        bool          // TimeoutNow was sent to the transferee
	leaseExpiry           int64         // local time before which no other server can lead
	leaseGivenUp          bool          // no further read lease may be taken in this term
}

// pendingRequest is a client request that the leader has not answered: an uncommitted write, a read
// that awaits confirmation by a majority, or a watch.
type pendingRequest struct {
	id      string
	index   int
	isRead  bool
	acks    sets.Set
	op      string // the read or watch operation
	args    string
	askedAt int64 // when the leader asked for confirmation
}

// Server timers. expiryTimerPrefix plus a client's name fires when that client has been silent for
// too long.
const (
	timerElection     = "election"
	timerHeartbeat    = "beat"
	timerConfirm      = "confirm-again"
	timerCheckQuorum  = "check-quorum"
	timerTransfer     = "hand-over"
	timerCompact      = "compact"
	timerBackground   = "background"
	expiryTimerPrefix = "miss-"
)

func (s server) Step(in engine.Input, fx *engine.Effects) engine.Node {
	s.now = in.Now
	if s.mutations != nil {
		s, _ = s.stepMutated(in, fx)
		return s
	}
	return s.handle(in, fx)
}

// handle passes an input to its handler.
func (s server) handle(in engine.Input, fx *engine.Effects) server {
	switch in.Kind {
	case engine.Fire:
		return s.onTimer(in.Timer, fx)
	case engine.Crash:
		return s.onCrash(fx)
	case engine.Restart:
		return s.onRestart(fx)
	}
	switch m := in.Body.(type) {
	case requestVote:
		return s.onRequestVote(in.From, m, fx)
	case requestVoteReply:
		return s.onRequestVoteReply(in.From, m, fx)
	case appendEntries:
		return s.onAppendEntries(in.From, m, fx)
	case appendEntriesReply:
		return s.onAppendEntriesReply(in.From, m, fx)
	case installSnapshot:
		return s.onInstallSnapshot(in.From, m, fx)
	case confirmLeader:
		return s.onConfirmLeader(in.From, m, fx)
	case confirmLeaderReply:
		return s.onConfirmLeaderReply(in.From, m, fx)
	case revokeLease:
		return s.onRevokeLease(in.From, m, fx)
	case timeoutNow:
		return s.onTimeoutNow(in.From, m, fx)
	case keepAlive:
		return s.onKeepAlive(in.From, m, fx)
	case clientRequest:
		return s.onClientRequest(in.From, m, fx)
	}
	return s
}

func (s server) onTimer(timer string, fx *engine.Effects) server {
	switch client, expired := strings.CutPrefix(timer, expiryTimerPrefix); {
	case expired:
		return s.onClientExpired(engine.NodeID(client), fx)
	case timer == timerHeartbeat:
		return s.onHeartbeatTimeout(fx)
	case timer == timerConfirm:
		return s.repeatConfirmations(fx)
	case timer == timerCheckQuorum:
		return s.onCheckQuorum(fx)
	case timer == timerTransfer:
		return s.abortTransfer(fx)
	case timer == timerCompact:
		return s.onCompact(fx)
	case timer == timerBackground: // only mutations give it an effect
		fx.Why("background")
		fx.Arm(timerBackground)
		return s
	}
	return s.onElectionTimeout(fx)
}

// storeEntries replaces the entries after the first keep, and records a fact for each one that is
// new at its index.
func (s server) storeEntries(keep int, added entries, fx *engine.Effects) server {
	old := s.log
	s.faultyRetainConfig(keep, fx)
	s = s.truncateLog(keep)
	for i, e := range added {
		s = s.appendEntry(e)
		if keep+i >= len(old) || old[keep+i] != e {
			fx.Fact(factStored, itoa(len(s.log))+"."+itoa(e.term), s.historyText())
		}
	}
	s.faultyLeaveUnflushed(keep)
	return s.reloadConfig()
}

// commitTo advances the commit index and applies the newly committed entries at once, so the
// lastApplied of figure 2 always equals commitIndex.
func (s server) commitTo(to int, fx *engine.Effects) server {
	before := s.state
	for ; s.commitIndex < min(to, len(s.log)); s.commitIndex++ {
		index, result := s.commitIndex+1, s.log[s.commitIndex].value
		about := s.describeEntry(index)
		s.finishSite("apply", about)
		fx.Fact(factApplied, itoa(index), s.log[s.commitIndex].String())
		if s.decideAbout("apply.applied", true, about) {
			s, result = s.applyEntry(index, fx)
		}
		if s.decideAbout("apply.answered", true, about) {
			s = s.answerWrite(index, result, fx)
		}
	}
	s.faultyFlushCommitted()
	s.runLeaderEffects(before, fx)
	s.scheduleCompaction(fx)
	return s.reloadConfig()
}
