package network

import (
	"slices"

	"synod/ui/internal/text/shortword"
)

// This file judges which places of a long value have room for it in an arrangement. arrange_words.go lists them.

// service is how well an arrangement in columns serves the places of a long value.
type service struct {
	level int // -1 if even a value of maxValueWidth lacks room
	cuts  int // the places that lack room, and the groups that also lack the lines to wrap a value
}

// isWhole reports whether only a label to a sink may cut a value.
func (s service) isWhole() bool { return s.level >= columnPlaces-1 }

func (s service) isBetterThan(other service) bool {
	return s.level > other.level || (s.level == other.level && s.cuts < other.cuts)
}

// rateService returns the service of an arrangement in columns, whose cards keepsWords judges.
func (a *arranger) rateService(c arrangement, keepsWords func(*group, slot, int) bool) (s service) {
	callers, hub, decisions := true, true, true
	ordinaryLabels, sinks, labels, sinkLabels := true, true, true, true

	for i, g := range a.net.groups {
		card, previous := c.slots[g.hosts[0].index], c.slots[a.net.groups[max(0, i-1)].hosts[0].index]
		if !keepsWords(g, card, shortword.Card) {
			s.level = -1
		}
		fields := keepsWords(g, card, shortword.Whole)
		if _, lines, _ := a.linesAt(g, card.W); !fields && g.innerOf(card).H < lines {
			s.cuts++
		}
		if g.role.Sink {
			sinks = sinks && fields
			sinkLabels = sinkLabels && previous.W >= a.net.wordRoom.label
			continue
		}

		gap, _ := card.gaps(previous.Rect)
		if c.overhead && g.role.Hub { // the lanes continue above the card
			gap += card.W - frameWidth
		}
		if i > 0 && gap < minWordGap {
			s.level = -1
		}
		ordinaryLabels = ordinaryLabels && (i == 0 || gap >= a.net.ordinaryLabelGap())
		labels = labels && (i == 0 || gap >= a.net.wholeLabelGap())

		decisions = decisions && a.net.keepsDecisions(g, card)
		if g.role.Hub {
			hub = hub && fields
		} else {
			callers = callers && fields
		}
	}

	for i, isServed := range [columnPlaces]bool{callers, hub, ordinaryLabels, decisions, sinks, labels, sinkLabels} {
		if !isServed {
			s.cuts++
		} else if s.level == i {
			s.level++
		}
	}
	return s
}

// keepsDecisions reports whether a card has room for a decision about the widest value: in its bottom edge, or else in
// its last line.
func (n *Network) keepsDecisions(g *group, s slot) bool {
	if s.framed {
		return s.W >= n.wholeDecisionWidth(g)
	}
	return g.innerOf(s).W >= n.wholeDecisionWidth(g)
}

// wholeDecisionWidth returns the width of a card whose bottom edge holds a decision about the widest value.
func (n *Network) wholeDecisionWidth(g *group) int {
	words := "adopts "
	if g.role.Hub {
		words = "✓ accepts "
	}
	const corners = 2 // only a value beyond maxValueWidth has to cover them
	value := n.wordRoom.value
	return min(Width(words)+max(value, min(value, maxValueWidth)+corners), g.fullWidth)
}

// keepsWords reports whether a group's wordSamples show all their fields with their names in the room of s, if their
// words are shortened to wordWidth and no further.
func (a *arranger) keepsWords(g *group, s slot, wordWidth int) bool {
	key := a.lossKeyOf(g, s)
	key.hasWholeWords = wordWidth == shortword.Whole
	if isKept, known := a.net.keptWords[key]; known {
		return isKept
	}

	ft := a.net.newOverhangingFitter(g, s)
	a.net.keptWords[key] = ft.width >= minInnerWidth && !slices.ContainsFunc(g.wordSamples, func(c *content) bool {
		fit := ft.fitGroup([]*content{a.net.shortenCard(c, wordWidth, wordWidth)})[0]
		return fit.cut || fit.hidden > 0 || fit.form == bareForm
	})
	return a.net.keptWords[key]
}

// cutsNoWord is keepsWords for cards that may leave out a minor row or a field's name. A card in a column shortens no
// value of up to maxValueWidth for those.
func (a *arranger) cutsNoWord(g *group, s slot, wordWidth int) bool {
	if a.net.wordRoom.value > maxValueWidth {
		return a.keepsWords(g, s, wordWidth)
	}
	return !a.losesData(g, s)
}

// losesData reports whether whole words cost any of a group's wordSamples more than a minor row or a field's name in the
// room of s.
func (a *arranger) losesData(g *group, s slot) bool {
	key := a.lossKeyOf(g, s)
	if isLost, known := a.net.lostData[key]; known {
		return isLost
	}

	ft := g.newFitter(s)
	wf := wordFitter{net: a.net, fit: ft.fitGroup, keepsContext: true}
	a.net.lostData[key] = ft.width < minInnerWidth || slices.ContainsFunc(g.wordSamples, func(c *content) bool {
		return wf.countLosses(wf.fit([]*content{c}), shortword.Whole).data > 0
	})
	return a.net.lostData[key]
}
