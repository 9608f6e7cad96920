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
	msgOneWord       = "The %s must be one word, such as %s."
	msgRestartedWith = "Started over: %s is the first proposal."
)

// promptRequest asks for the arguments of a client request, with those in r as the suggestion, and sends it. A
// request without arguments is sent at once.
func (s *Screen) promptRequest(r run.Request) tea.Cmd {
	if len(r.Spec.Args) == 0 {
		result := s.sendTypedRequest(r.Choice, "")
		return s.keepPlaying(result.Status + result.Problem) // at most one of them is set
	}

	client, operation := r.Choice.From, r.Choice.Kind
	protocol := s.run.View.World.System().Protocol()
	suggestedArgs := protocol.NamedCall(operation, r.Choice.Args()) // with their display names
	return s.host.OpenPrompt(prompt.Prompt{
		Label:     s.run.NodeName(client) + " " + operation + " ",
		Value:     strings.Join(suggestedArgs, " "),
		Suggested: true,
		Hint:      requestHint(r.Spec),
		Submit: func(args string) prompt.Result {
			if problem := checkLastArgument(r.Spec, args); problem != "" {
				return prompt.Result{Problem: problem}
			}
			return s.sendTypedRequest(r.Choice, args)
		},
	})
}

// freeTextArgs are the names of the arguments in which a user may well type several words.
var freeTextArgs = []string{"key", "value", "new", "lock", "message", "op"}

// splitArgs returns the required and the optional arguments of an operation.
func splitArgs(spec *engine.CallSpec) (required, optional []engine.ArgSpec) {
	if i := slices.IndexFunc(spec.Args, func(a engine.ArgSpec) bool { return a.Optional }); i >= 0 {
		return spec.Args[:i], spec.Args[i:]
	}
	return spec.Args, nil
}

func endsInFreeText(args []engine.ArgSpec) bool {
	return len(args) > 0 && slices.Contains(freeTextArgs, args[len(args)-1].Name)
}

// checkLastArgument returns a refusal if the typed key or value has several words, or else "". It ends at the first
// keyword, such as "via". The scenario language would take the 101 in "room 101" for a round, and propose "room".
func checkLastArgument(spec *engine.CallSpec, typed string) string {
	required, optional := splitArgs(spec)
	words := strings.Fields(typed)
	if !endsInFreeText(required) || len(words) <= len(required) {
		return ""
	}

	isKeyword := func(word string) bool {
		return slices.Contains(optional, engine.ArgSpec{Name: word, Optional: true})
	}
	last := len(required) - 1
	end := last + 1
	for end < len(words) && !isKeyword(words[end]) {
		end++
	}
	if end == last+1 {
		return ""
	}

	joined := strings.Trim(strings.Join(words[last:end], "-"), `"'`)
	return show.Clean(fmt.Sprintf(msgOneWord, required[last].Name, joined))
}

// sendTypedRequest sends the suggested client request, but with the arguments that the user has typed. It goes to the
// suggested server, unless the arguments name another, as in "via S2". The status is shown without pausing the run.
func (s *Screen) sendTypedRequest(suggested engine.Choice, args string) prompt.Result {
	request, err := engine.ParseChoice("call " + string(suggested.From) + " " + suggested.Kind + " " + args)
	if err != nil {
		return prompt.Reject(err)
	}

	_, suggestedServer := suggested.SplitVia()
	_, typedServer := request.SplitVia()
	if typedServer == "" && suggestedServer != "" {
		// An invalid request stays as it is, so that the error below is about the text that the user has typed.
		isValid := s.run.View.World.System().Knows(request) == nil
		if isValid {
			request = intervene.WithServer(request, suggestedServer)
		}
	}

	status, err := s.run.Request(request)
	if err != nil {
		return prompt.Reject(err)
	}
	status = recordUserRequest(s.run, request, status)
	s.keepPlaying(status)
	return prompt.Result{Status: status}
}

// requestHint returns the usage of an operation. If it has many options, it names only the server.
func requestHint(spec *engine.CallSpec) string {
	const maxOptions = 2
	required, optional := splitArgs(spec)
	brief := *spec
	brief.Args = required

	switch {
	case spec.Via != nil && len(optional) > maxOptions:
		return show.Usage(&brief) + " [via <node>]" + hintRequest
	case spec.Via == nil && len(optional) > 0 && endsInFreeText(required): // see checkLastArgument
		return show.Usage(&brief) + hintRequest
	}
	return show.Usage(spec) + " · " + spec.Help + hintRequest
}

// recordUserRequest updates the run after the user has made a client request by hand. The first such request
// switches the automatic clients off. A proposal that comes too late to be chosen is remembered, so that starting
// over can repeat it. The result is the request's status message, changed to tell the user of either event.
func recordUserRequest(r *runview.Run, request engine.Choice, status string) string {
	stopsAutomaticClients := r.Sim.Clients && !r.HasOwnRequest
	if stopsAutomaticClients {
		r.Sim.Clients = false
	}
	r.HasOwnRequest = true
	r.LateProposal = nil
	r.Turn++ // marks the run's view as out of date

	// Only free play can start over with the proposal. A script or a challenge starts over with its own steps.
	isFreePlay := r.Unscripted && r.SetUpFor == nil && r.Challenge().Challenge == nil
	if isFreePlay {
		if whyTooLate := whatif.ExplainLate(r.Sim.Fork(r.Time.Cursor()), request); whyTooLate != "" {
			proposedValue := request.Args()[0]
			status = show.Clean(fmt.Sprintf(msgTooLate, proposedValue, whyTooLate))
			r.LateProposal = &request
		}
	}

	if stopsAutomaticClients {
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
