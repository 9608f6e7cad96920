package runscreen

import (
	"fmt"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/internal/prose"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/widget/keymap"
	"synod/ui/internal/widget/overlay"
	"synod/ui/run"
	"synod/ui/show"
)

// faults has the keys that inject faults. One acts at once only if the key bar names its target.
// Otherwise it opens a picker. No fault pauses the run.
type faults struct{ *shared }

// crashOrRestart crashes or restarts the node that the user has selected, or asks for one.
func (f *faults) crashOrRestart() tea.Cmd {
	sys := f.run.View.World.System()
	if f.plan.nodeCursor {
		return f.toggleHost(sys.HostOf(f.run.View.Node))
	}
	hosts := pickableHosts(sys, false)
	if len(hosts) == 0 {
		return f.keepPlaying(msgOnlyClients)
	}
	p := f.newHostPicker("crash or restart:", hosts)
	p.Actions = func() []overlay.Action {
		h := hosts[p.Cursor]
		toggle := keymap.With(f.toggleHost, h)
		return []overlay.Action{{Key: "enter", Text: f.describeToggle(h), Run: toggle}, {Key: f.firstKey("crash/restart"), Run: toggle}}
	}
	return f.openPicker(p)
}

func (s *shared) firstKey(action string) string { return s.baseKeys.Find(action).FirstKey() }

func (f *faults) toggleHost(h engine.HostID) tea.Cmd {
	return f.keepPlaying(f.run.Crash(f.run.View.World.System().NodesOn(h)[0]))
}

// describeToggle returns "crash A1" or "restart A1".
func (f *faults) describeToggle(h engine.HostID) string {
	if f.run.View.World.HostUp(h) {
		return "crash " + f.hostName(h)
	}
	return "restart " + f.hostName(h)
}

func (f *faults) crashFooterText() string {
	w := f.run.View.World
	switch {
	case f.plan.nodeCursor:
		return f.describeToggle(w.System().HostOf(f.run.View.Node))
	case f.isKeyBarNarrow(), !slices.ContainsFunc(w.System().Hosts(), func(h engine.HostID) bool { return !w.HostUp(h) }):
		return "crash"
	}
	return "crash/restart"
}

// wideKeyBar is the window width from which the key bar has room for longer words.
const wideKeyBar = 100

// selectedMessage returns the delivery of the selected message, or false if no message is selected.
func (f *faults) selectedMessage() (engine.Choice, bool) {
	c := f.run.SelectedChoice()
	if c.Verb == engine.DropMsg {
		c.Verb = engine.DeliverMsg
	}
	return c, c.Verb == engine.DeliverMsg && !f.playing && !f.plan.inFog
}

// faultMessage drops or duplicates the selected message, or asks for one.
func (f *faults) faultMessage(fault engine.Verb) tea.Cmd {
	if c, ok := f.selectedMessage(); ok {
		return f.injectMessageFault(c, fault)
	}
	if f.plan.inFog {
		return f.Notify(msgFogHidesChoices)
	}
	var messages []engine.Choice
	for _, e := range f.run.View.World.Flight() {
		if c := e.Choice(engine.DeliverMsg); !slices.Contains(messages, c) {
			messages = append(messages, c)
		}
	}
	if len(messages) == 0 {
		return f.keepPlaying(msgNothingInFlight)
	}
	p := newChoicePicker(fault.String()+":", messages)
	for _, c := range messages {
		p.Options = append(p.Options, overlay.Option{Label: strings.Join(strings.Fields(f.describeMessage(c))[:2], " ")})
	}
	p.Actions = func() []overlay.Action {
		c := messages[p.Cursor]
		return []overlay.Action{{Key: "enter", Text: fault.String() + " " + f.describeMessage(c), Run: func() tea.Cmd { return f.injectMessageFault(c, fault) }}}
	}
	return f.openPicker(p)
}

// describeMessage returns the ends and the label of a message: "P1▸A2 Prepare 1.P1".
func (f *faults) describeMessage(c engine.Choice) string {
	_, text, _ := strings.Cut(f.run.View.ChoiceText(c), " ")
	return text
}

func (f *faults) dropFooterText() string {
	if c, ok := f.selectedMessage(); ok && !f.isKeyBarNarrow() {
		return "drop " + show.OnScreen(f.run.View.World.System(), string(c.From)+"▸"+string(c.To))
	}
	return "drop"
}

func (s *shared) isKeyBarNarrow() bool {
	w, _ := s.host.Size()
	return w < wideKeyBar
}

func (s *shared) hasFIFOLinks() bool {
	return s.run.View.World.System().Config().Network == engine.Fifo
}

// injectMessageFault drops or duplicates a message. A FIFO link loses messages only by breaking, so
// there it offers to cut the link.
func (f *faults) injectMessageFault(c engine.Choice, fault engine.Verb) tea.Cmd {
	w, faulty := f.run.View.World, c
	from, to := w.System().HostOf(c.From), w.System().HostOf(c.To)
	faulty.Verb = fault
	if fault != engine.DropMsg || !f.hasFIFOLinks() || w.Legal(faulty) == nil || from == to {
		return f.keepPlaying(f.run.Lose(c, fault))
	}
	p := newChoicePicker(questionFIFO, []engine.Choice{c})
	action := f.linkAction("enter", from, to)
	p.Options = []overlay.Option{{Label: action.Text}}
	p.Actions = func() []overlay.Action { return []overlay.Action{action} }
	return f.openPicker(p)
}

// linkAction returns the action that cuts the link between two hosts, or heals it if it is cut.
func (f *faults) linkAction(key string, a, b engine.HostID) overlay.Action {
	w, verb := f.run.View.World, "cut"
	if w.Cut(a, b) || w.Cut(b, a) {
		verb = "heal"
	}
	link := engine.Choice{Verb: engine.DeliverMsg, From: w.System().NodesOn(a)[0], To: w.System().NodesOn(b)[0]}
	return overlay.Action{Key: key, Text: fmt.Sprintf("%s link %s–%s", verb, f.hostName(a), f.hostName(b)), Run: func() tea.Cmd { return f.keepPlaying(f.run.Cut(link)) }}
}

// selectedLink returns the hosts at the ends of the selected message, or false if there are no two.
func (f *faults) selectedLink() (from, to engine.HostID, ok bool) {
	c, ok := f.selectedMessage()
	if !ok {
		return "", "", false
	}
	sys := f.run.View.World.System()
	return sys.HostOf(c.From), sys.HostOf(c.To), sys.HostOf(c.From) != sys.HostOf(c.To)
}

// partition asks for one side of a partition. A lesson allows only single cuts, so there it cuts or
// heals the link of the selected message.
func (f *faults) partition() tea.Cmd {
	if f.plan.inFog {
		return f.Notify(msgFogHidesChoices)
	}
	if f.run.RestrictsFaults() {
		return f.keepPlaying(f.run.Cut(f.run.SelectedChoice()))
	}
	hosts := pickableHosts(f.run.View.World.System(), true)
	p := f.newHostPicker("partition: mark one side", hosts)
	p.Multiple = true
	side := func() (marked []engine.HostID) {
		for _, i := range p.Marked() {
			marked = append(marked, hosts[i])
		}
		return marked
	}
	p.Actions = func() []overlay.Action { return f.partitionActions(side(), hosts[p.Cursor]) }
	number := p.mark
	p.mark = func(v *network.View) {
		number(v)
		if p.Marked() != nil && len(p.Marked()) < len(hosts) {
			v.Next, v.Highlight = f.partitionChoice(side()), nil
			for _, h := range side() {
				v.Highlight = append(v.Highlight, engine.NodeID(h))
			}
		}
	}
	return f.openPicker(p)
}

// partitionActions returns what the partition picker can do with the marked hosts. If none is
// marked, enter heals the network if it is cut, and else isolates the host at the cursor.
func (f *faults) partitionActions(side []engine.HostID, cursor engine.HostID) (actions []overlay.Action) {
	heal, ownKey := overlay.Action{Key: "h", Text: "heal all", Run: f.heal}, f.firstKey("cut/heal")
	switch {
	case side == nil && f.hasCuts():
		actions = []overlay.Action{{Key: "enter", Text: heal.Text, Run: f.heal}, {Key: heal.Key, Run: f.heal}}
	case side == nil:
		actions = []overlay.Action{f.splitAction([]engine.HostID{cursor})}
	case f.hasCuts():
		actions = []overlay.Action{f.splitAction(side), heal}
	default:
		actions = []overlay.Action{f.splitAction(side)}
	}
	if from, to, ok := f.selectedLink(); len(side) == 2 {
		actions = append(actions, f.linkAction(ownKey, side[0], side[1]))
	} else if ok && side == nil {
		actions = append(actions, f.linkAction(ownKey, from, to))
	}
	return actions
}

// splitAction returns the action that separates some hosts from all others.
func (f *faults) splitAction(side []engine.HostID) overlay.Action {
	names := prose.FormatEach(side, f.hostName)
	text := "split off " + strings.Join(names, " ")
	if len(side) == 1 {
		text = "isolate " + names[0]
	}
	return overlay.Action{Key: "enter", Text: text, Run: func() tea.Cmd {
		if len(side) == len(f.run.View.World.System().Hosts()) {
			return f.keepPlaying(msgOneSide)
		}
		return f.keepPlaying(f.run.Inject(f.partitionChoice(side)))
	}}
}

// partitionChoice returns the partition between some hosts and all others.
func (f *faults) partitionChoice(side []engine.HostID) engine.Choice {
	var inside, outside []string
	for _, h := range f.run.View.World.System().Hosts() {
		if slices.Contains(side, h) {
			inside = append(inside, string(h))
		} else {
			outside = append(outside, string(h))
		}
	}
	return engine.Choice{Verb: engine.PartitionHosts, Key: strings.Join(inside, " ") + " | " + strings.Join(outside, " ")}
}

func (f *faults) isolate() tea.Cmd {
	hosts := pickableHosts(f.run.View.World.System(), true)
	p := f.newHostPicker("isolate:", hosts)
	p.Actions = func() []overlay.Action { return []overlay.Action{f.splitAction(hosts[p.Cursor : p.Cursor+1])} }
	return f.openPicker(p)
}

func (f *faults) hasCuts() bool { return len(f.run.View.World.Cuts()) > 0 }

func (f *faults) heal() tea.Cmd {
	if !f.hasCuts() {
		return f.keepPlaying(msgNothingCut)
	}
	return f.keepPlaying(f.run.Choose(engine.Choice{Verb: engine.HealLink}))
}

func (f *faults) partitionFooterText() string {
	from, to, ok := f.selectedLink()
	switch {
	case f.run.RestrictsFaults() && ok:
		return f.linkAction("", from, to).Text
	case f.hasCuts():
		return "heal"
	}
	return "partition"
}

// offersFault returns whether the key bar shows a fault: always, except where a lesson's fault
// model decides.
func (f *faults) offersFault(offered func(*run.Session) bool) func() bool {
	return func() bool { return !f.run.RestrictsFaults() || offered(f.run.Session) }
}

// offersPartition reports whether the key bar shows the partition key. A narrow one has no room for it
// beside the keys that select a choice or show the history, unless there is a link to heal.
func (f *faults) offersPartition() bool {
	if f.run.RestrictsFaults() {
		return f.run.OffersCut()
	}
	return !f.isKeyBarNarrow() || f.run.Running && !f.plan.hasHistory || f.plan.form != networkForm || f.hasCuts()
}
