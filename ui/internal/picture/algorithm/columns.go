package algorithm

// A wide, low pane sets the code in two columns, where most values go below their lines.
const (
	columnGap       = 2
	minColumnsWidth = 2*MinWidth + columnGap
)

// The heights at which a pane shows as many lines as a window of 80×24.
const (
	minHeight        = 17
	minColumnsHeight = 13
	narrowValueRows  = 6  // added below IdealWidth, where values need rows of their own
	longListingRows  = 40 // such a listing has more values in one step, so its columns need another row
)

// Heights returns the rows in which a pane of width w shows as many lines as a window of 80×24, and the rows in which it
// shows all of them. The pane must allow columns. Neither result depends on the step, so that panes keep their places.
func (l *Listing) Heights(w int) (least, ideal int) {
	const otherRows = 2 // for long values, and the headings of the rules that have no line
	remarkRows := len(l.remarkOnOmissions(nil))
	ideal = minHeight
	if l.HasCode() {
		ideal = len(l.rows) + remarkRows + otherRows
	}

	least = min(minHeight, ideal)
	switch {
	case w >= minColumnsWidth:
		return min(least, minColumnsHeight+remarkRows+len(l.rows)/longListingRows), ideal
	case w >= IdealWidth || !l.HasCode():
		return least, ideal
	}

	extra := narrowValueRows
	if w < gutterWidth+codeWidth+valueGap+minValueWidth { // nearly all values go below their lines, and some wrap
		extra = max(extra, len(l.rows)/3)
	}
	return least + extra, ideal + extra
}

// foldIntoColumns is fold for two columns of h lines. It also returns the row at which the second column starts.
func (p *Page) foldIntoColumns(heights []int, selected, h int) (isShown []bool, columnBreak int) {
	const maxUnused = 4 // lines that are given up to keep a block in one column
	for unused := range h {
		isShown = p.fold(heights, selected, 2*h-unused)
		columnBreak = p.findColumnBreak(heights, isShown, h)
		if columnBreak > 0 && (!p.rows[columnBreak].isIndented() || unused >= maxUnused) {
			return isShown, columnBreak
		}
	}
	return p.fold(heights, selected, h), len(p.rows)
}

// findColumnBreak returns a row that divides the shown rows into two columns of at most h lines, or 0. It prefers the
// start of a role to that of a block, and that to any other line.
func (p *Page) findColumnBreak(heights []int, isShown []bool, h int) (best int) {
	above := make([]int, len(p.rows)+1) // the lines above each row
	for i, height := range heights {
		above[i+1] = above[i]
		if isShown[i] {
			above[i+1] += height
		}
	}

	bestRank := 0
	for i := 1; i < len(p.rows); i++ {
		rank := 1
		switch r := &p.rows[i]; {
		case !isShown[i], above[i] > h, above[len(p.rows)]-above[i] > h:
			continue
		case r.isHeading:
			rank = 3
		case !r.isIndented() && !p.rows[i-1].isHeading:
			rank = 2
		}
		if rank > bestRank {
			best, bestRank = i, rank
		}
	}
	return best
}
