package intervene

import (
	"cmp"
	"slices"
	"sync"

	"synod/engine"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/widget/keymap"
	"synod/ui/internal/widget/overlay"
)

// messageQuestion asks for the message that a fault is to hit.
type messageQuestion struct {
	action     string // names the key binding that opens the picker, such as "drop"
	text       string
	numberHint string          // see overlay.Chooser
	messages   []engine.Choice // their deliveries, in the order in which they get spare numbers
	initial    engine.Choice   // if set, the cursor starts there, unless the user has selected a message
	offerFor   func(engine.Choice) Offer
}

// askForMessage returns a picker of messages, or a refusal if the user can see none.
func (s Situation) askForMessage(q messageQuestion) Action {
	if s.InFog {
		return HiddenByFog
	}
	allowed, refusal := keepAllowed(s, q.messages, q.offerFor)
	if len(allowed) == 0 {
		return cmp.Or(refusal, nothingInFlight)
	}
	q.messages = allowed

	selected := selectedByUser(s.Run)
	hand := deal(s.Run, selected)

	// Without a selection, the cursor starts on the message that the screen announces, or else on one that can arrive.
	next := s.Run.SelectedChoice()
	next.Verb = engine.DeliverMsg
	switch {
	case s.Run.IsDeliveredByHand(s.Run.Timeline.Cursor()) && hand.Owned != nil:
		next = hand.Owned[0]
	case s.IsPlaying || s.Run.View.World.Legal(next) != nil:
		next = engine.Choice{}
	}
	return s.newMessagePicker(q, hand, cmp.Or(selected, q.initial, next))
}

// newMessagePicker returns the picker of a question with the numbers of a hand. Its cursor starts on initial, if that
// is one of the messages.
func (s Situation) newMessagePicker(q messageQuestion, hand Hand, initial engine.Choice) *Picker {
	numbered := numberMessages(s.Run.View.World.System(), hand, q.messages)
	isUnlisted := func(c engine.Choice) bool { return !slices.Contains(q.messages, c) }
	isNumbered := func(c engine.Choice) bool { return slices.Contains(numbered, c) }
	unnumbered := slices.DeleteFunc(slices.Clone(q.messages), isNumbered)
	listed := append(slices.DeleteFunc(slices.Clone(numbered), isUnlisted), unnumbered...)

	p := newChoicePicker(q.text, listed)
	p.OnlySelected, p.NumberHint, p.messages = true, q.numberHint, listed
	for _, message := range listed {
		p.Options = append(p.Options, overlay.Option{Label: s.DescribeMessage(message)})
		p.Keys = append(p.Keys, overlay.OptionKey(slices.Index(numbered, message)))
	}
	if isUnlisted(initial) {
		initial = q.messages[0]
	}
	p.Cursor = slices.Index(listed, initial)
	p.Mark = func(v *network.View) {
		v.Next, v.NumberedChoices, v.IsPicking = listed[p.Cursor], numbered, true
		v.Preferred = hand.Messages // they had labels before the picker opened
		v.UnmarkSteps()             // the marks of the last step would compete with the numbers
	}

	nextTurn := sync.OnceValue(func() *Picker { return s.newMessagePicker(q, deal(s.Run, hand.NextMessage), hand.NextMessage) })
	p.Offers = func() []Offer {
		offers := []Offer{q.offerFor(listed[p.Cursor])}
		if hand.NextOwner == "" {
			return offers
		}
		pass := Offer{Key: s.firstKey("other turn"), Action: nextTurn()}
		if len(unnumbered) > 0 { // otherwise nobody needs to know the key
			pass.Text = "switch to " + hand.NextOwner
		}
		return append(offers, pass)
	}
	return s.withConfirmKeyAndPreview(q.action, p)
}

// numberMessages returns one of the messages for each digit, or the zero Choice. A node's digit keeps the message that
// it delivers. The spare digits go to the other messages, the owner's first, so that any that the user sees takes one key.
func numberMessages(sys *engine.System, hand Hand, messages []engine.Choice) []engine.Choice {
	numbered := make([]engine.Choice, len(keymap.Digits))
	var owned, others []engine.Choice
	for _, c := range messages {
		switch key := slices.Index(hand.Messages, c); {
		case key >= 0:
			numbered[key] = c
		case slices.Contains(hand.Owned, c):
			owned = append(owned, c)
		default:
			others = append(others, c)
		}
	}

	spare := len(numbered) - (len(messages) - len(owned) - len(others))
	for _, group := range [][]engine.Choice{owned, others} {
		group = group[:min(len(group), spare)]
		spare -= len(group)

		// Their numbers run down the picture.
		slices.SortStableFunc(group, func(a, b engine.Choice) int {
			return cmp.Or(sys.HostIndex(a.From)-sys.HostIndex(b.From), sys.HostIndex(a.To)-sys.HostIndex(b.To))
		})
		for _, c := range group {
			numbered[slices.Index(numbered, engine.Choice{})] = c
		}
	}
	return numbered
}
