//go:build unix

package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestOnlyTheAnimationOfAWholeRecordingHasAnIntroductionAndAClosing(t *testing.T) {
	path := filepath.Join(t.TempDir(), "mine.synod")
	recording := "synod: 1\nprotocol: paxos\nmenu: {crashes: any}\nencoding: 9\n---\nyou crash A1\n"
	if err := os.WriteFile(path, []byte(recording), 0o600); err != nil {
		t.Fatal(err)
	}

	for flag, want := range map[string]bool{"--theme=dark": true, "--steps=0..": false, "--no-hold": false, "--speed=0.5": false} {
		cast, err := synodProcess(t, "export", path, "-f", "cast", flag).Output()
		if err != nil {
			t.Fatal(err)
		}
		for _, text := range []string{"the author crashed A1.", "Fault: A1 crashed."} {
			if got := strings.Contains(string(cast), text); got != want {
				t.Errorf("with %s, the cast has %q = %v, want %v", flag, text, got, want)
			}
		}
	}
}
