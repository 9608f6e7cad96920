package recfile

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"synod/engine/script"
)

// An edit is a comment, so that every release can read the file:
//
//	# edit a39 note "We kill the leader."
//	# edit a39 chapter ""
//	# edit trim 37 90
//
// It replaces the narration or the chapter title at a point, or the header's begin and end.
var (
	textEdit = regexp.MustCompile(`^edit ([a-z]+\d+) (note|chapter) (".*")$`)
	trimEdit = regexp.MustCompile(`^edit trim (\d{1,7}) (\d{1,7})$`)
)

// TextEdit returns the edit that sets the text of kind script.Narrate or script.Chapter at a point.
// An empty text deletes it.
func TextEdit(point string, kind script.EntryKind, text string) script.Entry {
	word := "note"
	if kind == script.Chapter {
		word = "chapter"
	}
	return script.Entry{Kind: script.Comment, Text: fmt.Sprintf("edit %s %s %q", point, word, text)}
}

// TrimEdit returns the edit that sets the header's begin and end.
func TrimEdit(begin, end int) script.Entry {
	return script.Entry{Kind: script.Comment, Text: fmt.Sprintf("edit trim %d %d", begin, end)}
}

// applyEdits applies the edits of a recording and removes them. An invalid one stays a comment.
func applyEdits(s *script.Script) {
	isEdit := func(e script.Entry) bool { return e.Kind == script.Comment && strings.HasPrefix(e.Text, "edit ") }
	if !slices.ContainsFunc(s.Entries, isEdit) {
		return
	}
	o := newOutline()
	for _, e := range s.Entries {
		if !isEdit(e) || !applyTrimEdit(&s.Head, e.Text) && !o.applyTextEdit(e.Text) {
			o.add(e)
		}
	}
	s.Entries = o.entries()
}

// applyTrimEdit reports whether a comment is an edit of the trim, and applies it.
func applyTrimEdit(h *script.Head, comment string) bool {
	m := trimEdit.FindStringSubmatch(comment)
	if m == nil {
		return false
	}
	h.Begin, _ = strconv.Atoi(m[1]) // the pattern admits only numbers
	h.End, _ = strconv.Atoi(m[2])
	return true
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
	e := script.Entry{Kind: script.Narrate, Text: text}
	if m[2] == "chapter" {
		e.Kind = script.Chapter
	}
	if text != "" {
		if e, err = script.ParseEntry(e.String()); err != nil {
			return false
		}
	}
	v := o.byName[m[1]].shownVisit()
	v.entries = ReplaceText(v.entries, e, func(e script.Entry) *script.Entry { return &e })
	return true
}

// ReplaceText returns the entries of one point with replacement in place of all entries of its kind.
// If it has no text, they are only removed. A new title comes before any narration, and new narration
// before any question, which would hide it. entryOf gives access to an element.
func ReplaceText[E any](entries []E, replacement E, entryOf func(E) *script.Entry) []E {
	kind := entryOf(replacement).Kind
	isReplaced := func(e E) bool { return entryOf(e).Kind == kind }
	at := slices.IndexFunc(entries, func(e E) bool {
		k := entryOf(e).Kind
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
