package raft

import (
	"cmp"
	"strconv"
	"strings"

	"synod/engine"
	"synod/paxos/guarded"
)

// The client side of etcd's lock recipe. A client creates a key attached to its lease, and the
// oldest key owns the lock. The other clients wait until no key is older than theirs, and then
// check that their own key still exists.

// lockPrefix returns the prefix of a lock's keys. It has no slash, so that no lock's keys lie under
// another lock.
func lockPrefix(name string) string { return strings.ReplaceAll(name, "/", "%2F") }

// onLockReply advances the lock recipe by one step.
func (c client) onLockReply(value string, fx *engine.Effects) client {
	switch {
	case c.pending.followUps == 0:
		return c.onLockKeyCreated(value, fx)
	case c.pending.followUps == 1 && !c.rereadOwnKey:
		fx.Why("trust-the-wait", c.key, itoa(c.createRevision))
		return c.acquireLock(fx)
	case c.pending.followUps == 1:
		fx.Why("reread-own-key", c.key)
		return c.sendFollowUp(opOwn, c.key, fx)
	case value == absentValue:
		fx.Why("session-expired", c.key)
		return c.failExpired("session expired", fx)
	}
	return c.acquireAsOldest(fx)
}

// onLockKeyCreated handles the result of creating the key with which the client queues for a lock. The client takes
// the lock if its key is the oldest, and otherwise watches the older keys. The call fails if its lease has expired.
func (c client) onLockKeyCreated(result string, fx *engine.Effects) client {
	if result == resultNoLease {
		server := string(c.pending.via)
		operation := c.pending.name
		fx.Why("told", result, server, operation, explainResult(operation, result)) // narrates the server's answer
		return c.failExpired(result, fx)
	}

	// Any other result has the revisions at which the client's key and the oldest key were created. The state
	// machine has formatted both numbers, so parsing them cannot fail.
	ownRevision, oldestRevision, _ := parseLockResult(result)
	c.createRevision, _ = strconv.Atoi(ownRevision)
	prefix := lockPrefix(c.pending.args) // shared by all keys of this lock
	c.key = lockKey(prefix, c.lease)

	if ownRevision == oldestRevision {
		return c.acquireAsOldest(fx)
	}
	fx.Why("wait-for-older", c.key, ownRevision, oldestRevision)
	return c.sendFollowUp(opWatch, prefix+" "+ownRevision, fx)
}

// sendFollowUp sends the next request of the pending operation.
func (c client) sendFollowUp(op, args string, fx *engine.Effects) client {
	c.pending.followUps++
	fx.Send(c.pending.via, clientRequest{c.currentRequestID(), op, args})
	return c
}

// acquireAsOldest takes the lock after the client has seen that its key is the oldest.
func (c client) acquireAsOldest(fx *engine.Effects) client {
	fx.Why("lock-is-mine", c.key, itoa(c.createRevision))
	return c.acquireLock(fx)
}

// acquireLock marks the lock as held and completes the operation with its fencing token.
func (c client) acquireLock(fx *engine.Effects) client {
	c.locked = true
	fx.Fact(factHolds, guarded.TokenText(c.createRevision), c.key)
	return c.complete(engine.OK, guarded.TokenText(c.createRevision), fx)
}

// failExpired fails a lock operation because the lease, and with it the key, is gone.
func (c client) failExpired(reason string, fx *engine.Effects) client {
	c.grants = grants{}
	fx.Disarm(timerKeepAlive)
	return c.complete(engine.Failed, reason, fx)
}

func (c client) armKeepAlive(fx *engine.Effects) {
	if c.ttl > 0 {
		fx.Arm(timerKeepAlive)
	}
}

func (c client) sendKeepAlive(fx *engine.Effects) client {
	fx.Arm(timerKeepAlive)
	fx.Why("send-keep-alive", c.lease, string(c.keepAliveServer()))
	fx.Send(c.keepAliveServer(), keepAlive{c.lease})
	return c
}

// keepAliveServer returns the server of the pending operation, or S1 if there is none.
func (c client) keepAliveServer() engine.NodeID {
	return cmp.Or(c.pending.via, c.servers[0])
}

// onKeepAliveReply drops the lease and the lock if the leader no longer knows the lease.
func (c client) onKeepAliveReply(from engine.NodeID, m keepAliveReply, fx *engine.Effects) client {
	if m.ok || m.lease != c.lease {
		fx.Why("kept-alive", m.lease, string(from))
		return c
	}
	fx.Why("lease-lost", m.lease, string(from))
	c.grants = grants{}
	fx.Disarm(timerKeepAlive)
	return c
}

// parseLockResult extracts two revisions from the reply to a lock request: that of the client's key, and that
// of the lock's oldest key. ok is false for any other reply.
func parseLockResult(result string) (own, oldest string, ok bool) {
	return strings.Cut(strings.TrimPrefix(result, "created in "), oldestSeparator)
}
