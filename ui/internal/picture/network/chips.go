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

// addChips draws the messages: each as a label if there is room, and else as a dot or as part of a count. What is
// placed first gets the best room, so the calls are in the order of importance.
func (f *frame) addChips() {
	drafts := f.newDrafts()

	// A moving label keeps the track that it had in the last frame, so that it does not jump.
	keptTracks := f.plan.keptTracks
	if f.Running {
		f.plan.keptTracks = map[engine.Envelope]track{}
	}
	for _, d := range drafts {
		if !f.yieldsLane(d) {
			f.placeUrgentLabel(d, keptTracks[d.Envelope])
		}
	}

	f.addArrival(refusedArrival)
	f.addSlotRanges(drafts)
	f.placeLabels(drafts, func(d *chipDraft) bool { return !f.isOutOfFocus(&d.message) })
	f.addArrival(ordinaryArrival)
	f.addLosses()

	if i := slices.IndexFunc(drafts, f.yieldsLane); i >= 0 && !drafts[i].placed {
		f.placeUrgentLabel(drafts[i], nil)
	}
	f.placeLabels(drafts, func(d *chipDraft) bool { return f.isOutOfFocus(&d.message) })
	f.addDelayNotes(drafts)
	f.moveOntoLanes(drafts)

	drafts = slices.DeleteFunc(drafts, func(d *chipDraft) bool { return d.placed })
	if f.countsMessages() {
		f.addCounts(drafts)
	} else {
		f.addDots(drafts)
	}
}

// placeLabels labels the chosen messages. Each different label gets a place before any is repeated.
func (f *frame) placeLabels(drafts []*chipDraft, isChosen func(*chipDraft) bool) {
	for _, repeats := range []bool{false, true} {
		for _, d := range drafts {
			if !d.placed && isChosen(d) && f.deservesLabel(d, repeats) {
				f.placeLabel(d)
			}
		}
	}
}

// addSlotRanges gives one label to a batch of resting messages that are each about a slot of the log. A batch has
// one kind, link and sending step, and too many messages to label singly.
func (f *frame) addSlotRanges(drafts []*chipDraft) {
	for i, d := range drafts {
		if d.placed || d.isMoving() || d.tier == stuckTier {
			continue
		}
		if hasSlot := f.lookOf(d.Message).slot != 0; !hasSlot {
			continue
		}

		group := slices.DeleteFunc(slices.Clone(drafts[i:]), func(other *chipDraft) bool {
			return other.placed || other.isMoving() || other.route != d.route || other.Kind != d.Kind || other.Sent != d.Sent
		})
		if len(group) <= maxLinkLabels {
			continue
		}

		d.look = f.newRangeLook(group)
		line := f.formatLabel(d, f.formsFor(d.look, d.route)[0], "")
		if t, at := f.findPlace(d.route, line.Width(), f.fractionOf(&d.message)); t != nil {
			f.commitLabel(d, line, t, at, group[1:]...)
		}
	}
}

// moveOntoLanes returns moving labels to their links. A label whose lane was occupied travels on a line beside it.
// Once the lane has a free track that is at least as long, the label takes that from the next frame on.
func (f *frame) moveOntoLanes(drafts []*chipDraft) {
	for _, d := range drafts {
		current := f.plan.keptTracks[d.Envelope]
		if !f.Running || current == nil || !d.route.hasLane() {
			continue
		}
		isOnLane := func(t track) bool { return t[0].y == d.route.lanes[0].y }
		if isOnLane(current) {
			continue
		}

		width := f.formsFor(d.look, d.route)[0].width()
		if free := f.findFlightTrack(d.route, width); len(free) >= len(current) && isOnLane(free) {
			f.plan.keptTracks[d.Envelope] = free
			f.reserve(free, width)
		}
	}
}

func (f *frame) newDrafts() (drafts []*chipDraft) {
	for _, m := range f.traffic {
		drafts = append(drafts, &chipDraft{message: m, route: f.routeOf(m.Message)})
	}
	return drafts
}

// placeUrgentLabel places the labels that come before all others: that of a message which the user can choose or
// has delayed, and that of a moving message which had a track in the last frame. Otherwise keptTrack is nil.
func (f *frame) placeUrgentLabel(d *chipDraft, keptTrack track) {
	concernsUser := d.tier == nextTier || d.tier == numberedTier || d.tier == delayedTier
	if concernsUser {
		d.look = f.currentLook(d)
		f.placeChoiceLabel(d)
		return
	}

	if keptTrack == nil || !d.isMoving() || f.areSeparated(d.from, d.to) {
		return
	}
	d.look = f.currentLook(d)
	line := f.formatLabel(d, f.formsFor(d.look, d.route)[0], "")
	place := keptTrack.index(d.progress)
	if f.room.isFree(keptTrack[place].x, keptTrack[place].y, line.Width()) {
		f.commitLabel(d, line, keptTrack, place)
	}
}

// deservesLabel reports whether a message should get a label if there is room. Labels are placed in two passes.
// repeats is set in the second, which may repeat a label that the picture has already, as in a broadcast.
func (f *frame) deservesLabel(d *chipDraft, repeats bool) bool {
	isFarBackInQueue := !d.isMoving() && d.rank >= maxLinkLabels
	if d.tier == stuckTier || isFarBackInQueue {
		return false
	}

	d.look = f.currentLook(d) // the checks below read it
	if f.isClutter(d) {
		return false
	}

	// On a lane, which is a line of the link's own, a label takes no room from others.
	return d.route.hasLane() || f.deservesSharedRoom(d, repeats)
}

// deservesSharedRoom reports whether a message's label is worth room that other links and labels need too.
// repeats allows a label that the picture has already.
func (f *frame) deservesSharedRoom(d *chipDraft, repeats bool) bool {
	// Right-angled links to a node that only listens, such as a learner, all run along one line.
	if d.route.Square && d.to.group.role.Sink {
		return false
	}

	// A repeated label needs spare room, and in a moving picture also a large window.
	if repeats {
		return !f.isCrowded() && (f.plan.isRoomy() || !f.Running)
	}

	// Otherwise each broadcast gets one label. In a crowded picture, only those of key moments do.
	if f.isCrowded() && !f.isOfKeyMoment(d.Message) {
		return false
	}
	return !f.isBroadcastLabelled(d)
}

// isClutter reports whether the label of a message would only distract, however much room there is.
func (f *frame) isClutter(d *chipDraft) bool {
	isBetweenRows := d.route.isBetweenRows()
	if isBetweenRows && (f.hasSameLabel(d) || f.isOnDeadTrunk(d)) {
		return true
	}

	// In a moving picture, the eye can follow only a few labels.
	if f.Running {
		isRoutine := d.look.quiet && !f.isAwaited(d)
		if isRoutine || !d.isMoving() || f.cuts.has(d.from, d.to) {
			return true
		}
	}
	return f.isOverdue(d) || (f.Time != nil && isBetweenRows && f.isBackground(d))
}

// isBroadcastLabelled reports whether the picture has the label of d already, from the same sender and step.
func (f *frame) isBroadcastLabelled(d *chipDraft) bool {
	return slices.ContainsFunc(f.pic.Chips, func(c Chip) bool {
		other := c.Messages[0]
		return other.From == d.From && other.Sent == d.Sent && f.lookOf(other.Message).labels[0] == d.look.labels[0]
	})
}

// isBackground reports whether a message between rows remains a symbol when the cluster is paused. Those
// are an earlier heartbeat, a second message on a lane, and all but one of a cut-off sender's.
func (f *frame) isBackground(d *chipDraft) bool {
	if f.areSeparated(d.from, d.to) {
		isOfSender := func(c Chip) bool { return c.Route.from == d.from }
		return f.leavesMajority(d.from, d.to) || slices.ContainsFunc(f.pic.Chips, isOfSender)
	}
	if f.Running || int(d.Sent) == f.World.Steps() {
		return false
	}
	sharesLane := func(c Chip) bool { return c.Route == d.route || (c.Route.from == d.to && c.Route.to == d.from) }
	return (d.look.quiet && !f.isAwaited(d)) || slices.ContainsFunc(f.pic.Chips, sharesLane)
}

// hasSameLabel reports whether a message's link already shows its label, as after a retransmission.
func (f *frame) hasSameLabel(d *chipDraft) bool {
	return slices.ContainsFunc(f.pic.Chips, func(c Chip) bool {
		return c.Route == d.route && f.lookOf(c.Messages[0].Message).labels[0] == d.look.labels[0]
	})
}

// isOnDeadTrunk reports whether a message between rows belongs to a host that is down, and is not the news
// of a step at rest.
func (f *frame) isOnDeadTrunk(d *chipDraft) bool {
	return !f.World.HostUp(f.ownerOf(d.Message).id) && (f.Running || d.tier == olderTier)
}

// isAwaited reports whether a message between rows is a reply to a host that is counting replies. It is
// then not routine.
func (f *frame) isAwaited(d *chipDraft) bool {
	return d.route.isBetweenRows() && d.look.reply && slices.ContainsFunc(f.contents[d.to.index].rows, func(r row) bool { return r.kind == countRow })
}

// isCrowded reports whether the links without lanes have as many labels as they can bear.
func (f *frame) isCrowded() bool { return f.looseLabels > f.plan.area.W*f.plan.area.H/cellsPerLabel }

// formsFor returns the wordings of a message's label, longest first, from the first that fits on its link. If none
// fits, it returns the shortest. It ignores other labels, so that the wording does not change during a flight.
func (f *frame) formsFor(look *messageLook, r *Route) []labelForm {
	const minCurveLimit = 22 // cells, however narrow the picture is

	limit := math.MaxInt
	forms := look.forms
	switch {
	case !r.hasLane(): // a long label on a curve would cover other links
		limit = max(minCurveLimit, f.plan.area.W/3)
	case r.isBetweenRows(): // the label needs some room to move, and names its sender if that fits
		limit = f.plan.gutter.W - max(minTravel, f.plan.gutter.W/9)
		forms = append(f.namedForms(look, r, limit), forms...)
	}

	for i, form := range forms {
		if width := form.width(); width <= limit && f.plan.tracksFor(r, width) != nil {
			return forms[i:]
		}
	}
	return forms[len(forms)-1:]
}

// namedForms returns the labels of a message between rows with the fullest prefix that costs no evidence
// within a width, or nil.
func (f *frame) namedForms(look *messageLook, r *Route, limit int) (named []labelForm) {
	whole := look.forms[0]
	for _, prefix := range f.senderPrefixes(r) {
		named = look.prefixed(prefix)
		if slices.ContainsFunc(named, func(form labelForm) bool { return form.width() <= limit && form.evidence == whole.evidence }) {
			return named
		}
	}
	if whole.width() <= limit && !f.areSeparated(r.from, r.to) {
		return nil
	}
	return named
}

// placeLabel labels a message on its link, if there is room.
func (f *frame) placeLabel(d *chipDraft) {
	line := f.formatLabel(d, f.formsFor(d.look, d.route)[0], "")
	if !f.Running {
		f.placeOnTrack(d, line)
	} else if keptTrack := f.findFlightTrack(d.route, line.Width()); keptTrack != nil {
		f.commitLabel(d, line, keptTrack, keptTrack.index(d.progress))
	}
}

// placeOnTrack puts a label at the free place that is nearest to its message's position, if there is one.
func (f *frame) placeOnTrack(d *chipDraft, line Line) {
	t, place := f.findPlace(d.route, line.Width(), f.fractionOf(&d.message))
	if t == nil {
		return
	}
	if d.tier == olderTier && isBesideLane(d.route, t) { // an old message is not worth a label off its link's line
		return
	}
	f.commitLabel(d, line, t, place)
}

// placeChoiceLabel labels a message that the user can choose, on its link if possible.
func (f *frame) placeChoiceLabel(d *chipDraft) {
	// On a line that several links share, a label would not show whose message it is.
	isOnSharedLine := d.route.Square && !d.route.hasLane()
	switch {
	case !isOnSharedLine:
		f.placeLongestForm(d)
	case d.to.group.role.Sink: // many senders report to one learner, so the label goes on its sender's card
		f.placeOnEdge(d)
	}

	// The last resort is a label nearby that names both ends.
	isSelected := d.tier == nextTier
	if !d.placed && (isSelected || d.isDelayed || isOnSharedLine) {
		f.placeNearLink(d)
	}
}

// placeLongestForm places the longest label that has room on a message's link. Curves are hard to follow, so
// there it names its receiver if that fits.
func (f *frame) placeLongestForm(d *chipDraft) {
	namesReceiver := !d.route.hasLane() && len(f.hosts) > 2
	forms := f.formsFor(d.look, d.route)

	for i, form := range forms {
		startsWithDigit := strings.IndexFunc(form.String(), unicode.IsDigit) == 0
		if startsWithDigit && i < len(forms)-1 { // the digit would be mistaken for the key that picks it
			continue
		}

		if !d.placed && namesReceiver {
			f.placeOnTrack(d, f.formatLabel(d, form, d.to.name))
		}
		if !d.placed {
			f.placeOnTrack(d, f.formatLabel(d, form, ""))
		}
	}
}

// placeNearLink places a label in the free cells nearest to the middle of its link. It names both ends.
func (f *frame) placeNearLink(d *chipDraft) {
	x, y := d.route.Path[d.route.Path.index(0.5)].Cell()
	isClear := func(label Rect) bool { return f.plan.isClear(label, d.from, d.to) }

	for _, form := range d.look.forms {
		line := f.formatLabel(d, form, d.from.name+"▸"+d.to.name)
		if at, found := f.reserved.findNear(x, y, line.Width(), isClear); found {
			f.commitLabel(d, line, track{at}, 0)
			return
		}
	}
}

// placeOnEdge labels a message to a sink whose link has no room for a lane. The label lies in the bottom
// edge of its sender's card, and the link leaves from there. It covers no choice, no notable decision and
// no other text.
func (f *frame) placeOnEdge(d *chipDraft) {
	i := slices.IndexFunc(f.pic.Cards, func(c Card) bool { return c.Host == d.from.id && c.Frame != NoFrame && c.Footer.Target == Target{} })
	if i < 0 || f.notes[d.from.index].notable || d.route.leftwards {
		return
	}
	card := &f.pic.Cards[i]
	corner := cell{card.X + card.W - 1, card.Y + card.H - 1}
	for _, form := range d.look.forms {
		line := f.formatLabel(d, form, "")
		body, tip := line[:len(line)-1], line[len(line)-1:]
		isCovered := func(t Text) bool { return t.Y == corner.y && t.X+t.Line.Width() > corner.x+1-body.Width() }
		hasRoomForTip := f.room.isFree(corner.x+1, corner.y, tip.Width()) && f.plan.isClear(Rect{corner.x + 1, corner.y, tip.Width(), 1}, d.from, d.to)
		if body.Width() >= card.W || slices.ContainsFunc(card.Texts, isCovered) || !hasRoomForTip {
			continue
		}
		card.Footer = Mark{Text: Text{corner.x + 1 - body.Width(), corner.y, body}, Target: Target{Choice: d.Choice(engine.DeliverMsg)}}
		d.route = f.plan.routeFromCorner(d.route, corner)
		f.commitLabel(d, tip, track{{corner.x + 1, corner.y}}, 0)
		return
	}
}

// fractionOf returns how far along its link a message is, from 0 at its sender to 1 at its receiver. Outside
// simulated time it is at restingPlace, except while a step is animated.
func (f *frame) fractionOf(m *message) float64 {
	switch {
	case m.isMoving():
		return m.progress
	case m.tier == nextTier && f.arriving > 0: // the step delivers it, while f.arriving grows to 1
		return restingPlace + f.arriving*(1-restingPlace)
	case int(m.Sent) == f.World.Steps() && f.Remaining > 0: // the step has sent it, and it leaves while f.Remaining falls to 0
		return restingPlace * max(0, 1-f.Remaining/departureShare)
	}
	return restingPlace
}

// commitLabel adds the label of d to the picture at t[index]. others are further messages that it represents.
func (f *frame) commitLabel(d *chipDraft, line Line, t track, index int, others ...*chipDraft) {
	at := t[index]
	width := line.Width()
	chip := Chip{Text: Text{at.x, at.y, line}, Labelled: true, Track: t.centres(width)}

	// A moving label reserves its whole track, and keeps it in later frames. A resting one needs only its place.
	if f.Running && d.isMoving() {
		chip.Progress = d.progress
		f.plan.keptTracks[d.Envelope] = t
		f.reserve(t, width)
	} else {
		chip.Progress = float64(index) / float64(max(1, len(t)-1))
		f.reserve(track{at}, width)
	}

	if !d.route.hasLane() {
		f.looseLabels++ // too many labels outside lanes make the picture crowded
	}
	f.commitChip(chip, append([]*chipDraft{d}, others...)...)
}

// commitChip adds a chip for messages on one link, and lights the link.
func (f *frame) commitChip(chip Chip, drafts ...*chipDraft) {
	for _, d := range drafts {
		d.placed = true
		chip.Messages = append(chip.Messages, d.Envelope)
	}

	first := drafts[0]
	chip.Route = first.route
	chip.Angle = first.route.heading()
	f.room.take(Rect{chip.X, chip.Y, chip.Line.Width(), 1})
	f.pic.Chips = append(f.pic.Chips, chip)

	f.addIdleLink(first.route)
	if !f.isOutOfFocus(&first.message) {
		f.lightTrail(first, chip.Labelled)
	}
}

// lightTrail colours the link of a message that is next, moving or new. A routine one without a label leaves no trail.
func (f *frame) lightTrail(d *chipDraft, isLabelled bool) {
	way := f.passablePart(d.route)
	isMoving := d.isMoving()

	switch {
	case d.tier == nextTier:
		f.lightLink(d.route, d.route.Path, d.look.hue, Selected)
	case isMoving && !d.route.Square && !d.look.quiet: // curves cross, so only the part behind it is lit
		f.lightLink(d.route, way[:way.index(d.progress)+1], d.look.hue, Trail)
	case isMoving && d.route.Square && (isLabelled || !d.look.quiet):
		f.lightLink(d.route, way, d.look.hue, Trail)
	case !isMoving && d.tier == freshTier:
		f.lightLink(d.route, way, d.look.hue, Trail)
	}
}

// passablePart returns the part of a link that messages travel: all of it, or up to where it is cut.
func (f *frame) passablePart(r *Route) Path {
	path := r.Path
	if f.cuts.has(r.from, r.to) && !r.isBetweenRows() {
		return path[:path.index(f.border.reach(path))+1]
	}
	return path
}

// addDots shows the messages that have no label as dots. Those without room even for that are attached to a label
// or a dot that is already drawn.
func (f *frame) addDots(drafts []*chipDraft) {
	for _, group := range groupDots(drafts) {
		isPlaced := f.placeDots(group)
		if isPlaced || len(f.pic.Chips) == 0 {
			continue
		}
		for _, d := range group {
			f.joinChip(d)
		}
	}
}

// groupDots puts the messages that rest on one link into one group, and each moving message into its own.
func groupDots(drafts []*chipDraft) (groups [][]*chipDraft) {
	groupOfLink := map[*Route]int{}
	for _, d := range drafts {
		switch i, hasGroup := groupOfLink[d.route]; {
		case d.isMoving():
			groups = append(groups, []*chipDraft{d})
		case hasGroup:
			groups[i] = append(groups[i], d)
		default:
			groupOfLink[d.route] = len(groups)
			groups = append(groups, []*chipDraft{d})
		}
	}
	return groups
}

// addDotKey explains the symbols of the messages that have no label, if the view asks for that.
func (f *frame) addDotKey() {
	if !f.NamesDots || f.countsMessages() {
		return
	}

	var symbols []string
	for _, c := range f.pic.Chips {
		if c.Labelled {
			continue
		}
		for _, m := range c.Messages {
			symbols = append(symbols, f.lookOf(m.Message).symbol)
		}
	}

	slices.Sort(symbols)
	if marks := strings.Join(slices.Compact(symbols), " "); marks != "" {
		f.addFootnote(Line{{Text: " " + marks + " other messages ", Style: Muted}}, Line{{Text: " " + marks + " messages ", Style: Muted}})
	}
}

// placeDots draws a group of messages on one link as dots, and reports whether there was room.
func (f *frame) placeDots(group []*chipDraft) bool {
	d := group[0]
	d.look = f.currentLook(d)
	dots := f.formatDots(group)
	way, fraction := f.locateDots(d)

	// Resting dots prefer the place that a label would have.
	if !d.isMoving() && d.route.hasLane() && !f.stopsAtCut(d) {
		if isPlaced := f.placeDotsOnLane(group, dots, fraction); isPlaced {
			return true
		}
	}

	// Otherwise they go anywhere on the link, if need be as their first symbol alone.
	for _, line := range []Line{dots, dots[:1]} {
		if at, found := f.findDotPlace(d.route, way, fraction, line.Width()); found {
			f.commitChip(Chip{Text: Text{at.x, at.y, line}, Track: way, Progress: fraction}, group...)
			return true
		}
	}
	return false
}

// stopsAtCut reports whether a message is drawn only up to the place where its link is cut. In the layout in rows,
// a cut does not shorten a message's way.
func (f *frame) stopsAtCut(d *chipDraft) bool {
	return f.cuts.has(d.from, d.to) && !d.route.isBetweenRows()
}

// locateDots returns the part of a message's link on which its dot may be, and how far along that part it is.
func (f *frame) locateDots(d *chipDraft) (way Path, fraction float64) {
	if d.route.isBetweenRows() {
		way = f.lanePath(d.route)
	} else {
		way = f.passablePart(d.route)
	}

	switch isCut := f.stopsAtCut(d); {
	case d.isMoving() && isCut: // the way up to the cut represents the first half of the flight
		return way, min(1, 2*d.progress)
	case !d.isMoving() && (isCut || !f.World.HostUp(d.to.id)): // it waits at the cut or at its crashed receiver
		return way, 1
	}
	return way, f.fractionOf(&d.message)
}

// placeDotsOnLane draws the dots of resting messages at a fraction of their link's lane, the stretch that is meant
// for labels. It reports whether there was room.
func (f *frame) placeDotsOnLane(group []*chipDraft, dots Line, fraction float64) bool {
	width := dots.Width()
	t, i := f.findPlace(group[0].route, width, fraction)
	if t == nil || !f.room.isFree(t[i].x, t[i].y, width) {
		return false
	}

	fixed := t[i : i+1] // the dots do not move, so their track is one place
	f.reserve(fixed, width)
	f.commitChip(Chip{Text: Text{t[i].x, t[i].y, dots}, Track: fixed.centres(width)}, group...)
	return true
}

// findDotPlace returns free cells for dots near a fraction of way, which is a part of the route r.
func (f *frame) findDotPlace(r *Route, way Path, fraction float64, width int) (at cell, found bool) {
	wanted := way.index(fraction)
	at, found = f.room.findOnPath(way, wanted, width)
	coversVerticalLines := r.isBetweenRows() && at.x < f.firstLaneColumn()
	if found && !coversVerticalLines {
		return at, true
	}

	// A single dot may go beside its link. Between rows it would seem to be on another link, so there it does that
	// only if the picture has no other label or dot to which the message could be attached.
	mayLeaveLink := width == 1 && (!r.isBetweenRows() || len(f.pic.Chips) == 0)
	if !mayLeaveLink {
		return cell{}, false
	}
	x, y := way[wanted].Cell()
	return f.room.findNear(x, y, width, nil)
}

// placeStopped writes the label of a message that has arrived or was lost at a fraction of its link, and reports
// whether there was room.
func (f *frame) placeStopped(m *engine.Message, line Line, fraction float64) bool {
	route := f.routeOf(m)
	t, i := f.findPlace(route, line.Width(), fraction)
	if t == nil {
		return false
	}

	mark := Mark{Text: Text{t[i].x, t[i].y, line}, Target: Target{Host: route.From, Peer: route.To}, Angle: route.heading()}
	isPlaced := f.addMark(mark)
	if isPlaced && !route.hasLane() {
		f.looseLabels++ // too many labels outside lanes make the picture crowded
	}
	return isPlaced
}
