package textsearch

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strings"

	"synod/internal/usertext"
)

// Ranking follows BM25F: a rare word counts more than a common one, a word in a title more than one in
// the text, and each repetition less than the one before.
const (
	titleWeight  = 2.0
	groupWeight  = 1.5
	phraseWeight = 0.7
	textWeight   = 0.12 // in a text of average length
	saturation   = 2.5  // the weight at which a word has half of its greatest score

	topicalWeight = 3.0 // the greatest weight at which a word has half of its importance

	looseMatch = 0.75 // the share of its score that a word earns through a prefix, a typo or a related word
)

// A partial match is dropped if it scores less than this share of the best.
const minShareOfBest = 0.6

// minTypoLength is the length of the shortest word that is corrected.
const minTypoLength = 5

// relatedWords are groups of words that a learner may use for one another. Unlike synonyms, they never
// make a full match.
var relatedWords = []string{
	"crash die fail down offline outage", "restart reboot recover", "stale old outdated ex former deposed",
	"node server replica machine member", "leader master primary", "highest biggest largest greatest",
	"disk drive storage flush", "wipe empty erase", "slow lag laggy", "read get query", "write put update",
	"ballot number round", "chosen decide decision", "different another", "half halfway", "retry again",
	"version sibling", "fallback backup", "basic simple simplest beginner introduction", "delete remove",
	"consensus paxos", "single one lone", "every all everybody", "remember persist store", "notice detect suspect",
	"overwrite overwritten replace", "partition split", "drop lose", "concurrent simultaneous conflict",
}

// fillerWords say little about the subject of a question, however rare they are in the documents.
const fillerWords = " s t don doesn isn we you me they them their its this these so but as than then just really still must up out goes " +
	"too many while between actually exactly although something else mean idea difference not please show explain example scenario "

// Index ranks documents by how well they match a query, even if they lack some of its words.
type Index struct {
	// IgnoresTypos suits a few short documents, which lack most words that are spelt correctly.
	IgnoresTypos bool

	documents []Document
	weights   map[string]map[int]float64 // by stem, then by document
	stems     map[string]string          // of each word in the documents
	words     []string                   // the keys of stems, sorted
	related   map[string][]string        // by stem
}

// NewIndex returns the index of the documents.
func NewIndex(documents []Document) *Index {
	idx := &Index{documents: documents, weights: map[string]map[int]float64{}, stems: map[string]string{}, related: relatedWordsByStem()}

	// addDocument divides by the average length, so 1 is added to keep it above zero.
	averageLength := 1.0
	for _, d := range documents {
		averageLength += float64(len(d.Words[InText])) / float64(len(documents))
	}

	for i, d := range documents {
		idx.addDocument(i, d, averageLength)
	}
	idx.words = slices.Sorted(maps.Keys(idx.stems))
	return idx
}

// relatedWordsByStem maps the stem of a word to the other words that a user may mean by it. Ranking treats true
// synonyms and loosely related words, such as "crash" and "outage", alike, so the map has both.
func relatedWordsByStem() map[string][]string {
	related := maps.Clone(synonyms)
	for _, group := range relatedWords {
		words := strings.Fields(group)
		for _, w := range words {
			related[stem(w)] = slices.Concat(related[stem(w)], words)
		}
	}
	return related
}

// addDocument indexes the words of document i, each with a weight for the place where it occurs.
func (idx *Index) addDocument(i int, d Document, averageLength float64) {
	// The lists in d.Words are cumulative: the title, then title and group, then title, group and body.
	title := d.Words[InTitle]
	group := d.Words[InGroup][len(title):]
	body := d.Words[InText][len(title)+len(group):]
	idx.addWords(i, title, titleWeight)
	idx.addWords(i, group, groupWeight)

	// A word has textWeight in a text of average length, up to twice that in a shorter one, and less in a longer.
	relativeLength := float64(len(d.Words[InText])) / averageLength
	idx.addWords(i, body, textWeight*2/(1+relativeLength))

	idx.addWords(i, d.Related, phraseWeight)
	for _, p := range d.Phrases { // the first document on a topic gets the most
		idx.addWords(i, Keywords(p.Text), phraseWeight/float64(1+p.Position))
	}
}

// addWords adds weight to the stem of each word in a document.
func (idx *Index) addWords(document int, words []string, weight float64) {
	for _, w := range words {
		root, known := idx.stems[w]
		if !known {
			root = stem(w)
			idx.stems[w] = root
		}
		if idx.weights[root] == nil {
			idx.weights[root] = map[int]float64{}
		}
		idx.weights[root][document] += weight
	}
}

// Hit is a document that matches at least a part of a query.
type Hit struct {
	Index int     // of the document
	Score float64 // about 1 for a document that is all about every word; a matching phrase adds up to 1
	Words int     // how many of the query's keywords the document has
	// IsByPrefix is set if the document has a known keyword only as the start of a longer word, as "lockstep" has "lock".
	IsByPrefix bool
}

// IsClose reports whether the document is about the query, so that it can be suggested unasked.
func (h Hit) IsClose() bool {
	const minCloseScore = 0.42
	return h.Score >= minCloseScore
}

// Rank returns the documents that match a query, the best first. A document that lacks some keywords is included
// only if its score is close to the best.
func (idx *Index) Rank(query string) []Hit {
	keywords := Keywords(query)
	hits := idx.scoreDocuments(keywords)
	if len(hits) == 0 {
		return nil
	}

	slices.SortStableFunc(hits, func(a, b Hit) int { return cmp.Compare(b.Score, a.Score) })
	minScore := hits[0].Score * minShareOfBest
	return slices.DeleteFunc(hits, func(h Hit) bool { return h.Words < len(keywords) && h.Score < minScore })
}

// scoreDocuments returns a hit for each document that has any of the keywords. The score is the mean strength of
// the document's matches, weighted by the importance of the keywords, plus a bonus for a matching phrase.
func (idx *Index) scoreDocuments(keywords []string) (hits []Hit) {
	keywordsFound := make([]int, len(idx.documents))
	isByPrefix := make([]bool, len(idx.documents))
	weightedSums := make([]float64, len(idx.documents))
	importance := map[string]float64{}
	totalImportance := 0.0

	for _, word := range keywords {
		strengths := idx.matchWord(word)
		importance[word] = importanceOf(word, strengths) * idx.topicality(word)
		totalImportance += importance[word]
		for i, strength := range strengths {
			weightedSums[i] += importance[word] * strength
			if strength > 0 {
				keywordsFound[i]++
				isByPrefix[i] = isByPrefix[i] || idx.lacksKnownWord(i, word)
			}
		}
	}

	for i, d := range idx.documents {
		if weightedSums[i] != 0 {
			bonus := scorePhrases(d.Phrases, keywords, importance)
			hits = append(hits, Hit{Index: i, Score: (1 + d.Bias) * (weightedSums[i] + bonus) / totalImportance,
				Words: keywordsFound[i], IsByPrefix: isByPrefix[i]})
		}
	}
	return hits
}

// lacksKnownWord reports whether a word is in the index, but a document has neither it nor a related one.
func (idx *Index) lacksKnownWord(document int, word string) bool {
	root := stem(word)
	hasForm := func(form string) bool { return idx.weights[stem(form)][document] > 0 }
	return idx.weights[root] != nil && idx.weights[root][document] == 0 && !slices.ContainsFunc(idx.related[root], hasForm)
}

// scorePhrases returns a document's bonus for a query that contains one of its phrases, such as "split brain". The
// bonus is the importance of the keywords in the phrase, times their share of the query.
func scorePhrases(phrases []Phrase, keywords []string, importance map[string]float64) (score float64) {
	match := bestPhraseMatch(phrases, keywords)
	for _, word := range keywords {
		if !slices.Contains(match.uncovered, word) {
			score += importance[word]
		}
	}
	share := 1 - float64(len(match.uncovered))/float64(len(keywords))

	// The documents that share a phrase are ranked by relevance. Rank 0 gets the whole bonus, rank 1 gets 2/3,
	// rank 2 gets 1/2, and so on.
	return score * share / (1 + float64(match.documentRank)/2)
}

// importanceOf returns the inverse document frequency of a word: the rarer the word, the higher the result.
// strengths has its match with each document, from 0 to 1, so a weak match counts as part of an occurrence.
func importanceOf(word string, strengths []float64) float64 {
	const ofFiller = 0.1
	if strings.Contains(fillerWords, " "+word+" ") {
		return ofFiller
	}

	frequency := 2.0 // smoothing, so that a very rare word does not outweigh all others
	for _, strength := range strengths {
		frequency += strength
	}
	return math.Log(1 + float64(len(strengths))/frequency)
}

// topicality estimates, from 0 to 1, how likely a word is to name a topic. Rarity alone cannot tell, because in a
// small collection many everyday words are rare too. A technical term such as "quorum", however, has a high weight
// in some document, usually because it is in the title.
func (idx *Index) topicality(word string) float64 {
	greatest := 0.0
	for _, form := range append([]string{word}, idx.related[stem(word)]...) {
		for _, weight := range idx.weights[stem(form)] {
			greatest = max(greatest, weight)
		}
	}
	if greatest == 0 {
		return 1 // no document has the word; it may be a typo or a prefix of a term, so it is not penalized
	}
	return greatest / (greatest + topicalWeight)
}

// matchWord returns, for each document, how strongly it matches a word, from 0 to 1. As in BM25, the strength
// saturates as the word is repeated. A loose form of the word, such as a completion, earns only a share.
func (idx *Index) matchWord(word string) []float64 {
	strengths := make([]float64, len(idx.documents))
	match := func(root string, share float64) {
		for i, weight := range idx.weights[root] {
			strengths[i] = max(strengths[i], share*weight/(weight+saturation))
		}
	}

	match(stem(word), 1)
	for _, other := range idx.looseForms(word) {
		match(stem(other), looseMatch)
	}
	return strengths
}

// looseForms returns other words that the user may mean by a word: related words and completions. For an unknown
// word that has neither, it returns corrections of the spelling.
func (idx *Index) looseForms(word string) []string {
	isKnown := idx.weights[stem(word)] != nil
	forms := slices.Clone(idx.related[stem(word)])

	mayBeUnfinished := !isKnown || len(word) >= minPrefix // a short known word is taken as it is
	if mayBeUnfinished {
		for _, w := range idx.words {
			if strings.HasPrefix(w, word) {
				forms = append(forms, w)
			}
		}
	}

	mayBeTypo := !isKnown && len(forms) == 0 && len(word) >= minTypoLength && !idx.IgnoresTypos
	if mayBeTypo {
		return idx.correctSpelling(word)
	}
	return forms
}

// correctSpelling returns the indexed words that are closest to a misspelt word. It considers only words with the
// same first letter and nearly the same length.
func (idx *Index) correctSpelling(word string) []string {
	var candidates []string
	for _, w := range idx.words {
		if w[0] == word[0] && len(w) >= len(word)-1 && len(w) <= len(word)+1 {
			candidates = append(candidates, w)
		}
	}
	return usertext.Closest(word, candidates)
}
