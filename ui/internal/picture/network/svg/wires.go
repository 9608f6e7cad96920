package svg

import (
	"fmt"

	"synod/ui/internal/picture/network"
)

// Wires returns an invisible path for the route of each chip, from its sender to its receiver. A page that plays a run
// draws it bit by bit, because on a phone a label has hardly any room to move. Its attribute data-wire has the two hosts,
// as in "P1>A1", and its colour is that of the chip.
func Wires(pic *network.Picture, ink Palette) (elements []string) {
	p := &painter{ink: ink}
	for _, c := range pic.Chips {
		if len(c.Route.Path) < 2 || len(c.Line) == 0 {
			continue
		}

		d := pathData(c.Route.Path)
		if c.Route.Square {
			d = roundedPathData(c.Route.Path)
		}
		hosts := escape(string(c.Route.From) + ">" + string(c.Route.To))
		elements = append(elements, fmt.Sprintf(`<path data-wire="%s" d="%s" fill="none" color="%s"/>`, hosts, d, p.colour(c.Line[0].Style)))
	}
	return elements
}
