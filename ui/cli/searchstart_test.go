package cli

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// A search starts at the end of a recording, but at its start if --off changes the rules that it
// was recorded under.
func TestSearchStartInARecording(t *testing.T) {
	var text bytes.Buffer
	writeSampleRecording(t, &text)
	path := filepath.Join(t.TempDir(), "mine.synod")
	if err := os.WriteFile(path, text.Bytes(), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, x := range []struct {
		q    searchFlags
		step int
	}{{searchFlags{}, 3}, {searchFlags{off: []string{"persist-promise"}}, 0}, {searchFlags{off: []string{"persist-promise"}, at: "2"}, 2}, {searchFlags{at: "1"}, 1}} {
		g, err := (&app{}).loadSearchStart(path, &x.q)
		if err != nil {
			t.Fatal(err)
		}
		if g.at.Step != x.step || len(g.before) != x.step || g.world.Steps() != x.step {
			t.Errorf("%+v: start is at step %d after %d choices, want %d", x.q, g.at.Step, len(g.before), x.step)
		}
	}
}

// A goal may refer to state that the reductions omit, so goal searches run without them.
func TestGoalSearchUsesNoReductions(t *testing.T) {
	for goal, want := range map[string]int{`learnt("L1") != ""`: exitOK, `learnt("L2") != ""`: exitOK, `learnt("L2") == "pear"`: exitOK} {
		var out, errs bytes.Buffer
		if status := Main([]string{"check", "chosen-but-unknown", "--crashes", "0", "--goal", goal}, strings.NewReader(""), &out, &errs); status != want {
			t.Errorf("%s: status = %d, want %d\n%s%s", goal, status, want, &out, &errs)
		}
	}
}
