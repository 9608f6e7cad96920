package pane

import (
	"fmt"
	"slices"

	"synod/ui/internal/playback/explain"
	"synod/ui/show"
)

// listReminders returns sentences about an earlier violation and about the rules that are off. The status line
// goes on warning of these after the caption has moved on, so the caption's spare rows explain them.
func (v *View) listReminders() (reminders []string) {
	hidesOutcome := v.Held || v.Covered != 0 || v.awaitsAnswer()
	hasOtherText := v.Running || v.ForViewer || v.hasNote() || v.Point.Parent == nil
	if hidesOutcome || hasOtherText {
		return nil
	}

	violations := show.Violations(v.Point)
	hasOnlyEarlierViolations := violations != nil && show.NewViolation(v.Point) < 0
	if hasOnlyEarlierViolations {
		tally := v.Point.Score[violations[0]]
		what := show.Clean(show.OnScreenIn(v.World, tally.Broken))
		reminders = append(reminders, fmt.Sprintf("Violation at step %d: %s.", tally.At, what))
	}
	return append(reminders, v.describeRulesOff()...)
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
