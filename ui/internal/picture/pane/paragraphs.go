package pane

import (
	"slices"

	"synod/engine/script"
)

// Paragraphs returns the text that DrawCaption or DrawProjectorCaption draws, without line breaks and questions. An author's
// note comes first, and replaces the generated reason.
func Paragraphs(v *View) (paragraphs []string) {
	const unlimitedWidth = 1 << 20 // each paragraph then takes one line

	filtered := *v
	filtered.Script = v.entriesSinceLastAnswer()
	filtered.Cache = nil // it holds the text of the unfiltered view
	blocks := &cachedWhatContent(&filtered, unlimitedWidth).blocks

	note := blocks[narrationBlock].lines
	step := slices.Concat(blocks[stepBlock].lines, blocks[outcomeBlock].lines, blocks[blockageBlock].lines)
	isBeforeFirstStep := v.Point.Parent == nil

	var lines []line
	switch {
	case len(note) == 0:
		lines = slices.Concat(step, blocks[reasonBlock].lines)
	case isBeforeFirstStep:
		lines = note
	default:
		lines = slices.Concat(note, step)
	}

	for _, l := range lines {
		paragraphs = append(paragraphs, l.text)
	}
	return paragraphs
}

// entriesSinceLastAnswer returns the script's entries for the current step that follow the last answered question.
// The user has read the earlier entries before answering. Chapter titles and evidence lines, such as "@ assumed", are
// left out because they annotate the run and are not part of the narration.
func (v *View) entriesSinceLastAnswer() (entries []*script.Entry) {
	for _, e := range v.Script { // holds only the current step's entries
		isAnswered := e.Kind == script.Ask && v.Answers[e] != 0 // answers count from 1
		switch {
		case isAnswered:
			entries = nil
		case e.Kind != script.Chapter && e.Kind != script.Evidence:
			entries = append(entries, e)
		}
	}
	return entries
}
