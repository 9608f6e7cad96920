package network

import "math"

const (
	// minHeight and maxHeight bound the heights that Heights considers.
	minHeight, maxHeight = 8, 32
	// The costs above the best arrangement's that count as acceptable, and as no visible difference.
	acceptableCost, negligibleCost = 3.5, 0.5
	// smallHeight is the picture of an 80x24 terminal. It is enough unless it costs more than tolerableCost.
	smallHeight, tolerableCost = 16, 25
)

// Heights returns the fewest rows in which a picture of width w shows about as much as a tall one,
// and the rows beyond which it gains nothing.
func (n *Network) Heights(w int) (least, ideal int) {
	if known, ok := n.heights[w]; ok {
		return known[0], known[1]
	}
	a := &arranger{Network: n, w: max(w, 0), wraps: wrapCache{}}
	if a.needsRows() {
		least, ideal = a.rowHeights()
	} else {
		least, ideal = a.searchHeights()
	}
	if n.heights == nil || len(n.heights) == maxPlans {
		n.heights = map[int][2]int{}
	}
	n.heights[w] = [2]int{least, ideal}
	return least, ideal
}

// searchHeights finds the results of Heights by comparing the best arrangement of each height.
func (a *arranger) searchHeights() (least, ideal int) {
	var costs [maxHeight + 1]float64
	best := math.Inf(1)
	for a.h = minHeight; a.h <= maxHeight; a.h++ {
		costs[a.h] = a.chooseBest().cost
		best = min(best, costs[a.h])
	}
	for h := maxHeight; h >= minHeight; h-- {
		if costs[h] <= best+acceptableCost {
			least = h
		}
		if costs[h] <= best+negligibleCost {
			ideal = h
		}
	}
	ideal++
	if costs[smallHeight] <= best+tolerableCost {
		least = min(least, smallHeight)
	}
	return least, ideal
}
