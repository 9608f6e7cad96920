package compare

import (
	"fmt"

	tea "charm.land/bubbletea/v2"

	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/diagram/cells"
	"synod/ui/internal/picture/history"
	"synod/ui/internal/screen/part/runview"
	"synod/ui/internal/session/whatif"
	"synod/ui/internal/widget"
	"synod/ui/internal/widget/keymap"
	"synod/ui/internal/widget/layout"
)

// Outcome shows two runs that have been played out, under the headline that compares them. It has a cursor
// of its own, so the user's run stays where it is.
type Outcome struct {
	runs *whatif.ComparedRuns
	at   *timeline.Point // the point of the user's run that it was made for
	step int             // an index into runs.Steps

	page *history.Picture // of the step, or nil
}

var _ runview.KeyedComparisonMode = (*Outcome)(nil)

// ListLevels returns the consistency levels that the compared requests name.
func (o *Outcome) ListLevels() []string { return o.runs.ListLevels() }

// NewOutcome returns the view of a comparison, at the end of both runs.
func NewOutcome(runs *whatif.ComparedRuns, at *timeline.Point) *Outcome {
	return &Outcome{runs: runs, at: at, step: len(runs.Steps) - 1}
}

// IsFor reports whether the comparison was made at a point of the user's run.
func (o *Outcome) IsFor(p *timeline.Point) bool { return o.at == p }

// Sentences returns the headline and the ledger, for a screen reader.
func (o *Outcome) Sentences() []string {
	return append([]string{o.runs.Headline}, o.currentPage("").LedgerSentences()...)
}

// Keys returns the keys that step through the two runs.
func (o *Outcome) Keys() (own, clicker keymap.Table) {
	return keymap.Table{
		keymap.New(keymap.Run, "forward", "right l", "Step both runs forward", keymap.With(o.move, 1)).
			InFooter(4).WithFooterPartner("back").WithFooterWord("step"),
		keymap.New(keymap.Run, "back", "left h", "Step both runs back", keymap.With(o.move, -1)),
		keymap.New(keymap.Run, "start", "g", "Go to where the runs part", keymap.With(o.move, -len(o.runs.Steps))),
		keymap.New(keymap.Run, "end", "G end", "Go to the end of both runs", keymap.With(o.move, len(o.runs.Steps))),
	}, nil
}

// move steps both runs forward, or back if by is negative, and discards the cached page.
func (o *Outcome) move(by int) tea.Cmd {
	o.page = nil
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

// maxHeadlineRows is the most rows of the headline.
const maxHeadlineRows = 3

// DrawPanes draws the headline, and below it the page with the ledger and the runs.
func (o *Outcome) DrawPanes(f *runview.Frame) {
	c := f.Canvas.In(f.Layout.Main)
	w, h := c.Size()

	first, _ := prose.CutSentence(o.runs.Headline)
	lines := widget.WrapAtMost(maxHeadlineRows, o.runs.Headline, w-widget.VerdictMargins, "")
	widget.DrawVerdict(c, canvas.Plain, first, lines)

	body := canvas.Rect{Y: len(lines), W: w, H: max(0, h-len(lines))}
	cells.Draw(c.In(body), o.currentPage(f.History).Place(cells.Ruler, body.W, body.H), nil)
}

// currentPage returns the page of the current step. If it has to be built, historyName selects its kind of history.
func (o *Outcome) currentPage(historyName string) *history.Picture {
	if o.page == nil {
		o.page = history.OfComparison(o.runs, o.step, historyName, o.describePosition())
	}
	return o.page
}

func (o *Outcome) describePosition() string {
	if last := len(o.runs.Steps) - 1; o.step < last {
		return fmt.Sprintf("step %d of %d after the runs part", o.step, last)
	}
	if o.runs.EndsWithScript() {
		return fmt.Sprintf("the script ends; your run stays at step %d", o.at.Step)
	}
	return fmt.Sprintf("both played on; your run stays at step %d", o.at.Step)
}
