package apptest

import (
	"regexp"
	"slices"
	"strings"
	"testing"
)

// twoBallots chooses oak on A2 and A3. Then P2 asks A1 and A3, and adopts it.
const twoBallots = `synod: 1
protocol: paxos
menu: {crashes: any}
---
call P1 propose oak
deliver P1>A2
deliver P1>A3
deliver A2>P1
deliver A3>P1
deliver P1>A2 accept
deliver P1>A3 accept
> Oak is chosen.
call P2 propose elm
deliver P2>A1
deliver P2>A3
deliver A1>P2
deliver A3>P2
deliver P2>A1 accept
deliver P2>A3 accept
`

func TestLostDiskInALectureLeadsToASecondChosenValue(t *testing.T) {
	bareLabel := regexp.MustCompile(`(^|[^(])P[12][abc]\b|‘P2’`)
	for _, faults := range [][]string{
		{"crash A3 lose=disk"},
		{"crash A3 lose=disk", "crash L1"},
		{"crash A3 lose=disk", "crash A2 lose=disk"},
	} {
		p := present(t, 80, 24, entryOf(t, "own", twoBallots)).stepTo(7).runCommands(faults...)
		frames := p.clickThrough()
		for _, want := range []string{"accepts elm", "a conflicting proposal (P2b)", ": agreement is violated."} {
			if !slices.ContainsFunc(frames, func(frame string) bool { return strings.Contains(frame, want) }) {
				t.Errorf("%v: no frame has %q:\n%s", faults, want, strings.Join(frames, "\n\n"))
			}
		}
		for _, frame := range frames {
			if strings.Contains(frame, "Either way") || bareLabel.MatchString(frame) {
				t.Errorf("%v: want neither “Either way” nor a bare label, got %s", faults, frame)
			}
		}
	}
}

func TestPlainCrashInALectureStaysDown(t *testing.T) {
	p := present(t, 80, 24, entryOf(t, "own", twoBallots)).stepTo(7).runCommands("crash A3")
	if all := strings.Join(p.clickThrough(), "\n"); strings.Contains(all, "A3 is back") || !strings.Contains(all, "Either way, oak is chosen") {
		t.Errorf("want A3 to stay down, and oak to be chosen either way, got:\n%s", all)
	}
}
