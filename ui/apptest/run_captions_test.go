package apptest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"synod/engine/script"
	"synod/ui/internal/narrate"
	"synod/ui/tui"
)

// These tests check that the caption, the rule card and the text search tell the same story.

const (
	deposedLeader = `protocol: raft
---
fire S1 election
until leader() == "S1" and flight() == 0
partition S1 c1 | S2 S3
call c1 append red via S1
deliver c1>S1
fire S2 election
until leader() == "S2"
deliver all
deliver all
drop all
heal
fire S2 beat
deliver S2>S1
`
	readOfUnknownPut = `protocol: quorum
start:
  - A holds k old [1 0 0]
  - B holds k old [1 0 0]
  - c1 saw k [1 0 0]
---
call c1 put k new via A
deliver c1>A
drop all
fire A timeout
deliver all
call c2 get k via A
until outcome("c2.1") == "ok"
drop all
crash A
call c1 get k via B
until outcome("c1.2") == "ok"
`
)

func openOwnScript(t *testing.T, text string) *program {
	t.Helper()
	file := filepath.Join(t.TempDir(), "own.synod")
	if err := os.WriteFile(file, []byte("synod: 1\n"+text), 0o600); err != nil {
		t.Fatal(err)
	}
	return openFile(t, 80, 24, file, Options{})
}

func TestFindSearchesCaptionsAhead(t *testing.T) {
	p := openOwnScript(t, deposedLeader)
	p.press("/").submit("no such thing").expect("No step contains that.")
	if got := len(p.session().Timeline.Line()) - 1; got != 0 {
		t.Errorf("a search without a match played %d steps, want 0", got)
	}

	p.press("/").submit("are healed").expect("All links are healed.")
	p.press("/").submit("overwrites").expect("S1 steps down: it has seen term 2.", "S1 overwrites")
	p.press("y").expect("S1 steps down: it has seen term 2.", "no longer leads")
}

func TestFindStopsAtLessonQuestion(t *testing.T) {
	p := openLessonInPanes(t, 120, 40, "L4", Options{})
	p.press("/").submit("must propose").expect("No step contains that.")
}

func TestSurprisingReadsArePointedOut(t *testing.T) {
	p := openOwnScript(t, readOfUnknownPut)
	p.press("/").submit("never acknowledged").expect("c2 reads new, although", "not rolled back")
	p.press("esc", "G").expect("The read goes back in time: c1 gets old after c2 got new.", "had not succeeded")
	if got := narrate.Violations(p.session().Timeline.Cursor()); got != nil {
		t.Errorf("violated properties = %v, want none", got)
	}

	if got := p.session().Inquiry.FindEffectOfRule("tombstones", p.session().Timeline.Cursor()).At; got != 0 {
		t.Errorf("tombstones change step %d of a run without a delete, want none", got)
	}
}

func TestValueDoesNotRenameNode(t *testing.T) {
	p := openOwnScript(t, "protocol: quorum\nnames: {dev1: A, dev2: B, dev3: C}\n---\ncall c1 put owner dev2 via A\ndeliver c1>A\ncrash C\n")
	p.press("G").expect("1 can arrive (B)")
}

func TestLetterNamesSurviveStartingOver(t *testing.T) {
	own, err := script.Parse("own.synod", []byte("synod: 1\n"+readOfUnknownPut))
	if err != nil {
		t.Fatal(err)
	}
	own.Head.Config.PlayNames = true

	p := start(t, 80, 24, Options{Open: own, Name: "own", NoRecord: true})
	p.press("right").expect("c1 asks A to set k").press("m").submit("here")
	p.press("R", "right").expect("c1 asks A to set k")

	if text := p.session().Journal.Text(); strings.Contains(text, "names:") || !strings.Contains(text, "via dev1") {
		t.Errorf("got the recording\n%s\nwant IDs and no names", text)
	}
}

func TestPartitionSaysWhomItReallyAffects(t *testing.T) {
	experiment(t, "quorum r=1 w=1", tui.Simulation{Seed: 1}, func(p *program) {
		p.press("space").runCommands("partition B C").expectWrapped("No client reaches B or C.")
		p.runCommands("heal", "crash B", "partition B").expectWrapped("so it changes nothing yet.")
	})
	experiment(t, "raft", tui.Simulation{Seed: 3}, func(p *program) {
		p.press("space").stepUntilIdle().runCommands("partition c1")
		p.expectWrapped("c1 is cut off from the leader. The leader " + string(p.leader()))
	})
}
