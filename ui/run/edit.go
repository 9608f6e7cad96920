package run

import (
	"errors"
	"strings"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/recfile"
	"synod/ui/show"
)

// trimRange is the steps of the current line between which replays and exports run. An end of 0 is
// the end of the line.
type trimRange struct{ begin, end int }

// initialTrim returns the trim of a script. The step at which a lesson opens is not one.
func initialTrim(h *script.Head) trimRange {
	if h.Lesson.ID != "" {
		return trimRange{}
	}
	return trimRange{h.Begin, h.End}
}

// Trim returns the steps at which replays and exports of the run begin and end. An end of 0 is the
// end of the run.
func (s *Session) Trim() (begin, end int) { return s.trim.begin, s.trim.end }

// SetTrim changes and records the trim. No step is removed. An end that is not after begin counts as 0.
func (s *Session) SetTrim(begin, end int) {
	if end <= begin {
		end = 0
	}
	s.trim = trimRange{begin, end}
	s.Record.createFile()
	s.Record.addEntry(recfile.TrimEdit(begin, end))
	s.Turn++
}

const msgTrimOver = "The trimmed part ends here: {play} plays on."

// describeEndOfReplay returns a message if playing should pause at p because the trim or the replayed
// recording ends there, and otherwise "".
func (s *Session) describeEndOfReplay(p *timeline.Point) string {
	switch {
	case p.Step == s.trim.end:
		return msgTrimOver
	case s.Replay && p == s.Player.At() && s.Coming() == nil:
		return MsgScriptOver
	}
	return ""
}

// isAnnotation reports whether e is narration or a chapter title, the entries that the user can edit.
func isAnnotation(e *script.Entry) bool { return e.Kind == script.Narrate || e.Kind == script.Chapter }

// Annotation returns the text of kind script.Narrate or script.Chapter at the cursor, or "".
func (s *Session) Annotation(kind script.EntryKind) string {
	var texts []string
	for _, e := range s.notes[s.Time.Cursor()] {
		if e.Kind == kind {
			texts = append(texts, e.Text)
		}
	}
	if kind == script.Chapter {
		return strings.Join(texts, " · ")
	}
	return strings.Join(texts, "\n")
}

// Annotate replaces the text of kind script.Narrate or script.Chapter at the cursor, and records
// that. An empty text deletes it. It fails, and changes nothing, if no file could hold the text.
func (s *Session) Annotate(kind script.EntryKind, text string) error {
	at, e := s.Time.Cursor(), script.Entry{Kind: kind, Text: text}
	if !isAnnotation(&e) {
		return errors.New("only narration and chapter titles can be edited")
	}
	if text != "" {
		parsed, err := script.ParseEntry(e.String())
		if err != nil {
			return err
		}
		e = parsed
	}
	edit := recfile.TextEdit(s.Record.ID(at), kind, e.Text)
	if _, err := script.ParseEntry(edit.String()); err != nil {
		return err
	}
	s.Record.createFile()
	s.Record.addEntry(edit)
	s.edited = true
	s.notes[at] = recfile.ReplaceText(s.notes[at], &e, func(e *script.Entry) *script.Entry { return e })
	s.refresh()
	return nil
}

// insertAnnotation adds narration to that at the cursor, or sets the chapter title there, so that a
// replay shows it when it first gets there. It returns what is wrong with e, if anything.
func (s *Session) insertAnnotation(e *script.Entry) (problem string) {
	text := e.Text
	if before := s.Annotation(e.Kind); before != "" && e.Kind == script.Narrate {
		text = before + "\n" + text
	}
	if err := s.Annotate(e.Kind, text); err != nil {
		return show.Clean(err.Error())
	}
	return ""
}
