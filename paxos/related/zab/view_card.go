package zab

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
	"synod/paxos/internal/card"
	"synod/paxos/internal/command"
)

// Card shows the peer's state, its epoch, what it is waiting for, and its history.
func (p peer) Card() engine.Card {
	const usualColumns, usualLines = 22, 2 // the room that the view reserves for the rows
	c := engine.Card{State: p.stateWord(), Width: usualColumns, Lines: usualLines, Rows: p.epochRows()}

	isJoining := p.leader != "" && p.phase != phaseBroadcast
	switch {
	case p.phase == phaseLooking && p.vote.candidate != "":
		c.Rows = append(c.Rows, engine.Row{Label: "votes for", Text: p.vote.candidate, Inline: true, Rank: card.SecondaryRank})
	case p.isLeader():
		c.Tint = engine.Tint{Round: p.epoch} // the epoch that it leads
		c.Rows = append(c.Rows, p.acksRow(c.Tint)...)
	case isJoining && !p.hasPendingEpoch(): // otherwise epochRows already shows that it is joining a new epoch
		c.Rows = append(c.Rows, engine.Row{Label: "joins", Text: string(p.leader), Inline: true, Rank: card.SecondaryRank})
	}

	c.Rows = append(c.Rows, engine.Row{Label: "log", Value: p.cardLog()})
	return c
}

// epochRows returns the rows of a card such as "epoch 1" and "accepted 2", each in its epoch's colour. The second
// appears only while the peer has accepted a new leader's epoch, but has not yet adopted that leader's history.
func (p peer) epochRows() []engine.Row {
	current := engine.Row{Label: "epoch", Text: itoa(p.currentEpoch), Tint: engine.Tint{Round: p.currentEpoch}}
	if !p.hasPendingEpoch() {
		return []engine.Row{current}
	}

	accepted := engine.Row{
		Label:  "accepted",
		Field:  "accepted", // lets the user's choice of terminology replace the label
		Text:   itoa(p.acceptedEpoch),
		Tint:   engine.Tint{Round: p.acceptedEpoch},
		Inline: true,
	}
	return []engine.Row{current, accepted}
}

// hasPendingEpoch reports whether the peer has accepted a new leader's epoch, but has not adopted that leader's
// history yet. Adopting the history makes the epoch current.
func (p peer) hasPendingEpoch() bool { return p.acceptedEpoch != p.currentEpoch }

// acksRow returns a row that counts a leader's acks for its first uncommitted transaction. It returns nil if
// the leader is not broadcasting yet, or has committed everything.
func (p peer) acksRow(tint engine.Tint) []engine.Row {
	if p.phase != phaseBroadcast || p.committed >= len(p.history) {
		return nil
	}

	firstUncommitted := p.committed + 1
	acks := card.QuorumProgress(p.peersWithLog(firstUncommitted), p.quorum)
	return []engine.Row{{Label: "acks", Value: acks, Tint: tint, Inline: true}}
}

// cardLog returns the history for the peer's card. A create is labelled with the name of its znode.
func (p peer) cardLog() engine.Log {
	created := p.createdNames()
	log := engine.Log{First: 1, Last: len(p.history), Chosen: factDelivered}
	log.At = func(index int) engine.Entry {
		t := p.history[index-1]
		return engine.Entry{
			Text:      cmp.Or(created[index], p.entryLabel(t)),
			Value:     t.String(),
			Tint:      engine.Tint{Round: t.epoch},
			Committed: index <= p.committed,
		}
	}
	return log
}

// stateWord names the peer's state for its card. A peer is called leader or follower only once it has passed
// discovery and synchronization, and has reached the broadcast phase.
func (p peer) stateWord() string {
	switch {
	case p.phase == phaseLooking:
		return "looking"
	case p.phase != phaseBroadcast && p.isLeader():
		return "elected"
	case p.phase == phaseSync:
		return "syncing"
	case p.phase != phaseBroadcast:
		return "discovery"
	case p.isLeader():
		return "leader"
	}
	return "follower"
}

// Card shows the client's request.
func (client) Card() engine.Card { return card.Client() }

// Card shows the client's request and its place in the queue for the lock.
func (c lockClient) Card() engine.Card {
	out := card.Client()
	out.Lines = 2
	if c.ownZnode.seq > 0 {
		out.Rows = append(out.Rows, card.Text("znode", "", c.ownZnode.shortName()))
	}
	if c.locked {
		out.State = "has lock"
	}
	return out
}

// txnLabel returns a written value, or the name of a command on the data tree.
func txnLabel(value string) string {
	name := command.Split(value)[0]
	if slices.Contains([]string{cmdCreate, cmdDelete, cmdClose, cmdOpen}, name) {
		return name
	}
	return value
}

// summarize reports a missing majority, and the most transactions that any peer has delivered.
func (c *cluster) summarize(w *engine.World) []engine.Status {
	committed := 0
	for _, id := range c.peers {
		committed = max(committed, w.Node(id).(peer).committed)
	}
	blocked := card.NoQuorum(w, c.peers, c.quorum, "peers")
	return append(blocked, card.CountStatus(card.ExtendPrefix(w, factDelivered, committed), "committed")...)
}

func epochChip(name string, epoch int) engine.Chip {
	return engine.Chip{Name: name, Details: []string{"epoch " + itoa(epoch)}, Tint: engine.Tint{Round: epoch}}
}

func zxidChip(z zxid) engine.Chip {
	return engine.Chip{Details: []string{z.String()}, Tint: engine.Tint{Round: z.epoch}}
}

func (m notification) Chip() engine.Chip {
	return engine.Chip{Name: "vote", Payload: []string{"for " + m.vote.candidate}, Tint: engine.Tint{By: engine.NodeID(m.vote.candidate)}}
}

func (m proposal) Chip() engine.Chip {
	chip := zxidChip(m.zxid)
	chip.Payload = []string{txnLabel(m.value)}
	return chip
}

func (m catchUp) Chip() engine.Chip {
	if len(m.txns) == 0 {
		return engine.Chip{}
	}
	return engine.Chip{Payload: card.Entries(len(m.txns), txnLabel(m.txns[0].value))}
}

func (m followerInfo) Chip() engine.Chip { return card.Reply(epochChip("", m.acceptedEpoch)) }
func (m leaderInfo) Chip() engine.Chip   { return epochChip("", m.epoch) }
func (m ackEpoch) Chip() engine.Chip     { return card.Reply(epochChip("", m.epoch)) }
func (m newLeader) Chip() engine.Chip    { return epochChip("", m.epoch) }
func (m ackNewLeader) Chip() engine.Chip { return card.Reply(epochChip("ACK", m.epoch)) }
func (m upToDate) Chip() engine.Chip     { return epochChip("", m.epoch) }
func (m ack) Chip() engine.Chip          { return card.Reply(zxidChip(m.zxid)) }
func (m commit) Chip() engine.Chip       { return zxidChip(m.zxid) }
func (m writeRequest) Chip() engine.Chip {
	return card.Reply(engine.Chip{Details: []string{txnLabel(m.value)}})
}
func (syncRequest) Chip() engine.Chip { return engine.Chip{Reply: true} }
func (syncReply) Chip() engine.Chip   { return engine.Chip{Name: "SYNC reply"} }
func (watchEvent) Chip() engine.Chip  { return engine.Chip{Name: "NodeDeleted"} }

// Chip shows the operation, with the value that it writes or the znode that it acts on.
func (m clientRequest) Chip() engine.Chip {
	chip := engine.Chip{Name: m.op}
	switch m.op {
	case opWrite:
		chip.Details = []string{m.value}
	case opExists, cmdDelete:
		args := command.Split(m.value)
		path := args[len(args)-1]
		chip.Details = []string{shortZnodeName(path)}
	}
	return chip
}

func (m clientReply) Chip() engine.Chip {
	if m.refused {
		return engine.Chip{Name: "refused", Details: []string{"(" + m.value + ")"}, Denied: true}
	}
	value, _, _ := strings.Cut(m.value, "@") // a write is answered with its transaction
	return engine.Chip{Name: "reply", Details: []string{value}}
}
