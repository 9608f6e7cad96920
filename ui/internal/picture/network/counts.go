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

// isOverdue reports whether a script has left a message undelivered for so many steps that its label would distract.
func (f *frame) isOverdue(d *messageDraft) bool {
	age := f.World.Steps() - int(d.Sent)
	return !f.isSimulated() && d.tier == olderTier && age >= overdueSteps
}

// addCounts writes on each link how many of its messages have no label. The messages of links without room for
// that are set aside for countSetAside.
func (f *frame) addCounts(drafts []*messageDraft) {
	for _, d := range drafts {
		if !d.placed && d.route.isInRowLayout() {
			onSameLane := slices.DeleteFunc(slices.Clone(drafts), func(other *messageDraft) bool { return !f.shareLane(d, other) })
			f.placeCount(onSameLane)
		}
	}

	for _, d := range drafts {
		if !d.placed {
			f.setAside = append(f.setAside, d.message)
		}
	}
}

// countSetAside writes a count, such as "2 in flight", for the messages that are not drawn yet. It tries their link,
// and then a short stub of that link beside a card. Messages without room on either go into one total for the picture.
func (f *frame) countSetAside() {
	var leftOver []*messageDraft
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
				leftOver = append(leftOver, d)
			}
		}
	}

	if leftOver != nil {
		f.addTotalOrDots(leftOver)
	}
}

// addTotalOrDots counts messages in one total for the picture. In a very small window, columns of cards may leave
// no room for that text, and the messages then become dots on their links.
func (f *frame) addTotalOrDots(drafts []*messageDraft) {
	_, hasRoom := f.room.findNear(0, 0, Width(itoa(len(drafts))+" more"), f.plan.area.encloses)
	if !hasRoom && f.plan.shape == columnShape {
		for _, d := range drafts {
			d.route = f.routeOf(d.Message)
		}
		f.addDots(drafts)
		return
	}

	for _, d := range drafts {
		f.pic.Undrawn = append(f.pic.Undrawn, d.Envelope)
	}
	f.addUndrawnCount()
}

// hasDrawnLink reports whether a message's link is available for a count. In the row layout it must be drawn already,
// because a new link would cross others. In the other layouts every link has a fixed place.
func (f *frame) hasDrawnLink(m *engine.Message) bool {
	if f.plan.shape != rowShape {
		return true
	}

	// A link runs along its requester's vertical line (trunk) or along a chain. This is checked first, because
	// routeOf would allocate a missing trunk.
	_, hasTrunk := f.trunks[f.requesterOf(m)]
	if !hasTrunk && !f.areChained(f.byID[m.From], f.byID[m.To]) {
		return false
	}
	return f.hasIdleLink(f.routeOf(m))
}

// groupByLink returns a draft for each message, grouped by sender and receiver. The messages that a partition
// stops all wait in front of their sender, so they form one group for each sender.
func (f *frame) groupByLink(messages []message) (groups [][]*messageDraft) {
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
		groups[i] = append(groups[i], &messageDraft{message: m})
	}
	return groups
}

// addUndrawnCount writes the number of messages without a chip, away from the links if there is room.
func (f *frame) addUndrawnCount() {
	count := len(f.pic.Undrawn)
	others := prose.Count(count, "other message", "other messages")

	long := Line{{Text: others + " in flight", Style: Muted}}
	medium := Line{{Text: others, Style: Muted}}
	short := Line{{Text: itoa(count) + " more", Style: Muted}}
	forms := []Line{long, medium, short}

	if f.plan.shape != rowShape {
		f.addFootnote(forms...)
		return
	}

	// The best place is clear of all links and has room to say what is counted. Failing that, relax both demands.
	if isPlaced := f.addGutterNote([]Line{long, medium}, avoidAllLinks); isPlaced {
		return
	}
	if isPlaced := f.addGutterNote(forms, avoidMainLanes); isPlaced {
		return
	}
	f.addNoteNearGutter(short)
}

// addNoteNearGutter writes a note in the free place nearest to the gutter's bottom left corner, if there is any.
func (f *frame) addNoteNearGutter(note Line) {
	var noFilter func(Rect) bool
	left, bottom := f.plan.gutter.X, f.plan.h-1
	if at, found := f.room.findNear(left, bottom, note.Width(), noFilter); found {
		f.addMark(Mark{Text: Text{at.x, at.y, note}})
	}
}

// shareLane reports whether two messages are drawn on the same line. They are if they have the same route, or if they
// have the same sender and a partition blocks both.
func (f *frame) shareLane(a, b *messageDraft) bool {
	return a.route == b.route || (a.from == b.from && f.areSeparated(a.from, a.to) && f.areSeparated(b.from, b.to))
}

// placeCount writes the number of a group of messages on their link, in the longest wording that has room.
func (f *frame) placeCount(group []*messageDraft) {
	d := group[0]
	d.look = f.currentLook(d)

	// At a partition, the count reads "2 cut off" and is beside the sender. That would mislead beside the majority.
	if f.leavesMajority(d.from, d.to) {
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
func (f *frame) describeCount(d *messageDraft, n int) []string {
	messages := prose.Count(n, "message", "messages")
	linkHasLabel := slices.ContainsFunc(f.pic.Chips, func(c Chip) bool { return c.Route == d.route })

	switch {
	case f.areSeparated(d.from, d.to):
		return []string{messages + " cut off", itoa(n) + " cut off"}
	case linkHasLabel:
		return []string{itoa(n) + " more in flight"}
	case n == 1 && !d.route.isInRowLayout():
		return []string{d.look.name, "1 in flight"}
	case n == 1: // its name says more than a count
		return []string{f.bestForm(d.look, d.route).String(), d.look.name, "1 in flight"}
	}
	return []string{messages + " in flight", itoa(n) + " in flight"}
}

// isBesideLane reports whether a label on track t would be above or below its link's line, instead of on it. It
// applies only to the row layout. A route's first lane is the line that is drawn.
func isBesideLane(r *Route, t track) bool {
	return r.isInRowLayout() && r.hasLane() && t[0].y != r.lanes[0].y
}

// joinChip attaches a message that has no room of its own to a label or a dot in the picture: one on its link if
// possible, and else the first.
func (f *frame) joinChip(d *messageDraft) {
	i := slices.IndexFunc(f.pic.Chips, func(c Chip) bool { return c.Route == d.route })
	chip := &f.pic.Chips[max(0, i)]
	chip.Messages = append(chip.Messages, d.Envelope)
}
