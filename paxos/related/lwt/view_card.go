package lwt

import (
	"synod/engine"
	"synod/engine/declare/subject"
	"synod/engine/vocabulary"
	"synod/paxos/internal/card"
)

// phaseWords are the state and the name of the counted replies in each phase.
var phaseWords = [...]struct{ state, replies string }{
	preparing:  {"prepare", "promises"},
	refreshing: {"refresh", "acks"},
	reading:    {"read", "rows"},
	proposing:  {"propose", "accepts"},
	committing: {"commit", "acks"},
	writing:    {"write", "acks"},
	repairing:  {"repair", "acks"},
}

// Card shows the coordinator's operation, its ballot and its progress towards a quorum.
func (co coordinator) Card() engine.Card {
	c := card.Client()
	c.Width, c.Lines = 24, 4
	if co.phase == idle {
		return c
	}

	if co.phase != writing { // an ordinary write has no ballot
		c.Rows = append(c.Rows, card.Ballot("ballot", "tried", co.tried))
	}
	if co.phase == proposing || co.phase == committing {
		c.Rows = append(c.Rows, card.Ranked(card.SecondaryRank, card.Text("update", "proposal", co.value)))
	}

	words := phaseWords[co.phase]
	replies := card.QuorumProgress(co.countedReplies(), co.c.quorum)
	c.State = words.state
	c.Rows = append(c.Rows, engine.Row{Label: words.replies, Value: replies, Tint: engine.Tint(co.ballot)})
	return c
}

// Card shows the replica's promise, its row, and any proposal that it has not seen committed.
func (r replica) Card() engine.Card {
	c := engine.Card{Width: 25, Lines: 3, Rows: []engine.Row{
		card.Ballot("promised", "promised", r.promised),
		card.Text("row", "row", r.currentRow()),
	}}
	if r.accepted.Cast() {
		c.Rows = append(c.Rows, card.Accepted("accepted", r.accepted))
	}
	if r.committed.Cast() {
		c.Rows = append(c.Rows, card.Ranked(subject.OptionalRank, card.Vote("commit", "committed", r.committed)))
	}
	return c
}

// summarize returns the items of the status line: a warning if no quorum is reachable, and the latest decided
// update. An empty update is left out, since it does not change the row.
func (c *cluster) summarize(w *engine.World) []engine.Status {
	items := card.NoQuorum(w, c.replicas, c.quorum, "replicas", c.coordinators...)
	if latest := card.LatestChosenExcept(w, Empty); latest.Cast() {
		items = append(items, engine.Status{Text: latest.Value + " decided", Good: true})
	}
	return items
}

func namedChip(name string, b Ballot, value string) engine.Chip {
	chip := card.Payload(b, value)
	chip.Name = name
	return chip
}

// Chip shows the ballot.
func (m prepare) Chip() engine.Chip { return card.Chip(m.N, "") }

// Chip shows the ballot and the proposal in progress.
func (m promise) Chip() engine.Chip { return card.Promise(m.N, m.Accepted) }

// Chip shows the ballot.
func (m read) Chip() engine.Chip { return namedChip("Read", m.N, "") }

// Chip shows the row.
func (m readReply) Chip() engine.Chip {
	return engine.Chip{Name: "Row", Payload: []string{rowValue(effectiveWrite(m.Row, m.Plain))}, Tint: engine.Tint(m.N)}
}

// Chip shows the ballot and the update.
func (m propose) Chip() engine.Chip { return card.Payload(m.N, m.Value) }

// Chip shows the ballot.
func (m accepted) Chip() engine.Chip { return card.Chip(m.N, "") }

// Chip shows the rejected ballot and the promised one.
func (m refused) Chip() engine.Chip {
	chip := card.Nack(m.N, m.Promised)
	chip.Name = "Refused"
	return chip
}

// Chip shows the ballot and the update.
func (m commit) Chip() engine.Chip { return card.Payload(m.N, m.Value) }

// Chip shows the ballot.
func (m committed) Chip() engine.Chip { return card.Chip(m.N, "") }

// Chip shows the timestamp and the value.
func (m write) Chip() engine.Chip { return namedChip("Write", m.N, m.Value) }

// Chip shows the timestamp.
func (m written) Chip() engine.Chip { return namedChip("Written", m.N, "") }

// chooseVocabulary implements [declare.Display.Vocabulary]. It gives the messages short names, because Cassandra's own, such as
// PAXOS_PREPARE_REQ and PAXOS_PREPARE_RSP, are hard to tell apart in a picture.
func chooseVocabulary(labels string) subject.Vocabulary {
	if labels == vocabulary.Plain {
		return subject.Vocabulary{}
	}

	// All other label sets are versions of Cassandra.
	return subject.Vocabulary{System: "Cassandra", Messages: map[string]string{
		"prepare": "Prepare", "promise": "Promise", "propose": "Propose", "accepted": "Accepted", "refused": "Refused",
		"commit": "Commit", "committed": "Committed", "read": "Read", "row": "Row", "write": "Mutation", "written": "Ack",
	}}
}
