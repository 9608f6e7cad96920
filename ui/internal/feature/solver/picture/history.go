package picture

import (
	"slices"

	"synod/internal/consistency"
	"synod/ui/internal/picture/diagram/vector"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/text/textwidth"
)

// culprits are the parts of a history that have violated an invariant, as indexes.
type culprits struct{ clients, ops []int }

// hueUnlessAtFault returns faultHue if index is among those at fault, and else hue.
func hueUnlessAtFault(hue network.Style, index int, atFault []int) network.Style {
	if slices.Contains(atFault, index) {
		return faultHue
	}
	return hue
}

// drawHistory draws each operation as a bar from its call to its return, coloured by value. Time is
// not to scale: only the order of calls and returns matters.
func drawHistory(h consistency.History, atFault culprits) *Picture {
	p := &Picture{}
	columns := placeOps(h, widest(textwidth.Cells, h.Clients)+2, 2, func(label string) int { return textwidth.Cells(label) + 3 })
	xs := placeOps(h, margin+widest(vector.PlainWidth, h.Clients)+12, 10, func(label string) int { return vector.PlainWidth(label) + 4 })
	var values []string
	for client, name := range h.Clients {
		y := margin + 24 + client*(rowHeight+8)
		nameHue := hueUnlessAtFault(network.Plain, client, atFault.clients)
		p.put(client, 0, name, nameHue)
		p.addText(textLeft, margin, y-4, name, nameHue)
		end := -1
		for i, o := range h.Ops {
			if o.Client != client {
				continue
			}
			value := o.Key + "=" + o.Value
			if !slices.Contains(values, value) {
				values = append(values, value)
			}
			hue := hueUnlessAtFault(hueOf(slices.Index(values, value)), i, atFault.ops)
			p.putBar(client, columns[i], columns[i][0] == end, h.Timed, o, hue)
			p.addBar(xs[i], y, h.Timed, o, hue)
			end = columns[i][1]
			if hue == faultHue {
				p.put(client, end+2, faultMark, hue)
				p.addText(textLeft, xs[i][1]+6, y, faultMark, hue)
			}
		}
	}
	return p
}

func (p *Picture) putBar(line int, at [2]int, sharesStart, isTimed bool, o consistency.Op, hue network.Style) {
	if !isTimed {
		p.put(line, at[0], o.Format(), hue)
		return
	}
	start, end := "|", "|"
	if sharesStart {
		start = ""
	}
	if o.End == consistency.Pending {
		end = ">"
	}
	p.put(line, at[0], start+centre(o.Format(), "-", at[1]-at[0]-1)+end, hue)
}

func (p *Picture) addBar(at [2]int, y int, isTimed bool, o consistency.Op, hue network.Style) {
	if !isTimed {
		p.addText(textLeft, at[0], y-4, o.Format(), hue)
		return
	}
	p.addText(textMid, (at[0]+at[1])/2, y-14, o.Format(), hue)
	p.addLine(stroke, at[0], y-6, at[0], y+6, hue)
	if o.End == consistency.Pending {
		p.addLine(arrow, at[0], y, at[1], y, hue)
		return
	}
	p.addLine(stroke, at[0], y, at[1], y, hue)
	p.addLine(stroke, at[1], y-6, at[1], y+6, hue)
}

// placeOps returns where each operation starts and ends. Different times are at least gap apart,
// and a bar is at least as long as its label needs.
func placeOps(h consistency.History, left, gap int, length func(label string) int) [][2]int {
	places := make([][2]int, len(h.Ops))
	if !h.Timed {
		next := slices.Repeat([]int{left}, len(h.Clients))
		for i, o := range h.Ops {
			places[i][0], next[o.Client] = next[o.Client], next[o.Client]+length(o.Format())+gap/2
		}
		return places
	}
	var times []float64
	for _, o := range h.Ops {
		times = append(times, o.Start, o.End)
	}
	slices.Sort(times)
	at := left
	for _, t := range slices.Compact(times) {
		for i, o := range h.Ops {
			if o.End == t && o.Start < t {
				at = max(at, places[i][0]+length(o.Format()))
			}
		}
		end := at
		for i, o := range h.Ops {
			if o.Start == t {
				places[i][0] = at
			}
			if o.End == t {
				places[i][1] = max(at, places[i][0]+length(o.Format()))
				end = max(end, places[i][1])
			}
		}
		at = end + gap
	}
	return places
}
