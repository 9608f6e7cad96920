package catalog

import (
	"testing"

	"synod/engine/script"
	"synod/presets"
	"synod/ui/run"
)

func TestRecordingOfLectureHasNothingToUndo(t *testing.T) {
	list, err := Lectures()[0].Playlist(presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	play := func(source *script.Script) *run.Session {
		s, err := run.Open(source, presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		s.StartRecording("synod", "lecture", nil)
		s.PlayTo(run.AtEnd)
		return s
	}
	for _, scene := range list.Scenes {
		recording, err := play(scene.Script).Snapshot()
		if err != nil {
			t.Fatal(err)
		}
		if got := play(recording).LastIntervention().Noun; got != "" {
			t.Errorf("%s: last intervention = %q, want none", scene.Name, got)
		}
	}
}
