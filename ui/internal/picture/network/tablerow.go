package network

import "slices"

// tableRow is a replica's part of the version table, while it is drawn. Its versions come first. The
// remarks take what is left of each line, and the last line is a divider unless they need it.
type tableRow struct {
	*rowCard
	ends []int // by line: the column after its text
}

// drawTableRow fills the card of a replica.
func (r *rowCard) drawTableRow() {
	card := r.card
	card.Hidden = 0
	card.Cut = false
	r.addTab(card, r.c, r.look)

	t := &tableRow{r, slices.Repeat([]int{r.table.left}, card.H)}
	var notes []tableNote
	for i := range r.table.columns {
		notes = append(notes, t.drawVersions(i)...)
	}
	t.drawRemarks(notes)

	lines := card.H
	for lines > 1 && t.ends[lines-1] == r.table.left {
		lines--
	}
	r.table.textEnds[r.c.host.index] = card.Y + lines
}

// tableNote is a remark on the version in a line.
type tableNote struct {
	line int
	text Line
}

// drawVersions fills a column, and returns the remarks on its versions. If the lines are too few, the last
// one lists the remaining values without their vectors.
func (t *tableRow) drawVersions(index int) (notes []tableNote) {
	column := &t.table.columns[index]
	versions := column.versions[t.c.host.index]
	if versions == nil && !t.c.unknown {
		t.write(0, column.x, Line{{Text: "–", Style: Muted}})
	}

	isAmbiguous := len(t.table.columns) > 1
	for i, v := range versions {
		if v.note != nil && isAmbiguous {
			v.note = slices.Concat(Line{{Text: sanitize(column.key) + ": ", Style: Muted}}, v.note)
		}
		if v.note != nil {
			notes = append(notes, tableNote{min(i, t.card.H-1), v.note})
		}
	}

	for i, v := range versions[:min(len(versions), t.card.H)] {
		line := v.full
		switch {
		case i == t.card.H-1 && len(versions) > t.card.H:
			var values []Line
			for _, rest := range versions[i:] {
				values = append(values, rest.value)
			}
			line, _ = joinWithin(values, ", ", 0, column.width)
		case line.Width() > column.width:
			line = slices.Concat(v.value, Line{{Text: " …", Style: Muted}})
		}
		t.write(i, column.x, greyIf(t.c.down, line))
	}
	return notes
}

func (t *tableRow) write(line, x int, text Line) {
	t.add(x, t.card.Y+line, t.table.right, text)
	t.ends[line] = x + text.Width()
}

// drawRemarks writes all that is not a version, the most important first, and counts what has no room.
func (t *tableRow) drawRemarks(notes []tableNote) {
	choice := t.card.Footer
	t.card.Footer = Mark{}

	// A short row beside a hash ring has room for only the badge or the count, which implies it.
	isCounting := slices.ContainsFunc(t.c.rows, func(r row) bool { return r.kind == countRow })
	if isCounting && t.card.H < framedHeight && t.plan.circle.W > 0 {
		t.addRemark(0, Line{t.look.state})
	} else {
		t.addRemark(0, t.formatState())
	}
	for _, note := range notes {
		t.addRemark(note.line, greyIf(t.c.down, note.text))
	}
	if choice.Line != nil {
		t.addFooter(choice.Target, choice.Line)
	}

	t.drawRows(func(r *row) bool { return r.kind == countRow })
	t.drawNote()
	if forms := t.rowSides.formatMark(t.c.host); forms != nil {
		t.addRemark(0, forms...)
	}
	t.drawRows(func(r *row) bool { return r.kind != countRow })

	if t.card.Hidden > 0 {
		t.tryRemark(0, Line{{Text: describeHidden(t.card.Hidden), Style: Muted}}, Line{{Text: "…", Style: Muted}})
	}
	if timer := t.findTimer(t.c.host); timer != nil && !t.c.unknown {
		t.tryRemark(0, timer.format())
	}
}

// drawRows writes the chosen rows that have a value and belong to no key.
func (t *tableRow) drawRows(chosen func(*row) bool) {
	for i := range t.c.rows {
		if r := &t.c.rows[i]; r.key == "" && r.isMissed() && chosen(r) {
			t.addRemark(0, greyIf(t.c.down, r.format(fullForm, 0)), greyIf(t.c.down, r.format(tightForm, 0)))
		}
	}
}

// drawNote writes the replica's decision or quorum, unless that would seem to be about the wrong key.
func (t *tableRow) drawNote() {
	note := t.note
	if note.texts == nil || (note.key != "" && !t.table.leadsWith(note.key)) {
		return
	}

	texts := note.texts
	if note.key != "" { // among other remarks, "write" alone would not read as a quorum
		texts = texts[:len(texts)-1]
	}
	forms := make([]Line, len(texts))
	for i, text := range texts {
		forms[i] = Line{{Text: text, Style: note.style}}
	}
	if t.card.Footer.Line == nil {
		t.addFooter(Target{}, forms...)
	} else {
		t.addRemark(0, forms...)
	}
}

func (t *tableRow) addFooter(target Target, forms ...Line) {
	if text, found := t.takeRoom(0, forms); found {
		t.card.Footer = Mark{Text: text, Target: target}
	} else {
		t.card.Hidden++
	}
}

// addRemark is tryRemark for a remark that is counted if it has no room. It may be empty.
func (t *tableRow) addRemark(line int, forms ...Line) {
	if forms[0].Width() > 0 && !t.tryRemark(line, forms...) {
		t.card.Hidden++
	}
}

// tryRemark writes one form of a remark in a line or below it, and reports whether there was room.
func (t *tableRow) tryRemark(line int, forms ...Line) bool {
	text, found := t.takeRoom(line, forms)
	if found {
		t.card.Texts = append(t.card.Texts, text)
	}
	return found
}

// takeRoom returns the place of the fullest form that fits: after the columns, or else as far to the right
// as its line allows. The divider is the last resort.
func (t *tableRow) takeRoom(first int, forms []Line) (text Text, found bool) {
	start := t.table.left
	for _, column := range t.table.columns {
		start = column.x + column.width + keyGap
	}

	isNarrow := t.table.right-start < minRemarkWidth/2
	for _, limit := range [2]int{t.textLines(), t.card.H} {
		for _, form := range forms {
			for line := first; line < limit; line++ {
				free := t.ends[line]
				if free > t.table.left {
					free += keyGap
				}

				x := min(max(start, free), t.table.right-form.Width())
				if isNarrow || (line > 0 && t.plan.circle.W > 0) { // aligning would waste most of a free line
					x = min(x, free)
				}
				if x >= free {
					t.ends[line] = x + form.Width()
					return Text{x, t.card.Y + line, form}, true
				}
			}
		}
	}
	return Text{}, false
}

// textLines returns the number of lines above the divider, if there is one.
func (t *tableRow) textLines() int {
	if last := t.card.H - 1; t.card.H >= framedHeight && t.ends[last] == t.table.left {
		return last
	}
	return t.card.H
}
