package pace

import (
	"slices"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/narrate/moments"
	"synod/ui/internal/session/rundoc"
)

// forecastSlice is how many steps LookAhead examines in one go: a whole scenario, or a few milliseconds' worth of a long
// recording.
const forecastSlice = 200

// lookahead is the forecast for the steps of a line that have not been revealed.
type lookahead struct {
	forecast *moments.Forecast // nil if there is none
	next     int               // the first step that it lacks
	end      *timeline.Point   // of the line
	revision int               // of the run
}

// Outline returns the length and the key moments of the current run. While the run follows its script, they
// include the steps that the script has yet to play.
func (p *Pacer) Outline() moments.Outline {
	s := p.session
	outline := s.Moments.Outline(s.Timeline)
	outline.Drops = s.Inputs.ListDrops(s.Timeline.Line())
	if step, ok := p.findUnansweredQuestion(); ok && !p.ShowsAnswers {
		outline.Moments = withoutSpoilers(outline.Moments, step)
	}

	lastPlayed := s.Timeline.Line()[outline.End]
	p.addPendingDelay(&outline, lastPlayed)
	outline.Growing = p.isGrowing(lastPlayed)

	if f := p.currentForecast(); f != nil {
		outline.Moments = append(outline.Moments, f.After(outline.End)...)
		outline.Drops = append(outline.Drops, f.Drops...)
	}
	outline.End = s.LastStep()
	return outline
}

// addPendingDelay adds a key moment to the outline if the user has delayed a message after the run's last step.
// A delay is recorded only with the following step, so the outline does not have it yet.
func (p *Pacer) addPendingDelay(o *moments.Outline, last *timeline.Point) {
	s := p.session
	if s.Inputs.PendingAt(last).Delays == nil {
		return
	}

	delayed := s.Inputs.InstructionsAt(last).Delayed
	o.Moments = append(o.Moments, s.Moments.AfterDelays(last, delayed))
}

// isGrowing reports whether playing on from the run's last point will add steps that are not known yet.
func (p *Pacer) isGrowing(last *timeline.Point) bool {
	s := p.session
	if !s.History.IsLineOpen() {
		// A script's steps are known in advance, but an empty script leaves every step to the user.
		isScriptEmpty := last.Step == 0 && s.NextUnrevealedMove() == nil
		return isScriptEmpty
	}

	// Off the script, new steps can come from the scheduler, from the user in the sandbox, or from a what-if,
	// which adapts the rest of the script to the user's fault.
	isDrivenByScheduler := last.Timing.Timed()
	isSandbox := s.InSandbox
	return isDrivenByScheduler || isSandbox || s.Inputs.IsWhatIf(last)
}

// findUnansweredQuestion returns the first step, from the cursor on, at which the user has yet to answer a question.
func (p *Pacer) findUnansweredQuestion() (step int, ok bool) {
	s := p.session
	at := s.Timeline.Cursor()
	if s.Lesson.HasOpenQuestion() {
		return at.Step, true
	}
	return s.Moments.FindQuestion(at.Step, s.LastStep(), s.Lesson.Answers)
}

// withoutSpoilers removes what may give away the answer to a question: the notes from its step on, and the key
// moments after it. Marks stay.
func withoutSpoilers(all []*moments.Moment, questionStep int) []*moments.Moment {
	return slices.DeleteFunc(slices.Clone(all), func(m *moments.Moment) bool {
		if m.Note != nil {
			return m.Note.Kind != script.Mark && m.Step >= questionStep
		}
		return m.First > questionStep
	})
}

// currentForecast returns the forecast for the rest of the current line, or nil.
func (p *Pacer) currentForecast() *moments.Forecast {
	h, l := p.session.History, &p.lookahead
	if l.end != h.LineEnd() || l.revision != h.Doc().Revision() || len(p.session.Timeline.Line()) == len(h.Line()) {
		*l = lookahead{}
	}
	return l.forecast
}

// LookAhead finds a few more of the key moments that have not been revealed. It finds none if they would give away the answer
// to a question.
func (p *Pacer) LookAhead() {
	s, l := p.session, &p.lookahead
	line, shown := s.History.Line(), s.Timeline.Line()
	p.currentForecast()
	if l.end == nil && len(shown) < len(line) {
		*l = lookahead{next: len(shown), end: s.History.LineEnd(), revision: s.History.Doc().Revision()}
		if !slices.ContainsFunc(line[l.next:], asksSomething) && s.Lesson.Question() == nil && s.Script.Head.Lesson.ID == "" {
			l.forecast = s.Moments.NewForecast(shown[len(shown)-1])
		}
	}

	for n := 0; n < forecastSlice && p.IsLookingAhead(); n++ {
		stop := line[l.next]
		l.forecast.Add(stop.At, s.History.Doc().IsUsersDrop(stop.At), stop.Entries)
		l.next++
	}
}

func asksSomething(stop rundoc.Stop) bool {
	return slices.ContainsFunc(stop.Entries, func(e *script.Entry) bool { return e.Kind == script.Ask || e.Kind == script.Try })
}

// IsLookingAhead reports whether LookAhead has more to find.
func (p *Pacer) IsLookingAhead() bool {
	return p.currentForecast() != nil && p.lookahead.next <= p.lookahead.end.Step
}

// ForgetForecast drops what LookAhead has found.
func (p *Pacer) ForgetForecast() { p.lookahead = lookahead{} }
