package animation

import (
	"math"
	"slices"
	"time"

	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/emphasis"
	"synod/ui/internal/picture/pane"
	"synod/ui/internal/text/textwidth"
)

// Moving things are patched over the finished frame and removed again, so that a frame of an
// animation costs only as much as the few cells that it changes.

// drawAt draws everything that moves at its position so long after the start of the phase.
func (an *animation) drawAt(elapsed time.Duration) {
	an.removePatches()
	delay, duration := time.Duration(0), travelTime
	if an.Arrived {
		delay, duration = ifAny(boundTime, len(an.Walls)), replyTime
	}
	for i := range an.Walls {
		an.drawBound(&an.Walls[i], fractionOf(elapsed, boundTime))
	}
	for i := range an.Messages { // hide each message's resting place while it travels
		an.patches = an.canvas.Save(an.patches, an.Messages[i].Label)
		an.canvas.Blank(an.Messages[i].Label)
	}
	if elapsed >= delay {
		progress := fractionOf(elapsed-delay, duration)
		for _, w := range an.Arrows {
			an.drawMarkerOnLine(w, progress)
		}
		for i := range an.Messages {
			an.drawMessage(&an.Messages[i], progress)
		}
	}
	if elapsed < flashTime {
		for i := range an.Flashes {
			an.flashFrame(&an.Flashes[i])
		}
	}
}

// fractionOf returns elapsed/total, clamped to [0, 1].
func fractionOf(elapsed, total time.Duration) float64 {
	return max(0, min(1, float64(elapsed)/float64(total)))
}

func (an *animation) removePatches() {
	for _, p := range slices.Backward(an.patches) {
		an.canvas.Undo(p)
	}
	an.patches = an.patches[:0]
}

func (an *animation) patchCell(x, y int, text string, style canvas.Style) {
	if p, ok := an.canvas.Patch(x, y, text, style); ok {
		an.patches = append(an.patches, p)
	}
}

func (an *animation) patchText(at pane.Spot, text string, style canvas.Style) {
	an.patches = an.canvas.Save(an.patches, canvas.Rect{X: at.X, Y: at.Y, W: textwidth.Cells(text), H: 1})
	an.canvas.Text(at.X, at.Y, text, style)
}

// drawMarkerOnLine inverts three cells of a message's line, so that text on it stays readable. A
// plain stretch of line in the middle becomes a dot.
func (an *animation) drawMarkerOnLine(w pane.ArrowPath, progress float64) {
	middle := w.From + int(math.Round(progress*float64(w.To-w.From)))
	for x := max(middle-1, min(w.From, w.To)); x <= min(middle+1, max(w.From, w.To)); x++ {
		text, _ := an.canvas.Cell(x, w.Y)
		switch text {
		case "━", "─", "┼", "=", "-", "+":
			if x == middle {
				text = "●"
			}
		}
		an.patchCell(x, w.Y, text, emphasis.Fill(canvas.Plain))
	}
}

// drawMessage draws a message on its path and, once it has arrived, the comparison beside it.
func (an *animation) drawMessage(p *pane.MessagePath, progress float64) {
	text, style := p.Text, emphasis.Fill(canvas.Plain)
	if p.Lost {
		text, style = "✗ "+text, canvas.Danger.Bold()
	}
	an.patchText(p.At(progress), text, style)
	if progress == 1 {
		an.patchText(p.RefusalAt, p.Refusal, canvas.Plain.Bold())
	}
}

// drawBound draws a promise bound part of the way to its new position, and erases the shading that
// it has not reached yet.
func (an *animation) drawBound(w *pane.Wall, progress float64) {
	at := w.X + int(progress*float64(w.W-1))
	for y := w.Y; y < w.Y+w.H; y++ {
		for x := at; x < w.X+w.W; x++ {
			if an.canvas.HasGlyphAt(x, y, w.Ground) || an.canvas.HasGlyphAt(x, y, w.Glyph) {
				an.patchCell(x, y, " ", canvas.Plain)
			}
		}
		an.patchCell(at, y, w.Glyph, canvas.Plain.Bold())
	}
}

// flashFrame inverts the frame of a machine that a fault has hit.
func (an *animation) flashFrame(h *pane.Flash) {
	for y := h.Y; y < h.Y+h.H; y++ {
		for x := h.X; x < h.X+h.W; x++ {
			if y == h.Y || y == h.Y+h.H-1 || x == h.X || x == h.X+h.W-1 {
				text, _ := an.canvas.Cell(x, y)
				an.patchCell(x, y, text, h.Style.Reverse())
			}
		}
	}
}
