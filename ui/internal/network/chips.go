package network

import (
	"math"
	"slices"
	"strings"
	"unicode"

	"synod/engine"
)

const (
	// restingPlace is how far along its link a message rests.
	restingPlace = 0.6
	// maxLinkLabels is the number of resting messages on one link that may have a label.
	maxLinkLabels = 2
	// cellsPerLabel is the area that each label needs among links that have no lanes.
	cellsPerLabel = 200
)

// chipDraft is a message that is being placed.
type chipDraft struct {
	message
	look   *messageLook
	route  *Route
	placed bool
}

// addChips gives every message a label if there is room, and else a dot. What has just been refused
// comes before new labels, and what has just arrived or been lost after them.
func (f *frame) addChips() {
	drafts := f.newDrafts()
	berths := f.plan.berths
	if f.Running {
		f.plan.berths = map[engine.Envelope]track{}
	}
	for _, d := range drafts {
		f.placeUrgentLabel(d, berths[d.Envelope])
	}
	f.addArrivals(true)
	for _, repeats := range []bool{false, true} {
		for _, d := range drafts {
			if !d.placed && f.deservesLabel(d, repeats) {
				f.placeLabel(d)
			}
		}
	}
	f.addArrivals(false)
	f.addLosses()
	f.moveOntoLanes(drafts)
	f.addDots(slices.DeleteFunc(drafts, func(d *chipDraft) bool { return d.placed }))
}

// moveOntoLanes gives a label that rides beside its lane the lane itself for the next frame, once that
// is free.
func (f *frame) moveOntoLanes(drafts []*chipDraft) {
	for _, d := range drafts {
		berth := f.plan.berths[d.Envelope]
		if !f.Running || berth == nil || d.route.lanes == nil || berth[0].y == d.route.lanes[0].y {
			continue
		}
		width := d.look.forms[f.chooseForm(d.look, d.from, d.to)].width()
		if t := f.findBerth(d.from, d.to, width); len(t) >= len(berth) && t[0].y == d.route.lanes[0].y {
			f.plan.berths[d.Envelope] = t
			f.reserve(t, width)
		}
	}
}

func (f *frame) newDrafts() (drafts []*chipDraft) {
	for _, m := range f.sortTraffic(f.readTraffic()) {
		drafts = append(drafts, &chipDraft{message: m, route: f.plan.route(m.from, m.to)})
	}
	return drafts
}

// placeUrgentLabel labels a message that the user can choose, or that had a berth in the last frame.
func (f *frame) placeUrgentLabel(d *chipDraft, berth track) {
	if d.tier > numberedTier && (berth == nil || d.progress < 0) {
		return
	}
	d.look = f.currentLook(d)
	if d.tier <= numberedTier {
		f.placeChoiceLabel(d)
		return
	}
	line := f.formatLabel(d, d.look.forms[f.chooseForm(d.look, d.from, d.to)], "")
	if at := berth[berth.index(d.progress)]; f.room.isFree(at.x, at.y, line.Width()) {
		f.commitLabel(d, line, berth, berth.index(d.progress))
	}
}

// deservesLabel reports whether a message should get a label if there is room. Without a lane, a repeat
// of a label that the picture has, as in a broadcast, gets one only if repeats is set.
func (f *frame) deservesLabel(d *chipDraft, repeats bool) bool {
	if d.tier == stuckTier || d.progress < 0 && d.rank >= maxLinkLabels {
		return false
	}
	d.look = f.currentLook(d)
	switch {
	case f.Running && (d.look.quiet || d.progress < 0 || f.cuts.has(d.from, d.to)):
		return false
	case d.route.lanes != nil:
		return true
	case d.route.Square && d.to.group.role.Sink, f.isCrowded() && (repeats || !f.isOfKeyMoment(d.Message)):
		return false
	case repeats:
		return f.plan.isRoomy() || !f.Running
	}
	return !slices.ContainsFunc(f.pic.Chips, func(c Chip) bool {
		other := c.Messages[0]
		return other.From == d.From && other.Sent == d.Sent && f.lookOf(other.Message).labels[0] == d.look.labels[0]
	})
}

// isCrowded reports whether the links without lanes have as many labels as they can bear.
func (f *frame) isCrowded() bool { return f.looseLabels > f.plan.area.W*f.plan.area.H/cellsPerLabel }

// chooseForm returns the index of the fullest label that a link carries, or else of the shortest. It
// depends on nothing that changes during a flight.
func (f *frame) chooseForm(look *messageLook, from, to *host) int {
	limit := math.MaxInt
	if f.plan.route(from, to).lanes == nil {
		limit = max(22, f.plan.area.W/3)
	}
	for i, form := range look.forms {
		if width := form.width(); width <= limit && f.plan.tracksFor(from, to, width) != nil {
			return i
		}
	}
	return len(look.forms) - 1
}

// placeLabel labels a message on its link, if there is room.
func (f *frame) placeLabel(d *chipDraft) {
	line := f.formatLabel(d, d.look.forms[f.chooseForm(d.look, d.from, d.to)], "")
	if !f.Running {
		f.placeOnTrack(d, line)
	} else if berth := f.findBerth(d.from, d.to, line.Width()); berth != nil {
		f.commitLabel(d, line, berth, berth.index(d.progress))
	}
}

func (f *frame) placeOnTrack(d *chipDraft, line Line) {
	if t, i := f.findPlace(d.from, d.to, line.Width(), f.fractionOf(&d.message)); t != nil {
		f.commitLabel(d, line, t, i)
	}
}

// placeChoiceLabel labels a message that the user can choose. Without a lane it names its receiver. The
// selected message is labelled in any case: away from its link if need be, and then it names both ends.
func (f *frame) placeChoiceLabel(d *chipDraft) {
	forms, ends := d.look.forms[f.chooseForm(d.look, d.from, d.to):], ""
	if d.route.lanes == nil && len(f.hosts) > 2 {
		ends = d.to.name
	}
	onSharedTrunk := d.route.Square && d.route.lanes == nil
	for i := 0; i < len(forms) && !d.placed && !onSharedTrunk; i++ {
		if i < len(forms)-1 && strings.IndexFunc(forms[i].String(), unicode.IsDigit) == 0 {
			continue // the digit would be mistaken for the key
		}
		f.placeOnTrack(d, f.formatLabel(d, forms[i], ends))
		if !d.placed && ends != "" {
			f.placeOnTrack(d, f.formatLabel(d, forms[i], ""))
		}
	}
	if d.tier != nextTier && !onSharedTrunk {
		return
	}
	x, y := d.route.Path[d.route.Path.index(0.5)].Cell()
	shortest := d.look.forms[len(d.look.forms)-1]
	for _, form := range []labelForm{d.look.forms[0], d.look.forms[len(d.look.forms)/2], shortest} {
		line := f.formatLabel(d, form, d.from.name+"▸"+d.to.name)
		isClear := func(label Rect) bool { return f.plan.isClear(label, d.from, d.to) }
		if at, found := f.reserved.findNear(x, y, line.Width(), isClear); found && !d.placed {
			f.commitLabel(d, line, track{at}, 0)
		}
	}
}

// fractionOf returns how far along its link a message is. While a step is animated, the message that it
// takes moves on from its resting place, and then those that it sends move there.
func (f *frame) fractionOf(m *message) float64 {
	switch {
	case m.progress >= 0:
		return m.progress
	case m.tier == nextTier && f.arriving > 0:
		return restingPlace + f.arriving*(1-restingPlace)
	case int(m.Sent) == f.World.Steps() && f.Remaining > 0:
		return restingPlace * max(0, 1-f.Remaining/departureShare)
	}
	return restingPlace
}

// commitLabel adds a label at a place of a track. While time runs, the track is its berth from now on.
func (f *frame) commitLabel(d *chipDraft, line Line, t track, index int) {
	at, width := t[index], line.Width()
	chip := Chip{Text: Text{at.x, at.y, line}, Labelled: true, Track: t.centres(width), Progress: float64(index) / float64(max(1, len(t)-1))}
	if f.Running && d.progress >= 0 {
		chip.Progress, f.plan.berths[d.Envelope] = d.progress, t
		f.reserve(t, width)
	} else {
		f.reserve(track{at}, width)
	}
	if d.route.lanes == nil {
		f.looseLabels++
	}
	f.commitChip(chip, d)
}

// commitChip adds a chip for messages on one link, and lights the link.
func (f *frame) commitChip(chip Chip, drafts ...*chipDraft) {
	d := drafts[0]
	for _, each := range drafts {
		each.placed = true
		chip.Messages = append(chip.Messages, each.Envelope)
	}
	chip.Route, chip.Angle = d.route, d.route.heading()
	f.room.take(Rect{chip.X, chip.Y, chip.Line.Width(), 1})
	f.pic.Chips = append(f.pic.Chips, chip)
	f.addIdleLink(d.from, d.to)
	way := f.passablePart(d.from, d.to)
	switch {
	case d.tier == nextTier:
		f.lightLink(d.route, d.route.Path, d.look.hue, Selected)
	case d.progress >= 0 && !d.route.Square && !d.look.quiet:
		f.lightLink(d.route, way[:way.index(d.progress)+1], d.look.hue, Trail)
	case d.progress >= 0 && d.route.Square && (chip.Labelled || !d.look.quiet):
		f.lightLink(d.route, way, d.look.hue, Trail)
	case d.tier == freshTier && d.progress < 0:
		f.lightLink(d.route, way, d.look.hue, Trail)
	}
}

// passablePart returns the part of a link that messages travel: all of it, or up to where it is cut.
func (f *frame) passablePart(from, to *host) Path {
	path := f.plan.route(from, to).Path
	if f.cuts.has(from, to) {
		return path[:path.index(f.border.reach(path))+1]
	}
	return path
}

// addDots shows the messages that have no label. A moving one is alone, and those that rest on one link
// form a row. If no cell at all is free, they join another chip.
func (f *frame) addDots(drafts []*chipDraft) {
	var groups [][]*chipDraft
	resting := map[*Route]int{}
	for _, d := range drafts {
		i, known := resting[d.route]
		if known && d.progress < 0 {
			groups[i] = append(groups[i], d)
			continue
		}
		if d.progress < 0 {
			resting[d.route] = len(groups)
		}
		groups = append(groups, []*chipDraft{d})
	}
	for _, group := range groups {
		if f.placeDots(group) || len(f.pic.Chips) == 0 {
			continue
		}
		for _, d := range group {
			f.pic.Chips[0].Messages = append(f.pic.Chips[0].Messages, d.Envelope)
		}
	}
}

// addDotKey explains the symbols of the messages that have no label, if the view asks for that.
func (f *frame) addDotKey() {
	if !f.NamesDots {
		return
	}
	var symbols []string
	for _, c := range f.pic.Chips {
		for i := 0; i < len(c.Messages) && !c.Labelled; i++ {
			symbols = append(symbols, f.lookOf(c.Messages[i].Message).symbol)
		}
	}
	slices.Sort(symbols)
	if marks := strings.Join(slices.Compact(symbols), " "); marks != "" {
		f.addFootnote(Line{{" " + marks + " other messages ", Muted}}, Line{{" " + marks + " messages ", Muted}})
	}
}

// placeDots places the dots of messages on one link, and reports whether there was room.
func (f *frame) placeDots(group []*chipDraft) bool {
	d := group[0]
	d.look = f.currentLook(d)
	line, way, fraction := f.formatDots(group), f.passablePart(d.from, d.to), f.fractionOf(&d.message)
	isCut := f.cuts.has(d.from, d.to)
	switch {
	case isCut && d.progress >= 0:
		fraction = min(1, 2*d.progress)
	case isCut, d.progress < 0 && !f.World.HostUp(d.to.id):
		fraction = 1
	}
	if d.progress < 0 && d.route.lanes != nil && !isCut {
		if t, i := f.findPlace(d.from, d.to, line.Width(), fraction); t != nil && f.room.isFree(t[i].x, t[i].y, line.Width()) {
			f.reserve(t[i:i+1], line.Width())
			f.commitChip(Chip{Text: Text{t[i].x, t[i].y, line}, Track: t[i : i+1].centres(line.Width())}, group...)
			return true
		}
	}
	for _, line := range []Line{line, line[:1]} {
		at, found := f.room.findOnPath(way, way.index(fraction), line.Width())
		if !found && line.Width() == 1 {
			x, y := way[way.index(fraction)].Cell()
			at, found = f.room.findNear(x, y, 1, nil)
		}
		if found {
			f.commitChip(Chip{Text: Text{at.x, at.y, line}, Track: way, Progress: fraction}, group...)
			return true
		}
	}
	return false
}

// placeStopped marks a message that is no longer in flight with a line at a fraction of its link, and
// reports whether there was room.
func (f *frame) placeStopped(m *engine.Message, line Line, fraction float64) bool {
	from, to := f.byID[m.From], f.byID[m.To]
	t, i := f.findPlace(from, to, line.Width(), fraction)
	if t == nil || !f.addMark(Mark{Text: Text{t[i].x, t[i].y, line}, Target: Target{Host: from.id, Peer: to.id}, Angle: f.plan.route(from, to).heading()}) {
		return false
	}
	if f.plan.route(from, to).lanes == nil {
		f.looseLabels++
	}
	return true
}
