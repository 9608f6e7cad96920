package raft

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/paxos/internal/command"
)

// The leader's duties towards clients: it expires those that have been silent too long, answers
// watches on lock keys, and delivers queue messages.

// syncExpiryTimers arms a timer for each client that the state machine has started to track, and
// cancels the timers of those it has dropped.
func (s server) syncExpiryTimers(before, after stateMachine, fx *engine.Effects) {
	tracked := before.trackedClients()
	for _, id := range after.trackedClients() {
		if !slices.Contains(tracked, id) {
			s.armExpiry(id, fx)
		}
	}
	if store, ok := after.(kvStore); ok {
		s.armNextLeases(before.(kvStore), store, fx)
	}
	for _, id := range tracked {
		if !slices.Contains(after.trackedClients(), id) {
			fx.Disarm(expiryTimerPrefix + string(id))
		}
	}
}

// armNextLeases passes a client's timer on to its next lease once the oldest is revoked. A client that has
// restarted has two leases for a while.
func (s server) armNextLeases(before, after kvStore, fx *engine.Effects) {
	for _, id := range after.trackedClients() {
		if old := before.leaseOf(id); old != "" && old != after.leaseOf(id) {
			fx.Why("next-lease", string(id), after.leaseOf(id))
			s.armExpiry(id, fx)
		}
	}
}

// armExpiry restarts a client's expiry timer with the full TTL.
func (s server) armExpiry(id engine.NodeID, fx *engine.Effects) {
	if s.ttl == 0 {
		fx.Arm(expiryTimerPrefix + string(id))
		return
	}
	until := s.now + int64(s.ttl)
	fx.ArmAt(expiryTimerPrefix+string(id), until)
	if k, ok := s.state.(kvStore); ok && s.checksLeaseDuration() && k.leaseOf(id) != "" {
		fx.Fact(factLeaseExtended, k.leaseOf(id), itoa(int(until)))
	}
}

// armAllExpiries gives every tracked client a full TTL, as a new leader must.
func (s server) armAllExpiries(fx *engine.Effects) {
	if s.state != nil {
		for _, id := range s.state.trackedClients() {
			s.armExpiry(id, fx)
		}
	}
}

func (s server) cancelAllExpiries(fx *engine.Effects) {
	if s.initialState != nil {
		for _, id := range s.clients {
			fx.Disarm(expiryTimerPrefix + string(id))
		}
	}
}

// onClientExpired revokes a silent client's lease or cancels its subscription, through the log.
func (s server) onClientExpired(id engine.NodeID, fx *engine.Effects) server {
	if s.role != leader {
		return s.expireAsFollower(id, fx)
	}
	switch state := s.state.(type) {
	case kvStore:
		fx.Why("lease-over", string(id), state.leaseOf(id))
		return s.proposeRevoke(state.leaseOf(id), fx)
	default:
		fx.Why("consumer-gone", string(id))
		return s.propose(command.Join(entryConsumerGone, string(id)), "", fx)
	}
}

// onKeepAlive renews a lease. Only the leader tracks expiry, so nothing is logged.
func (s server) onKeepAlive(_ engine.NodeID, m keepAlive, fx *engine.Effects) server {
	k, ok := s.state.(kvStore)
	from := clientOf(m.lease) // another server may have forwarded it
	switch {
	case s.role != leader && s.leaderID != "":
		s.forwardToLeader("the renewal of lease "+m.lease, m, fx)
	case s.role != leader:
		fx.Why("not-the-leader", "to renew lease "+m.lease, rolePhrases[s.role])
	case !ok || !k.hasLease(m.lease):
		fx.Why("no-lease", string(from), m.lease)
		fx.Send(from, keepAliveReply{m.lease, false})
	case k.leaseOf(from) != m.lease:
		fx.Why("second-lease", string(from), m.lease, k.leaseOf(from))
		fx.Send(from, keepAliveReply{m.lease, true})
	default:
		fx.Why("keep-alive", string(from), m.lease)
		s.armExpiry(from, fx)
		fx.Send(from, keepAliveReply{m.lease, true})
	}
	return s
}

// addWatch registers a watch, which is answered once no key under the lock is older than the
// client's.
func (s server) addWatch(m clientRequest, fx *engine.Effects) server {
	name, below, _ := strings.Cut(m.args, " ")
	fx.Why("watch", describeRequest(m.id, fx), name, below)
	s.pending = append(s.pending[:len(s.pending):len(s.pending)], pendingRequest{id: m.id, isRead: true, op: m.op, args: m.args})
	return s.answerWatches(fx)
}

// answerWatches answers the watches whose older keys are gone. A store that has not reached the client's revision, such
// as that of a new leader, may only seem to lack them.
func (s server) answerWatches(fx *engine.Effects) server {
	k, ok := s.state.(kvStore)
	if !ok {
		return s
	}

	return s.answerPending(fx, func(w pendingRequest) bool {
		if w.op != opWatch {
			return false
		}

		name, text, _ := strings.Cut(w.args, " ")
		revision, _ := strconv.Atoi(text)
		if !k.hasNoOlderKey(name, revision) {
			return false
		}
		if k.revision < revision && s.corrections.Has("watch-ahead") {
			fx.Why("watch-ahead", describeRequest(w.id, fx), itoa(k.revision), text)
			return false
		}
		return true
	})
}

// sendDeliveries sends each newly assigned queue message to its consumer.
func (s server) sendDeliveries(before, after queue, fx *engine.Effects) {
	for _, m := range after.assigned {
		if slices.Contains(before.assigned, m) {
			continue
		}
		rule := "deliver"
		if m.deliveries > 1 {
			rule = "deliver-again"
		}
		fx.Why(rule, m.value, string(m.consumer), itoa(m.deliveries))
		fx.Send(m.consumer, delivery{m.value, m.tag})
	}
}

// expireAsFollower handles a lease timer on a former leader, which fires only with stop-lease-clock
// switched off: the server asks the current leader to revoke the lease.
func (s server) expireAsFollower(id engine.NodeID, fx *engine.Effects) server {
	k, ok := s.state.(kvStore)
	if !ok || k.leaseOf(id) == "" || s.leaderID == "" {
		fx.Why("lease-of-old", string(id))
		return s
	}
	fx.Why("revoke-anyway", string(id), k.leaseOf(id), string(s.leaderID))
	fx.Send(s.leaderID, revokeLease{k.leaseOf(id)})
	return s
}

// stopLeaseTimers cancels the client expiry timers of a server that becomes a follower.
func (s server) stopLeaseTimers(wasLeader bool, fx *engine.Effects) {
	if !s.stopLeaseClock {
		return
	}
	if wasLeader && s.forward && s.state != nil {
		fx.Why("stop-lease-clock")
	}
	s.cancelAllExpiries(fx)
}

// onRevokeLease revokes a lease at another server's request.
func (s server) onRevokeLease(from engine.NodeID, m revokeLease, fx *engine.Effects) server {
	if s.role != leader {
		fx.Why("not-the-leader", "to end lease "+m.lease, rolePhrases[s.role])
		return s
	}
	fx.Why("revoke-for", string(from), m.lease)
	return s.proposeRevoke(m.lease, fx)
}

// proposeRevoke appends the entry that revokes a lease.
func (s server) proposeRevoke(id string, fx *engine.Effects) server {
	if s.checksLeaseDuration() {
		fx.Fact(factLeaseRevoked, id, itoa(int(s.now)))
	}
	return s.propose(command.Join(entryRevoke, id), "", fx)
}
