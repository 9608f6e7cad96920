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

// remedy is a step that has applied one of [declare.Display.Remedies].
type remedy struct {
	at   *timeline.Point
	step *engine.Step
	why  engine.Why
}

// quote returns the first sentence of a remedy's caption, with the step if the reader can go there.
func (s Summary) quote(r remedy) string {
	caption, _ := prose.CutSentence(explain.CaptionRule(r.step, r.why))
	if s.LastShown != nil && r.at.Step > s.LastShown.Step {
		return JoinSentences(caption)
	}
	return strings.TrimSuffix(caption, ".") + " (step " + narrate.FormatCount(r.at.Step) + ")."
}

// findRemedies yields the remedies among the steps that follow the first fault.
func (s Summary) findRemedies(yield func(remedy) bool) {
	rules, first := declare.Of(s.End.State().System()).Remedies, slices.IndexFunc(s.line[1:], isDisturbance)
	if rules == nil || first < 0 {
		return
	}

	steps := s.line[1+first:]
	for _, p := range steps[:min(len(steps), maxTracedSteps)] {
		step := cmp.Or(p.Explain(), &engine.Step{})
		i := slices.IndexFunc(step.Whys, func(why engine.Why) bool { return slices.Contains(rules, why.Rule) })
		if i >= 0 && !yield(remedy{p, step, step.Whys[i]}) {
			return
		}
	}
}

// isDisturbance reports whether the step to p loses or duplicates a message, or begins or ends a crash or a cut.
func isDisturbance(p *timeline.Point) bool {
	return p.Choice.Verb == engine.DropMsg || p.Choice.Verb == engine.DupMsg || changesOutage(p)
}

// describeRemedies returns sentences on how the cluster has made up for its faults, or "". They quote the first remedies of
// different rules, or else name a restarted server that has caught up.
func (s Summary) describeRemedies() string {
	var rules, sentences []string
	for r := range s.findRemedies {
		if !slices.Contains(rules, r.why.Rule) {
			rules, sentences = append(rules, r.why.Rule), append(sentences, s.quote(r))
		}
		if len(sentences) == maxRemedies {
			break
		}
	}
	return cmp.Or(JoinSentences(sentences...), s.describeCatchUp())
}

// explainRedelivery quotes the first remedy that is about the message of a finding, after the one that has led to it.
// It may return "".
func (s Summary) explainRedelivery(f Finding) string {
	var previous *remedy
	for r := range s.findRemedies {
		switch {
		case !slices.Contains(r.why.Args, f.Subject):
			previous = &r
		case previous != nil && previous.why.Rule != r.why.Rule:
			return JoinSentences(s.quote(*previous), s.quote(r))
		default:
			return s.quote(r)
		}
	}
	return ""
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
