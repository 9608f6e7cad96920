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
//	# edit a39 note "We kill the leader."
//	# edit a39 chapter ""
//	# edit a39 question "? Who leads next?\n+ S2\n- S3"
//	# edit trim 37 90 b90
//	# edit title "A leader fails"
//	# edit speed 1.5
//	# edit pauses false
//
// It replaces the narration, the chapter title or the question at a point, or a value of the header. A trim names
// its last point or, if it has no end, its first. Earlier releases named none.
var (
	textEdit   = regexp.MustCompile(`^edit ([a-z]+\d+) (note|chapter|question) (".*")$`)
	trimEdit   = regexp.MustCompile(`^edit trim (\d{1,7}) (\d{1,7})(?: ([a-z]+\d+))?$`)
	headerEdit = regexp.MustCompile(`^edit (title|speed|pauses) (".*"|[\d.e+-]+|true|false)$`)
)

// textWords names the kinds of text that can be edited.
var textWords = map[script.EntryKind]string{script.Narrate: "note", script.Chapter: "chapter", script.Ask: "question"}

// TextEdit returns the edit that sets a kind of text at a point. An empty text deletes it.
func TextEdit(point string, kind script.EntryKind, text string) script.Entry {
	return script.Entry{Kind: script.Comment, Text: fmt.Sprintf("edit %s %s %q", point, textWords[kind], text)}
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

// IsEdit reports whether an entry has the form of an edit.
func IsEdit(e script.Entry) bool {
	return e.Kind == script.Comment && (textEdit.MatchString(e.Text) || trimEdit.MatchString(e.Text) || headerEdit.MatchString(e.Text))
}

// toTrimComment marks the move that applyEdits adds.
const toTrimComment = "the branch of the trim"

// IsMoveToTrim reports whether e is the move with which a resolved recording ends on the branch of its
// trim. The user left the run at the point before it.
func IsMoveToTrim(e *script.Entry) bool { return e.Kind == script.Back && e.Comment == toTrimComment }

// applyEdits applies the edits of a recording and removes them. An invalid one stays a comment. The
// header's trim applies to the line on which a script ends, so the result ends on the trimmed one.
func applyEdits(s *script.Script) {
	if !slices.ContainsFunc(s.Entries, IsEdit) {
		return
	}
	o := newOutline()
	for _, e := range s.Entries {
		isApplied := IsEdit(e) && (o.applyTrimEdit(&s.Head, e.Text) || o.applyTextEdit(e.Text) || applyHeaderEdit(&s.Head, e.Text))
		if !isApplied {
			o.add(e)
		}
	}
	if p, stop := o.trimmed, o.current().at; p != nil && !(p.leadsTo(stop.tipToward(stop)) && p.leadsTo(stop.tipToward(o.lastWritten()))) {
		o.add(script.Entry{Kind: script.Back, Text: p.id(), Comment: toTrimComment})
	}
	s.Entries = o.entries()
}

// applyTrimEdit reports whether a comment is an edit of the trim, and applies it.
func (o *outline) applyTrimEdit(h *script.Head, comment string) bool {
	m := trimEdit.FindStringSubmatch(comment)
	if m == nil {
		return false
	}
	h.Begin, _ = strconv.Atoi(m[1]) // the pattern admits only numbers
	h.End, _ = strconv.Atoi(m[2])
	o.trimmed = o.byName[m[3]]
	if o.trimmed == nil {
		at := o.current().at
		o.trimmed = at.tipToward(at).ancestorAt(max(h.Begin, h.End))
	}
	return true
}

// applyHeaderEdit reports whether a comment is a valid edit of the title, the speed or the pauses, and
// applies it.
func applyHeaderEdit(h *script.Head, comment string) bool {
	m := headerEdit.FindStringSubmatch(comment)
	if m == nil {
		return false
	}
	edited := *h
	var err error
	switch m[1] {
	case "title":
		edited.Title, err = strconv.Unquote(m[2])
	case "speed":
		edited.Speed, err = strconv.ParseFloat(m[2], 64)
	default:
		edited.NoPauses = m[2] == "false"
	}
	if err == nil {
		edited, err = CheckHeader(edited)
	}
	if err == nil {
		*h = edited
	}
	return err == nil
}

// applyTextEdit reports whether a comment is a valid edit of a text, and applies it.
func (o *outline) applyTextEdit(comment string) bool {
	m := textEdit.FindStringSubmatch(comment)
	if m == nil || o.byName[m[1]] == nil {
		return false
	}
	text, err := strconv.Unquote(m[3])
	if err != nil {
		return false
	}
	var e script.Entry
	for kind, word := range textWords {
		if word == m[2] {
			e, err = ParseEditedText(kind, text)
		}
	}
	if err != nil {
		return false
	}
	v := o.byName[m[1]].shownVisit()
	v.entries = ReplaceText(v.entries, e, func(e script.Entry) *script.Entry { return &e })
	return true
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
		k := entryOf(e).Kind
		if kind == script.Ask {
			return isReplaced(e)
		}
		return k == kind || k == script.Ask || k == script.Try || k == script.Narrate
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
