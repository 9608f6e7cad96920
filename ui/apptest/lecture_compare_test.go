package apptest

import (
	"encoding/json"
	"slices"
	"strconv"
	"strings"
	"testing"

	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/feature/export/cards"
	"synod/ui/internal/feature/lecture/live"
	"synod/ui/internal/screen/part/broadcast"
	"synod/ui/internal/session"
	"synod/ui/internal/session/quiz"
	"synod/ui/tui"
)

// latestCard returns what a follower's page shows.
func (p *presenter) latestCard() (c cards.Compared) {
	p.t.Helper()
	text, _, _ := p.cards.From("")
	if err := json.Unmarshal(live.Read(string(text)).Card, &c); err != nil {
		p.t.Fatal(err)
	}
	return c
}

func questionsOf(s *script.Script) (texts []string) {
	for _, e := range s.Entries {
		if e.Kind == script.Ask {
			texts = append(texts, e.Text)
		}
	}
	return texts
}

func TestComparisonReachesFollowersWithItsQuestions(t *testing.T) {
	testenv.NeedLong(t, "it follows two long runs on three screens")

	raft, _ := presets.Find("raft-old-entry")
	paxos, _ := presets.Find("paxos-old-entry")
	p := startLecture(t, Options{Open: raft.Script, Name: raft.Name, Layout: "presenter", Beside: &tui.Beside{Words: paxos.Name}})
	p.press("esc")
	followers := []*attendee{p.join("ann"), p.join("bob")}
	intro := "Five servers, with an acceptor each."
	followers[0].receive().expect("There are five servers.", intro)
	if says := p.latestCard().Sides[1].Says; len(says) != 1 || !strings.HasPrefix(says[0], intro) {
		t.Errorf("the first card says %q about the second run, want its introduction", says)
	}
	var asked []string
	for range 40 {
		want, card := p.m.app.RunScreen.Pairing(), p.latestCard()
		for i, f := range followers {
			f.receive().expectInSync().expect(paxos.Script.Head.Title)
			if got := f.m.app.RunScreen.Pairing(); got.Right.World.Fingerprint() != want.Right.World.Fingerprint() || got.Contrast.Question != want.Contrast.Question {
				t.Fatalf("%s sees step %d and %q, want step %d and %q", f.name, got.Right.Step, got.Contrast.Question, want.Right.Step, want.Contrast.Question)
			}
			if sentence := session.SummarizeStep(want.Right); want.Question == nil && sentence != "" {
				f.expect(strings.Join(strings.Fields(sentence)[:2], " "))
			}
			if card.Sides[i].Shapes == nil || card.Sides[i].Says == nil {
				t.Fatalf("the card has no picture or no text for run %d", i+1)
			}
		}
		if q := p.session().Lesson.Question(); q != nil {
			asked = append(asked, q.Text)
			p.pollFollowers(q, followers)
		}
		p.press("pgdown")
	}
	want := slices.Concat(questionsOf(raft.Script), questionsOf(paxos.Script))
	if !slices.Equal(slices.Sorted(slices.Values(asked)), slices.Sorted(slices.Values(want))) {
		t.Errorf("got the questions %q, want %q", asked, want)
	}
	if c := p.latestCard(); c.Sides[0].Text != "c" || c.Sides[1].Text != "b" {
		t.Errorf("the last card answers %q with %q and %q, want c and b", c.Text, c.Sides[0].Text, c.Sides[1].Text)
	}
	p.join("late").expectInSync().expect(paxos.Script.Head.Title)
	p.press("B")
	followers[0].receive().expectInSync().expectNot(paxos.Script.Head.Title)
}

// pollFollowers lets two followers give different answers to the open question, and reveals the
// votes and then the solution.
func (p *presenter) pollFollowers(q *script.Entry, followers []*attendee) {
	p.t.Helper()
	events, _, _ := p.feed.From("")
	cardLines, _, _ := p.cards.From("")
	reason := q.Reason()[:30]
	if strings.Contains(live.Read(string(events)).Text+string(events)+string(cardLines), reason) || p.latestCard().Text != q.Text {
		p.t.Errorf("while %q is open, the feeds lack it or contain its solution", q.Text)
	}
	for i, f := range followers {
		f.expect(q.Answers[i].Text).press(strconv.Itoa(quiz.PlaceOf(q, i+1)))
		f.receive().expect("You answered")
	}
	p.m.Update(broadcast.AudienceMsg{})
	p.expect("2 of 2 have answered").press("pgdown")
	if counts := p.latestCard().Counts; len(counts) < 2 || counts[0] != 1 || counts[1] != 1 {
		p.t.Errorf("%q: got the votes %v, want one for each of the first two answers", q.Text, counts)
	}
	p.press("pgdown").expect(reason)
	for i, f := range followers {
		f.receive().expect("· right", reason)
		if !q.Answers[i].Right {
			f.expect("· wrong")
		}
	}
}

func TestStudentsVoteOnABuiltInPrediction(t *testing.T) {
	entry := builtInEntry(t, "present-short-1")
	p := startLecture(t, Options{Open: entry.Script, Name: entry.Name, Layout: "presenter"})
	p.press("esc").pressUntil("pgdown", "Predict")

	student := p.join("ann")
	student.receive().expect("1) fig", "2) pear").press("1")
	student.receive().expect("You answered")
	p.m.Update(broadcast.AudienceMsg{})
	p.expect("1 of 1 have answered").press("pgdown").expectNot("· right")
	if got := p.latestCard().Counts; !slices.Equal(got, []int{1, 0}) {
		t.Errorf("got the votes %v, want one for fig", got)
	}

	p.press("pgdown").expect("pear · right")
	student.receive().expect("fig · wrong", "pear · right")
	p.press("pgdown").expect("P2 must propose pear")
}

func TestFollowersGetASecondRunsFaultsButNotWhatItsScriptHadLeft(t *testing.T) {
	first, _ := presets.Find("basic-paxos")
	second, err := script.Parse("", []byte(`synod: 1
protocol: paxos
---
call P1 propose pear  # a secret remark
what-if
| call P2 propose secret
you delay P1>A2 prepare
deliver P1>A1 prepare
`))
	if err != nil {
		t.Fatal(err)
	}

	p := startLecture(t, Options{Open: first.Script, Name: first.Name, Beside: &tui.Beside{Words: "mine", Open: second}})
	p.press("esc").stepTo(4)
	p.join("ann").expectInSync()

	feed, _, _ := p.feed.From("")
	if text := live.Read(string(feed)).Beside.Text; !strings.Contains(text, "you delay P1>A2") || strings.Contains(text, "secret") {
		t.Errorf("got:\n%swant the user's delay, and neither the remark nor the rest of the script", text)
	}
}
