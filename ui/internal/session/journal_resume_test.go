package session

import (
	"path/filepath"
	"strings"
	"testing"

	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/storage/recfile"
)

func beginRecorded(t *testing.T, src *script.Script, name string) *Session {
	t.Helper()
	s, err := Open(src, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	s.Journal.Start("test", name, nil)
	s.Begin()
	return s
}

// recordingOf returns the recording of a session as if the program ended now.
func recordingOf(t *testing.T, s *Session) *script.Script {
	t.Helper()
	s.History.LogCursor()
	recording, err := loadText(s.Journal.Text())
	if err != nil {
		t.Fatal(err)
	}
	return recording
}

func resumeSession(t *testing.T, old *Session, name string) *Session {
	t.Helper()
	recording := recordingOf(t, old)
	source := SourceOf(recording, nil, name, presets.Protocols())
	if source == nil {
		t.Fatalf("got no source, want %s, for:\n%s", name, old.Journal.Text())
	}
	s := beginRecorded(t, source, name)
	s.Journal.RestoreRecording(recording)
	return s
}

func TestResumeKeepsRemainingScript(t *testing.T) {
	for _, p := range samplePresets(t, 144) {
		s := beginRecorded(t, p.Script, p.Name)
		for step := 1; s.NextUnrevealedMove() != nil; step++ {
			goesBack := s.NextUnrevealedMove().Kind == script.Back
			s.FollowScript()
			if step%7 != 3 && !goesBack {
				continue
			}
			resumed := resumeSession(t, s, p.Name)
			if got, want := resumed.Timeline.Cursor().ID(), s.Timeline.Cursor().ID(); got != want || resumed.LastStep() != s.LastStep() || len(resumed.Lesson.VisibleEntries()) != len(s.Lesson.VisibleEntries()) {
				t.Errorf("%s: resumed at %s of %d with %d notes, want %s of %d with %d", p.Name, got, resumed.LastStep(), len(resumed.Lesson.VisibleEntries()), want, s.LastStep(), len(s.Lesson.VisibleEntries()))
				break
			}
		}
	}
}

func TestResumeKeepsDetourAndRemark(t *testing.T) {
	p, _ := presets.Find("basic-paxos")
	s := beginRecorded(t, p.Script, p.Name)
	s.PlayTo("3")
	s.ToggleSandbox()
	s.Execute("crash A3")
	s.Execute("> my remark")
	s = resumeSession(t, resumeSession(t, s, p.Name), p.Name)
	if got := s.Timeline.Cursor().Choice.Line(); got != "crash A3" || !s.HasLeftScript() || !strings.Contains(s.Journal.Text(), "my remark") {
		t.Errorf("resumed after %q, off the script = %v; want crash A3, true and the remark in:\n%s", got, s.HasLeftScript(), s.Journal.Text())
	}
	s.ReturnToScript()
	if s.Timeline.Cursor().Step != 3 || s.LastStep() != p.Script.Choices() {
		t.Errorf("the script is at step %d of %d, want 3 of %d", s.Timeline.Cursor().Step, s.LastStep(), p.Script.Choices())
	}
}

func TestResumeAppliesOverridesAgain(t *testing.T) {
	p, _ := presets.Find("basic-paxos")
	changed, _, err := p.Script.Under("acceptors=5 crashes=1", presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	s := beginRecorded(t, changed, p.Name)
	s.PlayTo("3")
	s = resumeSession(t, resumeSession(t, s, p.Name), p.Name)
	if got, want := s.Script.Print(), changed.Print(); got != want || s.Timeline.Cursor().Step != 3 {
		t.Errorf("resumed at step %d of\n%s\nwant step 3 of\n%s", s.Timeline.Cursor().Step, got, want)
	}
}

func TestResumeKeepsRemainingStepsOfVariant(t *testing.T) {
	checked := 0
	for _, p := range testenv.Sample(t, allPresets()[:12], 12) {
		old := beginRecorded(t, p.Script, p.Name)
		rules := old.Timeline.Start().World.System().Protocol().Switches()
		if len(rules) == 0 {
			continue
		}
		for range p.Script.Choices() * 3 / 4 {
			old.FollowScript()
		}
		v, err := old.Inquiry.VariantUnder(script.Flipped(old.Timeline.Start().World.System().Config(), rules[0]), presets.Protocols())
		if err != nil {
			continue // the rule does not apply under the scenario's parameters
		}
		s, err := Open(v.Script, presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		s.Journal.StartWithHeader(v.Script.Head, nil)
		s.Journal.Resume(v, old)
		resumed := resumeSession(t, resumeSession(t, s, p.Name), p.Name)
		if got, want := resumed.Timeline.Cursor().Step, s.Timeline.Cursor().Step; got != want || resumed.LastStep() < s.LastStep() || resumed.HasLeftScript() {
			t.Errorf("%s: resumed at step %d of %d (off the script: %t), want %d of at least %d", p.Name, got, resumed.LastStep(), resumed.HasLeftScript(), want, s.LastStep())
		}
		checked++
	}
	if checked == 0 {
		t.Error("no scenario in the sample has a variant, want at least one")
	}
}

func TestResumeWithOtherSizesHasOnlyTheRecordedNarration(t *testing.T) {
	p, _ := presets.Find("one-round")
	narrated, _, err := p.Script.Under("acceptors=4", presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}

	for _, source := range []*script.Script{narrated, recfile.DropOutdatedNarration(p.Script, narrated, presets.Protocols())} {
		s := beginRecorded(t, source, p.Name)
		s.FollowScript()
		if got, want := len(resumeSession(t, s, p.Name).Script.Entries), len(s.Script.Entries); got != want {
			t.Errorf("got %d entries after resuming, want %d", got, want)
		}
	}
}

func TestRecordingOfEditedFileHasNoSource(t *testing.T) {
	p, _ := presets.Find("basic-paxos")
	edited := *p.Script
	edited.Head.Config = script.Flipped(edited.Head.Config, "persist-vote")
	if SourceOf(recordingOf(t, beginRecorded(t, p.Script, "mine")), &edited, "mine", presets.Protocols()) != nil {
		t.Error("got a source with a rule off for a recording with the rule on, want none")
	}
}

// The files have the title and the first sentence with which each release marked changed settings.
func TestReleasedRecordingsWithChangedSettingsResume(t *testing.T) {
	files, _ := filepath.Glob("testdata/released/*.synod")
	if len(files) != 7 {
		t.Fatalf("got %d files, want 7", len(files))
	}
	p, _ := presets.Find("first-steps")
	for _, file := range files {
		recording, err := ReadRecording(file)
		if err != nil {
			t.Fatal(err)
		}
		source := SourceOf(recording, nil, p.Name, presets.Protocols())
		if source == nil {
			t.Errorf("%s: got no source, want the scenario with persist-vote off", file)
			continue
		}
		s := beginRecorded(t, source, p.Name)
		s.Journal.RestoreRecording(recording)
		if step := s.Timeline.Cursor().Step; step != 3 || s.LastStep() <= 3 || source.Head.Config.On("persist-vote") {
			t.Errorf("%s: resumed at step %d of %d with %v off, want step 3, more to come and persist-vote off", file, step, s.LastStep(), source.Head.Config.Off)
		}
	}
}
