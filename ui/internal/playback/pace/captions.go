package pace

import (
	"strings"
	"time"

	"synod/ui/internal/playback/explain"
	"synod/ui/internal/playback/moments"
)

// captionTrack chooses the automatic captions of a schedule, so that each stays long enough to be read.
// A caption that would have to give way too early is not shown at all, unless it is essential: then the
// picture waits for it.
type captionTrack struct {
	shown       *moments.Moment // or nil
	isEssential bool            // shown is never withdrawn
	from        int             // the first step that has it
	unread      time.Duration   // how much longer it must stay
	previous    *moments.Moment // the one before, which stays instead if shown is withdrawn
	waiting     *moments.Moment // the next, or nil
}

// mayChange reports whether step i may yet lose its caption, or get a longer hold.
func (t *captionTrack) mayChange(i int) bool { return t.unread > 0 && t.from <= i }

// assign sets the caption of the newest of the steps, and holds the picture for it if it is the last step. held is the
// caption for which a hold begins at that step, or nil.
func (t *captionTrack) assign(steps []*Step, held *moments.Moment, isLast bool) {
	st := steps[len(steps)-1]
	m := st.Moment
	switch {
	case st.Text != nil || !st.isForward:
		t.replace(steps, nil)
	case m == nil:
	case held != nil:
		t.replace(steps, held)
		t.isEssential = true
	case hasEssentialMoment(st):
		t.replace(steps, shorten(m, 0))
		t.isEssential = true
	case t.unread > 0 && !t.isEssential && urgencyOf(m) > urgencyOf(t.shown):
		t.replace(steps, shorten(m, 0))
	case t.waiting == nil || urgencyOf(m) >= urgencyOf(t.waiting):
		t.waiting = m
	}
	if t.waiting != nil && (t.unread <= 0 || (isLast && !t.isEssential && urgencyOf(t.waiting) >= urgencyOf(t.shown))) {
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
	if t.unread > 0 && t.isEssential {
		steps[t.from].Holds[0] += t.unread
	} else if t.unread > 0 {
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

// hasEssentialMoment reports whether a clip would lose its point without the caption of a step: a violation,
// a deliberate fault, a decision, or a rule that its protocol declares prominent, such as an adoption.
func hasEssentialMoment(st *Step) bool {
	switch m := st.Moment; {
	case st.Action != "":
		return true
	case m.Routine:
		return false
	case m.Class() <= moments.Decision, m.Kind == explain.Fault && !st.isTimed():
		return true
	}
	rule := st.Point.State().Protocol().Rule(st.Moment.ID)
	return rule != nil && rule.Prominent
}

// urgencyOf ranks the other key moments: the caption of a higher one does not wait for that of a lower one.
func urgencyOf(m *moments.Moment) int {
	if m.IsStop() {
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
