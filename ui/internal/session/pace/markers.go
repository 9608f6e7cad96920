package pace

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"synod/engine/script"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/moments"
	"synod/ui/internal/session/rehearsal"
	"synod/ui/internal/storage/recfile"
	"synod/ui/internal/text/textwidth"
)

// This file names the places that the viewer of a cast or a page can jump to: key moments, and the user's notes.

// maxMarkerWidth is the number of cells to which a marker shortens its note.
const maxMarkerWidth = 80

// NoteKind is the kind of a page's card that shows one of OwnNotes. The page makes a marker of it.
const NoteKind = "note"

// OwnNotes returns the paragraphs that the user has added to a recording, as they are shown. The narration of a
// built-in scenario or a lesson is not among them.
func OwnNotes(s *script.Script) map[string]bool {
	scenario, isOtherWording, isGuided := findOrigin(s)
	annotatesScenario := scenario != nil && s.Head.Encoding != 0 && s.Head.Lesson.ID == ""
	if !annotatesScenario && !recfile.IsUsersRun(s) {
		return nil
	}

	notes := Paragraphs(s)
	switch hashes, isListed := findWording(recfile.OriginOf(s)); {
	case !isOtherWording:
	case isListed:
		maps.DeleteFunc(notes, func(paragraph string, _ bool) bool { return slices.Contains(hashes, hashParagraph(paragraph)) })
	default: // its narration is unknown, so only the place of a note tells its author
		notes = Paragraphs(&script.Script{Entries: recfile.ListCertainNotes(s, isGuided)})
	}
	maps.DeleteFunc(notes, func(paragraph string, _ bool) bool { return recfile.IsGenerated(paragraph) })
	if scenario != nil {
		for paragraph := range Paragraphs(scenario) {
			delete(notes, paragraph)
		}
	}
	return notes
}

// findOrigin returns today's wording of the built-in script that a recording followed, or nil.
func findOrigin(s *script.Script) (scenario *script.Script, isOtherWording, isGuided bool) {
	name, digest := recfile.OriginOf(s)
	if name == recfile.UnknownOrigin {
		return &script.Script{}, true, recfile.BeginsInTime(s)
	}
	if guided := rehearsal.FindScript(name); guided != nil {
		return guided, recfile.DigestNarration(guided) != digest, true
	}
	return recfile.FindScenario(s), recfile.IsOfOtherWording(s), false
}

// IsOfPlainScenario reports whether a recording followed a written scenario under that scenario's own settings.
func IsOfPlainScenario(s *script.Script) bool {
	name, _ := recfile.OriginOf(s)
	_, isGuided := playbook.FindGuided(name)
	return name != "" && !isGuided && !recfile.HasOverrides(s)
}

// Paragraphs returns the set of paragraphs in a script's narration, as they are shown.
func Paragraphs(s *script.Script) map[string]bool {
	paragraphs := map[string]bool{}
	for _, e := range s.Entries {
		if e.Kind == script.Narrate {
			for paragraph := range strings.SplitSeq(e.Text, "\n") {
				paragraphs[narrate.Clean(paragraph)] = true
			}
		}
	}
	return paragraphs
}

// addMarker names the user's first note at a step. A note that follows a question may answer it, so it is not quoted.
func (r *stepReader) addMarker(st *Step) {
	for _, e := range st.Text {
		r.hasAsked = r.hasAsked || e.Kind == script.Ask

		paragraph, _, _ := strings.Cut(e.Text, "\n")
		paragraph = narrate.Clean(paragraph)
		switch {
		case e.Kind != script.Narrate || !r.ownNotes[paragraph] || st.Marker != "":
		case r.hasAsked:
			st.Marker = fmt.Sprintf("A note at step %d", st.Point.Step)
		default:
			st.Marker = shortenMarker(paragraph)
		}
	}
}

func shortenMarker(note string) string {
	if textwidth.Cells(note) <= maxMarkerWidth {
		return note
	}
	return textwidth.Wrap(note, maxMarkerWidth-1)[0] + "…"
}

// addChapter makes an important key moment begin a chapter, unless the script has chapters of its own.
func (r *stepReader) addChapter(st *Step) {
	m := st.Moment
	if m == nil || !r.marksMoments || r.hasChapters {
		return
	}

	isDecisionOrHigher := m.Class() <= moments.Decision // the most important class has the lowest value
	hasTimelineLabel := m.Mark != ""
	if m.IsStop() && (isDecisionOrHigher || hasTimelineLabel) {
		st.Chapters = []string{strings.TrimSuffix(m.Headline, ".")}
	}
}
