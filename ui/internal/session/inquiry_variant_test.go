package session

import (
	"slices"
	"strings"
	"testing"

	"synod/engine/script"
	"synod/presets"
)

// Replaying a run under its own configuration reproduces it exactly.
func TestUnchangedVariantIsTheSameRun(t *testing.T) {
	for _, preset := range samplePresets(t, 36) {
		s := beginSession(t, preset.Script)
		for range 15 {
			s.Forward()
		}
		v, err := s.Inquiry.VariantUnder(s.Timeline.Cursor().World.System().Config(), presets.Protocols())
		if err != nil {
			t.Errorf("%s: %v", preset.Name, err)
			continue
		}
		again := beginSession(t, v.Script)
		for again.Timeline.Cursor().Step < v.cursorStep && again.NextUnrevealedMove() != nil {
			again.FollowScript()
		}
		if v.LostChoices > 0 || v.Change != "" || again.Timeline.Cursor().World.Fingerprint() != s.Timeline.Cursor().World.Fingerprint() {
			t.Errorf("%s: got %d lost choices, change %q and step %d; want none, none and the same state at step %d", preset.Name, v.LostChoices, v.Change, again.Timeline.Cursor().Step, s.Timeline.Cursor().Step)
		}
		if slices.ContainsFunc(again.Lesson.VisibleEntries(), func(e *script.Entry) bool { return strings.HasPrefix(e.Text, "Left out") }) {
			t.Errorf("%s: the replay left out a choice", preset.Name)
		}
	}
}

// A script's expectations may fail under other settings. They must then be left out of the
// recording, so that it replays.
func TestRecordingUnderOtherSettingsReplays(t *testing.T) {
	p, _ := presets.Find("stale-read")
	other, _, err := p.Script.Under("w=3", presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	s := beginSession(t, other)
	s.Journal.Start("test", p.Name, nil)
	for range 5 {
		s.Forward()
	}
	again, err := script.Parse("recorded", []byte(s.Journal.Text()))
	if err != nil {
		t.Fatal(err)
	}
	w, err := again.World(presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	player := script.NewPlayer(again, w)
	for event, more := player.Next(); more; event, more = player.Next() {
		if event.Err != nil {
			t.Error(event.Err)
		}
	}
	if player.At().Step != 2 {
		t.Errorf("the recording has %d steps, want 2", player.At().Step)
	}
}

func TestVariantOfFreePlayKeepsRunning(t *testing.T) {
	old := play(t, "paxos", 1)
	old.run(3)
	v, err := old.Inquiry.VariantUnder(script.Flipped(old.world().System().Config(), "adopt-highest-vote"), presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	s, err := Open(v.Script, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	s.Journal.Resume(v, old.Session)
	if !s.IsTimed() || !s.Sim.Clients {
		t.Errorf("timed = %v, clients = %v; want both", s.IsTimed(), s.Sim.Clients)
	}
	cluster{s, t}.wantProgress(1, 60)
}
