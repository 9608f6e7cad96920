package runscreen

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/ui/canvas"
	"synod/ui/internal/widget/keymap"
	"synod/ui/internal/widget/overlay"
	"synod/ui/internal/widget/prompt"
	"synod/ui/run"
	"synod/ui/show"
)

// requests has the keys and menu items that send client requests.
type requests struct{ *shared }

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
func (rq *requests) pickRequest(requests, rare []run.Request) tea.Cmd {
	switch len(requests) + len(rare) {
	case 0:
		return rq.keepPlaying(msgNoCalls)
	case 1:
		return rq.promptRequest(requests[0])
	}
	var choices []engine.Choice
	var options []overlay.Option
	var actions []overlay.Action
	for _, r := range requests {
		option := overlay.Option{Label: rq.describeRequest(r)}
		if r.Busy {
			option.Style = canvas.Muted
		}
		choices, options = append(choices, r.Choice), append(options, option)
		actions = append(actions, overlay.Action{Key: "enter", Text: option.Label, Run: keymap.With(rq.promptRequest, r)})
	}
	if rare != nil {
		choices, options = append(choices, engine.Choice{}), append(options, overlay.Option{Label: "more…"})
		actions = append(actions, overlay.Action{Key: "enter", Text: "other requests", Run: func() tea.Cmd { return rq.pickRequest(rare, nil) }})
	}
	p := newChoicePicker(nameOperations(requests)+":", choices)
	p.Options, p.Cursor = options, max(0, slices.IndexFunc(requests, func(r run.Request) bool { return !r.Busy }))
	p.Actions = func() []overlay.Action { return actions[p.Cursor : p.Cursor+1] }
	return rq.openPicker(p)
}

// requestItems returns the items of a node's menu that send a request: those of the host's own
// nodes, and one for the clients that can address it.
func (rq *requests) requestItems(host engine.HostID) (items []keymap.Command) {
	w := rq.run.View.World
	sys := w.System()
	var addressed []run.Request
	for _, r := range rq.run.Requests() {
		if sys.HostOf(r.Choice.From) == host {
			items = append(items, keymap.Command{Name: r.Choice.Kind + "…", Run: keymap.With(rq.promptRequest, r)})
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
	send := func() tea.Cmd { return rq.pickRequest(splitCommon(sys, addressed)) }
	return slices.Insert(items, 0, keymap.Command{Name: "send a request here", Run: send})
}

// withServer returns a call that ends in "via" and the server; see engine.CallSpec.Via.
func withServer(call engine.Choice, server engine.NodeID) engine.Choice {
	args, _ := engine.SplitVia(call.Args())
	call.Key = strings.Join(append(args, "via", string(server)), " ")
	return call
}

func (rq *requests) describeRequest(r run.Request) string {
	return rq.run.NodeName(r.Choice.From) + " " + r.Choice.Kind
}

// promptRequest asks for the arguments of a request, if it has any, and sends it. It goes to the suggested
// server unless the user types another.
func (rq *requests) promptRequest(r run.Request) tea.Cmd {
	protocol := rq.run.View.World.System().Protocol()
	_, server := r.Choice.SplitVia()
	send := func(args string) prompt.Result {
		c, err := engine.ParseChoice("call " + string(r.Choice.From) + " " + r.Choice.Kind + " " + args)
		if err != nil {
			return prompt.Reject(err)
		}
		if _, typed := c.SplitVia(); typed == "" && server != "" && rq.run.View.World.System().Knows(c) == nil {
			c = withServer(c, server)
		}
		status, err := rq.run.Request(c)
		if err != nil {
			return prompt.Reject(err)
		}
		status = putUserFirst(rq.run, c, status)
		rq.keepPlaying(status)
		return prompt.Result{Status: status}
	}
	if len(r.Spec.Args) == 0 {
		result := send("")
		return rq.keepPlaying(result.Status + result.Problem)
	}
	suggested := strings.Join(protocol.NamedCall(r.Choice.Kind, r.Choice.Args()), " ")
	return rq.host.OpenPrompt(prompt.Prompt{
		Label: rq.describeRequest(r) + " ", Value: suggested, Suggested: true, Submit: send, Hint: requestHint(r.Spec),
	})
}

// requestHint returns the usage of an operation. If it has many options, it names only the server.
func requestHint(spec *engine.CallSpec) string {
	const maxOptions = 2
	brief := *spec
	brief.Args = slices.DeleteFunc(slices.Clone(spec.Args), func(a engine.ArgSpec) bool { return a.Optional })
	if spec.Via != nil && len(spec.Args)-len(brief.Args) > maxOptions {
		return show.Usage(&brief) + " [via <node>]" + hintRequest
	}
	return show.Usage(spec) + " · " + spec.Help + hintRequest
}
