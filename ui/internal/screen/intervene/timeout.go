package intervene

import (
	"slices"

	"synod/engine"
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
func (s Situation) timeoutItems(host engine.HostID) (items []Offer) {
	for _, fire := range listTimeouts(s.Run.View.World, host) {
		items = append(items, Offer{Text: "time out now (" + fire.Kind + ")", Action: Step(fire)})
	}
	if items != nil {
		items[0].Key = s.firstKey("time out")
	}
	return items
}

// TimeOut asks for a node whose timer is to fire at once.
func (s Situation) TimeOut() Action {
	w := s.Run.View.World
	hosts := pickableHosts(w.System(), true)
	p := pickHost(w, "Time out which node?", hosts, offerTimeout)
	p.Cursor = max(0, slices.IndexFunc(hosts, func(h engine.HostID) bool { return len(listTimeouts(w, h)) > 0 }))
	return s.ask("time out", p)
}

func offerTimeout(w *engine.World, host engine.HostID) Offer {
	o := Offer{Text: "time out " + hostName(w, host)}
	if timeouts := listTimeouts(w, host); len(timeouts) > 0 {
		o.Action = Step(timeouts[0])
	} else {
		o.Action = Refusal(hostName(w, host) + " is not waiting for a timeout.")
	}
	return o
}
