package cards

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/ui/internal/picture/exhibit"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/picture/network/svg"
)

// gridSize is the size of a picture in cells.
type gridSize struct{ columns, rows int }

// The sizes of the network view. A page scales the picture to its screen, so a larger size means
// smaller text. A script gets the first size at which its cards are not cramped.
var (
	portraitSizes  = []gridSize{{52, 29}, {58, 32}, {64, 35}}
	landscapeSizes = []gridSize{{88, 27}, {104, 32}}
	// A running cluster's cards need room for states that are not known in advance.
	portraitPlaySize, landscapePlaySize = gridSize{56, 33}, gridSize{88, 29}
)

// palette is ink with a colour for the selection.
var palette = exhibit.PagePalette

// networkPainter draws the network view of one run, for a phone and for a laptop.
type networkPainter struct {
	net                 *network.Network
	portrait, landscape gridSize
	hasWires            bool // the pictures are for a page that plays; see svg.Wires
}

// newNetworkPainter measures the states of a run. Only the first must not be nil.
func newNetworkPainter(worlds []*engine.World) *networkPainter { return newPainterWithout("", worlds) }

// newPainterWithout is newNetworkPainter for a picture that leaves something out.
func newPainterWithout(hidden string, worlds []*engine.World) *networkPainter {
	return newSizedPainter(network.NewWithout(network.Hidden(hidden), worlds...), worlds, portraitSizes, landscapeSizes)
}

// newSizedPainter returns a painter of net, at those of the sizes that suit the states of its run.
func newSizedPainter(net *network.Network, worlds []*engine.World, portrait, landscape []gridSize) *networkPainter {
	p := &networkPainter{net: net}
	worlds = slices.DeleteFunc(slices.Clone(worlds), func(w *engine.World) bool { return w == nil })
	samples := []*engine.World{worlds[len(worlds)/3], worlds[2*len(worlds)/3], worlds[len(worlds)-1]}
	p.portrait, p.landscape = p.chooseSize(portrait, samples), p.chooseSize(landscape, samples)
	return p
}

// chooseSize returns the first size at which no sample is cramped, or else the last.
func (p *networkPainter) chooseSize(sizes []gridSize, samples []*engine.World) gridSize {
	for _, size := range sizes[:len(sizes)-1] {
		if !slices.ContainsFunc(samples, func(w *engine.World) bool { return p.isCramped(w, size) }) {
			return size
		}
	}
	return sizes[len(sizes)-1]
}

// isCramped reports whether a card loses its frame or some text at a size, or needs at least two
// rows more than in the largest picture.
func (p *networkPainter) isCramped(w *engine.World, size gridSize) bool {
	v, largest := &network.View{World: w, HidesMessages: true}, landscapeSizes[len(landscapeSizes)-1]
	roomy := p.net.Layout(v, largest.columns, largest.rows).Cards
	for i, c := range p.net.Layout(v, size.columns, size.rows).Cards {
		if c.IsTruncated || c.Hidden > 0 || c.Frame == network.NoFrame || len(c.Texts) > len(roomy[i].Texts)+1 {
			return true
		}
	}
	return false
}

// illustrate sets the pictures of a card and their description.
func (p *networkPainter) illustrate(c *Card, v *network.View) {
	portrait, landscape := p.draw(v, false), p.draw(v, true)
	c.Shapes, c.Wide, c.High, c.Landscape = portrait.Shapes, portrait.Wide, portrait.High, &landscape
	c.Description = p.describe(v)
	if v.At != nil {
		c.Step = v.At.Step
		if v.At.Choice.Verb == engine.DeliverMsg {
			c.Arrival = v.At.Choice.Line()
		}
	}
}

func (p *networkPainter) draw(v *network.View, landscape bool) Drawing {
	pic := p.layOut(v, landscape)
	d := paint(pic)
	if p.hasWires { // they come first, so that they lie below the cards and the labels
		d.Shapes = append(svg.Wires(pic, palette), d.Shapes...)
	}
	return d
}

func (p *networkPainter) layOut(v *network.View, landscape bool) *network.Picture {
	size := p.portrait
	if landscape {
		size = p.landscape
	}
	return p.net.Layout(v, size.columns, size.rows)
}

func (p *networkPainter) describe(v *network.View) string {
	return strings.Join(p.net.Describe(v), " ")
}

// summarize returns the items of the status line.
func (p *networkPainter) summarize(v *network.View) (items []Remark) {
	for _, item := range p.net.StatusForExport(v) {
		tone := map[network.Style]string{network.Good: toneGood, network.Warning: toneWarning}[item.Long[0].Style.Role()]
		items = append(items, Remark{item.Long.String(), tone})
	}
	return items
}

func paint(pic *network.Picture) Drawing {
	return Drawing{Shapes: splitLines(svg.Group(pic, palette)), Wide: pic.W * svg.CellWidth, High: pic.H * svg.CellHeight}
}

func splitLines(text string) []string { return strings.Split(strings.TrimSuffix(text, "\n"), "\n") }
