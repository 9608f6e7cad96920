package recfile

import (
	"slices"
	"strings"

	"synod/engine/script"
)

// A log has its script's text beside the user's, and the script's file may change before the run is resumed. So a log says
// which of its lines that file lacks. Besides the edits themselves, it has these comments:
//
//	# edit added         the next line, such as a mark, is the user's
//	# edit saved         the file has all edits so far
//	# edit saved trim    the last edit of the trim only repeats the file's
//	# edit discarded     the user has given up all edits so far
//	# edit detached      the script is an old version of the file, so the edits may undo changes to that file
//
// ApplyEdits leaves a trace of each edit that is still unsaved. A trace is a blank line, whose fields are never printed.
const (
	addedEdit     = "edit added"
	savedEdit     = "edit saved"
	savedTrimEdit = "edit saved trim"
	discardedEdit = "edit discarded"
	detachedEdit  = "edit detached"
)

// AddedEdit returns the comment that precedes a line of the user's which is neither a move nor a text.
func AddedEdit() script.Entry { return script.Entry{Kind: script.Comment, Text: addedEdit} }

// SavedEdit returns the comment which says that the script's file has all edits so far.
func SavedEdit() script.Entry { return script.Entry{Kind: script.Comment, Text: savedEdit} }

// SavedTrimEdit returns the comment which says that the script's file has the trim.
func SavedTrimEdit() script.Entry { return script.Entry{Kind: script.Comment, Text: savedTrimEdit} }

// DetachedEdit returns the comment which says that a log must not be resumed with its script's file.
func DetachedEdit() script.Entry { return script.Entry{Kind: script.Comment, Text: detachedEdit} }

// IsDetached reports whether a log has had a DetachedEdit.
func IsDetached(log *script.Script) bool {
	return slices.ContainsFunc(log.Entries, func(e script.Entry) bool { return IsTrace(e) && e.Text == detachedEdit })
}

// WithEditsDiscarded returns the text of a log whose edits a resumed run does not repeat.
func WithEditsDiscarded(log string) string { return appendComment(log, discardedEdit) }

// WithEditsSaved returns the text of a log whose edits another run has saved in the script's file.
func WithEditsSaved(log string) string { return appendComment(log, savedEdit) }

func appendComment(log, comment string) string {
	end := script.End()
	return script.Ended(strings.TrimSuffix(log, end.String()+"\n") + "# " + comment + "\n")
}

// newTrace returns the trace of an unsaved edit. replaced is the text that the script had.
func newTrace(what, replaced string) script.Entry {
	return script.Entry{Kind: script.Blank, Text: what, N: 1, Because: replaced}
}

// IsTrace reports whether ApplyEdits has left e in place of an edit.
func IsTrace(e script.Entry) bool { return e.Kind == script.Blank && e.Text != "" }

func isUnsaved(e script.Entry) bool { return IsTrace(e) && e.N > 0 }

// settleEdits notes that the edits so far which match are no longer unsaved. Only the trace of a trim has a further use.
func (o *outline) settleEdits(matches func(script.Entry) bool) {
	for _, v := range o.visits {
		v.entries = slices.DeleteFunc(v.entries, func(e script.Entry) bool { return matches(e) && !IsAppliedTrim(e) })
		for i, e := range v.entries {
			if matches(e) {
				v.entries[i].N = 0
			}
		}
	}
}

// JoinText returns all text of a kind among the entries of a visit, as an edit has it.
func JoinText(entries []script.Entry, kind script.EntryKind) string {
	var texts []string
	for _, e := range OfKind(entries, kind) {
		texts = append(texts, EditedText(&e))
	}
	if kind == script.Chapter {
		return strings.Join(texts, " · ")
	}
	return strings.Join(texts, "\n")
}

// FindReplacedText returns the text of a kind that a visit had before its unsaved edits, and reports whether it has any.
func FindReplacedText(entries []script.Entry, kind script.EntryKind) (replaced string, isEdited bool) {
	for _, e := range entries {
		if isUnsaved(e) && e.Text == textWords[kind] {
			return e.Because, true
		}
	}
	return "", false
}

// IsAdded reports whether the entry at an index is an unsaved line of the user's that is neither a move nor a text.
func IsAdded(entries []script.Entry, i int) bool {
	return i > 0 && isUnsaved(entries[i-1]) && entries[i-1].Text == addedEdit
}

// HasUnsavedEdit reports whether a log marks any edit as unsaved.
func HasUnsavedEdit(log *script.Script) bool { return slices.ContainsFunc(log.Entries, isUnsaved) }

// HasUnsavedTrim reports whether the user has set or deleted the trim of a log since its script's file was saved.
func HasUnsavedTrim(log *script.Script) bool {
	return slices.ContainsFunc(log.Entries, func(e script.Entry) bool { return isUnsaved(e) && IsAppliedTrim(e) })
}

// WithUnsavedHeaderEdits returns a header with the title, the speed and the pauses of a log, where those are unsaved edits.
func WithUnsavedHeaderEdits(h script.Head, log *script.Script) script.Head {
	for _, e := range log.Entries {
		if !isUnsaved(e) {
			continue
		}
		if m := headerEdit.FindStringSubmatch(e.Text); m != nil {
			_ = applyHeaderEdit(&h, m[1], m[2]) // it has been applied before
		}
	}
	return h
}
