package zab

import (
	"synod/engine"
	"synod/paxos/internal/guarded"
)

// How a lock client finds a server. It tries them in turn, and tells each the last zxid that it has seen, until one
// answers. A server that is behind refuses it, so a client never sees the tree go back in time.

// nextServer returns the server that the client tries after its present one.
func (c lockClient) nextServer() engine.NodeID { return c.peers[(c.peers.Index(c.via)+1)%len(c.peers)] }

// beginSearch notes that the client has no connection, and with which server each round of its search begins.
func (c lockClient) beginSearch(first engine.NodeID, fx *engine.Effects) lockClient {
	if c.searchesFrom == "" && c.corrections.Has("try-in-turn") {
		fx.Why("try-in-turn")
		c.searchesFrom = first
	}
	return c
}

// onRefused tries the next server. After a whole round, the client waits for its timer instead.
//
// Source: ZooKeeper, HostProvider.next.
func (c lockClient) onRefused(by engine.NodeID, fx *engine.Effects) lockClient {
	if c.nextServer() == c.searchesFrom {
		fx.Why("pause-search", string(by))
		fx.Rearm(timerTimeout)
		return c
	}
	return c.reconnect(fx)
}

// noteAnswer ends the search for a server, and raises the last zxid that the client has seen.
func (c lockClient) noteAnswer(m clientReply) lockClient {
	c.searchesFrom = ""
	if m.lastZxid.compare(c.lastZxid) > 0 {
		c.lastZxid = m.lastZxid
	}
	return c
}

// reconnect moves the session to the next server and retries. Watches are lost with the connection,
// and the outcome of a pending create is unknown.
func (c lockClient) reconnect(fx *engine.Effects) lockClient {
	c.reconnects++
	fx.Arm(timerTimeout)
	fx.Rearm(timerTimeout)
	previous := c.via
	c = c.beginSearch(previous, fx)
	c.via = c.nextServer()
	switch c.step {
	case stepStore: // the resource timed out, not the server
		fx.Why("give-up-store", string(guarded.ID))
		return c.complete(engine.Unknown, "", fx)
	case stepConnect:
		fx.Why("connect-elsewhere", string(previous), string(c.via))
		return c.sendRequest(stepConnect, opConnect, nil, fx)
	}
	fx.Why("connection-loss", string(previous), string(c.via))
	switch c.step {
	case stepCreate, stepFind:
		return c.retryCreate(fx)
	case stepDelete:
		return c.sendRequest(stepDelete, cmdDelete, []string{c.ownZnode.path()}, fx)
	}
	return c.getChildren(stepGetChildren, fx)
}
