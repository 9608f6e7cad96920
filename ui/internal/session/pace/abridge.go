package pace

import (
	"cmp"
	"slices"
	"time"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/narrate/moments"
	"synod/ui/internal/narrate/recap"
)

// This file shortens a long animation. Its events are what the author has done or written, and the first results of that.
// They keep their captions and their times. The routine between two events may give way to a notice that counts it.

const (
	// targetLength is the length to which an animation is shortened, if its steps alone take longer.
	targetLength = time.Minute
	// minSkipped is the length of the shortest stretch that is worth a notice.
	minSkipped = 8 * time.Second
	// A stretch of fewer than minSkippedSteps explains the next event, so only a run beyond longRun loses it.
	minSkippedSteps, longRun = 10, 3 * time.Minute
	// maxOwnRequests is how many requests of the author's are events, from one fault or repair to the next.
	maxOwnRequests = 3
)

// StepRange is the steps of a run from First to Last.
type StepRange struct{ First, Last int }

// abridge skips stretches of routine, the longest first, until the schedule is short enough or has none left.
func (s *Schedule) abridge(kept StepRange) {
	whole := lengthOf(s.Steps())
	if whole <= targetLength {
		return
	}

	stretches := s.listRoutine(kept)
	slices.SortStableFunc(stretches, func(a, b []*Step) int { return cmp.Compare(lengthOf(b), lengthOf(a)) })
	for _, stretch := range stretches {
		isSkippable := lengthOf(stretch) >= minSkipped && (len(stretch) >= minSkippedSteps || whole > longRun)
		if excess := s.Length() - targetLength; excess > 0 && isSkippable {
			skip(chooseTail(stretch, max(excess, minSkipped)))
		}
	}
}

// chooseTail returns the shortest end of a stretch that takes so long and interrupts no caption, or else all of it.
func chooseTail(stretch []*Step, length time.Duration) []*Step {
	for i := len(stretch) - 1; i > 0; i-- {
		length -= stretch[i].Length()
		before, after := stretch[i-1].Caption, stretch[i].Caption
		continuesCaption := before != nil && after != nil && before.First == after.First
		if length <= 0 && len(stretch)-i >= minSkippedSteps && !continuesCaption {
			return stretch[i:]
		}
	}
	return stretch
}

func lengthOf(steps []*Step) (length time.Duration) {
	for _, st := range steps {
		length += st.Length()
	}
	return length
}

// listRoutine returns the stretches between the events, among which are the kept steps. Each begins once the event's
// caption has been read.
func (s *Schedule) listRoutine(kept StepRange) (stretches [][]*Step) {
	hasActions := slices.ContainsFunc(s.steps, func(st *Step) bool { return st.Action != "" })
	finder := eventFinder{seen: map[string]bool{}, keepsLessons: !hasActions}
	var caption *moments.Moment
	var unread time.Duration

	from := 0
	for i, st := range s.steps {
		isKept := kept.First <= st.Point.Step && st.Point.Step <= kept.Last
		if finder.visit(st) || i == 0 || isKept {
			stretches = append(stretches, s.steps[from:i])
			caption, unread = st.Caption, readingTime(st.Caption)
		}
		if isKept || (unread > 0 && st.Caption == caption) {
			from = i + 1
		}
		unread -= st.Length()
	}

	// Without a closing, the last step is the ending, which must not give way to a notice.
	end := len(s.steps)
	if s.closingTime == 0 {
		end = max(from, end-1)
	}
	return append(stretches, s.steps[from:end])
}

// eventFinder picks the events among consecutive steps.
type eventFinder struct {
	seen         map[string]bool // the IDs of the decisions and prominent rules so far
	keepsLessons bool            // the run has no fault, so the opening of its cluster is its point

	// Since the last fault, repair or jump:
	ownRequests   int
	awaitsSuccess bool
	hasFailure    bool
}

// visit reports whether st is an event.
func (f *eventFinder) visit(st *Step) bool {
	if st.hasAction || st.isJump {
		*f = eventFinder{seen: f.seen, awaitsSuccess: true}
		return true
	}
	if st.Text != nil || st.hasHeading || !st.isTimed() {
		return true
	}

	if st.TellsRequest && !st.isAutomatic && f.ownRequests < maxOwnRequests {
		f.ownRequests++
		f.awaitsSuccess, f.hasFailure = true, false
		return true
	}
	return st.Moment != nil && st.Caption != nil && st.Caption.First == st.Moment.First && f.isNews(st)
}

// isNews reports whether the key moment of st is an event.
func (f *eventFinder) isNews(st *Step) bool {
	m := st.Moment
	isNews := m.Kind == explain.Violation || st.changesLeader()
	if m.IsDecision() || st.hasProminentRule() || (f.keepsLessons && m.IsLesson) {
		isNews = isNews || !f.seen[m.ID]
		f.seen[m.ID] = true
	}

	switch ended, failed := CountResults(st.Point.Parent, st.Point); {
	case failed > 0:
		isNews = isNews || !f.hasFailure
		f.hasFailure = true
	case ended > 0:
		isNews = isNews || f.awaitsSuccess
		f.awaitsSuccess = false
	}
	return isNews
}

// skip takes the time from a stretch of steps, and gives the last one a notice.
func skip(stretch []*Step) {
	last := stretch[len(stretch)-1]
	travel := last.Travel - last.slow.length() + last.slow.advance // at normal speed
	for _, st := range stretch {
		st.Holds[0], st.Travel, st.slow = 0, 0, hold{}
	}

	skipped := narrate.FormatSteps(len(stretch))
	if failed := countFailed(last.Point) - countFailed(stretch[0].Point.Parent); failed > 0 {
		skipped += ", with " + prose.Count(failed, "failed request", "failed requests")
	}
	notice := explain.Moment{Kind: explain.Declared, Headline: "Skipped " + skipped + "."}

	last.Caption = &moments.Moment{Moment: notice, Step: last.Point.Step}
	last.Action = ""
	last.Travel = travel
	last.Holds[0] = max(stillTime, readingTime(last.Caption)-travel)
}

// countFailed returns how many requests have failed up to p. One that fails again when it is retried counts once.
func countFailed(p *timeline.Point) int {
	return len(recap.ListRequests(p.State()).Select(recap.Request.HasFailed))
}

// CountResults returns how many operations have ended between two points of a line, and how many of them without success.
func CountResults(from, to *timeline.Point) (ended, failed int) {
	before := from.State().History()
	endedBefore := before.Len() - len(before.AllPending())
	for op := range to.State().History().Recent() {
		if op.Outcome == engine.Pending {
			continue
		}
		if op.ReturnIndex() <= endedBefore {
			break
		}

		ended++
		if op.Outcome != engine.OK {
			failed++
		}
	}
	return ended, failed
}
