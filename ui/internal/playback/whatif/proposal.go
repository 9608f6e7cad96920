package whatif

import (
	"slices"

	"synod/engine"
	"synod/ui/internal/playback/sim"
)

// isProposal reports whether a call proposes a value in single-value consensus, where the proposer is
// itself a member of the cluster and has no other operation.
func isProposal(sys *engine.System, node engine.NodeID) bool {
	role := sys.Role(node)
	return !role.Client && role.Leads == nil && len(role.Calls) == 1 && len(role.Calls[0].Args) > 0 && role.Calls[0].Args[0].Name == "value"
}

// chosenValue returns the value that single-value consensus has chosen last, or "".
func chosenValue(w *engine.World) string {
	sys := w.System()
	if !slices.ContainsFunc(sys.Nodes(), func(n engine.NodeSpec) bool { return isProposal(sys, n.ID) }) {
		return ""
	}
	for _, kind := range sys.Protocol().Facts {
		if kind.Glyph != "★" {
			continue
		}
		for fact := range w.Facts().Of(kind.ID) {
			return fact.Value
		}
	}
	return ""
}

// ExplainLate returns why a proposal that has just been made or queued at f comes too late to win. It
// returns "" if the call is no proposal, or if no other value is chosen when the run goes on undisturbed.
func ExplainLate(f sim.Fork, call engine.Choice) string {
	if !isProposal(f.World().System(), call.From) {
		return ""
	}
	from := f.Point
	for chosenValue(f.World()) == "" && f.Point.Step < from.Step+MaxRequestSteps && f.Step() {
	}
	switch winner := chosenValue(f.World()); {
	case winner == "" || winner == call.Args()[0]:
		return ""
	case f.Point == from:
		return winner + " is already chosen, and that is final."
	default:
		return winner + " is ahead, and is about to be chosen."
	}
}
