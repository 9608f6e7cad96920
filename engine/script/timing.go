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
	present         bool
	hasInstructions bool // the line sets Keyed and Delayed
}

// instructionsPattern matches a step, its instructions to the scheduler, and any further comment.
var instructionsPattern = regexp.MustCompile(`^(.*\S)\s+# scheduler: keyed\[(\S*)\] delayed\[(\S*)\](\s+# .*)?$`)

// cutInstructions parses the instructions to the scheduler, and returns the line without them.
func (t *stepTiming) cutInstructions(line string) string {
	if !strings.Contains(line, "# scheduler: ") || !startsWithWord(line, engine.Verbs()...) {
		return line
	}
	m := instructionsPattern.FindStringSubmatch(line)
	if m == nil || recordedMessage.MatchString(line) {
		return line
	}

	before, keyed, delayed, after := m[1], m[2], m[3], m[4]
	t.hasInstructions = true
	t.Keyed = keyed
	t.Delayed = delayed
	return before + after
}

// formatInstructions returns the comment that cutInstructions parses, or "".
func (t stepTiming) formatInstructions() string {
	if !t.hasInstructions {
		return ""
	}
	return formatComment("scheduler: keyed[" + t.Keyed + "] delayed[" + t.Delayed + "]")
}

// defaultLatency, in milliseconds, applies if a file's first timed step names none.
const defaultLatency = 1000

const secondsPattern = `(\d{1,9})(?:\.(\d{1,3}))?s`

var timingPattern = regexp.MustCompile(`^\+` + secondsPattern + `(?:\s+seed=(\d+)\s+latency=` + secondsPattern + `)?$`)

// parse parses the text after a fingerprint, and reports whether it is a valid timing.
func (t *stepTiming) parse(text string) bool {
	m := timingPattern.FindStringSubmatch(text)
	if m == nil {
		return false
	}

	t.present = true
	t.Delay = toMilliseconds(m[1], m[2])
	if hasSeed := m[3] != ""; !hasSeed { // "+0.35s" may be followed by "seed=7 latency=1s"
		return true
	}

	seed, err := strconv.ParseUint(m[3], 10, 64)
	t.Seed = seed
	t.Latency = toMilliseconds(m[4], m[5])
	return err == nil && t.Timed()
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
	case !t.present:
		return ""
	case t.Latency == 0:
		return " +" + formatSeconds(t.Delay)
	}
	return fmt.Sprintf(" +%s seed=%d latency=%s", formatSeconds(t.Delay), t.Seed, formatSeconds(t.Latency))
}

// timingOf returns what a recording writes about the timing of the step to p.
func timingOf(p *timeline.Point) stepTiming {
	t, before := p.Timing, p.Parent.Timing
	if t.Seed == before.Seed && t.Latency == before.Latency {
		t.Seed, t.Latency = 0, 0 // they are written only where they change
	}
	hasNewInstructions := t.Keyed != before.Keyed || t.Delayed != before.Delayed
	return stepTiming{Timing: t, present: p.Timing.Timed(), hasInstructions: hasNewInstructions}
}

// Timing returns the timing of the entry's step if it is taken at the point from. It is zero unless
// the step was recorded in simulated time, or under instructions to the scheduler.
func (e *Entry) Timing(from *timeline.Point) timeline.Timing {
	// A file states the instructions, the seed and the latency only where they change.
	t := e.timing.Timing
	if !e.timing.hasInstructions {
		t.Keyed = from.Timing.Keyed
		t.Delayed = from.Timing.Delayed
	}

	statesOnlyDelay := e.timing.present && !t.Timed() // "+0.35s", without "seed=7 latency=1s"
	if statesOnlyDelay {
		t.Seed = from.Timing.Seed
		t.Latency = from.Timing.Latency
		if !t.Timed() { // the previous step has no latency either
			t.Latency = defaultLatency
		}
	}
	return t
}
