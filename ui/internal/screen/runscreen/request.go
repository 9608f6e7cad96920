package runscreen

import (
	"fmt"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/ui/internal/playback/whatif"
	"synod/ui/internal/screen/intervene"
	"synod/ui/internal/screen/runview"
	"synod/ui/internal/widget/prompt"
	"synod/ui/run"
	"synod/ui/show"
)

const (
	msgClientsOff    = "Automatic clients are now off; {clients} turns them on again."
	msgTooLate       = "Too late for %s: %s {reset} starts over with %[1]s."
	msgRestartedWith = "Started over: %s is the first proposal."
)

// promptRequest asks for the arguments of a request, if it has any, and sends it. It goes to the suggested
// server unless the user types another.
func (s *Screen) promptRequest(r run.Request) tea.Cmd {
	protocol := s.run.View.World.System().Protocol()
	_, server := r.Choice.SplitVia()
	send := func(args string) prompt.Result {
		c, err := engine.ParseChoice("call " + string(r.Choice.From) + " " + r.Choice.Kind + " " + args)
		if err != nil {
			return prompt.Reject(err)
		}
		if _, typed := c.SplitVia(); typed == "" && server != "" && s.run.View.World.System().Knows(c) == nil {
			c = intervene.WithServer(c, server)
		}
		status, err := s.run.Request(c)
		if err != nil {
			return prompt.Reject(err)
		}
		status = putUserFirst(s.run, c, status)
		s.keepPlaying(status)
		return prompt.Result{Status: status}
	}
	if len(r.Spec.Args) == 0 {
		result := send("")
		return s.keepPlaying(result.Status + result.Problem)
	}
	suggested := strings.Join(protocol.NamedCall(r.Choice.Kind, r.Choice.Args()), " ")
	return s.host.OpenPrompt(prompt.Prompt{
		Label: s.run.NodeName(r.Choice.From) + " " + r.Choice.Kind + " ", Value: suggested, Suggested: true, Submit: send, Hint: requestHint(r.Spec),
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

// putUserFirst follows a request that the user has just made or queued. The first one switches the
// automatic clients off. It returns the request's status message with that news.
func putUserFirst(r *runview.Run, call engine.Choice, status string) string {
	hadClients := r.Sim.Clients && !r.HasOwnRequest
	r.Sim.Clients = r.Sim.Clients && !hadClients
	r.HasOwnRequest, r.LateProposal = true, nil
	r.Turn++
	if r.Unscripted && r.SetUpFor == nil && r.Challenge().Challenge == nil {
		if reason := whatif.ExplainLate(r.Sim.Fork(r.Time.Cursor()), call); reason != "" {
			status, r.LateProposal = show.Clean(fmt.Sprintf(msgTooLate, call.Args()[0], reason)), &call
		}
	}
	if hadClients {
		status = strings.TrimSpace(status + " " + msgClientsOff)
	}
	return status
}

// proposeFirst makes a proposal that came too late in another run, at the start of a new one.
func proposeFirst(r *runview.Run, call engine.Choice) (status string) {
	r.Sim.Clients, r.HasOwnRequest = false, true
	if _, err := r.Request(call); err != nil {
		return show.Clean(err.Error())
	}
	return show.Clean(fmt.Sprintf(msgRestartedWith, call.Args()[0]))
}

// awaitsFirstRequest reports whether a cluster does nothing of interest until the user makes a request.
func awaitsFirstRequest(r *runview.Run) bool {
	return r.Unscripted && !r.Sim.Clients && r.View.World.History().Len() == 0 && (r.Running || r.Idle())
}
