package runscreen

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/ui/canvas"
	"synod/ui/internal/keymap"
	"synod/ui/internal/overlay"
	"synod/ui/internal/prompt"
	"synod/ui/run"
	"synod/ui/show"
)

// requestOrFindNext asks for a client request. During a text search the same key goes to the next match.
func (s *Screen) requestOrFindNext() tea.Cmd {
	if s.run.Found != "" {
		return s.findMatch(1)
	}
	return s.pickRequest(splitCommon(s.run.View.World.System(), s.run.Requests()))
}

// splitCommon separates the everyday requests from the rest. Without any, all count as common.
func splitCommon(sys *engine.System, requests []run.Request) (common, rare []run.Request) {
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
func (s *Screen) pickRequest(requests, rare []run.Request) tea.Cmd {
	switch len(requests) + len(rare) {
	case 0:
		return s.keepPlaying(msgNoCalls)
	case 1:
		return s.promptRequest(requests[0])
	}
	var choices []engine.Choice
	var options []overlay.Option
	var actions []overlay.Action
	for _, r := range requests {
		option := overlay.Option{Label: s.describeRequest(r)}
		if r.Busy {
			option.Style = canvas.Muted
		}
		choices, options = append(choices, r.Choice), append(options, option)
		actions = append(actions, overlay.Action{Key: "enter", Text: option.Label, Run: keymap.With(s.promptRequest, r)})
	}
	if rare != nil {
		choices, options = append(choices, engine.Choice{}), append(options, overlay.Option{Label: "more…"})
		actions = append(actions, overlay.Action{Key: "enter", Text: "other requests", Run: func() tea.Cmd { return s.pickRequest(rare, nil) }})
	}
	p := newChoicePicker("request:", choices)
	p.Options, p.Cursor = options, max(0, slices.IndexFunc(requests, func(r run.Request) bool { return !r.Busy }))
	p.Actions = func() []overlay.Action { return actions[p.Cursor : p.Cursor+1] }
	return s.openPicker(p)
}

// requestItems returns the items of a node's menu that send a request: those of the host's own
// nodes, and one for the clients that can address it.
func (s *Screen) requestItems(host engine.HostID) (items []keymap.Command) {
	w := s.run.View.World
	sys := w.System()
	var addressed []run.Request
	for _, r := range s.run.Requests() {
		if sys.HostOf(r.Choice.From) == host {
			items = append(items, keymap.Command{Name: "request: " + r.Choice.Kind, Run: keymap.With(s.promptRequest, r)})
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
	send := func() tea.Cmd { return s.pickRequest(splitCommon(sys, addressed)) }
	return slices.Insert(items, 0, keymap.Command{Name: "send a request here", Run: send})
}

// withServer returns a call that ends in "via" and the server; see engine.CallSpec.Via.
func withServer(call engine.Choice, server engine.NodeID) engine.Choice {
	args := call.Args()
	if i := slices.Index(args, "via"); i >= 0 {
		args = args[:i]
	}
	call.Key = strings.Join(append(args, "via", string(server)), " ")
	return call
}

func (s *Screen) describeRequest(r run.Request) string {
	return s.run.NodeName(r.Choice.From) + " " + r.Choice.Kind
}

// promptRequest asks for the arguments of a request, if it has any, and sends it.
func (s *Screen) promptRequest(r run.Request) tea.Cmd {
	protocol := s.run.View.World.System().Protocol()
	send := func(args string) prompt.Result {
		c, err := engine.ParseChoice("call " + string(r.Choice.From) + " " + r.Choice.Kind + " " + protocol.Unnamed(args))
		if err != nil {
			return prompt.Reject(err)
		}
		status, err := s.run.Request(c)
		if err != nil {
			return prompt.Reject(err)
		}
		s.keepPlaying(status)
		return prompt.Result{Status: status}
	}
	if len(r.Spec.Args) == 0 {
		result := send("")
		return s.keepPlaying(result.Status + result.Problem)
	}
	return s.host.OpenPrompt(prompt.Prompt{
		Label: s.describeRequest(r) + " ", Value: protocol.Named(r.Choice.Key), Suggested: true, Submit: send,
		Hint: show.Usage(r.Spec) + " · " + r.Spec.Help + hintRequest,
	})
}
