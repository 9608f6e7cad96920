package catalog

import (
	"slices"
	"strings"
	"sync"

	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/feature/course/tracks"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/text/textsearch"
)

// EntryKind is the kind of thing that a search has found.
type EntryKind uint8

// The kinds of entries.
const (
	ScenarioEntry EntryKind = iota
	LessonEntry
	ChallengeEntry
	PracticeEntry
)

// Entry is a scenario, a lesson, a thing to try or a kind of practice problem.
type Entry struct {
	Kind      EntryKind
	Name      string // of the scenario, the lesson, the practice, or the protocol of the thing to try
	Title     string
	Challenge int     // its index in the protocol's playbook
	IsClose   bool    // see textsearch.Hit.IsClose
	Score     float64 // see textsearch.Hit, also for Words
	Words     int

	tier tier
}

// Command returns how to open the entry from a shell.
func (e Entry) Command() string {
	switch e.Kind {
	case LessonEntry:
		return "synod learn " + e.Name
	case ChallengeEntry:
		return "synod play " + e.Name + ", then !"
	case PracticeEntry:
		return "synod " + e.Name
	}
	return "synod open " + e.Name
}

// ScenarioCommand returns the shortest command that opens a built-in scenario. A name alone would start the cluster
// if a protocol has that name too.
func ScenarioCommand(name string) string {
	if presets.Protocols().Find(name) != nil {
		return "synod open " + name
	}
	return "synod " + name
}

// Search returns the entries that match a query or come near, the best first. An entry that the query names exactly
// is the best. Otherwise the core leads; see favourIntroduction and favourCore.
func Search(query string) (found []Entry) {
	entries, index := searchIndex()
	hits := index.Rank(query)
	if !namesOtherSubject(query, entries, index) {
		favourCore(hits, entries)
	}
	hits = favourIntroduction(query, hits, entries)

	named := 0
	for i, hit := range hits {
		e := entries[hit.Index]
		e.IsClose = slices.ContainsFunc(hits[i:], textsearch.Hit.IsClose) // so that the close ones stay in front
		e.Score, e.Words = min(hit.Score, 1), hit.Words

		switch {
		case e.Kind != ChallengeEntry && hasSameWords(e.Name, query):
			e.IsClose, e.Score = true, namedScore
			found = slices.Insert(found, 0, e)
			named++
		case hasSameWords(e.Title, query):
			e.IsClose, e.Score = true, namedScore
			found = slices.Insert(found, named, e)
			named++
		default:
			found = append(found, e)
		}
	}
	return found
}

// namedScore is the score of an entry that a query names. Others have at most 1.
const namedScore = 2

// hasSameWords reports whether two texts differ only in case and punctuation.
func hasSameWords(a, b string) bool {
	split := func(text string) []string { return textsearch.Tokenize(strings.ReplaceAll(text, "-", " ")) }
	return slices.Equal(split(a), split(b))
}

// searchIndex parses everything that can be found, so it waits for the first search.
var searchIndex = sync.OnceValues(func() (entries []Entry, index *textsearch.Index) {
	var documents []textsearch.Document
	for _, p := range presets.All() {
		isIntroduction := slices.Contains(strings.Fields(introductions), p.Name)
		entries = append(entries, Entry{Name: p.Name, Title: p.Script.Head.Title, tier: tierOf(&p.Script.Head, isIntroduction)})
		d := withRules(ScenarioDocument(p.Name, p.Script), &p.Script.Head)
		if isIntroduction {
			d.Bias = introductionBias
		}
		documents = append(documents, d)
	}

	for _, l := range course() {
		e := Entry{Kind: LessonEntry, Name: l.ID, Title: l.Title(), tier: tierOf(&l.Scenes[0].Script.Head, false)}
		d := LessonDocument(l)
		if slices.Contains(tracks.Core().Lessons, l.ID) {
			e.tier, d.Bias = introductionTier, introductionBias
		}
		entries = append(entries, e)
		documents = append(documents, d)
	}

	for _, p := range presets.Protocols() {
		for i, c := range playbook.Of(p.Name).Challenges {
			text := strings.Join([]string{c.Task, c.Recap, c.Rule, c.Predict.Question}, "\n")
			entries = append(entries, Entry{
				Kind:      ChallengeEntry,
				Name:      p.Name,
				Title:     c.Title,
				Challenge: i,
				tier:      tierOf(&script.Head{Protocol: p.Name}, false),
			})
			documents = append(documents, textsearch.NewDocument(c.Title, p.Title, text))
		}
	}

	for _, p := range tracks.Practices() {
		e := Entry{Kind: PracticeEntry, Name: p.Name(), Title: p.Title()}
		d := textsearch.NewDocument("practice practise exam quiz", p.Kind+" "+p.Subject, "problems questions exercises")
		if p.IsCore {
			e.tier = coreTier
		}
		entries = append(entries, e)
		documents = append(documents, d)
	}
	return entries, textsearch.NewIndex(documents)
})

// introductionBias favours the scenarios of StartTopic and the lessons of the core course. They come before a
// specialised or deliberately broken scenario, unless that matches clearly better.
const introductionBias = 0.2

// withRules returns a scenario's document with the descriptions of the rules that it switches off. They
// say in other words what the scenario is about.
func withRules(d textsearch.Document, head *script.Head) textsearch.Document {
	p := presets.Protocols().Find(head.Protocol)
	if p == nil {
		return d
	}

	for _, rule := range p.Rules {
		if slices.Contains(head.Config.Off, rule.ID) {
			d.Related = append(d.Related, textsearch.Tokenize(rule.ID+" "+rule.Name+" "+rule.Off)...)
		}
	}
	return d
}
