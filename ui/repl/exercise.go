package repl

import (
	"fmt"
	"slices"
	"strings"

	"synod/ui/internal/session"
	"synod/ui/internal/storage/playlist"
)

// printGoal prints the goal and status of the current exercise, if there is one. A lesson judges the exercise and
// shows the result on its own card instead. Outside a lesson, nothing is printed while a question awaits an answer,
// and a solved exercise is followed by its closing text.
func (r *repl) printGoal() {
	if r.reader != nil {
		r.updateExercise()
		return
	}
	if !r.session.Lesson.IsInExercise() || r.session.Lesson.Question() != nil {
		return
	}

	r.printWords(stripBraces(r.session.Lesson.DescribeGoal()))
	if r.session.Lesson.IsJustSolved() {
		r.printClosingText()
	}
}

// printClosingText prints the narration that follows a solved exercise, and then the recap. If the narration asks a
// question, the recap is left out, because the question comes first.
func (r *repl) printClosingText() {
	asksQuestion := r.printNarration()
	if !asksQuestion {
		r.printRecap()
	}
}

// printRecap prints the recap and sources of a solved exercise, and what comes next.
func (r *repl) printRecap() {
	l := &r.session.Script.Head.Lesson
	if l.Recap != "" {
		r.printf("To keep: %s", l.Recap)
	}
	if len(l.Sources) > 0 {
		r.printf("Sources: %s", strings.Join(l.Sources, "; "))
	}
	if err := r.session.Lesson.Progress.WriteErr; err != nil {
		r.printf("%s", err.Error())
	}
	r.printMessage(r.describeNextScene())
}

// describeNextScene says where the command next leads, or returns "".
func (r *repl) describeNextScene() string {
	if next := r.opts.Scene + 1; next < len(r.opts.Playlist) {
		return fmt.Sprintf(noteNext, endSentence(r.opts.Playlist[next].Script.Head.Title))
	}
	return ""
}

// openNextScene opens the next script of the playlist.
func (r *repl) openNextScene() {
	if r.reader != nil { // the lesson may have moved on to its exercise
		here := r.reader.Lesson.Scenes[r.reader.Scene].Name
		r.opts.Scene = max(r.opts.Scene, slices.IndexFunc(r.opts.Playlist, func(s Scene) bool { return s.Name == here }))
	}
	switch {
	case len(r.opts.Playlist) == 0:
		r.refuse("next opens the next entry of a lecture or a course. To take a step, write step.")
		return
	case r.opts.Scene+1 >= len(r.opts.Playlist):
		r.printf("%s To take a step, write step.", session.MsgLastScene)
		return
	}

	r.opts.Scene++
	if !r.printSlides() {
		return
	}
	to := r.opts.Playlist[r.opts.Scene]
	if err := r.openScript(to.Script, to.Name, ""); err != nil {
		r.refuse("%s", err)
	}
}

// printSlides prints the slides from the current entry on, and moves to the run that follows them. It reports whether
// there is one.
func (r *repl) printSlides() bool {
	for ; ; r.opts.Scene++ {
		slide, isSlide := playlist.SlideOf(r.opts.Playlist[r.opts.Scene].Script)
		if !isSlide {
			return true
		}

		r.printf("Slide: %s", endSentence(slide.Title))
		r.printLines(slide.Paragraphs...)
		if r.opts.Scene == len(r.opts.Playlist)-1 {
			return false
		}
	}
}

func (r *repl) printHint() {
	hints, _ := r.session.Lesson.TakeHint()
	if len(hints) == 0 {
		r.printf("%s", session.MsgNoHints)
		return
	}
	r.printf("%s", stripBraces(hints[len(hints)-1]))
}
