package story

import (
	"cmp"
	"slices"
	"testing"
	"time"

	"synod/ui/internal/narrate/recap"
	"synod/ui/internal/picture/canvas"
)

func TestLogClosesOnTheFirstDecisionOfItsLastLeader(t *testing.T) {
	for lines, looksBack := range map[string]bool{
		"crash OLD; 25s; restart OLD; 8s": true,
		"partition OLD; 25s; heal; 8s":    false, // the picture would have a partition that has healed
		"crash OLD; 1s; restart OLD; 25s": false, // the fault is over before the takeover
		"crash S3; 10s":                   false, // S1 goes on leading
		"crash OLD; 25s; crash NEW; 1s":   false, // no leader is left
		"crash OLD; 25s; crash S3; 8s":    false, // the text is about a smaller majority
	} {
		t.Run(lines, func(t *testing.T) {
			s := startCluster(t, "raft", 3)
			disturb(t, s, lines)
			_, c, _ := Animate(replayOf(t, recordingOf(t, s)), false)
			if got := c.Earlier != nil; got != looksBack {
				t.Fatalf("looks back = %v, want %v", got, looksBack)
			}
			if !looksBack {
				return
			}

			then := c.Earlier.State()
			if got, want := recap.FindLeader(then), recap.FindLeader(s.Timeline.Cursor().State()); got != want {
				t.Errorf("the picture has the leader %s, want %s", got, want)
			}
			if recap.CountDecided(then) == recap.CountDecided(c.Earlier.Parent.State()) || (then.Up("S1") && len(then.Cuts()) == 0) {
				t.Errorf("step %d shows no decision, or no fault", c.Earlier.Step)
			}
		})
	}
}

func TestEarlierPictureHasNoWaitForTheRequestThatFailed(t *testing.T) {
	s := startCluster(t, "raft", 4)
	disturb(t, s, "clients off; 10s; crash OLD; call c1 append plum via OLD; 20s; call c1 append plum via NEW; 10s")

	_, c, _ := Animate(replayOf(t, recordingOf(t, s)), false)
	expectText(t, joinSentences(c.Headline, c.Text()), "append(plum) needed a retry", "waiting")
	if c.Earlier != nil {
		t.Errorf("got a picture of step %d, at which the request waits, want the last step", c.Earlier.Step)
	}
}

func TestEarlierPictureHasTheRecordThatTheTextNames(t *testing.T) {
	s := startCluster(t, "kafka", 3)
	disturb(t, s, "crash OLD; 60s")

	_, c, _ := Animate(replayOf(t, recordingOf(t, s)), false)
	i := slices.IndexFunc(c.Statements, func(st recap.Statement) bool { return st.Kind() == recap.FewCopies })
	if i < 0 {
		t.Fatalf("got the closing %q, want a record with too few copies", c.Headline+c.Text())
	}
	record, drawn := c.Statements[i].Findings[0].Write.Value, cmp.Or(c.Earlier, s.Timeline.Cursor())
	if w := drawn.State(); !slices.Contains(listLoggedWords(w, recap.FindLeader(w)), record) {
		t.Errorf("got a picture of step %d, want one that has %s", drawn.Step, record)
	}
}

func TestClosingSaysThatTheMinorityWasCutOff(t *testing.T) {
	s := startClusterFor(t, "raft", 7, 15*time.Second)
	disturb(t, s, "partition S3 S4 S5; 20s")
	expectText(t, closeAndCheck(t, s), "S1 and S2 were cut off", "S5 were cut off")
}

func TestGIFKeepsTheStepsThatItsClosingExplains(t *testing.T) {
	s := startClusterFor(t, "quorum", 3, 0)
	disturb(t, s, "15s; crash dev2; 50s")
	gif, c, _ := Animate(replayOf(t, recordingOf(t, s)), true)
	if c.explained.Last < c.explained.First || c.explained.First == 0 {
		t.Fatalf("the closing explains the steps %v, want some", c.explained)
	}

	whole, skipped := replayOf(t, recordingOf(t, s)).Steps(), 0
	for i, step := range gif.Steps() {
		if n := step.Point.Step; step.Length() == 0 && whole[i].Length() > 0 && c.explained.First <= n && n <= c.explained.Last {
			t.Errorf("step %d is skipped, want the steps %v", n, c.explained)
		} else if step.Length() == 0 {
			skipped++
		}
	}
	if skipped == 0 {
		t.Error("no step is skipped, want a run that is long enough for that")
	}
}

func TestHistoryAwaitsARepairThatAwaitsATimeout(t *testing.T) {
	c := closeStore(t, "crash dev2; crash dev3; call c1 put door red via dev1; 15s; restart dev2; "+
		"call c1 get door via dev1; 15s; call c1 put cake lemon via dev1; 8s")
	expectText(t, paintHistory(c), "repaired", "lemon")
}

func TestOutageLeadsAClosingWithoutFailures(t *testing.T) {
	s := startCluster(t, "raft servers=3", 3)
	disturb(t, s, "clients off; 12s; crash S2; crash S3; 20s; restart S2; restart S3; 20s")
	expectText(t, closeAndCheck(t, s), "No request failed.", "✓")

	_, c, _ := Animate(replayOf(t, recordingOf(t, s)), false)
	if want := "The cluster was blocked for 20 s."; c.Headline != want || c.Ink == canvas.Good {
		t.Errorf("got the headline %q, want %q, and not in green", c.Headline, want)
	}
}

func TestClosingNamesTheStatusLinesSideOfAnEvenSplit(t *testing.T) {
	s := startCluster(t, "multi-paxos servers=4", 7)
	disturb(t, s, "partition S1 S2 c1; 12s")
	_, c, _ := Animate(replayOf(t, recordingOf(t, s)), false)
	expectText(t, c.Text(), "S3 and S4 were cut off", "S2 and c1 were cut off")
}

func TestClosingOfKafkaSaysThatTheSideWithoutTheControllerWasCutOff(t *testing.T) {
	s := startCluster(t, "kafka", 3)
	disturb(t, s, "partition R1 R2; 5s")
	_, c, _ := Animate(replayOf(t, recordingOf(t, s)), false)
	expectText(t, c.Text(), "R1 and R2 were cut off", "R3 were cut off")
}
