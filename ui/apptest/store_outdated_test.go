package apptest

import (
	"testing"

	"synod/ui/tui"
)

func TestOutdatedReadHasOneCauseEverywhere(t *testing.T) {
	const read = `call c2 get lunch via C; deliver c2>C; deliver C>B; deliver B>C; deliver C>c2`
	for _, c := range []struct{ config, commands, copies, cause string }{
		{
			"quorum", soupIsStored + "call c1 put lunch rice via A; deliver c1>A; drop A>C" + thenSettle + "crash B lose=disk; restart B; " + read,
			"The read heard from B and C, but rice is on A.", "B had rice, but lost its disk at step",
		}, {
			"cassandra", "partition E c2; call c1 put user7 bob via B at ONE" + thenSettle + `call c2 get user7 via E at ONE; until outcome("c2.1") == "ok"`,
			"The read heard from E, but bob is on B and D.", "W = 1 (ONE) and R = 1 (ONE) need not overlap",
		}, {
			"cassandra", "clock D +200; call c1 put user7 ann via D" + thenSettle + "call c1 delete user7 via B" + thenSettle +
				`call c2 get user7 via C; until outcome("c2.1") == "ok"`,
			"A deleted value is back: c2 reads ann", "D's clock was ahead of B's",
		},
	} {
		t.Run(c.cause, func(t *testing.T) {
			experiment(t, c.config, tui.Simulation{Seed: 1}, func(p *program) {
				p.playFromStart(c.commands).expectWrapped(c.copies).expectWrapped(c.cause).expectNot("no stale read ✓")
				p.press("B").expectWrapped(c.cause)
			})
		})
	}
}

func TestLaterStaleReadIsNamedWithItsLevel(t *testing.T) {
	const read = "call c2 get lunch via C at ONE; deliver c2>C; deliver C>c2"
	experiment(t, "quorum", tui.Simulation{Seed: 1}, func(p *program) {
		p.playFromStart("call c1 put lunch pear via A; deliver c1>A; drop A>C" + thenSettle + read + "; " + read)
		p.expect("Stale read: c2 reads nothing", "get(lunch) → nothing", "put(lunch, pear) → ok").expectStatus("R=1 (ONE)")
		p.expectWrapped("W = 2 and R = 1 (ONE) need not overlap")
		p.press("B").expect("c2's get(lunch) at ONE").expectStatus("at ONE").expectNot("R+W > N")
	})
}

func TestLevelDoesNotDisplaceTheRequestOnACard(t *testing.T) {
	experiment(t, "quorum", tui.Simulation{Seed: 1}, func(p *program) {
		p.playFromStart("call c1 put lunch miso via A at QUORUM").expect("put(lunch, miso)")
		p.runCommands(`until outcome("c1.1") == "ok"`, "call c2 get lunch via A at LOCAL_ONE", `until outcome("c2.1") == "ok"`)
		p.expect("put(lunch, miso) → ok", "get(lunch) → miso").expectStatus("LOCAL_ONE")
	})
	experiment(t, "cassandra", tui.Simulation{Seed: 1}, func(p *program) {
		p.playFromStart("call c1 put lunch miso via A at ONE; until flight() == 0").expect("put(lunch, miso) at ONE → ok")
	})
}

func TestLevelDoesNotDisplaceTimestampsInTheHistory(t *testing.T) {
	experiment(t, "cassandra", tui.Simulation{Seed: 9411}, func(p *program) {
		const settle = "; until flight() == 0; "
		p.playFromStart("call c1 put lunch mango via A at ONE" + settle + "call c2 get lunch via B at ALL").press("tab").expect("c2 get lunch at ALL")
		p.runCommands("until flight() == 0", "call c2 put lunch papaya via C at LOCAL_QUORUM", "until flight() == 0")
		p.runCommands("call c1 get lunch via B at LOCAL_QUORUM", "until flight() == 0").expect("papaya t=", "in both", "read quorum")
	})
}

func TestWriteThatSurvivesIsNotReportedAsLost(t *testing.T) {
	experiment(t, "quorum w=1", tui.Simulation{Seed: 1}, func(p *program) {
		p.playFromStart("call c1 put lunch pear via A; deliver c1>A; deliver A>c1; crash A lose=disk").expectStatus("✗")
		p.runCommands("deliver A>B").expect("write of pear was on no disk for a time, and survived.").expectStatus("survived")
		p.press("B").expectWrapped("was on no disk for a time, and survived.").expectNot("violated", "lost write").press("esc")

		// The run keeps only the first violation of a property, but a later loss is final.
		p.runCommands("drop A>C", "crash B lose=disk").expectStatus("✗").expectNot("survived.")
	})
}

func TestWriteSaysWhatItReplaces(t *testing.T) {
	experiment(t, "quorum", tui.Simulation{Seed: 1}, func(p *program) {
		p.playFromStart("call c1 put lunch pear via A" + thenSettle + "call c2 put lunch fig via A" + thenSettle + "call c1 put lunch tea via A; deliver c1>A")
		p.expect("tea replaces pear, which its context covers, but fig stays.")
		p.runCommands("deliver A>B").expect("The merge drops pear")
	})
	experiment(t, "cassandra", tui.Simulation{Seed: 7}, func(p *program) {
		p.playFromStart("clock D +200; call c1 put user7 ann via D" + thenSettle + "call c1 delete user7 via B; deliver c1>B")
		p.expect("B keeps ann and ignores the tombstone.")
	})
}

func TestForecastDoesNotContradictADoomedRead(t *testing.T) {
	experiment(t, "riak pw=2", tui.Simulation{Seed: 78}, func(p *program) {
		p.playFromStart("call c1 get basket via B; step; partition B c1").expectWrapped("can no longer").expectNot("can serve only")
	})
}

func TestWriteAtALevelKeepsTheWarningOfSmallQuorums(t *testing.T) {
	experiment(t, "quorum nodes=4 n=4 r=2 w=2", tui.Simulation{Seed: 96}, func(p *program) {
		p.press("space").runCommands("call c1 put hat kiwi at ONE", untilQuiet, "call c2 get hat")
		p.pressUntil("right", "the read quorum is").expectWrapped("may have missed a finished write")
	})
}

func TestTimelineMarksAHintWhosePutSucceedsAtOnce(t *testing.T) {
	openPreset(t, 80, 24, "hint-is-no-replica").pressUntil("right", "step 3 of").expect("━hint━")
}

func TestStaleReadSaysWhoHasCaughtUp(t *testing.T) {
	const staleAnswer = "call c1 put hat teal via A; deliver c1>A; drop A>C; drop A>D" + thenSettle +
		"call c2 get hat via D; deliver c2>D; deliver D>C; deliver C>D; "
	const lateReplies = "deliver D>A; deliver A>D; deliver D>B; deliver B>D; "
	for rest, want := range map[string]string{
		"deliver D>c2":                            "but teal is on A and B. Quorums",
		lateReplies + "deliver D>c2":              "but teal is on A and B; D caught up afterwards.",
		lateReplies + "deliver D>C; deliver D>c2": "heard from C and D; C and D caught up afterwards. A and B have teal.",
	} {
		experiment(t, "quorum nodes=4 n=4 r=2 w=2", tui.Simulation{Seed: 1}, func(p *program) {
			p.playFromStart(staleAnswer + rest).expectWrapped(want)
		})
	}
}

func TestReadOfSiblingsNamesThemAllAndOnlyOffersAMerge(t *testing.T) {
	const unacknowledged = "partition A B | C; call c2 put hat teal via C; until outcome(\"c2.1\") == \"unknown\"; " +
		"call c1 put hat gold via A; until outcome(\"c1.1\") == \"ok\"; heal; "
	experiment(t, "quorum", tui.Simulation{Seed: 1}, func(p *program) {
		p.playFromStart(unacknowledged + "call c1 get hat via A; deliver c1>A; deliver A>C; deliver C>A")
		p.resize(160, 45).expectWrapped("c1 can put a merged value.")
		p.runCommands("deliver A>c1").expectWrapped("c1 reads gold and teal, although c2's put of teal was never acknowledged.")
	})
}
