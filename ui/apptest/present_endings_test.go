package apptest

import (
	"math/rand/v2"
	"os"
	"regexp"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"synod/internal/testenv"
	"synod/ui/internal/feature/export/clip"
	"synod/ui/tui"
)

const (
	firstEndingNote  = "All goes well."
	secondEndingNote = "One node is missing."
	finalJump        = "of an earlier ending"
)

// saveOnFirstEnding makes a lecture with two endings as the guide does, and saves it while the first is on the screen.
// The second begins with a crash. If isUndone, the user takes that crash back instead of keeping it.
func saveOnFirstEnding(t *testing.T, protocol string, isUndone bool) string {
	commands := map[string][2]string{
		"paxos":  {"call P1 propose pear", "crash A3"},
		"quorum": {"call c1 put lunch pear via dev1", "crash dev3"},
		"raft":   {"fire S1 election", "crash S3"},
	}[protocol]

	useTempDataFolder(t)
	t.Chdir(t.TempDir())
	o := clusterOptions(t, protocol, Options{Play: &tui.Simulation{Seed: 3}})
	o.NoRecord = false
	p := start(t, 80, 24, o).press("space").runCommands(commands[0])
	edit := func(key, text string) { p.press("ctrl+e", key).submit(text).press("esc") }

	fork := p.step()
	p.repeat(6, "right")
	edit("n", firstEndingNote)

	p.repeat(p.step()-fork, "left").runCommands(commands[1]).repeat(5, "right")
	if isUndone {
		p.press("backspace")
	} else {
		edit("c", "A crash")
		edit("n", secondEndingNote)
		p.press("[")
		edit("c", "No fault")
	}
	p.press("r", "ctrl+u").submit("lecture.synod").expect("Saved").quit()
	return "lecture.synod"
}

// editLecture replaces the matches of a pattern in a file.
func editLecture(t *testing.T, path, pattern, replacement string) {
	text := regexp.MustCompile(pattern).ReplaceAllString(readFile(t, path), replacement)
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}

var bothEndings = regexp.MustCompile(`━ ending 1.*━ ending 2`)

func (p *program) showsBothEndings() bool { return bothEndings.MatchString(p.screenText()) }

func TestLectureClosesOnBothEndings(t *testing.T) {
	for _, protocol := range testenv.Sample(t, []string{"paxos", "quorum", "raft"}, 3) {
		p := presentFile(t, saveOnFirstEnding(t, protocol, false))
		before := ""
		for n := 0; n < 30 && !p.showsBothEndings(); n++ {
			before = p.screenText()
			p.press("pgdown")
		}

		last := p.screenText()
		expectInOrder(t, protocol, last, "ending 1: No fault", "ending 2: A crash", firstEndingNote, secondEndingNote)
		if !strings.Contains(before, secondEndingNote) {
			t.Errorf("%s: got this frame before the last, want the end of ending 2:\n%s", protocol, before)
		}

		if p.press("pgup").screenText() != before || p.press("pgdown").screenText() != last {
			t.Errorf("%s: page up and page down do not return to the same frames:\n%s", protocol, p.screenText())
		}
		p.press("pgdown").expect("ending 1: No fault", "ends here")
	}
}

// presentLostPut presents a lecture up to its contrast. Two puts succeed in its first ending. In the second, one of them
// reaches no replica, and the cluster is idle.
func presentLostPut(t *testing.T) *program {
	useTempDataFolder(t)
	t.Chdir(t.TempDir())
	o := clusterOptions(t, "quorum", Options{Play: &tui.Simulation{Seed: 3}})
	o.NoRecord = false
	p := start(t, 80, 24, o).press("space").runCommands("call c1 put lunch pear via dev1", "call c2 put lunch fig via dev2")

	fork := p.step()
	p.repeat(12, "right")
	p.repeat(p.step()-fork, "left").runCommands("crash dev2").repeat(12, "right")
	p.press("r", "ctrl+u").submit("lecture.synod").expect("Saved").quit()
	return presentFile(t, "lecture.synod").pressUntil("pgdown", "━ ending 2 ━")
}

func TestBothEndingsShowTheRequestWhoseAnswerDiffers(t *testing.T) {
	presentLostPut(t).expect("━ ending 1 ━", "c2 put fig", "B was down", "outcome unknown").expectNot("✓")
}

// recordTwoEndings saves a lecture whose endings part after the first command. In each, every command is followed
// by the given number of steps.
func recordTwoEndings(t *testing.T, protocol, first string, steps int, endings [2][]string) string {
	useTempDataFolder(t)
	t.Chdir(t.TempDir())
	o := clusterOptions(t, protocol, Options{Play: &tui.Simulation{Seed: 3}})
	o.NoRecord = false
	p := start(t, 80, 24, o).press("space").runCommands(first)

	fork := p.step()
	for _, commands := range endings {
		p.repeat(p.step()-fork, "left")
		for _, command := range commands {
			p.runCommands(strings.Split(command, "; ")...).repeat(steps, "right")
		}
	}
	p.press("r", "ctrl+u").submit("lecture.synod").expect("Saved").quit()
	return "lecture.synod"
}

// sidesOfEndings presents a lecture up to its contrast, and returns the text of each half.
func sidesOfEndings(t *testing.T, lecture string) (left, right string) {
	p := presentFile(t, lecture).pressUntil("pgdown", "━ ending 2 ━")
	for line := range strings.Lines(p.screenText()) {
		cells := []rune(strings.TrimSuffix(line, "\n"))
		half := min(len(cells), 40)
		left += string(cells[:half]) + "\n"
		right += string(cells[half:]) + "\n"
	}
	return left, right
}

func TestBothEndingsShowSiblingsIfAllRequestsSucceed(t *testing.T) {
	lecture := recordTwoEndings(t, "quorum", "call c1 put tea green via dev1", 14, [2][]string{
		{"call c2 get tea via dev2", "call c2 get tea via dev3", "call c2 put tea black via dev2"},
		{"call c2 put tea black via dev2"},
	})
	left, right := sidesOfEndings(t, lecture)
	if !strings.Contains(left, "versions of tea") || !strings.Contains(right, "green, black") {
		t.Errorf("got these endings, want two graphs with siblings in the second:\n%s\n%s", left, right)
	}
}

func TestEachEndingShowsItsOwnRequests(t *testing.T) {
	testenv.NeedLong(t, "it gives a lecture")
	lecture := recordTwoEndings(t, "quorum", "call c1 put tea green via dev1", 14, [2][]string{
		{"crash dev1", "call c2 put tea black via dev2", "call c2 get tea via dev2", "call c2 put tea oolong via dev2"},
		{"crash dev3"},
	})
	left, right := sidesOfEndings(t, lecture)
	if !strings.Contains(right, "c1 put green") || strings.Contains(right, "more") || strings.Contains(right, "earlier") {
		t.Errorf("got these endings, want the second with its one request and none folded:\n%s\n%s", left, right)
	}
}

func TestEndingDoesNotCountTheBallotsOfTheOther(t *testing.T) {
	testenv.NeedLong(t, "it gives a lecture")
	lecture := recordTwoEndings(t, "paxos", "call P1 propose papaya", 20, [2][]string{
		{"crash A1"},
		{"crash A2; crash A3"},
	})
	left, right := sidesOfEndings(t, lecture)
	if !strings.Contains(left, "★") || strings.Contains(left, "more") || !strings.Contains(right, "5.P1") {
		t.Errorf("got these endings, want one ballot in the first, and later ones only in the second:\n%s\n%s", left, right)
	}
}

func TestSpaceLeavesBothEndingsOfIdleCluster(t *testing.T) {
	p := presentLostPut(t).press("pgdown").expect("space runs on")
	p.press("space").expect("A replica").expectNot("━ ending 1 ━")
}

func TestLongNoteLeavesRoomForBothEndings(t *testing.T) {
	lecture := saveOnFirstEnding(t, "paxos", false)
	editLecture(t, lecture, firstEndingNote, strings.Repeat("The acceptors all answer in time. ", 20))
	editLecture(t, lecture, secondEndingNote, strings.Repeat("word ", 100))
	presentFile(t, lecture).pressUntil("pgdown", "ending 2: A crash ━").expect("time. …", "word w…", "A3").expectValidFrame()
}

func TestOnlyTwoEndingsAreContrasted(t *testing.T) {
	whatIf := func(t *testing.T) string {
		lecture := saveOnFirstEnding(t, "paxos", false)
		editLecture(t, lecture, `(?m)^you crash`, "what-if\n$0")
		return lecture
	}
	undo := func(t *testing.T) string { return saveOnFirstEnding(t, "paxos", true) }
	threeEndings := func(t *testing.T) string {
		lecture := saveOnFirstEnding(t, "paxos", false)
		editLecture(t, lecture, `(?m)^back a[2-9]$`, "back a1\nyou crash A1")
		return lecture
	}

	for _, makeLecture := range []func(*testing.T) string{whatIf, undo, threeEndings} {
		if frames := strings.Join(presentFile(t, makeLecture(t)).listFrames(), "\n"); bothEndings.MatchString(frames) {
			t.Errorf("got two endings side by side, want none:\n%s", frames)
		}
	}
}

func TestBothEndingsSurviveRandomKeys(t *testing.T) {
	keys := strings.Fields("pgdown pgdown pgup right left [ ] x 1 2 esc tab backspace B z f y F O space")
	for seed := range uint64(testenv.Pick(1, 12)) {
		random := rand.New(rand.NewPCG(seed, 1))
		p := presentFile(t, saveOnFirstEnding(t, []string{"paxos", "quorum", "raft"}[seed%3], false))
		p.pressUntil("pgdown", "ending 2: A crash ━")
		for range 30 {
			p.press(keys[random.IntN(len(keys))]).expectValidFrame()
		}
	}
}

func TestViewerDoesNotFollowTheAuthorToTheSavedPosition(t *testing.T) {
	testenv.NeedLong(t, "it simulates several minutes")

	lecture := saveOnFirstEnding(t, "paxos", false)
	expectJump := func(name string, want bool) {
		t.Helper()
		format, _ := clip.FindFormat(name, "")
		text := readExport(t, clipOf(t, lecture, format), format)
		if got := strings.Contains(text, finalJump); got != want || !strings.Contains(text, secondEndingNote) {
			t.Errorf("%s: has the final jump = %v, want %v, and the second ending", name, got, want)
		}
	}
	expectJump("cast", false)
	expectJump("html", false)
	expectJump("txt", false)
	if page, err := clip.ForPage(entryOf(t, lecture, readFile(t, lecture)).Script); err != nil || page.CutOff() || strings.Count(page.Print(), "\nback ") != 1 {
		t.Errorf("got this script for the site's page, want a complete one without the final jump:\n%s", page.Print())
	}

	synctest.Test(t, func(t *testing.T) {
		p := openFile(t, 80, 24, lecture, Options{Replay: true}).wait(2 * time.Minute)
		p.expect(secondEndingNote, "The recording ends here.").expectNot(finalJump)
		p.press("left", "left", "space").wait(time.Minute).expect(secondEndingNote).expectNot(finalJump)
	})
	openFile(t, 80, 24, lecture, Options{}).pressUntil("right", textOfClosing).press("left").expect(secondEndingNote).expectNot(finalJump)

	editLecture(t, lecture, `(?m)^back a\d+$`, "$0\n> This one is better.")
	expectJump("html", true)
}

func TestNarrowEndingsTellBothOutcomesAboveOneWholePicture(t *testing.T) {
	lecture := recordTwoEndings(t, "quorum", "call c1 put tea mint via dev1", 14, [2][]string{
		{"call c2 put tea chai via dev2", "call c1 get tea via dev3"},
		{"crash dev2; call c2 put tea chai via dev2", "restart dev2; call c1 get tea via dev3"},
	})
	want := []string{"are siblings.", "c2's put(tea, chai) got no result", "the history of ending 1", "mint [1 0 0]", "chai [0 1 0]"}
	presentFile(t, lecture).pressUntil("pgdown", "━ ending 2 ━").expect(want...)
	openFile(t, 80, 24, lecture, Options{}).press("end").expect(want...)
	openFile(t, 200, 60, lecture, Options{}).press("end").expect("chai [0 1 0]", "outcome unknown").expectNot("the history of ending")
}

func TestEndingKeepsTheRequestThatDidNotSucceed(t *testing.T) {
	lecture := recordTwoEndings(t, "quorum", "call c1 put tea mint via dev1", 14, [2][]string{
		{"crash dev3"},
		{"crash dev2; call c2 put tea chai via dev2", "restart dev2; call c1 get tea via dev3"},
	})
	if _, right := sidesOfEndings(t, lecture); !strings.Contains(right, "c2 put chai") {
		t.Errorf("got this ending, want the put whose outcome is unknown:\n%s", right)
	}
}

func TestEndingsOfRaftShowTheServers(t *testing.T) {
	lecture := recordTwoEndings(t, "raft", "fire S1 election", 12, [2][]string{{"crash S2"}, {"crash S3"}})
	if left, _ := sidesOfEndings(t, lecture); !strings.Contains(left, "♛") || strings.Contains(left, "role:") {
		t.Errorf("got this ending, want the picture of the servers:\n%s", left)
	}
}

func TestEndingsOfALogMarkNoDifferenceAndNoDefaultRule(t *testing.T) {
	lecture := recordTwoEndings(t, "kafka", "call c1 append tea via R1", 12, [2][]string{{"crash R1"}, {"crash R2"}})
	openFile(t, 80, 24, lecture, Options{}).press("end").expect("━ ending 2 ━", "R2 ✗ down").expectNot("≠", "rule off")
}

func TestReplayClosesOnBothEndings(t *testing.T) {
	lecture := recordTwoEndings(t, "paxos", "call P1 propose papaya", 20, [2][]string{{"crash A1"}, {"crash A2; crash A3"}})
	want := []string{"━ ending 1 ━", "━ ending 2 ━", "★ papaya is chosen.", "Nothing is chosen",
		"Cause: A2 and A3 crashed.", "Only A1 is up", "ballot 1.P1"}

	p := openFile(t, 80, 24, lecture, Options{}).press("end").expect(want...).expect(textOfClosing)
	p.press("esc").expectNot(want[0]).press("right").expect(want...)

	format, _ := clip.FindFormat("cast", "")
	c := clipOf(t, lecture, format)
	film, err := tui.Film(tui.Options{Open: c.Run.Script, Motion: true, Replay: true}, 80, 24, c.Stretch)
	if err != nil {
		t.Fatal(err)
	}
	frames := readRows(film, 0, 23)
	expectInOrder(t, "the last frame", frames[len(frames)-1], want...)
}

func TestTreeOfAReplayNamesItsEndings(t *testing.T) {
	lecture := recordTwoEndings(t, "paxos", "call P1 propose papaya", 5, [2][]string{{"crash A1"}, {"crash A2"}})
	p := openFile(t, 80, 24, lecture, Options{Replay: true}).press("T")
	p.expect("Endings · 2", "ending 1 (a)  from the start", "ending 2 (b)  forks from a", "select an ending").expectNot("ranch")
}

func TestTrimmedReplayOpensWithTheEarlierFaults(t *testing.T) {
	lecture := recordTwoEndings(t, "paxos", "crash A3", 6, [2][]string{{"call P1 propose papaya"}})
	editLecture(t, lecture, `(?m)^---$`, "begin: 3\n---")
	openFile(t, 80, 24, lecture, Options{}).expect("Before this: the author crashed A3.", "step 3 of")
}
