package session

import (
	"strings"
	"testing"

	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/storage/recfile"
	"synod/ui/internal/storage/userdata"
)

// readRetitled returns a pinned recording as if its scenario had had another title at the time.
func readRetitled(t *testing.T, file, title string) *script.Script {
	t.Helper()
	recording, err := ReadRecording("../../../presets/testdata/recordings/" + file + ".synod")
	if err != nil {
		t.Fatal(err)
	}

	recording.Head.Title = title
	if strings.HasSuffix(file, "-set-saved") {
		recording.Entries = recording.Entries[:5] // it has played its whole script, so leave steps to come
	}
	if name, _ := recfile.OriginOf(recording); name != "" {
		recording.Head.From = name + " 0123456789abcdef"
	}
	return recording
}

func TestRecordingOfRetitledScenarioResumes(t *testing.T) {
	for _, c := range []struct {
		file, name, title string
		end               int
	}{
		{"leader-change-adapted-automatic-log", "leader-change", "A former title, with servers=5", 66},
		{"20270103-034555.169-stale-read", "stale-read", "A title, with a comma, with r=3", 0},
		{"stale-read-set-saved", "stale-read", "A former title", 0},
	} {
		recording := readRetitled(t, "2027-01-03/"+c.file, c.title)
		source := SourceOf(recording, nil, c.name, presets.Protocols())
		if source == nil {
			t.Errorf("%s: got no source, want %s", c.file, c.name)
			continue
		}

		s := beginRecorded(t, source, c.name)
		s.Journal.RestoreRecording(recording)
		if c.end > 0 {
			s = resumeSession(t, s, c.name) // the new recording keeps the former title
			if got := s.Timeline.Cursor().Step; got != 5 || s.LastStep() != c.end {
				t.Errorf("%s: resumed at step %d of %d, want 5 of %d", c.file, got, s.LastStep(), c.end)
			}
		}
	}
}

func TestWordsOfATitleAreNoOverrides(t *testing.T) {
	for _, title := range []string{"The same schedule, with Paxos", "Mine, with a crash", "Mine, with acceptors=3 it works"} {
		if recfile.HasOverrides(readRetitled(t, "2026-12-24/naive-paxos-right", title)) {
			t.Errorf("%q: got overrides, want none", title)
		}
	}
}

func TestUsersFileWithTheNameOfAScenarioIsNotThatScenario(t *testing.T) {
	recording := readRetitled(t, "2027-01-03/stale-read-set-saved", "Mine")
	recording.Head.Group = ""
	if SourceOf(recording, nil, "stale-read", presets.Protocols()) != nil {
		t.Error("got the built-in scenario, want no source")
	}
}

func TestRecordingOfRetitledLessonResumes(t *testing.T) {
	recording := readRetitled(t, "2027-01-01/20270101-155807.315-L04-highest-vote", "A former title")
	r, msg, ok := ReopenFromRecording(recording, userdata.Place{}, func(p presets.Preset) (*Session, error) { return beginRecorded(t, p.Script, p.Name), nil })
	if !ok || msg != "" || !strings.HasPrefix(r.Lesson.Scenes[0].Name, "L04") || r.Run.Timeline.Cursor().Step == 0 {
		t.Errorf("got %v, %q, want the student's place in lesson 4", ok, msg)
	}
}
