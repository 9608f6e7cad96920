package raft

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/quorum/sets"
)

// This file declares what a liveness check needs: which timeouts are early, and where terms are
// kept.

// isEarly reports whether a server's timer would wrongly suspect a node that is alive and
// reachable.
func isEarly(w *engine.World, id engine.NodeID, timer string) bool {
	s := w.Node(id).(server)
	linked := s.servers.Linked(w, id)
	switch timer {
	case timerElection:
		return slices.ContainsFunc(s.servers.List(linked), func(other engine.NodeID) bool {
			return other != id && s.isPostponedBy(w.Node(other).(server))
		})
	case timerCheckQuorum:
		return s.hasQuorum(s.respondingServers(w, linked)) && !s.hasQuorum(s.recentlyActive|s.servers.Bit(id))
	}
	return suspendsExpiry(w, id, timer)
}

// isPostponedBy reports whether the messages that other keeps sending restart the election timer of
// s. With every rule on, only those of a current leader do.
func (s server) isPostponedBy(other server) bool {
	if s.mutations != nil && other.role != follower {
		voted, resetsTimer, _ := other.simulateTimeout(s)
		return resetsTimer && (other.role == leader || (s.role == follower && voted.votedFor != other.id))
	}
	switch other.role {
	case leader:
		return (other.term >= s.term || !s.timerOnLeader) && slices.Contains(other.followers(), s.id)
	case candidate, preCandidate:
		getsVote := other.role == candidate && s.acceptsLog(other.lastLogID())
		return !s.timerOnGrant && !getsVote && s.role == follower && other.isVoter(s.id)
	}
	return false
}

// respondingServers returns the linked servers whose replies to a heartbeat the leader s would notice.
func (s server) respondingServers(w *engine.World, linked sets.Set) sets.Set {
	if s.mutations == nil {
		return linked
	}
	s.recentlyActive = 0
	responding := s.servers.Bit(s.id)
	for _, id := range s.servers.List(linked &^ responding) {
		_, _, replies := s.simulateTimeout(w.Node(id).(server))
		for _, m := range replies {
			after, _ := s.stepMutated(engine.Input{Kind: engine.Deliver, From: id, Body: m.Body}, &engine.Effects{})
			if after.role != leader || after.recentlyActive&s.servers.Bit(id) != 0 {
				responding |= s.servers.Bit(id)
			}
		}
	}
	return responding
}

// simulateTimeout tries out what the next heartbeat or election of s does to another server. With mutations,
// the roles and terms alone do not tell.
func (s server) simulateTimeout(to server) (after server, resetsTimer bool, replies []engine.Message) {
	timer := timerElection
	if s.role == leader {
		timer = timerHeartbeat
	}
	var requests, answers engine.Effects
	s.stepMutated(engine.Input{Kind: engine.Fire, Timer: timer}, &requests)
	for _, m := range requests.Sent() {
		if m.To == to.id {
			to, resetsTimer = to.stepMutated(engine.Input{Kind: engine.Deliver, From: s.id, Body: m.Body}, &answers)
		}
	}
	return to, resetsTimer, answers.Sent()
}

// numbering declares where terms are kept. It returns nil if servers store clock readings, or if a
// mutation computes with terms.
func (c *cluster) numbering() *engine.Numbering {
	if c.leaseReads || c.ttl > 0 || c.mutations.mixesTerms() {
		return nil
	}
	return &engine.Numbering{Name: "terms", Node: renumberNode, Body: renumberBody, Fact: renumberFact}
}

func renumberNode(n engine.Node, to func(int) int) engine.Node {
	s, ok := n.(server)
	if !ok {
		return n
	}
	if s.mutations != nil {
		s = s.renumberExtras(to)
	}
	log := s.log.renumber(to)
	s.term = to(s.term)
	if !slices.Equal(log, s.log) {
		s = s.truncateLog(0)
		for _, e := range log {
			s = s.appendEntry(e)
		}
		s.snapshot.checksum = log[:s.snapshot.index].extendChecksum(0)
	}
	return s
}

func (es entries) renumber(to func(int) int) entries {
	es = slices.Clone(es)
	for i := range es {
		es[i].term = to(es[i].term)
	}
	return es
}

func renumberBody(b engine.Body, to func(int) int) engine.Body {
	switch m := b.(type) {
	case requestVote:
		m.term, m.lastLog.term = to(m.term), to(m.lastLog.term)
		return m
	case requestVoteReply:
		if m.granted && m.preVote {
			m.voterTerm = 0 // it is not part of the message's text, and is never above the candidate's term
		}
		m.term, m.voterTerm = to(m.term), to(m.voterTerm)
		return m
	case appendEntries:
		m.term, m.prevLog.term, m.entries = to(m.term), to(m.prevLog.term), m.entries.renumber(to)
		return m
	case appendEntriesReply:
		m.term = to(m.term)
		return m
	case installSnapshot:
		m.term, m.covers = to(m.term), m.covers.renumber(to)
		m.snapshot.checksum = m.covers.extendChecksum(0)
		return m
	case confirmLeader:
		return confirmLeader{to(m.term), m.id}
	case confirmLeaderReply:
		return confirmLeaderReply{to(m.term), m.id}
	case timeoutNow:
		return timeoutNow{to(m.term)}
	}
	return b
}

func renumberFact(f engine.Fact, to func(int) int) engine.Fact {
	switch f.Kind {
	case factLeads:
		f.Key = renumberSuffix(f.Key, "", to)
	case factStored:
		f.Key = renumberSuffix(f.Key, ".", to)
	case factCommitted, factApplied, factAcked:
	default:
		return f
	}
	words := strings.Fields(f.Value)
	for i, word := range words {
		words[i] = renumberSuffix(word, "@", to)
	}
	f.Value = strings.Join(words, " ")
	return f
}

// renumberSuffix renumbers the term that follows the separator in text, if there is one.
func renumberSuffix(text, separator string, to func(int) int) string {
	before, after, found := strings.Cut(text, separator)
	term, err := strconv.Atoi(after)
	if !found || err != nil {
		return text
	}
	return before + separator + itoa(to(term))
}
