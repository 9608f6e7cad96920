package apptest

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"synod/ui/internal/feature/export/cards"
	"synod/ui/internal/feature/lecture/live"
	"synod/ui/internal/storage/playlist"
	"synod/ui/tui"
)

// withThreeEndings presents a lecture whose endings fork after step 1. The author begins with some commands, and may end
// with some keys.
func withThreeEndings(t *testing.T, opening []string, lastKeys string, test func(h *historyTrial)) {
	go serveCommands(t)
	h := &historyTrial{verdicts: map[historyLaw]string{}}
	h.run(t, historySequence{start: "paxos"}, func() {
		h.runCommands(opening...).press("right", "right")
		h.writeNote("Then note1x.")
		h.press("left", "left").runCommands("crash A2").press("right", "right")
		h.writeNote("Then note2x.")
		h.press("left", "left", "left").runCommands("crash A3").press("right", "right")
		h.writeNote("Then note3x.")
		h.press(strings.Fields(lastKeys)...)

		file, _ := h.writeFile("lecture.synod")
		h.open(file, true)
		test(h)
	})
	if problem := h.verdicts[lawSaves]; problem != "" {
		t.Error(problem)
	}
}

func TestWhatIfAfterATrimmedLectureShowsNothingBeyondTheTrim(t *testing.T) {
	withThreeEndings(t, nil, "_ left e esc", func(h *historyTrial) {
		trim := h.session().History.Doc().Trim()
		for range 12 {
			if h.cursor() != trim.Through {
				h.press("pgdown")
			}
		}
		h.runCommands("crash A1").pressUntil("pgdown", "Back at the script")
		for range 5 {
			h.press("pgdown").expectNot("note3x")
		}

		if _, saved := h.writeFile(""); saved == nil || saved.trim.end != trim.End {
			h.t.Errorf("the saved file has %v, want the trim to end at step %d", saved, trim.End)
		}
	})
}

func TestLectureEndsAfterAWhatIfWithANote(t *testing.T) {
	withThreeEndings(t, nil, "", func(h *historyTrial) {
		h.press("pgdown").runCommands("crash A1").press(`"`).submit("Then note4x.").pressUntil("pgdown", "note3x")
		for range 10 {
			h.press("pgdown").expectNot("note4x")
		}

		file, _ := h.writeFile("")
		h.open(file, true)
		h.pressUntil("pgdown", "note4x")
	})
}

func TestWhatIfAfterTheLastEndingChangesNoNumber(t *testing.T) {
	withThreeEndings(t, nil, "", func(h *historyTrial) {
		h.pressUntil("pgdown", "note3x").runCommands("crash A1").press(`"`).submit("Then note4x.")
		file, _ := h.writeFile("")
		h.open(file, true)
		h.press("right").expect("3 endings").pressUntil("pgdown", "note3x").expect("ending 3")
	})
}

func TestRewindNamesTheFaultInWhichEndingsWithOneDelayDiffer(t *testing.T) {
	withThreeEndings(t, []string{"delay P1>A1 prepare"}, "", func(h *historyTrial) {
		markdown, _ := callCommand("", "export", h.file, "--format", "md")
		got := regexp.MustCompile(`What if .* instead`).FindAllString(markdown, -1)
		if want := []string{"What if A2 crashes instead", "What if A3 crashes instead"}; !slices.Equal(got, want) {
			h.t.Errorf("got %q, want %q", got, want)
		}
	})
}

func TestResumedLectureAnnouncesTheNextEnding(t *testing.T) {
	withThreeEndings(t, []string{"delay P1>A1 prepare"}, "", func(h *historyTrial) {
		h.pressUntil("pgdown", "note3x").press("[").expect("note2x")
		h.resume(false)
		h.press("pgdown").expect("Back to step 1")
	})
}

func TestOtherEndingOfALectureEndsWithItsTrim(t *testing.T) {
	withThreeEndings(t, nil, "[ _ left e esc", func(h *historyTrial) {
		h.pressUntil("pgdown", "note3x")
		for range 4 {
			h.press("[").expectNot("note2x")
		}
	})
}

func TestFramesOfAReplayDoNotReturnToWhereItWasSaved(t *testing.T) {
	withThreeEndings(t, nil, "[", func(h *historyTrial) {
		frames, err := callCommand("", "export", h.file, "--format", "txt")
		if text, _ := os.ReadFile(h.file); err != nil || !strings.Contains(frames, "note3x") || strings.Contains(frames, "earlier ending") {
			h.t.Errorf("got the error %v, and for\n%s\nthe frames\n%s", err, text, frames)
		}
	})
}

func TestFollowerLeavesAWhatIfWithThePresenter(t *testing.T) {
	p := startLecture(t, Options{Open: builtInScript("one-round"), Name: "one-round", Layout: "presenter"})
	p.press("esc", "right", "right").runCommands("crash A1").pressUntil("pgdown", "Back at the script")
	if got, want := p.join("ann").expectInSync().session().LastStep(), p.step(); got != want {
		t.Errorf("the follower's line ends at step %d, want %d", got, want)
	}
}

func TestCardOfACoveredStepHasItsNumberAndNoKey(t *testing.T) {
	p := startLecture(t, Options{Open: builtInScript("one-round"), Name: "one-round", Layout: "presenter"})
	p.press("esc", "right", "C", "right").expect("reveals it")

	text, _, _ := p.cards.From("")
	if got, want := live.Read(string(text)).At, p.session().Timeline.Cursor().ID(); got != want || strings.Contains(string(text), "reveals it") {
		t.Errorf("the card is at %s, want %s and no key in %q", got, want, p.latestCard().Says)
	}
}

func TestPageSaysOnceThatAWhatIfBlocksTheCluster(t *testing.T) {
	go serveCommands(t)
	inEmptyHome(t, func(t *testing.T) {
		o := Options{Open: builtInScript("one-round"), Name: "one-round", Layout: "presenter"}
		o.Playlist = []tui.Scene{{Name: o.Name, Script: o.Open}}
		o.Shown = playlist.NewShown(playlist.Source{Title: "Monday", Entries: []string{o.Name}})
		start(t, 80, 24, o).press("right", "right").runCommands("crash A2", "crash A3").quit()

		page, err := callCommand("x.html", "export", o.Shown.Path(), "-o", "x.html")
		var deck struct{ Cards []cards.Card }
		if err := cmp.Or(err, json.NewDecoder(strings.NewReader(inflate(page))).Decode(&deck)); err != nil {
			t.Fatal(err)
		}
		for _, c := range deck.Cards {
			if text := fmt.Sprint(c.Title, c.Text, c.Outcomes, c.Why); strings.Count(text, "The cluster is blocked") > 1 {
				t.Errorf("a card repeats itself: %s", text)
			}
		}
	})
}
