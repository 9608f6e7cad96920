package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"synod/presets"
)

func TestOtherSizesDropOnlyBuiltInNarration(t *testing.T) {
	useEmptyHome(t)
	preset, _ := presets.Find("one-round")
	own := filepath.Join(t.TempDir(), "own.synod")
	if err := os.WriteFile(own, preset.Source, 0o600); err != nil {
		t.Fatal(err)
	}

	for _, c := range []struct {
		name, with string
		want       bool
	}{
		{"one-round", "acceptors=4", false},
		{"one-round", "quorum2=3", false},
		{"one-round", "acceptors=3", true},
		{"one-round", "nacks=on -check-promise", true},
		{"one-round", "learners=2 proposers=3", true},
		{own, "acceptors=4", true},
	} {
		_, output := runMain("run", c.name, "--with", c.with)
		if got := strings.Contains(output, "Two of three acceptors"); got != c.want {
			t.Errorf("%s --with %s: got narration %v, want %v", c.name, c.with, got, c.want)
		}
		if got := strings.Contains(output, "are left out"); got == c.want {
			t.Errorf("%s --with %s: got a notice %v, want %v", c.name, c.with, got, !c.want)
		}
	}
}
