package textsearch

import (
	"cmp"
	_ "embed" // for go:embed
	"encoding/json"
	"slices"
	"strings"
)

// Scope is how much of a document had to be searched to match a query.
type Scope uint8

// The scopes. Each includes those before it.
const (
	InTitle Scope = iota // its name, title and summary
	InGroup              // what it belongs to
	InText
)

// Document is what a search can find.
type Document struct {
	Words   [InText + 1][]string // by Scope, from Tokenize
	Phrases []Phrase
	Related []string // further words, which only Index.Rank considers
	Bias    float64  // the share by which Index.Rank raises its score
}

// Phrase is a common name for a topic, and a document's position among those about that topic.
type Phrase struct {
	Text     string
	Position int
}

// occursIn reports whether a query contains every keyword of the phrase, in any order and inflection.
func (p Phrase) occursIn(query string) bool { return Matches(query, p.Text) }

// hasKeyword reports whether the phrase contains a keyword, in any inflection.
func (p Phrase) hasKeyword(keyword string) bool { return Matches(p.Text, keyword) }

// NewDocument returns a document with the text of each scope.
func NewDocument(title, group, text string) Document {
	own := Tokenize(title)
	named := slices.Concat(own, Tokenize(group))
	return Document{Words: [...][]string{own, named, slices.Concat(named, Tokenize(text))}}
}

// Match is a document that matches a query.
type Match struct {
	Index int // of the document
	Scope Scope
	Rank  int // its rank for a matching phrase, from 0, or unranked
}

// unranked sorts after every real rank.
const unranked = 1 << 20

// positionLimit is greater than any Phrase.Position.
const positionLimit = 1 << 10

// Find returns the documents that match all keywords, in three tiers. First come those that are listed under a
// phrase in the query, such as "split brain", the best first. Then come matches in the title or group, and last
// those that need the document's text. find.js does the same in a browser.
func Find(documents []Document, keywords []string) []Match {
	var byPhrase, byTitleOrGroup, byText []Match
	for i, d := range documents {
		// The keywords that no phrase covers must be among the document's words.
		phrase := bestPhraseMatch(d.Phrases, keywords)
		scope, ok := d.narrowestScopeWith(phrase.uncovered)
		if !ok {
			continue
		}

		m := Match{Index: i, Scope: scope, Rank: phrase.rank}
		switch hasPhrase := phrase.rank != unranked; {
		case hasPhrase:
			byPhrase = append(byPhrase, m)
		case scope == InText:
			byText = append(byText, m)
		default:
			byTitleOrGroup = append(byTitleOrGroup, m)
		}
	}

	slices.SortStableFunc(byPhrase, func(a, b Match) int { return cmp.Compare(a.Rank, b.Rank) })
	return slices.Concat(byPhrase, byTitleOrGroup, byText)
}

// narrowestScopeWith returns the smallest part of d that has all keywords or their synonyms. Each scope includes
// the narrower ones. ok is false if even the whole document lacks a keyword.
func (d Document) narrowestScopeWith(keywords []string) (_ Scope, ok bool) {
	for _, scope := range []Scope{InTitle, InGroup, InText} {
		if len(keywords) == 0 || MatchesWithSynonyms(d.Words[scope], keywords) {
			return scope, true
		}
	}
	return 0, false
}

// phraseMatch describes how well one of a document's phrases matches a query.
type phraseMatch struct {
	uncovered    []string // the keywords that are not in the phrase
	documentRank int      // the document's place among those with the phrase, from 0
	rank         int      // lower is better
}

// bestPhraseMatch returns the best match among those of a document's phrases that occur in a query. For the query
// "raft split brain", the phrase "split brain" matches and leaves "raft" uncovered. If no phrase occurs, the match
// is unranked.
func bestPhraseMatch(phrases []Phrase, keywords []string) phraseMatch {
	query := strings.Join(keywords, " ")
	best := phraseMatch{uncovered: keywords, rank: unranked}
	for _, p := range phrases {
		if !p.occursIn(query) {
			continue
		}
		uncovered := slices.DeleteFunc(slices.Clone(keywords), p.hasKeyword)

		// Fewer uncovered keywords are better. Each phrase lists its documents with the most relevant first, and
		// this document's position in that list, which is below positionLimit, breaks ties.
		rank := len(uncovered)*positionLimit + p.Position
		if rank < best.rank {
			best = phraseMatch{uncovered: uncovered, documentRank: p.Position, rank: rank}
		}
	}
	return best
}

// Script defines the JavaScript function createFinder, which takes what Export returns.
//
//go:embed find.js
var Script string

// Export returns the documents as JSON for Script. It includes everything that matching knows about
// English, so that the script has no word lists and no stemmer of its own.
func Export(documents []Document) json.RawMessage {
	stems, places := map[string]string{}, map[string][]int{}
	var phrases [][]any
	learn := func(words ...string) {
		for _, w := range words {
			if _, known := stems[w]; !known {
				stems[w] = stem(w)
			}
		}
	}
	for i, d := range documents {
		seen := map[string]bool{}
		for scope, words := range d.Words {
			for _, w := range words {
				if !seen[w] {
					seen[w], places[w] = true, append(places[w], i*len(d.Words)+scope)
					learn(w)
				}
			}
		}
		for _, p := range d.Phrases {
			phrases = append(phrases, []any{i, p.Position, Keywords(p.Text), Tokenize(p.Text)})
			learn(Tokenize(p.Text)...)
		}
	}
	for w := range irregularForms {
		learn(w)
	}
	for w, others := range synonymsByWord {
		learn(w)
		learn(others...)
	}
	text, err := json.Marshal(map[string]any{
		"stopWords": strings.Fields(stopWords),
		"minPrefix": minPrefix,
		"stems":     stems,
		"synonyms":  synonyms,
		"places":    places,
		"phrases":   phrases,
	})
	if err != nil {
		panic(err) // it holds only strings and numbers
	}
	return text
}
