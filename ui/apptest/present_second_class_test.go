package apptest

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"synod/internal/testenv"
	"synod/ui/internal/storage/playlist"
)

func TestSecondClassExplainsItsTermsAndAnswersItsQuestions(t *testing.T) {
	testenv.NeedLong(t, "it gives a lecture")
	frames := startForLecture(t).click("Present").press("3").framesToEnd(t)
	if len(frames) > 95 {
		t.Errorf("presses = %d, want at most 95", len(frames))
	}

	for term, explanation := range map[string]string{
		"P1a": "Lamport's name", "slot": "Each slot is one Paxos", "candidate": "runs Phase 1 as", "lead timer": "runs out",
		"no-op": "does nothing", "heartbeat": "restart the followers' timers", "context": "has seen", "siblings": "keep both",
		"compare-and-set": "make it mine", "cas Ann": "if door is free", "commit": "committed for chosen", "revision": "counts the changes",
		"member": "servers, or members", "Txn": "etcd's compare-and-set", "token": "whatever the lock guards",
		"election": `"vote" is like a promise`, "Resp": "marks a response", "applied": "or executed",
	} {
		first := slices.IndexFunc(frames, func(frame string) bool { return strings.Contains(frame, term) })
		if first < 0 || !hasFrameWithAll(frames[first:first+1], []string{explanation}) {
			t.Errorf("%q first occurs in\n%s\nwant %q there", term, frames[max(0, first)], explanation)
		}
	}

	unwanted := regexp.MustCompile(`(?i)\b(press|enter|synod|commit index)\b`)
	for i, frame := range frames {
		if word := unwanted.FindString(joinWords(frame)); word != "" {
			t.Errorf("got %q in\n%s\nwant no key and no unexplained term", word, frame)
		}

		isQuestion := strings.Contains("\n"+frame, "\n?  ")
		if isQuestion && !strings.Contains(frames[i+1], "· right") {
			t.Errorf("after a question, got\n%s\nwant the right answer marked", frames[i+1])
		}
	}
}

func TestScenesOfTheSecondClassShowTheirPoints(t *testing.T) {
	for name, wantFrames := range map[string][][]string{
		"present-paxos-3": {
			{"Two values are chosen", "(forgot)"},
			{"━ promise lost", "━ promise kept on disk", "✗ refused", "Only fig is chosen"},
		},
		"present-multi-paxos-1": {{"The second command is about to reach S1", "c2's put lunch fig ▶"}},
		"present-multi-paxos-2": {{"Below S3's log are the reports", "S3 reported no vote, S2 pear 1.S1", "proposes the highest vote"}},
		"present-multi-paxos-3": {{"Below S3's log are the reports", "reported no vote", "a gap, so it proposes no-op"}},
		"present-multi-paxos-4": {
			{"Decide slot 1: pear lost"},
			{"S3 waits at the gap", "waits for 1"},
			{"lacks slot 1", "CatchUp from 1"},
			{"S3 has caught up"},
		},
		"lock-in-log": {
			{"gets its result from S1: ok", "Reply ok"},
			{"cas(door, free, Ann) → ok", "→ failed (kept Ann)", "one owner"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			frames := present(t, 80, 24, builtInEntry(t, name), slideEntry(t, playlist.Slide{Title: "The end"})).framesToEnd(t)
			for _, want := range wantFrames {
				at := slices.IndexFunc(frames, func(frame string) bool { return hasFrameWithAll([]string{frame}, want) })
				if at < 0 {
					t.Fatalf("got no further frame with %q in\n%s", want, strings.Join(frames, "\n"))
				}
				frames = frames[at+1:]
			}
		})
	}
}

func TestFirstClassExplainsTheLostWriteAndTheCoordinatorsCard(t *testing.T) {
	testenv.NeedLong(t, "it gives a lecture")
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
