package session

import (
	"slices"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/session/whatif"
	"synod/ui/internal/storage/recfile"
)

// This file enters the steps of a whatif.Rerun in a session, so that the user's inputs stay the user's.

// repeatExperiment repeats the steps of old's line after the variant's departure, with their marks and the user's notes.
// The cursor ends at the counterpart of old's, or at an earlier violation in a running cluster.
func (s *Session) repeatExperiment(v *Variant, old *Session) {
	cursor := s.Timeline.Cursor()
	s.Inquiry.followScriptTo(v.translation.stepsAfter[v.departure.Step])

	start, line := s.Timeline.Cursor(), old.Timeline.Line()[v.departure.Step:]
	rerun := old.Inputs.NewRerun(old.Sim, line, s.Sim.Fork(start))
	rerun.FollowWhatIf(recfile.WhatIfOf(s.restOfScript()), v.translation.stepsFrom(v.departure.Step))

	notes := old.Journal.ownAnnotations()
	for _, p := range line[1:] {
		s.repeatStep(rerun, old, p)
		s.annotateCursor(p.Name, notes[p])
		if p.Step <= old.Timeline.Cursor().Step {
			cursor = s.Timeline.Cursor()
		}
	}

	end := old.lineEnd()
	s.repeatInputs(rerun, old, end, old.Inputs.PendingAt(end))
	v.LostChoices += rerun.Impossible

	if old.Timeline.Cursor() != end {
		s.Seek(cursor.Step)
	}
	s.rewindToViolationAfter(start)
}

// repeatStep repeats old's step to p, with the inputs before it.
func (s *Session) repeatStep(rerun *whatif.Rerun, old *Session, p *timeline.Point) {
	inputs := old.Inputs.PendingBefore(p)
	inputs.LatencyKey = "" // the step states it
	s.repeatInputs(rerun, old, p.Parent, inputs)

	for _, step := range rerun.Repeat(p) {
		if step.Author == whatif.Script && s.isNextInScript(step.Choice) {
			s.followScript()
			continue
		}

		if step.Author == whatif.User && old.departsFromScript(inputs, p) {
			s.keepRestOfScript(step.Choice)
		}
		if step.Timing.Timed() {
			s.Timeline.EnableEviction() // a run in simulated time can be long
		}
		s.takeStep(step.Choice, step.Timing, step.Author)
	}

	// A queued call that was impossible here, or went to another leader, must not be made later.
	if queue := s.Inputs.Queued(s.Timeline); len(queue) > len(old.Inputs.QueuedAfter(p)) {
		s.addInputs(false, dequeue(queue, p.Choice)...)
	}
}

// departsFromScript reports whether the user's action at p, with the given inputs, begins or continues a what-if.
func (s *Session) departsFromScript(inputs whatif.Pending, p *timeline.Point) bool {
	return len(recfile.OfKind(inputs.Lines, script.WhatIf)) > 0 || s.Inputs.IsWhatIf(p)
}

// repeatInputs repeats what the user did at a point of old without taking a step.
func (s *Session) repeatInputs(rerun *whatif.Rerun, old *Session, at *timeline.Point, inputs whatif.Pending) {
	if at == old.Inputs.RunsOnFrom {
		s.HandToScheduler()
	}
	if inputs.LatencyKey != "" {
		s.Inputs.SetLatencyKey(s.Timeline.Cursor(), inputs.LatencyKey)
	}

	for _, e := range inputs.Lines {
		e = s.withLatencyKey(e)
		e.Line, e.Comment = 0, "" // it is not the open script's
		switch {
		case e.Kind == script.Delay:
			delivery, found := rerun.Delay(e, at)
			if !found || !isUsersDelay(e) {
				continue
			}
			if old.departsFromScript(inputs, at) {
				s.keepRestOfScript(delivery)
			}
			e.Choice = delivery
			s.addInputs(true, e)
		case e.Kind == script.Queue && e.Hides == 0 && s.checkQueued(e.Choice) == nil:
			s.addInputs(false, e)
		case e.Kind == script.Queue && e.Hides != 0 && len(s.Queued()) > 0:
			s.addInputs(false, e)
		}
	}
}

// annotateCursor gives the cursor a name, unless that is empty, and notes.
func (s *Session) annotateCursor(name string, notes []script.Entry) {
	if name != "" && s.Timeline.Mark(name) == nil {
		s.History.AddEntry(&script.Entry{Kind: script.Mark, Text: name})
	}
	for i := range notes {
		s.Journal.edit(func() { s.History.AddEntry(&notes[i]) })
	}
}

// rewindToViolationAfter moves the cursor back to the first violation after start at which a running cluster would
// have paused. It reports whether there is one.
func (s *Session) rewindToViolationAfter(start *timeline.Point) bool {
	steps := s.Timeline.Line()[start.Step+1 : max(start.Step, s.Timeline.Cursor().Step)+1]
	i := slices.IndexFunc(steps, func(p *timeline.Point) bool {
		return p.Timing.Timed() && !s.Inputs.IsWhatIf(p) && s.DescribeViolation(p) != ""
	})
	if i >= 0 && steps[i] != s.Timeline.Cursor() {
		s.Seek(steps[i].Step)
	}
	return i >= 0
}
