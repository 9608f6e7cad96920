package session

import (
	"slices"
	"testing"

	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/storage/recfile"
)

// adaptInMode returns a scenario with overrides, as a playlist has it.
func adaptInMode(t *testing.T, name, overrides string, mode translationMode) *script.Script {
	t.Helper()
	p, _ := presets.Find(name)
	changed, _, err := p.Script.Under(overrides, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	changed = recfile.DropOutdatedNarration(p.Script, changed, presets.Protocols())
	return recfile.Adapt(p.Script, changed, listVariants(p.Script, changed.Head.Config, presets.Protocols(), mode), presets.Protocols())
}

// The figures are those of the release itself. A lecture resumes with the scene that its playlist has today.
func TestReleasedAdaptedRecordingsResumeWithTheirScript(t *testing.T) {
	for _, c := range []struct {
		file, name, with  string
		step, scriptSteps int
	}{
		{"basic-paxos-adapted-what-if-saved", "basic-paxos", "acceptors=5", 40, 47},
		{"leader-change-adapted-automatic-log", "leader-change", "servers=5", 5, 66},
		{"20270103-034555.169-stale-read", "stale-read", "r=3", 10, 28},
	} {
		recording, err := ReadRecording("../../../presets/testdata/recordings/2027-01-03/" + c.file + ".synod")
		if err != nil {
			t.Fatal(err)
		}
		played := beginSession(t, recording)
		played.PlayTo(AtEnd)

		for _, scene := range []*script.Script{nil, adaptInMode(t, c.name, c.with, withShadows)} {
			source := SourceOf(recording, scene, c.name, presets.Protocols())
			if source == nil {
				t.Fatalf("%s: got no script to resume", c.file)
			}

			s := beginRecorded(t, source, c.name)
			s.Journal.RestoreRecording(recording)
			at := s.Timeline.Cursor()
			if at.Step != c.step || at.State().Fingerprint() != played.Timeline.Cursor().State().Fingerprint() || source.Choices() != c.scriptSteps {
				t.Errorf("%s: resumed at step %d of a script with %d, want %d and %d, in the recorded state", c.file, at.Step, source.Choices(), c.step, c.scriptSteps)
			}
			if left := s.LastScriptedUpToCursor().Step; s.LastRevealedPoint().Step != left || left < 5 {
				t.Errorf("%s: the script is at step %d, and was left at %d; want the same step, from 5 on", c.file, s.LastRevealedPoint().Step, left)
			}
		}
	}
}

func TestRecordingResumesWithTheTranslationThatItFollowed(t *testing.T) {
	scene := adaptInMode(t, "basic-paxos", "acceptors=5", withShadows)
	for _, mode := range []translationMode{withScheduler, withShadows} {
		followed := adaptInMode(t, "basic-paxos", "acceptors=5", mode)
		s := beginRecorded(t, followed, "basic-paxos")
		s.FollowScript()
		s.Execute("crash A1") // a detour, before the two translations differ
		s.ReturnToScript()
		s.PlayTo("8")

		source := SourceOf(recordingOf(t, s), scene, "basic-paxos", presets.Protocols())
		isSame := func(a, b script.Entry) bool { return a.Choice == b.Choice }
		if source == nil || !slices.EqualFunc(source.Entries, followed.Entries, isSame) {
			t.Errorf("mode %d: the recording goes on with another script", mode)
		}
	}
}
