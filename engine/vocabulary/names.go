package vocabulary

import (
	"slices"
)

// Name gives a node or host a display name, such as db-eu-2 for A1. Choices and expressions may use
// either; printed choices use the ID.
type Name struct {
	ID   string
	Name string
}

// ID returns the ID of the node or host whose display name is word, or word itself if there is
// none.
func ID(names []Name, word string) string {
	for _, n := range names {
		if n.Name == word {
			return n.ID
		}
	}
	return word
}

// Unnamed replaces the display names in text with node IDs.
func Unnamed(text string, names []Name) string {
	words := make([]OwnWord, len(names))
	for i, n := range names {
		words[i] = OwnWord{n.Name, n.ID}
	}
	slices.SortStableFunc(words, compareLongerFirst)
	return Reword(text, words)
}

// compareLongerFirst sorts db.eu before db, because both match at the start of db.eu.
func compareLongerFirst(a, b OwnWord) int { return len(b.Plain) - len(a.Plain) }
