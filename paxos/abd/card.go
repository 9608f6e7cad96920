package abd

import (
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
		c.Rows = append(c.Rows, card.Ranked(1, card.Vote("newest", "newest", cl.best)), card.Count("replies", "replies", cl.replies, cl.phaseQuorum(), Stamp{}))
	case cl.phase == updating:
		c.State = "write back"
		if cl.isWrite {
			c.State = "update"
		}
		c.Rows = append(c.Rows, card.Ranked(1, card.Vote("value", "", cl.best)), card.Count("acks", "acks", cl.replies, cl.phaseQuorum(), Stamp{}))
	}
	return c
}

// Card shows the server's value and its timestamp.
func (s server) Card() engine.Card {
	return engine.Card{Width: 18, Rows: []engine.Row{card.Text("value", "", s.held.Value), card.Ballot("timestamp", "", s.held.Ballot)}}
}

// summarize reports the value with the highest timestamp, and how many servers have it.
func (c *cluster) summarize(w *engine.World) []engine.Status {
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
	return []engine.Status{{Text: "no quorum has " + newest.Value, Warn: true}}
}

func stampedDetails(v Stamped) []string {
	if !v.Cast() {
		return []string{Nothing}
	}
	return []string{"(" + v.Ballot.String() + ", " + v.Value + ")", v.Value}
}

// Chip leaves out the operation's ID.
func (Query) Chip() engine.Chip { return engine.Chip{} }

// Chip shows the server's value.
func (m QueryReply) Chip() engine.Chip {
	return engine.Chip{Name: "Reply", Details: stampedDetails(m.Held)}
}

// Chip shows the new value.
func (m Update) Chip() engine.Chip { return engine.Chip{Details: stampedDetails(m.To)} }

// Chip leaves out the operation's ID.
func (Ack) Chip() engine.Chip { return engine.Chip{} }
