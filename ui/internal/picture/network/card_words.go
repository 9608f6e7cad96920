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

// prefersWholeWords reports whether the picture is wide enough for tables and logs to put whole words before remarks.
func (cl *cardLayer) prefersWholeWords() bool { return cl.plan.w >= minWholeWordsWidth }

// wordFitter lays out cards whose long words may have to be shortened.
type wordFitter struct {
	*Network
	fit func([]*content) []fitted
}

// fitWords lays out cards. It shortens their words to shortword.Card if that saves a row or a field's name, and
// further only if that saves data.
func (wf wordFitter) fitWords(cards []*content) []fitted {
	best := wf.fit(cards)
	if !wf.userWords.HasLong() {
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
			short[i] = wf.shortenCard(c, width, width)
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
		short[i] = wf.shortenCardExcept(c, width, width, func(w cardWord) bool {
			if !slices.Contains(cutWords[i], w) {
				cutWords[i] = append(cutWords[i], w)
			}
			return false
		})
	}

	best := wf.fit(short)
	for i, c := range cards {
		var kept []cardWord
		for _, word := range cutWords[i] {
			trial := slices.Clone(short)
			trial[i] = wf.shortenCardExcept(c, width, width, func(w cardWord) bool { return w == word || slices.Contains(kept, w) })

			fits := wf.fit(trial)
			losesMore := wf.countLosses(fits, shortword.Card).isWorseThan(wf.countLosses(best, shortword.Card))
			if !fits[i].cut && !losesMore {
				short, best, kept = trial, fits, append(kept, word)
			}
		}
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

// countLosses counts those losses of cards that justify words of a width. Below shortword.Card, only data does.
func (wf wordFitter) countLosses(fits []fitted, width int) (lost cardLosses) {
	for _, fit := range fits {
		for _, r := range fit.omitted {
			if r.isVersion() || (r.isEssential() && r.kind != countRow) {
				lost.data += 2 // a version without its vector is the smaller loss
			} else {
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

	if width < shortword.Card {
		lost.other = 0
	}
	return lost
}
