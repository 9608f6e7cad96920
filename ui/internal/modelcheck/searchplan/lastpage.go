package searchplan

import (
	"slices"
	"strings"

	"synod/internal/prose"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/text/textwidth"
)

// This file words the note with which a failing run ends: the harm, and then why it happened.

// The size of a page of narration in a window of 80×24. The note must fit, or the run would end on its remainder.
const pageWidth, pageRows = 76, 3

// describeEnd returns the harm, followed by as many sentences of the closing note as fit on the page. If none fits, it
// also returns the whole closing note, which then belongs on the page before.
func (f *Failure) describeEnd() (lastPage, displaced string) {
	closing := f.listClosingSentences()
	openings := f.listOpenings()

	for n := len(closing); n > 0; n-- {
		for _, opening := range openings {
			page := opening + strings.Join(closing[:n], " ")
			if len(textwidth.Wrap(page, pageWidth)) <= pageRows {
				return page, ""
			}
		}
	}
	return strings.TrimSpace(openings[0]), strings.Join(closing, " ")
}

// listOpenings returns the ways to state the harm before the closing note, from the clearest to the shortest. The
// shortest leaves the name of the invariant to the status line.
func (f *Failure) listOpenings() []string {
	if f.witness.IsForProgress || f.witness.IsForOutcome { // no violation says what has gone wrong
		return []string{f.witness.Remark + "\n", f.witness.Remark + " "}
	}

	// Of several violations in one step, the page must tell the one that the status line and the picture show.
	violated := f.Violated
	if i := narrate.FindNewViolation(f.end); i >= 0 {
		violated = &f.end.World.System().Properties()[i]
	}

	harm := f.describeViolation(violated) + "."
	named := explain.NameViolation(violated) + ": " + harm
	if explain.ViolationOf(f.end, violated.Name).Place != "" { // a node's name or a value would keep its case
		harm = narrate.Capitalize(harm)
	}
	return []string{named + "\n", named + " ", harm + " "}
}

// listClosingSentences returns the scenario's own ending if that explains the harm, and otherwise what the protocol
// does without the rule.
func (f *Failure) listClosingSentences() []string {
	notes := f.notes[f.end.Step]
	if !f.witness.KeepsEnding || notes == nil {
		return slices.Collect(prose.Sentences(f.describeSwitch()))
	}

	paragraph, _, _ := strings.Cut(notes[0], "\n") // later ones turn to other things
	ending := slices.Collect(prose.Sentences(paragraph))
	if n := f.witness.HarmSentence; n > 0 {
		return slices.Delete(ending, n-1, n)
	}
	return ending
}
