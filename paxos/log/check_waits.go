package log

import (
	"slices"
	"strconv"

	"synod/engine"
	"synod/internal/progress"
	"synod/paxos/internal/card"
	"synod/paxos/members"
)

// Progress implements [progress.Source]: candidates wait for promises, and leaders for the votes in each
// open slot.
func (s server) Progress(w *engine.World) progress.Report {
	r := progress.Report{Subject: "election or commit"}
	active := s.c.activeLeaders(w)
	slices.SortFunc(active, func(a, b server) int { return b.tried.Compare(a.tried) })
	for _, node := range active {
		r.Waits = append(r.Waits, node.listWaits(w)...)
	}

	leadership := card.Leadership{World: w, Members: s.c.shownAcceptors(), Epoch: "ballot"}
	for _, id := range s.c.servers {
		if w.Up(id) {
			leadership.Contenders = append(leadership.Contenders, w.Node(id).(server).asContender(w))
		}
	}
	leadership.Describe(&r)
	return r
}

// shownAcceptors returns the acceptors as the picture has them: as their servers, if they share hosts.
func (c *cluster) shownAcceptors() members.Group {
	if c.shareHosts {
		return c.servers
	}
	return c.acceptors
}

// listWaits returns the waits of a candidate or a leader.
func (s server) listWaits(w *engine.World) (waits []progress.Wait) {
	promised, voted := s.projectReplies(w)
	if s.phase == preparing {
		voters := s.votersFor(s.firstUnknown())
		wait := card.MajorityWait(w, s.id, s.c.shownAcceptors(), voters, s.promised, promised)
		wait.Goal = "lead in this ballot"
		wait.Reply = progress.Noun{One: "promise", Many: "promises"}
		wait.Otherwise = "Unless another server leads, it will time out and try again."
		wait.IsRival = true
		if lost := voters & s.findOutbidding(w); !isMajority(voters&^lost, voters) {
			wait.Preempted = card.DescribePreemption(w, s.id, s.c.shownAcceptors().List(lost))
		}
		return []progress.Wait{wait}
	}

	for _, p := range s.proposals {
		wait := card.MajorityWait(w, s.id, s.c.shownAcceptors(), p.voters, p.voted, voted[p.slot])
		wait.ID = strconv.Itoa(p.slot)
		wait.Goal = "decide slot " + wait.ID + " in this round"
		for range w.Facts().With(factChosen, wait.ID) {
			wait.Goal = "confirm slot " + wait.ID + ", which is already chosen, in this round"
		}
		wait.Reply = progress.Noun{One: "vote", Many: "votes"}
		wait.Otherwise = "It resends the Accept with its next heartbeat."
		waits = append(waits, wait)
	}
	return waits
}

// findOutbidding returns the acceptors that would refuse the server's ballot for a higher one.
func (s server) findOutbidding(w *engine.World) (lost set) {
	for _, id := range s.c.acceptors {
		if s.c.acceptance.CheckPromise && s.tried.Less(w.Node(id).(acceptor).promised) {
			lost |= s.c.acceptors.Bit(id)
		}
	}
	return lost
}

// asContender returns what the server can do as a leader or as a candidate.
func (s server) asContender(w *engine.World) card.Contender {
	voters := s.votersFor(s.firstUnknown())
	reached := s.c.acceptors.Linked(w, s.id) & voters

	return card.Contender{
		ID: s.id, Voters: voters, Reached: reached, Leads: s.phase == leading,
		IsOutdated:  !isMajority(reached&^s.findOutbidding(w), voters),
		IsElectable: s.c.servers.Index(s.id) < s.c.candidates && isMajority(reached, voters),
	}
}

// projectReplies returns the acceptors whose promises, and whose votes by slot, can still reach the
// server in its current ballot.
func (s server) projectReplies(w *engine.World) (promised set, voted map[int]set) {
	_, delivered := w.Drain(func(m *engine.Message) bool {
		return (m.From == s.id && (m.Kind == kindPrepare || m.Kind == kindAccept)) || (m.To == s.id && (m.Kind == kindPromise || m.Kind == kindAccepted))
	})
	voted = map[int]set{}
	for _, m := range delivered {
		if promise, ok := m.Body.(Promise); ok && promise.N == s.tried {
			promised |= s.c.acceptors.Bit(m.From)
		}
		if vote, ok := m.Body.(Accepted); ok && vote.N == s.tried {
			voted[vote.Slot] |= s.c.acceptors.Bit(m.From)
		}
	}
	return promised, voted
}
