package runscreen

import (
	"cmp"
	"slices"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/internal/prose"
	"synod/ui/internal/playback/outlook"
	"synod/ui/internal/widget/keymap"
	"synod/ui/internal/widget/overlay"
	"synod/ui/run"
)

// faults has the keys that inject faults. One acts at once only on a node or a link that the user has
// selected. Otherwise it opens a picker, and a running cluster waits until that closes.
type faults struct{ *shared }

// ask opens the picker of an action. The action's own key confirms, unless an offer has that key.
func (f *faults) ask(action string, p faultPicker) tea.Cmd {
	w, ownKey := f.run.View.World, f.firstKey(action)
	p.Actions = func() (actions []overlay.Action) {
		for _, o := range p.offers() {
			actions = append(actions, overlay.Action{Key: cmp.Or(o.key, "enter"), Text: o.text, Run: keymap.With(f.inject, o)})
		}
		return append(actions, overlay.Action{Key: ownKey, Run: actions[0].Run})
	}
	if !f.plan.inFog && !f.run.IsCovered() {
		p.preview = func() (text, tally string) { return previewOffer(w, p.offers()[0]) }
		p.Preview = func() string {
			text, _ := p.preview()
			return text
		}
	}
	return f.openPicker(p.picker)
}

// inject takes an offer.
func (f *faults) inject(o offer) tea.Cmd {
	c := o.choice
	nodeOn := func(host engine.NodeID) engine.NodeID {
		return f.run.View.World.System().NodesOn(engine.HostID(host))[0]
	}
	switch {
	case o.refusal != "":
		return f.keepPlaying(o.refusal)
	case c.Verb == engine.CrashHost, c.Verb == engine.RestartHost:
		return f.keepPlaying(f.run.Crash(nodeOn(c.From)))
	case c.Verb == engine.HealLink && c.From == "":
		return f.heal()
	case c.Verb == engine.CutLink, c.Verb == engine.HealLink:
		return f.keepPlaying(f.run.Cut(engine.Choice{Verb: engine.DeliverMsg, From: nodeOn(c.From), To: nodeOn(c.To)}))
	}
	return f.keepPlaying(f.run.Inject(c))
}

// menuItem returns the item of a context menu that takes an offer, and shows the key of an action.
func (f *faults) menuItem(action string, o offer) keymap.Command {
	return keymap.Command{Name: o.text, Key: f.firstKey(action), Run: keymap.With(f.inject, o)}
}

func (s *shared) firstKey(action string) string { return s.baseKeys.Find(action).FirstKey() }

// crashOrRestart crashes or restarts the node that the user has selected, or asks for one.
func (f *faults) crashOrRestart() tea.Cmd {
	w := f.run.View.World
	if f.plan.nodeCursor {
		return f.inject(offerToggle(w, w.System().HostOf(f.run.View.Node)))
	}
	hosts := pickableHosts(w.System(), false)
	if len(hosts) == 0 {
		return f.keepPlaying(msgOnlyClients)
	}
	return f.ask("crash/restart", pickHost(w, "Crash or restart which node?", hosts, offerToggle))
}

// selectedMessage returns the delivery of the selected message, or the zero choice if there is none.
func (f *faults) selectedMessage() engine.Choice {
	c := f.run.SelectedChoice()
	if !c.Verb.OfMessage() || f.playing {
		return engine.Choice{}
	}
	c.Verb = engine.DeliverMsg
	return c
}

// faultMessage asks for a message to drop or duplicate.
func (f *faults) faultMessage(fault engine.Verb) tea.Cmd {
	w, question := f.run.View.World, "Drop which message?"
	if fault == engine.DupMsg {
		question = "Duplicate which message?"
	} else if f.hasFIFOLinks() {
		question = questionFIFO
	}
	return f.askForMessage(fault.String(), question, func(c engine.Choice) offer { return offerMessageFault(w, c, fault) })
}

// askForMessage opens a picker of the messages in flight, with its cursor on the selected one.
func (f *faults) askForMessage(action, question string, offerFor func(engine.Choice) offer) tea.Cmd {
	if f.plan.inFog {
		return f.Notify(msgFogHidesChoices)
	}
	messages := listMessages(f.run.View.World)
	if len(messages) == 0 {
		return f.keepPlaying(msgNothingInFlight)
	}
	p := pickMessage(question, messages, prose.FormatEach(messages, f.describeMessage), offerFor)
	p.Cursor = max(0, slices.Index(messages, f.selectedMessage()))
	return f.ask(action, p)
}

// describeMessage returns a message with the label that it has in the picture: "P1's Prepare 1.P1 to A2".
func (f *faults) describeMessage(c engine.Choice) string {
	w := f.run.View.World
	label := c.Kind
	for _, e := range w.Flight() {
		if e.Choice(engine.DeliverMsg) == c {
			label, _ = f.run.Network().Label(w, e.Message)
		}
	}
	return hostName(w, w.System().HostOf(c.From)) + "'s " + label + " to " + hostName(w, w.System().HostOf(c.To))
}

func (s *shared) hasFIFOLinks() bool {
	return s.run.View.World.System().Config().Network == engine.Fifo
}

// partition asks for one side of a partition. A lesson allows only single cuts, so there it cuts or
// heals the link of a message.
func (f *faults) partition() tea.Cmd {
	w := f.run.View.World
	var message engine.Choice
	if f.run.Browsing {
		message = f.selectedMessage()
	}
	switch {
	case f.plan.inFog:
		return f.Notify(msgFogHidesChoices)
	case !f.run.RestrictsFaults():
		return f.ask("cut/heal", pickPartition(w, f.firstKey("cut/heal"), message))
	case message.Verb == engine.DeliverMsg:
		return f.inject(offerLinkOf(w, message))
	}
	return f.askForMessage("cut/heal", "Cut or heal the link of which message?", func(c engine.Choice) offer { return offerLinkOf(w, c) })
}

func (f *faults) isolate() tea.Cmd {
	w := f.run.View.World
	return f.ask("isolate", pickHost(w, "Isolate which node?", pickableHosts(w.System(), true), offerIsolation))
}

func (f *faults) hasCuts() bool { return len(f.run.View.World.Cuts()) > 0 }

func (f *faults) heal() tea.Cmd {
	if !f.hasCuts() {
		return f.keepPlaying(msgNothingCut)
	}
	return f.keepPlaying(f.run.Choose(engine.Choice{Verb: engine.HealLink}))
}

// offersFault returns whether the key bar shows a fault: always, except where a lesson's fault
// model decides.
func (f *faults) offersFault(offered func(*run.Session) bool) func() bool {
	return func() bool { return !f.run.RestrictsFaults() || offered(f.run.Session) }
}

// replyTally returns the count of replies that the selected fault would change, or that the last step has.
func (s *shared) replyTally() (tally string) {
	switch at := s.run.View.Point; {
	case s.isPicking() && s.picker.preview != nil:
		_, tally = s.picker.preview()
	case at.Parent != nil:
		tally = outlook.Describe(at.Parent.State(), at.State(), at.Choice).Tally(at.State())
	}
	return tally
}
