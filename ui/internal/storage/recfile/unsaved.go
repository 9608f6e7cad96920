package recfile

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"synod/engine/script"
)

// A log has its script's text beside the user's, and the script's file may change before the run is resumed. So a log says
// which of its lines that file lacks. Besides the edits themselves, it has these comments:
//
//	# edit added         the next line, such as a mark, is the user's
//	# edit file steps    from the last step on, the steps are the file's
//	# edit own steps     from the last step on, they are the user's, as they are at the start of a log
//	# edit saved steps   the file has all steps so far, and the next ones
//	# edit file trim 2 9 the file's header has this begin and end; at the start of a log, it has none
//	# edit file marks=…  the file has these Digests; at the start of a log, they are empty
//	# edit saved         the file has all edits so far
//	# edit saved trim    the last edit of the trim only repeats the file's
//	# edit discarded     the user has given up all edits so far
//	# edit detached      the script is an old version of the file, so the edits may undo changes to that file
//
// ApplyEdits leaves a trace of each edit that is still unsaved. A trace is a blank line, whose fields are never printed.
const (
	addedEdit      = "edit added"
	fileStepsEdit  = "edit file steps"
	ownStepsEdit   = "edit own steps"
	savedStepsEdit = "edit saved steps"
	savedEdit      = "edit saved"
	savedTrimEdit  = "edit saved trim"
	discardedEdit  = "edit discarded"
	detachedEdit   = "edit detached"
)

// AddedEdit returns the comment that precedes a line of the user's which is neither a move nor a text.
func AddedEdit() script.Entry { return script.Entry{Kind: script.Comment, Text: addedEdit} }

// StepsEdit returns the comment which says whether the script's file has the last step and the next ones.
func StepsEdit(areInFile bool) script.Entry {
	if areInFile {
		return script.Entry{Kind: script.Comment, Text: fileStepsEdit}
	}
	return script.Entry{Kind: script.Comment, Text: ownStepsEdit}
}

// SavedStepsEdit returns the comment which says that the script's file has all steps so far.
func SavedStepsEdit() script.Entry { return script.Entry{Kind: script.Comment, Text: savedStepsEdit} }

var fileTrimEdit = regexp.MustCompile(`^edit file trim \d{1,7} \d{1,7}$`)

// FileTrimEdit returns the comment which says that the script's file has the begin and the end of a header.
func FileTrimEdit(h script.Head) script.Entry {
	return script.Entry{Kind: script.Comment, Text: fmt.Sprintf("edit file trim %d %d", h.Begin, h.End)}
}

// IsFileTrim reports whether a header has the begin and the end that a log has last recorded for its script's file.
func IsFileTrim(log *script.Script, h script.Head) bool {
	recorded := FileTrimEdit(script.Head{}).Text
	for _, e := range log.Entries {
		if IsTrace(e) && fileTrimEdit.MatchString(e.Text) {
			recorded = e.Text
		}
	}
	return recorded == FileTrimEdit(h).Text
}

// HasFileSteps reports whether a log marks any steps as those of its script's file.
func HasFileSteps(log *script.Script) bool { return slices.ContainsFunc(log.Entries, isStepsTrace) }

func isStepsTrace(e script.Entry) bool {
	return e.Kind == script.Blank && (e.Text == fileStepsEdit || e.Text == ownStepsEdit)
}

// settleSteps notes that the script's file has all steps so far.
func (o *outline) settleSteps() {
	o.settleEdits(isStepsTrace)
	o.visits[0].entries = append(o.visits[0].entries, script.Entry{Kind: script.Blank, Text: fileStepsEdit})
}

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

// WithStepsSaved returns the text of a log whose steps another run has saved in the script's file.
func WithStepsSaved(log string) string { return appendComment(log, savedStepsEdit) }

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

// IsUnsaved reports whether e is the trace of an edit that the script's file lacks.
func IsUnsaved(e script.Entry) bool { return IsTrace(e) && e.N > 0 }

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

// revertEdits takes back the visit's unsaved texts and remarks. On the user's own steps, they would otherwise count as saved in a copy.
func (v *visit) revertEdits() {
	for i := len(v.entries) - 1; i > 0; i-- {
		if IsAdded(v.entries, i) && IsRemark(v.entries[i]) {
			v.entries = slices.Delete(v.entries, i, i+1)
		}
	}

	for _, kind := range []script.EntryKind{script.Chapter, script.Narrate, script.Ask} {
		replaced, isEdited := FindReplacedText(v.entries, kind)
		if e, err := ParseEditedText(kind, replaced); isEdited && err == nil { // a text that is too long for an edit is the file's
			v.entries = ReplaceText(v.entries, e, func(e script.Entry) *script.Entry { return &e })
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
		if IsUnsaved(e) && e.Text == textWords[kind] {
			return e.Because, true
		}
	}
	return "", false
}

// IsAdded reports whether the entry at an index is an unsaved line of the user's that is neither a move nor a text.
func IsAdded(entries []script.Entry, i int) bool {
	return i > 0 && IsUnsaved(entries[i-1]) && entries[i-1].Text == addedEdit
}

// HasUnsavedEdit reports whether a log marks any edit as unsaved.
func HasUnsavedEdit(log *script.Script) bool { return slices.ContainsFunc(log.Entries, IsUnsaved) }

// HasUnsavedTrim reports whether the user has set or deleted the trim of a log since its script's file was saved.
func HasUnsavedTrim(log *script.Script) bool {
	return slices.ContainsFunc(log.Entries, func(e script.Entry) bool { return IsUnsaved(e) && IsAppliedTrim(e) })
}

// FindReplacedHeader returns a log's header with the title, the speed and the pauses that it had before its unsaved edits.
func FindReplacedHeader(log *script.Script) script.Head {
	h := log.Head
	for _, e := range slices.Backward(log.Entries) {
		if !IsUnsaved(e) || !headerEdit.MatchString(e.Text) {
			continue
		}
		if m := headerEdit.FindStringSubmatch(e.Because); m != nil {
			_ = applyHeaderEdit(&h, m[1], m[2]) // the header has had that value
		}
	}
	return h
}
