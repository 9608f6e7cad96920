package prose

import (
	"iter"
	"slices"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

const (
	wideStops = "。？！" // they need no space after them
	stops     = ".?!" + wideStops
	openers   = `"“‘(`
	closers   = `"”’)」`
)

var (
	abbreviations = []string{
		"al", "approx", "cf", "Cf", "Dr", "e.g", "E.g", "i.e", "I.e", "Mr", "Mrs", "Ms", "Prof", "resp", "viz", "vs", "Vs",
	}
	// references are abbreviations only before a number: "Fig. 8", but "P1 proposes Fig."
	references = []string{"Alg", "Ch", "Eq", "Ex", "Fig", "Figs", "Sec", "Sect", "Thm", "Vol", "pp"}
)

// CutSentence returns the first sentence of text with its punctuation, and the text after it. It does not cut after
// the number of a list's item, after a common abbreviation, or after a value such as "hello!" within a sentence.
func CutSentence(text string) (first, rest string) {
	item := 0 // the number of the latest item of a list
	for i, stop := range text {
		if !strings.ContainsRune(stops, stop) {
			continue
		}

		after := strings.TrimLeft(text[i+utf8.RuneLen(stop):], closers)
		next := strings.TrimLeft(after, " ")
		if next == after && !strings.ContainsRune(wideStops, stop) {
			continue
		}

		start := strings.LastIndexByte(text[:i], ' ') + 1
		word := strings.TrimLeft(text[start:i], openers)
		switch number := parseItemNumber(word); {
		case stop == '.' && number > 0 && isListItem(number, item, text[:start], next):
			item = number
		case next == "", endsSentence(word, stop, next):
			return text[:len(text)-len(after)], next
		}
	}
	return text, ""
}

// endsSentence reports whether the punctuation between a word and the next text ends a sentence.
func endsSentence(word string, stop rune, next string) bool {
	switch {
	case word == "": // a key, as in "press ? for help"
		return false
	case stop != '.', word == "etc":
		return canStartSentence(next)
	case slices.Contains(references, word):
		return next[0] < '0' || next[0] > '9'
	}
	return !slices.Contains(abbreviations, word)
}

// canStartSentence reports whether text starts with a capital, a number, or the name of a node, such as "c1".
func canStartSentence(text string) bool {
	word, _, _ := strings.Cut(strings.TrimLeft(text, `"“‘「`), " ")
	initial, _ := utf8.DecodeRuneInString(word)
	if unicode.IsLower(initial) {
		return strings.ContainsFunc(word, unicode.IsDigit)
	}
	return unicode.IsLetter(initial) || unicode.IsDigit(initial)
}

// parseItemNumber returns the value of a word of one or two digits, or 0.
func parseItemNumber(word string) (number int) {
	if len(word) > 2 || strings.ContainsFunc(word, func(r rune) bool { return r < '0' || r > '9' }) {
		return 0
	}
	number, _ = strconv.Atoi(word)
	return number
}

// isListItem reports whether a number between two texts starts an item, as in "1. Prepare" and "Two phases: 1. Prepare,
// 2. Accept". previous is the number of the sentence's latest item, or 0.
func isListItem(number, previous int, before, after string) bool {
	switch {
	case strings.TrimSpace(before) == "":
		return true
	case previous > 0:
		return number == previous+1
	}
	return number == 1 && strings.HasSuffix(before, ": ") && strings.Contains(after, " 2. ")
}

// Sentences yields the sentences of text, without the spaces around them.
func Sentences(text string) iter.Seq[string] {
	return func(yield func(string) bool) {
		for rest := strings.TrimSpace(text); rest != ""; {
			var sentence string
			sentence, rest = CutSentence(rest)
			if !yield(strings.TrimSpace(sentence)) {
				return
			}
		}
	}
}

// FirstSentences returns as many whole sentences of text as fit in length bytes, and at least one.
func FirstSentences(text string, length int) string {
	return FitSentences(text, func(kept string) bool { return len(kept) <= length })
}

// FitSentences returns the longest run of whole sentences from the start of text for which fits holds, and at least one.
func FitSentences(text string, fits func(kept string) bool) string {
	if fits(text) {
		return text
	}

	kept, rest := CutSentence(text)
	for rest != "" {
		sentence, after := CutSentence(rest)
		longer := text[:len(text)-len(rest)+len(sentence)]
		if !fits(longer) {
			break
		}
		kept, rest = longer, after
	}
	return kept
}
