package apptest

import (
	"fmt"
	"strings"
	"testing"

	"synod/ui/internal/screen/part/broadcast"
	"synod/ui/internal/storage/playlist"
	"synod/ui/tui"
)

// These tests compare the projector with what followers get during a lecture, and with its hand-out.

const notedRound = `synod: 1
protocol: paxos
---
call P1 propose pear
> Alpha.
deliver P1>A1
> Bravo.
deliver P1>A2
> Charlie.
`

func presentNotedRound(t *testing.T) *presenter {
	p := startLecture(t, Options{Open: parseRecording(t, notedRound), Name: "round", Layout: "presenter"})
	p.press("esc")
	return p
}

// expectNeverSent fails if any follower could have got one of some texts.
func (p *presenter) expectNeverSent(texts ...string) {
	p.t.Helper()
	run, _, _ := p.feed.From("")
	cards, _, _ := p.cards.From("")
	for _, text := range texts {
		if strings.Contains(string(run), text) || strings.Contains(string(cards), text) {
			p.t.Errorf("the followers have got %q, which the projector hides", text)
		}
	}
}

func (p *presenter) expectOnCard(want string) {
	p.t.Helper()
	c := p.latestCard()
	if got := fmt.Sprint(c.At, c.Says, c.Text); !strings.Contains(got, want) {
		p.t.Errorf("the followers' card has %q, want %q", got, want)
	}
}

func TestFollowersGetNoNoteThatAQuizHides(t *testing.T) {
	p := presentNotedRound(t)
	p.press("Q").pressUntil("right", "What will A2 do?").expectNot("Bravo.")
	p.expectOnCard("What will A2 do?")
	p.expectNeverSent("Alpha.", "Bravo.")

	p.press("Q").expect("Bravo.")
	p.expectOnCard("Bravo.")
	p.join("ann").expectInSync().expect("Bravo.")
}

func TestFollowersKeepUpWithCoveredSteps(t *testing.T) {
	p := presentNotedRound(t)
	p.press("C", "right", "right", "right").expect("What just happened")
	p.expectOnCard("a3")
	p.expectOnCard("What just happened")
	p.expectNeverSent("Charlie.", "A2 promises", "deliver P1\\u003eA2")
	ann := p.join("ann")
	ann.expectAtStep(2)

	p.press("b").expect("A2 promises")
	p.expectOnCard("A2 promises")
	p.pressUntil("b", "Charlie.")
	ann.receive().expectInSync().expect("Charlie.")
}

func TestPageDownRevealsAQuestionThatIsAskedInAWhatIf(t *testing.T) {
	p := presentNotedRound(t)
	p.press("right").runCommands("crash A3").press(`"`).submit("? Who? | Ann | +Bob = Since.")
	p.join("ann").press("1")
	p.m.Update(broadcast.AudienceMsg{})

	p.press("pgdown").expectAtStep(2).expect("1 ━━━").expectNot("· right")
	p.press("pgdown").expectAtStep(2).expect("· right")
	p.press("pgdown").expectAtStep(3)
}

func TestPageDownRevealsAPredictionWithoutVotes(t *testing.T) {
	scene := builtInEntry(t, "present-paxos-2")
	p := startLecture(t, Options{Open: scene.Script, Name: scene.Name, Layout: "presenter", Playlist: []tui.Scene{scene}})
	p.press("esc")
	for presses := 0; presses < 20 && !p.session().Lesson.HasOpenQuestion(); presses++ {
		p.press("pgdown")
	}

	step := p.step()
	p.press("pgdown").expectAtStep(step).expect("· right")
}

func TestHandOutOfAWhatIfLacksTheScriptsConclusion(t *testing.T) {
	go serveCommands(t)
	t.Chdir(t.TempDir())
	scene := builtInEntry(t, "five-split")
	for _, pagesUp := range []int{0, 4} { // quit in the what-if, or before it
		useTempDataFolder(t)
		shown := playlist.NewShown(playlist.Source{Title: "Monday", Entries: []string{scene.Name}})
		p := start(t, 80, 24, Options{Open: scene.Script, Name: scene.Name, Layout: "presenter", Playlist: []tui.Scene{scene}, Shown: shown})
		p.press("pgdown", "x", "3", "pgdown", "pgdown").repeat(pagesUp, "pgup").quit()

		page, err := callCommand("class.html", "export", shown.Path(), "-o", "class.html")
		if cards := inflate(page); !strings.Contains(cards, "Nothing is chosen") || strings.Contains(cards, scene.Script.Head.Summary) {
			t.Errorf("%d pages up: want the outcome of the what-if, and not the script's summary (%v)", pagesUp, err)
		}
	}
}
