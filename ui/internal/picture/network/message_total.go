package network

import (
	"slices"

	"synod/engine"
	"synod/internal/prose"
)

// addTotal counts the messages that are not drawn in one quiet note, away from the links if there is room.
func (ml *messageLayer) addTotal() {
	undrawn := slices.Concat(ml.setAside, ml.withoutRoom)
	if len(undrawn) == 0 {
		return
	}

	if !ml.placeTotal(ml.describeTotal(undrawn)) && ml.shape != rowShape {
		ml.addDots(ml.newDrafts(undrawn)) // a very small window has no room for the note
		return
	}
	for _, m := range undrawn {
		ml.pic.Undrawn = append(ml.pic.Undrawn, m.Envelope)
	}
}

// describeTotal returns the wordings of the total, longest first.
func (ml *messageLayer) describeTotal(undrawn []message) []string {
	age := "older"
	if slices.ContainsFunc(undrawn, ml.isRecent) {
		age = "other"
	}
	count := prose.Count(len(undrawn), age+" message", age+" messages")
	return []string{count + " in flight", count, "+" + prose.Count(len(undrawn), "msg", "msgs")}
}

// isRecent reports whether a message is from the last step, or no older than one that is drawn. One that a script has
// abandoned belongs to an earlier exchange in any case.
func (ml *messageLayer) isRecent(m message) bool {
	isAbandoned := !ml.isSimulated() && ml.Abandoned != nil && ml.Abandoned(m.Message)
	isAsOld := func(drawn engine.Envelope) bool { return drawn.Sent <= m.Sent }
	hasOneAsOld := func(c Chip) bool { return slices.ContainsFunc(c.Messages, isAsOld) }
	return ml.isJustSent(&m) || (!isAbandoned && slices.ContainsFunc(ml.pic.Chips, hasOneAsOld))
}

// placeTotal writes one of the wordings near the bottom left corner, and reports whether there was room. It covers a
// link only as a last resort, because it would then seem to be that link's label.
func (ml *messageLayer) placeTotal(wordings []string) bool {
	offLinks := ml.reserved.clone()
	for _, link := range ml.pic.Links {
		for _, point := range link.Path {
			x, y := point.Cell()
			if offLinks.isFree(x, y, 1) {
				offLinks.take(Rect{x, y, 1, 1})
			}
		}
	}
	for _, wall := range ml.pic.Walls {
		offLinks.take(Rect{wall.X, wall.Y, 1, 1})
	}
	for _, outline := range ml.pic.Outlines {
		offLinks.take(outline.Rect)
	}

	left := slices.MinFunc(ml.boxes, func(a, b Rect) int { return a.X - b.X }).X
	if ml.shape == rowShape {
		left = ml.plan.gutter.X
	}
	lowest := slices.MaxFunc(ml.boxes, func(a, b Rect) int { return a.Y + a.H - b.Y - b.H })
	y := lowest.Y + lowest.H
	if ml.shape == triangleShape && y >= ml.plan.h { // any low place would be between two links
		y = ml.plan.channel.Y
	}

	place := func(free *room, accept func(Rect) bool, texts []string) bool {
		for _, text := range texts {
			line := Line{{Text: " " + text + " ", Style: Muted}}
			at, found := free.findNear(left+line.Width()/2, y, line.Width(), accept)
			if found && ml.addMark(Mark{Text: Text{at.x, at.y, line}}) {
				return true
			}
		}
		return false
	}

	explicit := wordings[:len(wordings)-1] // the last is abbreviated
	return place(offLinks, ml.isAwayFromCards, explicit) ||
		place(offLinks, acceptAnyPlace, wordings) || place(ml.room, acceptAnyPlace, wordings)
}

// isAwayFromCards reports whether a text is not in front of a card, where it could be taken for a message to that host.
func (ml *messageLayer) isAwayFromCards(text Rect) bool {
	const nearColumns = 8
	if text.Y == ml.plan.h-1 {
		return true
	}
	return !slices.ContainsFunc(ml.net.hosts, func(h *host) bool {
		columns, rows := text.gaps(ml.boxes[h.index])
		isInGutter := ml.shape == rowShape && !ml.net.isClientGroup(h.group)
		return rows < 0 && (isInGutter || columns < nearColumns)
	})
}
