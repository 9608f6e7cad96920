package runscreen

import (
	"fmt"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/pane"
	"synod/ui/internal/text/textwidth"
)

// This file draws the client operations up to the current step, as intervals with their responses.

// interval is a client operation and the steps during which it is open.
type interval struct {
	op       *engine.Op
	from, to int
}

// operationsUpTo returns the operations on the path to a point, in the order in which they began.
// It leaves out those that ended among the evicted steps of a long run.
func operationsUpTo(at *timeline.Point) (all []*interval) {
	first := at
	for first.Parent != nil && first.Parent.World != nil {
		first = first.Parent
	}
	byID := map[string]*interval{}
	for _, p := range at.Line()[first.Step:] {
		for op := range p.World.History().Recent() {
			iv := byID[op.ID]
			if last := first.World.History().Last(); first.Parent != nil && last != nil && op.ID == last.ID {
				break
			}
			if iv == nil {
				iv = &interval{from: p.Step}
				byID[op.ID], all = iv, append(all, iv)
			} else if iv.op.Outcome != engine.Pending {
				break // it ended at an earlier step, and so did all that follow in Recent
			}
			iv.op, iv.to = op, p.Step
		}
	}
	return all
}

// drawOperations draws the latest operations that fit. A covered step is left out.
func drawOperations(c *canvas.Canvas, v *pane.View) {
	at := v.Point
	if at.Parent != nil && v.Covered&pane.CoverSentence != 0 {
		at = at.Parent
	}
	w, h := c.Size()
	scale := float64(min(2*at.Step, w/3)) / float64(max(1, at.Step))
	textX := 12 + int(scale*float64(at.Step))
	var lines []string
	for _, iv := range operationsUpTo(at) {
		from, to, steps := int(scale*float64(iv.from)), int(scale*float64(iv.to)), fmt.Sprintf("%d–%d", iv.from, iv.to)
		if iv.op.Outcome == engine.Pending {
			steps = fmt.Sprintf("%d–", iv.from)
		}
		bar := fmt.Sprintf("%-9s%s%s", steps, strings.Repeat(" ", from), strings.Repeat("━", 1+to-from))
		for _, text := range textwidth.Wrap(narrate.Outcome(at.World.Protocol(), outlook.WithCardResponse(at.World, iv.op)), w-textX) {
			lines = append(lines, bar+strings.Repeat(" ", textX-textwidth.Cells(bar))+text)
			bar = ""
		}
	}
	if lines == nil {
		lines = []string{"No client has sent a request yet."}
	}
	for y, text := range lines[max(0, len(lines)-h):] {
		c.Text(0, y, text, canvas.Plain)
	}
}
