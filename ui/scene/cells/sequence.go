package cells

import (
	"slices"
	"strconv"
	"strings"

	"synod/ui/canvas"
	"synod/ui/scene"
)

// Diagram draws a sequence diagram. If time runs down, each step is a row and its message a
// horizontal arrow; if it runs Right, the picture is transposed. The zoomed-out view (Cell > 0) has
// no labels, and a message is a slanted line from sending to delivery.
type Diagram struct {
	*scene.Time
	Right  bool
	Cell   int // cells per step when zoomed out; 0: normal view
	Digits int // digits of the largest step number
	Here   int // the current step
	// Terse leaves out the line at the current step, and the numbers of the sending steps. Time must run down.
	Terse bool

	Look  func(m *scene.Moment) Look
	Lane  func(l *scene.Strand) Look
	Mark  func(moment int, l *scene.Strand) (Look, bool)                           // zoomed out: the symbol (Mark and Ink) of an event on a lane
	Write func(c *canvas.Canvas, x, y, most int, text string, st canvas.Style) int // writes text, colouring node names
	Goes  func(c *canvas.Canvas, y, from, to int)                                  // is told where the arrow of Next is drawn; may be nil

	c         *canvas.Canvas
	edge      int // width of the left margin, for lane names or step numbers
	pitch     int // distance between lanes, if time runs right
	maxLanes  int // number of lanes that fit
	lane      []int
	start     []int            // where each moment begins, followed by the end of the last
	targets   []*canvas.Canvas // the canvas, with its click target, for each position in time
	cursor    int              // position of the current step, or -1 if it is not visible
	allFuture bool             // all visible steps come after the current one
	taken     []bool           // columns occupied by a step number or its padding
}

// Look is the style of a moment or a lane.
type Look struct {
	Ink  canvas.Style // overrides all of its styles, unless Plain
	Name canvas.Style // the style of its number or name
	Lead string       // printed before the number
	Mark string       // printed after the number
	Ends bool         // put the label at the receiver
	Aim  canvas.Target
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

// On sets the canvas to draw on and returns the length of the time axis, in cells.
func (d *Diagram) On(c *canvas.Canvas) int {
	w, h := c.Size()
	d.c = c
	if !d.Right {
		d.edge = max(3, d.Digits+1)
		d.maxLanes = 1 + max(0, w-d.edge-2-margin)/minLaneGap
		return h - 1
	}
	for _, l := range d.Lanes {
		d.edge = max(d.edge, canvas.Width(l.Name))
	}
	d.edge = min(d.edge, 8) + 1
	d.pitch = max(minPitch, min(maxPitch, (h-1)/len(d.Lanes)))
	if d.Cell > 0 {
		d.pitch = max(1, min(maxZoomedPitch, (h-2)/len(d.Lanes)))
	}
	d.maxLanes = max(1, (h-1)/d.pitch)
	return w - d.edge
}

// Long returns the number of cells that m takes on the time axis.
func (d *Diagram) Long(m *scene.Moment) int {
	switch {
	case d.Cell > 0:
		return d.Cell
	case !d.Right:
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
	return canvas.Wrap(text, max(maxLabelWidth, w-d.edge-2))
}

// Now returns the number of cells that the cursor and the selected next step take on the time axis.
func (d *Diagram) Now() int { return d.cursorAndPreviewLength() }

// cursorWidth is the width of the cursor if time runs right: its line, and a blank on each side.
const cursorWidth = 3

// cursorAndPreviewLength returns the number of cells on the time axis for the line that marks the cursor and for
// the preview of the next step. A terse diagram has no such line, and a zoomed-out one has neither.
func (d *Diagram) cursorAndPreviewLength() int {
	isZoomedOut := d.Cell > 0
	if isZoomedOut || (d.Terse && d.Next == nil) {
		return 0
	}

	previewLength := 1 // a blank, if no next step is selected
	if d.Next != nil {
		previewLength = d.Long(d.Next)
	}

	const cursorHeight = 1
	switch timeRunsRight := d.Right; {
	case d.Terse:
		return previewLength
	case timeRunsRight:
		return cursorWidth + previewLength
	}
	return cursorHeight + previewLength
}

// labelWidth returns the smallest step width at which text fits below its lane, capped at limit and
// at a third of the canvas.
func (d *Diagram) labelWidth(text string, limit int) int {
	w, _ := d.c.Size()
	limit = max(minStepWidth, min(limit, w/3))
	least := minStepWidth - 2
	for word := range strings.FieldsSeq(text) {
		least = max(least, canvas.Width(word))
	}
	for w := least; w < limit-2; w++ {
		if len(canvas.Wrap(text, w)) < d.pitch {
			return w + 2
		}
	}
	return limit
}

// Draw draws the sequence diagram: its lanes, step numbers, steps and cursor. The method On must have set the
// canvas.
func (d *Diagram) Draw() {
	d.layOut()
	d.drawLanes()
	d.drawStepNumbers()

	if isZoomedOut := d.Cell != 0; isZoomedOut {
		d.drawZoomedOut()
		return
	}

	const isNext = false // drawCursor previews the next step
	for i := range d.Moments {
		m := &d.Moments[i]
		d.drawMoment(m, d.start[i], isNext, d.Look(m))
	}
	if isCursorVisible := d.cursor >= 0; isCursorVisible {
		d.drawCursor()
	}
}

// drawZoomedOut draws the messages as slanted lines, and then the symbols of events, so that no line covers one.
func (d *Diagram) drawZoomedOut() {
	for i := range d.Moments {
		m := &d.Moments[i]
		d.drawSlanted(i, m, d.Look(m))
	}

	for i := range d.Moments {
		for k := range d.Lanes {
			if look, ok := d.Mark(i, &d.Lanes[k]); ok {
				x, y := d.xy(d.start[i], d.lane[k])
				d.c.Aim(look.Aim).Put(x, y, look.Mark, look.Ink)
			}
		}
	}
}

// layOut computes the positions of the lanes, the moments and the cursor.
func (d *Diagram) layOut() {
	w, _ := d.c.Size()
	if len(d.Lanes) > d.maxLanes {
		if !d.Right {
			w -= moreWidth
			d.maxLanes = max(1, 1+(w-d.edge-2-margin)/minLaneGap)
		}
		d.Keep(d.maxLanes)
	}
	d.placeLanes(w)
	at := 0
	take := func(long int, aim canvas.Target) {
		on := d.c
		if aim != nil {
			on = d.c.Aim(aim)
		}
		for range long {
			d.targets = append(d.targets, on)
		}
		at += long
	}
	d.cursor = -1
	for i := range d.Moments {
		m := &d.Moments[i]
		if m.Step > d.Here && d.cursor < 0 && !d.allFuture {
			d.allFuture = i == 0 && m.Step > d.Here+1
			if !d.allFuture {
				d.cursor = at
				take(d.Now(), nil)
			}
		}
		d.start = append(d.start, at)
		take(d.Long(m), d.Look(m).Aim)
	}
	if n := len(d.Moments); n == 0 || d.Moments[n-1].Step == d.Here {
		d.cursor = at
		take(d.Now(), nil)
	}
	d.start = append(d.start, at)
}

// placeLanes spreads the lanes over a width. If time runs down and labels would not fit between all
// lanes, those that exchange no messages move together.
func (d *Diagram) placeLanes(w int) {
	if d.Right {
		_, h := d.c.Size()
		for i := range d.Lanes {
			d.lane = append(d.lane, min(2, max(1, h-len(d.Lanes)*d.pitch))+i*d.pitch)
		}
		return
	}
	gaps := make([]int, len(d.Lanes)) // after each lane; 0 for an equal share of the spare room
	spare, shares := w-d.edge-2-margin, len(d.Lanes)-1
	if d.Terse && shares > 0 {
		spare += max(0, margin-canvas.Width(d.Lanes[shares].Name))
	}
	isTight := d.Cell == 0 && spare < shares*labelGap
	for i := 0; isTight && i+1 < len(d.Lanes); i++ {
		if gap := max(canvas.Width(d.Lanes[i].Name), canvas.Width(d.Lanes[i+1].Name)) + 2; d.AreUnconnected(i, i+1) && shares > 1 && gap < spare/shares {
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
var transposed = map[string]string{"│": "─", "║": "═", "┃": "━", "╎": "╌", "─": "│", "━": "┃", "╌": "╎", "├": "┬", "┤": "┴", "▸": "↓", "◂": "↑"}

// xy converts a position on the time axis and one across the lanes to canvas coordinates.
func (d *Diagram) xy(at, across int) (x, y int) {
	if d.Right {
		return d.edge + at, across
	}
	return across, 1 + at
}

// putGlyph draws a line glyph at a position on the time axis, transposed if time runs right.
func (d *Diagram) putGlyph(at, across int, glyph string, st canvas.Style) {
	on := d.c
	if at >= 0 && at < len(d.targets) {
		on = d.targets[at]
	}
	x, y := d.xy(at, across)
	if t := transposed[glyph]; d.Right && t != "" {
		glyph = t
	}
	on.Put(x, y, glyph, st)
}

// drawLanes draws the lanes with their names and bars.
func (d *Diagram) drawLanes() {
	w, h := d.c.Size()
	end := h - 1
	if d.Right {
		end = w - d.edge
	} else if d.Terse {
		end = min(end, d.start[len(d.Moments)]+1)
	}
	for i := range d.Lanes {
		l := &d.Lanes[i]
		look := d.Lane(l)
		on := d.c.Aim(look.Aim)
		if d.Right {
			on.TextMax(0, d.lane[i], d.edge-1, l.Name, look.Name)
		} else {
			space := w - d.lane[i]
			if i+1 < len(d.lane) {
				space = d.lane[i+1] - d.lane[i] - 1
			}
			on.TextMax(max(0, d.lane[i]-(min(canvas.Width(l.Name), space)-1)/2), 0, space, l.Name, look.Name)
		}
		d.drawLaneSegment(0, end, d.lane[i], "│")
	}
	for i := range d.Bars {
		b := &d.Bars[i]
		from, to := 0, end
		if b.From >= 0 {
			from = d.start[b.From]
		}
		if b.To < len(d.Moments) {
			to = d.start[b.To]
		}
		d.drawBar(b, from, to, min(to, d.start[len(d.Moments)]))
	}
	if d.Hidden > 0 {
		text := " … " + strconv.Itoa(d.Hidden) + " more"
		d.c.Text(w-canvas.Width(text), 0, text, canvas.Frame)
	}
}

// drawLaneSegment draws part of a lane, dimmed after the cursor.
func (d *Diagram) drawLaneSegment(from, to, across int, glyph string) {
	for at := from; at < to; at++ {
		st := canvas.Frame
		if d.allFuture || (d.cursor >= 0 && at >= d.cursor+d.Now()) {
			st = canvas.Muted
		}
		d.putGlyph(at, across, glyph, st)
	}
}

// drawBar draws a lasting condition: a different line style while a host is down or partitioned, a
// line beside the lane while an operation is pending, and one beside all lanes while links are cut.
// That last one ends at known, the end of the last moment.
func (d *Diagram) drawBar(b *scene.Bar, from, to, known int) {
	switch b.What {
	case scene.Cuts:
		across := d.edge
		if d.Right {
			across = min(d.Cell, 1, d.lane[0]-1)
		}
		for at := from; at < known; at++ {
			d.putGlyph(at, across, "╳", canvas.Danger)
		}
	case scene.Apart:
		d.drawLaneSegment(from, to, d.lane[b.Lane], [...]string{"│", "║", "┃"}[min(b.Part, 2)])
	case scene.Down:
		d.drawLaneSegment(from, to, d.lane[b.Lane], "╎")
	case scene.Asks:
		beside := d.lane[b.Lane] - 1
		switch {
		case d.Cell > 0, d.Right && beside < 1:
		case d.Right:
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
	d.taken = make([]bool, width) // the columns that the numbers occupy so far

	drawNumber := d.drawNumberInMargin
	if timeRunsRight := d.Right; timeRunsRight {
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

// drawNumberInMargin draws the number of the i'th visible step, right-aligned in the left margin. The look may add
// a symbol before the number (Lead) and one after it (Mark). Time must run down.
func (d *Diagram) drawNumberInMargin(i int, look Look) {
	number := strconv.Itoa(d.Moments[i].Step)
	markX := d.edge - 1 // the last column of the margin
	numberX := markX - len(number)
	_, y := d.xy(d.start[i], 0)

	clickable := d.targets[d.start[i]]
	clickable.Text(max(0, numberX-1), y, look.Lead, canvas.Select.Bold())
	clickable.Text(numberX, y, number, look.Name)
	clickable.Text(markX, y, look.Mark, canvas.Plain.Bold())
}

// drawNumberOnTop draws the number of the i'th visible step in the top row, and marks its columns as taken. A number
// that would overlap another is left out, unless it is highlighted. Time must run to the right.
func (d *Diagram) drawNumberOnTop(i int, look Look) {
	number := strconv.Itoa(d.Moments[i].Step)
	x, y := d.xy(d.start[i], 0)

	const padding = 1
	width, _ := d.c.Size()
	isTaken := d.taken[min(x, width):min(x+len(number)+padding, width)]
	if slices.Contains(isTaken, true) && !look.highlightsNumber() {
		return
	}
	for column := range isTaken {
		isTaken[column] = true
	}

	clickable := d.targets[d.start[i]]
	afterNumber := clickable.Text(x, y, number, look.Name)
	clickable.Text(afterNumber, y, look.Mark, canvas.Plain.Bold())
}

// drawCursor draws a line across the lanes at the current step, and a preview of the selected next step.
func (d *Diagram) drawCursor() {
	w, h := d.c.Size()
	switch {
	case d.Right: // time runs to the right, so the line is vertical
		x, _ := d.xy(d.cursor+1, 0)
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

// drawPreview draws the selected next step after the cursor's line, with ">" in place of a step number. A click
// anywhere on the preview goes to that step's target.
func (d *Diagram) drawPreview() {
	start, end := d.previewSpan()
	look := d.Look(d.Next)
	d.setClickTarget(start, end, look.Aim)

	timeRunsDown := !d.Right
	x, y := d.xy(start, 0)
	if timeRunsDown {
		x = d.edge - len("> ") // in the left margin
	}
	d.c.Text(x, y, ">", look.Ink)

	const isNext = true
	d.drawMoment(d.Next, start, isNext, look)

	// The screen can animate a message along its arrow, but only within one row.
	if timeRunsDown {
		d.reportArrowForAnimation(y)
	}
}

// setClickTarget makes everything that is later drawn from start up to end on the time axis a link to target.
func (d *Diagram) setClickTarget(start, end int, target canvas.Target) {
	// Each position on the axis is drawn through its own view of the canvas, which tags the cells with a target.
	for i := start; i < min(end, len(d.targets)); i++ {
		d.targets[i] = d.c.Aim(target)
	}
}

// previewSpan returns the range of the time axis that the preview of the next step occupies. The preview comes
// after the line that marks the cursor. If time runs down, it is a single row.
func (d *Diagram) previewSpan() (start, end int) {
	end = d.cursor + d.cursorAndPreviewLength()
	if timeRunsDown := !d.Right; timeRunsDown {
		return end - 1, end
	}
	return d.cursor + cursorWidth, end
}

// reportArrowForAnimation tells the diagram's owner where the next step's message is drawn, so that the owner can
// animate it: in row y, from the sender's column to the receiver's.
func (d *Diagram) reportArrowForAnimation(y int) {
	onNextArrow := d.Goes // an optional callback
	arrow := d.Next.Arrow
	if onNextArrow != nil && isMessageArrow(arrow) {
		onNextArrow(d.c, y, d.lane[arrow.From], d.lane[arrow.To])
	}
}

// isMessageArrow reports whether a step's arrow, which may be nil, shows a message. The other arrows, marked with
// scene.Links, show a network link that is cut or healed.
func isMessageArrow(arrow *scene.Arrow) bool {
	return arrow != nil && arrow.End != scene.Links
}
