package network

import "math"

// room tracks which cells are still free.
type room struct {
	w, h int
	run  []uint16 // for each cell, the number of free cells from it to the right
}

func newRoom(w, h int) *room {
	r := &room{w, h, make([]uint16, w*h)}
	for y := range h {
		for x := range w {
			r.run[y*w+x] = uint16(w - x)
		}
	}
	return r
}

// isFree reports whether width cells from (x, y) are inside the picture and free.
func (r *room) isFree(x, y, width int) bool {
	return x >= 0 && y >= 0 && x < r.w && y < r.h && int(r.run[y*r.w+x]) >= width
}

// take marks the cells of a rectangle as used.
func (r *room) take(b Rect) { r.set(b, 0) }

// release marks the cells of a rectangle as free.
func (r *room) release(b Rect) { r.set(b, 1) }

func (r *room) set(b Rect, free uint16) {
	first, end := max(0, b.X), min(r.w, b.X+b.W)
	for y := max(0, b.Y); y < min(r.h, b.Y+b.H); y++ {
		row := r.run[y*r.w : (y+1)*r.w]
		for x := end - 1; x >= 0 && (x >= first || row[x] != 0); x-- {
			row[x] = 1
			if x >= first {
				row[x] = free
			}
			if row[x] != 0 && x+1 < r.w {
				row[x] += row[x+1]
			}
		}
	}
}

// spot is a free place for a text near a path.
type spot struct {
	x, y  int
	point int // the point of the path that it touches
	cost  float64
}

// search limits and weighs the places that findOnPath considers.
type search struct {
	reach    int     // in points along the path
	rows     int     // how far above or below the path
	stepCost float64 // for each point along the path
	rowCost  float64
	// align is the part of the text that should lie on the path: 0 its start, 0.5 its middle, 1 its end.
	align float64
}

var (
	anywhereOnLink = search{reach: math.MaxInt16, rows: 1, stepCost: 0.35, rowCost: 9, align: 0.5}
	besideLink     = search{reach: math.MaxInt16, rows: 4, stepCost: 0.35, rowCost: 9, align: 0.5}
	atPosition     = search{reach: 2, rows: 1, stepCost: 0.35, rowCost: 9, align: 0.5}
)

const (
	shiftCost    = 0.8 // for each cell by which a text is off its alignment
	touchingCost = 5.0 // for a text that touches its neighbour
)

// findOnPath returns the best free place for a text of a width near a point of a path.
func (r *room) findOnPath(path Path, point, width int, s search) (best spot, found bool) {
	best.cost = math.Inf(1)
	for distance := 0; distance <= min(s.reach, len(path)) && float64(distance)*s.stepCost < best.cost; distance++ {
		for _, i := range [2]int{point - distance, point + distance} {
			if i < 0 || i >= len(path) {
				continue
			}
			x, y := path[i].Cell()
			for dy := -s.rows; dy <= s.rows; dy++ {
				r.improveSpot(&best, spot{x, y + dy, i, float64(distance)*s.stepCost + float64(abs(dy))*s.rowCost}, width, s.align)
			}
		}
	}
	return best, !math.IsInf(best.cost, 1)
}

// improveSpot replaces best if a text that covers the cell of at is better.
func (r *room) improveSpot(best *spot, at spot, width int, align float64) {
	if at.cost >= best.cost || !r.isFree(at.x, at.y, 1) {
		return
	}
	for shift := range width {
		x, cost := at.x-shift, at.cost+math.Abs(float64(shift)-align*float64(width-1))*shiftCost
		if cost >= best.cost || !r.isFree(x, at.y, width) {
			continue
		}
		if !r.isFree(x-1, at.y, width+2) {
			cost += touchingCost
		}
		if cost < best.cost {
			*best = spot{x, at.y, at.point, cost}
		}
	}
}

// findNear returns the free place for a text of a width whose middle is nearest to a cell.
func (r *room) findNear(cx, cy, width int) (best spot, found bool) {
	best.cost = math.Inf(1)
	for y := range r.h {
		for x := 0; x < r.w && float64(3*abs(y-cy)) < best.cost; x++ {
			if cost := float64(abs(x+width/2-cx) + 3*abs(y-cy)); cost < best.cost && r.isFree(x, y, width) {
				best = spot{x: x, y: y, cost: cost}
			}
		}
	}
	return best, !math.IsInf(best.cost, 1)
}

// angleAt returns the direction of the path around a point.
func (p Path) angleAt(point int) float64 {
	const span = 6
	from, to := p[max(0, point-span)], p[min(len(p)-1, point+span)]
	return math.Atan2(to.Y-from.Y, to.X-from.X)
}

// arrowFor returns the arrowhead that points in a direction. ASCII has no diagonal ones.
func arrowFor(angle float64, ascii bool) string {
	if ascii {
		return [...]string{"▶", "▼", "◀", "▲"}[int(math.Round(angle/(math.Pi/2))+4)%4]
	}
	return [...]string{"▶", "↘", "▼", "↙", "◀", "↖", "▲", "↗"}[int(math.Round(angle/(math.Pi/4))+8)%8]
}
