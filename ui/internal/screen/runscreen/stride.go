package runscreen

import (
	"time"

	tea "charm.land/bubbletea/v2"

	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/pane"
	"synod/ui/internal/session/action"
	"synod/ui/internal/session/pace"
)

// This file shows the steps between two stops of a clicker. Any input first finishes that motion, so a key does the
// same whether or not the user has waited for the stop.

// beginStride starts the motion to the next stop. It cuts to the stop if nothing is to move, or to be seen too early.
func (c *clicker) beginStride(stride *pace.Stride) tea.Cmd {
	c.shared.clearStatusAndPause()
	c.shared.run.Pace.EndHold()
	if !c.shared.config.Env.Motion || c.presenter.covering || c.view.mode != nil {
		c.endStride(stride.Finish())
		return nil
	}

	c.keptText = c.copyText()
	c.shared.stride = stride
	c.continueStride(0)
	return nil
}

// IsMoving reports whether the run plays, or is on its way to a clicker's stop.
func (s *shared) IsMoving() bool { return s.playing || s.stride != nil }

// copyText returns the text on the screen, or nil if the layout has none. It may be a caption, a note, a question or a
// slide, none of which can be drawn once the run has moved on.
func (c *clicker) copyText() *canvas.Canvas {
	c.shared.host.Redraw() // the last frame may be from before this stop
	area, window := c.shared.plan.Narration, c.shared.host.Canvas()
	if area.H <= 0 {
		return nil
	}

	text := canvas.New(area.W, area.H, window.Theme(), c.shared.config.ASCII)
	copyCells(text, window.In(area))
	return text
}

var keptTextPane = &paneKind{draw: func(f *frame, c *canvas.Canvas, _ *pane.View) { copyCells(c, f.plan.keptText) }}

func copyCells(to, from *canvas.Canvas) {
	left, top := from.Origin()
	w, h := from.Size()
	for y := range h {
		for x := range w {
			text, style := from.Cell(left+x, top+y)
			to.Text(x, y, text, style)
		}
	}
}

func (c *clicker) continueStride(elapsed time.Duration) {
	if result, on := c.shared.stride.Elapse(elapsed); !on {
		c.endStride(result)
	}
}

// finishStride goes straight to the stop that the screen is moving to, and reports whether there is one.
func (c *clicker) finishStride() bool {
	if c.shared.stride == nil {
		return false
	}
	c.endStride(c.shared.stride.Finish())
	return true
}

// endStride pauses at the stop, and shows what the steps had to report.
func (c *clicker) endStride(result action.Result) {
	c.shared.Notify(offerComparison(result, suffixPageDown))
}
