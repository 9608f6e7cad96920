package clocks_test

import (
	"testing"

	"synod/engine/enginetest"
	"synod/engine/explore/exploretest"
	"synod/presets/internal/foundations/clocks"
)

const someCalls = "A send B, A local, B send C, C send A"

func TestTranscripts(t *testing.T) { enginetest.Transcripts(t, clocks.Protocol(), "testdata") }

func TestProtocolKeepsTheEnginesAssumptions(t *testing.T) {
	enginetest.Check(t, clocks.Protocol(), enginetest.Setup{Calls: someCalls})
}

func TestClockConditionNeedsTheMaximum(t *testing.T) {
	exploretest.Table{Protocol: clocks.Protocol(), Setup: enginetest.Setup{Calls: someCalls}, Rows: []exploretest.Row{
		{Name: "all rules", Property: "CLOCK", Worlds: 673},
		{Off: "take-maximum", Property: "CLOCK", Length: 2},
	}}.Run(t)
}
