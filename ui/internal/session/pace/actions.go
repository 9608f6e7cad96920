package pace

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/delay"
	"synod/ui/internal/narrate/fault"
)

// This file names the user's actions for the reader of a page, who has no use for their keys.

// DescribeAction returns the fault or the repair in the step to p as a command, such as "Crash A1".
func DescribeAction(p *timeline.Point) string {
	kind := fault.Of(p.Choice.Verb)
	if delay.IsRelease(p) {
		kind = fault.Release
	} else if p.Choice.Verb == engine.Assume {
		kind = fault.Assumption
	}
	return narrate.Capitalize(kind.Verb) + " " + narrate.Clean(NameObject(p.Parent.State(), p.Choice))
}

// NameAction returns the Action of one of the schedule's steps as a command, or "" if it has none.
func (s *Schedule) NameAction(st *Step) string {
	if st.Action == "" {
		return ""
	}
	if message, isDelay := strings.CutPrefix(st.Action, labelKeyPress(fault.Delay, "")); isDelay {
		return narrate.Capitalize(fault.Delay.Verb) + message
	}

	moves := s.first + slices.Index(s.steps, st)
	for s.reader.steps[moves].Action == "" { // an action stays for some steps
		moves--
	}
	return DescribeAction(s.reader.steps[moves].Point)
}
