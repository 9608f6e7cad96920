package compare

import (
	"fmt"
	"strings"

	tea "charm.land/bubbletea/v2"

	"synod/engine/timeline"
	"synod/ui/canvas"
	"synod/ui/internal/picture/history"
	"synod/ui/internal/playback/whatif"
	"synod/ui/internal/screen/runview"
	"synod/ui/internal/widget"
	"synod/ui/internal/widget/keymap"
	"synod/ui/internal/widget/layout"
	"synod/ui/scene/cells"
)

// Outcome shows two runs that have been played out, and the sentence that compares them. It has a cursor
// of its own, so the user's run stays where it is.
type Outcome struct {
	runs *whatif.Comparison
	at   *timeline.Point // the point of the user's run that it was made for
	step int             // an index into runs.Steps
	bar  keymap.KeyBar

	pictures [2]*history.Picture // of the step, or nil
	hints    []keymap.Hint       // what to do next
}

var _ runview.KeyedMode = (*Outcome)(nil)

// NewOutcome returns the view of a comparison, at the end of both runs.
func NewOutcome(runs *whatif.Comparison, at *timeline.Point, hints ...keymap.Hint) *Outcome {
	return &Outcome{runs: runs, at: at, step: len(runs.Steps) - 1, hints: hints}
}

// IsFor reports whether the comparison was made at a point of the user's run.
func (o *Outcome) IsFor(p *timeline.Point) bool { return o.at == p }

// Sentences returns the text, for a screen reader.
func (o *Outcome) Sentences() []string {
	sentences := []string{o.runs.Headline, o.runs.Detail, o.runs.Scope}
	for i, fault := range o.runs.Faults {
		sentences = append(sentences, fmt.Sprintf("Fault %d is %s.", i+1, fault.Name))
	}
	return sentences
}

// Keys returns the keys that step through the two runs.
func (o *Outcome) Keys() (own, clicker keymap.Table) {
	return keymap.Table{
		keymap.New(keymap.Run, "forward", "right l", "Step both runs forward", keymap.With(o.move, 1)).InFooter(4).WithFooterPartner("back").WithFooterWord("step"),
		keymap.New(keymap.Run, "back", "left h", "Step both runs back", keymap.With(o.move, -1)),
		keymap.New(keymap.Run, "start", "g", "Go to where the runs part", keymap.With(o.move, -len(o.runs.Steps))),
		keymap.New(keymap.Run, "end", "G end", "Go to the end of both runs", keymap.With(o.move, len(o.runs.Steps))),
	}, nil
}

// move steps both runs forward, or back if by is negative, and discards the cached pictures.
func (o *Outcome) move(by int) tea.Cmd {
	o.pictures = [2]*history.Picture{}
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

// The least rows of the text, as in the frame of a single run, and the most of each of its parts.
const minTextRows, maxPartRows = 3, 3

// maxFaultRows is the most rows of the list of faults.
const maxFaultRows = 3

// DrawPanes draws, from the top: the two runs side by side, the faults, a divider with the step, the verdict,
// and the keys. The runs get the rows that the other parts leave.
func (o *Outcome) DrawPanes(f *runview.Frame) {
	const dividerRows, keyRows, margin = 1, 1, 1
	c := f.Canvas.In(f.Layout.Main)
	w, h := c.Size()
	textW := w - 2*margin

	headline, detail := o.wrapVerdict(textW)
	textRows := max(minTextRows, len(headline)+len(detail))
	dividerY := max(0, h-keyRows-textRows-dividerRows)
	faultRows := min(len(o.runs.Faults), maxFaultRows, dividerY)
	runRows := dividerY - faultRows

	o.drawRuns(c.In(canvas.Rect{W: w, H: runRows}), f.History)
	o.drawFaults(c.In(canvas.Rect{Y: runRows, W: w, H: faultRows}))
	o.drawDivider(c, margin, dividerY, textW)

	textY := dividerY + dividerRows
	for i, line := range headline {
		c.Text(margin, textY+i, line, canvas.Plain.Bold())
	}
	for i, line := range detail {
		c.Text(margin, textY+len(headline)+i, line, canvas.Plain)
	}
	o.bar.Draw(c.In(canvas.Rect{Y: h - keyRows, W: w, H: keyRows}), margin, o.hints)
}

// wrapVerdict returns the lines of the verdict's headline, and the lines of the explanation below it.
func (o *Outcome) wrapVerdict(width int) (headline, detail []string) {
	const maxHeadlineRows, maxDetailRows = maxPartRows, maxPartRows + 1
	explanation := strings.TrimSpace(o.runs.Detail + " " + o.runs.Scope)

	headline = widget.WrapAtMost(maxHeadlineRows, o.runs.Headline, width, "")
	detail = widget.WrapAtMost(maxDetailRows, explanation, width, "")
	return headline, detail
}

// drawDivider draws a horizontal line from (x, y), with the current step at its right end.
func (o *Outcome) drawDivider(c *canvas.Canvas, x, y, width int) {
	position := o.describePosition()
	c.HLine(x, y, width, "─", canvas.Frame)
	c.Text(x+width-canvas.Width(position), y, position, canvas.Muted)
}

func (o *Outcome) describePosition() string {
	if last := len(o.runs.Steps) - 1; o.step < last {
		return fmt.Sprintf(" step %d of %d after the runs part", o.step, last)
	}
	return fmt.Sprintf(" both played on; your run stays at step %d", o.at.Step)
}

// drawRuns draws both runs under their titles, in halves of equal width, so that they get one layout.
func (o *Outcome) drawRuns(c *canvas.Canvas, historyName string) {
	if o.pictures[0] == nil {
		o.pictures = history.OfComparison(o.runs, o.step, historyName)
	}

	const separatorWidth, titleIndent, titleRows = 1, 1, 1
	w, h := c.Size()
	half := (w - separatorWidth) / 2
	for i, picture := range o.pictures {
		x := i * (half + separatorWidth)
		c.TextMax(x+titleIndent, 0, half-titleIndent, o.runs.Titles[i], o.titleStyle(i))

		body := canvas.Rect{X: x, Y: titleRows, W: half, H: max(0, h-titleRows)}
		cells.Draw(c.In(body), picture.Place(cells.Ruler, body.W, body.H), nil)
	}
	for y := range h {
		c.Text(half, y, "│", canvas.Frame)
	}
}

// titleStyle returns the style for the title of run i. Run 0 is the baseline, and run 1 is highlighted if its
// outcome is different.
func (o *Outcome) titleStyle(i int) canvas.Style {
	if i == 1 && o.runs.Verdict == whatif.Changed {
		return canvas.Danger.Bold()
	}
	return canvas.Plain.Bold()
}

// drawFaults lists the user's faults by number. It uses a second column if necessary. If that is still not
// enough, the list ends with "and 3 more".
func (o *Outcome) drawFaults(c *canvas.Canvas) {
	const maxColumns = 2
	columnWidth, rows := c.Size()
	count := len(o.runs.Faults)
	if count > rows {
		columnWidth /= maxColumns
	}

	capacity := maxColumns * rows
	for i := range min(count, capacity) {
		column, row := i/rows, i%rows
		cell := c.In(canvas.Rect{X: column * columnWidth, Y: row, W: columnWidth, H: 1})

		if isLastCell := i == capacity-1; isLastCell && count > capacity {
			cell.Text(1, 0, fmt.Sprintf("and %d more", count-i), canvas.Muted)
		} else {
			o.drawFault(cell, columnWidth, i)
		}
	}
}

// drawFault draws the number and the name of fault i, followed by its remark if that fits in the width. A fault
// that is enough to change the outcome is bold.
func (o *Outcome) drawFault(c *canvas.Canvas, width, i int) {
	fault := o.runs.Faults[i]
	style := canvas.Plain
	if fault.IsEnough {
		style = style.Bold()
	}

	numberEnd := c.Text(1, 0, fmt.Sprintf(" %d ", i+1), canvas.Danger.Bold().Reverse())
	nameX := numberEnd + 1
	nameEnd := c.TextMax(nameX, 0, width-nameX, fault.Name, style)

	if remarkX := nameEnd + 2; remarkX+canvas.Width(fault.Remark) < width {
		c.Text(remarkX, 0, fault.Remark, canvas.Danger)
	}
}
