package apptest

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"synod/engine"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/screen/part/intervene"
	"synod/ui/internal/widget/keymap"
	"synod/ui/internal/widget/overlay"
	"synod/ui/tui"
)

// byHand calls test with a paused cluster at 80×24, after some keys.
func byHand(t *testing.T, config, keys string, test func(p *program)) {
	t.Helper()
	experiment(t, config, tui.Simulation{Seed: 1}, func(p *program) { test(p.press("space").press(strings.Fields(keys)...)) })
}

// expectLastStep checks that the step to the cursor starts with a text.
func (p *program) expectLastStep(prefix string) *program {
	p.t.Helper()
	if got := p.session().Timeline.Cursor().Choice.Line(); !strings.HasPrefix(got, prefix) {
		p.t.Fatalf("last step = %q, want %q:\n%s", got, prefix, p.screenText())
	}
	return p
}

// listOfferedNumbers returns the digits that an open picker shows, on a label or in its list.
func (p *program) listOfferedNumbers() (digits []string) {
	for digit := range p.readNumbers() {
		digits = append(digits, digit)
	}
	for option := range keymap.Digits {
		if m := numberedLabel.FindStringSubmatch(p.textOf(overlay.RowTarget(option))); m != nil {
			digits = append(digits, m[1])
		}
	}
	slices.Sort(digits)
	return slices.Compact(digits)
}

// listClusters returns the protocols that can be played.
func listClusters() (names []string) {
	for _, protocol := range presets.Protocols() {
		if !protocol.Outside {
			names = append(names, protocol.Name)
		}
	}
	return names
}

func TestDigitTakesExactlyTheMessageThatShowsIt(t *testing.T) {
	for _, config := range testenv.PickRows(t, []string{"quorum", "raft"}, append(listClusters(), "paxos network=set", "quorum nodes=5 n=5")) {
		t.Run(config, func(t *testing.T) {
			experiment(t, config, tui.Simulation{Seed: 1, Clients: true}, func(p *program) {
				p.press("space")
				for i := range testenv.Pick(12, 60) {
					p.turnPages().press("right")
					if i%3 == 0 {
						p.press("0")
					}
					p.expectDigitTakesItsLabel(keymap.Digits[i%4])
				}
			})
		})
	}
}

// expectDigitTakesItsLabel checks that every number of the hand is on its message's label. It then presses a digit,
// which must take that message, or no step if no label has it.
func (p *program) expectDigitTakesItsLabel(digit string) {
	p.t.Helper()
	numbers := p.readNumbers()
	for key, delivery := range intervene.HandAtCursor(p.m.app.CurrentRun()).Deliveries {
		if shown := numbers[keymap.Digits[key]]; shown != delivery {
			p.t.Fatalf("%d is on the label of %q, want %q:\n%s", key+1, shown.Line(), delivery.Line(), p.screenText())
		}
	}

	before := p.session().Timeline.Cursor()
	after := p.press(digit).session().Timeline.Cursor()
	if want, isShown := numbers[digit]; isShown != (after != before) || (isShown && after.Choice != want) {
		p.t.Fatalf("%s took %q, want %q:\n%s", digit, after.Choice.Line(), want.Line(), p.screenText())
	}
}

func TestFaultPickersKeepTheNodesNumbersAndShareOutTheRest(t *testing.T) {
	const race = "n 1 enter 1 2 1 2 n 2 enter 1" // P1 has three Accepts and a Prepare in flight, and P2 has the turn
	for key, verb := range map[string]string{"d": "drop", "u": "dup"} {
		for digit, want := range map[string]string{"1": "A1>P2 promise", "3": "P2>A3 prepare", "4": "P1>A1 accept", "7": "P1>A3 accept"} {
			byHand(t, "paxos", race, func(p *program) { p.press(key).expect("If you").press(digit).expectLastStep(verb + " " + want) })
		}
	}
	byHand(t, "paxos", race, func(p *program) {
		p.press("#", "3").expect("You delayed P2's Prepare").press("backspace").expectNot("You delayed")
		p.press("d", "0", "1").expectLastStep("drop P1>A1 accept")
		p.press("d", "9").expect("9 is not listed").press("enter").expectLastStep("drop P1>A1 accept")
	})

	// A1 has no message of P1 left, and the owner's leftover Prepare gets its digit before the rival's messages.
	byHand(t, "paxos", race+" 0 1 d 1", func(p *program) { p.expectLastStep("drop P1>A3 prepare") })
}

func TestDigitOnlyPausesARunningCluster(t *testing.T) {
	experiment(t, "paxos", tui.Simulation{Seed: 1}, func(p *program) {
		p.press("n", "1", "enter").expectNot("1 Prepare").press("1").expectCursorAt(1).expect("paused", "1 Prepare", "1-3 deliver")
		p.press("1").expectLastStep("deliver P1>A1 prepare")
	})
}

func TestDigitDeliversInAScenarioOnlyWhileNumbersAreShown(t *testing.T) {
	for _, layout := range []string{"network", "presenter"} {
		p := openPresetWith(t, 80, 24, "basic-paxos", Options{Layout: layout}).stepTo(1)
		p.expectNot("2 Prepare").press("2", "0").expectCursorAt(1)
		p.press("d", "1").expect("2 Prepare").press("3", "3").expectLastStep("deliver A3>P1 promise")
		p.press("C", "2").expect("2 Prepare").expectNot("2 Promise").press("2").expectLastStep("deliver A2>P1 promise")
	}
}

func TestTurnKeyAnswersWhereNoMessageHasANumber(t *testing.T) {
	const answer = "No message has a number now, so 0 does nothing"
	for _, layout := range []string{"network", "presenter"} {
		openPresetWith(t, 80, 24, "basic-paxos", Options{Layout: layout}).stepTo(1).press("0").expect(answer).expectCursorAt(1)
	}

	recording := recordSample(t, "paxos", "whole").text
	synctest.Test(t, func(t *testing.T) {
		view(t, recording, Options{NoRecord: true, Replay: true}).press("space").wait(time.Second).press("0").expect(answer).expectTicking(true)
	})
	experiment(t, "paxos", tui.Simulation{Seed: 1}, func(p *program) {
		p.press("n", "1", "enter", "0").expect("paused", "1-3 deliver").expectNot(answer)
	})
}

func TestHintsNameTheTurnTheLearnerAndAWaitingRequest(t *testing.T) {
	byHand(t, "paxos", "n 1 enter n 2 enter", func(p *program) {
		p.expect("1-3 deliver P2's messages", "0 switch to P1", "tab ")
		p.press("7").expect("No message of P2 has the number 7. 0 switches to P1's messages.")
		p.press("1", "2", "1", "2", "1").expect("6 to L1", "tab ")
	})
	byHand(t, "quorum", "n 1 enter n 2 enter 1 2 2 1", func(p *program) {
		p.expect("→ c1 sends get").press("1").expect("→: c1 sends get").press("right", "1").expectLastStep("deliver c1>")
	})
}

func TestLeftArrowTakesBackOneDelivery(t *testing.T) {
	experiment(t, "raft", tui.Simulation{Seed: 1}, func(p *program) {
		p.wait(30*time.Second).press("space").pressUntil("right", "1-2 4-5 deliver") // the heartbeats of S3
		start := p.step()
		p.press("2", "4", "2", "backspace").expectWrapped("← takes back a delivery")
		p.press("left").expectLastStep("deliver S").press("left", "left").expectCursorAt(start)
	})
}

func TestRivalsMessagesInFlightDoNotLookArrived(t *testing.T) {
	for layout, fill := range map[string]string{"network": "tinted", "presenter": "solid"} {
		withCluster(t, "paxos", Options{Layout: layout, Play: &tui.Simulation{Seed: 1}}, func(p *program) {
			p.resize(80, 24).press("space", "n", "1", "enter", "n", "2", "enter", "0", "1")
			p.expectEmphasis(map[string]string{"Prepare 1.P2 ▶": fill, "Prepare 1.P1 ▸": "plain"})
		})
	}
}

func TestOnlyTheOwnersLabelsStandOutAndNoneCoversACard(t *testing.T) {
	const keys = "n 1 enter 1 2 3 1 2 3 1 n 2 enter 3 4 5 3 4 5 0 2 3"
	for _, layout := range []string{"network", "presenter"} {
		withCluster(t, "paxos acceptors=5 proposers=3", Options{Layout: layout, Play: &tui.Simulation{Seed: 1}}, func(p *program) {
			p.resize(80, 24).press("space")
			for key := range strings.FieldsSeq(keys) {
				p.press(key)
				if key != "n" {
					p.expectCalmLabels(layout == "presenter")
				}
			}
			if got := p.readNumbers()["9"]; got.To != "L1" {
				t.Errorf("9 is on %q, want a message to L1:\n%s", got.Line(), p.screenText())
			}
		})
	}
}

// expectCalmLabels checks that no label is within a card, and that only the messages of the turn's owner are solid.
// A projector has no fainter fill for the others.
func (p *program) expectCalmLabels(isProjected bool) {
	p.t.Helper()
	c, hand := p.m.Canvas(), intervene.HandAtCursor(p.m.app.CurrentRun())
	for i := range p.width() * p.height() {
		x, y := i%p.width(), i/p.width()
		target, _ := c.TargetAt(x, y).(network.Target)
		if target.Choice.Verb != engine.DeliverMsg {
			continue
		}

		_, style := c.Cell(x, y)
		isSolid := style.IsReverse() && !style.IsShaded()
		if isSolid && !isProjected && !slices.Contains(hand.Owned, target.Choice) {
			p.t.Fatalf("%s is solid in %s's turn:\n%s", target.Choice.Line(), hand.Owner, p.screenText())
		}
		for _, host := range p.world().System().Hosts() {
			if c.Bounds(network.Target{Host: host}).Contains(x, y) {
				p.t.Fatalf("%s covers %s:\n%s", target.Choice.Line(), host, p.screenText())
			}
		}
	}
}

func TestIdleClusterOfTheStartScreenWaitsForTheUser(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := startScreen(t, 80, 24, Options{NoRecord: true}).press("n")
		p.press("n", "1", "enter").wait(10*time.Second).expectCursorAt(1).expect("paused", "1-3 deliver")
		p.press("R", "n", "1", "enter").wait(10 * time.Second).expectCursorAt(1)
		p.press("space").waitFor("pear chosen")
	})
	synctest.Test(t, func(t *testing.T) {
		p := startScreen(t, 80, 24, Options{NoRecord: true}).press("right", "right", "n").expect("Raft")
		p.wait(time.Minute).expectCursorAt(0).press("space").waitFor("leader S")
	})
}

func TestSpaceRunsTheIdleClusterBeforeItsFirstRequest(t *testing.T) {
	for protocol := range 2 { // Paxos and the store
		synctest.Test(t, func(t *testing.T) {
			p := startScreen(t, 80, 24, Options{NoRecord: true}).repeat(protocol, "right").press("n").expect("‖ paused", "space run")
			p.press("space").expect("○ idle", "space pause").press("space").expect("‖ paused", "space run")
			if p.press("space", "n", "1", "enter").wait(10*time.Second).step() < 2 {
				t.Errorf("got step %d, want the request to run:\n%s", p.step(), p.screenText())
			}
		})
	}
}

func TestPausedClusterGivesNoForecast(t *testing.T) {
	byHand(t, "paxos", "n 1 enter 1 2 1 2 n 2 enter", func(p *program) { p.expectNot("Too late") })
	byHand(t, "paxos", "n 1 enter 1 2 1 2 1 2 n 2 enter", func(p *program) { p.expect("Too late for fig: pear is already chosen") })
}

func TestNodeHasOneNumber(t *testing.T) {
	byHand(t, "paxos", "*", func(p *program) { p.expect("No node is waiting for a timeout.") })
	byHand(t, "paxos", "n 2 enter", func(p *program) {
		p.press("x").expect("1 A1", "5 P2").press("esc", "c").expect("1 A1", "5 P2").press("esc")
		p.press("*").expect("5 P2").expectNot("1 A1", "4 P1").press("1").expect("1 is not listed")
		p.press("5").expectLastStep("fire P2 retry")
	})
}

func TestTypedListTakesOneStepForEachMessage(t *testing.T) {
	byHand(t, "paxos", "n 1 enter", func(p *program) {
		p.runCommands("deliver P1>A1,A2", "drop A1,A2>P1 promise").expectCursorAt(5).expectLastStep("drop A2>P1 promise")
		p.runCommands("deliver P1>A3,A1").expect("from P1 to A1").expectCursorAt(5)
		expectRecordingReplays(t, p.session())
	})
}

func TestRacesOfTheThingsToTryAreWonByHand(t *testing.T) {
	for protocol, keys := range map[string]string{"paxos": "7 0 1 0 2 3 2 3 2 3", "quorum": "9 1 0 1 2 2 1 n 4 enter 2 3 3 2"} {
		for seed := range uint64(testenv.Pick(1, 5)) {
			t.Run(fmt.Sprint(protocol, " ", seed+1), func(t *testing.T) {
				experiment(t, protocol, tui.Simulation{Seed: seed + 1, Clients: true}, func(p *program) {
					p.press("!").expect("A race by hand")
					for key := range strings.FieldsSeq(keys) {
						p.press(key).wait(5 * time.Second)
					}
					if got := p.session().Lesson.Challenge(); got.Verdict != playbook.Met {
						t.Errorf("got %q, want the goal met:\n%s", got.Text, p.screenText())
					}
				})
			})
		}
	}
}

func TestHintCanBeFollowedFromItsPage(t *testing.T) {
	startRace := func(p *program) *program { return p.press("!", "7", "H").expect("0 gives the") }
	for keys, want := range map[string]string{
		"0 1":         "deliver P1>A1 accept",
		"H H 0 1":     "deliver P1>A1 accept",
		"0 1 H 0 H 2": "deliver P2>A2 prepare",
		"x 3":         "crash A3",
		"1 H left":    "call P2 propose", // the hint after a lost race names that key
		"enter":       "call P2 propose",
		"backspace":   "call P2 propose",
	} {
		experiment(t, "paxos", tui.Simulation{Seed: 1, Clients: true}, func(p *program) {
			startRace(p).press(strings.Fields(keys)...).expectLastStep(want).expectNot("Hint 1 of")
		})
	}
	experiment(t, "quorum", tui.Simulation{Seed: 1, Clients: true}, func(p *program) {
		p.press("!", "9", "H", "1", "H").expect("The first read must").press("0", "1").expectLastStep("deliver c2>dev1")
	})
}

func TestNumbersAreOfferedOnlyBesideTheNetwork(t *testing.T) {
	byHand(t, "paxos", "n 1 enter v", func(p *program) { p.expectNot("1-3 deliver").press("1").expectCursorAt(1) })
}

func TestDigitLeavesAClosingOpen(t *testing.T) {
	recording := recordSample(t, "paxos", "whole").text
	synctest.Test(t, func(t *testing.T) {
		p := view(t, recording, Options{NoRecord: true}).runCommands("goto 19").press("right").expect(textOfClosing)
		p.press("1", "0").expect(textOfClosing).expectAtStep(19)
	})
}
