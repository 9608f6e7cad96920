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

	// Delayed messages come first, so that they always get a number. A lossy network also remembers the
	// messages that have arrived; only the scheduler knows which are on their way.
	var messages []engine.Choice
	for _, m := range s.Run.Delayed().In(s.Run.View.World) {
		messages = append(messages, m.Choice(engine.DeliverMsg))
	}
	question := "Delay which message?"
	if messages != nil {
		question = "Delay or release which message?"
	}
	for _, m := range s.Run.Sim.Frame().Messages {
		if c := m.Choice(engine.DeliverMsg); !slices.Contains(messages, c) {
			messages = append(messages, c)
		}
	}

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
