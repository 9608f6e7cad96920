package zab

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/paxos/internal/command"
)

// The server side of "tree: true": answering from the data tree, firing watches and, on the leader,
// expiring sessions.

// watch asks for a client to be notified when a znode is deleted. Only the server that the client
// asked knows it, and loses it in a crash.
type watch struct {
	client  engine.NodeID
	path    string
	session string // the watch ends with it
}

// expiryTimerPrefix plus a client's name is the timer that expires that client's session.
const expiryTimerPrefix = "miss-"

// onTreeRequest serves a lock client's request on the tree of znodes. Updates go to the leader; reads are
// answered locally.
func (p peer) onTreeRequest(from engine.NodeID, m clientRequest, fx *engine.Effects) peer {
	if m.op == opConnect {
		return p.submitWrite(writeRequest{m.id, command.Join(cmdOpen, string(from))}, fx)
	}

	tree := p.currentTree()
	args := command.Split(m.value)
	if session := args[0]; !tree.isLive(session) {
		fx.Why("session-gone", session, m.id)
		fx.Send(from, clientReply{id: m.id, value: resultSessionExpired, refused: true})
		return p
	}

	switch m.op {
	case opChildren:
		lock := args[1]
		children := joinNames(tree.children(lock))
		fx.Why("children", lock, children, string(from))
		fx.Send(from, p.replyFromState(m.id, children))
		return p
	case opExists:
		return p.answerExists(m.id, watch{client: from, path: args[1], session: args[0]}, tree, fx)
	}

	update := append([]string{m.op}, args...)
	return p.submitWrite(writeRequest{m.id, command.Join(update...)}, fx)
}

// submitWrite proposes a write, or forwards it to the leader.
func (p peer) submitWrite(m writeRequest, fx *engine.Effects) peer {
	p.pending = append(slices.Clip(p.pending), pendingRequest{id: m.id}) // earlier states share the slice
	if p.isLeader() {
		return p.proposeTxn(m, fx)
	}
	fx.Why("pass-on", describeCommand(m.value), string(p.leader))
	fx.Send(p.leader, m)
	return p
}

// answerExists tells a client whether a znode exists, and sets the watch w on it if it does.
func (p peer) answerExists(id string, w watch, state dataTree, fx *engine.Effects) peer {
	if state.lookup(w.path).seq == 0 {
		fx.Why("gone-already", w.path, string(w.client))
		fx.Send(w.client, p.replyFromState(id, resultNoNode))
		return p
	}
	fx.Why("watch", w.path, string(w.client))
	p.watches = append(slices.Clip(p.watches), w)
	fx.Send(w.client, p.replyFromState(id, resultExists))
	return p
}

// applyToTree returns the result of t and performs its side effects: it fires the watches on
// deleted znodes, drops those of closed sessions and, on the leader, arms the timers of new
// sessions.
func (p peer) applyToTree(t txn, fx *engine.Effects) (peer, string) {
	before := p.currentTree()
	after, result := before.apply(t)
	if n := before.findDuplicate(t); n.seq > 0 {
		fx.Why("create-once", n.path())
	}

	var remaining []watch
	for _, w := range p.watches {
		switch {
		case after.oldestSessionOf(string(w.client)) == "":
			continue
		case !after.isLive(w.session) && p.corrections.Has("end-watch"): // the client has restarted
			fx.Why("end-watch", string(w.client), w.path)
			continue
		case after.lookup(w.path).seq > 0:
			remaining = append(remaining, w)
			continue
		}
		fx.Why("wake", string(w.client), w.path, t.zxid.String())
		fx.Fact(factWoken, t.zxid.String(), string(w.client))
		fx.Send(w.client, watchEvent{w.path})
	}
	p.watches = remaining
	if p.isLeader() {
		p.armNewSessions(before, after, fx)
	}
	return p, result
}

// armNewSessions arms the timer of each client that has a new session, or whose oldest session has made way for a
// later one. A client that has restarted has two sessions for a while.
func (p peer) armNewSessions(before, after dataTree, fx *engine.Effects) {
	for _, s := range after.sessions {
		client := sessionOwner(s)
		switch {
		case !before.isLive(s):
			fx.Arm(expiryTimerPrefix + client)
		case s == after.oldestSessionOf(client) && s != before.oldestSessionOf(client):
			fx.Why("next-session", client, s)
			fx.Arm(expiryTimerPrefix + client)
		}
	}
}

// sessionOwner returns the client named in a session ID.
func sessionOwner(session string) string {
	client, _, _ := strings.Cut(session, "-")
	return client
}

// armSessionTimers starts the expiry timer of every session, as a new leader must.
func (p peer) armSessionTimers(fx *engine.Effects) {
	if p.hasTree {
		for _, s := range p.currentTree().sessions {
			fx.Arm(expiryTimerPrefix + sessionOwner(s))
		}
	}
}

func (p peer) cancelSessionTimers(fx *engine.Effects) {
	if p.hasTree && p.isLeader() {
		for _, id := range p.clients {
			fx.Disarm(expiryTimerPrefix + string(id))
		}
	}
}

// expireSession proposes closing the session of a silent client. The client is not notified.
func (p peer) expireSession(client string, fx *engine.Effects) peer {
	session := p.currentTree().oldestSessionOf(client)
	if !p.isLeader() || p.phase != phaseBroadcast || session == "" {
		fx.Why("nobody-to-miss", client, p.describeRole())
		return p
	}
	fx.Why("expire", client, session)
	return p.proposeTxn(writeRequest{value: command.Join(cmdClose, session)}, fx)
}

// countExpiries returns the number of transactions that close a session.
func (h history) countExpiries() (n int) {
	for _, t := range h {
		if strings.HasPrefix(t.value, cmdClose+":") {
			n++
		}
	}
	return n
}
