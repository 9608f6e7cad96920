package pane

import (
	"slices"

	"synod/engine/script"
)

// Paragraphs returns the text that What or Stage draws, without line breaks and questions. An author's
// note comes first, and replaces the generated reason.
func Paragraphs(v *View) (paragraphs []string) {
	const unwrapped = 1 << 20

	uncached := *v
	uncached.Cache = nil
	uncached.Script = nil
	for _, e := range v.Script {
		switch {
		case e.Kind == script.Ask && v.Answers[e] != 0: // what precedes it has been read
			uncached.Script = nil
		case e.Kind != script.Chapter && e.Kind != script.Evidence:
			uncached.Script = append(uncached.Script, e)
		}
	}
	blocks := &cachedWhatContent(&uncached, unwrapped).blocks

	lines := blocks[narrationBlock].lines
	hasNote := len(lines) > 0
	if !hasNote || v.Point.Parent != nil {
		lines = slices.Concat(lines, blocks[stepBlock].lines, blocks[outcomeBlock].lines)
	}
	if !hasNote {
		lines = append(lines, blocks[reasonBlock].lines...)
	}

	for _, l := range lines {
		paragraphs = append(paragraphs, l.text)
	}
	return paragraphs
}
