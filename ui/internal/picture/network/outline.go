package network

import "slices"

// This file draws the frames that belong to no single card: those of the version table and of the service.

// Outline is a light frame with horizontal dividers. Any text covers it.
type Outline struct {
	Rect
	Dividers []int // their rows
	IsOpen   bool  // there is no room for the bottom edge
}

// addOutline draws one frame round the table, with the heading in its top edge. A line that has text
// is never an edge or a divider. t may be nil.
func (t *versionTable) addOutline() {
	if t == nil || len(t.textEnds) == 0 {
		return
	}

	hosts := t.peers.hosts
	last := t.boxes[hosts[len(hosts)-1].index]
	outline := Outline{Rect: Rect{X: last.X, Y: t.plan.heading.Y, W: t.right + 1 - last.X}}

	for i, h := range hosts[1:] {
		above := hosts[i].index
		y := t.boxes[h.index].Y - 1
		isRoomy := y+1-t.boxes[above].Y >= framedHeight // else the dividers would come and go with each remark
		isWall := t.rowSides != nil && slices.Contains(t.rowSides.wallRows, y)
		if isRoomy && !isWall && y >= t.textEnds[above] {
			outline.Dividers = append(outline.Dividers, y)
		}
	}

	bottom := last.Y + last.H - 1
	hasText := bottom < t.textEnds[hosts[len(hosts)-1].index]
	if (hasText || last.H < framedHeight) && t.room.isFree(last.X, bottom+1, last.W) {
		bottom++
	} else {
		outline.IsOpen = hasText
	}
	outline.H = bottom + 1 - outline.Y
	t.pic.Outlines = append(t.pic.Outlines, outline)
}
