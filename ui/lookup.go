package ui

import (
	"synod/ui/internal/text/textsearch"
	"synod/ui/internal/widget/glossary"
	"synod/ui/show"
)

// The functions in this file let the command line search the glossary and the scenarios in the
// same way as the screen does.

// Glossary returns the general terms and those of every protocol and system, such as ISR: the basic
// terms, then the others in alphabetical order.
func Glossary() []show.Meaning { return glossary.All() }

// Meant searches a glossary. It returns the entries whose term matches the words, exact matches
// first, and separately those that match only in their definition.
func Meant(all []show.Meaning, words string) (own, said []show.Meaning) {
	return glossary.Match(all, words)
}

// WordsIn splits a text into lower-case words. A hyphenated word yields its parts and each adjacent
// pair joined, so that "handover" finds "hand-over".
func WordsIn(text string) []string { return textsearch.Tokenize(text) }

// Wanted returns the distinct keywords of a query: its words without stop words, unless it has no others.
func Wanted(words string) []string { return textsearch.Keywords(words) }

// IsAbout reports whether a text has every keyword of a query, in any order and inflection:
// "transferred" finds "transfer", but "acks" does not find "lacks".
func IsAbout(text, words string) bool { return textsearch.Matches(text, words) }

// Tells reports whether a scenario's words, from WordsIn, include each keyword from Wanted or a
// synonym of it.
func Tells(there, wanted []string) bool { return textsearch.MatchesWithSynonyms(there, wanted) }
