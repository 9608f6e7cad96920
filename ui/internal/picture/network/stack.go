package network

import "slices"

// This file arranges the hosts in rows: one wide card below the other, behind a gutter for the trunks
// and lanes. The clients come first, and a hash ring may be at the right.
//
//	╭──────────────── c1 append(fig)
//	│ ╭─ Append ▶──── S1
//	╰─┝━━━━━━━━━━━━━━ S2

const (
	// minRowsWidth is the width of the narrowest picture that has rows.
	minRowsWidth = 30
	// minRailScreen is the width below which the status line alone lists a set of rows.
	minRailScreen = 54
	// maxGutter and maxRowWidth are the widths of the gutter and of a card on a wide screen.
	maxGutter, maxRowWidth = 48, 84
	// minClientWidth is the width that a client needs on a line that it shares.
	minClientWidth = 24
	// framedHeight is the height of the smallest card with a frame, and airyHeight that of a card on a
	// tall screen.
	framedHeight, airyHeight = 3, 5
	// oneLineHead is the width of what precedes the log on a card of one line.
	oneLineHead = 24
	// smallRowsWidth by smallRowsHeight is the most that rows may take of an 80x24 terminal.
	smallRowsWidth, smallRowsHeight = 80, 17
)

// clientPlace is where the clients are.
type clientPlace uint8

const (
	stackedClients  clientPlace = iota // each has a row, like a server
	adjacentClients                    // they share a line
	gutterClients                      // they share the line of the heading
	clientPlaces
)

// rowStack is the sizes of an arrangement in rows.
type rowStack struct {
	*arranger
	left, gutter, cardWidth, ringWidth int
	headed                             bool // it has a line for the indexes or the keys
	banner, service, rail              int  // the heights of the first two, and the width of the third
	clients                            clientPlace
	heights                            map[*group]int
	gap                                int
}

// isClientGroup reports whether a group's hosts only make requests, so that they share a trunk.
func (n *Network) isClientGroup(g *group) bool {
	return g != n.peers && g.role.Client && g.role.Leads == nil && !g.hasLog
}

// isMainGroup reports whether a group's cards are the last to shrink.
func (n *Network) isMainGroup(g *group) bool { return g == n.peers || g.hasLog || g.role.Leads != nil }

// newRowStack divides the width, and gives every card one line.
func (a *arranger) newRowStack(clients clientPlace) *rowStack {
	s := &rowStack{arranger: a, clients: clients, heights: map[*group]int{}}
	if a.hasHashRing && a.w >= minCircleScreen && a.h >= minCircleHeight {
		s.ringWidth = min(max(minCircleWidth, a.w*27/100), maxCircleWidth)
	}
	if a.w >= minRailScreen {
		s.rail = a.extras.railWidth
	}

	// The gutter gets about two fifths of what is left, and the whole stack is centred.
	width := a.w - s.ringWidth - s.rail
	s.gutter = min(width*42/100, maxGutter)
	s.cardWidth = min(width-s.gutter, maxRowWidth)
	s.left = (width - s.gutter - s.cardWidth) / 2

	s.headed = a.hasLogs() || a.extras.hasTable
	if a.hasHashRing && s.ringWidth == 0 {
		s.banner = 1
	}
	for _, g := range a.groups {
		s.heights[g] = 1
	}
	return s
}

// isStacked reports whether each host of a group has a row.
func (s *rowStack) isStacked(g *group) bool {
	return s.clients == stackedClients || !s.isClientGroup(g)
}

// sharedLines returns the clients that have no row, the width that they share, and how many of them fit
// on a line.
func (s *rowStack) sharedLines() (clients []*host, width, across int) {
	for _, g := range s.groups {
		if !s.isStacked(g) {
			clients = append(clients, g.hosts...)
		}
	}
	width = s.gutter + s.cardWidth + s.ringWidth
	if s.clients == gutterClients {
		width = s.gutter - max(len("index"), Width(s.words.Index)+1)
	}
	return clients, width, max(1, min(len(clients), width/minClientWidth))
}

// height returns the number of lines that the stack takes.
func (s *rowStack) height() int {
	clients, _, across := s.sharedLines()
	lines := (len(clients) + across - 1) / across
	if s.headed && (s.clients != gutterClients || lines == 0) {
		lines++
	}
	for _, g := range s.groups {
		if s.isStacked(g) {
			lines += len(g.hosts) * (s.heights[g] + s.gap)
		}
	}
	return lines - s.gap + s.banner + s.service - s.lastDivider()
}

// lastDivider returns 1 if the last row of a table gives up its divider, and else 0. Beside a hash ring
// the rows are narrow, and need that line for their remarks.
func (s *rowStack) lastDivider() int {
	if s.extras.hasTable && s.heights[s.peers] >= framedHeight && s.gap == 0 && s.ringWidth == 0 {
		return 1
	}
	return 0
}

// wantedHeight returns the height at which a group's cards leave nothing out.
func (s *rowStack) wantedHeight(g *group) int {
	const edges = 2 // the top and the bottom of the frame

	switch {
	case s.isTableGroup(g):
		return g.tableHeight()
	case g.hasLog:
		return framedHeight + min(s.linesBelowLog(g), maxCardLines-1)
	}

	_, most, reserved := s.linesAt(g, s.cardWidth)
	if g.unknownRun { // no later state was measured, so the protocol's estimate counts
		return reserved + edges
	}
	return most + edges
}

// linesBelowLog returns the lines that a card needs besides its log. Its rows follow its title in the top
// edge, and wrap from there.
func (s *rowStack) linesBelowLog(g *group) (lines int) {
	if g.unknownRun {
		lines = g.linesHint - 1
	}
	for _, c := range g.samples {
		width := c.titleWidth()
		for i := range c.rows {
			if r := &c.rows[i]; r.rank < optionalRank {
				width += r.format(shortForm, 0).Width() + Width(" · ")
			}
		}
		lines = max(lines, (width-1)/s.cardWidth)
	}

	if s.hasBallots() {
		lines += 2 // for the ballots, and for what was reported
	}
	return lines
}

// usefulHeight returns the part of the wanted height that matters more than the clients' cards.
func (s *rowStack) usefulHeight(g *group) int {
	if isAuxiliary := !s.isMainGroup(g) && !g.role.Hub; isAuxiliary {
		return framedHeight - 1
	}
	return min(s.wantedHeight(g), airyHeight+1)
}

// grow adds a line to the cards of the chosen groups in turn, while they fit and are below a limit.
func (s *rowStack) grow(chosen func(*group) bool, limit func(*group) int) {
	for grown := true; grown; {
		grown = false
		for _, g := range s.groups {
			if !s.isStacked(g) || !chosen(g) || s.heights[g] >= limit(g) {
				continue
			}
			s.heights[g]++
			if s.height() > s.h {
				s.heights[g]--
				continue
			}
			grown = true
		}
	}
}

// widenGap adds a line between the cards if there is room.
func (s *rowStack) widenGap() {
	s.gap++
	if s.height() > s.h {
		s.gap--
	}
}

// reserve sets one of the stack's heights if there is room.
func (s *rowStack) reserve(height *int, lines int) {
	if s.height()+lines-*height <= s.h {
		*height = lines
	}
}

// reserveSubject makes room for the whole subject, whether it fits or not.
func (s *rowStack) reserveSubject() {
	if s.extras.serviceLines > 0 {
		s.service = s.extras.serviceLines + 2
	}
	if s.extras.hasPosition {
		s.banner = 1
	}
}

// fill hands out the lines: first for frames, then for what the cards hold, and last for space.
func (s *rowStack) fill() {
	isServer := func(g *group) bool { return !s.isClientGroup(g) }
	everyGroup := func(*group) bool { return true }

	// The main cards and the subject come first.
	s.grow(s.isMainGroup, func(*group) int { return framedHeight - 1 })
	s.reserve(&s.service, s.extras.serviceLines)
	s.grow(func(g *group) bool { return g.hasLog }, func(*group) int { return framedHeight })
	s.grow(s.isMainGroup, func(*group) int { return framedHeight })
	if s.service > 0 {
		s.reserve(&s.service, s.service+2)
	}
	if s.extras.hasPosition && s.clients != gutterClients {
		s.reserve(&s.banner, 1)
	}

	s.grow(isServer, func(*group) int { return framedHeight })
	s.grow(isServer, s.usefulHeight)
	s.grow(everyGroup, func(g *group) int { return min(s.wantedHeight(g)-2, framedHeight-1) })
	s.grow(isServer, s.wantedHeight)

	// Only a window with room for gaps gives more.
	s.widenGap()
	if s.gap > 0 {
		s.grow(everyGroup, s.wantedHeight)
		for _, g := range s.groups { // a frame must not cost a client one of its two lines
			if s.isClientGroup(g) && s.heights[g] == framedHeight && s.wantedHeight(g) > framedHeight {
				s.heights[g]--
			}
		}
		if s.extras.hasTable { // its dividers part the rows
			s.grow(s.isMainGroup, func(*group) int { return framedHeight + 1 })
			return
		}
		s.grow(s.isMainGroup, func(*group) int { return airyHeight })
		s.widenGap()
	}
}

// serverLines returns the number of useful lines on the cards of the servers and in the subject.
func (s *rowStack) serverLines() (lines int) {
	lines = s.service + s.banner
	for _, g := range s.groups {
		if !s.isClientGroup(g) {
			lines += len(g.hosts) * min(s.heights[g], s.usefulHeight(g))
		}
	}
	return lines
}

// arrangeRows returns the best arrangement in rows, and reports whether any fits.
func (a *arranger) arrangeRows() (c arrangement, fits bool) {
	var small *rowStack
	if a.w >= smallRowsWidth && a.h >= smallRowsHeight {
		small = (&arranger{Network: a.Network, w: smallRowsWidth, h: smallRowsHeight}).chooseStack(nil)
	}
	best := a.chooseStack(small)
	if best == nil {
		return c, false
	}
	return best.place(), true
}

// chooseStack returns the stack that shows the most of the servers, or nil if none fits. The clients keep
// the room that they have in the stack of a small window, unless that is nil.
func (a *arranger) chooseStack(small *rowStack) (best *rowStack) {
	for clients := range clientPlaces {
		s := a.newRowStack(clients)
		if small != nil && !s.keepClientRoom(small) {
			continue
		}
		shared, _, _ := s.sharedLines()
		if a.w < minRowsWidth || s.height() > a.h || (clients == gutterClients && (len(shared) != 1 || !a.hasLogs())) {
			continue
		}
		s.fill()
		if best == nil || s.serverLines() > best.serverLines() {
			best = s
		}
	}
	return best
}

// keepClientRoom gives the clients' cards as much room as they have in another stack, and reports whether
// that is possible.
func (s *rowStack) keepClientRoom(other *rowStack) bool {
	if s.clients != stackedClients {
		return s.clients <= other.clients
	}
	_, width, across := other.sharedLines()
	for _, g := range s.groups {
		switch {
		case !s.isClientGroup(g):
		case other.isStacked(g):
			s.heights[g] = min(other.heights[g], framedHeight-1)
		case s.cardWidth < width/across: // a second line makes up for the width
			s.heights[g] = min(s.wantedHeight(g)-2, framedHeight-1)
		}
	}
	return true
}

// place returns the stack's arrangement, in the middle of the picture. From the top, it has the service, the
// clients, the hosts that precede the logs, the banner, the heading and the other rows.
func (s *rowStack) place() arrangement {
	c := arrangement{slots: make([]slot, len(s.hosts)), shape: rowShape, clients: s.clients, gutter: Rect{X: s.left, W: s.gutter, H: s.h}}
	x := s.left + s.gutter
	y := (s.h - s.height()) / 2

	c.service = slot{Rect: Rect{s.left, y, s.gutter + s.cardWidth, s.service}, framed: s.service > s.extras.serviceLines}
	c.rail = Rect{x + s.cardWidth, 0, s.rail, s.h}
	y = s.placeSharedLines(&c, y+s.service)
	y = s.placeRows(&c, y, s.isAboveHeading)

	c.banner = Rect{x + 1, y, s.cardWidth - 1, s.banner}
	y += s.banner
	if s.headed {
		indent := s.logIndent()
		c.heading = Rect{x + indent, y, s.cardWidth - indent - 1, 1}
		y++
	}

	s.placeRows(&c, y, func(g *group) bool { return !s.isAboveHeading(g) })
	if s.extras.hasTable {
		last := &c.slots[s.peers.hosts[len(s.peers.hosts)-1].index]
		last.H = max(1, last.H-s.lastDivider())
	}
	return c
}

// placeSharedLines places the clients that have no row from the line y, and the hash ring below them. It
// returns the next free line.
func (s *rowStack) placeSharedLines(c *arrangement, y int) int {
	clients, width, across := s.sharedLines()
	each := width / across
	for i, h := range clients {
		c.slots[h.index] = slot{Rect: Rect{s.left + 1 + i%across*each, y + i/across, each - 1, 1}}
	}
	if s.clients != gutterClients { // those share the line of the heading
		y += (len(clients) + across - 1) / across
	}

	if s.ringWidth > 0 {
		top := 0
		if clients != nil {
			top = y
		}
		c.circle = Rect{s.left + s.gutter + s.cardWidth + 1, top, s.ringWidth - 1, s.h - top}
	}
	return y
}

// placeRows places the rows of the chosen groups from the line y, and returns the next free line.
func (s *rowStack) placeRows(c *arrangement, y int, isChosen func(*group) bool) int {
	for _, g := range s.groups {
		if !s.isStacked(g) || !isChosen(g) {
			continue
		}
		for _, h := range g.hosts {
			box := Rect{s.left + s.gutter, y, s.cardWidth, s.heightOf(h)}
			c.slots[h.index] = slot{Rect: box, framed: box.H >= framedHeight && !s.isTableGroup(g)}
			y += box.H + s.gap
		}
	}
	return y
}

// isAboveHeading reports whether a group's rows come before the heading of the logs or of the table.
func (s *rowStack) isAboveHeading(g *group) bool {
	firstLog := slices.IndexFunc(s.groups, func(g *group) bool { return g.hasLog })
	return s.isClientGroup(g) || (g.index < firstLog && s.clients != gutterClients)
}

// heightOf returns the lines of a host's row. In a table that is short of room, each idle node keeps one
// line, if that gives all the others more.
func (s *rowStack) heightOf(h *host) int {
	g := h.group
	usual := s.heights[g]
	active := len(slices.DeleteFunc(slices.Clone(g.hosts), func(h *host) bool { return h.isIdle }))
	if !s.isTableGroup(g) || active == 0 {
		return usual
	}

	freed := (len(g.hosts) - active) * (usual - 1)
	spare := max(0, s.h-s.height()) / 2 // the stack is centred, so half of the free lines are below it
	taller := min(usual+(freed+spare-s.lastDivider())/active, s.wantedHeight(g))
	switch {
	case freed == 0 || taller <= usual:
		return usual
	case h.isIdle:
		return 1
	}
	return taller
}

// logIndent returns the distance of the logs from the left edge of their cards.
func (s *rowStack) logIndent() int {
	indent := 1
	for _, g := range s.groups {
		switch {
		case !g.hasLog:
		case s.heights[g] == 1:
			indent = max(indent, min(oneLineHead, s.cardWidth/2+1))
		case s.heights[g] < framedHeight:
			indent = max(indent, min(g.nameWidth()+2, s.cardWidth/2))
		}
	}
	return indent
}

// rowHeights is Heights for an arrangement in rows. The ideal leaves nothing out, and has gaps.
func (a *arranger) rowHeights() (least, ideal int) {
	a.h = maxHeight
	s := a.newRowStack(stackedClients)
	for _, g := range a.groups {
		s.heights[g] = s.wantedHeight(g)
	}
	s.gap = 1
	s.reserveSubject()
	ideal = min(s.height(), maxHeight)

	least = a.leastRowsHeight()
	return least, max(least, ideal)
}

// leastRowsHeight returns the height of the tallest cards that an 80x24 terminal has room for.
func (a *arranger) leastRowsHeight() (least int) {
	s := a.newRowStack(adjacentClients)
	for limit := maxCardLines + 2; limit >= 1; limit-- {
		for _, g := range a.groups {
			s.heights[g] = min(limit, s.wantedHeight(g))
		}
		least = s.height()
		if least <= smallHeight || (least <= smallRowsHeight && limit <= framedHeight) {
			break
		}
	}

	hasSubject := a.extras != (subjectRoom{}) || a.words.System != ""
	if hasSubject { // these cards are worth the rows that long notes would take
		for _, g := range a.groups {
			if g.hasLog || a.isTableGroup(g) {
				s.heights[g] = max(s.heights[g], framedHeight)
			}
			if a.isClientGroup(g) {
				s.heights[g] = 1
			}
		}
		s.reserveSubject()
		s.clients = stackedClients
		least = max(least, min(s.height(), smallRowsHeight))
	}

	if s.ringWidth > 0 {
		least = max(least, minCircleHeight+1)
	}
	return least
}

// hasLogs reports whether the cards of some group have a log.
func (n *Network) hasLogs() bool {
	return slices.ContainsFunc(n.groups, func(g *group) bool { return g.hasLog })
}

// hasBallots reports whether the entries of the logs belong to ballots, whose leaders have a colour each,
// and not to terms.
func (n *Network) hasBallots() bool {
	return n.words.Term == "" && slices.ContainsFunc(n.groups, func(g *group) bool { return g.role.Hue && g.role.Leads != nil && !g.role.Client })
}
