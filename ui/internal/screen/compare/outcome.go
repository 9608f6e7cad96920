package compare

import (
	"fmt"

	tea "charm.land/bubbletea/v2"

	"synod/engine/timeline"
	"synod/ui/canvas"
	"synod/ui/internal/picture/history"
	"synod/ui/internal/playback/whatif"
	"synod/ui/internal/screen/runview"
	"synod/ui/internal/widget"
	"synod/ui/internal/widget/keymap"
	"synod/ui/internal/widget/layout"
)

// Outcome shows two runs that have been played out, and the sentence that compares them. It has a cursor
// of its own, so the user's run stays where it is.
type Outcome struct {
	runs *whatif.Comparison
	at   *timeline.Point // the point of the user's run that it was made for
	step int             // an index into runs.Steps
	bar  keymap.KeyBar

	hints []keymap.Hint // what to do next
}

var _ runview.KeyedMode = (*Outcome)(nil)

// NewOutcome returns the view of a comparison, at the end of both runs.
func NewOutcome(runs *whatif.Comparison, at *timeline.Point, hints ...keymap.Hint) *Outcome {
	return &Outcome{runs: runs, at: at, step: len(runs.Steps) - 1, hints: hints}
}

// IsFor reports whether the comparison was made at a point of the user's run.
func (o *Outcome) IsFor(p *timeline.Point) bool { return o.at == p }

// Sentences returns the text, for a screen reader.
func (o *Outcome) Sentences() []string { return []string{o.runs.Headline, o.runs.Detail} }

// Keys returns the keys that step through the two runs.
func (o *Outcome) Keys() (own, clicker keymap.Table) {
	return keymap.Table{
		keymap.New(keymap.Run, "forward", "right l", "Step both runs forward", keymap.With(o.move, 1)).InFooter(4).WithFooterPartner("back").WithFooterWord("step"),
		keymap.New(keymap.Run, "back", "left h", "Step both runs back", keymap.With(o.move, -1)),
		keymap.New(keymap.Run, "start", "g", "Go to where the runs part", keymap.With(o.move, -len(o.runs.Steps))),
		keymap.New(keymap.Run, "end", "G end", "Go to the end of both runs", keymap.With(o.move, len(o.runs.Steps))),
	}, nil
}

func (o *Outcome) move(by int) tea.Cmd {
	o.step = max(0, min(len(o.runs.Steps)-1, o.step+by))
	return nil
}

// ArrangePanes takes all rows between the header and the key bar.
func (o *Outcome) ArrangePanes(f *runview.Frame) {
	f.Layout.Main = canvas.Rect{Y: 1, W: f.W, H: f.H - 2}
	f.Layout.Bar = layout.TwoRowBar(f.W, f.H)
}

// ArrangePresenter takes the top rows.
func (o *Outcome) ArrangePresenter(f *runview.Frame, rows int) {
	f.Layout.Main = canvas.Rect{W: f.W, H: rows}
}

// DrawPresenter is DrawPanes.
func (o *Outcome) DrawPresenter(f *runview.Frame) { o.DrawPanes(f) }

// The least rows of the text, as in the frame of a single run, and the most of each of its two parts.
const minTextRows, maxPartRows = 3, 3

// DrawPanes draws the runs side by side, and below them a rule with the step, the text and the hints.
func (o *Outcome) DrawPanes(f *runview.Frame) {
	c := f.Canvas.In(f.Layout.Main)
	w, h := c.Size()
	headline, detail := widget.WrapAtMost(maxPartRows, o.runs.Headline, w-2, ""), widget.WrapAtMost(maxPartRows, o.runs.Detail, w-2, "")
	rule := max(0, h-2-max(minTextRows, len(headline)+len(detail)))
	half := (w - 1) / 2
	for i := range o.runs.Titles {
		o.drawRun(f, c.In(canvas.Rect{X: i * (half + 1), W: half + i*(w-1-2*half), H: rule}), i)
	}
	for y := range rule {
		c.Text(half, y, "│", canvas.Frame)
	}
	position := o.describePosition()
	c.HLine(1, rule, w-2, "─", canvas.Frame)
	c.Text(w-1-canvas.Width(position), rule, position, canvas.Muted)
	for y, line := range headline {
		c.Text(1, rule+1+y, line, canvas.Plain.Bold())
	}
	for y, line := range detail {
		c.Text(1, rule+1+len(headline)+y, line, canvas.Plain)
	}
	o.bar.Draw(c.In(canvas.Rect{Y: h - 1, W: w, H: 1}), 1, o.hints)
}

func (o *Outcome) describePosition() string {
	if last := len(o.runs.Steps) - 1; o.step < last {
		return fmt.Sprintf(" step %d of %d after the runs part", o.step, last)
	}
	return fmt.Sprintf(" both played on; your run stays at step %d", o.at.Step)
}

// drawRun draws the title of run i and its history or, if the protocol has none, its requests.
func (o *Outcome) drawRun(f *runview.Frame, c *canvas.Canvas, i int) {
	w, h := c.Size()
	style := canvas.Plain
	if i == 1 && o.runs.Differs {
		style = canvas.Danger
	}
	c.TextMax(1, 0, w-1, o.runs.Titles[i], style.Bold())
	points := o.runs.Steps[o.step]
	if history.Exists(points[i].State().System()) {
		name := f.Run.History(history.View{At: points[1], Name: f.History}).Title()
		f.Run.DrawHistory(c.In(canvas.Rect{Y: 1, W: w, H: max(0, h-1)}), history.View{At: points[i], Name: name, Narrated: true}, "")
		return
	}
	for y, line := range o.runs.Requests(o.step, i) {
		c.TextMax(1, 2+y, w-2, line, canvas.Plain)
	}
}
