package apptest

import (
	"strings"
	"testing"

	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/widget/keymap"
)

// openExerciseInPanes opens the exercise of a lesson on the run screen.
func openExerciseInPanes(t *testing.T, id string) *program {
	lesson, _ := presets.FindLesson(id)
	exercise := lesson.Exercise()
	p := start(t, 80, 24, Options{Open: exercise, Name: id, At: exercise.Head.Lesson.Begins, NoRecord: true})
	if p.m.app.IsLessonInFront() {
		p.press("i")
	}
	return p
}

func TestExerciseWithoutACrashOffersNone(t *testing.T) {
	useTempDataFolder(t)
	p := openExerciseInPanes(t, "L2")
	p.press("x").expect("The exercise has no crash.").expectNot("which node?", "x crash")
	p.selectInMenu("Crash or restart").expect("not allowed here").press("esc")
	p.rightClick(p.locateNode("N1")).expect("what is this?").expectNot("crash N1", "isolate", "partition")
}

func TestSpentCrashIsNoLongerOffered(t *testing.T) {
	useTempDataFolder(t)
	p := openExerciseInPanes(t, "L18")
	p.press("x").expect("If you crash R1 and lose its disk").press("2").expectLastStep("crash R2 lose=disk").expectNot("x crash")
	p.press("x").expect("Restart which node?", "2 R2 (down)").expectNot("3 R3").press("2").expectLastStep("restart R2")
	p.press("x").expect("No crash is left").expectNot("which node?")
}

func TestMenuOfACardOffersACrashOnlyWhereItHasOne(t *testing.T) {
	p := openLesson(t, 80, 24, "L1", Options{NoRecord: true})
	p.press("?").expect("Crash a node", "not allowed here").press("esc")
	for p.reader().Card().Crash == "" {
		p.completeCard()
	}
	p.press("?").expect("Crash a node").expectNot("not allowed here")
}

func TestExerciseTakesEveryFaultThatItOffers(t *testing.T) {
	useTempDataFolder(t)
	var ids []string
	for _, lesson := range presets.Course() {
		ids = append(ids, lesson.ID)
	}

	for _, id := range testenv.PickRows(t, []string{"L6"}, ids) {
		t.Run(id, func(t *testing.T) {
			p := openExerciseInPanes(t, id).expectOfferedFaultsAreTaken()
			if p.press("x").m.app.HasDialog() {
				p.press("enter").expectOfferedFaultsAreTaken()
			}
		})
	}
}

func TestLessonTakesTheDropsAndCutsThatItOffers(t *testing.T) {
	p := openLessonInPanes(t, 80, 24, "L26", Options{NoRecord: true})
	p.pressUntil("right", "d drop").expect("c cut").expectOfferedFaultsAreTaken()
}

// expectOfferedFaultsAreTaken checks that the menu offers exactly the faults whose keys open a picker, and that
// every number in such a picker takes a step. It takes each step back.
func (p *program) expectOfferedFaultsAreTaken() *program {
	p.t.Helper()
	before := p.session().Timeline.Cursor()
	for action := range strings.SplitSeq("crash/restart,drop,delay,dup,cut/heal,cut link,isolate,time out,lose disk,skew clock", ",") {
		for _, digit := range keymap.Digits {
			p.m.View()
			isOffered := p.m.app.RunScreen.MenuState().Unavailable[action] == ""
			p.keys().Find(action).Run("")
			if opens := p.redraw().m.app.HasDialog(); opens != isOffered {
				p.t.Fatalf("%s: opens a picker = %t, but the menu offers it = %t:\n%s", action, opens, isOffered, p.screenText())
			}
			if !isOffered {
				break
			}

			if strings.Contains(p.press(digit).screenText(), "esc cancel") { // the number is not listed, or only marks
				p.press("esc")
				continue
			}
			if p.session().Timeline.Cursor() == before {
				p.t.Fatalf("%s %s is offered, and takes no step:\n%s", action, digit, p.screenText())
			}
			p.press("left").expectCursorAt(before.Step)
		}
	}
	return p
}
