package network

import "slices"

// This file writes the versions on the card of a store's replica. Siblings have a line each, or share one if lines are
// short. A hint starts a line of its own, with its remark first, so that it cannot be taken for a sibling.
//
//	lunch: soup [1 0 0 0 0]  tea [0 0 0 0 1]
//	       hint for B: fig [0 0 1 0 0]

// otherKeyGap is the distance between two keys in one line of a card.
const otherKeyGap = keyGap + 1

// versionStyle is how all the replicas of a frame write their versions, so that these line up.
type versionStyle struct {
	hasKey   bool // a key precedes its versions
	isNamed  bool // vectors name their writers
	isPadded bool // the values of a key have one width
	isPacked bool // siblings share a line where they fit, and so do keys
	mayWrap  bool // a version that is too long may be below its key, and need not be indented

	valueWidth int // to which values are padded
}

// storedKey is what a replica holds of one key.
type storedKey struct {
	name   Span
	copies []storedCopy
}

// storedCopy is a replica's own copy of a key, or a hint.
type storedCopy struct {
	remark   Line // of a hint, such as "hint for B"; nil if the card's edge has it
	versions []Line
}

// formatKey returns a card's copies of the key with a name.
func (n *Network) formatKey(c *content, name Span, style versionStyle) storedKey {
	stored := storedKey{name: name}
	for i := range c.rows {
		r := &c.rows[i]
		if r.key != name.Text {
			continue
		}
		if r.isKeyHeading || stored.copies == nil {
			stored.copies = append(stored.copies, storedCopy{})
		}

		switch last := &stored.copies[len(stored.copies)-1]; {
		case r.isVersion():
			last.versions = append(last.versions, n.formatStoredVersion(r, style))
		case r.isKeyHeading && r.isHint:
			last.remark = r.values[fullForm]
		case !r.isKeyHeading && last.versions != nil: // such as "not on disk"
			version := &last.versions[len(last.versions)-1]
			*version = slices.Concat(*version, Line{{Text: " "}}, r.values[fullForm])
		}
	}
	return stored
}

// formatStoredVersion returns a value with its vector, such as "soup [1 0]" or "soup [A:1 B:0]".
func (n *Network) formatStoredVersion(version *row, style versionStyle) Line {
	vector := slices.Clone(version.values[bareForm])
	for k := 0; style.isNamed && k < version.counters; k++ {
		counter := &vector[counterSpan(k)]
		counter.Text = n.displayName(n.writers[k]) + ":" + counter.Text
	}

	if vector == nil { // siblings may share the vector of a later row
		return Line{version.label}
	}
	gap := Span{Text: spaces(style.valueWidth-Width(version.label.Text)) + " "}
	return slices.Concat(Line{version.label, gap}, vector)
}

// layOut returns the lines of some keys on a card of an inner width. A line is wider only if the style leaves no choice.
func (style versionStyle) layOut(keys []storedKey, width int) (lines []Line) {
	isShareable := false // the last line has a whole key, so that another would not come between two siblings
	for _, key := range keys {
		next := style.layOutKey(key, width)
		if next == nil {
			continue
		}

		last := len(lines) - 1
		if style.isPacked && isShareable && len(next) == 1 && lines[last].Width()+otherKeyGap+next[0].Width() <= width {
			lines[last] = slices.Concat(lines[last], Line{{Text: spaces(otherKeyGap)}}, next[0])
			continue
		}
		lines = append(lines, next...)
		isShareable = len(next) == 1
	}
	return lines
}

// layOutKey returns the lines of one key, or nil if the card has no copy of it.
func (style versionStyle) layOutKey(key storedKey, width int) (lines []Line) {
	if key.copies == nil {
		return nil
	}

	indent := 0
	startLine := func(piece Line) {
		if style.mayWrap && indent+piece.Width() > width {
			lines = append(lines, piece)
			return
		}
		lines = append(lines, slices.Concat(Line{{Text: spaces(indent)}}, piece))
	}
	continueLine := func(piece Line, gap int, mayWrap bool) {
		last := &lines[len(lines)-1]
		if mayWrap && last.Width()+gap+piece.Width() > width {
			startLine(piece)
			return
		}
		*last = slices.Concat(*last, Line{{Text: spaces(gap)}}, piece)
	}

	hasLead := style.hasKey // the last line ends with words that introduce the next piece
	if hasLead {
		lines = []Line{{{Text: sanitize(key.name.Text) + ":", Style: key.name.Style}}}
		indent = lines[0].Width() + 1
	}
	add := func(piece Line, isSibling bool) {
		switch {
		case hasLead:
			continueLine(piece, 1, style.mayWrap)
		case isSibling && style.isPacked:
			continueLine(piece, keyGap, true)
		default:
			startLine(piece)
		}
		hasLead = false
	}

	for _, held := range key.copies {
		if held.remark != nil {
			add(slices.Concat(held.remark, Line{{Text: ":"}}), false)
			hasLead = true
		}
		for i, version := range held.versions {
			add(version, i > 0)
		}
	}
	return lines
}

// makeRoomForDots leaves the names out of the vectors on some cards of an inner width, if a version with a gap would
// otherwise need a second line.
func makeRoomForDots(cards []*content, width int) {
	isTooWide := func(r row) bool { return r.hasDot && r.format(fullForm, noPadding).Width() > width }
	if !slices.ContainsFunc(cards, func(c *content) bool { return slices.ContainsFunc(c.rows, isTooWide) }) {
		return
	}

	for _, c := range cards {
		c.rows = c.withVectorsIn(bareForm).rows
	}
}

func widest(lines []Line) (width int) {
	for _, l := range lines {
		width = max(width, l.Width())
	}
	return width
}
