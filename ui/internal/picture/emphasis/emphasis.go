// Package emphasis defines how much a thing stands out on the screen. There are three levels:
//
//   - A solid fill is the subject of the frame: the step that the caption tells, a violation, its evidence, or what
//     enter would pick.
//   - A tint is whatever else goes on, such as an older message in flight.
//   - Coloured text says whose a thing is. It is a plain colour role, such as canvas.Hue0.
//
// The accent, canvas.Select, belongs to the user: the cursor, the selection, the next step and suggested keys.
//
// The pictures ask for the same levels with styled.Subject and styled.Tinted.
package emphasis

import (
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/text/textwidth"
)

// Warning is the colour of what is behind, different or at risk.
const Warning = canvas.Fresh

// Fill returns a colour as a solid fill.
func Fill(colour canvas.Style) canvas.Style { return colour.Bold().Reverse() }

// Tint returns a colour as a quiet fill. A theme without tints draws it solid.
func Tint(colour canvas.Style) canvas.Style { return colour.Reverse().Shade() }

// Heading is the band behind the title of a chapter or a slide.
var Heading = Tint(canvas.Plain.Bold())

// HasTints reports whether a theme tells a tint from a solid fill.
func HasTints(t *canvas.Theme) bool { return t.StyleBackground(Tint(canvas.Plain)) != t.Background() }

// IsProjected reports whether a theme is for a projector: it has enough colours for tints, but draws them solid.
func IsProjected(t *canvas.Theme) bool {
	return t.StyleBackground(canvas.Plain.Shade()) != t.Background() && !HasTints(t)
}

// DrawPanel puts what c holds on a quiet background, which sets it apart without taking a row. A projector and a light
// theme have no panel, because their coloured text has no contrast to spare.
func DrawPanel(c *canvas.Canvas) {
	if !HasTints(c.Theme()) || c.Theme().IsLight() {
		return
	}
	restyle(c, func(s canvas.Style) canvas.Style {
		if s.IsReverse() {
			return s
		}
		return s.Shade()
	})
}

// RemoveBrokenPanel takes the panel out of c if a box has covered a part of it, since the rest would look like patches.
func RemoveBrokenPanel(c *canvas.Canvas) {
	isWhole := true
	restyle(c, func(s canvas.Style) canvas.Style {
		if s.IsReverse() {
			return s
		}
		isWhole = isWhole && s.IsShaded()
		return s &^ canvas.Plain.Shade()
	})
	if isWhole {
		DrawPanel(c)
	}
}

// FillTints makes the tints in c solid, for a picture in which no part recedes.
func FillTints(c *canvas.Canvas) {
	restyle(c, func(s canvas.Style) canvas.Style {
		if s.IsReverse() && s.IsShaded() {
			return Fill(s &^ canvas.Plain.Shade())
		}
		return s
	})
}

func restyle(c *canvas.Canvas, change func(canvas.Style) canvas.Style) {
	left, top := c.Origin()
	w, h := c.Size()
	for y := range h {
		for x := 0; x < w; x++ {
			text, style := c.Cell(left+x, top+y)
			if _, isNarrow := c.Patch(left+x, top+y, text, change(style)); !isNarrow {
				c.WithTarget(c.TargetAt(left+x, top+y)).Text(x, y, text, change(style))
				x += max(0, textwidth.Cells(text)-1) // its second half has changed too
			}
		}
	}
}
