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
	// nameAndStateWidth is the width of what precedes the log on a card of one line.
	nameAndStateWidth = 24
	// smallRowsWidth by smallRowsHeight is the most that rows may take of an 80x24 terminal.
	smallRowsWidth, smallRowsHeight = 80, 17
)

// clientPlace is where the clients are. The constants go from the most room for a client to the least.
type clientPlace uint8

const (
	stackedClients  clientPlace = iota // each has a row, like a server
	gutterClients                      // each has a line that starts in the gutter, and the last shares that of the heading
	adjacentClients                    // they share a line
	clientPlaces
)

// isTighterThan reports whether p gives a client less room than other. The constants are declared roomiest first.
func (p clientPlace) isTighterThan(other clientPlace) bool { return p > other }

// rowStack is the sizes of an arrangement in rows.
type rowStack struct {
	*arranger

	left, gutterWidth, cardWidth, railWidth, ringWidth int

	hasHeading    bool // it has a line for the indexes or the keys
	bannerHeight  int
	serviceHeight int
	clientLayout  clientPlace
	heights       map[*group]int
	gap           int
}

// isClientGroup reports whether a group's hosts only make requests, so that they share a trunk.
func (n *Network) isClientGroup(g *group) bool {
	return g != n.peers && g.role.Client && g.role.Leads == nil && !g.hasLog
}

// isMainGroup reports whether a group's cards are the last to shrink.
func (n *Network) isMainGroup(g *group) bool { return g == n.peers || g.hasLog || g.role.Leads != nil }

// newRowStack starts a row layout, with one line for every card. From the left, it divides the width among the
// gutter for the links, the cards, and a bracket (the rail) or a hash ring if the window has room for them.
func (a *arranger) newRowStack(clientLayout clientPlace) *rowStack {
	const ringPercent, gutterPercent = 27, 42

	s := &rowStack{arranger: a, clientLayout: clientLayout, heights: map[*group]int{}}
	if a.hasHashRing && a.w >= minCircleScreen && a.h >= minCircleHeight {
		s.ringWidth = min(max(minCircleWidth, a.w*ringPercent/100), maxCircleWidth)
	}
	if a.w >= minRailScreen {
		s.railWidth = a.extras.railWidth
	}

	// The gutter and the cards share what is left, and the whole stack is centred.
	width := a.w - s.ringWidth - s.railWidth
	s.gutterWidth = min(width*gutterPercent/100, maxGutter)
	s.cardWidth = min(width-s.gutterWidth, maxRowWidth)
	s.left = (width - s.gutterWidth - s.cardWidth) / 2

	s.hasHeading = a.hasLogs() || a.extras.hasTable
	if a.hasHashRing && s.ringWidth == 0 { // the ring becomes a line of text above the cards
		s.bannerHeight = 1
	}
	for _, g := range a.groups {
		s.heights[g] = 1
	}
	return s
}

// isStacked reports whether each host of a group has a row of its own. Servers always do.
func (s *rowStack) isStacked(g *group) bool {
	return s.clientLayout == stackedClients || !s.isClientGroup(g)
}

// clientGrid returns the clients that have no row of their own, and the width and number of columns of the grid
// that holds them. The grid is either a single column in the gutter, or spans the gutter, the cards and the ring.
func (s *rowStack) clientGrid() (clients []*host, width, columns int) {
	for _, g := range s.groups {
		if !s.isStacked(g) {
			clients = append(clients, g.hosts...)
		}
	}

	if s.clientLayout == gutterClients {
		// The gutter also holds the label of the logs' heading: "index", or the system's own word, such as "offset".
		const minLabelWidth, space = len("index"), 1
		labelWidth := max(minLabelWidth, Width(s.words.Index)+space)
		return clients, s.gutterWidth - labelWidth, 1
	}

	width = s.gutterWidth + s.cardWidth + s.ringWidth
	return clients, width, max(1, min(len(clients), width/minClientWidth))
}

// height returns the number of lines that the stack takes.
func (s *rowStack) height() int {
	clients, _, perLine := s.clientGrid()
	clientLines := (len(clients) + perLine - 1) / perLine // rounded up
	lines := s.serviceHeight + clientLines + s.bannerHeight

	headingSharesLine := s.clientLayout == gutterClients && clientLines > 0
	if s.hasHeading && !headingSharesLine {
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
		const logLines = 1
		innerLines := min(logLines+s.linesBelowLog(g), maxCardLines)
		return innerLines + frameLines
	}

	_, measured, estimated := s.linesAt(g, s.cardWidth)
	if g.isRunUnmeasured { // no later state was measured, so the protocol's estimate counts
		return estimated + frameLines
	}
	return measured + frameLines
}

// linesBelowLog returns the lines that a group's cards need inside their frames besides the log. A card's fields
// follow its title in the top edge, and only what overflows from there needs lines.
func (s *rowStack) linesBelowLog(g *group) (lines int) {
	const topEdge = 1
	if g.isRunUnmeasured { // no later state was measured, so start from the protocol's estimate
		lines = g.linesHint - topEdge
	}

	width := max(1, s.cardWidth) // a tiny picture leaves its cards no width
	for _, c := range g.samples {
		textLines := (c.titleAndFieldsWidth() + width - 1) / width // rounded up
		lines = max(lines, textLines-topEdge)
	}

	if s.hasBallots() {
		lines += 2 // one for the entries' ballots, and one for the votes that promises have reported
	}
	return lines
}

// titleAndFieldsWidth returns the width of a card's title and its required fields on one line, joined by dots.
func (c *content) titleAndFieldsWidth() int {
	width := c.titleWidth()
	for i := range c.rows {
		field := &c.rows[i]
		if isRequired := field.rank < optionalRank; isRequired {
			width += Width(" · ") + field.format(shortForm, noPadding).Width()
		}
	}
	return width
}

// framelessHeight returns the height that a group's cards need without frames, up to compactHeight.
func (s *rowStack) framelessHeight(g *group) int {
	return min(s.wantedHeight(g)-frameLines, compactHeight)
}

// usefulHeight returns a moderate height for a group of servers. They grow to this height before the clients get
// more lines, and beyond it only afterwards.
func (s *rowStack) usefulHeight(g *group) int {
	const maxUsefulHeight = airyHeight + 1

	isAuxiliary := !s.isMainGroup(g) && !g.role.Hub // it has no log, never leads and is in no quorum
	if isAuxiliary {
		return compactHeight
	}
	return min(s.wantedHeight(g), maxUsefulHeight)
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

// reserveExtras makes room above the cards for all that the protocol declares, whether it fits or not: the box
// with the service's state, and the line that marks a position in the logs.
func (s *rowStack) reserveExtras() {
	if s.extras.serviceLines > 0 {
		s.serviceHeight = s.extras.serviceLines + frameLines
	}
	if s.extras.hasPosition {
		s.bannerHeight = 1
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

// everyGroup is a filter that accepts all groups.
func everyGroup(*group) bool { return true }

// fill distributes the picture's free lines among the cards and the parts above them, in order of importance.
// A card grows from one line to two (compactHeight), gains a frame at three (framedHeight), and then gains lines of
// text. grow never shrinks a card, and grow and reserve do nothing once the picture is full.
func (s *rowStack) fill() {
	isServer := func(g *group) bool { return !s.isClientGroup(g) }
	hasLog := func(g *group) bool { return g.hasLog }

	// First come the main cards and the service's state, and then frames for both.
	s.grow(s.isMainGroup, upTo(compactHeight))
	s.reserve(&s.serviceHeight, s.extras.serviceLines)
	s.grow(hasLog, upTo(framedHeight))
	s.grow(s.isMainGroup, upTo(framedHeight))
	if s.serviceHeight > 0 {
		s.reserve(&s.serviceHeight, s.serviceHeight+frameLines)
	}

	// A marker such as Kafka's high watermark needs the line above the logs' heading, unless clients are there.
	if s.extras.hasPosition && s.clientLayout != gutterClients {
		s.reserve(&s.bannerHeight, 1)
	}

	// Next come the contents of the servers' cards.
	s.grow(isServer, upTo(framedHeight))
	s.grow(isServer, s.usefulHeight)      // a moderate height, before the clients get a turn
	s.grow(everyGroup, s.framelessHeight) // a second line for the clients that need one
	s.grow(isServer, s.wantedHeight)      // all the remaining text

	s.widenGap()
	if hadRoomForGaps := s.gap > 0; hadRoomForGaps {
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

// serverLines rates a layout by the number of lines that show the servers and their state. Lines beyond a card's
// useful height do not count, so that a layout gains nothing by taking those from the clients.
func (s *rowStack) serverLines() int {
	// If the log drives a service, such as a lock, or belongs to a product, such as Kafka, the clients' requests
	// matter more than the details below the log.
	countsOnlyLog := s.serviceHeight > 0 || s.isRealSystem()

	lines := s.serviceHeight + s.bannerHeight
	for _, g := range s.groups {
		if s.isClientGroup(g) {
			continue
		}

		var maxCountedHeight int
		if g.hasLog && countsOnlyLog {
			maxCountedHeight = framedHeight // a frame with only the log in it
		} else {
			maxCountedHeight = s.usefulHeight(g)
		}
		lines += len(g.hosts) * min(s.heights[g], maxCountedHeight)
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

// chooseStack tries each way to place the clients, and returns the row layout that gives the servers the most lines,
// or nil if none fits. small is the layout of a smaller window, or nil. The clients get at least the room that they
// have there, so that enlarging the window never shrinks them.
func (a *arranger) chooseStack(small *rowStack) (best *rowStack) {
	for placement := range clientPlaces {
		s := a.newRowStack(placement)
		if small != nil {
			if placement.isTighterThan(small.clientLayout) {
				continue
			}
			s.keepClientRoom(small)
		}

		fits := a.w >= minRowsWidth && s.height() <= a.h
		if !fits || (placement == gutterClients && !s.canUseGutter()) {
			continue
		}

		s.fill()
		if best == nil || s.serverLines() > best.serverLines() {
			best = s
		}
	}
	return best
}

// canUseGutter reports whether the clients can go into the gutter, the space at the left of the cards. That saves a
// line, because the last client is then beside the heading of the logs.
func (s *rowStack) canUseGutter() bool {
	clients, widthInGutter, _ := s.clientGrid()
	if !s.hasLogs() || len(clients) == 0 {
		return false
	}

	// A single client always qualifies. Several need a wide gutter, or they are better off side by side.
	isGutterWideEnough := widthInGutter >= minClientWidth
	return len(clients) == 1 || isGutterWideEnough
}

// keepClientRoom sets the height of the clients' rows so that they show as much text as in the layout of a smaller
// window. It gives them at most compactHeight, the two lines of a card without a frame.
func (s *rowStack) keepClientRoom(small *rowStack) {
	if s.clientLayout != stackedClients { // clients without rows of their own always have one line
		return
	}

	_, gridWidth, columns := small.clientGrid()
	widthInSmallGrid := gridWidth / columns
	for _, g := range s.groups {
		if !s.isClientGroup(g) {
			continue
		}

		if hadOwnRows := small.isStacked(g); hadOwnRows {
			s.heights[g] = min(small.heights[g], compactHeight)
		} else if s.cardWidth < widthInSmallGrid { // a second line makes up for the lost width
			s.heights[g] = s.framelessHeight(g)
		}
	}
}

// place turns the stack's sizes into positions, from top to bottom, centred vertically in the picture.
func (s *rowStack) place() arrangement {
	c := arrangement{slots: make([]slot, len(s.hosts)), shape: rowShape, clients: s.clientLayout}
	c.gutter = Rect{X: s.left, W: s.gutterWidth, H: s.h}
	c.rail = Rect{X: s.left + s.gutterWidth + s.cardWidth, W: s.railWidth, H: s.h}

	y := (s.h - s.height()) / 2
	c.service.Rect = Rect{X: s.left, Y: y, W: s.gutterWidth + s.cardWidth, H: s.serviceHeight}
	c.service.framed = s.serviceHeight > s.extras.serviceLines // it has more lines than its text needs
	y += s.serviceHeight

	y = s.placeClientGrid(&c, y)
	y = s.placeRows(&c, y, s.isAboveHeading)
	if s.ringWidth > 0 {
		s.placeHashRing(&c, y)
	}

	y = s.placeHeading(&c, y)
	s.placeRows(&c, y, func(g *group) bool { return !s.isAboveHeading(g) })

	if s.extras.hasTable { // the last replica in a table needs no divider below it
		last := &c.slots[s.peers.hosts[len(s.peers.hosts)-1].index]
		last.H = max(1, last.H-s.savedDividerLines())
	}
	return c
}

// placeHeading places two optional lines, starting at y: a banner, such as the marker of a high watermark, and the
// heading with the log indexes or the keys. It returns the next free line.
func (s *rowStack) placeHeading(c *arrangement, y int) int {
	cardX := s.left + s.gutterWidth
	c.banner = Rect{X: cardX + 1, Y: y, W: s.cardWidth - 1, H: s.bannerHeight}
	y += s.bannerHeight

	if s.hasHeading {
		indent := s.logIndent()
		c.heading = Rect{X: cardX + indent, Y: y, W: s.cardWidth - indent - 1, H: 1}
		y++
	}
	return y
}

// placeClientGrid places the clients that have no row of their own in a grid that starts at line y. It returns the
// next free line.
func (s *rowStack) placeClientGrid(c *arrangement, y int) int {
	const margin = 1 // at the left of each card

	clients, gridWidth, perLine := s.clientGrid()
	columnWidth := gridWidth / perLine
	for i, h := range clients {
		column := i % perLine
		line := i / perLine
		x := s.left + column*columnWidth + margin
		c.slots[h.index] = slot{Rect: Rect{X: x, Y: y + line, W: columnWidth - margin, H: 1}}
	}
	gridLines := (len(clients) + perLine - 1) / perLine // rounded up

	// In the gutter, the last client shares its line with the logs' heading. Those above it can use the full width.
	if s.clientLayout == gutterClients {
		gridLines-- // the shared line counts as free
		for _, h := range clients[:len(clients)-1] {
			c.slots[h.index].W = s.gutterWidth + s.cardWidth - margin
		}
	}
	return y + gridLines
}

// widenFramelessClients extends the clients' frameless cards over the hash ring's columns, because such a card has
// its text on one long line. It reports whether any card was widened.
func (s *rowStack) widenFramelessClients(c *arrangement) (isAnyWidened bool) {
	for _, h := range s.hosts {
		if card := &c.slots[h.index]; s.isClientGroup(h.group) && !card.framed {
			card.W += s.ringWidth
			isAnyWidened = true
		}
	}
	return isAnyWidened
}

// placeHashRing puts the hash ring's circle at the right of the cards. If the ring can spare the top right corner,
// frameless clients are widened into that corner. clientsEnd is the first line below the clients.
func (s *rowStack) placeHashRing(c *arrangement, clientsEnd int) {
	fitsBelowClients := s.h-clientsEnd >= minCircleHeight

	top := 0
	switch {
	case s.clientLayout != stackedClients: // side by side, the clients already span the whole picture
		top = clientsEnd
	case fitsBelowClients:
		if isAnyWidened := s.widenFramelessClients(c); isAnyWidened {
			top = clientsEnd
		}
	}
	c.circle = Rect{X: s.left + s.gutterWidth + s.cardWidth + 1, Y: top, W: s.ringWidth - 1, H: s.h - top}
}

// placeRows places the rows of the chosen groups from the line y, and returns the next free line.
func (s *rowStack) placeRows(c *arrangement, y int, isChosen func(*group) bool) int {
	for _, g := range s.groups {
		if !s.isStacked(g) || !isChosen(g) {
			continue
		}
		for _, h := range g.hosts {
			box := Rect{s.left + s.gutterWidth, y, s.cardWidth, s.heights[g]}
			c.slots[h.index] = slot{Rect: box, framed: box.H >= framedHeight && !s.isTableGroup(g)}
			y += box.H + s.gap
		}
	}
	return y
}

// isAboveHeading reports whether a group's cards come before the heading of the logs or of the table. Clients do.
// So do the servers before the first log, unless a client shares the heading's line and leaves no room between them.
func (s *rowStack) isAboveHeading(g *group) bool {
	firstLog := slices.IndexFunc(s.groups, func(g *group) bool { return g.hasLog })
	precedesLogs := firstLog >= 0 && g.index < firstLog
	clientSharesHeading := s.clientLayout == gutterClients
	return s.isClientGroup(g) || (precedesLogs && !clientSharesHeading)
}

// logIndent returns the distance of the logs from the left edge of their cards. All logs line up, so the card with
// the most text before its log decides. That text gets at most about half of the card.
func (s *rowStack) logIndent() int {
	const frameEdge, namePadding = 1, 2

	halfCard := s.cardWidth / 2
	indent := frameEdge
	for _, g := range s.groups {
		if !g.hasLog {
			continue
		}

		switch s.heights[g] {
		case 1: // the log follows the host's name and state
			indent = max(indent, min(nameAndStateWidth, halfCard+1))
		case compactHeight: // the log has the second line, indented past the name
			indent = max(indent, min(g.nameWidth()+namePadding, halfCard))
		}
	}
	return indent
}

// rowHeights returns the least and the ideal height of a picture in rows. The ideal one leaves nothing out, and has
// gaps between the cards.
func (a *arranger) rowHeights() (least, ideal int) {
	a.h = maxHeight // measure as if the window were tall
	s := a.newRowStack(stackedClients)
	for _, g := range a.groups {
		s.heights[g] = s.wantedHeight(g)
	}
	s.gap = 1
	s.reserveExtras()
	ideal = min(s.height(), maxHeight)

	least = a.leastRowsHeight()
	return least, max(least, ideal)
}

// leastRowsHeight returns the minimum height that a row layout asks for. It is the largest of three needs: those of
// the cards on an 80x24 terminal, of any extra parts, and of a hash ring.
func (a *arranger) leastRowsHeight() int {
	s := a.newRowStack(adjacentClients)
	s.shrinkToSmallScreen()
	forCards := s.height()

	// Extra parts, such as a table of versions, are worth more lines, and so is a model of a product such as Kafka.
	// The limit is the most that an 80x24 terminal can spare.
	forExtras := 0
	hasExtras := a.extras != extraParts{}
	if hasExtras || a.isRealSystem() {
		s.expandForExtras()
		forExtras = min(s.height(), smallRowsHeight)
	}

	forRing := 0
	if s.ringWidth > 0 {
		const clientLine = 1 // the ring starts below the clients
		forRing = clientLine + minCircleHeight
	}
	return max(forCards, forExtras, forRing)
}

// shrinkToSmallScreen lowers the tallest cards until the stack fits into the picture of an 80x24 terminal. The rest of
// the screen can spare one more line, which is taken only once the cards are down to their smallest frames.
func (s *rowStack) shrinkToSmallScreen() {
	const (
		usualPictureHeight = smallHeight
		maxPictureHeight   = smallRowsHeight
	)

	for cardLimit := maxCardLines + frameLines; cardLimit >= 1; cardLimit-- {
		for _, g := range s.groups {
			s.heights[g] = min(cardLimit, s.wantedHeight(g))
		}

		pictureHeight := usualPictureHeight
		if cardLimit <= framedHeight {
			pictureHeight = maxPictureHeight
		}
		if s.height() <= pictureHeight {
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
	s.clientLayout = stackedClients
	s.reserveExtras()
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
