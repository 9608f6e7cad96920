package history

import (
	"strings"
	"testing"
)

func TestEveryFaultLeavesItsMarkInTheBallots(t *testing.T) {
	const promised = "call P1 propose pear; deliver P1>A1; "
	const reported = chosenByTwo + "call P2 propose fig; deliver P2>A1; "
	for _, c := range []struct{ header, steps, want string }{
		{"", promised, "A1 promised (reply in flight)"},
		{"", promised + "drop P1>A2", "A2 ⊘ Prepare lost"},
		{"", promised + "drop A1>P1", "A1 promised (⊘ reply lost)"},
		{"", promised + "partition P1", "A1 promised (reply cut off) A2 Prepare cut off"},
		{"", promised + "crash P1; restart P1", "▼ P1 crashed"},
		{"network: fifo\n", promised + "crash A1", "promised (⊘ reply lost)"},
		{"", chosenByTwo + "drop A1>P1", "accepted pear (⊘ reply lost)"},
		{"", chosenByTwo + "drop A1>L1", "Lost: Accepted from A1 to L1."},
		{"", reported + "drop A1>P2; until flight() == 0", "⊘ report of pear lost"},
	} {
		line := playScript(t, "synod: 1\nprotocol: paxos\n"+c.header+"---\n"+strings.ReplaceAll(c.steps, "; ", "\n"))
		expect(t, draw(View{At: last(line)}), c.want)
	}
}

func TestCellSeparatesAReportFromTheFateOfTheAccept(t *testing.T) {
	const steps = chosenByTwo + "call P2 propose fig; deliver P2>A1; deliver P2>A2; deliver A1>P2; deliver A2>P2; crash A1; drop P2>A1"
	line := playScript(t, "synod: 1\nprotocol: paxos\n---\n"+strings.ReplaceAll(steps, "; ", "\n"))
	expect(t, drawIn(View{At: last(line)}, 39, 13), "has pear, was down")
}

func TestArrowGoesAroundTheCellsInItsWay(t *testing.T) {
	v := View{At: playPreset(t, "five-servers-livelock")[40]}
	expect(t, draw(v), "s1 X ━┓ ⊘ lost ┏▶┏━ reports X", "!lost ━", "!lost ─")
	expect(t, drawIn(v, 80, 10), "reports X", "!▶")
}

func TestNarrowTableKeepsBothChosenValues(t *testing.T) {
	for _, name := range []string{"promise-lost", "disk-replaced"} {
		picture := drawIn(View{At: last(playPreset(t, name))}, 39, 13)
		expect(t, picture, "★ chosen ★ chosen", "!2nd")
	}
}

func TestCellKeepsThePromiseOfAnAcceptorThatMissedTheAccept(t *testing.T) {
	const steps = "call P1 propose fig; deliver P1>A1; deliver P1>A2; deliver A1>P1; deliver A2>P1; crash A1; drop P1>A1"
	line := playScript(t, "synod: 1\nprotocol: paxos\n---\n"+strings.ReplaceAll(steps, "; ", "\n"))
	expect(t, drawIn(View{At: last(line)}, 30, 13), "promised, was down")
}
