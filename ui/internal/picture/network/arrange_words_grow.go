package network

import (
	"slices"

	"synod/ui/internal/text/shortword"
)

// This file arranges columns that cannot keep every long value whole. They start as those of an 80×24 window. No card
// and no gap is smaller than there, and each further cell has a fixed owner, so a larger picture never cuts more.

// growSmallestColumns returns the candidates for a picture that is larger than that of an 80×24 window, or else nil.
func (a *arranger) growSmallestColumns(usual arrangement) (candidates []arrangement) {
	smallest := &arranger{net: a.net, w: minWholeWordsWidth, h: maxSmallHeight, wraps: a.wraps}
	if a.h < smallest.h || (a.w == smallest.w && a.h == smallest.h) {
		return nil
	}
	start := smallest.chooseBest().arrangement
	if start.shape != columnShape {
		return nil
	}

	grown := *a
	grown.leastLines = map[*group]int{}
	for _, g := range a.net.groups {
		grown.leastLines[g] = g.innerOf(start.slots[g.hosts[0].index]).H
	}

	styles := []cardStyle{omitLabels, omitRows, omitFrames}
	if slices.ContainsFunc(start.slots, func(s slot) bool { return s.isTabular }) { // the names return only with lines to wrap in
		styles = styles[:1]
	}

	widths := a.growWidths(start, usual)
	for _, hasHeadings := range []bool{true, false} {
		for _, style := range styles {
			candidates = append(candidates, grown.arrangeColumns(widths, hasHeadings, style, start.overhead))
		}
	}
	return slices.DeleteFunc(candidates, func(c arrangement) bool { return a.losesFrame(start, c) })
}

// growWidths returns the widths of the cards. The cells that start lacks go to each group in turn as far as that helps
// its words, then to the labels, and then to the cards that are wider in usual.
func (a *arranger) growWidths(start, usual arrangement) map[*group]int {
	widths, spare := map[*group]int{}, a.w-minWholeWordsWidth
	for _, g := range a.net.groups {
		card := start.slots[g.hosts[0].index]
		for spare > 0 && a.gainsLettersIfWider(g, card) {
			card.W++
			spare--
		}
		widths[g] = card.W
	}

	spare = a.w
	for i, g := range a.net.groups {
		spare -= widths[g]
		if g.role.Sink {
			spare -= minSinkGap
		} else if i > 0 {
			spare -= a.net.wholeLabelGap()
		}
	}

	for _, g := range a.net.groups {
		more := max(0, min(spare, usual.slots[g.hosts[0].index].W-widths[g]))
		widths[g] += more
		spare -= more
	}
	return widths
}

// gainsLettersIfWider reports whether a group's cards may cut a value for want of width in the room of s.
func (a *arranger) gainsLettersIfWider(g *group, s slot) bool {
	hasWidestRow := g.innerOf(s).W >= g.wholeRowWidth()-frameWidth
	keepsFields := hasWidestRow || a.keepsWords(g, s, shortword.Whole)
	return !keepsFields || (!g.role.Sink && !a.net.keepsDecisions(g, s))
}
