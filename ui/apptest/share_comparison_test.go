package apptest

import (
	"path/filepath"
	"strings"
	"testing"

	"synod/ui/tui"
)

func TestExportFromAComparisonHasTheOtherRun(t *testing.T) {
	for _, c := range []struct{ scenario, beside, want string }{
		{"promise-lost", "+persist-promise", "Other run: A2 does not accept pear"},
		{"stale-read", "r=3", "Other run: C counts B&#39;s reply for c2&#39;s get: 3 of 3."},
	} {
		path := filepath.Join(t.TempDir(), "both.html")
		p := openPresetWith(t, 80, 24, c.scenario, Options{Beside: &tui.Beside{Words: c.beside}})
		p.press("ctrl+x", "h").typeText(path).pressAndWait("enter")
		if !strings.Contains(readFile(t, path), c.want) {
			t.Errorf("%s: got a page without %q", c.scenario, c.want)
		}
	}
}
