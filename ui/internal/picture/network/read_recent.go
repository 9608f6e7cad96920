package network

import (
	"time"

	"synod/engine"
	"synod/ui/internal/playback/explain"
)

const (
	// recentTime is how long a notable decision stays on its card in simulated time.
	recentTime = 2 * time.Second
	// flashTime is how long an arrival, a routine decision and a new quorum stay lit while time runs.
	flashTime = 800 * time.Millisecond
	// maxRecentSteps bounds the search for recent steps.
	maxRecentSteps = 48
)

// recentStep is a step whose effects are still marked.
type recentStep struct {
	*engine.Step
	decisions []explain.Decision
	after     *engine.World
	fresh     bool // it is the last step, or while time runs one of the last moments
}

// readRecentSteps returns the last step, or in simulated time those of the last seconds, newest first.
func (f *facts) readRecentSteps() (steps []recentStep) {
	var age time.Duration
	limit := maxRecentSteps
	if f.Time != nil {
		age = f.Time.Elapsed
	}
	if f.Running && len(f.Time.Messages)+len(f.Time.Timers) == 0 { // time may stop here, so nothing would fade
		age, limit = max(age, flashTime), 1
	}
	for p := f.At; p != nil && p.Parent != nil && len(steps) < limit; p = p.Parent {
		isLast := p == f.At && !f.Running
		if !isLast && (f.Time == nil || age >= recentTime || p.Parent.World == nil) {
			break
		}
		if step := f.tracker.Step(p); step != nil {
			steps = append(steps, recentStep{step, explain.Decisions(step), p.State(), isLast || (f.Running && age < flashTime)})
		}
		if !p.Timing.Timed() {
			break
		}
		age += time.Duration(p.Timing.Delay) * time.Millisecond
	}
	return steps
}

// lastStep returns the newest of the recent steps. There must be at least one.
func (f *facts) lastStep() *engine.Step { return f.recent[0].Step }
