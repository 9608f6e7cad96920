package apptest

import (
	"strings"
	"testing"
	"time"

	"synod/ui/internal/storage/userdata"
	"synod/ui/tui"
)

func TestNumberAndEnterDoOneThing(t *testing.T) {
	for _, keys := range map[string]string{
		"crash": "x 1", "paused": "space x 1", "isolate": "| 1", "drop": "d 2", "delay": "# 1", "deliver": "down 2", "try": "! 2",
	} {
		experiment(t, "paxos", tui.Simulation{Seed: 1}, func(p *program) {
			want := p.runCommands("propose tea").expect("running").press(strings.Fields(keys)...).screenText()
			time.Sleep(time.Second / 2)
			if got := p.press("enter").screenText(); got != want {
				p.t.Errorf("after %s, enter leads to\n%s\nwant\n%s", keys, got, want)
			}
		})
	}
}

func TestNumberWithoutOptionAndEnterDoNothing(t *testing.T) {
	experiment(t, "paxos", tui.Simulation{Seed: 1}, func(p *program) {
		p.press("x", "9", "enter").expectCursorAt(0).press("2").expectTaken("crash A2")
	})
}

func TestEnterRepairsOnlyWhatIsSelected(t *testing.T) {
	for _, key := range []string{"x", "|"} {
		experiment(t, "quorum", tui.Simulation{Seed: 1}, func(p *program) {
			p.press(key, "1").confirm().expectCursorAt(1).press("down", "enter").expectCursorAt(2)
		})
	}
}

// saveRunWithDrops saves a run of 17 steps as "my duel.synod", in a temporary working directory. It has five drops.
func saveRunWithDrops(t *testing.T) (file string) {
	t.Chdir(t.TempDir())
	withIdleCluster(t, "paxos acceptors=5", "P1 propose tea; P2 propose jam; drop all from P1; step 10", func(p *program) {
		p.press("r").submit("my duel")
	})
	return "my duel.synod"
}

func TestHomeAndEndInAReplay(t *testing.T) {
	file := saveRunWithDrops(t)
	p := openFile(t, 80, 24, file, Options{Replay: true, At: "0"}).stepTo(4)
	p.press("home").expectCursorAt(0).pressAndWait("end").expectCursorAt(17)
	p.runCommands("goto 10", "crash A1").press("right", "home").expectCursorAt(10).expect("of 17").press("home").expectCursorAt(0)
	p.runCommands("goto 9", "crash A2", "undo").pressAndWait("end").expectCursorAt(17)

	openFile(t, 80, 24, file, Options{At: "0"}).stepTo(4).pressAndWait("end").expectCursorAt(17).press("home").expectCursorAt(0)
	for _, o := range []Options{{At: "0", Layout: "presenter"}, {At: "0", Replay: true, Layout: "presenter"}} {
		openFile(t, 80, 24, file, o).stepTo(4).press("left", "end").expectCursorAt(4).press("left", "home").expectCursorAt(4)
	}
}

func TestReplayShowsItsNameAndTheDrops(t *testing.T) {
	p := openFile(t, 80, 24, saveRunWithDrops(t), Options{Replay: true, At: "0"}).expect("my duel")
	for _, step := range []int{0, 16} {
		if row := p.stepTo(step).timelineRow(); strings.Count(row, "⊘")+strings.Count(row, "dropped") != 5 {
			t.Errorf("at step %d, got the timeline %q, want five drops", step, row)
		}
	}

	withIdleCluster(t, "paxos", "loss 100; propose tea; step 12", func(p *program) {
		if row := p.expectTaken("drop").timelineRow(); strings.Contains(row, "⊘") {
			p.t.Errorf("got the timeline %q, want no symbol for a random loss", row)
		}
	})
}

func TestOwnBindingOfPlusWins(t *testing.T) {
	p := openPresetWith(t, 80, 24, "basic-paxos", Options{Keys: map[string][]string{"forward": {"+"}, "nearer": {"="}}})
	p.pressUntil("+", "step 1 of").expectNot("speed").press("-").expect("speed 0.5×")
}

func TestNewClusterResumesClientsThatARequestStopped(t *testing.T) {
	for line, want := range map[string]bool{"propose tea": true, "clients off": false} {
		experiment(t, "paxos", tui.Simulation{Seed: 1, Clients: true}, func(p *program) {
			if got := p.runCommands(line).press("e", "enter").session().Sim.Clients; got != want {
				p.t.Errorf("after %s, the new cluster has clients = %v, want %v", line, got, want)
			}
		})
	}
}

func TestEchoDoesNotChangeThePicker(t *testing.T) {
	experiment(t, "quorum r=1 w=3", tui.Simulation{Seed: 1}, func(p *program) {
		p.runCommands("kill C").expect("Read as").press("x").expect("enter restart C")
	})
}

func TestContinueLeavesAFinishedLesson(t *testing.T) {
	useTempDataFolder(t)
	startAt := func(card int, solved string) *program {
		err := userdata.ChangeProgress(func(p *userdata.Progress) {
			p.Last, p.Places = "L1", map[string]userdata.Place{"L1": {Seen: card, Of: 16}}
			p.Solved(solved, 4, time.Time{})
		})
		if err != nil {
			t.Fatal(err)
		}
		return start(t, 80, 24, Options{})
	}

	startAt(16, "L3").expect("Continue  L1 · card 16")
	startAt(3, "L1").expect("Continue  L1 · card 3")
	startAt(16, "L1").expect("Continue  L2 · the next lesson").press("enter").expect("Core 2 of 8")
	startAt(16, "L2").expect("Continue  L1 · card 16")
}

func TestListSaysThatQQuits(t *testing.T) {
	startScreen(t, 120, 35, Options{NoRecord: true}).click("Browse").expect("q quit", "esc back")
}
