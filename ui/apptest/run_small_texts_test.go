package apptest

import (
	"testing"

	"synod/ui/tui"
)

func TestHiddenColumnHasNoHeading(t *testing.T) {
	openLesson(t, 80, 24, "L5", Options{}).expect("PROPOSERS", "ACCEPTORS").expectNot("LEARNER")
}

func TestQueuedRequestIsRefusedWithDisplayNames(t *testing.T) {
	experiment(t, "quorum", tui.Simulation{Seed: 1}, func(p *program) {
		p.playFromStart("call c1 put lunch tea").press(":").submit("call c1 get lunch via Z").expectWrapped("one of A, B, C")
	})
}

func TestKeptEditsDoNotHideAChangedSetting(t *testing.T) {
	useTempDataFolder(t)
	p := start(t, 120, 40, Options{}).press("enter", nextPage, "right", "_", "n").submit("Mine.").press("esc")
	p.press(":").submit("set acceptors=5").press("enter").expectWrapped("acceptors is now 5").expectWrapped("Your edits are kept")
}

func TestComparisonDoesNotDoubtAcknowledgedRecords(t *testing.T) {
	experiment(t, "gfs", tui.Simulation{Seed: 1}, func(p *program) {
		p.playFromStart("call c1 append tea" + thenSettle + "crash CS3").press("B")
		p.expect("  tea").expectNot("  (tea)", "the node knows of no commit")
	})
	experiment(t, "kafka", tui.Simulation{Seed: 1}, func(p *program) {
		p.playFromStart("call c1 append tea; crash controller; crash R3").press("B").expect("  (tea)", "the node knows of no commit")
	})
}

func TestLostErrorReplyIsNotTheReasonForAFailure(t *testing.T) {
	experiment(t, "quorum", tui.Simulation{Seed: 1}, func(p *program) {
		p.playFromStart("call c1 get lunch via A; deliver c1>A; partition A").press("B").expectWrapped("A gives up on c1's get")
	})
}

func TestPromptGuessesNoMarkAndNamesNoEmptyRange(t *testing.T) {
	for line, want := range map[string]string{"dark mode": "Did you mean", "back 3": "no earlier one"} {
		withIdleCluster(t, "paxos", line, func(p *program) { p.expectWrapped(want).expectNot("Read as") })
	}
}

func TestGetIsNotTakenForTheReadOfAnotherMachine(t *testing.T) {
	withIdleCluster(t, "etcd", "get x", func(p *program) { p.expect("get(x)").expectNot("the form is") })
}

func TestGlossaryListsWhatEachTermMeans(t *testing.T) {
	withIdleCluster(t, "paxos", "propose tea", func(p *program) { p.press("E").expect("role: Finds out what is chosen") })
}

func TestNextStepOfAnIdleNodeTicksNoClock(t *testing.T) {
	p := openPreset(t, 80, 24, "basic-paxos").stepTo(3).runCommands("crash A2").pressAndWait("G")
	p.press("}", "}", "}").expect("No message or timer is pending")
}

func TestDefaultsOfARealSystemNeedNoReminder(t *testing.T) {
	p := openFile(t, 200, 60, "testdata/kafka-crash.synod", Options{Layout: "network"})
	for range 4 {
		p.press("right").expectNot("With a rule off")
	}
}

func TestReminderIsAboutTheUsersOwnRule(t *testing.T) {
	withIdleCluster(t, "kafka -clean-election", "call c1 append tea", func(p *program) {
		p.resize(200, 60).pressUntil("right", "With a rule off").expectNot("With a rule off: Records are acknowledged")
	})
}
