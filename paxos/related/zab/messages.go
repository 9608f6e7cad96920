package zab

import (
	"strconv"
	"strings"

	"synod/paxos/members"
)

// A message's key is its round or epoch while a leader is being established, its zxid if it
// concerns a transaction, and otherwise the ID of the client's request.

// vote names a candidate for leader, with the candidate's current epoch and last zxid.
type vote struct {
	epoch     int
	lastZxid  zxid
	candidate string
}

func (v vote) String() string {
	return v.candidate + " (epoch " + strconv.Itoa(v.epoch) + ", last " + members.Said(v.lastZxid) + ")"
}

// notification carries the sender's vote. If hasLeader is set, the sender has left the election and
// the vote names its leader.
type notification struct {
	round     int
	vote      vote
	hasLeader bool
}

func (notification) Kind() string  { return "vote" }
func (m notification) Key() string { return strconv.Itoa(m.round) }
func (m notification) Text() string {
	text := "for " + m.vote.candidate + ", epoch " + strconv.Itoa(m.vote.epoch) + ", last " + m.vote.lastZxid.String()
	if m.hasLeader {
		text += ", settled"
	}
	return text
}

// followerInfo (FOLLOWERINFO) asks to follow, and carries the sender's accepted epoch.
type followerInfo struct{ acceptedEpoch, connection int }

func (followerInfo) Kind() string   { return "followerinfo" }
func (m followerInfo) Key() string  { return strconv.Itoa(m.acceptedEpoch) }
func (m followerInfo) Text() string { return formatConnection(m.connection) }

// leaderInfo (LEADERINFO) proposes a new epoch, on the connection of the FOLLOWERINFO that it answers.
type leaderInfo struct{ epoch, connection int }

func (leaderInfo) Kind() string   { return "leaderinfo" }
func (m leaderInfo) Key() string  { return strconv.Itoa(m.epoch) }
func (m leaderInfo) Text() string { return formatConnection(m.connection) }

// formatConnection returns "" for a peer's first connection, and "connection 2" for its second.
func formatConnection(closed int) string {
	if closed == 0 {
		return ""
	}
	return "connection " + strconv.Itoa(closed+1)
}

// ackEpoch (ACKEPOCH) accepts an epoch and reports the sender's current epoch and last zxid. If
// repeated is set, the sender had accepted the epoch before, and does not count towards the quorum.
type ackEpoch struct {
	epoch, currentEpoch int
	lastZxid            zxid
	repeated            bool
}

func (ackEpoch) Kind() string  { return "ackepoch" }
func (m ackEpoch) Key() string { return strconv.Itoa(m.epoch) }
func (m ackEpoch) Text() string {
	text := "epoch " + strconv.Itoa(m.currentEpoch) + ", last " + m.lastZxid.String()
	if m.repeated {
		text += ", again"
	}
	return text
}

// The ways to synchronize a follower's history with the leader's.
const (
	byDiff  = "diff"
	byTrunc = "trunc"
	bySnap  = "snap"
	// asZooKeeper is not a message but a value of the catch-up parameter: the choice depends on the
	// leader's in-memory log.
	asZooKeeper = "zookeeper"
)

// catchUp makes the receiver's history equal to the leader's. DIFF appends to it, TRUNC truncates
// it first, and SNAP replaces it.
type catchUp struct {
	kind       string
	truncateTo zxid // TRUNC: the last zxid to keep
	txns       history
}

func (m catchUp) Kind() string { return m.kind }
func (m catchUp) Key() string {
	if m.kind != byTrunc {
		return ""
	}
	return m.truncateTo.String()
}
func (m catchUp) Text() string { return "then " + m.txns.String() }

// newLeader (NEWLEADER) marks the end of the leader's initial history.
type newLeader struct{ epoch int }

func (newLeader) Kind() string  { return "newleader" }
func (m newLeader) Key() string { return strconv.Itoa(m.epoch) }
func (newLeader) Text() string  { return "" }

// ackNewLeader confirms that the leader's initial history is on disk.
type ackNewLeader struct{ epoch int }

func (ackNewLeader) Kind() string  { return "ackleader" }
func (m ackNewLeader) Key() string { return strconv.Itoa(m.epoch) }
func (ackNewLeader) Text() string  { return "" }

// upToDate (UPTODATE) tells a follower that a quorum is synchronized and that it may serve clients.
type upToDate struct{ epoch, committed int }

func (upToDate) Kind() string   { return "uptodate" }
func (m upToDate) Key() string  { return strconv.Itoa(m.epoch) }
func (m upToDate) Text() string { return "committed " + strconv.Itoa(m.committed) }

// proposal (PROPOSAL) asks a follower to log the transaction of a client's request.
type proposal struct {
	txn
	requestID string
}

func (proposal) Kind() string  { return "proposal" }
func (m proposal) Key() string { return m.zxid.String() }
func (m proposal) Text() string {
	if m.requestID == "" {
		return m.value
	}
	return m.value + " for " + m.requestID
}

// ack (ACK) confirms that a proposal is on disk.
type ack struct{ zxid }

func (ack) Kind() string  { return "ack" }
func (m ack) Key() string { return m.zxid.String() }
func (ack) Text() string  { return "" }

// commit (COMMIT) announces that a quorum has logged a proposal.
type commit struct{ zxid }

func (commit) Kind() string  { return "commit" }
func (m commit) Key() string { return m.zxid.String() }
func (commit) Text() string  { return "" }

// writeRequest (REQUEST) is a write that the leader is asked to propose.
type writeRequest struct{ id, value string }

func (writeRequest) Kind() string   { return "request" }
func (m writeRequest) Key() string  { return m.id }
func (m writeRequest) Text() string { return m.value }

// syncRequest (SYNC) asks the leader to reply after all outstanding commits.
type syncRequest struct{ id string }

func (syncRequest) Kind() string  { return "sync" }
func (m syncRequest) Key() string { return m.id }
func (syncRequest) Text() string  { return "" }

// syncReply follows those commits on the same link.
type syncReply struct{ id string }

func (syncReply) Kind() string  { return "synced" }
func (m syncReply) Key() string { return m.id }
func (syncReply) Text() string  { return "" }

// clientRequest asks a peer to perform an operation. It may carry the highest zxid that the client
// has seen.
type clientRequest struct {
	id, op, value string
	lastZxid      zxid
}

func (m clientRequest) Kind() string { return "client-" + m.op }
func (m clientRequest) Key() string  { return m.id }
func (m clientRequest) Text() string {
	switch seen := "seen " + m.lastZxid.String(); {
	case m.lastZxid == (zxid{}):
		return m.value
	case m.value == "":
		return seen
	default:
		return m.value + ", " + seen
	}
}

// clientReply is the result of a request. It may carry the peer's last delivered
// zxid. A refused request had no effect.
type clientReply struct {
	id, value string
	refused   bool
	lastZxid  zxid
}

// Reasons to refuse a client's request.
const (
	refusedLooking = "looking"
	refusedBehind  = "behind"
)

func (m clientReply) Kind() string {
	if m.refused {
		return "refused"
	}
	return "done"
}
func (m clientReply) Key() string { return m.id }

// Text must distinguish a read's reply from a write's, whose value ends in the zxid: messages with
// equal text are treated as the same message.
func (m clientReply) Text() string {
	if m.lastZxid == (zxid{}) {
		return m.value
	}
	return m.value + ", last " + m.lastZxid.String()
}

// watchEvent tells a client that a watched znode was deleted.
type watchEvent struct{ path string }

func (watchEvent) Kind() string  { return "event" }
func (m watchEvent) Key() string { return m.path }
func (watchEvent) Text() string  { return "NodeDeleted" }

// clientOf returns the client named in a request ID: "c1" for "c1.2".
func clientOf(id string) string {
	client, _, _ := strings.Cut(id, ".")
	return client
}
