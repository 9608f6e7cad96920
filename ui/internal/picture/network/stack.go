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
	gutterClients                      // each has a line that starts in the gutter, and the last shares that of the heading
	adjacentClients                    // they share a line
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

// newRowStack starts a layout in rows, with one line for every card. From the left, it divides the width among the
// gutter for the links, the cards, and a bracket (the rail) or a hash ring if the window has room for them.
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
	if a.hasHashRing && s.ringWidth == 0 { // the ring becomes a line of text above the cards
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

// sharedLines returns the clients that are drawn side by side instead of in rows of their own, the width that they
// share, and how many of them fit across it.
func (s *rowStack) sharedLines() (clients []*host, width, across int) {
	for _, g := range s.groups {
		if !s.isStacked(g) {
			clients = append(clients, g.hosts...)
		}
	}
	width = s.gutter + s.cardWidth + s.ringWidth
	if s.clients == gutterClients { // they are at the left of the logs' heading, which starts with this word
		width = s.gutter - max(len("index"), Width(s.words.Index)+1)
		return clients, width, 1
	}
	return clients, width, max(1, min(len(clients), width/minClientWidth))
}

// height returns the number of lines that the stack takes.
func (s *rowStack) height() int {
	clients, _, perLine := s.sharedLines()
	clientLines := (len(clients) + perLine - 1) / perLine
	lines := s.service + clientLines + s.banner

	headingSharesLine := s.clients == gutterClients && clientLines > 0
	if s.headed && !headingSharesLine {
		lines++
	}

	for _, g := range s.groups {
		if s.isStacked(g) {
			lines += len(g.hosts) * (s.heights[g] + s.gap)
		}
	}
	return lines - s.gap - s.savedDividerLines() // the last card needs no gap or divider below it
}

// savedDividerLines returns how many lines a table saves because its last replica needs no divider below it: 1 or 0.
func (s *rowStack) savedDividerLines() int {
	cardsEndInDivider := s.extras.hasTable && s.heights[s.peers] >= framedHeight && s.gap == 0
	if cardsEndInDivider {
		return 1
	}
	return 0
}

// wantedHeight returns the height at which a group's cards leave nothing out.
func (s *rowStack) wantedHeight(g *group) int {
	switch {
	case s.isTableGroup(g):
		return g.tableHeight()
	case g.hasLog:
		return framedHeight + min(s.linesBelowLog(g), maxCardLines-1)
	}

	_, most, reserved := s.linesAt(g, s.cardWidth)
	if g.unknownRun { // no later state was measured, so the protocol's estimate counts
		return reserved + frameLines
	}
	return most + frameLines
}

// linesBelowLog returns the lines that a group's cards need inside their frames besides the log. A card's other
// rows follow its title in the top edge, and only what overflows from there needs lines.
func (s *rowStack) linesBelowLog(g *group) (lines int) {
	if g.unknownRun { // no later state was measured, so start from the protocol's estimate, less the top edge
		lines = g.linesHint - 1
	}
	for _, c := range g.samples {
		width := c.titleWidth()
		for i := range c.rows {
			if r := &c.rows[i]; r.rank < optionalRank {
				width += r.format(shortForm, 0).Width() + Width(" · ")
			}
		}
		overflowLines := (width - 1) / s.cardWidth
		lines = max(lines, overflowLines)
	}

	if s.hasBallots() {
		lines += 2 // one for the entries' ballots, and one for the votes that promises have reported
	}
	return lines
}

// usefulHeight returns the height up to which a group's cards grow before the clients' cards get more lines.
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

// reserve sets *height, which is a field of s, to a number of lines, unless the stack would then be too high.
func (s *rowStack) reserve(height *int, lines int) {
	if s.height()+lines-*height <= s.h {
		*height = lines
	}
}

// reserveSubject makes room above the cards for all that the protocol declares, whether it fits or not: the box
// with the service's state, and the line that marks a position in the logs.
func (s *rowStack) reserveSubject() {
	if s.extras.serviceLines > 0 {
		s.service = s.extras.serviceLines + frameLines
	}
	if s.extras.hasPosition {
		s.banner = 1
	}
}

const (
	// frameLines is the height of a frame's top and bottom edges together.
	frameLines = 2
	// compactHeight is the height of the tallest card without a frame.
	compactHeight = framedHeight - 1
)

// upTo returns a height limit that is the same for every group.
func upTo(height int) func(*group) int { return func(*group) int { return height } }

func everyGroup(*group) bool { return true }

// fill hands out the free lines in the order of importance. Each call takes only what still fits.
func (s *rowStack) fill() {
	isServer := func(g *group) bool { return !s.isClientGroup(g) }
	hasLog := func(g *group) bool { return g.hasLog }

	// First come the main cards and the service's state, and then frames for both.
	s.grow(s.isMainGroup, upTo(compactHeight))
	s.reserve(&s.service, s.extras.serviceLines)
	s.grow(hasLog, upTo(framedHeight))
	s.grow(s.isMainGroup, upTo(framedHeight))
	if s.service > 0 {
		s.reserve(&s.service, s.service+frameLines)
	}
	if s.extras.hasPosition && s.clients != gutterClients {
		s.reserve(&s.banner, 1)
	}

	// Next come the contents of the servers' cards. In between, a client gets a second line if it needs one.
	s.grow(isServer, upTo(framedHeight))
	s.grow(isServer, s.usefulHeight)
	s.grow(everyGroup, func(g *group) int { return min(s.wantedHeight(g)-frameLines, compactHeight) })
	s.grow(isServer, s.wantedHeight)

	s.widenGap()
	if s.gap > 0 {
		s.fillSpareLines()
	}
}

// fillSpareLines uses the lines that a tall window has left: for the clients' frames, and then for white space.
func (s *rowStack) fillSpareLines() {
	s.grow(everyGroup, s.wantedHeight)

	// The smallest frame holds one line of text. A client that needs two is better off without it.
	for _, g := range s.groups {
		if s.isClientGroup(g) && s.heights[g] == framedHeight && s.wantedHeight(g) > framedHeight {
			s.heights[g] = compactHeight
		}
	}

	if s.extras.hasTable { // its dividers separate the cards, so it needs less space
		s.grow(s.isMainGroup, upTo(framedHeight+1))
		return
	}
	s.grow(s.isMainGroup, upTo(airyHeight))
	s.widenGap()
}

// serverLines returns how many lines go to the servers' cards, up to their useful height, and to the service's
// state and the banner above them.
func (s *rowStack) serverLines() (lines int) {
	lines = s.service + s.banner
	for _, g := range s.groups {
		switch {
		case s.isClientGroup(g):
		case g.hasLog && (s.service > 0 || s.isRealSystem()): // there, a row for each client matters more
			lines += len(g.hosts) * min(s.heights[g], framedHeight)
		default:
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
		if a.w < minRowsWidth || s.height() > a.h || (clients == gutterClients && !s.canUseGutter()) {
			continue
		}
		s.fill()
		if best == nil || s.serverLines() > best.serverLines() {
			best = s
		}
	}
	return best
}

// canUseGutter reports whether the last client can share its line with the heading of the logs.
func (s *rowStack) canUseGutter() bool {
	clients, width, _ := s.sharedLines()
	if !s.hasLogs() || len(clients) == 0 {
		return false
	}

	// Several clients can share a line with each other instead, which is better than a narrow gutter.
	return len(clients) == 1 || width >= minClientWidth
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
	if s.ringWidth > 0 {
		s.placeCircle(&c, y)
	}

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
		last.H = max(1, last.H-s.savedDividerLines())
	}
	return c
}

// placeSharedLines places the clients that have no row, starting at line y. It returns the next free line.
func (s *rowStack) placeSharedLines(c *arrangement, y int) int {
	clients, width, across := s.sharedLines()
	each := width / across
	for i, h := range clients {
		column := i % across
		line := i / across
		c.slots[h.index] = slot{Rect: Rect{X: s.left + 1 + column*each, Y: y + line, W: each - 1, H: 1}}
	}
	y += (len(clients) + across - 1) / across

	if s.clients == gutterClients { // only the last client shares its line with the heading
		y--
		for _, h := range clients[:len(clients)-1] {
			c.slots[h.index].W = s.gutter + s.cardWidth - 1
		}
	}
	return y
}

// placeCircle puts the hash ring at the right of the cards. clientsEnd is the first line below the clients. If
// the ring has room below that line, clients without frames extend above it, since their text is long.
func (s *rowStack) placeCircle(c *arrangement, clientsEnd int) {
	top := 0
	if s.clients != stackedClients { // their shared line is already as wide as the picture
		top = clientsEnd
	} else if s.h-clientsEnd >= minCircleHeight {
		for _, h := range s.hosts {
			if card := &c.slots[h.index]; s.isClientGroup(h.group) && !card.framed {
				card.W += s.ringWidth
				top = clientsEnd
			}
		}
	}

	c.circle = Rect{X: s.left + s.gutter + s.cardWidth + 1, Y: top, W: s.ringWidth - 1, H: s.h - top}
}

// placeRows places the rows of the chosen groups from the line y, and returns the next free line.
func (s *rowStack) placeRows(c *arrangement, y int, isChosen func(*group) bool) int {
	for _, g := range s.groups {
		if !s.isStacked(g) || !isChosen(g) {
			continue
		}
		for _, h := range g.hosts {
			box := Rect{s.left + s.gutter, y, s.cardWidth, s.heights[g]}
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

// rowHeights returns the least and the ideal height of a picture in rows. The ideal one leaves nothing out, and has
// gaps between the cards.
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

// leastRowsHeight returns the least height that a picture in rows asks for. It is chosen so that the picture is as
// complete as an 80x24 terminal allows.
func (a *arranger) leastRowsHeight() int {
	s := a.newRowStack(adjacentClients)
	s.shrinkToSmallScreen()
	least := s.height()

	// A real system, or a protocol with a table or a service to show, may take more lines from the text below.
	hasExtras := a.extras != subjectRoom{}
	if hasExtras || a.isRealSystem() {
		s.expandForExtras()
		least = max(least, min(s.height(), smallRowsHeight))
	}

	if s.ringWidth > 0 {
		least = max(least, minCircleHeight+1)
	}
	return least
}

// shrinkToSmallScreen lowers the tallest cards until the stack fits into the picture of an 80x24 terminal.
func (s *rowStack) shrinkToSmallScreen() {
	for limit := maxCardLines + frameLines; limit >= 1; limit-- {
		for _, g := range s.groups {
			s.heights[g] = min(limit, s.wantedHeight(g))
		}

		allowed := smallHeight
		if limit <= framedHeight { // cards this low get slightly more room before they shrink again
			allowed = smallRowsHeight
		}
		if s.height() <= allowed {
			return
		}
	}
}

// expandForExtras gives each log or replica at least the height of a framed card, and each client a line of its
// own. It also reserves the room for what the protocol shows above the cards.
func (s *rowStack) expandForExtras() {
	for _, g := range s.groups {
		if g.hasLog || s.isTableGroup(g) {
			s.heights[g] = max(s.heights[g], framedHeight)
		}
		if s.isClientGroup(g) {
			s.heights[g] = 1
		}
	}
	s.clients = stackedClients
	s.reserveSubject()
}

// hasLogs reports whether the cards of some group have a log.
func (n *Network) hasLogs() bool {
	return slices.ContainsFunc(n.groups, func(g *group) bool { return g.hasLog })
}

// hasBallots reports whether log entries belong to ballots, as in Multi-Paxos, and not to terms, as in Raft.
func (n *Network) hasBallots() bool {
	// A ballot belongs to one leader, so such a protocol gives each possible leader a colour of its own.
	hasColouredLeaders := func(g *group) bool { return g.role.Hue && g.role.Leads != nil && !g.role.Client }
	hasWordForTerm := n.words.Term != ""
	return !hasWordForTerm && slices.ContainsFunc(n.groups, hasColouredLeaders)
}
