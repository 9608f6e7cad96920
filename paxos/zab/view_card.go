package zab

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
	"synod/paxos/ballot"
	"synod/paxos/internal/card"
	"synod/paxos/internal/command"
)

// Card shows the peer's state, its epoch, its vote or leader, and its history.
func (p peer) Card() engine.Card {
	epoch := engine.Tint{Round: p.currentEpoch}
	c := engine.Card{State: p.stateWord(), Width: 22, Lines: 2, Rows: []engine.Row{{Label: "epoch", Text: itoa(p.currentEpoch), Tint: epoch}}}
	if p.acceptedEpoch != p.currentEpoch {
		c.Rows = append(c.Rows, engine.Row{Label: "accepted", Field: "accepted", Text: itoa(p.acceptedEpoch), Tint: engine.Tint{Round: p.acceptedEpoch}, Inline: true})
	}

	// Once a follower has accepted the new epoch, that epoch identifies its leader.
	isJoining := p.leader != "" && p.phase != phaseBroadcast && p.acceptedEpoch == p.currentEpoch
	switch {
	case p.phase == phaseLooking && p.vote.candidate != "":
		c.Rows = append(c.Rows, engine.Row{Label: "votes for", Text: p.vote.candidate, Inline: true, Rank: 1})
	case p.isLeader():
		c.Tint = engine.Tint{Round: p.epoch}
		if p.phase == phaseBroadcast && p.committed < len(p.history) {
			ackedNext := p.peersWithLog(p.committed + 1)
			c.Rows = append(c.Rows, card.Inline(card.Count("acks", "", ackedNext, p.quorum, ballot.Ballot(c.Tint))))
		}
	case isJoining:
		c.Rows = append(c.Rows, engine.Row{Label: "joins", Text: string(p.leader), Inline: true, Rank: 1})
	}

	c.Rows = append(c.Rows, engine.Row{Label: "log", Value: p.cardLog()})
	return c
}

// cardLog returns the history for the peer's card. A create is labelled with the name of its znode.
func (p peer) cardLog() engine.Log {
	created := p.createdNames()
	log := engine.Log{First: 1, Last: len(p.history), Chosen: factDelivered}
	log.At = func(index int) engine.Entry {
		t := p.history[index-1]
		return engine.Entry{Text: cmp.Or(created[index], p.entryLabel(t)), Value: t.String(), Tint: engine.Tint{Round: t.epoch}, Committed: index <= p.committed}
	}
	return log
}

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

func (m clientRequest) Chip() engine.Chip {
	if m.op == opWrite {
		return engine.Chip{Name: m.op, Details: []string{m.value}}
	}
	if words := command.Split(m.value); m.op == opExists || m.op == cmdDelete {
		return engine.Chip{Name: m.op, Details: []string{shortZnodeName(words[len(words)-1])}}
	}
	return engine.Chip{Name: m.op}
}

func (m clientReply) Chip() engine.Chip {
	if m.refused {
		return engine.Chip{Name: "refused", Details: []string{"(" + m.value + ")"}, Denied: true}
	}
	value, _, _ := strings.Cut(m.value, "@") // a write is answered with its transaction
	return engine.Chip{Name: "reply", Details: []string{value}}
}
