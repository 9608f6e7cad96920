package network

import (
	"math"
	"slices"
)

// room tracks which cells are still free.
type room struct {
	w, h int
	run  []uint16 // for each cell, the number of free cells from it to the right
}

// newRoom returns a map of free space for an empty picture of w by h cells. Each cell stores the length of the run of
// free cells that starts there, so that one lookup shows whether a text fits.
func newRoom(w, h int) *room {
	emptyRow := make([]uint16, max(0, w))
	for x := range emptyRow {
		emptyRow[x] = uint16(w - x) // free up to the right edge
	}
	return &room{w: w, h: h, run: slices.Repeat(emptyRow, max(0, h))}
}

// isFree reports whether width cells from (x, y) are inside the picture and free.
func (r *room) isFree(x, y, width int) bool {
	return x >= 0 && y >= 0 && x < r.w && y < r.h && int(r.run[y*r.w+x]) >= width
}

// take marks the cells of a rectangle as used.
func (r *room) take(b Rect) {
	first, end := max(0, b.X), min(r.w, b.X+b.W)
	for y := max(0, b.Y); y < min(r.h, b.Y+b.H); y++ {
		row := r.run[y*r.w : (y+1)*r.w]
		for x := end - 1; first < end && x >= 0 && (x >= first || row[x] != 0); x-- {
			row[x] = uint16(max(0, first-x))
		}
	}
}

// clone returns an independent copy.
func (r *room) clone() *room { return &room{r.w, r.h, slices.Clone(r.run)} }

// findOnPath returns the free place for a short text that is nearest to a point of a path.
func (r *room) findOnPath(path Path, point, width int) (at cell, found bool) {
	for distance := range len(path) {
		for _, i := range [2]int{point - distance, point + distance} {
			if i < 0 || i >= len(path) {
				continue
			}
			x, y := path[i].Cell()
			if r.isFree(x-width/2, y, width) {
				return cell{x - width/2, y}, true
			}
		}
	}
	return cell{}, false
}

// acceptAnyPlace is the filter for findNear when any free place will do.
func acceptAnyPlace(Rect) bool { return true }

// findNear returns the free place for a text of a width whose middle is nearest to a cell. If accept is
// not nil, it must accept the place.
func (r *room) findNear(cx, cy, width int, accept func(Rect) bool) (best cell, found bool) {
	least := math.MaxInt
	for y := range r.h {
		for x := 0; x < r.w && 3*abs(y-cy) < least; x++ {
			cost := abs(x+width/2-cx) + 3*abs(y-cy)
			if cost < least && r.isFree(x, y, width) && (accept == nil || accept(Rect{x, y, width, 1})) {
				best, least = cell{x, y}, cost
			}
		}
	}
	return best, least < math.MaxInt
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
