package network

import (
	"slices"

	"synod/engine"
	"synod/internal/prose"
)

// This file counts the messages between rows that have no label, while the run is at rest.

// overdueSteps is the age from which a message that a script leaves in flight loses its label.
const overdueSteps = 8

// countsMessages reports whether messages without a label are counted in words, such as "2 in flight", instead of
// being drawn as dots.
func (f *frame) countsMessages() bool { return f.plan.shape == rowShape && !f.Running }

// isOverdue reports whether a message between rows has rested for so long that its label would distract
// from the last step.
func (f *frame) isOverdue(d *chipDraft) bool {
	return f.Time == nil && d.route.isBetweenRows() && d.tier == olderTier && f.World.Steps()-int(d.Sent) >= overdueSteps
}

// addCounts writes on each link how many of its messages have no label. The messages of links without room for
// that are set aside for countSetAside.
func (f *frame) addCounts(drafts []*chipDraft) {
	for _, d := range drafts {
		if !d.placed && d.route.isBetweenRows() {
			onSameLane := slices.DeleteFunc(slices.Clone(drafts), func(other *chipDraft) bool { return !f.shareLane(d, other) })
			f.placeCount(onSameLane)
		}
	}

	for _, d := range drafts {
		if !d.placed {
			f.setAside = append(f.setAside, d.message)
		}
	}
}

// countSetAside counts the messages that are still not in the picture, each link's on that link. Only those that
// find no room there go into one count for the whole picture.
func (f *frame) countSetAside() {
	for _, group := range f.groupByLink(f.setAside) {
		first := group[0]
		if f.hasDrawnLink(first.Message) {
			first.route = f.routeOf(first.Message)
			f.placeCount(group)
		}
		if !first.placed && f.plan.shape == rowShape {
			f.placeCountOnStub(group)
		}

		for _, d := range group {
			if !d.placed {
				f.pic.Undrawn = append(f.pic.Undrawn, d.Envelope)
			}
		}
	}

	if f.pic.Undrawn != nil {
		f.addUndrawnCount()
	}
}

// hasDrawnLink reports whether a message's count can go on its link without adding a line that crosses others.
// Links between columns have fixed places, so this is in doubt only between rows.
func (f *frame) hasDrawnLink(m *engine.Message) bool {
	if f.plan.shape != rowShape {
		return true
	}

	// routeOf would assign a trunk, a vertical line, to a host that has none.
	_, hasTrunk := f.trunks[f.ownerOf(m)]
	return (hasTrunk || f.areChained(f.byID[m.From], f.byID[m.To])) && f.hasIdleLink(f.routeOf(m))
}

// groupByLink returns a draft for each message, grouped by sender and receiver. The messages that a partition
// stops all wait in front of their sender, so they form one group for each sender.
func (f *frame) groupByLink(messages []message) (groups [][]*chipDraft) {
	indexOfLink := map[[2]*host]int{}
	for _, m := range messages {
		link := [2]*host{m.from, m.to}
		if f.areSeparated(m.from, m.to) {
			link = [2]*host{m.from, nil}
		}

		i, isKnown := indexOfLink[link]
		if !isKnown {
			i = len(groups)
			indexOfLink[link] = i
			groups = append(groups, nil)
		}
		groups[i] = append(groups[i], &chipDraft{message: m})
	}
	return groups
}

// addUndrawnCount writes the number of messages without a chip, away from the links if there is room.
func (f *frame) addUndrawnCount() {
	count := len(f.pic.Undrawn)
	others := prose.Count(count, "other message", "other messages")

	var forms []Line
	for _, text := range []string{others + " in flight", others, itoa(count) + " more"} {
		forms = append(forms, Line{{Text: text, Style: Muted}})
	}

	if f.plan.shape != rowShape {
		f.addFootnote(forms...)
		return
	}

	longForms := forms[:2]
	if isPlaced := f.addGutterNote(longForms, avoidAllLinks); isPlaced {
		return
	}
	if isPlaced := f.addGutterNote(forms, avoidMainLanes); isPlaced {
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

// placeCount writes the number of a group of messages on their link, in the longest wording that has room.
func (f *frame) placeCount(group []*chipDraft) {
	d := group[0]
	d.look = f.currentLook(d)
	if f.leavesMajority(d.from, d.to) { // "cut off" in front of the sender would blame the wrong side
		return
	}

	tip := Span{Text: arrowFor(d.route.heading(), f.ASCII), Style: Muted | Arrow}
	for _, text := range f.describeCount(d, len(group)) {
		line := pointAlong(d.route, Line{{Text: " " + text + " ", Style: Muted}}, tip)
		t, i := f.findPlace(d.route, line.Width(), f.fractionOf(&d.message))
		if t == nil || !f.room.isFree(t[i].x, t[i].y, line.Width()) || isBesideLane(d.route, t) {
			continue
		}

		fixed := t[i : i+1] // a count does not move, so its track is one cell
		f.reserve(fixed, line.Width())
		f.commitChip(Chip{Text: Text{t[i].x, t[i].y, line}, Track: fixed.centres(line.Width())}, group...)
		return
	}
}

// describeCount returns the wordings for n messages on the link of the message d, longest first.
func (f *frame) describeCount(d *chipDraft, n int) []string {
	messages := prose.Count(n, "message", "messages")
	linkHasLabel := slices.ContainsFunc(f.pic.Chips, func(c Chip) bool { return c.Route == d.route })

	switch {
	case f.areSeparated(d.from, d.to):
		return []string{messages + " cut off", itoa(n) + " cut off"}
	case linkHasLabel:
		return []string{itoa(n) + " more in flight"}
	case n == 1 && !d.route.isBetweenRows():
		return []string{d.look.name, "1 in flight"}
	case n == 1: // its name says more than a count
		return []string{f.formsFor(d.look, d.route)[0].String(), d.look.name, "1 in flight"}
	}
	return []string{messages + " in flight", itoa(n) + " in flight"}
}

// isBesideLane reports whether a track between rows is on a spare row, where no line is drawn.
func isBesideLane(r *Route, t track) bool {
	return r.isBetweenRows() && r.hasLane() && t[0].y != r.lanes[0].y
}

// joinChip attaches a message that has no room of its own to a label or a dot in the picture: one on its link if
// possible, and else the first.
func (f *frame) joinChip(d *chipDraft) {
	i := slices.IndexFunc(f.pic.Chips, func(c Chip) bool { return c.Route == d.route })
	chip := &f.pic.Chips[max(0, i)]
	chip.Messages = append(chip.Messages, d.Envelope)
}
