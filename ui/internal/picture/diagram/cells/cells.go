// Package cells draws scenes and sequence diagrams on a terminal canvas.
package cells

import (
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/diagram"
	"synod/ui/internal/picture/emphasis"
	"synod/ui/internal/text/textwidth"
)

// Ruler measures in terminal cells. A column consists of its edge, where a wall is drawn, and the
// text between two brackets.
var Ruler = &diagram.Ruler{
	Text: textwidth.Cells, Say: textwidth.Cells, Line: 1, Lane: 1, Frame: 1, Air: 1, Edge: 1,
	Sign: 1, Gap: 3, Margin: 1, Door: 24, Even: 40, Stars: true,
}

// Large is a Ruler for projectors, with taller hosts and thicker walls.
var Large = &diagram.Ruler{
	Text: textwidth.Cells, Say: textwidth.Cells, Line: 1, Lane: 3, Frame: 1, Air: 1, Edge: 2,
	Sign: 1, Gap: 3, Margin: 1, Door: 24, Even: 60, Stars: true,
}

// Huge is like Large, with space to draw the value in focus in big letters.
var Huge = &diagram.Ruler{
	Text: textwidth.Cells, Say: textwidth.Cells, Line: 1, Lane: canvas.LettersHigh, Frame: 1, Air: 1,
	Edge: 2, Sign: 1, Gap: 3, Margin: 1, Door: 24, Even: 90, Stars: true,
	Value: func(s string) int { return max(textwidth.Cells(s), canvas.LettersWide(diagram.Unnumbered(s))) },
}

// Draw draws a plan at the top of a canvas. aim, which may be nil, returns the click target of an
// element.
func Draw(c *canvas.Canvas, p *diagram.Plan, aim func(t *diagram.Placed) canvas.Target) {
	Brush{Aim: aim}.Draw(c, p)
}

// Brush holds the options for drawing a plan.
type Brush struct {
	Aim  func(t *diagram.Placed) canvas.Target // returns the click target of an element; may be nil
	Lit  func(t *diagram.Placed) bool          // reports whether an element is selected; may be nil
	Loud bool                                  // emphasise the focus of the step, for a projector
}

// Draw draws a plan at the top of a canvas.
func (b Brush) Draw(c *canvas.Canvas, p *diagram.Plan) {
	drawStrokes(c, p)
	for i := range p.Placed {
		t, on := &p.Placed[i], c
		if b.Aim != nil {
			if target := b.Aim(t); target != nil {
				on = c.Aim(target)
			}
		}
		b.drawElement(on, t)
	}
	for i := range p.Placed { // a second pass, so that values do not cover the marks
		if t := &p.Placed[i]; t.Apart && t.What == diagram.Edge {
			x, y := t.X+t.W, t.Y+t.H/2
			if left, top := c.Origin(); !c.Is(left+x, top+y, " ") && c.Is(left+x-2, top+y, "░") {
				x -= 2 // a value's bracket follows the wall
			}
			c.Put(x, y, "≠", canvas.Fresh.Bold())
		}
	}
}

// drawElement draws one element of a state grid or a history in terminal cells.
func (b Brush) drawElement(c *canvas.Canvas, t *diagram.Placed) {
	isSelected := b.Lit != nil && b.Lit(t)
	if isSelected && (t.What == diagram.Name || t.What == diagram.Letter) { // the marker shows the selection without colour
		c.Put(t.X-1, t.Y, ">", canvas.Select.Bold())
	}

	switch t.What {
	case diagram.Frame, diagram.Lane:
		b.drawOutline(c, t, isSelected)
	case diagram.Shut: // a column in which the host accepts nothing more
		for y := range t.H {
			c.HLine(t.X, t.Y+y, t.W, "░", canvas.Muted)
		}
	case diagram.Join: // the line between hosts that hold a decided value
		c.VLine(t.X, t.Y, t.H, "┃", canvas.Good)
	case diagram.Edge: // a bound, such as a promise
		b.drawWall(c, t)
	case diagram.Value:
		b.drawValue(c, t)
	case diagram.Star: // a decided value
		b.drawStar(c, t)
	case diagram.Name:
		style := selectedIf(canvas.Hue(t.Hue-1).Bold(), isSelected || t.Named)
		c.Text(t.X, t.Y, t.Text, b.emphasize(style, t))
	case diagram.Letter: // a message in an inbox
		drawMail(c, t, isSelected)
	case diagram.Head: // a column heading
		c.Text(t.X, t.Y, t.Text, headStyle(t))
	case diagram.Phrase, diagram.Chip:
		drawPhrase(c, t, isSelected)
	case diagram.Stroke: // only vector pictures have these lines
	default:
		isNewStatus := t.New && t.What == diagram.Saying
		c.Text(t.X, t.Y, t.Text, boldIf(canvas.Plain, isNewStatus))
	}
}

// drawOutline draws the border of a host's row: a box for a Frame, or only the two sides for a Lane. The border is
// heavy if the row is highlighted.
func (b Brush) drawOutline(c *canvas.Canvas, t *diagram.Placed, isSelected bool) {
	isFocusOnProjector := b.Loud && t.Point
	isMentioned := t.Named // by the narration

	style := canvas.Frame
	switch {
	case isFocusOnProjector:
		style = canvas.Plain.Bold()
	case isSelected || isMentioned:
		style = canvas.Select
	}

	border, side := canvas.Round, "│"
	if isFocusOnProjector || isSelected || isMentioned {
		border, side = canvas.Heavy, "┃"
	}

	if t.What == diagram.Frame {
		c.Box(canvas.Rect{X: t.X, Y: t.Y, W: t.W, H: t.H}, "", border, style, canvas.Plain)
		return
	}
	c.VLine(t.X, t.Y, t.H, side, style)
	c.VLine(t.X+t.W-1, t.Y, t.H, side, style)
}

// drawStar draws the decided value below a column, as in "★ fig". It adds "≠" if the compared run differs. A value
// that no host holds any more appears as "·fig·".
func (b Brush) drawStar(c *canvas.Canvas, t *diagram.Placed) {
	if t.Gone {
		c.Text(t.X+1, t.Y, "·"+t.Text+"·", canvas.Muted)
		return
	}

	end := c.Text(t.X, t.Y, "★ "+t.Text, b.emphasize(canvas.Good.Bold(), t))
	if t.Apart {
		c.Text(end, t.Y, " ≠", canvas.Fresh.Bold())
	}
}

func headStyle(t *diagram.Placed) canvas.Style {
	if t.Named {
		return emphasis.Subject(canvas.Select)
	}
	return canvas.Hue(t.Hue - 1)
}

// emphasize returns st in bold reverse video if t is the focus and the brush is Loud.
func (b Brush) emphasize(st canvas.Style, t *diagram.Placed) canvas.Style {
	if b.Loud && t.Point {
		return emphasis.Subject(st)
	}
	return st
}

func selectedIf(st canvas.Style, selected bool) canvas.Style {
	if selected {
		return canvas.Select.Bold()
	}
	return st
}

func boldIf(st canvas.Style, bold bool) canvas.Style {
	if bold {
		return st.Bold()
	}
	return st
}

// drawWall draws a wall as tall as the frame: dashed if it is not enforced, double if it is
// volatile. A Loud brush draws walls that are not the focus one cell thick.
func (b Brush) drawWall(c *canvas.Canvas, t *diagram.Placed) {
	mark := "█"
	switch {
	case t.Wall.Open:
		mark = "╎"
	case t.Wall.Soft:
		mark = "║"
	}
	left, top := c.Origin()
	for x := range t.W {
		if b.Loud && !t.Point && x < t.W-1 {
			for y := t.Y; y < t.Y+t.H; y++ {
				if c.Is(left+t.X+x-1, top+y, "░") {
					c.Put(t.X+x, y, "░", canvas.Muted)
				}
			}
			continue
		}
		c.VLine(t.X+x, t.Y, t.H, mark, boldIf(canvas.Plain, t.New))
	}
	if t.New {
		c.Put(t.X+t.W, t.Y+t.H/2, "*", canvas.Fresh.Bold())
	}
}

// drawValue draws a value in brackets that show its status: [ ] in flight, ( ) in memory only, · ·
// forgotten.
func (b Brush) drawValue(c *canvas.Canvas, t *diagram.Placed) {
	h, st := t.Held, canvas.Hue(t.Hue-1)
	text, before, after := h.Text, " ", " "
	if h.Known {
		text += "✓"
	}
	switch {
	case h.Coming:
		before, after = "[", "]"
	case h.Gone:
		before, after, st = "·", "·", canvas.Muted
	case h.Volatile:
		before, after = "(", ")"
	case h.New:
		after = "*"
	}
	st = boldIf(st, h.New)
	switch wide := textwidth.Cells(text) + 2; {
	case !b.Loud || !t.Point:
	case t.H >= canvas.LettersHigh && c.HasLetters(diagram.Unnumbered(text)):
		text = diagram.Unnumbered(text)
		c.Blank(canvas.Rect{X: t.X, Y: t.Y, W: min(t.W, canvas.LettersWide(text)+3), H: t.H})
		c.Letters(t.X+1, t.Y, text, st.Bold(), h.Gone)
		return
	case t.H >= 3: // the box replaces the brackets
		c.Box(canvas.Rect{X: t.X, Y: t.Y + t.H/2 - 1, W: wide, H: 3}, "", canvas.Heavy, st.Bold(), st)
		if before == " " {
			before, after = "┃", "┃"
		}
	default:
		st = emphasis.Subject(st)
	}
	x := c.Text(t.X, t.Y+t.H/2, before+text+after, st)
	if h.Apart {
		c.Put(x-1, t.Y+t.H/2, "≠", canvas.Fresh.Bold())
	}
}

// drawMail draws an inbox entry.
func drawMail(c *canvas.Canvas, t *diagram.Placed, lit bool) {
	st := canvas.Plain
	if t.Mail.Stuck {
		st = canvas.Muted
	}
	c.Text(t.X, t.Y, t.Text, selectedIf(boldIf(st, t.New), lit))
}
