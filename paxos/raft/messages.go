package raft

import (
	"fmt"

	"synod/engine"
)

// A message's key is its term or, for messages on behalf of a client, the ID of the request.

// requestVote is the RequestVote RPC, or its pre-vote form. transfer is set if the leader asked the
// candidate to campaign.
type requestVote struct {
	term              int
	candidate         engine.NodeID // the sender
	lastLog           entryID
	preVote, transfer bool
}

func (m requestVote) Kind() string {
	if m.preVote {
		return "pre-vote"
	}
	return "vote"
}
func (m requestVote) Key() string { return itoa(m.term) }
func (m requestVote) Text() string {
	if m.transfer {
		return m.lastLog.String() + ", told to stand"
	}
	return m.lastLog.String()
}

// requestVoteReply grants or refuses a vote or pre-vote.
type requestVoteReply struct {
	term, voterTerm  int           // term is that of the request, unless pre-vote-echo is switched off
	candidate        engine.NodeID // the receiver
	granted, preVote bool
	omitsTerm        bool // voterTerm is not set, because pre-vote-term is switched off
}

func (m requestVoteReply) Kind() string {
	if m.preVote {
		return "pre-voted"
	}
	return "voted"
}
func (m requestVoteReply) Key() string { return itoa(m.term) }
func (m requestVoteReply) Text() string {
	switch {
	case m.granted:
		return "yes"
	case m.omitsTerm:
		return "no"
	}
	return "no, in term " + itoa(m.voterTerm)
}

// appendEntries is the AppendEntries RPC. Without entries it is a heartbeat.
type appendEntries struct {
	term         int
	prevLog      entryID
	entries      entries
	leaderCommit int
}

func (appendEntries) Kind() string  { return "append" }
func (m appendEntries) Key() string { return itoa(m.term) }
func (m appendEntries) Text() string {
	return "after " + itoa(m.prevLog.index) + " of term " + itoa(m.prevLog.term) +
		": " + m.entries.String() + ", committed " + itoa(m.leaderCommit)
}

// appendEntriesReply reports that the follower's log matches up to index or, if rejected, that it
// does not match at index. It also answers InstallSnapshot.
type appendEntriesReply struct {
	term, index int
	rejected    bool
	retryFrom   int // with fast-backup, the nextIndex that a rejection suggests; otherwise 0
}

// rejectsTerm reports whether the request was from an earlier term than the follower's. Such a
// rejection has the index 0, at which all logs match.
func (m appendEntriesReply) rejectsTerm() bool { return m.rejected && m.index == 0 }

func (appendEntriesReply) Kind() string  { return "appended" }
func (m appendEntriesReply) Key() string { return itoa(m.term) }
func (m appendEntriesReply) Text() string {
	switch {
	case m.retryFrom > 0 && !m.rejected: // with a mutation
		return "up to " + itoa(m.index) + ", continue from " + itoa(m.retryFrom)
	case m.retryFrom > 0:
		return "not after " + itoa(m.index) + ", retry from " + itoa(m.retryFrom)
	case m.rejected:
		return "not after " + itoa(m.index)
	}
	return "up to " + itoa(m.index)
}

// installSnapshot is the InstallSnapshot RPC, in a single chunk.
type installSnapshot struct {
	term     int
	snapshot snapshot
	covers   entries // the entries that the snapshot replaces
}

func (installSnapshot) Kind() string  { return "snapshot" }
func (m installSnapshot) Key() string { return itoa(m.term) }
func (m installSnapshot) Text() string {
	return fmt.Sprintf("up to %d of term %d, checksum %08x", m.snapshot.index, m.covers.lastEntryID().term, m.snapshot.checksum) +
		m.snapshot.describeSkew()
}

// confirmLeader is the heartbeat with which a leader checks that it still leads before it answers a
// read (ReadIndex).
type confirmLeader struct {
	term int
	id   string
}

func (confirmLeader) Kind() string   { return "confirm" }
func (m confirmLeader) Key() string  { return m.id }
func (m confirmLeader) Text() string { return "term " + itoa(m.term) }

// confirmLeaderReply carries the follower's term. A higher term deposes the leader.
type confirmLeaderReply struct {
	term int
	id   string
}

func (confirmLeaderReply) Kind() string   { return "confirmed" }
func (m confirmLeaderReply) Key() string  { return m.id }
func (m confirmLeaderReply) Text() string { return "term " + itoa(m.term) }

// clientRequest asks a server to perform an operation.
type clientRequest struct{ id, op, args string }

func (m clientRequest) Kind() string { return "client-" + m.op }
func (m clientRequest) Key() string  { return m.id }
func (m clientRequest) Text() string { return m.args }

// clientReply is the result of a request. A refused request had no effect.
type clientReply struct {
	id, value string
	refused   bool
}

func (m clientReply) Kind() string {
	if m.refused {
		return "refused"
	}
	return "done"
}
func (m clientReply) Key() string  { return m.id }
func (m clientReply) Text() string { return m.value }

// keepAlive asks the leader to renew a lease.
type keepAlive struct{ lease string }

func (keepAlive) Kind() string   { return "keep-alive" }
func (m keepAlive) Key() string  { return m.lease }
func (m keepAlive) Text() string { return "" }

// keepAliveReply reports whether the lease was renewed or no longer exists.
type keepAliveReply struct {
	lease string
	ok    bool
}

func (keepAliveReply) Kind() string  { return "kept-alive" }
func (m keepAliveReply) Key() string { return m.lease }
func (m keepAliveReply) Text() string {
	if m.ok {
		return "kept"
	}
	return "gone"
}

// delivery hands a queue message to a consumer. The tag identifies this delivery of it.
type delivery struct {
	message string
	tag     int
}

func (delivery) Kind() string   { return "delivery" }
func (m delivery) Key() string  { return itoa(m.tag) }
func (m delivery) Text() string { return m.message }

// timeoutNow tells a follower to start an election as if its election timer had fired.
type timeoutNow struct{ term int }

func (timeoutNow) Kind() string  { return "timeout-now" }
func (m timeoutNow) Key() string { return itoa(m.term) }
func (timeoutNow) Text() string  { return "" }

// revokeLease asks the leader to revoke a lease that the sender considers expired.
type revokeLease struct{ lease string }

func (revokeLease) Kind() string  { return "revoke" }
func (m revokeLease) Key() string { return m.lease }
func (revokeLease) Text() string  { return "" }
