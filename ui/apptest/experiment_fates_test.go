package apptest

import (
	"testing"

	"synod/internal/testenv"
)

func TestComparisonCallsNoStaleReadCorrect(t *testing.T) {
	testenv.NeedLong(t, "it replays a recording with each set of its faults")

	p := openFile(t, 80, 24, "testdata/riak-stale-overlap.synod", Options{Replay: true}).press("G").pressAndWait("B")
	p.expectWrapped("although c1's put(lunch, pear) had finished").expectNot("either order")
}

// A later put has replaced kiwi on the replica that it reached, so its hint keeps nothing.
func TestComparisonCountsTheReplicaOfAWriteThatIsLeftInAHint(t *testing.T) {
	testenv.NeedLong(t, "it replays a recording with each set of its faults")

	p := openFile(t, 80, 24, "testdata/cassandra-hint-left.synod", Options{Replay: true}).press("G").pressAndWait("B")
	p.expect("put(lunch, kiwi)      → ok  reached 3 of 3     → ok  reached 1 of 3").expectNot("0 of 3", "only in a hint")
}
