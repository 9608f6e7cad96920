//go:build unix

package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestExportOfALongRunSaysThatItHasBegunOnlyOnATerminal(t *testing.T) {
	path := filepath.Join(t.TempDir(), "long.synod")
	text := "synod: 1\nprotocol: paxos\n---\n" + strings.Repeat("crash A1\nrestart A1\n", longRunSteps/2)
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}

	startInTerminal(t, "export", path, "--steps 1..2 -o long.md").readThrough("Playing the 2,000 steps of long")

	output, err := synodProcess(t, "export", path, "--steps", "1..2", "-o", "long.md").CombinedOutput()
	if err != nil || len(output) > 0 {
		t.Errorf("through a pipe, got %q (%v), want no output", output, err)
	}
}
