package run

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/presets"
	"synod/ui/internal/file/recfile"
	"synod/ui/internal/playback/whatif"
)

// SourceOf returns the script that a recording followed, for Session.Continue. That is file or, if
// file is nil, the built-in scenario that the recording names or that is called name. Changes of
// its settings, before or during the run, are applied again. It returns nil if the script differs
// otherwise, or cannot take the recorded steps.
func SourceOf(recording, file *script.Script, name string, protocols engine.Registry) *script.Script {
	if from, digest, named := strings.Cut(recording.Head.From, " "); named {
		p, ok := presets.Find(from)
		if !ok || p.Digest() != digest {
			return nil
		}
		file = cmp.Or(file, p.Script)
	} else if p, ok := presets.Find(name); ok && file == nil && wasChangedFrom(recording, p.Script) {
		file = p.Script
	}
	if file != nil && wasChangedFrom(recording, file) {
		file = reapplyChanges(recording, file, protocols)
	}
	if file == nil || recording.Head.Encoding == 0 || recording.Head.Encoding > engine.EncodingVersion || !haveSameSystem(&recording.Head, &file.Head) {
		return nil
	}
	source := *file
	source.Head.Config.Labels = recording.Head.Config.Labels
	trial, err := Open(&source, protocols)
	if err != nil {
		return nil
	}
	trial.Begin()
	if !trial.Retake(recording) {
		return nil
	}
	if trial.Coming() == nil && lacksNarrationOf(recording, &source) {
		return nil // the user has edited it, and no step is left to come
	}
	return &source
}

// lacksNarrationOf reports whether a narration or a chapter of source is not in a recording.
func lacksNarrationOf(recording, source *script.Script) bool {
	return slices.ContainsFunc(source.Entries, func(e script.Entry) bool { return isAnnotation(&e) && !hasEntry(recording, &e) })
}

// hasEntry reports whether s has an entry with the kind and the text of e.
func hasEntry(s *script.Script, e *script.Entry) bool {
	return slices.ContainsFunc(s.Entries, func(other script.Entry) bool { return other.Kind == e.Kind && other.Text == e.Text })
}

// overridesOf returns the overrides that script.Script.Under has applied to file, according to the title
// of a recording, or "".
func overridesOf(recording, file *script.Script) string {
	if words, ok := strings.CutPrefix(recording.Head.Title, strings.TrimPrefix(file.Head.Title+script.OverridesInTitle, ", ")); ok {
		return words
	}
	return ""
}

// The first narration of a Variant starts with variantOpening. These are part of the file format, not
// screen text: they are all that marks a stored recording as a variant.
const (
	variantOpening    = "The same steps, with a change: "
	oldVariantOpening = "Another run of the same schedule: " // as the release of 2026-11-28 wrote it
)

// recordsVariant reports whether a recording is that of a Variant, which begins by naming its change.
func recordsVariant(recording *script.Script) bool {
	i := slices.IndexFunc(recording.Entries, func(e script.Entry) bool { return e.Kind == script.Narrate || e.Moves() })
	if i < 0 {
		return false
	}
	text := recording.Entries[i].Text
	return strings.HasPrefix(text, variantOpening) || strings.HasPrefix(text, oldVariantOpening)
}

// wasChangedFrom reports whether a recording is of file with changed settings.
func wasChangedFrom(recording, file *script.Script) bool {
	return overridesOf(recording, file) != "" || (recordsVariant(recording) && recording.Head.Title == file.Head.Title)
}

// reapplyChanges returns file as it was played in a recording with changed settings, or nil.
func reapplyChanges(recording, file *script.Script, protocols engine.Registry) *script.Script {
	file, _, err := file.Under(overridesOf(recording, file), protocols)
	switch {
	case err != nil:
		return nil
	case !recordsVariant(recording):
		return file
	}
	original, err := Open(file, protocols)
	if err != nil {
		return nil
	}
	// A variant has the steps of one branch: take the one that the recording follows furthest.
	var best *script.Script
	original.Begin()
	for most := -1; ; original.Follow() {
		next := original.Coming()
		if next == nil || next.Kind == script.Back {
			if v, err := original.Under(recording.Head.Config, protocols); err == nil && countCommonSteps(v.Script, recording) > most {
				best, most = v.Script, countCommonSteps(v.Script, recording)
			}
		}
		if next == nil {
			return best
		}
	}
}

// countCommonSteps returns the number of steps with which two scripts begin alike.
func countCommonSteps(a, b *script.Script) (n int) {
	isNoStep := func(e script.Entry) bool { return e.Kind != script.Choose }
	x, y := slices.DeleteFunc(slices.Clone(a.Entries), isNoStep), slices.DeleteFunc(slices.Clone(b.Entries), isNoStep)
	for n < min(len(x), len(y)) && x[n].Choice == y[n].Choice {
		n++
	}
	return n
}

// haveSameSystem reports whether two headers describe the same cluster with the same rules.
func haveSameSystem(a, b *script.Head) bool {
	x, y := &a.Config, &b.Config
	return a.Protocol == b.Protocol && x.Network == y.Network && slices.EqualFunc(x.Settings, y.Settings, isSameSetting) && slices.Equal(x.Off, y.Off) &&
		slices.Equal(x.Mutations, y.Mutations) && slices.Equal(x.Names, y.Names) && slices.Equal(x.Start, y.Start) && slices.Equal(x.Heard, y.Heard)
}

// isSameSetting reports whether two settings are equal, whether their words are written as a list or in
// one string.
func isSameSetting(a, b engine.Setting) bool {
	return a.Name == b.Name && strings.Join(a.Values, " ") == strings.Join(b.Values, " ")
}

// Continue restores a recorded run in a session of its SourceOf, which has just begun. The branches,
// answers, marks, remarks and the trim are back, and the rest of the script is still to come. No file is
// created until the next step.
func (s *Session) Continue(recording *script.Script) {
	create := s.Record.Create
	s.Record.Create = nil
	var left *timeline.Point
	for i := range recording.Entries {
		e := &recording.Entries[i]
		if recfile.IsMoveToTrim(e) {
			left = s.Time.Cursor()
		}
		s.retakeEntry(e)
		if isAnnotation(e) && !hasEntry(s.Script, e) {
			s.addRemark(*e)
		}
	}
	if h := &recording.Head; initialTrim(h) != s.trim && (h.Begin > 0 || h.End > 0) {
		s.SetTrim(h.Begin, h.End)
	}
	_ = s.EditHeader(recording.Head) // it comes from a file
	if left != nil {
		s.Jump(left)
	}
	s.Record.Create = create
}

// Retake replays a recording in this session, and reports whether every step was possible. It
// starts at step 0, even if the script begins later.
func (s *Session) Retake(of *script.Script) bool {
	s.Seek(0)
	for i := range of.Entries {
		if !s.retakeEntry(&of.Entries[i]) {
			return false
		}
	}
	return true
}

// retakeEntry repeats what the user did in an entry of a recording, and reports whether it could.
func (s *Session) retakeEntry(e *script.Entry) bool {
	switch e.Kind {
	case script.Choose:
		before := s.Time.Cursor()
		s.retakeStep(e)
		return s.Time.Cursor() != before
	case script.Back:
		return s.retakeJump(e)
	case script.Answered:
		s.retakeAnswer(e)
	case script.Comment:
		s.retakeComment(e)
	case script.Mark:
		isNew := s.Time.Find(e.Text) == nil
		if isNew {
			s.cmdMark(e.Text)
		}
	}
	return true
}

// retakeJump repeats a recorded "back" entry, and reports whether it could. If the open script is about to make
// the same jump, the script advances. Otherwise the jump was the user's.
func (s *Session) retakeJump(e *script.Entry) bool {
	scriptJumpsNext := s.AtScript() && s.Coming().Kind == script.Back
	if scriptJumpsNext && s.Player.Returns() == s.backTarget(*e) {
		s.Follow()
	} else if _, problem := s.cmdBack(*e); problem != "" {
		return false
	}

	s.Record.Move(s.Time.Cursor()) // record it now: a later "undo" comment refers to the branch last visited
	return true
}

// retakeAnswer opens the question that a recorded answer belongs to, and gives that answer again.
func (s *Session) retakeAnswer(e *script.Entry) {
	if !s.openQuestion() {
		s.finishExerciseIfSolved() // the question may be in the text that follows an exercise
	}

	answerNumber := e.N // from 1
	if q := s.Question(); q != nil && answerNumber <= len(q.Answers) {
		s.Record.addEntry(*e)
		s.applyAnswer(q, answerNumber)
	}
}

// retakeComment applies a recorded comment about the user's input or about the status of a branch, and copies it
// to the new recording.
func (s *Session) retakeComment(e *script.Entry) {
	switch {
	case recfile.IsUndo(*e):
		s.recordUndo()
	case recfile.IsBranchStatus(*e):
		s.Record.addEntry(*e)
	default:
		isNew := s.applyInputComment(*e, fromResumedRun)
		if isNew { // retaking the step may have recorded the same comment already
			s.Record.addEntry(*e)
		}
	}
}

// retakeStep repeats a recorded step, to resume a run. If the open script has the same step next, the script
// advances. If the step is impossible, the cursor does not move.
func (s *Session) retakeStep(e *script.Entry) {
	at := s.Time.Cursor()
	timing := e.Timing(at)
	c, err := at.World.Resolve(e.Choice)
	if err != nil {
		return
	}

	// A step's timing also lists the messages that are held back. If a message that was just delayed is missing from
	// that list, the user took this step without the delay.
	if s.releasesPendingDelay(timing) {
		s.dropPendingDelays(at)
	}

	nextScriptEntry := s.Coming()
	if s.isNextInScript(c) && timing == nextScriptEntry.Timing(at) {
		s.followScript() // the session adopts the timing of the script's steps by itself
		return
	}

	if timing.Timed() {
		s.Sim.Adopt(timing)     // go on with the recorded seed and latency
		s.Time.EnableEviction() // a run in simulated time can be long
	}
	s.takeStep(c, timing, s.guessRetakenAuthor(e, timing))
}

// guessRetakenAuthor returns who has probably caused the recorded step e, which the script lacks and which is about
// to be taken again. If the guess is wrong, a comment after the step corrects it.
func (s *Session) guessRetakenAuthor(e *script.Entry, timing timeline.Timing) whatif.Author {
	isManualRequest := e.Choice.Verb == engine.CallOp && !timing.Timed() // automatic clients need simulated time
	if s.injectsFault(e) || isManualRequest {
		return whatif.User
	}
	return whatif.Scheduler
}
