package pmmc_test

import (
	"maps"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/paxos/related/pmmc"
)

func TestTranscripts(t *testing.T) { enginetest.Transcripts(t, pmmc.Protocol(), "testdata") }

// With f = 1, becoming active costs 6 messages and one command costs 16: 2 request, 4 propose, 3
// p2a, 3 p2b, 2 decision and 2 response. A replica learns the decision four delays after it
// proposes.
func TestCostOfOneCommand(t *testing.T) {
	w := enginetest.Setup{Before: "fire L1 scout"}.World(t, pmmc.Protocol())
	cost := enginetest.Deliver(t, w)
	if want := map[string]int{"p1a": 3, "p1b": 3}; !maps.Equal(cost.Kinds, want) {
		t.Errorf("scouting: got %v, want %v", cost.Kinds, want)
	}
	cost = enginetest.Deliver(t, enginetest.Play(t, cost.World, "call k1 request pear\ndeliver k1>R1\ndeliver k1>R2"))
	if want := map[string]int{"propose": 4, "p2a": 3, "p2b": 3, "decision": 2, "response": 2}; !maps.Equal(cost.Kinds, want) || cost.Delays != 5 {
		t.Errorf("a command: got %v in %d delays, want %v in 5 (including the response)", cost.Kinds, cost.Delays, want)
	}
	if op := cost.World.History().Last(); op.Outcome != engine.OK || op.Value != "pear" {
		t.Errorf("got response %v %s, want ok pear", op.Outcome, op.Value)
	}
}

// Before encoding 12, a client kept its request through a crash.
func TestDurabilityOfARequestFollowsTheEdition(t *testing.T) {
	for encoding, want := range map[int]bool{11: true, 12: false} {
		w := enginetest.Setup{Encoding: encoding, Before: "call k1 request pear"}.World(t, pmmc.Protocol())
		before := w.Node("k1").Fields()[0]
		after := enginetest.Play(t, w, "crash k1").Node("k1").Fields()[0]
		if survives := after == before; before.Durable != want || survives != want {
			t.Errorf("encoding %d: got %+v, and %+v after a crash, want durable = %t", encoding, before, after, want)
		}
	}
}
