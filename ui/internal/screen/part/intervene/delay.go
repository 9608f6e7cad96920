package intervene

import (
	"slices"

	"synod/engine"
	"synod/ui/internal/narrate"
)

// DelayOrRelease returns a picker that asks for a message to delay, or for a delayed message to release.
func (s Situation) DelayOrRelease() Action {
	if s.InFog {
		return HiddenByFog
	}
	messages, hasDelayed := s.listDelayCandidates()
	if len(messages) == 0 {
		return nothingInFlight
	}

	question := "Delay which message?"
	if hasDelayed {
		question = "Delay or release which message?"
	}
	picker, listed := s.newMessagePicker(question, messages, s.offerDelay)

	if hasDelayed {
		picker.NumberHint = "pick" // some numbers delay, and others release
	}

	// The cursor starts on a delayed message, unless the user has selected a step by hand. But right after a delay
	// it starts on another message, so that repeating the keys does not take that delay back.
	last := s.Run.LastIntervention()
	hasJustDelayed := last.IsDelay() && last.Fault == s.Run.Timeline.Cursor()
	isPreferred := func(c engine.Choice) bool { return s.Run.Delayed().Has(c) != hasJustDelayed }
	if i := slices.IndexFunc(listed, isPreferred); i >= 0 && hasDelayed && !s.Run.Browsing {
		picker.Cursor = i
	}
	return s.withConfirmKeyAndPreview("delay", picker)
}

// listDelayCandidates returns the messages that can be delayed or released, and reports whether any is delayed
// already. Delayed messages come first, because a picker has number keys only for its first few options.
func (s Situation) listDelayCandidates() (messages []engine.Choice, hasDelayed bool) {
	for _, m := range s.Run.Delayed().In(s.Run.View.World) {
		messages = append(messages, m.Choice(engine.DeliverMsg))
	}
	hasDelayed = len(messages) > 0

	// The scheduler knows which other messages are in flight. The state does not, because a duplicating network
	// keeps a message after it has arrived.
	for _, m := range s.Run.Sim.Frame().Messages {
		if c := m.Choice(engine.DeliverMsg); !slices.Contains(messages, c) {
			messages = append(messages, c)
		}
	}
	return messages, hasDelayed
}

// offerDelay offers to delay the delivery c, or to release it if it is delayed.
func (s Situation) offerDelay(c engine.Choice) Offer {
	w := s.Run.View.World
	if !s.Run.Delayed().Has(c) {
		return Offer{Text: "delay it", Action: Delay(c)}
	}
	for _, e := range w.Flight() {
		if reason := w.Blocked(e.Message); reason != "" && e.Choice(engine.DeliverMsg) == c {
			return Offer{Text: "release it", Action: Refusal(narrate.Clean("It cannot arrive now: " + reason + "."))}
		}
	}
	return Offer{Text: "release it", Action: Step(c)}
}
