package zab

import (
	"slices"

	"synod/engine"
	"synod/paxos/members"
	"synod/quorum/sets"
)

// onClientRequest passes a client's request to its handler, unless the request is a duplicate, the peer
// has no established leader, or the client has seen more than the peer has delivered.
func (p peer) onClientRequest(from engine.NodeID, m clientRequest, fx *engine.Effects) peer {
	p, fresh := p.admitRequest(m.id)
	switch {
	case !fresh:
		fx.Why("once", m.id)
		return p
	case p.phase != phaseBroadcast:
		fx.Why("not-serving", m.id, p.roleText(), p.describeRole())
		fx.Send(from, clientReply{id: m.id, value: refusedLooking, refused: true})
		return p
	case m.lastZxid.compare(p.lastDelivered()) > 0:
		fx.Why("refuse-behind", m.id, m.lastZxid.String(), members.Said(p.lastDelivered()))
		fx.Send(from, clientReply{id: m.id, value: refusedBehind, refused: true})
		return p
	case p.hasTree:
		return p.onTreeRequest(from, m, fx)
	}
	return p.onRegisterRequest(from, m, fx)
}

// onRegisterRequest serves a client of a single znode. Writes and syncs go to the leader; a read is answered
// at once from the locally delivered transactions.
func (p peer) onRegisterRequest(from engine.NodeID, m clientRequest, fx *engine.Effects) peer {
	switch {
	case m.op == opRead:
		fx.Why("read", p.lastValue(), itoa(p.committed), itoa(len(p.history)))
		fx.Send(from, p.readReply(m.id))
	case m.op == opSync && p.isLeader():
		fx.Why("sync-here", m.id)
		fx.Send(from, p.readReply(m.id))
	case m.op == opSync:
		p.pending = append(slices.Clip(p.pending), pendingRequest{id: m.id})
		fx.Why("ask-sync", string(p.leader))
		fx.Send(p.leader, syncRequest{m.id})
	default:
		return p.submitWrite(writeRequest{m.id, m.value}, fx)
	}
	return p
}

// lastValue returns the value of the last delivered transaction, which is what a read returns.
func (p peer) lastValue() string {
	if p.committed == 0 {
		return "nothing"
	}
	return p.history[p.committed-1].value
}

// lastDelivered returns the zxid of the last transaction delivered here.
func (p peer) lastDelivered() zxid { return p.history[:p.committed].lastZxid() }

// readReply returns the reply to a read or sync.
func (p peer) readReply(id string) clientReply { return p.replyFromState(id, p.lastValue()) }

// replyFromState returns a reply that rests on the delivered transactions. It carries the last of their zxids only if
// refuse-behind is on, since clients do not track it otherwise.
func (p peer) replyFromState(id, value string) clientReply {
	m := clientReply{id: id, value: value}
	if p.refuseBehind {
		m.lastZxid = p.lastDelivered()
	}
	return m
}

// sendResult answers the client whose request has become the transaction z. Without a tree, the value has the zxid.
func (p peer) sendResult(id, value string, z zxid, fx *engine.Effects) {
	fx.Why("done", id, describeText(value))
	reply := clientReply{id: id, value: value}
	if p.hasTree && p.refuseBehind {
		fx.Why("report-zxid", z.String())
		reply.lastZxid = z
	}
	fx.Send(engine.NodeID(clientOf(id)), reply)
}

// onForwardedWrite proposes a write that a follower has forwarded.
func (p peer) onForwardedWrite(from engine.NodeID, m writeRequest, fx *engine.Effects) peer {
	if !p.isLeader() || p.phase != phaseBroadcast {
		fx.Why("not-mine", "request", string(from), p.describeRole())
		return p
	}
	p, fresh := p.admitRequest(m.id)
	if !fresh {
		fx.Why("once", m.id)
		return p
	}
	return p.proposeTxn(m, fx)
}

// proposeTxn assigns the next zxid to a write, logs it, and proposes it to the followers.
func (p peer) proposeTxn(m writeRequest, fx *engine.Effects) peer {
	t := txn{zxid{p.epoch, 1}, m.value}
	if last := p.history.lastZxid(); last.epoch == p.epoch {
		t.counter = last.counter + 1
	}
	p = p.appendTxns(t)
	p.logged = slices.Clone(p.logged)
	p.logged[p.peers.Index(p.id)] = len(p.history)
	fx.Why("propose", t.String(), m.id, t.describe())
	p.sendToFollowers(proposal{t, m.id}, fx)
	return p.bindZxid(m.id, t.zxid).maybeCommit(fx)
}

// sendToFollowers sends b to every follower that has been sent the leader's history.
func (p peer) sendToFollowers(b engine.Body, fx *engine.Effects) {
	for i, ph := range p.phases {
		if id := p.peers[i]; id != p.id && ph >= phaseSync {
			fx.Send(id, b)
		}
	}
}

// bindZxid records the zxid of a pending client request, so that delivery can answer it.
func (p peer) bindZxid(id string, z zxid) peer {
	p.pending = slices.Clone(p.pending)
	for i := range p.pending {
		if p.pending[i].id == id {
			p.pending[i].zxid = z
		}
	}
	return p
}

// onProposal logs and acknowledges a transaction. The FIFO link guarantees that it is the next one
// in the leader's order.
func (p peer) onProposal(from engine.NodeID, m proposal, fx *engine.Effects) peer {
	if from != p.leader || p.isLeader() || p.phase < phaseSync {
		fx.Why("not-mine", "proposal", string(from), p.describeRole())
		return p
	}
	if p.hasMissedMessages(m.zxid) && p.corrections.Has("broken-connection") {
		fx.Why("broken-connection", string(from), m.zxid.String())
		return p.becomeLooking(fx)
	}

	fx.Why("log", m.txn.String(), string(from), m.txn.describe())
	p = p.appendTxns(m.txn)
	fx.Send(from, ack{m.zxid})
	return p.bindZxid(m.requestID, m.zxid)
}

// hasMissedMessages reports whether the proposal z follows a gap. A FIFO link that is blocked for long drops its oldest
// messages, where a TCP connection would break.
func (p peer) hasMissedMessages(z zxid) bool {
	previous := zxid{z.epoch, z.counter - 1}
	lacksProposal := z.counter > 1 && p.history.lastZxid().compare(previous) < 0
	lacksNewLeader := p.currentEpoch < z.epoch
	return p.hasFIFOLinks && (lacksProposal || lacksNewLeader)
}

// onAck records that a follower has logged a transaction, and therefore all earlier ones.
func (p peer) onAck(from engine.NodeID, m ack, fx *engine.Effects) peer {
	i := p.peers.Index(from)
	if !p.isLeader() || p.phases[i] < phaseSync || p.lengthThrough(m.zxid) < 0 {
		fx.Why("not-mine", "ack", string(from), p.describeRole())
		return p
	}
	p.logged = slices.Clone(p.logged)
	p.logged[i] = max(p.logged[i], p.lengthThrough(m.zxid))
	fx.Why("count-ack", string(from), m.String(), itoa(p.peersWithLog(p.lengthThrough(m.zxid)).Size()), itoa(len(p.peers)))
	return p.maybeCommit(fx)
}

// peersWithLog returns the peers known to have logged the leader's first end transactions.
func (p peer) peersWithLog(end int) (s sets.Set) {
	for i, n := range p.logged {
		if n >= end {
			s |= sets.Of(i)
		}
	}
	return s
}

// maybeCommit commits, in order, the transactions that a quorum has logged.
func (p peer) maybeCommit(fx *engine.Effects) peer {
	for p.phase == phaseBroadcast && p.committed < len(p.history) && p.mayCommit(p.committed+1, fx) {
		t := p.history[p.committed]
		fx.Why("commit", t.String(), p.peers.Names(p.peersWithLog(p.committed+1)), t.describe(), txnLabel(t.value))
		p.peers.Formed(p.peersWithLog(p.committed+1), fx)
		p = p.deliverTo(p.committed+1, fx)
		p.sendToFollowers(commit{t.zxid}, fx)
	}
	return p.answerSyncs(fx)
}

// mayCommit reports whether the leader may commit its first end transactions.
func (p peer) mayCommit(end int, fx *engine.Effects) bool {
	if !p.waitForQuorum {
		fx.Why("wait-for-quorum")
		return true
	}
	return p.quorum.Has(p.peersWithLog(end))
}

// onCommit delivers a transaction and all earlier ones.
func (p peer) onCommit(from engine.NodeID, m commit, fx *engine.Effects) peer {
	end := p.lengthThrough(m.zxid)
	isInHistory := end >= 0
	followsSender := from == p.leader && !p.isLeader() && p.phase == phaseBroadcast
	if !followsSender || !isInHistory {
		fx.Why("not-mine", "commit", string(from), p.describeRole())
		return p
	}
	if fx.Explaining() {
		fx.Why("deliver", m.String(), string(from), p.describeZxid(m.zxid))
	}
	return p.deliverTo(end, fx)
}

// onSyncRequest answers a follower's sync once all outstanding proposals are committed. On a FIFO
// link the reply arrives after those commits.
func (p peer) onSyncRequest(from engine.NodeID, m syncRequest, fx *engine.Effects) peer {
	if !p.isLeader() || p.phase != phaseBroadcast {
		fx.Why("not-mine", "sync", string(from), p.describeRole())
		return p
	}
	if p.committed < len(p.history) {
		fx.Why("sync-behind", string(from), p.history.lastZxid().String())
		p.syncs = append(p.syncs[:len(p.syncs):len(p.syncs)], pendingSync{m.id, from, len(p.history)})
		return p
	}
	fx.Why("sync", string(from))
	fx.Send(from, syncReply(m))
	return p
}

// answerSyncs answers the pending syncs whose transactions are now committed.
func (p peer) answerSyncs(fx *engine.Effects) peer {
	for len(p.syncs) > 0 && p.syncs[0].commitCount <= p.committed {
		fx.Why("sync", string(p.syncs[0].from))
		fx.Send(p.syncs[0].from, syncReply{p.syncs[0].id})
		p.syncs = p.syncs[1:]
	}
	return p
}

// onSyncReply tells the client that this peer has delivered everything that the leader had when it
// received the sync.
func (p peer) onSyncReply(from engine.NodeID, m syncReply, fx *engine.Effects) peer {
	if i := slices.IndexFunc(p.pending, func(a pendingRequest) bool { return a.id == m.id }); i >= 0 {
		fx.Why("synced", string(from), m.id)
		fx.Send(engine.NodeID(clientOf(m.id)), p.readReply(m.id))
		p.pending = slices.Delete(slices.Clone(p.pending), i, i+1)
	}
	return p
}
