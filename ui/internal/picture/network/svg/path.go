package svg

import (
	"math"
	"strings"

	"synod/ui/internal/picture/network"
)

// dotSize is the size of a dot in pixels.
const dotSize = CellWidth / 2.0

// tolerance is how far, in dots, a simplified path may stray from the original.
const tolerance = 0.04

// pathData returns a path in the syntax of the d attribute, with as few points as it needs.
func pathData(path network.Path) string {
	var b strings.Builder
	write := func(verb string, at network.Point) {
		b.WriteString(verb + number(at.X*dotSize) + " " + number(at.Y*dotSize))
	}
	write("M", path[0])
	simplify(path, func(at network.Point) { write("L", at) })
	return b.String()
}

// roundedPathData is pathData for a path of right angles. Its corners are round, which tells a junction
// from a crossing.
func roundedPathData(path network.Path) string {
	const radius = 1.4 // in dots
	corners := path[:1:1]
	simplify(path, func(at network.Point) { corners = append(corners, at) })
	format := func(at network.Point) string { return number(at.X*dotSize) + " " + number(at.Y*dotSize) }
	towards := func(from, to network.Point) network.Point {
		share := min(0.5, radius/math.Hypot(to.X-from.X, to.Y-from.Y))
		return network.Point{X: from.X + share*(to.X-from.X), Y: from.Y + share*(to.Y-from.Y)}
	}
	d := "M" + format(corners[0])
	for i := 1; i < len(corners)-1; i++ {
		at := corners[i]
		d += "L" + format(towards(at, corners[i-1])) + "Q" + format(at) + " " + format(towards(at, corners[i+1]))
	}
	return d + "L" + format(corners[len(corners)-1])
}

// simplify emits the points after the first that the Ramer-Douglas-Peucker algorithm keeps.
func simplify(path network.Path, emit func(network.Point)) {
	first, last := path[0], path[len(path)-1]
	dx, dy := last.X-first.X, last.Y-first.Y

	// Find the point farthest from the chord. The cross product is its distance times the chord's length, so the
	// tolerance is scaled too.
	farthest := 0 // none is beyond the tolerance
	greatest := tolerance * math.Hypot(dx, dy)
	for i := 1; i < len(path)-1; i++ {
		if distance := math.Abs(dx*(path[i].Y-first.Y) - dy*(path[i].X-first.X)); distance > greatest {
			farthest, greatest = i, distance
		}
	}

	// A loop, such as the hash ring, has no chord to measure from.
	isLoop := len(path) > 2 && math.Hypot(dx, dy) < tolerance
	if isLoop {
		farthest = len(path) / 2
	}

	if farthest == 0 {
		emit(last)
		return
	}
	simplify(path[:farthest+1], emit)
	simplify(path[farthest:], emit)
}
