package log

import (
	"fmt"
	"strconv"

	"synod/engine"
	"synod/internal/progress"
	"synod/paxos/internal/card"
)

// Progress implements [progress.Source]: candidates wait for promises, and leaders for the votes in each
// open slot. As on the screen, an acceptor is named after its server.
func (s server) Progress(w *engine.World) progress.Report {
	r := progress.Report{Subject: "election or commit"}
	for _, node := range s.c.activeLeaders(w) {
		promised, voted := node.projectReplies(w)
		voters := node.votersFor(node.firstUnknown())
		if node.phase == preparing {
			wait := card.MajorityWait(w, node.id, s.c.servers, voters, node.promised, promised)
			wait.Goal, wait.Reply = "lead in this ballot", progress.Noun{One: "promise", Many: "promises"}
			wait.Otherwise = "Unless another server leads, it will time out and try again."
			r.Waits = append(r.Waits, wait)
			continue
		}
		for _, p := range node.proposals {
			wait := card.MajorityWait(w, node.id, s.c.servers, p.voters, p.voted, voted[p.slot])
			wait.ID = strconv.Itoa(p.slot)
			wait.Goal, wait.Reply = "decide slot "+wait.ID+" in this round", progress.Noun{One: "vote", Many: "votes"}
			wait.Otherwise = "It resends the Accept with its next heartbeat."
			r.Waits = append(r.Waits, wait)
		}
		if linked := s.c.acceptors.Linked(w, node.id) & voters; isMajority(linked, voters) {
			r.Capacity = fmt.Sprintf("The leader %s reaches a majority: %s.", node.id, s.c.servers.Names(linked))
		}
	}
	return r
}

// projectReplies returns the acceptors whose promises, and whose votes by slot, can still reach the
// server in its current ballot.
func (s server) projectReplies(w *engine.World) (promised set, voted map[int]set) {
	_, delivered := w.Drain(func(m *engine.Message) bool {
		return m.From == s.id && (m.Kind == kindPrepare || m.Kind == kindAccept) || m.To == s.id && (m.Kind == kindPromise || m.Kind == kindAccepted)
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
