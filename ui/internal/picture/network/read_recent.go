package network

import (
	"slices"
	"time"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/narrate/explain"
)

const (
	// recentTime is how long a notable decision stays on its card in simulated time.
	recentTime = 2 * time.Second
	// toldTime is how long it stays if the caption tells it: as long as the longest caption takes to read.
	toldTime = 9 * time.Second
	// flashTime is how long an arrival, a routine decision and a new quorum stay lit while time runs.
	flashTime = 800 * time.Millisecond
	// maxRecentSteps bounds the search for recent steps.
	maxRecentSteps = 48
)

// recentStep is a step whose effects are still marked.
type recentStep struct {
	step      *engine.Step
	number    int
	decisions []explain.Decision
	after     *engine.World
	fresh     bool // it is the last step, or while time runs one of the last moments

	isTold     bool // it is the subject of the frame: the last step, or while time runs a step of the caption
	isOutdated bool // time runs, and the caption tells a later step
}

// readRecentSteps returns the last step, or in simulated time those of the last seconds, newest first. While time runs,
// the steps that the caption tells stay longer than the others.
func (f *facts) readRecentSteps() (steps []recentStep) {
	var age time.Duration
	limit := maxRecentSteps
	if f.Time != nil {
		age = f.Time.Elapsed
	}
	if f.Running && len(f.Time.Messages)+len(f.Time.Timers) == 0 { // time may stop here, so nothing would fade
		age, limit = max(age, flashTime), 1
	}

	for p := f.At; p != nil && p.Parent != nil; p = p.Parent {
		isLast := p == f.At && !f.Running
		isRecent := len(steps) < limit && age < recentTime
		leadsToCaption := f.Running && f.Caption != nil && p.Step >= f.Caption.First && age < toldTime
		if !isLast && (f.Time == nil || p.Parent.World == nil || !(isRecent || leadsToCaption)) {
			break
		}

		if isLast || isRecent || p.Step <= f.Caption.Step {
			steps = f.appendStep(steps, p, isLast || (f.Running && age < flashTime))
		}
		if !p.Timing.Timed() {
			break
		}
		age += time.Duration(p.Timing.Delay) * time.Millisecond
	}

	first, last := f.findToldSteps(steps)
	for i, s := range steps {
		steps[i].isTold = first <= s.number && s.number <= last
		steps[i].isOutdated = f.Running && s.number < first
	}
	return steps
}

// appendStep appends the step that led to p, unless it cannot be recomputed.
func (f *facts) appendStep(steps []recentStep, p *timeline.Point, isFresh bool) []recentStep {
	step := f.net.tracker.Step(p)
	if step == nil {
		return steps
	}
	return append(steps, recentStep{step: step, number: p.Step, decisions: explain.Decisions(step), after: p.State(), fresh: isFresh})
}

// findToldSteps returns the numbers of the first and the last step that the frame is about, or zeros if there is none.
func (f *facts) findToldSteps(recent []recentStep) (first, last int) {
	switch {
	case len(recent) == 0:
		return 0, 0
	case !f.Running:
		return f.At.Step, f.At.Step
	case f.Caption != nil:
		return f.Caption.First, f.Caption.Step
	}

	isNews := func(s recentStep) bool { return s.isNotable() || len(s.step.Quorums) > 0 }
	if i := slices.IndexFunc(recent, isNews); i >= 0 && !f.HasCaption {
		return recent[i].number, recent[i].number
	}
	return 0, 0
}

// isNotable reports whether a node has made a notable decision in the step.
func (s recentStep) isNotable() bool {
	return slices.ContainsFunc(s.decisions, func(d explain.Decision) bool { return d.Notable })
}

// lastStep returns the newest of the recent steps. There must be at least one.
func (f *facts) lastStep() *engine.Step { return f.recent[0].step }
