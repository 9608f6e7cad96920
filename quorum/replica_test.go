package quorum

import (
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/quorum/version"
)

func TestNodeThatIsNoReplicaServesTheMergeOfItsHints(t *testing.T) {
	w := enginetest.Setup{Settings: "nodes=5 stand-in=fallback"}.World(t, Protocol())
	for _, id := range []engine.NodeID{"dev1", "dev2", "dev3", "dev4", "dev5"} {
		r := w.Node(id).(replica)
		if r.isReplica(id, "k", r.view) {
			continue
		}

		r.store = r.store.with(entry{key: "k", seat: "dev1", object: version.ParseObject(version.Dotted, "soup {dev1:1}")})
		r.store = r.store.with(entry{key: "k", seat: "dev2", object: version.ParseObject(version.Dotted, "pasta {dev2:1}")})
		if got, want := r.readObject("k", "").Values(), "pasta soup"; got != want {
			t.Errorf("%s serves %q, want %q", id, got, want)
		}
		return
	}
	t.Fatal("every node is a replica of k")
}

func TestFlushAcknowledgesAPutOnlyOnce(t *testing.T) {
	w := enginetest.Setup{Off: "persist-before-ack", Before: "call c1 put k v via dev1\ndeliver c1>dev1\ndeliver dev1>dev2"}.World(t, Protocol())
	if got := len(w.Node("dev2").(replica).pendingAcks); got != 1 {
		t.Fatalf("dev2 owes %d acks before its flush, want 1", got)
	}

	w = enginetest.Play(t, w, "fire dev2 flush")
	if got := w.Node("dev2").(replica).pendingAcks; got != nil {
		t.Errorf("dev2 owes the acks %v after its flush, want none", got)
	}
}

// A node that forgot its counter would give a new write the version of an old one.
func TestDroppedEntryKeepsItsWriteCounter(t *testing.T) {
	w := enginetest.Setup{Before: "call c1 put k v via dev1\ndeliver c1>dev1"}.World(t, Protocol())
	if got := w.Node("dev1").(replica).dropEntry("k", "").writeCounter("k"); got != 1 {
		t.Errorf("got the counter %d, want 1", got)
	}
}
