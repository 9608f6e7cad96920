package roleplay

import (
	"strings"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/internal/narrate"
)

// format fills in the placeholders of a text for the user.
func (d *Decision) format(text string) string {
	return d.Door.World.Protocol().Named(d.words.Replace(text))
}

// Name returns the name under which the user's node is shown.
func (d *Decision) Name() string { return d.Door.World.Protocol().NodeName(d.You) }

// DescribeStep returns the sentence for a step of the consequence.
func (d *Decision) DescribeStep(p *timeline.Point) string {
	if p == d.Taken && d.given.refuses {
		return d.describeRefusal()
	}
	return narrate.Step(p.Explain()).Did
}

// isWaiting reports whether a refusal holds up the user's own ballot.
func (d *Decision) isWaiting() bool { return d.words.Replace(d.stalls) == string(d.You) }

func (d *Decision) describeRefusal() string {
	if d.isWaiting() {
		return "You chose to wait, although you already had a quorum."
	}
	return d.format("You refused the " + narrate.Capitalize(d.Delivery.Kind) + " from " + d.stalls + ".")
}

// Verdict returns the judgement of the user's decision in a few words, and the paragraphs that justify it.
func (d *Decision) Verdict() (headline string, proof []string) {
	explainMistake := func(consequence string) []string {
		return []string{d.describeDeviation(), d.describeRule(), consequence}
	}

	switch d.Outcome {
	case Right:
		return "✓ Right.", []string{d.format(d.rule)}
	case Needless:
		return "Safe, but it costs progress.", []string{d.describeRefusal(), d.describeRule(), "Cost: " + d.describeCost()}

	// If the decision breaks a rule, the model checker looks for its consequence.
	case Searching:
		return "✗ That breaks a rule.", []string{"The model checker now plays the network, and looks for " + d.role.harm + "."}
	case Harmful:
		return "✗ Your decision leads to " + d.role.harm + ".", explainMistake("Harm: " + d.describeHarm())
	case Harmless:
		whyHarmless := d.format(d.escape + " The model checker tried every run with " + d.role.scope + ".")
		return "✗ That breaks a rule, but does not lead to " + d.role.harm + " here.", explainMistake(whyHarmless)
	case Undecided:
		return "✗ That breaks a rule.", explainMistake("The model checker could not tell whether it does harm here: " + d.evidence + ".")
	}
	return "", nil // the user has not decided yet
}

// describeDeviation quotes the history's note on the user's step, without its label.
func (d *Decision) describeDeviation() string {
	note := d.historyAt(d.Taken).Chart().Notes[0].At(0)
	return narrate.Capitalize(note[len(note)-1].Text)
}

func (d *Decision) describeRule() string {
	var right []string
	for _, a := range d.answers {
		if a.deviation == "" && !a.refuses {
			right = append(right, strings.ToLower(a.text[:1])+a.text[1:])
		}
	}
	return "Rule: " + d.format(d.rule) + " Right answer: " + strings.Join(right, ", or ") + "."
}

func (d *Decision) describeCost() string {
	if d.isWaiting() {
		return d.format("{Y} may never answer. Here you time out and start over.")
	}
	return d.format(d.stalls + " needed you for its quorum, so it times out and starts over.")
}

// describeHarm describes the counterexample that follows from the user's mistake: the crashes that it needs, and
// the violation at its end.
func (d *Decision) describeHarm() string {
	var sentences []string
	steps := d.Run.Timeline.Line()[d.Taken.Step:]
	for _, p := range steps {
		if p.Choice.Verb == engine.CrashHost {
			sentences = append(sentences, d.DescribeStep(p))
		}
	}

	end := steps[len(steps)-1]
	return strings.Join(append(sentences, d.describeViolation(end)), " ")
}

// describeViolation says what is wrong at the end of a counterexample. If the exercise shows the harm through a
// client's read, it gives the verdict of the history chart and the values that the read returns.
func (d *Decision) describeViolation(end *timeline.Point) string {
	if d.role.read == "" {
		property := narrate.Violations(end)[0]
		whyViolated := end.Score[property].Broken // the checker's explanation, without a full stop
		return whyViolated + "."
	}

	verdict := d.historyAt(end).Chart().Verdict.At(0).Words()
	read := end.World.History().Last()
	return verdict + " A get returns only " + prose.ListWith(strings.Fields(read.Value), "and") + "."
}
