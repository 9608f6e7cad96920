package catalog

import (
	"cmp"
	"slices"

	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/text/textsearch"
)

// This file puts the core first in a search. The core is Paxos, the quorum store and the core course.

// tier is how central an entry is.
type tier uint8

const (
	otherTier tier = iota
	coreTier
	introductionTier // to the core
)

var coreProtocols = []string{"paxos", "quorum"}

func tierOf(head *script.Head, isIntroduction bool) tier {
	switch {
	case !slices.Contains(coreProtocols, head.Protocol), slices.Contains(realSystems, head.Group):
		return otherTier
	case isIntroduction:
		return introductionTier
	}
	return coreTier
}

const (
	// mentionScore is the score below which an entry only mentions the query in passing.
	mentionScore = 0.3
	// subjectScore is the score from which a word is the subject of an entry, as one in its title is.
	subjectScore = 0.6
	// introductionShare is the share of the core's best score with which an introduction leads.
	introductionShare = 0.85
)

// namesOtherSubject reports whether a query names a system or a protocol outside the core, or has a term that is a
// subject there and at most mentioned in the core.
func namesOtherSubject(query string, entries []Entry, index *textsearch.Index) bool {
	for _, name := range slices.Concat(realSystems, presets.Protocols().Names()) {
		if !slices.Contains(coreProtocols, name) && textsearch.Matches(query, name) {
			return true
		}
	}

	return slices.ContainsFunc(textsearch.Keywords(query), func(word string) bool {
		var best [introductionTier + 1]float64
		for _, h := range index.Rank(word) {
			if t := entries[h.Index].tier; !h.IsByPrefix {
				best[t] = max(best[t], h.Score)
			}
		}
		return best[otherTier] >= subjectScore && max(best[coreTier], best[introductionTier]) < mentionScore
	})
}

// favourCore reorders ranked hits in place. Those that match equally many words keep their places as a group, but
// within it introductions come first, and then the rest of the core. A passing mention earns nothing.
func favourCore(hits []textsearch.Hit, entries []Entry) {
	groups := map[int][]textsearch.Hit{}
	bestOfCore := map[int]float64{}
	for _, h := range hits {
		groups[h.Words] = append(groups[h.Words], h)
		if entries[h.Index].tier != otherTier {
			bestOfCore[h.Words] = max(bestOfCore[h.Words], h.Score)
		}
	}

	tierOfHit := func(h textsearch.Hit) tier {
		switch {
		case h.Score < mentionScore, h.IsByPrefix:
			return otherTier
		case h.Score < introductionShare*bestOfCore[h.Words]:
			return min(entries[h.Index].tier, coreTier)
		}
		return entries[h.Index].tier
	}
	for _, group := range groups {
		slices.SortStableFunc(group, func(a, b textsearch.Hit) int { return cmp.Compare(tierOfHit(b), tierOfHit(a)) })
	}

	for i, h := range hits {
		hits[i] = groups[h.Words][0]
		groups[h.Words] = groups[h.Words][1:]
	}
}
