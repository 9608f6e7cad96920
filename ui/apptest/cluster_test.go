package apptest

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/feature/export"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/session"
	"synod/ui/tui"
)

// clusterOptions returns the options of synod play for a protocol and its overrides, such as
// "raft servers=3". Messages do not move unless o says so, which needs fewer frames.
func clusterOptions(t testing.TB, config string, o Options) Options {
	t.Helper()
	name, overrides, _ := strings.Cut(config, " ")
	s, err := session.OpenFreePlay(name, overrides, 0, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	o.Open, o.Name, o.NoRecord = s.Script, name, true
	o.Layout, o.Play = cmp.Or(o.Layout, "network"), cmp.Or(o.Play, &tui.Simulation{Seed: 1, Clients: true})
	return o
}

// withCluster calls test with a running cluster at 120×40, on a fake clock.
func withCluster(t *testing.T, config string, o Options, test func(p *program)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) { test(start(t, 120, 40, clusterOptions(t, config, o))) })
}

func manualClients() Options { return Options{Play: &tui.Simulation{Seed: 1}} }

func (p *program) world() *engine.World { return p.session().Timeline.Cursor().World }
func (p *program) step() int            { return p.session().Timeline.Cursor().Step }

// expectTaken checks that a step on the way to the cursor starts with a text.
func (p *program) expectTaken(prefix string) *program {
	p.t.Helper()
	for at := p.session().Timeline.Cursor(); at.Parent != nil; at = at.Parent {
		if strings.HasPrefix(at.Choice.Line(), prefix) {
			return p
		}
	}
	p.t.Fatalf("want a step %q in the run, got:\n%s", prefix, p.session().Journal.Text())
	return p
}

// expectTicking checks whether the program still asks for ticks after those that are on their way.
func (p *program) expectTicking(want bool) *program {
	p.t.Helper()
	if got := len(p.wait(time.Second).pending) > 0; got != want {
		p.t.Fatalf("ticking = %v, want %v, at:\n%s", got, want, p.screenText())
	}
	return p
}

func (p *program) leader() (leader engine.NodeID) {
	w := p.world()
	for _, n := range w.System().Nodes() {
		if leads := w.System().Role(n.ID).Leads; leads != nil && w.Up(n.ID) && leads(w.Node(n.ID)) {
			leader = n.ID
		}
	}
	return leader
}

func TestKilledLeaderIsReplacedAndStaysDown(t *testing.T) {
	withCluster(t, "raft", Options{}, func(p *program) {
		old := p.waitFor("♛ leader").leader()
		p.press("x").expect("enter crash "+string(old)).press("enter").expect("✗ down", "▶ running", "no leader")
		p.waitFor("♛ leader").wait(10 * time.Second).expect("▶ running")
		if now := p.leader(); now == "" || now == old || p.world().Up(old) {
			t.Errorf("got leader %q with %s up = %v, want another leader and %s down", now, old, p.world().Up(old), old)
		}
		p.press("x").expect(string(old) + " (down)").press(string(old[1:])).expectNot("✗ down").expectTaken("restart " + string(old))
	})
}

func TestClusterTicksOnlyWhileSomethingMoves(t *testing.T) {
	withCluster(t, "paxos", Options{Motion: true}, func(p *program) {
		p.expectTicking(true).press("space").expect("‖ paused").expectTicking(false)
		p.press("space").expectTicking(true)
		before := p.press("?").step()
		p.expectTicking(false).wait(time.Minute)
		if p.step() != before {
			t.Errorf("the run went from step %d to %d behind the help", before, p.step())
		}
		p.press("esc").expect("▶ running").expectTicking(true)
		p.waitFor("Can you change that?").expectTicking(false)
		p.press("n", "2").submit("late").expect("▶ running").expectTicking(true).waitFor("P2's propose(late) returns")
		p.press("R").expect("late is the first proposal", "▶ running").waitFor("late chosen")
		p.press("R").expect("step 0")
	})
}

func TestDropPickerHoldsTheMessagesStill(t *testing.T) {
	withCluster(t, "paxos", manualClients(), func(p *program) {
		p.press("d").expect("No message is in flight.")
		p.press("n", "1", "enter", "d").wait(time.Minute).expect("Drop which message?", "1  P1's Prepare 1.P1 to A1")
		p.press("right").expect("2  P1's Prepare 1.P1 to A2").press("3").expect("▶ running").expectTaken("drop P1>A3 prepare")
		p.press("space").expect("You dropped P1's Prepare")
		selected := p.m.app.CurrentRun().SelectedChoice()
		p.press("d", "d").expect("‖ paused").expectTaken("drop P1>" + string(selected.To))
	})
}

func TestDropOnFIFOLinkOffersToCutIt(t *testing.T) {
	withCluster(t, "paxos network=fifo", manualClients(), func(p *program) {
		p.expectNot("% loss").press("n", "1", "enter", "d", "down").expect("A FIFO link cannot lose just one message", "cut link P1–A2")
		p.press("enter").expectTaken("cut P1 A2").expect("▶ running")
	})
}

func TestPartitionPickerSplitsIsolatesAndHeals(t *testing.T) {
	withCluster(t, "paxos", manualClients(), func(p *program) {
		p.press("c", "1", "4").expect("[1 A1]", "[4 P1]", "enter split off A1 P1", "c cut link A1–P1").press("enter")
		p.expectTaken("partition P1 A1 | P2 A2 A3 L1").expect("○ idle")
		p.press("n", "1", "enter").wait(3 * time.Second).expectTaken("drop P1>A2")
		p.press("c").expect("enter heal all").press("enter").waitFor("chosen")
		p.press("|", "2").expectTaken("partition A2 |").press("&", "&").expect("No link is cut.")
		p.press("c", "1", "2", "3", "4", "5", "6", "enter").expect("A partition needs nodes on both sides.")
	})
}

func TestRequestOfBusyClientIsQueued(t *testing.T) {
	withCluster(t, "raft servers=3", Options{}, func(p *program) {
		p.waitFor("waiting").press("n", "1").submit("mine").expect("c1 is still waiting for a response")
		p.wait(15 * time.Second).expectTaken("call c1 append mine")
	})
}

func TestKillWriteRestartReadShowsReadRepair(t *testing.T) {
	withCluster(t, "quorum", manualClients(), func(p *program) {
		p.press("x", "3", "n", "1").submit("lunch soup via dev1").waitFor("→ ok").wait(3 * time.Second)
		p.press("x", "3", "n", "2").submit("lunch via dev3").wait(8 * time.Second)
		if got := p.world().Node("dev3").Fields()[0].Text; !strings.Contains(got, "soup") {
			t.Errorf("dev3 holds %q after the read, want soup", got)
		}
	})
}

func TestSwitchesAreShownAndChangeTheSimulation(t *testing.T) {
	withCluster(t, "raft", Options{}, func(p *program) {
		p.press("@").expect("clients off").press(">").expect("speed 2×").press("~").expect("latency 2 s").press("%").expect("loss 5%")
		if s := p.session().Sim; s.Clients || s.Latency != 2*time.Second || s.Loss != 0.05 {
			t.Errorf("got settings %+v, want no clients, 2 s and 5%%", s.Settings)
		}
		if got := p.wait(5 * time.Second).session().Sim.Frame().Now; got < 9*time.Second || got > 11*time.Second {
			t.Errorf("5 s at double speed are %v of simulated time, want 10 s", got)
		}
		p.press("space", "@").expect("clients on")
	})
}

func TestFaultsWorkByMouse(t *testing.T) {
	withCluster(t, "paxos", Options{Motion: true, Play: &tui.Simulation{Seed: 1}}, func(p *program) {
		p.clickNode("A2").click("crash A2").expectTaken("crash A2").expectNot("‖ paused")
		p.click("x crash").clickNode("A2").expectTaken("restart A2")
		p.clickNode("P1").click("propose…").press("enter").wait(time.Second / 2)
		p.click("Prepare 1.P1").click("d drop ").expectTaken("drop P1>").expect("▶ running")
		p.clickNode("A3").click("isolate A3").expectTaken("partition A3 |")
		p.press("c").click("enter heal all").expectTaken("heal")
		p.press("c").clickNode("A1").click("4 P1").click("enter split").expectTaken("partition P1 A1 |").press("&")
		p.clickLink("A2", "L1").click("cut link").expectTaken("cut ")
	})
}

// clickLink clicks the first cell of the link between two hosts.
func (p *program) clickLink(a, b engine.HostID) *program {
	p.t.Helper()
	c := p.m.Canvas()
	for y := range p.height() {
		for x := range p.width() {
			if t := c.TargetAt(x, y); t == (network.Target{Host: a, Peer: b}) || t == (network.Target{Host: b, Peer: a}) {
				return p.drag(x, y, x, y)
			}
		}
	}
	p.t.Fatalf("no link between %s and %s on the screen:\n%s", a, b, c.String())
	return p
}

func TestRewoundClusterReplaysOrBranches(t *testing.T) {
	withCluster(t, "raft servers=3", Options{}, func(p *program) {
		end := p.wait(20 * time.Second).press("space").step()
		p.repeat(10, "left").expect(fmt.Sprintf("step %d of %d", end-10, end), "‖ paused")
		p.press("space").expect("▶ replaying").waitFor("▶ running").expectNot("branch")
		p.repeat(10, "left").press("x", "1").expect("branch b", "‖ paused")
		expectRecordingReplays(t, p.session())
	})
}

// recordCluster returns the recording of a cluster that has run for a while.
func recordCluster(t testing.TB, protocol string, d time.Duration) *script.Script {
	t.Helper()
	s, err := session.OpenFreePlay(protocol, "", 1, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	s.Journal.Start("test", protocol, nil)
	s.Elapse(d)
	recording, err := script.Parse(protocol, []byte(s.Journal.Text()))
	if err != nil {
		t.Fatal(err)
	}
	return recording
}

func TestReplayKeepsRecordedTiming(t *testing.T) {
	recording := recordCluster(t, "raft", 20*time.Second)
	const frame = time.Second / 5 // a wait for a caption shifts the frames
	least, most := recordCluster(t, "raft", 10*time.Second-frame).Choices(), recordCluster(t, "raft", 10*time.Second+frame).Choices()
	synctest.Test(t, func(t *testing.T) {
		p := start(t, 120, 40, Options{Open: recording, Replay: true, NoRecord: true, Layout: "network"}).wait(10 * time.Second)
		p.expect("▶ replaying")
		if p.step() < least || p.step() > most {
			t.Errorf("after 10 s the replay is at step %d, want %d to %d", p.step(), least, most)
		}
		p.waitFor("The recording ends here").press("space").wait(5 * time.Second).expect("▶ running")
	})
}

func TestFilmOfClusterMovesAndPauses(t *testing.T) {
	recording := recordCluster(t, "paxos", 3*time.Second)
	film, err := tui.Film(Options{Open: recording, Motion: true, Speed: 1}, 80, 24, export.Stretch{Last: recording.Choices()})
	if err != nil {
		t.Fatal(err)
	}
	var screens []string
	var moving time.Duration
	pauses := 0
	for f := range film.Frames {
		screens = append(screens, frameText(f))
		if f.Hold <= time.Second/4 { // the longest time between two frames of moving messages
			moving += f.Hold
		} else {
			pauses++
		}
	}
	if len(screens) != film.Count || moving < 3*time.Second || pauses < 2 {
		t.Errorf("got %d frames with %v of motion and %d pauses, want %d with at least 3 s, and pauses at a key moment and the end", len(screens), moving, pauses, film.Count)
	}
	if last := screens[len(screens)-1]; strings.Contains(last, "? menu") || strings.Count(last, "\n") != 24 {
		t.Errorf("want 24 rows without a key bar, got\n%s", last)
	}
	if n := len(slices.Compact(screens)); n < 10 {
		t.Errorf("got %d distinct frames, want at least 10", n)
	}
}

func TestScenarioRunsOnFromAnyStep(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := openPresetWith(t, 120, 40, "raft-basic", Options{Layout: "network"}).press("right", "s", "space")
		p.waitFor("♛ leader").wait(20 * time.Second).expect("▶ running").expectNot("A question is open")
		p.press("home").expect("Back at the script", "step 1 of").expectNot("▶ running")

		p = openPresetWith(t, 120, 40, "basic-paxos", Options{Layout: "network"}).press("space", "x", "1")
		p.waitFor("The what-if ends here").press("space").waitFor("○ idle").expect("chosen")
		if p.world().Up("A1") {
			t.Error("A1 has restarted by itself")
		}
	})
}

func TestModelCheckerAnswersAboutRunningCluster(t *testing.T) {
	p := start(t, 80, 24, clusterOptions(t, "paxos learners=0 -prepare-first", Options{}))
	p.press("n", "1", "enter", "n", "2", "enter").pressAndWait("w").expect("‖ paused", "Safety fails").expectWrapped("enter steps through it")
	p.press("enter").pressUntil("right", "✗ ")
}

func TestEveryProtocolRunsUnderRandomKeys(t *testing.T) {
	t.Chdir(t.TempDir()) // some keys write files
	keys := slices.DeleteFunc(allBoundKeys(), func(k string) bool {
		return slices.Contains([]string{"q", "i", "w", "W", "D", "K", "ctrl+c", "ctrl+z", "ctrl+p", "U"}, k)
	})
	keys = append(keys, slices.Repeat([]string{"x", "d", "c", "n", "1", "2", "enter", "esc", "space"}, 6)...)
	for i, protocol := range testenv.SampleIndexed(t, presets.Protocols(), 24) {
		if protocol.Outside {
			continue
		}
		rng := rand.New(rand.NewPCG(uint64(i), 7))
		withCluster(t, protocol.Name, Options{ASCII: i%3 == 1, BoxLinks: i%3 == 2}, func(p *program) {
			for range testenv.Pick(40, 120) {
				switch rng.IntN(12) {
				case 0:
					p.resize(48+rng.IntN(150), 14+rng.IntN(46))
				case 1:
					p.send(tea.MouseClickMsg{X: rng.IntN(p.width()), Y: rng.IntN(p.height()), Button: tea.MouseButton(1 + rng.IntN(3))})
				case 2:
					if lines := []string{"kill all", "restart all", "start over", "faster", "save as a", "why"}; !p.m.app.HasDialog() {
						p.press(":").paste(lines[rng.IntN(len(lines))]).press("enter").confirm()
					}
				default:
					p.press(keys[rng.IntN(len(keys))])
				}
				p.wait(300 * time.Millisecond).expectValidFrame()
			}
		})
	}
}

func TestRunningClusterWritesLittle(t *testing.T) {
	const seconds = 2
	var written byteCounter
	inTerminal(t, &written, func(t *testing.T) *program {
		m, err := New(clusterOptions(t, "raft", Options{Motion: true}))
		if err != nil {
			t.Fatal(err)
		}
		m.app.CurrentRun().Elapse(15 * time.Second)
		m.app.Canvas().Resize(120, 40)
		return &program{t: t, m: m}
	}, func(p *terminalProgram) {
		p.advanceClock(time.Second / 10)
		written = 0
		p.advanceClock(seconds * time.Second)
		if written == 0 || written > seconds*60_000 {
			t.Errorf("running wrote %d bytes a second, want 1 to 60,000", written/seconds)
		}
		p.sendBytes(" ")
		p.advanceClock(time.Second)
		written = 0
		p.advanceClock(time.Second)
		if written != 0 {
			t.Errorf("paused wrote %d bytes, want 0", written)
		}
	})
}

// BenchmarkRunningFrame measures a tick of a running cluster with its 200×60 frame, from step 10,000
// on. The target is 4 ms.
func BenchmarkRunningFrame(b *testing.B) {
	for _, protocol := range []string{"paxos", "raft", "multi-paxos", "quorum"} {
		for _, size := range []tea.WindowSizeMsg{{Width: 80, Height: 24}, {Width: 120, Height: 40}, {Width: 200, Height: 60}} {
			b.Run(fmt.Sprintf("%s/%dx%d", protocol, size.Width, size.Height), func(b *testing.B) {
				m, err := New(clusterOptions(b, protocol, Options{Motion: true}))
				if err != nil {
					b.Fatal(err)
				}
				r := m.app.CurrentRun()
				for protocol != "paxos" && r.Timeline.Cursor().Step < 10_000 { // Paxos is idle once it has chosen
					r.Elapse(time.Second)
				}
				m.Update(size)
				m.View()
				b.ReportAllocs()
				for b.Loop() {
					r.Elapse(time.Second / 20)
					m.app.Invalidate()
					m.app.AfterUpdate()
					m.View()
				}
			})
		}
	}
}
