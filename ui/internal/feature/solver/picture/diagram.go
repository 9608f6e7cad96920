package picture

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"synod/ui/internal/feature/solver/textbook/clocks"
	"synod/ui/internal/picture/diagram/vector"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/text/textwidth"
)

// FormatVector returns a vector timestamp such as "[2,1,0]".
func FormatVector(v []int) string { return strings.ReplaceAll(fmt.Sprint(v), " ", ",") }

// stampLevel selects which timestamps a diagram shows.
type stampLevel int

const (
	noStamps stampLevel = iota
	lamportStamps
	bothStamps
)

// format returns the timestamps of an event that the level shows.
func (level stampLevel) format(d *clocks.Stamped, event int) []string {
	return []string{strconv.Itoa(d.Lamport[event]), FormatVector(d.Vector[event])}[:level]
}

// drawDiagram draws a line for each node and an arrow for each message. Time runs down in the text,
// and to the right in the shapes. The events at the indexes atFault are marked.
func drawDiagram(d *clocks.Stamped, stamps stampLevel, atFault []int) *Picture {
	p := &Picture{}
	newRails(d).put(p, stamps, atFault)
	p.addDiagram(d, stamps, atFault)
	return p
}

// minLaneEnd is the x up to which the line of a node runs at least.
const minLaneEnd = 300

func (p *Picture) addDiagram(d *clocks.Stamped, stamps stampLevel, atFault []int) {
	labels := make([]string, len(d.Events)+1) // one is empty, for a diagram without events
	for i, e := range d.Events {
		labels[i] = e.Name
		if stamps > noStamps {
			labels[i] += ": " + strings.Join(stamps.format(d, i), " ")
		}
		if slices.Contains(atFault, i) {
			labels[i] += " " + faultMark
		}
	}
	left, spacing := margin+widest(vector.PlainWidth, d.Nodes)+10, widest(vector.PlainWidth, labels)+8
	y := func(node int) int { return margin + 24 + node*64 }
	xs, right := make([]int, len(d.Events)), left+spacing/2-16
	for _, i := range d.Order {
		xs[i] = right + 16
		if previous := d.Previous[i]; previous >= 0 {
			xs[i] = max(xs[i], xs[previous]+spacing)
		}
		if send := d.Sender[i]; send >= 0 {
			xs[i] = max(xs[i], xs[send]+30)
		}
		right = xs[i]
	}
	for node, name := range d.Nodes {
		p.addText(textLeft, margin, y(node), name, 0)
		p.addLine(guide, left, y(node), max(right+spacing/2, minLaneEnd), y(node), 0)
	}
	for i, e := range d.Events {
		if send := d.Sender[i]; send >= 0 {
			p.addLine(arrow, xs[send], y(d.Events[send].Node), xs[i], y(e.Node), hueOf(d.Events[send].Node))
		}
		if e.Kind == clocks.Send && !slices.Contains(d.Sender, i) { // still in flight
			p.addLine(arrow, xs[i], y(e.Node), xs[i]+26, y(e.Node)+26, hueOf(e.Node))
		}
		p.addLine(dot, xs[i], y(e.Node), xs[i], y(e.Node), 0)
	}
	for i, e := range d.Events {
		p.addLabel(xs[i], y(e.Node), labels[i], hueUnlessAtFault(network.Plain, i, atFault))
	}
}

// addLabel writes a text above or below a point, or as little to the side as no arrow crosses it.
func (p *Picture) addLabel(x, y int, text string, hue network.Style) {
	for _, dx := range []int{0, -8, 8, -14, 14} {
		for _, dy := range []int{-15, 15} {
			if !p.hasArrowThrough(x+dx, y+dy, vector.PlainWidth(text)/2+2) {
				p.addText(textSmall, x+dx, y+dy, text, hue)
				return
			}
		}
	}
	p.addText(textSmall, x, y-15, text, hue)
}

// hasArrowThrough reports whether an arrow crosses a line of text with the given centre and half width.
func (p *Picture) hasArrowThrough(x, y, halfWidth int) bool {
	const halfHeight = 7
	for _, s := range p.shapes {
		for row := max(y-halfHeight, min(s.y, s.y2)); s.kind == arrow && s.y != s.y2 && row <= min(y+halfHeight, max(s.y, s.y2)); row++ {
			if at := s.x + (s.x2-s.x)*(row-s.y)/(s.y2-s.y); x-halfWidth <= at && at <= x+halfWidth {
				return true
			}
		}
	}
	return false
}

// rails lays out a diagram as text, one event to a line. A message runs down beside its sender, in
// a column of its own, and crosses to each receiver on the line of the receive.
type rails struct {
	*clocks.Stamped
	lane   []int // by node: its column
	track  []int // by send: its position beside the lane, from 1
	row    []int // by event
	last   []int // by send: the row of its last receive, or one beyond all if it has none
	margin int   // the column after the last track
}

func newRails(d *clocks.Stamped) *rails {
	n := len(d.Events)
	r := &rails{Stamped: d, track: make([]int, n), row: make([]int, n), last: make([]int, n)}
	for row, i := range d.Order {
		r.row[i] = row
		if d.Sender[i] >= 0 {
			r.last[d.Sender[i]] = row
		} else if d.Events[i].Kind == clocks.Send {
			r.last[i] = n
		}
	}
	for node, name := range d.Nodes {
		var busyUntil []int
		for _, i := range d.Order {
			if d.Events[i].Node != node || r.last[i] == 0 {
				continue
			}
			free := slices.IndexFunc(busyUntil, func(row int) bool { return row < r.row[i] })
			if free < 0 {
				free, busyUntil = len(busyUntil), append(busyUntil, 0)
			}
			r.track[i], busyUntil[free] = free+1, r.last[i]
		}
		r.lane = append(r.lane, r.margin)
		r.margin += max(2*len(busyUntil)+4, textwidth.Cells(name)+2, 8)
	}
	return r
}

// column returns the column in which a message runs down.
func (r *rails) column(send int) int { return r.lane[r.Events[send].Node] + 1 + 2*r.track[send] }

func (r *rails) put(p *Picture, stamps stampLevel, atFault []int) {
	names, actions := []string{"event"}, []string{""}
	for _, e := range r.Events {
		names, actions = append(names, e.Name), append(actions, e.Action())
	}
	actionAt := r.margin + 1 + widest(textwidth.Cells, names) + 2
	lamportAt := actionAt + widest(textwidth.Cells, actions) + 2
	for node, name := range r.Nodes {
		p.put(0, r.lane[node], name, hueOf(node))
	}
	p.put(0, r.margin+1, names[0], 0)
	p.put(0, lamportAt, strings.Join([]string{"Lamport", "vector [" + strings.Join(r.Nodes, ",") + "]"}[:stamps], "  "), 0)
	if len(r.Events) == 0 {
		for _, column := range r.lane {
			p.put(1, column, "│", 0)
		}
	}
	for row, i := range r.Order {
		p.Lines = append(p.Lines, r.drawRow(row))
		hue := hueUnlessAtFault(network.Plain, i, atFault)
		p.put(row+1, r.margin+1, r.Events[i].Name, hue)
		p.put(row+1, actionAt, r.Events[i].Action(), hue)
		for column, stamp := range stamps.format(r.Stamped, i) {
			p.put(row+1, lamportAt+column*len("Lamport  "), stamp, hue)
		}
		if hue == faultHue {
			p.put(row+1, 0, " "+faultMark, hue)
		}
	}
}

func (r *rails) drawRow(row int) network.Line {
	cells := slices.Repeat(network.Line{{Text: " "}}, r.margin)
	for _, column := range r.lane {
		cells[column].Text = "│"
	}
	for send, e := range r.Events {
		if r.row[send] < row && row <= r.last[send] {
			cells[r.column(send)] = network.Span{Text: "│", Style: hueOf(e.Node)}
		}
	}
	i := r.Order[row]
	lane := r.lane[r.Events[i].Node]
	cross := func(send int, corner string) {
		hue, at := hueOf(r.Events[send].Node), r.column(send)
		for c := min(lane, at); c < max(lane, at); c++ {
			cells[c] = network.Span{Text: "─", Style: hue}
		}
		cells[at] = network.Span{Text: corner, Style: hue}
	}
	switch send := r.Sender[i]; {
	case r.track[i] > 0:
		cross(i, "╮")
	case send >= 0 && r.column(send) < lane:
		cross(send, map[bool]string{true: "╰", false: "├"}[row == r.last[send]])
		cells[lane-1].Text = "▶"
	case send >= 0:
		cross(send, map[bool]string{true: "╯", false: "┤"}[row == r.last[send]])
		cells[lane+1].Text = "◀"
	}
	cells[lane] = network.Span{Text: "●"}
	return cells
}
