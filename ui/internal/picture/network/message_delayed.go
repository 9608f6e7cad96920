package network

import (
	"slices"

	"synod/engine"
)

// delayMark replaces the arrowhead of a message that the user keeps back.
const delayMark = "‖"

// addDelayNotes writes "delayed" above or below the label of each delayed message, where there is room.
func (ml *messageLayer) addDelayNotes(drafts []*messageDraft) {
	for _, d := range drafts {
		if !d.isDelayed {
			continue
		}
		i := slices.IndexFunc(ml.pic.Chips, func(c Chip) bool { return c.Labelled && c.Messages[0] == d.Envelope })
		if i < 0 {
			continue
		}

		chip := ml.pic.Chips[i]
		note := Line{{Text: "delayed", Style: Select | Bold}}
		x := chip.X + (chip.Line.Width()-note.Width())/2
		for _, y := range []int{chip.Y - 1, chip.Y + 1} {
			if ml.addMark(Mark{Text: Text{x, y, note}, Target: Target{Choice: d.Choice(engine.DeliverMsg)}}) {
				break
			}
		}
	}
}
