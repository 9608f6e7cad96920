package network

import "synod/engine"

// This file draws the links that a protocol declares. Those of a chain share the first trunk: each leaves
// its sender at the bottom, and enters the next card in the middle.

// readLinks sets f.links to the pairs of visible hosts that the protocol declares as connected. It sets f.hasChain
// if they can be drawn as a chain from each card to the next.
func (f *frame) readLinks() {
	declared := f.subject.Links
	if declared == nil || f.isLocalView() {
		return
	}

	f.hasChain = declared.IsChain
	for _, pair := range declared.Pairs {
		from, to := f.net.byID[engine.NodeID(pair[0])], f.net.byID[engine.NodeID(pair[1])]
		if f.net.hidden.has(pair[0]) || f.net.hidden.has(pair[1]) {
			continue
		}
		f.links = append(f.links, [2]*host{from, to})

		// A chain enters and leaves a card in different lines, and would overlap itself if it ever ran upwards.
		box := f.boxes[from.index]
		runsDownwards := box.Y < f.boxes[to.index].Y
		f.hasChain = f.hasChain && box.H > 1 && runsDownwards
	}
}

// addChainArrows draws an arrowhead where each link of a replication chain enters a card. It skips links that are
// cut or already have a message's label.
func (f *frame) addChainArrows() {
	if !f.hasChain {
		return
	}

	left := f.firstLaneColumn()
	for _, link := range f.links {
		from, to := link[0], link[1]
		card := f.boxes[to.index]
		y := f.plan.laneRow(card, firstTrunk)
		isLaneEmpty := f.room.isFree(left, y, card.X-left)
		if isLaneEmpty && !f.cuts.has(from, to) {
			f.addMark(Mark{Text: Text{card.X - 1, y, Line{{Text: "▸", Style: Hue0}}}})
		}
	}
}
