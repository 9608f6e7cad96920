package session

import (
	"slices"
	"testing"

	"synod/presets"
)

func TestExerciseOffersOnlyRequestsThatItAllows(t *testing.T) {
	offered := 0
	for _, name := range []string{"L03-promises-exercise", "L14-versions-exercise", "L17-locks-exercise", "L24-log-exercise"} {
		exercise, _ := presets.Find(name)
		s := beginSession(t, exercise.Script)
		s.PlayTo("begin")

		allowed := s.Timeline.Cursor().World.Enabled(&exercise.Script.Head.Config.Menu, nil)
		for _, r := range s.Requests() {
			offered++
			if !slices.Contains(allowed, r.Choice) {
				t.Errorf("%s: got the offer %s, want one of %v", name, r.Choice.Line(), allowed)
			}
		}
	}
	if offered < 3 {
		t.Errorf("got %d offers, want at least 3", offered)
	}
}
