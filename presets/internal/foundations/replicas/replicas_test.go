package replicas_test

import (
	"testing"

	"synod/engine/enginetest"
	"synod/engine/explore/exploretest"
	"synod/presets/internal/foundations/replicas"
)

const (
	twoWriters = "P1 write x 1, P1 read y, P2 write y 1, P2 read x"
	chain      = "P1 write x 1, P2 write y 1, P2 read x, P3 read y, P3 read x"
)

func TestTranscripts(t *testing.T) { enginetest.Transcripts(t, replicas.Protocol(), "testdata") }

func TestProtocolKeepsTheEnginesAssumptions(t *testing.T) {
	enginetest.Check(t, replicas.Protocol(), enginetest.Setup{Calls: chain}, enginetest.Setup{Calls: chain, Settings: "writes=local"})
}

func TestEachSettingHasExactlyItsModel(t *testing.T) {
	exploretest.Table{Protocol: replicas.Protocol(), Setup: enginetest.Setup{Calls: twoWriters}, Rows: []exploretest.Row{
		{Name: "primary", Settings: "processes=2", Property: "LIN", Worlds: 3089},
		{Off: "read-at-primary", Property: "LIN", Length: 4},
		{Name: "local reads", Settings: "processes=2", Off: "read-at-primary", Property: "SEQUENTIAL", Worlds: 1243},
		{Name: "local writes, sequential", Settings: "writes=local", Property: "SEQUENTIAL", Length: 4},
	}}.Run(t)
	exploretest.Table{Protocol: replicas.Protocol(), Setup: enginetest.Setup{Settings: "writes=local", Calls: chain, Promised: "CAUSAL"}, Rows: []exploretest.Row{
		{Name: "local writes, causal", Property: "CAUSAL", Worlds: 8537},
		{Off: "wait-for-causes", Property: "CAUSAL", Length: 7},
	}}.Run(t)
}
