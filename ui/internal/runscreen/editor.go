package runscreen

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	tea "charm.land/bubbletea/v2"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/keymap"
	"synod/ui/internal/prompt"
	"synod/ui/internal/runview"
)

// The editor trims and annotates the run on the screen. While it is open, its keys replace those
// that change the cluster.

const (
	hintNote          = "Replays and exports stop here to show it. An empty line deletes it."
	hintChapter       = "The title of a chapter that begins here. An empty line deletes it."
	msgLessonNotEdit  = "A lesson cannot be edited. {record} saves your run, and {export} exports it."
	msgNothingToUndo  = "There is no edit to undo."
	msgEndBeforeStart = "The end must come after the start: move forward first."
	msgStartAtEnd     = "The start must come before the end: move back first."
)

// editor is the state of editing one run.
type editor struct {
	run    *runview.Run
	isOpen bool
	undo   []func() // each reverts one edit, and moves the cursor to it
	line   string   // what it last put into the status bar
}

// DefaultEditorKeys returns the editor's own keys for reference. Its actions cannot be run.
func DefaultEditorKeys() keymap.Table { return new(Screen).editorBindings() }

func (s *Screen) editorBindings() keymap.Table {
	return keymap.Table{
		keymap.New(keymap.Keep, "trim start", "s", "s", "trim: start here", s.setTrimStart).InFooter(3).WithFooterWord("start"),
		keymap.New(keymap.Keep, "trim end", "e", "e", "trim: end here", s.setTrimEnd).InFooter(4).WithFooterWord("end"),
		keymap.New(keymap.Keep, "note", "n \"", "n", "add, change or delete a note", s.promptNote).InFooter(5),
		keymap.New(keymap.Keep, "chapter", "c", "c", "add, rename, delete a chapter", s.promptChapter).InFooter(6),
		keymap.New(keymap.Keep, "undo", "u", "u", "undo the last edit", s.undoEdit).InFooter(7),
		keymap.New(keymap.Keep, "export", "x", "x", "export: GIF, page, link, …", keymap.Global).InFooter(8),
		keymap.New(keymap.Time, "second before", "up k", "↑ ↓", "one second back, forward", keymap.With(s.seekTime, -time.Second)),
		keymap.New(keymap.Time, "second after", "down j", "", "", keymap.With(s.seekTime, time.Second)),
		keymap.New(keymap.Program, "close", "esc ctrl+e", "esc", "close the editor", s.closeEditor).InFooter(2).WithFooterWord("done"),
	}
}

// editorKeys returns the editor's keys, above those of base that only move the cursor or save.
func (s *Screen) editorKeys(base keymap.Table) keymap.Table {
	var kept keymap.Table
	for _, b := range base {
		if slices.Contains([]keymap.Group{keymap.Time, keymap.Keep, keymap.Program}, b.Group) {
			kept = append(kept, b.InFooter(map[string]int{"record": 9, "play": 10, "forward": 11}[b.Action]))
		}
	}
	return s.host.Bind(s.editorBindings()).Over(kept)
}

// isEditing reports whether the editor is open on the current run.
func (s *Screen) isEditing() bool { return s.editor.isOpen && s.editor.run == s.run }

// offersEditor reports whether the key bar shows the editor's key. In free play, a narrow one has room
// only for the setup.
func (s *Screen) offersEditor() bool {
	if s.run.Replay && s.run.Script.Head.Encoding > 0 {
		return true
	}
	return !s.playing && !s.isKeyBarNarrow() && s.run.Timed() && !s.run.Exercising() && s.config.Follower == nil
}

// prepareEdit pauses, and plays the rest of the script so that the recording has all that the edits
// apply to. Then it calls edit, if the run can be edited.
func (s *Screen) prepareEdit(edit func()) tea.Cmd {
	r := s.run
	s.Pause()
	if r.Script.Head.Lesson.ID != "" || s.suspended != nil {
		s.host.SetStatus(msgLessonNotEdit)
		return nil
	}
	if s.editor.run != r {
		s.editor = editor{run: r}
	}
	if line := r.Time.Line(); r.Coming() != nil && r.Player.At() == line[len(line)-1] {
		at := r.Time.Cursor()
		return s.playToEnd(func() {
			r.Jump(at)
			edit()
		})
	}
	edit()
	return nil
}

func (s *Screen) openEditor() tea.Cmd {
	return s.prepareEdit(func() { s.editor.isOpen = true })
}

func (s *Screen) closeEditor() tea.Cmd {
	s.editor.isOpen = false
	return nil
}

// rememberEdit adds the function that reverts an edit at the cursor.
func (s *Screen) rememberEdit(revert func()) {
	r, at := s.run, s.run.Time.Cursor()
	s.editor.undo = append(s.editor.undo, func() {
		if r.Time.Find(at.ID()) == at { // its branch may have been removed
			r.Jump(at)
			revert()
		}
	})
}

func (s *Screen) undoEdit() tea.Cmd {
	last := len(s.editor.undo) - 1
	if last < 0 {
		return s.Notify(msgNothingToUndo)
	}
	s.editor.undo[last]()
	s.editor.undo = s.editor.undo[:last]
	return s.Notify("")
}

// setTrimStart starts the trim at the cursor. An end before that is removed.
func (s *Screen) setTrimStart() tea.Cmd {
	if s.run.Time.Next() == nil {
		return s.Notify(msgStartAtEnd)
	}
	_, end := s.run.Trim()
	return s.changeTrim(s.run.Time.Cursor().Step, end)
}

func (s *Screen) setTrimEnd() tea.Cmd {
	begin, _ := s.run.Trim()
	if s.run.Time.Cursor().Step <= begin {
		return s.Notify(msgEndBeforeStart)
	}
	return s.changeTrim(begin, s.run.Time.Cursor().Step)
}

func (s *Screen) changeTrim(begin, end int) tea.Cmd {
	r := s.run
	oldBegin, oldEnd := r.Trim()
	s.rememberEdit(func() { r.SetTrim(oldBegin, oldEnd) })
	r.SetTrim(begin, end)
	return s.Notify("")
}

func (s *Screen) promptNote() tea.Cmd { return s.promptAnnotation(script.Narrate, "note ", hintNote) }

func (s *Screen) promptChapter() tea.Cmd {
	return s.promptAnnotation(script.Chapter, "chapter ", hintChapter)
}

// paragraphSign separates the paragraphs of a note on the prompt's one line.
const paragraphSign = " ¶ "

// promptAnnotation asks for the note or the chapter title at the cursor.
func (s *Screen) promptAnnotation(kind script.EntryKind, label, hint string) tea.Cmd {
	return s.prepareEdit(func() { s.openAnnotationPrompt(kind, label, hint) })
}

func (s *Screen) openAnnotationPrompt(kind script.EntryKind, label, hint string) {
	r := s.run
	old := r.Annotation(kind)
	s.host.OpenPrompt(prompt.Prompt{Label: label, Hint: hint, Value: strings.ReplaceAll(old, "\n", paragraphSign), Submit: func(text string) prompt.Result {
		if kind == script.Narrate {
			text = strings.ReplaceAll(text, paragraphSign, "\n")
		}
		if text == old {
			return prompt.Result{}
		}
		if err := r.Annotate(kind, text); err != nil {
			return prompt.Reject(err)
		}
		s.rememberEdit(func() { _ = r.Annotate(kind, old) }) // the old text was valid
		return prompt.Result{}
	}})
}

// elapsedTimes returns the time from the start to each point of a line. A step without a timing counts
// as a second, which is how long a replay shows it.
func elapsedTimes(line []*timeline.Point) []time.Duration {
	times := make([]time.Duration, len(line))
	for i, p := range line[1:] {
		delay := time.Second
		if p.Timing.Timed() {
			delay = time.Duration(p.Timing.Delay) * time.Millisecond
		}
		times[i+1] = times[i] + delay
	}
	return times
}

// seekTime moves the cursor to the step that is nearest to the time d from now, and by at least one step.
func (s *Screen) seekTime(d time.Duration) tea.Cmd {
	times, at := elapsedTimes(s.run.Time.Line()), s.run.Time.Cursor().Step
	target := times[at] + d
	step, _ := slices.BinarySearch(times, target)
	if step > 0 && (step == len(times) || target-times[step-1] < times[step]-target) {
		step--
	}
	if step == at {
		step += cmp.Compare(d, 0)
	}
	s.run.Seek(step)
	return s.Notify("")
}

// describeEdit returns the editor's line: the time at the cursor, the trim, and how to move.
func (s *Screen) describeEdit() string {
	times := elapsedTimes(s.run.Time.Line())
	last := len(times) - 1
	now := fmt.Sprintf("At %.1f of %.1f s", times[s.run.Time.Cursor().Step].Seconds(), times[last].Seconds())
	const moves = " · {back}{forward} a step, {second before}{second after} a second"
	begin, end := s.run.Trim()
	if begin == 0 && end == 0 {
		return now + " · not trimmed" + moves
	}
	from, to := times[min(begin, last)].Seconds(), times[min(cmp.Or(end, last), last)].Seconds()
	return fmt.Sprintf("%s · keeps %.1f s, %.1f to %.1f", now, to-from, from, to) + moves
}

// showEditorLine keeps the editor's line in the status bar, unless there is another message.
func (s *Screen) showEditorLine() {
	if status := s.host.Status(); s.isEditing() && (status == "" || status == s.editor.line) {
		s.editor.line = s.describeEdit()
		s.host.SetStatus(s.editor.line)
	}
}
