package whatif

import (
	"synod/engine"
	"synod/ui/internal/freeplay/sim"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/narrate/recap"
)

// ExplainLateProposal returns why a proposal that has just been made or queued at f comes too late to win. It
// returns "" if the call is no proposal, if a choice need not be final, or if no other value is chosen
// when the run goes on undisturbed.
func ExplainLateProposal(f sim.Fork, call engine.Choice) string {
	if !recap.IsProposal(f.World().System(), call.From) || outlook.Of(f.World()).MayDecideAgain {
		return ""
	}
	from := f.Point
	for recap.ChosenValues(f.World()) == nil && f.Point.Step < from.Step+MaxRequestSteps && f.Step() {
	}
	switch winners := recap.ChosenValues(f.World()); {
	case len(winners) != 1 || winners[0] == call.Args()[0]:
		return ""
	case f.Point == from:
		return winners[0] + " is already chosen, and that is final."
	default:
		return winners[0] + " will be chosen unless you intervene."
	}
}
