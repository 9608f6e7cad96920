package command

import (
	"fmt"
	"slices"

	"synod/ui/internal/session"
	"synod/ui/internal/session/rundoc"
)

const (
	msgBranchEnds      = "There is no step %d: this branch ends at step %d."
	msgStopsAtQuestion = "Stopped at step %d, where a question is open."
	msgLessonNotPlayed = "The lesson has only been played up to step %d."
)

// StepTowards does a small part of the command "goto": it moves the cursor towards a step of the current branch. The caller
// repeats it until it is done. msg then says why the cursor has stopped short, or is the script's notice, or "".
func StepTowards(s *session.Session, step int) (msg string, done bool) {
	at := s.Timeline.Cursor()
	if step <= at.Step {
		s.Seek(step)
		return s.Journal.Notice(), true
	}

	if question, ok := s.Moments.FindQuestion(at.Step, step-1, s.Lesson.Answers); ok {
		s.Seek(question)
		s.Lesson.OpenDeferredQuestion()
		return fmt.Sprintf(msgStopsAtQuestion, question), true
	}

	switch {
	case s.Timeline.Next() != nil:
		s.Seek(step)
	case s.Script.Head.Lesson.ID != "":
		return fmt.Sprintf(msgLessonNotPlayed, at.Step), true
	case at.Step < s.LastStep():
		failures := s.Journal.Failures()
		if result := s.SeekAhead(at.Step + 1); s.Journal.Failures() > failures {
			msg = result.Text
		}
	case s.Inputs.IsWhatIf(at) && s.HasStepsToReplay() && !s.HasNextStop():
		s.Step()
	case !s.History.IsLineOpen(): // the script may come back, and take another step from here
		tour := s.History.Tour(rundoc.View{Untrimmed: true, SkipOwn: true})
		if i := slices.IndexFunc(tour.Stops, func(stop rundoc.Stop) bool { return stop.At.Parent == at }); i >= 0 {
			s.GoToStop(tour, i)
		}
	}

	if msg == "" && s.Timeline.Cursor() == at {
		msg = fmt.Sprintf(msgBranchEnds, step, at.Step)
	}
	return msg, msg != ""
}
