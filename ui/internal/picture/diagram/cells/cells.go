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
	Text: textwidth.Cells, ProseWidth: textwidth.Cells, Line: 1, Lane: 1, Frame: 1, RowPadding: 1, Edge: 1,
	BracketWidth: 1, Gap: 3, Margin: 1, MinInboxWidth: 24, EqualColumnsLimit: 40, MarksNew: true,
}

// Large is a Ruler for projectors, with taller hosts and thicker walls.
var Large = &diagram.Ruler{
	Text: textwidth.Cells, ProseWidth: textwidth.Cells, Line: 1, Lane: 3, Frame: 1, RowPadding: 1, Edge: 2,
	BracketWidth: 1, Gap: 3, Margin: 1, MinInboxWidth: 24, EqualColumnsLimit: 60, MarksNew: true,
}

// Huge is like Large, with space to draw the value in focus in big letters.
var Huge = &diagram.Ruler{
	Text: textwidth.Cells, ProseWidth: textwidth.Cells, Line: 1, Lane: canvas.LargeTextHeight, Frame: 1, RowPadding: 1,
	Edge: 2, BracketWidth: 1, Gap: 3, Margin: 1, MinInboxWidth: 24, EqualColumnsLimit: 90, MarksNew: true,
	Value: func(s string) int { return max(textwidth.Cells(s), canvas.LargeTextWidth(diagram.Unnumbered(s))) },
}

// Draw draws a plan at the top of a canvas. aim, which may be nil, returns the click target of an
// element.
func Draw(c *canvas.Canvas, p *diagram.Plan, aim func(t *diagram.Placed) canvas.Target) {
	Brush{TargetOf: aim}.Draw(c, p)
}

// Brush holds the options for drawing a plan.
type Brush struct {
	TargetOf        func(t *diagram.Placed) canvas.Target // returns the click target of an element; may be nil
	IsSelected      func(t *diagram.Placed) bool          // reports whether an element is selected; may be nil
	EmphasizesFocus bool                                  // emphasise the focus of the step, for a projector
}

// Draw draws a plan at the top of a canvas.
func (b Brush) Draw(c *canvas.Canvas, p *diagram.Plan) {
	drawStrokes(c, p)
	for i := range p.Placed {
		t, on := &p.Placed[i], c
		if b.TargetOf != nil {
			if target := b.TargetOf(t); target != nil {
				on = c.WithTarget(target)
			}
		}
		b.drawElement(on, t)
	}
	for i := range p.Placed { // a second pass, so that values do not cover the marks
		if t := &p.Placed[i]; t.Differs && t.Kind == diagram.WallEdge {
			x, y := t.X+t.W, t.Y+t.H/2
			if left, top := c.Origin(); !c.HasGlyphAt(left+x, top+y, " ") && c.HasGlyphAt(left+x-2, top+y, "░") {
				x -= 2 // a value's bracket follows the wall
			}
			c.Put(x, y, "≠", canvas.Fresh.Bold())
		}
	}
}

// drawElement draws one element of a state grid or a history in terminal cells.
func (b Brush) drawElement(c *canvas.Canvas, t *diagram.Placed) {
	isSelected := b.IsSelected != nil && b.IsSelected(t)
	if isSelected && (t.Kind == diagram.Name || t.Kind == diagram.InboxMessage) { // the marker shows the selection without colour
		c.Put(t.X-1, t.Y, ">", canvas.Select.Bold())
	}

	switch t.Kind {
	case diagram.Frame, diagram.Lane:
		b.drawOutline(c, t, isSelected)
	case diagram.ClosedColumn: // a column in which the host accepts nothing more
		for y := range t.H {
			c.HLine(t.X, t.Y+y, t.W, "░", canvas.Muted)
		}
	case diagram.Join: // the line between hosts that hold a decided value
		c.VLine(t.X, t.Y, t.H, "┃", canvas.Good)
	case diagram.WallEdge: // a bound, such as a promise
		b.drawWall(c, t)
	case diagram.Value:
		b.drawValue(c, t)
	case diagram.Star: // a decided value
		b.drawStar(c, t)
	case diagram.Name:
		style := selectedIf(canvas.Hue(t.Hue-1).Bold(), isSelected || t.IsMentioned)
		c.Text(t.X, t.Y, t.Text, b.emphasize(style, t))
	case diagram.InboxMessage: // a message in an inbox
		drawMail(c, t, isSelected)
	case diagram.ColumnHeading: // a column heading
		c.Text(t.X, t.Y, t.Text, headStyle(t))
	case diagram.Phrase, diagram.Chip:
		drawPhrase(c, t, isSelected)
	case diagram.Stroke: // only vector pictures have these lines
	default:
		isNewStatus := t.New && t.Kind == diagram.StatusText
		c.Text(t.X, t.Y, t.Text, boldIf(canvas.Plain, isNewStatus))
	}
}

// drawOutline draws the border of a host's row: a box for a Frame, or only the two sides for a Lane. The border is
// heavy if the row is highlighted.
func (b Brush) drawOutline(c *canvas.Canvas, t *diagram.Placed, isSelected bool) {
	isFocusOnProjector := b.EmphasizesFocus && t.IsFocus
	isMentioned := t.IsMentioned // by the narration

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

	if t.Kind == diagram.Frame {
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
	if t.Differs {
		c.Text(end, t.Y, " ≠", canvas.Fresh.Bold())
	}
}

func headStyle(t *diagram.Placed) canvas.Style {
	if t.IsMentioned {
		return emphasis.Fill(canvas.Select)
	}
	return canvas.Hue(t.Hue - 1)
}

// emphasize returns st in bold reverse video if t is the focus and EmphasizesFocus is set.
func (b Brush) emphasize(st canvas.Style, t *diagram.Placed) canvas.Style {
	if b.EmphasizesFocus && t.IsFocus {
		return emphasis.Fill(st)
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
// volatile. With EmphasizesFocus, a brush draws walls that are not the focus one cell thick.
func (b Brush) drawWall(c *canvas.Canvas, t *diagram.Placed) {
	mark := "█"
	switch {
	case t.Wall.IsRuleOff:
		mark = "╎"
	case t.Wall.Volatile:
		mark = "║"
	}
	left, top := c.Origin()
	for x := range t.W {
		if b.EmphasizesFocus && !t.IsFocus && x < t.W-1 {
			for y := t.Y; y < t.Y+t.H; y++ {
				if c.HasGlyphAt(left+t.X+x-1, top+y, "░") {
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
	case h.InFlight:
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
	case !b.EmphasizesFocus || !t.IsFocus:
	case t.H >= canvas.LargeTextHeight && c.CanDrawLarge(diagram.Unnumbered(text)):
		text = diagram.Unnumbered(text)
		c.Blank(canvas.Rect{X: t.X, Y: t.Y, W: min(t.W, canvas.LargeTextWidth(text)+3), H: t.H})
		c.LargeText(t.X+1, t.Y, text, st.Bold(), h.Gone)
		return
	case t.H >= 3: // the box replaces the brackets
		c.Box(canvas.Rect{X: t.X, Y: t.Y + t.H/2 - 1, W: wide, H: 3}, "", canvas.Heavy, st.Bold(), st)
		if before == " " {
			before, after = "┃", "┃"
		}
	default:
		st = emphasis.Fill(st)
	}
	x := c.Text(t.X, t.Y+t.H/2, before+text+after, st)
	if h.Differs {
		c.Put(x-1, t.Y+t.H/2, "≠", canvas.Fresh.Bold())
	}
}

// drawMail draws an inbox entry.
func drawMail(c *canvas.Canvas, t *diagram.Placed, lit bool) {
	st := canvas.Plain
	if t.InboxEntry.IsBlocked {
		st = canvas.Muted
	}
	c.Text(t.X, t.Y, t.Text, selectedIf(boldIf(st, t.New), lit))
}
