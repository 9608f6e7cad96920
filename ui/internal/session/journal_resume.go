package session

import (
	"cmp"
	"os"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/variant"
	"synod/presets"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/session/rundoc"
	"synod/ui/internal/storage/recfile"
)

// SourceOf returns the script that a recording followed, for Journal.RestoreRecording. That is file or, if
// file is nil, the built-in scenario that the recording names or that is called name. Changes of
// its settings, before or during the run, are applied again. It returns nil if the script differs
// in more than that and its prose, or cannot take the recorded steps.
func SourceOf(recording, file *script.Script, name string, protocols script.Registry) *script.Script {
	if file != nil && file.BuiltIn && recordsVariant(file) { // a playlist has adapted it, perhaps in another way than at the time
		if p, ok := presets.Find(strings.TrimSuffix(file.File, ".synod")); ok {
			file = p.Script
		}
	}

	from, digest := recfile.OriginOf(recording)
	if _, isGuided := playbook.FindGuided(from); digest != "" && !isGuided { // only the caller can supply a guided one
		p, ok := presets.Find(from)
		if !ok || recfile.HasOtherSteps(recording) {
			return nil
		}
		file = cmp.Or(file, p.Script)
	} else if p, ok := presets.Find(name); ok && file == nil && wasChangedFrom(recording, p.Script) {
		file = p.Script
	}
	if file != nil && wasChangedFrom(recording, file) {
		file = reapplyChanges(recording, file, protocols)
	}
	if file == nil || recording.Head.Encoding == 0 || recording.Head.Encoding > variant.EncodingVersion {
		return nil
	}
	source := *file
	source.Head.Config.Labels, source.Head.Config.Edition = recording.Head.Config.Labels, recording.Head.Config.Edition
	if !CanContinue(recording, &source, protocols) {
		return nil
	}
	return &source
}

// CanContinue reports whether a script has the cluster of a recording, and can take its steps and edits.
func CanContinue(recording, source *script.Script, protocols script.Registry) bool {
	trial, err := Open(source, protocols)
	if err != nil || recfile.IsDetached(recording) || !haveSameSystem(&recording.Head, &source.Head) {
		return false
	}

	// Saving would write those steps back. A hand-written file takes none, so there they can be a branch.
	pruned, deleted := trial.dropDeletedSteps(recording)
	if trial.isScriptARecording() && (deleted.HaveUsersWork || mayRestoreDeletedAction(pruned, source, protocols)) {
		return false
	}

	trial.Begin()
	return trial.Journal.ReplayRecording(recording)
}

// mayRestoreDeletedAction reports whether a recording has an action, such as an undo, that its file may have lost since. A log
// does not say whose its actions are. So once the file's have changed, any that the file lacks may be a deleted one.
func mayRestoreDeletedAction(recording, file *script.Script, protocols script.Registry) bool {
	recorded := recfile.FindFileDigests(recording).Actions
	if recorded == "" || recorded == recfile.DigestFile(file).Actions {
		return false
	}

	trial, err := Open(file, protocols)
	if err != nil {
		return true
	}
	trial.Begin()
	r := newRetaker(trial, recording)
	return !r.retakeAll() || r.hasAddedAction
}

// hasEditableFile reports whether the script's steps are those of a file that the user may change before the run is resumed.
func (s *Session) hasEditableFile() bool {
	if s.Script.BuiltIn || s.Script.Changed() || s.isLessonOrExercise() || recordsVariant(s.Script) {
		return false
	}
	info, err := os.Stat(s.Script.File)
	return err == nil && info.Mode().IsRegular()
}

// dropDeletedSteps returns a recording of the script without the steps that have been deleted from its file since.
func (s *Session) dropDeletedSteps(recording *script.Script) (*script.Script, recfile.DeletedSteps) {
	if !recfile.HasFileSteps(recording) {
		return recording, recfile.DeletedSteps{}
	}
	return recfile.WithoutDeletedSteps(recording, s.findMissingSteps(recording))
}

// findMissingSteps tells, for each step of a recording in order, whether the script lacks it.
func (s *Session) findMissingSteps(recording *script.Script) []bool {
	return rundoc.Open(recording, s.Timeline.Start().State()).FindMissingSteps(s.History.Opened())
}

// CanRestoreEdits reports whether RestoreRecording would restore all edits of a recording in a session of a script.
func CanRestoreEdits(recording, source *script.Script, protocols script.Registry) bool {
	trial, err := Open(source, protocols)
	if err != nil || !CanContinue(recording, source, protocols) {
		return false
	}

	mayHaveDeletedSteps := recording.Head.Encoding < firstEncodingWithRemarks && trial.isScriptARecording()
	if mayHaveDeletedSteps && slices.Contains(trial.findMissingSteps(recording), true) { // it does not say whose they are
		return false
	}

	trial.Begin()
	trial.Journal.RestoreRecording(recording)
	return !trial.Journal.LacksEdit
}

// hasEntry reports whether s has an entry with the kind and the text of e.
func hasEntry(s *script.Script, e *script.Entry) bool {
	return slices.ContainsFunc(s.Entries, func(other script.Entry) bool { return other.Kind == e.Kind && other.Text == e.Text })
}

// The first narration of a Variant starts with variantOpening. These are part of the file format, not
// screen text: they are all that marks a stored recording as a variant.
const (
	variantOpening    = recfile.VariantOpening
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
	isOfFile := recording.Head.Title == file.Head.Title || recfile.IsOfBuiltIn(recording, file)
	return recfile.OverridesOf(recording, file) != "" || (recordsVariant(recording) && isOfFile)
}

// reapplyChanges returns a script as it was played in a recording with changed settings, or nil.
func reapplyChanges(recording, unchanged *script.Script, protocols script.Registry) *script.Script {
	file, _, err := unchanged.Under(recfile.OverridesOf(recording, unchanged), protocols)
	if err != nil {
		return nil
	}

	isRecordedNarration := func(e script.Entry) bool { return e.Kind == script.Narrate && hasEntry(recording, &e) }
	if !slices.ContainsFunc(file.Entries, isRecordedNarration) { // earlier releases kept it under any settings
		file = recfile.DropOutdatedNarration(unchanged, file, protocols)
	}
	if !recordsVariant(recording) {
		return file
	}

	var adapted []*script.Script
	for _, mode := range []translationMode{withShadows, withScheduler} {
		adapted = append(adapted, recfile.Adapt(unchanged, file, listVariants(unchanged, file.Head.Config, protocols, mode), protocols))
	}
	if recordsVariant(adapted[0]) && haveSameSystem(&recording.Head, &adapted[0].Head) {
		return findFollowed(adapted, recording, protocols)
	}

	// A variant has the steps of one branch. The earliest releases adapted no scenario.
	var variants []*script.Script
	for _, source := range slices.Compact(append(adapted, file)) {
		variants = append(variants,
			listVariants(source, recording.Head.Config, protocols, withShadows, withScheduler, onlyOriginalSteps)...)
	}
	return findFollowed(variants, recording, protocols)
}

// findFollowed returns the first of the scripts that a recording follows furthest, or nil if there is none.
func findFollowed(scripts []*script.Script, recording *script.Script, protocols script.Registry) *script.Script {
	if len(scripts) == 0 {
		return nil
	}

	countFollowed := func(s *script.Script) (steps int) {
		if trial, err := Open(s, protocols); err == nil {
			trial.Begin()
			trial.Journal.ReplayRecording(recording)
			steps = trial.furthest.ID
		}
		return steps
	}
	return slices.MaxFunc(scripts, func(a, b *script.Script) int {
		withA, _ := recfile.CutCommonSteps(a.Entries, recording.Entries)
		withB, _ := recfile.CutCommonSteps(b.Entries, recording.Entries)
		shared, _ := recfile.CutCommonSteps(a.Entries, b.Entries)
		if withA != withB || shared == max(a.Choices(), b.Choices()) {
			return withA - withB
		}
		return countFollowed(a) - countFollowed(b) // the user may have returned from a detour, which only a replay tells
	})
}

// listVariants returns each branch of a script under cfg, once for each mode.
func listVariants(file *script.Script, cfg engine.Config, protocols script.Registry, modes ...translationMode) (variants []*script.Script) {
	original, err := Open(file, protocols)
	if err != nil {
		return nil
	}

	original.Begin()
	for isLast := false; !isLast; original.FollowScript() {
		next := original.NextUnrevealedMove()
		isLast = next == nil
		if !isLast && next.Kind != script.Back {
			continue
		}
		for _, mode := range modes {
			if v, err := original.Inquiry.newVariant(cfg, protocols, mode); err == nil {
				variants = append(variants, v.Script)
			}
		}
	}
	return variants
}

// haveSameSystem reports whether two headers describe the same cluster with the same rules.
func haveSameSystem(a, b *script.Head) bool {
	x, y := &a.Config, &b.Config
	return a.Protocol == b.Protocol && x.Network == y.Network &&
		slices.EqualFunc(x.Settings, y.Settings, isSameSetting) && slices.Equal(x.Off, y.Off) &&
		slices.Equal(x.Mutations, y.Mutations) && slices.Equal(x.Names, y.Names) &&
		slices.Equal(x.Start, y.Start) && slices.Equal(x.Heard, y.Heard)
}

// isSameSetting reports whether two settings are equal, whether their words are written as a list or in
// one string.
func isSameSetting(a, b engine.Setting) bool {
	return a.Name == b.Name && strings.Join(a.Values, " ") == strings.Join(b.Values, " ")
}

// Resume starts this session, opened on v.Script, at the position of session old and with its modes
// and score. It repeats the user's faults and requests. A run in simulated time runs on from there.
func (j *Journal) Resume(v *Variant, old *Session) {
	s := j.session
	s.Inquiry.origin = old.Inquiry.OriginalScript() // the script before any change of configuration
	s.Lesson.Quizzing = old.Lesson.Quizzing
	s.Lesson.Score = old.Lesson.Score
	s.Inquiry.Yield = old.Inquiry.Yield
	s.Inputs.ContinuesScripts = old.Inputs.ContinuesScripts
	j.source = new(old.Journal.findSource())
	j.ensureFile()

	s.Begin()
	s.Inquiry.followScriptTo(v.cursorStep)
	s.Sim.Settings = old.Sim.Settings
	if v.departure != nil {
		s.repeatExperiment(v, old)
	}

	s.InSandbox = old.InSandbox
	if old.simulationStartsAtCursor() || (old.IsTimed() && !s.IsTimed() && !s.HasStepsToReplay()) {
		s.HandToScheduler()
	}
	s.refresh()
}
