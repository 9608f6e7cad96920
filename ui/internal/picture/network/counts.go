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
// the whole picture.
func (f *frame) addCounts(drafts []*chipDraft) {
	for _, d := range drafts {
		if !d.placed && d.route.Port != nil {
			f.placeCount(slices.DeleteFunc(slices.Clone(drafts), func(other *chipDraft) bool { return !f.shareLane(d, other) }))
		}
	}

	for _, d := range drafts {
		if !d.placed {
			f.pic.Undrawn = append(f.pic.Undrawn, d.Envelope)
		}
	}
	if f.pic.Undrawn != nil {
		f.addUndrawnCount()
	}
}

// addUndrawnCount writes the number of messages without a chip, away from the links if there is room.
func (f *frame) addUndrawnCount() {
	count := len(f.pic.Undrawn)
	others := prose.Count(count, "other message", "other messages")

	var forms []Line
	for _, text := range []string{others + " in flight", others, itoa(count) + " more"} {
		forms = append(forms, Line{{Text: text, Style: Muted}})
	}
	if f.addGutterNote(forms[:2], true) || f.addGutterNote(forms, false) {
		return
	}

	shortest := forms[len(forms)-1]
	if at, found := f.room.findNear(f.plan.gutter.X, f.plan.h-1, shortest.Width(), nil); found {
		f.addMark(Mark{Text: Text{at.x, at.y, shortest}})
	}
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
	texts := []string{prose.Count(len(group), "message", "messages") + " in flight", count + " in flight"}
	isLabelled := slices.ContainsFunc(f.pic.Chips, func(c Chip) bool { return c.Route == d.route })
	switch {
	case f.leavesMajority(d.from, d.to): // it would suggest that the sender is cut off
		return
	case f.areSeparated(d.from, d.to): // its lane does not lead to its receiver
		texts = []string{prose.Count(len(group), "message", "messages") + " cut off", count + " cut off"}
	case isLabelled:
		texts = []string{count + " more in flight"}
	case len(group) == 1:
		texts = []string{f.formsFor(d.look, d.route)[0].String(), d.look.name, count + " in flight"}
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
