package runscreen

import (
	"strings"
	"testing"

	"synod/engine"
	"synod/ui/internal/session"
)

var (
	atEnd       = with(func(in *situation) { in.run.PlayTo(session.AtEnd) })
	onLastPage  = with(func(in *situation) { in.run.View.Page = planScreen(in).pages - 1 })
	onRecording = with(func(in *situation) { in.isOnRecording = true })
	running     = with(func(in *situation) { in.run.Running = true })
)

// afterDelay delays the first message in flight.
func afterDelay(t *testing.T, in *situation) {
	if err := in.run.Delay(in.run.View.World.Flight()[0].Choice(engine.DeliverMsg)); err != nil {
		t.Fatal(err)
	}
}

func TestAdviseSuggestsTheMostUsefulKeys(t *testing.T) {
	type changes = []change
	const scenario, cluster = "basic-paxos", "paxos"
	started := afterSteps(3)
	inPlaylist := with(func(in *situation) { in.hasNextScene = true })
	onFoundRun := with(func(in *situation) { in.onFoundRun = true })
	atViewersEnd := with(func(in *situation) { in.isAtViewersEnd = true })
	beforeClosing := with(func(in *situation) { in.isClosingNext = true })

	for _, c := range []struct {
		name, config string
		changes      changes
		keys         string // their labels
		offersCure   bool
	}{
		{"an ordinary step", scenario, changes{started}, "", false},
		{"a text with a further page", scenario, nil, "→", false},
		{"its last page", scenario, changes{onLastPage}, "", false},
		{"an open question has its own keys", scenario, changes{afterSteps(6)}, "", false},
		{"a local view", scenario, changes{started, inLocalView}, "↓, f", false},
		{"a selected step", scenario, changes{started, selecting}, "enter, ↓, esc", false},

		{"the end", scenario, changes{atEnd, onLastPage}, "g, y, q", false},
		{"the end in a playlist", scenario, changes{atEnd, inPlaylist, onLastPage}, "g, ), y", false},
		{"the end of a counterexample", scenario, changes{atEnd, onFoundRun, onLastPage}, "home, r, y", false},
		{"the end of a recording", scenario, changes{started, onRecording, atViewersEnd}, "g, q", false},
		{"with a closing to come", scenario, changes{started, onRecording, atViewersEnd, beforeClosing}, "→, g", false},

		{"a what-if begins", scenario, changes{started, afterFaults("crash A3")}, "→, backspace, B", false},
		{"a fault", cluster, changes{started, afterFaults("crash A3")}, "backspace, B", false},
		{"a step later", cluster, changes{started, afterFaults("crash A3"), afterSteps(1)}, "", false},
		{"a delay", cluster, changes{started, afterDelay}, "#, backspace, B", false},
		{"a majority is down", cluster, changes{started, afterFaults("crash A2; crash A3")}, "x, backspace, B", true},
		{"no side has a majority", cluster, changes{started, afterFaults("partition A1 | A2 | A3")}, "&, backspace, B", true},
		{"both must be repaired", cluster, changes{started, afterFaults("crash A2; crash A3; partition A1 | A2 | A3")}, "&, x, backspace, B", true},
		{"a running cluster that is blocked", cluster, changes{started, afterFaults("crash A2; crash A3"), running}, "x, backspace, B, !", true},

		{"the editor allows no repair", cluster, changes{started, afterFaults("crash A2; crash A3"), editing}, "", false},
		{"a challenge gives none away", cluster, changes{started, afterFaults("crash A2; crash A3"), inChallenge}, "", false},
		{"a viewer repairs nothing", cluster, changes{started, afterFaults("crash A2; crash A3"), onRecording}, "", false},
	} {
		t.Run(c.name, func(t *testing.T) {
			in := situationAfter(t, c.config, c.changes...)
			advice := planScreen(in).advise(in)
			var labels []string
			for _, key := range advice.keys {
				labels = append(labels, key.Label)
			}
			if got := strings.Join(labels, ", "); got != c.keys || advice.offersCure != c.offersCure {
				t.Errorf("got the keys %q and cure = %t, want %q and %t: %+v", got, advice.offersCure, c.keys, c.offersCure, advice.keys)
			}
		})
	}
}
