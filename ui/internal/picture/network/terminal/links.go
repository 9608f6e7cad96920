package terminal

import (
	"math"
	"slices"

	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/network"
)

// lightLines and heavyLines are the box-drawing characters for each set of arms.
var (
	lightLines = [16]string{" ", "─", "─", "─", "│", "╯", "╰", "┴", "│", "╮", "╭", "┬", "│", "┤", "├", "┼"}
	heavyLines = [16]string{" ", "━", "━", "━", "┃", "┛", "┗", "┻", "┃", "┓", "┏", "┳", "┃", "┫", "┣", "╋"}
)

// brailleBits holds the bit of each dot of a braille character, by column and row.
var brailleBits = [2][4]uint8{{0x01, 0x02, 0x04, 0x40}, {0x08, 0x10, 0x20, 0x80}}

var brailleText = func() (texts [256]string) {
	for bits := range texts {
		texts[bits] = string(rune(0x2800 + bits))
	}
	return texts
}()

// brokenSpacing is the distance between the dots of a broken link.
const brokenSpacing = 4

// linkCell is what the links have put into one cell. It has one colour, so of two links the heavier
// one takes it.
type linkCell struct {
	dots   uint8
	arms   network.Arms
	weight network.Weight
	works  bool   // a link of its trunk which is not broken passes through
	trunk  uint16 // of the link that has drawn the arms; a number keeps the cells small
}

// linkPainter draws links in ascending order of weight, and merges those that share a cell.
type linkPainter struct {
	w, h  int
	cells []linkCell

	link   *network.Link
	trunk  uint16 // the number of the link's trunk
	canvas *canvas.Canvas
	style  canvas.Style
}

func drawLinks(c *canvas.Canvas, pic *network.Picture) {
	p := &linkPainter{w: pic.W, h: pic.H, cells: make([]linkCell, pic.W*pic.H)}
	trunks := []string{""}
	for i := range pic.Links {
		l := &pic.Links[i]
		if !slices.Contains(trunks, l.Trunk) {
			trunks = append(trunks, l.Trunk)
		}
		p.trunk = uint16(slices.Index(trunks, l.Trunk))
		p.link, p.canvas, p.style = l, c, Style(l.Style)
		if l.From != "" {
			p.canvas = c.WithTarget(network.Target{Host: l.From, Peer: l.To})
		}
		if l.Weight > network.Recent {
			p.style = p.style.Bold() // for a theme without colours
		}
		switch {
		case l.Square:
			p.drawElbows()
		case pic.UsesBoxDrawing:
			p.drawSlopes()
		default:
			p.drawBraille()
		}
	}
}

// claimCell returns a cell, cleared of lighter links, or nil if it is outside the picture.
func (p *linkPainter) claimCell(x, y int) *linkCell {
	if x < 0 || y < 0 || x >= p.w || y >= p.h {
		return nil
	}
	cell := &p.cells[y*p.w+x]
	if cell.weight < p.link.Weight {
		lighter := *cell
		*cell = linkCell{weight: p.link.Weight}
		if p.link.Square && lighter.trunk == p.trunk { // a junction keeps its shape
			cell.arms, cell.works, cell.trunk = lighter.arms, lighter.works, lighter.trunk
		}
	}
	return cell
}

func (p *linkPainter) drawBraille() {
	for i, at := range p.link.Path {
		if !p.link.Broken || i%brokenSpacing == 0 {
			p.addDot(at)
		}
	}
}

func (p *linkPainter) addDot(at network.Point) {
	x, y := at.Cell()
	if cell := p.claimCell(x, y); cell != nil {
		cell.dots |= brailleBits[int(at.X)&1][int(at.Y)&3]
		p.canvas.Put(x, y, brailleText[cell.dots], p.style)
	}
}

// drawElbows draws a link of right angles.
func (p *linkPainter) drawElbows() {
	var arms network.Arms
	x, y := p.link.Path[0].Cell()
	for _, at := range p.link.Path[1:] {
		nextX, nextY := at.Cell()
		out, in := network.Right, network.Left
		switch {
		case nextX < x:
			out, in = in, out
		case nextY > y:
			out, in = network.Down, network.Up
		case nextY < y:
			out, in = network.Up, network.Down
		case nextX == x:
			continue
		}
		p.addArms(x, y, arms|out)
		x, y, arms = nextX, nextY, in
	}
	p.addArms(x, y, arms)
}

// addArms draws one cell of a link. Links of one trunk join. Where others cross, one of them has a gap, so
// that the crossing does not look like a junction: between rows the horizontal one, and else the vertical.
func (p *linkPainter) addArms(x, y int, arms network.Arms) {
	const vertical = network.Up | network.Down
	isTrunk := p.link.Port != nil
	if isTrunk && arms&vertical == 0 && p.hasOtherTrunk(x, y) {
		return
	}
	cell := p.claimCell(x, y)
	switch {
	case cell == nil:
		return
	case cell.trunk == p.trunk:
		arms |= cell.arms
	case !isTrunk && arms == vertical && cell.arms&^vertical != 0:
		return
	}

	// A wire that a working link shares stays solid. Only a choice dashes it, since a row's link may be cut one way.
	isChosenInRow := isTrunk && p.link.Style == network.Select
	cell.works = !p.link.Broken || (cell.works && cell.trunk == p.trunk && !isChosenInRow)
	cell.arms, cell.trunk = arms, p.trunk
	text := lightLines[arms]
	switch {
	case arms&vertical != 0:
	case !cell.works:
		text = "╌"
	case len(p.link.Port) > 1 && y == int(p.link.Port[0].Y)/4:
		text = heavyLines[arms]
	}
	p.canvas.Put(x, y, text, p.style)
}

// hasOtherTrunk reports whether the vertical line of another trunk passes through a cell.
func (p *linkPainter) hasOtherTrunk(x, y int) bool {
	if x < 0 || y < 0 || x >= p.w || y >= p.h {
		return false
	}
	cell := &p.cells[y*p.w+x]
	return cell.trunk != p.trunk && cell.arms&(network.Up|network.Down) != 0
}

// drawSlopes draws a slanting link without braille: strokes where it is steep or level, and dots in
// between, where strokes would form a staircase.
func (p *linkPainter) drawSlopes() {
	const span = 4
	path := p.link.Path
	for i, at := range path {
		from, to := path[max(0, i-span)], path[min(len(path)-1, i+span)]
		dx, dy := to.X-from.X, to.Y-from.Y
		slope, text := math.Abs(dy)/max(math.Abs(dx), 0.01), "·"
		steep := slope > 1
		switch {
		case p.link.Broken:
		case slope < 0.05:
			text = "─"
		case slope > 4:
			text = "│"
		case steep && dx*dy > 0:
			text = "╲"
		case steep:
			text = "╱"
		}
		// Each row of a steep link has one character, and every other column of a shallow one.
		x, y := at.Cell()
		switch {
		case steep && int(at.Y)&3 != 1, p.link.Broken && steep && y%2 != 0:
		case !steep && text == "·" && (int(at.X)&3 != 0 || (p.link.Broken && x%4 != 0)):
		case p.claimCell(x, y) != nil:
			p.canvas.Put(x, y, text, p.style)
		}
	}
}
