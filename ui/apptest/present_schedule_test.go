package apptest

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/tui"
)

// captionText returns the words below the timeline of a window of 80×24 cells.
func (p *program) captionText() string {
	return strings.Join(strings.Fields(p.row(19)+" "+p.row(20)+" "+p.row(21)), " ")
}

func TestSpaceLeavesTimeToReadEveryText(t *testing.T) {
	const perLetter = 30 * time.Millisecond
	for _, name := range testenv.Sample(t, []string{"in-sync-all", "basic-paxos", "etcd-leader-loss"}, 3) {
		synctest.Test(t, func(t *testing.T) {
			preset, _ := presets.Find(name)
			p := startWithHolds(t, 80, 24, Options{Open: preset.Script, Name: name, NoRecord: true}).press("space")
			texts := 0
			for text, since := p.captionText(), time.Now(); strings.Contains(p.row(23), "pause"); {
				if p.wait(stillFrame).captionText() == text {
					continue
				}
				if got, want := time.Since(since), time.Duration(len([]rune(text)))*perLetter; got < want {
					t.Errorf("%s shows %q for %v, want %v", name, text, got, want)
				}
				text, since = p.captionText(), time.Now()
				texts++
			}
			if texts < 2 {
				t.Errorf("%s shows %d texts before it pauses, want several:\n%s", name, texts, p.screenText())
			}
		})
	}
}

func TestRunningClusterStandsStillForAtMostAThirdOfItsFirstMinute(t *testing.T) {
	for _, config := range testenv.Sample(t, []string{"paxos", "quorum", "raft"}, 3) {
		for seed := range uint64(testenv.Pick(1, 4)) {
			withHoldingCluster(t, config, Options{Play: &tui.Simulation{Seed: seed + 1, Clients: true}}, func(p *program) {
				still, samples := 0, 0
				for ; samples < int(time.Minute/stillFrame) && !p.session().IsIdle(); samples++ { // Paxos finishes earlier
					before := p.session().Sim.Frame().Now
					if p.wait(stillFrame).session().Sim.Frame().Now-before < stillFrame/20 {
						still++
					}
				}
				t.Logf("%s, seed %d: still in %d of %d samples", config, seed+1, still, samples)
				if still > samples/3 {
					t.Errorf("%s, seed %d: still in %d of %d samples, want at most a third", config, seed+1, still, samples)
				}
			})
		}
	}
}

// prepareLecture makes a lecture with a question, an undo and two endings on the screen, and returns its file.
func prepareLecture(t *testing.T) (path string) {
	useTempDataFolder(t)
	t.Chdir(t.TempDir())
	o := clusterOptions(t, "paxos", Options{Play: &tui.Simulation{Seed: 3}})
	o.NoRecord = false
	p := start(t, 80, 24, o).press("space").runCommands("call P1 propose pear").repeat(6, "right")

	p.runCommands("crash A3").press("backspace").repeat(3, "right").expectNot("branch", "┳")
	p.repeat(6, "right").press("ctrl+e", "n").submit("The first ending.").press("esc")
	p.repeat(8, "left").runCommands("crash A1").repeat(3, "right").expect("branch")
	p.press("ctrl+e", "n").submit("The second ending.").press("t").submit("Two endings")

	p.repeat(6, "left").press("n").submit("? Will pear be chosen? | Yes | No").expect("no answer is marked as right")
	p.press("ctrl+u").submit("Look. ? Will pear be chosen? | Yes | +Perhaps = Messages can be lost.").expect("2) Perhaps")
	p.press("u").expectNot("Perhaps", "Look.").press("n").submit("? Will pear be chosen? | Yes | +Perhaps")
	p.press("esc", "r", "ctrl+u").submit("lecture.synod").expect("Saved").quit()
	return "lecture.synod"
}

func presentFile(t *testing.T, path string) *program {
	return openFile(t, 80, 24, path, Options{Layout: "presenter"})
}

// listStops presses page down to the end of a lecture, and returns the step and the text of each frame.
func (p *program) listStops() (stops []string) {
	for range 60 {
		text, _, _ := strings.Cut(p.screenText(), "━")
		stop := fmt.Sprint(p.step(), " ", strings.Join(strings.Fields(text), " "))
		if len(stops) > 0 && stop == stops[len(stops)-1] {
			break
		}
		stops = append(stops, stop)
		p.press("pgdown")
	}
	return stops
}

func TestLectureMadeOnTheScreenStopsAtItsQuestionAndBothEndings(t *testing.T) {
	stops := strings.Join(presentFile(t, prepareLecture(t)).listStops(), "\n")

	rest := stops
	for _, want := range []string{"Two endings", "Will pear be chosen?", "Perhaps · right", "The first ending.", "Back to step 8. What if A1 crashes instead?", "The second ending."} {
		_, after, found := strings.Cut(rest, want)
		if !found {
			t.Fatalf("the stops lack %q in its place:\n%s", want, stops)
		}
		rest = after
	}
	if strings.Contains(stops, "A3 crashes") {
		t.Errorf("the stops have the undone crash:\n%s", stops)
	}
}

func TestLectureNumbersItsEndingsWithoutUndoneBranches(t *testing.T) {
	p := presentFile(t, prepareLecture(t)).expect("2 endings")
	p.pageDownTo("ending 1").expectNot("branch", "┳b", "┳c").pageDownTo("Back to step 8")
	p.pageDownTo("ending 2").expect("A1 crashes").expectNot("branch", "┳a", "┳b")
	p.press("[").expect("ending 1").press("[").expect("ending 2").press("]").expect("ending 1")
	p.press("B", "enter").expect("ending 2").expectNot("branch")
}

func TestFirstEndingIsNamedBeforeTheSecondIsPlayed(t *testing.T) {
	t.Chdir(t.TempDir())
	const lecture = "synod: 1\nprotocol: paxos\nmenu: {crashes: any}\n---\ncall P1 propose pear\ncrash A1\n> One.\nback 1\ncrash A2\n> Two.\n"
	if err := os.WriteFile("lecture.synod", []byte(lecture), 0o600); err != nil {
		t.Fatal(err)
	}
	presentFile(t, "lecture.synod").expect("2 endings").pageDownTo("ending 1").expect("One.").pageDownTo("ending 2").expect("Two.")
}

// pageDownTo presses page down until the screen shows a text.
func (p *program) pageDownTo(text string) *program {
	p.t.Helper()
	for presses := 0; presses < 60 && !strings.Contains(p.screenText(), text); presses++ {
		p.press("pgdown")
	}
	return p.expect(text)
}

func TestGivingALectureWithAWhatIfAndSavingItKeepsItsStops(t *testing.T) {
	original := readFile(t, prepareLecture(t))
	want := presentFile(t, "lecture.synod").listStops()

	const closingPages = 2 // the summary, and both endings
	for presses := range len(want) - closingPages {
		if !testenv.Pick(presses == 5, true) {
			continue
		}
		for _, endsLecture := range []bool{false, true} {
			if err := os.WriteFile("lecture.synod", []byte(original), 0o600); err != nil {
				t.Fatal(err)
			}

			p := presentFile(t, "lecture.synod").repeat(presses, "pgdown")
			left := p.session().Timeline.Cursor()
			p.runCommands("crash A2").pressUntil("pgdown", "Back at the script")
			if at := p.session().Timeline.Cursor(); at != left {
				t.Errorf("after %d presses: back at %s, want %s", presses, at.ID(), left.ID())
			}
			if endsLecture {
				if rest := p.press("pgdown").listStops(); !slices.Equal(rest[1:], want[presses+2:]) {
					t.Errorf("after %d presses, the lecture goes on with\n%s", presses, strings.Join(rest, "\n"))
				}
			}

			p.press("r", "enter").expect("Saved")
			if got := presentFile(t, "lecture.synod").listStops(); !slices.Equal(got, want) {
				t.Fatalf("after %d presses: got the stops\n%s\nwant\n%s", presses, strings.Join(got, "\n"), strings.Join(want, "\n"))
			}
		}
	}
}

func TestQuestionCanBeChangedAndDeletedInItsFile(t *testing.T) {
	path := prepareLecture(t)
	edit := func(line string) {
		p := presentFile(t, path).pressUntil("pgdown", "Will pear").press("ctrl+e", "n").expect("| +Perhaps")
		p.press("ctrl+u").submit(line).press("r", "enter").expect("Saved")
	}

	edit("? Will pear win? | +Perhaps | Never")
	presentFile(t, path).pressUntil("pgdown", "Will pear win?").expect("2) Never")
	edit("")
	if stops := strings.Join(presentFile(t, path).listStops(), "\n"); strings.Contains(stops, "Will pear") {
		t.Errorf("the stops have the deleted question:\n%s", stops)
	}
}

func TestSteppingThroughARewindAnnouncesIt(t *testing.T) {
	scene := entryOf(t, "two", "synod: 1\nprotocol: paxos\nmenu: {crashes: any}\n---\ncall P1 propose pear\n> The old note.\ncrash A1\nback 1\ncrash A2\n")
	p := start(t, 80, 24, Options{Open: scene.Script, Name: scene.Name, NoRecord: true}).repeat(3, "right")
	p.expect("Back to step 1. What if A2 crashes instead?").expectNot("The old note.")
	p.press("right").expect("A2 crashes").press("left").expect("The old note.")
}
