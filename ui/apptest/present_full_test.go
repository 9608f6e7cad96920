package apptest

import (
	"strings"
	"testing"

	"synod/internal/prose"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/narrate"
)

// Only the two classes trade words and large letters for rows.
func TestOtherLecturesKeepTheirHeadlinesAndLargeLetters(t *testing.T) {
	testenv.NeedLong(t, "it gives a lecture")
	const large = "▀"
	for name, wants := range map[string][][]string{
		"classic-figures": {
			{"A1 refuses to promise 2.", "2 is not higher"},
			{"A duel", "A1 refuses to vote in ballot 2.", large},
			{"s3 refuses to vote in ballot 4.1.", "livelock", large},
		},
		"paxos-lecture": {
			{"S2 denies S3 its vote in term 1."},
			{"P1 is free to propose pear.", "It does not."},
			{"Now P1 has heard about both votes", large},
		},
	} {
		list, _ := presets.FindPlaylist(name)
		frames := present(t, 80, 24, entriesOf(t, list)...).framesToEnd(t)
		for _, want := range wants {
			if !hasFrameWithAll(frames, want) {
				t.Errorf("%s: got no frame with %q", name, want)
			}
		}
	}
}

// hasFrameWithAll reports whether one of a presenter's frames has all the texts.
func hasFrameWithAll(frames, texts []string) bool {
	for _, frame := range frames {
		hasAll := true
		for _, text := range texts {
			hasAll = hasAll && (strings.Contains(presenterText(frame), text) || strings.Contains(frame, text))
		}
		if hasAll {
			return true
		}
	}
	return false
}

func TestPresenterTellsEveryActionUnlessAHeadlineHasThePoint(t *testing.T) {
	for _, c := range []struct {
		scenario string
		step     int
		want     string
	}{
		{"basic-paxos", 20, "P2 must propose pear, not apple"},
		{"raft-basic", 8, "S1 commits"},
		{"raft-removed-leader", 11, "S1 steps down"},
	} {
		p := openPresetWith(t, 80, 24, c.scenario, Options{Layout: "presenter"})
		for presses := 0; p.session().Timeline.Cursor().Step < c.step && presses < 100; presses++ {
			if p.session().Lesson.Question() != nil {
				p.press(p.answerKey())
			}
			p.press("l")
		}
		if !strings.Contains(presenterText(p.screenText()), c.want) {
			t.Errorf("got\n%s\nwant %q", p.screenText(), c.want)
		}
	}
}

// The reasons of several actions need each other, or "It" would refer to nothing.
func TestPresenterShowsAReasonWholeOrNotAtAll(t *testing.T) {
	omitted := 0
	p := openPresetWith(t, 52, 24, "raft-basic", Options{Layout: "presenter"}).press("O")
	for range 20 {
		step := narrate.Step(p.press("right").session().Timeline.Cursor().Explain())
		screen := strings.Join(strings.Fields(p.screenText()), " ")
		if _, furtherActions := prose.CutSentence(step.Did); furtherActions == "" || !strings.Contains(screen, step.Did) {
			continue
		}

		switch first, _ := prose.CutSentence(step.Why); {
		case !strings.Contains(screen, first):
			omitted++
		case !strings.Contains(screen, step.Why):
			t.Errorf("got a part of the reason, want all or none of %q:\n%s", step.Why, p.screenText())
		}
	}
	if omitted == 0 {
		t.Error("got no step whose reason is left out, want one")
	}
}

func TestNoteOnBallotsLeavesALowWindowItsHeadings(t *testing.T) {
	present(t, 100, 18, builtInEntry(t, "one-round")).press("pgdown").expect("A ballot is one numbered attempt", "PROPOSERS")
}

func TestProjectorDoesNotAnswerTheQuestionThatComesNext(t *testing.T) {
	for _, c := range []struct{ scenario, question, answer string }{
		{"duelling-proposers", "Can pear still be chosen", "cannot get its quorum"},
		{"not-enough-in-sync", "What does the producer get?", "R1 refuses writes"},
		{"old-voters-gone", "Whom does it have to ask", "S3, S4 and S5 are down"},
	} {
		p := present(t, 80, 24, builtInEntry(t, c.scenario))
		var before string
		for presses := 0; !strings.Contains(presenterText(p.screenText()), c.question); presses++ {
			if presses > 60 {
				t.Fatalf("%s: got no question %q", c.scenario, c.question)
			}
			before = presenterText(p.screenText())
			p.press("pgdown")
		}
		if strings.Contains(before, c.answer) {
			t.Errorf("%s: got %q before the question, want no %q", c.scenario, before, c.answer)
		}
	}
}

func TestProjectorTellsOfABlockageOnlyIfNoQuestionFollows(t *testing.T) {
	const crashes = "synod: 1\nprotocol: paxos\n---\ncrash A1\ncrash A2\ncall P1 propose pear\n"
	for ending, isTold := range map[string]bool{"? Can pear be chosen?\n+ No\n- Yes\n": false, "> Nothing can be chosen.\n": true} {
		p := present(t, 80, 24, entryOf(t, "mine", crashes+ending)).press("right", "right").expectAtStep(2)
		if text := p.screenText(); strings.Contains(text, "no quorum") != isTold || strings.Contains(text, "blocked") != isTold {
			t.Errorf("before %q: got\n%s\nwant the lost quorum told = %t", ending, text, isTold)
		}
	}
}

func TestQuestionPrecedesTheRepliesThatAnswerIt(t *testing.T) {
	for _, c := range []struct{ scenario, question string }{
		{"reaped-by-all", "What will c2 get?"},
		{"etcd-wait-is-over", "the wait is over?"},
	} {
		p := present(t, 80, 24, builtInEntry(t, c.scenario))
		for presses := 0; !strings.Contains(presenterText(p.screenText()), c.question); presses++ {
			if presses > 60 {
				t.Fatalf("%s: got no question %q", c.scenario, c.question)
			}
			p.press("pgdown")
		}
		for _, m := range p.session().Timeline.Cursor().State().Flight() {
			if m.To == "c2" {
				t.Errorf("%s: got %s to c2 in flight, want none before the question is answered", c.scenario, m.Kind)
			}
		}
	}
}

func TestStatusCountsVotersIfOtherServersAreUp(t *testing.T) {
	openPreset(t, 120, 35, "old-voters-gone").press("right", "right", "right").expect("1 of 3 voters up")
}
