package compare

import (
	"slices"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/run"
)

// On the way to the next shared moment, each run stops at the questions of its script. Those of the
// first run are asked first. The second run's are guests of the first run's session, so that keys,
// clicks and votes answer them in the same way.

// currentQuestion returns the question to show: the open one, or else an answered one that the user
// has not moved on from.
func (c *Comparison) currentQuestion() *script.Entry {
	r := c.host.Run()
	if c.validAt != nil || c.pinned != nil && c.pinned.Question == nil {
		return nil
	}
	if q := r.Question(); q != nil {
		return q
	}
	for _, e := range slices.Backward(r.Says()) {
		if e.Kind == script.Ask && !c.dismissed[e] {
			return e
		}
	}
	return nil
}

// heldAt returns the question at which the second run waits on its way to place, or nil.
func (c *Comparison) heldAt(place *timeline.Point) *run.SecondQuestion {
	if c.stoppedAt != c.host.Run().Time.Cursor() || place == nil {
		return nil
	}
	for i, q := range c.second.Questions {
		if q.Step <= place.Step && !c.dismissed[q.Entry] {
			return &c.second.Questions[i]
		}
	}
	return nil
}

// stepQuestions handles a step forward that concerns a question, and reports whether there was one.
// With reveal, an open question is answered instead of skipped.
func (c *Comparison) stepQuestions(reveal bool) bool {
	r := c.host.Run()
	if r.Pose() || reveal && r.Question() != nil && c.host.RevealAnswer() {
		return true
	}
	here := r.Time.Cursor()
	place, moment := c.second.Place(here)
	if moment < 0 {
		return false
	}
	if c.stoppedAt != here { // the user came here by other keys
		for _, q := range c.second.Questions {
			c.dismissed[q.Entry] = c.dismissed[q.Entry] || q.Step < place.Step
		}
	}
	c.stoppedAt, c.viewAt = here, nil
	shown := c.currentQuestion()
	for _, e := range r.Says() {
		c.dismissed[e] = true
	}
	r.AskGuest(nil)
	if c.askSecond() {
		return true
	}
	// The question has hidden the comparison of this moment.
	return shown != nil && c.currentQuestion() == nil && here.Step == c.second.Moments[moment].At[0]
}

// askSecond asks the question at which the second run waits, and reports whether there is one.
func (c *Comparison) askSecond() bool {
	r := c.host.Run()
	place, _ := c.second.Place(r.Time.Cursor())
	q := c.heldAt(place)
	if q != nil {
		r.AskGuest(q.Entry)
	}
	return q != nil
}

// advanceTo moves the first run forward to a step, or to an earlier question of either run.
func (c *Comparison) advanceTo(step int) {
	r := c.host.Run()
	for at := r.Time.Cursor().Step + 1; at <= step; at++ {
		c.seekFirst(at)
		c.stoppedAt = r.Time.Cursor()
		if r.Pose() || r.Question() != nil {
			return
		}
	}
	c.askSecond()
}
