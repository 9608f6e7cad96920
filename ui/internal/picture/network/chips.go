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

// messageDraft is a message that is being placed.
type messageDraft struct {
	message
	look   *messageLook
	route  *Route
	placed bool
}

// addMessages draws the messages. Labels compete for room, so they are placed in order of importance. The messages
// that get no label become dots or counts.
func (f *frame) addMessages() {
	drafts := f.newDrafts()

	f.placeUrgentLabels(drafts)
	f.addArrival(refusedArrival)
	f.addSlotRanges(drafts)
	f.placeLabels(drafts, func(d *messageDraft) bool { return !f.isDimmed(&d.message) })
	f.addArrival(ordinaryArrival)
	f.addLosses()
	f.placeDimmedLabels(drafts)

	f.addDelayNotes(drafts)
	f.moveOntoLanes(drafts)

	unlabelled := slices.DeleteFunc(drafts, func(d *messageDraft) bool { return d.placed })
	if f.countsMessages() {
		f.addCounts(unlabelled)
	} else {
		f.addDots(unlabelled)
	}
}

// placeDimmedLabels labels the messages from earlier steps, starting with the one that the next step takes.
func (f *frame) placeDimmedLabels(drafts []*messageDraft) {
	if next := slices.IndexFunc(drafts, f.isDimmedNextMessage); next >= 0 && !drafts[next].placed {
		f.placeChoiceLabel(drafts[next])
	}
	f.placeLabels(drafts, func(d *messageDraft) bool { return f.isDimmed(&d.message) })
}

// placeLabels labels the messages that isChosen accepts. It makes two passes, so that each distinct label gets room
// before the copies in a broadcast do.
func (f *frame) placeLabels(drafts []*messageDraft, isChosen func(*messageDraft) bool) {
	for _, mayRepeat := range []bool{false, true} {
		for _, d := range drafts {
			if !d.placed && isChosen(d) && f.deservesLabel(d, mayRepeat) {
				f.placeLabel(d)
			}
		}
	}
}

// addSlotRanges gives a batch of messages one label, such as "Accept slots 2–11", if they are too many to label
// singly. The messages of a batch have the same kind, were sent in the same step, and wait on the same link.
func (f *frame) addSlotRanges(drafts []*messageDraft) {
	for i, first := range drafts {
		if first.placed || first.isMoving() || first.tier == stuckTier {
			continue
		}
		if isAboutLogSlot := f.lookOf(first.Message).slot != 0; !isAboutLogSlot {
			continue
		}

		batch := slices.DeleteFunc(slices.Clone(drafts[i:]), func(d *messageDraft) bool {
			isSameBatch := d.route == first.route && d.Kind == first.Kind && d.Sent == first.Sent
			return !isSameBatch || d.placed || d.isMoving()
		})
		if len(batch) <= maxLinkLabels {
			continue
		}

		first.look = f.newRangeLook(batch)
		line := f.formatBestLabel(first)
		if t, place := f.findPlace(first.route, line.Width(), f.fractionOf(&first.message)); t != nil {
			f.commitLabel(first, line, t, place, batch[1:]...)
		}
	}
}

// moveOntoLanes puts displaced labels back on their links. A moving label travels above or below its link's line
// (its lane) while another label is in the way. It returns in the next frame if the lane now has as much free room.
func (f *frame) moveOntoLanes(drafts []*messageDraft) {
	for _, d := range drafts {
		current := f.plan.keptTracks[d.Envelope]
		if !f.Running || current == nil || !d.route.hasLane() {
			continue
		}
		isOnLane := func(t track) bool { return t[0].y == d.route.lanes[0].y }
		if isOnLane(current) {
			continue
		}

		width := f.bestForm(d.look, d.route).width()
		if free := f.findFlightTrack(d.route, width); len(free) >= len(current) && isOnLane(free) {
			f.plan.keptTracks[d.Envelope] = free
			f.reserve(free, width)
		}
	}
}

// newDrafts returns the messages to draw, each with its route but without a place yet.
func (f *frame) newDrafts() (drafts []*messageDraft) {
	for _, m := range f.traffic {
		drafts = append(drafts, &messageDraft{message: m, route: f.routeOf(m.Message)})
	}
	return drafts
}

// placeUrgentLabels places the labels that get room first: those of messages that the user can choose or has
// delayed, and those that were already moving in the previous frame.
func (f *frame) placeUrgentLabels(drafts []*messageDraft) {
	previousTracks := f.plan.keptTracks
	if f.Running {
		f.plan.keptTracks = map[engine.Envelope]track{} // each moving label records its track again when it is placed
	}

	for _, d := range drafts {
		switch {
		case f.isDimmedNextMessage(d): // left to placeDimmedLabels
		case d.tier == nextTier || d.tier == numberedTier || d.tier == delayedTier:
			f.placeChoiceLabel(d)
		default:
			f.advanceLabel(d, previousTracks[d.Envelope])
		}
	}
}

// advanceLabel moves a message's label along the track that it followed in the previous frame, so that it does not
// jump. It does nothing if there is no such track, the message is stopped or cut off, or the new place is taken.
func (f *frame) advanceLabel(d *messageDraft, previous track) {
	if previous == nil || !d.isMoving() || f.areSeparated(d.from, d.to) {
		return
	}

	d.look = f.currentLook(d)
	line := f.formatBestLabel(d)
	place := previous.index(d.progress)
	if f.room.isFree(previous[place].x, previous[place].y, line.Width()) {
		f.commitLabel(d, line, previous, place)
	}
}

// formatBestLabel returns a message's label in the longest wording that fits on its link.
func (f *frame) formatBestLabel(d *messageDraft) Line {
	const noHostNames = ""
	return f.formatLabel(d, f.bestForm(d.look, d.route), noHostNames)
}

// bestForm returns the longest wording of a label that fits on a route, or the shortest if none fits.
func (f *frame) bestForm(look *messageLook, r *Route) labelForm { return f.fittingForms(look, r)[0] }

// deservesLabel reports whether a message should get a label if there is room. mayRepeat allows a label that the
// picture already has on another link, as in a broadcast.
func (f *frame) deservesLabel(d *messageDraft, mayRepeat bool) bool {
	isFarBackInQueue := !d.isMoving() && d.rank >= maxLinkLabels
	if d.tier == stuckTier || isFarBackInQueue {
		return false
	}

	d.look = f.currentLook(d) // the checks below read it
	if f.isClutter(d) {
		return false
	}

	// On a lane, which is a line of the link's own, a label takes no room from others.
	return d.route.hasLane() || f.deservesSharedRoom(d, mayRepeat)
}

// deservesSharedRoom reports whether a message's label is worth room that other links and labels need too.
// mayRepeat allows a label that the picture has already.
func (f *frame) deservesSharedRoom(d *messageDraft, mayRepeat bool) bool {
	// Right-angled links to a node that only listens, such as a learner, all run along one line.
	if d.route.Square && d.to.group.role.Sink {
		return false
	}

	// A repeated label needs spare room, and in a moving picture also a large window.
	if mayRepeat {
		return !f.isCrowded() && (f.plan.isRoomy() || !f.Running)
	}

	// Otherwise each broadcast gets one label. In a crowded picture, only those of key moments do.
	if f.isCrowded() && !f.isOfKeyMoment(d.Message) {
		return false
	}
	return !f.isBroadcastLabelled(d)
}

// isClutter reports whether the label of a message would only distract, however much room there is.
func (f *frame) isClutter(d *messageDraft) bool {
	if f.Running && !f.isWorthFollowing(d) {
		return true
	}

	// The row layout is stricter, because all its links share one narrow gutter.
	if !d.route.isInRowLayout() {
		return false
	}
	return f.hasSameLabel(d) || f.hasCrashedRequester(d) || f.isOverdue(d) || (f.isSimulated() && f.isBackground(d))
}

// isWorthFollowing reports whether a message may have a label during an animation, where the eye can follow only a
// few. It must be moving and able to arrive. A routine message, such as a heartbeat, must also be awaited.
func (f *frame) isWorthFollowing(d *messageDraft) bool {
	matters := !d.look.isRoutine || f.isAwaited(d)
	return matters && d.isMoving() && !f.cuts.has(d.from, d.to)
}

// isBroadcastLabelled reports whether the picture has the label of d already, from the same sender and step.
func (f *frame) isBroadcastLabelled(d *messageDraft) bool {
	return slices.ContainsFunc(f.pic.Chips, func(c Chip) bool {
		other := c.Messages[0]
		return other.From == d.From && other.Sent == d.Sent && f.lookOf(other.Message).labels[0] == d.look.labels[0]
	})
}

// isBackground reports whether a message in a simulation is too unimportant for a label.
func (f *frame) isBackground(d *messageDraft) bool {
	// Of the messages that a partition blocks, only the first from each sender in the minority gets a label.
	if f.areSeparated(d.from, d.to) {
		hasSameSender := func(c Chip) bool { return c.Route.from == d.from }
		return f.leavesMajority(d.from, d.to) || slices.ContainsFunc(f.pic.Chips, hasSameSender)
	}
	if f.Running || f.isJustSent(&d.message) {
		return false
	}

	// During a pause, an older message gets no label if it is routine or if its link already shows a message.
	isOnSameLink := func(c Chip) bool { return c.Route == d.route || (c.Route.from == d.to && c.Route.to == d.from) }
	return (d.look.isRoutine && !f.isAwaited(d)) || slices.ContainsFunc(f.pic.Chips, isOnSameLink)
}

// hasSameLabel reports whether a message's link already shows its label, as after a retransmission.
func (f *frame) hasSameLabel(d *messageDraft) bool {
	return slices.ContainsFunc(f.pic.Chips, func(c Chip) bool {
		return c.Route == d.route && f.lookOf(c.Messages[0].Message).labels[0] == d.look.labels[0]
	})
}

// hasCrashedRequester reports whether a message is a request from, or a reply to, a host that has since crashed. In a
// paused picture only older messages count, since the caption describes the new ones.
func (f *frame) hasCrashedRequester(d *messageDraft) bool {
	return !f.World.HostUp(f.requesterOf(d.Message).id) && (f.Running || d.tier == olderTier)
}

// isAwaited reports whether a message is a reply to a host that is counting replies towards a quorum. Only the row
// layout makes this distinction.
func (f *frame) isAwaited(d *messageDraft) bool {
	return d.route.isInRowLayout() && d.look.isReply && f.contents[d.to.index].countsReplies()
}

// isCrowded reports whether the picture has too many free-floating labels for its area. Labels on a lane, the
// reserved stretch of a link, do not count.
func (f *frame) isCrowded() bool {
	return f.labelsOutsideLanes > f.plan.area.W*f.plan.area.H/cellsPerLabel
}

// fittingForms returns the wordings of a message's label, longest first, from the first that fits on its link. If none
// fits, it returns the shortest. It ignores other labels, so that the wording does not change during a flight.
func (f *frame) fittingForms(look *messageLook, r *Route) []labelForm {
	const minCurveLimit = 22 // cells, however narrow the picture is

	limit := math.MaxInt
	forms := look.forms
	switch {
	case !r.hasLane(): // a long label on a curve would cover other links
		limit = max(minCurveLimit, f.plan.area.W/3)
	case r.isInRowLayout(): // the label needs some room to move, and names its sender if that fits
		travel := max(minTravel, f.plan.gutter.W/9)
		limit = f.plan.gutter.W - travel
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

// placeLabel labels a message on its link, if there is room. During an animation, the label needs a free track for
// its whole flight. Otherwise one free place is enough.
func (f *frame) placeLabel(d *messageDraft) {
	line := f.formatBestLabel(d)
	if !f.Running {
		f.placeOnTrack(d, line)
		return
	}

	if t := f.findFlightTrack(d.route, line.Width()); t != nil {
		f.commitLabel(d, line, t, t.index(d.progress))
	}
}

// placeOnTrack puts a label at the free place that is nearest to its message's position, if there is one.
func (f *frame) placeOnTrack(d *messageDraft, line Line) {
	t, place := f.findPlace(d.route, line.Width(), f.fractionOf(&d.message))
	if t == nil {
		return
	}
	if d.tier == olderTier && isBesideLane(d.route, t) { // an old message is not worth a label off its link's line
		return
	}
	f.commitLabel(d, line, t, place)
}

// placeChoiceLabel labels a message that the user can choose or has delayed, on its link if possible.
func (f *frame) placeChoiceLabel(d *messageDraft) {
	d.look = f.currentLook(d)

	// Some right-angled links have no stretch of their own. A label there would not show whose message it is.
	if isOnSharedLine := d.route.Square && !d.route.hasLane(); isOnSharedLine {
		if d.to.group.role.Sink { // many senders report to one learner, so try the sender's card
			f.placeOnEdge(d)
		}
		if !d.placed {
			f.placeNearLink(d)
		}
		return
	}

	f.placeLongestForm(d)
	mustHaveLabel := d.tier == nextTier || d.isDelayed
	if !d.placed && mustHaveLabel {
		f.placeNearLink(d)
	}
}

// placeLongestForm places the longest wording of a message's label that has room on its link. A curved link, which has
// no lane, is hard to follow among others, so there the label also names its receiver if possible.
func (f *frame) placeLongestForm(d *messageDraft) {
	namesReceiver := !d.route.hasLane() && len(f.hosts) > 2
	forms := f.fittingForms(d.look, d.route)

	for i, form := range forms {
		startsWithDigit := strings.IndexFunc(form.String(), unicode.IsDigit) == 0
		if startsWithDigit && i < len(forms)-1 { // the digit would be mistaken for the number key that selects the message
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
func (f *frame) placeNearLink(d *messageDraft) {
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

// placeOnEdge writes a message's label into the bottom edge of its sender's card, for a link that is too short to
// hold it. The arrowhead sticks out past the right corner, and the link is rerouted to start there.
func (f *frame) placeOnEdge(d *messageDraft) {
	card := f.findCardWithFreeFooter(d.from)
	if card == nil || d.route.leftwards {
		return
	}
	corner := cell{card.X + card.W - 1, card.Y + card.H - 1}

	for _, form := range d.look.forms {
		line := f.formatLabel(d, form, "")
		body, tip := line[:len(line)-1], line[len(line)-1:]
		tipBox := Rect{X: corner.x + 1, Y: corner.y, W: tip.Width(), H: 1}
		bodyX := tipBox.X - body.Width()

		isInTheWay := func(t Text) bool { return t.Y == corner.y && t.X+t.Line.Width() > bodyX }
		bodyFits := body.Width() < card.W && !slices.ContainsFunc(card.Texts, isInTheWay)
		tipFits := f.room.isFree(tipBox.X, tipBox.Y, tipBox.W) && f.plan.isClear(tipBox, d.from, d.to)
		if bodyFits && tipFits {
			card.Footer = Mark{Text: Text{bodyX, corner.y, body}, Target: Target{Choice: d.Choice(engine.DeliverMsg)}}
			d.route = f.plan.routeFromCorner(d.route, corner)
			f.commitLabel(d, tip, track{{tipBox.X, tipBox.Y}}, 0)
			return
		}
	}
}

// findCardWithFreeFooter returns a host's card if it has a frame whose bottom edge shows neither a clickable choice
// nor a notable decision. Otherwise it returns nil.
func (f *frame) findCardWithFreeFooter(h *host) *Card {
	i := slices.IndexFunc(f.pic.Cards, func(c Card) bool { return c.Host == h.id && c.Frame != NoFrame && c.Footer.Target == Target{} })
	if i < 0 || f.notes[h.index].notable {
		return nil
	}
	return &f.pic.Cards[i]
}

// fractionOf returns where a message is drawn on its link, from 0 at the sender to 1 at the receiver. Outside
// simulated time, messages wait at restingPlace, and move only during the short animation of a step.
func (f *frame) fractionOf(m *message) float64 {
	isArriving := m.tier == nextTier && f.arrivalProgress > 0
	isDeparting := f.isJustSent(m) && f.Remaining > 0

	switch {
	case m.isMoving():
		return m.progress
	case isArriving:
		return restingPlace + f.arrivalProgress*(1-restingPlace)
	case isDeparting:
		departureProgress := max(0, 1-f.Remaining/departureShare) // Remaining counts down to 0
		return restingPlace * departureProgress
	}
	return restingPlace
}

// commitLabel adds the label of d to the picture at t[index]. others are further messages that it represents.
func (f *frame) commitLabel(d *messageDraft, line Line, t track, index int, others ...*messageDraft) {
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
		f.labelsOutsideLanes++ // too many labels outside lanes make the picture crowded
	}
	f.commitChip(chip, append([]*messageDraft{d}, others...)...)
}

// commitChip adds a chip (a label, dots or a count) to the picture, and marks the messages that it represents as
// placed. They must share one link. It draws that link too.
func (f *frame) commitChip(chip Chip, drafts ...*messageDraft) {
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
	if !f.isDimmed(&first.message) {
		f.lightTrail(first, chip.Labelled)
	}
}

// lightTrail highlights the link of a message that is next, new or moving, in the message's colour.
func (f *frame) lightTrail(d *messageDraft, isLabelled bool) {
	way := f.passablePart(d.route)
	isCurve := !d.route.Square

	switch {
	case d.tier == nextTier:
		f.lightLink(d.route, d.route.Path, d.look.hue, Selected)
	case !d.isMoving():
		if d.tier == freshTier {
			f.lightLink(d.route, way, d.look.hue, Trail)
		}
	case d.look.isRoutine && (isCurve || !isLabelled): // a heartbeat, for example, leaves no trail
	case isCurve: // curves cross each other, so as little as possible is highlighted
		travelled := way[:way.index(d.progress)+1]
		f.lightLink(d.route, travelled, d.look.hue, Trail)
	default:
		f.lightLink(d.route, way, d.look.hue, Trail)
	}
}

// passablePart returns the path on which a link's messages are drawn. If the link is cut, the path ends at the cut.
// The row layout is an exception: it draws a blocked message beside a card, and so keeps the whole path.
func (f *frame) passablePart(r *Route) Path {
	path := r.Path
	if f.cuts.has(r.from, r.to) && !r.isInRowLayout() {
		return path[:path.index(f.border.reach(path))+1]
	}
	return path
}

// addDots shows the messages that have no label as dots. Those without room even for that are attached to a label
// or a dot that is already drawn.
func (f *frame) addDots(drafts []*messageDraft) {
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
func groupDots(drafts []*messageDraft) (groups [][]*messageDraft) {
	groupOfLink := map[*Route]int{}
	for _, d := range drafts {
		switch i, hasGroup := groupOfLink[d.route]; {
		case d.isMoving():
			groups = append(groups, []*messageDraft{d})
		case hasGroup:
			groups[i] = append(groups[i], d)
		default:
			groupOfLink[d.route] = len(groups)
			groups = append(groups, []*messageDraft{d})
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
func (f *frame) placeDots(group []*messageDraft) bool {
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

// stopsAtCut reports whether a message is drawn only up to the place where its link is cut. In the row layout,
// a cut does not shorten a message's way.
func (f *frame) stopsAtCut(d *messageDraft) bool {
	return f.cuts.has(d.from, d.to) && !d.route.isInRowLayout()
}

// locateDots returns the visible path of a message that is drawn as a dot, and the dot's position on it, from 0 to 1.
func (f *frame) locateDots(d *messageDraft) (way Path, fraction float64) {
	if d.route.isInRowLayout() {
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
func (f *frame) placeDotsOnLane(group []*messageDraft, dots Line, fraction float64) bool {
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

// findDotPlace finds free cells for the dots that represent messages. way is the visible part of the route r, and
// fraction is the preferred position on it, from 0 to 1.
func (f *frame) findDotPlace(r *Route, way Path, fraction float64, width int) (at cell, found bool) {
	wanted := way.index(fraction)
	at, found = f.room.findOnPath(way, wanted, width)
	coversVerticalLines := r.isInRowLayout() && at.x < f.firstLaneColumn()
	if found && !coversVerticalLines {
		return at, true
	}

	// A single dot may go beside its link. In the row layout it would seem to be on a neighbouring link, so there
	// the caller attaches the message to an existing label or dot instead, if the picture has one.
	prefersAttaching := r.isInRowLayout() && len(f.pic.Chips) > 0
	mayLeaveLink := width == 1 && !prefersAttaching
	if !mayLeaveLink {
		return cell{}, false
	}
	x, y := way[wanted].Cell()
	return f.room.findNear(x, y, width, nil)
}

// placeStoppedLabel writes the label of a message that has arrived or was lost at a fraction of its link, and reports
// whether there was room.
func (f *frame) placeStoppedLabel(m *engine.Message, line Line, fraction float64) bool {
	route := f.routeOf(m)
	t, i := f.findPlace(route, line.Width(), fraction)
	if t == nil {
		return false
	}

	mark := Mark{Text: Text{t[i].x, t[i].y, line}, Target: Target{Host: route.From, Peer: route.To}, Angle: route.heading()}
	isPlaced := f.addMark(mark)
	if isPlaced && !route.hasLane() {
		f.labelsOutsideLanes++ // too many labels outside lanes make the picture crowded
	}
	return isPlaced
}
