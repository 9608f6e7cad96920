package recfile

import (
	"regexp"
	"strconv"
	"strings"

	"synod/engine/script"
	"synod/engine/timeline"
)

// The comments that name the author of the step before them, where its verb and timing would mislead.
const (
	ScriptedFault = "this fault is part of the scenario"
	OwnStep       = "the user took this step"
)

// NoWhatIf stands for the steps left in a script where no what-if begins.
const NoWhatIf = -1

var (
	whatIfComment  = regexp.MustCompile(`^what-if: steps left in the script: (\d{1,9})$`)
	pendingComment = regexp.MustCompile(`^scheduler: delayed\[(\S*)\](?: (what-if: .*))?$`)
)

// WhatIf returns the comment that marks the step before it as the start of a what-if, in which the user departs
// from a script that still had stepsLeft steps.
func WhatIf(stepsLeft int) script.Entry {
	return script.Entry{Kind: script.Comment, Text: "what-if: steps left in the script: " + strconv.Itoa(stepsLeft)}
}

// ParseWhatIf is the inverse of WhatIf.
func ParseWhatIf(e script.Entry) (stepsLeft int, ok bool) {
	m := whatIfComment.FindStringSubmatch(e.Text)
	if e.Kind != script.Comment || m == nil {
		return NoWhatIf, false
	}
	stepsLeft, _ = strconv.Atoi(m[1]) // the pattern admits only small numbers
	return stepsLeft, true
}

// Pending returns the comment that lists the messages that the user has delayed since the last step. It
// replaces any earlier one at its point.
func Pending(delayed string, stepsLeft int) script.Entry {
	text := "scheduler: delayed[" + delayed + "]"
	if stepsLeft != NoWhatIf {
		text += " " + WhatIf(stepsLeft).Text
	}
	return script.Entry{Kind: script.Comment, Text: text}
}

// IsPending reports whether e is a comment that lists the messages that the user has delayed since the last step.
func IsPending(e script.Entry) bool {
	return e.Kind == script.Comment && pendingComment.MatchString(e.Text)
}

// ParsePending is the inverse of Pending, for an entry of which IsPending is true.
func ParsePending(e script.Entry) (delayed string, stepsLeft int) {
	m := pendingComment.FindStringSubmatch(e.Text)
	delayed, whatIf := m[1], m[2]

	stepsLeft, _ = ParseWhatIf(script.Entry{Kind: script.Comment, Text: whatIf}) // NoWhatIf if that part is missing
	return delayed, stepsLeft
}

// IsAboutStep reports whether e says who has caused the step before it, or that a what-if begins with it.
func IsAboutStep(e script.Entry) bool {
	_, isWhatIf := ParseWhatIf(e)
	return isWhatIf || (e.Kind == script.Comment && (e.Text == ScriptedFault || e.Text == OwnStep))
}

// IsOfInputs reports whether e is a comment that records the user's input: who took a step, where a what-if
// begins, or which messages are delayed. Unlike an author's comment, it affects a replay.
func IsOfInputs(e script.Entry) bool { return IsAboutStep(e) || IsPending(e) }

// findOpenDelays returns, by point, the comments about delayed messages that are still needed at the end of a
// script. Such a comment becomes obsolete if the user releases the messages, or if the timing of a step from that
// point records the same delays.
func findOpenDelays(events []script.Event) map[*timeline.Point]*script.Entry {
	open := map[*timeline.Point]*script.Entry{}
	for _, ev := range events {
		p := ev.Point
		switch {
		case IsPending(*ev.Entry):
			open[p] = ev.Entry
			if delayed, _ := ParsePending(*ev.Entry); delayed == "" { // an empty list releases the messages
				delete(open, p)
			}

		case ev.Entry.Kind == script.Choose && open[p.Parent] != nil:
			// A step lists the newest delays last.
			delayed, _ := ParsePending(*open[p.Parent])
			if strings.HasSuffix(p.Timing.Delayed, delayed) {
				delete(open, p.Parent)
			}
		}
	}
	return open
}
