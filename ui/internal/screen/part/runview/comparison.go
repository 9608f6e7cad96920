package runview

import (
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/exhibit"
	"synod/ui/internal/picture/pane"
	"synod/ui/internal/widget/keymap"
	"synod/ui/internal/widget/layout"
)

// ComparisonMode draws a run and another in place of the frame. The run
// screen keeps its keys and its mouse handling, and draws the header and the status bar.
type ComparisonMode interface {
	// ArrangePanes sets the rectangles between the header and the bar of f.Layout, and DrawPanes draws in them.
	ArrangePanes(f *Frame)
	DrawPanes(f *Frame)
	// ArrangePresenter and DrawPresenter do the same without frames on the top rows, for a projector or a very small window.
	ArrangePresenter(f *Frame, rows int)
	DrawPresenter(f *Frame)
	// Exhibit describes what those draw.
	Exhibit(f *Frame) *exhibit.Exhibit
}

// KeyedComparisonMode is a ComparisonMode with keys of its own, which take precedence over those of the run screen.
type KeyedComparisonMode interface {
	ComparisonMode
	// Keys returns its default keys, and those that a presenter's clicker sends.
	Keys() (own, clicker keymap.Table)
}

// NarrationTarget is the click target of narration that has no rectangle of its own.
type NarrationTarget struct{}

// Frame is what a ComparisonMode draws with. Canvas and Expand are nil while it arranges.
type Frame struct {
	Canvas   *canvas.Canvas // of the whole window
	W, H     int
	Layout   *layout.Layout
	Run      *Run
	View     *pane.View
	Zoomed   bool
	Grid     bool                     // the user prefers the history or the state grid to the network
	History  string                   // the history that the user has chosen, or ""
	RunNames []string                 // under a summary, the titles of two runs, which then have no other text
	Expand   func(text string) string // replaces each {action} with its key
}

// IsSummarySlide reports whether two runs are drawn on the slide that sums up a lecture. Only that slide
// supplies names for the runs.
func (f *Frame) IsSummarySlide() bool { return f.RunNames != nil }

// DrawPane draws a titled frame, marked if it has the focus, and calls draw for its inside. It
// skips a rectangle that is too low for any content.
func (f *Frame) DrawPane(r canvas.Rect, title string, focused bool, draw func(*canvas.Canvas, *pane.View)) {
	if r.H < 2 {
		return
	}
	title, style, border := f.Expand(title), canvas.Plain.Bold(), canvas.Faint
	if focused {
		title, style, border = "> "+title, canvas.Select.Bold(), canvas.Muted
	}
	var inside *canvas.Canvas
	if f.Layout.Boxed {
		inside = f.Canvas.Box(r, title, canvas.Round, border, style)
	} else {
		inside = f.Canvas.Rule(r, title, border, style)
	}
	w, h := inside.Size()
	draw(inside.In(canvas.Rect{X: 1, W: w - 2, H: h}), f.View)
}

// Padded returns the part of the canvas in r, less one column on each side.
func (f *Frame) Padded(r canvas.Rect) *canvas.Canvas {
	return f.Canvas.In(canvas.Rect{X: r.X + 1, Y: r.Y, W: r.W - 2, H: r.H})
}
