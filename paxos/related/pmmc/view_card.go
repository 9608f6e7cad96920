package pmmc

import (
	"strconv"

	"synod/engine"
	"synod/paxos/ballot"
	"synod/paxos/internal/card"
)

// Card shows the client's request. The response is left out, since it lists every command so far.
func (client) Card() engine.Card {
	return engine.Card{Width: 20, Rows: []engine.Row{{Value: engine.Request{Writes: []string{"request"}}}}}
}

// Card shows the replica's decisions, and its proposals in the slots that are still open.
func (r replica) Card() engine.Card {
	log := engine.Log{First: 1, Last: max(r.decisions.Last(), r.proposals.Last()), Chosen: factChosen, At: func(slot int) engine.Entry {
		if c := r.decisions.commandAt(slot); c != (Command{}) {
			return engine.Entry{Text: c.Op, Committed: true}
		}
		return engine.Entry{Text: r.proposals.commandAt(slot).Op}
	}}
	return engine.Card{
		Width: 16,
		Rows:  []engine.Row{card.Text("slot_out", "slot_out", strconv.Itoa(r.slotOut)), {Label: "log", Value: log}},
	}
}

// Card shows the leader's ballot, and whether a majority has adopted it.
func (l leader) Card() engine.Card {
	c := engine.Card{State: "passive", Width: 18, Lines: 2, Rows: []engine.Row{card.Ballot("ballot", "ballot_num", l.ballot)}}
	if l.active {
		c.State, c.Tint = "active", engine.Tint(l.ballot)
	}
	return c
}

// Card shows the scout's progress while it runs.
func (s scout) Card() engine.Card {
	if s.exited || s.b == (ballot.Ballot{}) {
		return engine.Card{}
	}
	return engine.Card{Tint: engine.Tint(s.b), Rows: []engine.Row{card.Count("scout", "", s.adoptedBy, s.c.quorum, s.b)}}
}

// Card shows the progress of the oldest commanders.
func (cm commander) Card() (c engine.Card) {
	for _, p := range cm.open[:min(len(cm.open), 3)] {
		c.Rows = append(c.Rows, card.Count("slot "+strconv.Itoa(p.slot), "", p.acceptedBy, cm.c.quorum, p.b))
	}
	return c
}

// Card shows the acceptor's ballot and the commands that it has accepted.
func (a acceptor) Card() engine.Card {
	log := engine.Log{First: 1, Last: a.accepted.Last(), Chosen: factChosen, At: func(slot int) engine.Entry {
		v := a.accepted.Get(slot)
		return engine.Entry{Text: parseCommand(v.Value).Op, Value: v.Value, Tint: engine.Tint(v.Ballot)}
	}}
	return engine.Card{Width: 16, Rows: []engine.Row{card.Ballot("ballot", "ballot_num", a.ballot), {Label: "log", Value: log}}}
}

// summarize reports a missing majority, a ballot that cannot get one, and how many slots are chosen.
func (c *cluster) summarize(w *engine.World) []engine.Status {
	obstacles := card.NoQuorum(w, c.acceptors, c.quorum, "acceptors", c.leaders...)
	if b, missed := c.findMissedBallot(w); missed != 0 {
		short := c.acceptors.Names(missed) + " never adopted " + b.String()
		text := "no quorum: " + short + " (crash and restart " + string(b.By) + " to scout again)"
		obstacles = append(obstacles, engine.Status{Text: text, Short: short, Blocks: true})
	}
	return append(obstacles, card.SlotsStatus(w)...)
}

func slotPayload(slot int, op string) []string {
	return []string{"slot " + strconv.Itoa(slot) + ": " + op, "#" + strconv.Itoa(slot) + " " + op}
}

func (m request) Chip() engine.Chip  { return engine.Chip{Details: []string{m.Op}} }
func (response) Chip() engine.Chip   { return engine.Chip{} }
func (m propose) Chip() engine.Chip  { return engine.Chip{Payload: slotPayload(m.slot, m.Op)} }
func (m decision) Chip() engine.Chip { return engine.Chip{Payload: slotPayload(m.slot, m.Op)} }
func (m p1a) Chip() engine.Chip      { return card.Chip(m.b, "") }

// Chip shows the adopted ballot and the accepted command, or how many there are.
func (m p1b) Chip() engine.Chip {
	chip := card.Chip(m.b, "")
	switch {
	case len(m.accepted) == 1:
		v := m.accepted[0]
		return card.SlotPromise(m.b, slotPayload(v.Slot, describeCommand(v.Value)), v.Ballot)
	case len(m.accepted) > 1:
		chip.Payload = []string{strconv.Itoa(len(m.accepted)) + " pvalues"}
	}
	return chip
}

func (m p2a) Chip() engine.Chip {
	chip := card.Chip(m.b, "")
	chip.Payload = slotPayload(m.slot, m.Op)
	return chip
}

// Chip shows the acceptor's ballot, and is hollow if that is not the one that was asked for.
func (m p2b) Chip() engine.Chip {
	chip := card.Chip(m.adopted, "slot "+strconv.Itoa(m.slot))
	chip.Denied = m.adopted != m.asked
	return chip
}
