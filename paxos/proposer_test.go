package paxos

import (
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
)

func TestRetryMovesToTheNamedRound(t *testing.T) {
	w := enginetest.Setup{Before: "call P1 propose pear 3\nfire P1 retry 7"}.World(t, Protocol())
	if p := w.Node("P1").(proposer); p.tried.String() != "7.P1" || p.clientValue != "pear" {
		t.Errorf("got ballot %s for %s, want 7.P1 for pear", p.tried, p.clientValue)
	}
	for line, want := range map[string]string{"fire P1 retry 7": "a round above 7", "fire P1 retry 1001": "from 1 to 1000"} {
		if _, _, err := w.Take(enginetest.Choice(t, line)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want a refusal with %q", line, err, want)
		}
	}
}

func TestStatusSaysWhoWaitsWithoutRetries(t *testing.T) {
	w := enginetest.Setup{Off: "retry"}.World(t, Protocol())
	for _, row := range []struct{ steps, want string }{
		{"call P1 propose pear\ndeliver P1>A1 prepare\ndeliver A1>P1 promise\ndrop P1>A2 prepare", "P1 waits for A2, A3"},
		{"drop P1>A3 prepare", "P1 waits for ever for A2, A3: it never retries"},
	} {
		w = enginetest.Play(t, w, row.steps)
		if !slices.ContainsFunc(w.Status(), func(s engine.Status) bool { return s.Text == row.want }) {
			t.Errorf("got the status %v, want %q", w.Status(), row.want)
		}
	}
	if got := w.Enabled(&engine.Menu{}, nil); len(got) > 0 {
		t.Errorf("got the steps %v, want none", got)
	}
}

func TestNotationShowsTheBallotsOfAFigure(t *testing.T) {
	for notation, want := range map[string]string{"dotted": "10.1 < 11.1 < 11.2", "10.P1:10,11.P2:11": "10 < 11.P1 < 11"} {
		w := enginetest.Setup{Settings: "notation=" + notation}.World(t, Protocol())
		if got := w.System().Protocol().Named("10.P1 < 11.P1 < 11.P2"); got != want {
			t.Errorf("%s: got %q, want %q", notation, got, want)
		}
	}
}

func TestLowerNackAfterAHigherOneIsIgnored(t *testing.T) {
	w := enginetest.Setup{Settings: "nacks=true proposers=3", Before: `
		call P1 propose pear
		call P2 propose fig 2
		call P3 propose tea 5
		deliver P3>A1
		deliver P2>A2
		deliver P1>A1
		deliver P1>A2
		deliver A1>P1
		deliver A2>P1
		fire P1 retry`}.World(t, Protocol())
	if got, want := w.Node("P1").(proposer).tried.String(), "6.P1"; got != want {
		t.Errorf("P1 retries with %s, want %s", got, want)
	}
}
