package apptest

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/feature/course/catalog"
	"synod/ui/internal/feature/course/roleplay"
	"synod/ui/internal/feature/course/tracks"
	"synod/ui/internal/screen/scenariolist"
	"synod/ui/internal/widget/layout"
	"synod/ui/tui"
)

func TestListOpensSelectedScenario(t *testing.T) {
	p := start(t, 80, 24, Options{NoRecord: true})
	p.expect("> Start here", "Two of three", "> First steps", "synod first-steps", "Five minutes")
	p.press("j", "k", "j").expect("synod basic-paxos").press("G").expect("> Learn").press("g").expect("> First steps")
	p.press("/").submit("stale read").expect("> A stale read").expectNot("First steps")
	p.press("enter").expect("A stale read", "step 0 of").press(nextPage, "right", "q").expect("Results", "> A stale read")
	p.press("/").submit("zzz").expect("Nothing matches 'zzz'").press("enter").press("esc").expect("> First steps")
}

func TestListReturnsToTheTopicThatWasOpen(t *testing.T) {
	p := start(t, 80, 24, Options{NoRecord: true}).press("tab").expect("> Paxos").press("shift+tab", "shift+tab").expect("> Learn", "> Core 1 of 8 · L1")
	p.click("Source article").expect("Section 2: consistent hashing", "synod ring-tour")
	p.press("enter").expect("step 0 of").press("q").expect("> Source article", "synod ring-tour")
}

func TestPreviewArrivesLaterAndStopsBeforeTheAnswer(t *testing.T) {
	p := start(t, 80, 24, Options{NoRecord: true})
	p.m.app.ShowList("stale-read")
	play := p.m.app.Front().(*scenariolist.Screen).AfterUpdate()
	p.press("down", "up").expect("R + W is not greater").expectNot("write quorum")
	p.deliverResult(play)
	p.expect("write quorum", "waits").press("down").expectNot("write quorum")
}

func TestStartScreenSearchOpensAThingToTry(t *testing.T) {
	testenv.NeedLong(t, "it searches the whole catalogue at each key")

	p := startScreen(t, 80, 24, Options{NoRecord: true}).press("/").submit("deposed leader uncommitted entry")
	p.expect("> Try: A deposed leader").press("enter").expect("Raft", "free play")
}

func TestListShowsWholeTitleInSmallestWindow(t *testing.T) {
	testenv.NeedLong(t, "it draws many frames")
	p := start(t, layout.MinStudyW, layout.MinStudyH, Options{NoRecord: true})
	for _, s := range catalog.Presets() {
		p.m.app.ShowList(s.Name)
		p.press("down", "up").expect("─ "+s.Script.Head.Title+" ", catalog.ScenarioCommand(s.Name))
	}
}

func TestListHomeSelectsFirstBeforeLectureStarts(t *testing.T) {
	start(t, 100, 30, Options{NoRecord: true, Follows: true}).press("down", "home").expect("waiting for the lecture", "> First steps")
}

func TestListShowsCourseProgress(t *testing.T) {
	openLessonInPanes(t, 80, 24, "L1", Options{}).press(")").solveExercise("L1")
	p := start(t, 120, 40, Options{}).expect("> Continue", "1 of 8 core lessons done").press("down", "down", "enter")
	p.expect("> Core 1 of 8 · L1", "One voter is not enough ✓", "best run has 4 steps").press("enter").expect("Core 1 of 8 · L1 · One voter", "1 of ")
	p.press("q").expect("> Core 1 of 8 · L1").press("ctrl+p").submit("open L2").expect("Core 2 of 8 · L2 · Three nodes, three fruits")
}

func TestListShowsOfferedScenesAndRecordings(t *testing.T) {
	useTempDataFolder(t)
	own, err := script.Parse("mine", []byte("synod: 1\ntitle: Mine\nprotocol: paxos\nparams:\n  proposers: 1\n  acceptors: 3\n  learners: 1\n---\ncall P1 propose pear\n"))
	if err != nil {
		t.Fatal(err)
	}
	lesson, _ := presets.Find("L1")
	first, _ := presets.Find("first-steps")
	p := start(t, 120, 40, Options{Offer: []tui.Scene{{Name: "mine", Script: own}, {Name: "L1", Script: lesson.Script}, {Name: "first-steps", Script: first.Script}}})
	p.expect("Mine", "One voter", "First steps").expectNot("basic-paxos")
	p.press("enter").expect("step 0 of", "1 of 3 in the list").press("right", "right", "q").expect("Your runs")
}

// The items take turns among the sizes.
func TestEveryListItemOpens(t *testing.T) {
	sizes := [][2]int{{76, 20}, {80, 24}, {120, 40}, {200, 60}}
	for turn, size := range sizes {
		t.Run(fmt.Sprint(size), func(t *testing.T) {
			p := start(t, size[0], size[1], Options{NoRecord: true}).press("home")
			names := listedNames()
			sample := testenv.Sample(t, names, 49)
			for i, name := range names {
				if i%len(sizes) == turn && slices.Contains(sample, name) && roleplay.Find(name) == nil && !strings.HasPrefix(name, "practice ") {
					p.expect(" " + name + " ─").press("enter").expect(" of ")
					if p.m.app.IsLessonInFront() {
						p.press("i")
					}
					if n := strings.Count(p.expect("step ").screenText(), "■ disk"); n > 1 {
						t.Errorf("%s shows its legend %d times, want at most once", name, n)
					}
					p.stepTo(p.step()+1).press("v", "right", "L", "z", "p", "esc", "q").expect("Topics", " "+name+" ─")
				}
				p.press("down")
			}
		})
	}
}

// listedNames returns the names in the list, in its order.
func listedNames() (names []string) {
	for _, p := range catalog.BrowseOrder() {
		names = append(names, p.Name)
	}
	for _, l := range catalog.LessonsByTrack() {
		names = append(names, l.ID)
		if role := roleplay.Find(tracks.CoreRoleAfter(l.ID)); role != nil {
			names = append(names, role.Address())
		}
		if l.ID == "L27" {
			names = append(names, "practice paxos", "practice quorum", "practice vectors")
		}
	}
	return names
}
