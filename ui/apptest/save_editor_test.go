package apptest

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"synod/internal/testenv"
	"synod/ui/internal/session"
	"synod/ui/internal/storage/link"
	"synod/ui/tui"
)

// withEditor calls test with the editor open on a run of Raft with a crash, in an empty folder.
func withEditor(t *testing.T, test func(p *program)) {
	t.Chdir(t.TempDir())
	synctest.Test(t, func(t *testing.T) {
		p := start(t, 80, 24, clusterOptions(t, "raft servers=3", Options{}))
		p.session().Elapse(6 * time.Second)
		p.runCommands("crash S1")
		p.session().Elapse(6 * time.Second)
		test(p.press("ctrl+e").expect("not trimmed", "s start", "x export"))
	})
}

func readFile(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}

func TestEditorTrimsAnnotatesAndExports(t *testing.T) {
	testenv.NeedLong(t, "it exports five formats")
	withEditor(t, func(p *program) {
		p.press("g", "down", "down", "s", "n").submit("First remark.").expect("First remark.")
		p.press("down", "n").submit("Second remark.").press("c").submit("The end")
		p.press("down", "e").expect("· steps ")
		for _, key := range []string{"g", "h", "c", "l", "f"} {
			p.press("x", key, "enter").waitFor("Exported to raft-with-servers-3.")
		}
		fragment, _, _ := strings.Cut(strings.Trim(readFile(t, "raft-with-servers-3.link"), "#\n"), "@")
		carried, err := link.Read(fragment)
		if err != nil {
			t.Fatal(err)
		}
		for name, text := range map[string]string{"page": readFile(t, "raft-with-servers-3.html"), "link": carried.Print()} {
			if !strings.Contains(text, "First remark.") || !strings.Contains(text, "Second remark.") || !strings.Contains(text, "The end") {
				t.Errorf("the %s lacks a note or the chapter", name)
			}
		}
		if !strings.HasPrefix(readFile(t, "raft-with-servers-3.gif"), "GIF89a") || !strings.Contains(readFile(t, "raft-with-servers-3.png")[:8], "PNG") {
			t.Error("the GIF or the figure has another format")
		}
	})
}

func TestEditorUndoesEditsInReverse(t *testing.T) {
	withEditor(t, func(p *program) {
		p.press("g", "down", "n").submit("Draft").press("n").submit(" two").expect("Draft two")
		p.press("n", "ctrl+u", "enter").expectNot("Draft").press("down", "s").expect("· steps ")
		p.press("u").expect("not trimmed").press("u").expect("Draft two")
		p.press("u").expect("Draft").expectNot("Draft two").press("u").expectNot("Draft")
		p.press("u").expect("There is no edit to undo.").press("esc").expectNot("s start")
	})
}

func TestSavedFileKeepsTrimAndAllSteps(t *testing.T) {
	withEditor(t, func(p *program) {
		steps := p.step()
		p.press("g", "right", "s", "right", "right", "e", "r", "enter").expect("Saved.")
		saved, err := session.ReadRecording("raft-with-servers-3.synod")
		if err != nil || saved.Choices() != steps || saved.Head.Begin != 1 || saved.Head.End != 3 {
			t.Errorf("got %+v with the error %v, want %d steps and the trim 1 to 3", saved, err, steps)
		}
	})
}

func TestCopyingToImageFileExportsThatFormat(t *testing.T) {
	withEditor(t, func(p *program) {
		p.press("g", "right", "e", "Y", "ctrl+u").submit("picture to out.gif").waitFor("Exported to out.gif")
		if !strings.HasPrefix(readFile(t, "out.gif"), "GIF89a") {
			t.Error("out.gif is no GIF")
		}
	})
}

func TestExportKeepsFileOfUser(t *testing.T) {
	withEditor(t, func(p *program) {
		if err := os.WriteFile("mine.html", []byte("mine"), 0o600); err != nil {
			t.Fatal(err)
		}
		p.press("x", "h").submit("mine.html").expect("was not replaced")
		p.press("ctrl+u").submit("run.mp4").expect("names no format")
	})
}

func TestReplayListDescribesRecordings(t *testing.T) {
	useTempDataFolder(t)
	folder := filepath.Join(os.Getenv("XDG_DATA_HOME"), "synod", "recordings")
	if err := os.MkdirAll(folder, 0o700); err != nil {
		t.Fatal(err)
	}
	const header = "synod: 1\nprotocol: paxos\n---\n"
	for name, steps := range map[string]string{
		"20260101-100000.000-paxos":         "crash A1\nback 1\ncrash A2\ncall P1 propose fig\nuntil chosen() != \"\"\n",
		"20260101-110000.000-quiet":         "call P1 propose pear\n",
		"20260101-120000.000-L26-reads":     "",
		"20260101-130000.000-L26-reads-two": "",
	} {
		if err := os.WriteFile(filepath.Join(folder, name+".synod"), []byte(header+steps), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	synctest.Test(t, func(t *testing.T) {
		p := start(t, 100, 30, Options{})
		p.m.app.ShowRecordings()
		p.press("down").waitFor("steps · A2 crashed · fig chosen · 2 endings").expect("Your lessons", "A3")
		if n := strings.Count(p.screenText(), "L26-"); n != 1 {
			t.Errorf("the list has %d parts of the lesson, want 1", n)
		}
		p.press("/").submit("crashed").expect("A2 crashed").expectNot("quiet")
	})
}

func TestEditorOpensDuringChallenge(t *testing.T) {
	for _, layout := range tui.Layouts {
		synctest.Test(t, func(t *testing.T) {
			p := start(t, 100, 30, clusterOptions(t, "paxos", Options{Layout: layout}))
			p.press("!", "enter").wait(3 * time.Second).press("ctrl+e").expect("not trimmed")
		})
	}
}

func TestEditorOnlyMovesWithinTheRun(t *testing.T) {
	withEditor(t, func(p *program) {
		end, settings := p.step(), p.session().Sim.Settings
		p.press("~", "@", "G", "right", "'", "}", "enter", "space").wait(5 * time.Second)
		for _, speed := range []string{"<", ">", ">"} {
			p.press(speed, "g", "space").wait(time.Minute)
			if got := p.step(); got != end {
				t.Errorf("after %s the replay stopped at step %d, want %d", speed, got, end)
			}
		}
		if got := countPoints(p.session().Timeline.Start()) - 1; got != end || p.session().Sim.Settings != settings {
			t.Errorf("got %d steps and %+v, want %d and %+v", got, p.session().Sim.Settings, end, settings)
		}
	})
}
