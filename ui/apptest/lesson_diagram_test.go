package apptest

import (
	"strings"
	"testing"

	"synod/internal/testenv"
)

// runToVerdict completes cards until a counterexample's verdict is shown.
func (p *program) runToVerdict() *program {
	for p.reader().Card().Verdict == "" {
		p.completeCard()
	}
	return p
}

func TestLessonDiagramShowsTheBrokenTimestamps(t *testing.T) {
	openCard(t, "L21", "What if the receiver ignored").runToVerdict().expect("A1     send m1  1 ✗", "B1     recv m1  1 ✗")
}

func TestLessonHistoryMarksTheStaleReadAndShowsTheCopies(t *testing.T) {
	testenv.NeedLong(t, "it plays a long lesson card by card")

	p := openCard(t, "L22", "What if a process simply").runToVerdict()
	p.expect("|-R(x)0-| ✗", "primary S", "[   x=1   ][  all 0  ][  all 0  ][   x=1   ]", "P2's read x returned 0")
	p.expectNot("|-W(x)1-| ✗", "P2.1", "tried:")
	openCard(t, "L22", "Both registers start at 0").expectNot("copy")
}

func TestLectureDrawsTheDiagramThatItsLessonDescribes(t *testing.T) {
	for name, wants := range map[string][]string{
		"L21-clocks":              {"A2     send m1", "C1     local"},
		"L21-clocks-2-timestamps": {"B1     recv m1  3", "B2     send m2  4"},
		"L22-models":              {"|-W(x)1-|", "|-R(x)?->"},
	} {
		p := openPresetWith(t, 80, 24, name, Options{Layout: "presenter"}).pressUntil("pgdown", "\n1) ").expect(wants...)
		p.runCommands("show network").expectNot(wants...).press("esc").expect(wants...).press("tab").expectNot(wants...)
	}
}

func TestLectureDrawsTheDiagramOfTheTextThatIsShown(t *testing.T) {
	present := func(name, text string) *program {
		return openPresetWith(t, 80, 24, name, Options{Layout: "presenter"}).pressUntil("pgdown", text)
	}

	present("L22-models", "The table shows").expect("primary S", "[   x=1   ]")
	present("L21-clocks-2-timestamps", "Does A3 happen before C2?").expect("A3     local").expectNot("[3,0,0]")
	present("L14-versions", "Here are the two vectors").expect("counter ").expectNot("replica ─")
	present("L21-clocks", "A2     send m1").expect("A2: send m1.")
	present("L14-versions", "Curry has").expectNot("replica ─", "pasta").press("pgdown").expect("· right").expectNot("replica ─")
}

func TestLectureDoesNotRepeatALessonThatEndsOnARewind(t *testing.T) {
	p := openPresetWith(t, 80, 24, "L22-models", Options{Layout: "presenter"}).pressUntil("pgdown", "runs the model checker")
	for range 3 {
		p.press("pgdown").expectAtStep(0)
	}
	p.press("pgup").expectAtStep(15)
}

func TestLectureLeavesTimestampsToTheClass(t *testing.T) {
	p := openPresetWith(t, 80, 24, "L21-clocks-problems", Options{Layout: "presenter"})
	for range 6 {
		p.press("pgdown").expectNot("Lamport clock", "with timestamp", "its clock", "vector")
	}
	p.expect("What is the Lamport timestamp of A2?", "A2     recv m1")
}

func TestFollowersGetTheWholeDiagramOfALesson(t *testing.T) {
	scene := builtInEntry(t, "L21-clocks-2-timestamps")
	p := startLecture(t, Options{Open: scene.Script, Name: scene.Name, Layout: "presenter"})
	p.press("esc").pressUntil("pgdown", "Which comparison").expect("[2,2,3]")

	if upright := strings.Join(p.latestCard().Shapes, "\n"); !strings.Contains(upright, "[2,2,3]") {
		t.Errorf("the picture for an upright phone lacks the last vector:\n%s", upright)
	}
	p.join("ann").expectInSync().expect("C3     local")
}

func TestLessonGivesNoStarToAStaleReplica(t *testing.T) {
	openCard(t, "L13", "This time the read quorum").expect("━ c2's read quorum ━").expectNot("★")
}

func TestLessonOnSloppyQuorumsShowsTheHashRing(t *testing.T) {
	openCard(t, "L15", "Now there are five nodes").expect("HASH RING", "◆ tea", "replicas A B C").expectNot("A ◆")
}
