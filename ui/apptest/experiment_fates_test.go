package apptest

import (
	"testing"

	"synod/internal/testenv"
	"synod/ui/tui"
)

func TestComparisonCallsNoStaleReadCorrect(t *testing.T) {
	testenv.NeedLong(t, "it replays a recording with each set of its faults")

	p := openFile(t, 80, 24, "testdata/riak-stale-overlap.synod", Options{Replay: true}).press("G").pressAndWait("B")
	p.expectWrapped("c1's get(lunch) returned nothing, which is stale").expectNot("either order")
}

// A later put has replaced rice on the replica that it reached, so its hint keeps nothing.
func TestComparisonCountsTheReplicaOfAWriteThatIsLeftInAHint(t *testing.T) {
	testenv.NeedLong(t, "it replays a recording with each set of its faults")

	p := openFile(t, 80, 24, "testdata/cassandra-hint-left.synod", Options{Replay: true}).press("G").pressAndWait("B")
	p.expect("put(lunch, rice)      → ok  reached 3 of 3     → ok  reached 1 of 3").expectNot("0 of 3", "only in a hint")
}

func TestComparisonSaysThatOnlyAHintKeepsAWrite(t *testing.T) {
	experiment(t, "cassandra r=1 w=1", tui.Simulation{Seed: 1}, func(p *program) {
		p.playFromStart(`crash B; crash E; call c1 put lunch v via C; until outcome("c1.1") == "ok"; crash A lose=disk`)
		p.pressAndWait("B").expect("→ ok  only in a hint").expectNot("0 of 3")
	})
}

func TestLostPutRecommendsNoCoordinatorThatWouldLoseItToo(t *testing.T) {
	withIdleCluster(t, "riak", "partition B C D c1 | A E c2; c2 put lunch red via A; deliver c2>A", func(p *program) {
		p.expect("The put cannot reach").expectNot("A put via")
	})
}

func TestTransferToANewReplicaIsNoHint(t *testing.T) {
	withIdleCluster(t, "quorum nodes=4", "c1 put cap blue via B", func(p *program) {
		p.pressUntil("right", "→ ok").runCommands("call B leave").pressUntil("right", "by handoff").expectNot("as a hint")
	})
}

// The write quorum has replaced egg with pie. The hint for B has neither made that quorum nor saved egg.
func TestComparisonCallsAWriteOverwrittenDespiteItsHint(t *testing.T) {
	experiment(t, "cassandra", tui.Simulation{Seed: 1}, func(p *program) {
		p.playFromStart("crash B; call c1 put lunch egg via C; call c2 put lunch pie via D; deliver c1>C; deliver c2>D").stepUntilIdle()
		p.pressAndWait("B").expect("2 of 3, then overwritten").expectNot("only in a hint")
	})
}
