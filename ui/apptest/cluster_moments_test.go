package apptest

import (
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/session"
	"synod/ui/tui"
)

// withHoldingCluster calls test with a cluster at 80×24 that holds at key moments, on a fake clock.
func withHoldingCluster(t *testing.T, config string, o Options, test func(p *program)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) { test(startWithHolds(t, 80, 24, clusterOptions(t, config, o))) })
}

func (p *program) row(y int) string {
	rows := strings.Split(p.screenText(), "\n")
	return rows[min(y, len(rows)-1)]
}

func (p *program) timelineRow() string { return p.row(p.height() - 6) }

func TestWatchingPaxosOnceShowsWhyAValueLost(t *testing.T) {
	testenv.NeedLong(t, "it draws many frames")
	for seed := range uint64(3) {
		withHoldingCluster(t, "paxos", Options{Play: &tui.Simulation{Seed: seed + 1, Clients: true}}, func(p *program) {
			shown := map[string]time.Duration{}
			for range 400 {
				p.wait(stillFrame)
				for _, word := range []string{" refuse", "is chosen", "must propose"} {
					if strings.Contains(p.row(19), word) && strings.Contains(p.timelineRow(), "slow motion") {
						shown[word] += stillFrame
					}
				}
			}
			if shown["is chosen"] < 3*time.Second || max(shown[" refuse"], shown["must propose"]) < 3*time.Second {
				t.Errorf("seed %d: captions were held for %v, want 3 s each for the choice and for a refusal or an adoption", seed+1, shown)
			}
		})
	}
}

const stillFrame = 200 * time.Millisecond

func TestHoldsChangeNeitherTimeNorRecording(t *testing.T) {
	testenv.NeedLong(t, "it draws many frames")
	var recordings [2]string
	for i, noHold := range []bool{false, true} {
		withHoldingCluster(t, "raft servers=3", Options{NoHold: noHold}, func(p *program) {
			held := false
			for p.step() < 60 {
				held = strings.Contains(p.wait(stillFrame).timelineRow(), "slow motion") || held
			}
			if held == noHold {
				t.Errorf("with NoHold = %t, held = %t", noHold, held)
			}
			recordings[i] = p.session().Journal.Text()
		})
	}
	if n := min(len(recordings[0]), len(recordings[1])); recordings[0][:n] != recordings[1][:n] {
		t.Errorf("with holds, the recording is\n%s\nwant\n%s", recordings[0], recordings[1])
	}
}

func TestHoldsAreSwitchedOffByKeyOrSpeed(t *testing.T) {
	for _, key := range []string{"^", ">"} {
		withHoldingCluster(t, "paxos", Options{}, func(p *program) {
			held := p.waitFor("slow motion").step()
			if p.press(key).wait(3*time.Second).expectNot("slow motion").step() <= held {
				t.Errorf("after %s the run is still at step %d", key, held)
			}
		})
	}
}

func TestSteadyCommitsNoLongerHold(t *testing.T) {
	testenv.NeedLong(t, "it simulates several minutes")

	withHoldingCluster(t, "raft servers=3", Options{}, func(p *program) {
		p.wait(2 * time.Minute)
		for range 100 {
			p.wait(stillFrame).expectNot("slow motion")
		}
		p.press("x", "enter").waitFor("slow motion").expect("S3 down█", "step 480")
	})
}

func TestKeysMoveBetweenKeyMoments(t *testing.T) {
	for layout, keys := range map[string][2]string{"network": {";", "'"}, "presenter": {"pgup", "pgdown"}} {
		withHoldingCluster(t, "paxos", Options{Layout: layout}, func(p *program) {
			var stops []int
			for range 20 {
				p.press(keys[1])
				if strings.Contains(p.screenText(), "Nothing more happens") {
					break
				}
				stops = append(stops, p.step())
			}
			if len(stops) < 4 || len(stops) > 10 {
				t.Fatalf("%s: Paxos takes the stops %v, want about eight", layout, stops)
			}
			for _, want := range slices.Backward(stops) {
				if want < p.step() && p.press(keys[0]).step() != want {
					t.Fatalf("%s: back at step %d, want %d of %v", layout, p.step(), want, stops)
				}
			}
		})
	}
}

// recordCrashes returns five minutes of Raft with crashes alone and in bursts, and their steps.
func recordCrashes(t *testing.T) (recording *script.Script, crashes []int) {
	s, err := session.OpenFreePlay("raft", "", 1, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	s.Journal.Start("test", "raft", nil)
	for _, burst := range [][]engine.NodeID{{"S1"}, {"S2", "S3"}, {"S4", "S5", "S1"}, {"S2"}, {"S3", "S4"}} {
		s.Elapse(50 * time.Second)
		for _, node := range burst {
			s.ToggleCrash(node)
			crashes = append(crashes, s.Timeline.Cursor().Step)
		}
		s.Elapse(10 * time.Second)
		for _, node := range burst {
			s.ToggleCrash(node) // restarts it
		}
	}
	recording, err = script.Parse("crashes", []byte(s.Journal.Text()))
	if err != nil {
		t.Fatal(err)
	}
	return recording, crashes
}

func TestAnyCrashOfAReplayIsOneClickAway(t *testing.T) {
	testenv.NeedLong(t, "it draws many frames")
	recording, crashes := recordCrashes(t)
	synctest.Test(t, func(t *testing.T) {
		p := start(t, 80, 24, Options{Open: recording, NoRecord: true, Layout: "network"}).wait(time.Second)
		var reached []int
		for x, cell := range []rune(p.timelineRow()) {
			if cell == '▼' || cell == 'w' { // as in "down"
				reached = append(reached, p.drag(x, 18, x, 18).wait(time.Second).step())
			}
		}
		if !slices.Equal(reached, crashes) {
			t.Errorf("clicks reach the steps %v, want %v:\n%s", reached, crashes, p.screenText())
		}
	})
}

func TestTimelineShowsForksAndIsDragged(t *testing.T) {
	withCluster(t, "paxos", Options{}, func(p *program) {
		p.resize(80, 24).wait(5*time.Second).press("space", "left", "left", "left", "x", "1")
		if row := p.timelineRow(); !strings.Contains(row, "┳") || !strings.Contains(row, "A1 down") {
			t.Fatalf("timeline = %q, want a fork and the crash", row)
		}
		x, y := p.locate("┳")
		if p.drag(x, y, 0, y).step() > 1 {
			t.Errorf("dragged to step %d, want the start", p.step())
		}
	})
}

func TestTimelineGivesNoAnswerAway(t *testing.T) {
	p := openFile(t, 80, 24, "testdata/lesson.synod", Options{Layout: "network"})
	if row := p.timelineRow(); strings.Contains(row, "★") {
		t.Errorf("timeline before a question = %q, want no decision", row)
	}
}

func TestLongRunIsComparedInTheBackground(t *testing.T) {
	p := start(t, 120, 40, clusterOptions(t, "raft servers=3", Options{}))
	for p.step() <= timeline.Window {
		p.session().Elapse(time.Minute)
	}
	p.press("B", "enter")
	for strings.Contains(p.screenText(), "Comparing: step") {
		p.wait(10 * time.Millisecond)
	}
	p.expect("same steps, ")
}
