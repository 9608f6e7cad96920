package apptest

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	tea "charm.land/bubbletea/v2"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/feature/lecture/live"
	"synod/ui/internal/screen/part/broadcast"
	"synod/ui/internal/session/quiz"
	"synod/ui/tui"
)

// presenter is a program that gives a lecture.
type presenter struct {
	*program
	feed  *live.Feed
	cards *live.Feed
	room  *live.Room
}

const reach = "Only this machine can open it; --live :8080 opens it to your network."

func startLecture(t *testing.T, o Options) *presenter {
	t.Helper()
	p := &presenter{feed: &live.Feed{}, room: live.NewRoom()}
	p.feed, _ = live.NewFeed(nil)
	p.cards, _ = live.NewFeed(nil)
	o.Lecture, o.NoRecord = &tui.Lecture{Feed: p.feed, Cards: p.cards, Room: p.room, URL: "http://192.0.2.1:8080", Reach: reach}, true
	p.program = start(t, 100, 30, o)
	return p
}

// attendee is a program that follows a lecture.
type attendee struct {
	*program
	presenter    *presenter
	feedPosition string
	name         string
	counted      tui.Followed // the server's reply to the last vote
}

// join adds an attendee, who receives the lecture so far.
func (p *presenter) join(name string) *attendee {
	a := &attendee{presenter: p, name: name}
	a.program = start(p.t, 100, 30, Options{NoRecord: true, Follows: true, Shell: &tui.Shell{
		Copy: func(string) {}, Save: func(_, _ string) error { return nil }, Rest: func() {},
		Answer: func(q, n int) {
			if err := p.room.Answer(name, q, n); err != nil && err != live.ErrClosed { // the poll may have closed
				p.t.Errorf("%s cannot answer: %v", name, err)
			}
			a.counted = tui.Followed{Question: q, Counted: p.room.AnswerOf(name, q)}
		},
	}})
	if _, ok := p.room.Enter(name); !ok {
		p.t.Fatal("the room is full")
	}
	return a.receive()
}

// receive passes the new part of the feed, and the reply to any vote, to the attendee.
func (a *attendee) receive() *attendee {
	text, next, _ := a.presenter.feed.From(a.feedPosition)
	a.feedPosition = next
	a.m.Update(tui.Followed{Lines: string(text)})
	if a.counted.Question != 0 {
		a.m.Update(a.counted)
	}
	return a
}

func parseScriptWithNotes(t *testing.T) *script.Script {
	t.Helper()
	s, err := script.Parse("noted.synod", []byte(scriptWithNotes))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// expectInSync checks that the attendee shows the presenter's state.
func (a *attendee) expectInSync() *attendee {
	a.t.Helper()
	here, there := a.session().Timeline.Cursor(), a.presenter.session().Timeline.Cursor()
	if status, _, _ := strings.Cut(a.screenText(), "\n"); !strings.HasSuffix(status, " live") {
		a.expect("live · ")
	}
	if here.Step != there.Step || here.World.Fingerprint() != there.World.Fingerprint() {
		a.t.Errorf("%s is at %s, want the presenter's %s", a.name, here.ID(), there.ID())
	}
	return a
}

func TestEarlyAndLateAttendeesSeePresentersState(t *testing.T) {
	testenv.NeedLong(t, "it gives a lecture")
	first, _ := presets.Find("chosen-but-unknown")
	p := startLecture(t, Options{Open: first.Script, Name: first.Name})
	p.expect("http://192.0.2.1:8080", "Only this machine").press("esc")
	early := p.join("early").expectInSync()
	for _, key := range []string{"right", "right", "right", "left", "down", "enter", "[", "left", "right", "]", "home", "right", "G", "g", "end"} {
		p.press(key)
		early.receive().expectInSync()
		p.join("late, at " + key).expectInSync()
	}
	p.expect("live: ")
}

func TestAttendeeCanLeaveAndReturn(t *testing.T) {
	first, _ := presets.Find("first-steps")
	p := startLecture(t, Options{Open: first.Script, Name: first.Name})
	p.press("esc", nextPage, "right", nextPage, "right")
	l := p.join("ann").expectInSync()
	l.press("left").expect("1 step behind")
	p.press("right", "right")
	l.receive().expect("3 steps behind", "step 1 of").press("right").expect("2 steps behind").press("right", "right")
	l.expectInSync()
	l.press("s", "x", "1").expect("✗ down", "away from the lecture")
	p.press("right")
	l.receive().expect("✗ down", "1 step behind", "home lecture").press("home")
	l.expectInSync().expectNot("✗ down")
	l.press("s", "x", "1", "q").expect("away from the lecture", "synod first-steps").press("home")
	l.expectInSync()
	l.m.Update(tui.Followed{Lost: true})
	l.expect("connection lost").press("?", "down").expect("Menu")
	l.m.Update(tui.Followed{}) // reconnected, with no new lines
	l.expect("Menu").press("esc")
	p.press("right")
	l.receive().expectInSync()
	p.m.app.Lecture.Close()
	l.receive().expect("the lecture is over")
}

func TestAttendeesFollowPlaylistVariantsAndLabels(t *testing.T) {
	a, _ := presets.Find("first-steps")
	b, _ := presets.Find("promise-lost")
	p := startLecture(t, Options{Open: a.Script, Name: a.Name, Playlist: []tui.Scene{{Name: a.Name, Script: a.Script}, {Name: b.Name, Script: b.Script}}})
	with, off := p.join("with"), p.join("off")
	off.press("s", "x", "1")
	p.press("esc", ")", nextPage, "right")
	with.receive().expectInSync().expect(b.Script.Head.Title)
	off.receive().expect("A1 crashes", "away from the lecture").press("home")
	off.expectInSync()
	p.press("R")
	with.receive().expectInSync()
	with.expect("off: ")
	p.press(nextPage, "right", "right", "right", "y", "down", "enter").expectNot("rule off")
	with.receive().expectInSync().expectNot("rule off")
	p.press("t")
	with.receive().expectInSync()
	if ours, theirs := p.session().Timeline.Cursor().World.System().Labels(), with.session().Timeline.Cursor().World.System().Labels(); ours != theirs || ours == "plain" {
		t.Errorf("the presenter has labels %s and the attendee %s, want the same, and not plain", ours, theirs)
	}
}

// The speaker's notes are never sent.
func TestVotesAreCountedThenAnswerIsRevealed(t *testing.T) {
	p := startLecture(t, Options{Open: parseScriptWithNotes(t), Name: "noted", Layout: "presenter"})
	p.press("esc", "right", "right", "right").expect("Is it chosen?").expectNot("have answered")
	ann, bob, eve := p.join("ann"), p.join("bob"), p.join("eve")
	ann.expect("Is it chosen?", "Pick an answer.").press("1").expect("Sending your answer").expectNot("You answered")
	ann.receive().expect("You answered 1.").expectNot("wrong", "Nobody has voted.")
	ann.press("2").expect("You answered 1.")
	bob.click("2) no")
	eve.press("right", "9").expect("Is it chosen?", "Pick an answer.")
	p.m.Update(broadcast.AudienceMsg{})
	p.expect("2 of 3 have answered").press(".").expect("1)   1 ━━━━━━━━━━━━ yes", "2)   1 ━━━━━━━━━━━━ no").expectNot("Nobody has voted.", "have answered")
	eve.receive().expect("━ yes", "Voting is closed.").press("1").expectNot("wrong", "Nobody has voted.")
	p.press(".").expect("━ no · right", "Nobody has voted.")
	ann.receive().expect("━ yes · wrong", "Nobody has voted.")
	bob.receive().expect("right").expectNot("wrong")
	eve.receive().expect("right").expectNot("wrong")
	p.press("R", "right", "right", "right").expect("0 of 3 have answered")
	ann.receive().press("2")
	p.press("2").expect("2)   1 ━━━━━━━━━━━━ no · right")
	ann.receive().expect("2)   1 ━━━━━━━━━━━━ no · right")
	if text, _, _ := p.feed.From(""); strings.Contains(string(text), "Welcome them") || strings.Contains(string(text), "Ask who") {
		t.Error("the feed contains the speaker's notes")
	}
}

func TestAnswerIsSentOnlyAfterItIsRevealed(t *testing.T) {
	for _, name := range testenv.Sample(t, []string{"first-steps", "error-is-not-failure", "L04-highest-vote"}, 3) {
		preset, _ := presets.Find(name)
		p := startLecture(t, Options{Open: preset.Script, Name: preset.Name, Layout: "presenter"})
		ann := p.join("ann")
		p.press("esc")
		asked := 0
		for range 2 * len(preset.Script.Entries) {
			q := p.session().Lesson.Question()
			if q == nil {
				p.press("right")
				if p.session().Lesson.Question() == nil {
					ann.receive().expectInSync()
				}
				continue
			}
			text, _, _ := p.feed.From("")
			cards, _, _ := p.cards.From("")
			asked++
			for _, a := range q.Answers {
				if sent := string(text) + string(cards); (a.Because != "" && strings.Contains(sent, a.Because)) || strings.Contains(sent, "- "+a.Text) || strings.Contains(string(cards), `"right":true`) {
					t.Errorf("%s: while %q is open, the feeds reveal whether %q is right", name, q.Text, a.Text)
				}
				if !strings.Contains(string(cards), a.Text) {
					t.Errorf("%s: the card lacks the answer %q", name, a.Text)
				}
			}
			right := 1 + slices.IndexFunc(quiz.Options(q), func(a script.Answer) bool { return a.Right })
			p.press(strconv.Itoa(right))
			cards, _, _ = p.cards.From("")
			if !strings.Contains(string(cards), `"right":true`) {
				t.Errorf("%s: the card does not reveal the answer to %q", name, q.Text)
			}
			if theirs := ann.receive().session().Lesson.Questions(); theirs[len(theirs)-1].String() != q.String() {
				t.Errorf("%s: the attendee has %s, want %s", name, theirs[len(theirs)-1], q)
			}
			p.press("right")
		}
		if asked == 0 {
			t.Errorf("%s asks nothing", name)
		}
	}
}

func TestCoveredStepIsNotShared(t *testing.T) {
	first, _ := presets.Find("first-steps")
	p := startLecture(t, Options{Open: first.Script, Name: first.Name, Layout: "presenter"})
	p.press("esc", "C")
	l := p.join("ann")
	p.press("right")
	l.receive().expect("step 0 of")
	p.press(".", ".")
	l.receive().expectInSync()
}

func TestAttendeesStayInSyncUnderRandomKeys(t *testing.T) {
	testenv.NeedLong(t, "it presses hundreds of keys")
	t.Chdir(t.TempDir())                                                               // some keys write files
	keys := slices.DeleteFunc(allBoundKeys(), func(k string) bool { return k == "C" }) // a covered step is not shared
	keys = append(keys, "enter", "enter", "right", "right", "right", "down", "down", "left", "left", "x", "d", "s", "esc", "esc")
	all := presets.All()
	presses, step := 200, 3
	for i := 0; i < len(all); i += step {
		rng := rand.New(rand.NewPCG(uint64(i), 8))
		p := startLecture(t, Options{Open: all[i].Script, Name: all[i].Name, Playlist: []tui.Scene{{Name: all[i].Name, Script: all[i].Script}, {Name: all[0].Name, Script: all[0].Script}}})
		p.press("esc")
		with, off := p.join("with"), p.join("off")
		var done []string
		for range presses {
			key := keys[rng.IntN(len(keys))]
			done = append(done, key)
			p.press(key)
			off.press(keys[rng.IntN(len(keys))])
			if rng.IntN(3) > 0 {
				off.receive()
			}
			if p.session() == nil {
				continue
			}
			with.receive().expectNot("cannot show the lecture")
			if p.session().Journal.Text() == "" { // an open decision
				continue
			}
			if rng.IntN(8) == 0 {
				off.receive().press("esc", "esc", "esc", "home")
			}
			for _, l := range []*attendee{with, off} {
				if (l == off && !off.m.app.Follower.InSync()) || l.feedPosition != with.feedPosition {
					continue
				}
				here, there := l.session().Timeline, p.session().Timeline
				isAtSameStep := here.Cursor().Step == there.Cursor().Step && here.Cursor().World.Fingerprint() == there.Cursor().World.Fingerprint()
				endsAtFork := there.Line()[len(there.Line())-1].Children() != nil // the script goes on with a step that nobody has seen
				hasRightLength := len(here.Line()) == len(there.Line()) || (endsAtFork && p.hasShown(here.Line()))
				if !isAtSameStep || (l == with && !hasRightLength) {
					t.Fatalf("%s: after %v %s is at %s of %d (%q), and the lecture at %s of %d", all[i].Name, done, l.name, here.Cursor().ID(), len(here.Line()), l.m.app.Status(), there.Cursor().ID(), len(there.Line()))
				}
			}
		}
	}
}

func TestAttendeeReportsDivergingFingerprint(t *testing.T) {
	first, _ := presets.Find("first-steps")
	p := startLecture(t, Options{Open: first.Script, Name: first.Name})
	p.press("esc", nextPage, "right", nextPage, "right")
	text, _, _ := p.feed.From("")
	l := p.join("ann")
	other := regexp.MustCompile(`#[0-9a-f]{16}`).ReplaceAllString(string(text), "#0123456789abcdef")
	l.m.Update(tui.Followed{Lines: other})
	l.expect("This page cannot show the lecture: ", "step 1 diverged").expectNot("live ·")
	l.m.Update(tui.Followed{Lines: string(text)})
	l.press("home")
	l.expectInSync()
}

func TestLessonPagesOpenOnlyForPresenter(t *testing.T) {
	l, _ := presets.FindLesson("L1")
	p := startLecture(t, Options{Open: l.Exercise(), Name: "L1"})
	ann := p.join("ann")
	p.press("esc", "esc")
	for range 30 {
		p.press("right")
		ann.receive().expectInSync()
	}
	p.expect("Your turn")
	for _, c := range l.Exercise().Head.Lesson.Solution {
		p.press(":").submit(c.Line())
		ann.receive().expectInSync()
		if ann.m.app.Overlay() != nil {
			t.Fatalf("an overlay opened for the attendee:\n%s", ann.screenText())
		}
	}
	p.expect("solved")
}

func TestAudienceChangesAreRateLimited(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		first, _ := presets.Find("first-steps")
		p := startLecture(t, Options{Open: first.Script, Name: first.Name})
		began, drawn := time.Now(), 0
		go func() {
			for time.Since(began) < time.Second {
				leave, _ := p.room.Enter("ann")
				time.Sleep(time.Millisecond)
				leave()
			}
		}()
		for ; time.Since(began) < time.Second; drawn++ {
			p.m.Update(p.m.app.Lecture.WatchAudience()())
		}
		if drawn > 10 {
			t.Errorf("got %d redraws in a second, want at most 10", drawn)
		}
	})
}

func TestInvitationTextIsWholeAtEverySize(t *testing.T) {
	first, _ := presets.Find("first-steps")
	p := startLecture(t, Options{Open: first.Script, Name: first.Name, Layout: "presenter"})
	for _, size := range [][2]int{{80, 24}, {100, 30}, {200, 60}} {
		p.m.Update(tea.WindowSizeMsg{Width: size[0], Height: size[1]})
		said := strings.Join(strings.Fields(p.press("esc", "J").screenText()), " ")
		for word := range strings.FieldsSeq(reach) {
			if !strings.Contains(said, word) {
				t.Errorf("no %q at %v: %s", word, size, p.screenText())
			}
		}
	}
}

func TestOpenQuestionIsNotSpoiledForAttendees(t *testing.T) {
	for _, preset := range samplePresets(t, 100) {
		p := startLecture(t, Options{Open: preset.Script, Name: preset.Name, Layout: "presenter"})
		p.press("esc")
		ann := p.join("ann")
		for q := p.nextQuestion(); q != nil; q = p.nextQuestion() {
			ann.receive().expectInSync().expectNoSpoilers(preset.Name+", a page", q, p.spoilersFor(q))
			p.session().Lesson.RevealCorrectAnswer()
		}
	}
}

func TestAttendeesAreAskedWithPresenter(t *testing.T) {
	preset, _ := presets.Find("stale-read")
	p := startLecture(t, Options{Open: preset.Script, Name: preset.Name, Layout: "presenter"})
	p.press("esc")
	ann := p.join("ann")
	p.repeat(11, "right").expect("✗ a stale read")
	ann.receive().expect("a stale read").expectNot("Which of these")
	p.press("right").expect("Which of these")
	ann.receive().expect("a stale read", "Which of these").expectNot("· right")
}

func TestAttendeeFollowsAWhatIfWithoutReceivingItsScript(t *testing.T) {
	scenario, _ := presets.Find("basic-paxos")
	p := startLecture(t, Options{Open: scenario.Script, Name: scenario.Name})
	p.press("esc").stepTo(1)
	attendee := p.join("early")
	for _, command := range []string{"delay P1>A2", "crash A3", "undo", "deliver P1>A1", "release P1>A2"} {
		p.runCommands(command)
		attendee.receive().expectInSync()
		p.join("late, at " + command).expectInSync()
	}

	// P2 proposes apple only near the end of the script, and the header's calls have no verb.
	const future = "call P2 propose apple"
	sent, _, _ := p.feed.From("")
	if recorded := p.session().Journal.Text(); !strings.Contains(recorded, future) || strings.Contains(string(sent), future) {
		t.Errorf("want %q in the recording only, got the feed:\n%s", future, sent)
	}
}

// hasShown reports whether the presenter has shown every step of an attendee's line.
func (p *program) hasShown(line []*timeline.Point) bool {
	history, at := p.session().History, p.session().Timeline.Line()[0]
	for _, step := range line[1:] {
		i := slices.IndexFunc(at.Children(), func(child *timeline.Point) bool {
			visit := history.Doc().FirstVisit(child)
			return child.Choice.Line() == step.Choice.Line() && visit != nil && history.IsSeen(visit)
		})
		if i < 0 {
			return false
		}
		at = at.Children()[i]
	}
	return true
}
