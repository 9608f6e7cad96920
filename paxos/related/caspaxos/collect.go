package caspaxos

import (
	"synod/engine"
	"synod/paxos/members"
)

// This file has the proposer's side of garbage collection. A deletion sets the state to Nothing, a
// tombstone that takes up space. It is safe to remove the tombstone only once no acceptor holds the
// earlier state.

// opCollect is the client operation that removes a deleted register.
const opCollect = "collect"

// countTombstoneVote sends Collect once enough acceptors have voted for the tombstone.
func (p proposer) countTombstoneVote(from engine.NodeID, fx *engine.Effects) proposer {
	if !p.hasEnoughForCollect() {
		fx.Why("count-tombstone", p.c.acceptors.Names(p.replies), p.ballot.String(), string(from))
		return p
	}
	p.whyCollect(fx)
	p.phase, p.replies = collecting, 0
	fx.Broadcast(p.c.acceptors, collect{p.ballot})
	return p
}

// hasEnoughForCollect reports whether all acceptors have replied, or a quorum with
// tombstone-everywhere switched off.
func (p proposer) hasEnoughForCollect() bool {
	if !p.c.tombstoneEverywhere {
		return p.c.quorum.Has(p.replies)
	}
	return p.replies == p.c.acceptors.All()
}

// progressField shows the replies received and required in this phase, such as "2 of 3".
func (p proposer) progressField(id string) engine.Field {
	if p.change == opCollect && p.c.tombstoneEverywhere {
		return engine.Count{Have: p.replies.Size(), Need: len(p.c.acceptors)}.Field(id, false)
	}
	return members.CountField(id, p.replies, p.c.quorum)
}

// whyCollect narrates why the tombstone may now be removed.
func (p proposer) whyCollect(fx *engine.Effects) {
	rule := "tombstone-everywhere"
	if !p.c.tombstoneEverywhere {
		rule = "tombstone-at-a-quorum"
	}
	fx.Why(rule, p.ballot.String(), p.c.acceptors.Names(p.replies))
}

// onCollected completes the operation once enough acceptors have removed the register.
func (p proposer) onCollected(from engine.NodeID, m collected, fx *engine.Effects) proposer {
	if !p.shouldCountReply(collecting, from, m.N, fx) {
		return p
	}
	p.replies |= p.c.acceptors.Bit(from)
	if !p.hasEnoughForCollect() {
		fx.Why("count-removed", p.c.acceptors.Names(p.replies), m.N.String(), string(from))
		return p
	}
	fx.Why("collected", p.c.acceptors.Names(p.replies), m.N.String())
	return p.respond(engine.OK, Nothing, fx)
}
