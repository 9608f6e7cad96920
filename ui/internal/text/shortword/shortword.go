// Package shortword shortens the long keys and values of a run, such as "tiramisu" to "tir…" and "transfer-100" to
// "…100". A short form fits no other key or value of the run, so two values never look alike.
package shortword

import (
	"math"
	"slices"
	"strings"
	"unicode"

	"synod/engine"
	"synod/ui/internal/text/textwidth"
)

// The widths to which words are shortened, in cells.
const (
	Whole = math.MaxInt
	Card  = 8 // a card keeps this much of a value, unless it would lose a vector or a field
	Roomy = 6
	Usual = 4 // the width of the values in the scenarios, for which the pictures are designed
	Least = 3
)

const (
	// A value is long beyond maxValueWidth, and a key beyond maxKeyWidth. Other words are never shortened.
	maxValueWidth, maxKeyWidth = 5, 8
	// maxOps is the number of recent operations in which words are sought.
	maxOps = 64
	// maxWords bounds the words that a Set remembers.
	maxWords = 4 * maxOps
)

// Set is the keys and values of a run. The zero value is empty.
type Set struct {
	isLong  map[string]bool // has every word
	hasLong bool
	widest  int                // of the values
	call    int                // see WidestLongCall
	forms   map[formKey]string // a cache of findShortForm
}

type formKey struct {
	word  string
	width int
}

// Add adds the keys and values of the recent operations in w, and reports whether that may have changed a short form.
func (s *Set) Add(w *engine.World) (isChanged bool) {
	if s.isLong == nil || len(s.isLong) > maxWords {
		isChanged = s.hasLong
		*s = Set{isLong: map[string]bool{}, forms: map[formKey]string{}}
	}

	known, count := len(s.isLong), 0
	for op := range w.History().Recent() {
		s.addArguments(w.System().Role(op.Client), op.Name, op.Args)
		count++
		if count == maxOps {
			break
		}
	}

	if s.hasLong && len(s.isLong) > known {
		clear(s.forms)
		return true
	}
	return isChanged
}

// addArguments adds those arguments of a call that its role, which may be nil, declares as a key or a value.
func (s *Set) addArguments(role *engine.Role, call string, args []string) {
	if role == nil {
		return
	}
	at := slices.IndexFunc(role.Calls, func(spec engine.CallSpec) bool { return spec.Name == call })
	width, hasLongValue := -1, false
	for i := 0; at >= 0 && i < min(len(args), len(role.Calls[at].Args)); i++ {
		word := args[i]
		switch role.Calls[at].Args[i].Name {
		case "key":
			s.addWord(word, maxKeyWidth)
		case "value", "old", "new":
			s.addWord(word, maxValueWidth)
			s.widest = max(s.widest, textwidth.Cells(word))
			hasLongValue = hasLongValue || s.isLong[word]
		default:
			continue
		}
		width += 1 + textwidth.Cells(word)
	}

	if hasLongValue {
		s.call = max(s.call, width)
	}
}

// addWord adds a word that is long beyond a width, unless it is known.
func (s *Set) addWord(word string, maxWidth int) {
	if _, isKnown := s.isLong[word]; !isKnown {
		s.isLong[word] = textwidth.Cells(word) > maxWidth
		s.hasLong = s.hasLong || s.isLong[word]
	}
}

// HasLong reports whether any word can be shortened.
func (s *Set) HasLong() bool { return s.hasLong }

// WidestValue returns the width of the widest value.
func (s *Set) WidestValue() int { return s.widest }

// WidestLongCall returns the width of the keys and values of the widest call with a long value, such as "x=tiramisu".
func (s *Set) WidestLongCall() int { return s.call }

// HasWide reports whether a text has a key or a value that is wider than Usual, although it may not be long.
func (s *Set) HasWide(text string) bool {
	for word := range strings.FieldsFuncSeq(text, func(r rune) bool { return strings.ContainsRune(separators, r) }) {
		if _, isKnown := s.isLong[word]; isKnown && textwidth.Cells(word) > Usual {
			return true
		}
	}
	return false
}

// HasLongIn reports whether a text has a word that can be shortened.
func (s *Set) HasLongIn(text string) bool { return s.Shorten(text, Least) != text }

// separators are the characters around a word in a label or on a card, as in "put(x, 1)", "x=1" and "lunch:".
const separators = " ,()=:"

// Shorten returns a text with each long word shortened to a width. A word stays wider if it would look like another.
func (s *Set) Shorten(text string, width int) string { return s.ShortenBeyond(text, width, width) }

// ShortenBeyond is Shorten for only those words that are wider than limit.
func (s *Set) ShortenBeyond(text string, limit, width int) string {
	return s.ShortenFunc(text, width, func(word string) bool { return textwidth.Cells(word) > limit })
}

// ShortenFunc is Shorten for only those long words that isChosen accepts. It asks about each occurrence, in order.
func (s *Set) ShortenFunc(text string, width int, isChosen func(word string) bool) string {
	if !s.hasLong || width == Whole {
		return text
	}

	var b strings.Builder
	for text != "" {
		if word := s.findLongPrefix(text); word != "" && isChosen(word) {
			b.WriteString(s.shortForm(word, width))
			text = text[len(word):]
		}
		next := min(len(text), strings.IndexAny(text+" ", separators)+1)
		b.WriteString(text[:next])
		text = text[next:]
	}
	return b.String()
}

// Fit returns a text with its words only as short as it takes to fit into room cells, or else as short as they get.
func (s *Set) Fit(text string, room int) string {
	for _, width := range []int{Whole, max(room, Card), Card, Roomy, Usual} {
		if short := s.Shorten(text, width); textwidth.Cells(short) <= room {
			return short
		}
	}
	return s.Shorten(text, Least)
}

// findLongPrefix returns the longest long word with which a text starts, or "". A word may itself contain separators.
func (s *Set) findLongPrefix(text string) string {
	for end := len(text); end > 0; end = strings.LastIndexAny(text[:end], separators) {
		if s.isLong[text[:end]] {
			return text[:end]
		}
	}
	return ""
}

func (s *Set) shortForm(word string, width int) string {
	key := formKey{word, width}
	if s.forms[key] == "" {
		s.forms[key] = s.findShortForm(word, width)
	}
	return s.forms[key]
}

// findShortForm returns a part of a word, with "…" for the rest, that fits no other word. It exceeds width only if it
// has to. It prefers the word's start, then its start and its end, and then a part from its middle.
func (s *Set) findShortForm(word string, width int) string {
	const maxWidth = 24 // words that are alike in all parts of this width stay whole

	var starts []int // of the characters
	for at := 0; at < len(word); {
		starts = append(starts, at)
		cluster, _ := textwidth.FirstCluster(word[at:])
		at += len(cluster)
	}

	for ; width < min(maxWidth, textwidth.Cells(word)); width++ {
		if form := s.findEnds(word, starts, width); form != "" {
			return form
		}
		for _, at := range starts[1:] {
			middle := prefixWithin(word[at:], width-2)
			isLegible := strings.TrimLeftFunc(middle, unicode.IsPunct) == middle // unlike "…-m…"
			if isLegible && s.isUnique(word, func(other string) bool { return strings.Contains(other, middle) }) {
				return "…" + middle + "…"
			}
		}
	}
	return word
}

// findEnds returns a form such as "tra…", "t…00" or "…100" that fits no other word, or "". It keeps a number at the
// word's end if it can, and otherwise as much of the start as it can.
func (s *Set) findEnds(word string, starts []int, width int) (best string) {
	number := word[len(strings.TrimRightFunc(word, unicode.IsDigit)):]

	for _, at := range slices.Backward(append(slices.Clone(starts[1:]), len(word))) { // the shortest end first
		end := word[at:]
		if textwidth.Cells(end) >= width {
			break
		}

		start := prefixWithin(word, width-1-textwidth.Cells(end))
		fits := func(other string) bool { return strings.HasPrefix(other, start) && strings.HasSuffix(other, end) }
		switch {
		case start+end == "" || !s.isUnique(word, fits):
		case strings.HasSuffix(end, number):
			return start + "…" + end
		case best == "":
			best = start + "…" + end
		}
	}
	return best
}

// isUnique reports whether fits rejects every word but the given one.
func (s *Set) isUnique(word string, fits func(other string) bool) bool {
	for other := range s.isLong {
		if other != word && fits(other) {
			return false
		}
	}
	return true
}

// prefixWithin returns the longest prefix of a text that fits into a width.
func prefixWithin(text string, width int) string {
	for end := 0; end < len(text); {
		cluster, cells := textwidth.FirstCluster(text[end:])
		width -= cells
		if width < 0 {
			return text[:end]
		}
		end += len(cluster)
	}
	return text
}
