package compare

import (
	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/session/adapt"
)

// FinishRequests gives the second run steps of its own, if adapt.FinishRequests does.
func (c *SideBySide) FinishRequests(protocols script.Registry) {
	c.adapted = adapt.FinishRequests(c.host.Run().Session, c.second, protocols)
	c.view.Title[1] = c.second.Title
}

// mirrorOnAdapted returns the counterpart of p in the adapted run, which repeats the steps that leave the script.
func (c *SideBySide) mirrorOnAdapted(p *timeline.Point) timeline.Beat {
	beat, isKnown := c.mirrored[p]
	if isKnown {
		return beat
	}

	beat = timeline.Beat{Left: p, First: c.second.Pairs.At(p).First}
	beat.Right, _ = c.second.LocateInMoments(p)
	if beat.Right == nil {
		c.adapted.Jump(c.mirrorOnAdapted(p.Parent).Right)
		err := c.repeatStep(p)
		beat.Right, beat.Missed, beat.Still = c.adapted.Cursor(), err, err != nil
	}
	c.mirrored[p] = beat
	return beat
}

// repeatStep takes p's step in the adapted run. A client's answer may need more replies there than the first run has
// delivered, so the messages between servers arrive first, as far as necessary.
func (c *SideBySide) repeatStep(p *timeline.Point) error {
	start := c.adapted.Cursor()
	isForClient := func(to engine.NodeID) bool { return start.State().System().Role(to).Client }

	var replies []*engine.Message
	if to := p.Choice.To; p.Choice.Verb == engine.DeliverMsg && start.State().History().Pending(to) != nil && isForClient(to) {
		_, replies = start.State().Drain(func(m *engine.Message) bool { return !isForClient(m.To) })
	}

	for i := 0; ; i++ {
		choice, err := c.adapted.Cursor().State().Match(p.Parent.State(), p.Choice)
		if err == nil {
			_, err = c.adapted.Take(choice)
			return err
		}
		if i == len(replies) {
			c.adapted.Jump(start)
			return err
		}
		_, _ = c.adapted.Take(replies[i].Choice(engine.DeliverMsg)) // a FIFO link may hold it back
	}
}
