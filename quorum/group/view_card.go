package group

import (
	"slices"
	"strconv"

	"synod/engine"
	"synod/internal/prose"
	"synod/internal/subject"
)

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
	if m.isLeader() && m.lease > 0 {
		c.Rows = slices.Insert(c.Rows, 1, m.leaseRow(now)) // after the epoch
	}
	if m.HasLostLease(now) {
		c.State = "no lease"
		c.Tint = engine.Tint{} // only an acting leader has a coloured frame
	}
	return c
}

// leaseRow shows how long a leader's lease lasts by its own clock.
func (m member) leaseRow(now int64) engine.Row {
	text := "expired"
	if left := int(m.conf.leaseExpiry - now); left > 0 {
		text = prose.Count(left, "tick", "ticks")
	}
	return engine.Row{Label: "lease", Text: text, Inline: true}
}

// Card shows the member's role and epoch, the ISR if it leads, and its log.
func (m member) Card() engine.Card { return m.cardComparedTo(config{}) }

// cardComparedTo returns the member's card. decided is the authority's configuration, which has a card of its own.
// To avoid repetition, the leader and the in-sync set appear here only if the member's view differs from decided.
func (m member) cardComparedTo(decided config) engine.Card {
	c := engine.Card{State: m.stateWord(), Width: 22, Lines: 2}
	if m.epoch > 0 {
		c.Rows = append(c.Rows, epochRow(m.epoch))
	}
	if unflushed := m.log[min(m.flushed, len(m.log)):]; len(unflushed) > 0 {
		c.Rows = append(c.Rows, engine.Row{Label: "unflushed", Text: unflushed.describe(), Inline: true, Rank: 1})
	}

	followsFormerLeader := m.conf.leader != "" && m.conf.leader != m.id && m.conf.leader != decided.leader
	switch {
	case m.isLeader():
		c.Tint = engine.Tint{Round: m.epoch}
		linksShowSet := m.chain || m.inPlace
		if m.conf.inSync != decided.inSync && !linksShowSet {
			c.Rows = append(c.Rows, engine.Row{Label: "in sync", Field: "in-sync", Text: m.formatSet(m.conf.inSync), Rank: 1})
		}
	case followsFormerLeader && !m.chain:
		c.Rows = append(c.Rows, engine.Row{Label: "follows", Text: string(m.conf.leader), Inline: true, Rank: 1})
	}

	c.Rows = append(c.Rows, engine.Row{Label: "log", Value: engine.Log{First: 1, Last: len(m.log), At: func(index int) engine.Entry {
		r := m.log[index-1]
		return engine.Entry{Text: r.value, Tint: engine.Tint{Round: r.epoch}, Committed: index <= m.committed}
	}}})
	return c
}

// stateWord returns the member's role for the top edge of its card. A crash erases m.conf, while m.epoch is stored
// on disk with the copy of the log.
func (m member) stateWord() string {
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
	case m.chain:
		return "catching up"
	case m.conf.inSync&m.setOf(m.id) == 0:
		return "not in sync"
	}
	return "follower"
}

// Card shows the configuration that the authority has decided.
func (a authority) Card() engine.Card {
	epoch := epochRow(a.conf.epoch)
	epoch.Rank = 1 // left out first, since the members show theirs
	c := engine.Card{Width: 20, Lines: 1, Rows: []engine.Row{epoch}}
	if !a.chain { // the links show the head of a chain
		c.Rows = append(c.Rows, engine.Row{Label: "leader", Field: "leader", Text: leaderName(a.conf.leader), Inline: true})
	}

	inSync := engine.Row{Label: "in sync", Field: "in-sync", Text: a.formatSet(a.conf.inSync), Inline: true}
	if isMirrored := a.push && !a.chain && !a.inPlace; isMirrored { // the status lists the set too, and mirrors have long names
		inSync.Rank = subject.OptionalRank
	}
	c.Rows = append(c.Rows, inSync)

	if a.eligible != 0 {
		c.Rows = append(c.Rows, engine.Row{Label: "eligible as leader", Text: a.formatSet(a.eligible), Rank: 1})
	}
	return c
}

// Card shows the client's request.
func (client) Card() engine.Card {
	return engine.Card{Width: 20, Rows: []engine.Row{{Value: engine.Request{Writes: []string{opAppend}}}}}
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

// Chip returns the label of a new configuration. It shows the part that matters in each mode: the pipeline (HDFS),
// the chunk version (GFS), the leader (RabbitMQ), or the leader and the ISR (Kafka).
func (m assign) Chip() engine.Chip {
	inSync := m.formatSet(m.inSync)
	leader := "leader " + string(m.leader)
	if m.leader == "" {
		leader = "no leader"
	}

	switch {
	case m.chain:
		return epochChip("config", m.epoch, inSync)
	case m.inPlace:
		version := "v" + strconv.Itoa(m.epoch)
		return epochChip("config", m.epoch, version+", "+leader, version)
	case m.push:
		return epochChip("config", m.epoch, leader)
	}
	return epochChip("config", m.epoch, leader+", ISR "+inSync, leader)
}

func (m epochEnd) Chip() engine.Chip {
	return epochChip("epoch ends", m.epoch, "at "+strconv.Itoa(m.end))
}
func (m tooFar) Chip() engine.Chip { return epochChip("log ends", m.epoch, "at "+strconv.Itoa(m.end)) }
func (m alter) Chip() engine.Chip {
	return epochChip("alter ISR", m.epoch, m.describeChange(m.config.inSync, m.inSync))
}
func (recruit) Chip() engine.Chip        { return epochChip("add replica", 0) }
func (m discard) Chip() engine.Chip      { return epochChip("delete copy", m.epoch) }
func (heartbeat) Chip() engine.Chip      { return engine.Chip{Name: "heartbeat", Quiet: true} }
func (m clientAppend) Chip() engine.Chip { return payloadChip("append", 0, m.value) }
func (clientRead) Chip() engine.Chip     { return epochChip("read", 0) }
func (locate) Chip() engine.Chip         { return epochChip("locate", 0) }
func (m appended) Chip() engine.Chip     { return epochChip("ok", 0, offsetDetails("at", m.offset)...) }
func (m incomplete) Chip() engine.Chip   { return errorChip("failed", "at "+string(m.failed)) }
func (m readOK) Chip() engine.Chip       { return payloadChip("reply", 0, m.log.describe()) }
func (m refused) Chip() engine.Chip      { return errorChip("refused", "("+m.why+")") }
func (m located) Chip() engine.Chip      { return epochChip("leader", 0, leaderName(m.config.leader)) }
