package network

import (
	"slices"
)

// fitted is the rows of a card, fitted into a size.
type fitted struct {
	lines     []Line
	rows      []*row // those that are shown
	form      form
	hidden    int  // the number of rows that are left out
	hidesMain bool // one of them has no rank
	wrapped   bool // a row takes more than one line
	cut       bool // text is truncated, or a word is broken
}

// fitter fits cards into one size.
type fitter struct {
	width, height int
	labelWidth    int       // labels are padded to this width in the full form
	headingLabels []string  // the labels that are above the cards instead of on them; usually nil
	wraps         wrapCache // nil if rows are not cached
	regions       []region  // if set, rows are joined to fill these lines, and are never wrapped
}

// isWideCard reports whether the card is one of a layout in rows, whose lines hold several rows and never wrap.
func (ft *fitter) isWideCard() bool { return ft.regions != nil }

// region is a line of a wide card, such as the free part of its top edge.
type region struct {
	width     int
	separator string
}

// regionAt returns the room on a line.
func (ft *fitter) regionAt(line int) region {
	if line < len(ft.regions) {
		return ft.regions[line]
	}
	return region{ft.width, "  "}
}

// wrapCache holds the lines of rows that do not change, for fitting the same cards into many sizes.
type wrapCache map[wrapKey][]Line

type wrapKey struct {
	row        *row
	form       form
	pad, width int
}

// fitGroup fits the cards of a group, all in the same form: the fullest in which none loses anything.
// A card falls back to the bare form rather than be truncated or lose a row.
func (ft *fitter) fitGroup(cards []*content) []fitted {
	fits := make([]fitted, len(cards))
	for f := fullForm; ; f++ {
		complete := true
		for i := 0; i < len(cards) && (complete || f == tightForm); i++ {
			fits[i] = ft.fit(cards[i], f)
			complete = complete && !fits[i].wrapped && !fits[i].cut && fits[i].hidden == 0
		}
		if complete || f == tightForm {
			break
		}
	}
	for i, fit := range fits {
		if !fit.cut && fit.hidden == 0 {
			continue
		}
		if bare := ft.fit(cards[i], bareForm); fit.cut || (bare.hidden < fit.hidden && !bare.cut) {
			fits[i] = bare
		}
	}
	return fits
}

// fitRegions fits a card into regions, in the fullest form that shows the most rows. The result has a
// line for each region.
func fitRegions(c *content, regions ...region) fitted {
	ft := &fitter{width: regions[0].width, height: len(regions), regions: regions}
	best := ft.fit(c, tightForm)
	if best.cut {
		best = ft.fit(c, bareForm)
	}
	for f := fullForm; f < best.form; f++ {
		if fuller := ft.fit(c, f); !fuller.cut && len(fuller.rows) == len(best.rows) {
			best = fuller
		}
	}
	best.lines = append(best.lines, make([]Line, len(regions)-len(best.lines))...)
	return best
}

// fit lays out a card's rows in the form f. While they take too many lines, it leaves out the least important.
// If the last one is still too long, it is truncated.
func (ft *fitter) fit(c *content, f form) fitted {
	if ft.headingLabels != nil {
		c = c.tabulate(ft.headingLabels)
	}

	out := fitted{form: f, rows: make([]*row, len(c.rows))}
	for i := range c.rows {
		out.rows[i] = &c.rows[i]
	}

	for {
		worst := leastImportant(out.rows)
		ft.packToHeight(&out, worst)
		if len(out.lines) <= ft.height || !ft.canDropRow(out.rows) {
			break
		}

		if r := out.rows[worst]; r.countsIfHidden() {
			out.hidden++
			out.hidesMain = out.hidesMain || r.isMain()
		}
		out.rows = withoutRow(out.rows, worst)
	}

	ft.truncateLines(&out)
	return out
}

// packToHeight sets the lines of a card from its rows. If they are too many, the two shortest forms try again with
// several rows to a line. worst is the index of the row that would be left out next.
func (ft *fitter) packToHeight(out *fitted, worst int) {
	joinAll := ft.isWideCard()
	ft.pack(out, joinAll)
	if len(out.lines) <= ft.height || out.form == fullForm || out.form == shortForm {
		return
	}

	// A wide card gives up its version vectors rather than a main row.
	if ft.isWideCard() && out.rows[worst].isMain() {
		dropVectors(out.rows)
	}
	joinAll = true
	ft.pack(out, joinAll)
}

// canDropRow reports whether a card may leave out one more row. It keeps its last one, unless that is a minor row
// on a wide card.
func (ft *fitter) canDropRow(rows []*row) bool {
	return len(rows) > 1 || (ft.isWideCard() && !rows[0].isMain())
}

// truncateLines forces a card's lines into its size. It appends surplus lines to the last one that fits, and then
// cuts each line to its width.
func (ft *fitter) truncateLines(out *fitted) {
	if height := max(1, ft.height); len(out.lines) > height {
		if ft.isWideCard() { // everything goes into its first line, which is the main one
			height = 1
		}
		out.lines[height-1] = slices.Concat(out.lines[height-1:]...)
		out.lines = out.lines[:height]
		out.cut = true
	}

	for i, l := range out.lines {
		if width := max(0, ft.regionAt(i).width); l.Width() > width {
			out.lines[i] = l.truncate(width)
			out.cut = true
		}
	}
}

// withoutRow removes the row at an index. A stored key has several rows: a heading, versions and notes. Removing a
// version removes them all, so that no heading is left without a value. The exception is a key whose versions are
// main rows, which loses them one at a time.
func withoutRow(rows []*row, index int) []*row {
	removed := rows[index]
	rows = slices.Delete(rows, index, index+1)
	if removed.key == "" || !removed.isVersion() {
		return rows
	}

	hasOtherVersion := slices.ContainsFunc(rows, func(r *row) bool { return r.key == removed.key && r.isVersion() })
	if removed.isMain() && hasOtherVersion {
		return rows
	}
	return slices.DeleteFunc(rows, func(r *row) bool { return r.key == removed.key })
}

// dropVectors reduces each sibling to its value.
func dropVectors(rows []*row) {
	for i, r := range rows {
		if r.kind == siblingRow {
			rows[i] = &row{label: r.label, kind: siblingRow, rank: r.rank}
		}
	}
}

// leastImportant returns the index of the row to leave out next: the last of those with the highest rank.
func leastImportant(rows []*row) (worst int) {
	for i, r := range rows {
		if r.rank >= rows[worst].rank {
			worst = i
		}
	}
	return worst
}

// countsIfHidden reports whether a card that leaves the row out should say so. An empty or optional row is not
// missed, but a sibling, which is one of the values stored under a key, always is.
func (r *row) countsIfHidden() bool {
	hasValue := r.spoken != ""
	return (hasValue && r.rank < optionalRank) || r.kind == siblingRow
}

// pack sets the lines of a card from its rows. Usually only an inline row may share a line with the row before it.
// With joinAll, any row may.
func (ft *fitter) pack(out *fitted, joinAll bool) {
	out.lines = out.lines[:0]
	out.wrapped = false
	out.cut = false

	siblingWidth := widestSibling(out.rows)
	for i, r := range out.rows {
		if isJoined := ft.continueLine(out, i, joinAll); isJoined {
			continue
		}

		// Rows with a line of their own are aligned by padding their labels.
		sharesLine := r.inline || (i+1 < len(out.rows) && out.rows[i+1].inline)
		switch {
		case ft.isWideCard():
			ft.appendToRegion(out, r.format(out.form, noPadding))
		case r.kind == siblingRow && !joinAll:
			ft.appendWrapped(out, r, siblingWidth)
		case out.form == fullForm && !sharesLine:
			ft.appendWrapped(out, r, ft.labelWidth)
		default:
			ft.appendWrapped(out, r, noPadding)
		}
	}
}

// noPadding is the label width of a row that is not aligned with others.
const noPadding = 0

// widestSibling returns the width of the longest stored value among the rows. Such a value is its row's label.
func widestSibling(rows []*row) (width int) {
	for _, r := range rows {
		if r.kind == siblingRow {
			width = max(width, Width(r.label.Text))
		}
	}
	return width
}

// appendWrapped adds a row on as many new lines as it needs, and notes whether it had to wrap or to break a word.
func (ft *fitter) appendWrapped(out *fitted, r *row, labelWidth int) {
	lines := ft.wrapRow(r, out.form, labelWidth)
	out.lines = append(out.lines, lines...)
	if len(lines) > 1 {
		out.wrapped = true
		out.cut = out.cut || r.format(out.form, labelWidth).longestWord() > ft.width
	}
}

// continueLine appends row i to the last line, and reports whether that was allowed and there was room.
func (ft *fitter) continueLine(out *fitted, i int, joinAll bool) bool {
	r := out.rows[i]
	last := len(out.lines) - 1

	// The heading of a stored key starts a new line, so that it never follows another key's value.
	mayJoin := r.inline || (joinAll && !r.isKeyHeading)
	isUnderHeading := last == 0 && ft.headingLabels != nil // the heading would seem to name this row too
	if last < 0 || !mayJoin || isUnderHeading {
		return false
	}

	// A row without a value is a heading for the next, so a space separates them well enough.
	gap := Span{Text: ft.regionAt(last).separator, Style: Muted}
	previous := out.rows[i-1]
	followsHeading := previous.values[fullForm] == nil && previous.kind != siblingRow
	if followsHeading && !ft.isWideCard() {
		gap.Text = " "
	}

	used := out.lines[last].Width() + Width(gap.Text)
	next := ft.formatRow(r, out.form, noPadding)

	// In the tightest layout, a count of replies gives up its label to stay on the line.
	mayDropLabel := joinAll && out.form == bareForm && r.kind == countRow
	if mayDropLabel && used+next.Width() > ft.width {
		next = r.values[bareForm]
	}
	if used+next.Width() > ft.regionAt(last).width {
		return false
	}

	out.lines[last] = slices.Concat(out.lines[last], Line{gap}, next)
	return true
}

// appendToRegion puts a line in the next region that is wide enough, and leaves those before it empty.
func (ft *fitter) appendToRegion(out *fitted, line Line) {
	for len(out.lines) < ft.height && line.Width() > ft.regionAt(len(out.lines)).width {
		out.lines = append(out.lines, nil)
	}
	out.lines = append(out.lines, line)
}

// wrapRow returns the lines of a row that starts a line. The caller must not modify them.
func (ft *fitter) wrapRow(r *row, f form, pad int) []Line {
	key := wrapKey{r, f, pad, ft.width}
	if lines, known := ft.wraps[key]; known {
		return lines
	}
	lines := ft.formatRow(r, f, pad).wrap(ft.width)
	if ft.wraps != nil && len(lines) > 1 { // a single line costs less to format than to cache
		ft.wraps[key] = lines
	}
	return lines
}

// formatRow is row.format, but keeps the label in the bare form if there is room for it.
func (ft *fitter) formatRow(r *row, f form, pad int) Line {
	if f == bareForm && r.format(tightForm, pad).Width() <= ft.width {
		f = tightForm
	}
	return r.format(f, pad)
}

// format returns a row's label, padded to a width, and its value in the form f. The bare form has only one of them:
// the label for the heading of a key, and else the value. A sibling keeps both, since its label is the stored value.
func (r *row) format(f form, pad int) Line {
	value := r.values[f]
	switch {
	case value == nil, f == bareForm && r.isKeyHeading:
		return Line{r.label}
	case r.label.Text == "" || (f == bareForm && r.kind != siblingRow):
		return value
	}
	return slices.Concat(Line{r.label, {Text: spaces(pad-Width(r.label.Text)) + " "}}, value)
}

// labelWidthOf returns the width to which the labels of a card are padded. Cards with joined rows or
// versions are not tables, and are not padded.
func labelWidthOf(c *content) (width int) {
	for i := range c.rows {
		switch r := &c.rows[i]; {
		case r.inline || (r.kind != textRow && r.kind != countRow):
			return -1
		case r.values[fullForm] != nil:
			width = max(width, Width(r.label.Text))
		}
	}
	return min(width, maxLabelPadding)
}

// maxLabelPadding keeps one long label from pushing all values aside.
const maxLabelPadding = 10
