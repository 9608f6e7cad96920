package intervene

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/screen/part/runview"
	"synod/ui/internal/session"
	"synod/ui/internal/widget/overlay"
)

// Request asks which client request to send.
func (s Situation) Request() Action {
	requests := s.Run.Requests()
	if len(requests) == 1 {
		if picker := s.pickClient(requests[0]); picker != nil {
			return picker
		}
	}
	return s.pickRequest(splitCommon(s.Run.View.World.System(), requests))
}

// pickClient returns a picker of all nodes with the role that makes the only possible request, or nil if there is
// just one. The user expects that list, and would otherwise type its number into the request's arguments.
func (s Situation) pickClient(only session.Request) *Picker {
	w := s.Run.View.World
	var choices []engine.Choice
	var options []overlay.Option
	var offers []Offer
	for _, n := range w.System().Nodes() {
		if w.System().Role(n.ID).ID != w.System().Role(only.Choice.From).ID {
			continue
		}

		call := only.Choice
		call.From = n.ID
		option := overlay.Option{Label: s.Run.NodeName(n.ID) + " " + call.Kind}
		offer := Offer{Text: option.Label, Action: Request(only)}
		if err := w.Legal(call); n.ID != only.Choice.From && err != nil {
			option.Style, offer.Action = canvas.Muted, Refusal(narrate.Capitalize(narrate.Clean(err.Error()))+".")
		} else if n.ID != only.Choice.From {
			continue
		}
		choices, options, offers = append(choices, call), append(options, option), append(offers, offer)
	}
	if len(choices) == 1 {
		return nil
	}

	p := newChoicePicker(s.askWhoSends([]session.Request{only}), choices)
	p.Options, p.Cursor = options, slices.Index(choices, only.Choice)
	p.Offers = func() []Offer { return offers[p.Cursor : p.Cursor+1] }
	return p
}

// askWhoSends returns the question of a list of requests, such as "Which proposer?".
func (s Situation) askWhoSends(requests []session.Request) string {
	sys := s.Run.View.World.System()
	role := sys.Role(requests[0].Choice.From)
	if slices.ContainsFunc(requests, func(r session.Request) bool { return sys.Role(r.Choice.From).ID != role.ID }) {
		return "Which node?"
	}
	return "Which " + narrate.Clean(role.Label()) + "?"
}

// NameRequests returns what a run's everyday requests do, such as "propose" or "put or get".
func NameRequests(r *runview.Run) string {
	common, _ := splitCommon(r.View.World.System(), r.Requests())
	var names []string
	for _, r := range common {
		if !slices.Contains(names, r.Choice.Kind) {
			names = append(names, r.Choice.Kind)
		}
	}
	if len(names) == 0 || len(names) > 2 {
		return "request"
	}
	return strings.Join(names, " or ")
}

// splitCommon separates the everyday requests from the rest. Without any, all count as common.
func splitCommon(sys *engine.System, requests []session.Request) (common, rare []session.Request) {
	for _, r := range requests {
		workload := sys.Role(r.Choice.From).Workload
		if workload.Next != nil && (workload.Calls == nil || slices.Contains(workload.Calls, r.Choice.Kind)) {
			common = append(common, r)
		} else {
			rare = append(rare, r)
		}
	}
	if common == nil {
		return rare, nil
	}
	return common, rare
}

// pickRequest asks which of the requests to send. The rare ones are behind a last option.
func (s Situation) pickRequest(requests, rare []session.Request) Action {
	switch len(requests) + len(rare) {
	case 0:
		return noRequests
	case 1:
		return Request(requests[0])
	}
	var choices []engine.Choice
	var options []overlay.Option
	var offers []Offer
	for _, r := range requests {
		option := overlay.Option{Label: s.Run.NodeName(r.Choice.From) + " " + r.Choice.Kind}
		if r.Busy {
			option.Style = canvas.Muted
		}
		choices, options = append(choices, r.Choice), append(options, option)
		offers = append(offers, Offer{Text: option.Label, Action: Request(r)})
	}
	if rare != nil {
		choices, options = append(choices, engine.Choice{}), append(options, overlay.Option{Label: "more…"})
		offers = append(offers, Offer{Text: "other requests", Action: s.pickRequest(rare, nil)})
	}
	p := newChoicePicker(s.askWhoSends(requests), choices)
	p.Options, p.Cursor = options, max(0, slices.IndexFunc(requests, func(r session.Request) bool { return !r.Busy }))
	p.Offers = func() []Offer { return offers[p.Cursor : p.Cursor+1] }
	return p
}

// requestItems returns the items of a node's menu that send a request: those of the host's own
// nodes, and one for the clients that can address it.
func (s Situation) requestItems(host engine.HostID) (items []Offer) {
	w := s.Run.View.World
	sys := w.System()
	var addressed []session.Request
	for _, r := range s.Run.Requests() {
		if sys.HostOf(r.Choice.From) == host {
			items = append(items, Offer{Text: r.Choice.Kind + "…", Action: Request(r)})
		} else if r.Spec.Via != nil {
			servers := r.Spec.Via(w.Node(r.Choice.From))
			if i := slices.IndexFunc(servers, func(id engine.NodeID) bool { return sys.HostOf(id) == host }); i >= 0 {
				r.Choice = withServer(r.Choice, servers[i])
				addressed = append(addressed, r)
			}
		}
	}
	if addressed == nil {
		return items
	}
	return slices.Insert(items, 0, Offer{Text: "send a request here", Action: s.pickRequest(splitCommon(sys, addressed))})
}

// withServer returns a call that ends in "via" and the server; see engine.CallSpec.Via.
func withServer(call engine.Choice, server engine.NodeID) engine.Choice {
	args, _ := engine.SplitVia(call.Args())
	call.Key = strings.Join(append(args, "via", string(server)), " ")
	return call
}
