package story

import (
	"slices"
	"strings"
	"testing"
	"time"

	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/narrate/moments"
	"synod/ui/internal/session/pace"
	"synod/ui/internal/session/rundoc"
)

func replayOf(t *testing.T, s *script.Script) *pace.Schedule {
	t.Helper()
	start, err := s.World(presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	return pace.NewSchedule(rundoc.Open(s, start).Tour(rundoc.Replay)).WithIntroduction()
}

// animate returns the schedule of a script's GIF, and all the text of its closing.
func animate(t *testing.T, s *script.Script) (gif *pace.Schedule, text string) {
	t.Helper()
	gif, c, err := Animate(replayOf(t, s), true)
	if err != nil {
		t.Fatal(err)
	}
	if c == nil {
		return gif, ""
	}
	if c.Picture == nil {
		return gif, joinSentences(c.Headline, c.Text())
	}
	return gif, joinSentences(c.Headline, c.Text(), strings.Join(c.Picture.Sentences(), " "))
}

func TestIntroductionSaysWhatTheAuthorDid(t *testing.T) {
	const call = "call P1 propose pear\n"
	for body, want := range map[string]string{
		call + "you drop P1>A3 prepare\n":                                            "dropped P1's Prepare to A3.",
		"you crash A1\nyou crash A2\nyou restart A1\n":                               "crashed A1 and A2, and restarted A1.",
		"you crash A1\nundo 1\nyou crash A2 lose=disk\n":                             "author crashed A2 (losing its disk).",
		strings.Repeat("you crash A1\nyou restart A1\n", 5):                          "caused 3 more faults, and later repaired 3 faults.",
		"you crash A1\nyou crash A2\nyou crash A3\nyou restart A1\nyou restart A2\n": "and later repaired 1 fault.",

		"you " + call:                 "made 1 request: P1's propose(pear).",
		"> Watch A1.\nyou crash A1\n": "",
		"you crash A1\n? Is it down?\n+ yes\n- no\n" + call: "",
	} {
		got := ""
		if introduction := replayOf(t, written(t, "", body)).Step(0).Announcement; introduction != nil {
			got = introduction.Text
		}
		if !strings.HasSuffix(got, want) || (got == "") != (want == "") {
			t.Errorf("%q: got the introduction %q, want it to end with %q", body, got, want)
		}
	}
}

func TestClosingTellsOnlyOfTheRecordedRun(t *testing.T) {
	const outage = "crash dev2; crash dev3"
	for _, c := range []struct{ protocol, lines, want, unwanted string }{
		{"quorum", outage, "The cluster is blocked. Cause: B and C crashed. Only A is up", "lunch"},
		{"quorum", "crash dev2", "No request has been made. Fault: B crashed. New requests can reach a quorum", "lunch"},
		{"quorum", outage + "; call c1 get door via dev1", "R = 2", "W = 2"},
		{"quorum", outage + "; call c1 get door via dev1", "c1's get(door) is still waiting.", "fail"},
		{"quorum", outage + "; call c1 get door via dev1", ". Only A is up", "Restart"},
		{"quorum", "crash dev2; call c1 put door red via dev2; +30s", "c1's put(door, red) got no result. Cause: B crashed. The request to B was lost, because B was down. red is on no replica.", "If the run"},
		{"paxos", "+60s; crash A1", " is chosen. Fault: A1 crashed.", "Without"},
		{"paxos", "call P1 propose oak; crash A3; crash P1; +60s", "Without any of the faults, oak could have been chosen.", "Cause"},
	} {
		_, got := animate(t, record(t, c.protocol, "", strings.Split(c.lines, "; ")...))
		if !strings.Contains(got, c.want) {
			t.Errorf("%s: got the closing %q, want %q in it", c.lines, got, c.want)
		}
		for _, unwanted := range []string{c.unwanted, "Either way", "you", "Your", "Fault 1", "Faults 1"} {
			if strings.Contains(got, unwanted) {
				t.Errorf("%s: got the closing %q, want no %q in it", c.lines, got, unwanted)
			}
		}
	}
}

func TestClosingGivesUpFaultsAndReasonsWholeAndCountsTheFaults(t *testing.T) {
	c := &Closing{
		Headline:   "Headline.",
		faultLines: []string{"Faults: one; two; three; four.", "Faults: one; 3 more."},
		reasons:    []string{"The first reason.", "A second one. It goes on and on.", "Last."},
	}
	for rows, want := range map[int]string{
		2: "Faults: one; 3 more.",
		3: "Faults: one; 3 more.|The first reason.",
		4: "Faults: one; two; three;|four.|The first reason.",
		6: "Faults: one; two; three;|four.|The first reason.|A second one.|It goes on and on. Last.",
	} {
		if got := strings.Join(c.Lines(24, rows), "|"); got != want {
			t.Errorf("in %d rows: got %q, want %q", rows, got, want)
		}
	}
}

func TestRunWithoutResultOrFaultHasNoClosing(t *testing.T) {
	if _, got := animate(t, record(t, "paxos", "", "call P1 propose oak", "+1s")); got != "" {
		t.Errorf("got the closing %q, want none", got)
	}
}

func TestClosingHasNoCauseIfTheComparisonOmitsAFault(t *testing.T) {
	testenv.NeedLong(t, "it records and replays a long run")
	_, got := animate(t, record(t, "quorum", "", "crash dev2", "call c1 get door via dev2", "+3s", "restart dev2", "+6m", "crash dev3"))
	if !strings.HasPrefix(got, "c1's get(door) needed a retry. Faults: B crashed and restarted; C crashed.") || !strings.Contains(got, "c1 get door, ⊘") {
		t.Errorf("got the closing %q, want both faults, and the failure in its text and its picture", got)
	}
}

func TestGIFOfALongRunSkipsRoutineAndSaysSo(t *testing.T) {
	routine := testenv.Pick("+40s", "+130s")
	s := record(t, "quorum", "", routine, "crash dev1", "crash dev2", "+40s", "restart dev1", "restart dev2", routine)
	gif, _ := animate(t, s)
	if got := gif.Length(); got < 45*time.Second || got > 80*time.Second {
		t.Errorf("the GIF lasts %v, want about a minute", got)
	}

	whole, shown, hasSkipped := replayOf(t, s), map[*moments.Moment]time.Duration{}, false
	for i, step := range gif.Steps() {
		got, want := pace.CaptionText(step.Caption), pace.CaptionText(whole.Step(i).Caption)
		if step.Length() == 0 {
			hasSkipped = hasSkipped || whole.Step(i).Length() > 0
			continue
		}
		if hasSkipped != strings.HasPrefix(got, "Skipped ") || (!hasSkipped && got != want) {
			t.Errorf("step %d has the caption %q, want a notice after a skip and otherwise %q", i, got, want)
		}
		shown[step.Caption] += step.Length()
		hasSkipped = false
	}

	for caption, got := range shown {
		if text := pace.CaptionText(caption); text != "" && caption.IsStop() && got < moments.ReadingTime(text) {
			t.Errorf("%q is shown for %v, want %v", text, got, moments.ReadingTime(text))
		}
	}
}

func TestGIFOfARunWithoutEventsKeepsItsBeginning(t *testing.T) {
	gif, _ := animate(t, record(t, "quorum", "", "+90s"))
	if got := gif.Length(); got < 45*time.Second || got > 70*time.Second || gif.Step(1).Length() == 0 {
		t.Errorf("the GIF lasts %v, want about a minute from the start", got)
	}
}

func TestOverviewDrawsTheRequestThatTheVerdictNames(t *testing.T) {
	testenv.NeedLong(t, "it records and replays a long run")
	page, _ := tell(t, record(t, "quorum", "", "crash dev2", "call c1 put door red via dev2", "+3s", "restart dev2", "+40s"), "0", Options{})
	if c := page.Cards[0]; !strings.HasPrefix(c.Text, "How it ends: c1's put(door, red)") || !strings.Contains(c.Description, "put red") {
		t.Errorf("the overview says %q below %q, want both about the put of red", c.Text, c.Description)
	}
	if got := formatLines(page); !strings.Contains(got, "more events") {
		t.Errorf("got the list\n%s\nwant a count of the routine", got)
	}
}

func TestShortOverviewListsTheAutomaticRequestsToo(t *testing.T) {
	s := startClusterFor(t, "quorum", 3, 10*time.Second)
	disturb(t, s, "clients off; 6s; partition dev1 c1; call c1 put cart mango via dev1; 15s; heal")
	page, _ := tell(t, recordingOf(t, s), "0", Options{})
	expectText(t, formatLines(page), "put(lunch, ", "more event")
}

func TestOverviewOfTheDefaultRunListsTheAdoption(t *testing.T) {
	page, _ := tell(t, record(t, "paxos", "opening=round", "+60s"), "0", Options{})
	if got := formatLines(page); !strings.Contains(got, "P2 must propose") {
		t.Errorf("got the list\n%s\nwant the adoption in it", got)
	}
}

func TestFalseStartIsNoEnding(t *testing.T) {
	const start, other = "call P1 propose pear  #0000000000000000 +1s seed=1 latency=1s\n", "back 1\nyou crash A1\n"
	for body, want := range map[string]int{start + other: 0, "you " + start + other: 2, start + "> Or not.\n" + other: 2} {
		s := written(t, "", body)
		s.Entries[0].Printed = false
		before := slices.Clone(s.Entries)
		if got := len(replayOf(t, s).Endings()); got != want {
			t.Errorf("%q has %d named endings, want %d", body, got, want)
		}
		if !slices.EqualFunc(before, s.Entries, func(a, b script.Entry) bool { return a.Hides == b.Hides }) {
			t.Errorf("%q was modified", body)
		}
	}
}

func TestOlderNarrationIsNoNote(t *testing.T) {
	s := written(t, "from: one-round 0123456789abcdef\n", "call P1 propose pear\n> Once built in.\nyou crash A1\n> Mine.\n")
	if got := pace.OwnNotes(s); len(got) != 1 || !got["Mine."] {
		t.Errorf("got the notes %v, want only the user's", got)
	}
}
