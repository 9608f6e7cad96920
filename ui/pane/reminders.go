package pane

import (
	"fmt"
	"slices"

	"synod/ui/canvas"
	"synod/ui/internal/playback/explain"
	"synod/ui/show"
)

// listReminders returns sentences about an earlier violation and about the rules that are off. The status line
// goes on warning of these after the caption has moved on, so the caption's spare rows explain them.
func (v *View) listReminders() (reminders []string) {
	if !v.allowsReminders() {
		return nil
	}
	if violation := v.recallViolation(); violation != "" {
		reminders = append(reminders, violation)
	}
	return append(reminders, v.describeRulesOff()...)
}

// allowsReminders reports whether the text is the generated caption of a step whose outcome may be shown.
func (v *View) allowsReminders() bool {
	hidesOutcome := v.Held || v.Covered != 0 || v.awaitsAnswer()
	hasOtherText := v.Running || v.ForViewer || v.hasNote() || v.Point.Parent == nil
	return !hidesOutcome && !hasOtherText
}

// recallViolation describes the violation of an earlier step. It returns "" if there is none, or a newer one.
func (v *View) recallViolation() string {
	violations := show.Violations(v.Point)
	if violations == nil || show.NewViolation(v.Point) >= 0 {
		return ""
	}

	tally := v.Point.Score[violations[0]]
	return fmt.Sprintf("Violation at step %d: %s.", tally.At, show.Clean(show.OnScreenIn(v.World, tally.Broken)))
}

// pageWithViolation returns a caption of w by h cells in which an earlier violation takes the rows of the reason,
// or nil. That suits the routine steps with which a script plays out a violation's effects. A live cluster may run
// on for hours, so there the reason stays.
func (wc *whatContent) pageWithViolation(v *View, w, h int) []line {
	isRoutine := !v.Point.Timing.Timed() && !v.isAtMoment()
	if !isRoutine || v.Brief || !v.allowsReminders() {
		return nil
	}

	reminder := wrapLine(line{text: v.recallViolation(), ink: canvas.Frame}, w, false)
	p := paginator{w: w, h: h - len(reminder)}
	for _, b := range wc.blocks[:reasonBlock] {
		p.page = append(p.page, b.lines...)
	}
	if len(reminder) == 0 || len(p.page) > p.h {
		return nil
	}

	p.fillPage(line{text: v.captionText(false).Why})
	return append(p.page, reminder...)
}

// describeRulesOff says how the run departs from the real system that it shows, if it shows one. Without
// that, a frame would seem to show what the system really does.
func (v *View) describeRulesOff() (sentences []string) {
	sys := v.World.System()
	vocabulary := explain.Vocabulary(sys)
	if vocabulary.System == "" {
		return nil
	}

	words := sys.Protocol().LabelSet(sys.Labels()).Words
	for _, id := range sys.Config().Off {
		if rule := sys.Protocol().Rule(id); rule != nil && !slices.Contains(vocabulary.AbsentRules, id) {
			sentences = append(sentences, "With a rule off: "+v.World.Reword(rule.Off, words))
		}
	}
	return sentences
}
