package primarybackup

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine"
)

// needs declares the diagnostics that explain why a client or a leader is blocked.
func (s *settings) needs() []engine.Need {
	return []engine.Need{
		{ID: "leader", Statement: "A leader is up and knows that it is the leader.", Missing: s.leaderProblems},
		{ID: "in-sync", Statement: "Every member in sync must store a record before it is acknowledged.", Missing: s.blockedLeaders},
		{ID: "answer", Statement: "The member that a client asked is up and reachable.", Missing: s.blockedClients},
	}
}

// leaderProblems describes why no leader can serve requests.
func (s *settings) leaderProblems(w *engine.World) []string {
	a := w.Node(s.authority).(authority)
	if a.conf.leader == "" {
		return []string{fmt.Sprintf("there is no eligible leader: in sync are %s, lost are %s%s",
			s.formatSet(a.conf.inSync), s.formatSet(a.lost), s.electionObstacle(w, a))}
	}
	leader := w.Node(a.conf.leader).(member)
	switch {
	case !w.Up(a.conf.leader):
		return []string{fmt.Sprintf("%s, which leads epoch %d, is down, and the authority has not noticed", a.conf.leader, a.conf.epoch)}
	case !leader.isLeader() || leader.conf.epoch != a.conf.epoch:
		return []string{fmt.Sprintf("%s has not yet learned that it leads epoch %d%s",
			a.conf.leader, a.conf.epoch, reasonSuffix(unreachableReason(w, s.authority, a.conf.leader)))}
	case leader.leaseExpired(w.Clock(engine.HostID(leader.id))):
		return []string{fmt.Sprintf("the lease of %s expired at %d, and its clock reads %d%s", leader.id, leader.conf.leaseExpiry,
			w.Clock(engine.HostID(leader.id)), reasonSuffix(unreachableReason(w, leader.id, s.authority)))}
	}
	return nil
}

// electionObstacle returns a suffix that explains why the authority cannot elect a leader, or "".
func (s *settings) electionObstacle(w *engine.World, a authority) string {
	if !w.Up(s.authority) {
		return "; the authority is down"
	}
	var down []string
	for _, id := range s.idsOf(a.conf.inSync | a.eligible) {
		if why := unreachableReason(w, id, s.authority); why != "" {
			down = append(down, why)
		}
	}
	return reasonSuffix(strings.Join(sortUnique(down), ", "))
}

// reasonSuffix returns why with a leading colon, or "" if it is empty.
func reasonSuffix(why string) string {
	if why == "" {
		return ""
	}
	return ": " + why
}

// blockedLeaders describes each leader whose pending appends cannot commit.
func (s *settings) blockedLeaders(w *engine.World) []string {
	var out []string
	for _, id := range s.members {
		m := w.Node(id).(member)
		if !w.Up(id) || !m.isLeader() || len(m.pending) == 0 {
			continue
		}
		if m.mustNotCommit() {
			out = append(out, fmt.Sprintf("%s cannot commit: in sync are %s, but %d are required", id, s.formatSet(m.conf.inSync), m.minInSync))
		}
		for _, other := range s.idsOf(m.effectiveISR() &^ m.setOf(id)) {
			if why := unreachableReason(w, m.upstreamOf(other), other); why != "" && m.isAwaited(other) {
				out = append(out, fmt.Sprintf("%s waits for %s, which counts as in sync: %s", id, other, why))
			}
		}
	}
	return out
}

// upstreamOf returns the member that sends records to the given one: the leader, or its predecessor
// in a chain.
func (m member) upstreamOf(to engine.NodeID) engine.NodeID {
	if order := m.chainOrder(); m.chain && slices.Contains(order[1:], to) {
		return order[slices.Index(order, to)-1]
	}
	return m.id
}

// findChainBreaks returns the members of a chain that cannot be reached from the last working member before them.
func (s *settings) findChainBreaks(w *engine.World, conf config) (broken set) {
	last := conf.leader
	for _, id := range s.idsOf(conf.inSync &^ s.setOf(last)) {
		if w.Connected(last, id) {
			last = id
		} else {
			broken |= s.setOf(id)
		}
	}
	return broken
}

// findUnlinkable returns the members outside a chain that would be behind a broken link if they joined it.
func (s *settings) findUnlinkable(w *engine.World, conf config) (unlinkable set) {
	for _, id := range s.idsOf(s.allMembers() &^ conf.inSync) {
		joined := conf
		joined.inSync |= s.setOf(id)
		unlinkable |= s.findChainBreaks(w, joined) & s.setOf(id)
	}
	return unlinkable
}

// isAwaited reports whether a member has yet to acknowledge the pending appends.
func (m member) isAwaited(id engine.NodeID) bool {
	if m.inPlace {
		return slices.ContainsFunc(m.pending, func(w pendingAppend) bool { return w.writtenBy&m.setOf(id) == 0 })
	}
	return m.logEnds[m.indexOf(id)] < len(m.log)
}

// blockedClients describes each client that cannot get a response.
func (s *settings) blockedClients(w *engine.World) []string {
	var out []string
	for _, id := range s.clients {
		c := w.Node(id).(client)
		if c.pending.id == "" || !w.Up(id) {
			continue
		}
		switch why := unreachableReason(w, id, c.pending.via); {
		case why != "":
			out = append(out, fmt.Sprintf("%s waits for its %s: %s", id, c.pending.name, why))
		case !s.isInProgress(w, c):
			out = append(out, fmt.Sprintf("no member is working on %s's %s, so only its timeout will end it", id, c.pending.name))
		}
	}
	return out
}

// isInProgress reports whether a client's request or its response is in flight, or the request is
// pending at a leader.
func (s *settings) isInProgress(w *engine.World, c client) bool {
	for _, e := range w.Flight() {
		if e.Key == c.pending.id {
			return true
		}
	}
	m, ok := w.Node(c.pending.via).(member)
	if !ok {
		return false
	}
	for _, p := range m.pending {
		if p.id == c.pending.id {
			return true
		}
	}
	return false
}

// unreachableReason returns why two nodes cannot exchange messages, or "" if they can.
func unreachableReason(w *engine.World, from, to engine.NodeID) string {
	a, b := engine.HostID(from), engine.HostID(to)
	switch {
	case !w.Up(to):
		return string(to) + " is down"
	case !w.Up(from):
		return string(from) + " is down"
	case w.Cut(a, b) || w.Cut(b, a):
		return "the link between " + string(from) + " and " + string(to) + " is cut"
	}
	return ""
}

// sortUnique sorts words in place and removes duplicates.
func sortUnique(words []string) []string {
	slices.Sort(words)
	return slices.Compact(words)
}
