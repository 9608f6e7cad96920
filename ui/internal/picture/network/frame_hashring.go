package network

import (
	"math"
	"slices"

	"synod/engine"
)

// This file draws the hash ring beside the rows, or as one line above them.

const (
	// A picture needs minCircleScreen columns and minCircleHeight rows for a circle.
	minCircleScreen, minCircleHeight = 76, 12
	minCircleWidth, maxCircleWidth   = 22, 44
	// hashRingName leaves the ring out if it is in a Hidden.
	hashRingName = "ring"
)

// formatRingNode returns the name of a node on the hash ring, with a red cross if the node is known to be down.
func (f *frame) formatRingNode(id engine.NodeID, style Style) Span {
	name := f.displayName(id)

	seesCrashes := !f.isLocalView()  // one node cannot tell whether another has crashed
	isInCluster := f.byID[id] != nil // the protocol supplies the ring, and could name any node
	if seesCrashes && isInCluster && !f.World.Up(id) {
		return Span{Text: "✗" + name, Style: Danger | Bold}
	}
	return Span{Text: name, Style: style}
}

func (f *frame) formatRingNodes(label string, ids []engine.NodeID, style Style) Line {
	if len(ids) == 0 {
		return nil
	}
	line := Line{{Text: label, Style: Muted}}
	for _, id := range ids {
		line = append(line, Span{Text: " "}, f.formatRingNode(id, style))
	}
	return line
}

// addHashRing draws the ring as a circle if the plan has room for one, and otherwise as a line of text, such as
// "◆ cart → A B C".
func (f *frame) addHashRing() {
	ring := f.hashRing
	if ring == nil {
		return
	}
	key := Line{{Text: "◆ " + truncateText(f.displayText(ring.Key), maxEntryWidth), Style: Plain | Bold}}
	if ring.Key == "" {
		key = Line{{Text: "no key yet", Style: Muted}}
	}

	if f.plan.hasRingCircle() {
		f.addCircle(key)
		return
	}

	replicas := f.formatRingNodes(" →", ring.Replicas, Plain|Bold)
	fallbacks := f.formatRingNodes(" → "+f.fallbackWord(), ring.Fallbacks, Select|Bold)
	line := slices.Concat(key, replicas, fallbacks)

	// The line starts above the cards. If it is too long for that, it moves left into the gutter.
	box := f.plan.banner
	leftmost := f.plan.gutter.X + 1
	rightAligned := f.plan.w - line.Width()
	x := max(leftmost, min(box.X, rightAligned))
	f.addMark(Mark{Text: Text{x, box.Y, line.truncate(f.plan.w - x)}})
}

// circleLayout is the size of the hash ring's circle, and the y of each of its parts.
type circleLayout struct {
	radius                   int // in rows
	titleY, centreY, legendY int
}

// layOutCircle centres a title, the largest circle that fits, and a legend in box, one below the other.
func layOutCircle(box Rect, legendRows int) circleLayout {
	const (
		titleRows       = 1
		centreRows      = 1 // the circle has radius rows above its centre row, and as many below
		gapRows         = 1 // between the circle and the legend
		usualLegendRows = 3 // a fixed allowance, so that the circle does not move when the legend changes
		marginColumns   = 4
		columnsPerRow   = 2 // a cell is twice as high as it is wide
	)

	diameterByWidth := (box.W - marginColumns) / columnsPerRow
	diameterByHeight := box.H - titleRows - centreRows - usualLegendRows
	radius := min(diameterByWidth, diameterByHeight) / 2

	rowsAboveLegend := titleRows + 2*radius + centreRows + gapRows
	margin := max(0, box.H-rowsAboveLegend-usualLegendRows) / 2
	isTooTall := rowsAboveLegend+max(usualLegendRows, legendRows) > box.H
	if isTooTall {
		rowsAboveLegend -= gapRows
	}

	top := box.Y + margin
	return circleLayout{radius: radius, titleY: top, centreY: top + titleRows + radius, legendY: top + rowsAboveLegend}
}

// addCircle draws the hash ring with a title above it, the key in its middle and the legend below.
func (f *frame) addCircle(key Line) {
	const dotsPerRow = 4 // the circle is measured in braille dots

	box := f.plan.circle
	legend := f.formatRingLegend(box.W)
	layout := layOutCircle(box, len(legend))
	addCentred := func(y int, line Line) {
		indent := (box.W - line.Width() + 1) / 2 // rounded up
		f.addMark(Mark{Text: Text{box.X + indent, y, line}})
	}

	addCentred(layout.titleY, Line{{Text: "HASH RING", Style: Muted}})

	middle := cell{box.X + box.W/2, layout.centreY}
	ring := &circle{frame: f, centre: middle.centre(), radius: float64(layout.radius * dotsPerRow)}
	ring.draw()
	addCentred(layout.centreY, key)

	for i, line := range legend {
		addCentred(layout.legendY+i, line)
	}
}

// formatRingLegend lists the replicas, the fallbacks and the ring's note, wrapped to a width.
func (f *frame) formatRingLegend(width int) (legend []Line) {
	ring := f.hashRing
	for _, line := range []Line{
		f.formatRingNodes("replicas", ring.Replicas, Plain|Bold),
		f.formatRingNodes(f.fallbackWord(), ring.Fallbacks, Select|Bold),
		{{Text: f.displayText(ring.Note), Style: Muted}},
	} {
		if line.Width() > 0 {
			legend = append(legend, line.wrap(width)...)
		}
	}
	return legend
}

// circle is the hash ring at its place in the picture.
type circle struct {
	*frame
	centre Point
	radius float64
}

// pointAt returns the point at a fraction of the ring, and at a distance from the line in dots.
func (c *circle) pointAt(at, outwards float64) Point {
	sin, cos := math.Sincos(2 * math.Pi * at)
	return Point{c.centre.X + (c.radius+outwards)*sin, c.centre.Y - (c.radius+outwards)*cos}
}

// addArc draws the ring clockwise between two fractions.
func (c *circle) addArc(from, to float64, style Style, weight Weight) {
	length := math.Mod(to-from+2, 1)
	if weight == Idle {
		length = 1
	}
	steps := 1 + int(length*2*math.Pi*c.radius)
	path := make(Path, steps+1)
	for i := range path {
		path[i] = c.pointAt(from+length*float64(i)/float64(steps), 0)
	}
	c.pic.Links = append(c.pic.Links, Link{Route: Route{Path: path}, Style: style, Weight: weight})
}

// The values of the parameter important of addLabel and addToken.
const (
	importantLabel = true
	minorLabel     = false
)

// addLabel writes a text at a fraction of the ring. If that place is taken, an important one moves outside
// or inside the line, and any other becomes a dot.
func (c *circle) addLabel(at float64, text Span, target Target, important bool) {
	place := func(outwards float64, text Span, free *room) bool {
		x, y := c.pointAt(at, outwards).Cell()
		width := Width(text.Text)
		x = max(c.plan.circle.X, min(x-width/2, c.plan.w-width))
		return free.isFree(x, y, width) && c.addMark(Mark{Text: Text{x, y, Line{text}}, Target: target})
	}
	if !important {
		if !place(0, text, c.reserved) {
			place(0, Span{Text: "•", Style: Muted}, c.room)
		}
		return
	}
	for _, free := range []*room{c.reserved, c.room} {
		for _, outwards := range []float64{0, 4, -4, -8, 8} {
			if place(outwards, text, free) {
				return
			}
		}
	}
}

// draw adds the hash ring with its key and its nodes. Names compete for room, so the important ones come first.
func (c *circle) draw() {
	ring := c.hashRing
	start := max(0, slices.IndexFunc(ring.Tokens, func(t engine.Token) bool { return t.At >= ring.At }))
	tokens := slices.Concat(ring.Tokens[start:], ring.Tokens[:start]) // clockwise from the key
	c.addArc(0, 0, Faint, Idle)                                       // the whole circle

	c.addKeyMark()
	labelled := c.drawPreferenceList(tokens)

	// A node that has just joined takes over the arc before each of its tokens.
	for i, t := range tokens {
		if !t.New {
			continue
		}
		previous := tokens[(i+len(tokens)-1)%len(tokens)]
		c.addArc(previous.At, t.At, Good, Selected)
		if !labelled[i] {
			c.addToken(t, Good|Bold, importantLabel)
		}
	}

	for i, t := range tokens {
		if !t.New && !labelled[i] {
			c.addToken(t, Muted, minorLabel)
		}
	}
}

// addKeyMark marks the key's position on the ring, if there is a key.
func (c *circle) addKeyMark() {
	// A label reserves a margin around itself. That is undone here, so that a node's name may touch the mark.
	reserved := c.reserved.clone()
	if ring := c.hashRing; ring.Key != "" {
		c.addLabel(ring.At, Span{Text: "◆", Style: Plain | Bold}, Target{}, importantLabel)
	}
	c.reserved = reserved
}

// drawPreferenceList highlights the clockwise walk from the key to its replicas, and from there on to its fallback
// nodes. tokens are in that order. It returns which of them it has labelled.
//
// If the ring shows only one token of each node, the replicas need not be neighbours. The walk is then not drawn past
// a node that stores nothing, which would look like a replica that was skipped.
func (c *circle) drawPreferenceList(tokens []engine.Token) (labelled []bool) {
	ring := c.hashRing
	labelled = make([]bool, len(tokens))
	next := 0          // the first token that the walk has not passed
	reached := ring.At // its position on the ring
	isBystander := func(t engine.Token) bool {
		return !slices.Contains(ring.Replicas, t.Node) && !slices.Contains(ring.Fallbacks, t.Node)
	}

	walkTo := func(nodes []engine.NodeID, style Style) {
		missing := slices.Clone(nodes)
		start := next
		for offset := range tokens {
			i := (start + offset) % len(tokens)
			at := slices.Index(missing, tokens[i].Node)
			if at < 0 {
				continue
			}
			missing = slices.Delete(missing, at, at+1) // a node counts only at its first token

			if i >= next && !slices.ContainsFunc(tokens[next:i], isBystander) {
				c.addArc(reached, tokens[i].At, style, Trail)
			}
			c.addToken(tokens[i], style|Bold, importantLabel)
			labelled[i] = true
			next = max(next, i+1)
			reached = tokens[next-1].At
		}
	}

	walkTo(ring.Replicas, Plain)
	walkTo(ring.Fallbacks, Select)
	return labelled
}

func (c *circle) addToken(t engine.Token, style Style, important bool) {
	name, target := c.formatRingNode(t.Node, style), Target{}
	if Width(name.Text) == 1 {
		name.Text = " " + name.Text + " "
	}
	if h := c.byID[t.Node]; h != nil {
		target.Host = h.id
	}
	c.addLabel(t.At, name, target, important)
}
