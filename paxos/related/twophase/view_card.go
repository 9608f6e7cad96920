package twophase

import (
	"strconv"

	"synod/engine"
	"synod/paxos/ballot"
	"synod/paxos/internal/card"
)

// Card shows the coordinator's decision, and the yes votes while it collects them.
func (co coordinator) Card() engine.Card {
	c := engine.Card{Width: 20, Lines: 2, Rows: []engine.Row{card.Text("decision", "decision", co.decision.String())}}
	if co.collecting {
		c.State = "phase 1"
		c.Rows = append(c.Rows, card.Count("yes votes", "yes", co.yes, co.c.commitQuorum, ballot.Ballot{}))
	}
	return c
}

// Card shows the state of the transaction at the database.
func (d database) Card() engine.Card {
	return engine.Card{Width: 15, Rows: []engine.Row{card.Text("state", "state", d.state.String())}}
}

// summarize reports whether the transaction is blocked, and how many databases have committed, have aborted or are in doubt.
func (c *cluster) summarize(w *engine.World) (items []engine.Status) {
	switch {
	case c.diagnoseBlocked(w) != nil:
		items = append(items, engine.Status{
			Text:   "in doubt, and no reachable node knows the outcome",
			Short:  "the outcome is out of reach",
			Blocks: true,
		})
	case c.diagnoseMissingVotes(w) != nil:
		items = append(items, engine.Status{Text: "cannot commit: a database is down or cut off", Short: "cannot commit", Warn: true})
	}
	var counts [aborted + 1]int
	for _, id := range c.databases {
		counts[w.Node(id).(database).state]++
	}
	split := counts[committed] > 0 && counts[aborted] > 0
	for _, state := range []txnState{committed, aborted, inDoubt} {
		if n := counts[state]; n > 0 {
			warn := split || state == inDoubt
			items = append(items, engine.Status{Text: strconv.Itoa(n) + " " + state.String(), Good: !warn, Warn: warn})
		}
	}
	return items
}

// Chip shows the vote.
func (m Vote) Chip() engine.Chip {
	if m.Yes {
		return engine.Chip{Name: "Vote yes", Short: "yes"}
	}
	return engine.Chip{Name: "Vote no", Short: "no", Denied: true}
}
