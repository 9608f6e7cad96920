package runscreen

import (
	"fmt"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/ui/canvas"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/widget/keymap"
	"synod/ui/internal/widget/overlay"
	"synod/ui/pane"
	"synod/ui/run"
)

// contextMenus builds the menu for what is under the mouse.
type contextMenus struct {
	*shared
	screen *Screen
}

// The actions in the menu of a node, after its faults and requests, and in the menu of a pane.
var (
	nodeActions = []string{"fog", "node before", "node next", "know"}
	paneActions = []string{"try", "change", "grid", "space-time", "pane", "zoom", "copy"}
)

// openMenu lists what can be done with the thing under the mouse. A running cluster waits meanwhile.
func (m *contextMenus) openMenu(at tea.Mouse, target canvas.Target) tea.Cmd {
	m.host.SetStatus("")
	r, menu := m.run, &overlay.Menu{Title: "here", X: at.X, Y: at.Y}
	switch t := target.(type) {
	case pane.NodeTarget:
		r.View.Node = engine.NodeID(t)
		menu.Title, menu.Items = r.NodeName(r.View.Node), m.nodeMenu(r.View.Node)
	case pane.RowTarget:
		r.SelectChoice(int(t))
		m.screen.PrepareInput() // the selection takes the key from a challenge
		menu.Items = m.commandsFor([]string{"take"})
		if c := r.SelectedChoice(); c.Verb == engine.DeliverMsg {
			menu.Title, menu.Items = m.screen.faults.describeMessage(c), m.messageMenu(c)
		}
	case network.Target:
		if t.Peer != "" {
			menu.Title, menu.Items = "link", m.linkMenu(t.Host, t.Peer)
		}
	case pane.PointTarget:
		menu.Title = fmt.Sprintf("step %d", t.Step)
		menu.Items = []keymap.Command{{Name: "go there", Run: keymap.With(m.jumpTo, t.Point)}}
	default:
		menu.Items = m.commandsFor(paneActions)
	}
	menu.Items = append(menu.Items, keymap.Command{Name: "what is this?", Key: "?", Run: keymap.With(m.screen.explainer.explainCell, at)})
	return m.host.OpenOverlay(menu)
}

// commandsFor returns the commands of the named actions.
func (m *contextMenus) commandsFor(actions []string) (items []keymap.Command) {
	for _, action := range actions {
		if b := m.screen.Keys().Find(action); b != nil {
			item := b.Command()
			item.Name = strings.ToLower(item.Name) // like the other items
			items = append(items, item)
		}
	}
	return items
}

func (m *contextMenus) nodeMenu(node engine.NodeID) (items []keymap.Command) {
	sys := m.run.View.World.System()
	host := sys.HostOf(node)
	if run.CanCrash(sys, host) {
		items = append(items, m.screen.faults.menuItem("crash/restart", offerToggle(m.run.View.World, host)))
	}
	items = slices.Concat(items, m.screen.faults.timeoutItems(host), m.screen.requests.requestItems(host))
	items = append(items, m.screen.faults.menuItem("isolate", offerIsolation(m.run.View.World, host)))
	return slices.Concat(items, m.partitionItems(), m.commandsFor(nodeActions))
}

func (m *contextMenus) messageMenu(c engine.Choice) []keymap.Command {
	fault := func(verb engine.Verb) keymap.Handler {
		o := offerMessageFault(m.run.View.World, c, verb)
		if o.choice.Verb != verb {
			return keymap.With(m.screen.faults.faultMessage, verb) // the picker explains what it offers instead
		}
		return keymap.With(m.screen.faults.inject, o)
	}
	items := []keymap.Command{
		{Name: "drop", Key: m.firstKey("drop"), Run: fault(engine.DropMsg)},
		{Name: "duplicate", Key: m.firstKey("dup"), Run: fault(engine.DupMsg)},
		{Name: "deliver now", Run: func() tea.Cmd { return m.keepPlaying(m.run.Choose(c)) }},
	}
	sys := m.run.View.World.System()
	if from, to := sys.HostOf(c.From), sys.HostOf(c.To); from != to {
		items = append(items, m.linkMenu(from, to)[0])
	}
	return items
}

func (m *contextMenus) linkMenu(a, b engine.HostID) []keymap.Command {
	link := m.screen.faults.menuItem("cut/heal", offerLink(m.run.View.World, a, b))
	return append([]keymap.Command{link}, m.partitionItems()...)
}

// partitionItems returns the menu items that split and heal the whole network.
func (m *contextMenus) partitionItems() []keymap.Command {
	items := []keymap.Command{{Name: "partition…", Run: m.screen.faults.partition}}
	if m.screen.faults.hasCuts() {
		items = append(items, keymap.Command{Name: "heal all", Key: m.firstKey("heal"), Run: m.screen.faults.heal})
	}
	return items
}
