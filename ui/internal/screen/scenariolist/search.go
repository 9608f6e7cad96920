package scenariolist

import (
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"synod/presets"
	"synod/ui/internal/feature/course/catalog"
	"synod/ui/internal/feature/course/tracks"
	"synod/ui/internal/narrate/terms"
	"synod/ui/internal/text/textsearch"
	"synod/ui/internal/widget/prompt"
)

const hintSearch = "a question, a name, or what happened in one of your runs"

// PromptSearch asks for a query, and shows its results while it is typed.
func (s *Screen) PromptSearch() tea.Cmd {
	return s.host.OpenPrompt(prompt.Prompt{
		Label: "/", Value: s.filter, Suggested: true, Hint: hintSearch, OnChange: s.setFilter,
		Submit: func(filter string) prompt.Result {
			s.setFilter(filter)
			return prompt.Result{}
		},
	})
}

// setFilter shows the results of a query, or everything if it is empty. Close matches from the search index come
// first, and its loose matches last. Between them are items outside the index, such as recordings, that contain
// every word of the query.
func (s *Screen) setFilter(filter string) {
	s.filter = strings.TrimSpace(filter)
	s.items = s.all
	s.selectItem(0)
	s.definitions = nil
	if s.filter == "" {
		return
	}

	if s.hasCatalog() && len(s.filter) > 1 { // the first letter of "what" does not ask about W
		s.definitions = terms.Define(s.filter, nil)
		if rule, ok := catalog.FindRule(s.filter); ok && s.definitions == nil {
			s.definitions = []terms.Definition{{Term: rule.ID, Text: rule.Description}}
		}
	}

	var closeMatches, looseMatches []item
	candidates := [][]item{s.all, s.reading.older}
	if s.hasCatalog() {
		closeMatches, looseMatches = s.searchCatalog()
		candidates = append(candidates, []item{freePlayItem()})
	}

	var unindexedMatches []item
	words := textsearch.Fields(filter)
	for _, items := range candidates {
		for _, it := range items {
			if !(it.isIndexed && s.hasCatalog()) && it.matches(words) {
				unindexedMatches = append(unindexedMatches, it)
			}
		}
	}

	s.items = slices.Concat(closeMatches, unindexedMatches, looseMatches)
	for i := range s.items {
		s.items[i].topic = resultsTopic
	}
}

// hasCatalog reports whether the list has the built-in scenarios and lessons.
func (s *Screen) hasCatalog() bool { return s.config.Offer == nil && !s.config.Recordings }

// searchCatalog returns the scenarios, lessons and challenges that match the filter, divided into close and loose
// matches.
func (s *Screen) searchCatalog() (closeMatches, others []item) {
	for _, e := range catalog.Search(s.filter) {
		it, ok := s.itemOf(e)
		switch {
		case !ok:
		case e.IsClose:
			closeMatches = append(closeMatches, it)
		default:
			others = append(others, it)
		}
	}
	return closeMatches, others
}

// itemOf returns the list item for a search result. Challenges, and practice beyond the core, appear only in search
// results, so their items are made here.
func (s *Screen) itemOf(e catalog.Entry) (item, bool) {
	if e.Kind == catalog.ChallengeEntry {
		return challengeItem(e), true
	}
	for _, p := range tracks.Practices() {
		if e.Kind == catalog.PracticeEntry && e.Name == p.Name() {
			return practiceItem(p, "Practice"), true
		}
	}
	for _, it := range s.all {
		if it.isIndexed && it.name == e.Name {
			return it, true
		}
	}
	return item{}, false
}

func challengeItem(e catalog.Entry) item {
	protocol := presets.Protocols().Find(e.Name).Title
	return item{
		group: protocol, name: e.Name, label: "Try:", title: e.Title, command: e.Command(),
		describe: func() []string {
			return []string{e.Title, protocol + ": a thing to try on a running cluster, with hints."}
		},
		open: func(h Host) tea.Cmd { return h.TryChallenge(e.Name, e.Challenge) },
	}
}

// matches reports whether an item's row or the text of its recording has each of some words, which are in lower case.
func (it *item) matches(words []string) bool {
	row, text := strings.ToLower(it.group+" "+it.name+" "+it.title), ""
	if r := it.recording; r != nil && r.summary != nil {
		text = r.summary.text
	}
	return !slices.ContainsFunc(words, func(word string) bool { return !strings.Contains(row, word) && !strings.Contains(text, word) })
}
