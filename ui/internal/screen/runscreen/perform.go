package runscreen

import (
	"cmp"
	"fmt"
	"strings"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/picture/pane"
	"synod/ui/internal/screen/part/intervene"
	"synod/ui/internal/screen/part/runview"
	"synod/ui/internal/session"
	"synod/ui/internal/widget/keymap"
	"synod/ui/internal/widget/overlay"
)

// This file performs the actions that package intervene returns.

func (s *Screen) interventionSituation() intervene.Situation {
	return intervene.Situation{
		Run:        s.run,
		Keys:       s.baseKeys,
		IsPlaying:  s.playing,
		InFog:      s.plan.inFog,
		NodeCursor: s.plan.nodeCursor,
		ShowsCure:  s.plan.banner.offersCure,
	}
}

// interventionHandler returns the handler of a key whose action depends on the situation.
func (s *Screen) interventionHandler(choose func(intervene.Situation) intervene.Action) keymap.Handler {
	return func() tea.Cmd {
		situation := s.interventionSituation()
		return s.perform(situation.Restrict(choose(situation)))
	}
}

// perform carries out the user's intervention, or asks for what it still needs.
func (s *Screen) perform(action intervene.Action) tea.Cmd {
	if _, isRefused := action.(intervene.Refusal); !isRefused && s.plan.isSummary {
		s.CloseMode() // the comparison on a summary slide would hide the effect
	}

	switch a := action.(type) {
	case intervene.Refusal:
		return s.keepPlaying(string(a))
	case intervene.Step:
		return s.keepPlaying(takeStep(s.run, engine.Choice(a)))
	case intervene.Delay:
		if err := s.run.Delay(engine.Choice(a)); err != nil {
			return s.keepPlaying(narrate.Capitalize(err.Error()) + ".")
		}
		s.run.View.Page = 0 // the text now describes the delay
		return s.keepPlaying("")
	case intervene.Request:
		return s.promptRequest(session.Request(a))
	case *intervene.Picker:
		return s.openPicker(a)
	}
	return nil
}

// takeStep applies a fault, a repair or a delivery to the run, and returns the status message.
func takeStep(r *runview.Run, c engine.Choice) string {
	isPlainCrash := c.Verb == engine.CrashHost && c.Kind == "" // no disk is lost
	healsAllLinks := c.Verb == engine.HealLink && c.From == ""

	switch {
	case isPlainCrash, c.Verb == engine.RestartHost:
		return toggleHost(r, engine.HostID(c.From))
	case c.Verb == engine.DeliverMsg, healsAllLinks:
		return r.Take(c).Text // these are not faults, so they are simply taken
	case c.Verb == engine.CutLink, c.Verb == engine.HealLink:
		return toggleLink(r, engine.HostID(c.From), engine.HostID(c.To))
	}
	return r.Inject(c) // checks the fault against the scenario's fault model first
}

// toggleHost crashes a host, or restarts it if it is down. It returns the status message.
func toggleHost(r *runview.Run, host engine.HostID) string {
	// Crash does both, and identifies the host by any of its nodes.
	nodes := r.View.World.System().NodesOn(host)
	return r.ToggleCrash(nodes[0])
}

// toggleLink cuts the link between two hosts, or heals it if it is cut. It returns the status message.
func toggleLink(r *runview.Run, from, to engine.HostID) string {
	// Cut does both, and identifies the link by a message that would cross it.
	sys := r.View.World.System()
	message := engine.Choice{Verb: engine.DeliverMsg, From: sys.NodesOn(from)[0], To: sys.NodesOn(to)[0]}
	return r.ToggleCut(message)
}

func (s *Screen) openPicker(p *intervene.Picker) tea.Cmd {
	p.Actions = func() []keymap.Command {
		actions := s.menuItems(p.Offers())
		actions[0].Key = "enter"
		return append(actions, keymap.Command{Key: cmp.Or(p.ConfirmKey, "enter"), Run: actions[0].Run})
	}
	s.picker = p
	return s.host.OpenOverlay(p)
}

// isPicking reports whether a picker is open.
func (s *Screen) isPicking() bool { return s.picker != nil && s.host.IsOverlay(s.picker) }

// offersFault returns whether the key bar shows a fault: always, unless a lesson forbids it.
func (s *Screen) offersFault(choose func(intervene.Situation) intervene.Action) func() bool {
	return func() bool { return !s.interventionSituation().Forbids(choose) }
}

// openMenu lists what can be done with the thing under the mouse. A running cluster waits meanwhile.
func (s *Screen) openMenu(at tea.Mouse, target canvas.Target) tea.Cmd {
	s.host.SetStatus("")
	r, offers, menu := s.run, s.interventionSituation(), &overlay.Menu{Title: "here", X: at.X, Y: at.Y}
	switch t := target.(type) {
	case pane.NodeTarget:
		r.View.Node = engine.NodeID(t)
		menu.Title, menu.Items = r.NodeName(r.View.Node), s.menuItems(offers.NodeMenu(r.View.Node), "fog", "node before", "node next", "know")
	case pane.RowTarget:
		r.SelectChoice(int(t))
		s.PrepareInput() // the selection takes the key from a challenge
		menu.Items = s.menuItems(nil, "take")
		if c := r.SelectedChoice(); c.Verb == engine.DeliverMsg {
			menu.Title, menu.Items = offers.DescribeMessage(c), s.menuItems(offers.MessageMenu(c))
		}
	case network.Target:
		if t.Peer != "" {
			menu.Title, menu.Items = "link", s.menuItems(offers.LinkMenu(t.Host, t.Peer))
		} else if isInFlight(r.View.World, t.Choice) { // it has no row among the next steps
			menu.Title, menu.Items = offers.DescribeMessage(t.Choice), s.menuItems(offers.MessageMenu(t.Choice))
		}
	case pane.PointTarget:
		menu.Title = fmt.Sprintf("step %d", t.Step)
		menu.Items = []keymap.Command{{Name: "go there", Run: keymap.With(s.jumpTo, t.Point)}}
	default:
		menu.Items = s.menuItems(nil, "try", "change", "grid", "space-time", "pane", "zoom", "copy")
	}
	explain := func() tea.Cmd { return s.openHelp(s.newExplainer().explainCell(at.X, at.Y)) }
	menu.Items = append(menu.Items, keymap.Command{Name: "what is this?", Key: "?", Run: explain})
	return s.host.OpenOverlay(menu)
}

// menuItems returns the items for some offers, followed by those for the named actions of the key table.
func (s *Screen) menuItems(offers []intervene.Offer, actions ...string) (items []keymap.Command) {
	for _, o := range offers {
		items = append(items, keymap.Command{Name: o.Text, Key: o.Key, Run: keymap.With(s.perform, o.Action)})
	}
	for _, action := range actions {
		if b := s.Keys().Find(action); b != nil {
			item := b.Command()
			item.Name = strings.ToLower(item.Name) // like the other items
			items = append(items, item)
		}
	}
	return items
}
