// Package delay keeps track of the messages that the user has delayed.
//
// A delay is no step, and changes no state. Instead, every later step lists the message in its
// timeline.Timing, until one delivers or drops it:
//
//	step 7  deliver A3>P1 promise
//	step 8  deliver P1>A1 accept   Delayed: P1>A2:accept:…   the user delayed it at step 7
//	step 9  deliver P1>A2 accept                             and has released it
//
// So a delay belongs to one branch, and whatever can read a run can read its delays.
package delay

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
)

// Set is a set of messages, in the notation of Timing.Delayed. Of several identical messages in flight,
// it contains only the oldest.
type Set string

func (s Set) names() []string {
	if s == "" {
		return nil
	}
	return strings.Split(string(s), ",")
}

// Has reports whether the set contains the message that c acts on.
func (s Set) Has(c engine.Choice) bool {
	return s != "" && c.Verb.OfMessage() && slices.Contains(s.names(), timeline.DelayName(c))
}

// With returns the set with the message that c acts on.
func (s Set) With(c engine.Choice) Set {
	if s.Has(c) {
		return s
	}
	return Set(strings.Join(append(s.names(), timeline.DelayName(c)), ","))
}

// Without returns the messages that stay delayed after the step c. Delivering or dropping a message ends its delay.
// Any other step leaves the set unchanged. That includes duplicating a message, since the original stays in flight.
func (s Set) Without(c engine.Choice) Set {
	removesMessage := c.Verb == engine.DeliverMsg || c.Verb == engine.DropMsg
	if !removesMessage || !s.Has(c) {
		return s
	}

	removed := timeline.DelayName(c)
	rest := slices.DeleteFunc(s.names(), func(name string) bool { return name == removed })
	return Set(strings.Join(rest, ","))
}

// In returns the messages of the set that are in flight in w, in the order in which they were delayed.
func (s Set) In(w *engine.World) (messages []*engine.Message) {
	for _, name := range s.names() {
		for _, e := range w.Flight() {
			if timeline.DelayName(e.Choice(engine.DeliverMsg)) == name {
				messages = append(messages, e.Message)
				break
			}
		}
	}
	return messages
}

// RemoveFrom returns w without the delayed messages, to predict what happens while they stay delayed.
// On a FIFO link, the messages behind a delayed message cannot arrive either, so they are removed too.
func (s Set) RemoveFrom(w *engine.World) *engine.World {
	if s == "" {
		return w
	}

	type link struct{ from, to engine.NodeID }
	isLinkBlocked := map[link]bool{}
	isFifo := w.System().Config().Network == engine.Fifo

	// The result has an unordered network (a Bag), because only that kind can drop any message.
	result := w.On(engine.Bag)
	toRemove := s
	for _, message := range w.Flight() {
		drop := message.Choice(engine.DropMsg)
		ownLink := link{from: message.From, to: message.To}
		isHeldBack := toRemove.Has(drop) || isLinkBlocked[ownLink]
		if !isHeldBack {
			continue
		}

		toRemove = toRemove.Without(drop) // of identical messages, only the first is delayed
		if isFifo {
			isLinkBlocked[ownLink] = true
		}
		if afterDrop, _, err := result.Take(drop); err == nil {
			result = afterDrop
		}
	}
	return result
}

// AddedAt returns the deliveries that the user delayed while the run was at p. These are the messages of s
// that were not delayed yet when the run arrived at p.
func (s Set) AddedAt(p *timeline.Point) (added []engine.Choice) {
	earlier := Set(p.Timing.Delayed)
	if s == earlier {
		return nil
	}

	for _, m := range s.In(p.State()) {
		if c := m.Choice(engine.DeliverMsg); !earlier.Has(c) {
			added = append(added, c)
		}
	}
	return added
}

// After returns the messages that are still delayed after the step to p. It omits those that are no longer in
// flight, as when a crash has emptied their link.
func After(p *timeline.Point) (left Set) {
	if p.Timing.Delayed == "" {
		return ""
	}
	for _, m := range Set(p.Timing.Delayed).In(p.State()) {
		left = left.With(m.Choice(engine.DeliverMsg))
	}
	return left
}

// Before returns the deliveries that the user delayed just before the step to p, while the run was at p's parent.
func Before(p *timeline.Point) []engine.Choice {
	allDelayed := Set(p.Timing.Delayed) // a step lists both new and older delays
	return allDelayed.AddedAt(p.Parent)
}

// IsRelease reports whether the step to p delivers a message that the user had delayed.
func IsRelease(p *timeline.Point) bool {
	if p.Choice.Verb != engine.DeliverMsg {
		return false
	}

	// If the message is still delayed afterwards, the step has only delivered an identical copy.
	before, after := Set(p.Parent.Timing.Delayed), Set(p.Timing.Delayed)
	return before.Has(p.Choice) && !after.Has(p.Choice)
}

// Match returns the delivery in the state w that corresponds to a delivery in the state old of another run. Unlike
// World.Match, it finds an identical message even if its receiver is down.
func Match(delivery engine.Choice, old, w *engine.World) (engine.Choice, bool) {
	if w.SentAt(delivery) >= 0 {
		return delivery, true
	}

	counterpart, err := w.Match(old, delivery)
	return counterpart, err == nil
}
