package pane

import (
	"fmt"
	"slices"

	"synod/ui/internal/playback/explain"
	"synod/ui/show"
)

// listReminders explains the alarms that the status line goes on showing while the caption is about something
// else, the most important first. They take only rows that a generated caption leaves over.
func (v *View) listReminders() (reminders []string) {
	hidesOutcome := v.Held || v.Covered != 0 || v.awaitsAnswer()
	hasOtherText := v.Running || v.ForViewer || v.hasNote() || v.Point.Parent == nil
	if hidesOutcome || hasOtherText {
		return nil
	}

	if violations := show.Violations(v.Point); violations != nil && show.NewViolation(v.Point) < 0 {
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
