package diagram

import (
	"strconv"
)

// Place lays the scene out within w by h, in the most spacious Density that fits and that the shared layout
// allows. The plan is taller than h if even the smallest size does not fit.
func (s *Scene) Place(r *Ruler, w, h int, on SharedLayout) *Plan {
	for size := max(0, on.Density); ; size++ {
		p := s.layOut(r, w, size, on)
		if p.H > h && (on.Top > 0 || on.RowHeights != nil) { // space reserved for other steps must not push content out
			p = s.layOut(r, w, size, SharedLayout{})
		}
		if p.H <= h || size >= Densest {
			return p.Plan
		}
	}
}

// ChooseSharedLayout returns the layout shared by the scenes of a run at width w, where scene i may be height(i)
// tall. It picks the most spacious size that fits nine in ten scenes.
func ChooseSharedLayout(r *Ruler, w int, all []*Scene, height func(i int) int) SharedLayout {
	var count [Densest + 1]int
	plans := make([]*Plan, len(all))
	for i, s := range all {
		plans[i] = s.Place(r, w, height(i), SharedLayout{})
		count[plans[i].Density]++
	}
	on := SharedLayout{}
	for fit := 0; on.Density <= Densest; on.Density++ {
		fit += count[on.Density]
		if fit*10 >= len(all)*9 {
			break
		}
	}
	for i, s := range all {
		p := plans[i]
		if p.Density != on.Density {
			p = s.layOut(r, w, on.Density, SharedLayout{}).Plan
		}
		if p.H > height(i) {
			continue
		}
		on.Top = max(on.Top, p.Top)
		for k, tall := range p.RowHeights {
			if k >= len(on.RowHeights) {
				on.RowHeights = append(on.RowHeights, 0)
			}
			on.RowHeights[k] = max(on.RowHeights[k], tall)
		}
	}
	return on
}

// Height returns the height of the scene at width w and size n.
func (s *Scene) Height(r *Ruler, w int, n Density) int { return s.layOut(r, w, n, SharedLayout{}).H }

// layout holds the working state while a Plan is built.
type layout struct {
	*Plan
	r          *Ruler
	s          *Scene
	size       sizeSpec
	w          int
	gridX      int // left edge of the grid
	gridWidth  int
	inboxX     int // left edge of each row's text and inbox
	inboxBelow bool
	texts      []textBlock // by row
}

// slot is the horizontal extent of the columns [from, to): a single column, or the oldest ones
// folded into one.
type slot struct{ from, to, x, w int }

func (sl *slot) isFolded() bool { return sl.to-sl.from > 1 }

// layOut lays the scene out at the given width and size, whatever height results. From the top, it has the rows of
// text, the grid of nodes, and a description of any partition. stage has lower bounds for the grid's position and
// for the heights of its rows.
func (s *Scene) layOut(r *Ruler, width int, size Density, stage SharedLayout) *layout {
	l := &layout{Plan: &Plan{Density: size, W: width, Scene: s}, r: r, s: s, size: sizes[size], w: width}
	l.divideWidth()

	l.texts = make([]textBlock, len(s.Rows)) // filled by measureRow
	l.RowHeights = make([]int, len(s.Rows))  // the height of each row
	for i := range s.Rows {
		l.RowHeights[i] = l.measureRow(i)
		if isInGrid := s.Rows[i].InGrid; isInGrid && i < len(stage.RowHeights) {
			l.RowHeights[i] = max(l.RowHeights[i], stage.RowHeights[i])
		}
	}

	l.Top = l.placeTextRows(0)
	y := l.placeGrid(max(l.Top, stage.Top))
	if partitionText := s.Partition; partitionText != "" {
		const outsideGrid = -1
		textWidth := r.ProseWidth
		for _, line := range Wrap(textWidth, partitionText, width-2*r.Margin) {
			l.add(Placed{Kind: StatusText, X: r.Margin, Y: y, W: textWidth(line), H: r.Line, Text: line, Row: outsideGrid, Col: outsideGrid})
			y += r.Line
		}
	}
	l.H = y

	// Mark the elements that the last step is about, and those that the narration mentions.
	for i := range l.Placed {
		element := &l.Placed[i]
		element.IsFocus = s.shouldEmphasize(element)
		element.IsMentioned = s.isNamed(element)
	}
	return l
}

// divideWidth places, from left to right, the names of the rows, the grid's columns, and the inboxes with each
// node's incoming messages. If too little room is left for the inboxes, each goes below its row.
func (l *layout) divideWidth() {
	ruler := l.r
	nameWidth := 0
	for i := range l.s.Rows {
		nameWidth = max(nameWidth, ruler.Text(l.s.Rows[i].Name))
	}
	l.gridX = ruler.Margin + nameWidth + ruler.Gap - 1
	l.placeColumns()

	minInboxWidth := ruler.MinInboxWidth
	l.inboxX = l.gridX + l.gridWidth + ruler.Margin
	l.inboxBelow = l.w-ruler.Margin-l.inboxX < minInboxWidth
	if l.inboxBelow {
		l.inboxX = l.gridX + ruler.Margin
	}
}

// placeTextRows places the rows above the grid, starting at y, and returns the y below them.
func (l *layout) placeTextRows(y int) int {
	if l.size.inline {
		return l.placeTextRowsInline(y)
	}
	for i := range l.s.Rows {
		if x := &l.s.Rows[i]; !x.InGrid {
			l.placeName(i, y)
			l.placeText(i, l.r.Margin+l.gridX-l.r.Margin, y)
			y += l.RowHeights[i]
		}
	}
	if y > 0 && l.size.padded {
		y += max(l.r.RowPadding, 1)
	}
	return y
}

// placeTextRowsInline is like placeTextRows, but puts as many whole rows on a line as fit.
func (l *layout) placeTextRowsInline(y int) int {
	x, tall := l.r.Margin, 0
	for i := range l.s.Rows {
		o := &l.s.Rows[i]
		if o.InGrid {
			continue
		}
		at := l.r.Text(o.Name) + l.r.ProseWidth(" ")
		wide := at + l.texts[i].width()
		if x > l.r.Margin && (x+wide > l.w-l.r.Margin || l.texts[i].lines > 1) {
			x, y, tall = l.r.Margin, y+tall, 0
		}
		l.add(Placed{Kind: Name, X: x, Y: y, W: l.r.Text(o.Name), H: l.r.Line, Text: o.Name, Row: i, Col: -1, Node: o.Nodes[0], Hue: o.Hue})
		l.placeText(i, x+at, y)
		x, tall = x+wide+l.r.Gap, max(tall, l.RowHeights[i])
		if l.texts[i].lines > 1 {
			x = l.w
		}
	}
	return y + tall
}

// placeGrid places the headings, the host rows and the footer, starting at y, and returns the y
// below them.
func (l *layout) placeGrid(y int) int {
	y += l.placeHeadings(y)
	ended := false
	for i := range l.s.Rows {
		x := &l.s.Rows[i]
		if !x.InGrid {
			continue
		}
		if x.IsNonVoting && !ended {
			ended = true
			y = l.placeFooter(y)
		}
		l.placeHost(i, y)
		y += l.RowHeights[i]
	}
	if !ended {
		y = l.placeFooter(y)
	}
	return y
}

func (l *layout) add(t Placed) { l.Placed = append(l.Placed, t) }

// placeHeadings places the column headings at y and returns their height.
func (l *layout) placeHeadings(y int) int {
	hasHeading := false
	for i, sl := range l.slots {
		c := &l.s.Cols[sl.to-1]
		text := c.Head
		if sl.isFolded() {
			text = foldedHeading(l.s.earlier + sl.to - sl.from)
		}
		if text == "" {
			continue
		}
		hasHeading = true
		at := Placed{
			Kind: ColumnHeading,
			X:    sl.x + l.r.Edge + l.r.BracketWidth,
			Y:    y,
			W:    sl.w - l.r.Edge - l.r.BracketWidth,
			H:    l.r.Line,
			Text: text,
			Row:  -1,
			Col:  sl.to - 1,
			Key:  c.Key,
			Hue:  l.s.columnHue(sl.to - 1),
		}
		l.add(at)
		sign := ""
		switch {
		case c.IsMentioned:
			sign = "▸"
		case c.FollowsLeft && i > 0:
			sign = "→"
		case c.IsConcurrent && i > 0:
			sign = "/"
		}
		if sign != "" {
			l.add(Placed{
				Kind: OrderSign,
				X:    sl.x,
				Y:    y,
				W:    l.r.Edge + l.r.BracketWidth - 1,
				H:    l.r.Line,
				Text: sign,
				Row:  -1,
				Col:  sl.to - 1,
				Key:  c.Key,
			})
		}
	}
	if !hasHeading {
		return 0
	}
	if x := l.gridX + l.gridWidth + l.r.Margin; l.s.AxisCaption != "" && x+l.r.ProseWidth(l.s.AxisCaption) <= l.w {
		l.add(Placed{Kind: AxisCaption, X: x, Y: y, W: l.r.ProseWidth(l.s.AxisCaption), H: l.r.Line, Text: l.s.AxisCaption, Row: -1, Col: -1})
	}
	return l.r.Line
}

// foldedHeading returns the heading of a folded slot: an ellipsis and the number of columns.
func foldedHeading(columns int) string { return "… " + strconv.Itoa(columns) }

// placeFooter places the decided values below their columns, starting at y, and returns the y below
// them.
func (l *layout) placeFooter(y int) int {
	most := 0
	l.FooterY = y
	for _, sl := range l.slots {
		if sl.isFolded() {
			continue
		}
		col := &l.s.Cols[sl.from]
		for k, f := range col.Foot {
			x := sl.x
			if !l.r.CentresValues { // align the text, not the star, with the values above
				x += l.r.Edge + l.r.BracketWidth - l.r.Text("★ ")
			}
			l.add(Placed{
				Kind:    Star,
				X:       x,
				Y:       y + k*l.r.Line,
				W:       sl.w,
				H:       l.r.Line,
				Text:    f.Text,
				Row:     -1,
				Col:     sl.from,
				Key:     col.Key,
				New:     f.New,
				Gone:    f.Gone,
				Differs: f.Differs,
			})
			l.placeConnector(sl, sl.from, f.Text, y)
		}
		most = max(most, len(col.Foot))
	}
	if l.size.inline {
		return y + most*l.r.Line
	}
	return y + max(1, most)*l.r.Line
}

func (l *layout) placeName(i, y int) {
	x := &l.s.Rows[i]
	l.add(Placed{
		Kind: Name,
		X:    l.r.Margin,
		Y:    y,
		W:    l.r.Text(x.Name),
		H:    l.r.Line,
		Text: x.Name,
		Row:  i,
		Col:  -1,
		Node: x.Nodes[0],
		Hue:  x.Hue,
	})
}

// frameHeight returns the height that a host's frame adds on each side.
func (l *layout) frameHeight() int {
	if l.size.framed {
		return l.r.Frame
	}
	return 0
}

// hostHeight returns the height of a host's lane, including its frame.
func (l *layout) hostHeight() int { return l.r.Lane + 2*l.frameHeight() }

// placeHost places row i of the grid at y.
func (l *layout) placeHost(i, y int) {
	x, tall := &l.s.Rows[i], l.hostHeight()
	lane := y + (tall-l.r.Lane)/2
	node := x.Nodes[0]
	if l.size.framed {
		l.add(Placed{Kind: Frame, X: l.gridX, Y: y, W: l.gridWidth, H: tall, Row: i, Col: -1, Node: node})
	}
	l.add(Placed{Kind: Lane, X: l.gridX, Y: lane, W: l.gridWidth, H: l.r.Lane, Row: i, Col: -1, Node: node})
	l.placeName(i, lane+(l.r.Lane-l.r.Line)/2)
	l.placeBounds(x, i, y, tall)
	l.placeValues(x, i, lane)
	lines := l.texts[i].lines * l.r.Line
	if l.inboxBelow {
		l.placeText(i, l.inboxX, y+tall)
	} else {
		l.placeText(i, l.inboxX, y+max(0, (tall-lines)/2))
	}
}

// placeBounds places the shaded columns and the walls of a row.
func (l *layout) placeBounds(x *Row, i, y, tall int) {
	lane := y + (tall-l.r.Lane)/2
	for _, sl := range l.slots {
		shut := true
		for c := sl.from; c < sl.to; c++ {
			shut = shut && x.Closed[c]
		}
		if shut {
			l.add(Placed{Kind: ClosedColumn, X: sl.x, Y: lane, W: sl.w, H: l.r.Lane, Row: i, Col: sl.to - 1, Node: x.Nodes[0]})
		}
	}
	for k := range x.Walls {
		wall := &x.Walls[k]
		l.add(Placed{
			Kind:    WallEdge,
			X:       l.Column(wall.At),
			Y:       y,
			W:       l.r.Edge,
			H:       tall,
			Row:     i,
			Col:     wall.At,
			Node:    x.Nodes[0],
			Wall:    wall,
			New:     wall.New,
			Differs: wall.Differs,
		})
	}
}

// placeValues places the values that a host holds. A folded slot shows only their count.
func (l *layout) placeValues(x *Row, i, lane int) {
	if x.IsHidden {
		l.placeUnknown(x, i, lane)
	}
	for _, sl := range l.slots {
		var last *Held
		n := 0
		for k := range x.Held {
			if h := &x.Held[k]; h.Col >= sl.from && h.Col < sl.to && !(sl.isFolded() && h.InFlight) {
				last = h
				n++
			}
		}
		if n+x.earlier > 0 && sl.isFolded() {
			text := "+" + strconv.Itoa(n+x.earlier)
			l.add(Placed{
				Kind: More,
				X:    sl.x + l.r.Edge + l.r.BracketWidth,
				Y:    lane + (l.r.Lane-l.r.Line)/2,
				W:    l.r.ProseWidth(text),
				H:    l.r.Line,
				Text: text,
				Row:  i,
				Col:  -1,
				Node: x.Nodes[0],
			})
			continue
		}
		if last != nil {
			l.add(Placed{
				Kind: Value, X: sl.x + l.r.Edge, Y: lane, W: sl.w - l.r.Edge, H: l.r.Lane, Text: last.Text,
				Row: i, Col: last.Col, Node: x.Nodes[0], Key: l.s.Cols[last.Col].Key, Held: last, New: last.New, Hue: last.Hue, Differs: last.Differs,
			})
		}
	}
}

// placeUnknown puts a "?" in each column of a host that is hidden by the local view.
func (l *layout) placeUnknown(x *Row, i, lane int) {
	put := func(at int) {
		l.add(Placed{
			Kind: More,
			X:    at,
			Y:    lane + (l.r.Lane-l.r.Line)/2,
			W:    l.r.ProseWidth("?"),
			H:    l.r.Line,
			Text: "?",
			Row:  i,
			Col:  -1,
			Node: x.Nodes[0],
		})
	}
	n := len(l.Placed)
	for _, sl := range l.slots {
		if l.s.Cols[sl.to-1].Head != "" {
			put(sl.x + l.r.Edge + l.r.BracketWidth)
		}
	}
	if len(l.Placed) == n {
		put(l.gridX + 1 + l.r.Edge + l.r.BracketWidth)
	}
}

// placeConnector places the line that joins neighbouring hosts that hold a decided value, and the
// last host to the star. It never touches a host that lacks the value.
func (l *layout) placeConnector(sl slot, c int, text string, foot int) {
	from, free := -1, true
	for _, t := range l.Placed {
		if t.Kind != Lane || l.s.Rows[t.Row].IsNonVoting {
			continue
		}
		if !l.s.Rows[t.Row].holdsValue(c, text) {
			from = -1
			continue
		}
		if from >= 0 {
			l.placeConnectorSegment(sl, c, text, from, t.Y, l.frameHeight(), free)
		}
		from = t.Y + t.H
		free = !l.inboxBelow || l.texts[t.Row].lines == 0
	}
	if from >= 0 {
		l.placeConnectorSegment(sl, c, text, from, foot, 0, free)
	}
}

// placeConnectorSegment places the part of a connector between from and to. Unless free, text lies
// in between, and the line only crosses the frames at both ends.
func (l *layout) placeConnectorSegment(sl slot, c int, text string, from, to, frame int, free bool) {
	if !free {
		l.placeConnectorSegment(sl, c, text, from, from+l.frameHeight(), 0, true)
		l.placeConnectorSegment(sl, c, text, to-frame, to, 0, true)
		return
	}
	x := sl.x + l.r.Edge + l.r.BracketWidth + l.r.Text(text)/2
	if l.r.CentresValues {
		x = sl.x + (sl.w+l.r.Edge)/2
	}
	if to > from {
		l.add(Placed{Kind: Join, X: x, Y: from, W: 1, H: to - from, Row: -1, Col: c, Key: l.s.Cols[c].Key})
	}
}

// holdsValue reports whether the host holds text in column c, ignoring previews and forgotten values.
func (r *Row) holdsValue(c int, text string) bool {
	for _, h := range r.Held {
		if h.Col == c && h.Text == text && !h.InFlight && !h.Gone {
			return true
		}
	}
	return false
}

// columnHue returns the colour of a column's heading: that of the ballot's proposer, or 0.
func (s *Scene) columnHue(c int) int {
	if s.sys == nil {
		return 0
	}
	for _, x := range s.Rows {
		for _, id := range x.Nodes {
			if n := len(s.Cols[c].Key) - len(id); x.Hue > 0 && n > 0 && s.Cols[c].Key[n-1:] == "."+string(id) {
				return x.Hue
			}
		}
	}
	return 0
}
