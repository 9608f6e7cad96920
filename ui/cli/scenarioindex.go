package cli

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/presets"
	"synod/ui"
)

// maxSuggestions is the number of scenarios that the glossary suggests for a term. synod list shows
// all of them.
const maxSuggestions = 6

// suggestCommands returns lines with the commands that open the scenarios and protocols matching
// words.
func (a *app) suggestCommands(words string) (lines []string) {
	if words == "" {
		return nil
	}
	var rows [][]string
	found := buildScenarioIndex().findMatches(ui.Wanted(words))
	slices.SortStableFunc(found, func(a, b scenarioMatch) int {
		return cmp.Or(cmp.Compare(a.rank, b.rank), cmp.Compare(a.scope, b.scope))
	})
	for _, f := range found[:min(len(found), maxSuggestions)] {
		rows = append(rows, []string{"synod open " + f.Name, f.Script.Head.Title})
	}
	rows = append(rows, matchingProtocols(words)...)
	if len(rows) == 0 {
		return nil
	}
	lines = append([]string{"To see it:"}, a.formatTable(nil, rows)...)
	if more := len(found) - maxSuggestions; more > 0 {
		lines = append(lines, fmt.Sprintf("%d more: synod list %s", more, strings.Join(ui.Wanted(words), " ")))
	}
	return lines
}

// matchingProtocols returns a command and title for each protocol or label set whose name matches
// words.
func matchingProtocols(words string) (rows [][]string) {
	for _, p := range presets.Protocols() {
		if ui.IsAbout(p.Name+" "+p.Title, words) {
			rows = append(rows, []string{"synod protocol " + p.Name, p.Title})
			continue
		}
		for _, set := range p.Labels {
			if ui.IsAbout(set.Name+" "+set.Title, words) {
				rows = append(rows, []string{"synod protocol " + p.Name + " --labels " + set.Name, p.Title + ", in the terms of " + set.Title})
			}
		}
	}
	return rows
}

// matchScope is how much of a scenario had to be searched to match a query.
type matchScope uint8

const (
	inSummary matchScope = iota // name, title and summary
	inGroup                     // also the group and the real system that it models
	inText                      // also the narration, questions and steps
)

// scenarioMatch is a scenario that matches a query.
type scenarioMatch struct {
	presets.Preset
	scope matchScope
	rank  int // its rank for a matching search phrase, from 0, or unranked
}

// unranked sorts after every real rank.
const unranked = 1 << 20

// scenarioIndex holds the searchable words of every built-in scenario, in list order.
type scenarioIndex []struct {
	presets.Preset
	words   [inText + 1][]string // by matchScope, cumulative
	phrases []searchPhrase
}

// searchPhrase is a common name for a topic, and a scenario's position among those that show it.
type searchPhrase struct {
	phrase   string
	position int
}

func buildScenarioIndex() scenarioIndex {
	all, protocols := presets.All(), presets.Protocols()
	index, phrases := make(scenarioIndex, len(all)), map[string][]searchPhrase{}
	for _, s := range presets.Sayings() {
		for place, name := range s.Scenarios {
			for _, phrase := range s.Phrases {
				phrases[name] = append(phrases[name], searchPhrase{phrase, place})
			}
		}
	}
	for i, p := range all {
		h := &p.Script.Head
		of, shown := h.Group, protocols.Find(h.Protocol)
		if h.Config.Labels != "" && shown != nil {
			of += " " + h.Config.Labels + " " + shown.LabelSet(h.Config.Labels).Title
		}
		own := ui.WordsIn(p.Name + " " + h.Title + " " + h.Summary)
		named := slices.Concat(own, ui.WordsIn(of))
		index[i].phrases = phrases[p.Name]
		index[i].Preset, index[i].words = p, [...][]string{own, named, slices.Concat(named, ui.WordsIn(searchableText(p.Script, shown)))}
	}
	return index
}

// findMatches returns the scenarios that match all wanted words.
func (idx scenarioIndex) findMatches(wanted []string) (found []scenarioMatch) {
	for i := range idx {
		left, rank := matchPhrases(idx[i].phrases, wanted)
		for where, words := range idx[i].words {
			if len(left) == 0 || ui.Tells(words, left) {
				found = append(found, scenarioMatch{idx[i].Preset, matchScope(where), rank})
				break
			}
		}
	}
	return found
}

// matchPhrases finds the phrase that best matches wanted, and returns the words that it does not
// cover and a rank. Fewer uncovered words rank first, then the scenario's position.
func matchPhrases(phrases []searchPhrase, wanted []string) (left []string, rank int) {
	left, rank = wanted, unranked
	for _, s := range phrases {
		if !ui.IsAbout(strings.Join(wanted, " "), s.phrase) {
			continue
		}
		others := slices.DeleteFunc(slices.Clone(wanted), func(w string) bool { return ui.IsAbout(s.phrase, w) })
		if r := len(others)<<10 + s.position; r < rank {
			left, rank = others, r
		}
	}
	return left, rank
}

// uncoveredTopic returns the phrase in wanted that is known to have no scenario yet, or "".
func uncoveredTopic(wanted []string) string {
	for _, s := range presets.Sayings() {
		for _, phrase := range s.Phrases {
			if s.Nearest && ui.IsAbout(strings.Join(wanted, " "), phrase) {
				return phrase
			}
		}
	}
	return ""
}

// searchableText returns the narration, questions and steps of s, and the names of its protocol.
func searchableText(s *script.Script, p *engine.Protocol) string {
	var all []string
	if p != nil {
		all = append(all, p.Name, p.Title)
	}
	for i := range s.Entries {
		switch e := &s.Entries[i]; e.Kind {
		case script.Narrate, script.Chapter, script.Note:
			all = append(all, e.Text)
		case script.Ask:
			all = append(all, e.Text, e.Because)
			for _, a := range e.Answers {
				all = append(all, a.Text, a.Because)
			}
		case script.Choose, script.All:
			all = append(all, e.Choice.Line())
			if p != nil {
				all = append(all, messageDisplayName(p, s.Head.Config.Labels, e.Choice.Kind))
			}
		}
	}
	return strings.Join(all, "\n")
}

// messageDisplayName returns the name that the screen uses for a message kind.
func messageDisplayName(p *engine.Protocol, labels, kind string) string {
	for _, l := range p.LabelSet(labels).Labels {
		if l.Of == "kind" && l.ID == kind {
			return l.Name + " " + l.Short
		}
	}
	if k := p.Kind(kind); k != nil {
		return k.Name
	}
	return ""
}

// suggestQuery returns advice for a query without matches. It corrects typos and drops words until
// some scenario matches.
func (idx scenarioIndex) suggestQuery(wanted []string) string {
	var known, try []string
	for _, w := range wanted {
		if idx.findMatches([]string{w}) == nil {
			if known == nil {
				known = idx.wordsByFrequency()
			}
			meant := engine.Closest(w, known)
			i := slices.IndexFunc(meant, func(m string) bool { return len(w) >= minTypoLength && m[0] == w[0] })
			if i < 0 {
				continue
			}
			w = meant[i]
		}
		if more := append(slices.Clone(try), w); idx.findMatches(more) != nil {
			try = more
		}
	}
	if try == nil {
		return "synod list shows all scenarios"
	}
	return "try synod list " + strings.Join(try, " ")
}

// minTypoLength is the length of the shortest word that suggestQuery corrects.
const minTypoLength = 5

// wordsByFrequency returns the words of all scenarios, the most frequent first.
func (idx scenarioIndex) wordsByFrequency() []string {
	times := map[string]int{}
	for i := range idx {
		for _, w := range idx[i].words[inText] {
			times[w]++
		}
	}
	return slices.SortedFunc(maps.Keys(times), func(a, b string) int { return cmp.Or(times[b]-times[a], cmp.Compare(a, b)) })
}
