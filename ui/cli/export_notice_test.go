//go:build unix

package cli

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestExportOfAnAnimationSaysHowLongItLasts(t *testing.T) {
	path := filepath.Join(t.TempDir(), "short.synod")
	if err := os.WriteFile(path, []byte("synod: 1\nprotocol: paxos\n---\ncall P1 propose pear\ndeliver all prepare\n"), 0o600); err != nil {
		t.Fatal(err)
	}

	cast, err := synodProcess(t, "export", path, "--size", "80x24", "-f", "cast").CombinedOutput()
	if err != nil {
		t.Fatal(err)
	}
	events := strings.Split(strings.TrimSpace(string(cast)), "\n")
	var seconds float64
	if _, err := fmt.Sscanf(events[len(events)-1], "[%f,", &seconds); err != nil {
		t.Fatalf("through a pipe, the output ends in %q, want the cast's last event", events[len(events)-1])
	}

	startInTerminal(t, "export", path, "--size 80x24 -o short.cast").readThrough(fmt.Sprintf("The animation lasts %.0f seconds.", seconds))
}
