package apptest

import (
	"strings"
	"testing"

	"synod/internal/testenv"
	"synod/ui/tui"
)

const untilQuiet = "until flight() == 0"

// missWrite lets C miss the put of a second value.
func missWrite(p *program) *program {
	return p.press("space").runCommands("call c1 put hat red via A", untilQuiet, "crash C", "call c1 put hat blue via A", untilQuiet)
}

// expectBehind checks how many cards say that they are behind.
func (p *program) expectBehind(want int) *program {
	p.t.Helper()
	picture := strings.Join(strings.Split(p.screenText(), "\n")[1:captionTop-1], "\n")
	if got := strings.Count(picture, "behind"); got != want {
		p.t.Fatalf("got %d replicas that are behind, want %d:\n%s", got, want, p.screenText())
	}
	return p
}

func TestReplicaLooksBehindUntilItIsRepaired(t *testing.T) {
	for _, config := range testenv.Sample(t, []string{"quorum", "quorum n=5 r=3 w=3", "quorum versions=lww"}, 3) {
		experiment(t, config, tui.Simulation{Seed: 1}, func(p *program) {
			missWrite(p).expect("down").expectBehind(0)
			p.runCommands("restart C").expectBehind(1)
			p.press("f", "3").expectBehind(0).press("esc").expectBehind(1) // C's local view

			p.runCommands("call c2 get hat via B", `until inflight("dev2", "dev3", "repairput")`).expectBehind(1)
			p.runCommands(untilQuiet).expectBehind(0)
		})
	}
}

func TestBehindDisplacesNoOtherWord(t *testing.T) {
	testenv.NeedLong(t, "it draws many frames")
	experiment(t, "quorum", tui.Simulation{Seed: 1}, func(p *program) {
		p.press("space").runCommands("call c1 put hat red via A", "call c2 put hat blue via B", untilQuiet)
		p.runCommands("crash C", "call c1 get hat via A", untilQuiet, "call c1 put hat green via A", untilQuiet, "restart C")
		p.expect("2 siblings").expectBehind(1)
	})

	for _, config := range []string{"quorum n=5 r=3 w=3", "quorum n=7 r=4 w=4"} {
		experiment(t, config, tui.Simulation{Seed: 1}, func(p *program) {
			p.press("space").runCommands("call c1 put hat red via A", untilQuiet, "crash C lose=disk", "restart C")
			p.expect("lost its disk").expectBehind(1)
		})
	}
}

func TestBehindNamesItsKeyAmongSeveral(t *testing.T) {
	experiment(t, "quorum", tui.Simulation{Seed: 1}, func(p *program) {
		missWrite(p).runCommands("restart C", "call c2 put bag oats via B", untilQuiet).expect("behind on hat")
	})
}

func TestReplicaWithAConcurrentVersionIsNotCalledBehind(t *testing.T) {
	testenv.NeedLong(t, "it draws many frames")
	for _, row := range []struct{ config, missedWrite, want string }{
		{"quorum", "put hat blue", "lacks blue"},
		{"quorum n=5 r=3 w=3", "put hat lavender", "lacks lavender"},
		{"quorum versions=vectors", "put hat blue", "lacks blue"},
		{"quorum", "put hat ultramarine-blue", "lacks a write"},
		{"quorum", "put hat red", "lacks a write"}, // C shows a red of its own
		{"quorum", "delete hat", "lacks a write"},
	} {
		experiment(t, row.config, tui.Simulation{Seed: 1}, func(p *program) {
			p.press("space").runCommands("call c1 put hat red via A", untilQuiet, "crash C")
			p.runCommands("call c2 "+row.missedWrite+" via B", untilQuiet, "restart C").expect(row.want).expectBehind(0)

			// A write that has seen both versions replaces C's.
			p.runCommands("crash C", "call c2 get hat via B", untilQuiet, "call c2 put hat green via B", untilQuiet, "restart C")
			p.expectBehind(1)
		})
	}
}

func TestOpenQuestionHidesWhoIsBehind(t *testing.T) {
	const lines = `protocol: quorum
menu: {drops: any}
---
call c1 put hat red via dev1
deliver c1>dev1
drop dev1>dev3
until flight() == 0
? Which replica has missed the write?
- dev2
+ dev3
`
	p := openOwnScript(t, lines).pressUntil("right", "Which replica").expectNot("behind")
	p.press("2").expect("behind")
}
