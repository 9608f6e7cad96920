package runscreen

import (
	"cmp"
	"fmt"
	"slices"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/ui/canvas"
	"synod/ui/internal/keymap"
	"synod/ui/internal/network"
	"synod/ui/internal/overlay"
	"synod/ui/pane"
	"synod/ui/run"
)

// The actions in the menu of a node, after its faults and requests, and in the menu of a pane.
var (
	nodeActions = []string{"fog", "node before", "node next", "know"}
	paneActions = []string{"zoom", "taller", "lower", "wider", "narrower", "tidy", "copy"}
	// networkActions replace paneActions in the network layout, which has no borders to move.
	networkActions = []string{"try", "change", "grid", "space-time", "pane", "copy"}
)

// menuNames has the names of the actions that share their line of the help with another.
var menuNames = map[string]string{
	"node before": "this node's previous step",
	"node next":   "this node's next step",
	"lower":       "make this pane shorter",
	"narrower":    "make the picture narrower",
}

// openMenu lists what can be done with the thing under the mouse. A running cluster waits meanwhile.
func (s *Screen) openMenu(at tea.Mouse, target canvas.Target) tea.Cmd {
	s.host.SetStatus("")
	r, menu := s.run, &overlay.Menu{Title: "here", X: at.X, Y: at.Y}
	switch t := target.(type) {
	case pane.NodeTarget:
		r.View.Node = engine.NodeID(t)
		menu.Title, menu.Items = r.NodeName(r.View.Node), s.nodeMenu(r.View.Node)
	case pane.RowTarget:
		r.SelectChoice(int(t))
		menu.Items = s.commandsFor([]string{"take"})
		if c := r.SelectedChoice(); c.Verb == engine.DeliverMsg {
			menu.Title, menu.Items = s.describeMessage(c), s.messageMenu(c)
		}
	case network.Target:
		if t.Peer != "" {
			menu.Title, menu.Items = "link", s.linkMenu(t.Host, t.Peer)
		}
	case pane.PointTarget:
		menu.Title = fmt.Sprintf("step %d", t.Step)
		menu.Items = []keymap.Command{{Name: "go there", Run: keymap.With(s.jumpTo, t.Point)}}
	default:
		menu.Items = s.commandsFor(paneActions)
		if s.showsNetworkLayout() {
			menu.Items = s.commandsFor(networkActions)
		}
	}
	menu.Items = append(menu.Items, keymap.Command{Name: "what is this?", Key: "?", Run: keymap.With(s.explainCell, at)})
	return s.host.OpenOverlay(menu)
}

// commandsFor returns the commands of the named actions.
func (s *Screen) commandsFor(actions []string) (items []keymap.Command) {
	commands := s.Keys().Commands()
	for _, action := range actions {
		if i := slices.IndexFunc(commands, func(c keymap.Command) bool { return c.Name == action }); i >= 0 {
			items = append(items, keymap.Command{Name: cmp.Or(menuNames[action], commands[i].Help), Key: commands[i].Key, Run: commands[i].Run})
		}
	}
	return items
}

func (s *Screen) nodeMenu(node engine.NodeID) (items []keymap.Command) {
	sys := s.run.View.World.System()
	host := sys.HostOf(node)
	if run.CanCrash(sys, host) {
		items = append(items, keymap.Command{Name: s.describeToggle(host), Key: s.firstKey("crash/restart"), Run: keymap.With(s.toggleHost, host)})
	}
	items = slices.Concat(items, s.timeoutItems(host), s.requestItems(host))
	isolate := s.splitAction([]engine.HostID{host})
	items = append(items, keymap.Command{Name: isolate.Text, Key: s.firstKey("isolate"), Run: isolate.Run})
	return slices.Concat(items, s.partitionItems(), s.commandsFor(nodeActions))
}

func (s *Screen) messageMenu(c engine.Choice) []keymap.Command {
	fault := func(verb engine.Verb) keymap.Handler { return func() tea.Cmd { return s.injectMessageFault(c, verb) } }
	items := []keymap.Command{
		{Name: "drop", Key: s.firstKey("drop"), Run: fault(engine.DropMsg)},
		{Name: "duplicate", Key: s.firstKey("dup"), Run: fault(engine.DupMsg)},
		{Name: "deliver now", Run: func() tea.Cmd { return s.keepPlaying(s.run.Choose(c)) }},
	}
	sys := s.run.View.World.System()
	if from, to := sys.HostOf(c.From), sys.HostOf(c.To); from != to {
		items = append(items, s.linkMenu(from, to)[0])
	}
	return items
}

func (s *Screen) linkMenu(a, b engine.HostID) []keymap.Command {
	link := s.linkAction(s.firstKey("cut/heal"), a, b)
	return append([]keymap.Command{{Name: link.Text, Key: link.Key, Run: link.Run}}, s.partitionItems()...)
}

// partitionItems returns the menu items that split and heal the whole network.
func (s *Screen) partitionItems() []keymap.Command {
	items := []keymap.Command{{Name: "partition…", Run: s.partition}}
	if s.hasCuts() {
		items = append(items, keymap.Command{Name: "heal all", Key: s.firstKey("heal"), Run: s.heal})
	}
	return items
}
