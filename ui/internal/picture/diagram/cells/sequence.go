package cells

import (
	"slices"
	"strconv"
	"strings"

	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/diagram"
	"synod/ui/internal/text/textwidth"
)

// Diagram draws a sequence diagram. If time runs down, each step is a row and its message a
// horizontal arrow; if IsHorizontal is set, the picture is transposed. The zoomed-out view (Cell > 0) has
// no labels, and a message is a slanted line from sending to delivery.
type Diagram struct {
	*diagram.Sequence
	IsHorizontal bool
	Cell         int // cells per step when zoomed out; 0: normal view
	Digits       int // digits of the largest step number
	CurrentStep  int // the current step
	// Terse leaves out the line at the current step, and the numbers of the sending steps. Time must run down.
	Terse bool

	Look func(m *diagram.Moment) Look
	Lane func(l *diagram.Lifeline) Look
	// zoomed out: the symbol (Mark and Ink) of an event on a lane
	Mark  func(moment int, l *diagram.Lifeline) (Look, bool)
	Write func(c *canvas.Canvas, x, y, most int, text string, st canvas.Style) int // writes text, colouring node names
	// OnNextArrow is told where the arrow of Next is drawn. It may be nil.
	OnNextArrow func(c *canvas.Canvas, y, from, to int)

	c             *canvas.Canvas
	edge          int // width of the left margin, for lane names or step numbers
	pitch         int // distance between lanes, if time runs right
	maxLanes      int // number of lanes that fit
	lane          []int
	stepOffsets   []int            // where each moment begins, followed by the end of the last
	canvasAt      []*canvas.Canvas // the canvas, with its click target, for each position in time
	cursor        int              // position of the current step, or -1 if it is not visible
	allFuture     bool             // all visible steps come after the current one
	isColumnTaken []bool           // columns occupied by a step number or its padding
}

// Look is the style of a moment or a lane.
type Look struct {
	Ink            canvas.Style // overrides all of its styles, unless Plain
	Name           canvas.Style // the style of its number or name
	Lead           string       // printed before the number
	Mark           string       // printed after the number
	LabelsReceiver bool         // put the label at the receiver
	Target         canvas.Target
}

// Sizes in cells.
const (
	minLaneGap     = 5  // minimum distance between lanes, if time runs down
	labelGap       = 22 // the distance at which most labels fit on their arrows
	margin         = 6  // to the right of the last lane
	minPitch       = 2  // minimum distance between lanes, if time runs right
	maxPitch       = 5
	maxZoomedPitch = 9
	minStepWidth   = 5 // minimum width of a step, if time runs right
	maxLabelWidth  = 30
	maxNoteWidth   = 42
	moreWidth      = 6 // for the count of hidden lanes
)

// SetCanvas sets the canvas to draw on and returns the length of the time axis, in cells.
func (d *Diagram) SetCanvas(c *canvas.Canvas) int {
	w, h := c.Size()
	d.c = c
	if !d.IsHorizontal {
		d.edge = max(3, d.Digits+1)
		d.maxLanes = 1 + max(0, w-d.edge-2-margin)/minLaneGap
		return h - 1
	}
	for _, l := range d.Lanes {
		d.edge = max(d.edge, textwidth.Cells(l.Name))
	}
	d.edge = min(d.edge, 8) + 1
	d.pitch = max(minPitch, min(maxPitch, (h-1)/len(d.Lanes)))
	if d.Cell > 0 {
		d.pitch = max(1, min(maxZoomedPitch, (h-2)/len(d.Lanes)))
	}
	d.maxLanes = max(1, (h-1)/d.pitch)
	return w - d.edge
}

// MomentLength returns the number of cells that m takes on the time axis.
func (d *Diagram) MomentLength(m *diagram.Moment) int {
	switch {
	case d.Cell > 0:
		return d.Cell
	case !d.IsHorizontal:
		long := 1
		for _, n := range m.Notes {
			long += len(d.wrapNote(n.Text))
		}
		return long
	}
	long := d.labelWidth(m.Text, maxLabelWidth)
	for _, n := range m.Notes {
		long += d.labelWidth(n.Text, maxNoteWidth)
	}
	return long
}

// wrapNote returns the lines of a note, if time runs down.
func (d *Diagram) wrapNote(text string) []string {
	if d.c == nil || text == "" {
		return []string{text}
	}
	w, _ := d.c.Size()
	return textwidth.Wrap(text, max(maxLabelWidth, w-d.edge-2))
}

// CursorLength returns the number of cells that the cursor and the selected next step take on the time axis.
func (d *Diagram) CursorLength() int { return d.cursorAndPreviewLength() }

// cursorWidth is the width of the cursor if time runs right: its line, and a blank on each side.
const cursorWidth = 3

// cursorAndPreviewLength returns the number of cells on the time axis for the line that marks the cursor and for
// the preview of the next step. A zoomed-out diagram has neither.
func (d *Diagram) cursorAndPreviewLength() int {
	if d.isZoomedOut() {
		return 0
	}

	previewLength := 0
	if d.Next != nil {
		previewLength = d.MomentLength(d.Next)
	}
	if d.Terse { // a terse diagram has no cursor line
		return previewLength
	}

	cursorLength := 1 // one row, if time runs down
	if d.IsHorizontal {
		cursorLength = cursorWidth
	}
	return cursorLength + max(1, previewLength) // without a preview, one blank follows the line
}

// labelWidth returns the smallest step width at which text fits below its lane, capped at limit and
// at a third of the canvas.
func (d *Diagram) labelWidth(text string, limit int) int {
	w, _ := d.c.Size()
	limit = max(minStepWidth, min(limit, w/3))
	least := minStepWidth - 2
	for word := range strings.FieldsSeq(text) {
		least = max(least, textwidth.Cells(word))
	}
	for w := least; w < limit-2; w++ {
		if len(textwidth.Wrap(text, w)) < d.pitch {
			return w + 2
		}
	}
	return limit
}

// Draw draws the sequence diagram: its lanes, step numbers, steps and cursor. The caller must first set the canvas
// with [Diagram.SetCanvas].
func (d *Diagram) Draw() {
	d.layOut()
	d.drawLanes()
	d.drawStepNumbers()

	// A fixed number of cells per step selects the zoomed-out view.
	if cellsPerStep := d.Cell; cellsPerStep != 0 {
		d.drawZoomedOut()
		return
	}

	for i := range d.Moments {
		step := &d.Moments[i]
		d.drawMoment(step, d.stepOffsets[i], false, d.Look(step))
	}
	if d.cursor >= 0 {
		d.drawCursor()
	}
}

// isZoomedOut reports whether the diagram is an overview without labels, in which every step takes d.Cell cells.
func (d *Diagram) isZoomedOut() bool { return d.Cell > 0 }

// drawZoomedOut draws the messages as slanted lines, and then the symbols of events, so that no line covers one.
func (d *Diagram) drawZoomedOut() {
	for i := range d.Moments {
		step := &d.Moments[i]
		d.drawSlanted(i, step, d.Look(step))
	}

	findEventSymbol := d.Mark // a callback of the diagram's owner
	for i := range d.Moments {
		for k := range d.Lanes {
			symbol, hasEvent := findEventSymbol(i, &d.Lanes[k])
			if !hasEvent {
				continue
			}

			laneOffset := d.lane[k]
			x, y := d.xy(d.stepOffsets[i], laneOffset)
			glyph := symbol.Mark
			clickable := d.c.WithTarget(symbol.Target) // a view of the canvas whose cells get the symbol's click target
			clickable.Put(x, y, glyph, symbol.Ink)
		}
	}
}

// layOut computes the positions of the lanes, the steps and the cursor. It hides the lanes that do not fit.
func (d *Diagram) layOut() {
	width, _ := d.c.Size()
	if len(d.Lanes) > d.maxLanes {
		if !d.IsHorizontal {
			// The note "… 3 more" takes room beside the lanes, so even fewer may fit.
			width -= moreWidth
			firstLaneX := d.edge + 2 // just after the step numbers
			lastLaneX := width - margin
			d.maxLanes = max(1, 1+(lastLaneX-firstLaneX)/minLaneGap)
		}
		d.LimitLanes(d.maxLanes)
	}

	d.placeLanes(width)
	d.placeStepsAndCursor()
}

// placeStepsAndCursor divides the time axis among the visible steps and the cursor, which follows the current step.
// For each cell of the axis, it records the canvas through which that cell gets its step's click target.
func (d *Diagram) placeStepsAndCursor() {
	offset := 0
	reserve := func(length int, c *canvas.Canvas) {
		for range length {
			d.canvasAt = append(d.canvasAt, c)
		}
		offset += length
	}
	placeCursor := func() {
		d.cursor = offset
		reserve(d.cursorAndPreviewLength(), d.c)
	}

	const notVisible = -1
	d.cursor = notVisible
	currentStep := d.CurrentStep
	if len(d.Moments) > 0 && d.Moments[0].Step > currentStep+1 {
		d.allFuture = true // the view is scrolled past the cursor
	}

	for i := range d.Moments {
		m := &d.Moments[i]
		if m.Step > currentStep && d.cursor == notVisible && !d.allFuture {
			placeCursor() // before the first future step
		}

		length := d.MomentLength(m)
		stepCanvas := d.c
		if clickTarget := d.Look(m).Target; clickTarget != nil {
			stepCanvas = d.c.WithTarget(clickTarget)
		}
		d.stepOffsets = append(d.stepOffsets, offset)
		reserve(length, stepCanvas)
	}

	if n := len(d.Moments); n == 0 || d.Moments[n-1].Step == currentStep {
		placeCursor() // after all steps
	}
	d.stepOffsets = append(d.stepOffsets, offset) // an extra entry marks the end
}

// placeLanes spreads the lanes over a width. If time runs down and labels would not fit between all
// lanes, those that exchange no messages move together.
func (d *Diagram) placeLanes(w int) {
	if d.IsHorizontal {
		_, h := d.c.Size()
		for i := range d.Lanes {
			d.lane = append(d.lane, min(2, max(1, h-len(d.Lanes)*d.pitch))+i*d.pitch)
		}
		return
	}
	gaps := make([]int, len(d.Lanes)) // after each lane; 0 for an equal share of the spare room
	spare, shares := w-d.edge-2-margin, len(d.Lanes)-1
	if d.Terse && shares > 0 {
		spare += max(0, margin-textwidth.Cells(d.Lanes[shares].Name))
	}
	isTight := d.Cell == 0 && spare < shares*labelGap
	for i := 0; isTight && i+1 < len(d.Lanes); i++ {
		if gap := max(textwidth.Cells(d.Lanes[i].Name), textwidth.Cells(d.Lanes[i+1].Name)) + 2; d.AreUnconnected(i, i+1) &&
			shares > 1 && gap < spare/shares {
			gaps[i], spare, shares = gap, spare-gap, shares-1
		}
	}
	extra := 0
	if narrow := len(d.Lanes) - 1 - shares; narrow > 0 {
		extra = max(0, spare-shares*labelGap) / narrow
		spare -= extra * narrow
	}
	x := d.edge + 2
	for _, gap := range gaps {
		d.lane = append(d.lane, x)
		if gap > 0 {
			x += gap + extra
		} else if shares > 0 {
			share := spare / shares
			x, spare, shares = x+share, spare-share, shares-1
		}
	}
}

// transposed maps line glyphs to their counterparts for time running right.
var transposed = map[string]string{"│": "─", "║": "═", "┃": "━", "╎": "╌", "─": "│",
	"━": "┃", "╌": "╎", "├": "┬", "┤": "┴", "▸": "↓", "◂": "↑"}

// xy converts a position on the time axis and one across the lanes to canvas coordinates.
func (d *Diagram) xy(at, across int) (x, y int) {
	if d.IsHorizontal {
		return d.edge + at, across
	}
	return across, 1 + at
}

// putGlyph draws a line glyph at an offset along the time axis and an offset across the lanes. The caller passes
// the glyph for time running down; if time runs right, "│" becomes "─", and so on.
func (d *Diagram) putGlyph(timeOffset, laneOffset int, glyph string, st canvas.Style) {
	c := d.c
	if timeOffset >= 0 && timeOffset < len(d.canvasAt) {
		c = d.canvasAt[timeOffset] // the glyph gets the click target of the step at that offset
	}

	if t := transposed[glyph]; d.IsHorizontal && t != "" {
		glyph = t
	}
	x, y := d.xy(timeOffset, laneOffset)
	c.Put(x, y, glyph, st)
}

// drawLanes draws each node's lane with its name, the bars that show lasting conditions such as a crash, and the
// number of lanes that do not fit.
func (d *Diagram) drawLanes() {
	w, h := d.c.Size()
	endOfSteps := d.stepOffsets[len(d.Moments)]

	// A lane runs from its name to the edge of the canvas. In a terse diagram, it stops just after the last step.
	laneLength := h - 1
	if d.IsHorizontal {
		nameWidth := d.edge
		laneLength = w - nameWidth
	} else if d.Terse {
		laneLength = min(laneLength, endOfSteps+1)
	}
	for i := range d.Lanes {
		laneOffset := d.lane[i]
		d.drawLaneName(i)
		d.drawLaneSegment(0, laneLength, laneOffset, "│")
	}

	// A bar that begins or ends outside the visible steps extends to that end of the lane.
	for i := range d.Bars {
		b := &d.Bars[i]
		from := 0
		if b.From >= 0 {
			from = d.stepOffsets[b.From]
		}
		to := laneLength
		if b.To < len(d.Moments) {
			to = d.stepOffsets[b.To]
		}
		d.drawBar(b, from, to, min(to, endOfSteps))
	}

	if d.Hidden > 0 {
		text := " … " + strconv.Itoa(d.Hidden) + " more"
		d.c.Text(w-textwidth.Cells(text), 0, text, canvas.Frame)
	}
}

// drawLaneName draws the clickable name of lane i: in the left margin if time runs right, and otherwise centred
// above the lane. A name that is too long is truncated.
func (d *Diagram) drawLaneName(i int) {
	name := d.Lanes[i].Name
	look := d.Lane(&d.Lanes[i])
	nameStyle := look.Name
	clickable := d.c.WithTarget(look.Target)

	if d.IsHorizontal {
		laneY := d.lane[i]
		marginWidth := d.edge
		clickable.TextMax(0, laneY, marginWidth-1, name, nameStyle)
		return
	}

	laneX := d.lane[i]
	limitX, _ := d.c.Size()
	if i+1 < len(d.lane) {
		limitX = d.lane[i+1] - 1 // one cell before the next lane
	}
	maxWidth := limitX - laneX
	nameWidth := min(textwidth.Cells(name), maxWidth)
	nameX := max(0, laneX-(nameWidth-1)/2)
	clickable.TextMax(nameX, 0, maxWidth, name, nameStyle)
}

// drawLaneSegment draws part of a lane, dimmed after the cursor.
func (d *Diagram) drawLaneSegment(from, to, across int, glyph string) {
	for at := from; at < to; at++ {
		st := canvas.Frame
		if d.allFuture || (d.cursor >= 0 && at >= d.cursor+d.CursorLength()) {
			st = canvas.Muted
		}
		d.putGlyph(at, across, glyph, st)
	}
}

// drawBar draws a lasting condition: a different line style while a host is down or partitioned, a
// line beside the lane while an operation is pending, and one beside all lanes while links are cut.
// That last one ends at known, the end of the last moment.
func (d *Diagram) drawBar(b *diagram.Bar, from, to, known int) {
	switch b.Kind {
	case diagram.CutBar:
		across := d.edge
		if d.IsHorizontal {
			across = min(d.Cell, 1, d.lane[0]-1)
		}
		for at := from; at < known; at++ {
			d.putGlyph(at, across, "╳", canvas.Danger)
		}
	case diagram.PartitionBar:
		d.drawLaneSegment(from, to, d.lane[b.Lane], [...]string{"│", "║", "┃"}[min(b.Part, 2)])
	case diagram.DownBar:
		d.drawLaneSegment(from, to, d.lane[b.Lane], "╎")
	case diagram.PendingBar:
		beside := d.lane[b.Lane] - 1
		switch {
		case d.Cell > 0, d.IsHorizontal && beside < 1:
		case d.IsHorizontal:
			d.drawLaneSegment(from, to, beside, "▂")
		default:
			d.drawLaneSegment(from, to, beside, "┃")
			if b.From >= 0 {
				d.drawLaneSegment(from, from+1, beside, "┏")
			}
			if b.To < len(d.Moments) {
				d.drawLaneSegment(to, to+1, beside, "┗")
			}
		}
	}
}

// drawStepNumbers labels the steps with their numbers. The highlighted numbers are drawn first, and the others get
// the room that is left.
func (d *Diagram) drawStepNumbers() {
	width, _ := d.c.Size()
	d.isColumnTaken = make([]bool, width) // the columns that the numbers occupy so far

	drawNumber := d.drawNumberInMargin
	if d.IsHorizontal {
		drawNumber = d.drawNumberOnTop
	}

	for i := range d.Moments {
		if look := d.Look(&d.Moments[i]); look.highlightsNumber() {
			drawNumber(i, look)
		}
	}
	for i := range d.Moments {
		if look := d.Look(&d.Moments[i]); !look.highlightsNumber() {
			drawNumber(i, look)
		}
	}
}

// highlightsNumber reports whether a step's number stands out. Ordinary numbers have the style of the frame.
func (l *Look) highlightsNumber() bool {
	numberStyle := l.Name
	return numberStyle != canvas.Frame
}

// drawNumberInMargin draws the number of the i'th visible step, right-aligned in the left margin, between the look's
// optional prefix and suffix. It is for diagrams in which time runs down.
func (d *Diagram) drawNumberInMargin(i int, look Look) {
	number := strconv.Itoa(d.Moments[i].Step)
	numberStyle := look.Name
	prefix := look.Lead
	suffix := look.Mark

	marginWidth := d.edge
	suffixX := marginWidth - 1
	numberX := suffixX - len(number)
	timeOffset := d.stepOffsets[i]
	_, y := d.xy(timeOffset, 0)

	clickable := d.canvasAt[timeOffset] // text on this canvas gets the step's click target
	clickable.Text(max(0, numberX-1), y, prefix, canvas.Select.Bold())
	clickable.Text(numberX, y, number, numberStyle)
	clickable.Text(suffixX, y, suffix, canvas.Plain.Bold())
}

// drawNumberOnTop draws the number of the i'th visible step in the top row, and marks its columns as taken. A number
// that would overlap another is left out, unless it is highlighted. It is for diagrams in which time runs right.
func (d *Diagram) drawNumberOnTop(i int, look Look) {
	number := strconv.Itoa(d.Moments[i].Step)
	timeOffset := d.stepOffsets[i]
	x, y := d.xy(timeOffset, 0)

	const padding = 1
	width, _ := d.c.Size()
	left := min(x, width)
	right := min(x+len(number)+padding, width)
	overlaps := slices.Contains(d.isColumnTaken[left:right], true)
	if overlaps && !look.highlightsNumber() {
		return
	}
	for column := left; column < right; column++ {
		d.isColumnTaken[column] = true
	}

	numberStyle := look.Name
	suffix := look.Mark
	clickable := d.canvasAt[timeOffset] // text on this canvas gets the step's click target
	afterNumber := clickable.Text(x, y, number, numberStyle)
	clickable.Text(afterNumber, y, suffix, canvas.Plain.Bold())
}

// drawCursor draws a line across the lanes at the current step, and a preview of the selected next step. A terse
// diagram, in which time always runs down, gets only the preview.
func (d *Diagram) drawCursor() {
	w, h := d.c.Size()
	switch {
	case d.IsHorizontal: // time runs to the right, so the line is vertical
		const padding = 1 // a vertical line has a blank column on each side
		x, _ := d.xy(d.cursor+padding, 0)
		d.c.VLine(x, 0, h, "┃", canvas.Select.Bold())
		d.c.Put(x, 0, "◉", canvas.Select.Bold())
	case !d.Terse:
		const labelIndent = 3
		_, y := d.xy(d.cursor, 0)
		d.c.HLine(0, y, w, "─", canvas.Select)
		d.c.Text(labelIndent, y, " ◉ here ", canvas.Select.Bold())
	}

	if d.Next != nil {
		d.drawPreview()
	}
}

// drawPreview draws the selected next step after the cursor's line, with ">" in place of a step number, and makes it
// clickable. If time runs down, it also tells the screen where to animate the step's message.
func (d *Diagram) drawPreview() {
	start, end := d.previewSpan() // offsets on the time axis
	look := d.Look(d.Next)
	clickTarget := look.Target
	d.setClickTarget(start, end, clickTarget)

	// Step numbers are in the top row if time runs right, and in the left margin if time runs down.
	timeRunsDown := !d.IsHorizontal
	x, y := d.xy(start, 0)
	if timeRunsDown {
		marginWidth := d.edge
		x = marginWidth - len("> ")
	}
	d.c.Text(x, y, ">", look.Ink)

	d.drawMoment(d.Next, start, true, look)

	// The screen can animate only a horizontal arrow. If time runs right, the arrows are vertical.
	if timeRunsDown {
		d.reportArrowForAnimation(y)
	}
}

// setClickTarget makes everything that is later drawn from start up to end on the time axis a link to target.
func (d *Diagram) setClickTarget(start, end int, target canvas.Target) {
	// Each position on the axis is drawn through its own view of the canvas, which tags the cells with a target.
	for i := start; i < min(end, len(d.canvasAt)); i++ {
		d.canvasAt[i] = d.c.WithTarget(target)
	}
}

// previewSpan returns the range of the time axis that the preview of the next step occupies. The preview comes
// after the line that marks the cursor. If time runs down, it is a single row.
func (d *Diagram) previewSpan() (start, end int) {
	end = d.cursor + d.cursorAndPreviewLength()
	if !d.IsHorizontal {
		return end - 1, end
	}
	return d.cursor + cursorWidth, end
}

// reportArrowForAnimation tells the diagram's owner where the next step's message is drawn, so that the owner can
// animate it: in row y, from the sender's column to the receiver's.
func (d *Diagram) reportArrowForAnimation(y int) {
	onNextArrow := d.OnNextArrow // an optional callback
	arrow := d.Next.Arrow
	if onNextArrow != nil && isMessageArrow(arrow) {
		onNextArrow(d.c, y, d.lane[arrow.From], d.lane[arrow.To])
	}
}

// isMessageArrow reports whether a step's arrow, which may be nil, shows a message. The other arrows, marked with
// diagram.LinkChange, show a network link that is cut or healed.
func isMessageArrow(arrow *diagram.Arrow) bool {
	return arrow != nil && arrow.End != diagram.LinkChange
}
