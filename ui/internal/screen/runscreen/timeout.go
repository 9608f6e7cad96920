package runscreen

import (
	"fmt"
	"slices"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/ui/internal/widget/keymap"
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
		item := keymap.Command{Name: "time out now (" + fire.Kind + ")", Run: keymap.With(f.inject, offer{choice: fire})}
		if i == 0 {
			item.Key = f.firstKey("time out")
		}
		items = append(items, item)
	}
	return items
}

// pickTimeout asks for a node, and fires its timer at once.
func (f *faults) pickTimeout() tea.Cmd {
	w := f.run.View.World
	hosts := pickableHosts(w.System(), true)
	p := pickHost(w, "Time out which node?", hosts, offerTimeout)
	p.Cursor = max(0, slices.IndexFunc(hosts, func(h engine.HostID) bool { return len(listTimeouts(w, h)) > 0 }))
	return f.ask("time out", p)
}

func offerTimeout(w *engine.World, host engine.HostID) offer {
	o := offer{text: "time out " + hostName(w, host)}
	if timeouts := listTimeouts(w, host); len(timeouts) > 0 {
		o.choice = timeouts[0]
	} else {
		o.refusal = fmt.Sprintf(msgNoTimeout, hostName(w, host))
	}
	return o
}
