package whatif

import (
	"synod/engine"
	"synod/ui/internal/freeplay/sim"
	"synod/ui/internal/narrate/recap"
)

// Only tests call these methods. In an export_test.go they would make the tests compile every package above this
// one a second time.

// Calls returns the requests that each run has been given, without their servers and their retries.
func (c *ComparedRuns) Calls() (calls [2][]engine.Choice) {
	for i, s := range [2]*side{c.runs.baseline, c.runs.changed} {
		for _, request := range s.requests {
			call, _ := request.choice.SplitVia()
			calls[i] = append(calls[i], call)
		}
	}
	return calls
}

// ChangedRun returns the end of the run with the faults.
func (c *ComparedRuns) ChangedRun() sim.Fork { return c.runs.changed.Fork }

// AttributedFinding returns the finding for which the marked faults are enough, and whether that is the first. There must be one.
func (c *ComparedRuns) AttributedFinding() (f recap.Finding, isFirst bool) {
	return c.runs.caused[c.runs.attributed].Findings[0], c.runs.attributed == 0
}
