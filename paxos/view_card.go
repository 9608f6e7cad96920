package paxos

import (
	"synod/engine"
	"synod/engine/declare/subject"
	"synod/paxos/internal/card"
)

// Card shows the proposer's ballot, the value that it wants beside the one that it must propose, and
// its progress towards a quorum.
func (p proposer) Card() engine.Card {
	c := engine.Card{Width: 19, Lines: 4, Rows: []engine.Row{card.Ballot("ballot", "tried", p.tried)}}
	if p.phase >= accepting && p.value != p.clientValue {
		c.Rows = append(c.Rows, card.Text("wanted", "", p.clientValue))
	}
	switch p.phase {
	case idle:
		c.State = "idle"
	case preparing:
		c.State = "phase 1"
		c.Rows = append(c.Rows, card.Text("wants", "", p.clientValue))
		if found := p.source.Vote; found.Cast() {
			c.Rows = append(c.Rows, p.source.Row("found", "reported", found.Value))
		}
		c.Rows = append(c.Rows, card.Count("promises", "promises", p.counted(), p.c.quorum1, p.tried))
	case accepting:
		c.State = "phase 2"
		c.Rows = append(c.Rows, p.source.Row("value", "", p.value), card.Count("accepts", "accepted", p.counted(), p.c.quorum2, p.tried))
	case done:
		c.State = "done"
		c.Rows = append(c.Rows, p.source.Row("chosen", "knows", p.value))
	}
	return c
}

// Card shows the acceptor's promise and its vote.
func (a acceptor) Card() engine.Card { return card.Acceptor(a.promised, a.voted) }

// Card shows the value that the learner has learnt, or else the ballot that is closest to a quorum.
func (l learner) Card() engine.Card {
	c := engine.Card{Width: 12, Lines: 2, Rows: []engine.Row{card.Text("learned", "learnt", l.learnt)}}
	if l.learnt != "" || len(l.tallies) == 0 {
		return c
	}
	c.Rows[0].Rank = subject.OptionalRank // a narrow card gives up "learned –" rather than the label of the count

	var best tally
	for _, t := range l.tallies {
		if l.counted(t).Size() >= l.counted(best).Size() {
			best = t
		}
	}
	c.Rows = append(c.Rows, card.Count("accepts", "heard", l.counted(best), l.c.quorum2, best.vote.Ballot))
	return c
}

// Chip shows the ballot.
func (m Prepare) Chip() engine.Chip { return card.Chip(m.N, "") }

// Chip shows the ballot and the reported vote.
func (m Promise) Chip() engine.Chip { return card.Promise(m.N, m.Voted) }

// Chip shows the ballot and the value.
func (m Accept) Chip() engine.Chip { return card.Payload(m.N, m.Value) }

// Chip shows the ballot and the value.
func (m Accepted) Chip() engine.Chip { return card.Payload(m.N, m.Value) }

// Chip shows the rejected ballot and the promised one.
func (m Nack) Chip() engine.Chip { return card.Nack(m.N, m.Promised) }

// Chip shows the value.
func (m Learn) Chip() engine.Chip { return engine.Chip{Payload: []string{m.Value}} }

// summarize reports a missing quorum, quorums that need not overlap, what is chosen, and who
// waits without a timeout.
func (c *cluster) summarize(w *engine.World) []engine.Status {
	items := card.NoQuorum(w, c.acceptors, c.quorum1, "acceptors", c.proposers...)
	if items == nil {
		items = card.NoQuorum(w, c.acceptors, c.quorum2, "acceptors", c.proposers...)
	}
	lacksQuorum := items != nil
	if lacksQuorum && !c.isBlocked(w) {
		items[0] = engine.Status{Text: "no quorum for new ballots", Risk: true}
	}
	items = append(items, c.describeSpoiler(w)...)
	items = append(items, card.DisjointQuorums(c.quorum1, c.quorum2)...)
	items = append(items, card.ChosenStatus(w)...)
	items = append(items, c.describeWaits(w)...)
	if !lacksQuorum {
		items = append(items, card.QuorumSizes("promises", c.quorum1, "votes", c.quorum2)...)
	}
	return items
}
