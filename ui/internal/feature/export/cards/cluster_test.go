package cards

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"synod/engine"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/storage/link"
)

func leadersOf(c *Cluster) (ids []string) {
	for _, h := range c.Frame(false).Hosts {
		if h.Leads {
			ids = append(ids, h.ID)
		}
	}
	return ids
}

func resumeDemo(t *testing.T, frame int) *Cluster {
	t.Helper()
	c, err := ResumeDemo(frame)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func TestProgramContinuesDemoFromItsFrame(t *testing.T) {
	stepped := resumeDemo(t, 0)
	for range 77 {
		stepped.Frame(false) // as while it is recorded
		stepped.Advance(frameInterval)
	}
	if got, want := resumeDemo(t, 77).Frame(true), stepped.Frame(true); !slices.Equal(got.Shapes, want.Shapes) || !slices.Equal(got.Notes, want.Notes) {
		t.Errorf("resumed at %s %v, want %s %v", got.Description, got.Notes, want.Description, want.Notes)
	}
}

func TestIdleDemoStartsAgainUntilTheUserTakesItOver(t *testing.T) {
	for actions, want := range map[string]bool{"": true, "host A1": true, "captions on,hold on,code on": true, "captions on,host A1": false} {
		c := resumeDemo(t, 0)
		for line := range strings.SplitSeq(actions, ",") {
			action, argument, _ := strings.Cut(line, " ")
			c.Act(action, argument)
		}

		first := c.session
		for range 2 * time.Minute / frameInterval {
			c.Advance(frameInterval)
		}
		if got := c.session != first; got != want {
			t.Errorf("after %q, the demo starts again: %t, want %t", actions, got, want)
		}
	}
}

func TestPlayShowsTheRunningAlgorithm(t *testing.T) {
	c := resumeDemo(t, 0)
	c.Act("code", "on")
	c.Act("step", "")
	for _, landscape := range []bool{false, true} {
		f := c.Frame(landscape)
		shapes := strings.Join(f.Shapes, "")
		if !strings.Contains(shapes, "on Accept(n, v)") || !strings.Contains(f.Description, `runs: "on Prepare`) {
			t.Errorf("got the picture %s, want the algorithm with the Prepare's line marked", f.Description)
		}
		if got := strings.Contains(shapes, "data-host"); got != landscape {
			t.Errorf("the network is shown: %t, want %t", got, landscape)
		}
	}
}

// startRaft returns a cluster that has committed its first entries.
func startRaft(t *testing.T) *Cluster {
	t.Helper()
	c, err := StartCluster("raft", 1)
	if err != nil {
		t.Fatal(err)
	}
	c.Advance(15 * time.Second)
	return c
}

func TestClusterReplacesLostLeader(t *testing.T) {
	for fault, repair := range map[string]string{"host": "host", "partition": "heal"} {
		c := startRaft(t)
		old := leadersOf(c)[0]
		c.Act(fault, old)
		c.Advance(time.Minute)
		if got := slices.DeleteFunc(leadersOf(c), func(id string) bool { return id == old }); len(got) != 1 {
			t.Errorf("after %s %s, new leaders = %v, want one", fault, old, got)
		}
		c.Act(repair, old)
		if f := c.Frame(false); f.Split || slices.ContainsFunc(f.Hosts, func(h Host) bool { return h.Down }) {
			t.Errorf("after %s: %s; want no fault", repair, f.Description)
		}
	}
}

func TestOnlyLostMajorityIsWarnedOf(t *testing.T) {
	c := startRaft(t)
	leader := leadersOf(c)[0]
	followers := slices.DeleteFunc([]string{"S1", "S2", "S3"}, func(id string) bool { return id == leader })

	// The last action restarts the first server.
	for i, host := range []string{leader, followers[0], followers[1], leader} {
		c.Act("host", host)
		want := i == 2
		if notes := fmt.Sprint(c.Frame(false).Notes); strings.Contains(notes, toneWarning) != want {
			t.Errorf("after %d actions, got the notes %s; want a warning: %t", i+1, notes, want)
		}
	}
}

func TestPausedClusterDropsAndUndoes(t *testing.T) {
	c := resumeDemo(t, 0)
	c.Act("pause", "")
	before := c.Frame(false).Drops
	c.Advance(time.Minute)
	c.Act("drop", before[0].Line)
	if got := len(c.Frame(false).Drops); got != len(before)-1 {
		t.Errorf("messages after a drop = %d, want %d", got, len(before)-1)
	}
	c.Act("back", "")
	c.Act("drop", "deliver S9>S1 append")
	if f := c.Frame(false); !slices.Equal(f.Drops, before) || !strings.Contains(fmt.Sprint(f.Notes), "already arrived") {
		t.Errorf("got messages %v and notes %v, want %v and a note that the message is gone", f.Drops, f.Notes, before)
	}
}

// Each action works with each protocol, and its notes name no key of the terminal.
func TestActionsWorkWithEveryProtocol(t *testing.T) {
	for _, p := range testenv.Sample(t, presets.Protocols(), 4) {
		if p.Outside {
			continue
		}
		c, err := StartCluster(p.Name, 1)
		if err != nil {
			t.Fatal(err)
		}
		actions := []string{"code on", "back", "request", "step", "loss on", "partition", "heal", "host nobody", "clients off", "step"}
		for _, h := range c.Frame(false).Hosts {
			actions = append(actions, "host "+h.ID, "host "+h.ID)
		}
		for _, line := range actions {
			action, argument, _ := strings.Cut(line, " ")
			c.Act(action, argument)
			for _, note := range c.Frame(false).Notes {
				if note.Text == "" || strings.Contains(note.Text, "} ") {
					t.Errorf("%s, %s: note = %q, want a sentence without a key", p.Name, line, note.Text)
				}
			}
			c.Act("run", "")
			c.Advance(2 * time.Second)
		}
	}
}

func startWithCaptions(t *testing.T, protocol string) *Cluster {
	t.Helper()
	c, err := StartCluster(protocol, 1)
	if err != nil {
		t.Fatal(err)
	}
	c.Act("captions", "on")
	return c
}

func TestTimelineLeadsToACrashAndItsCaption(t *testing.T) {
	c := startWithCaptions(t, "raft")
	c.Advance(20 * time.Second)
	c.Act("host", "S2")
	c.Advance(20 * time.Second)
	for _, l := range c.Frame(false).Timeline.Labels {
		if l.Text == "S2 down" {
			c.Act("seek", fmt.Sprint(l.X+1))
		}
	}
	if f := c.Frame(false); f.Running || f.Notes[0].Tone != toneHeadline || !strings.Contains(f.Notes[0].Text, "S2 crashes") {
		t.Errorf("running = %t with the notes %v, want a pause at the crash", f.Running, f.Notes)
	}
}

func TestQuorumSizesStartANewCluster(t *testing.T) {
	c := startWithCaptions(t, "quorum")
	for _, step := range [][2]string{{"r=1", "3 1 2"}, {"n=5", "5 1 2"}, {"w=9", "5 1 5"}, {"n=2", "2 1 2"}, {"r=0", "2 1 2"}, {"x=1", "2 1 2"}} {
		c.Act("set", step[0])
		sizes := c.Frame(false).Quorums
		if got := fmt.Sprint(sizes[0].Value, sizes[1].Value, sizes[2].Value); got != step[1] {
			t.Errorf("after %s, N R W = %s, want %s", step[0], got, step[1])
		}
	}
	if sizes := startWithCaptions(t, "raft").Frame(false).Quorums; sizes != nil {
		t.Errorf("Raft offers the sizes %v, want none", sizes)
	}
}

func TestPlayPageOpensTheStoreWithAConflict(t *testing.T) {
	c := startWithCaptions(t, "quorum")
	c.Act("hold", "on")
	c.Act("set", "r=2") // as the button that starts again does

	untold := []string{"overlaps every write", "replaces it", "neither write has seen", "neither replaces", "cannot choose", "merges the siblings"}
	for now := time.Duration(0); now < 80*time.Second && len(untold) > 0; now += time.Second / 2 {
		c.Advance(time.Second / 2)
		if strings.Contains(fmt.Sprint(c.caption()), untold[0]) {
			untold = untold[1:]
		}
	}
	if len(untold) > 0 {
		t.Errorf("no caption has %q within 80 s", untold[0])
	}
}

func TestSharedRunHasAllSteps(t *testing.T) {
	c := startWithCaptions(t, "raft")
	for i, wantLink := range []bool{true, true, false} { // the second link needs short steps
		c.Advance([]time.Duration{10 * time.Second, 25 * time.Second, 3 * time.Minute}[i])
		fragment, file, err := c.Share()
		if err != nil || (fragment != "") != wantLink {
			t.Fatalf("got the link %q and the error %v, want a link: %t", fragment, err, wantLink)
		}
		shared, err := script.Parse("shared", []byte(file))
		if wantLink {
			shared, err = link.Read(fragment)
		}
		if err != nil {
			t.Fatal(err)
		}
		if got, want := shared.Choices(), c.session.Timeline.Cursor().Step; got != want {
			t.Errorf("shared %d steps, want %d", got, want)
		}
	}
}

func TestFirstElectionHasOneCandidate(t *testing.T) {
	for seed := range uint64(12) {
		c, err := StartCluster("raft", seed)
		if err != nil {
			t.Fatal(err)
		}
		c.Advance(8 * time.Second)
		elections := 0
		for _, p := range c.session.Timeline.Line() {
			if p.Choice.Verb == engine.FireTimer && p.Choice.Kind == "election" {
				elections++
			}
		}
		if elections != 1 {
			t.Errorf("seed %d: got %d elections, want 1", seed, elections)
		}
	}
}

func TestDemoDropsANoteThatIsNoLongerTrue(t *testing.T) {
	c := resumeDemo(t, 0)
	c.Act("host", "A1")
	c.Act("host", "A2")
	c.Advance(time.Second)
	c.Act("host", "A2")
	stale := c.notes

	for range time.Minute / frameInterval {
		c.Advance(frameInterval)
		if c.session.IsIdle() {
			break
		}
	}
	f := c.Frame(false)
	if !strings.Contains(fmt.Sprint(f.Status), "chosen") || slices.ContainsFunc(f.Notes, func(r Remark) bool { return slices.Contains(stale, r) }) {
		t.Errorf("got the status %v with the notes %v, want a chosen value, and none of %v", f.Status, f.Notes, stale)
	}
}

func TestRealSystemStaysItselfWhenItStartsAgain(t *testing.T) {
	c := startWithCaptions(t, "cassandra")
	if got := c.session.Script.Head.Config.Labels; got != "cassandra" || c.Frame(false).Quorums != nil {
		t.Errorf("got the labels %q and the sizes %v, want Cassandra's labels and no sizes", got, c.Frame(false).Quorums)
	}
}
