package session

import (
	"strings"
	"testing"

	"synod/engine"
	"synod/presets"
	"synod/ui/internal/storage/recfile"
)

func (c cluster) wantUndoable(noun string) {
	c.t.Helper()
	if got := c.LastIntervention().Noun; got != noun {
		c.t.Fatalf("last intervention at step %d = %q, want %q", c.Timeline.Cursor().Step, got, noun)
	}
}

func (c cluster) forwardTo(step int) {
	for range step - c.Timeline.Cursor().Step {
		c.Forward()
	}
}

func TestUndoLeadsToTheUndisturbedRun(t *testing.T) {
	for config, node := range map[string]string{"paxos": "A1", "quorum versions=lww": "dev1", "raft": "S1"} {
		plain, c := play(t, config, 3), play(t, config, 3)
		plain.forwardTo(30)
		c.forwardTo(9)
		c.do("crash " + node)
		c.forwardTo(12)
		c.do("restart " + node)
		c.Undo()
		c.wantUndoable("crash")
		c.Undo()
		c.Seek(4) // the old steps from here lead to the crash
		c.do(c.world().Flight()[0].Choice(engine.DropMsg).Line())
		c.Undo()
		c.forwardTo(30)
		c.wantUndoable("")
		if got, want := c.world().Fingerprint(), plain.world().Fingerprint(); got != want {
			t.Errorf("%s: state after undoing all faults = %v, want %v", config, got, want)
		}
		c.GoToBranch(c.Timeline.Branches()[0])
		c.wantUndoable("restart")
	}
}

func TestUndoAfterRewindLeavesOneRun(t *testing.T) {
	for config, node := range map[string]string{"paxos": "A1", "quorum versions=lww": "dev1", "raft": "S1"} {
		c := play(t, config, 3)
		for _, faultAt := range []int{9, 4, 12} {
			c.forwardTo(c.Timeline.Cursor().Step + 5)
			c.forwardTo(14)
			end := c.Timeline.Cursor()

			c.Seek(faultAt)
			if faultAt != 4 {
				c.do("crash " + node)
			} else if err := c.Delay(c.world().Flight()[0].Choice(engine.DeliverMsg)); err != nil {
				t.Fatal(err)
			}
			c.Forward()
			c.Undo()

			c.forwardTo(end.Step)
			if got := c.Timeline.Cursor(); got != end {
				t.Errorf("%s, fault after step %d: got to %s, want %s", config, faultAt, got.ID(), end.ID())
			}
		}
	}
}

func TestUndoReturnsToTheScriptAndSparesItsFaults(t *testing.T) {
	p, _ := presets.Find("promise-lost")
	for _, playedBefore := range []string{"3", AtEnd} {
		c := cluster{beginRecorded(t, p.Script, p.Name), t}
		c.PlayTo(playedBefore)
		c.Seek(3)
		c.ToggleCrash("A3")
		c.HandToScheduler()
		c.run(2)
		c.Undo()
		c.forwardTo(p.Script.Choices())
		if c.CanReturnToScript() || c.Timeline.Cursor() != c.LastRevealedPoint() || c.count(0, "crash") == 0 {
			t.Fatalf("the run ends at %s, want the end of the script with its crash", c.Timeline.Cursor().ID())
		}
		c.wantUndoable("")
		reopened := openText(t, c.Journal.Text())
		reopened.PlayTo(AtEnd)
		reopened.wantUndoable("")
	}
}

func TestReopenedRecordingUndoesOnlyInjectedFaults(t *testing.T) {
	c := play(t, "quorum", 2)
	c.Sim.Loss = 0.1
	c.run(10)
	c.do("crash dev2")
	c.run(30)
	reopened := openText(t, c.Journal.Text())
	reopened.PlayTo(AtEnd)
	reopened.wantUndoable("crash")
	reopened.Undo()
	reopened.run(10)
	reopened.wantUndoable("")
	if !reopened.world().Up("dev2") {
		t.Error("dev2 is down, want it up")
	}
}

func TestRecordingThatEndsInAnUndoStaysUndone(t *testing.T) {
	c := play(t, "paxos", 1)
	c.forwardTo(3)
	c.do("crash A1")
	c.run(2)
	c.Undo()
	c.Finish()
	recording := recordingOf(t, c.Session)
	recfile.EndAt(recording, "")
	reopened := openScript(t, recording)
	reopened.PlayTo(AtEnd)
	reopened.run(5)
	if reopened.count(0, "crash") > 0 || !strings.Contains(reopened.Journal.Text(), "crash A1") {
		t.Errorf("want the crash only on a side branch, got:\n%s", reopened.Journal.Text())
	}
}

func TestReopenedRecordingStepsAlongTheKeptBranch(t *testing.T) {
	c := play(t, "paxos", 1)
	c.forwardTo(3)
	c.do("crash A1")
	c.Undo()
	c.forwardTo(9)
	reopened := openText(t, c.Journal.Text())
	reopened.PlayFrom("")
	reopened.forwardTo(4)
	if reopened.LastStep() != 9 || !reopened.world().Up("A1") {
		t.Errorf("step 4 of %d is %s, want the run of 9 steps without the crash", reopened.LastStep(), reopened.Timeline.Cursor().Choice.Line())
	}
}

func TestReopenedRecordingSparesFaultsOfOwnScenario(t *testing.T) {
	for _, fault := range []string{"crash A1", "drop all"} {
		c := openText(t, "synod: 1\nprotocol: paxos\nmenu: {crashes: any, drops: any}\n---\ncall P1 propose pear\n"+fault+"\n")
		c.PlayTo(AtEnd)
		c.do("crash A2")
		for range 2 { // also the recording of a recording
			c = openText(t, c.Journal.Text())
			c.PlayTo(AtEnd)
		}
		c.wantUndoable("crash")
		c.Undo()
		c.wantUndoable("")
	}
}
