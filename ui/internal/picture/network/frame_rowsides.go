package network

import (
	"bytes"
	"slices"
	"strings"
)

// This file shows a partition between rows: as a line if the rows of each side are adjacent, and else as
// a mark of its side on each card.

// rowSides is a partition between rows, or the preview of one.
type rowSides struct {
	sideOfHost          []byte // by host; see sidesOf
	style               Style
	servers             []*host // from the top
	largest             byte
	lacksSingleMinority bool  // the servers are not just a majority and the rest
	wallRows            []int // nil if lines cannot separate the sides
	enclosed            *host // a server that is cut off from all other hosts, with a wall round it; may be nil
}

// markSides decides how the row layout shows a partition, and stores the result in f.rowSides. sides has the number
// of each host's side. It uses horizontal walls if possible. Otherwise each card will name its side.
func (f *frame) markSides(sides []byte, style Style) {
	s := &rowSides{sideOfHost: sides, style: style, servers: f.serversFromTop()}
	f.rowSides = s

	serversOnSide := map[byte]int{}
	s.largest = s.countServersInto(serversOnSide)
	sideCount := len(serversOnSide)
	isEvenSplit := 2*serversOnSide[s.largest] == len(s.servers)
	s.lacksSingleMinority = sideCount > 2 || isEvenSplit

	walls, haveRoom := f.findWallRows(s)
	if !haveRoom || serversOnSide[noSide] > 0 { // no wall can show a host that reaches several sides
		return
	}

	// Walls work if each side is one block of rows, or if they can surround a single server. There is a wall at each
	// change of side, so contiguous sides have one wall fewer than there are sides.
	areSidesContiguous := len(walls) < sideCount
	s.enclosed = s.findServerToEnclose()
	if areSidesContiguous || s.enclosed != nil {
		s.wallRows = walls
	}
}

// countServersInto fills the empty map counts with the number of servers on each side of the partition, and returns
// the side that has the most. In a tie, the side that reaches that number first wins.
func (s *rowSides) countServersInto(counts map[byte]int) (largest byte) {
	most := 0
	for _, h := range s.servers {
		side := s.sideOfHost[h.index]
		counts[side]++
		if counts[side] > most {
			most = counts[side]
			largest = side
		}
	}
	return largest
}

// serversFromTop returns the hosts other than clients, in the order of their cards.
func (f *frame) serversFromTop() []*host {
	servers := slices.DeleteFunc(slices.Clone(f.hosts), func(h *host) bool { return f.isClientGroup(h.group) })
	slices.SortFunc(servers, func(a, b *host) int { return f.boxes[a.index].Y - f.boxes[b.index].Y })
	return servers
}

// findServerToEnclose returns the server that needs a partition's wall drawn around it, or nil. That applies if it is
// the only host that is cut off. One straight wall would seem to group it with the hosts above or below it:
//
//	  S1
//	╭────
//	│ S2
//	╰────
//	  S3
func (s *rowSides) findServerToEnclose() *host {
	hostCount := len(s.sideOfHost)
	hostsOnLargestSide := bytes.Count(s.sideOfHost, []byte{s.largest})
	if cutOffHosts := hostCount - hostsOnLargestSide; cutOffHosts != 1 {
		return nil
	}

	// The servers are sorted from the top. For the bottom one, a straight wall above it is enough.
	allButBottom := s.servers[:len(s.servers)-1]
	for _, h := range allButBottom {
		if s.sideOfHost[h.index] != s.largest {
			return h
		}
	}
	return nil
}

// findWallRows returns the y of each wall, a horizontal line between neighbouring servers that are on different sides
// of a partition. haveRoom is false if some wall would cross out a card's text.
func (f *frame) findWallRows(s *rowSides) (rows []int, haveRoom bool) {
	for i := 1; i < len(s.servers); i++ {
		upper := s.servers[i-1].index
		lower := s.servers[i].index
		if s.sideOfHost[upper] == s.sideOfHost[lower] {
			continue
		}

		// A wall goes into the gap between the cards, or else replaces the upper card's bottom edge.
		y := f.boxes[lower].Y - 1
		upperCard := f.boxes[upper]
		isInsideUpperCard := upperCard.contains(upperCard.X, y)
		hasBottomEdge := upperCard.H >= framedHeight
		if isInsideUpperCard && !hasBottomEdge {
			return nil, false
		}
		rows = append(rows, y)
	}
	return rows, true
}

// formatSideMark returns the wordings for a host's side of a partition, such as "S1's side", longest first. It returns
// nil if there is no partition (s is nil) or the side is already evident.
func (s *rowSides) formatSideMark(h *host) (forms []Line) {
	if s == nil || !s.needsMark(h) {
		return nil
	}

	texts, style := s.describeSide(h)
	for _, text := range texts {
		forms = append(forms, Line{{Text: " " + text + " ", Style: style}})
	}
	return forms
}

// needsMark reports whether a host's place in the picture fails to show its side of a partition.
func (s *rowSides) needsMark(h *host) bool {
	side := s.sideOfHost[h.index]
	if side == noSide { // a client that reaches several sides has no side to name
		return false
	}
	if s.enclosed != nil { // the only host that is cut off has a wall round it, which shows both sides
		return false
	}

	// Horizontal walls show the servers' sides. All clients are drawn above the first wall, so a client needs a mark
	// if it belongs to another side.
	if s.wallRows != nil {
		topSide := s.sideOfHost[s.servers[0].index]
		return !slices.Contains(s.servers, h) && side != topSide
	}

	// Without walls every host is marked, unless the servers are all on one side. Then only the cut-off clients are.
	return s.areServersSplit() || side != s.largest
}

// describeSide returns the wordings for a host's side of a partition, longest first, and their style. An isolated
// host and the servers of a minority are highlighted.
func (s *rowSides) describeSide(h *host) ([]string, Style) {
	side := s.sideOfHost[h.index]
	names := s.serverNamesOn(side)
	isServer := slices.Contains(s.servers, h)
	alarm := s.style | Filled | Bold

	isClientWithoutServers := len(names) == 0
	isOnlyServer := isServer && len(names) == 1
	if isClientWithoutServers || isOnlyServer {
		return []string{"cut off"}, alarm
	}
	if !isServer {
		return s.describeReach(side), Muted
	}

	texts := []string{cutMark + " side " + strings.Join(names, " "), names[0] + "'s side", cutMark + names[0]}
	if side == s.largest {
		return texts, Muted
	}
	return texts, alarm
}

// describeReach returns the words for the servers that a client on a side can reach, longest first. It lists
// the others if they are fewer.
func (s *rowSides) describeReach(side byte) []string {
	reached := s.serverNamesOn(side)
	var others []string
	for _, h := range s.servers {
		if s.sideOfHost[h.index] != side {
			others = append(others, h.name)
		}
	}

	short := reached[0] + "'s side"
	if len(others) < len(reached) {
		return []string{"cannot reach " + strings.Join(others, " "), short}
	}
	return []string{"reaches only " + strings.Join(reached, " "), short}
}

// serverNamesOn returns the names of the servers on a side.
func (s *rowSides) serverNamesOn(side byte) (names []string) {
	for _, h := range s.servers {
		if s.sideOfHost[h.index] == side {
			names = append(names, h.name)
		}
	}
	return names
}

// areServersSplit reports whether some server is outside the largest side of the partition.
func (s *rowSides) areServersSplit() bool { return len(s.serverNamesOn(s.largest)) != len(s.servers) }

// addRowWalls draws the lines between the sides of a partition, each with its label.
func (f *frame) addRowWalls() {
	s := f.rowSides
	if s == nil {
		return
	}
	if s.enclosed != nil {
		f.addEnclosure(s.enclosed)
		return
	}

	left := f.plan.gutter.X + 1 // the clients' links pass at the left
	card := f.boxes[s.servers[0].index]
	for _, y := range s.wallRows {
		f.labelWall(left, y)
		f.addHorizontalWall(left, card.X+card.W, y)
	}
}

// addEnclosure draws a wall in the shape of a "[" round the only server that is cut off. The links between the other
// hosts pass at its left.
func (f *frame) addEnclosure(server *host) {
	card := f.boxes[server.index]
	leftX := f.firstLaneColumn()
	topY, topRightX := f.findEnclosureTop(server)
	bottomY := slices.Max(f.rowSides.wallRows) // no other server has walls, so the lowest wall is just below this one

	f.labelWall(leftX, bottomY)
	f.addHorizontalWall(leftX+1, topRightX, topY)
	f.addHorizontalWall(leftX+1, card.X+card.W, bottomY)

	f.addWallCell(leftX, topY, Down|Right)
	for y := topY + 1; y < bottomY; y++ {
		f.addWallCell(leftX, y, Up|Down)
	}
	f.addWallCell(leftX, bottomY, Up|Right)
}

// findEnclosureTop returns the line of the wall above a server that is cut off, and the column at which that wall ends.
func (f *frame) findEnclosureTop(server *host) (y, rightX int) {
	card := f.boxes[server.index]
	hasServerAbove := server != f.rowSides.servers[0]
	hasOwnFrame := f.plan.slots[server.index].framed

	switch {
	case hasServerAbove: // the wall runs between the two cards, for their whole width
		return card.Y - 1, card.X + card.W
	case hasOwnFrame: // the wall stops at the card's top left corner
		return card.Y, card.X
	}
	return card.Y - 1, card.X // the server is the first of a table, and the wall stops at the table's corner
}

// labelWall writes a text such as "partition: S1 cut off" in line y, centred between column left and the cards.
func (f *frame) labelWall(left, y int) {
	const visibleWall = 3 // cells that the label leaves uncovered

	room := f.plan.gutter.X + f.plan.gutter.W - left
	label := Line{{Text: f.rowSides.describeWall(room - visibleWall), Style: f.rowSides.style | Bold}}
	f.addMark(Mark{Text: Text{left + (room-label.Width())/2, y, label}})
}

// addHorizontalWall draws a horizontal wall in line y, from column left up to but not including column right.
func (f *frame) addHorizontalWall(left, right, y int) {
	for x := left; x < right; x++ {
		f.addWallCell(x, y, Left|Right)
	}
}

// addWallCell draws one cell of a partition's wall. It may cover a card's frame, but not its text or its timer.
func (f *frame) addWallCell(x, y int, arms Arms) {
	coversText := slices.ContainsFunc(f.pic.Cards, func(c Card) bool { return c.usesBottomEdge(x, y) })
	if y >= 0 && !coversText {
		f.pic.Walls = append(f.pic.Walls, Wall{x, y, arms, f.rowSides.style})
	}
}

// describeWall returns the label of the line between the sides of a partition. It names the servers that are cut
// off if they form a single minority and the text fits into a width.
func (s *rowSides) describeWall(width int) string {
	var minority []string
	for _, h := range s.servers {
		if s.sideOfHost[h.index] != s.largest {
			minority = append(minority, h.name)
		}
	}

	cutOff := " " + strings.Join(minority, " ") + " cut off "
	for _, text := range []string{" partition:" + cutOff, cutOff} {
		if !s.lacksSingleMinority && Width(text) <= width {
			return text
		}
	}
	return " partition "
}

// usesBottomEdge reports whether a cell has text or the timer's bar of the card's bottom edge.
func (c *Card) usesBottomEdge(x, y int) bool {
	covers := func(t Text) bool { return Rect{t.X, t.Y, t.Line.Width(), 1}.contains(x, y) }
	isTimer := x > c.X && float64(x-c.X-1) < c.Timer
	return c.contains(x, y) && (isTimer || covers(c.Footer.Text) || slices.ContainsFunc(c.Texts, covers))
}
