// Package whatif finds out what the user's interventions have changed in a run.
package whatif

import (
	"synod/engine"
	"synod/engine/timeline"
)

// Intervention is the user's last fault or request on the way to a point.
type Intervention struct {
	Noun  string          // such as "drop" or "request"; "" if there is none
	Point *timeline.Point // the step that it took; nil for a request that is still queued
	Fault *timeline.Point // the step that a comparison leaves out, or nil; it may precede Point
}

var nouns = map[engine.Verb]string{
	engine.DropMsg: "drop", engine.DupMsg: "duplicate", engine.CrashHost: "crash", engine.RestartHost: "restart",
	engine.CutLink: "cut", engine.PartitionHosts: "partition", engine.HealLink: "heal", engine.FireTimer: "timeout",
	engine.AdvanceClock: "clock change", engine.CallOp: "request",
}

// Noun returns the name of an intervention that takes the choice c.
func Noun(c engine.Choice) string { return nouns[c.Verb] }

// UndoHint describes what the undo key does, or returns "" if it does nothing.
func (i Intervention) UndoHint() string {
	if i.Noun == "" {
		return ""
	}
	return "undo the " + i.Noun
}

// CompareHint describes the comparison, to follow UndoHint, or returns "" if there is no fault.
func (i Intervention) CompareHint() string {
	switch i.Fault {
	case nil:
		return ""
	case i.Point:
		return "compare with the run without it"
	}
	return "compare with the run without the " + Noun(i.Fault.Choice)
}
