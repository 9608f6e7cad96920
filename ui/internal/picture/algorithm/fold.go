package algorithm

import (
	"cmp"
	"slices"
)

// folder chooses the rows of a page that fit into a height.
type folder struct {
	rows    []row
	heights []int
	blocks  []block
	isShown []bool
	free    int
}

// fold reports for each row whether it is shown in h lines, given the lines that it takes. selected is a row, or -1.
//
// The selected and the marked rows come first, and those with a switch that is off. The rest of the blocks of the first
// two kinds follow, then the headings. Any other block is shown whole or not at all: those with a switch that is off,
// those of the active role, and then those of the roles nearest to it.
func (p *Page) fold(heights []int, selected, h int) []bool {
	f := &folder{rows: p.rows, heights: heights, blocks: splitBlocks(p.rows), isShown: make([]bool, len(p.rows)), free: h}

	var essential, switchedOff []int
	if selected >= 0 {
		essential = append(essential, selected)
	}
	for i := range p.rows {
		if p.rows[i].mark != unmarked {
			essential = append(essential, i)
		}
		if len(p.rows[i].off) > 0 {
			switchedOff = append(switchedOff, i)
		}
	}

	for _, i := range slices.Concat(essential, switchedOff) {
		b := f.blockOf(i)
		if !f.show(b.heading, b.first, i) && !f.show(b.heading, i) {
			f.show(i)
		}
	}
	for _, i := range essential {
		f.showBlock(f.blockOf(i))
	}
	for _, b := range f.blocks {
		f.show(b.heading)
	}
	for _, i := range switchedOff {
		f.showBlock(f.blockOf(i))
	}
	f.fill(append(essential, 0)[0])
	return f.isShown
}

func (f *folder) blockOf(row int) block {
	return f.blocks[slices.IndexFunc(f.blocks, func(b block) bool { return row < b.end })]
}

// show adds rows, which must be in order, if they all fit. It reports whether they did.
func (f *folder) show(rows ...int) bool {
	needed := 0
	for _, i := range slices.Compact(slices.Clone(rows)) {
		if !f.isShown[i] {
			needed += f.heights[i]
		}
	}
	if needed > f.free {
		return false
	}

	f.free -= needed
	for _, i := range rows {
		f.isShown[i] = true
	}
	return true
}

func (f *folder) showBlock(b block) bool {
	rows := []int{b.heading}
	for i := b.first; i < b.end; i++ {
		rows = append(rows, i)
	}
	return f.show(rows...)
}

// fill adds the blocks around the row anchor. Other roles are filled from their top, so that they do not change
// while the anchor moves within its role.
func (f *folder) fill(anchor int) {
	distance := func(a, b int) int { return max(a-b, b-a) }
	active := f.blockOf(anchor).heading
	roleDistance := func(b block) int {
		if b.heading != active && f.rows[b.heading].line == nil { // generated rows matter less than any code
			return len(f.rows)
		}
		return distance(b.heading, active)
	}
	byInterest := func(a, b block) int {
		if a.heading == active && b.heading == active {
			return distance(a.first, anchor) - distance(b.first, anchor)
		}
		return cmp.Or(roleDistance(a)-roleDistance(b), a.first-b.first)
	}

	fullRole := -1 // one of its blocks did not fit
	for _, b := range slices.SortedStableFunc(slices.Values(f.blocks), byInterest) {
		if b.heading != fullRole && !f.showBlock(b) {
			fullRole = b.heading
		}
	}
}
