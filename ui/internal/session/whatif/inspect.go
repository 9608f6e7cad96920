package whatif

import (
	"synod/engine"
	"synod/ui/internal/freeplay/sim"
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

// AttributesLead reports whether the faults that are marked as enough are so for the first finding, and not for a later one.
func (c *ComparedRuns) AttributesLead() bool { return c.runs.attributed == 0 }
