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
func (ml *messageLayer) countsMessages() bool { return ml.plan.shape == rowShape && !ml.Running }

// isOverdue reports whether a script has left a message undelivered for so many steps that its label would distract.
func (ml *messageLayer) isOverdue(d *messageDraft) bool {
	age := ml.World.Steps() - int(d.Sent)
	return !ml.isSimulated() && d.tier == olderTier && age >= overdueSteps
}

// addCounts summarizes messages that got no label by a count on their link, such as "2 in flight". Messages that
// cannot be counted there are appended to ml.withoutRoom, to be counted elsewhere later.
func (ml *messageLayer) addCounts(unlabelled []*messageDraft) {
	for _, d := range unlabelled {
		runsThroughGutter := d.route.isInRowLayout() // the space beside the cards, where the counts go
		if d.placed || !runsThroughGutter {
			continue
		}

		isCountedSeparately := func(other *messageDraft) bool { return !ml.shareCount(d, other) }
		group := slices.DeleteFunc(slices.Clone(unlabelled), isCountedSeparately)
		representative := group[0]
		ml.placeCount(group, representative.route) // on success, it marks the whole group as placed
	}

	for _, d := range unlabelled {
		if !d.placed {
			ml.withoutRoom = append(ml.withoutRoom, d.message)
		}
	}
}

// addSetAsideCounts writes a count, such as "2 in flight", for the messages that are not drawn yet. It tries their link,
// and then a short stub of that link beside a card. Messages without room on either go into one total for the picture.
func (ml *messageLayer) addSetAsideCounts() {
	var leftOver []*messageDraft
	for _, group := range ml.groupByLink(slices.Concat(ml.setAside, ml.withoutRoom)) {
		if !ml.placeCountOnLinkOrStub(group) {
			leftOver = append(leftOver, group...)
		}
	}

	if leftOver != nil {
		ml.addTotalOrDots(leftOver)
	}
}

// placeCountOnLinkOrStub writes a text such as "2 in flight" on the link of a group of messages, and reports whether
// there was room. The row layout falls back on a stub, a short piece of the link beside a card.
func (ml *messageLayer) placeCountOnLinkOrStub(group []*messageDraft) bool {
	first := group[0] // each attempt below marks the whole group as placed if it succeeds

	if ml.canShowCountOnLink(first.Message) {
		ml.placeCount(group, ml.routeOf(first.Message))
	}
	if !first.placed && ml.plan.shape == rowShape {
		ml.placeCountOnStub(group)
	}
	return first.placed
}

// addTotalOrDots counts messages in one total for the picture. In a very small window, columns of cards may leave
// no room for that text, and the messages then become dots on their links.
func (ml *messageLayer) addTotalOrDots(drafts []*messageDraft) {
	shortestTotal := itoa(len(drafts)) + " more"
	_, hasRoom := ml.room.findNear(0, 0, Width(shortestTotal), ml.plan.area.encloses) // searches the whole picture
	if !hasRoom && ml.plan.shape == columnShape {
		for _, d := range drafts {
			d.route = ml.routeOf(d.Message)
		}
		ml.addDots(drafts)
		return
	}

	for _, d := range drafts {
		ml.pic.Undrawn = append(ml.pic.Undrawn, d.Envelope)
	}
	ml.addUndrawnCount()
}

// canShowCountOnLink reports whether a text such as "2 in flight" may go on a message's link. In the row layout the link
// must be drawn already, because a new one would cross others. In the other layouts every link has a fixed place.
func (ml *messageLayer) canShowCountOnLink(m *engine.Message) bool {
	if ml.plan.shape != rowShape {
		return true
	}

	// A drawn link runs along its requester's vertical line (trunk) or along a replication chain. This is checked
	// first, because routeOf would create a missing trunk.
	_, hasTrunk := ml.trunks[ml.requesterOf(m)]
	if !hasTrunk && !ml.areChained(ml.byID[m.From], ml.byID[m.To]) {
		return false
	}

	isDrawn := ml.hasIdleLink(ml.routeOf(m))
	return isDrawn
}

// groupByLink returns a draft for each message, grouped by sender and receiver. The messages that a partition
// stops all wait in front of their sender, so they form one group for each sender.
func (ml *messageLayer) groupByLink(messages []message) (groups [][]*messageDraft) {
	indexOfLink := map[[2]*host]int{}
	for _, m := range messages {
		link := [2]*host{m.from, m.to}
		if ml.areSeparated(m.from, m.to) {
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
func (ml *messageLayer) addUndrawnCount() {
	count := len(ml.pic.Undrawn)
	others := prose.Count(count, "other message", "other messages")

	long := Line{{Text: others + " in flight", Style: Muted}}
	medium := Line{{Text: others, Style: Muted}}
	short := Line{{Text: itoa(count) + " more", Style: Muted}}
	forms := []Line{long, medium, short}

	if ml.plan.shape != rowShape {
		ml.addFootnote(forms...)
		return
	}

	// The best place is clear of all links and has room to say what is counted. Failing that, relax both demands.
	if ml.addGutterNote([]Line{long, medium}, avoidAllLinks) {
		return
	}
	if ml.addGutterNote(forms, avoidMainLanes) {
		return
	}
	ml.addNoteNearGutter(short)
}

// addNoteNearGutter writes a note in the free place nearest to the gutter's bottom left corner, if there is any.
func (ml *messageLayer) addNoteNearGutter(note Line) {
	left, bottom := ml.plan.gutter.X, ml.plan.h-1
	if at, found := ml.room.findNear(left, bottom, note.Width(), acceptAnyPlace); found {
		ml.addMark(Mark{Text: Text{at.x, at.y, note}})
	}
}

// shareCount reports whether two messages belong in one count, such as "2 in flight". That usually requires the same
// route. But messages that a partition blocks all wait beside their sender, whatever their receivers are.
func (ml *messageLayer) shareCount(a, b *messageDraft) bool {
	if a.route == b.route {
		return true
	}

	areBothBlocked := ml.areSeparated(a.from, a.to) && ml.areSeparated(b.from, b.to)
	return areBothBlocked && a.from == b.from
}

// placeCount writes a text such as "2 in flight" on the route of a group of messages, in the longest wording that has
// room, and then marks them as placed. In any case, it sets the route and the look of the first message, which
// represents the group.
func (ml *messageLayer) placeCount(group []*messageDraft, route *Route) {
	first := group[0]
	first.route = route
	first.look = ml.currentLook(first)

	// Messages from the majority of a partition to the minority get no count. It would read "2 cut off" beside their
	// sender, as if that host were the isolated one.
	if ml.leavesMajority(first.from, first.to) {
		return
	}

	preferredPosition := ml.positionOnLink(&first.message)
	arrowhead := Span{Text: arrowFor(route.heading(), ml.ASCII), Style: Muted | Arrow}
	for _, text := range ml.describeCount(first, len(group)) {
		line := pointAlong(route, Line{{Text: " " + text + " ", Style: Muted}}, arrowhead)
		at, found := ml.findFixedPlace(route, line.Width(), preferredPosition)
		if !found || route.isBesideLane(at) { // above or below its link, a count could be taken for another link's
			continue
		}

		if ml.room.isFree(at.x, at.y, line.Width()) { // findFixedPlace avoids labels, but not other messages' dots
			ml.commitFixedChip(group, line, at)
			return
		}
	}
}

// describeCount returns the wordings for n messages on the link of the message d, longest first.
func (ml *messageLayer) describeCount(d *messageDraft, n int) []string {
	messages := prose.Count(n, "message", "messages")
	linkHasLabel := slices.ContainsFunc(ml.pic.Chips, func(c Chip) bool { return c.Route == d.route })

	switch {
	case ml.areSeparated(d.from, d.to):
		return []string{messages + " cut off", itoa(n) + " cut off"}
	case linkHasLabel:
		return []string{itoa(n) + " more in flight"}
	case n > 1:
		return []string{messages + " in flight", itoa(n) + " in flight"}
	}

	// A single message's name says more than a count. In the row layout, its full label can also name the sender.
	if d.route.isInRowLayout() {
		fullLabel := ml.bestForm(d.look, d.route).String()
		return []string{fullLabel, d.look.name, "1 in flight"}
	}
	return []string{d.look.name, "1 in flight"}
}

// joinChip attaches a message that has no room of its own to a label or a dot in the picture: one on its link if
// possible, and else the first.
func (ml *messageLayer) joinChip(d *messageDraft) {
	i := slices.IndexFunc(ml.pic.Chips, func(c Chip) bool { return c.Route == d.route })
	chip := &ml.pic.Chips[max(0, i)]
	chip.Messages = append(chip.Messages, d.Envelope)
}
