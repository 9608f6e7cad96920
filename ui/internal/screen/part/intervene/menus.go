package intervene

import (
	"slices"

	"synod/engine"
	"synod/ui/internal/session"
)

// NodeMenu returns the faults and requests in the context menu of a node.
func (s Situation) NodeMenu(node engine.NodeID) (items []Offer) {
	w := s.Run.View.World
	host := w.System().HostOf(node)
	if session.CanCrash(w.System(), host) || s.canCrashClients() {
		items = append(items, s.withKeyOf("crash/restart", s.offerToggle(w, host)))
	}
	for _, loss := range offerDiskLosses(w, host) {
		isListed := slices.ContainsFunc(items, func(o Offer) bool { return o.Action == loss.Action }) // as a lesson's only crash
		if w.HostUp(host) && !isListed {
			items = append(items, loss)
		}
	}
	if readsClock(w.System(), host) {
		items = append(items, offerSkew(w, host))
	}
	items = slices.Concat(items, s.timeoutItems(host), s.requestItems(host))
	items = append(items, s.withKeyOf("isolate", offerIsolation(w, host)))
	return s.keepAllowedOffers(append(items, s.partitionItems(host)...))
}

// MessageMenu returns the context menu of the message that c delivers.
func (s Situation) MessageMenu(c engine.Choice) []Offer {
	w := s.Run.View.World
	drop := offerMessageFault(w, c, engine.DropMsg)
	if needsCutToDrop(w, c) {
		openPicker := s.Drop() // it explains that the link has to be cut, and asks first
		drop.Action = openPicker
	}

	items := []Offer{
		{Text: "drop", Key: s.firstKey("drop"), Action: drop.Action},
		{Text: "duplicate", Key: s.firstKey("dup"), Action: offerMessageFault(w, c, engine.DupMsg).Action},
		{Text: "deliver now", Action: Step(c)},
		s.withKeyOf("delay", s.offerDelay(c)),
	}
	if w.System().HostOf(c.From) != w.System().HostOf(c.To) {
		items = append(items, s.withKeyOf("cut/heal", offerLinkOf(w, c)))
	}
	return s.keepAllowedOffers(items)
}

// LinkMenu returns the context menu of the link between two hosts.
func (s Situation) LinkMenu(a, b engine.HostID) []Offer {
	link := s.withKeyOf("cut/heal", offerLink(s.Run.View.World, a, b))
	return s.keepAllowedOffers(append([]Offer{link}, s.partitionItems(a)...))
}

// partitionItems returns the items that split and heal the whole network. The picker starts on the given host.
func (s Situation) partitionItems(host engine.HostID) []Offer {
	items := []Offer{{Text: "partition…", Action: s.Partition()}}
	if p, ok := items[0].Action.(*Picker); ok && p.Multiple { // it picks hosts, not a message
		p.Cursor = max(0, slices.Index(pickableHosts(s.Run.View.World.System(), withClients), host))
	}
	if heal, isPossible := s.Heal().(Step); isPossible {
		items = append(items, Offer{Text: "heal all", Key: s.firstKey("heal"), Action: heal})
	}
	return items
}

func (s Situation) withKeyOf(action string, o Offer) Offer {
	o.Key = s.firstKey(action)
	return o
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
