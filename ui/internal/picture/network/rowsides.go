package network

import (
	"slices"
	"strings"
)

// This file shows a partition between rows: as a line if the rows of each side are adjacent, and else as
// a mark of its side on each card.

// rowSides is a partition between rows, or the preview of one.
type rowSides struct {
	of                  []byte // by host; see sidesOf
	style               Style
	servers             []*host // from the top
	largest             byte
	lacksSingleMinority bool  // the servers are not just a majority and the rest
	wallRows            []int // nil if lines cannot separate the sides
}

// markSides prepares the rows to show a partition. sides has the number of each host's side.
func (f *frame) markSides(sides []byte, style Style) {
	s := &rowSides{of: sides, style: style}
	s.servers = slices.DeleteFunc(slices.Clone(f.hosts), func(h *host) bool { return f.isClientGroup(h.group) })
	slices.SortFunc(s.servers, func(a, b *host) int { return f.boxes[a.index].Y - f.boxes[b.index].Y })

	sizes := map[byte]int{}
	for _, h := range s.servers {
		side := sides[h.index]
		sizes[side]++
		if sizes[side] > sizes[s.largest] {
			s.largest = side
		}
	}
	isEvenSplit := 2*sizes[s.largest] == len(s.servers)
	s.lacksSingleMinority = len(sizes) > 2 || isEvenSplit

	// Horizontal walls can show the partition only if each side is one block of rows: n sides need n-1 walls.
	walls, haveRoom := f.findWallRows(s)
	if haveRoom && len(walls) < len(sizes) && sizes[noSide] == 0 {
		s.wallRows = walls
	}
	f.rowSides = s
}

// findWallRows returns the y of a wall between each two neighbouring servers that are on different sides, and
// whether all these lines are free for it.
func (f *frame) findWallRows(s *rowSides) (rows []int, haveRoom bool) {
	for i := 1; i < len(s.servers); i++ {
		upper := s.servers[i-1].index
		lower := s.servers[i].index
		if s.of[upper] == s.of[lower] {
			continue
		}

		// A wall replaces the upper card's bottom edge. A card that is too low to have one needs a gap below it.
		y := f.boxes[lower].Y - 1
		if card := f.plan.slots[upper]; card.H < framedHeight && card.contains(card.X, y) {
			return nil, false
		}
		rows = append(rows, y)
	}
	return rows, true
}

// formatMark returns the forms of the mark of a host's side, longest first, or nil if it needs none.
func (s *rowSides) formatMark(h *host) (forms []Line) {
	if s == nil || !s.needsMark(h) {
		return nil
	}

	texts, style := s.describeSide(h)
	for _, text := range texts {
		forms = append(forms, Line{{Text: " " + text + " ", Style: style}})
	}
	return forms
}

// needsMark reports whether a host's place in the picture fails to show its side.
func (s *rowSides) needsMark(h *host) bool {
	side := s.of[h.index]
	if side == noSide {
		return false
	}

	// Horizontal walls show the servers' sides. All clients are drawn above the first wall, so a client needs a mark
	// if it belongs to another side.
	if s.wallRows != nil {
		topSide := s.of[s.servers[0].index]
		return !slices.Contains(s.servers, h) && side != topSide
	}

	// Without walls every host is marked, unless the servers are all on one side. Then only the cut-off clients are.
	areServersSplit := !s.isWhole()
	return areServersSplit || side != s.largest
}

// describeSide returns the words for a host's side, longest first. Those of the largest side and of clients
// are quiet.
func (s *rowSides) describeSide(h *host) ([]string, Style) {
	side := s.of[h.index]
	names := s.namesOn(side)
	isServer := slices.Contains(s.servers, h)
	alarm := s.style | Filled | Bold

	if isAlone := len(names) == 0 || (isServer && len(names) == 1); isAlone {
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
	reached := s.namesOn(side)
	var others []string
	for _, h := range s.servers {
		if s.of[h.index] != side {
			others = append(others, h.name)
		}
	}

	short := reached[0] + "'s side"
	if len(others) < len(reached) {
		return []string{"cannot reach " + strings.Join(others, " "), short}
	}
	return []string{"reaches only " + strings.Join(reached, " "), short}
}

// namesOn returns the names of the servers on a side.
func (s *rowSides) namesOn(side byte) (names []string) {
	for _, h := range s.servers {
		if s.of[h.index] == side {
			names = append(names, h.name)
		}
	}
	return names
}

// isWhole reports whether all servers are on one side.
func (s *rowSides) isWhole() bool { return len(s.namesOn(s.largest)) == len(s.servers) }

// addRowWalls draws the lines between the sides. Where the cards touch, a line takes the free part of the
// upper one's bottom edge. The clients' trunk passes at the left.
func (f *frame) addRowWalls() {
	s, gutter := f.rowSides, f.plan.gutter
	if s == nil {
		return
	}
	for _, y := range s.wallRows {
		name, box := Line{{Text: s.describeWall(gutter.W - 4), Style: s.style | Bold}}, f.boxes[s.servers[0].index]
		f.addMark(Mark{Text: Text{gutter.X + (gutter.W-name.Width())/2, y, name}})
		for x := gutter.X + 1; x < box.X+box.W; x++ {
			if !slices.ContainsFunc(f.pic.Cards, func(c Card) bool { return c.usesBottomEdge(x, y) }) {
				f.pic.Walls = append(f.pic.Walls, Wall{x, y, Left | Right, s.style})
			}
		}
	}
}

// describeWall returns the label of the line between the sides of a partition. It names the servers that are cut
// off if they form a single minority and the text fits into a width.
func (s *rowSides) describeWall(width int) string {
	var minority []string
	for _, h := range s.servers {
		if s.of[h.index] != s.largest {
			minority = append(minority, h.name)
		}
	}
	if text := " partition: " + strings.Join(minority, " ") + " cut off "; !s.lacksSingleMinority && Width(text) <= width {
		return text
	}
	return " partition "
}

// usesBottomEdge reports whether a cell has text or the timer's bar of the card's bottom edge.
func (c *Card) usesBottomEdge(x, y int) bool {
	covers := func(t Text) bool { return Rect{t.X, t.Y, t.Line.Width(), 1}.contains(x, y) }
	isTimer := x > c.X && float64(x-c.X-1) < c.Timer
	return c.contains(x, y) && (isTimer || covers(c.Footer.Text) || slices.ContainsFunc(c.Texts, covers))
}

// areSeparated reports whether two servers in rows are on different sides of a partition.
func (f *frame) areSeparated(a, b *host) bool {
	if f.sides == nil || f.plan.shape != rowShape || f.isClientGroup(a.group) || f.isClientGroup(b.group) {
		return false
	}
	return f.sides[a.index] != f.sides[b.index] && f.sides[a.index] != 0 && f.sides[b.index] != 0
}

// leavesMajority reports whether a link leads from the largest side of a partition between rows to another.
func (f *frame) leavesMajority(from, to *host) bool {
	return f.areSeparated(from, to) && f.rowSides.of[from.index] == f.rowSides.largest
}
