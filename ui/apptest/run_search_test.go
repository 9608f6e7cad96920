package apptest

import (
	"testing"
	"testing/synctest"

	tea "charm.land/bubbletea/v2"

	"synod/engine/script"
	"synod/internal/testenv"
)

// nearestReplicas is a store whose reads ask only the nearest replicas.
const nearestReplicas = `synod: 1
title: A write that failed half way
protocol: quorum
params:
  nodes: 5
  clients: 2
  n: 5
  r: 3
  w: 3
  ask: enough
  repair: none
menu:
  calls:
    - c2 get k via dev4
    - c2 get k via dev4
properties: [MR]
about: MR
---
call c1 put k v via dev1
deliver c1>dev1
deliver dev1>dev2 put
deliver dev2>dev1 putack
drop all dev1>*
fire dev1 timeout
deliver dev1>c1
`

// After "no violation" the search continues with other settings, and offers the run that it finds.
func TestFollowUpCounterexampleCanBeVisited(t *testing.T) {
	testenv.NeedLong(t, "it runs several searches")

	synctest.Test(t, visitFollowUpCounterexample) // the search has a time limit, which a busy machine would reach
}

func visitFollowUpCounterexample(t *testing.T) {
	s, err := script.Parse("nearest.synod", []byte(nearestReplicas))
	if err != nil {
		t.Fatal(err)
	}
	p := start(t, 160, 50, Options{Open: s, Name: "nearest", NoRecord: true})
	for range 9 {
		p.press("right")
	}
	_, cmd := p.m.Update(keyMsg("w"))
	_, cmd = p.m.Update(cmd().(tea.BatchMsg)[0]())
	p.expect("No: it holds in all ")
	if cmd == nil {
		t.Fatal("the answer starts no follow-up search")
	}
	p.deliverResult(cmd)
	p.expect("any one of these: ask=all (in 14 steps)", "With ask=all: YES, in 14 steps", "enter steps through it")
	p.press("enter").expect("With ask=all")
	for range 14 {
		p.press("right")
	}
	p.expect("‘monotonic reads’ violated: ")
	p.press("home").expect("step 9 of 9", "With ask=all").expectNot("‘monotonic reads’ violated: ", "enter steps through it")
}

func TestCheckFindsCounterexample(t *testing.T) {
	p := openPreset(t, 120, 40, "promise-lost").press("enter", "enter", "enter")
	p.pressAndWait("w").expect("YES, counterexample in 13 steps: ", "enter steps through it")
	p.press("enter").expect("steps through the run that the model checker found", "step 3 of 16").expectNot("enter steps through it")
	for range 13 {
		p.press("right")
	}
	p.expect("✗ agreement violated")
}

func TestCheckReportsNoViolation(t *testing.T) {
	p := openPreset(t, 120, 40, "first-steps")
	p.pressAndWait("w").expect("No: it holds in all ").expectWrapped("any loss, duplication, reordering")
}

func TestStepCancelsSearch(t *testing.T) {
	p := openPreset(t, 80, 24, "promise-lost")
	_, cmd := p.m.Update(keyMsg("w"))
	p.expect("checking")
	p.press("enter").expectNot("checking")
	p.deliverResult(cmd) // the result arrives after the step
	p.expectNot("YES", "No: ")
}

func TestReachabilityPrompt(t *testing.T) {
	p := openPreset(t, 120, 40, "basic-paxos").press("W").typeText(`chosen() == "pear"`)
	p.pressAndWait("enter").expect("YES, in 7 steps", "enter steps through it")
	p.press("W").submit("chosn()").expect("unknown")
}

func TestLivenessCounterexampleLoops(t *testing.T) {
	const file = "synod: 1\ntitle: One copy\nprotocol: write-all\nparams:\n  copies: 1\ncheck:\n  limits:\n    changes: 1\n---\n"
	s, err := script.Parse("x", []byte(file))
	if err != nil {
		t.Fatal(err)
	}
	p := start(t, 120, 40, Options{Open: s, Name: "x", NoRecord: true}).press("D").typeText(`up("c1")and crashed("c1")`)
	p.pressAndWait("enter").expect("NO, counterexample: ", "enter steps through it")
	p.press("enter")
	for range 6 {
		p.press("right")
	}
	p.expect("This is the same state as at step 0,", "step 6 of 6")
	p.press("right").expect("The cycle starts again", "step 0 of 6")
	p.press("D").submit(`held("AGREE")`).expect("asks for the status of a property")
}

func TestKnowledgePrompt(t *testing.T) {
	p := openPreset(t, 120, 40, "chosen-but-unknown")
	p.stepTo(7).expect("chosen: pear in 1.P1").clickNode("P2").press("K").expect("what P2 cannot know")
	p.pressAndWait("enter").expect("NO: after another run of 0 steps everything looks the same to P2")
}

func TestWhyExplainsBlockedChoice(t *testing.T) {
	p := openPreset(t, 120, 40, "chosen-but-unknown")
	p.stepTo(11).press(":").submit("why deliver P2>A3").expect("Blocked, deliver P2>A3: A3 is down")
	p.press(":").submit("why deliver P2>A1").expect("Nothing prevents it")
	p.press(":").submit("why deliver A1>P2 promise").expect("no promise from A1 to P2 is in flight")
	p.press(":").submit("why deliver P2-A1").expect("expected sender>receiver").press("esc")
	p.press(":").submit("why drop 2").expect("expected sender>receiver").press("esc")
	p.press(":").submit("why delivr P2>A1").expect("column 5: unknown keyword 'delivr'")
	p.press("esc", ":").submit("crash A1")
	p.press(":").submit("why").expect("switch a line off").expectNot("What blocks progress") // P1's votes can still arrive
}

func TestWhyNamesPromisedBallot(t *testing.T) {
	p := openPreset(t, 120, 40, "basic-paxos")
	for _, line := range []string{"call P1 propose pear", "call P2 propose apple", "deliver P2>A2", "sandbox"} {
		p.press(":").submit(line)
		if line == "sandbox" {
			p.press("esc")
		}
	}
	p.press(":").submit("why deliver P1>A2 prepare 1.P1").expect("1.P2")
}

func TestSearchReportsWhatBlocksProgress(t *testing.T) {
	p := openPreset(t, 120, 40, "basic-paxos")
	for _, line := range []string{"call P1 propose pear", "crash A2", "crash A3"} {
		p.press(":").submit(line)
	}
	p.press("W").typeText(`chosen()=="pear"`)
	p.pressAndWait("enter").expect("YES, in 7 steps", "enter steps through it", "What blocks progress: P1 needs 2 of A1, A2, A3 up", "A2,")
}

func TestNeverExcludesStepsFromSearch(t *testing.T) {
	p := openPreset(t, 200, 60, "promise-not-checked")
	p.press(":").submit("never").expect("never crash A1")
	p.press(":").submit("never deliver *>* accept").expect("The model checker now excludes: deliver *>* accept")
	p.pressAndWait("w").expect("Not tested: agreement is about what is chosen, and nothing was chosen")
	p.press(":").submit("never crash A9").expect("there is no node A9").press("esc")
	p.press(":").submit("allow 1").expect("never crash A1")
	p.pressAndWait("w").expect("YES, counterexample in")
}
