package view_test

import (
	"reflect"
	"strings"
	"testing"

	"synod/engine/declare/progress"
	"synod/engine/enginetest"
	"synod/quorum"
)

// The explanation tries strict quorums, and must do so on a copy of the settings.
func TestExplainingAStaleReadKeepsTheQuorumSloppy(t *testing.T) {
	setup := enginetest.Setup{Settings: "nodes=6 ring=riak stand-in=fallback", Start: "dev5 suspects dev2 dev3 dev4"}
	const steps = "call c1 put foo/bar v via dev5; deliver c1>dev5; deliver dev5>dev6; deliver dev6>dev5; deliver dev5>c1; " +
		"call c2 get foo/bar via dev2; deliver c2>dev2; deliver dev2>dev3; deliver dev3>dev2; deliver dev2>c2"
	last, history := observeSteps(t, setup, steps)
	w := last.World()

	if got := history.(progress.Recollection).ExplainSurprise(w, "NO-STALE-AFTER-ACK").String(); !strings.Contains(got, "fallback") {
		t.Errorf("got the cause %q, want one that names the fallback nodes", got)
	}
	if got, want := w.Status()[0].Text, "sloppy quorum: may be stale"; got != want {
		t.Errorf("got the status %q, want %q", got, want)
	}
}

// An assumption builds its node with a new Cluster, which does not know the versions of the run's start.
func TestCardOfAnAssumedNodeShowsTheVectorsOfTheRun(t *testing.T) {
	w := enginetest.Setup{
		Start:  "dev1 holds k fig@dev1:2 tea@dev2:1 {dev1:2 dev2:1}",
		Before: "assume dev3 wiped\nrestart dev3\ncall c1 put k jam via dev1 blind\ndeliver c1>dev1\ndeliver dev1>dev2\ndeliver dev1>dev3",
	}.World(t, quorum.Protocol())

	got, _ := w.Card("dev3")
	if want, _ := w.Card("dev2"); len(want.Rows) == 0 || !reflect.DeepEqual(got, want) {
		t.Errorf("got the card %+v, want that of a replica with the same siblings, %+v", got, want)
	}
}
