package script

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
)

// stepTiming is the timing that follows the fingerprint of a step in simulated time:
//
//	+0.35s seed=7 latency=1s
//
// The seed and the latency are written only where they differ from those of the previous step. In
// other lines, Latency is 0. So are the instructions to the scheduler, as a comment, which every
// release can read:
//
//	# scheduler: keyed[clients=on&loss=0] delayed[P1>A2:accept:3f2a91c0]
type stepTiming struct {
	timeline.Timing
	hasDelay            bool
	hasSchedulerComment bool // the line sets Keyed and Delayed
}

// schedulerComment matches a step, its instructions to the scheduler, and any further comment.
var schedulerComment = regexp.MustCompile(`^(.*\S)\s+# scheduler: keyed\[(\S*)\] delayed\[(\S*)\](\s+# .*)?$`)

// cutSchedulerComment removes a comment such as "# scheduler: keyed[loss=0] delayed[]" from the line of a step, and
// stores its two settings in t. Recordings keep these settings in a comment so that older releases ignore them.
func (t *stepTiming) cutSchedulerComment(line string) string {
	if !strings.Contains(line, "# scheduler: ") || !startsWithWord(line, engine.Verbs()...) {
		return line
	}
	m := schedulerComment.FindStringSubmatch(line)
	if m == nil || recordedMessage.MatchString(line) { // the text of a message may look like the comment
		return line
	}

	step, keyed, delayed, otherComment := m[1], m[2], m[3], m[4]
	t.hasSchedulerComment = true
	t.Keyed = keyed
	t.Delayed = delayed
	return step + otherComment
}

// formatSchedulerComment returns the comment that records the scheduler's settings, or "" if the step has none.
func (t stepTiming) formatSchedulerComment() string {
	if !t.hasSchedulerComment {
		return ""
	}
	return formatComment("scheduler: keyed[" + t.Keyed + "] delayed[" + t.Delayed + "]")
}

// defaultLatency, in milliseconds, applies if a file's first timed step names none.
const defaultLatency = 1000

const secondsPattern = `(\d{1,9})(?:\.(\d{1,3}))?s`

var timingPattern = regexp.MustCompile(`^\+` + secondsPattern + `(?:\s+seed=(\d+)\s+latency=` + secondsPattern + `)?$`)

// parse reads a timing such as "+0.35s" or "+0.35s seed=7 latency=1s" into t, and reports whether it is valid.
func (t *stepTiming) parse(text string) bool {
	m := timingPattern.FindStringSubmatch(text)
	if m == nil {
		return false
	}
	delaySeconds, delayFraction, seedDigits, latencySeconds, latencyFraction := m[1], m[2], m[3], m[4], m[5]

	t.hasDelay = true
	t.Delay = toMilliseconds(delaySeconds, delayFraction)
	if seedDigits == "" {
		return true
	}

	seed, err := strconv.ParseUint(seedDigits, 10, 64)
	t.Seed = seed
	t.Latency = toMilliseconds(latencySeconds, latencyFraction)
	return err == nil && t.Latency > 0
}

// toMilliseconds converts the digits before and after the decimal point of a number of seconds.
func toMilliseconds(whole, fraction string) int64 {
	n, _ := strconv.ParseInt(whole+(fraction + "000")[:3], 10, 64)
	return n
}

func formatSeconds(milliseconds int64) string {
	text := fmt.Sprintf("%d.%03d", milliseconds/1000, milliseconds%1000)
	return strings.TrimSuffix(strings.TrimRight(text, "0"), ".") + "s"
}

// String formats the timing with a leading space, or returns "" if there is none.
func (t stepTiming) String() string {
	switch {
	case !t.hasDelay:
		return ""
	case t.Latency == 0:
		return " +" + formatSeconds(t.Delay)
	}
	return fmt.Sprintf(" +%s seed=%d latency=%s", formatSeconds(t.Delay), t.Seed, formatSeconds(t.Latency))
}

// timingOf returns the timing to record for the step that led to p. A recording leaves out the settings that are
// the same as in the previous step.
func timingOf(p *timeline.Point) stepTiming {
	current := p.Timing
	previous := p.Parent.Timing

	// The delay since the previous step is written for every step in simulated time.
	recorded := stepTiming{Timing: current, hasDelay: current.Timed()}

	// The seed and the latency are written as a pair. Zero means that the pair is left out.
	if current.Seed == previous.Seed && current.Latency == previous.Latency {
		recorded.Seed = 0
		recorded.Latency = 0
	}

	// The scheduler's settings need a flag instead, because a change to "" must be written too.
	recorded.hasSchedulerComment = !haveSameSchedulerSettings(current, previous)
	return recorded
}

// haveSameSchedulerSettings reports whether two steps agree in how the scheduler draws random durations (Keyed) and
// in which messages it holds back (Delayed).
func haveSameSchedulerSettings(a, b timeline.Timing) bool {
	return a.Keyed == b.Keyed && a.Delayed == b.Delayed
}

// Timing returns the complete timing of the entry's step if it is taken at the point from. A file states a setting
// only where it changes, so the others are inherited from the previous step. The result is zero for a run that uses
// neither simulated time nor scheduler settings.
func (e *Entry) Timing(from *timeline.Point) timeline.Timing {
	t := e.timing.Timing
	previous := from.Timing

	// Keyed and Delayed are the scheduler's settings, which apply with or without simulated time.
	if !e.timing.hasSchedulerComment {
		t.Keyed = previous.Keyed
		t.Delayed = previous.Delayed
	}

	// A step without a time such as "+0.35s" is outside simulated time, and so has no seed or latency.
	if !e.timing.hasDelay {
		return t
	}

	if omitsSeedAndLatency := t.Latency <= 0; omitsSeedAndLatency {
		t.Seed = previous.Seed
		t.Latency = previous.Latency
		if !previous.Timed() {
			t.Latency = defaultLatency
		}
	}
	return t
}
