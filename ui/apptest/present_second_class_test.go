package apptest

import (
	"slices"
	"strings"
	"testing"
)

func TestSecondClassExplainsItsTermsAndAnswersItsQuestions(t *testing.T) {
	frames := startForLecture(t).click("Present").press("3").framesToEnd(t)
	if len(frames) > 95 {
		t.Errorf("presses = %d, want at most 95", len(frames))
	}

	for term, explanation := range map[string]string{
		"P1a": "Lamport's name", "slot": "Each slot is one Paxos", "candidate": "runs Phase 1 as", "lead timer": "runs out",
		"no-op": "does nothing", "heartbeat": "restart the followers' timers", "context": "has seen", "siblings": "keep both",
		"compare-and-set": "make it mine", "cas Ann": "if door is free", "commit": "committed for chosen", "revision": "counts the changes",
	} {
		first := slices.IndexFunc(frames, func(frame string) bool { return strings.Contains(frame, term) })
		if first < 0 || !hasFrameWithAll(frames[first:first+1], []string{explanation}) {
			t.Errorf("%q first occurs in\n%s\nwant %q there", term, frames[max(0, first)], explanation)
		}
	}

	for i, frame := range frames {
		isQuestion := strings.Contains("\n"+frame, "\n?  ")
		if isQuestion && !strings.Contains(frames[i+1], "· right") {
			t.Errorf("after a question, got\n%s\nwant the right answer marked", frames[i+1])
		}
	}
}

func TestFirstClassExplainsTheLostWriteAndTheCoordinatorsCard(t *testing.T) {
	frames := startFirstClass(t).framesToEnd(t)
	for _, want := range []string{"sent last can lose", "A is one machine"} {
		isShown := func(frame string) bool {
			return strings.Contains(joinWords(strings.ReplaceAll(frame, "┃", "")), want)
		}
		if !slices.ContainsFunc(frames, isShown) {
			t.Errorf("got no frame with %q", want)
		}
	}
}

func TestLostPromiseCastsDoubtOnlyOnTheHigherBallot(t *testing.T) {
	p := present(t, 80, 24, builtInEntry(t, "promise-lost"))
	p.pressUntil("pgdown", "free to propose pear").expectNot("may be wrong").expectWrapped("A1 and A2 have promised")
	p.pressUntil("pgdown", "free to propose apple").expect("That may be wrong here")
}
