package pace

import (
	"strings"
	"time"

	"synod/ui/internal/playback/moments"
)

// captionTrack chooses the automatic captions of a schedule, so that each stays long enough to be read.
// A caption that would have to give way too early is not shown at all.
type captionTrack struct {
	shown    *moments.Moment // or nil
	from     int             // the first step that has it
	unread   time.Duration   // how much longer it must stay
	previous *moments.Moment // the one before, which stays instead if shown is withdrawn
	waiting  *moments.Moment // the next, or nil
}

// mayChange reports whether the caption of step i may yet be withdrawn.
func (t *captionTrack) mayChange(i int) bool { return t.unread > 0 && t.from <= i }

// assign sets the caption of the newest of the steps, and holds the picture for it if it is a stop or the
// last step.
func (t *captionTrack) assign(steps []*Step, pauses, isLast bool) {
	st := steps[len(steps)-1]
	m := st.Moment
	switch {
	case st.Text != nil || !st.isForward:
		t.replace(steps, nil)
	case m == nil:
	case m.IsStop() && pauses:
		t.replace(steps, shorten(m, m.Hold()))
		st.Holds[0] = max(st.Holds[0], t.unread)
	case t.unread > 0 && urgencyOf(m) > urgencyOf(t.shown):
		t.replace(steps, shorten(m, 0))
	case t.waiting == nil || urgencyOf(m) >= urgencyOf(t.waiting):
		t.waiting = m
	}
	if t.waiting != nil && (t.unread <= 0 || isLast && urgencyOf(t.waiting) >= urgencyOf(t.shown)) {
		t.replace(steps, shorten(t.waiting, 0))
	}
	st.Caption = t.shown
	t.unread -= st.Length()
	if isLast && t.unread > 0 {
		st.Holds[0] += t.unread
	}
}

// replace shows another caption, or none, from the newest step on.
func (t *captionTrack) replace(steps []*Step, caption *moments.Moment) {
	if t.unread > 0 {
		for _, st := range steps[t.from:] {
			st.Caption = t.previous
		}
		t.shown = t.previous
	}
	*t = captionTrack{shown: caption, from: len(steps) - 1, previous: t.shown}
	if caption != nil {
		t.unread = moments.ReadingTime(CaptionText(caption))
	}
}

// urgencyOf ranks key moments: the caption of a higher one does not wait for that of a lower one.
func urgencyOf(m *moments.Moment) int {
	switch {
	case m.Class() == moments.Violation:
		return 3
	case m.Class() <= moments.Decision:
		return 2
	case m.IsStop():
		return 1
	}
	return 0
}

// shorten returns m with as many sentences of its reason as can be read, after the headline, in that time.
func shorten(m *moments.Moment, limit time.Duration) *moments.Moment {
	short := *m
	for short.Reason != "" && moments.ReadingTime(short.Headline+short.Reason) > limit {
		short.Reason = short.Reason[:strings.LastIndex(short.Reason, ". ")+1]
	}
	return &short
}

// CaptionText returns the headline and the reason of a key moment, or "" for nil.
func CaptionText(m *moments.Moment) string {
	if m == nil {
		return ""
	}
	return strings.TrimSpace(m.Headline + " " + m.Reason)
}
