package raft

import (
	"strings"
	"unicode/utf8"

	"synod/engine"
	"synod/paxos/internal/card"
	"synod/paxos/members"
	"synod/quorum/sets"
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
	case s.role == follower && s.config&s.servers.Bit(s.id) == 0:
		return "non-member"
	}
	return roleWords[s.role]
}

// observeCard returns a node's card. A server's own state has the time of its last step, and a lease expires without one.
func observeCard(w *engine.World, id engine.NodeID) engine.Card {
	if s, isServer := w.Node(id).(server); isServer {
		s.now = w.Clock(engine.HostID(id))
		return s.Card()
	}
	return w.Node(id).(engine.CardNode).Card()
}

// Card shows the server's role and term, the state of its election or commit, and its log.
func (s server) Card() engine.Card {
	const usualWidth = 22 // in characters
	termTint := engine.Tint{Round: s.term}
	termRow := engine.Row{Label: "term", Field: "term", Text: itoa(s.term), Tint: termTint}
	c := engine.Card{State: s.roleWord(), Width: usualWidth, Lines: s.cardLines(), Rows: []engine.Row{termRow}}

	switch s.role {
	case leader:
		c.Tint = termTint
		c.Rows = append(c.Rows, s.acksRow()...)
	case preCandidate, candidate:
		c.Tint = engine.Tint{Round: s.term, By: s.id} // rivals in one term need different colours
		votes := card.Tally(s.servers, s.votes, s.config)
		c.Rows = append(c.Rows, engine.Row{Label: "votes", Value: votes, Tint: c.Tint, Inline: true})
	case follower:
		c.Rows = append(c.Rows, s.votedForRow()...)
	}

	c.Rows = append(c.Rows, s.featureRows()...)
	c.Rows = append(c.Rows, engine.Row{Label: "log", Value: s.cardLog()})
	return c
}

// votedForRow returns the row "voted for S1" of a follower's card, or nil. The row fades in two stages: it loses
// the candidate's colour when a leader makes contact, and disappears when an entry of this term arrives.
func (s server) votedForRow() []engine.Row {
	hasEntryOfTerm := s.log.termAt(len(s.log)) == s.term
	if s.votedFor == "" || hasEntryOfTerm {
		return nil
	}

	row := engine.Row{Label: "voted for", Text: string(s.votedFor), Inline: true, Rank: card.SecondaryRank}
	if !s.heardLeader {
		row.Tint = engine.Tint{Round: s.term, By: s.votedFor}
	}
	return []engine.Row{row}
}

// cardLines returns the height of a server's card. A card cannot grow during a run, so the height depends on
// the settings, not on the current state.
func (c *cluster) cardLines() int {
	lines := 2 // the term and the log
	if c.reconfigurable {
		lines++
	}
	if c.initialConfig.learners != 0 {
		lines++
	}
	return lines
}

// featureRows returns the card's rows for the optional features in use: membership changes, learners,
// snapshots and read leases. If room is short, the tertiary rows are left out first.
func (s server) featureRows() (rows []engine.Row) {
	hasMembersRow := s.reconfigurable
	if hasMembersRow {
		rows = append(rows, s.serverListRow("members", s.config))
	}
	if s.learners != 0 {
		rows = append(rows, s.serverListRow("learners", s.learners))
	}

	if s.snapshot.index > 0 {
		extent := "up to " + itoa(s.snapshot.index)
		rows = append(rows, engine.Row{Label: "snapshot", Field: "snapshot", Text: extent, Rank: card.TertiaryRank})
	}
	if s.role == leader && s.leaseExpiry > 0 {
		lease := card.Ranked(card.TertiaryRank, card.Lease("", s.leaseExpiry, s.now))
		lease.Inline = !hasMembersRow // the list of members keeps its line to itself
		rows = append(rows, lease)
	}
	return rows
}

// serverListRow returns a row such as "members S1 S2 S3". The name of the field is also the row's label.
func (c *cluster) serverListRow(field string, listed sets.Set) engine.Row {
	names := strings.Join(c.servers.Words(listed), " ")
	return card.Ranked(card.SecondaryRank, card.Text(field, field, names))
}

// acksRow returns a row that counts a leader's acks for the oldest entry that awaits them, or nil if none does.
// It runs for every frame, so it looks back at most maxCountedBack entries from the end of the log.
func (s server) acksRow() []engine.Row {
	// Entries of earlier terms are not committed by counting acks.
	awaitsAcks := func(index int) bool { return index > s.commitIndex && s.log.termAt(index) == s.term }
	lastIndex := len(s.log)
	if !awaitsAcks(lastIndex) {
		return nil
	}

	index := lastIndex
	for index > lastIndex-maxCountedBack && awaitsAcks(index-1) {
		index--
	}
	oldest := s.log[index-1] // Raft's indexes start at 1

	label := commandLabel(oldest.value) + " acks"
	acks := card.Tally(s.servers, s.replicasOf(index), s.config)
	return []engine.Row{{Label: label, Value: acks, Tint: engine.Tint{Round: s.term}, Inline: true}}
}

// maxCountedBack bounds the search for that entry, which runs for every frame.
const maxCountedBack = 64

// cardLog returns the log for the server's card.
func (s server) cardLog() engine.Log {
	log := engine.Log{First: s.snapshot.index + 1, Last: len(s.log), Chosen: factCommitted}
	log.At = func(index int) engine.Entry {
		e := s.log[index-1]
		return engine.Entry{
			Text:      commandLabel(e.value),
			Value:     e.String(),
			Tint:      engine.Tint{Round: e.term},
			Committed: index <= s.commitIndex,
		}
	}

	// With a key-value store or a queue, the picture is about the clients, and match indexes would be clutter.
	isBareLog := s.initialState == nil
	if s.role == leader && isBareLog {
		for _, id := range s.followers() {
			log.Match = append(log.Match, engine.Counter{Node: id, Count: s.matchIndex[s.servers.Index(id)]})
		}
	}
	return log
}

// Card shows the client's request, and the lock or message that it holds.
func (c client) Card() engine.Card {
	shown := card.Client()

	// Some of Raft's results are encoded, such as "members:S1+S2", so reword the default response.
	defaultResponse := shown.Request().Response
	readableResponse := func(op *engine.Op) string { return describeResult(defaultResponse(op)) }
	requestRow := &shown.Rows[0]
	requestRow.Value = engine.Request{Format: readableResponse}

	switch {
	case c.locked:
		fencingToken := itoa(c.createRevision)
		shown.Rows = append(shown.Rows, engine.Row{Label: "has lock, token", Text: fencingToken})
	case c.message != "":
		shown.Rows = append(shown.Rows, engine.Row{Label: "received", Field: "message", Text: c.message})
	}
	return shown
}

// commandLabel returns a log entry's command in a word or two, such as no-op, x=1 or lock c1.
func commandLabel(value string) string {
	op := parseCommand(value)
	switch {
	case value == noopValue:
		return "no-op"
	case strings.HasPrefix(value, entryMembers):
		return "config"
	case op.isMachineOp():
		return op.shortLabel()
	}
	return value
}

// labelWithKey implements [declare.Display.LabelWithKey].
func labelWithKey(value string) string {
	command := parseEntry(value).value
	if op := parseCommand(command); len(op) > 2 && op[0] == opPut {
		return op.arg(0) + "=" + op.arg(1)
	}
	return commandLabel(command)
}

// shortLabel returns an operation of the key-value store or the queue in a word or two, for a cell of the log.
func (c operation) shortLabel() string {
	name := c[0]
	switch name {
	case opPut:
		hasKeyAndValue := len(c) > 2
		if hasKeyAndValue {
			return card.PutLabel(c.arg(0), c.arg(1))
		}
	case opLock:
		lease := c.arg(1)
		return "lock " + leaseClient(lease)
	case entryRevoke:
		lease := c.arg(0)
		return "revoke " + leaseClient(lease)
	case opPublish:
		message := c.arg(0)
		return message
	case entryConsumerGone:
		consumer := c.arg(0)
		return consumer + " gone"
	case opConsume: // it subscribes; the longest text sets the width of all cells
		consumer := c.arg(0)
		return "sub " + consumer
	case opAck, opNack:
		consumer := c.arg(0)
		return name + " " + consumer
	}
	return name
}

// summarize reports a missing majority, and the highest index that has been committed.
func (c *cluster) summarize(w *engine.World) []engine.Status {
	committed := 0
	for _, id := range c.servers {
		committed = max(committed, w.Node(id).(server).commitIndex)
	}
	voters := members.Group(c.servers.List(c.newestServer(w).config))
	plural := "servers"
	if len(voters) < len(c.servers) {
		plural = "voters"
	}

	blocked := card.NoQuorum(w, voters, sets.Majority(len(voters)), plural)
	return append(blocked, card.CountStatus(card.ExtendPrefix(w, factCommitted, committed), "committed")...)
}

func termChip(name string, term int, details ...string) engine.Chip {
	return engine.Chip{Name: name, Details: details, Tint: engine.Tint{Round: term}}
}

func quiet(chip engine.Chip) engine.Chip {
	chip.Quiet = true
	return chip
}

// Chip shows the candidate's term and last entry, in the candidate's colour.
func (m requestVote) Chip() engine.Chip {
	term := "term " + itoa(m.term)
	chip := engine.Chip{Name: "RequestVote", Short: "vote?", Payload: []string{term}, Tint: engine.Tint{Round: m.term, By: m.candidate}}
	if m.lastLog.index > 0 {
		last := "last " + itoa(m.lastLog.index) + " (t" + itoa(m.lastLog.term) + ")"
		chip.Payload = []string{term + ", " + last, "t" + itoa(m.term) + " " + last, term} // the second leaves room for the sender
	}
	if m.preVote {
		chip.Name, chip.Short = "PreVote", "pre?"
	}
	return chip
}

// Chip shows a grant in the candidate's colour, and a denial hollow.
func (m requestVoteReply) Chip() engine.Chip {
	name := m.pickWording("vote", "pre-vote")
	chip := engine.Chip{Name: name + " granted", Short: m.pickWording("granted", "pre-yes"), Tint: engine.Tint{Round: m.term, By: m.candidate}}
	if !m.granted {
		chip.Name, chip.Short = name+" denied", m.pickWording("denied", "pre-no")
		chip.Denied = true
	}
	return chip
}

// Chip returns the message's label in the picture, such as "x=1 after 3 (t1)". It names the new entries, and
// the preceding entry that the follower must already have. A bare "term 1" would be taken for the sender's.
func (m appendEntries) Chip() engine.Chip {
	if len(m.entries) == 0 {
		return m.heartbeatChip()
	}

	chip := termChip("AppendEntries", m.term)
	chip.Short = "Append"
	chip.PayloadTint = engine.Tint{Round: m.entries[len(m.entries)-1].term}

	// The view shows the first of these wordings that fits.
	carried := m.entriesLabel()
	if m.prevLog.index > 0 {
		placed := carried + " after " + itoa(m.prevLog.index)
		chip.Payload = append(chip.Payload, placed+" (t"+itoa(m.prevLog.term)+")", placed)
	}
	chip.Payload = append(chip.Payload, carried)
	return chip
}

// entriesLabel names the entries of a message that has some: "x=1", "x=1, y=2" or "entries 3–5".
func (m appendEntries) entriesLabel() string {
	first := commandLabel(m.entries[0].value)
	if len(m.entries) == 1 {
		return first
	}

	indexRange := "entries " + itoa(m.prevLog.index+1) + "–" + itoa(m.prevLog.index+len(m.entries))
	pair := first + ", " + commandLabel(m.entries[1].value)
	isPairShort := utf8.RuneCountInString(pair) <= len(indexRange)
	if len(m.entries) == 2 && isPairShort {
		return pair
	}
	return indexRange
}

// heartbeatChip returns the label of an empty AppendEntries, such as "heartbeat prev 3 (term 1)". The term
// never appears without the index, because the user would take it for the leader's term.
func (m appendEntries) heartbeatChip() engine.Chip {
	chip := quiet(termChip("heartbeat", m.term))
	if m.prevLog.index > 0 {
		index := itoa(m.prevLog.index)
		entry := index + " (term " + itoa(m.prevLog.term) + ")"
		chip.Details = []string{"prev " + entry, "prev " + index}
	}
	return chip
}

func (m installSnapshot) Chip() engine.Chip {
	chip := termChip("InstallSnapshot", m.term, "up to "+itoa(m.snapshot.index))
	chip.Short = "Snapshot"
	return chip
}

func (m appendEntriesReply) Chip() engine.Chip {
	if !m.rejected {
		return quiet(termChip("ack", m.term, "up to "+itoa(m.index)))
	}
	chip := engine.Chip{Name: "rejected", Denied: true, Tint: engine.Tint{Round: m.term}}
	chip.Payload = []string{"no match at " + itoa(m.index), "mismatch"}
	if m.rejectsTerm() {
		chip.Payload = []string{"(now term " + itoa(m.term) + ")", "term " + itoa(m.term)}
	}
	return chip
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
	chip := engine.Chip{Name: m.op}
	if words := userArguments(m.op, m.args); len(words) > 0 {
		chip.Details = []string{strings.Join(words, " ")}
	}
	return chip
}

// Chip shows the result, or the reason for a refusal. For a lock request, it shows whether the client's key is
// the oldest, since the oldest key holds the lock.
func (m clientReply) Chip() engine.Chip {
	if m.refused {
		return engine.Chip{Name: "refused", Details: []string{"(" + m.value + ")"}, Denied: true}
	}

	if own, oldest, isForLock := parseLockResult(m.value); isForLock {
		if own == oldest {
			return engine.Chip{Name: "reply", Details: []string{"(first in line)"}}
		}
		return engine.Chip{Name: "reply", Details: []string{"(lock is taken)"}}
	}
	return engine.Chip{Name: "reply", Details: []string{describeResult(m.value)}}
}
