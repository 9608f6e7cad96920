package recfile

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"synod/engine/script"
)

// An edit is a comment, which is applied and removed on loading:
//
//	# edit move 39 note "We kill the leader."
//	# edit move 39 chapter ""
//	# edit move 39 question "? Who leads next?\n+ S2\n- S3"
//	# edit trim 37 90 b90
//	# edit title "A leader fails"
//	# edit speed 1.5
//	# edit pauses false
//
// It replaces the narration, the chapter title or the question after so many steps and jumps of the file, or a value of the
// header. A trim names its last point or, if it has no end, its first. Earlier releases named none. The numbers
// 0 0 delete the trim, or with its point, say that it rests because its steps are undone.
//
// Links and earlier releases name a point instead of a move, as in "edit a39 note". If several visits to that point have text,
// the edit applies to the last so far. With -1 before its text, it applies to the one before that.
var (
	visitEdit  = regexp.MustCompile(`^[Ee]dit\s+move\s+(\d{1,9})\s+(note|chapter|question)\s+(.*)$`)
	textEdit   = regexp.MustCompile(`^[Ee]dit\s+([a-z]+\d+)\s+(note|chapter|question)\s+(?:-(\d{1,7})\s+)?(.*)$`)
	trimEdit   = regexp.MustCompile(`^[Ee]dit\s+trim\s+(\d{1,7})\s+(\d{1,7})(?:\s+([a-z]+\d+))?$`)
	headerEdit = regexp.MustCompile(`^[Ee]dit\s+(title|speed|pauses)\s+(.*)$`)

	// anyEdit matches all of these, even if they are damaged. It does not match a remark that merely starts alike, such
	// as "Edit 2: moved the crash earlier" or "Edit title before Monday".
	anyEdit = regexp.MustCompile(strings.Join([]string{
		`^edit\s+(?:title|(?:speed|pauses)\s+\S+$|(?:[a-z]+|move\s+)\d+\s+(?:note|chapter|question))(?:\s|$)`, // the recorder's words, with any value
		`^edit (?:added|(?:file|own|saved) steps|saved|saved trim|discarded|detached)$`,
		fileTrimEdit.String(),
		fileDigestsEdit.String(),
		`(?i:^edit\W+(?:trim\s+\d|speed\s+[\d.+-]\S*$|pauses\s+(?:true|false)$))`,
		`(?i:^edit\W+(?:[a-z]*\d+\s+)?(?:title|note|chapter|question)s?\s*["'“„\x60])`,
		`^edit\s+(?:[a-z]+|move\s+)\d+\s+(?:\S+\s+)?(?:-\d+\s+)?"`,                 // the kind of text is misspelt or missing
		`^\S+\s+(?:[a-z]+|move\s+)\d+\s+(?:note|chapter|question)\s+(?:-\d+\s+)?"`, // the first word is misspelt
	}, "|"))
)

// textWords names the kinds of text that can be edited.
var textWords = map[script.EntryKind]string{script.Narrate: "note", script.Chapter: "chapter", script.Ask: "question"}

// VisitEdit returns the edit that sets a kind of text after so many moves. An empty text deletes it.
func VisitEdit(moves int, kind script.EntryKind, text string) script.Entry {
	return formatTextEdit(fmt.Sprint("move ", moves), kind, text)
}

// CheckText returns an error if the edit that sets a text would be too long for a line of a log, however many moves precede it.
func CheckText(e *script.Entry) error {
	const mostMoves = 999_999_999
	edit := VisitEdit(mostMoves, e.Kind, EditedText(e))
	_, err := script.ParseEntry(edit.String())
	return err
}

func formatTextEdit(target string, kind script.EntryKind, text string) script.Entry {
	return script.Entry{Kind: script.Comment, Text: fmt.Sprintf("edit %s %s %q", target, textWords[kind], text)}
}

// EditedText returns the text that an edit has for an entry. That of a question is its lines in a script.
func EditedText(e *script.Entry) string {
	if e.Kind == script.Ask && e.Text != "" {
		return e.String()
	}
	return e.Text
}

// ParseEditedText is the inverse of EditedText. The entry is the same as a saved file would give back.
func ParseEditedText(kind script.EntryKind, text string) (script.Entry, error) {
	e := script.Entry{Kind: kind, Text: text}
	switch {
	case textWords[kind] == "":
		return e, errors.New("only narration, chapter titles and questions can be edited")
	case text == "":
		return e, nil
	case kind != script.Ask:
		return script.ParseEntry(e.String())
	}

	e, err := script.ParseEntry(text)
	if err == nil && e.Kind != script.Ask {
		err = errors.New("this is not a question; expected a line that starts with '?'")
	}
	return e, err
}

// TrimEdit returns the edit that sets the header's begin and end, for the line through a point.
func TrimEdit(begin, end int, point string) script.Entry {
	return script.Entry{Kind: script.Comment, Text: strings.TrimSpace(fmt.Sprintf("edit trim %d %d %s", begin, end, point))}
}

// HeaderEdits returns the edits that change the title, the speed and the pauses of one header to those
// of another.
func HeaderEdits(from, to *script.Head) (edits []script.Entry) {
	add := func(differs bool, format string, value any) {
		if differs {
			edits = append(edits, script.Entry{Kind: script.Comment, Text: fmt.Sprintf(format, value)})
		}
	}
	add(from.Title != to.Title, "edit title %q", to.Title)
	add(from.Speed != to.Speed, "edit speed %g", to.Speed)
	add(from.NoPauses != to.NoPauses, "edit pauses %t", !to.NoPauses)
	return edits
}

// CheckHeader returns h with the title as a file would give it back. It fails if no file could hold the
// title or the speed.
func CheckHeader(h script.Head) (script.Head, error) {
	sample := script.Script{Head: script.Head{Version: script.LanguageVersion, Protocol: "any", Title: h.Title, Speed: h.Speed}}
	parsed, err := script.Parse("", []byte(sample.Print()))
	if problem := (*script.Error)(nil); errors.As(err, &problem) {
		return h, errors.New(problem.Problem)
	}
	h.Title = parsed.Head.Title
	return h, nil
}

// IsEdit reports whether an entry is an edit, which may be damaged.
func IsEdit(e script.Entry) bool { return e.Kind == script.Comment && anyEdit.MatchString(e.Text) }

// toTrimComment marks the move that ApplyEdits adds.
const toTrimComment = "the branch of the trim"

// IsMoveToTrim reports whether e is the move with which a resolved recording ends on the branch of its
// trim. The user left the run at the point before it.
func IsMoveToTrim(e *script.Entry) bool { return e.Kind == script.Back && e.Comment == toTrimComment }

// ApplyEdits applies the edits of a recording or a link, and removes them. An invalid one stays a comment, and gets a
// warning. The header's trim applies to the line on which a script ends, so the result ends on the trimmed one.
func ApplyEdits(s *script.Script) (warnings []string) {
	if (s.Head.Encoding == 0 && !s.FromLink) || !slices.ContainsFunc(s.Entries, IsEdit) {
		return nil
	}

	o := newOutline()
	for _, e := range s.Entries {
		if !IsEdit(e) {
			o.add(e)
		} else if err := o.applyEdit(&s.Head, e.Text); err != nil {
			warnings = append(warnings, formatWarning(s, e.Line, "the edit has no effect: %s", err))
			o.add(e)
		}
	}

	if p := o.trimmed; p != nil && IsTrimmed(&s.Head) && !(p.leadsTo(o.current().at.firstTip()) && p.leadsTo(o.branchEnd())) {
		o.add(script.Entry{Kind: script.Back, Text: p.id(), Comment: toTrimComment})
	}
	if s.FromLink { // nobody resumes it
		o.settleEdits(IsUnsaved)
	}
	s.Entries = o.entries()
	return warnings
}

// applyEdit applies the edit in a comment to the outline, or to its header h.
func (o *outline) applyEdit(h *script.Head, comment string) error {
	switch comment {
	case addedEdit:
		o.add(newTrace(addedEdit, ""))
		return nil
	case detachedEdit, fileStepsEdit, ownStepsEdit:
		o.add(script.Entry{Kind: script.Blank, Text: comment}) // a trace that is no unsaved edit
		return nil
	case savedStepsEdit:
		o.settleSteps()
		return nil
	case savedEdit:
		o.settleEdits(IsUnsaved)
		return nil
	case discardedEdit:
		for _, v := range o.visits {
			v.revertEdits()
		}
		o.settleEdits(IsUnsaved)
		return nil
	case savedTrimEdit:
		o.settleEdits(IsAppliedTrim)
		return nil
	}

	if fileTrimEdit.MatchString(comment) || fileDigestsEdit.MatchString(comment) {
		o.visits[0].entries = append(o.visits[0].entries, script.Entry{Kind: script.Blank, Text: comment})
		return nil
	}
	if trimEdit.MatchString(comment) {
		return o.applyTrimEdit(h, comment)
	}
	if m := textEdit.FindStringSubmatch(comment); m != nil {
		laterVisits, _ := strconv.Atoi(m[3]) // 0 if it is missing
		v, err := o.findVisit(m[1], laterVisits)
		if err != nil {
			return err
		}
		return v.applyTextEdit(m[2], m[4])
	}
	if m := visitEdit.FindStringSubmatch(comment); m != nil {
		moves, _ := strconv.Atoi(m[1])
		if moves >= len(o.visits) {
			return fmt.Errorf("the run so far has no move %d; expected at most %d", moves, len(o.visits)-1)
		}
		return o.visits[moves].applyTextEdit(m[2], m[3])
	}
	if m := headerEdit.FindStringSubmatch(comment); m != nil {
		replaced := *h
		err := applyHeaderEdit(h, m[1], m[2])
		for _, inverse := range HeaderEdits(h, &replaced) {
			o.visits[0].entries = append(o.visits[0].entries, newTrace(comment, inverse.Text))
		}
		return err
	}
	return errors.New(`it is damaged; expected a line such as # edit move 4 note "text", # edit title "text" or # edit trim 3 9`)
}

// applyTrimEdit sets the trim of the line through a point. Without a point, it is the current line.
func (o *outline) applyTrimEdit(h *script.Head, comment string) error {
	begin, end, point := ParseTrimEdit(comment)
	if end > 0 && end <= begin {
		return fmt.Errorf("the trim ends at step %d; expected a step after %d, or 0 for the end of the run", end, begin)
	}

	h.Begin, h.End = begin, end
	o.trimmed = o.byName[point]
	if o.trimmed == nil {
		o.trimmed = o.current().at.firstTip().ancestorAt(max(begin, end))
	}

	o.add(newTrace(TrimEdit(begin, end, o.trimmed.id()).Text, ""))
	return nil
}

// applyHeaderEdit sets the title, the speed or the pauses.
func applyHeaderEdit(h *script.Head, key, value string) (err error) {
	edited := *h
	switch key {
	case "title":
		edited.Title, err = unquoteEdit(value)
	case "speed":
		if edited.Speed, err = strconv.ParseFloat(value, 64); err != nil {
			err = errors.New("the speed is not a number; expected one such as 1.5")
		}
	default:
		edited.NoPauses = value == "false"
		if value != "true" && value != "false" {
			err = errors.New("the pauses are neither on nor off; expected true or false")
		}
	}

	if err == nil {
		edited, err = CheckHeader(edited)
	}
	if err == nil {
		*h = edited
	}
	return err
}

// findVisit returns the visit to a point that an edit means if it skips some later ones.
func (o *outline) findVisit(point string, laterVisits int) (*visit, error) {
	if o.byName[point] == nil {
		return nil, fmt.Errorf("the run so far has no point '%.20s'; expected one such as %s", point, o.current().at.id())
	}

	visits := o.byName[point].listEditableVisits()
	if laterVisits >= len(visits) {
		return nil, fmt.Errorf("it skips %d visits to %s; expected at most %d", laterVisits, point, len(visits)-1)
	}
	return visits[len(visits)-1-laterVisits], nil
}

// applyTextEdit replaces the visit's note, chapter title or question.
func (v *visit) applyTextEdit(word, quoted string) error {
	text, err := unquoteEdit(quoted)
	if err != nil {
		return err
	}

	var e script.Entry
	for kind := range textWords {
		if textWords[kind] == word {
			e, err = ParseEditedText(kind, text)
		}
	}
	if err != nil {
		return err
	}

	v.isEdited = true
	if e.Kind == script.Narrate {
		var replaced []*script.Entry
		for i := range v.entries {
			replaced = append(replaced, &v.entries[i])
		}
		MarkAddedParagraphs(&e, replaced)
	}

	if _, hasTrace := FindReplacedText(v.entries, e.Kind); !hasTrace {
		v.entries = append(v.entries, newTrace(word, JoinText(v.entries, e.Kind)))
	}
	v.entries = ReplaceText(v.entries, e, func(e script.Entry) *script.Entry { return &e })
	return nil
}

// IsAppliedTrim reports whether e is the blank line that ApplyEdits leaves in place of an edit of the trim.
func IsAppliedTrim(e script.Entry) bool {
	return e.Kind == script.Blank && trimEdit.MatchString(e.Text)
}

// ParseTrimEdit returns the values in the text of a valid edit of the trim.
func ParseTrimEdit(text string) (begin, end int, point string) {
	m := trimEdit.FindStringSubmatch(text)
	begin, _ = strconv.Atoi(m[1]) // the pattern admits only numbers
	end, _ = strconv.Atoi(m[2])
	return begin, end, m[3]
}

func unquoteEdit(quoted string) (string, error) {
	text, err := strconv.Unquote(quoted)
	if err != nil {
		return "", errors.New(`its text is not quoted properly; expected straight double quotes around it, and \" or \\ for a quote or a backslash in it`)
	}
	return text, nil
}

// ReplaceText returns the entries of one point with replacement in place of all entries of its kind.
// If it has no text, they are only removed. A new title comes before any narration, and new narration
// before any question, which would hide it. A question's answers go with it. entryOf gives access to an element.
func ReplaceText[E any](entries []E, replacement E, entryOf func(E) *script.Entry) []E {
	kind := entryOf(replacement).Kind
	isReplaced := func(e E) bool {
		return entryOf(e).Kind == kind || (kind == script.Ask && entryOf(e).Kind == script.Answered)
	}
	at := slices.IndexFunc(entries, func(e E) bool {
		if kind == script.Ask {
			return isReplaced(e)
		}
		return entryOf(e).Kind == kind || followsNewNote(*entryOf(e))
	})
	if at < 0 {
		at = len(entries)
	}
	entries = slices.DeleteFunc(slices.Clone(entries), isReplaced)
	if entryOf(replacement).Text == "" {
		return entries
	}
	return slices.Insert(entries, at, replacement)
}

// followsNewNote reports whether narration or a title that an edit sets at the point of e comes before e.
func followsNewNote(e script.Entry) bool {
	return e.Kind == script.Ask || e.Kind == script.Try || e.Kind == script.Narrate
}
