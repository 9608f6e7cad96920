package apptest

import (
	"strings"
	"testing"

	"synod/engine"
	"synod/ui/internal/narrate"
	"synod/ui/tui"
)

func TestTypedRequestsFindTheNewLeaderOfAGroup(t *testing.T) {
	for system, leader := range map[string]string{"kafka": "R1", "hdfs": "DN1", "gfs": "CS1"} {
		p := start(t, 80, 24, clusterOptions(t, system, Options{Play: &tui.Simulation{Seed: 3}})).press("space", "g")
		p.runCommands("call c1 append plum", "step 40", "crash "+leader, "step 300")

		for _, request := range []string{"call c1 append kiwi", "call c1 read"} {
			p.runCommands(request, "step 80")
			if ops := p.session().Timeline.Cursor().World.History().Ops(); ops[len(ops)-1].Outcome != engine.OK {
				t.Errorf("%s: %q has not succeeded after the failover:\n%s", system, request, p.screenText())
			}
		}

		// A request that goes to the old leader, as it does in a pipe, is told the way out.
		p.runCommands("call c2 read via "+leader, "fire c2 timeout")
		if why := narrate.Tell(p.session().Timeline.Cursor()).Why; !strings.Contains(why, "finds out with the request locate") {
			t.Errorf("%s: got the reason %q, want it to name locate", system, why)
		}
	}
}

func TestResponseAfterARetryCreditsNoServer(t *testing.T) {
	const leads = "fire S2 lead\nuntil flight() == 0\ncall c1 put x tea via S2\nuntil flight() == 0\n"
	const retries = "call c1 put x fig via S1\nfire c1 retry\nuntil flight() == 0\n"
	end := wordRuns[5].open(t, defaultWords, leads+retries).press("G").session().Timeline.Cursor()

	var responses []string
	for p := end; p.Parent != nil; p = p.Parent {
		responses = append(responses, narrate.Outcomes(p.Parent.State(), p.State())...)
	}
	if got, want := strings.Join(responses, "; "), "c1's put(x, fig) returns ok; c1's put(x, tea) via S2 returns ok"; got != want {
		t.Errorf("responses = %q, want %q", got, want)
	}
}
