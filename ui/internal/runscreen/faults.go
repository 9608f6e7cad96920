package runscreen

import (
	"fmt"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/internal/prose"
	"synod/ui/internal/keymap"
	"synod/ui/internal/network"
	"synod/ui/internal/overlay"
	"synod/ui/run"
	"synod/ui/show"
)

// A fault key acts at once only if the key bar names its target. Otherwise it opens a picker. No
// fault pauses the run.

// crashOrRestart crashes or restarts the node that the user has selected, or asks for one.
func (s *Screen) crashOrRestart() tea.Cmd {
	sys := s.run.View.World.System()
	if s.hasNodeCursor() {
		return s.toggleHost(sys.HostOf(s.run.View.Node))
	}
	hosts := pickableHosts(sys, false)
	if len(hosts) == 0 {
		return s.keepPlaying(msgOnlyClients)
	}
	p := s.newHostPicker("crash or restart:", hosts)
	p.Actions = func() []overlay.Action {
		h := hosts[p.Cursor]
		toggle := keymap.With(s.toggleHost, h)
		return []overlay.Action{{Key: "enter", Text: s.describeToggle(h), Run: toggle}, {Key: s.firstKey("crash/restart"), Run: toggle}}
	}
	return s.openPicker(p)
}

func (s *Screen) firstKey(action string) string { return s.keys.base.Find(action).FirstKey() }

func (s *Screen) toggleHost(h engine.HostID) tea.Cmd {
	return s.keepPlaying(s.run.Crash(s.run.View.World.System().NodesOn(h)[0]))
}

// describeToggle returns "crash A1" or "restart A1".
func (s *Screen) describeToggle(h engine.HostID) string {
	if s.run.View.World.HostUp(h) {
		return "crash " + s.hostName(h)
	}
	return "restart " + s.hostName(h)
}

func (s *Screen) crashFooterText() string {
	w := s.run.View.World
	switch {
	case s.hasNodeCursor():
		return s.describeToggle(w.System().HostOf(s.run.View.Node))
	case s.isKeyBarNarrow(), !slices.ContainsFunc(w.System().Hosts(), func(h engine.HostID) bool { return !w.HostUp(h) }):
		return "crash"
	}
	return "crash/restart"
}

// wideKeyBar is the window width from which the key bar has room for longer words.
const wideKeyBar = 100

// selectedMessage returns the delivery of the selected message, or false if no message is selected.
func (s *Screen) selectedMessage() (engine.Choice, bool) {
	c := s.run.SelectedChoice()
	if c.Verb == engine.DropMsg {
		c.Verb = engine.DeliverMsg
	}
	return c, c.Verb == engine.DeliverMsg && !s.playing && !s.inFog()
}

// faultMessage drops or duplicates the selected message, or asks for one.
func (s *Screen) faultMessage(fault engine.Verb) tea.Cmd {
	if c, ok := s.selectedMessage(); ok {
		return s.injectMessageFault(c, fault)
	}
	if s.inFog() {
		return s.Notify(msgFogHidesChoices)
	}
	var messages []engine.Choice
	for _, e := range s.run.View.World.Flight() {
		if c := e.Choice(engine.DeliverMsg); !slices.Contains(messages, c) {
			messages = append(messages, c)
		}
	}
	if len(messages) == 0 {
		return s.keepPlaying(msgNothingInFlight)
	}
	p := newChoicePicker(fault.String()+":", messages)
	for _, c := range messages {
		p.Options = append(p.Options, overlay.Option{Label: strings.Join(strings.Fields(s.describeMessage(c))[:2], " ")})
	}
	p.Actions = func() []overlay.Action {
		c := messages[p.Cursor]
		return []overlay.Action{{Key: "enter", Text: fault.String() + " " + s.describeMessage(c), Run: func() tea.Cmd { return s.injectMessageFault(c, fault) }}}
	}
	return s.openPicker(p)
}

// describeMessage returns the ends and the label of a message: "P1▸A2 Prepare 1.P1".
func (s *Screen) describeMessage(c engine.Choice) string {
	_, text, _ := strings.Cut(s.run.View.ChoiceText(c), " ")
	return text
}

func (s *Screen) dropFooterText() string {
	if c, ok := s.selectedMessage(); ok && !s.isKeyBarNarrow() {
		return "drop " + show.OnScreen(s.run.View.World.System(), string(c.From)+"▸"+string(c.To))
	}
	return "drop"
}

func (s *Screen) isKeyBarNarrow() bool {
	w, _ := s.host.Size()
	return w < wideKeyBar
}

func (s *Screen) hasFIFOLinks() bool {
	return s.run.View.World.System().Config().Network == engine.Fifo
}

// injectMessageFault drops or duplicates a message. A FIFO link loses messages only by breaking, so
// there it offers to cut the link.
func (s *Screen) injectMessageFault(c engine.Choice, fault engine.Verb) tea.Cmd {
	w, faulty := s.run.View.World, c
	from, to := w.System().HostOf(c.From), w.System().HostOf(c.To)
	faulty.Verb = fault
	if fault != engine.DropMsg || !s.hasFIFOLinks() || w.Legal(faulty) == nil || from == to {
		return s.keepPlaying(s.run.Lose(c, fault))
	}
	p := newChoicePicker(questionFIFO, []engine.Choice{c})
	action := s.linkAction("enter", from, to)
	p.Options = []overlay.Option{{Label: action.Text}}
	p.Actions = func() []overlay.Action { return []overlay.Action{action} }
	return s.openPicker(p)
}

// linkAction returns the action that cuts the link between two hosts, or heals it if it is cut.
func (s *Screen) linkAction(key string, a, b engine.HostID) overlay.Action {
	w, verb := s.run.View.World, "cut"
	if w.Cut(a, b) || w.Cut(b, a) {
		verb = "heal"
	}
	link := engine.Choice{Verb: engine.DeliverMsg, From: w.System().NodesOn(a)[0], To: w.System().NodesOn(b)[0]}
	return overlay.Action{Key: key, Text: fmt.Sprintf("%s link %s–%s", verb, s.hostName(a), s.hostName(b)), Run: func() tea.Cmd { return s.keepPlaying(s.run.Cut(link)) }}
}

// selectedLink returns the hosts at the ends of the selected message, or false if there are no two.
func (s *Screen) selectedLink() (from, to engine.HostID, ok bool) {
	c, ok := s.selectedMessage()
	if !ok {
		return "", "", false
	}
	sys := s.run.View.World.System()
	return sys.HostOf(c.From), sys.HostOf(c.To), sys.HostOf(c.From) != sys.HostOf(c.To)
}

// partition asks for one side of a partition. A lesson allows only single cuts, so there it cuts or
// heals the link of the selected message.
func (s *Screen) partition() tea.Cmd {
	if s.inFog() {
		return s.Notify(msgFogHidesChoices)
	}
	if s.run.RestrictsFaults() {
		return s.keepPlaying(s.run.Cut(s.run.SelectedChoice()))
	}
	hosts := pickableHosts(s.run.View.World.System(), true)
	p := s.newHostPicker("partition: mark one side", hosts)
	p.Multiple = true
	side := func() (marked []engine.HostID) {
		for _, i := range p.Marked() {
			marked = append(marked, hosts[i])
		}
		return marked
	}
	p.Actions = func() []overlay.Action { return s.partitionActions(side(), hosts[p.Cursor]) }
	number := p.mark
	p.mark = func(v *network.View) {
		number(v)
		if p.Marked() != nil && len(p.Marked()) < len(hosts) {
			v.Next, v.Highlight = s.partitionChoice(side()), nil
			for _, h := range side() {
				v.Highlight = append(v.Highlight, engine.NodeID(h))
			}
		}
	}
	return s.openPicker(p)
}

// partitionActions returns what the partition picker can do with the marked hosts. If none is
// marked, enter heals the network if it is cut, and else isolates the host at the cursor.
func (s *Screen) partitionActions(side []engine.HostID, cursor engine.HostID) (actions []overlay.Action) {
	heal, ownKey := overlay.Action{Key: "h", Text: "heal all", Run: s.heal}, s.firstKey("cut/heal")
	switch {
	case side == nil && s.hasCuts():
		actions = []overlay.Action{{Key: "enter", Text: heal.Text, Run: s.heal}, {Key: heal.Key, Run: s.heal}}
	case side == nil:
		actions = []overlay.Action{s.splitAction([]engine.HostID{cursor})}
	case s.hasCuts():
		actions = []overlay.Action{s.splitAction(side), heal}
	default:
		actions = []overlay.Action{s.splitAction(side)}
	}
	if from, to, ok := s.selectedLink(); len(side) == 2 {
		actions = append(actions, s.linkAction(ownKey, side[0], side[1]))
	} else if ok && side == nil {
		actions = append(actions, s.linkAction(ownKey, from, to))
	}
	return actions
}

// splitAction returns the action that separates some hosts from all others.
func (s *Screen) splitAction(side []engine.HostID) overlay.Action {
	names := prose.FormatEach(side, s.hostName)
	text := "split off " + strings.Join(names, " ")
	if len(side) == 1 {
		text = "isolate " + names[0]
	}
	return overlay.Action{Key: "enter", Text: text, Run: func() tea.Cmd {
		if len(side) == len(s.run.View.World.System().Hosts()) {
			return s.keepPlaying(msgOneSide)
		}
		return s.keepPlaying(s.run.Inject(s.partitionChoice(side)))
	}}
}

// partitionChoice returns the partition between some hosts and all others.
func (s *Screen) partitionChoice(side []engine.HostID) engine.Choice {
	var inside, outside []string
	for _, h := range s.run.View.World.System().Hosts() {
		if slices.Contains(side, h) {
			inside = append(inside, string(h))
		} else {
			outside = append(outside, string(h))
		}
	}
	return engine.Choice{Verb: engine.PartitionHosts, Key: strings.Join(inside, " ") + " | " + strings.Join(outside, " ")}
}

func (s *Screen) isolate() tea.Cmd {
	hosts := pickableHosts(s.run.View.World.System(), true)
	p := s.newHostPicker("isolate:", hosts)
	p.Actions = func() []overlay.Action { return []overlay.Action{s.splitAction(hosts[p.Cursor : p.Cursor+1])} }
	return s.openPicker(p)
}

func (s *Screen) hasCuts() bool { return len(s.run.View.World.Cuts()) > 0 }

func (s *Screen) heal() tea.Cmd {
	if !s.hasCuts() {
		return s.keepPlaying(msgNothingCut)
	}
	return s.keepPlaying(s.run.Choose(engine.Choice{Verb: engine.HealLink}))
}

func (s *Screen) partitionFooterText() string {
	from, to, ok := s.selectedLink()
	switch {
	case s.run.RestrictsFaults() && ok:
		return s.linkAction("", from, to).Text
	case s.hasCuts():
		return "heal"
	}
	return "partition"
}

// offersFault returns whether the key bar shows a fault: always, except where a lesson's fault
// model decides.
func (s *Screen) offersFault(offered func(*run.Session) bool) func() bool {
	return func() bool { return !s.run.RestrictsFaults() || offered(s.run.Session) }
}
