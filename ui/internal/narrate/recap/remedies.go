package recap

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/narrate/outlook"
)

// This file finds what a cluster has done to get over its faults.

// maxRemedies is how many steps a summary quotes.
const maxRemedies = 2

// AddRemedies joins a sentence of [Summary.ExplainTolerance] with the remedies in the order of time. It may be about the last
// state, or about a quorum soon after the fault.
func (s Summary) AddRemedies(tolerance string) string {
	if DescribeCapacity(s.End.State()) != "" {
		return JoinSentences(s.describeRemedies(), tolerance)
	}
	return JoinSentences(tolerance, s.describeRemedies())
}

// describeRemedies returns sentences on how the cluster has made up for its faults, or "". They quote the first steps that
// have applied one of [declare.Display.Remedies], or else name a restarted server that has caught up.
func (s Summary) describeRemedies() string {
	first := slices.IndexFunc(s.line[1:], isDisturbance)
	if first < 0 {
		return ""
	}

	steps := s.line[1+first:]
	return cmp.Or(quoteRemedies(steps[:min(len(steps), maxTracedSteps)]), s.describeCatchUp())
}

// isDisturbance reports whether the step to p loses or duplicates a message, or begins or ends a crash or a cut.
func isDisturbance(p *timeline.Point) bool {
	return p.Choice.Verb == engine.DropMsg || p.Choice.Verb == engine.DupMsg || changesOutage(p)
}

// quoteRemedies returns the captions of the first steps that apply different remedies, each with its step.
func quoteRemedies(steps []*timeline.Point) string {
	unseen := slices.Clone(declare.Of(steps[0].State().System()).Remedies)
	var sentences []string
	for _, p := range steps {
		if len(unseen) == 0 || len(sentences) == maxRemedies {
			break
		}

		step := cmp.Or(p.Explain(), &engine.Step{})
		i := slices.IndexFunc(step.Whys, func(why engine.Why) bool { return slices.Contains(unseen, why.Rule) })
		if i < 0 {
			continue
		}

		caption, _ := prose.CutSentence(explain.CaptionRule(step, step.Whys[i]))
		sentences = append(sentences, strings.TrimSuffix(caption, ".")+" (step "+narrate.FormatCount(p.Step)+")")
		unseen = slices.DeleteFunc(unseen, func(id string) bool { return id == step.Whys[i].Rule })
	}
	return JoinSentences(sentences...)
}

// describeCatchUp returns a sentence on the last server that has restarted with a lag, if that is over. Otherwise it returns "".
func (s Summary) describeCatchUp() string {
	w := s.End.State()
	for _, p := range slices.Backward(s.line[1:]) {
		if p.Choice.Verb != engine.RestartHost {
			continue
		}

		for _, id := range w.System().NodesOn(engine.HostID(p.Choice.From)) {
			findLag := declare.RoleOf(w.System(), id).FindLag
			if findLag == nil || !w.Up(id) {
				continue
			}
			if lag := findLag(p.State(), id); lag.IsOver != nil && lag.IsOver(w) {
				return outlook.DescribeEndOfLag(w, id, lag)
			}
		}
	}
	return ""
}
