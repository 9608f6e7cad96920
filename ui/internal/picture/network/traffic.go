package network

import (
	"cmp"
	"slices"

	"synod/engine"
	"synod/ui/internal/playback/delay"
)

// tier is how important a message is. Chips are placed in this order.
type tier uint8

const (
	nextTier     tier = iota // the next or selected choice takes it
	numberedTier             // it has a number key
	delayedTier              // the user keeps it back
	freshTier                // the last step sent it, or it moves while time runs
	olderTier
	stuckTier // its receiver is down or cut off, or it is obsolete
)

// message is a message in flight with its place in the picture.
type message struct {
	engine.Envelope
	from, to *host
	tier     tier
	number   int     // its number key, or 0
	rank     int     // how many more important messages rest on its link
	progress float64 // in simulated time; negative if it rests

	isDelayed bool
}

// readTraffic returns the messages in flight, in the order in which they were sent.
func (f *frame) readTraffic() (all []message) {
	if (f.Eyes != nil && !f.AtDoor) || f.Quiet {
		return nil
	}

	if f.Time == nil {
		for _, e := range f.World.Flight() {
			if m := f.classify(e, -1); !f.FreshOnly || m.tier == freshTier {
				all = append(all, m)
			}
		}
	} else {
		for _, m := range f.Time.Messages {
			if m.Waiting {
				m.Progress = -1
			}
			all = append(all, f.classify(m.Envelope, m.Progress))
		}
	}
	all = slices.DeleteFunc(all, func(m message) bool { return f.isHidden(m.Message) })

	// Each of these tiers overrides those before it.
	f.markDelayed(all)
	for i, c := range f.Press {
		if m := findMessage(all, c); m != nil && m.number == 0 {
			m.tier, m.number = numberedTier, i+1
		}
	}
	if m := findMessage(all, f.Next); m != nil {
		m.tier = nextTier
	}

	if f.AtDoor {
		all = slices.DeleteFunc(all, func(m message) bool { return m.tier != nextTier })
	}
	return all
}

// markDelayed marks the messages that the user keeps back.
func (f *frame) markDelayed(all []message) {
	delayed := f.Delayed
	if delayed == "" && f.At != nil {
		delayed = delay.After(f.At)
	}

	for _, held := range delayed.In(f.World) {
		if i := slices.IndexFunc(all, func(m message) bool { return m.Same(held) }); i >= 0 {
			all[i].isDelayed = true
			all[i].tier = delayedTier
			all[i].progress = -1
		}
	}
}

func (f *frame) classify(e engine.Envelope, progress float64) message {
	m := message{Envelope: e, from: f.byID[e.From], to: f.byID[e.To], tier: olderTier, progress: progress}
	blocked := f.cuts.has(m.from, m.to) || !f.World.HostUp(m.to.id)
	switch fresh := int(e.Sent) == f.World.Steps() && f.Before != nil; {
	case f.Running && progress >= 0, fresh && !f.Running:
		m.tier = freshTier
	case f.NamesDots && len(f.World.Flight()) == 1: // a lesson's only message keeps its label
	case slices.Contains(f.Awaited, e.Choice(engine.DropMsg)), slices.Contains(f.Awaited, e.Choice(engine.DeliverMsg)):
	case blocked && progress < 0, f.Spare != nil && f.Spare(e.Message):
		m.tier = stuckTier
	}
	return m
}

// findMessage returns the message that a choice takes, or nil. The choice may omit the key and the
// text.
func findMessage(all []message, c engine.Choice) (found *message) {
	if !c.Verb.OfMessage() {
		return nil
	}
	for i := range all {
		m := &all[i]
		if m.From != c.From || m.To != c.To || (c.Kind != "" && m.Kind != c.Kind) {
			continue
		}

		if m.Key == c.Key && m.Text == c.Text {
			if !m.isDelayed { // an identical message overtakes a delayed one
				return m
			}
			found = m
		}
		if found == nil && (c.Key == "" || m.Key == c.Key) && (c.Text == "" || m.Text == c.Text) {
			found = m
		}
	}
	return found
}

// sortTraffic returns the messages in the order in which they are placed: by tier, and the first on each
// link before the second on any.
func (f *frame) sortTraffic(all []message) []message {
	// On a FIFO link the oldest message is the one that can be delivered. In simulated time, the oldest
	// has had its place first.
	if f.Time == nil && f.sys.Config().Network != engine.Fifo {
		slices.Reverse(all)
	}
	slices.SortStableFunc(all, func(a, b message) int { return int(a.tier) - int(b.tier) })
	counts := map[[2]*host]int{}
	for i := range all {
		if m := &all[i]; m.progress < 0 {
			m.rank = counts[[2]*host{m.from, m.to}]
			counts[[2]*host{m.from, m.to}]++
		}
	}
	slices.SortStableFunc(all, func(a, b message) int { return cmp.Or(int(a.tier)-int(b.tier), a.rank-b.rank) })
	return all
}
