package intervene

import (
	"cmp"
	"slices"

	"synod/engine"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/widget/keymap"
	"synod/ui/internal/widget/overlay"
)

// This file has the keys that inject faults. One acts at once only on a node or a link that the user has
// selected. Otherwise it opens a picker, and a running cluster waits until that closes.

// The values for the second argument of pickableHosts.
const withClients, withoutClients = true, false

// withConfirmKeyAndPreview modifies and returns p, the picker that the key of the named action opens. Pressing that
// key again now confirms the selected option, and the picker previews the option's effect. There is no preview in a
// node's local view, or while the presenter hides outcomes.
func (s Situation) withConfirmKeyAndPreview(action string, p *Picker) *Picker {
	p.ConfirmKey = s.firstKey(action)
	if w := s.Run.View.World; !s.InFog && !s.Run.IsCovered() {
		p.Preview = func() string {
			offer := p.Offers()[0] // the offer that Enter takes
			if c, isDelay := offer.Action.(Delay); isDelay {
				return "If you delay it, it waits until you release it. " + explain.DescribeDelay(w, s.Run.Delayed(), engine.Choice(c))
			}
			return previewOffer(w, s.Run.Delayed(), offer)
		}
	}
	return p
}

// CrashOrRestart crashes or restarts the node that the user has selected, or asks for one. If the cluster waits for a
// restart, it crashes nothing without asking, and the picker starts on that cure. In a partial outage, the user may well
// want another crash, so the picker starts on the cure only while a hint offers that.
func (s Situation) CrashOrRestart() Action {
	w, cure := s.Run.View.World, s.Run.Cure()
	awaitsRestart := cure.Restarts != nil && !cure.IsPartial
	if s.NodeCursor {
		if selected := w.System().HostOf(s.Run.View.Node); !awaitsRestart || !w.HostUp(selected) {
			return offerToggle(w, selected).Action
		}
	}

	hosts := pickableHosts(w.System(), s.canCrashClients())
	if len(hosts) == 0 {
		return onlyClients
	}
	isListed := func(h engine.HostID) bool { return slices.Contains(hosts, h) }
	hosts = append(hosts, slices.DeleteFunc(slices.Clone(cure.Restarts), isListed)...) // a cure may need a client

	picker := pickHost(w, "Crash or restart which node?", hosts, offerToggle)
	ring := w.HashRing()
	isCrashedReplica := func(h engine.HostID) bool {
		return ring != nil && !w.HostUp(h) && slices.Contains(ring.Replicas, engine.NodeID(h))
	}
	if i := slices.IndexFunc(hosts, isCrashedReplica); i >= 0 { // so that the same keys restart it
		picker.Cursor = i
	}
	if awaitsRestart || (cure.Restarts != nil && s.ShowsCure) {
		picker.Cursor = slices.Index(hosts, cure.Restarts[0])
	}
	return s.withConfirmKeyAndPreview("crash/restart", picker)
}

// canCrashClients reports whether this is a running cluster in which clients can hold locks or messages.
func (s Situation) canCrashClients() bool {
	return s.Run.IsTimed() && outlook.FindStakes(s.Run.View.World) != nil
}

// LoseDisk returns a picker that asks for a node to crash with the loss of its stored state. It returns a refusal if
// no node has such state to lose.
func (s Situation) LoseDisk() Action {
	w := s.Run.View.World
	hasNoDisk := func(h engine.HostID) bool { return len(offerDiskLosses(w, h)) == 0 }
	hosts := slices.DeleteFunc(pickableHosts(w.System(), withoutClients), hasNoDisk)
	if len(hosts) == 0 {
		return noDisks
	}

	// A host may have several kinds of stored state, but the picker has only one option per host. The node's
	// context menu offers the other kinds.
	offerFirstKind := func(w *engine.World, h engine.HostID) Offer { return offerDiskLosses(w, h)[0] }
	picker := pickHost(w, "Crash which node, and lose its disk?", hosts, offerFirstKind)
	return s.withConfirmKeyAndPreview("lose disk", picker)
}

// skewTicks is how far the menu moves a clock, in ticks of simulated time. It outlasts several requests.
const skewTicks = 300

// SkewClock returns a picker that asks for a node whose clock is to jump ahead of the others. It returns a refusal
// if no node reads its clock.
func (s Situation) SkewClock() Action {
	w := s.Run.View.World
	ignoresClock := func(h engine.HostID) bool { return !readsClock(w.System(), h) }
	hosts := slices.DeleteFunc(pickableHosts(w.System(), withoutClients), ignoresClock)
	if len(hosts) == 0 {
		return noClocks
	}
	return s.withConfirmKeyAndPreview("skew clock", pickHost(w, "Move which node's clock ahead?", hosts, offerSkew))
}

// selectedMessage returns the delivery of the selected message, or the zero choice if there is none.
func (s Situation) selectedMessage() engine.Choice {
	c := s.Run.SelectedChoice()
	if !c.Verb.OfMessage() || s.IsPlaying {
		return engine.Choice{}
	}
	c.Verb = engine.DeliverMsg
	return c
}

// Drop asks for a message to drop.
func (s Situation) Drop() Action {
	if s.Run.HasFIFOLinks() {
		return s.askForMessageFault(engine.DropMsg, "A FIFO link cannot lose just one message. Cut the link of which?")
	}
	return s.askForMessageFault(engine.DropMsg, "Drop which message?")
}

// Duplicate asks for a message to duplicate.
func (s Situation) Duplicate() Action {
	return s.askForMessageFault(engine.DupMsg, "Duplicate which message?")
}

func (s Situation) askForMessageFault(fault engine.Verb, question string) Action {
	return s.askForMessage(fault.String(), question, func(c engine.Choice) Offer { return offerMessageFault(s.Run.View.World, c, fault) })
}

// askForMessage returns a picker of the messages in flight, or a refusal if the user can see none. action names the
// key binding that opens the picker, such as "drop". offerFor returns the effect of picking a message.
func (s Situation) askForMessage(action, question string, offerFor func(engine.Choice) Offer) Action {
	if s.InFog {
		return HiddenByFog
	}
	messages := listMessages(s.Run.View.World)
	if len(messages) == 0 {
		return nothingInFlight
	}

	picker, _ := s.newMessagePicker(question, messages, offerFor)
	return s.withConfirmKeyAndPreview(action, picker)
}

// newMessagePicker returns a picker of one or more messages, and the messages in the picker's order. The cursor
// starts on the selected message, or else on messages[0]. It prefers one that can arrive, unless the user has selected
// another by hand. offerFor returns the effect of picking a message.
func (s Situation) newMessagePicker(
	question string, messages []engine.Choice, offerFor func(engine.Choice) Offer,
) (p *Picker, listed []engine.Choice) {
	listed = slices.Clone(messages)
	numbered := sortNumbered(s.Run.View.World.System(), listed)

	p = newChoicePicker(question, listed)
	p.OnlySelected = true
	p.numbered = numbered
	for _, message := range listed {
		p.Options = append(p.Options, overlay.Option{Label: s.DescribeMessage(message)})
	}
	p.Offers = func() []Offer { return []Offer{offerFor(listed[p.Cursor])} }

	initial := cmp.Or(s.selectedMessage(), messages[0])
	canArrive := func(c engine.Choice) bool { return s.Run.View.World.Legal(c) == nil }
	if i := slices.IndexFunc(messages, canArrive); i >= 0 && !canArrive(initial) && !s.Run.Browsing {
		initial = messages[i]
	}
	p.Cursor = max(0, slices.Index(listed, initial))
	return p, listed
}

// sortNumbered returns the first few messages, which get number keys. It orders them in place as their nodes are
// drawn, so that their numbers run down the picture.
func sortNumbered(sys *engine.System, messages []engine.Choice) []engine.Choice {
	numbered := messages[:min(len(messages), len(keymap.Digits))]
	slices.SortStableFunc(numbered, func(a, b engine.Choice) int {
		return cmp.Or(sys.HostIndex(a.From)-sys.HostIndex(b.From), sys.HostIndex(a.To)-sys.HostIndex(b.To))
	})
	return numbered
}

// DescribeMessage returns a message with the label that it has in the picture: "P1's Prepare 1.P1 to A2".
func (s Situation) DescribeMessage(c engine.Choice) string {
	w := s.Run.View.World
	label := c.Kind
	for _, e := range w.Flight() {
		if e.Choice(engine.DeliverMsg) == c {
			label, _ = s.Run.Network().Label(w, e.Message)
		}
	}
	return hostName(w, w.System().HostOf(c.From)) + "'s " + label + " to " + hostName(w, w.System().HostOf(c.To))
}

// Partition returns a picker that asks for one side of a network partition. A lesson allows only single links to be
// cut, so there it cuts or heals the link of a message instead, and asks for the message if none is selected.
func (s Situation) Partition() Action {
	const action = "cut/heal"
	if s.InFog { // a node's local view
		return HiddenByFog
	}

	w := s.Run.View.World
	var selected engine.Choice // stays zero unless the user has selected a message by hand
	if s.Run.Browsing {
		selected = s.selectedMessage()
	}
	if !s.Run.RestrictsFaults() {
		return s.withConfirmKeyAndPreview(action, pickPartition(w, s.firstKey(action), selected))
	}

	offerCutOrHeal := func(message engine.Choice) Offer { return offerLinkOf(w, message) }
	if selected.Verb == engine.DeliverMsg {
		return offerCutOrHeal(selected).Action
	}
	return s.askForMessage(action, "Cut or heal the link of which message?", offerCutOrHeal)
}

// CutLink returns a picker that asks for the two ends of a link, to cut it or else to heal it.
func (s Situation) CutLink() Action {
	return s.withConfirmKeyAndPreview("cut link", pickLink(s.Run.View.World))
}

// Isolate asks for a node to cut off from all others.
func (s Situation) Isolate() Action {
	w := s.Run.View.World
	return s.withConfirmKeyAndPreview("isolate", pickHost(w, "Isolate which node?", pickableHosts(w.System(), withClients), offerIsolation))
}

// Heal heals all links.
func (s Situation) Heal() Action {
	if len(s.Run.View.World.Cuts()) == 0 {
		return nothingCut
	}
	return Step{Verb: engine.HealLink}
}

// TimeOut returns a picker that asks for a node whose timer is to fire at once. The cursor starts on the first node
// that is waiting for a timeout.
func (s Situation) TimeOut() Action {
	w := s.Run.View.World
	hosts := pickableHosts(w.System(), withClients)
	p := pickHost(w, "Time out which node?", hosts, offerTimeout)
	p.Cursor = max(0, slices.IndexFunc(hosts, func(h engine.HostID) bool { return len(listTimeouts(w, h)) > 0 }))
	return s.withConfirmKeyAndPreview("time out", p)
}
