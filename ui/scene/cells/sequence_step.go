package cells

import (
	"cmp"
	"slices"
	"strconv"

	"synod/ui/canvas"
	"synod/ui/scene"
)

// dotSymbols maps each kind of dot to its glyph and style.
var dotSymbols = map[scene.Sort]struct {
	glyph string
	style canvas.Style
}{
	scene.Event:   {"●", canvas.Plain},
	scene.Crash:   {"▼", canvas.Danger.Bold()},
	scene.Restart: {"▲", canvas.Good.Bold()},
	scene.Cut:     {"╳", canvas.Danger},
	scene.Heal:    {"●", canvas.Good},
	scene.Refused: {"✗", canvas.Danger.Bold()},
	scene.Assumed: {"◇", canvas.Select.Bold()},
}

// inkOr returns l.Ink if it is set, and st otherwise.
func (l *Look) inkOr(st canvas.Style) canvas.Style {
	return cmp.Or(l.Ink, st)
}

// drawMoment draws a step at position at on the time axis: its arrow, dots, label and notes. A step that is
// yet to be taken has a heavy arrow and hollow dots.
func (d *Diagram) drawMoment(m *scene.Moment, at int, isNext bool, look Look) {
	pen := "─"
	if isNext {
		pen = "━"
	}
	if m.Arrow != nil {
		d.drawArrow(m, at, pen, look)
	}

	for _, dot := range slices.Backward(m.Dots) { // the first dot ends up on top
		symbol := dotSymbols[dot.Sort]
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
func (d *Diagram) drawLabel(m *scene.Moment, at int, look Look) int {
	timeRunsDown := !d.Right
	length := 1
	if !timeRunsDown {
		length = d.labelWidth(m.Text, maxLabelWidth)
	}

	style := labelStyle(m, look)
	switch {
	case m.Arrow != nil && timeRunsDown:
		d.labelArrow(m, at, style, look.Ends)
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
func labelStyle(m *scene.Moment, look Look) canvas.Style {
	isMessage := isMessageArrow(m.Arrow)
	switch {
	case isMessage && m.Arrow.End == scene.Lost:
		return look.inkOr(canvas.Danger)
	case !isMessage && len(m.Dots) > 0:
		return look.inkOr(dotSymbols[m.Dots[0].Sort].style)
	}
	return look.Ink
}

// drawNote draws an outcome of a step, with its mark, at position at on the time axis. It returns the note's length
// along that axis: columns if time runs to the right, and otherwise rows.
func (d *Diagram) drawNote(note scene.Note, at int, look Look) int {
	if hasNoLane := note.Lane < 0; hasNoLane {
		note.Lane = 0 // use the first
	}

	style := noteStyle(note, look)
	if timeRunsRight := d.Right; timeRunsRight {
		return d.drawNoteBelowLane(note, at, style)
	}
	return d.drawNoteBesideLane(note, at, style)
}

// drawNoteBelowLane draws a note's mark on its horizontal lane, and its text below. It returns the note's width.
func (d *Diagram) drawNoteBelowLane(note scene.Note, column int, style canvas.Style) (width int) {
	laneRow := d.lane[note.Lane]
	width = d.labelWidth(note.Text, maxNoteWidth)

	d.writeBelow(column, width, laneRow, note.Text, style)
	d.putGlyph(column, laneRow, note.Mark, style)
	return width
}

// drawNoteBesideLane draws a note's mark on its vertical lane, and its text next to the mark. A note of several
// lines needs the whole width, so it starts at the left edge instead. The result is the number of rows.
func (d *Diagram) drawNoteBesideLane(note scene.Note, row int, style canvas.Style) (height int) {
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
func noteStyle(note scene.Note, look Look) canvas.Style {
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
func (d *Diagram) drawArrow(m *scene.Moment, at int, pen string, look Look) {
	from, to := d.lane[m.Arrow.From], d.lane[m.Arrow.To]
	by, st := direction(from, to), look.inkOr(canvas.Hue(m.Hue-1))
	root, head := "├", "▸"
	if by < 0 {
		root, head = "┤", "◂"
	}
	switch m.Arrow.End {
	case scene.Links:
		pen, head, st = "╌", "╌", look.inkOr(canvas.Danger)
	case scene.Lost:
		head, st = "⊘", look.inkOr(canvas.Danger)
	case scene.Copied:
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
	if d.Right && m.Arrow.End != scene.Arrives { // a head beside the lane would collide with text
		by = 0
	}
	d.putGlyph(at, to-by, head, st)
	if tail := d.sentLabel(m); d.Right && tail != "" {
		x, y := d.xy(at, from+1)
		if to > from {
			x++
		}
		d.c.Text(x, y, tail, look.inkOr(canvas.Frame))
	}
}

// sentLabel returns the number of the step that sent the message, in parentheses, or "".
func (d *Diagram) sentLabel(m *scene.Moment) string {
	if d.Terse || m.Arrow.End == scene.Links || m.Arrow.Sent < 0 {
		return ""
	}
	return "(" + strconv.Itoa(m.Arrow.Sent) + ")"
}

// labelArrow writes the sending step beside the sender and the message's label on the arrow. If the
// label does not fit, it goes beyond the sender, or beyond the receiver, or is shortened. With
// atReceiver, beyond the receiver is tried first. A refusal is written beyond the receiver.
func (d *Diagram) labelArrow(m *scene.Moment, at int, st canvas.Style, atReceiver bool) {
	from, to, y := d.lane[m.Arrow.From], d.lane[m.Arrow.To], at+1
	on := d.targets[at]
	tail, n := d.sentLabel(m), canvas.Width(m.Text)
	left, right := min(from, to)+1, max(from, to)-1 // the shaft, without the head
	if to < from {
		left, right = left+1, right+1
	}
	if len(tail) < right-left {
		x := from + 1
		if to < from {
			x = from - len(tail)
		}
		end := on.Text(x, y, tail, cmp.Or(st, canvas.Frame))
		if to < from {
			right = x
		} else {
			left = end
		}
	}
	write := func(x int, text string, most int) {
		on.Put(x, y, " ", canvas.Plain)
		on.Put(d.Write(on, x+1, y, most, text, st), y, " ", canvas.Plain)
	}
	by := direction(from, to)
	space := right - left - 2
	if m.Refusal != "" && !atReceiver { // a label that has no other place overwrites it
		d.writeBeyond(at, to, by, m.Refusal, canvas.Danger)
	}
	switch {
	case atReceiver && d.writeBeyond(at, to, by, m.Text, st):
	case n <= space:
		write(d.findClearest(left, right-n-2, n+2), m.Text, n)
	case d.writeBeyond(at, from, -by, m.Text, st):
	case d.writeBeyond(at, to, by, d.setOff(m.Text, to, by), st):
	case canvas.Width(m.Short) <= space:
		write(left, m.Short, space)
	case space > 3:
		write(left, m.Text, space)
	}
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

// writeBeyond writes text next to a lane on the side by, and reports whether it fits there.
func (d *Diagram) writeBeyond(at, lane, by int, text string, st canvas.Style) bool {
	w, _ := d.c.Size()
	n := canvas.Width(text)
	x := lane + 1
	if by < 0 {
		x = lane - 2 - n
	}
	if x < d.edge || x+1+n > w {
		return false
	}
	on := d.targets[at]
	on.Put(x, at+1, " ", canvas.Plain)
	on.Put(d.Write(on, x+1, at+1, n, text, st), at+1, " ", canvas.Plain)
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

// writeBeside writes text beside a lane, or below it if time runs right. It returns the position
// across the lanes for the text's symbol: the lane itself, unless the text had to be moved.
func (d *Diagram) writeBeside(at, long, lane int, text string, st canvas.Style) (sign int) {
	if d.Right {
		d.writeBelow(at, long, lane, text, st)
		return lane
	}
	w, _ := d.c.Size()
	n := canvas.Width(text) + 2
	x := lane + 1
	switch {
	case lane+n <= w:
	case n <= lane-d.edge:
		x = lane - n
	default:
		lane = max(d.edge, w-n)
		x = lane + 1
	}
	on := d.c
	if at < len(d.targets) {
		on = d.targets[at]
	}
	on.Put(x, at+1, " ", canvas.Plain)
	on.Put(d.Write(on, x+1, at+1, w-x-1, text, st), at+1, " ", canvas.Plain)
	return lane
}

// writeBelow wraps text below a lane, in long columns. Text that does not fit ends in an ellipsis.
func (d *Diagram) writeBelow(at, long, lane int, text string, st canvas.Style) {
	lines := canvas.Wrap(text, max(1, long-2))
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

// drawSlanted draws the message of moment i in the zoomed-out view, as a line from the step that
// sent it (or the edge of the canvas). The line starts one cell later, so that it does not cover
// the message that the sender has just received.
func (d *Diagram) drawSlanted(i int, m *scene.Moment, look Look) {
	if m.Arrow == nil || m.Arrow.End == scene.Links || m.Arrow.Sent < 0 {
		return
	}
	st := look.inkOr(canvas.Hue(m.Hue - 1))
	if m.Arrow.End == scene.Lost {
		st = look.inkOr(canvas.Danger)
	}
	from, to := d.lane[m.Arrow.From], d.lane[m.Arrow.To]
	begin := (m.Arrow.Sent - d.Moments[0].Step) * d.Long(m)
	at, across := begin+1, from+direction(from, to)
	if n := d.start[i] - begin - 1; at < 0 {
		across, at = interpolate(across, to, -at, max(1, n)), 0
	}
	x0, y0 := d.xy(at, across)
	x1, y1 := d.xy(d.start[i], to)
	n := max(x1-x0, x0-x1, y1-y0, y0-y1)
	for i := range n {
		x, y := interpolate(x0, x1, i, n), interpolate(y0, y1, i, n)
		glyph := lineGlyph(interpolate(x0, x1, i+1, n)-x, interpolate(y0, y1, i+1, n)-y, i == n-1)
		if across := x; (glyph == "─" || glyph == "│") && ((!d.Right && slices.Contains(d.lane, across)) || (d.Right && slices.Contains(d.lane, y))) {
			glyph = "┼"
		}
		d.c.Put(x, y, glyph, st)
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
