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
}

// Phrase is a common name for a topic, and a document's position among those about that topic.
type Phrase struct {
	Text     string
	Position int
}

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

// IsIncidental reports whether only the document's text matches.
func (m Match) IsIncidental() bool { return m.Scope == InText && m.Rank == unranked }

// Find returns the documents that match all keywords: first by phrase, then by title or group, and
// last by their text. find.js does the same in a browser.
func Find(documents []Document, keywords []string) []Match {
	var found, incidental []Match
	for i, d := range documents {
		// The keywords that no phrase covers must be among the document's words. The narrowest scope counts.
		phrase := bestPhraseMatch(d.Phrases, keywords)
		scope := slices.IndexFunc(d.Words[:], func(words []string) bool {
			return len(phrase.uncovered) == 0 || MatchesWithSynonyms(words, phrase.uncovered)
		})
		if scope < 0 {
			continue
		}

		m := Match{Index: i, Scope: Scope(scope), Rank: phrase.rank}
		if m.IsIncidental() {
			incidental = append(incidental, m)
		} else {
			found = append(found, m)
		}
	}

	slices.SortStableFunc(found, func(a, b Match) int { return cmp.Compare(a.Rank, b.Rank) })
	return append(found, incidental...)
}

// phraseMatch describes how well one of a document's phrases matches a query.
type phraseMatch struct {
	uncovered []string // the keywords that are not in the phrase
	position  int      // see Phrase
	rank      int      // lower is better
}

// bestPhraseMatch returns the best match among the phrases that occur in a query. For the query "raft split
// brain", the phrase "split brain" matches and leaves "raft" uncovered. If no phrase occurs, the match is unranked.
func bestPhraseMatch(phrases []Phrase, keywords []string) phraseMatch {
	best := phraseMatch{uncovered: keywords, rank: unranked}
	for _, p := range phrases {
		if !Matches(strings.Join(keywords, " "), p.Text) {
			continue
		}

		// Fewer uncovered keywords are better, and the position breaks ties.
		uncovered := slices.DeleteFunc(slices.Clone(keywords), func(w string) bool { return Matches(p.Text, w) })
		rank := len(uncovered)*positionLimit + p.Position
		if rank < best.rank {
			best = phraseMatch{uncovered, p.Position, rank}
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
		"stopWords": strings.Fields(stopWords), "minPrefix": minPrefix, "stems": stems, "synonyms": synonyms, "places": places, "phrases": phrases,
	})
	if err != nil {
		panic(err) // it holds only strings and numbers
	}
	return text
}
