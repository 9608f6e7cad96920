package caspaxos

import (
	"synod/engine"
	"synod/paxos/internal/card"
	"synod/quorum/sets"
)

// Card shows the proposer's operation, its ballot and its progress towards a quorum.
func (p proposer) Card() engine.Card {
	c := card.Client(card.Ballot("ballot", "tried", p.tried))
	c.Lines = 4
	quorum, all := p.c.quorum, len(p.c.acceptors)
	if p.change == opCollect && p.c.tombstoneEverywhere && p.phase != preparing {
		quorum = sets.Threshold(all, all)
	}
	switch p.phase {
	case preparing:
		c.State = "phase 1"
		c.Rows = append(c.Rows, card.Count("promises", "promises", p.replies, quorum, p.ballot))
		if p.best.Cast() {
			c.Rows = append(c.Rows, card.Vote("found", "reported", p.best))
		}
	case accepting:
		c.State = "phase 2"
		c.Rows = append(c.Rows, card.Ranked(1, card.Text("state", "", p.value)),
			card.Count("accepts", "accepted", p.replies, quorum, p.ballot))
	case collecting:
		c.State = "collecting"
		c.Rows = append(c.Rows, card.Count("removed", "removed", p.replies, quorum, p.ballot))
	}
	return c
}

// Card shows the acceptor's promise and its vote.
func (a acceptor) Card() engine.Card { return card.Acceptor(a.promised, a.voted) }

// summarize returns the items of the status line: a warning if no quorum is reachable or if two quorums need
// not overlap, and the register's latest chosen state.
func (c *cluster) summarize(w *engine.World) []engine.Status {
	items := card.NoQuorum(w, c.acceptors, c.quorum, "acceptors", c.proposers...)
	items = append(items, card.DisjointQuorums(c.quorum, c.quorum)...)
	if latest := card.LatestChosen(w); latest.Cast() {
		items = append(items, engine.Status{Text: "register is " + latest.Value, Good: true})
	}
	return items
}

// Chip shows the ballot.
func (m prepare) Chip() engine.Chip { return card.Chip(m.N, "") }

// Chip shows the ballot and the reported vote.
func (m promise) Chip() engine.Chip { return card.Promise(m.N, m.Voted) }

// Chip shows the ballot and the new state.
func (m accept) Chip() engine.Chip { return card.Payload(m.N, m.Value) }

// Chip shows the ballot.
func (m accepted) Chip() engine.Chip { return card.Chip(m.N, "") }

// Chip shows the rejected ballot and the promised one.
func (m conflict) Chip() engine.Chip { return card.Nack(m.N, m.Promised) }

// Chip shows the ballot.
func (m collect) Chip() engine.Chip { return card.Chip(m.N, "") }

// Chip shows the ballot.
func (m collected) Chip() engine.Chip { return card.Chip(m.N, "") }
