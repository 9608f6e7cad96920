// Package whatif finds out what the user's interventions have changed in a run.
package whatif

import (
	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/playback/explain"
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

// Describe returns a phrase such as "the drop of P1's Prepare to A1". w is the state before c.
func Describe(w *engine.World, c engine.Choice) string {
	protocol, phrase := w.Protocol(), "the "+Noun(c)
	switch {
	case c.Verb == engine.CallOp:
		return nameRequest(w, &engine.Op{Client: c.From, Name: c.Kind, Args: c.Args()})
	case c.Verb.OfMessage():
		return phrase + " of " + NameMessage(w, c)
	case c.To != "":
		return phrase + " between " + protocol.NodeName(c.From) + " and " + protocol.NodeName(c.To)
	case c.From != "":
		return phrase + " of " + protocol.NodeName(c.From)
	}
	return phrase
}

// NameMessage returns the message that a choice in w acts on, such as "P1's Prepare to A1".
func NameMessage(w *engine.World, c engine.Choice) string {
	protocol, kind := w.Protocol(), c.Kind
	if _, step, err := w.Take(c); err == nil {
		kind = explain.NameKind(w.System(), step.Taken)
	}
	return protocol.NodeName(c.From) + "'s " + kind + " to " + protocol.NodeName(c.To)
}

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
