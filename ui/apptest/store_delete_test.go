package apptest

import (
	"strings"
	"testing"

	"synod/internal/testenv"
	"synod/ui/tui"
)

const (
	thenSettle    = "; until flight() == 0; "
	soupIsStored  = "call c1 put lunch soup via B" + thenSettle
	soupIsDeleted = soupIsStored + "call c1 delete lunch via B" + thenSettle
	cMissesIt     = soupIsStored + "crash C; call c1 delete lunch via B" + thenSettle
	soupIsRead    = `restart C; call c2 get lunch via C at ALL; until outcome("c2.1") == "ok"`
	cIsSplitOff   = soupIsStored + "call c2 get lunch via C" + thenSettle + "partition C c2; "
)

// playFromStart pauses a cluster at its start, and types the commands, which have "; " between them.
func (p *program) playFromStart(commands string) *program {
	p.press("space", "g")
	for command := range strings.SplitSeq(commands, "; ") {
		p.press(":").paste(command).press("enter")
	}
	return p
}

func TestDeleteIsExplainedLikeAnyWrite(t *testing.T) {
	const deleteOnC = "call c2 delete lunch via C" + thenSettle
	for _, c := range []struct{ config, commands, caption, comparison string }{
		{"quorum", cMissesIt + "restart C", "C missed the delete of lunch, and still holds soup. New requests", "the delete is on only 2 of its 3 replicas"},
		{"quorum reap=time", cMissesIt + "step 9; restart C", "still holds soup. No tombstone is left.", "2 of 3, then purged"},
		{"quorum reap=time", cMissesIt + "step 9; " + soupIsRead, "A and B have purged the tombstone.", "A and B have purged the tombstone."},
		{"quorum -tombstones", cMissesIt + soupIsRead, "The delete left no tombstone: the rule", "The delete left no tombstone: the rule"},
		{"quorum w=1", cIsSplitOff + deleteOnC + "crash C lose=disk", "delete of lunch has no copy left", "the delete was acknowledged, but is lost."},
		{"quorum w=1 versions=lww", cIsSplitOff + deleteOnC + "crash C lose=disk", "delete of lunch has no copy left", "the delete was acknowledged, but is lost."},
		{"quorum w=1 versions=vectors", cIsSplitOff + deleteOnC + `call c1 put lunch rice via A; until outcome("c1.2") == "ok"`,
			"The delete and the put of rice both succeeded", "rice is on A and B, and the tombstone on C"},
		{"quorum", soupIsDeleted + "crash A lose=disk", "The tombstone of lunch survives on B and C.", "left on 2 of 3"},
		{"quorum reap=time", soupIsStored + "crash c2; call c1 delete lunch via B" + thenSettle + "step 9", "the tombstone", "changed no answer."},

		// After the purge, the new put has the same value and the same dot as the deleted one.
		{"quorum reap=time", soupIsDeleted + "step 9; crash C; call c2 put lunch soup via B" + thenSettle + "restart C",
			"C lacks a write of lunch: soup.", "soup is on only 2 of its 3 replicas"},
	} {
		t.Run(c.config, func(t *testing.T) {
			experiment(t, c.config, tui.Simulation{Seed: 1}, func(p *program) {
				p.playFromStart(c.commands).expectWrapped(c.caption).press("B").expectWrapped(c.comparison)
			})
		})
	}
}

func TestDeletedValueThatIsBackRemovesTheCheckMark(t *testing.T) {
	for _, config := range testenv.Sample(t, []string{"cassandra nodes=3 reap=time stand-in=none", "riak reap=time stand-in=none"}, 2) {
		experiment(t, config, tui.Simulation{Seed: 1}, func(p *program) {
			p.playFromStart(cMissesIt + "step 9; " + soupIsRead)
			p.expectWrapped("A deleted value is back: c2 reads soup").expectWrapped("have purged the tombstone.").expectNot("✓", "violat")
			p.press("B").expectWrapped("have purged the tombstone.").expectNot("lost").press("esc")
			p.resize(200, 60).runCommands("call c1 put lunch tea via B").expectStatus("a deleted value was read").expectNot("no stale read ✓")
		})
	}
}

// C is in the quorums of the put and of the get, but the delete came between them.
func TestCardsTreatADeleteAsTheLastWrite(t *testing.T) {
	experiment(t, "cassandra nodes=3 reap=time stand-in=none", tui.Simulation{Seed: 1}, func(p *program) {
		p.playFromStart("call c1 put k old via C" + thenSettle + "crash C; call c1 delete k via A; deliver c1>A").expect("delete acks")
		p.runCommands("until flight() == 0", "step 9", "restart C", "call c2 get k via A at ALL", `until outcome("c2.1") == "ok"`)
		p.expectWrapped("c2's read quorum ───╯ ╰─── in both quorums") // below C and B
	})
}

func TestDeleteWithAHintStillSaysWhyThereIsATombstone(t *testing.T) {
	experiment(t, "cassandra", tui.Simulation{Seed: 91}, func(p *program) {
		p.press("space").runCommands("crash B", "call C suspect B", "call c2 delete lunch via C", "deliver c2>C")
		p.expectWrapped("could bring the value back. C keeps a tombstone as a hint for B.")
	})
}

func TestCoordinatorKeepsAHintForEachReplica(t *testing.T) {
	withIdleCluster(t, "cassandra r=1 w=1", "crash B; crash E; c1 put lunch v via C", func(p *program) {
		p.stepUntilIdle().runCommands("c1 delete lunch via C").pressUntil("right", "keeps a tombstone")
		p.expectWrapped("C keeps a tombstone as a hint for each of B and E.")
	})
}
