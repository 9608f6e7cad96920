package keymap

import (
	"cmp"
	"slices"
	"strings"

	"synod/ui/internal/text/textsearch"
)

// maxSuggested is how many commands Suggest returns at most.
const maxSuggested = 2

// Suggest returns the best possible commands for the best of some queries: the longest that matches, then the one
// that matches best, then the first. The user has not asked for a search, so it is stricter than Search: it takes only
// whole words, and ignores the help.
func Suggest(all []Command, queries [][]string, isPossible func(action string) bool) (commands []Command) {
	var best []suggestion
	var bestWords []string
	for _, words := range queries {
		found := findSuggestions(all, words)
		if len(words) > 0 && len(found) > 0 && (best == nil || cmp.Or(len(bestWords)-len(words), found[0].rank-best[0].rank) < 0) {
			best, bestWords = found, words
		}
	}

	for _, s := range best {
		if s.rank == best[0].rank && isPossible(s.Action) && len(commands) < maxSuggested {
			commands = append(commands, s.Command)
		}
	}
	return commands
}

// suggestion is a command that has all words of a query.
type suggestion struct {
	Command
	rank int // see Command.rankWholeWords
}

// findSuggestions returns the commands that have all words, by rank. Among equals, faults come first.
func findSuggestions(all []Command, words []string) []suggestion {
	var faults, others []suggestion
	for _, c := range all {
		switch rank := c.rankWholeWords(words); {
		case rank < 0:
		case c.Group == Faults:
			faults = append(faults, suggestion{c, rank})
		default:
			others = append(others, suggestion{c, rank})
		}
	}

	found := slices.Concat(faults, others)
	slices.SortStableFunc(found, func(a, b suggestion) int { return a.rank - b.rank })
	return found
}

// HasWord reports whether a word is in the command's name or among its synonyms. A letter, such as node A, is not.
func (c *Command) HasWord(word string) bool {
	return len(word) > 1 && c.rankWholeWords([]string{strings.ToLower(word)}) >= 0
}

// rankWholeWords returns how well a command has all words, from 0 for the best, or -1. Its name counts more than its
// synonyms, and a word as it was typed more than its singular or plural: "nodes" are set up, but a "node" crashes.
func (c *Command) rankWholeWords(words []string) int {
	for i, text := range []string{c.Name, c.Name + " " + c.Action + " " + c.Synonyms} {
		tokens := textsearch.Tokenize(text)
		lacksWord := func(word string) bool { return !slices.Contains(tokens, word) }
		lacksBothForms := func(word string) bool {
			singular := strings.TrimSuffix(word, "s")
			return lacksWord(singular) && lacksWord(singular+"s")
		}

		switch {
		case !slices.ContainsFunc(words, lacksWord):
			return 2 * i
		case !slices.ContainsFunc(words, lacksBothForms):
			return 2*i + 1
		}
	}
	return -1
}
