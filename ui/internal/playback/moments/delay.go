package moments

import (
	"synod/engine/timeline"
	"synod/ui/internal/playback/delay"
	"synod/ui/internal/playback/explain"
)

// AfterDelays returns the latest key moment at p, including the delays that the user has just made there. At does
// not see those yet, because a delay is recorded only with the next step.
func (x *Index) AfterDelays(p *timeline.Point, delayed delay.Set) *Moment {
	return x.locate(p).addDelays(p, delayed).latest
}

// addDelays appends a key moment for each message that the user delayed while the run was at p, and returns the
// new end of the list. Messages in delayed that were held back before p have their moments already.
func (at position) addDelays(p *timeline.Point, delayed delay.Set) position {
	earlier := delay.Set(p.Timing.Delayed)
	for _, delivery := range delayed.AddedAt(p) {
		m := at.linkAfterLatest(explain.DelayMoment(p.State(), earlier, delivery), p.Step)
		m.isOfMessage = true

		at.latest = m
		earlier = earlier.With(delivery)
	}
	return at
}
