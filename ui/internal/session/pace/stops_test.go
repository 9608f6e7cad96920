package pace_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/narrate/moments"
	"synod/ui/internal/session"
	"synod/ui/internal/session/pace"
	"synod/ui/internal/session/rundoc"
)

func lectureOf(t *testing.T, s *script.Script) *pace.Schedule {
	t.Helper()
	start, err := s.World(presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	return pace.NewSchedule(rundoc.Open(s, start).Tour(rundoc.Lecture))
}

// timeCaptions returns how long each caption is shown, apart from those that only grow into the next.
func timeCaptions(steps []*pace.Step) map[*moments.Moment]time.Duration {
	shown := map[*moments.Moment]time.Duration{}
	var previous *moments.Moment
	for _, st := range steps {
		if c := st.Caption; c != nil {
			shown[c] += st.Length()
			if previous != nil && previous.First == c.First && previous.Stop < c.Stop {
				delete(shown, previous)
			}
		}
		previous = st.Caption
	}
	return shown
}

// checkSchedule checks that every text has its reading time, and that every question, ending and rewind is a stop.
func checkSchedule(t *testing.T, steps []*pace.Step) {
	t.Helper()
	for i, st := range steps {
		var needed time.Duration
		for _, e := range st.Text {
			needed += moments.ReadingTime(strings.ReplaceAll(e.Text, "\n", ""))
			if e.Kind != script.Chapter && !st.IsStop {
				t.Errorf("%s: %q is at no stop", st.Point.ID(), e.Text)
			}
		}
		if st.Length() < needed {
			t.Errorf("%s: the text is shown for %v, want %v", st.Point.ID(), st.Length(), needed)
		}

		if i == 0 || st.Point.Step > steps[i-1].Point.Step || st.Length() == 0 || steps[i-1].Length() == 0 {
			continue
		}
		if st.Announcement == nil || !steps[i-1].IsStop {
			t.Errorf("the jump from %s to %s is not announced, or its ending is skipped", steps[i-1].Point.ID(), st.Point.ID())
		}
	}

	for caption, got := range timeCaptions(steps) {
		if want := moments.ReadingTime(pace.CaptionText(caption)); got < want {
			t.Errorf("%q is shown for %v, want %v", caption.Headline, got, want)
		}
	}
}

func TestEveryScenarioCanBeReadAndClickedThrough(t *testing.T) {
	for _, p := range testenv.Sample(t, presets.All(), 36) {
		t.Run(p.Name, func(t *testing.T) {
			steps := lectureOf(t, p.Script).Steps()
			checkSchedule(t, steps)

			session, err := session.Open(p.Script, presets.Protocols())
			if err != nil {
				t.Fatal(err)
			}
			session.Begin()
			session.PlayFrom("")
			clickThrough(t, session)
		})
	}
}

// clickThrough goes from stop to stop, and checks that each question is open, with no later key moment in sight.
func clickThrough(t *testing.T, session *session.Session) {
	t.Helper()
	player, pacer := pace.NewPlayer(lectureOf(t, session.Script), session), pace.New(session, nil)
	isStop := func(st *pace.Step) bool { return st.IsStop }
	for stop, ok := 0, player.MoveToCursor(); ok; stop, ok = player.FindStop(1, isStop) {
		player.GoTo(stop)
		at := session.Timeline.Cursor()
		if !player.IsAtCursor() {
			t.Fatalf("the run is at %s, want %s", at.ID(), player.Step().Point.ID())
		}

		asks := slices.ContainsFunc(player.Step().Text, func(e *script.Entry) bool { return e.Kind == script.Ask })
		if asks && !session.Lesson.HasOpenQuestion() {
			t.Errorf("%s: the question is not open", at.ID())
		}
		for _, m := range pacer.Outline().Moments {
			if asks && m.Note == nil && m.First > at.Step {
				t.Errorf("%s: the timeline shows %q before the answer", at.ID(), m.Headline)
			}
		}
		for session.Lesson.RevealCorrectAnswer() {
		}
	}
	if !player.IsAtLastStep() {
		t.Errorf("the clicker ends at %s, before the last step", session.Timeline.Cursor().ID())
	}
}

// walk returns the recording of a cluster with random faults, questions and rewinds. With undoes, the user also
// injects faults and takes them back.
func walk(t *testing.T, seed uint64, undoes bool) *script.Script {
	t.Helper()
	protocol, hosts := "paxos", []string{"A1", "A2", "A3"}
	if seed%2 == 1 {
		protocol, hosts = "quorum", []string{"A", "B", "C"}
	}
	s, err := session.OpenFreePlay(protocol, "", seed, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	s.Journal.Start("test", protocol, nil)

	random := rand.New(rand.NewPCG(seed, 0))
	for i := range 6 {
		for range 3 + random.IntN(5) {
			s.Step()
		}
		if host := hosts[random.IntN(3)]; undoes && s.Timeline.Cursor().World.InFlight() > 0 {
			before := s.Timeline.Cursor()
			s.Execute("crash " + host)
			if s.Timeline.Cursor() != before {
				s.Step()
				s.Undo()
			}
		}

		s.Step()
		switch random.IntN(3) {
		case 0:
			if err := s.Journal.Annotate(script.Ask, fmt.Sprintf("? Question %d\n+ yes\n- no", i)); err != nil {
				t.Fatal(err)
			}
			s.Lesson.RevealCorrectAnswer()
		case 1:
			s.Seek(s.Timeline.Cursor().Step - 2)
			s.Execute("partition " + hosts[i%3])
		}
	}

	recording, err := s.Journal.Snapshot()
	if err != nil {
		t.Fatal(err)
	}
	return recording
}

func describeStops(steps []*pace.Step) (stops []string) {
	for _, st := range steps {
		if !st.IsStop {
			continue
		}
		stop := fmt.Sprint(st.Point.Step, " ", st.Point.Choice.Line())
		for _, e := range st.Text {
			stop += " " + e.Text
		}
		stops = append(stops, stop)
	}
	return stops
}

func TestFaultAndItsUndoChangeNoStop(t *testing.T) {
	for seed := range uint64(testenv.Pick(1, 60)) {
		recording := walk(t, seed, true)
		steps := lectureOf(t, recording).Steps()
		checkSchedule(t, steps)

		got, want := describeStops(steps), describeStops(lectureOf(t, walk(t, seed, false)).Steps())
		if !slices.Equal(got, want) {
			t.Fatalf("seed %d: got the stops\n%s\nwant\n%s", seed, strings.Join(got, "\n"), strings.Join(want, "\n"))
		}

		session, err := session.Open(recording, presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		session.Begin()
		session.PlayFrom("")
		clickThrough(t, session)
	}
}

func TestRewindSaysWhatChanges(t *testing.T) {
	for lines, want := range map[string]string{
		"back 1\ncrash A2":                    "Back to step 1. What if A2 crashes instead?",
		"back 1\ndrop P1>A2 prepare":          "Back to step 1. What if P1's Prepare to A2 is lost instead?",
		"back 1\nback 1\ncall P2 propose fig": "Back to step 0. What if P2 is asked to propose fig instead?",
		"back 1\nassume A2 wiped":             "Back to step 1. What if A2 loses its disk instead?",
		"back 1\n> Once more.\ncrash A2":      "Back to step 1.",
		"back 1\ncrash A1":                    "Back to step 1.",
	} {
		s, err := script.Parse("test", []byte("synod: 1\nprotocol: paxos\nparams: {proposers: 2}\nmenu: {crashes: any, drops: any}\n---\ncall P1 propose pear\ncrash A1\n"+lines+"\n"))
		if err != nil {
			t.Fatal(err)
		}

		var got []string
		for _, st := range lectureOf(t, s).Steps() {
			if st.Announcement != nil {
				got = append(got, st.Announcement.Text)
			}
		}
		if !slices.Equal(got, []string{want}) {
			t.Errorf("%q: got %q, want %q", lines, got, want)
		}
	}
}
