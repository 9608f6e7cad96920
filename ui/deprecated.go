package ui

import (
	"synod/ui/internal/widget/glossary"
	"synod/ui/show"
)

// MeaningsOf returns both results of Meant as one list.
//
// Deprecated: Use Meant.
func MeaningsOf(all []show.Meaning, words string) []show.Meaning { return glossary.Search(all, words) }
