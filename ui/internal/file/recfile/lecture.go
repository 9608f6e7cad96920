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
	if IsTrimmed(&played.Head) {
		return selection
	}
	if last := events[len(events)-1]; played.Head.Encoding == 0 {
		if !last.Entry.Moves() && selection.has(last.Point) { // an author may go back in order to conclude
			selection.end = last.Point
		}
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

// WithoutFinalJump returns a copy of s without the jumps that follow its last step and its last text, or s itself if
// there are none. A lecture ends with its last ending. The copy's trim may refer to another branch.
func WithoutFinalJump(s *script.Script) *script.Script {
	first := findFinalJump(s)
	if first == len(s.Entries) {
		return s
	}

	shorter := *s
	shorter.Entries = slices.Clone(s.Entries[:first])
	if shorter.CutOff() && !s.CutOff() {
		shorter.Entries = append(shorter.Entries, script.End())
	}
	return &shorter
}

// findFinalJump returns the index of the first jump that neither a step nor a text follows, or the number of entries.
func findFinalJump(s *script.Script) int {
	first := len(s.Entries)
	for i, e := range slices.Backward(s.Entries) {
		if e.Kind == script.Back {
			first = i
		} else if e.Moves() || IsText(e) {
			break
		}
	}
	return first
}

// EndsOnSavedPosition reports whether a recording's final jump only says on which ending the user was on saving.
// That is not so if the user has done something there, is looking at undone steps, or is returning from a what-if.
// events are the results of playing it.
func EndsOnSavedPosition(played *script.Script, events []script.Event) bool {
	final := played.Entries[findFinalJump(played):]
	isRecording := played.Head.Encoding != 0 && played.Head.Lesson.ID == ""
	isAction := func(e script.Entry) bool { return AffectsRun(e) && (e.Kind != script.Back || e.Hides != 0) }
	if len(final) == 0 || !isRecording || slices.ContainsFunc(final, isAction) {
		return false
	}

	branches, end := BranchesOf(events), events[len(events)-1].Point
	isVisible := func(p *timeline.Point) bool { return !branches.IsHidden(p) }
	if end == nil || !isVisible(end) || slices.ContainsFunc(end.Children(), isVisible) {
		return false
	}
	return !HasWhatIf(Copy(played, events, Visible(events)))
}

// HasWhatIf reports whether a fault of the user's leaves the script from which s was recorded.
func HasWhatIf(s *script.Script) bool { return lastIndexOf(s.Entries, script.WhatIf) >= 0 }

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
