package abd

import (
	"slices"

	"synod/engine"
	"synod/paxos/internal/card"
)

// Card shows the client's operation, the newest value that it knows and its progress towards a
// quorum.
func (cl client) Card() engine.Card {
	c := card.Client()
	c.Lines = 3
	switch {
	case cl.phase == querying:
		c.State = "query"
		c.Rows = append(c.Rows, card.Ranked(1, card.Vote("newest", "newest", cl.best)),
			card.Count("replies", "replies", cl.replies, cl.phaseQuorum(), Stamp{}))
	case cl.phase == updating:
		c.State = "write back"
		if cl.isWrite {
			c.State = "update"
		}
		c.Rows = append(c.Rows, card.Ranked(1, card.Vote("value", "", cl.best)),
			card.Count("acks", "acks", cl.replies, cl.phaseQuorum(), Stamp{}))
	}
	return c
}

// Card shows the server's value and its timestamp.
func (s server) Card() engine.Card {
	return engine.Card{Width: 18, Rows: []engine.Row{card.Text("value", "", s.held.Value), card.Ballot("timestamp", "", s.held.Ballot)}}
}

// summarize reports a missing quorum, quorums that need not overlap, and the newest value.
func (c *cluster) summarize(w *engine.World) []engine.Status {
	clients := slices.Concat(c.writers, c.readers)
	items := card.NoQuorum(w, c.servers, c.writeQuorum, "servers", clients...)
	if items == nil {
		items = card.NoQuorum(w, c.servers, c.readQuorum, "servers", clients...)
		for i := range items { // a single writer needs no read quorum
			items[i].Blocks = len(c.writers) > 1
			items[i].Risk = !items[i].Blocks
		}
	}
	if c.disjoint {
		items = append(items, engine.Status{Text: "quorums need not overlap: may be stale", Short: "reads may be stale", Risk: true})
	}
	return append(items, c.describeNewest(w)...)
}

// describeNewest reports whether a write quorum has the value with the highest timestamp.
func (c *cluster) describeNewest(w *engine.World) []engine.Status {
	var newest Stamped
	var holders set
	for _, id := range c.servers {
		switch held := w.Node(id).(server).held; {
		case newest.Ballot.Less(held.Ballot):
			newest, holders = held, c.servers.Bit(id)
		case held == newest:
			holders |= c.servers.Bit(id)
		}
	}
	switch {
	case !newest.Cast():
		return nil
	case c.writeQuorum.Has(holders):
		return []engine.Status{{Text: "a quorum has " + newest.Value, Good: true}}
	}
	return []engine.Status{{Text: newest.Value + " is not on a quorum", Warn: true}}
}

// stampedChip returns a chip that carries a value in the colour of its writer.
func stampedChip(name string, v Stamped) engine.Chip {
	if !v.Cast() {
		return engine.Chip{Name: name, Payload: []string{Nothing}}
	}
	return engine.Chip{Name: name, Payload: []string{v.Value + " " + v.Ballot.String(), v.Value}, PayloadTint: engine.Tint{By: v.Ballot.By}}
}

// Chip leaves out the operation's ID.
func (query) Chip() engine.Chip { return engine.Chip{} }

// Chip shows the server's value.
func (m queryReply) Chip() engine.Chip { return stampedChip("Reply", m.Held) }

// Chip shows the new value.
func (m update) Chip() engine.Chip { return stampedChip("", m.To) }

// Chip leaves out the operation's ID.
func (ack) Chip() engine.Chip { return engine.Chip{} }
