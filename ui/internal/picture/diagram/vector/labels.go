package vector

import (
	"fmt"
	"math"
	"slices"
	"strconv"

	"synod/ui/internal/picture/diagram"
)

// label is a text to be placed near one of several spots, in full or in its short form.
type label struct {
	full, short string
	colour      string
	bold        bool
	at          []spot
}

// spot is a moment on a lane.
type spot struct{ moment, lane int }

// placeLabels places labels in order of importance: violations, decided values, client operations,
// messages, then other actions. Labels that fit nowhere become footnotes.
func (d *drawing) placeLabels() {
	var violations, settled, operations, actions []*label
	for i := range d.t.Moments {
		m, at := &d.t.Moments[i], spot{i, 0}
		switch {
		case m.Arrow != nil:
			at.lane = m.Arrow.To
		case len(m.Dots) > 0:
			at.lane = m.Dots[0].Lane
		}
		if m.Violation != "" {
			violations = append(violations, &label{"✗ " + m.Violation, "", d.Bad, true, []spot{at}})
		}
		if m.Decided != "" {
			settled = append(settled, &label{"★ " + m.Decided, "", d.Good, true, []spot{at}})
		}
		hasLine := len(d.paths[i]) > 0 || (m.Arrow != nil && m.Arrow.End == diagram.LinkChange) // a link's line shows its ends
		if !hasLine && m.Text != "" && !d.isOperationEnd(at) && (!m.Plain || isOrdinary(m)) {
			actions = append(actions, &label{m.Text, m.Short, d.Black, false, []spot{at}})
		}
	}
	for _, b := range d.t.Bars {
		if b.Text != "" {
			l := &label{b.Text, "", d.Black, true, nil}
			for i := max(0, b.From); i <= min(b.To, len(d.at)-1); i++ {
				l.at = append(l.at, spot{i, b.Lane})
			}
			operations = append(operations, l)
		}
	}
	for _, l := range slices.Concat(violations, settled, operations) {
		d.placeLabel(l)
	}
	d.labelMessages()
	for _, l := range actions {
		d.placeLabel(l)
	}
}

// isOrdinary reports whether a step has only a round dot, which does not say what happened.
func isOrdinary(m *diagram.Moment) bool { return len(m.Dots) == 1 && m.Dots[0].Kind == diagram.Event }

func (d *drawing) placeLabel(l *label) {
	if !d.tryPlaceLabel(l, l.full) && (l.short == "" || !d.tryPlaceLabel(l, l.short)) {
		d.addFootnote(l.at[0].moment, l.full, l.colour, l.bold)
	}
}

func (d *drawing) addFootnote(moment int, text, colour string, bold bool) {
	x := d.Text(d.from, d.footnoteY, strconv.Itoa(d.t.Moments[moment].Step)+"  ", d.Faint, false)
	d.Text(x, d.footnoteY, text, colour, bold)
	d.footnoteY += lineHeight
}

// labelMessages puts labels on arrows. Of arrows that have the same text and colour and share an
// end, as in a broadcast, one is always labelled, and the others if there is room.
func (d *drawing) labelMessages() {
	var groups [][]int
	for i := range d.t.Moments {
		if len(d.paths[i]) == 0 {
			continue
		}
		if g := slices.IndexFunc(groups, func(g []int) bool { return d.areAlike(g[0], i) }); g >= 0 {
			groups[g] = append(groups[g], i)
		} else {
			groups = append(groups, []int{i})
		}
	}
	slices.SortStableFunc(groups, func(a, b []int) int { return d.roomOn(a) - d.roomOn(b) }) // short arrows have few places
	var others []int
	for _, group := range groups {
		labelled := d.labelOneOf(group)
		others = append(others, slices.DeleteFunc(group, func(i int) bool { return i == labelled })...)
	}
	for _, i := range others {
		d.tryLabelArrow(i, d.t.Moments[i].Text, 0)
	}
}

// areAlike reports whether the arrows of two moments are one broadcast, or like replies to one node.
func (d *drawing) areAlike(i, j int) bool {
	a, b := &d.t.Moments[i], &d.t.Moments[j]
	return a.Text == b.Text && a.Arrow.Hue == b.Arrow.Hue &&
		(a.Arrow.Sent == b.Arrow.Sent || (a.Arrow.To == b.Arrow.To && a.Arrow.From != b.Arrow.From))
}

// roomOn returns the number of gaps between lanes that the arrows of some moments cross.
func (d *drawing) roomOn(moments []int) (gaps int) {
	for _, i := range moments {
		w := d.t.Moments[i].Arrow
		gaps += max(w.To-w.From, w.From-w.To)
	}
	return gaps
}

// labelOneOf labels one of like arrows, and returns its moment. A label that has to cover other arrows
// too starts with the number of its step.
func (d *drawing) labelOneOf(group []int) int {
	for crossings := range 3 {
		for _, isShort := range []bool{false, true} {
			for _, i := range group {
				m := &d.t.Moments[i]
				text := m.Text
				if isShort && m.Short != "" {
					text = m.Short
				}
				if crossings > 0 {
					text = strconv.Itoa(m.Step) + ": " + text
				}
				if d.tryLabelArrow(i, text, crossings) {
					return i
				}
			}
		}
	}
	m := &d.t.Moments[group[0]]
	d.addFootnote(group[0], m.Text, d.arrowColour(m.Arrow), false)
	return group[0]
}

// labelPadding is the space between a message's text and its frame.
const labelPadding = 5

// tryLabelArrow writes text in a frame on the arrow of a moment, as near to its middle as possible, and
// reports whether there was a place that covers at most so many other arrows.
func (d *drawing) tryLabelArrow(moment int, text string, crossings int) bool {
	path, width := d.paths[moment], PlainWidth(text)+2*labelPadding
	for _, shift := range []int{0, width / 4, -width / 4, width/2 - 10, 10 - width/2} {
		for n := range 29 {
			along := 0.5 + float64((n+1)/2*(1-n%2*2))/36 // 0.5, then further out on alternate sides
			segment, rest := int(along*float64(len(path))), math.Mod(along*float64(len(path)), 1)
			l := path[segment]
			x, y := interpolate(l[0], l[2], rest), interpolate(l[1], l[3], rest)
			b := box{int(x) - width/2 + shift, int(y) - 10, width, 20}
			if b.x < d.from-8 || b.x+b.w > d.width || d.overlapsTaken(b, 6) || d.countArrowsThrough(b, moment) > crossings {
				continue
			}
			colour := d.arrowColour(d.t.Moments[moment].Arrow)
			d.Rect(b.x, b.y, b.w, b.h, 6, fmt.Sprintf(`fill="%s" stroke="%s"`, d.Paper, colour))
			d.Text(b.x+labelPadding, b.y-1, text, colour, false)
			d.taken = append(d.taken, box{b.x, b.y - 2, b.w, b.h + 4})
			return true
		}
	}
	return false
}

// countArrowsThrough returns the number of arrows that pass through b, other than that of a moment.
func (d *drawing) countArrowsThrough(b box, moment int) (n int) {
	for i := range d.t.Moments {
		if i != moment && slices.ContainsFunc(d.paths[i], func(l [4]float64) bool { return intersects(l, b) }) {
			n++
		}
	}
	return n
}

// isOperationEnd reports whether a labelled operation begins or ends at a spot.
func (d *drawing) isOperationEnd(at spot) bool {
	for _, b := range d.t.Bars {
		if b.Text != "" && b.Lane == at.lane && (b.To == at.moment || b.From == at.moment) {
			return true
		}
	}
	return false
}

// tryPlaceLabel writes text in the free place nearest to one of l's spots, and reports whether
// there was one.
func (d *drawing) tryPlaceLabel(l *label, text string) bool {
	width := PlainWidth(text)
	if l.bold {
		width = BoldWidth(text)
	}
	best, least := box{}, 1<<30
	for _, o := range l.at {
		x, y := d.xy(o.moment, o.lane)
		offsets := []int{10, -28, 27, -45}
		for far := 0; far <= width/2+50; far += 6 {
			for _, dy := range offsets {
				for _, dx := range [...]int{far, -far} {
					b := box{min(max(x-width/2+dx, d.from-10), d.width-width-4), y + dy, width, 18}
					if far < least && d.isFree(b) {
						best, least = b, far
					}
				}
			}
		}
	}
	if least == 1<<30 {
		return false
	}
	d.taken = append(d.taken, best)
	d.Text(best.x, best.y-2, text, l.colour, l.bold)
	return true
}

// isFree reports whether b overlaps no dot, lane, arrow or other label.
func (d *drawing) isFree(b box) bool {
	return !d.overlapsTaken(b, labelGap) && !slices.ContainsFunc(d.lines, func(l [4]float64) bool { return intersects(l, b) })
}

// overlapsTaken reports whether b overlaps a dot, a lane or a label, or is less than gap beside one.
func (d *drawing) overlapsTaken(b box, gap int) bool {
	return slices.ContainsFunc(d.taken, func(o box) bool {
		return b.x < o.x+o.w+gap && o.x < b.x+b.w+gap && b.y < o.y+o.h && o.y < b.y+b.h
	})
}

// intersects reports whether line l passes through or close by box b.
func intersects(l [4]float64, b box) bool {
	from, to := 0.0, 1.0
	for _, side := range [2][4]float64{
		{l[0], l[2] - l[0], float64(b.x - 2), float64(b.x + b.w + 2)}, {l[1], l[3] - l[1], float64(b.y), float64(b.y + b.h)},
	} {
		at, delta, low, high := side[0], side[1], side[2], side[3]
		if delta == 0 {
			if at <= low || at >= high {
				return false
			}
			continue
		}
		in, out := (low-at)/delta, (high-at)/delta
		from, to = max(from, min(in, out)), min(to, max(in, out))
	}
	return from < to
}
