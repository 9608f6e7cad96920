package zab

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/quorum/sets"
)

// peer is a ZooKeeper server. Its history and its two epochs are on disk; a crash loses the rest.
type peer struct {
	*cluster
	id            engine.NodeID
	history       history        // durable
	acceptedEpoch int            // durable: the highest epoch accepted from a prospective leader
	lastRequests  []writeRequest // durable: the latest request from each client
	currentEpoch  int            // durable: the epoch of the last leader whose history it adopted
	flushed       int            // durable: the history length that survives a crash with persist-history off
	connection    int            // durable: how many connections to a leader it has closed before they were answered
	committed     int            // volatile: the number of transactions delivered
	phase         phase
	leader        engine.NodeID // itself if it leads; empty while it is looking
	election
	leaderState
	pending []pendingRequest
	watches []watch // volatile

	// These are derived from the history, so that a step need not scan it.
	ascending  int      // the length of the prefix with ascending zxids; all of it unless a rule is off
	tree       dataTree // the tree after the first treeLength transactions, if that is not 0
	treeLength int
}

// phase is the progress of a follower with its leader, or of a leader with a quorum.
type phase uint8

// The phases, in order. A looking peer has no leader. Leader and followers then pass through the
// two halves of discovery (collecting accepted epochs, accepting the new one), synchronization and
// broadcast.
const (
	phaseLooking phase = iota
	phaseJoining
	phaseAccepting
	phaseSync
	phaseBroadcast
)

var phaseNames = []string{"looking", "asking", "accepting", "syncing", "active"}

// election is the state of a looking peer.
type election struct {
	round    int
	vote     vote
	received []vote // by peer, in this round; zero if none
}

// leaderState is what a leader knows about each peer, including itself.
type leaderState struct {
	phases         []phase // each peer's progress
	acceptedEpochs []int   // as reported in FOLLOWERINFO
	connections    []int   // likewise, until it is answered
	repeatedAcks   sets.Set
	lastZxids      []zxid // as reported in ACKEPOCH
	sent           []int  // length of the history sent during synchronization
	logged         []int  // length of the history acknowledged
	epoch          int    // the epoch it leads; 0 until one is proposed
	syncs          []pendingSync
}

// pendingSync is a follower's sync, to be answered once commitCount transactions are committed.
type pendingSync struct {
	id          string
	from        engine.NodeID
	commitCount int
}

// pendingRequest is an unanswered request from a client of this peer, with its zxid once known.
type pendingRequest struct {
	id string
	zxid
}

// Peer timers: timerLook starts an election round, and timerLost abandons the current leader.
const (
	timerLook = "look"
	timerLost = "lost"
)

func newPeer(c *cluster, id engine.NodeID) peer {
	p := peer{cluster: c, id: id}
	if !c.startsWithLeader {
		return p
	}
	p.acceptedEpoch, p.currentEpoch, p.leader, p.phase = 1, 1, c.peers[0], phaseBroadcast
	if id == p.leader {
		p.leaderState = c.newLeaderState(phaseBroadcast, 1)
	}
	return p
}

func (c *cluster) newLeaderState(initial phase, epoch int) leaderState {
	n := len(c.peers)
	l := leaderState{
		phases:         make([]phase, n),
		acceptedEpochs: make([]int, n),
		connections:    make([]int, n),
		lastZxids:      make([]zxid, n),
		sent:           make([]int, n),
		logged:         make([]int, n),
		epoch:          epoch,
	}
	for i := range l.phases {
		l.phases[i] = initial
	}
	return l
}

func (p peer) isLeader() bool { return p.leader == p.id }

func (p peer) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Fire:
		return p.onTimer(in.Timer, fx)
	case engine.Crash:
		return p.onCrash(fx)
	case engine.Restart:
		fx.Why("back", p.history.String(), p.history.describe())
		fx.Arm(timerLook)
		return p
	}
	if p.isSyncingWith(in.From, in.Body) {
		fx.Rearm(timerLost)
	}
	switch m := in.Body.(type) {
	case notification:
		return p.onNotification(in.From, m, fx)
	case followerInfo:
		return p.onFollowerInfo(in.From, m, fx)
	case leaderInfo:
		return p.onLeaderInfo(in.From, m, fx)
	case ackEpoch:
		return p.onAckEpoch(in.From, m, fx)
	case catchUp:
		return p.onCatchUp(in.From, m, fx)
	case newLeader:
		return p.onNewLeader(in.From, m, fx)
	case ackNewLeader:
		return p.onAckNewLeader(in.From, m, fx)
	case upToDate:
		return p.onUpToDate(in.From, m, fx)
	}
	return p.stepBroadcast(in, fx)
}

// stepBroadcast dispatches the messages of the broadcast phase and those from clients.
func (p peer) stepBroadcast(in engine.Input, fx *engine.Effects) engine.Node {
	switch m := in.Body.(type) {
	case proposal:
		return p.onProposal(in.From, m, fx)
	case ack:
		return p.onAck(in.From, m, fx)
	case commit:
		return p.onCommit(in.From, m, fx)
	case writeRequest:
		return p.onForwardedWrite(in.From, m, fx)
	case syncRequest:
		return p.onSyncRequest(in.From, m, fx)
	case syncReply:
		return p.onSyncReply(in.From, m, fx)
	case clientRequest:
		return p.onClientRequest(in.From, m, fx)
	}
	return p
}

func (p peer) onTimer(timer string, fx *engine.Effects) peer {
	if client, expired := strings.CutPrefix(timer, expiryTimerPrefix); expired {
		return p.expireSession(client, fx)
	}
	if timer == timerLook {
		return p.startElection(fx)
	}
	fx.Why("lost", p.abandonedText())
	return p.becomeLooking(fx)
}

// abandonedText names what a peer gives up on a timeout: its leader, or "leading".
func (p peer) abandonedText() string {
	if p.isLeader() {
		return "its leadership"
	}
	return string(p.leader)
}

// becomeLooking stops leading or following. Pending client requests are dropped without a reply, so
// their outcome is unknown.
func (p peer) becomeLooking(fx *engine.Effects) peer {
	p = p.closeConnection(fx)
	p.cancelSessionTimers(fx)
	p.phase, p.leader, p.leaderState, p.pending, p.watches = phaseLooking, "", leaderState{}, nil, nil
	p.election = election{round: p.round}
	fx.Disarm(timerLost)
	fx.Arm(timerLook)
	return p
}

// onCrash keeps only the durable state.
func (p peer) onCrash(fx *engine.Effects) peer {
	durable := peer{
		cluster:       p.cluster,
		id:            p.id,
		history:       p.history,
		ascending:     p.ascending,
		acceptedEpoch: p.acceptedEpoch,
		currentEpoch:  p.currentEpoch,
		flushed:       p.flushed,
		lastRequests:  p.lastRequests,
	}
	durable, lost := durable.loseUnpersisted(fx)
	if !lost {
		fx.Why("down", p.history.String())
	}
	durable.connection = p.closeConnection(fx).connection
	return durable
}

// loseUnpersisted drops what a crash loses with persist-history or persist-epoch switched off. The
// start state always survives.
func (p peer) loseUnpersisted(fx *engine.Effects) (durable peer, lost bool) {
	if !p.persistHistory && p.flushed < len(p.history) {
		fx.Why("persist-history", history(p.history[p.flushed:]).describe())
		p, lost = p.truncateHistory(p.flushed), true
	}
	if !p.persistEpoch && p.acceptedEpoch > p.currentEpoch {
		fx.Why("persist-epoch", itoa(p.acceptedEpoch), itoa(p.currentEpoch))
		p.acceptedEpoch, lost = p.currentEpoch, true
	}
	return p, lost
}

// admitRequest records a request ID and reports whether it is new. This models a connection, which
// delivers each request once.
func (p peer) admitRequest(id string) (peer, bool) {
	i := slices.IndexFunc(p.lastRequests, func(t writeRequest) bool { return clientOf(t.id) == clientOf(id) })
	switch {
	case i >= 0 && isSameOrLater(p.lastRequests[i].id, id):
		return p, false
	case i >= 0:
		p.lastRequests = slices.Clone(p.lastRequests)
		p.lastRequests[i] = writeRequest{id: id}
	default:
		p.lastRequests = append(p.lastRequests[:len(p.lastRequests):len(p.lastRequests)], writeRequest{id: id})
		slices.SortFunc(p.lastRequests, func(a, b writeRequest) int { return strings.Compare(a.id, b.id) })
	}
	return p, true
}

// isSameOrLater reports whether request ID a equals b or follows it. Both belong to one client.
func isSameOrLater(a, b string) bool { return len(a) > len(b) || (len(a) == len(b) && a >= b) }

// deliverTo delivers the first to transactions of the history, skipping those already delivered,
// and answers the clients that wait for them.
func (p peer) deliverTo(to int, fx *engine.Effects) peer {
	for ; p.committed < min(to, len(p.history)); p.committed++ {
		t := p.history[p.committed]
		fx.Fact(factDelivered, itoa(p.committed+1), t.String())
		result := t.String()
		if p.hasTree {
			p.tree, p.treeLength = p.currentTree(), p.committed
			p, result = p.applyToTree(t, fx)
		}
		p.pending = slices.DeleteFunc(slices.Clone(p.pending), func(a pendingRequest) bool {
			if a.zxid == t.zxid {
				p.sendResult(a.id, result, t.zxid, fx)
			}
			return a.zxid == t.zxid
		})
	}
	if !p.persistHistory {
		p.flushed = max(p.flushed, p.committed)
	}
	return p
}
