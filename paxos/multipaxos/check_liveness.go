package multipaxos

import (
	"slices"

	"synod/engine"
	"synod/paxos/ballot"
)

// This file declares what a liveness check needs: which timeouts are early, and where ballots are
// kept.

// isEarly reports whether a server would try to lead although it leads, or a leader's heartbeats
// reach it.
func isEarly(w *engine.World, id engine.NodeID, timer string) bool {
	s := w.Node(id).(server)
	return timer == leadTimer && slices.ContainsFunc(s.c.servers.List(s.c.servers.Linked(w, id)), func(other engine.NodeID) bool {
		l := w.Node(other).(server)
		return l.phase == leading && !l.tried.Less(ballot.Higher(s.tried, s.seen))
	})
}

// numbering declares where rounds are kept. It returns nil if nodes store clock readings.
func (c *cluster) numbering() *engine.Numbering {
	if c.leases {
		return nil
	}
	return &engine.Numbering{
		Name:     "ballots",
		Node:     renumberNode,
		Body:     renumberBody,
		Fact:     renumberFact,
		Premises: []string{factVote, factVoters},
	}
}

func renumberNode(n engine.Node, to func(int) int) engine.Node {
	switch n := n.(type) {
	case client:
		n.retries = 0 // only a limit reads it
		return n
	case server:
		n.tried, n.seen, n.reports = n.tried.Renumber(to), n.seen.Renumber(to), n.reports.Renumber(to)
		n.lease.askedAt = 0 // unused without leases
		return n
	case acceptor:
		n.promised, n.votes = n.promised.Renumber(to), n.votes.Renumber(to)
		return n
	}
	return n
}

func renumberBody(b engine.Body, to func(int) int) engine.Body {
	switch m := b.(type) {
	case prepare:
		m.N = m.N.Renumber(to)
		return m
	case promise:
		m.N, m.Votes = m.N.Renumber(to), m.Votes.Renumber(to)
		return m
	case accept:
		m.N = m.N.Renumber(to)
		return m
	case accepted:
		m.N = m.N.Renumber(to)
		return m
	case nack:
		return nack{m.N.Renumber(to), m.Promised.Renumber(to)}
	case heartbeat:
		m.N = m.N.Renumber(to)
		return m
	}
	return b
}

func renumberFact(f engine.Fact, to func(int) int) engine.Fact {
	switch f.Kind {
	case factPromise, factLeads, factFree, factBound, factVoters, factVote:
		f.Key = ballot.RenumberKey(f.Key, to)
	}
	return f
}
