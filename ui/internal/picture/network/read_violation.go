package network

import (
	"cmp"
	"slices"

	"synod/engine"
	"synod/engine/declare/chart"
	"synod/engine/timeline"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/history"
)

// evidenceCache holds the evidence of the violation at one point, because a step has many frames.
type evidenceCache struct {
	at    *timeline.Point
	marks []chart.Mark
}

// hasViolation reports whether the run has violated a property that it promises, and the view may show that.
func (v *View) hasViolation() bool {
	return v.At != nil && !v.hidesOutcome() && narrate.Violations(v.At) != nil
}

// showsViolation reports whether the picture marks a violation: while the run is paused, or just after it.
func (f *facts) showsViolation() bool {
	if !f.hasViolation() || len(f.AtFault) > 0 {
		return false
	}
	isRecent := func(i int) bool { return f.At.Step-f.At.Score[i].At < len(f.recent) }
	return !f.Running || slices.ContainsFunc(narrate.Violations(f.At), isRecent)
}

// noteViolation gives a red frame and badge to the nodes that the history names as evidence of a violation.
// Without those, it marks the node and the quorums of the violating step.
func (f *facts) noteViolation() {
	if !f.showsViolation() {
		return
	}
	if f.net.evidence.at != f.At {
		f.net.evidence = evidenceCache{f.At, f.findEvidence()}
	}
	for _, mark := range f.net.evidence.marks {
		h := f.net.byID[engine.NodeID(mark.Node)]
		switch {
		case h == nil:
		case mark.Text == "" && f.notes[h.index].notable: // its own decision says more
			f.notes[h.index].frame = Danger
		default:
			texts := []string{refusedMark + " " + cmp.Or(sanitize(mark.Text), "violation"), refusedMark}
			f.notes[h.index] = cardNote{texts: texts, style: Danger | Subject, frame: Danger}
		}
	}
}

func (f *facts) findEvidence() (marks []chart.Mark) {
	if history.Exists(f.net.sys) {
		marks = history.Of(history.View{At: f.At}).Evidence()
	}
	if marks != nil || narrate.FindNewViolation(f.At) < 0 {
		return marks
	}
	step := f.net.tracker.Step(f.At)
	if step == nil {
		return nil
	}
	for _, q := range step.Quorums {
		for _, id := range q.Nodes {
			marks = append(marks, chart.Mark{Node: string(id), Text: "in the quorum"})
		}
	}
	return append(marks, chart.Mark{Node: string(narrate.Actor(f.net.sys, step.Choice))})
}

// isWrongReply reports whether a step has delivered a reply to a client, and so violated a property.
func (f *facts) isWrongReply(s *engine.Step) bool {
	isLastStep := f.showsViolation() && s == f.lastStep() && narrate.FindNewViolation(f.At) >= 0
	return isLastStep && f.net.isClientGroup(f.net.byID[s.Taken.To].group)
}
