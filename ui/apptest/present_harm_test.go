package apptest

import (
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/internal/prose"
	"synod/internal/testenv"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/rulescenario"
)

// presenterText returns the text above the picture of a presenter's frame, on one line.
func presenterText(frame string) string {
	text, _, _ := strings.Cut(frame, "\n━━")
	return strings.Join(strings.Fields(largeLetters.ReplaceAllString(text, "")), " ")
}

func TestPresenterStatesEachViolationAndWhatARuleOffDoes(t *testing.T) {
	for _, name := range testenv.PickRows(t, []string{"votes-added-up", "raft-stale-config"}, presetNames()) {
		t.Run(name, func(t *testing.T) {
			p := openPresetWith(t, 80, 24, name, Options{Layout: "presenter"})
			run := p.m.app.RunScreen.Run()
			for presses := 0; run.NextUnrevealedMove() != nil && presses < 1000; presses++ {
				if p.session().Lesson.Question() != nil {
					p.press(p.answerKey())
				}
				p.press("l")
				if !run.Lesson.HasOpenQuestion() { // it would take the place of the step's text
					p.expectViolationStated()
					p.expectActionWithRuleOffStated()
				}
			}
		})
	}
}

// expectViolationStated checks that the presenter's text has the step's first violation. Further ones may not fit beside
// large letters.
func (p *program) expectViolationStated() {
	p.t.Helper()
	events := narrate.Tell(p.session().Timeline.Cursor()).Events
	first := slices.IndexFunc(events, func(e narrate.Event) bool { return e.Kind == narrate.Violated && !e.IsAside })
	if first < 0 {
		return
	}

	property := engine.Property{Name: events[first].Name, Breach: events[first].Anomaly}
	if want := "✗ " + property.Broke() + ":"; !strings.Contains(presenterText(p.screenText()), want) {
		p.t.Errorf("got\n%s\nwant %q", p.screenText(), want)
	}
}

// expectActionWithRuleOffStated checks that the presenter's text says once what the node does, if the step involves a
// rule that is off.
func (p *program) expectActionWithRuleOffStated() {
	p.t.Helper()
	step := p.session().Timeline.Cursor().Explain()
	if step == nil || p.m.app.RunScreen.Run().IsAnnouncing() {
		return
	}
	off := rulescenario.RulesOff(step.From.System())
	if !slices.ContainsFunc(step.Whys, func(why engine.Why) bool { return slices.Contains(off, why.Rule) }) {
		return
	}

	for want := range prose.Sentences(narrate.Step(step).Did) {
		if !strings.Contains(presenterText(p.screenText()), want) {
			p.t.Errorf("got\n%s\nwant %q", p.screenText(), want)
		}
	}
	if sentence := findRepeatedSentence(p.screenText()); sentence != "" {
		p.t.Errorf("got %q twice in\n%s", sentence, p.screenText())
	}
}

func TestPresenterNamesTheRuleThatIsOff(t *testing.T) {
	for name, rule := range map[string]string{"raft-stale-config": "revert-config", "raft-log-lost": "persist-log"} {
		p := openPresetWith(t, 80, 24, name, Options{Layout: "presenter"}).pressUntil("pgdown", "step 6 of")
		if want := "The rule " + rule + " is switched off"; !strings.Contains(presenterText(p.screenText()), want) {
			t.Errorf("got\n%s\nwant %q", p.screenText(), want)
		}
	}
}
