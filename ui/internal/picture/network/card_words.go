package network

import (
	"slices"
	"strings"

	"synod/ui/internal/text/shortword"
)

// This file shortens the long words of cards, and only those that would cost a card something else.

// cardLosses is what the layouts of cards lack.
type cardLosses struct {
	data  int // such as a vector or an essential field
	other int
}

// isWorseThan reports whether l lacks more data than other, or as much data and more of the rest.
func (l cardLosses) isWorseThan(other cardLosses) bool {
	return l.data > other.data || (l.data == other.data && l.other > other.other)
}

// newOverhangingFitter is group.newFitter for a narrow card whose padding gives way to a long word.
func (n *Network) newOverhangingFitter(g *group, s slot) *fitter {
	ft := g.newFitter(s)
	if s.framed && n.userWords.HasLong() {
		ft.overhang = framePadding
	}
	return ft
}

// wordFitter lays out cards whose long words may have to be shortened.
type wordFitter struct {
	net          *Network
	fit          func([]*content) []fitted
	keepsNames   bool // minor rows, further keys and the names of fields matter more than the letters beyond shortword.Card
	keepsContext bool // a vector in a row of its own, such as a client's context, matters more than any letters
}

// newWordFitter returns a wordFitter for the picture's cards. In columns, a value without its field's name would
// mislead, as a proposer's losing value does without "wanted". A store's values and a log's need no name.
func (cl *cardLayer) newWordFitter(fit func([]*content) []fitted) wordFitter {
	isInColumns := cl.net.peers == nil && !cl.net.hasLogs()
	return wordFitter{net: cl.net, fit: fit, keepsNames: isInColumns || !cl.prefersWholeWords, keepsContext: true}
}

// fitWords lays out cards. It shortens their words to shortword.Card if that saves something that countLosses counts,
// and further only if that saves data.
func (wf wordFitter) fitWords(cards []*content) []fitted {
	best := wf.fit(cards)
	if !wf.net.userWords.HasLong() {
		return best
	}

	bestWidth := shortword.Whole
	for _, width := range []int{shortword.Card, shortword.Roomy, shortword.Usual} {
		lost := wf.countLosses(best, width)
		if lost == (cardLosses{}) {
			break
		}

		short := make([]*content, len(cards))
		for i, c := range cards {
			short[i] = wf.net.shortenCard(c, width, width)
		}
		if fits := wf.fit(short); lost.isWorseThan(wf.countLosses(fits, width)) {
			best, bestWidth = fits, width
		}
	}

	if bestWidth == shortword.Whole {
		return best
	}
	return wf.restoreWords(cards, bestWidth)
}

// restoreWords lays out cards with their words shortened to a width, except for each word that fits without a loss.
func (wf wordFitter) restoreWords(cards []*content, width int) []fitted {
	short := make([]*content, len(cards))
	cutWords := make([][]cardWord, len(cards))
	for i, c := range cards {
		short[i] = wf.net.shortenCardExcept(c, width, width, func(w cardWord) bool {
			if !slices.Contains(cutWords[i], w) {
				cutWords[i] = append(cutWords[i], w)
			}
			return false
		})
	}

	best, cutCounts := wf.fit(short), make([]int, len(cards))
	for i, c := range cards {
		// The shortest first, so that a word which fits does not lose its room to a longer one in a larger card.
		slices.SortStableFunc(cutWords[i], func(a, b cardWord) int { return Width(a.word) - Width(b.word) })

		var kept []cardWord
		for _, word := range cutWords[i] {
			trial := slices.Clone(short)
			trial[i] = wf.net.shortenCardExcept(c, width, width, func(w cardWord) bool { return w == word || slices.Contains(kept, w) })

			fits := wf.fit(trial)
			losesMore := wf.countLosses(fits, shortword.Card).isWorseThan(wf.countLosses(best, shortword.Card))
			if !fits[i].cut && !losesMore {
				short, best, kept = trial, fits, append(kept, word)
			}
		}
		cutCounts[i] = len(cutWords[i]) - len(kept)
	}

	for i := range best {
		best[i].cutWords = cutCounts[i]
	}
	return best
}

// countNames returns the number of rows that a layout shows with their labels.
func (fit *fitted) countNames() (count int) {
	for _, r := range fit.rows {
		hasLabel := func(l Line) bool { return strings.Contains(l.String(), r.label.Text) }
		if !r.isVersion() && slices.ContainsFunc(fit.lines, hasLabel) {
			count++
		}
	}
	return count
}

// showsOnlyOtherKeys reports whether a layout has left out a stored key as a whole, in favour of another. key may be "".
func (fit *fitted) showsOnlyOtherKeys(key string) bool {
	isOfKey := func(r *row) bool { return r.key == key }
	isStored := func(r *row) bool { return r.key != "" && r.isVersion() }
	return key != "" && !slices.ContainsFunc(fit.rows, isOfKey) && slices.ContainsFunc(fit.rows, isStored)
}

// countLosses counts those losses of cards that justify words of a width. Below shortword.Card, only data does.
func (wf wordFitter) countLosses(fits []fitted, width int) (lost cardLosses) {
	for _, fit := range fits {
		for _, r := range fit.omitted {
			switch {
			case r.kind == vectorRow && !wf.keepsContext:
			case !wf.keepsNames && fit.showsOnlyOtherKeys(r.key): // the step does not concern that key
			case r.isVersion() || (r.isEssential() && r.kind != countRow):
				lost.data += 2 // a version without its vector is the smaller loss
			default:
				lost.other++
			}
		}
		for _, r := range fit.rows {
			if r.kind == storedValueRow && r.values[fullForm] == nil {
				lost.data++
			}
		}

		if fit.cut {
			lost.data++
		}
		if fit.form == bareForm {
			lostNames := len(fit.rows) - fit.countNames()
			lost.other += 1 + lostNames
		}
	}

	if width < shortword.Card || !wf.keepsNames {
		lost.other = 0
	}
	return lost
}
