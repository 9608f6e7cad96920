package ui

import (
	"testing"

	"synod/engine"
	"synod/ui/run"
)

func TestMessageKeepsItsNumberThroughoutAnExercise(t *testing.T) {
	p := openLesson(t, 80, 24, "L2", Options{NoRecord: true})
	for p.reader().Card().Kind != run.YourTurn {
		p.completeCard()
	}
	first := p.exerciseChoices(false)
	taken := p.press("1").session().Time.Cursor()
	if p.exerciseChoices(false)[0] == (engine.Choice{}) && p.press("1").session().Time.Cursor() != taken {
		t.Error("a free number has taken a step")
	}
	if got := p.press("5").session().Time.Cursor().Choice; got != first[4] {
		t.Errorf("5 takes %s, want %s", got.Line(), first[4].Line())
	}
	p.press("left", "9", "5").expect("Solved in 3 steps")
}

func TestEnterLeadsThroughDecideToTheNextCoreLesson(t *testing.T) {
	p := openCard(t, "L14", "Next: Decide").press("enter").expect("decision 1 of")
	p.press("q").expect("Next: lesson 27").press("enter").expect("Lesson L27")
}

func TestLessonMakesItsOwnArgumentUnderTheHistory(t *testing.T) {
	openCard(t, "L4", "Which value can P3 safely propose?").expect("ballot 1.P2").expectNot("★")
	openCard(t, "L4", "There are three cases").expectNot("Can a later quorum")
}

func TestQuorumsOrPaxosEndsUnderTheLock(t *testing.T) {
	openCard(t, "L27", "Sources:").expect("cas Ann", "cas Bob").expectNot("controller")
}
