package network

import (
	"strings"

	"synod/internal/prose"
)

// This file counts messages between rows on a stub: the end of their link, in front of one of its two cards. The
// whole link would cross those of the last step, so the text names the other end instead.
//
//	── 2 messages from S2 ▶│ S5

// stubLength is the number of cells of line that a stub has at the left of its text.
const stubLength = 2

// placeCountOnStub summarizes the messages of one link, as in "2 messages from S1 ▶", on a short line beside the
// receiver's card. If the link is cut, or that card has no free line, it uses the sender's card. Without room there
// either, the messages remain unplaced.
func (ml *messageLayer) placeCountOnStub(group []*messageDraft) {
	sender := group[0].from
	receiver := group[0].to
	count := " " + prose.Count(len(group), "message", "messages")
	if len(group) == 1 { // its name says more than a count
		count = " " + strings.TrimSuffix(ml.lookOf(group[0].Message).name, ":")
	}

	incoming := Line{{Text: count + " from " + sender.name + " ", Style: Muted}, {Text: "▶", Style: Muted | Arrow}}
	outgoing := Line{{Text: "◀", Style: Muted | Arrow}, {Text: count + " to " + receiver.name + " ", Style: Muted}}
	blocked := Line{{Text: cutMark + count + " blocked ", Style: Muted}}

	if ml.cuts.has(sender, receiver) {
		ml.placeStub(group, blocked, sender)
	} else if !ml.placeStub(group, incoming, receiver) {
		ml.placeStub(group, outgoing, sender)
	}
}

// findStubPlace returns where a text can start so that it ends at the left edge of a host's card. A stub, a short
// piece of a link, must fit before the text. It takes the free line nearest to where links usually enter the card.
//
//	│ │  ── 2 messages from S2 ▶│ card
func (ml *messageLayer) findStubPlace(h *host, width int) (at cell, found bool) {
	card := ml.boxes[h.index]
	x := card.X - width
	stubX := x - stubLength
	verticalLinksEnd := ml.firstLaneColumn()
	if stubX <= verticalLinksEnd {
		return cell{}, false
	}

	preferredY := ml.plan.mainRow(card)
	for _, y := range append([]int{preferredY}, otherRows(card, preferredY)...) {
		isCrossed := ml.hasLinkToAvoid(y, avoidAllLinks) || ml.hasWallAt(x, y)
		if !isCrossed && ml.room.isFree(stubX, y, stubLength+width) {
			return cell{x, y}, true
		}
	}
	return cell{}, false
}

// placeStub draws the count of a group of messages on a stub, a short line at the left of the card of near, which is
// their sender or their receiver. It reports whether there was room, and if so marks the messages as placed.
//
//	── 2 messages from S2 ▶│ near
func (ml *messageLayer) placeStub(group []*messageDraft, count Line, near *host) bool {
	width := count.Width()
	at, found := ml.findStubPlace(near, width)
	if !found {
		return false
	}
	ml.room.take(Rect{X: at.x - stubLength, Y: at.y, W: stubLength + width, H: 1})

	first := group[0]
	looseEnd := cell{at.x - stubLength, at.y}
	cardEdge := cell{at.x + width, at.y}
	route := newSquareRoute("stub", looseEnd, cardEdge)
	if near == first.from {
		route = route.reversed()
	}
	route.setEnds(first.from, first.to)
	ml.pic.Links = append(ml.pic.Links, Link{Route: *route, Style: Faint, Weight: Idle})

	// A chip's Track lists the points that its centre moves through. A count stays at one point.
	chip := Chip{Text: Text{at.x, at.y, count}, Route: route, Angle: route.heading()}
	chip.Track = track{at}.centres(width)
	for _, d := range group {
		d.placed = true
		chip.Messages = append(chip.Messages, d.Envelope)
	}
	ml.pic.Chips = append(ml.pic.Chips, chip)
	return true
}
