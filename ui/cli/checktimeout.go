package cli

import (
	"fmt"
	"time"

	"synod/engine/explore"
	"synod/ui/internal/modelcheck"
)

// defaultTimeout ends an open-ended search. It is a time, because the cost of a state varies a thousandfold with the
// user's program, or with the length of a recording's logs. Tests change it.
var defaultTimeout = 30 * time.Second

// isOpenEnded reports whether nobody has chosen a size at which the search can finish. A program's state is the list
// of its inputs, so with a timer it has no end of states. A recording has the fault model of a running cluster.
func (p *searchPlan) isOpenEnded(sf *searchFlags) bool {
	if p.world.System().Protocol().Outside {
		return !sf.setsLimit()
	}
	isRecording := p.script != nil && p.script.Head.Encoding != 0
	return isRecording && sf.checksProperty && !sf.setsBounds()
}

// startDefaultTimeout makes an open-ended search stop after defaultTimeout, unless stop is called first.
func (p *searchPlan) startDefaultTimeout(sf *searchFlags) (stop func()) {
	if !p.isOpenEnded(sf) {
		return func() {}
	}

	limit := fmt.Errorf("its default limit of %v", defaultTimeout)
	timer := time.AfterFunc(defaultTimeout, func() { sf.stopEarly(limit) })
	return func() { timer.Stop() }
}

// suggestLongerSearch returns the commands with which to go on, if the defaults have ended the search.
func (p *searchPlan) suggestLongerSearch(r *explore.Report, sf *searchFlags) (lines []string) {
	hasTimedOut := p.isOpenEnded(sf) && r.Stop == explore.StopContext && r.Broken == nil && !r.Found
	if p.hasLarger || hasTimedOut {
		lines = append(lines, "To search on: "+sf.rerunCommand([]modelcheck.Flag{{Name: "timeout", Value: "5m"}}))
	}
	if hasTimedOut && p.world.System().Protocol().Outside {
		lines = append(lines, "The random runs of synod own walk reach deeper bugs.")
	}
	return lines
}
