package apptest

import (
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/session"
	"synod/ui/tui"
)

// recordLongRun returns a recording in simulated time with two branches, each long enough for its
// states to be evicted.
func recordLongRun(t *testing.T) *script.Script {
	s, err := session.OpenFreePlay("raft", "servers=3", 1, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	s.Journal.Start("test", "raft", nil)
	s.Elapse(time.Minute)
	s.Sim.Clients = false // heartbeats are cheap
	for _, node := range []engine.NodeID{"S1", "S2"} {
		s.Seek(100)
		s.ToggleCrash(node)
		for s.Timeline.Cursor().Step < 3*timeline.Window+100*len(s.Timeline.Branches()) {
			if msg, on := s.Elapse(time.Minute); !on {
				t.Fatal(msg)
			}
		}
	}
	recording, err := script.Parse("long", []byte(s.Journal.Text()))
	if err != nil {
		t.Fatal(err)
	}
	return recording
}

// No key or view reads the World of a point that is far from the cursor.
func TestEveryKeyCopesWithEvictedStates(t *testing.T) {
	testenv.NeedLong(t, "it records a long run")
	t.Chdir(t.TempDir()) // some keys write files
	recording, rng := recordLongRun(t), rand.New(rand.NewPCG(1, 2))
	keys := slices.DeleteFunc(allBoundKeys(), func(k string) bool { return k == "ctrl+p" || k == "i" || k == "q" || k == "ctrl+c" || k == "esc" })
	for _, key := range keys {
		p := start(t, 200, 60, Options{Open: recording, NoRecord: true, Layout: tui.Layouts[rng.IntN(2)]})
		s := p.session()
		s.PlayTo(session.AtEnd)
		for _, step := range []int{s.Timeline.Cursor().Step, 3} {
			s.Seek(step)
			for _, k := range []string{key, "enter", "left", keys[rng.IntN(len(keys))], "up", "esc"} {
				p.press(k).m.View()
			}
		}
	}
}
