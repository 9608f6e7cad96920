package pane

// TaughtHeight returns the number of lines that a student must read at the cursor, at width w: a
// question with its explanation, or a lesson's narration, plus one for the overflow hint. It
// returns 0 if there is neither.
//
// Deprecated: Use Pages, which returns 0 for text that must be seen at once, and WhatHeight.
func TaughtHeight(v *View, w int) int {
	a := cachedWhatContent(v, w)
	taught := len(a.blocks[answeredBlock].lines)
	if taught == 0 && a.lesson {
		taught = len(a.blocks[narrationBlock].lines)
	}
	if taught == 0 && !v.hasOpenQuestion() {
		return 0
	}
	return taught + len(a.blocks[questionBlock].lines) + 1
}
