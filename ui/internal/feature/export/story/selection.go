package story

import (
	"cmp"
	"slices"

	"synod/ui/internal/feature/export/cardpage"
	"synod/ui/internal/feature/export/cards"
	"synod/ui/internal/narrate"
)

// This file shortens the list of an overview.

// selectLines returns the most important lines, in their order. The essential ones always stay. Those up to rankResult may
// take most places, and the others only fill the list to the usual length.
// The last of the places has a count of the rest, if there is any.
func selectLines(all []*line, usual, most int) (selected []*line) {
	kept := keepLines(all, usual, most)
	omitted := listOmitted(all, kept)
	if omitted != nil {
		kept = keepLines(all, min(usual, most-1), most-1)
		omitted = listOmitted(all, kept)
	}
	if len(omitted) == 1 { // it needs no more room than its count
		kept[omitted[0]] = true
	}

	selected = slices.DeleteFunc(slices.Clone(all), func(l *line) bool { return !kept[l] })
	if len(omitted) > 1 {
		selected = append(selected, summarizeOmitted(omitted))
	}
	return selected
}

// minResults is how many of the last results a list keeps beyond its usual length.
const minResults = 2

// keepLines returns the set of the most important lines; see selectLines.
func keepLines(all []*line, usual, most int) map[*line]bool {
	order := make([]int, len(all))
	for i := range order {
		order[i] = i
	}

	// Of several results, the later ones say more about the ending. Of the other lines, the earlier ones are the causes.
	slices.SortFunc(order, func(i, j int) int {
		if all[i].rank == all[j].rank && (all[i].rank == rankResult || all[i].rank == rankResponse) {
			return j - i
		}
		return cmp.Or(cmp.Compare(all[i].rank, all[j].rank), i-j)
	})

	kept, results := map[*line]bool{}, 0
	for _, i := range order {
		l, room := all[i], usual
		if l.rank == rankResult {
			results++
		}
		if l.rank < rankResult || (l.rank == rankResult && results <= minResults) {
			room = most
		}
		if l.rank <= rankSurprise || (l.rank < rankRoutine && len(kept) < room) {
			kept[l] = true
		}
	}
	return kept
}

// listOmitted returns the lines that are not kept, apart from the requests that a kept answer repeats.
func listOmitted(all []*line, kept map[*line]bool) (omitted []*line) {
	isAnswered := map[string]bool{}
	for l := range kept {
		isAnswered[l.request] = true
	}

	for _, l := range all {
		if !kept[l] && (l.rank != rankRequest || !isAnswered[l.request]) {
			omitted = append(omitted, l)
		}
	}
	return omitted
}

// summarizeOmitted returns the line that stands for several, and leads to the first of them. A page shows no step
// beside a line of its tone, so its text has the step.
func summarizeOmitted(omitted []*line) *line {
	summary := cardpage.Line{Step: omitted[0].Step, Card: omitted[0].Card, IsBefore: omitted[0].IsBefore}
	text := narrate.FormatCount(len(omitted)) + " more events, from step " + narrate.FormatCount(summary.Step) + " on, are not listed."
	summary.Remark = cards.Remark{Text: text, Tone: toneAside}
	return &line{Line: summary}
}
