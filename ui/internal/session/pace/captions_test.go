package pace_test

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"synod/engine"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/narrate/moments"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/session"
	"synod/ui/internal/session/pace"
)

// recordCrash returns a cluster in which a host crashes after 14 seconds.
func recordCrash(t *testing.T, protocol, host string, seed uint64) *session.Session {
	t.Helper()
	s, err := session.OpenFreePlay(protocol, "", seed, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	s.Journal.Start("test", protocol, nil)
	if protocol == "quorum" {
		s.Execute("call c1 put lunch soup via A")
		s.Execute("call c2 put lunch pasta via B")
	}
	s.Elapse(14 * time.Second)
	s.Execute("crash " + host)
	s.Elapse(8 * time.Second)
	return s
}

func TestShortClipKeepsEssentialCaptions(t *testing.T) {
	essential, seen := regexp.MustCompile(`crashes|must propose|is chosen|concurrent`), map[string]bool{}
	for protocol, host := range map[string]string{"paxos": "A3", "quorum": "C"} {
		for seed := range testenv.Pick[uint64](1, 6) {
			steps := scheduleOf(t, recordCrash(t, protocol, host, seed), script.Head{Speed: float64(1 + seed%3), NoPauses: true}).Steps()
			shown := map[int]time.Duration{}
			for _, st := range steps {
				if st.Caption != nil {
					shown[st.Caption.Stop] += st.Length()
				}
			}
			for _, st := range steps {
				m := st.Moment
				if m == nil || !m.IsStop() || !essential.MatchString(m.Headline) {
					continue
				}
				seen[essential.FindString(m.Headline)] = true
				if got, want := shown[m.Stop], moments.ReadingTime(m.Headline); got < want {
					t.Errorf("%s, seed %d: %q is shown for %v, want %v", protocol, seed, m.Headline, got, want)
				}
			}
		}
	}
	if len(seen) < 4 {
		t.Errorf("the runs have only %v, want a fault, an adoption, a choice and a conflict", seen)
	}
}

func TestIdleTimeIsCut(t *testing.T) {
	s := recordCrash(t, "paxos", "A3", 4)
	whole := scheduleOf(t, s, script.Head{})
	if moving := whole.Length() - whole.Pauses(); moving < 5*time.Second || moving > 15*time.Second {
		t.Errorf("20 s with a long wait for a timeout take %v without the pauses, want 5 to 15 s", moving)
	}
}

func TestRunningTakeoverKeepsItsReason(t *testing.T) {
	testenv.NeedLong(t, "it needs many runs to meet ten takeovers")
	takeovers := 0
	for _, seed := range []uint64{1, 3, 4, 6, 7, 9, 11, 12, 14, 15, 38} {
		s, err := session.OpenFreePlay("multi-paxos", "servers="+strconv.Itoa(3+2*int(seed%2)), seed, presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		s.Journal.Start("test", "multi-paxos", nil)
		s.Elapse(time.Duration(14+seed%24) * time.Second)
		w := s.Timeline.Cursor().State()
		leader := slices.IndexFunc(w.System().Nodes(), func(n engine.NodeSpec) bool { return outlook.ClaimsLeadership(w, n.ID) })
		s.Execute("crash " + string(w.System().Nodes()[leader].ID))
		s.Elapse(20 * time.Second)

		for _, st := range scheduleOf(t, s, script.Head{}).Steps() {
			m := st.Moment
			if m == nil || m.Step != st.Point.Step || !strings.Contains(m.Headline, "must propose the highest") {
				continue
			}
			takeovers++
			if got := pace.CaptionText(st.Caption); !strings.Contains(got, "may already be chosen") {
				t.Errorf("seed %d, step %d: got the caption %q, want its reason too", seed, st.Point.Step, got)
			}
		}
	}
	if takeovers < 10 {
		t.Errorf("got %d takeovers that adopt a vote, want at least 10", takeovers)
	}
}
