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

// DelayComment returns the comment that lists the messages that the user has delayed since the last step. If the delay
// departs from a script, stepsLeft is the number of steps that the script had left. Otherwise it is NoWhatIf.
func DelayComment(delayed string, stepsLeft int) script.Entry {
	text := "scheduler: delayed[" + delayed + "]"
	if stepsLeft != NoWhatIf {
		text += " " + WhatIf(stepsLeft).Text
	}
	return script.Entry{Kind: script.Comment, Text: text}
}

// IsDelayComment reports whether e is a comment that lists the messages that the user has delayed since the last step.
func IsDelayComment(e script.Entry) bool {
	return e.Kind == script.Comment && pendingComment.MatchString(e.Text)
}

// ParseDelayComment is the inverse of DelayComment, for an entry of which IsDelayComment is true.
func ParseDelayComment(e script.Entry) (delayed string, stepsLeft int) {
	m := pendingComment.FindStringSubmatch(e.Text)
	delayed, whatIf := m[1], m[2]

	stepsLeft, _ = ParseWhatIf(script.Entry{Kind: script.Comment, Text: whatIf}) // NoWhatIf if that part is missing
	return delayed, stepsLeft
}

// isWhatIf reports whether e is the comment that marks the start of a what-if.
func isWhatIf(e script.Entry) bool {
	_, ok := ParseWhatIf(e)
	return ok
}

// IsAboutStep reports whether e is a comment about the preceding step: who has caused it, or that it starts a what-if.
func IsAboutStep(e script.Entry) bool {
	return isWhatIf(e) || isComment(&e, ScriptedFault) || isComment(&e, OwnStep)
}

// IsInputComment reports whether e is a comment that records the user's input: who took a step, where a what-if
// begins, or which messages are delayed. Unlike an author's comment, it affects a replay.
func IsInputComment(e script.Entry) bool { return IsAboutStep(e) || IsDelayComment(e) }

// findNeededDelays returns, by point, the "delayed[...]" comments that a copy of the script must keep. Such a comment
// records that the user has delayed messages. It becomes obsolete once the user releases them, or once the next
// step records the same delays in its timing.
func findNeededDelays(events []script.Event) map[*timeline.Point]*script.Entry {
	needed := map[*timeline.Point]*script.Entry{}
	for _, ev := range events {
		p := ev.Point
		isDelayComment := IsDelayComment(*ev.Entry)
		isStepAfterDelay := ev.Entry.Kind == script.Choose && needed[p.Parent] != nil

		switch {
		case isDelayComment:
			if delayed, _ := ParseDelayComment(*ev.Entry); delayed != "" {
				needed[p] = ev.Entry
			} else { // an empty list releases the messages
				delete(needed, p)
			}

		case isStepAfterDelay:
			delayed, _ := ParseDelayComment(*needed[p.Parent])
			if strings.HasSuffix(p.Timing.Delayed, delayed) { // the step's list may start with older delays
				delete(needed, p.Parent)
			}
		}
	}
	return needed
}
