package script

import (
	"cmp"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"synod/engine/timeline"
)

// stepTiming is what follows the fingerprint of a step in simulated time:
//
//	+0.35s seed=7 latency=1s draws=clients=true&loss=0
//
// The seed and the latency are written only where they differ from those of the previous step. In
// other lines, Latency is 0. So is "draws", which is Timing.Keyed.
type stepTiming struct {
	timeline.Timing
	hasTimeOffset       bool // the line has a time such as +0.35s
	hasDraws            bool // the line sets Keyed
	hasSchedulerComment bool // the line sets Keyed and Delayed, as earlier releases did
}

const (
	drawsKey     = "draws="
	noDraws      = "none" // the spelling of an empty Keyed
	drawsExample = "the conditions at the first fault, such as draws=clients=true&loss=0.1"
)

var validDraws = regexp.MustCompile(`^(?:none|clients=(?:true|false)&loss=(?:0(?:\.\d+)?|1)(?:&slow=[\w%+.~-]+)*(?:&since=\d{1,9})?)$`)

// schedulerComment matches a step, its instructions to the scheduler, and any further comment.
var schedulerComment = regexp.MustCompile(`^(.*\S)\s+# scheduler: keyed\[(\S*)\] delayed\[(\S*)\](\s+# .*)?$`)

// cutSchedulerComment removes a comment such as "# scheduler: keyed[loss=0] delayed[]" from the line of a step, and
// stores its two settings in t. Earlier releases wrote them so.
func (t *stepTiming) cutSchedulerComment(line string) string {
	if !strings.Contains(line, "# scheduler: ") || !startsWithWord(line, Verbs()...) {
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
	text, draws, hasDraws := strings.Cut(text, drawsKey)
	if hasDraws {
		t.hasDraws = true
		t.Keyed = strings.TrimPrefix(draws, noDraws)
		text = strings.TrimSpace(text)
		if !validDraws.MatchString(draws) || text == "" {
			return validDraws.MatchString(draws)
		}
	}

	m := timingPattern.FindStringSubmatch(text)
	if m == nil {
		return false
	}
	delaySeconds, delayFraction, seedDigits, latencySeconds, latencyFraction := m[1], m[2], m[3], m[4], m[5]

	t.hasTimeOffset = true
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

// String formats the timing for the end of a step's line: " +0.35s seed=7 latency=1s", or "" for a step that is
// outside simulated time.
func (t stepTiming) String() string { return t.formatTime() + t.formatDraws() }

func (t stepTiming) formatDraws() string {
	if !t.hasDraws {
		return ""
	}
	return " " + drawsKey + cmp.Or(t.Keyed, noDraws)
}

func (t stepTiming) formatTime() string {
	switch {
	case !t.hasTimeOffset:
		return ""
	case t.Latency == 0: // the seed and the latency are the same as in the previous step
		return " +" + formatSeconds(t.Delay)
	}
	return fmt.Sprintf(" +%s seed=%d latency=%s", formatSeconds(t.Delay), t.Seed, formatSeconds(t.Latency))
}

// timingOf returns the timing to write in a recording after the step that led to p. It has up to three parts:
//
//	+0.35s                       the time offset, for every step in simulated time
//	seed=7 latency=1s            only if either differs from the previous step's
//	draws=clients=true&loss=0    likewise
func timingOf(p *timeline.Point) stepTiming {
	current := p.Timing
	previous := p.Parent.Timing

	recorded := stepTiming{Timing: current, hasTimeOffset: current.Timed(), hasDraws: current.Keyed != previous.Keyed}
	if current.Seed == previous.Seed && current.Latency == previous.Latency {
		// A real latency is positive, so zero can mean that this part is left out.
		recorded.Seed = 0
		recorded.Latency = 0
	}
	return recorded
}

// Timing returns the complete timing of the entry's step if it is taken at the point from. A file states a setting
// only where it changes, so the others are inherited from the previous step. The result is zero for a run that uses
// neither simulated time nor scheduler settings. For a Delay entry, it has the settings that apply after it.
func (e *Entry) Timing(from *timeline.Point) timeline.Timing {
	written := e.timing // as far as the entry's line states it
	previous := from.Timing
	complete := written.Timing

	// The scheduler's settings apply with or without simulated time.
	if !written.hasSchedulerComment {
		complete.Delayed = e.listDelayed(from)
		if !written.hasDraws {
			complete.Keyed = previous.Keyed
		}
	}

	// A step without a time offset such as "+0.35s" is outside simulated time, and so has no seed or latency.
	if !written.hasTimeOffset {
		return complete
	}

	if written.Latency <= 0 {
		complete.Seed = previous.Seed
		complete.Latency = previous.Latency
		if !previous.Timed() {
			complete.Latency = defaultLatency
		}
	}
	return complete
}
