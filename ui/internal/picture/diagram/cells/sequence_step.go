package cells

import (
	"cmp"
	"slices"
	"strconv"

	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/diagram"
	"synod/ui/internal/text/textwidth"
)

// dotSymbols maps each kind of dot to its glyph and style.
var dotSymbols = map[diagram.DotKind]struct {
	glyph string
	style canvas.Style
}{
	diagram.Event:   {"●", canvas.Plain},
	diagram.Crash:   {"▼", canvas.Danger.Bold()},
	diagram.Restart: {"▲", canvas.Good.Bold()},
	diagram.Cut:     {"╳", canvas.Danger},
	diagram.Heal:    {"●", canvas.Good},
	diagram.Refused: {"✗", canvas.Danger.Bold()},
	diagram.Assumed: {"◇", canvas.Select.Bold()},
}

// inkOr returns l.Ink if it is set, and st otherwise.
func (l *Look) inkOr(st canvas.Style) canvas.Style {
	return cmp.Or(l.Ink, st)
}

// drawMoment draws a step at position at on the time axis: its arrow, dots, label and notes. A step that is
// yet to be taken has a heavy arrow and hollow dots.
func (d *Diagram) drawMoment(m *diagram.Moment, at int, isNext bool, look Look) {
	pen := "─"
	if isNext {
		pen = "━"
	}
	if m.Arrow != nil {
		d.drawArrow(m, at, pen, look)
	}

	for _, dot := range slices.Backward(m.Dots) { // the first dot ends up on top
		symbol := dotSymbols[dot.Kind]
		if isNext && symbol.glyph == "●" {
			symbol.glyph = "○"
		}
		d.putGlyph(at, d.lane[dot.Lane], symbol.glyph, look.inkOr(symbol.style).Bold())
	}

	at += d.drawLabel(m, at, look)
	for _, note := range m.Notes {
		at += d.drawNote(note, at, look)
	}
}

// drawLabel draws a step's label next to its arrow, or else its first dot, or else the first lane. It returns the
// label's length along the time axis.
func (d *Diagram) drawLabel(m *diagram.Moment, at int, look Look) int {
	timeRunsDown := !d.IsHorizontal
	length := 1
	if !timeRunsDown {
		length = d.labelWidth(m.Text, maxLabelWidth)
	}

	style := labelStyle(m, look)
	switch {
	case m.Arrow != nil && timeRunsDown:
		d.labelArrow(m, at, style, look.LabelsReceiver)
	case m.Arrow != nil:
		d.writeBelow(at, length, d.lane[m.Arrow.To], m.Text, style)
	case len(m.Dots) > 0:
		d.writeBeside(at, length, d.lane[m.Dots[0].Lane], m.Text, style)
	default:
		d.writeBeside(at, length, d.lane[0], m.Text, style)
	}
	return length
}

// labelStyle returns the style of a step's label. A lost message is shown as a danger, and a step without a message
// matches its first dot. If look has an ink, that overrides both.
func labelStyle(m *diagram.Moment, look Look) canvas.Style {
	isMessage := isMessageArrow(m.Arrow)
	switch {
	case isMessage && m.Arrow.End == diagram.Lost:
		return look.inkOr(canvas.Danger)
	case !isMessage && len(m.Dots) > 0:
		return look.inkOr(dotSymbols[m.Dots[0].Kind].style)
	}
	return look.Ink
}

// drawNote draws an outcome of a step, with its mark, at position at on the time axis. It returns the note's length
// along that axis: columns if time runs to the right, and otherwise rows.
func (d *Diagram) drawNote(note diagram.Note, at int, look Look) int {
	if note.Lane < 0 {
		note.Lane = 0 // use the first
	}

	style := noteStyle(note, look)
	if d.IsHorizontal {
		return d.drawNoteBelowLane(note, at, style)
	}
	return d.drawNoteBesideLane(note, at, style)
}

// drawNoteBelowLane draws a note's mark on its horizontal lane, and its text below. It returns the note's width.
func (d *Diagram) drawNoteBelowLane(note diagram.Note, column int, style canvas.Style) (width int) {
	laneRow := d.lane[note.Lane]
	width = d.labelWidth(note.Text, maxNoteWidth)

	d.writeBelow(column, width, laneRow, note.Text, style)
	d.putGlyph(column, laneRow, note.Mark, style)
	return width
}

// drawNoteBesideLane draws a note's mark on its vertical lane, and its text next to the mark. A note of several
// lines needs the whole width, so it starts at the left edge instead. The result is the number of rows.
func (d *Diagram) drawNoteBesideLane(note diagram.Note, row int, style canvas.Style) (height int) {
	column := d.lane[note.Lane]
	lines := []string{note.Text}
	if wrapped := d.wrapNote(note.Text); len(wrapped) > 1 {
		column = d.edge
		lines = wrapped
	}

	const lineHeight = 1
	for i, line := range lines {
		markColumn := d.writeBeside(row+i, lineHeight, column, line, style) // may shift the line to make it fit
		if i == 0 {
			d.putGlyph(row, markColumn, note.Mark, style)
		}
	}
	return len(lines)
}

// noteStyle returns the style of a note, which shows good and bad news unless the whole step is muted.
func noteStyle(note diagram.Note, look Look) canvas.Style {
	switch {
	case look.Ink == canvas.Muted:
		return canvas.Muted
	case note.Bad:
		return canvas.Danger.Bold()
	case note.Good:
		return canvas.Good.Bold()
	}
	return canvas.Plain.Bold()
}

// direction returns the sign of b - a.
func direction(a, b int) int {
	return cmp.Compare(b, a)
}

// drawArrow draws a message, or a link, straight across the lanes at position at.
func (d *Diagram) drawArrow(m *diagram.Moment, at int, pen string, look Look) {
	from, to := d.lane[m.Arrow.From], d.lane[m.Arrow.To]
	by, st := direction(from, to), look.inkOr(canvas.Hue(m.Hue-1))
	root, head := "├", "▸"
	if by < 0 {
		root, head = "┤", "◂"
	}
	switch m.Arrow.End {
	case diagram.LinkChange:
		pen, head, st = "╌", "╌", look.inkOr(canvas.Danger)
	case diagram.Lost:
		head, st = "⊘", look.inkOr(canvas.Danger)
	case diagram.Copied:
		head = "═"
	}
	for x := from + by; x != to; x += by {
		glyph := pen
		if pen == "─" && !d.Terse && slices.Contains(d.lane, x) {
			glyph = "┼"
		}
		d.putGlyph(at, x, glyph, st)
	}
	d.putGlyph(at, from, root, st)
	if d.IsHorizontal && m.Arrow.End != diagram.Arrives { // a head beside the lane would collide with text
		by = 0
	}
	d.putGlyph(at, to-by, head, st)
	if tail := d.sentLabel(m); d.IsHorizontal && tail != "" {
		x, y := d.xy(at, from+1)
		if to > from {
			x++
		}
		d.c.Text(x, y, tail, look.inkOr(canvas.Frame))
	}
}

// sentLabel returns the number of the step that sent the message, in parentheses, or "".
func (d *Diagram) sentLabel(m *diagram.Moment) string {
	if d.Terse || m.Arrow.End == diagram.LinkChange || m.Arrow.Sent < 0 {
		return ""
	}
	return "(" + strconv.Itoa(m.Arrow.Sent) + ")"
}

// labelArrow writes the sending step beside the sender and the message's label on its horizontal arrow. If the
// label does not fit, it goes beyond the sender, or beyond the receiver, or is shortened. With
// atReceiver, beyond the receiver is tried first. Otherwise a refusal is written there.
func (d *Diagram) labelArrow(m *diagram.Moment, timeOffset int, st canvas.Style, atReceiver bool) {
	senderX := d.lane[m.Arrow.From]
	receiverX := d.lane[m.Arrow.To]
	forward := direction(senderX, receiverX)

	const padding = 2 // a blank on each side of the label
	freeLeft, freeRight := d.writeSendingStep(m, timeOffset, st)
	room := freeRight - freeLeft - padding

	// The first place that fits is used. writeBeyond writes the label only if it returns true.
	const minTruncatedWidth = 4
	width := textwidth.Cells(m.Text)
	switch {
	case atReceiver && d.writeBeyond(timeOffset, receiverX, forward, m.Text, st):
	case width <= room:
		x := d.findClearest(freeLeft, freeRight-width-padding, width+padding)
		d.writePadded(timeOffset, x, width, m.Text, st)
	case d.writeBeyond(timeOffset, senderX, -forward, m.Text, st):
	case d.writeBeyond(timeOffset, receiverX, forward, d.setOff(m.Text, receiverX, forward), st):
		return // the label has taken the refusal's place
	case textwidth.Cells(m.Short) <= room:
		d.writePadded(timeOffset, freeLeft, room, m.Short, st)
	case room >= minTruncatedWidth:
		d.writePadded(timeOffset, freeLeft, room, m.Text, st)
	}

	if m.Refusal != "" && !atReceiver {
		d.writeBeyond(timeOffset, receiverX, forward, m.Refusal, canvas.Danger)
	}
}

// writeSendingStep writes the number of the step that sent m's message at the tail of its horizontal arrow, if the
// number fits. It returns the columns [left, right) of the arrow's shaft that are still free.
func (d *Diagram) writeSendingStep(m *diagram.Moment, timeOffset int, st canvas.Style) (left, right int) {
	senderX := d.lane[m.Arrow.From]
	receiverX := d.lane[m.Arrow.To]
	pointsLeft := receiverX < senderX

	// The shaft is the space between the lanes, without the cell of the arrowhead.
	left = min(senderX, receiverX) + 1
	right = max(senderX, receiverX)
	if pointsLeft {
		left++
	} else {
		right--
	}

	label := d.sentLabel(m)
	if len(label) >= right-left {
		return left, right
	}

	c := d.canvasAt[timeOffset]
	y := timeOffset + 1 // the top row has the lanes' names
	style := cmp.Or(st, canvas.Frame)
	if pointsLeft {
		labelX := right - len(label)
		c.Text(labelX, y, label, style)
		return left, labelX
	}
	afterLabel := c.Text(left, y, label, style)
	return afterLabel, right
}

// writePadded writes a blank at column x, then at most maxWidth cells of text, then another blank. It is for diagrams
// in which time runs down, so timeOffset selects the row.
func (d *Diagram) writePadded(timeOffset, x, maxWidth int, text string, st canvas.Style) {
	c := d.c
	if timeOffset < len(d.canvasAt) {
		c = d.canvasAt[timeOffset] // the text gets the click target of the step in that row
	}

	y := timeOffset + 1 // the top row has the lanes' names
	c.Put(x, y, " ", canvas.Plain)
	afterText := d.Write(c, x+1, y, maxWidth, text, st)
	c.Put(afterText, y, " ", canvas.Plain)
}

// findClearest returns the column from first to last at which a label of some width hides the fewest
// lanes. If it can, it leaves a cell of the arrow's shaft before the label.
func (d *Diagram) findClearest(first, last, width int) (best int) {
	fewest := len(d.lane) + 1
	for x := first; x <= last; x++ {
		from, _ := slices.BinarySearch(d.lane, x)
		to, _ := slices.BinarySearch(d.lane, x+width)
		if hidden := to - from; hidden < fewest || (hidden == fewest && x == first+1) {
			best, fewest = x, hidden
		}
	}
	return best
}

// writeBeyond writes text next to the lane in column laneX: on the left if side is negative, and otherwise on the
// right. If the text does not fit there, it writes nothing and returns false.
func (d *Diagram) writeBeyond(timeOffset, laneX, side int, text string, st canvas.Style) bool {
	const padding = 1 // on each side of the text
	width := textwidth.Cells(text)
	x := laneX + 1
	if side < 0 {
		x = laneX - width - 2*padding
	}

	marginWidth := d.edge
	canvasWidth, _ := d.c.Size()
	textEnd := x + padding + width
	if x < marginWidth || textEnd > canvasWidth {
		return false
	}

	d.writePadded(timeOffset, x, width, text, st)
	return true
}

// setOff returns a label for the place beyond the receiver's lane. If another lane follows there, it
// gets parentheses, so that it is not read as a message to that lane.
func (d *Diagram) setOff(label string, lane, by int) string {
	if slices.ContainsFunc(d.lane, func(other int) bool { return direction(lane, other) == by }) {
		return "(" + label + ")"
	}
	return label
}

// writeBeside writes text beside a lane. If time runs right, it writes the text below the lane instead, within
// stepWidth. It returns the offset across the lanes at which the caller should draw the symbol that goes with the
// text: on the lane itself, unless the text had to be moved.
func (d *Diagram) writeBeside(timeOffset, stepWidth, laneOffset int, text string, st canvas.Style) (symbolOffset int) {
	if d.IsHorizontal {
		d.writeBelow(timeOffset, stepWidth, laneOffset, text, st)
		return laneOffset
	}

	marginWidth := d.edge
	canvasWidth, _ := d.c.Size()
	paddedWidth := textwidth.Cells(text) + 2

	symbolOffset = laneOffset
	var x int
	switch {
	case laneOffset+paddedWidth <= canvasWidth: // it fits on the right
		x = laneOffset + 1
	case laneOffset-paddedWidth >= marginWidth: // it fits on the left
		x = laneOffset - paddedWidth
	default: // the symbol and the text are right-aligned, and cover the lane
		symbolOffset = max(marginWidth, canvasWidth-paddedWidth)
		x = symbolOffset + 1
	}

	d.writePadded(timeOffset, x, canvasWidth-x-1, text, st)
	return symbolOffset
}

// writeBelow wraps text below a lane, in long columns. Text that does not fit ends in an ellipsis.
func (d *Diagram) writeBelow(at, long, lane int, text string, st canvas.Style) {
	lines := textwidth.Wrap(text, max(1, long-2))
	if most := d.pitch - 1; len(lines) > most {
		lines = lines[:most]
		if most > 0 {
			lines[most-1] += "…"
		}
	}
	for i, l := range lines {
		x, y := d.xy(at+1, lane+1+i)
		d.Write(d.c, x, y, long-1, l, st)
	}
}

// drawSlanted draws the message of m, the i'th visible step, in the zoomed-out view: as a line from the step that
// sent the message to m.
func (d *Diagram) drawSlanted(i int, m *diagram.Moment, look Look) {
	if !isMessageArrow(m.Arrow) {
		return
	}
	sendingStep := m.Arrow.Sent
	isUnknown := sendingStep < 0
	if isUnknown {
		return
	}

	style := look.inkOr(canvas.Hue(m.Hue - 1)) // m.Hue counts from 1
	if m.Arrow.End == diagram.Lost {
		style = look.inkOr(canvas.Danger)
	}

	// The line starts one cell off on both axes, so as not to cover the message that the sender has just received.
	senderLane := d.lane[m.Arrow.From]
	receiverLane := d.lane[m.Arrow.To]
	cellsPerStep := d.MomentLength(m)
	startTime := (sendingStep-d.Moments[0].Step)*cellsPerStep + 1
	startAcross := senderLane + direction(senderLane, receiverLane)
	endTime := d.stepOffsets[i]

	// If the message was sent before the first visible step, the line is clipped at the edge of the diagram.
	if startTime < 0 {
		hiddenLength := -startTime
		fullLength := max(1, endTime-startTime)
		startAcross = interpolate(startAcross, receiverLane, hiddenLength, fullLength)
		startTime = 0
	}

	x0, y0 := d.xy(startTime, startAcross)
	x1, y1 := d.xy(endTime, receiverLane)
	d.drawSlantedArrow(x0, y0, x1, y1, style)
}

// drawSlantedArrow draws an arrow from (x0, y0) to the cell before (x1, y1). Where a horizontal or vertical piece
// of it falls on a lane, it draws a crossing.
func (d *Diagram) drawSlantedArrow(x0, y0, x1, y1 int, style canvas.Style) {
	length := max(x1-x0, x0-x1, y1-y0, y0-y1) // in cells, along the longer axis
	for i := range length {
		x := interpolate(x0, x1, i, length)
		y := interpolate(y0, y1, i, length)
		nextX := interpolate(x0, x1, i+1, length)
		nextY := interpolate(y0, y1, i+1, length)
		isHead := i == length-1
		glyph := lineGlyph(nextX-x, nextY-y, isHead)

		offsetAcrossLanes := x
		if d.IsHorizontal {
			offsetAcrossLanes = y
		}
		isStraight := glyph == "─" || glyph == "│"
		if isStraight && slices.Contains(d.lane, offsetAcrossLanes) {
			glyph = "┼"
		}
		d.c.Put(x, y, glyph, style)
	}
}

// interpolate returns the point i/n of the way from a to b, rounded.
func interpolate(a, b, i, n int) int {
	half := n
	if b < a {
		half = -n
	}
	return a + (2*i*(b-a)+half)/(2*n)
}

// lineGlyph returns the glyph for a line segment, or an arrowhead, in direction dx, dy.
func lineGlyph(dx, dy int, head bool) string {
	switch {
	case head && dx > 0:
		return "▸"
	case head && dx < 0:
		return "◂"
	case head && dy > 0:
		return "↓"
	case head:
		return "↑"
	case dy == 0:
		return "─"
	case dx == 0:
		return "│"
	case dx == dy:
		return "╲"
	}
	return "╱"
}
