package apptest

import (
	"os"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/session"
	"synod/ui/internal/storage/recfile"
)

// continuedEnding is a recording whose author has come back to the first ending, and has gone on with it.
const continuedEnding = `synod: 1
protocol: paxos
encoding: 10
---
you call P1 propose pear
> Trunk1.
deliver P1>A1
> Anote2.
back 1
you crash A1
> Bnote2.
back a2
you crash A2
> Cnote4.
# the end of the recording
`

func TestSteppingTellsAContinuedEndingInOnePiece(t *testing.T) {
	undone := strings.Replace(continuedEnding, "> Trunk1.\n", "> Trunk1.\nyou crash A3\nundo 1\n", 1)
	for _, text := range []string{continuedEnding, strings.Replace(undone, "back a2", "back b2", 1)} {
		for _, layout := range []string{"", "presenter"} {
			for _, keys := range []string{"", `" esc`, `" x enter`, "_ esc"} {
				p := openEndings(t, text, layout).pressUntil("right", "Trunk1").press(strings.Fields(keys)...)
				if got, want := p.readOn(), strings.Fields("Trunk1 Anote2 Cnote4"); !slices.Equal(want, got) {
					t.Errorf("layout %q, after %q: got %v, want %v in\n%s", layout, keys, got, want, text)
				}
				p.pressUntil("right", "Bnote2").press("left", "right").expect("Bnote2")
			}
		}
	}
}

func TestPresenterSeesTheConclusionLastAfterStartingAgain(t *testing.T) {
	p := openEndings(t, notedEndings+"back a2\n> Echo.\n", "presenter").pressUntil("pgdown", "Echo.").press("g")
	for _, note := range []string{"Bravo.", "Delta."} {
		for n := 0; n < 10 && !strings.Contains(p.screenText(), note); n++ {
			p.press("right").expectNot("Echo.")
		}
		p.expect(note)
	}
	p.pressUntil("right", "Echo.")
}

func TestSteppingStopsWhereAScriptEndsAlongAnEarlierLine(t *testing.T) {
	const text = "synod: 1\nprotocol: paxos\n---\ncrash A1\ncrash A2\ncrash A3\n> Alpha.\nback 3\n> Bravo.\ncrash A1\ncrash A2\n> Echo.\n"
	for _, layout := range []string{"presenter", ""} {
		p := openEndings(t, text, layout)
		for range 2 {
			p.pressUntil("right", "Alpha.").pressUntil("right", "Echo.")
			for range 4 {
				p.press("right").expectAtStep(2).expect("Echo.")
			}
			p.press("g")
		}
	}
}

func TestPresenterWhoRestartsAtTheFirstRewindGetsTheFirstEnding(t *testing.T) {
	p := openEndings(t, filesWithThreeEndings()["written"], "presenter").pressUntil("right", "Bnote2").press("g", "pgdown")
	if got := p.readOn(); !slices.Equal(got, notesOfEndings) {
		t.Errorf("got %v, want %v", got, notesOfEndings)
	}
}

func TestViewerWhoRestartsAtTheFirstRewindGetsTheFirstEnding(t *testing.T) {
	p := openEndings(t, filesWithThreeEndings()["recorded"], "").pressUntil("right", "Bnote2").press("g", "pgdown", "right", "right", "pgdown", "g", "g", "pgup")
	if got := p.readOn(); !slices.Equal(got, notesOfEndings) {
		t.Errorf("got %v, want %v", got, notesOfEndings)
	}
}

func TestPageDownPlaysEveryEndingAfterThePresentersDetour(t *testing.T) {
	const text = "synod: 1\nprotocol: paxos\n---\n> Alpha.\ncrash A1\n> Bravo.\nback 1\n> Charlie.\ncrash A2\n> Delta.\n"
	for _, detour := range []func(*program){
		func(p *program) { p.runCommands("crash A3") },
		func(p *program) { p.press("[", "]") },
	} {
		p := openEndings(t, text, "presenter").pressUntil("pgdown", "Delta.")
		detour(p)
		p.press("g").expect("Alpha.").pressUntil("pgdown", "Bravo.").pressUntil("pgdown", "Delta.")
	}
}

func TestPageDownPlaysEveryEndingOfATrimmedLectureAfterAPick(t *testing.T) {
	text := strings.Replace(filesWithThreeEndings()["trimmed"], "begin: 1", "begin: 2", 1)
	for _, picks := range []string{"]", "] ]"} {
		p := openEndings(t, text, "presenter").press(strings.Fields(picks)...).press("g").expectAtStep(2)
		p.pressUntil("pgdown", "Anote4").pressUntil("pgdown", "Bnote4").pressUntil("pgdown", "Cnote4")
	}
}

func TestEndingKeepsItsNumberAfterItsLastStep(t *testing.T) {
	p := openEndings(t, continuedEnding, "presenter").pressUntil("right", "Cnote4").press("esc").expect("ending 1")
	p.runCommands("deliver P1>A3").expect("ending 1").press("]").expect("Bnote2").expect("ending 2")
}

func TestReadingOnAfterANoteLeavesTheEndOfTheFileAlone(t *testing.T) {
	text := filesWithThreeEndings()["recorded"]
	edited := strings.Replace(text, "Trunk1.", "Trunk1. More.", 1)
	for _, key := range []string{"right", "pgdown"} {
		p := openEndings(t, text, "").pressUntil("right", "Trunk1").press(`"`).submit(" More.")
		p.pressUntil(key, "Bnote3").press("r", "enter")
		if got := readFile(t, "endings.synod"); got != edited {
			t.Errorf("with %s: got\n%s\nwant only the note changed", key, got)
		}

		p.runCommands("back a4").press("r", "enter")
		if got := readFile(t, "endings.synod"); !strings.Contains(got, "\nback a4\n") {
			t.Errorf("with %s: got\n%s\nwant it to end where the user has chosen to go", key, got)
		}
	}
}

func TestUndoingARepeatedEndingKeepsThePlayedOne(t *testing.T) {
	for _, added := range [][]string{nil, {"crash A3"}} {
		t.Chdir(t.TempDir())
		p := openPresetWith(t, 80, 24, "basic-paxos", Options{At: "2", NoRecord: true})
		p.runCommands("crash P1", "goto 2", "crash A2").press("r", "ctrl+u").submit("mine")
		before := readFile(t, "mine.synod")

		p = openSavedFile(t, "mine.synod").press(nextPage, "right", "right", `"`, "esc").runCommands("crash A2").runCommands(added...)
		for range 1 + len(added) {
			p.press("backspace").expect("Undone")
		}
		p.expectAtStep(2).press("right").expect("P1 crashes").press("r", "enter")

		reopened := openSavedFile(t, "mine.synod").session()
		reopened.PlayTo(session.AtEnd)
		want := map[int][]string{0: {"", ""}, 1: {"", "undone from step 4 on"}}[len(added)]
		for _, s := range []*session.Session{p.session(), reopened} {
			var got []string
			for _, b := range s.Timeline.Branches() {
				got = append(got, s.Journal.BranchStatus(b))
			}
			if !slices.Equal(got, want) {
				t.Errorf("with %v added: got the branches %q, want %q", added, got, want)
			}
		}
		if after, _ := os.ReadFile("mine.synod"); added == nil && string(after) != before {
			t.Errorf("got\n%s\nwant the file unchanged", after)
		}
	}
}

func TestRepeatingASavedFaultAddsNoStepToACopy(t *testing.T) {
	countSteps := func(s *script.Script) int { return len(recfile.OfKind(s.Entries, script.Choose)) }
	for protocol, fault := range map[string]string{"paxos": "A2", "multi-paxos": "S2", "quorum": "dev2"} {
		for _, keys := range []string{"", "backspace"} {
			a := newAuthor(t, protocol).stepTo(6)
			a.annotate(script.Narrate, "First.")
			a.Seek(3)
			a.toggle(engine.NodeID(fault))
			a.stepTo(6)

			p := view(t, a.text(), Options{}).press(`"`, "esc").runCommands("goto 3", "crash "+fault).press(strings.Fields(keys)...)
			copied, err := p.session().Journal.Snapshot()
			if err != nil {
				t.Fatal(err)
			}
			if countSteps(copied) != countSteps(p.session().Script) || len(recfile.OfKind(copied.Entries, script.WhatIf)) > 0 || strings.Contains(copied.Print(), "\nundo ") {
				t.Errorf("%s, after %q: got\n%s\nwant the two endings as they were", protocol, keys, copied.Print())
			}
		}
	}
}

func TestContinuedScenarioLacksADeletedNote(t *testing.T) {
	p := openPresetWith(t, 80, 24, "first-steps", Options{At: "2", NoRecord: true})
	p.runCommands("crash A3").press("left", `"`, "ctrl+u", "enter").runCommands("goto 1")
	kept := p.session().Journal.Annotation(script.Narrate)
	p.runCommands("goto 2").session().Finish()

	recording, _, err := recfile.Load("recording", []byte(p.session().Journal.CompleteText()))
	if err != nil {
		t.Fatal(err)
	}
	source := session.SourceOf(recording, nil, "first-steps", presets.Protocols())
	p = start(t, 80, 24, Options{Open: recording, Source: source, Name: "first-steps", At: session.AtEnd, NoRecord: true})
	if got := p.expectAtStep(2).session().Journal.Annotation(script.Narrate); source == nil || got != "" {
		t.Errorf("got the note %q, want none", got)
	}
	if got := p.runCommands("goto 1").session().Journal.Annotation(script.Narrate); got != kept || kept == "" {
		t.Errorf("at step 1: got the note %q, want %q", got, kept)
	}
}
