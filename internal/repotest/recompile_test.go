package repotest

import (
	"os/exec"
	"strings"
	"testing"
)

// If a package has tests inside it, every package between it and its external tests is compiled a second time.
func TestNoTestBinaryRecompilesManyPackages(t *testing.T) {
	const limit = 5
	out, err := exec.Command("go", "list", "-test", "-deps", "-f", "{{if .ForTest}}{{.ForTest}} {{.ImportPath}}{{end}}", "./...").Output()
	if err != nil {
		t.Fatalf("go list: %v", err)
	}

	recompiled := map[string][]string{}
	for line := range strings.Lines(string(out)) {
		fields := strings.Fields(line)
		tested, pkg := fields[0], fields[1]
		if strings.TrimSuffix(pkg, "_test") != tested {
			recompiled[tested] = append(recompiled[tested], pkg)
		}
	}
	for tested, others := range recompiled {
		if len(others) > limit {
			t.Errorf("the tests of %s recompile %d other packages, want at most %d: %v", tested, len(others), limit, others)
		}
	}
}
