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

	// The bottom edge is the last line of the last card. If the card needs that line, the edge moves below it.
	// Without room there, the frame stays open rather than cross out text.
	bottom := last.Y + last.H - 1
	hasText := bottom < t.textEnds[lastHost]
	needsLastLine := hasText || last.H < framedHeight
	if needsLastLine && t.room.isFree(last.X, bottom+1, last.W) {
		bottom++
	} else {
		outline.IsOpen = hasText
	}

	outline.H = bottom + 1 - outline.Y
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
