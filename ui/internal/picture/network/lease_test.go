package network_test

import (
	"strings"
	"testing"
)

func TestPrimaryIsShownUntilItsLeaseExpires(t *testing.T) {
	const gfs = "protocol: write-all\nlabels: gfs\n" +
		"params: {replication: push, on-failure: report, lease: 2, member-names: CS, authority-name: master}\n"
	const electCS2 = "\nfire master lost-CS1\ndeliver master>CS2 config"
	const renew = "\nfire CS1 heartbeat\ndeliver CS1>master\ndeliver master>CS1"

	for _, c := range []struct {
		name, off, steps string
		status           string
		crowns, expired  int
	}{
		{name: "valid", steps: "wait 1", status: "primary CS1", crowns: 1},
		{name: "expired", steps: "wait 2", status: "no primary", expired: 1},
		{name: "renewed", steps: "wait 2" + renew, status: "primary CS1", crowns: 1},
		{name: "replaced", steps: "wait 2" + electCS2, status: "primary CS2", crowns: 1, expired: 1},
		{name: "slow clock", steps: "clock master +2" + electCS2, status: "CS1 and CS2 act as primary", crowns: 2},
		{name: "ignored", off: "obey-lease", steps: "wait 2", status: "primary CS1", crowns: 1},
	} {
		t.Run(c.name, func(t *testing.T) {
			r := play(t, gfs+"off: ["+c.off+"]", c.steps)
			wantText(t, statusText(r.net, r.view()), c.status)

			screen := paint(r.net.Layout(r.view(), 120, 28), false).String()
			for text, want := range map[string]int{"♛": c.crowns, "lease expired": c.expired} {
				if got := strings.Count(screen, text); got != want {
					t.Errorf("got %q %d times, want %d:\n%s", text, got, want, screen)
				}
			}
		})
	}
}
