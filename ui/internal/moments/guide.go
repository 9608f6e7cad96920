package moments

import (
	"slices"
	"strings"
	"time"

	"synod/engine/script"
	"synod/engine/timeline"
)

// Guide supplies the pauses, captions and chapters with which an export explains a run whose author
// has not.
type Guide struct {
	stops       map[*timeline.Point]*Moment
	isNarrated  bool
	hasChapters bool
}

// NewGuide returns the guide to a script that has been played on a timeline. A script with narration
// gets only captions, and only for its steps in simulated time.
func NewGuide(s *script.Script, t *timeline.Timeline) *Guide {
	has := func(kinds ...script.EntryKind) bool {
		return slices.ContainsFunc(s.Entries, func(e script.Entry) bool { return slices.Contains(kinds, e.Kind) })
	}
	g := &Guide{stops: map[*timeline.Point]*Moment{}, isNarrated: has(script.Narrate, script.Ask), hasChapters: has(script.Chapter)}
	index := NewIndex(nil)
	for _, b := range t.Branches() {
		if g.isNarrated && !b.Tip().Timing.Timed() {
			continue
		}
		line := b.Tip().Line()
		for _, m := range index.Line(b.Tip()) {
			if p := line[m.Stop]; m.IsStop() && (!g.isNarrated || p.Timing.Timed()) {
				g.stops[p] = m
			}
		}
	}
	return g
}

// Caption returns what happened at p as it was known then, and why. It is "" unless p is a key moment.
func (g *Guide) Caption(p *timeline.Point) string {
	m := g.stops[p]
	if m == nil {
		return ""
	}
	return strings.TrimSpace(m.Headline + " " + m.Reason)
}

// Pause returns how long to hold the picture at p so that its caption can be read, or 0.
func (g *Guide) Pause(p *timeline.Point) time.Duration {
	m := g.stops[p]
	if m == nil || g.isNarrated {
		return 0
	}
	return m.Hold()
}

// Chapter returns the title of the chapter that begins at p, or "". Faults, recoveries, decisions and
// violations begin one, and whatever else has a word on the timeline.
func (g *Guide) Chapter(p *timeline.Point) string {
	m := g.stops[p]
	if m == nil || g.isNarrated || g.hasChapters || m.Class() > Decision && m.Mark == "" {
		return ""
	}
	return strings.TrimSuffix(m.Headline, ".")
}
