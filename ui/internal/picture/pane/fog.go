package pane

import (
	"strconv"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/emphasis"
	"synod/ui/internal/text/textwidth"
)

// LocalView selects one node's local view. It hides the other nodes' state, the messages in flight, the
// cut links and all global facts.
type LocalView struct {
	Node  engine.NodeID
	Sight *timeline.Sight // nil: show nothing about the other nodes
}

const fogObserver = "hidden: what only the observer knows"

// DrawLocalSteps draws the steps in which the fog's node took part, the latest last.
func DrawLocalSteps(c *canvas.Canvas, v *View) {
	w, h := c.Size()
	p := newPalette(v.World.System())
	var lines []line
	for s := v.LocalView.Sight; s != nil && s.At != nil && len(lines) <= h; s = s.Before {
		lines = append(v.seenStepLines(s, w), lines...)
	}
	if len(lines) == 0 {
		c.Text(0, 0, "Nothing yet.", canvas.Muted)
		return
	}
	if over := len(lines) - h; over > 0 {
		lines = lines[over:]
		lines[0] = line{text: "… earlier steps: " + v.keyOf("zoom"), ink: canvas.Select}
	}
	for y, l := range lines {
		l.draw(c, &p, y)
	}
}

// seenStepLines returns the entry of one step in DrawLocalSteps.
func (v *View) seenStepLines(s *timeline.Sight, w int) []line {
	st := canvas.Plain
	if s.At == v.Point {
		st = canvas.Plain.Bold()
	}
	text := v.visibleStepText(s.At).Did
	if s.Lost {
		text += " It has forgotten the messages it received; its disk is intact."
	}
	return wrapLine(line{mark: strconv.Itoa(s.At.Step), style: canvas.Select, x: 4, text: text, ink: st}, w, false)
}

// DrawLocalCaption is DrawCaption in a local view: it describes the last step as far as the node can know it.
func DrawLocalCaption(c *canvas.Canvas, v *View) {
	w, h := c.Size()
	p := newPalette(v.World.System())
	lines := textwidth.Wrap(v.describeLocalStep(), w)
	if over := len(lines) - h; over > 0 {
		lines = append(lines[:max(0, h-1)], moreText(over+1))
	}
	for y, l := range lines {
		p.drawText(c, 0, y, w, l, canvas.Plain)
	}
}

// LocalCaptionHeight returns the number of lines that DrawLocalCaption needs at width w.
func LocalCaptionHeight(v *View, w int) int { return len(textwidth.Wrap(v.describeLocalStep(), w)) }

// describeLocalStep describes the last step if the fog's node took part in it, and otherwise says
// that it did not.
func (v *View) describeLocalStep() string {
	switch {
	case v.Point.Parent == nil:
		return "Nothing has happened yet."
	case v.LocalView.Sight.At == v.Point:
		return v.visibleStepText(v.Point).Did + " " + v.visibleStepText(v.Point).Why
	}
	return outlook.Name(v.World.System(), v.LocalView.Node) + " is not involved in this step and cannot know about it."
}

// DrawLocalProjectorCaption is DrawLocalCaption for a projector, below a band that names the node.
func DrawLocalProjectorCaption(c *canvas.Canvas, v *View) {
	w, h := c.Size()
	p := newPalette(v.World.System())
	c.HLine(0, 0, w, "━", canvas.Plain)
	band := emphasis.Tint(canvas.Select.Bold())
	c.HLine(0, 1, w, " ", band)
	c.TextMax(1, 1, w-2, v.localViewBanner(), band)
	for i, l := range textwidth.Wrap(v.describeLocalStep(), w-2) {
		if y := 2 + i; y < h {
			p.drawText(c, 1, y, w-2, l, canvas.Plain.Bold())
		}
	}
}

func (v *View) localViewBanner() string {
	return "what " + outlook.Name(v.World.System(), v.LocalView.Node) + " can know · ? marks what it last heard"
}

// LocalProjectorCaptionHeight returns the number of lines that DrawLocalProjectorCaption needs at width w.
func LocalProjectorCaptionHeight(v *View, w int) int {
	return 2 + len(textwidth.Wrap(v.describeLocalStep(), w-2))
}
