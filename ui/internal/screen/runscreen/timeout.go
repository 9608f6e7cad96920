package runscreen

import (
	"fmt"
	"slices"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/ui/internal/widget/keymap"
	"synod/ui/internal/widget/overlay"
)

// listTimeouts returns the steps that fire a host's timers, except for heartbeats and the like. Those
// whose remaining time is drawn come first.
func listTimeouts(w *engine.World, host engine.HostID) []engine.Choice {
	var drawn, others []engine.Choice
	for _, node := range w.System().NodesOn(host) {
		role := w.System().Role(node)
		for _, timer := range w.Timers(node) {
			fire := engine.Choice{Verb: engine.FireTimer, From: node, Kind: timer.Name}
			switch spec := role.Timer(timer.Name); {
			case spec.Periodic || w.Legal(fire) != nil:
			case spec.Bar:
				drawn = append(drawn, fire)
			default:
				others = append(others, fire)
			}
		}
	}
	return append(drawn, others...)
}

// timeoutItems returns the items of a node's menu that fire its timers.
func (f *faults) timeoutItems(host engine.HostID) (items []keymap.Command) {
	for i, fire := range listTimeouts(f.run.View.World, host) {
		item := keymap.Command{Name: "time out now (" + fire.Kind + ")", Run: keymap.With(f.fireTimer, fire)}
		if i == 0 {
			item.Key = f.firstKey("time out")
		}
		items = append(items, item)
	}
	return items
}

func (f *faults) fireTimer(fire engine.Choice) tea.Cmd { return f.keepPlaying(f.run.Inject(fire)) }

// pickTimeout asks for a node, and fires its timer at once.
func (f *faults) pickTimeout() tea.Cmd {
	hosts := pickableHosts(f.run.View.World.System(), true)
	p := f.newHostPicker("time out now:", hosts)
	p.Cursor = max(0, slices.IndexFunc(hosts, func(h engine.HostID) bool { return len(listTimeouts(f.run.View.World, h)) > 0 }))
	p.Actions = func() []overlay.Action {
		host := hosts[p.Cursor]
		fireFirst := func() tea.Cmd {
			timeouts := listTimeouts(f.run.Time.Cursor().World, host)
			if len(timeouts) == 0 {
				return f.keepPlaying(fmt.Sprintf(msgNoTimeout, f.hostName(host)))
			}
			return f.fireTimer(timeouts[0])
		}
		return []overlay.Action{{Key: "enter", Text: "time out " + f.hostName(host), Run: fireFirst}}
	}
	return f.openPicker(p)
}
