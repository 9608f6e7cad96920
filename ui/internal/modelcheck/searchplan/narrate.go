package searchplan

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/narrate/moments"
)

// maxAnswerLength is the length of a question and its answer that fit three lines of 80 columns, together with the
// key that steps through the run.
const maxAnswerLength = 195

// AskAboutRules returns the question about some rules.
func AskAboutRules(rules []string) string {
	return "What goes wrong without " + prose.List(rules) + "?"
}

// Describe returns a question and its answer: what the rules protect, and where the run starts. If the failure does not
// depend on all the rules that were asked about, the question names only those on which it does.
func (f *Failure) Describe(asked []string) (question, answer string) {
	run := "A run of " + narrate.FormatSteps(len(f.Steps)) + " " + map[Origin]string{
		Here:           "from here",
		Beginning:      "from the beginning",
		DefaultCluster: "in another cluster, with the default settings,",
		Scenario:       "in another cluster",
	}[f.Origin]
	if f.Origin == Past {
		run = "Your run already shows it. Step " + prose.Number(f.end.Step)
	}

	if f.Violated == nil {
		return AskAboutRules(f.Rules), "Progress fails, but not safety. " + f.witness.Remark + " " + run + " shows it"
	}
	run += " violates '" + f.Violated.Name + "'"
	if f.Rules == nil {
		return AskAboutRules(asked), "Not shown, because this cluster fails anyway. " + run
	}

	question = AskAboutRules(f.Rules)
	if remark := f.witness.Remark; remark != "" {
		return question, "Safety fails. " + remark + " " + run
	}
	answer = "Safety fails. " + run
	if withReason := answer + ": " + f.describeViolation(f.Violated); len(question)+len(withReason) <= maxAnswerLength {
		return question, withReason
	}
	return question, answer
}

// describeViolation returns the first sentence of the reason for a violation, with the names on the screen.
func (f *Failure) describeViolation(violated *engine.Property) string {
	why := explain.SimplifyViolation(explain.ViolationOf(f.end, violated.Name), f.end.World)
	why, _ = prose.CutSentence(why)
	return narrate.Clean(strings.TrimSuffix(why, "."))
}

// causeMark names the step in which a missing rule first shows. That rule is the last that the header switches off.
const causeMark = moments.MissingRuleMark

// MissingRule returns the rule whose absence shows in the step to a point of a failure's script, or "".
func MissingRule(at *timeline.Point) string {
	if off := at.State().System().Config().Off; at.Name == causeMark && len(off) > 0 {
		return off[len(off)-1]
	}
	return ""
}

// ShowsMissingRule reports whether a script is that of a failure for which a rule is to blame.
func ShowsMissingRule(s *script.Script) bool {
	return slices.ContainsFunc(s.Entries, func(e script.Entry) bool { return e.Kind == script.Mark && e.Text == causeMark })
}

// Script returns the run with its narration. It includes the user's steps, so it should be opened after f.Shared.
func (f *Failure) Script() *script.Script {
	s := &script.Script{Head: f.head}
	isBlamed := func(rule string) bool { return slices.Contains(f.Rules, rule) }
	s.Head.Config.Off = append(slices.DeleteFunc(slices.Clone(f.head.Config.Off), isBlamed), f.Rules...)

	add := func(e script.Entry) {
		e.Line = len(s.Entries) + 1
		s.Entries = append(s.Entries, e)
	}

	for _, p := range f.end.Line() {
		if p.Step > 0 {
			add(script.Entry{Kind: script.Choose, Choice: p.Choice})
		}
		if f.isCause(p) {
			add(script.Entry{Kind: script.Mark, Text: causeMark})
		}
		for _, note := range f.listNotes(p) {
			add(script.Entry{Kind: script.Narrate, Text: note})
		}
	}
	return s
}

func (f *Failure) mainRule() string { return f.Rules[len(f.Rules)-1] }

func (f *Failure) isCause(p *timeline.Point) bool { return f.Rules != nil && p.Step == f.cause.step }

// listNotes returns the narration after the step to p. Where there is none, the screen shows its usual caption.
func (f *Failure) listNotes(p *timeline.Point) (notes []string) {
	if f.isCause(p) && f.cause.withRule != nil {
		notes = f.contrast(p)
	}
	if p == f.end && f.Rules != nil {
		lastPage, displaced := f.describeEnd()
		if !strings.Contains(strings.Join(notes, " "), displaced) { // the contrast may have it already
			notes = append(notes, displaced)
		}
		return append(notes, lastPage)
	}
	notes = append(notes, f.notes[p.Step]...)

	if p.Step == f.Shared && f.Rules != nil {
		if notes == nil {
			notes = []string{f.describeSwitch()}
		}
		notes[len(notes)-1] += " The missing rule first shows in step " + prose.Number(f.cause.step) + "."
	}
	return notes
}

// contrast returns the notes on what the step to p does without the rule, and what it would do with it. Of the sentences
// that both accounts have, they keep only the first, which says who acts.
func (f *Failure) contrast(p *timeline.Point) []string {
	without, with := listSentences(p.Explain()), listSentences(f.cause.withRule)
	if slices.Equal(without, with) {
		return []string{strings.Join(append(without, f.describeSwitch()), " ")}
	}

	describe := func(own, other []string) string {
		var kept []string
		for i, sentence := range own {
			if i == 0 || !slices.Contains(other, sentence) {
				kept = append(kept, sentence)
			}
		}
		return strings.Join(kept, " ")
	}

	// The account of a step takes a rule that is on for granted, so the rule's name has to say what it adds.
	name := f.end.World.Protocol().Rule(f.mainRule()).Name
	return []string{"Without the rule: " + describe(without, with), "With the rule (" + name + "): " + describe(with, without)}
}

// listSentences returns the sentences about a step.
func listSentences(step *engine.Step) []string {
	return slices.Collect(prose.Sentences(narrate.Step(step).Did))
}

// describeSwitch says what the protocol does while the rule is off.
func (f *Failure) describeSwitch() string {
	rule := f.end.World.Protocol().Rule(f.mainRule())
	return "Without " + rule.ID + ": " + rule.Off
}
