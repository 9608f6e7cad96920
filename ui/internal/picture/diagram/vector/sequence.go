package vector

import (
	"fmt"
	"math"
	"strconv"

	"synod/ui/internal/picture/diagram"
)

// Dimensions of a sequence diagram, in pixels.
const (
	minLaneHeight   = 84 // distance between lanes, if time runs right
	maxLaneHeight   = 120
	allLanesHeight  = 520 // what a slide has room for
	minStepWidth    = 62
	maxStepWidth    = 128
	headerHeight    = 34
	minRowHeight    = 30  // minimum height of a step, if time runs down
	maxLaneWidth    = 130 // maximum distance between lanes, if time runs down
	maxCaptionWidth = 400 // for the captions beside the lanes
	lineHeight      = 21
	labelGap        = 18 // between two labels on a line
)

// MaxSteps is the largest number of steps that are legible side by side.
const MaxSteps = 14

// drawing holds the working state while a sequence diagram is drawn.
type drawing struct {
	*Writer
	t         *diagram.Sequence
	down      bool
	lane      []int // position of each lane: x if time runs down, else y
	at        []int // position of each moment on the time axis
	from      int   // start of the lanes on the time axis
	end       int
	width     int
	lines     [][4]float64
	paths     map[int][][4]float64 // by moment: the lines of its arrow, if time runs right
	taken     []box
	footnoteY int // y of the next footnote, for labels that do not fit
}

type box struct{ x, y, w, h int }

// DrawSequence draws a sequence diagram with time running right, and returns its width and height. Steps
// are narrowed, down to a minimum, to fit in wide.
func (w *Writer) DrawSequence(t *diagram.Sequence, wide int) (int, int) {
	d := &drawing{Writer: w, t: t, paths: map[int][][4]float64{}}
	laneHeight := max(minLaneHeight, min(maxLaneHeight, allLanesHeight/max(1, len(t.Lanes))))
	for i, l := range t.Lanes {
		d.from = max(d.from, 12+BoldWidth(l.Name)+14)
		d.lane = append(d.lane, headerHeight+laneHeight*i+minLaneHeight/2)
	}
	step := max(minStepWidth, min(maxStepWidth, (wide-d.from-24)/(len(t.Moments)+1)))
	d.width = d.from + step*(len(t.Moments)+1)
	d.end = d.width - 8
	for i, m := range t.Moments {
		d.at = append(d.at, d.from+step*(i+1)-step/3)
		n := strconv.Itoa(m.Step)
		d.Text(d.at[i]-PlainWidth(n)/2, 2, n, w.Faint, false)
	}
	for i, l := range t.Lanes {
		d.Text(d.from-14-BoldWidth(l.Name), d.lane[i]-11, l.Name, d.Hues[l.Hue], true)
		d.taken = append(d.taken, box{0, d.lane[i] - 2, d.width, 4})
	}
	d.drawShapes()
	d.footnoteY = headerHeight + laneHeight*(len(t.Lanes)-1) + minLaneHeight
	d.placeLabels()
	return d.width, d.footnoteY
}

// DrawSequenceDown draws a sequence diagram with time running down and captions beside the lanes. It
// returns the width, which is at least wide, and the height.
func (w *Writer) DrawSequenceDown(t *diagram.Sequence, wide int) (int, int) {
	d := &drawing{Writer: w, t: t, down: true, from: headerHeight}
	lane, captionWidth, number := 44, 0, 0
	for _, l := range t.Lanes {
		lane = max(lane, BoldWidth(l.Name)+12)
	}
	for _, m := range t.Moments {
		captionWidth, number = max(captionWidth, PlainWidth(m.Text)), max(number, PlainWidth(strconv.Itoa(m.Step)))
		for _, n := range m.Notes {
			captionWidth = max(captionWidth, BoldWidth(n.Mark+" "+n.Text))
		}
	}
	captionWidth = min(captionWidth, maxCaptionWidth)
	lane = max(lane, min(maxLaneWidth, (wide-captionWidth-number-60)/max(1, len(t.Lanes))))
	for i, l := range t.Lanes {
		d.lane = append(d.lane, 12+lane*i+lane/2)
		d.Text(d.lane[i]-BoldWidth(l.Name)/2, 4, l.Name, d.Hues[l.Hue], true)
	}
	x := 12 + lane*len(t.Lanes) + number + 24
	d.width = max(wide, x+captionWidth+12)
	y := d.from + 8
	for i := range t.Moments {
		d.at = append(d.at, y+lineHeight/2+1)
		d.Add(`<path d="M%d %dH%d" stroke="%s"/>`, d.lane[0], d.at[i], x-number-16, d.Shut)
		y += max(minRowHeight, d.drawCaption(&t.Moments[i], x, y)+6)
	}
	d.end = y
	d.drawShapes()
	return d.width, y
}

// drawCaption writes the number, label and notes of a moment at x, y and returns their height.
func (d *drawing) drawCaption(m *diagram.Moment, x, y int) (height int) {
	n := strconv.Itoa(m.Step)
	d.Text(x-10-PlainWidth(n), y, n, d.Faint, false)
	write := func(text, colour string, bold bool) {
		for _, l := range Wrap(text, d.width-x-12) {
			d.Text(x, y+height, l, colour, bold)
			height += lineHeight
		}
	}
	write(m.Text, d.Hues[m.Hue], false)
	if m.Refusal != "" {
		write("refused: "+m.Refusal, d.Bad, false)
	}
	for _, n := range m.Notes {
		colour := d.Black
		switch {
		case n.Bad:
			colour = d.Bad
		case n.Good:
			colour = d.Good
		}
		if n.Mark >= "\x80" { // ASCII marks are only meant for single terminal cells
			n.Text = n.Mark + " " + n.Text
		}
		write(n.Text, colour, true)
	}
	return height
}

// drawShapes draws everything except text.
func (d *drawing) drawShapes() {
	for i := range d.lane {
		d.drawLaneSegment(i, d.from, d.end, fmt.Sprintf(`stroke="%s" stroke-width="1.5"`, d.Frame))
	}
	for i := range d.t.Bars {
		d.drawBar(&d.t.Bars[i])
	}
	for i, m := range d.t.Moments {
		for _, o := range m.Dots {
			x, y := d.xy(i, o.Lane)
			d.taken = append(d.taken, box{x - 7, y - 7, 14, 14})
		}
	}
	for i := range d.t.Moments {
		if m := &d.t.Moments[i]; m.Arrow != nil {
			before := len(d.lines)
			d.drawArrow(m.Arrow, i)
			if !d.down {
				d.paths[i] = d.lines[before:]
			}
		}
	}
	for i := range d.t.InFlight {
		d.drawInFlight(&d.t.InFlight[i])
	}
	for i := range d.t.Moments {
		for _, o := range d.t.Moments[i].Dots {
			d.drawDot(i, o)
		}
	}
}

// timePos returns the position of a moment on the time axis, clamped to the ends of the lanes.
func (d *drawing) timePos(moment int) int {
	switch {
	case moment < 0:
		return d.from
	case moment >= len(d.at):
		return d.end
	}
	return d.at[moment]
}

func (d *drawing) xy(moment, lane int) (x, y int) { return d.orient(d.timePos(moment), d.lane[lane]) }

// orient converts a position along the time axis and one across it to x and y.
func (d *drawing) orient(along, across int) (x, y int) {
	if d.down {
		return across, along
	}
	return along, across
}

func (d *drawing) drawLaneSegment(lane, from, to int, look string) {
	x1, y1 := d.orient(from, d.lane[lane])
	x2, y2 := d.orient(to, d.lane[lane])
	d.Add(`<path d="M%d %dL%d %d" %s/>`, x1, y1, x2, y2, look)
}

func (d *drawing) drawBar(b *diagram.Bar) {
	from, to := d.timePos(b.From), d.timePos(b.To)
	switch b.Kind {
	case diagram.CutBar: // beside all lanes
		x1, y1 := d.orient(from, 5)
		x2, y2 := d.orient(to, 5)
		if !d.down {
			y1, y2 = headerHeight-6, headerHeight-6
		}
		d.Add(`<path d="M%d %dL%d %d" stroke="%s" stroke-width="3" stroke-dasharray="6 4"/>`, x1, y1, x2, y2, d.Bad)
	case diagram.PartitionBar: // a double line
		d.drawLaneSegment(b.Lane, from, to, fmt.Sprintf(`stroke="%s" stroke-width="%d"`, d.Frame, 3+2*b.Part))
		d.drawLaneSegment(b.Lane, from, to, fmt.Sprintf(`stroke="%s" stroke-width="%d"`, d.Paper, 1+2*b.Part))
	case diagram.DownBar:
		d.drawLaneSegment(b.Lane, from, to, fmt.Sprintf(`stroke="%s" stroke-width="7"`, d.Paper))
		d.drawLaneSegment(b.Lane, from, to, fmt.Sprintf(`stroke="%s" stroke-width="1.5" stroke-dasharray="2 6"`, d.Faint))
	case diagram.PendingBar:
		hue := d.Good
		if b.IsViolation {
			hue = d.Bad
		}
		if b.Text == "" {
			return
		}
		x1, y1 := d.orient(from-6, d.lane[b.Lane]-7)
		x2, y2 := d.orient(to+6, d.lane[b.Lane]+7)
		d.Rect(x1, y1, x2-x1, y2-y1, 7, fmt.Sprintf(`fill="%s" stroke="%s" stroke-width="1.5"`, d.Paper, hue))
		d.taken = append(d.taken, box{x1, y1, x2 - x1, y2 - y1})
		d.Rect(x1, y1, x2-x1, y2-y1, 7, fmt.Sprintf(`fill="%s" fill-opacity=".22"`, hue))
	}
}

func (d *drawing) arrowColour(w *diagram.Arrow) string {
	if w.Hue == 0 {
		return d.Faint
	}
	return d.Hues[w.Hue]
}

// arrowStart returns where an arrow begins: at its sender, or where the network duplicated the
// message.
func (d *drawing) arrowStart(w *diagram.Arrow) (x, y float64) {
	sent := w.Sent - d.t.Moments[0].Step
	x1, y1 := d.xy(sent, w.From)
	if w.Copy && sent >= 0 {
		x2, y2 := d.xy(sent, w.To)
		return interpolate(float64(x1), float64(x2), duplicatedAt), interpolate(float64(y1), float64(y2), duplicatedAt)
	}
	return float64(x1), float64(y1)
}

// The fraction of the distance at which a message is duplicated or lost.
const (
	duplicatedAt = .45
	lostAt       = .6
)

func interpolate(a, b, part float64) float64 { return a + (b-a)*part }

// drawArrow draws a message from its sending to moment at, or a link.
func (d *drawing) drawArrow(w *diagram.Arrow, at int) {
	x1, y1 := d.arrowStart(w)
	ex, ey := d.xy(at, w.To)
	x2, y2 := float64(ex), float64(ey)
	switch w.End {
	case diagram.LinkChange:
		bx, by := d.xy(at, w.From)
		d.Add(`<path d="M%d %dL%d %d" stroke="%s" stroke-width="1.5" stroke-dasharray="6 4"/>`, bx, by, ex, ey, d.Bad)
		return
	case diagram.Lost, diagram.Copied:
		part := lostAt
		if w.End == diagram.Copied {
			part = duplicatedAt
		}
		if d.down { // shorten it across the lanes only, not in time
			x2 = interpolate(x1, x2, part)
		} else {
			y2 = interpolate(y1, y2, part)
		}
		d.Add(`<path d="M%.0f %.0fL%.0f %.0f" stroke="%s" stroke-width="1.5" stroke-dasharray="4 3"/>`, x1, y1, x2, y2, d.Faint)
		if w.End == diagram.Copied {
			d.Add(`<path transform="translate(%.0f %.0f)" fill="%s" d="%s"/>`, x2, y2, d.Faint, shapes['◆'])
		} else {
			d.LossMark(int(math.Round(x2)), int(math.Round(y2)))
		}
		d.lines, d.taken = append(d.lines, [4]float64{x1, y1, x2, y2}), append(d.taken, box{int(x2) - 7, int(y2) - 7, 14, 14})
		return
	}
	mx, my := (x1+x2)/2, (y1+y2)/2
	if d.hitsDot([4]float64{x1, y1, x2, y2}, w.Sent-d.t.Moments[0].Step, at) { // curve around other events
		length := math.Hypot(x2-x1, y2-y1)
		mx, my = mx-(y2-y1)/length*34, my+(x2-x1)/length*34
	}
	d.drawCurve(x1, y1, mx, my, x2, y2, d.arrowColour(w), "")
}

// drawInFlight draws a stub for a message that has not arrived by the end.
func (d *drawing) drawInFlight(w *diagram.Arrow) {
	x1, y1 := d.arrowStart(w)
	sent := w.Sent - d.t.Moments[0].Step
	ex, ey := d.orient(d.timePos(sent)+minRowHeight, d.lane[w.To])
	length := math.Hypot(float64(ex)-x1, float64(ey)-y1)
	x2, y2 := interpolate(x1, float64(ex), 34/length), interpolate(y1, float64(ey), 34/length)
	d.drawCurve(x1, y1, (x1+x2)/2, (y1+y2)/2, x2, y2, d.arrowColour(w), ` stroke-dasharray="3 3"`)
}

// drawCurve draws a quadratic curve with control point mx, my and an arrowhead that stops short of
// the dot at x2, y2.
func (d *drawing) drawCurve(x1, y1, mx, my, x2, y2 float64, colour, look string) {
	length := math.Hypot(x2-mx, y2-my)
	ux, uy := (x2-mx)/length, (y2-my)/length
	x2, y2 = x2-ux*6, y2-uy*6
	d.Add(`<path d="M%.0f %.0fQ%.0f %.0f %.0f %.0f" stroke="%s" stroke-width="1.8" fill="none"%s/>`,
		x1, y1, mx, my, x2-ux*7, y2-uy*7, colour, look)
	d.Add(`<path d="M%.1f %.1fL%.1f %.1fL%.1f %.1fZ" fill="%s"/>`, x2, y2, x2-ux*10-uy*4, y2-uy*10+ux*4, x2-ux*10+uy*4, y2-uy*10-ux*4, colour)
	last := [2]float64{x1, y1}
	for i := 1; i <= curveSegments && !d.down; i++ { // record it, so that labels avoid it
		t := float64(i) / curveSegments
		at := [2]float64{
			interpolate(interpolate(x1, mx, t), interpolate(mx, x2, t), t),
			interpolate(interpolate(y1, my, t), interpolate(my, y2, t), t),
		}
		d.lines = append(d.lines, [4]float64{last[0], last[1], at[0], at[1]})
		last = at
	}
}

// curveSegments is the number of straight lines that approximate a curve.
const curveSegments = 8

// hitsDot reports whether line l passes through a dot of a moment between from and to.
func (d *drawing) hitsDot(l [4]float64, from, to int) bool {
	for i := max(0, from+1); i < to; i++ {
		for _, o := range d.t.Moments[i].Dots {
			if x, y := d.xy(i, o.Lane); intersects(l, box{x - 5, y - 5, 10, 10}) {
				return true
			}
		}
	}
	return false
}

func (d *drawing) drawDot(moment int, o diagram.Dot) {
	x, y := d.xy(moment, o.Lane)
	mark := func(colour string, sign rune, turn string) {
		d.Add(`<path transform="translate(%d %d)%s" fill="%s" d="%s"/>`, x, y, turn, colour, shapes[sign])
	}
	switch o.Kind {
	case diagram.Crash:
		mark(d.Bad, '▼', "")
	case diagram.Restart:
		mark(d.Good, '▼', " rotate(180)")
	case diagram.Cut, diagram.Refused:
		mark(d.Bad, '✗', "")
	case diagram.Assumed:
		mark(d.Bad, '◆', "")
	case diagram.Heal:
		d.Add(`<circle cx="%d" cy="%d" r="5" fill="%s"/>`, x, y, d.Good)
	default:
		d.Add(`<circle cx="%d" cy="%d" r="5" fill="%s"/>`, x, y, d.Black)
	}
}

// LossMark draws the mark of a lost message, a barred circle, around x, y.
func (w *Writer) LossMark(x, y int) {
	w.Add(`<circle cx="%d" cy="%d" r="6" fill="%s" stroke="%s" stroke-width="2"/>`, x, y, w.Paper, w.Bad)
	w.Add(`<path d="M%d %dl8-8" stroke="%s" stroke-width="2"/>`, x-4, y+4, w.Bad)
}
