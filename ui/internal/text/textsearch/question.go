package textsearch

import (
	"slices"
	"strings"
)

// askingWords ask for the meaning of a term, or are grammar around it.
var askingWords = strings.Fields(`what whats s is are does do a an the mean means meant by meaning of define definition explain
	glossary please exactly how work works difference between differ same`)

// joiningWords separate the terms of a question. An article does so in "is a vector clock a version vector".
var joiningWords = strings.Fields("and or vs versus from as a an")

// Question is a query that is read as asking for the meaning of terms. The caller decides whether they are terms.
type Question struct {
	Terms []string // in the form of TermKey
	Scope string   // likewise, what follows "in"; may be empty
}

// ParseQuestion finds the terms of a query: "What are ballots in Paxos?" asks about "ballot", with the scope "paxos".
func ParseQuestion(query string) (q Question) {
	words := splitWords(strings.ReplaceAll(query, ",", " and "))
	if i := slices.Index(words, "in"); i >= 0 {
		q.Scope = TermKey(strings.Join(words[i+1:], " "))
		words = words[:i]
	}

	start := 0
	for end := range len(words) + 1 {
		if end < len(words) && !slices.Contains(joiningWords, words[end]) {
			continue
		}
		if term := TermKey(strings.Join(words[start:end], " ")); term != "" {
			q.Terms = append(q.Terms, term)
		}
		start = end + 1
	}
	return q
}

// TermKey returns what the spellings of a term, and the questions about it alone, have in common. It ignores case,
// spaces, punctuation and a plural. It does not stem, because a proposal is not a proposer.
func TermKey(text string) string {
	words := slices.DeleteFunc(splitWords(text), func(w string) bool { return slices.Contains(askingWords, w) })
	return strings.TrimSuffix(strings.Join(words, ""), "s")
}

func splitWords(text string) []string { return Tokenize(strings.ReplaceAll(text, "-", " ")) }
