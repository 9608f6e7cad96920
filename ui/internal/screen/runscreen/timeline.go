package runscreen

import (
	"fmt"
	"math"
	"slices"

	"synod/engine/script"
	"synod/ui/canvas"
	"synod/ui/internal/playback/moments"
	"synod/ui/pane"
)

// drawTimelineRow draws the timeline, and the step at its right. The room for that does not depend on
// the cursor, so the timeline stays in place while it is dragged.
func (f *frame) drawTimelineRow(row *canvas.Canvas, visible *pane.View) {
	v := *visible
	outline := v.Outline()
	if v.ForViewer || f.Run.Demonstration != nil { // the label of a note would be more prominent than the note itself
		outline.Moments = slices.DeleteFunc(slices.Clone(outline.Moments), func(m *moments.Moment) bool { return m.Note != nil && m.Note.Kind == script.Narrate })
	}
	if f.Run.FollowsScenario() {
		outline.SetNarrated(f.Run.Script)
	}
	v.Outline = func() moments.Outline { return outline }
	reserved := len(describePosition(outline.Span(), outline.Span(), false))
	x := 1
	if f.Run.IsInWhatIf() && f.plan.Header.H == 0 { // otherwise the status line says so
		x = 1 + row.Text(x, 0, " what-if ", canvas.Select.Bold().Reverse())
	}
	pane.Timeline(row.In(canvas.Rect{X: x, W: f.W - reserved - 2 - x, H: 1}), &v)
	if held, left := heldMoment(f.Run); held != nil {
		countdown := fmt.Sprintf(" resumes in %.0fs", math.Ceil(left*held.Hold().Seconds()))
		row.Aim(f.buttonFor("holds")).Text(f.W-1-len(countdown), 0, countdown, canvas.Select)
		return
	}
	position := describePosition(v.Point.Step, outline.End, outline.Growing && (f.Run.Timed() || f.Run.IsInWhatIf()))
	row.Text(f.W-1-len(position), 0, position, canvas.Muted)
}

// describePosition returns "step 3 of 9", or only the step at the end of a run that is growing.
func describePosition(step, end int, growing bool) string {
	if growing && step == end {
		return fmt.Sprintf("step %d", step)
	}
	return fmt.Sprintf("step %d of %d", step, end)
}
