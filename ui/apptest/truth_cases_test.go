package apptest

import (
	"regexp"
	"strings"
	"testing"

	"synod/engine/script"
	"synod/presets"
	"synod/ui/tui"
)

// This file has single frames that must agree with their runs. Package readback checks random ones.

func startPausedCluster(t *testing.T, config string, simulation tui.Simulation) *program {
	return start(t, 80, 24, clusterOptions(t, config, Options{Play: &simulation})).press("space", "g")
}

func TestDropBringsNoOldRefusalBack(t *testing.T) {
	p := startPausedCluster(t, "paxos", tui.Simulation{Seed: 3})
	p.runCommands("call P2 propose fig", "deliver P2>A1", "call P1 propose pear", "deliver P1>A1").expect("1.P1 < 1.P2")
	p.runCommands("fire P1 retry", "deliver P1>A1", "drop A1>P1").expectNot("1.P1 < 1.P2")
}

func TestSequenceLabelOverprintsNoRefusal(t *testing.T) {
	p := openFile(t, 160, 45, "testdata/overprint.synod", Options{At: "20", Layout: "network"})
	p.press("tab").expect("(Prepare 1.S1)").expectNot(" romised")
}

func TestCountOfMessagesOverprintsNoPartOfAWord(t *testing.T) {
	p := startPausedCluster(t, "paxos acceptors=8", tui.Simulation{Seed: 1})
	p.runCommands("call P1 propose pear", "call P2 propose fig", "fire P1 retry", "fire P2 retry", "fire P1 retry").press("tab", "tab")

	halfWord := regexp.MustCompile(`(\d\.P?|\(\d?) … \d+ more`)
	for w := 80; w < 86; w++ {
		if got := halfWord.FindString(p.resize(w, 24).expect(" more").screenText()); got != "" {
			t.Errorf("%d columns: got %q, want whole words", w, got)
		}
	}
}

func TestPromiseQuorumEndsWithItsBallot(t *testing.T) {
	p := openFile(t, 80, 24, "testdata/old-quorum.synod", Options{At: "9", Layout: "network"})
	p.expect("promise quorum").stepTo(10).expectNot("promise quorum").stepTo(12).expectNot("promise quorum")
}

func TestIgnoredRepairIsNotSaidToApply(t *testing.T) {
	p := openFile(t, 80, 24, "testdata/ignored-repair.synod", Options{At: "14", Layout: "network"})
	p.expectWrapped("A offers tea to its own copy, but keeps its newer version, jam.")
}

func TestGetPromisesNothingOfItsCoordinator(t *testing.T) {
	p := startPausedCluster(t, "quorum", tui.Simulation{Seed: 1})
	p.runCommands("partition c1", "call c1 get lunch").expect("c1 asks").expectNot("will ask")
}

func TestDenialNamesItsCandidate(t *testing.T) {
	p := startPausedCluster(t, "raft servers=3", tui.Simulation{Seed: 1})
	p.runCommands("fire S1 election", "fire S2 election", "deliver S1>S2", "deliver S2>S1 vote").expect("S1 denies S2 its vote in term 1.")
}

func TestCommitGivesTheTermAsAReason(t *testing.T) {
	startPausedCluster(t, "raft servers=3", tui.Simulation{Seed: 1}).pressUntil("right", "later leader").expect("in its term")
}

func TestWriteLostToAClockGivesBothTimestamps(t *testing.T) {
	p := startPausedCluster(t, "quorum versions=lww", tui.Simulation{Seed: 1})
	p.runCommands("clock A +300").expect("by 300 ticks")
	p.runCommands("call c1 put hat oak via A").pressUntil("right", "→ ok")
	p.runCommands("call c1 put hat elm via B").pressUntil("right", "violated").expect("A's clock was ahead of B's, so oak (t=", "beats elm (t=")
}

func TestLocalViewFollowsAllRolesOfACard(t *testing.T) {
	p := startPausedCluster(t, "multi-paxos", tui.Simulation{Seed: 1, Clients: true}).repeat(10, "right")
	voted := p.step()
	p.press("f").expect("Only what S2 knows").press("f")
	p.clickNode("S2").press("esc", "f").expect("S2 accepts").expectNot("not involved").press("f")

	if got := p.clickNode("S2").press("esc", "{").expectNot("did nothing").step(); got >= voted {
		t.Errorf("got step %d, want S2's promise before step %d", got, voted)
	}
	if got := p.press("}").step(); got != voted {
		t.Errorf("got step %d, want S2's vote at step %d", got, voted)
	}
}

func TestPutReturnsOkAmongTheOperations(t *testing.T) {
	p := startPausedCluster(t, "quorum", tui.Simulation{Seed: 1}).runCommands("call c1 put lunch pear via C")
	p.pressUntil("right", "→ ok").press("I").expect("via C returns ok").expectNot("returns pear")
}

func TestComparisonFindsAValueInsideACommand(t *testing.T) {
	p := openPresetWith(t, 100, 30, "raft-basic", Options{Layout: "network"}).compareWith("log-basic")
	p.press("G").expect("answer:", "fig ★").expectNot("No node has")
}

func TestASCIISpellsComparisons(t *testing.T) {
	race, _ := presets.Find("same-epoch-race")
	start(t, 80, 24, Options{Open: race.Script, At: "16", Layout: "network", ASCII: true, NoRecord: true}).expect("epoch 2 <= 2")

	for indent := 56; indent < 80; indent += 2 { // the signs pass the end of the line
		note := strings.Repeat("x", indent) + " a ≤ b ≥ c ≠ d end"
		s, err := script.Parse("note.synod", []byte("synod: 1\nprotocol: paxos\n---\n> "+note+"\ncall P1 propose pear\n"))
		if err != nil {
			t.Fatal(err)
		}
		start(t, 80, 24, Options{Open: s, Layout: "network", ASCII: true, NoRecord: true}).expect(" <=", " >=", " c != d", " end")
	}
}
