package pane

import (
	"fmt"
	"slices"

	"synod/engine/script"
	"synod/internal/prose/ranked"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/narrate/moments"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/picture/canvas"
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

// allowsReminders reports whether the caption may add reminders, such as that of an earlier violation. They must not
// give away an outcome that is hidden, and belong only below the generated description of a single step.
func (v *View) allowsReminders() bool {
	showsKeyMomentsOnly := v.Running
	showsAuthorText := v.showsOnlyAuthorText() || v.hasNote()
	describesStep := !showsKeyMomentsOnly && !showsAuthorText && !v.isBeforeFirstStep()
	return describesStep && !v.mustAvoidSpoilers()
}

// recallViolation returns a reminder of a violation at an earlier step. It returns "" if there is none, if the
// current step has a violation of its own, or if the script has gone on to another chapter.
func (v *View) recallViolation() string {
	violatedIndexes := narrate.Violations(v.Point) // into Score, which has a result for each property
	if violatedIndexes == nil {
		return ""
	}
	isViolatedByThisStep := narrate.FindNewViolation(v.Point) >= 0
	if isViolatedByThisStep {
		return ""
	}

	result := v.Point.Score[violatedIndexes[0]] // the most relevant property comes first
	if v.hasChapterSince(result.At) {
		return ""
	}

	message := explain.ClarifyViolation(result, v.World.History())
	withDisplayNames := narrate.WithDisplayNamesIn(v.World, message)
	return fmt.Sprintf("Violation at step %d: %s.", result.At, narrate.Clean(withDisplayNames))
}

// hasChapterSince reports whether a chapter of a script without timing begins between a step and the cursor.
func (v *View) hasChapterSince(step int) bool {
	if v.Outline == nil || v.Point.Timing.Timed() {
		return false
	}
	return slices.ContainsFunc(v.Outline().Moments, func(m *moments.Moment) bool {
		isChapter := m.Note != nil && m.Note.Kind != script.Mark && m.Mark != "" // a note without timing has no label
		return isChapter && step < m.Step && m.Step < v.Point.Step
	})
}

// shortenedPageWithReminder returns a caption of w by h cells that ends with a reminder of an earlier violation. The
// step's reason is shortened to make room. It returns nil if no reminder is due, or if the reminder does not fit.
func (wc *whatContent) shortenedPageWithReminder(v *View, w, h int) []line {
	if !v.prefersReminderToReason() {
		return nil
	}
	reminder := line{text: v.recallViolation(), ink: canvas.Frame}.wrap(w)
	if len(reminder) == 0 {
		return nil
	}

	// Everything above the reason has to fit in full.
	p := paginator{w: w, h: h - len(reminder)}
	for _, b := range wc.blocks[:reasonBlock] {
		p.page = append(p.page, b.lines...)
	}
	if len(p.page) > p.h {
		return nil
	}

	wrap := func(reason ranked.Text) []line { return line{text: reason.String()}.wrap(w) }
	reason := wc.reason.Fit(func(kept ranked.Text) bool { return len(p.page)+len(wrap(kept)) <= p.h })
	if len(reason) < len(wc.reason.AtLeast(ranked.Risk)) {
		return nil
	}
	return slices.Concat(p.page, wrap(reason), reminder)
}

// prefersReminderToReason reports whether the explanation (reason) of the last step may be shortened to make room for
// a reminder of an earlier violation. After a violation, a script's ordinary steps only play out its effects, so the
// reminder matters more. A live cluster may run on for hours, so it keeps its explanations.
func (v *View) prefersReminderToReason() bool {
	isLive := v.Point.Timing.Timed()  // a live cluster takes its steps in simulated time
	isOrdinaryStep := !v.isAtMoment() // and not a key moment, such as a fault or a decision
	hasReasonToShorten := v.showsReasons()
	return !isLive && isOrdinaryStep && hasReasonToShorten && v.allowsReminders()
}

// describeRulesOff returns a warning for each rule that is switched off in a model of a real system, such as etcd.
// Without it, the run would seem to show what that system really does. Rules that the real system lacks need no
// warning.
func (v *View) describeRulesOff() (sentences []string) {
	sys := v.World.System()
	vocabulary := outlook.Vocabulary(sys)
	if vocabulary.System == "" {
		return nil
	}

	words := sys.Protocol().LabelSet(sys.Labels()).Words
	for _, id := range sys.Config().Off {
		isAsInTheSystem := slices.Contains(vocabulary.AbsentRules, id) || playbook.IsOffByDefault(sys, id)
		if rule := sys.Protocol().Rule(id); rule != nil && !isAsInTheSystem {
			sentences = append(sentences, "With a rule off: "+v.World.Reword(rule.Off, words))
		}
	}
	return sentences
}
