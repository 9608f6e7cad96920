package network

import (
	"slices"

	"synod/engine"
)

// cutMatrix holds which directed links are cut.
type cutMatrix struct {
	hosts int
	cut   []bool
}

func (m cutMatrix) has(from, to *host) bool { return m.cut[from.index*m.hosts+to.index] }

func (n *Network) newCutMatrix() cutMatrix {
	return cutMatrix{len(n.hosts), make([]bool, len(n.hosts)*len(n.hosts))}
}

func (n *Network) cutsOf(w *engine.World) cutMatrix {
	m := n.newCutMatrix()
	for _, link := range w.Cuts() {
		m.cut[n.byID[engine.NodeID(link[0])].index*m.hosts+n.byID[engine.NodeID(link[1])].index] = true
	}
	return m
}

// sidesOf numbers the connected parts of the network from 1, by host. Clients forward nothing, so
// they connect no parts. A client that reaches several parts has side 0.
func (n *Network) sidesOf(cuts cutMatrix) []byte {
	sides, count := make([]byte, len(n.hosts)), byte(0)
	isClient := func(h *host) bool { return n.sys.Role(h.nodes[0]).Client }
	reaches := func(a, b *host) bool { return !isClient(b) && (!cuts.has(a, b) || !cuts.has(b, a)) }
	var fill func(h *host)
	fill = func(h *host) {
		sides[h.index] = count
		for _, other := range n.hosts {
			if sides[other.index] == 0 && reaches(h, other) {
				fill(other)
			}
		}
	}
	for _, h := range n.hosts {
		if sides[h.index] == 0 && !isClient(h) {
			count++
			fill(h)
		}
	}
	for _, h := range n.hosts {
		if !isClient(h) {
			continue
		}
		var reached []byte
		for _, other := range n.hosts {
			if reaches(h, other) && !slices.Contains(reached, sides[other.index]) {
				reached = append(reached, sides[other.index])
			}
		}
		if len(reached) == 0 && count > 0 {
			count++
			sides[h.index] = count
		} else if len(reached) == 1 {
			sides[h.index] = reached[0]
		}
	}
	return sides
}

// noSide is the side of a client that reaches several parts of a partitioned network.
const noSide = 0

// loneCuts returns the cut links that no wall stands for. A link that is cut both ways is listed once.
func (f *facts) loneCuts(sides []byte) (links [][2]*host) {
	for _, a := range f.hosts {
		for _, b := range f.hosts {
			sameSide := sides[a.index] == sides[b.index] || sides[a.index] == 0 || sides[b.index] == 0
			if sameSide && f.cuts.has(a, b) && (a.index < b.index || !f.cuts.has(b, a)) {
				links = append(links, [2]*host{a, b})
			}
		}
	}
	return links
}
