package textsearch

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strings"

	"synod/engine"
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
	"overwrite overwritten replace", "partition split", "concurrent simultaneous conflict",
}

// fillerWords say little about the subject of a question, however rare they are in the documents.
const fillerWords = " s t don doesn isn we you me they them their its this these so but as than then just really still must up out goes too many while between actually exactly although something else mean idea difference not please show explain example scenario "

// Index ranks documents by how well they match a query, even if they lack some of its words.
type Index struct {
	documents []Document
	weights   map[string]map[int]float64 // by stem, then by document
	stems     map[string]string          // of each word in the documents
	words     []string                   // the keys of stems, sorted
	related   map[string][]string        // by stem
}

// NewIndex returns the index of the documents.
func NewIndex(documents []Document) *Index {
	idx := &Index{documents: documents, weights: map[string]map[int]float64{}, stems: map[string]string{}, related: maps.Clone(synonyms)}
	averageLength := 1.0
	for _, d := range documents {
		averageLength += float64(len(d.Words[InText])) / float64(len(documents))
	}

	for i, d := range documents {
		idx.addDocument(i, d, averageLength)
	}
	idx.words = slices.Sorted(maps.Keys(idx.stems))

	for _, group := range relatedWords {
		words := strings.Fields(group)
		for _, w := range words {
			idx.related[stem(w)] = slices.Concat(idx.related[stem(w)], words)
		}
	}
	return idx
}

// addDocument indexes the words of document i, each with a weight for the place where it occurs.
func (idx *Index) addDocument(i int, d Document, averageLength float64) {
	// The words of each scope start with those of the scope before it.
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
}

// IsClose reports whether the document is about the query, so that it can be suggested unasked.
func (h Hit) IsClose() bool {
	const minCloseScore = 0.42
	return h.Score >= minCloseScore
}

// Rank returns the documents that have all words of a query, and those that come near, the best first.
func (idx *Index) Rank(query string) (hits []Hit) {
	keywords := Keywords(query)
	scores := make([]float64, len(idx.documents))
	matched := make([]int, len(idx.documents)) // how many keywords each document has
	importance := map[string]float64{}
	total := 0.0

	// A document's score is the mean strength of its matches, weighted by the importance of the keywords.
	for _, word := range keywords {
		strengths := idx.matchWord(word)
		importance[word] = importanceOf(word, strengths) * idx.topicality(word)
		total += importance[word]
		for i, strength := range strengths {
			scores[i] += importance[word] * strength
			if strength > 0 {
				matched[i]++
			}
		}
	}

	best := 0.0
	for i, d := range idx.documents {
		if scores[i] == 0 {
			continue
		}
		score := (scores[i] + scorePhrases(d.Phrases, keywords, importance)) / total
		hits = append(hits, Hit{i, score})
		best = max(best, score)
	}

	isWeak := func(h Hit) bool { return matched[h.Index] < len(keywords) && h.Score < best*minShareOfBest }
	hits = slices.DeleteFunc(hits, isWeak)
	slices.SortStableFunc(hits, func(a, b Hit) int { return cmp.Compare(b.Score, a.Score) })
	return hits
}

// scorePhrases returns a document's bonus for a query that contains one of its phrases, such as "split brain". The
// bonus is the importance of the keywords in the phrase, times their share of the query.
func scorePhrases(phrases []Phrase, keywords []string, importance map[string]float64) (score float64) {
	uncovered, rank := matchPhrases(phrases, keywords)
	for _, word := range keywords {
		if !slices.Contains(uncovered, word) {
			score += importance[word]
		}
	}
	share := 1 - float64(len(uncovered))/float64(len(keywords))

	// Of several documents with the phrase, the first gets the whole bonus, the second 2/3, the third 1/2.
	position := rank % (1 << positionBits) // the low bits of a rank
	return score * share / (1 + float64(position)/2)
}

// importanceOf returns the inverse document frequency of a word, in which a weak match counts in part.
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

// topicality returns a factor from 0 to 1 that grows with the greatest weight that a word has in any document. It
// tells a technical term, which some title has, from an everyday word that is just as rare in so few documents.
func (idx *Index) topicality(word string) float64 {
	greatest := 0.0
	for _, form := range append([]string{word}, idx.related[stem(word)]...) {
		for _, weight := range idx.weights[stem(form)] {
			greatest = max(greatest, weight)
		}
	}
	if greatest == 0 {
		return 1 // a typo or a prefix
	}
	return greatest / (greatest + topicalWeight)
}

// matchWord returns, by document, how strongly it matches a word, from 0 to 1.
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

// looseForms returns the words that a user may mean by a word: related ones, its completions, or else
// corrections of its spelling.
func (idx *Index) looseForms(word string) []string {
	isKnown := idx.weights[stem(word)] != nil
	forms := slices.Clone(idx.related[stem(word)])
	var similar []string
	for _, w := range idx.words {
		switch {
		case strings.HasPrefix(w, word) && (len(word) >= minPrefix || !isKnown):
			forms = append(forms, w)
		case w[0] == word[0] && len(w) >= len(word)-1 && len(w) <= len(word)+1:
			similar = append(similar, w)
		}
	}

	if isKnown || len(forms) > 0 || len(word) < minTypoLength {
		return forms
	}
	return engine.Closest(word, similar)
}
