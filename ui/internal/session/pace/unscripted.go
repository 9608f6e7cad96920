package pace

import (
	"iter"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/narrate/delay"
	"synod/ui/internal/narrate/fault"
	"synod/ui/internal/narrate/moments"
	"synod/ui/internal/session/action"
)

// This file finds a clicker's next stop in a run that has no schedule, by playing ahead outside the timeline.

// StrideInWhatIf returns the stride to the next stop of the what-if at the cursor. That is where a clicker would stop
// if the what-if were saved with a note. What the steps report on the way, such as an input that had to be skipped,
// is reported at the stop.
func (p *Pacer) StrideInWhatIf() *Stride {
	s := p.session
	at := s.Timeline.Cursor()
	stops := stopFinder{hasNotes: true, last: s.Moments.AfterDelays(at, s.Inputs.InstructionsAt(at).Delayed)}

	path, _ := p.findPath(s.Inputs.StepsAfter, MaxSearchSteps, stops.visit)
	if path == nil { // the step is a queued request, or the script's, so nothing is known of it
		path = []*Step{{Point: &timeline.Point{}}}
	}
	return newStride(s, path, func() (action.Result, bool) { return s.Step(), true })
}

// StrideToKeyMoment returns the stride to the next stop of a cluster that runs by itself, or nil if none follows soon.
func (p *Pacer) StrideToKeyMoment() *Stride {
	s := p.session
	if s.NextUnrevealedMove() != nil || s.Inputs.IsWhatIf(s.Timeline.Cursor()) || len(s.Queued()) > 0 {
		return nil // the scheduler does not choose all steps
	}

	isStop := func(_, st, _ *Step) bool {
		return st.Text != nil || st.hasHeading || (st.Moment != nil && st.Moment.IsStop())
	}
	path, found := p.findPath(p.scheduledAfter, routineStride, isStop)
	if !found {
		return nil
	}
	return newStride(s, path, s.Autoplay)
}

// stepSource yields the steps that would follow a point.
type stepSource func(*timeline.Point) iter.Seq[*timeline.Point]

// scheduledAfter yields the steps that the scheduler would take after a point.
func (p *Pacer) scheduledAfter(from *timeline.Point) iter.Seq[*timeline.Point] {
	return func(yield func(*timeline.Point) bool) {
		fork := p.session.Sim.Fork(from)
		fork.Instructions = p.session.Inputs.InstructionsAt(from)
		for fork.Step() && yield(fork.Point) {
			continue
		}
	}
}

// findPath returns the steps after the cursor up to the first stop, or else as many as there are, up to a limit. They
// are the rest of the current line, and then the steps that continuation yields after its end.
func (p *Pacer) findPath(continuation stepSource, limit int, isStop func(previous, st, next *Step) bool) (path []*Step, found bool) {
	// The step after a chapter's title or a question is a stop, even if the user has delayed a message in between.
	previous := &Step{Point: p.session.Timeline.Cursor()}
	for _, kind := range []script.EntryKind{script.Chapter, script.Ask} {
		if p.session.Journal.Annotation(kind) != "" {
			previous.Text = append(previous.Text, &script.Entry{Kind: kind})
		}
	}

	var st *Step
	endsAtStep := func(next *Step) bool {
		st.findMoment(next)
		path = append(path, st)
		found = isStop(previous, st, next)
		previous = st
		return found || len(path) == limit
	}

	for next := range p.stepsAhead(continuation) {
		if st != nil && endsAtStep(next) {
			return path, found
		}
		st = next
	}
	if st != nil {
		endsAtStep(nil)
	}
	return path, found
}

// newStep returns the step to a point, with the note that the session has there.
func (p *Pacer) newStep(point *timeline.Point, latestMoment *moments.Moment) *Step {
	s := p.session
	st := &Step{Point: point, isForward: true, latestMoment: latestMoment, hasHeading: s.Moments.HasHeadingAt(s.Script, point)}
	if note := s.Moments.NoteAt(s.Script, point); note != nil {
		st.Text = []*script.Entry{note.Note}
	}
	if s.Moments.IsOwnDrop(point) { // it is held, however many have come before
		st.Action = labelKeyPress(fault.Of(point.Choice.Verb), nameTarget(point.Parent.State(), point.Choice))
	}
	return st
}

// stepsAhead yields the steps after the cursor, with the notes and key moments that a stepReader would give them.
func (p *Pacer) stepsAhead(continuation stepSource) iter.Seq[*Step] {
	s := p.session
	return func(yield func(*Step) bool) {
		forecast := s.Moments.NewForecast(s.Timeline.Cursor())
		var st *Step // it is complete once the next point shows which messages are delayed after it
		add := func(point *timeline.Point) bool {
			if st != nil {
				st.latestMoment = forecast.AfterDelays(st.Point, delay.Set(point.Timing.Delayed))
				if !yield(st) {
					return false
				}
			}

			st = p.newStep(point, forecast.Add(point, s.Moments.IsOwnDrop(point), nil))
			return true
		}

		line := s.Timeline.Line()
		for _, point := range line[s.Timeline.Cursor().Step+1:] {
			if !add(point) {
				return
			}
		}
		for point := range continuation(line[len(line)-1]) {
			if !add(point) {
				return
			}
		}
		if st != nil {
			yield(st)
		}
	}
}
