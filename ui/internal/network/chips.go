package network

import (
	"math"
	"slices"
)

const (
	// maxLabels is the number of labels beyond which older messages are only counted. There may be twice
	// as many if they are docked, and so line up.
	maxLabels = 10
	// formCost is the cost of each step towards a shorter label, in the unit of a search.
	formCost = 12.0
	// widthCost is the cost of each cell by which a label exceeds its comfortable width.
	widthCost = 1.5
	// restingPlace is how far along its link a message rests, unless it docks beside a column.
	restingPlace = 0.6
	// trailLength is the number of points that are lit behind a moving chip.
	trailLength = 18
)

// chipDraft is a bundle that is being placed.
type chipDraft struct {
	bundle
	messageLook
	route          *Route
	point          int  // the point of the route at which it belongs
	docked         bool // it rests beside a card, on a row of its own
	betweenColumns bool
	placed         bool
	chip           Chip
}

// addChips gives every message a place: a label while there is room, and else a count.
func (f *frame) addChips() {
	var drafts []*chipDraft
	for _, b := range f.bundleTraffic(f.readTraffic()) {
		drafts = append(drafts, f.newDraft(b))
	}
	labels, limit, forms := 0, min(maxLabels, 1+f.plan.w*f.plan.h/300), map[messageKey]int{}
	for _, d := range drafts {
		switch m := d.bundle[0]; {
		case m.tier == stuckTier, m.tier == olderTier && labels >= limit && !(d.docked && labels < 2*limit):
		case f.Running && m.tier != nextTier:
			if d.symbol == "" && m.progress >= 0 && labels < limit+2 {
				f.placeMovingLabel(d, forms)
			}
		default:
			f.placeLabel(d)
		}
		if d.placed {
			labels++
		}
	}
	f.plan.labelForms = forms
	for _, d := range drafts {
		if !d.placed {
			f.placeCount(d, drafts)
		}
	}
	for _, d := range drafts {
		if d.placed {
			f.animateChip(d)
			f.finishChip(d)
		}
	}
}

// newDraft finds the point of its link at which a bundle belongs.
func (f *frame) newDraft(b bundle) *chipDraft {
	m := b[0]
	d := &chipDraft{bundle: b, messageLook: f.lookOf(m.Message), route: f.plan.route(m.from, m.to)}
	if m.tier == stuckTier {
		d.hue = Muted
	}
	path := d.route.Path
	d.betweenColumns = f.plan.columns && m.from.group != m.to.group
	switch {
	case f.cuts.has(m.from, m.to) && m.progress >= 0:
		d.point = path.index(min(1, 2*m.progress) * f.border.reach(path))
	case f.cuts.has(m.from, m.to):
		d.point = path.index(f.border.reach(path) * 0.8)
	case m.progress >= 0:
		d.point = path.index(m.progress)
	case d.betweenColumns:
		d.docked, d.point = true, max(0, len(path)-3)
		if docksAt(m.from, m.to) {
			d.point = min(2, len(path)-1)
		}
	case m.tier == stuckTier && !f.World.HostUp(m.to.id):
		d.point = max(0, len(path)-6)
	default:
		d.point = path.index(restingPlace)
	}
	return d
}

// searchFor returns where a chip may be put.
func (d *chipDraft) searchFor() search {
	switch {
	case d.bundle[0].progress >= 0 && d.bundle[0].tier > numberedTier:
		s := atPosition
		s.reach = 12
		return s
	case !d.docked:
		return anywhereOnLink
	}
	s := search{reach: anywhereOnLink.reach, stepCost: 0.5, rowCost: 14}
	if path := d.route.Path; path[d.point].X > path[len(path)/2].X {
		s.align = 1
	}
	if d.bundle[0].tier >= olderTier {
		s.reach = 8
	}
	return s
}

// angleAt returns the direction in which the chip points at a point of its route.
func (d *chipDraft) angleAt(point int) float64 {
	path := d.route.Path
	end := path[len(path)-1]
	switch {
	case d.docked || d.route.Square:
		return math.Atan2(0, end.X-path[0].X)
	case d.betweenColumns && point < len(path)-1: // the bend of such a link is no guide to where it leads
		return math.Atan2(end.Y-path[point].Y, end.X-path[point].X)
	}
	return path.angleAt(point)
}

// placeLabel labels a bundle on its link. A message that the user can choose is labelled in any case:
// beside the link if need be, and then with the name of its receiver.
func (f *frame) placeLabel(d *chipDraft) {
	m := d.bundle[0]
	receivers := []string{m.to.name, ""}
	if !f.needsReceiver(d) {
		receivers = receivers[1:]
	}
	f.placeBestLabel(d, receivers, d.searchFor())
	if d.placed || m.tier > numberedTier {
		return
	}
	f.placeBestLabel(d, []string{m.to.name}, besideLink)
	for _, receiver := range []string{m.to.name, ""} {
		if !d.placed {
			f.commitNear(d, f.formatLabel(d, d.labels[len(d.labels)-1], receiver, d.angleAt(d.point)), true)
		}
	}
}

// placeBestLabel chooses a label and its place together, by the least cost.
func (f *frame) placeBestLabel(d *chipDraft, receivers []string, s search) {
	best, bestLabel, bestReceiver := spot{cost: math.Inf(1)}, "", ""
	for i, receiver := range receivers {
		for form, label := range d.labels {
			width := f.formatLabel(d, label, receiver, 0).Width()
			penalty := (float64(form)+2.5*float64(i))*formCost + widthCost*float64(max(0, width-f.comfortableWidth(d)))
			if penalty >= best.cost {
				continue
			}
			if at, found := f.room.findOnPath(d.route.Path, d.point, width, s); found && at.cost+penalty < best.cost {
				best, bestLabel, bestReceiver = at, label, receiver
				best.cost += penalty
			}
		}
	}
	if bestLabel != "" {
		f.commit(d, best, f.formatLabel(d, bestLabel, bestReceiver, d.angleAt(best.point)), true)
	}
}

// comfortableWidth returns the width beyond which a label crowds its surroundings.
func (f *frame) comfortableWidth(d *chipDraft) int {
	switch {
	case d.docked && d.bundle[0].tier == nextTier:
		return f.plan.w
	case d.docked:
		return d.gapWidth() + 2
	}
	return max(20, f.plan.w*f.plan.h/(16*len(f.hosts)))
}

// gapWidth returns the number of columns that the route spans.
func (d *chipDraft) gapWidth() int {
	path := d.route.Path
	return int(math.Abs(path[len(path)-1].X-path[0].X))/2 + 1
}

// needsReceiver reports whether a chip's link alone does not show where it goes.
func (f *frame) needsReceiver(d *chipDraft) bool {
	m := d.bundle[0]
	if d.docked {
		return docksAt(m.from, m.to) && len(m.to.group.hosts) > 1
	}
	return len(f.hosts) > 2
}

// placeMovingLabel labels a message where it is. A label never grows again, so that it does not
// flicker; forms receives the one that it has now.
func (f *frame) placeMovingLabel(d *chipDraft, forms map[messageKey]int) {
	key := messageKey{d.bundle[0].Message, d.bundle[0].Sent}
	limit := f.plan.w / 4 // all messages of a broadcast get the same form
	if f.plan.columns {
		limit = d.gapWidth() * 3 / 5
	}
	form := min(f.plan.labelForms[key], len(d.labels)-1)
	for form < len(d.labels)-1 && Width(d.labels[form])+3 > max(16, limit) {
		form++
	}
	forms[key] = form
	for ; form < len(d.labels); form++ {
		line := f.formatLabel(d, d.labels[form], "", d.angleAt(d.point))
		if at, found := f.room.findOnPath(d.route.Path, d.point, line.Width(), atPosition); found {
			forms[key] = form
			f.commit(d, at, line, true)
			return
		}
	}
}

// placeCount places a bundle without a label. If no cell at all is free, its messages join another
// chip.
func (f *frame) placeCount(d *chipDraft, drafts []*chipDraft) {
	line := f.formatCount(d, d.angleAt(d.point))
	s := d.searchFor()
	s.reach, s.rows = anywhereOnLink.reach, 2
	if at, found := f.room.findOnPath(d.route.Path, d.point, line.Width(), s); found {
		f.commit(d, at, f.formatCount(d, d.angleAt(at.point)), false)
		return
	}
	f.commitNear(d, line, false)
	if d.placed {
		return
	}
	if i := slices.IndexFunc(drafts, func(other *chipDraft) bool { return other.placed }); i >= 0 {
		drafts[i].bundle = append(slices.Clip(drafts[i].bundle), d.bundle...)
	}
}

func (f *frame) commitNear(d *chipDraft, line Line, labelled bool) {
	x, y := d.route.Path[d.point].Cell()
	if at, found := f.room.findNear(x, y, line.Width()); found {
		at.point = d.point
		f.commit(d, at, line, labelled)
	}
}

func (f *frame) commit(d *chipDraft, at spot, line Line, labelled bool) {
	f.room.take(Rect{at.x, at.y, line.Width(), 1})
	d.placed, d.point = true, at.point
	d.chip = Chip{Text: Text{at.x, at.y, line}, Labelled: labelled, Route: d.route, Angle: d.angleAt(at.point)}
}

// animateChip moves a chip from its resting place while a step is animated. The other chips keep the
// places that they will have afterwards.
func (f *frame) animateChip(d *chipDraft) {
	m, point := d.bundle[0], d.point
	switch {
	case m.tier == nextTier && f.arriving > 0:
		point += int(f.arriving * float64(len(d.route.Path)-1-point))
	case int(m.Sent) == f.World.Steps() && f.Remaining > 0 && len(d.bundle) == 1:
		point = int(max(0, 1-f.Remaining/departureShare) * float64(point))
	default:
		return
	}
	rest, line := spot{x: d.chip.X, y: d.chip.Y, point: d.point}, d.chip.Line
	f.room.release(Rect{rest.x, rest.y, line.Width(), 1})
	if at, found := f.room.findOnPath(d.route.Path, point, line.Width(), atPosition); found {
		f.commit(d, at, line, d.chip.Labelled)
	} else if at, found := f.room.findOnPath(d.route.Path, point, 1, anywhereOnLink); found {
		f.commit(d, at, Line{{arrowFor(d.angleAt(at.point), f.ASCII), d.hue | Bold | Arrow}}, false)
	} else {
		f.commit(d, rest, line, d.chip.Labelled)
	}
}

// finishChip adds a placed chip to the picture, with its link and its legend items.
func (f *frame) finishChip(d *chipDraft) {
	m, last := d.bundle[0], len(d.route.Path)-1
	for _, each := range d.bundle {
		d.chip.Messages = append(d.chip.Messages, each.Envelope)
	}
	d.chip.Progress = float64(d.point) / float64(last)
	f.pic.Chips = append(f.pic.Chips, d.chip)
	f.addIdleLink(m.from, m.to)
	switch {
	case m.tier == nextTier:
		f.lightLink(d.route, 0, last, d.hue, Selected)
	case m.progress >= 0:
		f.lightLink(d.route, d.point-trailLength-d.chip.Line.Width(), d.point, d.hue, Trail)
	case m.tier == freshTier && d.docked && !f.cuts.has(m.from, m.to):
		f.lightLink(d.route, 0, last, d.hue, Trail)
	case m.tier == freshTier:
		f.lightLink(d.route, 0, d.point, d.hue, Trail)
	}
	f.explainChip(d)
}
