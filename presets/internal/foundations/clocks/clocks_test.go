package clocks

import (
	"testing"

	"synod/engine/enginetest"
	"synod/engine/explore/exploretest"
)

const someCalls = "A send B, A local, B send C, C send A"

func TestTranscripts(t *testing.T) { enginetest.Transcripts(t, Protocol(), "testdata") }

func TestProtocolKeepsTheEnginesAssumptions(t *testing.T) {
	enginetest.Check(t, Protocol(), enginetest.Setup{Calls: someCalls})
}

func TestClockConditionNeedsTheMaximum(t *testing.T) {
	exploretest.Table{Protocol: Protocol(), Setup: enginetest.Setup{Calls: someCalls}, Rows: []exploretest.Row{
		{Name: "all rules", Property: "CLOCK", Worlds: 673},
		{Off: "take-maximum", Property: "CLOCK", Length: 2},
	}}.Run(t)
}
