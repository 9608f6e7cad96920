package naive

import (
	"slices"
	"strconv"

	"synod/engine"
	"synod/paxos/ballot"
	"synod/paxos/internal/card"
)

// Card shows the client's value, the votes that it has counted and what it considers decided.
func (cl client) Card() engine.Card {
	c := engine.Card{Width: 17, Lines: 3, Rows: []engine.Row{card.Text("wants", "asks", cl.value), card.Text("learned", "told", cl.decision)}}
	if cl.op != "" {
		c.State = "waiting"
	}
	for _, v := range cl.votes {
		c.Rows = append(c.Rows, card.Count("for "+v.value, "", v.voters, cl.c.majority, ballot.Ballot{}))
	}
	return c
}

// Card shows the node's vote or, if there are rounds, its proposal and the value that it has accepted.
func (n node) Card() engine.Card {
	if n.c.byPlurality {
		return engine.Card{Width: 15, Rows: []engine.Row{card.Text("voted for", "accepted", n.accepted)}}
	}
	return engine.Card{
		Width: 15,
		Rows:  []engine.Row{card.Text("proposed", "proposed", n.proposed), card.Text("accepted", "accepted", n.accepted)},
	}
}

// summarize reports a client that cannot be answered, and what is chosen.
func (c *cluster) summarize(w *engine.World) (items []engine.Status) {
	if c.byPlurality {
		items = card.NoQuorum(w, c.nodes, c.majority, "nodes", c.clients...)
		if items == nil && c.diagnoseTie(w) != nil {
			items = []engine.Status{{Text: "the votes are split: no value can win", Short: "the votes are split", Blocks: true}}
		}
	} else if id := c.firstWithoutTaker(w); id != "" {
		stuck := string(id) + " is stuck"
		isOpen := c.canTakeNewValue(w)
		items = []engine.Status{{
			Text:   stuck + ": it reaches no node that will take " + w.Node(id).(client).value,
			Short:  stuck,
			Blocks: !isOpen,
			Warn:   isOpen,
		}}
	}
	return append(items, card.ChosenStatus(w)...)
}

// canTakeNewValue reports whether some client reaches a node without a proposal. The cluster is then not blocked.
func (c *cluster) canTakeNewValue(w *engine.World) bool {
	isFree := func(id engine.NodeID) bool { return w.Node(id).(node).proposed == "" }
	return slices.ContainsFunc(c.clients, func(id engine.NodeID) bool {
		return w.Up(id) && slices.ContainsFunc(c.nodes.List(c.nodes.Linked(w, id)), isFree)
	})
}

// firstWithoutTaker returns the first waiting client whose value no node that it reaches can accept, or "".
func (c *cluster) firstWithoutTaker(w *engine.World) engine.NodeID {
	for _, id := range c.clients {
		if c.lacksTaker(w, id) {
			return id
		}
	}
	return ""
}

// Chip shows the value.
func (m Request) Chip() engine.Chip { return engine.Chip{Payload: []string{m.Value}} }

// Chip shows the round and the value.
func (m Round) Chip() engine.Chip {
	return engine.Chip{Details: []string{strconv.Itoa(m.N)}, Payload: []string{m.Value}}
}

// Chip shows the value.
func (m Decided) Chip() engine.Chip { return engine.Chip{Payload: []string{m.Value}} }

// Chip shows the value.
func (m Vote) Chip() engine.Chip { return engine.Chip{Payload: []string{m.Value}} }
