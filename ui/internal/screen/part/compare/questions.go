package compare

import (
	"slices"

	"synod/engine/script"
)

// Each run stops at the questions of its script. Those of the
// first run are asked first. The second run's are guests of the first run's session, so that keys,
// clicks and votes answer them in the same way.

// currentQuestion returns the question to show: the open one, or else an answered one that the user
// has not moved on from.
func (c *SideBySide) currentQuestion() *script.Entry {
	r := c.host.Run()
	if c.validAt != nil || (c.pinned != nil && c.pinned.Question == nil) {
		return nil
	}
	if q := r.Lesson.Question(); q != nil {
		return q
	}
	for _, e := range slices.Backward(r.Lesson.VisibleEntries()) {
		if e.Kind == script.Ask && !c.dismissed[e] {
			return e
		}
	}
	return nil
}

// stepText handles a move forward that shows other text at the same step, and reports whether there
// was any: a question, its answer, or the comparison of a moment that narration or a question has hidden.
func (c *SideBySide) stepText(m move) bool {
	r := c.host.Run()
	if r.Lesson.OpenDeferredQuestion() || (m == nextClick && r.Lesson.HasOpenQuestion() && c.host.RevealAnswer()) {
		return true
	}
	right, moment := c.locateSecond()
	if moment < 0 {
		return false
	}
	now := c.currentPause()
	wasHidden := now.narrating || c.currentQuestion() != nil
	now.narrating = false
	for _, e := range r.Lesson.VisibleEntries() {
		c.dismissed[e] = true
	}
	r.Lesson.AskGuestQuestion(nil)
	if c.askSecond() {
		return true
	}
	return wasHidden && c.currentQuestion() == nil && c.isAtMoment() && c.contrast(right).Question != ""
}

// askSecond asks the next question at the second run's point, and reports whether there is one.
func (c *SideBySide) askSecond() bool {
	p, _ := c.locateSecond()
	for _, q := range c.second.Questions {
		if p != nil && q.Step == p.Step && !c.dismissed[q.Entry] {
			c.host.Run().Lesson.AskGuestQuestion(q.Entry)
			return true
		}
	}
	return false
}
