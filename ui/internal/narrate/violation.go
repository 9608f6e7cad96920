package narrate

import (
	"synod/engine"
	"synod/engine/declare/checkplan"
	"synod/engine/timeline"
)

// Violations returns the indexes of the promised properties that the run up to a point has violated. The one that
// the run is about comes first, and then harm that a client or a learner would notice. Other properties are checked
// too, but are not drawn as violated.
func Violations(at *timeline.Point) []int {
	var about, harm, lesser []int
	for i, tally := range at.Score {
		if tally.Broken == "" {
			continue
		}

		sys := at.State().System()
		switch p := &sys.Properties()[i]; {
		case p.ID == sys.Config().About:
			about = append(about, i)
		case !checkplan.IsGuaranteed(sys, p):
		case checkplan.IsHarm(sys, p):
			harm = append(harm, i)
		default:
			lesser = append(lesser, i)
		}
	}
	return append(append(about, harm...), lesser...)
}

// FindNewViolation returns the first of Violations that the step to a point has caused, or -1.
func FindNewViolation(at *timeline.Point) int {
	for _, i := range Violations(at) {
		if at.Score[i].At == at.Step {
			return i
		}
	}
	return -1
}

// isViolatedIn reports whether the state w by itself violates p. It is false for a property that checks only steps.
func isViolatedIn(p *engine.Property, w *engine.World) bool {
	checkState := p.OnWorld
	return checkState != nil && checkState(w).State == engine.Broken
}

// foreseeViolation returns a sentence about a guaranteed property that taking c in w would newly violate, or "". It
// looks only at crashes, because no other fault changes a node's state.
func foreseeViolation(w *engine.World, c engine.Choice) string {
	if c.Verb != engine.CrashHost {
		return ""
	}
	step, err := w.Foresee(c)
	if err != nil {
		return ""
	}

	after := step.World()
	for _, p := range w.System().Properties() {
		verdict := step.Verdict(&p, after)
		if verdict.State != engine.Broken || !checkplan.IsGuaranteed(w.System(), &p) {
			continue
		}
		if !isViolatedIn(&p, w) {
			headline := Capitalize(p.Broke()) // such as "Agreement is violated"
			return headline + ": " + nameHosts(after, verdict.Why) + "."
		}
	}
	return ""
}
