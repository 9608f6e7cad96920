package link_test

import (
	"cmp"
	"os"
	"slices"
	"strings"
	"testing"

	"synod/engine/script"
	"synod/ui/link"
)

func TestReleasedLinksStillDecode(t *testing.T) {
	checkReleasedLinks(t, "2026-12-25", "basic-paxos", "raft-figure-8", "concurrent-siblings")
	checkReleasedLinks(t, "2026-12-26", "play-paxos", "play-quorum")
	checkReleasedLinks(t, "2026-12-26b", "play-paxos", "trimmed-with-notes")
	checkReleasedLinks(t, "2026-12-29", "whatif-crash", "paxos-delay-release", "store-queued-request")
}

// checkReleasedLinks compares a release's links with the recordings that it exported them from.
func checkReleasedLinks(t *testing.T, release string, recordings ...string) {
	text, err := os.ReadFile("testdata/" + release + ".txt")
	if err != nil {
		t.Fatal(err)
	}
	links := strings.Fields(string(text))
	for i, name := range recordings {
		src, err := os.ReadFile("../../presets/testdata/recordings/" + release + "/" + name + ".synod")
		if err != nil {
			t.Fatal(err)
		}
		want, err := script.Parse(name, src)
		if err != nil {
			t.Fatal(err)
		}
		_, fragment, _ := strings.Cut(links[i], "#")
		fragment, _, _ = strings.Cut(fragment, "@") // the step to open at
		got, err := link.Read(fragment)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		steps := stepLines(want)
		steps = steps[:cmp.Or(want.Head.End, len(steps))] // a link ends with the trim
		if !slices.Equal(stepLines(got), steps) {
			t.Errorf("%s: steps = %q, want %q", name, stepLines(got), steps)
		}
	}
}
