package recfile

import (
	"slices"

	"synod/engine/script"
	"synod/engine/timeline"
)

// Presented selects what a presenter clicks through. Giving a lecture and saving it must not change that, so it
// leaves out the what-ifs that were improvised in class: those without text, unless the file ends there.
func Presented(played *script.Script, events []script.Event) Selection {
	selection := Visible(events)
	isVisible, improvised := selection.has, findImprovised(events)
	selection.has = func(p *timeline.Point) bool { return isVisible(p) && !improvised[p] }
	for improvised[selection.end] {
		selection.end = selection.end.Parent
	}

	// A final jump only says where the user was on saving. A trim needs it, to find its branch.
	if played.Head.Encoding == 0 || IsTrimmed(&played.Head) {
		return selection
	}
	for _, ev := range slices.Backward(events) {
		if (isStep(ev) || IsText(*ev.Entry)) && selection.has(ev.Point) {
			selection.end = ev.Point
			break
		}
	}
	return selection
}

// WithoutFinalJump returns a trimmed copy without the jump that says to which ending its trim belongs. A lecture ends
// with its last ending.
func WithoutFinalJump(s *script.Script) *script.Script {
	last := len(s.Entries) - 1
	for last >= 0 && !s.Entries[last].Moves() && !IsText(s.Entries[last]) {
		last--
	}
	if last < 0 || s.Entries[last].Kind != script.Back {
		return s
	}

	shorter := *s
	shorter.Entries = s.Entries[:last]
	return &shorter
}

// findImprovised returns the points of the what-ifs that have neither text nor the file's last point.
func findImprovised(events []script.Event) map[*timeline.Point]bool {
	isPrepared := map[*timeline.Point]bool{}
	for i, ev := range events {
		if !IsText(*ev.Entry) && i < len(events)-1 {
			continue
		}
		for p := ev.Point; p != nil && !isPrepared[p]; p = p.Parent {
			isPrepared[p] = true
		}
	}

	improvised := map[*timeline.Point]bool{}
	for first, inputs := range readExperiment(events).before {
		if !isPrepared[first] && lastIndexOf(inputs, script.WhatIf) >= 0 {
			walkSubtree(first, func(p *timeline.Point) { improvised[p] = true })
		}
	}
	return improvised
}
