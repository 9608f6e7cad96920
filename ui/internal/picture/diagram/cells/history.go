package cells

import (
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/diagram"
	"synod/ui/internal/picture/emphasis"
)

// toneStyles are the styles of the tones of a history.
var toneStyles = [...]canvas.Style{
	diagram.Faint:  canvas.Muted,
	diagram.Strong: canvas.Plain.Bold(),
	diagram.Good:   canvas.Good.Bold(),
	diagram.Bad:    canvas.Danger.Bold(),
	diagram.Lit:    canvas.Fresh.Bold(),
}

func toneStyle(t *diagram.Placed) canvas.Style {
	if t.Hue > 0 {
		return canvas.Hue(t.Hue - 1).Bold()
	}
	return toneStyles[t.Tone]
}

// drawPhrase draws words of a history. What the last step did is underlined.
func drawPhrase(c *canvas.Canvas, t *diagram.Placed, selected bool) {
	st, x := toneStyle(t), t.X
	switch {
	case t.Kind == diagram.Chip:
		st = emphasis.Tint(st)
		if t.New || t.Tone == diagram.Lit || t.Tone == diagram.Bad { // the last step, or the evidence
			st = emphasis.Fill(toneStyle(t))
		}
		c.HLine(t.X, t.Y, t.W, " ", st)
		x++
	case t.IsMentioned:
		st = emphasis.Fill(canvas.Select)
		c.Put(t.X-1, t.Y, "▸", canvas.Select.Bold())
	case selected:
		c.Put(t.X-1, t.Y, ">", canvas.Select.Bold())
	}
	if t.New {
		st = st.Underline()
	}
	c.Text(x, t.Y, t.Text, st)
}

// The directions in which a stroke leaves a cell.
const (
	up = 1 << iota
	right
	down
	left
)

// thinStrokes and thickStrokes have the glyph for each set of directions.
var (
	thinStrokes  = [16]string{"─", "│", "─", "╰", "│", "│", "╭", "├", "─", "╯", "─", "┴", "╮", "┤", "┬", "┼"}
	thickStrokes = [16]string{"━", "┃", "━", "┗", "┃", "┃", "┏", "┣", "━", "┛", "━", "┻", "┓", "┫", "┳", "╋"}
)

// drawStrokes draws the lines of a history, joined where they meet. A later stroke sets the colour.
func drawStrokes(c *canvas.Canvas, p *diagram.Plan) {
	var arms map[[2]int]int
	for i := range p.Placed {
		t := &p.Placed[i]
		if t.Kind != diagram.Stroke {
			continue
		}
		if arms == nil {
			arms = map[[2]int]int{}
		}
		glyphs := &thickStrokes
		if t.Tone == diagram.Faint && t.Hue == 0 {
			glyphs = &thinStrokes
		}
		for k := range t.W * t.H {
			at := [2]int{t.X + k%t.W, t.Y + k/t.W}
			arms[at] |= strokeArms(t, k)
			c.Put(at[0], at[1], glyphs[arms[at]], toneStyle(t))
		}
		if t.Text != "" {
			c.Put(t.X+t.W-1, t.Y+t.H-1, t.Text, toneStyle(t))
		}
	}
}

// strokeArms returns the directions in which a stroke leaves its k-th cell.
func strokeArms(t *diagram.Placed, k int) (arms int) {
	backward, forward := left, right
	if t.H > 1 {
		backward, forward = up, down
	}
	if k > 0 {
		arms |= backward
	}
	if k < t.W*t.H-1 {
		arms |= forward
	}
	return arms
}
