package cli

import (
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/explore"
	"synod/engine/script"
	"synod/ui/internal/text/textwidth"
)

func TestTerminalGetsCounterexampleInSentences(t *testing.T) {
	const trace = `synod: 1
protocol: quorum
params: r=1 w=1
---
call c1 put x pear via dev1
deliver c1>dev1
deliver dev1>c1
call c2 get x via dev3
deliver c2>dev3
deliver dev3>c2
`
	s, err := script.Parse("trace", []byte(trace))
	if err != nil {
		t.Fatal(err)
	}
	const found = 5 // the first step precedes the search
	outcome := &searchOutcome{trace: s, run: make([]engine.Choice, found)}

	const width = 60
	var lines []string
	for _, line := range formatRun(&explore.Report{Trace: outcome.run}, narrateRun(outcome).describeSteps()) {
		lines = append(lines, wrapLine(line, width)...)
	}
	text := strings.Join(lines, "\n")
	if !strings.HasPrefix(text, "   1  A creates") || !strings.Contains(text, "stale read") || strings.Contains(text, "dev") {
		t.Errorf("want sentences from A's write to the stale read, without IDs; got:\n%s", text)
	}
	if slices.ContainsFunc(lines, func(line string) bool { return textwidth.Cells(line) > width }) {
		t.Errorf("want at most %d columns; got:\n%s", width, text)
	}
}
