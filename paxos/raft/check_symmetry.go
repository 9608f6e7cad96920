package raft

import (
	"slices"

	"synod/engine"
	"synod/quorum/sets"
)

// asymmetricRoles returns the roles whose nodes the model checker must not treat as interchangeable. That is
// the server role if any setting can single out a server.
func (c *cluster) asymmetricRoles(cfg engine.Config) []string {
	// Membership changes, injected bugs and the start state can all refer to a server by name.
	namesServers := c.reconfigurable || c.mutations != nil || len(cfg.Start) > 0
	hasWitness := c.witnesses != 0

	// The clients of the key-value store and of the queue may favour a server. For example, the store has leases,
	// and an idle client always sends the keep-alives for its lease to S1.
	hasStoreOrQueue := c.machine == machineKeys || c.machine == machineQueue

	if namesServers || hasWitness || hasStoreOrQueue {
		return []string{"server"}
	}
	return nil
}

var _ engine.Renamer = server{}

// Rename implements engine.Renamer for the model checker's symmetry reduction. It returns a copy of s with
// every server ID mapped through to. The configuration needs no mapping, since it consists of all servers.
func (s server) Rename(to func(engine.NodeID) engine.NodeID) engine.Node {
	for _, id := range []*engine.NodeID{&s.id, &s.votedFor, &s.leaderID, &s.transferee} {
		*id = to(*id)
	}
	for _, set := range []*sets.Set{&s.votes, &s.refusals, &s.recentlyActive, &s.paused} {
		*set = s.servers.Rename(*set, to)
	}
	s.nextIndex = s.renameIndexes(s.nextIndex, to)
	s.matchIndex = s.renameIndexes(s.matchIndex, to)

	s.pending = slices.Clone(s.pending)
	for i := range s.pending {
		s.pending[i].acks = s.servers.Rename(s.pending[i].acks, to)
	}
	return s
}

// renameIndexes returns a leader's indexes, each at the position of its renamed server.
func (c *cluster) renameIndexes(indexes []int, to func(engine.NodeID) engine.NodeID) []int {
	renamed := slices.Clone(indexes)
	for i, index := range indexes {
		renamed[c.servers.Index(to(c.servers[i]))] = index
	}
	return renamed
}

var _ engine.Renamer = client{}

// Rename implements engine.Renamer.
func (c client) Rename(to func(engine.NodeID) engine.NodeID) engine.Node {
	c.pending.via = to(c.pending.via)
	return c
}
