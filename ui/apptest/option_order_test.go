package apptest

import (
	"slices"
	"strings"
	"testing"

	"synod/presets"
	"synod/ui/internal/screen/part/broadcast"
)

// stepToLivelock goes to step 24 of duelling-proposers. In the file, the right answer there is the third: None.
func (p *program) stepToLivelock() *program {
	return p.stepTo(24).pressUntil("right", "Which rule of Paxos")
}

func TestShuffledOptionIsRecordedWithItsNumberInTheFile(t *testing.T) {
	for name, answer := range map[string]func(*program){
		"key":     func(p *program) { p.press("1") },
		"click":   func(p *program) { p.click("1) None") },
		"command": func(p *program) { p.runCommands("answer 1") },
	} {
		p := openPreset(t, 80, 24, "duelling-proposers").stepToLivelock()
		answer(p.expect("1) None", "2) The rule that a promise binds"))
		p.expect("1) None · right")
		if text := p.session().Journal.Text(); !strings.Contains(text, "\nanswer 3\n") {
			t.Errorf("%s: got no line 'answer 3' in the recording:\n%s", name, text)
		}
	}
}

func TestPollOnShuffledOptionsCountsInTheOrderOfTheFile(t *testing.T) {
	preset, _ := presets.Find("duelling-proposers")
	p := startLecture(t, Options{Open: preset.Script, Name: preset.Name, Layout: "presenter"})
	p.press("esc").stepToLivelock().expect("1) None")

	student := p.join("ann")
	student.receive().expect("1) None").press("1")
	student.receive().expect("You answered 1.")
	p.m.Update(broadcast.AudienceMsg{})
	p.press(".").expect("1)   1 ━━━━━━━━━━━━ None")
	if got, want := p.latestCard().Counts, []int{0, 0, 1}; !slices.Equal(got, want) {
		t.Errorf("got the votes %v, want %v", got, want)
	}
	if cards, _, _ := p.cards.From(""); !strings.Contains(string(cards), `"order":[2,0,1]`) {
		t.Error("the audience's card lacks the order of the projector")
	}

	p.press(".")
	student.receive().expect("None · right").expectNot("· wrong")
}
