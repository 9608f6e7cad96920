package apptest

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/feature/export"
	"synod/ui/internal/feature/export/clip"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/storage/link"
	"synod/ui/tui"
)

// The texts of the lecture that improviseLecture makes, in the order in which it is presented.
var (
	ownTitles = []string{"Setting up", "The outage", "Two ways", "No repair", "With repair"}
	ownNotes  = []string{"We join late.", "Look at the rest.", "It stays down."}
)

const (
	ownQuestion   = "Does the request succeed?"
	ownSecondNote = "It is back." // in the second ending
)

// improviseLecture plays a cluster with a fault and two endings, annotates and trims the run in the editor, and saves it.
// The first chapter begins before the trim. It returns that file, and a copy without the chapters.
func improviseLecture(t *testing.T, protocol string) (lecture, withoutChapters string) {
	request, node := "call P1 propose pear", "A3"
	if protocol == "quorum" {
		request, node = "call c1 put lunch pear via dev1", "dev3"
	}

	useTempDataFolder(t)
	t.Chdir(t.TempDir())
	o := clusterOptions(t, protocol, Options{Play: &tui.Simulation{Seed: 3}})
	o.NoRecord = false
	p := start(t, 80, 24, o).press("space")
	edit := func(key, text string) { p.press("ctrl+e", key).submit(text).press("esc") }

	edit("c", "Setting up")
	p.runCommands(request).press("right")
	edit("n", ownNotes[0])
	p.runCommands("crash " + node)
	edit("c", "The outage")
	edit("n", ownNotes[1])
	p.press("right")
	edit("c", "Two ways")
	fork := p.step()

	p.repeat(2, "right")
	edit("c", "No repair")
	p.press("right")
	edit("n", ownNotes[2])

	p.repeat(p.step()-fork, "left").runCommands("restart " + node)
	edit("c", "With repair")
	p.repeat(4, "right")
	edit("n", ownSecondNote)

	p.press("ctrl+e").repeat(p.step()-fork, "left").press("n").submit("? " + ownQuestion + " | No | +Yes")
	p.repeat(2, "left").press("s", "esc", "r", "ctrl+u").submit("lecture.synod").expect("Saved").quit()

	writeWithoutChapters(t, "lecture.synod", "bare.synod")
	return "lecture.synod", "bare.synod"
}

func writeWithoutChapters(t *testing.T, from, to string) {
	text := regexp.MustCompile(`(?m)^== .*\n`).ReplaceAllString(readFile(t, from), "")
	if err := os.WriteFile(to, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}

// listFrames presses page down to the end of a lecture, and returns the screens.
func (p *program) listFrames() (frames []string) {
	for len(frames) < 60 && (frames == nil || p.screenText() != frames[len(frames)-1]) {
		frames = append(frames, p.screenText())
		p.press("pgdown")
	}
	return frames
}

func expectInOrder(t *testing.T, where, text string, wanted ...string) {
	t.Helper()
	rest := text
	for _, want := range wanted {
		_, after, found := strings.Cut(rest, want)
		if !found {
			t.Fatalf("%s lacks %q in its place:\n%s", where, want, text)
		}
		rest = after
	}
}

func TestOwnLectureIsPresentedWithItsChaptersAndWithoutItsFuture(t *testing.T) {
	for _, protocol := range testenv.Sample(t, []string{"paxos", "quorum"}, 2) {
		lecture, bare := improviseLecture(t, protocol)
		frames := presentFile(t, lecture).listFrames()
		expectInOrder(t, protocol, strings.Join(frames, "\n"),
			ownNotes[0], "━ Setting up ━", ownNotes[1], "━ The outage ━", ownQuestion, "━ Two ways ━", "━ No repair ━", ownNotes[2],
			"Back to step", "━ Two ways ━", "━ With repair ━", ownSecondNote, "━ With repair ━")

		for _, spoiler := range []string{" down", "The outage", "Look", "repair", "★"} {
			if timeline := strings.Split(frames[0], "\n")[23]; strings.Contains(timeline, spoiler) {
				t.Errorf("%s: the first timeline has %q: %s", protocol, spoiler, timeline)
			}
		}
		again := presentFile(t, lecture).pressUntil("pgdown", ownSecondNote).press("g")
		markBeforeFork := regexp.MustCompile(`◆[━─]*◆┳`).FindString(again.screenText())
		if markBeforeFork == "" {
			t.Fatalf("%s: got\n%s\nwant a chapter's mark before the fork", protocol, again.screenText())
		}
		again.click(markBeforeFork).expect("━ The outage ━")

		bareStops := presentFile(t, bare).listStops()[1:] // no rule ends the text of the opening slide
		expectInOrder(t, protocol+" with chapters", strings.Join(presentFile(t, lecture).listStops(), "\n"), bareStops...)
	}
}

// clipOf returns what a format exports of a file.
func clipOf(t *testing.T, path string, format *clip.Format) *clip.Clip {
	s, err := script.Parse(path, []byte(readFile(t, path)))
	if err != nil {
		t.Fatal(err)
	}
	r, err := transcript.Play(s, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	c, err := format.ClipOf(r, false)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func filmOf(t *testing.T, c *clip.Clip, format *clip.Format) *export.Film {
	film, err := tui.Film(tui.Options{Open: c.Run.Script, Motion: format.Animated}, 80, 24, c.Stretch)
	if err != nil {
		t.Fatal(err)
	}
	return film
}

// readRows returns some rows of each frame of an animation, with the time for which the frame stays.
func readRows(film *export.Film, first, last int) (frames []string) {
	for frame := range film.Frames {
		var text strings.Builder
		for y := first; y <= last; y++ {
			for _, cell := range frame.Row(y) {
				text.WriteString(cell.Text)
			}
		}
		frames = append(frames, fmt.Sprint(frame.Hold, " ", strings.Join(strings.Fields(text.String()), " ")))
	}
	return frames
}

// readExport returns the text of an export. That of an animation is read from its frames.
func readExport(t *testing.T, c *clip.Clip, format *clip.Format) string {
	var out strings.Builder
	var err error
	switch {
	case format.WriteRun != nil:
		err = format.WriteRun(&out, c.Run, c.Stretch, clip.RunOptions{})
	case format.Cards:
		write, openErr := c.PageWriter(clip.PageOptions{})
		if openErr != nil {
			t.Fatal(openErr)
		}
		err = write(&out)
	default:
		return strings.Join(slices.Compact(readRows(filmOf(t, c, format), 19, 23)), "\n")
	}

	if err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func TestOwnLectureArrivesInEveryFormat(t *testing.T) {
	testenv.NeedLong(t, "it exports every format")

	for _, protocol := range []string{"paxos", "quorum"} {
		lecture, _ := improviseLecture(t, protocol)
		for i := range clip.Formats {
			format := &clip.Formats[i]
			if format.Holds == 0 {
				continue
			}

			want := []string{ownTitles[1], ownTitles[2], ownTitles[4], ownNotes[1], ownSecondNote}
			if format.Name != "json" && format.Name != "mermaid" { // those have only the events of the trimmed steps
				want = append(want, ownTitles[0], ownNotes[0])
			}
			if format.Holds&clip.Questions != 0 {
				want = append(want, ownQuestion)
			}
			if format.Holds&clip.Branches != 0 {
				want = append(want, ownTitles[3], ownNotes[2])
			}

			text := readExport(t, clipOf(t, lecture, format), format)
			for _, part := range want {
				if !strings.Contains(text, part) {
					t.Errorf("%s as %s lacks %q", protocol, format.Name, part)
				}
			}
		}

		synctest.Test(t, func(t *testing.T) {
			openFile(t, 80, 24, lecture, Options{}).press("ctrl+e", "x", "l", "ctrl+u").submit("lecture.link").waitFor("Exported to")
		})
		fragment, _, _ := strings.Cut(strings.Trim(readFile(t, "lecture.link"), "#\n"), "@")
		carried, err := link.Read(fragment)
		if err != nil {
			t.Fatal(err)
		}
		expectInOrder(t, "the link", carried.Print(), append(slices.Clone(ownTitles), ownSecondNote)...)
	}
}

func TestChaptersChangeNoCaptionOfAnAnimation(t *testing.T) {
	format, _ := clip.FindFormat(testenv.PickCase("txt", "cast"), "")
	top := testenv.PickCase(captionTop, captionTop+1) // a cast has no key bar
	for _, protocol := range testenv.Sample(t, []string{"paxos", "quorum"}, 2) {
		lecture, bare := improviseLecture(t, protocol)
		got := readRows(filmOf(t, clipOf(t, lecture, format), format), top, top+captionRows-1)
		want := readRows(filmOf(t, clipOf(t, bare, format), format), top, top+captionRows-1)
		if !slices.Equal(got, want) {
			t.Errorf("%s: got the captions\n%s\nwant\n%s", protocol, strings.Join(slices.Compact(got), "\n"), strings.Join(slices.Compact(want), "\n"))
		}
	}
}

func TestMarkdownTellsEachEndingWithItsState(t *testing.T) {
	md, _ := clip.FindFormat("md", "")
	lecture, _ := improviseLecture(t, "paxos")
	text := readExport(t, clipOf(t, lecture, md), md)
	expectInOrder(t, "the Markdown", text,
		"## Setting up", ownQuestion, ownNotes[2], "(ending 1)", "## Ending 2\n", "*Back to step 4. What if A3 restarts instead?*",
		ownSecondNote, "(ending 2)", "```synod", "\nback 3\n")
}

func TestChapterAfterAJumpHeadsOnlyItsEnding(t *testing.T) {
	lecture, _ := improviseLecture(t, "paxos")
	text := strings.Replace(readFile(t, lecture), "== With repair\n", "", 1)
	text = regexp.MustCompile(`(?m)^back .*\n`).ReplaceAllString(text, "$0== Instead\n")
	if err := os.WriteFile(lecture, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}

	frames := strings.Join(presentFile(t, lecture).listFrames(), "\n")
	expectInOrder(t, "the lecture", frames, ownQuestion, "━ Two ways ━", ownNotes[2], "Back to step", "━ Instead ━", ownSecondNote, "━ Instead ━")
	if firstEnding, _, _ := strings.Cut(frames, "Back to step"); strings.Contains(firstEnding, "━ Instead ━") {
		t.Errorf("the first ending has the title of the second:\n%s", firstEnding)
	}
}

func TestChaptersLeaveRoomForTheKeys(t *testing.T) {
	lecture, _ := improviseLecture(t, "quorum")
	p := openFile(t, 80, 24, lecture, Options{}).expect("Setting up   tab history  _ edit  r save")
	p.press("right").expect("next: A's put pear", "The outage   _ edit  r save")
	p.press("down").expect("take this step", "The outage").expectNot("The outage   _ edit").press("esc") // a new title is shown even if the keys have to go
	p.press("right").expect("next: A's put pear [1 0 0] to C is lost", "Two ways")                       // the first ending
	p.press("]").runCommands("goto 4").expect("next: C restarts", "Two ways   _ edit  r save  1-9 answer")
	p.press(showAnswer, "right", "right", "y").expect("r save  esc back")
}

func TestNewChapterDisplacesTheKeysBeforeTheNextStep(t *testing.T) {
	const title = "Getting promises from a majority"
	useTempDataFolder(t)
	t.Chdir(t.TempDir())
	o := clusterOptions(t, "paxos", Options{Play: &tui.Simulation{Seed: 3}})
	o.NoRecord = false
	p := start(t, 80, 24, o).press("space").runCommands("call P1 propose pear")
	p.press("ctrl+e", "c").submit(title).press("esc", "right", "r", "ctrl+u").submit("lecture.synod").expect("Saved").quit()

	openFile(t, 80, 24, "lecture.synod", Options{}).press("right").expect("next: P1's Prepare 1.P1 reaches A", title)
}

func TestChangingARecordingDoesNotShowItsFuture(t *testing.T) {
	a := newAuthor(t, "paxos")
	a.stepTo(1).annotate(script.Narrate, "Who wins? ? Well | +P1 | P2")
	a.stepTo(6).toggle("A2")
	a.stepTo(8).annotate(script.Narrate, "Later.")

	for _, change := range []func(*program){
		func(p *program) { p.runCommands("crash A3").press("home") },
		func(p *program) { p.runCommands("crash A3").press("backspace") },
		func(p *program) { p.press(`"`).submit("Mine.") },
	} {
		p := present(t, 120, 35, entryOf(t, "lecture", a.text())).runCommands("goto 1")
		change(p)
		if got := len(p.session().Timeline.Line()) - 1; got != 1 {
			t.Errorf("the timeline has %d steps, want 1:\n%s", got, p.screenText())
		}
		p.expectNot("A2 down", "Later").pressUntil("pgdown", "Later.")
	}
}
