package session

import (
	"testing"

	"synod/engine"
	"synod/engine/script"
	"synod/presets"
)

// If the only crash offered loses the disk, ToggleCrash takes that one.
func TestCrashTakesTheOfferedKind(t *testing.T) {
	for lesson, want := range map[string]string{"L18": "crash R1 lose=disk", "L6": "crash A2"} {
		l, _ := presets.FindLesson(lesson)
		s, err := Open(l.Exercise(), presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		s.Begin()
		s.PlayTo(l.Exercise().Head.Lesson.Begins)
		for _, node := range s.Timeline.Cursor().World.System().Nodes() {
			if string(node.ID) == want[6:8] {
				s.ToggleCrash(node.ID)
			}
		}
		if got := s.Timeline.Cursor().Choice.Line(); got != want {
			t.Errorf("%s: got %s, want %s", lesson, got, want)
		}
	}
}

// The fault model has no crashes, so Inject has to decide whether the name is a server's or a client's.
func TestInjectAcceptsDisplayNames(t *testing.T) {
	const text = "---\nsynod: 1\nprotocol: quorum\nnames:\n  dev1: Oslo\n  c1: Shop\n---\n"
	scenario, err := script.Parse("test", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	s := beginSession(t, scenario)

	msg := s.Inject(engine.Choice{Verb: engine.CrashHost, From: "Shop"})
	if want := "Shop is a client, and clients do not crash"; msg != want {
		t.Errorf("crash of a client: got %q, want %q", msg, want)
	}

	msg = s.Inject(engine.Choice{Verb: engine.CrashHost, From: "Oslo"})
	if s.Timeline.Cursor().World.HostUp("dev1") {
		t.Errorf("crash of a server: got %q with dev1 up, want dev1 down", msg)
	}
}
