package sim

import (
	"slices"
	"time"

	"synod/engine"
	"synod/engine/timeline"
)

// transit is a message on its way.
type transit struct {
	engine.Envelope
	sentAt, due time.Duration
	// The message is lost at the time lostAt if Settings.Loss then exceeds luck. Both are drawn in
	// advance, so the loss rate has no effect on any other random duration.
	lostAt time.Duration
	luck   float64

	isDelayed  bool // by the user, so it neither arrives nor is lost
	isKeptBack bool // it is delayed, or follows a delayed message on a FIFO link
}

// loss is a message that was dropped.
type loss struct {
	engine.Envelope
	at       time.Duration
	progress float64
}

// How far a message gets if it cannot be delivered, as a fraction of its way.
const (
	progressAtCut  = 0.5
	progressAtDoor = 0.9 // it is delayed, or waits on a FIFO link for a host that is down
)

func (sc *schedule) network() engine.Network { return sc.world.System().Config().Network }

// undelivered returns the messages in flight at p. A SentSet also holds those that were delivered.
func undelivered(p *timeline.Point) []engine.Envelope {
	flight := p.State().Flight()
	if p.State().System().Config().Network != engine.SentSet {
		return flight
	}
	delivered := map[engine.Choice]bool{}
	for q := p; q != nil; q = q.Parent {
		c := q.Choice
		c.Deviation = ""
		delivered[c] = true
	}
	return slices.DeleteFunc(slices.Clone(flight), func(e engine.Envelope) bool { return delivered[e.Choice(engine.DeliverMsg)] })
}

// scheduleMessage draws the latency of a message that is sent now.
func (sc *schedule) scheduleMessage(e engine.Envelope) {
	sc.seedNext(source{engine.DeliverMsg, e.From, e.To, e.Kind})
	nominal := latencyOf(sc.timing)
	latency := max(time.Millisecond, sc.drawBetween(nominal*8/10, nominal*13/10))

	// Whether and where it would be lost is always drawn, so that the loss rate shifts no other draw.
	lostAt := sc.now + sc.drawBetween(latency*3/10, latency*7/10)
	luck := float64(sc.random.Uint64()>>11) / (1 << 53) // uniform in [0, 1)
	sc.enqueue(transit{Envelope: e, sentAt: sc.now, due: sc.now + latency, lostAt: lostAt, luck: luck})
}

// enqueue adds a message to the schedule. On a FIFO link, it arrives after its predecessors.
func (sc *schedule) enqueue(m transit) {
	if sc.network() == engine.Fifo {
		for _, earlier := range slices.Backward(sc.messages) {
			if earlier.Link() == m.Link() {
				m.due = max(m.due, earlier.due+Tick/10)
				break
			}
		}
	}
	sc.messages = append(sc.messages, m)
}

// updateMessages carries over the messages that are still in flight after a step, and adds those
// that it sent.
func (sc *schedule) updateMessages(before *schedule, step *engine.Step) {
	sc.losses = before.losses
	for len(sc.losses) > 0 && sc.now-sc.losses[0].at >= lossDisplay {
		sc.losses = sc.losses[1:]
	}
	sent := sentIn(step)
	sc.messages = make([]transit, 0, len(before.messages)+len(sent))
	taken, verb := before.indexOfTaken(step, sc.now), step.Choice.Verb
	for i, m := range before.messages {
		switch {
		case i == taken && verb == engine.DeliverMsg:
		case i == taken, sc.isLostSilently(m, verb):
			sc.losses = append(slices.Clip(sc.losses), loss{m.Envelope, sc.now, before.progressOf(m, sc.now)})
		case (verb != engine.HealLink && verb != engine.RestartHost) || sc.network() != engine.Fifo:
			sc.messages = append(sc.messages, m)
		default:
			sc.enqueue(m.resumedAt(sc.now, before.progressOf(m, sc.now)))
		}
	}
	for _, m := range sent {
		sc.scheduleMessage(engine.Envelope{Message: m, Sent: int32(sc.world.Steps()), Copy: verb == engine.DupMsg})
	}
}

// resumedAt returns a message that travels on from where it has waited.
func (m transit) resumedAt(now time.Duration, progress float64) transit {
	latency := m.due - m.sentAt
	m.sentAt = now - time.Duration(progress*float64(latency)).Round(time.Millisecond)
	m.due = m.sentAt + latency
	return m
}

// sentIn returns the messages that a step sends. On a SentSet, Step.Sent omits those that were sent
// before, such as a repeated heartbeat, so the step is recomputed on an unordered network.
func sentIn(step *engine.Step) []*engine.Message {
	if step.From.System().Config().Network == engine.SentSet {
		if _, again, err := step.From.On(engine.Bag).Take(step.Choice); err == nil {
			return again.Sent
		}
	}
	return step.Sent
}

// indexOfTaken returns the index of the message that a step delivers or drops at the time now, or -1.
// Among identical messages, it is the one that is due.
func (sc *schedule) indexOfTaken(step *engine.Step, now time.Duration) int {
	verb := step.Choice.Verb
	if verb != engine.DeliverMsg && verb != engine.DropMsg {
		return -1
	}

	taken := -1
	isTaken := func(m transit) bool { return m.Same(step.Taken) }
	for i, m := range sc.messages {
		switch {
		case !isTaken(m):
			continue
		case m.isDelayed && slices.ContainsFunc(sc.messages[i+1:], isTaken):
			continue // a later copy overtakes it
		case verb == engine.DropMsg && m.lostAt == now && sc.network() == engine.Bag:
			return i // this is its random loss
		case taken < 0 || m.due < sc.messages[taken].due:
			taken = i
		}
	}
	return taken
}

// isLostSilently reports whether a message has vanished without a drop: a crash empties FIFO links,
// and a SentSet, which has no drops, loses a message by never delivering it.
func (sc *schedule) isLostSilently(m transit, verb engine.Verb) bool {
	switch sc.network() {
	case engine.Fifo:
		return (verb == engine.CrashHost || verb == engine.Assume) && sc.world.SentAt(m.Choice(engine.DeliverMsg)) < 0
	case engine.SentSet:
		return m.due < sc.now && !m.isDelayed
	}
	return false
}

func (sc *schedule) isCut(m transit) bool {
	sys := sc.world.System()
	return sc.world.Cut(sys.HostOf(m.From), sys.HostOf(m.To))
}

// offerMessages offers the delivery or the drop of each message, with its time. What becomes of a message that
// cannot arrive depends on the network: a Bag drops it, a SentSet never delivers it, and a FIFO link, which has
// no random losses, queues it and drops the oldest message when it overflows.
func (sc *schedule) offerMessages(lossRate float64, now time.Duration, offer func(engine.Choice, time.Duration)) {
	network := sc.network()
	var waiting map[uint32][]*engine.Message
	for _, m := range sc.messages {
		if m.isKeptBack {
			continue
		}
		isCut := sc.isCut(m)
		isUnlucky := m.luck < lossRate && network != engine.Fifo
		isDroppedAtRandom := isUnlucky && network == engine.Bag && m.lostAt >= now && !isCut
		neverArrives := isUnlucky && network != engine.Bag

		switch {
		case isDroppedAtRandom:
			offer(m.Choice(engine.DropMsg), m.lostAt)
		case !isCut && sc.world.Up(m.To) && !neverArrives:
			offer(m.Choice(engine.DeliverMsg), m.due)
		case network == engine.Bag && isCut:
			halfway := m.sentAt + ((m.due - m.sentAt) / 2).Truncate(time.Millisecond)
			offer(m.Choice(engine.DropMsg), halfway)
		case network == engine.Bag: // its receiver is down
			offer(m.Choice(engine.DropMsg), m.due)
		case network == engine.Fifo:
			if waiting == nil {
				waiting = map[uint32][]*engine.Message{}
			}
			queue := append(waiting[m.Link()], m.Message)
			waiting[m.Link()] = queue
			if len(queue) > engine.FifoBuffer {
				offer(queue[0].Choice(engine.DropMsg), now)
			}
		}
	}
}

// progressOf returns the fraction of its way that a message has covered at the time now.
func (sc *schedule) progressOf(m transit, now time.Duration) float64 {
	limit := 1.0
	switch {
	case m.isKeptBack:
		limit = progressAtCut
	case sc.network() != engine.Fifo:
		// Other networks lose a message at an obstacle, so it never waits there.
	case sc.isCut(m):
		limit = progressAtCut
	case !sc.world.Up(m.To):
		limit = progressAtDoor
	}
	return min(limit, float64(now-m.sentAt)/float64(m.due-m.sentAt))
}
