package apptest

import "testing"

func TestTreeKeepsThePresenterLayout(t *testing.T) {
	p := openPresetWith(t, 80, 24, "stale-read", Options{At: "3", Layout: "presenter"})
	for _, state := range []string{"opened", "closed"} {
		if !p.press("T").m.app.RunScreen.IsPresenting() {
			t.Fatalf("got another layout with the tree %s, want the presenter's:\n%s", state, p.screenText())
		}
	}
}
