package pace_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/narrate/moments"
	"synod/ui/internal/session"
	"synod/ui/internal/session/pace"
)

// forEachStartCluster calls test with a way to start each cluster of the start screen, with several seeds.
func forEachStartCluster(t *testing.T, test func(t *testing.T, start func() *session.Session)) {
	for _, protocol := range []string{"paxos", "quorum", "multi-paxos", "raft"} {
		t.Run(protocol, func(t *testing.T) {
			for seed := range uint64(testenv.Pick(1, 10)) {
				test(t, func() *session.Session {
					s, err := session.OpenFreePlay(protocol, "", seed+1, presets.Protocols())
					if err != nil {
						t.Fatal(err)
					}
					s.Journal.Start("test", protocol, nil)
					return s
				})
			}
		})
	}
}

func TestClusterPassesNoStopUnderAnEarlierCaption(t *testing.T) {
	const frame = 50 * time.Millisecond
	forEachStartCluster(t, func(t *testing.T, start func() *session.Session) {
		s := start()
		pacer := pace.New(s, func(*engine.Message) (string, bool) { return "", false })
		shown := map[int]time.Duration{} // by the moment's first step
		for range 90 * time.Second / frame {
			pacer.Elapse(frame, 1)
			held, _ := pacer.Holding()
			if held == nil {
				continue
			}

			shown[held.First] += frame
			for _, m := range s.Moments.Line(s.Timeline.Cursor()) {
				if m.IsStop() && m.First > held.First {
					t.Fatalf("seed %d: the picture has passed %q under the caption %q", s.Sim.Seed, m.Headline, held.Headline)
				}
			}
		}

		held, _ := pacer.Holding()
		for _, m := range s.Moments.Line(s.Timeline.Cursor()) {
			m = s.Moments.At(s.Timeline.Line()[m.Stop]) // as it was shown; stragglers may have joined it since
			isOver := m.Stop < s.Timeline.Cursor().Step && (held == nil || held.First != m.First)
			if want := min(m.Hold(), moments.ReadingTime(m.Headline)); isOver && shown[m.First] < want-frame {
				t.Errorf("seed %d: %q is held for %v, want at least %v", s.Sim.Seed, m.Headline, shown[m.First], want)
			}
		}

		unheld := start()
		unheld.Elapse(s.Sim.Frame().Now + time.Second)
		if !strings.HasPrefix(unheld.Journal.Text(), s.Journal.Text()) {
			t.Errorf("seed %d: holds change the steps", s.Sim.Seed)
		}
	})
}

func TestReplayPassesNoStopUnderAnEarlierCaption(t *testing.T) {
	forEachStartCluster(t, func(t *testing.T, start func() *session.Session) {
		s := start()
		s.Elapse(30 * time.Second)
		schedule := scheduleOf(t, s, script.Head{})
		checkSchedule(t, schedule.Steps())

		var stop *moments.Moment
		for _, st := range schedule.Steps() {
			if st.Moment != nil && st.Moment.IsStop() {
				stop = st.Moment
			}
			isUntold := stop == st.Moment && st.Caption == nil
			if stop != nil && (isUntold || (st.Caption != nil && st.Caption.Stop < stop.Stop)) {
				t.Fatalf("seed %d: step %d has passed %q under the caption %q", s.Sim.Seed, st.Point.Step, stop.Headline, pace.CaptionText(st.Caption))
			}
		}

		if got, still := schedule.Length(), schedule.WithoutMotion().Length(); got >= still {
			t.Errorf("seed %d: the replay lasts %v, want less than the %v that it takes with still holds", s.Sim.Seed, got, still)
		}
	})
}

func TestClickerStopsAtEveryRequestAndRepeatsNoCaption(t *testing.T) {
	s, err := session.OpenFreePlay("quorum", "", 1, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	s.Sim.Clients = false
	s.Journal.Start("test", "quorum", nil)
	s.Execute("call c1 put room blue via A")
	s.Execute("call c2 put room green via B")
	s.Elapse(10 * time.Second)

	var stops string
	for _, st := range scheduleOf(t, s, script.Head{}).Steps() {
		if st.IsStop {
			stops += pace.CaptionText(st.Moment) + "\n"
		}
	}
	for _, want := range []string{"c1 asks", "c2 asks", "the vectors are concurrent"} {
		if strings.Count(stops, want) != 1 {
			t.Errorf("got the stops\n%swant exactly one with %q", stops, want)
		}
	}
}

func TestPaxosDeliversItsFirstMessagePromptly(t *testing.T) {
	const frame, seeds = 50 * time.Millisecond, 40
	isDelivery := func(p *timeline.Point) bool { return p.Choice.Verb == engine.DeliverMsg }

	waits := make([]time.Duration, seeds)
	for i := range waits {
		s, err := session.OpenFreePlay("paxos", "", uint64(i+1), presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		pacer := pace.New(s, func(*engine.Message) (string, bool) { return "", false })
		for ; !slices.ContainsFunc(s.Timeline.Line(), isDelivery); waits[i] += frame {
			pacer.Elapse(frame, 1)
		}
	}

	slices.Sort(waits)
	if median := waits[seeds/2]; median > 5*time.Second {
		t.Errorf("the first delivery takes %v in the median, want at most 5 s", median)
	}
}

func TestReplayTellsTheUsersRequestsAndTheFirstOfEachKind(t *testing.T) {
	for seed := range uint64(3) {
		s, err := session.OpenFreePlay("quorum", "", seed+1, presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		s.Journal.Start("test", "quorum", nil)
		s.Execute("call c1 put room blue via A")
		s.Execute("call c2 put room green via B")
		s.Execute("> A note.")
		s.Elapse(25 * time.Second)

		for _, h := range []script.Head{{}, {Speed: 4, NoPauses: true}} {
			steps, seen := scheduleOf(t, s, h).Steps(), map[string]bool{}
			checkSchedule(t, steps)
			for _, st := range steps {
				c := st.Point.Choice
				if c.Verb != engine.CallOp || seen[c.Kind] || (h.NoPauses && st.Point.Step > 2) {
					continue
				}
				seen[c.Kind] = st.Point.Step > 2
				if st.Caption == nil || st.Caption.Headline != st.Moment.Headline {
					t.Errorf("seed %d: %s has the caption %q, want its own", seed+1, c.Line(), pace.CaptionText(st.Caption))
				}
			}
		}
	}
}
