package runscreen

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/ui/internal/playback/whatif"
	"synod/ui/internal/screen/runview"
	"synod/ui/run"
	"synod/ui/show"
)

const (
	msgClientsOff    = "Automatic clients are now off; {clients} turns them on again."
	msgTooLate       = "Too late for %s: %s {reset} starts over with %[1]s."
	msgRestartedWith = "Started over: %s is the first proposal."
)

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

// nameOperations returns what the requests do, such as "propose" or "put or get".
func nameOperations(requests []run.Request) string {
	var names []string
	for _, r := range requests {
		if !slices.Contains(names, r.Choice.Kind) {
			names = append(names, r.Choice.Kind)
		}
	}
	if len(names) == 0 || len(names) > 2 {
		return "request"
	}
	return strings.Join(names, " or ")
}
