package raft

import (
	"strings"

	"synod/engine"
	"synod/paxos/internal/card"
)

var roleWords = [...]string{follower: "follower", preCandidate: "pre-candidate", candidate: "candidate", leader: "leader"}

// roleWord names the server's role. A follower may be a learner or a witness, or have panicked.
func (s server) roleWord() string {
	switch {
	case s.isHalted():
		return "halted"
	case s.role == follower && s.isLearner(s.id):
		return "learner"
	case s.role == follower && s.isWitness(s.id):
		return "witness"
	}
	return roleWords[s.role]
}

// Card shows the server's role, term and vote, and its log.
func (s server) Card() engine.Card {
	term := engine.Tint{Round: s.term}
	c := engine.Card{State: s.roleWord(), Width: 22, Lines: 2, Rows: []engine.Row{{Label: "term", Field: "term", Text: itoa(s.term), Tint: term}}}
	switch {
	case s.role == leader:
		c.Tint = term
	case s.role != follower:
		c.Tint = term
		c.Rows = append(c.Rows, engine.Row{Label: "votes", Value: card.Majority(s.votes, s.config), Tint: term, Inline: true})
	case s.votedFor != "":
		c.Rows = append(c.Rows, engine.Row{Label: "voted", Field: "voted", Text: string(s.votedFor), Inline: true, Rank: 1})
	}
	if s.reconfigurable {
		c.Lines++
		c.Rows = append(c.Rows, card.Ranked(1, card.Text("members", "members", strings.Join(s.servers.Words(s.config), " "))))
	}
	if s.initialConfig.learners != 0 {
		c.Lines++
	}
	if s.learners != 0 {
		c.Rows = append(c.Rows, card.Ranked(1, card.Text("learners", "learners", strings.Join(s.servers.Words(s.learners), " "))))
	}
	if s.snapshot.index > 0 {
		c.Rows = append(c.Rows, card.Ranked(2, card.Text("snapshot", "snapshot", "up to "+itoa(s.snapshot.index))))
	}
	if s.role == leader && s.leaseExpiry > 0 {
		c.Rows = append(c.Rows, engine.Row{Label: "lease", Text: s.readLeaseText(), Inline: !s.reconfigurable, Rank: 2})
	}
	c.Rows = append(c.Rows, engine.Row{Label: "log", Value: engine.Log{First: s.snapshot.index + 1, Last: len(s.log), At: func(index int) engine.Entry {
		e := s.log[index-1]
		return engine.Entry{Text: commandLabel(e.value), Tint: engine.Tint{Round: e.term}, Committed: index <= s.commitIndex}
	}}})
	return c
}

// Card shows the client's request, and the lock or message that it holds.
func (c client) Card() engine.Card {
	switch {
	case c.locked:
		return card.Client(card.Text("has lock, token", "", itoa(c.createRevision)))
	case c.message != "":
		return card.Client(card.Text("message", "message", c.message))
	}
	return card.Client()
}

// commandLabel returns a command as one word, such as no-op, x=1 or lock.
func commandLabel(value string) string {
	switch cmd := parseCommand(value); {
	case value == noopValue:
		return "no-op"
	case strings.HasPrefix(value, entryMembers):
		return "config"
	case !cmd.isLogged():
		return value
	case cmd[0] == opPut && len(cmd) > 2:
		return card.PutLabel(cmd[1], cmd[2])
	case cmd[0] == opPublish:
		return cmd[1]
	default:
		return cmd[0]
	}
}

// summarize reports the highest index that any server knows to be committed.
func (c *cluster) summarize(w *engine.World) []engine.Status {
	committed := 0
	for _, id := range c.servers {
		committed = max(committed, w.Node(id).(server).commitIndex)
	}
	return card.CountStatus(card.ExtendPrefix(w, factCommitted, committed), "committed")
}

func termChip(name string, term int, details ...string) engine.Chip {
	return engine.Chip{Name: name, Details: details, Tint: engine.Tint{Round: term}}
}

func quiet(chip engine.Chip) engine.Chip {
	chip.Quiet = true
	return chip
}

func (m requestVote) Chip() engine.Chip {
	if m.preVote {
		return termChip("PreVote", m.term, "term "+itoa(m.term))
	}
	return termChip("RequestVote", m.term, "term "+itoa(m.term))
}

func (m requestVoteReply) Chip() engine.Chip {
	name, answer, mark := "vote", "granted", "✓"
	if m.preVote {
		name = "pre-vote"
	}
	if !m.granted {
		answer, mark = "denied", "✗"
	}
	return engine.Chip{Name: name + " " + answer, Short: name + " " + mark, Tint: engine.Tint{Round: m.term}}
}

func (m appendEntries) Chip() engine.Chip {
	if len(m.entries) == 0 {
		return quiet(termChip("heartbeat", m.term))
	}
	chip := termChip("AppendEntries", m.term, card.Entries(len(m.entries), commandLabel(m.entries[0].value))...)
	chip.Short = "Append"
	return chip
}

func (m installSnapshot) Chip() engine.Chip {
	chip := termChip("InstallSnapshot", m.term, "up to "+itoa(m.snapshot.index))
	chip.Short = "Snapshot"
	return chip
}

func (m appendEntriesReply) Chip() engine.Chip {
	if m.rejected {
		return termChip("rejected", m.term, "at "+itoa(m.index))
	}
	return quiet(termChip("ack", m.term, "up to "+itoa(m.index)))
}

func (m confirmLeader) Chip() engine.Chip      { return quiet(termChip("heartbeat", m.term, "for a read")) }
func (m confirmLeaderReply) Chip() engine.Chip { return quiet(termChip("ack", m.term, "for a read")) }
func (m timeoutNow) Chip() engine.Chip         { return termChip("TimeoutNow", m.term) }
func (m delivery) Chip() engine.Chip           { return termChip("deliver", 0, m.message) }
func (revokeLease) Chip() engine.Chip          { return termChip("revoke", 0, "lease") }
func (keepAlive) Chip() engine.Chip            { return engine.Chip{Name: "keep-alive", Quiet: true} }

func (m keepAliveReply) Chip() engine.Chip {
	if m.ok {
		return engine.Chip{Name: "lease kept", Quiet: true}
	}
	return engine.Chip{Name: "lease gone"}
}

// Chip shows the arguments that the user gave, and leaves out the IDs that the client adds.
func (m clientRequest) Chip() engine.Chip {
	chip, words := engine.Chip{Name: m.op}, strings.Fields(m.args)
	for _, spec := range operations {
		if n := min(len(spec.args), len(words)); spec.name == m.op && n > 0 {
			chip.Details = []string{strings.Join(words[:n], " ")}
		}
	}
	return chip
}

func (m clientReply) Chip() engine.Chip {
	if m.refused {
		return engine.Chip{Name: "refused", Details: []string{"(" + m.value + ")"}}
	}
	return engine.Chip{Name: "reply", Details: []string{describeResult(m.value)}}
}
