package apptest

import (
	"bytes"
	"fmt"
	"image/gif"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	tea "charm.land/bubbletea/v2"

	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/feature/export"
	"synod/ui/internal/feature/export/cards"
	"synod/ui/internal/feature/export/clip"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/session"
	"synod/ui/tui"
)

const handWritten = `synod: 1
protocol: paxos   # the classic
---
# a comment
call P1 propose pear
deliver P1>A1 prepare
> Narration.
back 1
deliver all prepare
? Who promised?
+ All
- None
until chosen() != ""
`

// withOwnFile calls test with mine.synod open and being recorded, in an empty folder.
func withOwnFile(t *testing.T, text string, test func(p *program)) {
	useTempDataFolder(t)
	t.Chdir(t.TempDir())
	writeOwnFile(t, text)
	synctest.Test(t, func(t *testing.T) { test(openOwnFile(t, Options{})) })
}

func writeOwnFile(t *testing.T, text string) {
	if err := os.WriteFile("mine.synod", []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}

func openOwnFile(t *testing.T, o Options) *program {
	s, err := session.ReadRecording("mine.synod")
	if err != nil {
		t.Fatal(err)
	}
	o.Open, o.Name, o.Layout = s, "mine", "network"
	return startWithHolds(t, 80, 24, o)
}

// shownLength returns the length in the editor's line.
func (p *program) shownLength() time.Duration {
	p.t.Helper()
	length := regexp.MustCompile(` of (\S+) s · `)
	for n := 0; !length.MatchString(p.screenText()); n++ {
		if n == 120 {
			p.t.Fatalf("got the screen\n%s\nwant a length in the editor's line", p.screenText())
		}
		p.wait(time.Second / 2)
	}

	seconds, _ := strconv.ParseFloat(length.FindStringSubmatch(p.screenText())[1], 64)
	return time.Duration(seconds * float64(time.Second))
}

// timePlaying returns how long the screen plays on.
func (p *program) timePlaying() time.Duration {
	start := time.Now()
	for strings.Contains(p.screenText(), " ▶ ") && time.Since(start) < 5*time.Minute {
		p.wait(time.Millisecond)
	}
	return time.Since(start)
}

// measureExports returns the lengths of the GIF, the cast and the page of mine.synod.
func measureExports(t *testing.T) map[string]time.Duration {
	t.Helper()
	s, err := session.ReadRecording("mine.synod")
	if err != nil {
		t.Fatal(err)
	}
	r, _ := transcript.Play(s, presets.Protocols())
	c, err := clip.Of(r)
	if err != nil {
		t.Fatal(err)
	}
	film, err := tui.Film(Options{Open: c.Run.Script, Motion: true}, 80, 24, c.Stretch)
	if err != nil {
		t.Fatal(err)
	}
	var animation, cast bytes.Buffer
	_ = film.GIF(&animation)
	_ = film.Cast(&cast, 2)
	size, lengths := animation.Len(), map[string]time.Duration{}
	decoded, err := gif.DecodeAll(&animation)
	if err != nil {
		t.Fatal(err)
	}
	for _, delay := range decoded.Delay {
		lengths["GIF"] += time.Duration(delay) * 10 * time.Millisecond
	}
	if perHalfMinute := float64(size) * 30 / lengths["GIF"].Seconds(); perHalfMinute > 2e6 {
		t.Errorf("30 s of the GIF have %.0f bytes, want at most 2 MB", perHalfMinute)
	}
	var last float64
	_, _ = fmt.Sscanf(cast.String()[strings.LastIndex(cast.String(), "\n["):], "\n[%f", &last)
	lengths["cast"] = time.Duration(last * float64(time.Second))
	page, _ := cards.OpenScenario("", c.Run.Script)
	page.Excerpt(strconv.Itoa(c.Stretch.First), 25)
	for _, card := range page.Outline().Cards {
		lengths["page"] += time.Duration(card.Hold) * time.Millisecond
	}
	return lengths
}

func TestAllOutputsLastAsLongAsEditorSays(t *testing.T) {
	testenv.NeedLong(t, "it exports several formats")

	for name, c := range map[string]struct {
		file string
		keys []string
	}{
		"a trimmed recording":       {recordCluster(t, "paxos", 6*time.Second).Print(), []string{"right", "s", "G", "left", "e", "g", "right"}},
		"a fast one without pauses": {recordCluster(t, "quorum", 6*time.Second).Print(), []string{">", ">", "p"}},
		"a scenario that goes back": {handWritten, []string{">", ">", ">", ">"}},
	} {
		t.Run(name, func(t *testing.T) {
			withOwnFile(t, c.file, func(p *program) {
				p.press("_").press(c.keys...).press("t").submit("我的演讲").press("n").submit("第一步：提议者发送准备消息。")
				want := p.shownLength()
				preview := p.press("space").timePlaying()
				p.press("r", "enter").expect("Saved mine.synod.")
				lengths := measureExports(p.t)
				lengths["preview"] = preview
				lengths["replay"] = openOwnFile(p.t, Options{Replay: true}).expect("我的演讲", "第一步").timePlaying()
				for output, got := range lengths {
					if (got - want).Abs() > time.Second/4 {
						p.t.Errorf("the %s lasts %v, and the editor says %v", output, got, want)
					}
				}
			})
		})
	}
}

func TestViewerSeesNoControls(t *testing.T) {
	testenv.NeedLong(t, "it draws many frames")
	withEditor(t, func(p *program) {
		p.press("g", "right", "n").submit("Watch S1.")
		s, err := p.session().Journal.Snapshot()
		if err != nil {
			t.Fatal(err)
		}
		s.Head.NoPauses = true
		film, err := tui.Film(Options{Open: s, Motion: true}, 80, 24, export.Stretch{Last: s.Choices()})
		if err != nil {
			t.Fatal(err)
		}
		var all strings.Builder
		for f := range film.Frames {
			all.WriteString(frameText(f))
		}
		for text, want := range map[string]bool{"paused": false, "replaying": false, "▶▶": false, "┃ Watch S1.": true, "x  crash S1": true} {
			if strings.Contains(all.String(), text) != want {
				t.Errorf("%q is shown = %t, want %t", text, !want, want)
			}
		}
	})
}

func TestSaveAsksIfFileHasChanged(t *testing.T) {
	withOwnFile(t, handWritten, func(p *program) {
		p.press(`"`).submit("Mine.")
		writeOwnFile(t, handWritten+"# theirs\n")
		p.press("r", "enter").expect("mine.synod has changed on disk").press("esc")
		if got := readFile(t, "mine.synod"); !strings.Contains(got, "theirs") {
			t.Errorf("the change is lost:\n%s", got)
		}
		p.press("r", "enter", "o").expect("Saved mine.synod.").press("R").expect("Mine.")
		if got, want := readFile(t, "mine.synod"), strings.Replace(handWritten, "---\n", "---\n> Mine.\n", 1); got != want {
			t.Errorf("got\n%s\nwant\n%s", got, want)
		}
	})
}

func TestNewStepsGoToCopy(t *testing.T) {
	withOwnFile(t, handWritten, func(p *program) {
		p.press(`"`).submit("Mine.")
		p.runCommands("call P2 propose fig")
		p.press("r").expect("New steps go to a copy").press("enter").expect("mine.synod has your edits too")
		own, copied := readFile(t, "mine.synod"), readFile(t, "mine-2.synod")
		if !strings.Contains(own, "> Mine.") || strings.Contains(own, "fig") || !strings.Contains(copied, "fig") {
			t.Errorf("got the file\n%s\nand the copy\n%s", own, copied)
		}
	})
}

func TestOpeningOffersUnsavedEdits(t *testing.T) {
	withOwnFile(t, handWritten, func(p *program) {
		p.press(`"`).submit("Mine.").press("R").quit()
		if got := strings.Join(*p.m.app.UnsavedEdits, ""); !strings.Contains(got, "not saved in mine.synod. Open it again") {
			t.Errorf("got %q, want a message about the edits", got)
		}

		openOwnFile(p.t, Options{}).expect("mine.synod has unsaved edits").press("esc", "right").quit()
		openOwnFile(p.t, Options{}).press("enter").expect("Mine.").press("r", "enter").expect("Saved mine.synod.").quit()

		p = openOwnFile(p.t, Options{}).expect("Mine.").expectNot("unsaved edits")
		p.press(`"`).submit(" More.").quit()
		writeOwnFile(t, handWritten+"# theirs\n")
		openOwnFile(p.t, Options{}).press("enter").expect("Mine. More.").press("r").expect("enter updates this file")

		openOwnFile(p.t, Options{}).press("D")
		openOwnFile(p.t, Options{}).expectNot("unsaved edits")
	})
}

func TestSecondInstanceKeepsTheDraftOfTheFirst(t *testing.T) {
	withOwnFile(t, handWritten, func(first *program) {
		second := openOwnFile(first.t, Options{})
		first.press(`"`).submit("Pear.").quit()
		second.press(`"`).submit("Quince.").quit()

		var restored string
		for _, key := range []string{"r", "2"} {
			p := openOwnFile(first.t, Options{}).expect("restore the latest", "restore those of")
			restored += p.press(key).screenText()
		}
		if !strings.Contains(restored, "Pear.") || !strings.Contains(restored, "Quince.") {
			t.Errorf("got the screens\n%s\nwant the note of each instance", restored)
		}

		// Further edits of a draft replace it, so that there are still two.
		openOwnFile(first.t, Options{}).press("r", `"`).submit(" More.").quit()
		openOwnFile(first.t, Options{}).press("D")
		openOwnFile(first.t, Options{}).expect("restore them").press("D")
		openOwnFile(first.t, Options{}).expectNot("unsaved edits")
	})
}

func TestStartingOverKeepsEdits(t *testing.T) {
	withOwnFile(t, handWritten, func(p *program) {
		p.press("right", `"`).submit("Mine.")
		p.press("e").submit("acceptors=5").press("left", "right").expect("A5", "Mine.")
		p.press("R", "R", "right").expect("Mine.").press("r", "enter")

		if got, want := readFile(t, "mine.synod"), strings.Replace(handWritten, "pear\n", "pear\n> Mine.\n", 1); got != want {
			t.Errorf("got\n%s\nwant\n%s", got, want)
		}
	})

	openPreset(t, 80, 24, "stale-read").press(nextPage, "right", `"`, "ctrl+u").submit("Mine.").press("R", nextPage, "right").expect("Mine.")
}

func TestSavePromptRefusesNameOfExport(t *testing.T) {
	withOwnFile(t, handWritten, func(p *program) {
		p.press("r").submit("demo.html").expect("for a .html file, press esc and then ctrl+x")
		p.press("ctrl+u").submit("lecture 3.1").expect(`synod replay "lecture 3.1.synod"`)
	})
}

func TestReplayListRenamesAndDeletes(t *testing.T) {
	withOwnFile(t, handWritten, func(p *program) {
		p.press(`"`).submit("Mine.").press("r", "enter").m.app.ShowRecordings()
		p.press("down", "r").submit("第二").press("g").expect("Your files", "第二").expectNot("Your last runs")
		p.press("G", "r").submit("a/b").expect("without a folder").press("ctrl+u").submit("talk")
		p.press("d", "enter")
		readFile(t, "talk.synod")
		p.press("d", "y").expect("Deleted talk.synod.", "第二")
		if left, _ := filepath.Glob("*"); left != nil {
			t.Errorf("the folder still has %v", left)
		}
	})
}

func TestExportPromptAddsExtension(t *testing.T) {
	testenv.NeedLong(t, "it renders two pictures")

	withEditor(t, func(p *program) {
		p.press("x").expect("needs a site", "send the page").press("f").submit("v1.2").waitFor("Exported to v1.2.png")
		p.press("x", "f").submit("Demo.PNG").waitFor("Exported to Demo.PNG,")
	})
}

func TestQuittingDuringExportLeavesNoFile(t *testing.T) {
	t.Chdir(t.TempDir())
	p := start(t, 80, 24, clusterOptions(t, "paxos", Options{}))
	p.session().Elapse(20 * time.Second)
	go p.m.app.StartExport("long.gif", "picture").Cmd().(tea.BatchMsg)[0]()
	for files := []os.DirEntry(nil); len(files) == 0; runtime.Gosched() {
		files, _ = os.ReadDir(".")
	}
	p.m.app.StopExports()
	if parts, _ := filepath.Glob(".*.part"); parts != nil {
		t.Errorf("the folder has %v", parts)
	}
}

func TestRecordingThatEndsWithANoteAtAnEarlierStepIsSavedInPlace(t *testing.T) {
	const recording = "synod: 1\nprotocol: paxos\nencoding: 11\n---\nyou call P1 propose pear\nyou crash A1\nback 1\n> Here again.\n"
	withOwnFile(t, recording, func(p *program) {
		p.press(`"`).submit("Mine.")
		p.press("r", "enter")
		if own := readFile(t, "mine.synod"); !strings.Contains(own, "> Mine.") || !strings.Contains(own, "> Here again.") {
			t.Errorf("got the file\n%s\nwant both notes in it", own)
		}
	})
}
