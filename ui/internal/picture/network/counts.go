package network

import (
	"slices"

	"synod/internal/prose"
)

// This file counts the messages between rows that have no label, while the run is at rest.

// overdueSteps is the age from which a message that a script leaves in flight loses its label.
const overdueSteps = 8

// countsMessages reports whether words replace the dots.
func (f *frame) countsMessages() bool { return f.plan.shape == rowShape && !f.Running }

// isOverdue reports whether a message between rows has rested for so long that its label would distract
// from the last step.
func (f *frame) isOverdue(d *chipDraft) bool {
	return f.Time == nil && d.route.Port != nil && d.tier == olderTier && f.World.Steps()-int(d.Sent) >= overdueSteps
}

// addCounts writes the number of such messages on each link. Those whose lane is full are counted once for
// the whole picture. It returns the messages for which not even that has room.
func (f *frame) addCounts(drafts []*chipDraft) []*chipDraft {
	isPlaced := func(d *chipDraft) bool { return d.placed }
	for _, d := range drafts {
		if !d.placed && d.route.Port != nil {
			f.placeCount(slices.DeleteFunc(slices.Clone(drafts), func(other *chipDraft) bool { return !f.shareLane(d, other) }))
		}
	}

	rest := slices.DeleteFunc(drafts, isPlaced)
	if len(rest) == 0 || len(f.pic.Chips) == 0 {
		return rest
	}
	long := Line{{Text: prose.Count(len(rest), "more message", "more messages"), Style: Muted}}
	if !f.addGutterNote([]Line{long}, true) && !f.addGutterNote([]Line{long}, false) {
		return rest
	}
	for _, d := range rest {
		f.joinChip(d)
	}
	return nil
}

// shareLane reports whether two messages are on one link, or wait in front of one sender at a partition.
func (f *frame) shareLane(a, b *chipDraft) bool {
	return a.route == b.route || (a.from == b.from && f.areSeparated(a.from, a.to) && f.areSeparated(b.from, b.to))
}

// placeCount counts the messages of one link, if there is room. Beside a label it says how many more there are.
func (f *frame) placeCount(group []*chipDraft) {
	d := group[0]
	d.look = f.currentLook(d)

	count := itoa(len(group))
	texts := []string{count + " in flight"}
	isLabelled := slices.ContainsFunc(f.pic.Chips, func(c Chip) bool { return c.Route == d.route })
	switch {
	case f.leavesMajority(d.from, d.to): // it would suggest that the sender is cut off
		return
	case f.areSeparated(d.from, d.to): // its lane does not lead to its receiver
		texts = []string{count + " cut off"}
	case isLabelled:
		texts = []string{count + " more", "+" + count}
	case len(group) == 1:
		texts = []string{f.formsFor(d.look, d.route)[0].String(), d.look.name, texts[0]}
	}

	tip := Span{Text: arrowFor(d.route.heading(), f.ASCII), Style: Muted | Arrow}
	for _, text := range texts {
		line := pointAlong(d.route, Line{{Text: " " + text + " ", Style: Muted}}, tip)
		t, i := f.findPlace(d.route, line.Width(), f.fractionOf(&d.message))
		if t == nil || !f.room.isFree(t[i].x, t[i].y, line.Width()) || isBesideLane(d.route, t) {
			continue
		}

		f.reserve(t[i:i+1], line.Width())
		f.commitChip(Chip{Text: Text{t[i].x, t[i].y, line}, Track: t[i : i+1].centres(line.Width())}, group...)
		return
	}
}

// isBesideLane reports whether a track between rows is on a spare row, where no line is drawn.
func isBesideLane(r *Route, t track) bool {
	return r.Port != nil && r.lanes != nil && t[0].y != r.lanes[0].y
}

// joinChip makes a chip stand for a message too: one on its link, if there is one.
func (f *frame) joinChip(d *chipDraft) {
	i := slices.IndexFunc(f.pic.Chips, func(c Chip) bool { return c.Route == d.route })
	chip := &f.pic.Chips[max(0, i)]
	chip.Messages = append(chip.Messages, d.Envelope)
}
