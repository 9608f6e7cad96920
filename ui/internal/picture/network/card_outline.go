package network

import "slices"

// This file draws the frames that belong to no single card: those of the version table and of the service.

// Outline is a light frame with horizontal dividers. Any text covers it.
type Outline struct {
	Rect
	Dividers []int // their rows
	IsOpen   bool  // there is no room for the bottom edge
}

// addOutline draws one frame round the table, with the heading in its top edge. t may be nil.
func (t *versionTable) addOutline() {
	if t == nil || len(t.textEnds) == 0 {
		return
	}

	lastHost := t.layer.net.peers.hosts[len(t.layer.net.peers.hosts)-1]
	bottom, hasBottomEdge := t.findOutlineBottom(lastHost)
	top := t.layer.plan.heading.Y
	left := t.layer.boxes[lastHost.index].X

	t.layer.pic.Outlines = append(t.layer.pic.Outlines, Outline{
		X: left, Y: top, W: t.right - left + 1, H: bottom - top + 1, // right and bottom are inclusive
		Dividers: t.findDividers(),
		IsOpen:   !hasBottomEdge,
	})
}

// findOutlineBottom returns the line in which the table's frame ends, and whether an edge can be drawn there.
func (t *versionTable) findOutlineBottom(lastHost *host) (y int, hasEdge bool) {
	card := t.layer.boxes[lastHost.index]
	lastLine := card.Y + card.H - 1
	lineBelow := lastLine + 1

	firstBlankLine := t.textEnds[lastHost.index]
	isLastLineBlank := firstBlankLine <= lastLine

	// A card of one or two lines needs its last line whenever a remark such as "write quorum" appears. An edge in
	// that line would jump from step to step, so such a card prefers the line below.
	isTall := card.H > compactHeight
	switch {
	case isLastLineBlank && isTall:
		return lastLine, true
	case t.layer.room.isFree(card.X, lineBelow, card.W):
		return lineBelow, true
	case isLastLineBlank: // a short card gives up its line as a last resort
		return lastLine, true
	}
	return lastLine, false // an edge would cross out the text
}

// findDividers returns the y of each horizontal line between two replicas in the table. A divider needs a line that
// has no text and no partition wall, and that is likely to stay free, so that the divider does not flicker.
func (t *versionTable) findDividers() (dividers []int) {
	hosts := t.layer.net.peers.hosts
	for i := 1; i < len(hosts); i++ {
		upper, lower := hosts[i-1], hosts[i]
		upperY := t.layer.boxes[upper.index].Y
		lowerY := t.layer.boxes[lower.index].Y
		y := lowerY - 1

		hasText := y < t.textEnds[upper.index]
		hasWall := t.layer.rowSides != nil && slices.Contains(t.layer.rowSides.wallRows, y)

		// A short card needs this line whenever a remark such as "write quorum" appears. An idle replica gets no remarks.
		isShort := lowerY-upperY < framedHeight
		wouldFlicker := isShort && !t.layer.plan.idle.contains(upper)

		if !hasText && !hasWall && !wouldFlicker {
			dividers = append(dividers, y)
		}
	}
	return dividers
}
