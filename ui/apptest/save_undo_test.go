package apptest

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/feature/export/clip"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/session"
	"synod/ui/internal/storage/recfile"
)

const twoEndings = `synod: 1
protocol: paxos
menu: {crashes: any, drops: any}
encoding: 6
---
call P1 propose pear
deliver P1>A1 prepare
deliver P1>A2 prepare
> First ending.
back 2
deliver P1>A3 prepare
deliver P1>A1 prepare
> Second ending.
`

// listReplay returns the moves and the notes that an export of mine.synod shows.
func listReplay(t *testing.T) (items []string) {
	t.Helper()
	s, err := session.ReadRecording("mine.synod")
	if err != nil {
		t.Fatal(err)
	}

	recfile.EndAt(s, "")
	played, _ := transcript.Play(s, presets.Protocols())
	c, err := clip.Of(played)
	if err := errors.Join(err, played.Err); err != nil {
		t.Fatal(err)
	}

	for _, ev := range c.Run.Events {
		if ev.Entry.Moves() {
			items = append(items, ev.Point.ID()+" "+ev.Point.Choice.Line())
		} else if ev.Entry.Kind == script.Narrate {
			items = append(items, ev.Entry.Text)
		}
	}
	return items
}

func TestFaultThatIsTakenBackLeavesReplayAsItWas(t *testing.T) {
	for name, keys := range map[string]string{
		"undo at the end":  "G d 1 backspace",
		"undo on the way":  "right right x 1 right backspace",
		"undo with a trim": "G left x 1 right _ e esc backspace G",
		"a look at it":     "G x 1 backspace [ ] G",
		"a delay":          "right # 1 right right backspace",
		"removal":          "G left x 1 right X y enter",
		"two removals":     "G left x 1 right X y enter x 1 right left left x 2 backspace ] X y enter",
	} {
		t.Run(name, func(t *testing.T) {
			withOwnFile(t, twoEndings, func(p *program) {
				want := listReplay(p.t)
				p.press(strings.Fields(keys)...).press("r", "enter").expect("Saved mine.synod.")
				if got := listReplay(p.t); !slices.Equal(got, want) {
					p.t.Errorf("got %q, want %q, of\n%s", got, want, readFile(p.t, "mine.synod"))
				}

				openOwnFile(p.t, Options{Replay: true}).waitFor("First ending.").waitFor("Second ending.")
			})
		})
	}
}

func TestWorkOnUndoneBranchKeepsIt(t *testing.T) {
	for _, keys := range []string{"x 1", "T down down enter"} {
		withOwnFile(t, twoEndings, func(p *program) {
			p.press("G", "left", "x", "1", "backspace").press(strings.Fields(keys)...).press("r", "enter")
			if got := listReplay(p.t); !slices.Contains(got, "c3 crash A1") {
				p.t.Errorf("after %s, got %q, want the crash", keys, got)
			}
		})
	}
}

func TestSavedLectureReplaysTheWhatIfThatWasKept(t *testing.T) {
	testenv.NeedLong(t, "it plays two what-ifs and a replay")
	t.Chdir(t.TempDir())
	entry := builtInEntry(t, "present-quorum-1")
	p := start(t, 80, 24, Options{Open: entry.Script, Name: entry.Name, Layout: "presenter", NoRecord: true})

	p.press("pgdown", "x", "3").pressUntil("pgdown", "both played on; your run stays at step").press("pgdown")
	p.press("x", "2").pressUntil("pgdown", "your run stays at step").press("backspace", "r").submit("mine")

	replay := strings.Join(listReplay(t), "\n")
	if !strings.Contains(replay, "crash dev3") || strings.Contains(replay, "crash dev2") {
		t.Errorf("got\n%s\nwant the first crash, and not the undone one", replay)
	}
	synctest.Test(t, func(t *testing.T) {
		openOwnFile(t, Options{Replay: true, Speed: 4}).waitFor("✗ down").waitFor("ends here").expectNot("✗ down")
	})
}
