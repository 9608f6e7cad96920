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

	t := &tableRow{rowCard: r, ends: slices.Repeat([]int{r.table.left}, card.H)} // every line is still empty
	var notes []tableNote
	for i := range r.table.columns {
		notes = append(notes, t.drawVersions(i)...)
	}
	t.drawRemarks(notes)

	// The table draws its dividers below the last line that has text.
	lines := card.H
	for lines > 1 && t.isEmptyLine(lines-1) {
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

// isEmptyLine reports whether nothing has been written in a line of the card.
func (t *tableRow) isEmptyLine(line int) bool { return t.ends[line] == t.table.left }

// write puts a text into a line of the card, and records where that line now ends.
func (t *tableRow) write(line, x int, text Line) {
	t.add(x, t.card.Y+line, t.table.right, text)
	t.ends[line] = x + text.Width()
}

// drawRemarks writes the rest of a replica's card beside its versions: its state, the notes on the versions, its
// other rows and so on. The most important come first, and what finds no room is counted as hidden.
func (t *tableRow) drawRemarks(notes []tableNote) {
	// The footer holds a choice that the user can take. There is no bottom edge for it, so it is placed again below.
	choice := t.card.Footer
	t.card.Footer = Mark{}

	// A low card beside a hash ring has no room for both a badge and a count of replies, so it drops the badge.
	isCounting := slices.ContainsFunc(t.c.rows, func(r row) bool { return r.kind == countRow })
	if isCounting && t.card.H < framedHeight && t.plan.hasRingCircle() {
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
		if r := &t.c.rows[i]; r.key == "" && r.countsIfHidden() && chosen(r) {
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

// addFooter makes the first wording that fits the card's clickable footer, or else counts it as hidden.
func (t *tableRow) addFooter(target Target, forms ...Line) {
	if text, found := t.takeRoom(0, forms); found {
		t.card.Footer = Mark{Text: text, Target: target}
	} else {
		t.card.Hidden++
	}
}

// addRemark writes the first wording of a remark that fits, in a line or below it. If none fits, it counts the
// remark as hidden. It ignores an empty remark.
func (t *tableRow) addRemark(line int, forms ...Line) {
	if forms[0].Width() == 0 {
		return
	}
	if isPlaced := t.tryRemark(line, forms...); !isPlaced {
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

// takeRoom reserves a place for the longest wording of a remark that fits, in the line first or below it. It uses
// the line of the divider only if no wording fits above that.
func (t *tableRow) takeRoom(first int, forms []Line) (text Text, found bool) {
	for _, lineCount := range [2]int{t.textLines(), t.card.H} {
		for _, form := range forms {
			for line := first; line < lineCount; line++ {
				if x, fits := t.findRemarkX(line, form.Width()); fits {
					t.ends[line] = x + form.Width()
					return Text{x, t.card.Y + line, form}, true
				}
			}
		}
	}
	return Text{}, false
}

// findRemarkX returns where a remark of a width starts in a line, and whether it fits there. Remarks are aligned
// after the last key's column, but a long one may start further left.
func (t *tableRow) findRemarkX(line, width int) (x int, fits bool) {
	leftmost := t.ends[line]
	if leftmost > t.table.left { // it follows other text
		leftmost += keyGap
	}
	rightmost := t.table.right - width
	if rightmost < leftmost {
		return 0, false
	}

	aligned := t.table.left
	if n := len(t.table.columns); n > 0 {
		last := &t.table.columns[n-1]
		aligned = last.x + last.width + keyGap
	}

	// In a narrow table, aligning would waste most of a free line.
	isNarrow := t.table.right-aligned < minRemarkWidth/2
	if isNarrow || (line > 0 && t.plan.hasRingCircle()) {
		return leftmost, true
	}
	return min(max(aligned, leftmost), rightmost), true
}

// textLines returns the number of the card's lines without its divider. A card that is tall enough keeps its last
// line for the divider, as long as that line is empty.
func (t *tableRow) textLines() int {
	if last := t.card.H - 1; t.card.H >= framedHeight && t.isEmptyLine(last) {
		return last
	}
	return t.card.H
}
