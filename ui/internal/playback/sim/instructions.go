package sim

import (
	"slices"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/playback/delay"
)

// Instructions are the user's standing instructions to the scheduler; see timeline.Timing.
type Instructions struct {
	Keyed   string // the Conditions under which draws became keyed, or ""
	Delayed delay.Set
}

// InstructionsAfter returns the instructions that remain in force after the step to p.
func InstructionsAfter(p *timeline.Point) Instructions {
	return Instructions{p.Timing.Keyed, delay.After(p)}
}

// Apply returns a timing with the instructions.
func (in Instructions) Apply(t timeline.Timing) timeline.Timing {
	t.Keyed = in.Keyed
	t.Delayed = string(in.Delayed)
	return t
}

// Instruct sets the instructions for the step after the cursor.
func (s *Sim) Instruct(in Instructions) {
	s.instructions = in
	s.instructedAt = s.timeline.Cursor()
}

// Instructions returns the instructions for the step after the cursor. Those given with Instruct apply only
// at the point where they were given.
func (s *Sim) Instructions() Instructions {
	if at := s.timeline.Cursor(); at != s.instructedAt {
		return InstructionsAfter(at)
	}
	return s.instructions
}

// present returns the schedule at the cursor, with the messages that are delayed by now.
func (s *Sim) present() *schedule { return s.sync().delaying(s.Instructions().Delayed) }

// delaying returns the schedule in which the given messages are delayed, and no others.
func (sc *schedule) delaying(messages delay.Set) *schedule {
	isDelayed := func(m transit) bool { return m.isDelayed }
	if messages == "" && !slices.ContainsFunc(sc.messages, isDelayed) {
		return sc
	}

	changed := *sc
	changed.messages = slices.Clone(sc.messages)
	var blockedLinks []uint32
	for i := range changed.messages {
		m := &changed.messages[i]
		delivery := m.Choice(engine.DeliverMsg)
		m.isDelayed = messages.Has(delivery)
		m.isKeptBack = m.isDelayed || slices.Contains(blockedLinks, m.Link())

		messages = messages.Without(delivery) // an identical message that was sent later travels on
		if m.isDelayed && sc.network() == engine.Fifo {
			blockedLinks = append(blockedLinks, m.Link())
		}
	}
	return &changed
}
