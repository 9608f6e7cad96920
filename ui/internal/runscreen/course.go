package runscreen

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"synod/engine/script"
	"synod/ui/internal/catalog"
	"synod/ui/internal/keymap"
	"synod/ui/internal/overlay"
	"synod/ui/internal/tracks"
	"synod/ui/internal/widget"
	"synod/ui/run"
	"synod/ui/show"
	"synod/ui/store"
)

// This file runs a lesson of the course with all panes or in a lecture: its aim, questions, hints
// and recap. Package lesson shows the same lesson as cards.

// wantsBriefNarration reports whether the presenter layout omits the reasons for steps. It does so
// in the course until the model checker is introduced, because until then the reasons are what the
// class is to work out.
func (s *Screen) wantsBriefNarration() bool {
	r, scene := cmp.Or(s.suspended, s.run), s.playlist.Current()
	if !s.IsPresenting() || scene.LessonID() == "" || scene.Question != nil || scene.Script != r.Script || r.Shown("check") {
		return false
	}
	return slices.ContainsFunc(s.playlist.Scenes[s.playlist.Index:], func(later catalog.Scene) bool {
		return slices.ContainsFunc(later.Script.Entries, func(e script.Entry) bool { return e.Kind == script.Show && e.Text == "check" })
	})
}

// greetLesson returns the status message for the start of a lesson; "" for any other script.
func (s *Screen) greetLesson() string {
	if s.run.Script.Head.Lesson.Aim == "" {
		return ""
	}
	return strings.Join(s.describeProgress(), " ")
}

// describeProgress returns sentences about the user's best solution and missed questions. It
// returns none if the run does not save progress.
func (s *Screen) describeProgress() (text []string) {
	if s.run.Progress.Lesson == "" {
		return nil
	}
	progress, err := store.ReadProgress()
	if err != nil {
		return nil
	}
	if best, done := progress.Lessons[s.run.Progress.Lesson]; done {
		text = append(text, catalog.DescribeBestRun(best.Steps, s.run.Script.Head.Lesson.Par))
	}
	if missed, _ := catalog.MissedQuestions(); len(missed) > 0 {
		text = append(text, fmt.Sprintf(noteMissed, len(missed)))
	}
	return text
}

func (s *Screen) openPage(title string, paragraphs []string, keys map[string]keymap.Handler) tea.Cmd {
	s.Pause()
	return s.host.OpenOverlay(&overlay.Page{Title: title, Text: overlay.Prose(s.host.Expand, paragraphs), Keys: keys})
}

func (s *Screen) lessonTitle() string {
	head := &s.run.Script.Head
	if head.Lesson.ID == "" {
		return show.Clean(head.Title)
	}
	return show.Clean("Lesson " + head.Lesson.ID + " · " + head.Title)
}

// showAim shows the lesson's aim and exercise, and the user's progress.
func (s *Screen) showAim() tea.Cmd {
	head := &s.run.Script.Head
	if head.Lesson.Aim == "" && head.Lesson.Goal == "" {
		return s.Notify(msgNoLesson)
	}
	text := []string{cmp.Or(head.Lesson.Aim, widget.AsSentence(head.Summary))}
	if head.Lesson.Task != "" {
		text = append(text, "The exercise: "+head.Lesson.Task)
	}
	text = append(append(text, s.describeProgress()...), noteAimKeys)
	return s.openPage(s.lessonTitle(), text, map[string]keymap.Handler{"review": keymap.With(s.host.RunGlobal, "review")})
}

// showHints shows the hints given so far, and one more.
func (s *Screen) showHints() tea.Cmd {
	text, more := s.run.Hint()
	if len(text) == 0 {
		return s.Notify(run.MsgNoHints)
	}
	if more {
		text = append(text, noteMoreHints)
	}
	keys := map[string]keymap.Handler{"hint": s.showHints}
	if s.run.Timed() { // time stands still behind the page
		return s.host.OpenOverlay(&overlay.Page{Title: "hints", Text: overlay.Prose(s.host.Expand, text), Keys: keys})
	}
	return s.openPage("hints", text, keys)
}

// answerQuestion gives answer n, counted from 1, to the open question. In a followed lecture it votes.
func (s *Screen) answerQuestion(n int) tea.Cmd {
	if s.config.Follower.Vote(n) {
		return nil
	}
	r := s.run
	question := r.Question()
	status := r.Answer(n)
	switch {
	case r.Question() != nil:
	case question != nil && r.Trial() == nil && r.Ended():
		reason := question.Reason()
		if !strings.HasPrefix(reason, strings.TrimSuffix(status, ".")) {
			reason = status + " " + reason
		}
		return s.showRecap([]string{reason})
	case r.Trial() != nil:
		status += suffixToSearch
	case s.isSceneOver() && s.hasNextSceneInLesson():
		status += suffixToExercise
	case r.AtScript():
		status += suffixForward
	}
	return s.Notify(strings.TrimSpace(status))
}

// showExerciseSolved shows how the solution compares with par, followed by the recap unless the
// lesson has a question or a trial left.
func (s *Screen) showExerciseSolved() {
	r := s.run
	text := []string{r.View.Goal}
	if remark := r.Afterwards(); remark != "" {
		text = append(text, remark)
	}
	switch par, steps := r.Script.Head.Lesson.Par, r.Took(); {
	case par <= 0:
	case steps < par:
		text = append(text, noteBelowPar)
	case steps == par:
		text = append(text, noteAtPar)
	default:
		text = append(text, noteAbovePar)
	}
	switch hints := r.Helped(); {
	case hints == 1:
		text = append(text, run.NoteOneHint)
	case hints > 1:
		text = append(text, fmt.Sprintf(run.NoteHelped, hints))
	}
	switch {
	case r.Question() != nil:
		text = append(text, noteOneMoreQuestion)
	case r.Trial() != nil:
		text = append(text, noteOneMoreTrial)
	default:
		s.showRecap(text)
		return
	}
	s.openPage(s.lessonTitle()+" · solved", text, map[string]keymap.Handler{"enter": s.host.CloseOverlay, "reset": s.restart})
}

// showRecap shows the given paragraphs, the lesson's recap and sources, and which lesson is next.
func (s *Screen) showRecap(text []string) tea.Cmd {
	if l, ok := catalog.LessonOf(s.run.Script); ok {
		if skill, ok := strings.CutPrefix(l.Aim(), "You will be able to "); ok {
			text = append(text, "Now you can "+skill)
		}
	}
	l := &s.run.Script.Head.Lesson
	text = append(text, l.Recap)
	if len(l.Sources) > 0 {
		text = append(text, "Sources: "+strings.Join(l.Sources, " · "))
	}
	next := noteLastLesson
	if scene := s.playlist.At(s.nextLessonIndex()); scene != nil {
		next = fmt.Sprintf(noteNextLesson, scene.LessonID(), widget.AsSentence(scene.Script.Head.Title))
	}
	return s.openPage(s.lessonTitle()+" · solved", append(text, next), map[string]keymap.Handler{"enter": s.openNextLesson, "next": s.openNextLesson, "reset": s.restart})
}

// nextLessonIndex returns the playlist index of the next lesson's first scene, or -1. That is the
// next lesson of the track if the playlist has it, and otherwise whichever follows.
func (s *Screen) nextLessonIndex() int {
	current, following := s.run.Script.Head.Lesson.ID, -1
	for i := s.playlist.Index; i < len(s.playlist.Scenes); i++ {
		switch id := s.playlist.At(i).LessonID(); {
		case id == "" || id == current:
		case id == tracks.After(current):
			return i
		case following < 0:
			following = i
		}
	}
	return following
}

func (s *Screen) openNextLesson() tea.Cmd {
	if i := s.nextLessonIndex(); i >= 0 {
		return s.openScene(i)
	}
	return s.Notify(run.MsgLastScene)
}

// hasNextSceneInLesson reports whether the run is a scene of a lesson that continues in the next one.
func (s *Screen) hasNextSceneInLesson() bool {
	current, next := s.playlist.Current(), s.playlist.Next()
	return next != nil && next.Question == nil && current.LessonID() != "" && next.LessonID() == current.LessonID() && s.run.Script == current.Script
}

// isRecapNext reports whether the exercise is solved and no question or trial is left.
func (s *Screen) isRecapNext() bool {
	return s.run.Ended() && s.run.Question() == nil && s.run.Trial() == nil
}

// recapHint returns the message that points to the recap if that is next, and else "".
func (s *Screen) recapHint() string {
	if s.isRecapNext() {
		return msgRecapNext
	}
	return ""
}

// continueLesson shows the recap or the next scene after a finished run, and reports whether there was one.
func (s *Screen) continueLesson() bool {
	switch {
	case s.isRecapNext():
		s.showRecap(nil)
	case s.hasNextSceneInLesson() && s.run.Trial() == nil:
		s.moveInPlaylist(1)
	default:
		return false
	}
	return true
}
