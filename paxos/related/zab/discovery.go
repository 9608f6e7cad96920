package zab

import (
	"slices"

	"synod/engine"
	"synod/paxos/members"
	"synod/quorum/sets"
)

// peersInPhase returns the peers that the leader knows to have reached at least the given phase.
func (p peer) peersInPhase(minPhase phase) (s sets.Set) {
	for i, ph := range p.phases {
		if ph >= minPhase {
			s |= sets.Of(i)
		}
	}
	return s
}

func (p peer) setPeerPhase(i int, ph phase) peer {
	p.phases = slices.Clone(p.phases)
	p.phases[i] = ph
	return p
}

// closeConnection starts a new connection number if a follower leaves before its FOLLOWERINFO is answered. The answer may
// still come, and must not pass for that to its next one.
func (p peer) closeConnection(fx *engine.Effects) peer {
	if !p.isLeader() && p.phase == phaseJoining && p.corrections.Has("close-connection") {
		fx.Why("close-connection", string(p.leader))
		p.connection++
	}
	return p
}

// onFollowerInfo registers a follower, which starts again from discovery whatever its previous
// phase.
func (p peer) onFollowerInfo(from engine.NodeID, m followerInfo, fx *engine.Effects) peer {
	if !p.isLeader() {
		fx.Why("not-mine", "followerinfo", string(from), p.describeRole())
		return p
	}
	fx.Why("take-in", string(from), itoa(m.acceptedEpoch))
	i := p.peers.Index(from)
	p = p.setPeerPhase(i, phaseJoining)
	p.acceptedEpochs = slices.Clone(p.acceptedEpochs)
	p.acceptedEpochs[i] = m.acceptedEpoch
	if p.epoch > 0 {
		fx.Send(from, leaderInfo{p.epoch, m.connection})
		return p
	}

	p.connections = slices.Clone(p.connections)
	p.connections[i] = m.connection
	return p.maybeProposeEpoch(fx)
}

// maybeProposeEpoch waits for FOLLOWERINFO from a quorum, then proposes an epoch above every
// accepted epoch that was reported.
func (p peer) maybeProposeEpoch(fx *engine.Effects) peer {
	joined := p.peersInPhase(phaseJoining)
	if !p.quorum.Has(joined) {
		return p
	}
	p.epoch = 1 + slices.Max(p.acceptedEpochs)
	p.acceptedEpoch = p.epoch
	fx.Why("new-epoch", itoa(p.epoch), p.peers.Names(joined))
	for _, i := range joined.Members() {
		if id := p.peers[i]; id != p.id {
			fx.Send(id, leaderInfo{p.epoch, p.connections[i]})
		}
	}
	p.phase, p.connections = phaseAccepting, make([]int, len(p.peers))
	p = p.setPeerPhase(p.peers.Index(p.id), phaseAccepting)
	return p.maybeStartSync(fx)
}

// onLeaderInfo accepts an epoch that is not below the accepted one. A repeated epoch is
// acknowledged, but does not count towards the leader's quorum.
func (p peer) onLeaderInfo(from engine.NodeID, m leaderInfo, fx *engine.Effects) peer {
	switch {
	case from != p.leader || p.phase != phaseJoining:
		fx.Why("not-mine", "leaderinfo", string(from), p.describeRole())
		return p
	case m.connection != p.connection: // on a FIFO link, all else of that connection precedes the next LEADERINFO
		fx.Why("old-connection", string(from))
		return p
	case m.epoch < p.acceptedEpoch:
		fx.Why("epoch-too-low", string(from), itoa(m.epoch), itoa(p.acceptedEpoch))
		return p.becomeLooking(fx)
	}
	repeated := m.epoch == p.acceptedEpoch
	switch {
	case repeated && !p.acceptOnce:
		fx.Why("accept-twice", string(from), itoa(m.epoch))
		repeated = false // counts as a first acceptance
	case repeated:
		fx.Why("accept-once", string(from), itoa(m.epoch))
	default:
		fx.Why("accept-epoch", string(from), itoa(m.epoch), itoa(p.acceptedEpoch))
	}
	p.acceptedEpoch, p.phase = m.epoch, phaseAccepting
	fx.Send(from, ackEpoch{m.epoch, p.currentEpoch, p.history.lastZxid(), repeated})
	return p
}

// onAckEpoch counts a follower that has accepted the epoch. If the follower's history is ahead of
// the leader's, the leader gives up: it might discard committed transactions.
func (p peer) onAckEpoch(from engine.NodeID, m ackEpoch, fx *engine.Effects) peer {
	i := p.peers.Index(from)
	switch {
	case !p.isLeader() || m.epoch != p.epoch || p.phases[i] != phaseJoining:
		fx.Why("not-mine", "ackepoch", string(from), p.describeRole())
		return p
	case p.isBehind(m) && p.neverBehind:
		fx.Why("never-behind", string(from), m.positionText(), p.positionText())
		return p.becomeLooking(fx)
	case p.isBehind(m):
		fx.Why("behind-anyway", string(from), m.positionText(), p.positionText())
	default:
		fx.Why("count-ackepoch", string(from), itoa(m.epoch))
	}
	p = p.setPeerPhase(i, phaseAccepting)
	p.lastZxids = slices.Clone(p.lastZxids)
	p.lastZxids[i] = m.lastZxid
	p.repeatedAcks &^= sets.Of(i)
	if m.repeated {
		p.repeatedAcks |= sets.Of(i)
	}
	if p.phase >= phaseSync {
		return p.syncFollower(i, fx)
	}
	return p.maybeStartSync(fx)
}

// positionText describes the follower's current epoch and last zxid for an explanation.
func (m ackEpoch) positionText() string {
	return "epoch " + itoa(m.currentEpoch) + ", last transaction " + members.Said(m.lastZxid)
}

func (p peer) positionText() string {
	return ackEpoch{currentEpoch: p.currentEpoch, lastZxid: p.history.lastZxid()}.positionText()
}

// isBehind reports whether the sender of m has a later current epoch or last zxid than p.
func (p peer) isBehind(m ackEpoch) bool {
	return m.currentEpoch > p.currentEpoch || (m.currentEpoch == p.currentEpoch && m.lastZxid.compare(p.history.lastZxid()) > 0)
}
