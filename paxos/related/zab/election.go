package zab

import (
	"cmp"
	"slices"

	"synod/engine"
	"synod/quorum/sets"
)

// isBetterVote reports whether v beats o: by current epoch, then last zxid, then peer name.
func (c *cluster) isBetterVote(v, o vote) bool {
	if !c.bestHistoryLeads {
		return v.candidate > o.candidate
	}
	return cmp.Or(cmp.Compare(v.epoch, o.epoch), v.lastZxid.compare(o.lastZxid), cmp.Compare(v.candidate, o.candidate)) > 0
}

func (p peer) voteForSelf() vote { return vote{p.currentEpoch, p.history.lastZxid(), string(p.id)} }

// startElection begins a new round. The peer votes for itself until it receives a better vote.
func (p peer) startElection(fx *engine.Effects) peer {
	p.round++
	if p.oracle {
		fx.Why("named", p.history.describe())
		fx.Broadcast(p.peers.Others(p.id), notification{p.round, p.voteForSelf(), true})
		return p.startLeading(fx)
	}
	fx.Why("look", itoa(p.round), p.voteForSelf().String())
	fx.Arm(timerLook)
	return p.castVote(p.voteForSelf(), fx)
}

// castVote adopts v as this peer's vote and broadcasts it.
func (p peer) castVote(v vote, fx *engine.Effects) peer {
	if p.vote.candidate == "" {
		p.received = make([]vote, len(p.peers))
	}
	p.vote = v
	p.received = slices.Clone(p.received)
	p.received[p.peers.Index(p.id)] = v
	fx.Broadcast(p.peers.Others(p.id), notification{round: p.round, vote: v})
	return p.maybeEndElection(fx)
}

// onNotification handles another peer's vote. A later round is joined and an earlier one is not
// counted. A peer that already has a leader replies with that leader.
func (p peer) onNotification(from engine.NodeID, m notification, fx *engine.Effects) peer {
	switch {
	case p.phase != phaseLooking:
		if !m.hasLeader {
			fx.Why("settled", string(from), string(p.leader))
			fx.Send(from, notification{m.round, vote{p.currentEpoch, p.history.lastZxid(), string(p.leader)}, true})
		}
		return p
	case m.hasLeader:
		return p.maybeJoinLeader(from, m, fx)
	case m.round < p.round:
		fx.Why("old-round", string(from), itoa(m.round), itoa(p.round))
		if p.vote.candidate != "" {
			fx.Send(from, notification{round: p.round, vote: p.vote})
		}
		return p
	case m.round > p.round || p.vote.candidate == "":
		p.election = election{round: m.round}
		p = p.joinRound(from, m, fx)
	case p.isBetterVote(m.vote, p.vote):
		fx.Why("better-vote", string(from), m.vote.String(), p.vote.String())
		p = p.castVote(m.vote, fx)
	default:
		fx.Why("count-vote", string(from), m.vote.String())
	}
	if p.phase != phaseLooking {
		return p
	}
	p.received = slices.Clone(p.received)
	p.received[p.peers.Index(from)] = m.vote
	return p.maybeEndElection(fx)
}

func (p peer) joinRound(from engine.NodeID, m notification, fx *engine.Effects) peer {
	v := p.voteForSelf()
	if p.isBetterVote(m.vote, v) {
		v = m.vote
	}
	fx.Why("join-round", itoa(m.round), string(from), v.String())
	return p.castVote(v, fx)
}

// maybeJoinLeader handles the vote of a peer that already has a leader. It follows the sender only
// if the sender is that leader.
func (p peer) maybeJoinLeader(from engine.NodeID, m notification, fx *engine.Effects) peer {
	if m.vote.candidate != string(from) {
		fx.Why("hear-settled", string(from), m.vote.candidate)
		return p
	}
	fx.Why("join-leader", string(from))
	return p.startFollowing(from, fx)
}

// maybeEndElection ends the round once a quorum has cast the same vote as this peer.
func (p peer) maybeEndElection(fx *engine.Effects) peer {
	var same sets.Set
	for i, v := range p.received {
		if v == p.vote {
			same |= sets.Of(i)
		}
	}
	if !p.quorum.Has(same) {
		return p
	}
	leader := engine.NodeID(p.vote.candidate)
	if leader != p.id {
		fx.Why("elected-other", string(leader), p.peers.Names(same))
		return p.startFollowing(leader, fx)
	}
	fx.Why("elected", p.peers.Names(same), p.vote.String())
	if !p.bestHistoryLeads {
		fx.Why("best-history-leads", p.history.describe())
	}
	return p.startLeading(fx)
}

// startLeading begins discovery as the prospective leader.
func (p peer) startLeading(fx *engine.Effects) peer {
	fx.Disarm(timerLook)
	fx.Arm(timerLost)
	p.election = election{round: p.round}
	p.leader, p.phase, p.leaderState = p.id, phaseJoining, p.cluster.newLeaderState(phaseLooking, 0)
	i := p.peers.Index(p.id)
	p.phases[i], p.acceptedEpochs[i] = phaseJoining, p.acceptedEpoch
	return p.maybeProposeEpoch(fx)
}

// startFollowing begins discovery as a follower, by sending FOLLOWERINFO.
func (p peer) startFollowing(leader engine.NodeID, fx *engine.Effects) peer {
	p.election = election{round: p.round}
	p.leader, p.phase = leader, phaseJoining
	fx.Disarm(timerLook)
	fx.Arm(timerLost)
	fx.Send(leader, followerInfo{p.acceptedEpoch, p.connection})
	return p
}
