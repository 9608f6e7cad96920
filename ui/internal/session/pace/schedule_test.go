package pace_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/narrate/moments"
	"synod/ui/internal/session"
	"synod/ui/internal/session/pace"
	"synod/ui/internal/session/rundoc"
)

// recordCluster returns a cluster that has run with message loss and a crash.
func recordCluster(t *testing.T, protocol, host string) *session.Session {
	t.Helper()
	s, err := session.OpenFreePlay(protocol, "", 3, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	s.Journal.Start("test", protocol, nil)
	s.Sim.Loss = 0.1
	s.Elapse(8 * time.Second)
	if _, problem := s.Execute("crash " + host); problem != "" {
		t.Fatal(problem)
	}
	s.Elapse(12 * time.Second)
	return s
}

func scheduleOf(t *testing.T, s *session.Session, h script.Head) *pace.Schedule {
	t.Helper()
	if err := s.Journal.EditHeader(h); err != nil {
		t.Fatal(err)
	}
	snapshot, err := s.Journal.Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	return pace.NewSchedule(rundoc.Open(snapshot, s.Timeline.Start().State()).Tour(rundoc.View{}))
}

func TestEveryCaptionCanBeRead(t *testing.T) {
	for protocol, host := range map[string]string{"paxos": "A1", "raft": "S1", "quorum": "A"} {
		s := recordCluster(t, protocol, host)
		s.Seek(9)
		s.Execute("> A note.")
		for _, h := range []script.Head{{}, {NoPauses: true}, {Speed: 4}, {Speed: 4, NoPauses: true}} {
			shown := timeCaptions(scheduleOf(t, s, h).Steps())
			if len(shown) == 0 {
				t.Errorf("%s at speed %g has no caption", protocol, h.Speed)
			}
			for caption, got := range shown {
				if want := moments.ReadingTime(pace.CaptionText(caption)); got < want {
					t.Errorf("%s at speed %g shows %q for %v, want %v", protocol, h.Speed, caption.Headline, got, want)
				}
			}
		}
	}
}

func TestLengthFollowsSpeedPausesAndNotes(t *testing.T) {
	s := recordCluster(t, "paxos", "A1")
	paused, plain, fast := scheduleOf(t, s, script.Head{}).Length(), scheduleOf(t, s, script.Head{NoPauses: true}).Length(), scheduleOf(t, s, script.Head{Speed: 2, NoPauses: true}).Length()
	if plain > 24*time.Second || paused < plain+10*time.Second || fast > 14*time.Second {
		t.Errorf("20 s last %v with pauses, %v without, and %v at double speed", paused, plain, fast)
	}
	s.Seek(0)
	s.Execute("> 提议者先向所有接受者发送准备消息，然后等待多数派的承诺。")
	if got := scheduleOf(t, s, script.Head{}).Length() - paused; got < 5*time.Second {
		t.Errorf("a note of 28 Chinese characters adds %v, want at least 5 s", got)
	}
}

func TestOnlyFaultsOfUserAreActions(t *testing.T) {
	s := recordCluster(t, "paxos", "A1")
	for s.Timeline.Cursor().World.InFlight() == 0 {
		s.Execute("call P1 propose fig")
		s.Elapse(100 * time.Millisecond)
	}
	s.Execute("restart A1")
	m := s.Timeline.Cursor().World.Flight()[0].Message
	s.Execute("drop " + string(m.From) + ">" + string(m.To) + " " + m.Kind)
	var actions []string
	for _, st := range scheduleOf(t, s, script.Head{}).Steps() {
		if st.Action != "" {
			actions = append(actions, st.Action)
		}
	}
	actions = slices.Compact(actions)
	if len(actions) != 3 || actions[0] != "x  crash A1" || !strings.HasPrefix(actions[2], "d  drop ") {
		t.Errorf("got the actions %q, want the crash, the restart and one drop", actions)
	}
}
