package moments

import (
	"synod/engine/timeline"
	"synod/ui/internal/playback/delay"
	"synod/ui/internal/playback/explain"
)

// AfterDelays is like At, but includes the messages of a set that the user has delayed at p. A delay is no
// step: it joins the index with the step after it.
func (x *Index) AfterDelays(p *timeline.Point, delayed delay.Set) *Moment {
	return x.locate(p).addDelays(p, delayed).latest
}

// addDelays returns the position at p with a moment for each message of a set that was delayed there.
func (at position) addDelays(p *timeline.Point, delayed delay.Set) position {
	earlier := delay.Set(p.Timing.Delayed)
	for _, c := range delayed.AddedAt(p) {
		m := &Moment{
			Moment: explain.DelayMoment(p.State(), earlier, c),
			First:  p.Step, Stop: p.Step, Step: p.Step, Time: at.time,
			isOfMessage: true, previous: at.latest,
		}
		if m.previous != nil {
			m.index = m.previous.index + 1
		}

		at.latest = m
		earlier = earlier.With(c)
	}
	return at
}
