package session

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/session/rundoc"
	"synod/ui/internal/storage/recfile"
)

// A resumed run has three versions of each edited text: the script's at the time, the user's, and the script's now. The first two
// are in the log. If the script had "Teh start" and the user has added "Look.", then "The start" becomes "The start", "Look.".

const (
	msgOtherSteps    = "The script has changed, so the steps of your last run no longer fit it. They are kept as a branch."
	msgDeletedSteps  = "The file has changed, so the last steps that you saw no longer fit it. They are left out."
	msgOtherHeader   = "The file has another %s now. Yours is still in the last recording."
	msgOtherText     = "The file and your unsaved edit have both changed the text at step %d. Both are kept."
	msgNoText        = "The file no longer has the text at step %d. Your unsaved edit of it is kept."
	msgLongText      = "The file has another text at step %d now, and no room for both. Yours is still in the last recording."
	msgOtherMark     = "The file has the mark %s at step %d now. Your mark %s is still in the last recording."
	msgOtherQuestion = "The file has another question at step %d now. Yours is still in the last recording."
)

// The first encodings whose logs mark all of the user's texts, and all else that the script lacks. Before the second, a run that
// was started over had the earlier notes as its script's.
const (
	firstEncodingWithEdits   = 11
	firstEncodingWithRemarks = 12
)

// IsSaved reports whether a recording is known to have no unsaved edit. The notes on the user's own steps may be in a copy.
func IsSaved(recording *script.Script) bool {
	return recording.Head.Encoding >= firstEncodingWithRemarks && !recordsVariant(recording) && !recfile.HasUnsavedEdit(recording)
}

// editRetaker repeats the edits of a recording, while a retaker repeats its moves.
type editRetaker struct {
	session   *Session
	recording *script.Script
	names     *script.Names // of the recording's points so far

	conflict   string // describes the first edit that is left out, or else the first whose text the script has changed too
	hasLeftOut bool

	marksText  bool // each text of the user's is an edit
	isReworded bool // the recording followed another wording of a built-in scenario

	visit []script.Entry           // the recording's entries from the last move up to the next
	texts map[script.EntryKind]int // counts those that have been passed

	trim       rundoc.Trim // the session's, after the recording's last edit of the trim so far
	hasNewTrim bool        // the script's file has got another trim since

	newMarks map[string]bool // the names that the script's file has added or moved since
	oldMarks map[mark]bool   // those of the script's at the time that have been passed
}

// mark is the name of a point.
type mark struct {
	name string
	at   *timeline.Point
}

func newEditRetaker(s *Session, recording *script.Script, names *script.Names) *editRetaker {
	encoding := recording.Head.Encoding
	marksText := encoding >= firstEncodingWithRemarks || (encoding >= firstEncodingWithEdits && recording.Head.From == "")
	return &editRetaker{
		session:    s,
		recording:  recording,
		names:      names,
		marksText:  marksText && !recordsVariant(recording), // the script of a variant has the notes so far
		isReworded: recfile.IsOfOtherWording(recording),
		trim:       s.History.Doc().TrimEvenIfResting(),
		hasNewTrim: recfile.HasFileSteps(recording) && !recfile.IsFileTrim(recording, s.History.Opened().Head()),

		newMarks: recfile.FindNewMarks(recording, s.Script),
		oldMarks: map[mark]bool{},
	}
}

// retakeEntry repeats entry i of the recording if it is the user's. At a move, it repeats the edits of that visit's texts.
func (r *editRetaker) retakeEntry(i int) {
	s, entries := r.session, r.recording.Entries
	e := &entries[i]
	if i == 0 || e.Moves() {
		r.beginVisit(entries[i:])
	}

	isOwnPoint := s.History.Opened().FirstVisit(s.Timeline.Cursor()) == nil
	_, isEdited := recfile.FindReplacedText(r.visit, e.Kind)
	switch {
	case recfile.IsAppliedTrim(*e):
		r.retakeTrim(*e)
	case e.Kind == script.Mark:
		r.retakeMark(*e, recfile.IsAdded(entries, i), isOwnPoint)
	case recfile.IsRemark(*e):
		if recfile.IsAdded(entries, i) || isOwnPoint {
			r.addRemark(*e)
		}
	case !recfile.IsText(*e) || isEdited:
	case isOwnPoint && e.Kind == script.Ask:
		_ = s.Journal.Annotate(e.Kind, recfile.EditedText(e)) // it comes from a file
	case isOwnPoint && r.marksText, !r.marksText && isAnnotation(e) && !r.isScriptText(e):
		s.addRemark(*e)
	}
}

// beginVisit repeats the edits of the visit with which some entries begin.
func (r *editRetaker) beginVisit(entries []script.Entry) {
	r.visit, r.texts = entries, map[script.EntryKind]int{}
	if n := slices.IndexFunc(entries[1:], func(e script.Entry) bool { return e.Moves() }); n >= 0 {
		r.visit = entries[:n+1]
	}

	for _, kind := range []script.EntryKind{script.Chapter, script.Narrate, script.Ask} {
		if replaced, isEdited := recfile.FindReplacedText(r.visit, kind); isEdited {
			r.retakeEdit(kind, replaced, recfile.JoinText(r.visit, kind))
		}
	}
}

// retakeEdit changes the text at the cursor as the user has changed the one that it has replaced.
func (r *editRetaker) retakeEdit(kind script.EntryKind, replaced, edited string) {
	j := r.session.Journal
	current := j.Annotation(kind)
	if current == edited {
		return
	}

	merged, isConflict := edited, false
	isOwnPoint := r.session.History.Opened().FirstVisit(r.session.Timeline.Cursor()) == nil
	if current != replaced && !isOwnPoint {
		merged, isConflict = mergeTexts(kind, replaced, edited, current)
	}

	var err error
	if merged != current {
		err = j.Annotate(kind, merged)
	}

	switch step := r.session.Timeline.Cursor().Step; {
	case err != nil: // together they are too long
		r.noteConflict(fmt.Sprintf(msgLongText, step), true)
	case !isConflict:
	case kind == script.Ask:
		r.noteConflict(fmt.Sprintf(msgOtherQuestion, step), true)
	case current == "":
		r.noteConflict(fmt.Sprintf(msgNoText, step), false)
	default:
		r.noteConflict(fmt.Sprintf(msgOtherText, step), false)
	}
}

// noteConflict notes that the script has changed what an edit has changed.
func (r *editRetaker) noteConflict(message string, isLeftOut bool) {
	if r.conflict == "" || (isLeftOut && !r.hasLeftOut) {
		r.conflict = message
	}
	r.hasLeftOut = r.hasLeftOut || isLeftOut
}

// mergeTexts returns the current text without the paragraphs that an edit has deleted, and with those that it has added. It
// reports whether one has replaced a paragraph that the other has replaced or deleted.
// A step has one question, so the current one wins.
func mergeTexts(kind script.EntryKind, replaced, edited, current string) (merged string, isConflict bool) {
	switch {
	case kind == script.Ask && current == "" && edited != replaced:
		return edited, false
	case kind == script.Ask:
		return current, edited != replaced
	}

	separator := "\n"
	if kind == script.Chapter {
		separator = " · "
	}
	split := func(text string) []string { return without(strings.Split(text, separator), []string{""}) }
	old, own, now := split(replaced), split(edited), split(current)

	deleted, added := without(old, own), without(without(own, old), now)
	isConflict = len(without(deleted, now)) > 0 && (len(added) > 0 || len(without(without(now, old), own)) > 0)
	return strings.Join(append(without(now, deleted), added...), separator), isConflict
}

// without returns the paragraphs that are not among the others.
func without(paragraphs, others []string) []string {
	return slices.DeleteFunc(slices.Clone(paragraphs), func(p string) bool { return slices.Contains(others, p) })
}

// retakeMark repeats a mark of the user's, unless it would replace one that the script's file has got since. A point has one
// name, and a name one point.
func (r *editRetaker) retakeMark(e script.Entry, isUnsaved, isOwnPoint bool) {
	own := mark{e.Text, r.session.Timeline.Cursor()}
	if !isUnsaved {
		r.oldMarks[own] = true
	}

	mayBeUnsaved := isUnsaved || r.recording.Head.Encoding < firstEncodingWithRemarks
	if !mayBeUnsaved && !isOwnPoint {
		return
	}

	switch rival, hasRival := r.findNewRival(own); {
	case hasRival && !mayBeUnsaved: // the user has moved it since, and has saved that
	case hasRival && r.newMarks[rival.name] && r.session.hasEditableFile():
		r.noteConflict(fmt.Sprintf(msgOtherMark, rival.name, rival.at.Step, own.name), true)
	default:
		r.addRemark(e)
	}
}

// findNewRival returns a mark of the script's that own would replace, and that the recording has not had so far.
func (r *editRetaker) findNewRival(own mark) (rival mark, found bool) {
	for _, v := range r.session.History.Opened().Visits() {
		for _, ev := range v.After {
			other := mark{ev.Entry.Text, v.At}
			isReplaced := ev.Entry.Kind == script.Mark && other != own && (other.name == own.name || other.at == own.at)
			if isReplaced && !r.oldMarks[other] {
				return other, true
			}
		}
	}
	return mark{}, false
}

// addRemark adds a mark, a speaker's note or an assertion, unless the cursor has it.
func (r *editRetaker) addRemark(e script.Entry) {
	s := r.session
	isSame := func(ev script.Event) bool { return ev.Entry.Kind == e.Kind && ev.Entry.Text == e.Text }
	hasIt := func(v *rundoc.Visit) bool { return slices.ContainsFunc(s.History.Doc().Visits()[v.ID].After, isSame) }
	switch {
	case slices.ContainsFunc(s.History.Cursor().Visits(), hasIt):
	case e.Kind != script.Mark:
		s.addRemark(e)
	case s.Timeline.Find(e.Text) != s.Timeline.Cursor():
		s.cmdMark(e.Text)
	}
}

// isScriptText reports whether a note or a chapter title comes from the script, in a recording that does not mark the user's.
// If the script has been reworded, the first ones at a point stand for those that it has there now.
func (r *editRetaker) isScriptText(e *script.Entry) bool {
	s := r.session
	r.texts[e.Kind]++
	if hasEntry(s.Script, e) {
		return true
	}
	if !r.isReworded || !s.IsScripted(s.Timeline.Cursor()) {
		return false
	}

	current := slices.DeleteFunc(slices.Clone(s.Lesson.notesAtCursor()), func(note *script.Entry) bool { return note.Kind != e.Kind })
	return len(e.Claims) > 0 || r.texts[e.Kind] <= len(current)
}

// retakeTrim sets a trim at the moment when the user did, so that a later fault lifts its end only until it is undone. A log has
// the same edit where a move lifts the end or makes the trim rest, but then that move has just done so in the session too.
func (r *editRetaker) retakeTrim(e script.Entry) {
	s, doc := r.session, r.session.History.Doc()
	begin, end, name := recfile.ParseTrimEdit(e.Text)
	point, current := r.names.Find(name), doc.TrimEvenIfResting()

	saysItRests := begin == 0 && end == 0 && doc.Trim() != current
	isByUser := recfile.IsUnsaved(e) && current == r.trim && !saysItRests
	marksFileTrim := r.recording.Head.Encoding >= firstEncodingWithRemarks
	if isByUser && marksFileTrim && !r.hasNewTrim && point != nil {
		s.Journal.ReplaceTrim(rundoc.NewTrim(begin, end, point))
	}
	r.trim = s.History.Doc().TrimEvenIfResting()
}

// wasAside reports whether entry i is a step of the user's that has left the trim's end in force, as a what-if in a lecture does.
// Otherwise the log would have an edit of the trim before its next move.
func (r *editRetaker) wasAside(i int) bool {
	step, later := r.recording.Entries[i], r.recording.Entries[i+1:]
	hasEnd := r.session.History.Doc().TrimEvenIfResting().End > 0
	if step.Kind != script.Choose || !recfile.IsByUser(step) || !hasEnd || r.recording.Head.Encoding < firstEncodingWithRemarks {
		return false
	}

	next := slices.IndexFunc(later, func(e script.Entry) bool { return e.Moves() || recfile.IsAppliedTrim(e) })
	return next < 0 || later[next].Moves()
}

// retakeHeader repeats the edits of the title, the speed and the pauses, and makes sure that the run ends with the right trim.
func (r *editRetaker) retakeHeader() {
	s := r.session
	h, replaced, edited := s.Journal.Header(), recfile.FindReplacedHeader(r.recording), &r.recording.Head
	h.Title = mergeSetting(r, "title", replaced.Title, edited.Title, h.Title)
	h.Speed = mergeSetting(r, "speed", replaced.Speed, edited.Speed, h.Speed)
	h.NoPauses = mergeSetting(r, "setting for pauses", replaced.NoPauses, edited.NoPauses, h.NoPauses)
	_ = s.Journal.EditHeader(h) // it comes from a file

	start, doc := s.Timeline.Start(), s.History.Doc()
	trim, old := s.History.Opened().TrimEvenIfResting(), doc.TrimEvenIfResting()
	if recfile.HasUnsavedTrim(r.recording) || (trim.Through == nil && hasRestingTrim(r.recording, start)) {
		trim = rundoc.Open(r.recording, start.State()).TrimEvenIfResting()
		if trim.Through != nil {
			trim.Through = recfile.PointLike(start, trim.Through)
		}

		if trim.Through == nil { // it is deleted, or its branch is removed
			trim = rundoc.Trim{}
		} else {
			trim = rundoc.NewTrim(trim.Begin, trim.End, doc.LineThrough(trim.Through))
			old = old.Within(r.names.Has) // a recording has only as much of it as it has reached
		}
	}

	switch {
	case trim == old:
	case r.hasNewTrim && recfile.HasUnsavedTrim(r.recording):
		r.noteConflict(fmt.Sprintf(msgOtherHeader, "trim"), true)
	default:
		s.Journal.ReplaceTrim(trim)
	}
}

// mergeSetting returns the user's value for a key of the header, unless their file has changed it too.
func mergeSetting[T comparable](r *editRetaker, name string, replaced, edited, current T) T {
	switch {
	case edited == replaced || edited == current:
		return current
	case current == replaced || r.session.Script.BuiltIn:
		return edited
	}

	r.noteConflict(fmt.Sprintf(msgOtherHeader, name), true)
	return current
}

// hasRestingTrim reports whether the steps of a log's trim are undone. Saving leaves such a trim out of the file, so only the log has it.
func hasRestingTrim(log *script.Script, start *timeline.Point) bool {
	if !slices.ContainsFunc(log.Entries, recfile.IsAppliedTrim) {
		return false
	}

	doc := rundoc.Open(log, start.State())
	return doc.Trim().Through == nil && doc.TrimEvenIfResting().Through != nil
}
