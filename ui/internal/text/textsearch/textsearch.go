// Package textsearch matches what a user types against names and descriptions: by substring for
// filters, and by English word stems for questions, also in a browser.
package textsearch

import (
	"cmp"
	"slices"
	"strings"
	"sync"
	"unicode"

	"github.com/kljensen/snowball/english"
)

// Fields returns the distinct whitespace-separated words of a filter, in lower case.
func Fields(filter string) []string {
	words := strings.Fields(strings.ToLower(filter))
	slices.Sort(words)
	return slices.Compact(words)
}

// ContainsAll reports whether text, in lower case, contains every word as a substring.
func ContainsAll(text string, words []string) bool {
	text = strings.ToLower(text)
	return !slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(text, w) })
}

// irregularForms maps words that the stemmer would not group, or would group wrongly, to a base form.
var irregularForms = mapToFirstWord(
	"lose loses losing lost loss losses", "send sends sending sent", "write writes writing wrote written",
	"choose chooses choosing chose chosen", "take takes taking took taken", "keep keeps keeping kept",
	"break breaks breaking broke broken", "hold holds holding held", "forget forgets forgetting forgot forgotten",
	"lead leads leading led", "hear hears hearing heard", "leave leaves leaving left", "die dies dying died dead death",
	"case cases", "linearizable linearisable linearizability", "add adds added adding addition", "reply replies replied replying",
)

// synonymsByWord maps a word that users search for to the words that the scenarios use.
var synonymsByWord = map[string][]string{
	"membership": {"reconfiguration", "voters"}, "livelock": {"duelling"}, "fsync": {"disk"},
	"conflict": {"siblings", "collision"}, "drift": {"skew"}, "duplicate": {"twice"}, "idempotent": {"twice"},
	"intersection": {"overlap", "meet"}, "failure": {"crash", "down"}, "cas": {"caspaxos", "lightweight"},
	"ghost": {"zombie", "tombstone"}, "prune": {"truncate", "reap"},
	"matchindex": {"matching"}, "nextindex": {"matching"},
}

// synonyms is synonymsByWord by stem.
var synonyms = func() map[string][]string {
	byStem := map[string][]string{}
	for word, others := range synonymsByWord {
		byStem[stem(word)] = others
	}
	return byStem
}()

// mapToFirstWord maps each word of each group to the group's first word.
func mapToFirstWord(groups ...string) map[string]string {
	first := map[string]string{}
	for _, g := range groups {
		words := strings.Fields(g)
		for _, w := range words {
			first[w] = words[0]
		}
	}
	return first
}

// stemCache maps each word that has been seen to its stem. The menu indexes its commands again at every key, and
// stemming would take most of that time.
var stemCache = struct {
	sync.Mutex
	roots map[string]string
}{roots: map[string]string{}}

// stem returns what all forms of a word have in common, which need not be a word itself.
func stem(word string) string {
	stemCache.Lock()
	defer stemCache.Unlock()

	root, isKnown := stemCache.roots[word]
	if !isKnown {
		root = english.Stem(cmp.Or(irregularForms[word], word), true)
		stemCache.roots[word] = root
	}
	return root
}

// Distinct returns one form of each word of a text, except for those that known has in any form.
func Distinct(text string, known ...string) (words []string) {
	seen := map[string]bool{}
	for i, w := range slices.Concat(known, Tokenize(text)) {
		root := stem(w)
		if !seen[root] && i >= len(known) {
			words = append(words, w)
		}
		seen[root] = true
	}
	return words
}

// Tokenize returns the words of a text in lower case. A hyphenated word yields its parts and each
// adjacent pair joined, so that "handover" finds "hand-over".
func Tokenize(text string) []string {
	var tokens []string
	isSeparator := func(r rune) bool { return r != '-' && !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	for _, word := range strings.FieldsFunc(strings.ToLower(text), isSeparator) {
		parts := strings.FieldsFunc(word, func(r rune) bool { return r == '-' })
		tokens = append(tokens, parts...)
		for i := 1; i < len(parts); i++ {
			tokens = append(tokens, parts[i-1]+parts[i])
		}
	}
	return tokens
}

const stopWords = " a about an and are at be by can could do does for from has have how i if in is it my of on or should that the there to was were what when where which who why will with would happen happens "

// IsStopWord reports whether a word in lower case is too common to search for.
func IsStopWord(word string) bool { return strings.Contains(stopWords, " "+word+" ") }

// Keywords returns the distinct words of a query without stop words, unless it has no others.
func Keywords(query string) []string {
	var all, keywords []string
	for _, w := range Tokenize(strings.ReplaceAll(query, "-", " ")) {
		if slices.Contains(all, w) {
			continue
		}
		all = append(all, w)
		if !IsStopWord(w) {
			keywords = append(keywords, w)
		}
	}
	if keywords == nil {
		return all
	}
	return keywords
}

// Matches reports whether text has every keyword of the query, in any order and inflection.
func Matches(text, query string) bool {
	tokens, keywords := Tokenize(text), Keywords(query)
	return len(keywords) > 0 && !slices.ContainsFunc(keywords, func(w string) bool { return !containsWord(tokens, w) })
}

// MatchesWithSynonyms reports whether tokens has every keyword or a synonym of it.
func MatchesWithSynonyms(tokens, keywords []string) bool {
	return len(keywords) > 0 && !slices.ContainsFunc(keywords, func(w string) bool {
		return !containsWord(tokens, w) && !slices.ContainsFunc(synonyms[stem(w)], func(other string) bool { return containsWord(tokens, other) })
	})
}

// minPrefix is the length from which a word also matches as a prefix: "log" does not find "logic".
const minPrefix = 4

// containsWord reports whether a token has the word's stem or starts with the word.
func containsWord(tokens []string, word string) bool {
	root := stem(word)
	return slices.ContainsFunc(tokens, func(t string) bool {
		return t[0] == word[0] && ((len(word) >= minPrefix && strings.HasPrefix(t, word)) || stem(t) == root)
	})
}
