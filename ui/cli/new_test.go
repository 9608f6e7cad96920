package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// synod new writes a complete module and never overwrites one.
func TestNewWritesModule(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "register")
	if output := mustRun(t, "new", dir, "--source", "../.."); !strings.Contains(output, "go run .") {
		t.Errorf("output = %q, want the next step", output)
	}
	for name, want := range map[string]string{"go.mod": "module register\n", "protocol.go": "package main\n", "README.md": "go run .", "main.go": "protocol := Register()", "main_test.go": "enginetest.Check", "failover.synod": "protocol: register"} {
		if text, err := os.ReadFile(filepath.Join(dir, name)); err != nil || !strings.Contains(string(text), want) {
			t.Errorf("%s lacks %q (error: %v)", name, want, err)
		}
	}
	for _, args := range [][]string{{"new", dir, "--source", "../.."}, {"new", "synod"}, {"new", "x", "--source", t.TempDir()}} {
		var out, errs strings.Builder
		if status := Main(args, nil, &out, &errs); status != exitUsage || strings.Count(errs.String(), "\n") != 1 {
			t.Errorf("%v: got status %d and %q, want 2 and one line", args, status, &errs)
		}
	}
}
