package apptest

import (
	"slices"
	"testing"

	"synod/engine"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/ui/tui"
)

const splitInHalves = "partition dev1 dev2 dev3 c1"

// pressAndListSteps presses a key n times, and returns the step before the first press and after each.
func (p *program) pressAndListSteps(key string, n int) []int {
	steps := []int{p.step()}
	for range n {
		steps = append(steps, p.press(key).step())
	}
	return steps
}

func TestOnePressCoversARoundOfSuspicions(t *testing.T) {
	for _, config := range []string{"quorum nodes=6 stand-in=fallback", "quorum nodes=6 stand-in=fallback versions=lww"} {
		experiment(t, config, tui.Simulation{Seed: 1}, func(p *program) {
			p.press("space").runCommands(splitInHalves)
			before := p.step()
			p.press("right").expectWrapped("A, B and C suspect D, E and F; D, E and F suspect A, B and C.")
			if got := p.step() - before; got < 18 {
				t.Errorf("%s: the press covers %d steps, want all 18 suspicions", config, got)
			}
			if got := p.press("left").step(); got != before {
				t.Errorf("%s: ← leads to step %d, want %d", config, got, before)
			}
			if got := p.runCommands("step").step(); got != before+1 {
				t.Errorf("%s: 'step' leads to step %d, want %d", config, got, before+1)
			}

			p.press("right", "&", "right").expectWrapped("A, B and C trust D, E and F again")
		})
	}
}

func TestTimeThatMerelyPassesCostsNoPress(t *testing.T) {
	testenv.NeedLong(t, "it draws many frames")
	experiment(t, "cassandra", tui.Simulation{Seed: 1, Clients: true}, func(p *program) {
		p.press("space").runCommands("crash dev2")
		forward := []int{p.step()}
		for range 30 {
			p.expectNot("time passes").expectNextIsWhatForwardTakes()
			forward = append(forward, p.press("right").step())
			if p.session().Timeline.Cursor().Choice.Verb == engine.Wait {
				t.Fatalf("→ stops at the wait in step %d", p.step())
			}
		}

		back := p.pressAndListSteps("left", 30)
		slices.Reverse(back)
		again := p.pressAndListSteps("right", 30)
		if !slices.Equal(back, forward) || !slices.Equal(again, forward) {
			t.Errorf("← stops at %v and then → at %v, want %v", back, again, forward)
		}
	})
}

func TestStepKeysStopAtANoteAndABreakpointWithinARound(t *testing.T) {
	experiment(t, "quorum nodes=6 stand-in=fallback", tui.Simulation{Seed: 1}, func(p *program) {
		p.press("space").runCommands(splitInHalves, "step 3", "> Three so far.", "back 3", "break steps() == 9")
		if got, want := p.pressAndListSteps("right", 3), []int{1, 4, 9, 19}; !slices.Equal(got, want) {
			t.Errorf("→ stops at %v, want %v", got, want)
		}
		if got, want := p.pressAndListSteps("left", 3), []int{19, 9, 4, 1}; !slices.Equal(got, want) {
			t.Errorf("← stops at %v, want %v", got, want)
		}
	})
}

func TestSkewedClockMakesAnEarlierPutWin(t *testing.T) {
	experiment(t, "quorum versions=lww", tui.Simulation{Seed: 1}, func(p *program) {
		p.press("space", "ctrl+p").submit("skew").press("1").expectTaken("clock dev1 +300")
		for _, put := range []string{"call c1 put k old via dev1", "call c2 put k new via dev2", "call c2 get k via dev2"} {
			p.runCommands(put).repeat(20, "right")
		}
		if got := p.world().History().Last().Value; got != "old" {
			t.Errorf("the get returns %s, want old", got)
		}
	})
	experiment(t, "quorum", tui.Simulation{Seed: 1}, func(p *program) {
		p.press("ctrl+p").typeText("skew").expectNot("Skew a node's clock")
	})
}

func TestStepKeysStopWhereARequestTurnsToAFallbackNode(t *testing.T) {
	experiment(t, "riak", tui.Simulation{Seed: 1}, func(p *program) {
		p.press("space").runCommands("call c1 put lunch soup via dev2", "deliver c1>dev2", "crash dev3")
		p.pressUntil("right", "B suspects C, and turns to a fallback node for c1's request: E.")
	})
}

func TestStepKeysSkipBookkeepingInARecording(t *testing.T) {
	const recording = `synod: 1
protocol: quorum
params: {nodes: 4, versions: lww, stand-in: hint}
---
partition dev1  #0000000000000000 +0s seed=1 latency=1s
wait 3  #0000000000000000 +0.3s
fire dev2 suspect-dev1  #0000000000000000 +0s
wait 1  #0000000000000000 +0.1s
fire dev1 suspect-dev2  #0000000000000000 +0s
wait 1  #0000000000000000 +0.1s
> A note at a wait.
fire dev3 suspect-dev1  #0000000000000000 +0s
wait 1  #0000000000000000 +0.1s
fire dev4 suspect-dev1  #0000000000000000 +0s
wait 9  #0000000000000000 +0.9s
heal  #0000000000000000 +0s
`
	s, err := script.Parse("recording.synod", []byte(recording))
	if err != nil {
		t.Fatal(err)
	}
	p := start(t, 80, 24, Options{Open: s, NoRecord: true, Layout: "network"})
	if got, want := p.pressAndListSteps("right", 4), []int{0, 1, 6, 9, 11}; !slices.Equal(got, want) {
		t.Errorf("→ stops at %v, want %v", got, want)
	}
	if got, want := p.pressAndListSteps("left", 4), []int{11, 9, 6, 1, 0}; !slices.Equal(got, want) {
		t.Errorf("← stops at %v, want %v", got, want)
	}
}
