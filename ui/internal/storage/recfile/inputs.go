package recfile

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
)

// The inputs at a point are the lines between it and the next step. A recording is append-only, so it takes an input
// back with a further line. This file keeps such lists short, by letting each cancellation remove its line:
//
//	what-if                     what-if
//	| deliver P1>A1             | deliver P1>A1
//	you delay P1>A2      →      you delay P1>A2
//	you delay P1>A3
//	undo delay

// AddInput returns a list of inputs after one more line. It leaves the list intact.
func AddInput(inputs []script.Entry, e script.Entry) []script.Entry {
	inputs = slices.Clone(inputs)
	latest := lastIndexOf(inputs, e.Kind)

	switch {
	case e.Kind == script.WhatIf: // it replaces an earlier one, and precedes the delays that begin it
		return slices.Insert(WithoutKind(inputs, script.WhatIf), 0, e)
	case e.Hides == 0:
		return append(inputs, e)
	case e.Kind == script.Queue && (latest < 0 || inputs[latest].Hides != 0):
		return append(inputs, e) // the request was queued at an earlier point
	case latest < 0:
		return inputs
	}

	inputs = slices.Delete(inputs, latest, latest+1)
	if e.Kind == script.Delay && lastIndexOf(inputs, script.Delay) < 0 {
		return WithoutKind(inputs, script.WhatIf) // nothing departs from the script any more
	}
	return inputs
}

func lastIndexOf(entries []script.Entry, kind script.EntryKind) int {
	for i, e := range slices.Backward(entries) {
		if e.Kind == kind {
			return i
		}
	}
	return -1
}

// OfKind returns the entries of one kind.
func OfKind(entries []script.Entry, kind script.EntryKind) (selected []script.Entry) {
	for i := range entries {
		if entries[i].Kind == kind {
			selected = append(selected, entries[i])
		}
	}
	return selected
}

// WithoutKind returns the entries of all other kinds.
func WithoutKind(entries []script.Entry, kind script.EntryKind) []script.Entry {
	return slices.DeleteFunc(slices.Clone(entries), func(e script.Entry) bool { return e.Kind == kind })
}

// Cancel returns the line that takes back the latest delay or queued request.
func Cancel(kind script.EntryKind) script.Entry {
	return script.Entry{Kind: kind, Hides: script.Undone}
}

// Transition returns the lines that turn one list of inputs into another.
func Transition(have, want []script.Entry) (lines []script.Entry) {
	for _, kind := range []script.EntryKind{script.Delay, script.Queue} {
		old := OfKind(have, kind)
		for _, surplus := range slices.Backward(old[countCommon(old, OfKind(want, kind)):]) {
			if surplus.Hides == 0 {
				lines = append(lines, Cancel(kind))
				have = AddInput(have, Cancel(kind))
			}
		}
	}

	for _, kind := range []script.EntryKind{script.WhatIf, script.Delay, script.Queue} {
		wanted := OfKind(want, kind)
		lines = append(lines, wanted[countCommon(OfKind(have, kind), wanted):]...)
	}
	return lines
}

// countCommon returns the number of lines with which two lists begin alike.
func countCommon(a, b []script.Entry) (n int) {
	for n < min(len(a), len(b)) && formatBare(a[n]) == formatBare(b[n]) {
		n++
	}
	return n
}

func formatBare(e script.Entry) string {
	e.Comment = ""
	return e.String()
}

// IsByUser reports whether an input says more than the timing of its step does. Whenever a recording repeats a step,
// it repeats the delays too, but without their author.
func IsByUser(e script.Entry) bool { return e.Author == script.You || e.Kind != script.Delay }

// FollowsScriptEnd reports whether the inputs of a step begin a what-if after the last step of its script.
func FollowsScriptEnd(inputs []script.Entry) bool {
	return slices.ContainsFunc(inputs, func(e script.Entry) bool { return e.Kind == script.WhatIf && len(e.Rest) == 0 })
}

// ReplaceInputs returns the inputs of a step that had the old ones, and is taken again after the fresh ones. It keeps
// its delays and its what-if, unless the user replaces them. It does not keep its requests, since those do not tell
// branches apart.
func ReplaceInputs(old, fresh []script.Entry) []script.Entry {
	if KeepsDeparture(old, fresh) {
		return append(WithoutKind(old, script.Queue), OfKind(fresh, script.Queue)...)
	}
	return append(WithoutKind(fresh, script.Queue), OfKind(fresh, script.Queue)...)
}

// KeepsDeparture reports whether ReplaceInputs keeps the old delays and the old what-if.
func KeepsDeparture(old, fresh []script.Entry) bool {
	return len(WithoutKind(old, script.Queue)) > 0 && !slices.ContainsFunc(WithoutKind(fresh, script.Queue), IsByUser)
}

// MaxRest is the most steps that a what-if keeps of its script.
const MaxRest = 2000

// WhatIfOf returns the entry for a what-if whose script had the given entries left. It keeps only their steps and
// delays, so that it gives away no narration and no answer.
func WhatIfOf(rest []script.Entry) script.Entry {
	whatIf := script.Entry{Kind: script.WhatIf}
	var delays []script.Entry
	steps := 0
	for _, e := range rest {
		e.Author, e.ByUser, e.Comment = 0, false, ""
		switch {
		case steps == MaxRest:
			return whatIf
		case e.Kind == script.Delay:
			delays = AddInput(delays, e)
		case e.Kind == script.Choose:
			// A time can only follow a fingerprint, which also marks the end of an unusual text.
			e.Printed = e.Printed && (IsTimed(e) || strings.ContainsAny(e.Choice.Text, "#;"))
			whatIf.Rest = append(append(whatIf.Rest, delays...), e)
			delays = nil
			steps++
		}
	}
	return whatIf
}

// IsTimed reports whether e is a step that was recorded with its simulated time.
func IsTimed(e script.Entry) bool { return e.Timing(untimedPoint).Timed() }

// SelectsLatencies reports whether e is the first fault of a run, which selects the random latencies from there on.
func SelectsLatencies(e script.Entry) bool { return e.Timing(untimedPoint).Keyed != "" }

// untimedPoint has no timing that a step could inherit.
var untimedPoint = &timeline.Point{}

// IsEvidentFault reports whether a step is a fault or a repair that no scheduler takes by itself. In simulated time, a
// drop or a timeout may be either, and only the scheduler can tell.
func IsEvidentFault(c engine.Choice, isTimed bool) bool {
	switch c.Verb {
	case engine.CrashHost, engine.RestartHost, engine.DupMsg, engine.CutLink, engine.HealLink, engine.PartitionHosts:
		return true
	}
	return c.Verb == engine.DropMsg && !isTimed
}

// UsersDelay returns the line with which the user delays a delivery.
func UsersDelay(delivery engine.Choice) script.Entry {
	return script.Entry{Kind: script.Delay, Author: script.You, Choice: delivery}
}

// WithLatencyKey returns a delay or a queued request that also states Timing.Keyed for the next step, unless key is "".
func WithLatencyKey(input script.Entry, key string) script.Entry {
	withKey, err := script.ParseEntry("delay A>B draws=" + key)
	if err != nil {
		return input
	}
	withKey.Kind, withKey.Author, withKey.Choice, withKey.Line = input.Kind, input.Author, input.Choice, input.Line
	return withKey
}
