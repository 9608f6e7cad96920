package whatif_test

import (
	"strings"
	"testing"
	"time"

	"synod/presets"
	"synod/ui/internal/session"
)

func TestVerdictOnLostVotesAndFailedReads(t *testing.T) {
	const choose, forgetAll = "call P1 propose oak; ", "crash A1; restart A1; crash A2; restart A2; crash A3; restart A3"
	for _, c := range []struct{ protocol, settings, lines, want, unwanted string }{
		{"paxos", "", choose + "crash A1 lose=disk; restart A1; crash A3 lose=disk", "can miss it and choose a second value.", "choice. Fault"},
		{"paxos", "-persist-vote", choose + forgetAll, "so a second value can be chosen.", "is enough"},
		{"paxos", "-persist-vote", choose + "crash A1; restart A1", "oak is chosen", "second value"},
		{"quorum", "", "crash dev2; crash dev3; call c1 get door via dev1", "R = 2", "W = 2"},
	} {
		s, err := session.OpenFreePlay(c.protocol, c.settings, 1, presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		s.Sim.Clients = false
		for line := range strings.SplitSeq(c.lines, "; ") {
			s.Execute(line)
			s.Elapse(20 * time.Second)
		}

		verdict := s.Inquiry.CompareWithoutFaults()
		if got := verdict.Headline + " " + verdict.Reason; !strings.Contains(got, c.want) || strings.Contains(got, c.unwanted) {
			t.Errorf("%s: got %q, want %q and no %q", c.lines, got, c.want, c.unwanted)
		}
	}
}
