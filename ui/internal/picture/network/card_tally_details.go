package network

import (
	"slices"
	"strings"
)

// This file writes the versions in a coordinator's tally.
//
//	A C: fig [1 0 0 0 0]     A: pasta [1 0 0 0 0]     A C: pancakes
//	                         B C D: pasta                   [1 0 0 0 0]

// maxListedSenders is the most senders of one version that get a line each.
const maxListedSenders = 3

// format returns the lines of a detail, with its vector in the form f. Its senders share a line if they fit. Otherwise
// those after the first get their own. If lines are tight, a shared one may cover both margins, lose a vector that is
// not compared, or have an ellipsis for the further senders.
func (d detail) format(f form, width int, isTight bool) []tallyLine {
	sharedWidth := d.measure(d.senders, f)
	if isTight && !d.isCompared && len(d.senders) > 1 {
		d.mayLoseVector = true
	}
	if len(d.senders) <= 1 || d.mayLoseVector || d.measure(d.senders[:1], f) > width ||
		sharedWidth < width || (isTight && sharedWidth == width) {
		return d.wrap(d.senders, f, width)
	}

	if isTight {
		d.verb = strings.TrimPrefix(d.verb, ":")
		return d.wrap([]string{d.senders[0] + "…"}, f, width)
	}

	lines, others := d.wrap(d.senders[:1], f, width), d.senders[1:]
	d.rank, d.mayLoseVector = repeatRank, true
	if len(d.senders) > maxListedSenders {
		return append(lines, d.wrap(others, f, width)...)
	}
	for sender := range slices.Chunk(others, 1) {
		lines = append(lines, d.wrap(sender, f, width)...)
	}
	return lines
}

func (d detail) measure(senders []string, f form) int {
	return Width(d.formatLabel(senders)+" ") + d.values[f].Width()
}

// wraps reports whether a compared version needs a second line, even with only one sender.
func (d detail) wraps(f form, width int) bool {
	return d.isCompared && d.measure(d.senders[:min(1, len(d.senders))], f) > width
}

// wrap returns the lines of a detail for some senders. Its value and its vector get their own if they are too wide.
func (d detail) wrap(senders []string, f form, width int) (lines []tallyLine) {
	label, value, vector := Span{Text: d.formatLabel(senders) + " ", Style: Muted}, d.values[f][0], d.values[f][1:]
	text := Line{label, value}
	if text.Width() > width {
		lines, text = []tallyLine{{text: Line{label}, rank: d.rank}}, Line{value}
	}

	switch {
	case text.Width()+vector.Width() <= width || len(vector) == 0:
		return append(lines, tallyLine{text: text, vector: vector, rank: d.rank})
	case d.mayLoseVector:
		return append(lines, tallyLine{text: text, rank: d.rank})
	}

	indented := slices.Concat(Line{{Text: spaces(width - framePadding - vector.Width())}}, vector)
	return append(lines, tallyLine{text: text, rank: d.rank}, tallyLine{text: indented, rank: max(d.rank, wrappedRank)})
}

func (d detail) formatLabel(senders []string) string {
	return d.prefix + strings.Join(senders, " ") + d.verb
}
