package intervene

import (
	"slices"

	"synod/engine"
	"synod/ui/show"
)

// DelayOrRelease asks for a message to delay, or for a delayed one to release.
func (s Situation) DelayOrRelease() Action {
	if s.InFog {
		return HiddenByFog
	}

	// Only the first few messages get a number key, so the delayed ones come first.
	var messages []engine.Choice
	for _, m := range s.Run.Delayed().In(s.Run.View.World) {
		messages = append(messages, m.Choice(engine.DeliverMsg))
	}
	question := "Delay which message?"
	if messages != nil {
		question = "Delay or release which message?"
	}

	// The scheduler knows which other messages are in flight. The state does not, because a duplicating network
	// keeps a message after it has arrived.
	for _, m := range s.Run.Sim.Frame().Messages {
		if c := m.Choice(engine.DeliverMsg); !slices.Contains(messages, c) {
			messages = append(messages, c)
		}
	}

	// The cursor starts on a delayed message, unless the user has selected another. askAmong sorts messages in
	// place, so that one has to be found again.
	action := s.askAmong(messages, "delay", question, s.offerDelay)
	if p, ok := action.(*Picker); ok && !s.Run.Browsing {
		if i := slices.IndexFunc(messages, s.Run.Delayed().Has); i >= 0 {
			p.Cursor = i
		}
	}
	return action
}

// offerDelay offers to delay the delivery c, or to release it if it is delayed.
func (s Situation) offerDelay(c engine.Choice) Offer {
	w := s.Run.View.World
	if !s.Run.Delayed().Has(c) {
		return Offer{Text: "delay it", Action: Delay(c)}
	}
	if err := w.Legal(c); err != nil {
		return Offer{Text: "release it", Action: Refusal(show.Clean("It cannot arrive now: " + err.Error() + "."))}
	}
	return Offer{Text: "release it", Action: Step(c)}
}
