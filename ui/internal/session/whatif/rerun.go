package whatif

import (
	"cmp"
	"math"
	"slices"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/freeplay/sim"
	"synod/ui/internal/storage/recfile"
)

// Rerun repeats a line of the user's run on another cluster, one step at a time. It is a side of an experiment that
// keeps all inputs, and reports who has caused each of its steps.
//
// While the line follows a what-if, the side follows the other cluster's version of that script. From then on, the
// line's own steps are its script, as in CompareWithSettings.
type Rerun struct {
	Repeated, Impossible int // the requests, faults and hand-picked steps so far

	experiment *experiment
	side       *side
	stepsAfter []int // see FollowWhatIf; nil outside the what-if
	last       *timeline.Point
}

// Step is a step of a Rerun.
type Step struct {
	sim.Event
	Author Author
}

// NewRerun returns a rerun of the steps after a line's first point, on the cluster at start. s is the line's scheduler.
func (l *InputLog) NewRerun(s *sim.Sim, line []*timeline.Point, start sim.Fork) *Rerun {
	x := &experiment{inputLog: l, window: window{points: line}}
	x.origin = newScriptedRun(s.Fork(line[0]), x.window.steps())
	x.userSide = x.newSide(x.origin)
	return &Rerun{experiment: x, side: x.newSide(x.origin.onCluster(start)), last: start.Point}
}

// FollowWhatIf gives a new rerun the other cluster's version of the what-if with which its line begins, if there is
// one. stepsAfter[n] is the number of its steps that correspond to the first n steps of the line's script.
func (r *Rerun) FollowWhatIf(translated script.Entry, stepsAfter []int) {
	x := r.experiment
	whatIfs := recfile.OfKind(x.inputLog.actionsAtStart(x.window).Lines, script.WhatIf)
	if len(whatIfs) == 0 {
		return
	}

	x.userSide.Runner = *newWhatIf(x.userSide.Fork, whatIfs[0])
	r.side.Runner = *newWhatIf(r.side.Fork, translated)
	r.stepsAfter = stepsAfter
}

// Delay repeats a delay that the line has at a point. It returns the delivery that waits here, or false if there is none.
func (r *Rerun) Delay(line script.Entry, at *timeline.Point) (delivery engine.Choice, ok bool) {
	delivery, ok = r.side.delayCounterpart(line.Choice, at.State())
	if line.Author == script.You {
		r.count(ok)
	}
	return delivery, ok
}

// Repeat repeats the line's next step, which leads to p. It returns the steps that this takes: none if the step is
// impossible, and several if the other cluster has more to do first.
func (r *Rerun) Repeat(p *timeline.Point) []Step {
	r.side.LatencyKey = cmp.Or(r.side.LatencyKey, p.Timing.Keyed)

	if r.stepsAfter != nil && r.experiment.inputLog.steps[p].whatIfAfter.isScriptActive() {
		return r.repeatInWhatIf(p)
	}
	if r.stepsAfter != nil {
		r.leaveWhatIf(p.Parent)
	}
	return r.repeatAsScript(p)
}

// repeatInWhatIf plays the side until it has got as far as the user's what-if has at p.
func (r *Rerun) repeatInWhatIf(p *timeline.Point) (steps []Step) {
	x, s := r.experiment, r.side
	x.inputs = nil
	x.userSide.delayAll(x.inputLog.steps[p].userDelays)
	x.retraceStep(p)

	until := x.userSide.logicalTime
	until.scriptSteps = r.stepsAfter[min(until.scriptSteps, len(r.stepsAfter)-1)]
	for _, in := range x.inputs {
		in.at = until
		s.inputs = append(s.inputs, in)
	}

	// The end of one what-if corresponds to the end of the other, which may need longer to finish its requests.
	if _, goesOn := x.inputLog.PeekNextStep(p); !goesOn && x.inputLog.IsByWhatIf(p) {
		until.scriptSteps = math.MaxInt
	}

	for {
		var next stepPreview
		next.after, next.exists = s.previewOrEndScript()

		switch {
		case s.playInputDueBefore(&next):
			r.count(s.Point != r.last)
			steps = r.appendNewSteps(steps, x.inputLog.AuthorOf(p))
		case len(s.inputs) == 0 && next.comesAfter(until):
			return steps
		default:
			s.Runner = next.after
			steps = r.appendNewSteps(steps, Script)
		}
	}
}

// leaveWhatIf makes the line's steps after a point the side's script.
func (r *Rerun) leaveWhatIf(at *timeline.Point) {
	x := r.experiment
	rest := window{points: x.window.points[at.Step-x.window.first().Step:]}
	original := newScriptedRun(x.userSide.Fork, rest.steps())

	r.side.Runner = original.onCluster(r.side.Fork)
	r.side.Lag = r.side.Now() - original.Now()
	r.stepsAfter = nil
}

// repeatAsScript takes or skips the side's next scripted step, which is the line's step to p.
func (r *Rerun) repeatAsScript(p *timeline.Point) (steps []Step) {
	s, author := r.side, r.experiment.inputLog.AuthorOf(p)
	index := s.logicalTime.scriptSteps
	next, exists := s.script.step(index)

	hasMoved := false
	for exists && s.logicalTime.scriptSteps == index {
		stepAuthor := Scheduler
		hasMoved = (p.Timing.Timed() && s.takeExtraStepBefore(next)) || s.waitBefore(next) // the user has picked untimed steps
		if !hasMoved {
			stepAuthor = author
			hasMoved = s.takeOrSkip(next)
		}

		s.tickLogicalTime()
		steps = r.appendNewSteps(steps, stepAuthor)
	}

	if isFromOutside(p.Choice, author) {
		r.count(hasMoved)
	}
	return steps
}

// isFromOutside reports whether a step is a request, a fault or a repair, or was picked by the user.
func isFromOutside(c engine.Choice, author Author) bool {
	switch c.Verb {
	case engine.Wait:
		return false
	case engine.DeliverMsg, engine.DropMsg, engine.FireTimer:
		return author == User
	}
	return true
}

func (r *Rerun) count(isRepeated bool) {
	if isRepeated {
		r.Repeated++
	} else {
		r.Impossible++
	}
}

// appendNewSteps appends the steps that the side has taken since the last call.
func (r *Rerun) appendNewSteps(steps []Step, author Author) []Step {
	end := len(steps)
	for p := r.side.Point; p != r.last; p = p.Parent {
		steps = slices.Insert(steps, end, Step{sim.Event{Choice: p.Choice, Timing: p.Timing}, author})
	}

	r.last = r.side.Point
	return steps
}
