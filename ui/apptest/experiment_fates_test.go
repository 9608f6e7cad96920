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

func TestComparisonSaysThatOnlyAHintKeepsAWrite(t *testing.T) {
	testenv.NeedLong(t, "it replays a recording with each set of its faults")

	p := openFile(t, 80, 24, "testdata/cassandra-hint-left.synod", Options{Replay: true}).press("G").pressAndWait("B")
	p.expectWrapped("kiwi is only in a hint").expectNot("0 of 3")
}
