// Package search answers a question in ordinary words with what synod has for it: an action of the screen, an entry
// of the catalogue such as a lesson or a scenario, or a command of the shell. The menu and synod help share it.
package search

import (
	"cmp"
	_ "embed" // for go:embed
	"regexp"
	"slices"
	"strings"

	"synod/internal/prose"
	"synod/ui/internal/feature/course/catalog"
	"synod/ui/internal/text/textsearch"
	"synod/ui/internal/widget/keymap"
)

// Result is an action, a command of the shell, or else an entry of the catalogue.
type Result struct {
	keymap.Command
	Entry *catalog.Entry

	score float64
}

//go:embed commands.txt
var commandsText string

// Commands returns the commands of the shell, and their flags that are topics of their own. They have no Action.
func Commands() (commands []keymap.Command) {
	for line := range strings.SplitSeq(commandsText, "\n") {
		if parts := strings.Split(line, " | "); strings.HasPrefix(line, "synod") {
			commands = append(commands, keymap.Command{Name: parts[0], Help: parts[1], Synonyms: parts[2]})
		}
	}
	return commands
}

// The form of a question tells whether the user wants to understand something, or to do it.
var (
	asksForAction  = regexp.MustCompile(`(?i)^(?:how to|is (?:there a way|it possible) to)\b|\b(?:i|my|me)\b`)
	asksForConcept = regexp.MustCompile(`(?i)^(?:why|what|when|who|how|is|are|does|do|can|explain|difference)\b`)
)

// idleWords say nothing about which action or command is meant.
var idleWords = regexp.MustCompile(`(?i)\b(?:make|use|want|need|let|get|give|show|see|way|too|me|we|our|their|this|some|bit|stuff|synod|\w*thing)\b`)

// The factors by which a score is changed.
const (
	notAction   = 0.5  // of an entry, if the question asks for an action
	notConcept  = 0.25 // of an action or a command, if it asks for a concept
	hasAllWords = 2.5  // an action or a command lacks no word of the query
	sameKind    = 0.8  // for each better result of the same kind, so that the first few cover several readings
	minShare    = 0.2  // of the best score; a result with less is left out
)

// Find returns the results for a query, the best first.
func Find(actions []keymap.Command, query string) []Result {
	tools, entries := rankCommands(slices.Concat(actions, Commands()), query), rankEntries(query)
	if asksForAction.MatchString(query) && !strings.HasPrefix(strings.ToLower(query), "why") {
		scale(entries, notAction, 1)
	} else if asksForConcept.MatchString(query) && strings.Contains(query, " ") {
		scale(tools, notConcept, 1)
	}
	scale(tools, 1, sameKind)
	scale(entries, 1, sameKind)

	results := slices.Concat(tools, entries)
	if results == nil {
		return findByLetters(actions, query)
	}
	slices.SortStableFunc(results, func(a, b Result) int { return cmp.Compare(b.score, a.score) })
	end := slices.IndexFunc(results, func(r Result) bool { return r.score < minShare*results[0].score })
	if end >= 0 {
		return results[:end]
	}
	return results
}

// findByLetters returns the actions whose names have the letters of a query in that order, as "Crash" has "crsh".
func findByLetters(actions []keymap.Command, query string) (results []Result) {
	pattern, err := regexp.Compile("(?i)" + strings.Join(prose.FormatEach(strings.Split(query, ""), regexp.QuoteMeta), ".*"))
	for _, c := range actions {
		if err == nil && pattern.MatchString(c.Name) {
			results = append(results, Result{Command: c})
		}
	}
	return results
}

// scale multiplies the first score by factor, and each later one by decay once more.
func scale(results []Result, factor, decay float64) {
	for i := range results {
		results[i].score *= factor
		factor *= decay
	}
}

func rankCommands(commands []keymap.Command, query string) (results []Result) {
	var documents []textsearch.Document
	for _, c := range commands {
		documents = append(documents, newDocument(c))
	}

	query = cmp.Or(strings.TrimSpace(idleWords.ReplaceAllString(query, "")), query)
	words := len(textsearch.Keywords(query))
	index := textsearch.NewIndex(documents)
	index.IgnoresTypos = words > 1
	for _, hit := range index.Rank(query) {
		share := float64(hit.Words) / float64(words)
		results = append(results, Result{Command: commands[hit.Index], score: hit.Score * (1 + (hasAllWords-1)*share*share)})
	}
	slices.SortStableFunc(results, func(a, b Result) int { return cmp.Compare(b.score, a.score) })
	return results
}

// newDocument weighs a command's name most, then its synonyms, its help and the loosely related words. Repeating a
// word adds nothing.
func newDocument(c keymap.Command) textsearch.Document {
	synonyms, loose, _ := strings.Cut(c.Synonyms, ";")
	synonyms += " " + c.Everyday
	name := textsearch.Distinct(c.Name, "synod")
	others := textsearch.Distinct(synonyms+" "+c.Help, name...)

	d := textsearch.NewDocument(strings.Join(name, " "), strings.Join(others, " "), "")
	d.Related = textsearch.Distinct(c.Name + " " + c.Action + " " + synonyms)
	d.Related = append(d.Related, textsearch.Distinct(loose, d.Words[textsearch.InText]...)...)
	return d
}

// Prepare builds the catalogue's index in the background, because that takes too long for one key.
func Prepare() { go catalog.Search("") }

// rankEntries keeps the catalogue's order, which puts introductions first.
func rankEntries(query string) (results []Result) {
	if len(query) < 2 {
		Prepare()
		return nil
	}

	query = strings.TrimPrefix(query, "open ")
	var scores []float64
	for _, e := range catalog.Search(query) {
		results = append(results, Result{Name: e.Command(), Help: e.Title, Entry: &e})
		scores = append(scores, e.Score*float64(e.Words)/float64(len(textsearch.Keywords(query))))
	}
	for i := range results {
		results[i].score = slices.Max(scores[i:])
	}
	return results
}
