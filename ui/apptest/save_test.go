package apptest

import (
	"os"
	"strings"
	"testing"

	"synod/presets"
	"synod/ui/internal/storage/userdata"
)

func TestFileThatStopsEarlyWarnsAndIsNeverChanged(t *testing.T) {
	broken := strings.Replace(commentedRecording, "P1>A2 prepare", "P1>A2 accept", 1)
	withOwnFile(t, broken, func(p *program) {
		p.expect("line 10 of the file cannot be played").press("right").runCommands("crash A1")
		p.press("r").expect("This saves a copy, because line 10").submit("mine").expect("already exists")
		p.press("ctrl+u").submit("demo").expect("synod replay demo.synod")
		if got := readFile(t, "mine.synod"); got != broken {
			t.Errorf("the file has become\n%s", got)
		}
	})
}

func TestPromptOffersCopyOfReadOnlyFile(t *testing.T) {
	withOwnFile(t, commentedRecording, func(p *program) {
		if err := os.Chmod("mine.synod", 0o400); err != nil {
			t.Error(err)
		}
		p.press("r").expect("mine-2.synod", "the file is not writable")
	})
}

func TestDetourIsSavedAfterTheRecording(t *testing.T) {
	withOwnFile(t, commentedRecording, func(p *program) {
		p.press("right", "m", "ctrl+u").submit("other").runCommands("crash A1").press("r", "enter").expect("Saved mine.synod.", "branch b")
		const detour = "back a1\nwhat-if\n| deliver P1>A1 prepare 1.P1\n| deliver P1>A2 prepare 1.P1\n| crash A3\nyou crash A1  #"
		want := strings.NewReplacer("begun", "other", "# the end of the recording\n", detour).Replace(commentedRecording)
		if got := readFile(t, "mine.synod"); !strings.HasPrefix(got, want) {
			t.Errorf("got\n%s\nwant it to start with\n%s", got, want)
		}
	})
}

func TestUndoneEditLeavesTheFileAsItWas(t *testing.T) {
	withOwnFile(t, commentedScenario, func(p *program) {
		p.expect("_ edit", "r save").press("_", "n", "ctrl+u", "enter", "r", "enter", "u", "r", "enter")
		if got := readFile(t, "mine.synod"); got != commentedScenario {
			t.Errorf("the file has become\n%s", got)
		}
	})
}

func TestAutomaticRecordingIsSavedAmongTheUsersFiles(t *testing.T) {
	withOwnFile(t, commentedScenario, func(p *program) {
		p.press("right").quit()
		last, _ := userdata.Last()
		recording := openSavedFile(p.t, last.Path).session().Script
		p = start(p.t, 80, 24, Options{Open: recording})
		p.press("r").expect("This saves a copy").submit(last.Path).expect("name a file in another folder").press("esc")
		p.press("r", "enter").m.app.ShowRecordings()
		p.press("g").expect("Your files", "lecture-3")
	})
}

func TestFileWithTheNameOfAScenarioIsNotThatScenario(t *testing.T) {
	t.Chdir(t.TempDir())
	builtIn, _ := presets.Find("basic-paxos")
	if err := os.WriteFile("basic-paxos.synod", builtIn.Source, 0o600); err != nil {
		t.Fatal(err)
	}
	openPreset(t, 80, 24, "basic-paxos").press("r").expectNot("updates this file")
	p := openSavedFile(t, "basic-paxos.synod")
	p.press(nextPage, "right", "m").submit("here").runCommands("crash A3").press("r").submit("copy")
	for _, path := range []string{"basic-paxos.synod", "copy.synod"} {
		if got := readFile(t, path); !strings.Contains(got, "mark here") || !strings.Contains(got, "call P2") {
			t.Errorf("%s lacks the mark or the rest of the scenario:\n%s", path, got)
		}
	}
}
