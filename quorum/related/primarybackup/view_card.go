package primarybackup

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/declare/subject"
	"synod/internal/prose"
)

// The room that the rows of a card usually need, in characters and lines.
const (
	memberCardWidth    = 22
	memberCardLines    = 2
	authorityCardWidth = 20
	authorityCardLines = 1
)

// detailRank is the rank of a row that is left out before the unranked rows if a card is short of room.
const detailRank = 1

// noEpoch is the epoch of a message whose label is not coloured by any epoch.
const noEpoch = 0

func epochRow(epoch int) engine.Row {
	return engine.Row{Label: "epoch", Field: "epoch", Text: strconv.Itoa(epoch), Tint: engine.Tint{Round: epoch}}
}

// observedCard implements [engine.Setup.Card]. It returns a node's card, using what only an observer of the whole
// cluster knows: the authority's current configuration, and the time left on a lease.
func (s *settings) observedCard(w *engine.World, id engine.NodeID) engine.Card {
	m, isMember := w.Node(id).(member)
	if !isMember {
		return w.Node(id).(engine.CardNode).Card()
	}

	c := m.cardComparedTo(w.Node(s.authority).(authority).conf)

	now := w.Clock(engine.HostID(id))
	switch {
	case m.hasLostLease(now):
		c.State = "lease expired"
		c.Tint = engine.Tint{} // only an acting leader has a coloured frame
	case m.isLeader() && m.lease > 0:
		c.Rows = slices.Insert(c.Rows, 1, m.leaseRow(now)) // after the epoch
	}
	return c
}

// leaseRow shows how long a leader's lease, which must not have expired, lasts by its own clock.
func (m member) leaseRow(now int64) engine.Row {
	return engine.Row{Label: "lease", Text: prose.Count(int(m.conf.leaseExpiry-now), "tick", "ticks"), Inline: true}
}

// Card shows the member's role and epoch, the ISR if it leads, and its log.
func (m member) Card() engine.Card { return m.cardComparedTo(config{}) }

// cardComparedTo returns the member's card: its role, its epoch, its log, and where its configuration disagrees
// with decided, which is the authority's.
func (m member) cardComparedTo(decided config) engine.Card {
	c := engine.Card{State: m.stateWord(decided), Width: memberCardWidth, Lines: memberCardLines}
	if m.isLeader() {
		c.Tint = engine.Tint{Round: m.epoch}
	}

	if m.epoch > 0 {
		c.Rows = append(c.Rows, epochRow(m.epoch))
	}
	if m.flushed < len(m.log) {
		c.Rows = append(c.Rows, engine.Row{Label: "unflushed", Text: m.log[m.flushed:].describe(), Inline: true, Rank: detailRank})
	}
	if row, ok := m.disagreementRow(decided); ok {
		c.Rows = append(c.Rows, row)
	}
	c.Rows = append(c.Rows, engine.Row{Label: "log", Value: m.cardLog()})
	return c
}

// disagreementRow returns a card row that shows how the member's configuration differs from decided, which is the
// authority's: a leader's in-sync set, or a follower's leader. ok is false if there is nothing to show.
func (m member) disagreementRow(decided config) (row engine.Row, ok bool) {
	// For a chain (HDFS) and for in-place writes (GFS), the picture's links between the cards already show some of this.
	linksShowInSync := m.chain || m.inPlace
	linksShowLeader := m.chain

	isFollower := m.conf.leader != "" && m.conf.leader != m.id
	switch {
	case m.isLeader() && m.conf.inSync != decided.inSync && !linksShowInSync:
		return engine.Row{Label: "in sync", Field: "in-sync", Text: m.formatSet(m.conf.inSync), Rank: detailRank}, true
	case isFollower && m.conf.leader != decided.leader && !linksShowLeader:
		return engine.Row{Label: "follows", Text: string(m.conf.leader), Inline: true, Rank: detailRank}, true
	}
	return engine.Row{}, false
}

// cardLog returns the member's log for its card, with indexes from 1 and each record in the colour of its epoch.
func (m member) cardLog() engine.Log {
	entryAt := func(index int) engine.Entry {
		r := m.log[index-1]
		return engine.Entry{Text: r.value, Tint: engine.Tint{Round: r.epoch}, Committed: index <= m.committed}
	}
	return engine.Log{First: 1, Last: len(m.log), At: entryAt}
}

// stateWord returns the member's role for the top edge of its card. A crash erases m.conf, while m.epoch is stored
// on disk with the copy of the log. decided is the authority's configuration.
func (m member) stateWord(decided config) string {
	switch {
	case m.conf.epoch == 0 && m.epoch == 0:
		return "no copy"
	case m.conf.epoch == 0:
		return "restarted"
	case m.isPaused():
		return "paused"
	case m.isLeader():
		return "leader"
	case m.conf.leader == "":
		return "no leader"
	case !m.aligned:
		return "comparing logs"
	case m.isInChain():
		return "after " + string(m.predecessor())
	case m.chain && (decided.inSync&^m.setOf(m.id)).Size() >= m.copies: // another member has taken the free place
		return "spare"
	case m.chain:
		return "catching up"
	case !m.isInSync(m.id):
		return "not in sync"
	}
	return "follower"
}

// Card shows the configuration that the authority has decided. If room is short, optional rows are left out first,
// and then details.
func (a authority) Card() engine.Card {
	epoch := epochRow(a.conf.epoch)
	epoch.Rank = detailRank // the members' cards show an epoch too
	c := engine.Card{Width: authorityCardWidth, Lines: authorityCardLines, Rows: []engine.Row{epoch}}
	if !a.chain { // the links show the head of a chain
		c.Rows = append(c.Rows, engine.Row{Label: "leader", Field: "leader", Text: leaderName(a.conf.leader), Inline: true})
	}

	inSync := engine.Row{Label: "in sync", Field: "in-sync", Text: a.formatInOrder(a.conf.leader, a.conf.inSync), Inline: true}
	if a.isMirroredQueue() {
		// RabbitMQ's long node names make this row wide. It can be omitted, since the status line lists the set too.
		inSync.Rank = subject.OptionalRank
	}
	c.Rows = append(c.Rows, inSync)

	if a.eligible != 0 {
		c.Rows = append(c.Rows, engine.Row{Label: "eligible as leader", Text: a.formatSet(a.eligible), Rank: detailRank})
	}
	return c
}

// Card shows the client's request.
func (client) Card() engine.Card {
	return engine.Card{Width: 20, Rows: []engine.Row{{Value: engine.Request{Format: formatResponse}}}}
}

// maxShownRecords is how many records of a read fit a client's card. Of more, it shows the last ones.
const maxShownRecords = 4

// formatResponse returns the records that a read has received, or the usual response to any other call. The history has
// only the last record as the read's value, because the properties take the log for a register.
func formatResponse(op *engine.Op) string {
	if op.Name != opRead {
		return engine.Request{Writes: []string{opAppend}}.Response(op)
	}

	if lastWords(op.Detail, maxShownRecords) == op.Detail {
		return listValues(op.Detail)
	}
	return "…, " + listValues(lastWords(op.Detail, maxShownRecords-1))
}

// lastWords returns the last n words of a text, without reading the others.
func lastWords(text string, n int) string {
	end := len(text)
	for ; n > 0 && end >= 0; n-- {
		end = strings.LastIndexByte(text[:end], ' ')
	}
	return text[end+1:]
}

func epochChip(name string, epoch int, details ...string) engine.Chip {
	return engine.Chip{Name: name, Details: details, Tint: engine.Tint{Round: epoch}}
}

func payloadChip(name string, epoch int, payload string) engine.Chip {
	return engine.Chip{Name: name, Payload: []string{payload}, Tint: engine.Tint{Round: epoch}}
}

// offsetDetails returns "from offset 2" and its short form.
func offsetDetails(preposition string, offset int) []string {
	number := strconv.Itoa(offset)
	return []string{preposition + " offset " + number, preposition + " " + number}
}

func errorChip(name, detail string) engine.Chip {
	return engine.Chip{Name: name, Details: []string{detail}, Denied: true}
}

// describe returns the values of one or two records, or else the first and the last.
func (es entries) describe() string {
	switch len(es) {
	case 0:
		return "nothing"
	case 1:
		return es[0].value
	case 2:
		return es[0].value + ", " + es[1].value
	}
	return es[0].value + " … " + es[len(es)-1].value
}

// Chip returns the label of a fetch or an ack. m.end is the offset after the last record that the sender has.
func (m position) Chip() engine.Chip {
	chip := epochChip("fetch", m.epoch, offsetDetails("from", m.end)...)
	switch {
	case m.single: // an in-place write is acknowledged on its own
		chip = epochChip("ack", m.epoch, offsetDetails("at", m.end-1)...)
	case m.ack && m.end == 0:
		chip = epochChip("ack", m.epoch, "(has nothing)")
	case m.ack:
		chip = epochChip("ack", m.epoch, offsetDetails("up to", m.end-1)...)
	}

	chip.Quiet = !m.ack // followers fetch all the time
	chip.Reply = true
	return chip
}

func (m records) Chip() engine.Chip {
	switch {
	case len(m.log) == 0:
		return engine.Chip{Name: "empty batch", Tint: engine.Tint{Round: m.epoch}, Quiet: true}
	case m.push:
		return payloadChip("push", m.epoch, m.log.describe())
	}
	return payloadChip("records", m.epoch, m.log.describe())
}

func (m whereEnds) Chip() engine.Chip {
	return engine.Chip{Name: "end of epoch " + strconv.Itoa(m.asked) + "?", Short: "end?", Reply: true, Tint: engine.Tint{Round: m.epoch}}
}

// Chip returns the label of a new configuration. It shows the part that matters in the modelled system.
// Where there are two wordings, the second is for a narrow label.
func (m assign) Chip() engine.Chip {
	inSync := m.settings.formatInOrder(m.leader, m.inSync)
	leader := "leader " + string(m.leader)
	if m.leader == "" {
		leader = "no leader"
	}

	switch {
	case m.settings.chain: // HDFS: the members of the pipeline
		return epochChip("config", m.epoch, inSync)
	case m.settings.inPlace: // GFS: the epoch is the chunk version
		version := "v" + strconv.Itoa(m.epoch)
		return epochChip("config", m.epoch, version+", "+leader, version)
	case m.settings.push: // RabbitMQ
		return epochChip("config", m.epoch, leader)
	default: // Kafka
		return epochChip("config", m.epoch, leader+", ISR "+inSync, leader)
	}
}

func (m epochEnd) Chip() engine.Chip {
	return epochChip("epoch ends", m.epoch, "at "+strconv.Itoa(m.end))
}
func (m tooFar) Chip() engine.Chip { return epochChip("log ends", m.epoch, "at "+strconv.Itoa(m.end)) }
func (m alter) Chip() engine.Chip {
	return epochChip("alter ISR", m.epoch, m.settings.describeChange(m.config.inSync, m.inSync))
}
func (recruit) Chip() engine.Chip   { return epochChip("add replica", noEpoch) }
func (m discard) Chip() engine.Chip { return epochChip("delete copy", m.epoch) }
func (heartbeat) Chip() engine.Chip { return engine.Chip{Name: "heartbeat", Quiet: true} }
func (m clientAppend) Chip() engine.Chip {
	if m.repeats != "" {
		return payloadChip("append", noEpoch, m.value+" again")
	}
	return payloadChip("append", noEpoch, m.value)
}
func (m clientRead) Chip() engine.Chip {
	if m.hasOffset {
		return epochChip("read", noEpoch, offsetDetails("from", m.offset)...)
	}
	return epochChip("read", noEpoch)
}
func (locate) Chip() engine.Chip { return epochChip("locate", noEpoch) }
func (m appended) Chip() engine.Chip {
	return epochChip("ok", noEpoch, offsetDetails("at", m.offset)...)
}
func (m incomplete) Chip() engine.Chip { return errorChip("failed", "at "+string(m.failed)) }
func (m readOK) Chip() engine.Chip {
	if m.isDiverged {
		return epochChip("truncated", noEpoch, offsetDetails("at", m.resumeAt.offset)...)
	}
	return payloadChip("reply", noEpoch, m.log.describe())
}
func (m refused) Chip() engine.Chip { return errorChip("refused", "("+m.why+")") }
func (m located) Chip() engine.Chip { return epochChip("leader", noEpoch, leaderName(m.config.leader)) }
