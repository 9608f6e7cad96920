package apptest

import (
	"testing"

	"synod/internal/testenv"
)

func TestLongValueLeavesALogItsSidePane(t *testing.T) {
	for _, c := range []struct{ config, request string }{
		{"multi-paxos", "call c1 put city Berlin"},
		{"raft", "call c1 append strawberry-jam"},
	} {
		for _, size := range [][2]int{{160, 36}, {160, 40}, {160, 45}, {180, 50}} {
			p := start(t, size[0], size[1], clusterOptions(t, c.config, manualClients())).press("space")
			wantX, wantY := p.locate("─ Sequence")
			if x, y := p.runCommands(c.request).locate("─ Sequence"); x != wantX || y != wantY {
				t.Errorf("%s at %v: got the sequence diagram at %d,%d, want it still at %d,%d", c.request, size, x, y, wantX, wantY)
			}
		}
	}
}

func TestLearnersLinkHasAValueWholeOrNotAtAll(t *testing.T) {
	for _, value := range testenv.Sample(t, []string{"lychee", "tiramisu"}, 2) {
		p := start(t, 120, 35, clusterOptions(t, "paxos", manualClients())).press("space").runCommands("call P1 propose " + value)
		for range 16 {
			p.press("right").expectNot(value[:3]+"…", value[:5]+"…")
		}
		p.expect("learned " + value)
	}
}
