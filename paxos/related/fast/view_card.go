package fast

import (
	"slices"

	"synod/engine"
	"synod/paxos/internal/card"
)

// Card shows the coordinator's ballot and its progress towards a quorum.
func (co coordinator) Card() engine.Card {
	c := engine.Card{Width: 19, Lines: 3, Rows: []engine.Row{card.Ballot("ballot", "tried", co.tried)}}
	switch co.phase {
	case idle:
		c.State = "idle"
	case preparing:
		c.State = "phase 1"
		c.Rows = append(c.Rows, card.Count("promises", "promises", co.replies, co.c.classicQuorum, co.tried))
	case opened:
		c.State = "fast"
		c.Rows = append(c.Rows, card.Text("value", "", "any"))
	case accepting:
		c.State = "phase 2"
		c.Rows = append(c.Rows, card.Text("value", "", co.value),
			card.Count("accepts", "accepted", co.replies, co.c.quorumFor(co.tried), co.tried))
	case done:
		c.State = "done"
		c.Rows = append(c.Rows, card.Text("chosen", "knows", co.value))
	}
	return c
}

// Card shows the proposer's value and the votes that it has heard of.
func (p proposer) Card() engine.Card {
	c := engine.Card{Width: 19, Lines: 3, Rows: []engine.Row{card.Text("value", "proposes", p.clientValue)}}
	if p.learnt != "" {
		c.State = "done"
		c.Rows = append(c.Rows, card.Text("chosen", "knows", p.learnt))
		return c
	}
	c.Rows = append(c.Rows, p.c.tallyRows(p.tallies)...)
	return c
}

// Card shows the acceptor's promise and its vote, and whether a fast ballot is open.
func (a acceptor) Card() engine.Card {
	c := card.Acceptor(a.promised, a.voted)
	if a.opened != (Ballot{}) && a.opened == a.promised && a.voted.Ballot != a.opened {
		c.State = "open"
	}
	return c
}

// Card shows the value that the learner has learnt, or else the votes that it has heard of.
func (l learner) Card() engine.Card {
	c := engine.Card{Width: 17, Lines: 3, Rows: []engine.Row{card.Text("learned", "learnt", l.learnt)}}
	if l.learnt == "" {
		c.Rows = append(c.Rows, l.c.tallyRows(l.tallies)...)
	}
	return c
}

// tallyRows returns one row for each value that has votes in the highest ballot.
func (c *cluster) tallyRows(tallies []tally) (rows []engine.Row) {
	var highest Ballot
	for _, t := range tallies {
		if highest.Less(t.vote.Ballot) {
			highest = t.vote.Ballot
		}
	}
	for _, t := range tallies {
		if t.vote.Ballot == highest {
			rows = append(rows, card.Count(t.vote.Value, "", t.voters, c.quorumFor(highest), highest))
		}
	}
	return rows
}

// summarize reports which kinds of quorum are out of reach, and what is chosen.
func (c *cluster) summarize(w *engine.World) []engine.Status {
	items := card.NoQuorum(w, c.acceptors, c.classicQuorum, "acceptors", slices.Concat(c.coordinators, c.proposers)...)
	if items == nil && c.awaitsCoordinator(w) {
		items = []engine.Status{{Text: "no coordinator is up to start a ballot", Short: "no coordinator is up", Blocks: true}}
	}
	if items == nil && card.NoQuorum(w, c.acceptors, c.fastQuorum, "acceptors", c.proposers...) != nil {
		items = append(items, engine.Status{Text: "no fast quorum: only a classic ballot can choose", Short: "no fast quorum", Warn: true})
	}
	items = append(items, card.DisjointQuorums(c.classicQuorum, c.classicQuorum)...)
	items = append(items, card.ChosenStatus(w)...)
	return append(items, card.QuorumSizes("fast", c.fastQuorum, "classic", c.classicQuorum)...)
}

// awaitsCoordinator reports whether all coordinators are down, and proposers wait whom no retry can help.
func (c *cluster) awaitsCoordinator(w *engine.World) bool {
	waiting := c.activeProposers(w)
	if waiting == nil || slices.ContainsFunc(c.coordinators, w.Up) {
		return false
	}

	all := func(*engine.Message) bool { return true }
	w, _ = w.Drain(all)
	for _, id := range waiting {
		if next, _, err := w.Take(engine.Choice{Verb: engine.FireTimer, From: id, Kind: retryTimer}); err == nil {
			w, _ = next.Drain(all)
		}
	}
	return len(c.activeProposers(w)) == len(waiting)
}

// Chip shows the ballot.
func (m prepare) Chip() engine.Chip { return card.Chip(m.N, "") }

// Chip shows the ballot and the reported vote.
func (m promise) Chip() engine.Chip { return card.Promise(m.N, m.Voted) }

// Chip shows the ballot that is opened.
func (m acceptAny) Chip() engine.Chip { return card.Chip(m.N, "") }

// Chip shows the value.
func (m propose) Chip() engine.Chip { return engine.Chip{Payload: []string{m.Value}} }

// Chip shows the ballot and the value.
func (m accept) Chip() engine.Chip { return card.Payload(m.N, m.Value) }

// Chip shows the ballot and the value.
func (m accepted) Chip() engine.Chip { return card.Payload(m.N, m.Value) }
