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

	lastHost := t.peers.hosts[len(t.peers.hosts)-1].index
	last := t.boxes[lastHost]
	outline := Outline{Rect: Rect{X: last.X, Y: t.plan.heading.Y, W: t.right + 1 - last.X}, Dividers: t.findDividers()}

	// The bottom edge takes the last line of the last card, unless the card needs that line.
	cardEnd := last.Y + last.H // the line below the card
	outline.H = cardEnd - outline.Y
	endsInText := t.textEnds[lastHost] >= cardEnd
	isTooShortForEdge := last.H < framedHeight
	if endsInText || isTooShortForEdge {
		if t.room.isFree(last.X, cardEnd, last.W) {
			outline.H++ // the edge moves below the card
		} else if endsInText {
			outline.IsOpen = true // an edge would cross out the text
		}
	}

	t.pic.Outlines = append(t.pic.Outlines, outline)
}

// findDividers returns the y of each horizontal line between two replicas. There is none where text or the wall of
// a partition is.
func (t *versionTable) findDividers() (dividers []int) {
	hosts := t.peers.hosts
	for i := 1; i < len(hosts); i++ {
		above := hosts[i-1].index
		top := t.boxes[hosts[i].index].Y
		y := top - 1

		isTallEnough := top-t.boxes[above].Y >= framedHeight // else the divider would come and go with each remark
		isIdle := t.plan.idle.contains(hosts[i-1])           // it has no remarks
		isWall := t.rowSides != nil && slices.Contains(t.rowSides.wallRows, y)
		hasText := y < t.textEnds[above]
		if (isTallEnough || isIdle) && !isWall && !hasText {
			dividers = append(dividers, y)
		}
	}
	return dividers
}
